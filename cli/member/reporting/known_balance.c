/* Works out from a debt's first entries since when its balance is known. */
#include "known_balance.h"

#include "table.h"
#include "tl/json.h"

/* A debt that fell due, or came to the ledger, later than this after it was made may be a running
 * account, whose first amount is a later balance however it was entered. */
#define BILLED_WITHIN_DAYS 120

/* What the AGREEMENT and the entries beside it say. */
struct origin {
    char ref[TL_EXT_REF_MAX + 1u];
    int32_t stated_on;
    int32_t recorded_on; /* in UTC */
    bool lowered;        /* a list of the same day gave a lower balance */
    bool lowered_at_once;
    bool paid_before; /* it was taken over with payments */
};

#define LISTED_THAT_DAY                                                                            \
    "SELECT count(*) FROM leaf x WHERE x.case_id = g.case_id AND x.type = 'LISTED' AND x.void = 0" \
    " AND x.leaf > g.leaf AND x.date = g.date"
/* What a case had before it came to this member has no height, and no time. */
#define ORIGIN                                                                                     \
    "SELECT g.ref, g.date, substr(coalesce(g.recorded, (SELECT min(x.recorded) FROM leaf x WHERE"  \
    " x.case_id = g.case_id)), 1, 10), (" LISTED_THAT_DAY "), (" LISTED_THAT_DAY                   \
    " AND x.height IS NOT DISTINCT FROM g.height), (SELECT max(x.body) FROM leaf x WHERE"          \
    " x.case_id = g.case_id AND x.type = 'TAKEN_OVER' AND x.void = 0 AND x.leaf > g.leaf)"         \
    " FROM leaf g WHERE g.leaf = ?"

static bool begins_with(const struct origin *o, const char *start)
{
    return strncmp(o->ref, start, strlen(start)) == 0;
}

/* The day of the amount that the debt came with.  Rules 13 keep no day of arrival. */
static int32_t arrival(const struct tl_casebook *book, const struct tl_case *c,
                       const struct origin *o)
{
    if (begins_with(o, "list/") && o->stated_on != TL_DATE_NONE)
        return o->stated_on;
    if (c->came_on != TL_DATE_NONE)
        return c->came_on;
    return o->recorded_on != TL_DATE_NONE && o->recorded_on <= book->closed_on
               ? o->recorded_on
               : book->closed_on + 1;
}

/* A debt that was due before it was opened got here by a sale or a conversion. */
static bool is_one_bill(const struct tl_case *c)
{
    return (c->due_on == TL_DATE_NONE || c->due_on >= c->opened_on) &&
           (c->instalments > 0 ||
            (c->due_on != TL_DATE_NONE && c->due_on - c->opened_on <= BILLED_WITHIN_DAYS) ||
            (c->came_on != TL_DATE_NONE && c->came_on - c->opened_on <= BILLED_WITHIN_DAYS));
}

/* Earlier releases did not end the reference so.  They too lowered an original amount to the
 * balance at once, but opened a row without a date on its due date or the list's. */
static bool is_listed_as_billed(const struct tl_case *c, const struct origin *o)
{
    return strstr(o->ref, TL_REF_AS_BILLED) != NULL ||
           (o->lowered_at_once && c->opened_on < c->due_on && c->opened_on < o->stated_on);
}

/* Nothing can have been paid yet.  The ledger's day may lag behind the clock's, and a file without
 * the invoice's date opens the debt on its due date. */
static bool came_when_billed(const struct tl_case *c, const struct origin *o, int32_t came_on)
{
    return came_on <= c->opened_on && c->opened_on < c->due_on && o->recorded_on != TL_DATE_NONE &&
           o->recorded_on <= c->opened_on + 1;
}

/* A suggested mapping names a row only by its hidden number, if the file has one row for each
 * debt.  Such a file has balances, unless it also says what was paid. */
static bool is_row_of_balances(const struct tl_case *c, const struct origin *o)
{
    return strcmp(o->ref, "#") == 0 && !c->taken_over;
}

struct tl_known_balance tl_known_balance(struct tl_casebook *book, const struct tl_case *c,
                                         bool doubted)
{
    struct origin o = {.stated_on = TL_DATE_NONE, .recorded_on = TL_DATE_NONE};
    struct tl_known_balance known = {.from_on = c->opened_on};
    const bool trusted = !doubted && is_one_bill(c);
    bool gap; /* something was paid on a day that nobody told */
    int32_t came_on;

    if (tl_db_number(book->db, "SELECT 1 FROM leaf WHERE case_id = ? AND type = 'BALANCE_BOUGHT'",
                     TL_VALUES(TL_ID_TEXT(&c->id)), 0) != 0)
        return (struct tl_known_balance){.from_on = c->opened_on, .bought = true};
    TL_FIRST_ROW (row, book->db, ORIGIN, TL_VALUES((int64_t)c->opened_leaf)) {
        TL_ROW_COPY(o.ref, row, "ref");
        o.stated_on = tl_book_date(*tl_row_cell(row, "date"), TL_DATE_NONE);
        o.recorded_on = tl_book_date(row->cell[2], TL_DATE_NONE);
        o.lowered = row->cell[3].number > 0;
        o.lowered_at_once = row->cell[4].number > 0;
        if (row->cell[5].kind == TL_CELL_TEXT) {
            struct tl_json *past = tl_json_try(row->cell[5].bytes);

            o.paid_before = tl_json_get_int(past, "paid_minor") > 0;
            tl_json_free(past);
        }
    }
    came_on = arrival(book, c, &o);
    gap = o.paid_before;
    if (begins_with(&o, "list/")) {
        known.opening = trusted && (c->instalments > 0 || is_listed_as_billed(c, &o));
        gap = o.lowered;
    } else if (came_when_billed(c, &o, came_on)) {
        known.opening = true;
    } else if (begins_with(&o, "invoice/") || c->instalments > 0 || o.paid_before) {
        known.opening = trusted;
    } else {
        known.opening = known.assumed = trusted && !is_row_of_balances(c, &o);
    }
    if ((!known.opening || gap) && came_on > known.from_on)
        known.from_on = came_on;
    return known;
}
