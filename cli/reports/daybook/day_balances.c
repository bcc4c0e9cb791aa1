/* Takes late lines out of the balances of a day, and gives a closed day the terms that it had. */
#include "day_balances.h"

#include "closed.h"

#include "base/mem.h"

#include "tl/basics.h"

/* A debt that has had another customer since.  It owns what `item` points to. */
struct moved {
    struct tl_receivable item;
    bool by_currency;
};

struct day_balance_shift {
    const struct tl_receivables_query *query;
    struct tl_json *by_case; /* what to add to each net balance */
    struct tl_json *terms;   /* tl_closed_terms_on; or NULL */
    bool interest_is_stored;
    bool any;
    tl_receivable_visit *visit;
    void *host;
    bool ended;          /* by the visitor */
    struct moved *moved; /* in the order of the query */
    size_t moves;
    size_t cap;
    size_t shown;
};

static void add(struct day_balance_shift *s, const char *case_id, int64_t amount_minor)
{
    tl_json_set_int(s->by_case, case_id, tl_json_get_int(s->by_case, case_id) + amount_minor);
    s->any = true;
}

static void take_line(void *host, const struct tl_daybook_line *line)
{
    struct day_balance_shift *s = host;

    if (line->dated <= s->query->day)
        add(s, line->case_id, -line->amount_minor);
}

static void take_interest(void *host, const struct tl_daybook_interest *interest)
{
    add(host, interest->case_id, interest->amount_minor);
}

static struct tl_receivable shifted(const struct day_balance_shift *s,
                                    const struct tl_receivable *found)
{
    const struct tl_json *terms = tl_json_get(s->terms, found->case_id);
    const int32_t day = s->query->day;
    struct tl_receivable item = *found;

    item.net_minor += tl_json_get_int(s->by_case, item.case_id);
    item.net_minor -= s->interest_is_stored ? item.unbilled_minor : 0;
    item.due_on = (int32_t)tl_json_get_int_or(terms, "due_on", item.due_on);
    item.days_past_due = item.net_minor > 0 ? tl_days_late(item.due_on, day) : 0;
    if (tl_json_get(terms, "alone") == NULL)
        return item;
    item.alone = tl_json_get_bool(terms, "alone");
    item.customer = !item.alone           ? tl_json_get_str(terms, "customer")
                    : item.number != NULL ? item.number
                                          : item.case_id;
    return item;
}

/* ---- debts that belong elsewhere in the order ---- */

static bool has_moved(const struct tl_receivable *item, const struct tl_receivable *found)
{
    return item->alone != found->alone || strcmp(item->customer, found->customer) != 0;
}

static bool keep_moved(void *host, const struct tl_receivable *found)
{
    struct day_balance_shift *s = host;
    struct tl_receivable item = shifted(s, found);

    if (!has_moved(&item, found))
        return true;
    item.customer = tl_text_copy(item.customer);
    item.case_id = tl_text_copy(item.case_id);
    item.number = tl_text_copy(item.number);
    item.record =
        tl_bytes(tl_mem_copy((const char *)item.record.ptr, item.record.len), item.record.len);
    s->moved = tl_mem_grow(s->moved, &s->cap, s->moves + 1u, sizeof *s->moved);
    s->moved[s->moves] = (struct moved){item, s->query->by_currency};
    /* These bytes have just been decoded, and the case must borrow from the copy. */
    return tl_case_decode(&s->moved[s->moves++].item.c, item.record) == TL_OK;
}

static void moved_free(struct day_balance_shift *s)
{
    for (size_t i = 0; i < s->moves; i++) {
        const struct tl_receivable *item = &s->moved[i].item;

        tl_mem_free((void *)item->customer);
        tl_mem_free((void *)item->case_id);
        tl_mem_free((void *)item->number);
        tl_mem_free((void *)item->record.ptr);
    }
    tl_mem_free(s->moved);
}

/* The order of tl_receivables_each. */
static int order_of(const struct tl_receivable *a, const struct tl_receivable *b, bool by_currency)
{
    return TL_BY_KEYS(
        by_currency ? TL_ASC(c.currency) : 0, TL_ASC(customer), TL_ASC(alone), TL_ASC(c.currency),
        TL_ASC(c.opened_on),
        strcmp(a->number != NULL ? a->number : "", b->number != NULL ? b->number : ""),
        TL_ASC(case_id));
}

TL_ORDER(in_order, struct moved, order_of(&a->item, &b->item, a->by_currency));

/* ---- the walk ---- */

static void show(struct day_balance_shift *s, const struct tl_receivable *item)
{
    if (!s->ended && (!s->query->nonzero || item->net_minor != 0))
        s->ended = !s->visit(s->host, item);
}

static bool shift(void *host, const struct tl_receivable *found)
{
    struct day_balance_shift *s = host;
    const struct tl_receivable item = shifted(s, found);

    if (has_moved(&item, found))
        return true;
    while (s->shown < s->moves &&
           order_of(&s->moved[s->shown].item, &item, s->query->by_currency) < 0)
        show(s, &s->moved[s->shown++].item);
    show(s, &item);
    return !s->ended;
}

static void walk(struct day_balance_shift *s, struct tl_casebook *book)
{
    struct tl_receivables_query all = *s->query;

    all.also = s->any ? s->by_case : NULL;
    if (s->terms != NULL)
        tl_receivables_each(book, &all, keep_moved, s);
    TL_SORT(s->moved, s->moves, in_order);
    tl_receivables_each(book, &all, shift, s);
    while (s->shown < s->moves)
        show(s, &s->moved[s->shown++].item);
    moved_free(s);
}

void tl_daybook_receivables(const struct tl_daybook *daybook,
                            const struct tl_receivables_query *query, tl_receivable_visit *visit,
                            void *host)
{
    const int32_t day = query->day;
    struct day_balance_shift s = {.query = query,
                                  .interest_is_stored =
                                      day <= daybook->closed_through && day == tl_month_last(day),
                                  .visit = visit,
                                  .host = host};

    if (!tl_daybook_has_closed(daybook)) {
        tl_receivables_each(daybook->book, query, visit, host);
        return;
    }
    s.by_case = tl_json_object();
    s.terms = tl_closed_terms_on(daybook, day, NULL);
    tl_daybook_each(daybook, &(struct tl_daybook_query){day + 1, TL_DATE_MAX, false}, take_line,
                    &s);
    if (s.interest_is_stored)
        tl_closed_interest_each(daybook->records, day, 0, take_interest, &s);
    walk(&s, daybook->book);
    tl_json_free(s.terms);
    tl_json_free(s.by_case);
}
