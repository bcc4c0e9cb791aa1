/* Lists what waits at the gate: each cause with its debts, their money, its age and its remedy. */
#include "holds.h"

#include "raised.h"

#include "base/money_text.h"
#include "base/today.h"
#include "records/channel_holds.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/basics.h"

#define NAME_TEXT  80u
#define LINE_TEXT  1000u
#define NEAR_DAYS  5  /* before the deadline of a notice */
#define GROUPS_MAX 5u /* rows of one cause; its further holds share the cause's own sentence */

static const struct tl_column columns[] = {
    TL_COLUMN("line", "hold", PROSE, .in = TL_IN_TABLE),
    TL_COLUMN("cause", "cause", WORD, .in = TL_IN_DATA),
    TL_COLUMN("text", "why", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("holds", "holds", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_COLUMN("debts", "debts", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("owed_minor", "owed", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("since_s", "since", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("days", "days", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("urgent", "urgent", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("overridden_until", "overridden until", DATE, .in = TL_IN_DATA),
    TL_COLUMN("remedy", "remedy", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("page", "page", TEXT, .in = TL_IN_DATA),
    TL_COLUMN_END};
const struct tl_shape tl_holds_shape = {
    "automation", "Holds", {{.list = true, .empty = "Nothing is on hold.", .columns = columns}}};

/* ---- one row ---- */

const struct tl_cause_row *tl_hold_cause(const struct tl_json *row)
{
    return &tl_causes[tl_cause_coded(tl_bytes_str(tl_json_get_str(row, "cause"))) % TL_CAUSES];
}

bool tl_holds_stop_messages(const struct tl_json *rows)
{
    TL_EACH_ITEM (row, rows)
        if (tl_hold_cause(row)->scope <= TL_SCOPE_SOURCE &&
            tl_hold_cause(row) != &tl_causes[TL_CAUSE_NOT_SHIPPED] &&
            (tl_hold_cause(row) != &tl_causes[TL_CAUSE_RECORDS_RESTORED] ||
             tl_begins_with(tl_json_get_str(row, "holds"), "messages")) &&
            tl_json_get(row, "overridden_until") == NULL)
            return true;
    return false;
}

static const char *acts_words(enum tl_cause cause, uint32_t acts)
{
    if (cause == TL_CAUSE_RECORDS_RESTORED)
        return acts == TL_GATE_TAKE          ? "card charges and debits"
               : (acts & TL_GATE_WRITE) != 0 ? "messages and writes to the books"
                                             : "fees, placements, agreements and credit reports";
    if (cause == TL_CAUSE_PERSON_QUESTION || cause == TL_CAUSE_ADVICE_DIFFERS)
        return "only a question";
    if (cause == TL_CAUSE_NOT_SHIPPED)
        return "card charges, debits, credit reports and referrals";
    if (cause == TL_CAUSE_TRADELINE_UNKNOWN)
        return "the deletion of tradelines";
    if (cause == TL_CAUSE_DEDUCTION_OPEN)
        return "requests for payment, fees, charges, debits and credit reports";
    if (cause == TL_CAUSE_DEADLINE_WAITS || cause == TL_CAUSE_FEE_UNANNOUNCED)
        return "fees and other deadlines";
    if ((acts & TL_GATE_WRITE) != 0)
        return "everything automatic";
    if ((acts & TL_GATE_TAKE) != 0)
        return "requests for payment, charges, debits, agreements and credit reports";
    if ((acts & TL_GATE_ESCALATE) != 0)
        return "requests for payment and credit reports";
    return acts == TL_GATE_ASK ? "requests for payment" : "messages";
}

/* With `names`, the row is one debt's, and the line has its account number. */
static const char *line_of(char out[LINE_TEXT], const struct tl_json *row, struct tl_db *names)
{
    const int64_t debts = tl_json_get_int(row, "debts");
    const int64_t days = tl_json_get_int(row, "days");
    const char *until = tl_json_get_chars(row, "overridden_until");
    char age[40] = "since today";
    char which[NAME_TEXT];
    char sum[NAME_TEXT + TL_MONEY_TEXT + 8u] = "";

    TL_FORMAT(which, "%" PRId64 " debt%s", debts, debts == 1 ? "" : "s");
    if (names != NULL)
        TL_FIRST_ROW (found, names, "SELECT coalesce(max(number), ?) FROM name WHERE case_id = ?",
                      TL_VALUES(tl_json_get_str(row, "case"), tl_json_get_str(row, "case")))
            tl_shorten(which, NAME_TEXT, "%s", tl_cell_chars(found->cell));

    if (until != NULL)
        TL_FORMAT(age, "after %s", until);
    else if (days > 0)
        TL_FORMAT(age, "for %" PRId64 " day%s", days, days == 1 ? "" : "s");
    if (tl_json_get(row, "currency") != NULL)
        TL_FORMAT(sum, " (%s, %s)", which,
                  TL_MONEY(tl_json_get_int(row, "owed_minor"), tl_json_get_int(row, "currency"),
                           TL_MONEY_FULL));
    tl_shorten(out, LINE_TEXT, "On hold %s: %s%s. Cause: %s. Remedy: %s", age,
               tl_json_get_str(row, "holds"), sum, tl_json_get_str(row, "text"),
               tl_json_get_str(row, "remedy"));
    return out;
}

struct hold_lister {
    struct tl_gate gate;
    struct tl_db *book; /* NULL: the node is out of reach, and the rows lack their debts */
    struct tl_json *rows;
    size_t first; /* of the rows of the present cause */
    bool each;
};

/* The hold that the next sums belong to. */
struct found {
    struct hold_lister *l;
    struct tl_stored_hold hold;
    const struct tl_gate_hold *raised; /* NULL: it is a stored one */
    bool summed;
};

#define NEAR "SELECT 1 FROM work_today WHERE kind = 'notice' AND deadline_on <= ?"
static bool has_near_deadline(const struct found *f)
{
    const struct tl_id *debt = f->hold.debt;
    struct tl_cell cells[2];

    if (f->l->book == NULL ||
        (tl_causes[f->hold.cause].acts & (TL_GATE_NOTIFY | TL_GATE_SEND)) == 0)
        return false;
    cells[0] = tl_cell_text(TL_DATE(tl_today() + NEAR_DAYS));
    if (debt == NULL)
        return tl_db_number(f->l->book, NEAR " LIMIT 1", cells, 1, 0) != 0;
    cells[1] = tl_cell_text(TL_ID_TEXT(debt));
    return tl_db_number(f->l->book, NEAR " AND case_id = ?", cells, 2, 0) != 0;
}

static struct tl_json *row_new(const struct found *f, const char *text)
{
    const struct tl_cause_row *cause = &tl_causes[f->hold.cause];
    const int64_t days =
        tl_now_s() > f->hold.since_s ? (tl_now_s() - f->hold.since_s) / TL_DAY_S : 0;
    struct tl_json *row =
        TL_OBJECT(TL_STR("cause", cause->code), TL_STR("text", text),
                  TL_STR("holds", acts_words(f->hold.cause,
                                             f->raised != NULL ? f->raised->acts : cause->acts)));

    if (f->hold.debt != NULL)
        tl_json_set(row, "case", tl_json_hex(tl_bytes(f->hold.debt->b, TL_ID_BYTES)));
    TL_SET(row, TL_INT("since_s", f->hold.since_s), TL_INT("days", days),
           TL_BOOL("urgent", !cause->quiet && days >= cause->patience_days),
           TL_STR("remedy", f->raised != NULL ? f->raised->remedy : cause->remedy),
           TL_STR("page", f->raised != NULL ? f->raised->page : cause->page));
    return row;
}

/* The caller gets the row that the hold counts in.  Holds come oldest first. */
static struct tl_json *row_of(const struct found *f, int64_t currency, const char *until)
{
    struct hold_lister *l = f->l;
    const char *sentence = tl_causes[f->hold.cause].sentence;
    const char *text = f->hold.text[0] != '\0' ? f->hold.text : sentence;
    const bool crowded = !l->each && tl_json_count(l->rows) - l->first >= GROUPS_MAX;
    struct tl_json *row;

    for (size_t i = l->first; i < tl_json_count(l->rows) && !l->each; i++) {
        const struct tl_json *other = tl_json_at(l->rows, i);

        if (tl_json_get_int(other, "currency") == currency &&
            strcmp(tl_json_get_str(other, "overridden_until"), until) == 0 &&
            (tl_json_has_str(other, "text", text) ||
             (crowded && tl_json_has_str(other, "text", sentence))))
            return tl_json_keep(other);
    }
    row = row_new(f, crowded && f->hold.debt != NULL ? sentence : text);
    tl_json_set_nonzero(row, "currency", currency);
    if (until[0] != '\0') {
        tl_json_set_str(row, "overridden_until", until);
        tl_json_set_bool(row, "urgent", false);
    }
    tl_json_add(l->rows, tl_json_keep(row));
    return row;
}

static void count(struct found *f, int64_t currency, int64_t debts, int64_t owed_minor)
{
    const struct tl_gate *gate = &f->l->gate;
    const int32_t until_on =
        !tl_causes[f->hold.cause].fixed
            ? tl_hold_override_until(gate->records, f->hold.cause, f->hold.debt)
            : TL_DATE_NONE;
    char until[11] = "";
    struct tl_json *row;

    if (until_on >= tl_today())
        tl_date_text(until, until_on);
    row = row_of(f, currency, until);
    tl_json_raise(row, "debts", debts);
    if (currency != 0)
        tl_json_raise(row, "owed_minor", owed_minor);
    tl_json_set_flag(row, "urgent",
                     until[0] == '\0' && !tl_json_get_bool(row, "urgent") && !f->summed &&
                         has_near_deadline(f));
    tl_json_free(row);
    f->summed = true;
}

#define SUMS                                                                                       \
    "SELECT c.currency, count(*) AS debts, CAST(sum(c.owed_minor) AS BIGINT) AS owed FROM"         \
    " case_now c"
#define OPEN     " JOIN next_step x ON x.case_id = c.case_id"
#define BY_MONEY " GROUP BY c.currency ORDER BY 1"
enum { CURRENCY, DEBTS, OWED };

static void add(struct found f, const char *sql, struct tl_cell value)
{
    if (f.l->book != NULL && sql != NULL)
        TL_FEW_ROWS (row, f.l->book, sql, &value, strchr(sql, '?') != NULL)
            count(&f, row->cell[CURRENCY].number, row->cell[DEBTS].number, row->cell[OWED].number);
    if (!f.summed)
        count(&f, 0, f.hold.debt != NULL && f.l->book == NULL, 0);
}

/* ---- the causes ---- */

static void take_since(void *found, const struct tl_stored_hold *stored)
{
    struct tl_stored_hold *hold = &((struct found *)found)->hold;

    if (strcmp(stored->subject, hold->subject) == 0)
        hold->since_s = stored->since_s;
}

static void add_of_member(struct hold_lister *l, const struct tl_gate_hold *hold)
{
    struct found f = {l, {hold->cause, NULL, hold->subject, hold->text, tl_now_s()}, hold, false};

    TL_HOLDS_OF_CAUSE (stored, l->gate.records, hold->cause)
        take_since(&f, stored);
    l->first = tl_json_count(l->rows);
    if (hold->of_source && l->book != NULL)
        TL_EACH_ROW (row, l->gate.records->db, "SELECT case_id FROM label WHERE source = ?",
                     TL_VALUES(hold->source))
            TL_FEW_ROWS (stored, f.l->book, SUMS OPEN " WHERE c.case_id = ?" BY_MONEY, row->cell, 1)
                count(&f, tl_row_int(stored, "currency"), tl_row_int(stored, "debts"),
                      tl_row_int(stored, "owed"));
    add(f, hold->of_source ? NULL : SUMS OPEN BY_MONEY, tl_cell_text(NULL));
}

static void add_channels(struct hold_lister *l)
{
    struct tl_json *channels = tl_channel_holds(l->gate.records);

    TL_EACH_ITEM (channel, channels)
        add((struct found){.l = l,
                           .hold = {.cause = TL_CAUSE_CHANNEL_FAULT,
                                    .text = tl_json_get_str(channel, "text"),
                                    .since_s = tl_json_get_int(channel, "since_s")}},
            NULL, tl_cell_text(NULL));
    tl_json_free(channels);
}

static void add_cause(struct hold_lister *l, enum tl_cause cause)
{
    const enum tl_cause_scope scope = tl_causes[cause].scope;

    l->first = tl_json_count(l->rows);
    if (scope >= TL_SCOPE_CUSTOMER)
        TL_HOLDS_OF_CAUSE (stored, l->gate.records, cause) {
            if (l->each && tl_json_count(l->rows) >= TL_HELD_DEBTS_MAX)
                continue;
            add((struct found){.l = l, .hold = *stored},
                stored->debt != NULL ? SUMS " WHERE c.case_id = ?" BY_MONEY : NULL,
                stored->debt != NULL ? tl_cell_text(TL_ID_TEXT(stored->debt)) : tl_cell_text(NULL));
        }
    if (scope == TL_SCOPE_CHANNEL && !l->each)
        add_channels(l);
    for (size_t i = 0; i < l->gate.count && !l->each; i++)
        if (l->gate.hold[i].cause == cause)
            add_of_member(l, &l->gate.hold[i]);
}

/* Without a hold, or without the node, the reporting database is not brought up to date. */
static enum tl_status book_open(struct hold_lister *l, struct tl_why *why)
{
    struct tl_workspace *ws = l->gate.ws;
    struct tl_casebook *book = NULL;
    struct tl_why absent = {0};

    if ((l->gate.count > 0 || l->gate.has_debt_holds) && tl_workspace_reach(ws, &absent) == TL_OK &&
        tl_workspace_book_if_any(ws, &book, &absent, &absent) == TL_OK && book != NULL)
        l->book = book->db;
    return tl_db_status(l->gate.records->db, why);
}

static enum tl_status list(struct tl_workspace *ws, bool each, struct tl_json **rows,
                           struct tl_why *why)
{
    struct hold_lister l = {.rows = tl_json_array(), .each = each};
    enum tl_status status = tl_gate_open(&l.gate, ws, NULL, why);

    for (enum tl_cause cause = 0; cause < TL_CAUSES && status == TL_OK; cause++)
        if (tl_causes[cause].scope <= TL_SCOPE_SOURCE)
            tl_gate_raise_found(&l.gate, cause);
    if (status == TL_OK)
        status = book_open(&l, why);
    for (enum tl_cause cause = 0; cause < TL_CAUSES && status == TL_OK; cause++)
        add_cause(&l, cause);
    if (status == TL_OK)
        status = tl_db_status(l.gate.records->db, why);
    if (status == TL_OK && l.book != NULL)
        status = tl_db_status(l.book, why);
    TL_EACH_ITEM (item, l.rows) {
        struct tl_json *row = tl_json_keep(item);
        char line[LINE_TEXT];

        tl_json_set_str(row, "line", line_of(line, row, each ? l.book : NULL));
        tl_json_free(row);
    }
    *rows = status == TL_OK ? tl_json_keep(l.rows) : tl_json_array();
    tl_json_free(l.rows);
    return tl_why_wrap(why, status, "cannot list the holds");
}

enum tl_status tl_holds_read(struct tl_workspace *ws, struct tl_json **rows, struct tl_why *why)
{
    return list(ws, false, rows, why);
}

enum tl_status tl_held_debts_read(struct tl_workspace *ws, struct tl_json **rows,
                                  struct tl_why *why)
{
    return list(ws, true, rows, why);
}

static enum tl_status show(struct tl_workspace *ws, bool each, struct tl_sink *sink,
                           struct tl_why *why)
{
    struct tl_json *rows;
    const enum tl_status status = list(ws, each, &rows, why);

    return tl_emit_if_ok(status, sink, &tl_holds_shape, &rows, why);
}

enum tl_status tl_holds_show(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    return show(ws, false, sink, why);
}

enum tl_status tl_held_debts_show(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    return show(ws, true, sink, why);
}
