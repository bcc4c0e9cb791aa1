/* business_date.c -- asks the node for its status and takes the date from it. */
#include "business_date.h"

#include "base/moment.h"
#include "base/today.h"
#include "requests.h"

#include "tl/basics.h"
#include "tl/days.h"
#include "tl/entry.h"

uint64_t tl_counter_of(struct tl_list counters, const char *name, uint64_t unless)
{
    struct tl_counter counter;

    while (tl_list_next(&counters, &tl_counter_record, &counter))
        if (tl_bytes_eq(counter.name, tl_bytes_str(name)))
            return counter.value;
    return unless;
}

enum tl_status tl_business_work(struct tl_client *client, int32_t *closed_on, bool *left,
                                struct tl_why *why)
{
    struct tl_node_status status;
    const enum tl_status result = tl_ask_status(client, &status, why);

    *closed_on = result == TL_OK ? status.business_date : TL_DATE_NONE;
    *left = result == TL_OK && tl_counter_of(status.counters, TL_COUNTER_WORK, 0) != 0;
    return result;
}

enum tl_status tl_business_date(struct tl_client *client, int32_t *closed_on, struct tl_why *why)
{
    bool left;

    return tl_business_work(client, closed_on, &left, why);
}

struct tl_day_limit tl_day_limit_of(struct tl_list counters)
{
    const uint64_t over_on = tl_counter_of(counters, TL_COUNTER_DAY_OVER, TL_DATE_MAX);
    const uint64_t next_s = tl_counter_of(counters, TL_COUNTER_NEXT_DAY_OVER, 0);

    return (struct tl_day_limit){.over_on = over_on < TL_DATE_MAX ? (int32_t)over_on : TL_DATE_MAX,
                                 .next_over_s = next_s < INT64_MAX / 2 ? (int64_t)next_s : 0};
}

enum tl_status tl_day_limit_ask(struct tl_client *client, struct tl_day_limit *limit,
                                struct tl_why *why)
{
    struct tl_node_status status;
    const enum tl_status result = tl_ask_status(client, &status, why);

    *limit = tl_day_limit_of(result == TL_OK ? status.counters : (struct tl_list){0});
    return result;
}

int64_t tl_day_limit_end_s(const struct tl_day_limit *limit, int32_t day)
{
    return limit->next_over_s + ((int64_t)day - limit->over_on - 1) * 86400;
}

const char *tl_day_limit_text(char out[TL_DAY_LIMIT_TEXT], const struct tl_day_limit *limit,
                              int32_t day)
{
    const int64_t end_s = tl_day_limit_end_s(limit, day);
    char end[TL_MOMENT_TEXT];

    tl_moment_text(end, end_s, tl_local_offset_min(end_s));
    TL_FORMAT_INTO(out, TL_DAY_LIMIT_TEXT,
                   "%s is not over on this shared ledger: it can be closed from %s", TL_DATE(day),
                   end);
    return out;
}
