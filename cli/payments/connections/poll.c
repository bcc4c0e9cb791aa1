/* Polls one connection: reads its books, records what has changed, and notes how that went. */
#include "private.h"

#include "autopay/started_payments.h"
#include "base/tell.h"
#include "base/today.h"
#include "import/books_follow.h"
#include "records/gate_holds.h"
#include "records/labels.h"
#include "records/outside_clock.h"
#include "records/restores.h"
#include "workspace/follow.h"
#include "workspace/locks.h"

#include <unistd.h>

/* ---- recording ---- */

/* Under a clock that runs ahead, rows would end the lag of recent payments, and outrank the rows of
 * the days to come.  So they get the day that the books gave, unless the ledger has closed it. */
static void day_correct(struct tl_poll *p)
{
    const int32_t sure_on = tl_outside_clock_sure_day(p->mirror.records);
    const int32_t over_on = sure_on > p->book->closed_on ? sure_on : p->book->closed_on;

    if (over_on < p->today)
        p->today = over_on + 1;
}

static enum tl_status book_open(struct tl_poll *p, struct tl_why *why)
{
    const enum tl_status status = tl_workspace_book(p->connection->ws, &p->book, why);

    if (status == TL_OK && p->book->ahead)
        return tl_why_set(why, TL_ERR_STALE, "the node is behind; try again when it has caught up");
    if (status == TL_OK)
        day_correct(p);
    return status;
}

static void notes_finish(struct tl_poll *p)
{
    for (size_t i = 0; i < p->items.rows.count; i++) {
        struct tl_mirror_row *row = &p->items.rows.at[i];
        const bool invoice = row->dirty && row->record.kind == TL_BOOKS_INVOICE &&
                             !tl_poll_is_unreadable(p, &row->record);
        const int64_t rest = invoice ? tl_poll_rest_of(p, &row->record) : 0;

        if (invoice && rest != tl_json_get_int(row->notes, "rest")) {
            tl_json_set_int(row->notes, "rest", rest);
            p->items.extra[i].noted = true;
        }
        if (p->request->allow_protected && row->bound &&
            !tl_json_has_str(row->notes, "customer", row->record.customer_id)) {
            tl_json_set_str(row->notes, "customer", row->record.customer_id);
            p->items.extra[i].noted = true;
        }
    }
}

/* A payment comes before the balance that shows it, unless the list must first open its case. */
static enum tl_status rows_record(struct tl_poll *p, struct tl_why *why)
{
    bool deferred = false;
    int64_t linked;
    enum tl_status status = book_open(p, why);

    if (status != TL_OK)
        return status;
    tl_poll_scope_load(p);
    status = tl_poll_cases_bind(p, why);
    if (status == TL_OK)
        status = tl_poll_unsent_hold(p, why);
    if (status == TL_OK)
        status = tl_poll_merges_follow(p, why);
    if (status == TL_OK)
        status = tl_written_gather(p->connection, p->whole, why);
    if (status == TL_OK && p->restored) /* only now do the rows have their cases */
        status = tl_poll_twins_find(p, why);
    if (status == TL_OK)
        status = tl_poll_cash_record(p, &deferred, why);
    if (status == TL_OK)
        status = tl_poll_items_record(p, why);
    if (status == TL_OK)
        status = book_open(p, why);
    linked = p->count.linked;
    if (status == TL_OK && deferred)
        status = tl_poll_cash_record(p, &deferred, why);
    /* A link makes no entry, but it changes what the rows show. */
    if (status == TL_OK && p->count.linked > linked)
        status = tl_poll_items_record(p, why);
    if (status == TL_OK)
        tl_books_follow(p->connection->ws);
    if (status == TL_OK)
        status = book_open(p, why);
    if (status == TL_OK)
        status = tl_poll_terms_label(p, why);
    if (status == TL_OK)
        status = tl_poll_unreadable_keep(p, why);
    return status == TL_OK ? tl_balance_update(p->connection, p->whole, why) : status;
}

static void checks_note(const struct tl_poll *p)
{
    TL_EACH_ITEM (item, p->again) {
        struct tl_mirror_row row;

        if (tl_mirror_get(&p->mirror, TL_BOOKS_INVOICE, tl_json_chars(item), &row)) {
            tl_json_set_int(row.notes, "checked_s", tl_now_s());
            tl_mirror_keep(&p->mirror, &row);
        }
        tl_mirror_row_free(&row);
    }
}

static enum tl_status reading_advance(struct tl_poll *p, struct tl_why *why)
{
    struct tl_records *records = p->mirror.records;
    const struct tl_cell name = tl_cell_text(p->mirror.name);

    tl_db_begin(records->db);
    notes_finish(p);
    tl_poll_scope_keep(p);
    checks_note(p);
    tl_poll_erasures_follow(p);
    tl_db_put(records->db, "UPDATE books_mirror SET dirty = 0 WHERE name = ? AND dirty = 1", &name,
              1);
    tl_json_set_int(p->reading, "cursor_s", p->cursor_s);
    tl_json_set_int(p->reading, "waits_next", (int64_t)p->book->next);
    tl_json_set_int(p->reading, "read_s", tl_json_get_int(p->reading, "tried_s"));
    tl_json_set_int(p->reading, "restores", tl_restores_count(records));
    if (p->was_full)
        tl_json_set_int(p->reading, "full_on", p->today);
    if (p->whole || p->count.blocked > tl_json_get_int(p->reading, "blocked"))
        tl_json_set_int(p->reading, "blocked", p->count.blocked);
    tl_connection_slot_put(records, p->mirror.name, TL_SLOT_READING, p->reading);
    return tl_records_commit(records->db, why);
}

static bool sets_terms(const struct tl_poll_request *request)
{
    return request->allow_closing || request->allow_protected || request->policy != NULL ||
           request->debt_class != NULL || request->jurisdiction != NULL || request->lag_days != 0 ||
           request->unsent != NULL;
}

/* A change may need to wait no longer once its debt is paid, recalled or voided here. */
static void waiting_touch(const struct tl_poll *p)
{
    struct tl_records *records = p->mirror.records;
    struct tl_json *cases = tl_json_array();

    if (tl_json_get_int(p->reading, "waits_next") != (int64_t)p->book->next)
        TL_HOLDS_OF_CAUSE (hold, records, TL_CAUSE_CHANGE_WAITS) {
            char hex[TL_POLL_HEX];

            if (hold->debt != NULL &&
                tl_db_number(p->book->db,
                             "SELECT 1 FROM leaf WHERE case_id = ? AND leaf >= ? LIMIT 1",
                             TL_VALUES(tl_cell_case(hex, hold->debt),
                                       tl_json_get_int(p->reading, "waits_next")),
                             0) != 0)
                tl_json_add(cases, tl_json_str(hex));
        }
    TL_EACH_ITEM (item, cases)
        tl_db_put(records->db, "UPDATE books_mirror SET dirty = 1 WHERE name = ? AND case_id = ?",
                  TL_VALUES(p->mirror.name, tl_json_chars(item)));
    tl_json_free(cases);
}

static enum tl_status rows_record_locked(struct tl_poll *p, struct tl_why *why)
{
    struct tl_payments_lock lock;
    enum tl_status status = tl_payments_lock_all(&lock, p->connection->ws, TL_LOCK_PATIENTLY, why);

    if (status == TL_OK)
        status = rows_record(p, why);
    tl_payments_unlock(&lock);
    return status;
}

static enum tl_status mirror_record(struct tl_poll *p, struct tl_why *why)
{
    struct tl_db *db = p->mirror.records->db;
    const struct tl_cell name = tl_cell_text(p->mirror.name);
    enum tl_status status = TL_OK;

    /* Without `waits_next`, no poll has set the holds of waiting changes yet. */
    p->whole =
        p->was_full || sets_terms(p->request) || tl_json_get(p->reading, "waits_next") == NULL;
    if (p->restored)
        tl_db_put(db, "UPDATE books_mirror SET dirty = 1 WHERE name = ?", &name, 1);
    else
        status = book_open(p, why);
    if (status == TL_OK && !p->restored) {
        waiting_touch(p);
        status = tl_poll_twins_find(p, why);
    }
    if (status == TL_OK &&
        (p->whole ||
         tl_db_number(db, "SELECT 1 FROM books_mirror WHERE name = ? AND dirty = 1 LIMIT 1", &name,
                      1, 0) != 0))
        status = rows_record_locked(p, why);
    else if (status == TL_OK)
        status = tl_poll_unreadable_keep(p, why);
    return status == TL_OK ? reading_advance(p, why) : status;
}

/* ---- the whole ---- */

static enum tl_status begin(struct tl_poll *p, struct tl_why *why)
{
    struct tl_workspace *ws = p->connection->ws;
    struct tl_records *records = p->mirror.records;
    struct tl_client *client;
    enum tl_status status = tl_workspace_client(ws, &client, why);

    if (status == TL_OK && !tl_workspace_may(ws, TL_RIGHT_READ | TL_RIGHT_SUBMIT | TL_RIGHT_VAULT))
        return tl_why_set(why, TL_ERR_DENIED, "the key needs the rights read, submit and vault");
    if (status == TL_OK)
        status = tl_client_place(client, &p->self, why);
    if (status != TL_OK)
        return status;
    if (!tl_connection_has_slot(records, p->mirror.name, TL_SLOT_SETTINGS))
        return tl_why_set(why, TL_ERR_NOT_FOUND, "it was removed while this poll waited");
    p->reading = tl_connection_slot_read(records, p->mirror.name, TL_SLOT_READING);
    status = tl_db_status(records->db, why);
    if (p->reading == NULL && status == TL_OK)
        p->reading = TL_OBJECT(TL_INT("first_s", tl_now_s()));
    tl_poll_unreadable_load(p);
    p->today = tl_today();
    p->first = tl_json_get_int(p->reading, "read_s") == 0;
    p->restored = tl_restores_count(records) != tl_json_get_int(p->reading, "restores");
    return status;
}

static const char *remedy_of(enum tl_status status, const struct tl_why *why, bool by_vendor)
{
    if (status == TL_OK)
        return "";
    if (by_vendor && status == TL_ERR_REFUSED)
        return "sign_in";
    if (by_vendor && status == TL_ERR_DENIED)
        return "rights";
    return !by_vendor && why->field != NULL ? why->field : "wait";
}

/* It starts from what is stored, because a failed step may have left more in p->reading. */
static enum tl_status outcome_keep(struct tl_poll *p, const char *problem, const char *remedy,
                                   struct tl_why *why)
{
    const struct tl_books_session *session = &p->connection->session;
    struct tl_records *records = p->mirror.records;
    struct tl_json *stored;
    static const char *const kept[] = {"first_s", "tried_s", "documents", "documents_on"};
    enum tl_status status;

    tl_db_reset(records->db);
    stored = tl_connection_slot_read(records, p->mirror.name, TL_SLOT_READING);
    stored = stored != NULL ? stored : tl_json_object();
    for (size_t i = 0; i < TL_COUNT(kept); i++)
        tl_json_set_int(stored, kept[i], tl_json_get_int(p->reading, kept[i]));
    TL_SET(stored, TL_INT("tried_on", p->today),
           TL_INT("signed_in_s", tl_json_get_int(p->connection->settings, "signed_in_s")),
           TL_INT("next_s", tl_now_s() + (int64_t)session->connector->poll_minutes * 60),
           TL_INT("resume_s", session->resume_s), TL_STR("problem", problem),
           TL_STR("remedy", remedy));
    status = tl_connection_slot_write(records, p->mirror.name, TL_SLOT_READING, stored, why);
    tl_json_free(stored);
    return status;
}

static enum tl_status run(struct tl_poll *p, struct tl_why *why)
{
    const bool full = p->request->full || p->restored ||
                      tl_json_get_int_or(p->reading, "full_on", TL_DATE_NONE) != p->today;
    struct tl_why keeping = {0};
    enum tl_status status;
    enum tl_status kept;
    bool by_vendor;

    tl_json_set_int(p->reading, "tried_s", tl_now_s());
    status = tl_poll_fetch(p, full, why);
    by_vendor = status != TL_OK;
    if (status == TL_OK) {
        tl_poll_own_reminders_check(p);
        status = mirror_record(p, why);
    }
    if (status == TL_OK)
        tl_started_payments_try(p->connection->ws, TL_ON_WAY_BOOKS);
    if (status == TL_OK)
        status = book_open(p, why);
    if (status == TL_OK)
        status = tl_poll_twins_find(p, why);
    if (status == TL_OK) {
        status = tl_written_send(p->connection, why);
        by_vendor = status != TL_OK;
    }
    if (status == TL_OK)
        tl_poll_documents_fetch(p);
    kept = outcome_keep(p, status == TL_OK ? "" : why->text, remedy_of(status, why, by_vendor),
                        &keeping);
    if (status == TL_OK && kept != TL_OK)
        *why = keeping;
    if (by_vendor && status == TL_ERR_REFUSED)
        why->field = "sign_in";
    return status != TL_OK ? status : kept;
}

/* The rows stay dirty, so the next poll makes up for a failure. */
enum tl_status tl_poll_answer_follow(struct tl_connection *connection, struct tl_why *why)
{
    struct tl_poll p = {.connection = connection,
                        .request = &(struct tl_poll_request){.name = connection->name},
                        .mirror = {connection->records, connection->name},
                        .keys = tl_json_object()};
    enum tl_status status = begin(&p, why);

    if (status == TL_OK && !p.first && !p.restored &&
        tl_json_get_int(p.reading, "tried_on") == p.today &&
        tl_json_has_str(p.reading, "problem", ""))
        status = rows_record_locked(&p, why);
    tl_poll_scope_free(&p);
    tl_json_free(p.reading);
    return status;
}

static struct tl_json *row_of(const struct tl_poll *p)
{
    return TL_OBJECT(TL_STR("name", p->mirror.name), TL_BOOL("full", p->was_full),
                     TL_INT("requests", (int64_t)p->connection->session.requests),
                     TL_INT("changed", p->count.changed), TL_INT("entries", p->count.entries),
                     TL_INT("payments", p->count.payments), TL_INT("reversals", p->count.reversals),
                     TL_INT("linked", p->count.linked),
                     TL_INT("doubts", tl_json_get_int(p->reading, "doubts")),
                     TL_INT("blocked", p->count.blocked), TL_INT("documents", p->count.documents));
}

enum tl_status tl_poll_one(struct tl_connection *connection, const struct tl_poll_request *request,
                           const struct tl_json *again, struct tl_json **row, struct tl_why *why)
{
    struct tl_poll p = {.connection = connection,
                        .request = request,
                        .again = again,
                        .mirror = {connection->records, connection->name},
                        .keys = tl_json_object()};
    int fd = -1;
    enum tl_status status = tl_poll_lock(connection->ws, connection->name, &fd, why);

    if (status == TL_OK)
        status = begin(&p, why);
    if (status == TL_OK)
        status = run(&p, why);
    if (status == TL_OK && p.count.changed > 0 && tl_json_get_int(p.reading, "doubts") > 0)
        tl_warn(tl_workspace_listener(connection->ws), NULL,
                "payments of the books that may be recorded ones: %" PRId64 "; they lower the "
                "balance once, and count as collected only if you record them as other payments",
                tl_json_get_int(p.reading, "doubts"));
    if (status == TL_OK && tl_books_reading_question(p.reading) != NULL)
        tl_warn(tl_workspace_listener(connection->ws), NULL, "%s",
                tl_books_reading_question(p.reading));
    *row = row_of(&p);
    if (fd >= 0)
        (void)close(fd);
    tl_poll_scope_free(&p);
    tl_json_free(p.reading);
    return status == TL_OK && p.partly ? TL_ERR_PARTIAL : status;
}
