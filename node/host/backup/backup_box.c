/* libsodium's secretstream under a key that is sealed to somebody else's. */
#include "backup_box.h"

#include "tl/check.h"
#include "tl/vault_box.h"

#include <sodium/crypto_secretstream_xchacha20poly1305.h>
#include <string.h>

#define SEALED_AT   64u
#define STREAM_AT   (SEALED_AT + TL_VAULT_SEALED_BYTES)
#define MEMBER_AT   (BACKUP_LABEL_AT + TL_HASH_BYTES)
#define SEQUENCE_AT (MEMBER_AT + TL_HASH_BYTES)

static const char magic_v1[BACKUP_TO_AT] = "tallystick/backup/v1";
static const char magic_v2[BACKUP_TO_AT] = "tallystick/backup/v2";

static_assert(sizeof(crypto_secretstream_xchacha20poly1305_state) <=
                  sizeof((struct tl_backup_box *)0)->state,
              "a stream's state");
static_assert(STREAM_AT + crypto_secretstream_xchacha20poly1305_HEADERBYTES == BACKUP_LABEL_AT,
              "a head");
static_assert(SEQUENCE_AT + 8u == BACKUP_HEAD_BYTES, "a label");
static_assert(crypto_secretstream_xchacha20poly1305_ABYTES ==
                  BACKUP_SEALED_BYTES - BACKUP_PIECE_BYTES,
              "what a piece has more");
static_assert(crypto_secretstream_xchacha20poly1305_KEYBYTES == TL_VAULT_KEY_BYTES, "a key");

static crypto_secretstream_xchacha20poly1305_state *state_of(struct tl_backup_box *box)
{
    return (crypto_secretstream_xchacha20poly1305_state *)(void *)box->state;
}

size_t tl_backup_box_head_len(const uint8_t head[BACKUP_LABEL_AT])
{
    if (memcmp(head, magic_v2, sizeof magic_v2) == 0)
        return BACKUP_HEAD_BYTES;
    return memcmp(head, magic_v1, sizeof magic_v1) == 0 ? BACKUP_LABEL_AT : 0;
}

bool tl_backup_box_label(const uint8_t head[BACKUP_HEAD_BYTES], struct tl_backup_label *label)
{
    if (tl_backup_box_head_len(head) != BACKUP_HEAD_BYTES)
        return false;
    memcpy(label->ledger.b, head + BACKUP_LABEL_AT, TL_HASH_BYTES);
    memcpy(label->member.b, head + MEMBER_AT, TL_HASH_BYTES);
    label->sequence = tl_get_u64be(head + SEQUENCE_AT);
    return true;
}

enum tl_status tl_backup_box_make(struct tl_backup_box *box, const struct tl_pubkey *to,
                                  const struct tl_backup_label *label)
{
    struct tl_vault_data_key key;
    enum tl_status status;

    memcpy(box->head, label != NULL ? magic_v2 : magic_v1, BACKUP_TO_AT);
    if (label != NULL) {
        memcpy(box->head + BACKUP_LABEL_AT, label->ledger.b, TL_HASH_BYTES);
        memcpy(box->head + MEMBER_AT, label->member.b, TL_HASH_BYTES);
        tl_put_u64be(box->head + SEQUENCE_AT, label->sequence);
    }
    memcpy(box->head + BACKUP_TO_AT, to->b, sizeof to->b);
    tl_random(key.b, sizeof key.b);
    status = tl_vault_seal(box->head + SEALED_AT, &key, to);
    if (status == TL_OK)
        TL_CHECK(crypto_secretstream_xchacha20poly1305_init_push(
                     state_of(box), box->head + STREAM_AT, key.b) == 0);
    tl_wipe(&key, sizeof key);
    return status;
}

enum tl_status tl_backup_box_take(struct tl_backup_box *box, const struct tl_keyfile *key)
{
    struct tl_vault_data_key data;
    enum tl_status status = tl_vault_unseal(
        &data, tl_bytes(box->head + SEALED_AT, TL_VAULT_SEALED_BYTES), &key->pub, &key->sec);

    if (status == TL_OK && crypto_secretstream_xchacha20poly1305_init_pull(
                               state_of(box), box->head + STREAM_AT, data.b) != 0)
        status = TL_ERR_SIGNATURE;
    tl_wipe(&data, sizeof data);
    return status;
}

void tl_backup_box_seal(struct tl_backup_box *box, uint8_t *out, struct tl_bytes plain, bool last)
{
    const unsigned char tag = last ? crypto_secretstream_xchacha20poly1305_TAG_FINAL
                                   : crypto_secretstream_xchacha20poly1305_TAG_MESSAGE;

    TL_CHECK(crypto_secretstream_xchacha20poly1305_push(
                 state_of(box), out, NULL, plain.ptr, plain.len, box->head,
                 tl_backup_box_head_len(box->head), tag) == 0);
}

bool tl_backup_box_open(struct tl_backup_box *box, uint8_t *out, struct tl_bytes sealed, bool last)
{
    unsigned char tag = 0;

    return sealed.len >= crypto_secretstream_xchacha20poly1305_ABYTES &&
           crypto_secretstream_xchacha20poly1305_pull(state_of(box), out, NULL, &tag, sealed.ptr,
                                                      sealed.len, box->head,
                                                      tl_backup_box_head_len(box->head)) == 0 &&
           (tag == crypto_secretstream_xchacha20poly1305_TAG_FINAL) == last;
}
