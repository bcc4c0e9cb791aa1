/* Stores a card processor's payouts. */
#include "payouts.h"

static const char *const steps[] = {
    "CREATE TABLE payout (id TEXT PRIMARY KEY, processor TEXT NOT NULL, words TEXT NOT NULL,"
    " amount_minor INTEGER NOT NULL, currency INTEGER NOT NULL, arrives_on INTEGER NOT NULL);"
    "CREATE INDEX payout_amount ON payout (amount_minor);"};
static const struct tl_records_part part = {"payouts", steps, TL_COUNT(steps)};

enum tl_status tl_payout_keep(struct tl_records *records, const struct tl_payout *payout,
                              struct tl_why *why)
{
    const enum tl_status status = tl_records_need(records, &part, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    tl_db_put(records->db, "INSERT INTO payout VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
              TL_VALUES(payout->id, payout->processor, payout->words, payout->amount_minor,
                        payout->currency, payout->arrives_on));
    return tl_records_commit(records->db, why);
}

void tl_payouts_since(struct tl_db *db, int32_t from_on, const struct tl_db_visitor *visitor)
{
    if (tl_db_has(db, "payout"))
        tl_db_each(db,
                   "SELECT processor, words, amount_minor, currency, arrives_on FROM payout WHERE"
                   " arrives_on >= ?",
                   TL_VALUES(from_on), visitor);
}
