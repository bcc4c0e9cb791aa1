/* Lists the work that a member's policies ask for and that is not done yet. */
#include "list.h"

#include "work_words.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "client/business_date.h"
#include "db/db_spool.h"
#include "records/complaints.h"
#include "records/labels.h"
#include "records/messages.h"
#include "records/register.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "show/next_words.h"
#include "show/outlook.h"
#include "workspace/customer_holds.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"
#include "workspace/position.h"

#include "tl/check.h"

/* In the order of the query. */
static const struct tl_column columns[] = {
    TL_COLUMN("kind", "what", WORD, .rank = 2),
    TL_COLUMN("due_on", "due on", DATE, .rank = 4),
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("number", "account", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("customer", "customer", TEXT, .rank = 5),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("owed_minor", "owed", MONEY, .rank = 3),
    TL_COLUMN("days_past_due", "days past due", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("stage", "stage", WORD, .in = TL_IN_DATA),
    TL_COLUMN("rule", "rule", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("leaf", "record", LEAF, .in = TL_IN_DATA),
    TL_COLUMN("deadline_on", "deadline", DATE, .rank = 2, .sparse = true),
    TL_COLUMN("ref", "reference", TEXT, .rank = 6, .sparse = true),
    TL_TIME_BARRED_COLUMN,
    TL_COLUMN("blocked", "blocked by", WORD, .rank = 1, .sparse = true),
    TL_COLUMN_END};
const struct tl_shape tl_work_shape = {"work", "Work list", {{.list = true, .columns = columns}}};

struct work_lister {
    const struct tl_work_filter *filter;
    const struct tl_listener *listener;
    struct tl_casebook *book;
    struct tl_records *records;
    struct tl_outlook *outlook;
    struct tl_complaints complaints;
    struct tl_open_replies replies;
    struct tl_hold_gaps gaps;
    int64_t count; /* of the kinds in the filter */
    int64_t older; /* of those, due before the last closed day */
    char oldest[TL_DATE_TEXT];
    char kinds[480]; /* "12 calls, 3 demand letters" */
    char kind[32];   /* that is being counted */
    size_t of_kind;
    char closed_on[TL_DATE_TEXT];
    struct tl_db_spool spool; /* the rows, as the summary comes before them */
    uint64_t spooled;
    uint64_t shown;
    bool blocked; /* some row is */
    struct tl_sink *sink;
    struct tl_why *why;
    enum tl_status status;
};

static const char *const own_words[] = {"bureau_dispute",  "bureau_update", "complaint",
                                        "negative_notice", "reply",         "court"};
static const struct tl_names own_kinds = {own_words, TL_COUNT(own_words)};
static_assert((int)TL_DUE_LAST < (int)TL_WORK_BUREAU_DISPUTE, "each kind has a bit of its own");

bool tl_work_kind_find(struct tl_bytes word, uint8_t *kind)
{
    if (!tl_name_find(&own_kinds, word, kind))
        return tl_name_find(&tl_action_kind_names, word, kind);
    *kind = (uint8_t)(*kind + TL_WORK_BUREAU_DISPUTE);
    return true;
}

const char *tl_work_kind_word(uint8_t kind)
{
    return kind < TL_WORK_BUREAU_DISPUTE
               ? tl_name_of(&tl_action_kind_names, kind)
               : tl_name_of(&own_kinds, (uint8_t)(kind - TL_WORK_BUREAU_DISPUTE));
}

enum tl_status tl_work_filter_check(const struct tl_work_filter *filter, struct tl_why *why)
{
    const uint32_t known = (TL_WORK_KIND(TL_DUE_LAST + 1) - 1u) |
                           (TL_WORK_KIND(TL_WORK_COURT + 1) - TL_WORK_KIND(TL_WORK_BUREAU_DISPUTE));

    if ((filter->kinds & ~known) != 0)
        return tl_why_field(why, TL_ERR_USAGE, "kinds", "unknown kind of work");
    if (!filter->limited && filter->limit != 0)
        return tl_why_field(why, TL_ERR_USAGE, "limit", "a limit has no effect unless it is on");
    return TL_OK;
}

static bool is_wanted(const struct work_lister *l, struct tl_bytes kind)
{
    uint8_t bit;

    return tl_work_kind_find(kind, &bit) &&
           (l->filter->kinds == 0 || (l->filter->kinds & TL_WORK_KIND(bit)) != 0);
}

/* ---- the summary ---- */

/* `day` is empty if the item has none. */
static void count_item(struct work_lister *l, const char *day)
{
    l->count++;
    if (day[0] == '\0')
        return;
    l->older += strcmp(day, l->closed_on) < 0;
    if (l->oldest[0] == '\0' || strcmp(day, l->oldest) < 0)
        TL_COPY(l->oldest, day);
}

/* For work that the member's records have, and the reporting database does not. */
static void count_own(struct work_lister *l, int32_t on)
{
    count_item(l, TL_DATE(on));
}

static void name_kind(struct work_lister *l, size_t count, const char *kind)
{
    const size_t len = strlen(l->kinds);
    char words[64];

    tl_work_count_text(words, (int64_t)count, kind);
    if (count > 0)
        tl_shorten_more(l->kinds, sizeof l->kinds, "%s%s", len > 0 ? ", " : "", words);
}

static void count_records(struct work_lister *l)
{
    for (size_t i = 0; i < l->complaints.count; i++)
        count_own(l, l->complaints.item[i].received_on);
    for (size_t i = 0; i < l->replies.count; i++)
        count_own(l, l->replies.item[i].received_on);
    name_kind(l, l->complaints.count, "complaint");
    name_kind(l, l->replies.count, "reply");
}

#define ITEMS                                                                                      \
    "SELECT w.kind, w.due_on, w.case_id, w.number, w.customer, w.currency, w.owed_minor,"          \
    " w.days_past_due, w.stage, w.rule, w.leaf, w.deadline_on, w.ref, w.record FROM (%s) w"

/* A notice is not among them, because the law can require one during a hold. */
static bool collects(struct tl_bytes kind)
{
    static const char *const words[] = {"reminder", "predue_reminder", "call",
                                        "demand",   "campaign",        "settlement_offer"};
    uint8_t index;

    return tl_name_find(&(struct tl_names){words, TL_COUNT(words)}, kind, &index);
}

/* The first hold that forbids the contact, "extinguished", or NULL.  The step stays due for when
 * the hold ends. */
static const char *blocker(struct tl_outlook *outlook, const struct tl_case *c,
                           struct tl_bytes kind, int32_t day)
{
    const uint32_t by_law = 1u << TL_HOLD_BANKRUPTCY_STAY | 1u << TL_HOLD_DISCHARGED;
    const struct tl_policy *policy;

    if (collects(kind) && tl_outlook_barred(outlook, c, day) == TL_BARRED_YES &&
        tl_outlook_extinguishes(outlook, c, day))
        return "extinguished";
    if ((c->holds == 0 && !c->unconfirmed) || !collects(kind))
        return NULL;
    policy = tl_outlook_of(outlook, c).policy;
    for (uint8_t hold = 0; hold < TL_HOLDS; hold++)
        if ((c->holds >> hold & 1u) != 0 &&
            ((by_law >> hold & 1u) != 0 || policy == NULL ||
             (policy->hold_masks[hold] >> TL_CLASS_CONTACT & 1u) != 0))
            return tl_hold_word(hold);
    return c->unconfirmed ? tl_hold_word(TL_HOLDS) : NULL;
}

/* The last two columns take the record's place, which is ten times as large as all the rest. */
static bool spool_row(struct work_lister *l, const struct tl_db_row *row)
{
    struct tl_cell cell[TL_COUNT(columns) - 1u];
    const char *name[TL_COUNT(cell)];
    const size_t last = TL_COUNT(cell) - 2u;
    const char *blocked;
    struct tl_case c;

    if (tl_case_decode(&c, row->cell[last].bytes) != TL_OK) {
        tl_book_damaged(l->book, "case", tl_row_bytes(row, "case_id"));
        return false;
    }
    tl_hold_gaps_count(&l->gaps, tl_row_cell(row, "customer"), tl_row_cell(row, "number"), &c.id);
    memcpy(cell, row->cell, last * sizeof cell[0]);
    for (size_t i = 0; i < last + 2u; i++)
        name[i] = columns[i].key;
    blocked = blocker(l->outlook, &c, tl_row_bytes(row, "kind"), l->book->closed_on + 1);
    l->blocked |= blocked != NULL;
    cell[last + 1u] = tl_cell_text(blocked);
    cell[last] = tl_cell_text(tl_outlook_word(l->outlook, &c, l->book->closed_on + 1));
    l->spooled++;
    return tl_db_spool_add(&l->spool, &(struct tl_db_row){last + 2u, name, cell});
}

/* The rows come kind by kind. */
static bool take_row(struct work_lister *l, const struct tl_db_row *row)
{
    char day[TL_DATE_TEXT];

    if (!is_wanted(l, tl_row_bytes(row, "kind")))
        return true;
    if (!tl_bytes_eq(tl_row_bytes(row, "kind"), tl_bytes_str(l->kind))) {
        if (l->of_kind > 0)
            name_kind(l, l->of_kind, l->kind);
        TL_ROW_COPY(l->kind, row, "kind");
        l->of_kind = 0;
    }
    l->of_kind++;
    TL_ROW_COPY(day, row, "due_on");
    count_item(l, day);
    return (l->filter->limited && l->spooled == l->filter->limit) || spool_row(l, row);
}

/* The list is made once, for its summary and its rows. */
static void read_list(struct work_lister *l)
{
    TL_TEXT(sql, ITEMS " ORDER BY w.kind, w.due_on, w.owed_minor DESC, w.leaf", tl_book_work);
    tl_date_text(l->closed_on, l->book->closed_on);
    count_records(l);
    TL_EACH_ROW (row, l->book->db, sql, NULL, 0)
        if (!take_row(l, row))
            break;
    if (l->of_kind > 0)
        name_kind(l, l->of_kind, l->kind);
}

/* A list of hundreds of calls must not hide the three answers that are about to be late. */
static void tell_deadlines(const struct work_lister *l)
{
    enum { SOON_DAYS = 5 };
    char soon[TL_DATE_TEXT];
    struct tl_cell cell;
    int64_t count;

    tl_date_text(soon, l->book->closed_on + SOON_DAYS);
    cell = tl_cell_text(soon);
    count = tl_db_number(l->book->db,
                         "SELECT count(*) FROM deadline d JOIN case_now c ON c.case_id = d.case_id"
                         " CROSS JOIN progress p WHERE c.party <> 0 AND d.member = p.member AND"
                         " d.deadline_on <= ?",
                         &cell, 1, 0);
    for (size_t i = 0; i < l->complaints.count; i++)
        count += l->complaints.item[i].deadline_on <= l->book->closed_on + SOON_DAYS;
    if (count > 0 && l->filter->kinds == 0)
        tl_warn(l->listener, NULL, "%" PRId64 " of these must be done by %s or earlier", count,
                soon);
}

/* So that an empty list does not look like a fault. */
static void tell_next(struct work_lister *l)
{
    TL_EACH_ROW (row, l->book->db,
                 "SELECT t.due_on, count(DISTINCT t.case_id) AS cases FROM timer t"
                 " JOIN case_now c ON c.case_id = t.case_id CROSS JOIN progress p"
                 " WHERE t.due_day > p.closed_day AND c.party <> 0 AND c.ended = 0"
                 " AND c.holder = p.member GROUP BY t.due_on ORDER BY t.due_on LIMIT 1",
                 NULL, 0) {
        char day[TL_DATE_TEXT];

        TL_ROW_COPY(day, row, "due_on");
        tl_inform(l->listener, NULL, "The next steps are on %s, for %" PRId64 " of your cases.",
                  day, tl_row_int(row, "cases"));
        break;
    }
}

struct work_cover {
    struct tl_positions positions;
    struct tl_json *debts;     /* that credit covers some of */
    struct tl_json *customers; /* that were looked at */
    int64_t count;
};

static void take_covered(struct work_cover *c, const struct tl_db_row *row)
{
    struct tl_json *customer = tl_json_text(tl_row_bytes(row, "customer"));
    char hex[TL_ID_TEXT_BYTES];
    struct tl_id id;

    TL_ROW_COPY(hex, row, "case_id");
    if (tl_json_get(c->debts, hex) != NULL && tl_cell_to_case(&id, tl_row_cell(row, "case_id")) &&
        tl_json_get(c->customers, tl_json_chars(customer)) == NULL) {
        const struct tl_payer_position payer = tl_position_of_payer(&c->positions, &id);

        tl_json_set_bool(c->customers, tl_json_chars(customer), true);
        c->count += payer.due_minor > 0 && payer.credit_minor >= payer.due_minor;
    }
    tl_json_free(customer);
}

/* Few customers have credit, and without one the list is not made again. */
static int64_t count_covered(const struct work_lister *l)
{
    struct work_cover c = {.positions = {.records = l->records, .book = l->book},
                           .customers = tl_json_object()};

    c.debts = tl_positions_covered(&c.positions);
    if (c.positions.payer != NULL)
        TL_EACH_ROW (row, l->book->db,
                     "SELECT case_id, customer FROM work_today WHERE customer IS NOT NULL", NULL, 0)
            take_covered(&c, row);
    tl_positions_free(&c.positions);
    tl_json_free(c.debts);
    tl_json_free(c.customers);
    return c.count;
}

/* Exports skip these, so they would stay on the list without a word. */
static void tell_covered(const struct work_lister *l)
{
    const int64_t covered = count_covered(l);

    if (covered > 0)
        tl_inform(l->listener, "covered",
                  "credit covers all that is past due for %" PRId64 " of these customers", covered);
}

static void tell_inbox(const struct work_lister *l)
{
    const struct tl_register_waiting waiting =
        l->records->db != NULL ? tl_register_waiting(l->records) : (struct tl_register_waiting){0};

    if (waiting.entries == 0)
        return;
    tl_inform(l->listener, "inbox",
              "entries in the bank inbox: %" PRId64 ", the oldest from %s; customers whose "
              "reminders wait for them: %" PRId64,
              waiting.entries, TL_DATE(waiting.oldest_on),
              tl_db_number(l->book->db,
                           "SELECT count(DISTINCT coalesce(n.customer, m.case_id)) FROM"
                           " money_waits m LEFT JOIN name n ON n.case_id = m.case_id",
                           NULL, 0, 0));
}

/* Nobody is told to close a day that the ledger would refuse. */
static void tell_open_days(const struct tl_listener *listener, const struct tl_casebook *book,
                           const char *closed)
{
    struct tl_day_limit limit;
    struct tl_why ignored = {0};
    char text[TL_DAY_LIMIT_TEXT];

    if (tl_day_limit_ask(book->client, &limit, &ignored) == TL_OK &&
        book->closed_on >= limit.over_on)
        tl_inform(listener, NULL, "work that fell due after %s is missing: %s", closed,
                  tl_day_limit_text(text, &limit, book->closed_on + 1));
    else
        tl_warn(listener, "open_days",
                "no day after %s is closed yet, so work that fell due since is missing", closed);
}

void tl_work_tell_day(const struct tl_listener *listener, const struct tl_casebook *book)
{
    if (book->closed_on >= tl_today())
        tl_inform(listener, NULL, "%s is closed already: this list is for the next day",
                  TL_DATE(book->closed_on));
    else if (book->closed_on < tl_today() - 1)
        tell_open_days(listener, book, TL_DATE(book->closed_on));
}

static enum tl_status summarize(struct work_lister *l, struct tl_why *why)
{
    read_list(l);
    if (tl_db_status(l->book->db, NULL) != TL_OK)
        return tl_db_status(l->book->db, why);
    if (l->count == 0)
        tl_inform(l->listener, NULL, "Nothing is due.");
    else if (l->older == 0 || l->older == l->count)
        tl_inform(l->listener, NULL, "%" PRId64 " to do, %s %s:", l->count,
                  l->older == 0 ? "all new on" : "the oldest from", l->oldest);
    else
        tl_inform(l->listener, NULL,
                  "%" PRId64 " to do: %" PRId64 " new on %s, %" PRId64
                  " older, the oldest from %s:",
                  l->count, l->count - l->older, l->closed_on, l->older, l->oldest);
    if (l->count > 0)
        tl_inform(l->listener, NULL, "%s", l->kinds);
    else if (l->filter->kinds == 0)
        tell_next(l);
    if (l->count > 0) {
        tell_deadlines(l);
        tell_covered(l);
    }
    if (l->blocked)
        tl_warn(
            l->listener, NULL,
            "do not contact the customers of blocked rows; those steps wait for the hold to end");
    tl_hold_gaps_warn(&l->gaps, l->listener);
    tell_inbox(l);
    tl_work_tell_day(l->listener, l->book);
    return tl_db_status(l->book->db, why);
}

/* ---- rows ---- */

struct tl_json *tl_work_row(const struct tl_column *column, const struct tl_db_row *row)
{
    struct tl_json *object = tl_json_object();

    for (size_t i = 0; i < row->count; i++)
        if (row->cell[i].kind == TL_CELL_INT)
            tl_json_set_int(object, column[i].key, row->cell[i].number);
        else if (row->cell[i].kind == TL_CELL_TEXT)
            tl_json_set(object, column[i].key, tl_json_text(row->cell[i].bytes));
    return object;
}

struct tl_json *tl_work_case_row(struct tl_casebook *book, struct tl_outlook *outlook,
                                 const struct tl_column *column, const struct tl_db_row *row)
{
    struct tl_db_row shown = *row;
    struct tl_json *object;
    struct tl_case c;

    shown.count--;
    object = tl_work_row(column, &shown);
    if (tl_case_decode(&c, row->cell[shown.count].bytes) == TL_OK)
        tl_outlook_mark(outlook, object, &c, book->closed_on + 1);
    else
        tl_book_damaged(book, "case", tl_bytes_str(tl_json_get_chars(object, "case")));
    return object;
}

struct tl_json *tl_work_item(struct tl_casebook *book, struct tl_outlook *outlook,
                             const struct tl_id *id, const char *kind, uint64_t leaf)
{
    const struct tl_cell cell = tl_cell_text(TL_ID_TEXT(id));
    struct tl_json *item = NULL;

    TL_TEXT(sql, ITEMS " WHERE w.kind = ? AND w.leaf = ?", tl_book_work_of_case);
    TL_FIRST_ROW (row, book->db, sql, TL_VALUES(cell, cell, cell, cell, kind, (int64_t)leaf)) {
        const char *blocked = NULL;
        struct tl_case c;

        item = tl_work_case_row(book, outlook, columns, row);
        if (tl_case_decode(&c, row->cell[row->count - 1u].bytes) == TL_OK)
            blocked = blocker(outlook, &c, tl_row_bytes(row, "kind"), book->closed_on + 1);
        tl_json_set_given(item, "blocked", blocked);
    }
    return item;
}

static bool has_room(const struct work_lister *l)
{
    return l->status == TL_OK && (!l->filter->limited || l->shown < l->filter->limit);
}

static bool emit_row(void *host, const struct tl_db_row *row)
{
    struct work_lister *l = host;

    if (!has_room(l))
        return false;
    l->shown++;
    l->status = tl_emit_row(l->sink, 0, tl_work_row(columns, row), l->why);
    return l->status == TL_OK;
}

/* The debt may have left the member, so the row has no more than the member's records. */
struct tl_json *tl_work_complaint(struct tl_workspace *ws, const struct tl_complaint *complaint)
{
    struct tl_json *row = TL_OBJECT(TL_STR("kind", "complaint"));
    char text[32];

    tl_date_text(text, complaint->received_on);
    tl_json_set_str(row, "due_on", text);
    tl_json_set(row, "case", tl_json_hex(tl_bytes(complaint->case_id.b, TL_ID_BYTES)));
    tl_workspace_add_numbers(ws, &complaint->case_id, row);
    TL_FORMAT(text, "complaint.%s", complaint->source);
    tl_json_set_str(row, "rule", text);
    tl_date_text(text, complaint->deadline_on);
    tl_json_set_str(row, "deadline_on", text);
    tl_json_set_str(row, "ref", complaint->ref);
    return row;
}

static void emit_reply(struct work_lister *l, struct tl_workspace *ws,
                       const struct tl_open_reply *reply)
{
    struct tl_json *row =
        TL_OBJECT(TL_STR("kind", "reply"), TL_STR("due_on", TL_DATE(reply->received_on)));

    if (reply->has_case) {
        tl_json_set(row, "case", tl_json_hex(tl_bytes(reply->case_id.b, TL_ID_BYTES)));
        tl_workspace_add_numbers(ws, &reply->case_id, row);
    }
    tl_json_set_str(row, "ref", reply->id);
    l->shown++;
    l->status = tl_emit_row(l->sink, 0, row, l->why);
}

static enum tl_status emit_all(struct work_lister *l, struct tl_workspace *ws)
{
    enum tl_status status;

    l->status = tl_emit_begin(l->sink, &tl_work_shape, l->why);
    for (size_t i = 0; i < l->complaints.count && has_room(l); i++, l->shown++)
        l->status = tl_emit_row(l->sink, 0, tl_work_complaint(ws, &l->complaints.item[i]), l->why);
    for (size_t i = 0; i < l->replies.count && has_room(l); i++)
        emit_reply(l, ws, &l->replies.item[i]);
    tl_db_spool_show(&l->spool, &(struct tl_db_visitor){emit_row, l});
    if (l->status != TL_OK)
        return l->status;
    status = tl_why_wrap(l->why, tl_db_status(l->book->db, l->why),
                         "cannot read the reporting database");
    if (status == TL_OK)
        status = tl_outlook_status(l->outlook, l->why);
    return status == TL_OK ? tl_emit_end(l->sink, l->why) : status;
}

/* Without the records the rest of the list is still of use. */
static void read_records(struct work_lister *l, struct tl_workspace *ws)
{
    struct tl_records *records;
    struct tl_why why = {0};
    const bool complaints = is_wanted(l, tl_bytes_str("complaint"));
    const bool replies = is_wanted(l, tl_bytes_str("reply"));
    enum tl_status status = tl_workspace_records(ws, &records, &why);

    if (status == TL_OK && complaints)
        l->complaints = tl_complaints_read(records, NULL);
    if (status == TL_OK && replies)
        l->replies = tl_open_replies(records);
    if (status == TL_OK)
        status = tl_db_status(records->db, &why);
    if (status != TL_OK && (complaints || replies))
        tl_warn(l->listener, NULL, "the list lacks complaints and replies: %s", why.text);
}

enum tl_status tl_work_list(struct tl_workspace *ws, const struct tl_work_filter *filter,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct work_lister l = {.filter = filter,
                            .records = &ws->records,
                            .listener = tl_workspace_listener(ws),
                            .sink = sink,
                            .why = why};
    enum tl_status status = tl_work_filter_check(filter, why);

    if (status == TL_OK)
        status = tl_workspace_book(ws, &l.book, why);
    if (status != TL_OK)
        return status;
    l.outlook = tl_outlook_with_facts(ws);
    l.spool.owner = l.book->db;
    read_records(&l, ws);
    tl_hold_gaps_open_in(&l.gaps, ws, l.book);
    tl_db_roomy(l.book->db, true);
    status = tl_why_wrap(why, summarize(&l, why), "cannot read the reporting database");
    if (status == TL_OK)
        status = emit_all(&l, ws);
    if (status == TL_OK && l.shown < (uint64_t)l.count)
        tl_inform(l.listener, NULL, "%" PRIu64 " of %" PRId64 " shown", l.shown, l.count);
    tl_hold_gaps_close(&l.gaps);
    tl_db_spool_free(&l.spool);
    tl_db_roomy(l.book->db, false);
    tl_outlook_free(l.outlook);
    tl_mem_free(l.complaints.item);
    tl_mem_free(l.replies.item);
    return status;
}
