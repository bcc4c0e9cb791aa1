/* Stores due dates and customers when a month closes. */
#include "private.h"

#include "closed.h"
#include "day_balances.h"

#include "base/mem.h"
#include "records/messages.h"

struct closed_term_closure {
    const struct tl_daybook *daybook;
    int32_t since;
    struct tl_json *changed;   /* the ids of the cases that have lines, as keys */
    struct tl_json *terms;     /* by case: what is sealed */
    struct tl_json *due_first; /* by case, on the first and on the last day */
    struct tl_json *due_last;
};

static void note_line(void *host, const struct tl_daybook_line *line, int64_t place)
{
    (void)place;
    tl_json_set_int(host, line->case_id, 1);
}

static bool note_last(void *host, const struct tl_receivable *item)
{
    const struct closed_term_closure *c = host;
    struct tl_json *terms;

    if (item->net_minor == 0 && tl_json_get(c->changed, item->case_id) == NULL)
        return true;
    terms = TL_OBJECT(TL_BOOL("alone", item->alone));
    if (!item->alone)
        tl_json_set_str(terms, "customer", item->customer);
    tl_json_set(c->terms, item->case_id, terms);
    tl_json_set_int(c->due_last, item->case_id, item->due_on);
    return true;
}

static bool note_first(void *host, const struct tl_receivable *item)
{
    const struct closed_term_closure *c = host;

    if (tl_json_get(c->terms, item->case_id) != NULL)
        tl_json_set_int(c->due_first, item->case_id, item->due_on);
    return true;
}

static bool take_due(void *due_on, const struct tl_receivable *item)
{
    *(int32_t *)due_on = item->due_on;
    return false;
}

static int32_t due_of(const struct closed_term_closure *c, const char *case_id, int32_t day)
{
    const int32_t last = (int32_t)tl_json_get_int(c->due_last, case_id);
    int32_t due_on = last;

    if (day == c->since)
        return (int32_t)tl_json_get_int_or(c->due_first, case_id, last);
    if (day != c->daybook->closed_through)
        tl_receivables_each(
            c->daybook->book,
            &(struct tl_receivables_query){.case_id = case_id, .has_day = true, .day = day},
            take_due, &due_on);
    return due_on;
}

/* The last day on which the due date is still that of `from`.  Only a new due date can bring an
 * earlier one back, so up to the next of those the days can be halved. */
static int32_t last_day_of(const struct closed_term_closure *c, const char *case_id, int32_t from,
                           int32_t due_on)
{
    const int32_t last = c->daybook->closed_through;
    int32_t to = (int32_t)tl_db_number(c->daybook->book->db,
                                       "SELECT day - 1 FROM due_date WHERE case_id = ? AND day > ?"
                                       " AND day <= ? ORDER BY day LIMIT 1",
                                       TL_VALUES(case_id, from, last), last);

    if (due_of(c, case_id, to) == due_on)
        return to;
    while (to - from > 1) {
        const int32_t middle = from + (to - from) / 2;

        if (due_of(c, case_id, middle) == due_on)
            from = middle;
        else
            to = middle;
    }
    return from;
}

void tl_closed_terms_keep(const struct tl_daybook *daybook, int32_t since)
{
    const int32_t last = daybook->closed_through;
    struct closed_term_closure c = {
        daybook, since, tl_json_object(), tl_json_object(), tl_json_object(), tl_json_object()};

    tl_closed_each(daybook->records, &(struct tl_daybook_query){since, last, false}, note_line,
                   c.changed);
    tl_daybook_receivables(daybook, &(struct tl_receivables_query){.has_day = true, .day = last},
                           note_last, &c);
    tl_receivables_each(daybook->book,
                        &(struct tl_receivables_query){.has_day = true, .day = since}, note_first,
                        &c);
    TL_EACH_MEMBER (member, c.terms) {
        struct tl_records *records = c.daybook->records;
        TL_SEALED(sealed, records, member.key, member.value);

        for (int32_t from = c.since; from <= c.daybook->closed_through;) {
            const int32_t due_on = due_of(&c, member.key, from);
            const int32_t to = last_day_of(&c, member.key, from, due_on);

            tl_db_put(records->db, "INSERT INTO closed_terms VALUES (?, ?, ?, ?, ?)",
                      TL_VALUES(member.key, from, to, due_on, sealed));
            from = to + 1;
        }
    }
    tl_json_free(c.changed);
    tl_json_free(c.terms);
    tl_json_free(c.due_first);
    tl_json_free(c.due_last);
}
