/* Writes a new key as OpenSSH's PROTOCOL.key describes it, without a passphrase. */
#include "ssh_key.h"

#include "tl/base64.h"
#include "tl/check.h"
#include "tl/file.h"

#include <sodium.h>
#include <string.h>

#define TYPE  "ssh-ed25519"
#define MAGIC "openssh-key-v1"
#define LABEL "OPENSSH PRIVATE KEY-----\n"
#define LINE  48u /* bytes */

static void put_number(struct tl_buf *out, size_t number)
{
    for (int shift = 24; shift >= 0; shift -= 8)
        tl_buf_byte(out, (uint8_t)(number >> shift));
}

static void put_string(struct tl_buf *out, struct tl_bytes bytes)
{
    put_number(out, bytes.len);
    tl_buf_put(out, bytes.ptr, bytes.len);
}

static void put_text(struct tl_buf *out, const char *text)
{
    tl_buf_put(out, text, strlen(text));
}

static void private_write(struct tl_ssh_key *key, struct tl_bytes blob, struct tl_bytes secret)
{
    uint8_t room[2][256];
    struct tl_buf inner = tl_buf(room[0], sizeof room[0]);
    struct tl_buf whole = tl_buf(room[1], sizeof room[1]);
    struct tl_buf text = tl_buf(key->private_file, sizeof key->private_file - 1u);

    put_number(&inner, 0); /* OpenSSH's two check integers, which must be equal */
    put_number(&inner, 0);
    tl_buf_put(&inner, blob.ptr, blob.len);
    put_string(&inner, secret);
    put_number(&inner, 0); /* no comment */
    for (uint8_t pad = 1; inner.len % 8u != 0; pad++)
        tl_buf_byte(&inner, pad);
    tl_buf_put(&whole, MAGIC, sizeof MAGIC);
    put_string(&whole, tl_bytes_str("none")); /* the cipher, its key's derivation and options */
    put_string(&whole, tl_bytes_str("none"));
    put_number(&whole, 0);
    put_number(&whole, 1); /* keys */
    put_string(&whole, blob);
    put_string(&whole, tl_buf_bytes(&inner));
    put_text(&text, "-----BEGIN " LABEL);
    for (size_t at = 0; at < whole.len; at += LINE) {
        tl_base64_write(&text,
                        tl_bytes(whole.ptr + at, whole.len - at < LINE ? whole.len - at : LINE));
        put_text(&text, "\n");
    }
    put_text(&text, "-----END " LABEL);
    TL_CHECK(!whole.full && !text.full);
    tl_wipe(room, sizeof room);
}

void tl_ssh_key_make(struct tl_ssh_key *key)
{
    uint8_t seed[crypto_sign_SEEDBYTES];
    uint8_t public_key[crypto_sign_PUBLICKEYBYTES];
    uint8_t secret[crypto_sign_SECRETKEYBYTES];
    uint8_t room[64];
    struct tl_buf blob = tl_buf(room, sizeof room);
    struct tl_buf line = tl_buf(key->public_line, sizeof key->public_line - 1u);

    memset(key, 0, sizeof *key);
    tl_random(seed, sizeof seed);
    TL_CHECK(crypto_sign_seed_keypair(public_key, secret, seed) == 0);
    put_string(&blob, tl_bytes_str(TYPE));
    put_string(&blob, tl_bytes(public_key, sizeof public_key));
    put_text(&line, TYPE " ");
    tl_base64_write(&line, tl_buf_bytes(&blob));
    put_text(&line, " tallystick");
    private_write(key, tl_buf_bytes(&blob), tl_bytes(secret, sizeof secret));
    tl_wipe(seed, sizeof seed);
    tl_wipe(secret, sizeof secret);
}
