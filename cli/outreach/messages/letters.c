/* Batches of letters: their end, and the letters that news has overtaken while a batch waits. */
#include "mailing_time.h"
#include "pass.h"
#include "sending_hours.h"

#include "base/date_read.h"
#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "office_settings/own_clock.h"
#include "office_settings/schedule_form.h"
#include "people/first_party.h"
#include "pipeline/exported_step.h"
#include "reporting/money_waits.h"
#include "reporting/policies.h"
#include "reporting/table.h"
#include "tables/stored_numbers.h"
#include "workspace/inside.h"
#include "workspace/position.h"

#define OPEN_LETTERS                                                                               \
    "state <> recorded AND state IN ('" TL_BATCHED "', '" TL_PRINTED "', '" TL_UNCLEAR "')"
#define OF_BATCH "tracking <> '' AND tracking = ? AND way = " SQL_WAY_LETTERS " AND "
#define WAITING  "state <> recorded AND state = '" TL_PRINTED "'"
/* A deadline counts from the letter's date.  A long weekend does not outdate it. */
#define DEADLINE_WAIT_DAYS 5

/* ---- how a debt stands ---- */

/* Bits above those of the holds.  Those before MARK_NOT_LATE are the query's columns, in order. */
enum {
    MARK_GONE = 32,
    MARK_DISPUTED,
    MARK_ARRANGED,
    MARK_SAYS_PAID,
    MARK_MONEY,
    MARK_DISPUTED_AGAIN,
    MARK_NOT_LATE,
    MARK_NO_LETTERS,
    MARKS_END
};
/* The bits above those count the waived letters, and the changes of the personal data. */
#define WAIVERS_AT   44u
#define WAIVERS_MASK 0xfu
#define CHANGES_AT   48u
#define CHANGES_MASK 0x7fffu

struct standing {
    struct tl_casebook *book;
    int64_t owed_minor;
    uint8_t debtor;
    bool agreed;        /* a plan or settlement runs */
    int64_t paid_minor; /* and credited */
    uint64_t marks;
    uint64_t waivers;
    uint64_t changes;
};

/* record, case_id, then the marks */
static void take_standing(struct standing *s, const struct tl_db_row *row)
{
    struct tl_facets *facets;
    struct tl_case c;

    if (tl_case_decode(&c, tl_row_bytes(row, "record")) != TL_OK) {
        tl_book_damaged(s->book, "case", row->cell[1].bytes);
        return;
    }
    s->owed_minor = tl_case_owed(&c, s->book->closed_on);
    s->paid_minor = c.paid_minor;
    s->agreed = c.deal == TL_DEAL_PLAN || c.deal == TL_DEAL_SETTLEMENT;
    s->marks = c.holds | (uint32_t)c.unconfirmed << TL_HOLDS;
    facets = tl_mem_new(1, sizeof *facets);
    tl_facets_read(facets, c.facets);
    for (uint32_t i = 0; facets->used && i < tl_facets_debtors(facets); i++)
        s->marks |= facets->debtor[i].d.holds;
    if (facets->used && s->debtor < tl_facets_debtors(facets) &&
        (facets->debtor[s->debtor].d.closed >> TL_CHANNEL_LETTER & 1u) != 0)
        s->marks |= 1ull << MARK_NO_LETTERS;
    tl_mem_free(facets);
    for (uint32_t mark = MARK_GONE; mark < MARK_NOT_LATE; mark++)
        s->marks |= (uint64_t)(row->cell[2u + mark - MARK_GONE].number != 0) << mark;
}

#define FLAG(condition) ", CASE WHEN " condition " THEN 1 ELSE 0 END"
#define MONEY_WAITS                                                                                \
    TL_BOOK_MONEY_WAITS("c.case_id", "n.customer")                                                 \
    " OR x.waits_for = 'payment_on_way' OR " TL_BOOK_MONEY_ON_WAY("c.case_id")
#define STANDING                                                                                   \
    "SELECT c.record, c.case_id" FLAG("c.ended <> 0 OR c.holder <> p.member")                      \
        FLAG("c.disputes > 0") FLAG("x.waits_for IN ('promise', 'plan', 'settlement')")            \
            FLAG("x.says_paid_until IS NOT NULL") FLAG(MONEY_WAITS) FLAG("c.disputes > 1")

/* A credit memo or an overpayment is on another case of the customer. */
static int64_t credit_of(struct tl_records *records, struct tl_casebook *book,
                         const struct tl_id *case_id)
{
    struct tl_positions positions = {.records = records, .book = book};
    const int64_t credit = tl_position_of_payer(&positions, case_id).credit_minor;

    tl_positions_free(&positions);
    return credit;
}

#define CHANGES "SELECT count(*) - count(DISTINCT l.case_id) FROM "
#define OF_DATA " AND l.type = 'VAULT_PUT' AND l.void = 0"

/* The ledger does not say which field changed, and asking the vault would log a read in every pass.
 * A linked customer's letter has the address of the first party's cases. */
static uint64_t changes_of(struct tl_records *records, struct tl_casebook *book,
                           const struct tl_due *due)
{
    const bool linked = tl_is_linked(records, &due->case_id, due->customer);

    return CHANGES_MASK &
           (uint64_t)tl_db_number(
               book->db,
               linked ? CHANGES
                   "name n CROSS JOIN leaf l WHERE n.customer = ? AND l.case_id = n.case_id" OF_DATA
                      : CHANGES "leaf l WHERE l.case_id = ?" OF_DATA,
               TL_VALUES(linked ? tl_cell_text(due->customer)
                                : tl_cell_text(TL_ID_TEXT(&due->case_id))),
               0);
}

static uint64_t waivers_of(struct tl_casebook *book, const struct tl_cell *case_id)
{
    static const char sql[] =
        "SELECT count(*) FROM answer a CROSS JOIN leaf l WHERE a.case_id = ? AND l.leaf = a.leaf"
        " AND l.type = 'RECORD' AND a.kind IN ('predue_reminder', 'reminder', 'campaign', 'demand',"
        " 'notice', 'settlement_offer')";

    return WAIVERS_MASK & (uint64_t)tl_db_number(book->db, sql, case_id, 1, 0);
}

static bool is_gentle(struct tl_casebook *book, const struct tl_cell *case_id)
{
    bool gentle = false;

    TL_CASE_OF (c, book, *case_id) {
        const struct tl_policy *policy = tl_book_policy_fetch(book, &c->policy);

        gentle = policy != NULL && tl_schedule_is_gentle(policy);
    }
    return gentle;
}

/* The debt that the letter is about also stands for its customer. */
static void add_beside(struct standing *s, struct tl_records *records,
                       const struct tl_journal_row *letter, const struct tl_cell *case_id)
{
    struct tl_due_list list = {.outlook = NULL};
    struct tl_id id;
    const struct tl_due *due =
        tl_cell_to_case(&id, case_id) ? tl_due_add_case(&list, s->book, &id) : NULL;

    s->waivers = waivers_of(s->book, case_id);
    if (due != NULL) {
        s->paid_minor += due->sums.credits_minor;
        s->marks |= (uint64_t)!due->late << MARK_NOT_LATE;
    }
    if (due != NULL && memcmp(id.b, letter->case_id.b, TL_ID_BYTES) == 0) {
        s->paid_minor += credit_of(records, s->book, &id);
        s->changes = changes_of(records, s->book, due);
    }
    tl_due_free(&list);
}

static struct standing standing_of(struct tl_records *records, struct tl_casebook *book,
                                   const struct tl_journal_row *letter,
                                   const struct tl_cell *case_id)
{
    struct standing s = {.book = book,
                         .debtor = letter->debtor,
                         .owed_minor = INT64_MAX,
                         .marks = 1ull << MARK_GONE};

    TL_FIRST_ROW (row, book->db,
                  STANDING " FROM case_now c CROSS JOIN progress p LEFT JOIN name n ON n.case_id ="
                           " c.case_id LEFT JOIN next_step x ON x.case_id = c.case_id WHERE"
                           " c.party <> 0 AND c.case_id = ?",
                  case_id, 1)
        take_standing(&s, row);
    if (s.owed_minor != INT64_MAX)
        add_beside(&s, records, letter, case_id);
    return s;
}

void tl_letter_note(const struct tl_outgoing *o, const struct tl_outgoing_row *row,
                    const struct tl_journal_row *letter, uint32_t place)
{
    for (size_t i = 0; i < row->tolds; i++) {
        const struct tl_cell debt = tl_cell_text(TL_ID_TEXT(&row->told[i].due.case_id));
        const struct standing s = standing_of(o->records, o->book, letter, &debt);

        tl_db_put(
            o->records->db,
            "INSERT INTO letter_debt VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING",
            TL_VALUES(letter->id, debt, place, s.owed_minor, s.paid_minor,
                      (int64_t)(s.marks | s.waivers << WAIVERS_AT | s.changes << CHANGES_AT)));
    }
}

/* ---- outdated letters ---- */

struct letter_comparison {
    struct tl_records *records;
    struct tl_casebook *book;
    const struct tl_journal_row *letter;
    const char *news;
    bool replied; /* about one of its debts */
};

static bool compare_debt(struct letter_comparison *c, const struct tl_db_row *row)
{
    static const char *const words[] = {"a debt has ended, or is no longer with you",
                                        "a debt is disputed",
                                        "there is a promise, plan or settlement",
                                        "the customer says that a debt is paid",
                                        "a payment waits in the bank inbox",
                                        "a debt is disputed",
                                        "a debt is no longer past due",
                                        "the customer refuses letters"};
    const struct standing now =
        standing_of(c->records, c->book, c->letter, tl_row_cell(row, "case_id"));
    const uint64_t marks = now.marks & ~(uint64_t)tl_row_int(row, "marks");

    if (now.paid_minor > tl_row_int(row, "paid_minor") ||
        now.owed_minor < tl_row_int(row, "owed_minor"))
        c->news = "a payment or credit came";
    for (uint32_t mark = MARK_GONE; mark < MARKS_END && c->news == NULL; mark++)
        if ((marks >> mark & 1u) != 0)
            c->news = words[mark - MARK_GONE];
    if (c->news == NULL && strcmp(c->letter->step, "agreement") == 0 &&
        ((uint64_t)tl_row_int(row, "marks") >> MARK_ARRANGED & 1u) != 0 && !now.agreed)
        c->news = "the plan or settlement has ended";
    if (c->news == NULL && marks != 0)
        c->news = "a debt has a new hold";
    if (c->news == NULL &&
        now.waivers != ((uint64_t)tl_row_int(row, "marks") >> WAIVERS_AT & WAIVERS_MASK))
        c->news = "a step was waived";
    if (c->news == NULL && strcmp(c->letter->step, "demand") == 0 &&
        is_gentle(c->book, tl_row_cell(row, "case_id")))
        c->news = "the customer's schedule no longer has a demand";
    if (c->news == NULL && now.changes != (uint64_t)tl_row_int(row, "marks") >> CHANGES_AT)
        c->news = "the name, the address or other personal data changed";
    c->replied = c->replied || tl_debt_has_reply(c->records, tl_row_cell(row, "case_id"));
    return c->news == NULL;
}

static bool is_too_old(const struct tl_journal_row *letter, int32_t day)
{
    return day > letter->day + DEADLINE_WAIT_DAYS &&
           (strcmp(letter->step, "demand") == 0 || strcmp(letter->step, "settlement_offer") == 0 ||
            strcmp(letter->step, "legal_notice") == 0 || strcmp(letter->step, "validation") == 0);
}

/* What has happened since the letter was written; NULL: nothing that it contradicts. */
static const char *news_of(struct tl_records *records, struct tl_casebook *book,
                           const struct tl_journal_row *letter)
{
    const bool notice = strstr(letter->step, "notice") != NULL ||
                        strstr("validation validation_copy correction balance verification "
                               "agreement authorization paid_in_full dispute_answer",
                               letter->step) != NULL;
    struct letter_comparison c = {.records = records, .book = book, .letter = letter};

    TL_FEW_ROWS (row, records->db,
                 "SELECT case_id, owed_minor, paid_minor, marks FROM letter_debt WHERE message = ?"
                 " ORDER BY case_id",
                 TL_VALUES(letter->id))
        if (!compare_debt(&c, row))
            break;
    if (c.news == NULL && !notice && (c.replied || tl_reply_waits(records, &letter->customer)))
        return TL_REPLY_WAITS;
    return c.news == NULL && is_too_old(letter, tl_today()) ? TL_TOO_OLD : c.news;
}

/* The notice of a debit or a card charge is right only while that payment still waits for it.  A
 * stop, a new plan, or news about another debt of the plan changes what will be taken. */
static enum tl_status check_announced(struct tl_workspace *ws, struct tl_records *records,
                                      struct tl_casebook *book, const struct tl_journal_row *letter,
                                      const char **news, struct tl_why *why)
{
    const bool debit = strcmp(letter->step, "debit_notice") == 0;
    struct tl_outgoing o = {.ws = ws, .book = book};
    enum tl_status status;
    bool awaited = false;

    if (!debit && strcmp(letter->step, "charge_notice") != 0)
        return TL_OK;
    status = debit ? tl_outgoing_debit_notices(&o, &letter->case_id, why)
                   : tl_outgoing_charge_notices(&o, &letter->case_id, why);
    for (size_t i = 0; i < o.due.count && !awaited; i++)
        awaited = tl_given_is_for(records, letter->reference, &o.due.item[i]);
    if (!awaited)
        *news = "the automatic payment was stopped or has changed";
    tl_due_free(&o.due);
    tl_json_free(o.in_doubt);
    return status;
}

static void mark(struct tl_records *records, const struct tl_journal_row *letter, const char *news)
{
    TL_EMPTY_TEXT(detail);

    if (news != NULL)
        tl_text_set(&detail, TL_OUTDATED "%s", news);
    if (strcmp(detail, letter->detail) != 0 &&
        (detail[0] != '\0' || !tl_begins_with(letter->detail, TL_ALTERED)))
        tl_db_put(records->db, "UPDATE message SET detail = ? WHERE id = ? AND " WAITING,
                  TL_VALUES(detail, letter->id));
}

enum tl_status tl_letters_review(struct tl_workspace *ws, struct tl_records *records,
                                 struct tl_why *why)
{
    struct tl_journal_rows rows = tl_journal_rows(records, TL_JOURNAL_SELECT WAITING, NULL);
    struct tl_casebook *book;
    enum tl_status status = rows.count > 0 ? tl_workspace_book(ws, &book, why) : TL_OK;

    for (size_t i = 0; i < rows.count && status == TL_OK; i++) {
        const char *news = news_of(records, book, &rows.item[i]);

        status = tl_db_status(book->db, why);
        if (status == TL_OK && news == NULL)
            status = check_announced(ws, records, book, &rows.item[i], &news, why);
        if (status == TL_OK)
            mark(records, &rows.item[i], news);
    }
    tl_mem_free(rows.item);
    return status == TL_OK ? tl_db_status(records->db, why) : status;
}

/* ---- batches ---- */

/* The sender finishes or cancels a `.part` file, whatever staff say about it. */
static enum tl_status name_batch(char out[TL_MESSAGE_TRACKING], const char *path,
                                 struct tl_why *why)
{
    const char *slash = path != NULL ? strrchr(path, '/') : NULL;
    const char *name = slash != NULL ? slash + 1 : path;
    const char *dot = name != NULL ? strrchr(name, '.') : NULL;

    if (name == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "batch", "a batch is needed");
    if (dot != NULL && strcmp(dot, ".part") == 0)
        return tl_why_field(why, TL_ERR_REFUSED, "batch",
                            "that file is unfinished: do not print it, and leave it to the sender");
    TL_FORMAT_INTO(out, TL_MESSAGE_TRACKING, "%.*s", (int)strcspn(name, "."), name);
    return TL_OK;
}

static enum tl_status no_batch(const char *name, struct tl_why *why)
{
    return tl_why_field(why, TL_ERR_NOT_FOUND, "batch",
                        "no batch of letters '%s' waits to be mailed", name);
}

static bool is_outdated(const struct tl_journal_row *letter)
{
    return tl_begins_with(letter->detail, TL_OUTDATED);
}

/* Staff may record today that it left in time. */
static bool was_outdated(const struct tl_journal_row *letter, int32_t mailed_on)
{
    return tl_begins_with(letter->detail, TL_OUTDATED TL_TOO_OLD) ? is_too_old(letter, mailed_on)
                                                                  : is_outdated(letter);
}

static enum tl_status check_mailing(const struct tl_journal_rows *rows,
                                    const struct tl_batch_request *request, int32_t day,
                                    struct tl_why *why)
{
    size_t outdated = 0;

    if (day < rows->item[0].day || day > tl_today())
        return tl_why_field(why, TL_ERR_USAGE, "date",
                            "the day of mailing must be from %s, the date of the letters, to today",
                            TL_DATE(rows->item[0].day));
    for (size_t i = 0; i < rows->count && request->only_current; i++)
        outdated += was_outdated(&rows->item[i], day);
    if (outdated == 0)
        return TL_OK;
    return tl_why_field(why, TL_ERR_REFUSED, "outdated",
                        "nothing was recorded, because letters in this batch are outdated: %zu",
                        outdated);
}

static enum tl_status note_mailing_time(struct tl_journal_rows *rows, struct tl_records *records,
                                        const char *typed, int32_t day, struct tl_why *why)
{
    const int32_t offset_min = tl_own_clock_of(records).offset_min;
    struct tl_clock_time time;
    char moment[TL_MOMENT_TEXT];
    int64_t time_s;

    if (tl_time_read(tl_bytes_str(typed), "%-H:%M", &time) != TL_OK)
        return tl_why_field(why, TL_ERR_USAGE, "time", "write the time of mailing like 14:30");
    time_s = tl_time_at(day, time.hour * 60 + time.minute, offset_min);
    if (time_s > tl_now_s())
        return tl_why_field(why, TL_ERR_USAGE, "time", "the time of mailing is in the future");
    tl_moment_text(moment, time_s, offset_min);
    for (size_t i = 0; i < rows->count; i++) {
        if (time_s + 60 <= rows->item[i].time_s)
            return tl_why_field(why, TL_ERR_USAGE, "time",
                                "the letters were written after that time of mailing");
        if (is_outdated(&rows->item[i]) || rows->item[i].detail[0] == '\0')
            TL_FORMAT(rows->item[i].detail, TL_MAILED_AT "%s", moment);
    }
    return TL_OK;
}

/* Staff can confirm a batch while the node is down; what the last pass found then counts. */
static void review_if_possible(struct tl_workspace *ws, struct tl_records *records)
{
    struct tl_why cause = {0};

    if (tl_letters_review(ws, records, &cause) != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL, "cannot check for outdated letters: %s",
                cause.text);
}

enum tl_status tl_letters_end_at(struct tl_workspace *ws, const struct tl_batch_request *request,
                                 const char *time, uint64_t *count, struct tl_why *why)
{
    static const char *const states[] = {TL_PRINTED, TL_SENT, TL_UNSENT, TL_UNCLEAR};
    const int32_t day = request->date.given ? request->date.days : tl_today();
    const bool timed = request->end == TL_LETTERS_MAILED && time != NULL && time[0] != '\0';
    char name[TL_MESSAGE_TRACKING];
    struct tl_journal_rows rows;
    struct tl_records *records;
    struct tl_given given;
    enum tl_status status = tl_messages_open(ws, &given, &records, why);

    if (status == TL_OK && (unsigned)request->end > TL_LETTERS_UNCLEAR)
        status = tl_why_field(why, TL_ERR_USAGE, "end", "unknown end of a batch");
    if (status == TL_OK)
        status = name_batch(name, request->batch, why);
    if (status != TL_OK)
        return status;
    if (request->only_current || timed)
        review_if_possible(ws, records);
    tl_given_begin(&given);
    rows = tl_journal_rows(records, TL_JOURNAL_SELECT OF_BATCH OPEN_LETTERS, name);
    if (rows.count == 0)
        status = no_batch(name, why);
    else if (request->end == TL_LETTERS_MAILED)
        status = check_mailing(&rows, request, day, why);
    if (status == TL_OK && timed)
        status = note_mailing_time(&rows, records, time, day, why);
    for (size_t i = 0; i < rows.count && status == TL_OK; i++) {
        rows.item[i].ended_on = day;
        tl_journal_move(&given, &rows.item[i], states[request->end]);
    }
    tl_letter_files_drop(records);
    if (request->end == TL_LETTERS_CANCELED)
        tl_journal_wake(records, true);
    if (count != NULL)
        *count = rows.count;
    tl_mem_free(rows.item);
    if (status == TL_OK || tl_db_status(records->db, NULL) != TL_OK)
        return tl_given_end(&given, why);
    tl_db_rollback(records->db);
    return status;
}

enum tl_status tl_letters_end(struct tl_workspace *ws, const struct tl_batch_request *request,
                              uint64_t *count, struct tl_why *why)
{
    return tl_letters_end_at(ws, request, NULL, count, why);
}

enum tl_status tl_letters_withdraw(struct tl_workspace *ws, const char *batch,
                                   char name[TL_MESSAGE_TRACKING], struct tl_why *why)
{
    struct tl_journal_rows rows;
    struct tl_records *records;
    struct tl_journal_row any;
    struct tl_given given;
    enum tl_status status = tl_messages_open(ws, &given, &records, why);

    if (status == TL_OK)
        status = name_batch(name, batch, why);
    if (status == TL_OK)
        status = tl_letters_review(ws, records, why);
    if (status != TL_OK)
        return status;
    if (!tl_journal_find(records,
                         TL_JOURNAL_SELECT OF_BATCH "(" WAITING " OR detail LIKE '" TL_PULLED "%')",
                         name, &any))
        return tl_db_status(records->db, why) == TL_OK ? no_batch(name, why)
                                                       : tl_db_status(records->db, why);
    tl_given_begin(&given);
    rows = tl_journal_rows(records, TL_JOURNAL_SELECT OF_BATCH WAITING, name);
    for (size_t i = 0; i < rows.count; i++) {
        struct tl_journal_row letter = rows.item[i];

        if (!is_outdated(&letter))
            continue;
        TL_SHORTEN(letter.detail, TL_PULLED "%s", rows.item[i].detail + strlen(TL_OUTDATED));
        tl_journal_move(&given, &letter, TL_UNSENT);
    }
    tl_letter_files_drop(records);
    tl_journal_wake(records, true);
    tl_mem_free(rows.item);
    return tl_given_end(&given, why);
}

enum tl_status tl_letters_unfinished(struct tl_workspace *ws, struct tl_json **names,
                                     struct tl_why *why)
{
    struct tl_records *records;
    const enum tl_status status = tl_messages_open(ws, NULL, &records, why);

    *names = tl_json_array();
    if (status != TL_OK)
        return status;
    TL_EACH_ROW (row, records->db,
                 "SELECT DISTINCT tracking FROM message WHERE state <> recorded AND state = "
                 "'" TL_BATCHED "'",
                 NULL, 0)
        tl_json_add(*names, tl_json_text(tl_row_bytes(row, "tracking")));
    return tl_db_status(records->db, why);
}
