/* Seals a checkout for the processor to keep, and rebuilds it from there after a restore. */
#include "private.h"

#include "tl/base64.h"

#include <sodium.h>

#define HEAD_BYTES   (13u + TL_CARD_ID)
#define SHARE_BYTES  (TL_ID_BYTES + 8u)
#define PLAIN_MAX    (HEAD_BYTES + TL_CARD_DEBTS_MAX * SHARE_BYTES)
#define NONCE_BYTES  ((size_t)crypto_secretbox_NONCEBYTES)
#define SEALED_EXTRA (NONCE_BYTES + crypto_secretbox_MACBYTES)

static_assert((PLAIN_MAX + SEALED_EXTRA) / 3u * 4u + 5u <= TL_CARD_COPY, "the largest copy fits");

/* Each checkout has its own key, so that a copy fits no other payment. */
static struct tl_hash key_of(const struct tl_card_session *k, const char *id)
{
    const struct tl_records *records = &k->ws->records;
    struct tl_hash key;

    tl_records_derive(&key, tl_bytes(records->key.b, sizeof records->key.b), "checkout's copy",
                      tl_bytes_str(id));
    return key;
}

/* version, debtor, automatic, currency u16, made_s u64, message; then each debt and its amount. */
static size_t pack(uint8_t out[PLAIN_MAX], const struct tl_checkout *checkout)
{
    const struct tl_course *c = &checkout->course;
    uint8_t *at = out + HEAD_BYTES;

    (void)memset(out, 0, HEAD_BYTES);
    out[0] = 1;
    out[1] = checkout->debtor;
    out[2] = checkout->automatic;
    tl_put_u16be(out + 3, c->currency);
    tl_put_u64be(out + 5, (uint64_t)checkout->made_s);
    (void)memcpy(out + 13, checkout->message, strlen(checkout->message));
    for (size_t i = 0; i < c->shares; i++, at += SHARE_BYTES) {
        (void)memcpy(at, c->share[i].case_id.b, TL_ID_BYTES);
        tl_put_u64be(at + TL_ID_BYTES, (uint64_t)c->share[i].amount_minor);
    }
    return (size_t)(at - out);
}

static void unpack(struct tl_checkout *out, struct tl_bytes plain)
{
    struct tl_course *c = &out->course;

    out->debtor = plain.ptr[1];
    out->automatic = plain.ptr[2] != 0;
    c->currency = tl_get_u16be(plain.ptr + 3);
    out->made_s = (int64_t)tl_get_u64be(plain.ptr + 5);
    (void)memcpy(out->message, plain.ptr + 13, TL_CARD_ID - 1u);
    for (size_t at = HEAD_BYTES; at + SHARE_BYTES <= plain.len; at += SHARE_BYTES, c->shares++) {
        (void)memcpy(c->share[c->shares].case_id.b, plain.ptr + at, TL_ID_BYTES);
        c->share[c->shares].amount_minor = (int64_t)tl_get_u64be(plain.ptr + at + TL_ID_BYTES);
    }
}

const char *tl_checkout_copy(const struct tl_card_session *k, const struct tl_checkout *checkout,
                             char out[TL_CARD_COPY])
{
    struct tl_hash key = key_of(k, checkout->id);
    struct tl_buf text = tl_buf(out, TL_CARD_COPY - 1u);
    uint8_t plain[PLAIN_MAX];
    uint8_t sealed[PLAIN_MAX + SEALED_EXTRA];
    const size_t len = pack(plain, checkout);
    struct tl_hash nonce;

    tl_records_derive(&nonce, tl_bytes(key.b, sizeof key.b), "nonce", tl_bytes(plain, len));
    (void)memcpy(sealed, nonce.b, NONCE_BYTES);
    (void)crypto_secretbox_easy(sealed + NONCE_BYTES, plain, len, sealed, key.b);
    tl_base64_write(&text, tl_bytes(sealed, len + SEALED_EXTRA));
    out[text.len] = '\0';
    tl_wipe(&key, sizeof key);
    return out;
}

void tl_checkout_rebuild(struct tl_card_session *k, const struct tl_card_fact *fact)
{
    struct tl_checkout checkout = {.live = fact->live};
    struct tl_hash key = key_of(k, fact->ours);
    uint8_t sealed[PLAIN_MAX + SEALED_EXTRA];
    uint8_t plain[PLAIN_MAX];
    size_t len = 0;
    const bool opens = tl_base64_read(sealed, sizeof sealed, tl_bytes_str(fact->copy), &len) &&
                       len >= HEAD_BYTES + SHARE_BYTES + SEALED_EXTRA &&
                       crypto_secretbox_open_easy(plain, sealed + NONCE_BYTES, len - NONCE_BYTES,
                                                  sealed, key.b) == 0 &&
                       plain[0] == 1;

    tl_wipe(&key, sizeof key);
    if (!opens || tl_db_number(k->db, "SELECT 1 FROM card_checkout WHERE id = ?",
                               TL_VALUES(fact->ours), 0) != 0)
        return;
    TL_COPY(checkout.id, fact->ours);
    unpack(&checkout, tl_bytes(plain, len - SEALED_EXTRA));
    tl_checkout_insert(k, &checkout);
    tl_db_put(k->db, "UPDATE card_checkout SET made_s = ?, answered = 1, due = 1 WHERE id = ?",
              TL_VALUES(checkout.made_s, checkout.id));
}
