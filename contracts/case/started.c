/* Reads a case's started payments. */
#include "tl/started.h"

uint64_t tl_started_name(struct tl_bytes payment)
{
    struct tl_hash hash;
    uint64_t name = 0;

    tl_payment_name(&hash, payment);
    for (size_t i = 0; i < sizeof name; i++)
        name = name << 8 | hash.b[i];
    return name;
}

bool tl_started_find(const struct tl_case *c, struct tl_bytes payment, struct tl_started *out)
{
    const uint64_t name = c->started.count != 0 ? tl_started_name(payment) : 0;
    struct tl_list list = c->started;

    while (tl_list_next(&list, &tl_started_record, out))
        if (out->name == name)
            return true;
    return false;
}

int64_t tl_started_minor(const struct tl_case *c, int32_t by_on)
{
    struct tl_list list = c->started;
    struct tl_started one;
    int64_t sum = 0;

    while (tl_list_next(&list, &tl_started_record, &one))
        sum += one.on <= by_on ? one.amount_minor : 0;
    return sum;
}

int32_t tl_started_until(const struct tl_case *c)
{
    struct tl_list list = c->started;
    struct tl_started one;
    int32_t day = TL_DATE_NONE;

    while (tl_list_next(&list, &tl_started_record, &one))
        if (day == TL_DATE_NONE || one.until_on < day)
            day = one.until_on;
    return day;
}

bool tl_started_covers(const struct tl_case *c)
{
    if (c->started.count == 0 || tl_case_ended(c))
        return false;
    return tl_started_minor(c, TL_DATE_MAX) >= tl_case_past_due(c) ||
           (c->deal == TL_DEAL_SETTLEMENT_OFFERED &&
            tl_started_minor(c, c->deal_due_on) >= c->deal_minor);
}
