/* XChaCha20-Poly1305 and sealed boxes from libsodium.  See tl/vault_box.h. */
#include "tl/vault_box.h"

#include "tl/check.h"
#include "tl/file.h"

#include <sodium/core.h>
#include <sodium/crypto_aead_xchacha20poly1305.h>
#include <sodium/crypto_box.h>
#include <sodium/crypto_generichash.h>
#include <sodium/crypto_kdf.h>
#include <sodium/utils.h>
#include <string.h>

static_assert(TL_VAULT_SEALED_BYTES == TL_VAULT_KEY_BYTES + crypto_box_SEALBYTES, "a sealed key");
static_assert(TL_VAULT_KEY_BYTES == crypto_aead_xchacha20poly1305_ietf_KEYBYTES, "a data key");
static_assert(TL_VAULT_NONCE_BYTES == crypto_aead_xchacha20poly1305_ietf_NPUBBYTES, "a nonce");
static_assert(TL_VAULT_TAG_BYTES == crypto_aead_xchacha20poly1305_ietf_ABYTES, "a tag");
static_assert(TL_SECKEY_BYTES == TL_SEED_BYTES + crypto_box_SECRETKEYBYTES, "seed and secret");
static_assert(TL_VAULT_LOCKED_BYTES == TL_VAULT_KEY_BYTES + TL_VAULT_OVERHEAD, "a locked key");
static_assert(TL_SEED_BYTES == crypto_kdf_KEYBYTES, "a seed derives keys");
static_assert(TL_SEED_BYTES == crypto_box_SEEDBYTES, "a seed makes a key");

static_assert(sizeof(struct tl_vault_shortcut) == crypto_box_BEFORENMBYTES, "a shared key");

void tl_vault_box_start(void)
{
    TL_CHECK(sodium_init() >= 0);
}

void tl_vault_keypair(struct tl_pubkey *pub, struct tl_seckey *sec,
                      const uint8_t seed[TL_SEED_BYTES])
{
    memcpy(sec->b, seed, TL_SEED_BYTES);
    TL_CHECK(crypto_box_seed_keypair(pub->b, sec->b + TL_SEED_BYTES, seed) == 0);
}

enum tl_status tl_vault_seal(uint8_t out[TL_VAULT_SEALED_BYTES],
                             const struct tl_vault_data_key *key, const struct tl_pubkey *to)
{
    return crypto_box_seal(out, key->b, sizeof key->b, to->b) == 0 ? TL_OK : TL_ERR_RANGE;
}

enum tl_status tl_vault_unseal(struct tl_vault_data_key *key, struct tl_bytes sealed,
                               const struct tl_pubkey *pub, const struct tl_seckey *sec)
{
    if (sealed.len == TL_VAULT_SEALED_BYTES &&
        crypto_box_seal_open(key->b, sealed.ptr, sealed.len, pub->b, sec->b + TL_SEED_BYTES) == 0)
        return TL_OK;
    tl_wipe(key, sizeof *key);
    return TL_ERR_SIGNATURE;
}

/* A sealed box as libsodium documents it: the ephemeral public key, then a box whose nonce is the
 * BLAKE2b of that key and the receiver's.  In a series, the blob is hashed too. */
static void nonce_of(uint8_t nonce[crypto_box_NONCEBYTES], const uint8_t *sealed,
                     const struct tl_pubkey *to, struct tl_bytes blob)
{
    crypto_generichash_state hash;

    TL_CHECK(crypto_generichash_init(&hash, NULL, 0, crypto_box_NONCEBYTES) == 0);
    TL_CHECK(crypto_generichash_update(&hash, sealed, crypto_box_PUBLICKEYBYTES) == 0);
    TL_CHECK(crypto_generichash_update(&hash, to->b, sizeof to->b) == 0);
    TL_CHECK(blob.len == 0 || crypto_generichash_update(&hash, blob.ptr, blob.len) == 0);
    TL_CHECK(crypto_generichash_final(&hash, nonce, crypto_box_NONCEBYTES) == 0);
}

static bool is_for(const struct tl_vault_series *series, const struct tl_pubkey *to)
{
    return series->begun && memcmp(series->to.b, to->b, sizeof to->b) == 0;
}

static enum tl_status seal_in(uint8_t *out, struct tl_vault_series *series,
                              const struct tl_vault_data_key *key, struct tl_bytes blob,
                              const struct tl_pubkey *to)
{
    uint8_t nonce[crypto_box_NONCEBYTES];

    if (!is_for(series, to)) {
        uint8_t secret[crypto_box_SECRETKEYBYTES];

        TL_CHECK(crypto_box_keypair(series->ephemeral.b, secret) == 0);
        series->to = *to;
        series->begun = crypto_box_beforenm(series->shared.b, to->b, secret) == 0;
        tl_wipe(secret, sizeof secret);
    }
    if (!series->begun)
        return TL_ERR_RANGE;
    memcpy(out, series->ephemeral.b, crypto_box_PUBLICKEYBYTES);
    nonce_of(nonce, out, to, blob);
    TL_CHECK(crypto_box_easy_afternm(out + crypto_box_PUBLICKEYBYTES, key->b, sizeof key->b, nonce,
                                     series->shared.b) == 0);
    return TL_OK;
}

enum tl_status tl_vault_seal_next(uint8_t out[TL_VAULT_SEALED_BYTES],
                                  struct tl_vault_series *series,
                                  const struct tl_vault_data_key *key, struct tl_bytes blob,
                                  const struct tl_pubkey *to)
{
    TL_CHECK(blob.len >= TL_VAULT_OVERHEAD);
    return seal_in(out, series, key, blob, to);
}

enum tl_status tl_vault_seal_short(uint8_t out[TL_VAULT_SEALED_BYTES],
                                   struct tl_vault_shortcut *shortcut,
                                   const struct tl_vault_data_key *key, const struct tl_pubkey *to)
{
    struct tl_vault_series alone = {.begun = false};
    const enum tl_status status = seal_in(out, &alone, key, TL_BYTES_NONE, to);

    *shortcut = alone.shared;
    tl_wipe(&alone, sizeof alone);
    return status;
}

static bool opens(struct tl_vault_data_key *key, const uint8_t *sealed, const uint8_t *nonce,
                  const struct tl_vault_shortcut *shortcut)
{
    return crypto_box_open_easy_afternm(key->b, sealed + crypto_box_PUBLICKEYBYTES,
                                        TL_VAULT_SEALED_BYTES - crypto_box_PUBLICKEYBYTES, nonce,
                                        shortcut->b) == 0;
}

enum tl_status tl_vault_unseal_short(struct tl_vault_data_key *key,
                                     struct tl_vault_shortcut *shortcut,
                                     const uint8_t sealed[TL_VAULT_SEALED_BYTES],
                                     const struct tl_pubkey *pub, const struct tl_seckey *sec)
{
    uint8_t nonce[crypto_box_NONCEBYTES];

    nonce_of(nonce, sealed, pub, TL_BYTES_NONE);
    if (sodium_is_zero(shortcut->b, sizeof shortcut->b) == 0 && opens(key, sealed, nonce, shortcut))
        return TL_OK;
    if (crypto_box_beforenm(shortcut->b, sealed, sec->b + TL_SEED_BYTES) == 0 &&
        opens(key, sealed, nonce, shortcut))
        return TL_OK;
    tl_wipe(shortcut, sizeof *shortcut);
    tl_wipe(key, sizeof *key);
    return TL_ERR_SIGNATURE;
}

enum tl_status tl_vault_unseal_next(struct tl_vault_data_key *key, struct tl_vault_series *series,
                                    const uint8_t sealed[TL_VAULT_SEALED_BYTES],
                                    struct tl_bytes blob, const struct tl_pubkey *pub,
                                    const struct tl_seckey *sec)
{
    const struct tl_bytes hashed[] = {blob, TL_BYTES_NONE};
    uint8_t nonce[crypto_box_NONCEBYTES];

    if (!is_for(series, pub) || memcmp(series->ephemeral.b, sealed, TL_PUBKEY_BYTES) != 0) {
        memcpy(series->ephemeral.b, sealed, TL_PUBKEY_BYTES);
        series->to = *pub;
        series->begun = crypto_box_beforenm(series->shared.b, sealed, sec->b + TL_SEED_BYTES) == 0;
    }
    for (size_t i = 0; series->begun && i < sizeof hashed / sizeof hashed[0]; i++) {
        nonce_of(nonce, sealed, pub, hashed[i]);
        if (opens(key, sealed, nonce, &series->shared))
            return TL_OK;
    }
    tl_wipe(key, sizeof *key);
    return TL_ERR_SIGNATURE;
}

void tl_vault_encrypt(struct tl_buf *out, const struct tl_vault_data_key *key,
                      struct tl_bytes bound, struct tl_bytes plain)
{
    uint8_t *to = out->ptr + out->len;

    TL_CHECK(out->cap - out->len >= plain.len + TL_VAULT_OVERHEAD);
    tl_random(to, TL_VAULT_NONCE_BYTES);
    TL_CHECK(crypto_aead_xchacha20poly1305_ietf_encrypt(to + TL_VAULT_NONCE_BYTES, NULL, plain.ptr,
                                                        plain.len, bound.ptr, bound.len, NULL, to,
                                                        key->b) == 0);
    out->len += plain.len + TL_VAULT_OVERHEAD;
}

enum tl_status tl_vault_decrypt(struct tl_buf *out, const struct tl_vault_data_key *key,
                                struct tl_bytes bound, struct tl_bytes blob)
{
    if (blob.len < TL_VAULT_OVERHEAD || out->cap - out->len < blob.len - TL_VAULT_OVERHEAD)
        return TL_ERR_SIGNATURE;
    if (crypto_aead_xchacha20poly1305_ietf_decrypt(
            out->ptr + out->len, NULL, NULL, blob.ptr + TL_VAULT_NONCE_BYTES,
            blob.len - TL_VAULT_NONCE_BYTES, bound.ptr, bound.len, blob.ptr, key->b) != 0)
        return TL_ERR_SIGNATURE;
    out->len += blob.len - TL_VAULT_OVERHEAD;
    return TL_OK;
}

static void lock_of(struct tl_vault_data_key *lock, const struct tl_seckey *sec)
{
    TL_CHECK(crypto_kdf_derive_from_key(lock->b, sizeof lock->b, 1, "tl-vault", sec->b) == 0);
}

void tl_vault_lock(uint8_t out[TL_VAULT_LOCKED_BYTES], const struct tl_vault_data_key *key,
                   struct tl_bytes bound, const struct tl_seckey *sec)
{
    struct tl_buf locked = tl_buf(out, TL_VAULT_LOCKED_BYTES);
    struct tl_vault_data_key lock;

    lock_of(&lock, sec);
    tl_vault_encrypt(&locked, &lock, bound, tl_bytes(key->b, sizeof key->b));
    tl_wipe(&lock, sizeof lock);
}

enum tl_status tl_vault_unlock(struct tl_vault_data_key *key,
                               const uint8_t locked[TL_VAULT_LOCKED_BYTES], struct tl_bytes bound,
                               const struct tl_seckey *sec)
{
    struct tl_buf out = tl_buf(key->b, sizeof key->b);
    struct tl_vault_data_key lock;
    enum tl_status status;

    lock_of(&lock, sec);
    status = tl_vault_decrypt(&out, &lock, bound, tl_bytes(locked, TL_VAULT_LOCKED_BYTES));
    tl_wipe(&lock, sizeof lock);
    return status;
}
