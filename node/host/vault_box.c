/* XChaCha20-Poly1305 and sealed boxes from libsodium.  See tl/vault_box.h. */
#include "tl/vault_box.h"

#include "tl/check.h"
#include "tl/file.h"

#include <sodium/crypto_aead_xchacha20poly1305.h>
#include <sodium/crypto_box.h>
#include <sodium/crypto_generichash.h>
#include <sodium/crypto_kdf.h>
#include <sodium/utils.h>
#include <string.h>

_Static_assert(TL_VAULT_SEALED_BYTES == TL_VAULT_KEY_BYTES + crypto_box_SEALBYTES, "a sealed key");
_Static_assert(TL_VAULT_KEY_BYTES == crypto_aead_xchacha20poly1305_ietf_KEYBYTES, "a data key");
_Static_assert(TL_VAULT_NONCE_BYTES == crypto_aead_xchacha20poly1305_ietf_NPUBBYTES, "a nonce");
_Static_assert(TL_VAULT_TAG_BYTES == crypto_aead_xchacha20poly1305_ietf_ABYTES, "a tag");
_Static_assert(TL_SECKEY_BYTES == TL_SEED_BYTES + crypto_box_SECRETKEYBYTES, "seed and secret");
_Static_assert(TL_VAULT_LOCKED_BYTES == TL_VAULT_KEY_BYTES + TL_VAULT_OVERHEAD, "a locked key");
_Static_assert(TL_SEED_BYTES == crypto_kdf_KEYBYTES, "a seed derives keys");
_Static_assert(TL_SEED_BYTES == crypto_box_SEEDBYTES, "a seed makes a key");

_Static_assert(sizeof(struct tl_vault_shortcut) == crypto_box_BEFORENMBYTES, "a shared key");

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
 * BLAKE2b of that key and the receiver's. */
static void nonce_of(uint8_t nonce[crypto_box_NONCEBYTES], const uint8_t *sealed,
                     const struct tl_pubkey *to)
{
    uint8_t both[2 * crypto_box_PUBLICKEYBYTES];

    memcpy(both, sealed, crypto_box_PUBLICKEYBYTES);
    memcpy(both + crypto_box_PUBLICKEYBYTES, to->b, crypto_box_PUBLICKEYBYTES);
    TL_CHECK(crypto_generichash(nonce, crypto_box_NONCEBYTES, both, sizeof both, NULL, 0) == 0);
}

enum tl_status tl_vault_seal_short(uint8_t out[TL_VAULT_SEALED_BYTES],
                                   struct tl_vault_shortcut *shortcut,
                                   const struct tl_vault_data_key *key, const struct tl_pubkey *to)
{
    uint8_t ephemeral[crypto_box_SECRETKEYBYTES];
    uint8_t nonce[crypto_box_NONCEBYTES];
    bool shared;

    TL_CHECK(crypto_box_keypair(out, ephemeral) == 0);
    shared = crypto_box_beforenm(shortcut->b, to->b, ephemeral) == 0;
    tl_wipe(ephemeral, sizeof ephemeral);
    if (!shared)
        return TL_ERR_RANGE;
    nonce_of(nonce, out, to);
    TL_CHECK(crypto_box_easy_afternm(out + crypto_box_PUBLICKEYBYTES, key->b, sizeof key->b, nonce,
                                     shortcut->b) == 0);
    return TL_OK;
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

    nonce_of(nonce, sealed, pub);
    if (sodium_is_zero(shortcut->b, sizeof shortcut->b) == 0 && opens(key, sealed, nonce, shortcut))
        return TL_OK;
    if (crypto_box_beforenm(shortcut->b, sealed, sec->b + TL_SEED_BYTES) == 0 &&
        opens(key, sealed, nonce, shortcut))
        return TL_OK;
    tl_wipe(shortcut, sizeof *shortcut);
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
