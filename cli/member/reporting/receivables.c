/* Reads cases with their customers and their balances on a day. */
#include "receivables.h"

#include "table.h"

#include "base/today.h"

#define CUSTOMER "coalesce(n.customer, n.number, c.case_id)"

enum { KEY, ALONE, CASE_ID, NUMBER, RECORD, LATER, ACCRUED_LATER, DUE, COUNTS, OURS };

/* The due date on a day is today's, unless an entry dated later may have moved it.  Then it is the
 * last one noted before that entry, if that note has just the new due dates given up to the day.
 * Otherwise it is the last of those, or the first charge's. */
#define MOVER                                                                                      \
    "(SELECT min(l.leaf) FROM leaf l WHERE l.case_id = c.case_id AND l.date > a.date AND l.void =" \
    " 0 AND l.type IN ('DUE_DATE', 'LISTED', 'REAGE', 'CHARGE', 'SCHEDULE', 'INSTALMENT_DUE',"     \
    " 'PAYMENT', 'PAYMENT_SHARE', 'PAYMENT_REVERSAL', 'PLAN_ACCEPT', 'PLAN_CHOSEN',"               \
    " 'PLAN_CUSTOM', 'JUDGMENT'))"
#define FIRST_DUE "(SELECT min(h.due_day) FROM charge h WHERE h.case_id = c.case_id)"
#define MOVES     "FROM due_date m WHERE m.case_id = c.case_id AND m.due_day IS NOT NULL"
#define MOVED_DUE "(SELECT m.due_day " MOVES " AND m.day <= a.day ORDER BY m.leaf DESC LIMIT 1)"
/* clang-format off */
#define NOTED_DUE                                                                                  \
    "(SELECT d.due_day FROM day d WHERE d.case_id = c.case_id"                                     \
    " AND (d.day <= a.day OR d.leaf < " MOVER ") AND " TL_BOOK_OF_THIS_DEBT("d")                   \
    " AND NOT EXISTS (SELECT 1 " MOVES " AND (m.day <= a.day) <> (m.leaf <= d.leaf))"              \
    " ORDER BY d.day DESC LIMIT 1)"
/* clang-format on */
#define ON_A_DAY                                                                                   \
    "(SELECT CAST(sum(p.amount_minor) AS BIGINT) FROM posting p WHERE p.case_id = c.case_id AND"   \
    " p.day > a.day),"                                                                             \
    " (SELECT CAST(sum(p.amount_minor) AS BIGINT) FROM posting p WHERE p.case_id = c.case_id AND"  \
    " p.day > a.day AND p.kind = 'accrual'),"                                                      \
    " CASE WHEN (c.due_day = " FIRST_DUE " AND NOT EXISTS (SELECT 1 " MOVES ")) OR " MOVER         \
    " IS NULL THEN c.due_day ELSE coalesce(" NOTED_DUE ", " MOVED_DUE ", " FIRST_DUE               \
    ", c.due_day) END"
#define CHANGED_LATER                                                                              \
    "EXISTS (SELECT 1 FROM posting p WHERE p.case_id = c.case_id AND p.day > a.day)"

struct walk {
    struct tl_casebook *book;
    const struct tl_receivables_query *query;
    tl_receivable_visit *visit;
    void *host;
    int32_t shown_on; /* the day that lateness counts to */
};

int32_t tl_receivables_day(const struct tl_casebook *book)
{
    return book->closed_on + (book->closed_on != TL_DATE_NONE && book->closed_on < tl_today());
}

int32_t tl_days_late(int32_t due_on, int32_t day)
{
    return due_on != TL_DATE_NONE && day != TL_DATE_NONE && due_on < day ? day - due_on : 0;
}

static int32_t day_in(const struct tl_cell *cell)
{
    return cell->kind == TL_CELL_INT ? (int32_t)cell->number : TL_DATE_NONE;
}

/* The record's segments give the interest up to any day that they reach back to. */
int64_t tl_receivable_unbilled(const struct tl_case *c, int32_t day, int64_t accrued_later)
{
    struct tl_list segments = c->segments;
    struct tl_segment first;
    struct tl_exact total;

    if (!tl_list_next(&segments, &tl_segment_record, &first) || day < first.from_on ||
        tl_case_interest(c, day < TL_DATE_MAX ? day + 1 : day, &total) != TL_OK)
        return 0;
    return total.whole - c->interest_booked_minor + accrued_later;
}

static bool see(const struct walk *walk, const struct tl_db_row *row)
{
    const int32_t day = walk->query->has_day ? walk->query->day : walk->book->closed_on;
    struct tl_receivable item = {.customer = (const char *)row->cell[KEY].bytes.ptr,
                                 .alone = row->cell[ALONE].number != 0,
                                 .case_id = (const char *)tl_row_bytes(row, "case_id").ptr,
                                 .number = tl_row_cell(row, "number")->kind == TL_CELL_TEXT
                                               ? (const char *)tl_row_bytes(row, "number").ptr
                                               : NULL,
                                 .record = tl_row_bytes(row, "record"),
                                 .due_on = day_in(&row->cell[DUE])};
    const bool also = tl_json_get(walk->query->also, item.case_id) != NULL;

    if (row->cell[COUNTS].number == 0 && !also)
        return true;
    if (walk->query->with_credit != NULL && row->cell[OURS].number == 0 &&
        tl_json_get(walk->query->with_credit, item.case_id) == NULL)
        return true;
    if (tl_case_decode(&item.c, item.record) != TL_OK) {
        tl_book_damaged(walk->book, "case", tl_row_bytes(row, "case_id"));
        return false;
    }
    if (row->cell[COUNTS].number == 0)
        return walk->visit(walk->host, &item);
    item.unbilled_minor =
        walk->query->has_day ? tl_receivable_unbilled(&item.c, day, row->cell[ACCRUED_LATER].number)
                             : tl_case_owed(&item.c, day) - tl_case_balance(&item.c);
    item.net_minor = tl_case_net(&item.c) - row->cell[LATER].number + item.unbilled_minor;
    if (item.net_minor > 0)
        item.days_past_due = tl_days_late(item.due_on, walk->shown_on);
    return (walk->query->nonzero && !also && item.net_minor == 0) || walk->visit(walk->host, &item);
}

#define ALL_CASES "case_now c LEFT JOIN name n ON n.case_id = c.case_id WHERE "

static const char *cases_of(const struct tl_receivables_query *query)
{
    if (query->customer != NULL)
        return "name n CROSS JOIN case_now c WHERE c.case_id = n.case_id AND n.customer = ? AND";
    if (query->case_id != NULL)
        return ALL_CASES "c.case_id = ? AND";
    return query->with_credit != NULL ? ALL_CASES "(" TL_RECEIVABLE_OURS
                                                  " OR c.credit_minor > 0) AND"
                                      : ALL_CASES TL_RECEIVABLE_OURS " AND";
}

static const char *nonzero_of(const struct tl_receivables_query *query)
{
    if (!query->nonzero)
        return "";
    return query->has_day ? " AND (c.owed_minor <> 0 OR c.credit_minor <> 0 OR " CHANGED_LATER ")"
                          : " AND (c.owed_minor <> 0 OR c.credit_minor <> 0)";
}

void tl_receivables_each(struct tl_casebook *book, const struct tl_receivables_query *query,
                         tl_receivable_visit *visit, void *host)
{
    const char *only = query->customer != NULL ? query->customer : query->case_id;
    const int32_t day = query->has_day ? query->day : 0;
    struct walk walk = {book, query, visit, host, query->has_day ? day : tl_receivables_day(book)};
    char date[11];
    const struct tl_cell cells[] = {tl_book_date_cell(date, day), tl_cell_int(day),
                                    tl_cell_text(only)};
    TL_EMPTY_TEXT(where);

    TL_TEXT(counts, "c.party <> 0 AND c.undone = 0%s", nonzero_of(query));
    if (query->also == NULL)
        tl_text_set(&where, "%s %s", cases_of(query), counts);
    else
        tl_text_set(&where, ALL_CASES "c.record IS NOT NULL");
    TL_TEXT(sql,
            "SELECT " CUSTOMER ", CASE WHEN n.customer IS NULL THEN 1 ELSE 0 END, c.case_id,"
            " n.number, c.record, %s, CASE WHEN %s%s THEN 1 ELSE 0 END,"
            " CASE WHEN " TL_RECEIVABLE_OURS " THEN 1 ELSE 0 END FROM (SELECT"
            " CAST(? AS TEXT) AS date, CAST(? AS BIGINT) AS day) a CROSS JOIN %s ORDER BY %s,"
            " c.opened_on, n.number, c.case_id",
            query->has_day ? ON_A_DAY : "0, 0, c.due_day",
            query->also != NULL ? TL_RECEIVABLE_OURS " AND " : "",
            query->also != NULL ? counts : "1 = 1", where,
            query->by_currency ? "c.currency, 1, 2" : "1, 2, c.currency");
    TL_EACH_ROW (row, book->db, sql, cells, only != NULL ? 3 : 2)
        if (!see(&walk, row))
            break;
}

int64_t tl_receivable_to_come(struct tl_casebook *book, const struct tl_receivable *item,
                              int32_t day)
{
    int64_t to_come_minor = item->c.advance_minor;
    char date[11];
    const bool judged = item->c.judged_on != TL_DATE_NONE;

    if (item->net_minor <= 0 || (judged ? item->c.judged_on <= day : item->c.instalments == 0))
        return 0;
    TL_FIRST_ROW (
        found, book->db,
        "SELECT body, leaf FROM leaf WHERE case_id = ? AND type = 'SCHEDULE' AND void = 0 AND"
        " date <= ? ORDER BY leaf DESC LIMIT 1",
        TL_VALUES(item->case_id, tl_book_date_cell(date, day))) {
        struct tl_json *body =
            tl_book_body(book, tl_row_cell(found, "body"), tl_row_int(found, "leaf"));
        const struct tl_json *rows = tl_json_get(body, "rows");

        to_come_minor = 0;
        TL_EACH_ITEM (row, rows)
            if (tl_book_date(tl_book_word(row, "due_on"), TL_DATE_NONE) >= day)
                to_come_minor += tl_json_get_int(row, "principal_minor");
        tl_json_free(body);
    }
    return to_come_minor < item->net_minor ? to_come_minor : item->net_minor;
}

int64_t tl_receivable_written_off(struct tl_casebook *book, const char *case_id)
{
    int64_t minor = 0;

    TL_CASE_WHERE (c, book, case_id, "stage = 'paid' AND record IS NOT NULL")
        minor = c->rest_forgiven ? 0 : c->written_off_minor;
    return minor;
}

/* ---- how a debt stands ---- */

int64_t tl_receivable_disputed(const struct tl_receivable *item)
{
    struct tl_list disputes = item->c.disputes;
    struct tl_open_dispute dispute;
    int64_t sum = 0;

    if (item->net_minor <= 0)
        return 0;
    while (tl_list_next(&disputes, &tl_open_dispute_record, &dispute))
        sum += dispute.disputed_minor != 0 ? dispute.disputed_minor : item->net_minor;
    return sum < item->net_minor ? sum : item->net_minor;
}

uint32_t tl_receivable_holds(const struct tl_case *c)
{
    struct tl_list disputes = c->disputes;
    struct tl_open_dispute dispute;
    uint32_t of_disputes = 0;

    while (tl_list_next(&disputes, &tl_open_dispute_record, &dispute))
        of_disputes |= UINT32_C(1) << dispute.hold;
    return (c->holds & ~of_disputes) | (c->holds & (c->manual_holds | c->fact_holds)) |
           (uint32_t)c->unconfirmed << TL_HOLDS;
}

bool tl_receivable_promised(const struct tl_case *c)
{
    return !tl_case_ended(c) && (c->promise_on != TL_DATE_NONE || c->deal == TL_DEAL_PLAN ||
                                 c->deal == TL_DEAL_SETTLEMENT);
}
