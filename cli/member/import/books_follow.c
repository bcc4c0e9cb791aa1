/* Corrects the ledger's balances when a payment or an answer changes what the lists mean. */
#include "books_follow.h"

#include "import.h"

#include "base/tell.h"
#include "base/today.h"
#include "records/gate_holds.h"
#include "reporting/table.h"
#include "result/emit.h"
#include "workspace/follow.h"
#include "workspace/locks.h"
#include "workspace/payer_books.h"

#define BATCH    1024u
#define FOLLOWED "books"

struct books_follower {
    struct tl_workspace *ws;
    struct tl_records *records;
    struct tl_casebook *book;
    struct tl_json *doubted;
};

/* The stored row may be older than what the books or the ledger have. */
static bool is_stale(const struct tl_payer_books *b, const struct tl_case *c)
{
    bool stale = tl_listing_sums(c).listed_on > b->list.list_on;

    TL_HOLDS_OF_DEBT (hold, b->records, &c->id)
        stale = stale || hold->cause == TL_CAUSE_CHANGE_WAITS ||
                hold->cause == TL_CAUSE_RECORD_UNREADABLE;
    return stale;
}

static bool has_gap(const struct tl_payer_books *b)
{
    for (size_t i = 0; i < b->reading.accounts; i++)
        if (tl_payer_books_gap(b, i) != 0)
            return true;
    return false;
}

/* False: the payer's balances stay until its next list. */
static bool correction_add(struct tl_batch *batch, const struct tl_payer_books *b, size_t place,
                           const struct tl_case *c)
{
    const struct tl_reading_account *a = &b->reading.account[place];
    const struct tl_body_listed row = {
        .open_minor = a->books_minor, .due_on = TL_DATE_NONE, .with_credits = b->list.with_credits};
    struct tl_listing_plan plan;
    char ref[TL_EXT_REF_MAX];

    if (is_stale(b, c))
        return false;
    plan = tl_books_aim(c, b->list.list_on, row, a);
    TL_FORMAT(ref, "list/%s/%" PRIu32, TL_DATE(b->list.list_on), c->entries);
    return plan.what == TL_LISTING_SEND &&
           tl_batch_add_entry(batch,
                              &(struct tl_entry){.type = TL_ENTRY_LISTED,
                                                 .case_id = c->id,
                                                 .value_date = b->list.list_on,
                                                 .ext_ref = tl_bytes_str(ref)},
                              &plan.body, place + 1u);
}

/* The entries join the newest list's run, so that its undo takes them back too. */
static enum tl_status payer_correct(struct books_follower *f, const struct tl_id *case_id,
                                    struct tl_why *why)
{
    struct tl_payer_books *b = tl_payer_books_read(f->records, f->book, case_id, NULL);
    struct tl_import_run run = {f->records, TL_RUN_RECONCILE,           b->source,
                                "",         .list_on = b->list.list_on, .number = b->list.run};
    struct tl_import_result result = {0};
    struct tl_batch batch = {0};
    enum tl_status status;
    bool whole = true;

    for (size_t i = 0; i < b->reading.accounts; i++)
        if (tl_payer_books_gap(b, i) != 0)
            TL_CASE_OF (c, f->book, TL_ID_TEXT(&b->item[i].case_id))
                whole = whole && correction_add(&batch, b, i, c);
    status = tl_databases_status(f->book, f->records->db, why);
    if (status == TL_OK && whole && batch.count > 0)
        status = tl_import_run(
            &result, &batch,
            &(struct tl_import_plan){.client = f->ws->client, .run = &run, .batch = BATCH}, why);
    tl_faults_free(&result.faults);
    tl_batch_free(&batch);
    tl_payer_books_free(b);
    return status;
}

/* Stores the questions of each payer once.  Those that need a correction are added to `gaps`. */
static enum tl_status questions_keep(struct books_follower *f, const struct tl_json *cases,
                                     struct tl_json *gaps, struct tl_why *why)
{
    struct tl_json *done = tl_json_object();

    tl_db_begin(f->records->db);
    TL_EACH_MEMBER (member, cases) {
        struct tl_payer_books *b;
        struct tl_id id;

        if (tl_json_get(done, member.key) != NULL || !tl_unhex(id.b, TL_ID_BYTES, member.key))
            continue;
        b = tl_payer_books_read(f->records, f->book, &id, NULL);
        tl_books_questions_keep(b, f->doubted);
        if (tl_payer_books_find(b, &id) == TL_READING_NOWHERE &&
            tl_json_get(f->doubted, member.key) != NULL) {
            tl_db_put(f->records->db, "DELETE FROM list_question WHERE case_id = ?",
                      TL_VALUES(member.key));
            tl_stored_hold_end(f->records, TL_CAUSE_BOOKS_QUESTION, &id, NULL);
            tl_stored_hold_end(f->records, TL_CAUSE_BOOKS_DOUBT, &id, NULL);
        }
        if (gaps != NULL && tl_json_get_int(cases, member.key) != 0 && has_gap(b))
            tl_json_set_int(gaps, member.key, 1);
        for (size_t i = 0; i < (b->reading.accounts > 0 ? b->reading.accounts : b->count); i++)
            if (b->reading.accounts > 0 ||
                tl_json_get(f->doubted, TL_ID_TEXT(&b->item[i].case_id)) == NULL)
                tl_json_set_int(done, TL_ID_TEXT(&b->item[i].case_id), 1);
        tl_payer_books_free(b);
    }
    tl_json_free(done);
    if (tl_casebook_status(f->book, why) != TL_OK)
        tl_db_fail(f->records->db, TL_ERR_IO, "%s", why->text);
    return tl_records_commit(f->records->db, why);
}

static enum tl_status gaps_close(struct books_follower *f, const struct tl_json *gaps,
                                 struct tl_why *why)
{
    struct tl_payments_lock lock;
    enum tl_status status = tl_payments_lock_all(&lock, f->ws, TL_LOCK_BRIEFLY, why);

    if (status == TL_OK)
        status = tl_workspace_book(f->ws, &f->book, why);
    TL_EACH_MEMBER (member, gaps) {
        struct tl_id id;

        if (status == TL_OK && tl_unhex(id.b, TL_ID_BYTES, member.key))
            status = payer_correct(f, &id, why);
    }
    if (status == TL_OK)
        status = tl_workspace_book(f->ws, &f->book, why);
    if (status == TL_OK)
        status = questions_keep(f, gaps, NULL, why);
    tl_payments_unlock(&lock);
    return status;
}

enum tl_status tl_books_settle(struct tl_workspace *ws, const struct tl_json *cases,
                               struct tl_why *why)
{
    struct books_follower f = {.ws = ws};
    struct tl_json *gaps;
    enum tl_status status;

    if (tl_json_pair_first(cases).key == NULL)
        return TL_OK;
    status = tl_workspace_databases(ws, &f.records, &f.book, why);
    if (status != TL_OK)
        return status;
    gaps = tl_json_object();
    f.doubted = tl_books_doubted_cases(f.records);
    status = questions_keep(&f, cases, gaps, why);
    if (status == TL_OK && tl_json_pair_first(gaps).key != NULL)
        status = gaps_close(&f, gaps, why);
    tl_json_free(f.doubted);
    tl_json_free(gaps);
    return status;
}

static enum tl_status follow(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_followed followed;
    struct tl_records *records;
    struct tl_casebook *book;
    struct tl_json *cases;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK || !tl_db_any(records->db, "list_row"))
        return status;
    status = tl_workspace_connect(ws, why);
    if (status == TL_OK)
        status = tl_followed_read(ws, FOLLOWED, &followed, why);
    if (status == TL_OK)
        status = tl_workspace_book(ws, &book, why);
    if (status != TL_OK || followed.behind || followed.from == followed.now.log_size)
        return status;
    cases = tl_json_object();
    TL_EACH_ROW (row, book->db,
                 "SELECT case_id FROM posting WHERE leaf >= ? AND kind NOT IN ('unexplained',"
                 " 'invoice', 'accrual', 'fee') ORDER BY leaf",
                 TL_VALUES((int64_t)followed.from))
        tl_json_set_int(cases, tl_cell_chars(&row->cell[0]), 1);
    status = tl_books_settle(ws, cases, why);
    tl_json_free(cases);
    return status == TL_OK ? tl_followed_write(ws, FOLLOWED, &followed, why) : status;
}

/* Whoever holds a lock is in the middle of its entries.  The routine follows for a key that may not
 * record lists, and after a stall. */
void tl_books_follow(struct tl_workspace *ws)
{
    struct tl_why why = {0};
    const enum tl_status status = ws->has_lock ? TL_OK : follow(ws, &why);

    if (status != TL_OK && status != TL_ERR_DENIED && status != TL_ERR_NO_QUORUM)
        tl_warn(tl_workspace_listener(ws), NULL,
                "cannot compare the newest entries with your lists, so one may count twice until "
                "the next list: %s",
                why.text);
}

/* ---- answers ---- */

static bool is_meant(const struct tl_reading_account *a, const struct tl_reading_move *m,
                     enum tl_books_ask kind)
{
    if (a->ask[kind].minor == 0)
        return kind == TL_ASK_PAYMENT && m->in_doubt;
    return m->missing && !m->patient && m->on == a->ask[kind].on &&
           (m->minor < 0) == (kind == TL_ASK_PAYMENT);
}

/* Adds the cases that the answer may change.  False: nothing of that kind is in doubt. */
static bool answer_keep(const struct tl_payer_books *b, size_t place, enum tl_books_ask kind,
                        bool yes, struct tl_json *cases)
{
    const struct tl_reading *r = &b->reading;
    const struct tl_reading_account *a = &r->account[place];
    struct tl_list_answer answer = {b->item[place].case_id, a->ask[kind].on, a->ask[kind].minor,
                                    TL_BOOKS_DISMISSED, r->list_on};
    bool found = a->ask[kind].minor != 0;

    if (tl_ask_is_habit(kind)) {
        tl_db_put(b->records->db,
                  "INSERT INTO list_habit VALUES (?, ?, ?) ON CONFLICT (source, kind) DO UPDATE SET"
                  " habit = excluded.habit",
                  TL_VALUES(b->source, kind, yes ? TL_HABIT_YES : TL_HABIT_NO));
        TL_EACH_ROW (row, b->records->db,
                     "SELECT case_id FROM list_question WHERE source = ? AND kind = ?",
                     TL_VALUES(b->source, kind))
            tl_json_set_int(cases, tl_cell_chars(&row->cell[0]), 1);
        return true;
    }
    if (kind > TL_ASK_RETURN) {
        if (found)
            tl_list_answer_keep(b->records, &answer);
        return found;
    }
    answer.says = yes ? TL_BOOKS_HAVE : TL_BOOKS_LACK;
    /* A debt without a doubt of its own is held by one of the payer's other debts. */
    for (int others = 0; others <= 1 && (others == 0 || !found); others++)
        for (const struct tl_reading_move *m = r->move; m < r->move + r->moves; m++) {
            if ((m->account != place) != others || !is_meant(a, m, kind))
                continue;
            answer.case_id = b->item[m->account].case_id;
            answer.on = m->on;
            answer.minor = m->minor;
            tl_list_answer_keep(b->records, &answer);
            found = true;
        }
    return found;
}

enum tl_status tl_books_answer(struct tl_workspace *ws, const struct tl_id *case_id,
                               enum tl_books_ask kind, bool yes, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_casebook *book;
    struct tl_payer_books *b;
    struct tl_json *cases;
    size_t place;
    bool found;
    enum tl_status status = tl_workspace_databases(ws, &records, &book, why);

    if (status != TL_OK)
        return status;
    cases = TL_OBJECT(TL_INT(TL_ID_TEXT(case_id), 1));
    tl_db_begin(records->db);
    b = tl_payer_books_read(records, book, case_id, NULL);
    place = tl_payer_books_find(b, case_id);
    found = place != TL_READING_NOWHERE && answer_keep(b, place, kind, yes, cases);
    tl_payer_books_free(b);
    status = tl_records_commit(records->db, why);
    if (status == TL_OK)
        status = tl_books_settle(ws, cases, why);
    tl_json_free(cases);
    if (status == TL_OK && !found)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "that question about the books is not open");
    return status;
}

/* ---- taking an answer back ---- */

#define ANSWERS_SHOWN 20u
#define ANSWER_DAYS   60
#define BY_A_PERSON   " FROM list_answer WHERE answer IN (?, ?) AND list_on >= ?"

static struct tl_json *answer_row(struct tl_casebook *book, const struct tl_case *c,
                                  const struct tl_db_row *answer)
{
    const int64_t minor = tl_row_int(answer, "amount_minor");
    struct tl_json *row =
        TL_OBJECT(TL_STR("case", TL_ID_TEXT(&c->id)), TL_INT("currency", c->currency),
                  TL_BOOL("payment", minor < 0), TL_INT("amount_minor", minor < 0 ? -minor : minor),
                  TL_DAY("date", (int32_t)tl_row_int(answer, "day")),
                  TL_BOOL("yes", tl_row_int(answer, "answer") == TL_BOOKS_HAVE),
                  TL_INT("balance_minor", tl_case_net(c)));

    TL_FIRST_ROW (name, book->db, "SELECT number FROM name WHERE case_id = ?",
                  TL_VALUES(TL_ID_TEXT(&c->id)))
        tl_json_set_given(row, "number", tl_cell_chars(&name->cell[0]));
    return row;
}

enum tl_status tl_books_answers(struct tl_workspace *ws, struct tl_json **rows, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_casebook *book;
    const enum tl_status status = tl_workspace_databases(ws, &records, &book, why);

    *rows = tl_json_array();
    if (status != TL_OK)
        return status;
    TL_EACH_ROW (row, records->db, "SELECT *" BY_A_PERSON " ORDER BY list_on DESC, case_id, day",
                 TL_VALUES(TL_BOOKS_LACK, TL_BOOKS_HAVE, tl_today() - ANSWER_DAYS)) {
        const char *id = tl_cell_chars(tl_row_cell(row, "case_id"));

        if (tl_json_count(*rows) == ANSWERS_SHOWN)
            break;
        TL_CASE_OF (c, book, id)
            if (tl_listing_sums(c).listed_on <= tl_row_int(row, "list_on"))
                tl_json_add(*rows, answer_row(book, c, row));
    }
    return tl_databases_status(book, records->db, why);
}

enum tl_status tl_books_answer_undo(struct tl_workspace *ws, const struct tl_id *case_id,
                                    struct tl_why *why)
{
    struct tl_records *records;
    struct tl_casebook *book;
    struct tl_json *cases;
    int32_t listed_on = TL_DATE_MAX;
    int64_t answers;
    enum tl_status status = tl_workspace_databases(ws, &records, &book, why);

    if (status != TL_OK)
        return status;
    TL_CASE_OF (c, book, TL_ID_TEXT(case_id))
        listed_on = tl_listing_sums(c).listed_on;
    tl_db_begin(records->db);
    answers =
        tl_db_number(records->db, "SELECT count(*)" BY_A_PERSON " AND case_id = ?",
                     TL_VALUES(TL_BOOKS_LACK, TL_BOOKS_HAVE, listed_on, TL_ID_TEXT(case_id)), 0);
    tl_db_put(records->db, "DELETE" BY_A_PERSON " AND case_id = ?",
              TL_VALUES(TL_BOOKS_LACK, TL_BOOKS_HAVE, listed_on, TL_ID_TEXT(case_id)));
    status = tl_records_commit(records->db, why);
    cases = TL_OBJECT(TL_INT(TL_ID_TEXT(case_id), 1));
    if (status == TL_OK)
        status = tl_books_settle(ws, cases, why);
    tl_json_free(cases);
    if (status == TL_OK && answers == 0)
        return tl_why_set(
            why, TL_ERR_NOT_FOUND,
            "no answer about a payment or return was given since a list last changed this debt");
    return status;
}
