/* Takes late lines out of the balances of a day. */
#include "day_balances.h"

#include "closed.h"

struct shifting {
    const struct tl_receivables_query *query;
    struct tl_json *by_case; /* what to add to each net balance */
    bool interest_is_stored;
    bool any;
    tl_receivable_visit *visit;
    void *host;
};

static void add(struct shifting *s, const char *case_id, int64_t amount_minor)
{
    tl_json_set_int(s->by_case, case_id, tl_json_get_int(s->by_case, case_id) + amount_minor);
    s->any = true;
}

static void take_line(void *host, const struct tl_daybook_line *line)
{
    struct shifting *s = host;

    if (line->dated <= s->query->day)
        add(s, line->case_id, -line->amount_minor);
}

static void take_interest(void *host, const struct tl_daybook_interest *interest)
{
    add(host, interest->case_id, interest->amount_minor);
}

static bool shift(void *host, const struct tl_receivable *found)
{
    const struct shifting *s = host;
    const int32_t day = s->query->day;
    struct tl_receivable item = *found;

    item.net_minor += tl_json_get_int(s->by_case, item.case_id);
    item.net_minor -= s->interest_is_stored ? item.unbilled_minor : 0;
    item.days_past_due = item.net_minor > 0 && item.due_on != TL_DATE_NONE && item.due_on < day
                             ? day - item.due_on
                             : 0;
    return (s->query->nonzero && item.net_minor == 0) || s->visit(s->host, &item);
}

void tl_daybook_receivables(const struct tl_daybook *daybook,
                            const struct tl_receivables_query *query, tl_receivable_visit *visit,
                            void *host)
{
    const int32_t day = query->day;
    struct shifting s = {query, NULL,  day <= daybook->closed_through && day == tl_month_last(day),
                         false, visit, host};
    struct tl_receivables_query all = *query;

    if (!tl_daybook_has_closed(daybook)) {
        tl_receivables_each(daybook->book, query, visit, host);
        return;
    }
    s.by_case = tl_json_object();
    tl_daybook_each(daybook, &(struct tl_daybook_query){day + 1, TL_DATE_MAX, false}, take_line,
                    &s);
    if (s.interest_is_stored)
        tl_closed_interest_each(daybook->records, day, 0, take_interest, &s);
    all.also = s.any ? s.by_case : NULL;
    tl_receivables_each(daybook->book, &all, shift, &s);
    tl_json_free(s.by_case);
}
