/* Interest that is earned and not yet posted, which the aging includes. */
#include "closed.h"

#include "base/mem.h"
#include "reporting/receivables.h"
#include "reporting/table.h"

/* As in the aging, a case counts on a day if it has a balance now, or changed after that day. */
static const char cases[] =
    "SELECT c.case_id, c.record, CASE WHEN c.owed_minor <> 0 OR c.credit_minor <> 0 THEN 1 ELSE 0"
    " END FROM case_now c WHERE c.party <> 0 AND c.undone = 0 AND " TL_RECEIVABLE_OURS
    " AND (c.owed_minor <> 0 OR c.credit_minor <> 0 OR EXISTS (SELECT 1 FROM posting p WHERE"
    " p.case_id = c.case_id AND p.day > ?))";

struct earning {
    const struct tl_daybook *daybook;
    const int32_t *days;
    size_t count;
    tl_daybook_interest_visit *visit;
    void *host;
    /* Of the case at hand. */
    int64_t *posted_later;
    int32_t changed_on;
};

static bool is_stored(const struct tl_daybook *daybook, int32_t day)
{
    return day >= TL_DATE_MIN && day <= daybook->closed_through && day == tl_month_last(day);
}

static void take_posting(struct earning *e, const struct tl_db_row *row)
{
    const int32_t day = (int32_t)tl_row_int(row, "day");

    e->changed_on = day > e->changed_on ? day : e->changed_on;
    for (size_t i = 0; i < e->count && e->days[i] < day; i++)
        e->posted_later[i] += row->cell[1].number;
}

static bool take_case(struct earning *e, const struct tl_db_row *row)
{
    const struct tl_cell cells[] = {*tl_row_cell(row, "case_id"), tl_cell_int(e->days[0])};
    struct tl_daybook_interest interest = {.case_id =
                                               (const char *)tl_row_bytes(row, "case_id").ptr};
    struct tl_case c;

    if (!tl_book_case_read(e->daybook->book, row, "record", &c))
        return false;
    if (c.segments.count == 0)
        return true;
    memset(e->posted_later, 0, e->count * sizeof *e->posted_later);
    e->changed_on = row->cell[2].number != 0 ? INT32_MAX : INT32_MIN;
    TL_FEW_ROWS (found, e->daybook->book->db,
                 "SELECT day, CASE WHEN kind = 'accrual' THEN amount_minor ELSE 0 END FROM posting"
                 " WHERE case_id = ? AND day > ?",
                 cells, 2)
        take_posting(e, found);
    interest.currency = c.currency;
    for (size_t i = 0; i < e->count && e->days[i] < e->changed_on; i++) {
        interest.index = i;
        interest.amount_minor = tl_receivable_unbilled(&c, e->days[i], e->posted_later[i]);
        if (interest.amount_minor != 0 && !is_stored(e->daybook, e->days[i]))
            e->visit(e->host, &interest);
    }
    return true;
}

void tl_daybook_interest_each(const struct tl_daybook *daybook, const int32_t *days, size_t count,
                              tl_daybook_interest_visit *visit, void *host)
{
    struct earning e = {daybook, days, count, visit, host, NULL, 0};
    const struct tl_cell first = tl_cell_int(days[0]);
    bool all_stored = true;

    for (size_t i = 0; i < count; i++) {
        if (is_stored(daybook, days[i]))
            tl_closed_interest_each(daybook->records, days[i], i, visit, host);
        else
            all_stored = false;
    }
    if (all_stored)
        return;
    e.posted_later = tl_mem_new(count, sizeof *e.posted_later);
    TL_EACH_ROW (row, daybook->book->db, cases, &first, 1)
        if (!take_case(&e, row))
            break;
    tl_mem_free(e.posted_later);
}
