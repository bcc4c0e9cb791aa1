/* Weighs debts by their stored predictions. */
#include "money_at_risk.h"

#include "base/mem.h"
#include "predictions.h"

#include <stdckdint.h>

int64_t tl_money_at_risk(struct tl_records *records, const struct tl_id *id, int64_t owed_minor)
{
    struct tl_prediction prediction;

    return tl_prediction_of(records, id, &prediction)
               ? tl_permille_of(owed_minor, prediction.unpaid_permille)
               : owed_minor;
}

struct weighed {
    struct tl_customer_id customer; /* empty: not known */
    uint16_t currency;
    struct tl_call_turn turn;
};

TL_ORDER(customers_compare, struct weighed, TL_ASC(customer.text), TL_ASC(currency));
TL_ORDER(by_customer, struct weighed, customers_compare(a, b), TL_ASC(turn.item));
TL_ORDER(by_risk, struct tl_call_turn, TL_DESC(at_risk_minor), TL_ASC(first), TL_ASC(item));

static struct weighed weigh(struct tl_records *records, const struct tl_call_turn *turn)
{
    struct weighed one = {.turn = *turn};
    struct tl_prediction prediction;

    one.turn.at_risk_minor = turn->owed_minor;
    if (tl_prediction_of(records, &turn->case_id, &prediction)) {
        one.customer = prediction.customer;
        one.currency = prediction.currency;
        one.turn.at_risk_minor = tl_permille_of(turn->owed_minor, prediction.unpaid_permille);
    }
    return one;
}

/* Returns the end of the customer's turns that begin at `from`. */
static size_t customer_sum(struct tl_call_turn *turns, const struct weighed *all, size_t from,
                           size_t count)
{
    int64_t sum = all[from].turn.at_risk_minor;
    size_t end = from + 1u;

    for (; end < count && all[from].customer.text[0] != '\0' &&
           customers_compare(&all[from], &all[end]) == 0;
         end++)
        if (ckd_add(&sum, sum, all[end].turn.at_risk_minor))
            sum = INT64_MAX;
    for (size_t i = from; i < end; i++) {
        turns[i] = all[i].turn;
        turns[i].at_risk_minor = sum;
        turns[i].first = all[from].turn.item;
    }
    return end;
}

bool tl_calls_order(struct tl_records *records, struct tl_call_turn *turns, size_t count)
{
    struct weighed *all;

    if (count < 2 || tl_predictions_day(records) == TL_DATE_NONE)
        return false;
    all = tl_mem_new(count, sizeof *all);
    for (size_t i = 0; i < count; i++)
        all[i] = weigh(records, &turns[i]);
    TL_SORT(all, count, by_customer);
    for (size_t from = 0; from < count;)
        from = customer_sum(turns, all, from, count);
    TL_SORT(turns, count, by_risk);
    tl_mem_free(all);
    return true;
}
