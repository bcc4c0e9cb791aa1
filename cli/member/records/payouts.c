/* Stores a card processor's payouts. */
#include "payouts.h"

enum tl_status tl_payout_keep(struct tl_records *records, const struct tl_payout *payout,
                              struct tl_why *why)
{
    tl_db_begin(records->db);
    tl_db_put(records->db, "INSERT INTO payout VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
              TL_VALUES(payout->id, payout->processor, payout->words, payout->amount_minor,
                        payout->currency, payout->arrives_on));
    return tl_records_commit(records->db, why);
}

void tl_payouts_since(struct tl_db *db, int32_t from_on, const struct tl_db_visitor *visitor)
{
    tl_db_each(db,
               "SELECT processor, words, amount_minor, currency, arrives_on FROM payout WHERE"
               " arrives_on >= ?",
               TL_VALUES(from_on), visitor);
}
