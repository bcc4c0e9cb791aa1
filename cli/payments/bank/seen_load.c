/* Reads the payments and payouts that a bank's credits may be. */

#include "private.h"

#include "base/mem.h"
#include "cards/processor.h"
#include "records/payouts.h"

#define NETTED_DAYS 7

/* The processor takes what went back out of its next payouts, where it would look like a fee. */
static bool may_be_netted(struct tl_db *db, int32_t arrives_on)
{
    return tl_db_number(db,
                        "SELECT 1 FROM card_fact WHERE kind BETWEEN ? AND ? AND at_s BETWEEN ? AND"
                        " ? LIMIT 1",
                        TL_VALUES(TL_FACT_REFUNDED, TL_FACT_REINSTATED,
                                  (arrives_on - NETTED_DAYS) * INT64_C(86400),
                                  arrives_on * INT64_C(86400)),
                        0) != 0;
}

void tl_bank_session_load_seen(struct tl_bank_session *b)
{
    struct tl_texts **pool = &b->all.debts.pool;
    struct tl_seen_payment *payouts = NULL;
    size_t count = 0;
    size_t cap = 0;
    struct tl_paid_parts parts = {.count = 0};

    TL_EACH_ROW (row, b->records->db,
                 "SELECT processor, words, amount_minor, currency, arrives_on FROM payout WHERE"
                 " arrives_on >= ?",
                 TL_VALUES(b->from_on - TL_LAG_DAYS))
        TL_APPEND(payouts, count, cap,
                  (struct tl_seen_payment){.known = {.kind = TL_KNOWN_PAYOUT,
                                                     .minor = row->cell[2].number,
                                                     .on = (int32_t)row->cell[4].number},
                                           .currency = (uint32_t)row->cell[3].number,
                                           .words = {tl_texts_keep(pool, row->cell[0].bytes),
                                                     tl_texts_keep(pool, row->cell[1].bytes)}});
    tl_paid_parts_load(
        &parts, b->ws,
        &(struct tl_paid_query){.route = TL_ROUTE_BANK, .from_on = b->from_on - TL_RETURN_DAYS});
    tl_seen_fill(&b->all, &parts, count);
    for (size_t i = 0; i < count; i++) {
        payouts[i].netted = may_be_netted(b->records->db, payouts[i].known.on);
        b->all.seen->payment[b->all.seen->count++] = payouts[i];
    }
    tl_seen_index(&b->all);
    tl_paid_parts_free(&parts);
    tl_mem_free(payouts);
}
