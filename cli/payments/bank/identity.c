/* The identity of a bank entry (ADR 47). */

#include "private.h"

static void put_folded(struct tl_hasher *hasher, const char *text)
{
    struct tl_tokens t;

    tl_tokens_read(&t, text);
    tl_hasher_u64(hasher, t.len);
    tl_hasher_put(hasher, tl_bytes(t.folded, t.len));
}

void tl_bank_line_hash(struct tl_hash *out, const char *account, const struct tl_bank_line *line)
{
    const char *const texts[] = {account,    line->bank_ref,  line->payer,
                                 line->text, line->reference, line->our_ref};
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "tallystick/bank-entry/v1");
    tl_hasher_u64(&hasher, (uint64_t)(int64_t)line->booked_on);
    tl_hasher_u64(&hasher, (uint64_t)line->entry_minor);
    tl_hasher_u64(&hasher, line->currency);
    for (size_t i = 0; i < TL_COUNT(texts); i++)
        put_folded(&hasher, texts[i]);
    tl_hasher_done(&hasher, out);
}

void tl_bank_line_id(char out[TL_ITEM_ID + 1u], const struct tl_vault_data_key *key,
                     const struct tl_hash *hash, uint64_t alike, uint32_t detail)
{
    struct tl_hasher hasher;
    struct tl_hash id;

    tl_hasher_init(&hasher);
    tl_hasher_put(&hasher, tl_bytes(hash->b, TL_HASH_BYTES));
    tl_hasher_u64(&hasher, alike);
    tl_hasher_u64(&hasher, detail);
    tl_hasher_done(&hasher, &id);
    tl_records_derive(&id, tl_bytes(key->b, sizeof key->b), "bank entry",
                      tl_bytes(id.b, TL_HASH_BYTES));
    tl_hex(out, tl_bytes(id.b, TL_ITEM_ID / 2u));
}
