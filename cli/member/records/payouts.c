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
