/* Secrets and signatures of Standard Webhooks, scheme v1.  The adapter to libsodium's HMAC. */
#include "private.h"

#include "fields/fields.h"

#include "tl/base64.h"

#include <sodium.h>

#define PREFIX    "whsec_"
#define BYTES_MIN 24u
#define BYTES_NEW 32u

enum tl_status tl_webhook_secret_read(struct tl_webhook_secret *secret, const char *path,
                                      struct tl_why *why)
{
    struct tl_file_bytes file;
    const enum tl_status status = tl_secret_read(path, &file, why);
    bool valid;

    if (status != TL_OK)
        return status;
    valid = strncmp(file.text, PREFIX, strlen(PREFIX)) == 0 &&
            tl_base64_read(secret->key, sizeof secret->key,
                           tl_bytes_str(file.text + strlen(PREFIX)), &secret->len) &&
            secret->len >= BYTES_MIN && secret->len <= sizeof secret->key;
    tl_file_bytes_free(&file);
    if (valid)
        return TL_OK;
    tl_wipe(secret, sizeof *secret);
    return tl_why_set(why, TL_ERR_ENCODING,
                      "'%s' must hold " PREFIX " followed by 24 to 64 bytes in base64", path);
}

enum tl_status tl_webhook_secret_make(const char *path, struct tl_why *why)
{
    uint8_t key[BYTES_NEW];
    uint8_t room[64];
    struct tl_buf text = tl_buf(room, sizeof room);
    enum tl_status status;

    tl_random(key, sizeof key);
    tl_buf_put(&text, PREFIX, strlen(PREFIX));
    tl_base64_write(&text, tl_bytes(key, sizeof key));
    tl_buf_put(&text, "\n", 1);
    status = tl_file_create(path, tl_buf_bytes(&text), TL_FILE_SECRET, why);
    tl_wipe(key, sizeof key);
    tl_wipe(room, sizeof room);
    return status;
}

static void signature_add(struct tl_buf *out, const struct tl_webhook_secret *secret,
                          const char *head, struct tl_bytes body)
{
    crypto_auth_hmacsha256_state state;
    uint8_t mac[crypto_auth_hmacsha256_BYTES];

    (void)crypto_auth_hmacsha256_init(&state, secret->key, secret->len);
    (void)crypto_auth_hmacsha256_update(&state, (const uint8_t *)head, strlen(head));
    (void)crypto_auth_hmacsha256_update(&state, body.ptr, body.len);
    (void)crypto_auth_hmacsha256_final(&state, mac);
    tl_wipe(&state, sizeof state);
    tl_buf_put(out, " v1,", 4);
    tl_base64_write(out, tl_bytes(mac, sizeof mac));
}

struct tl_webhook_headers tl_webhook_sign(const struct tl_webhook_secret secret[2], const char *id,
                                          int64_t time_s, struct tl_bytes body)
{
    static const char name[] = "webhook-signature:";
    struct tl_webhook_headers headers = {.id = ""};
    struct tl_buf list = tl_buf((uint8_t *)headers.signature, sizeof headers.signature - 1u);

    TL_FORMAT(headers.id, "webhook-id: %s", id);
    TL_FORMAT(headers.timestamp, "webhook-timestamp: %" PRId64, time_s);
    TL_TEXT(head, "%s.%" PRId64 ".", id, time_s);
    tl_buf_put(&list, name, strlen(name));
    for (size_t i = 0; i < 2 && secret[i].len > 0; i++)
        signature_add(&list, &secret[i], head, body);
    return headers;
}
