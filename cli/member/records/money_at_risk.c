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

static int compare(size_t a, size_t b)
{
    return a < b ? -1 : a > b;
}

static int customers_compare(const struct weighed *a, const struct weighed *b)
{
    const int order = strcmp(a->customer.text, b->customer.text);

    return order != 0 ? order : compare(a->currency, b->currency);
}

static int by_customer(const void *left, const void *right)
{
    const struct weighed *a = left;
    const struct weighed *b = right;
    const int order = customers_compare(a, b);

    return order != 0 ? order : compare(a->turn.item, b->turn.item);
}

static int by_risk(const void *left, const void *right)
{
    const struct tl_call_turn *a = left;
    const struct tl_call_turn *b = right;

    if (a->at_risk_minor != b->at_risk_minor)
        return a->at_risk_minor > b->at_risk_minor ? -1 : 1;
    return a->first != b->first ? compare(a->first, b->first) : compare(a->item, b->item);
}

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
    qsort(all, count, sizeof *all, by_customer);
    for (size_t from = 0; from < count;)
        from = customer_sum(turns, all, from, count);
    qsort(turns, count, sizeof *turns, by_risk);
    tl_mem_free(all);
    return true;
}
