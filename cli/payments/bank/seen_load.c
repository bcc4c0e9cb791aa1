/* Reads the payments and payouts that a bank's credits may be. */

#include "private.h"

#include "base/mem.h"
#include "cards/processor.h"
#include "records/payouts.h"

#define NETTED_DAYS 7

struct payouts {
    struct tl_texts **pool;
    struct tl_seen_payment *payment;
    size_t count;
    size_t cap;
};

static bool take_payout(void *host, const struct tl_db_row *row)
{
    struct payouts *p = host;

    TL_APPEND(p->payment, p->count, p->cap,
              (struct tl_seen_payment){.known = {.kind = TL_KNOWN_PAYOUT,
                                                 .minor = row->cell[2].number,
                                                 .on = (int32_t)row->cell[4].number},
                                       .currency = (uint32_t)row->cell[3].number,
                                       .words = {tl_texts_keep(p->pool, row->cell[0].bytes),
                                                 tl_texts_keep(p->pool, row->cell[1].bytes)}});
    return true;
}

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
    struct payouts payouts = {.pool = &b->all.debts.pool};
    struct tl_paid_parts parts = {.count = 0};

    tl_payouts_since(b->records->db, b->from_on - TL_LAG_DAYS,
                     &(struct tl_db_visitor){take_payout, &payouts});
    tl_paid_parts_load(
        &parts, b->ws,
        &(struct tl_paid_query){.route = TL_ROUTE_BANK, .from_on = b->from_on - TL_RETURN_DAYS});
    tl_seen_fill(&b->all, &parts, payouts.count);
    for (size_t i = 0; i < payouts.count; i++) {
        payouts.payment[i].netted = may_be_netted(b->records->db, payouts.payment[i].known.on);
        b->all.seen->payment[b->all.seen->count++] = payouts.payment[i];
    }
    tl_seen_index(&b->all);
    tl_paid_parts_free(&parts);
    tl_mem_free(payouts.payment);
}
