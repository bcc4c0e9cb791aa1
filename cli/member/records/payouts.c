/* Stores a card processor's payouts. */
#include "payouts.h"

#define NEAR_DAYS 7

static const char *const steps[] = {
    "CREATE TABLE payout (id TEXT PRIMARY KEY, processor TEXT NOT NULL, words TEXT NOT NULL,"
    " amount_minor INTEGER NOT NULL, currency INTEGER NOT NULL, arrives_on INTEGER NOT NULL);"
    "CREATE INDEX payout_amount ON payout (amount_minor);"};
static const struct tl_records_part part = {"payouts", steps, sizeof steps / sizeof steps[0]};

enum tl_status tl_payout_keep(struct tl_records *records, const struct tl_payout *payout,
                              struct tl_why *why)
{
    const struct tl_cell cells[] = {
        tl_cell_text(payout->id),      tl_cell_text(payout->processor),
        tl_cell_text(payout->words),   tl_cell_int(payout->amount_minor),
        tl_cell_int(payout->currency), tl_cell_int(payout->arrives_on)};
    const enum tl_status status = tl_records_need(records, &part, why);

    if (status != TL_OK)
        return status;
    tl_db_begin(records->db);
    tl_db_put(records->db, "INSERT INTO payout VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
              cells, 6);
    return tl_records_commit(records->db, why);
}

bool tl_payouts_in_use(struct tl_db *db)
{
    return tl_db_has(db, "payout");
}

void tl_payouts_like(struct tl_db *db, const struct tl_payout *like,
                     const struct tl_db_visitor *visitor)
{
    const struct tl_cell cells[] = {tl_cell_int(like->amount_minor), tl_cell_int(like->currency),
                                    tl_cell_int(like->arrives_on - NEAR_DAYS),
                                    tl_cell_int(like->arrives_on + NEAR_DAYS)};

    tl_db_few(db,
              "SELECT processor, words FROM payout WHERE amount_minor = ? AND currency = ? AND"
              " arrives_on BETWEEN ? AND ?",
              cells, 4, visitor);
}
