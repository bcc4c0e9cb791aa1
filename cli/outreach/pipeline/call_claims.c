/* Stores and checks collectors' claims on people. */
#include "call_claims.h"

#include "callback.h"

#define ALIASES_MAX (1u + TL_TIES_MAX + TL_EVIDENCE_MARKS)

static struct tl_alias alias_of(const struct tl_outgoing *o, const struct tl_hash *hash)
{
    char hex[2u * TL_HASH_BYTES + 1u];

    tl_hex(hex, tl_bytes(hash->b, TL_HASH_BYTES));
    return tl_alias_of(o->records, "claim", hex);
}

static size_t aliases_of(const struct tl_outgoing *o, size_t step, struct tl_alias *out)
{
    const struct tl_due *due = tl_outgoing_due(o, step);
    const struct tl_debt_of debt = {due->customer, due->owner, !due->business};
    const struct tl_identity_evidence evidence =
        o->read ? tl_evidence_of(&tl_outgoing_to(o, step)->person, &debt, TL_BYTES_NONE)
                : (struct tl_identity_evidence){{0}};
    uint64_t mark[TL_EVIDENCE_MARKS];
    const size_t marks = tl_evidence_marks(mark, &evidence);
    size_t count = 0;

    out[count++] = tl_outgoing_customer(o, due);
    for (uint32_t i = 0; i < due->ties.count; i++)
        out[count++] = alias_of(o, &due->ties.key[i]);
    for (size_t i = 0; i < marks; i++) {
        struct tl_hash hash = {{0}};

        tl_put_u64be(hash.b, mark[i]);
        out[count++] = alias_of(o, &hash);
    }
    return count;
}

enum tl_call_claimed tl_call_claimed(const struct tl_outgoing *o, size_t step,
                                     const struct tl_call_claim *claim)
{
    struct tl_alias alias[ALIASES_MAX];
    const size_t count = aliases_of(o, step, alias);
    /* Moving on before a callback was due does not put it off. */
    const int64_t moved_on_s = claim->callback_s != 0 ? claim->callback_s + claim->skip_s : 0;
    int64_t most = TL_CALL_FREE;

    if (claim->callback_s == 0 &&
        tl_callbacks_reserve(o->records, &alias[0], claim->now_s - TL_CALLBACK_RESERVES_S))
        return TL_CALL_CLAIMED;
    for (size_t i = 0; i < count && most != TL_CALL_CLAIMED; i++) {
        const int64_t found = tl_db_number(
            o->records->db,
            "SELECT max(CASE WHEN until_s > ? THEN 2 WHEN collector = ? AND skip_s > ?"
            " THEN 1 ELSE 0 END) FROM call_claim WHERE person = ?",
            TL_VALUES(claim->now_s, claim->collector,
                      moved_on_s > claim->now_s ? moved_on_s : claim->now_s, alias[i].text),
            0);

        most = found > most ? found : most;
    }
    return (enum tl_call_claimed)most;
}

void tl_call_claim(const struct tl_outgoing *o, size_t step, const struct tl_id *served,
                   const struct tl_call_claim *claim)
{
    struct tl_alias alias[ALIASES_MAX];
    const size_t count = aliases_of(o, step, alias);

    for (size_t i = 0; i < count; i++)
        tl_db_put(o->records->db,
                  "INSERT INTO call_claim VALUES (?, ?, ?, ?, ?, 0) ON CONFLICT (person, collector)"
                  " DO UPDATE SET case_id = excluded.case_id, ref = excluded.ref,"
                  " until_s = excluded.until_s",
                  TL_VALUES(alias[i].text, claim->collector, TL_ID_TEXT(served), claim->ref,
                            claim->until_s));
}
