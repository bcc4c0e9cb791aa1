/* Reads a list, settles its day, and makes the plan. */
#include "plan.h"

#include "base/mem.h"
#include "base/spool.h"
#include "base/tell.h"
#include "base/today.h"
#include "base/tree.h"
#include "client/rules_needed.h"
#include "lists/texts.h"
#include "records/outside_clock.h"
#include "workspace/map.h"

#include <sys/stat.h>
#include <time.h>

#define SOURCE_MAX 64u

static enum tl_status request_check(const struct tl_reconcile_request *request, struct tl_why *why)
{
    if (request->source != NULL &&
        (request->source[0] == '\0' || strlen(request->source) > SOURCE_MAX ||
         !tl_utf8_ok(tl_bytes_str(request->source))))
        return tl_why_field(why, TL_ERR_USAGE, "source", "a source's name has 1 to %u characters",
                            SOURCE_MAX);
    return TL_OK;
}

enum tl_status tl_reconcile_rules_check(struct tl_workspace *ws, struct tl_why *why)
{
    struct tl_client *client;
    const enum tl_status status = tl_workspace_client(ws, &client, why);

    return status == TL_OK ? tl_rules_need_type(client, TL_ENTRY_LISTED, why) : status;
}

static enum tl_status open_all(struct tl_reconcile *r, struct tl_why *why)
{
    enum tl_status status = tl_reconcile_rules_check(r->ws, why);

    r->map->source = tl_bytes_str(r->run.source);
    if (status == TL_OK)
        status = tl_client_place(r->ws->client, &r->self, why);
    if (status == TL_OK)
        status = tl_workspace_map_for_import(r->ws, r->map, why);
    if (status == TL_OK)
        status = tl_workspace_records(r->ws, &r->records, why);
    r->run.records = r->records;
    return status;
}

/* ---- the file ---- */

static enum tl_status pass_question(struct tl_reconcile *r, struct tl_why *why)
{
    const struct tl_open_question *asked = &r->list.question;

    r->question =
        (struct tl_reconcile_question){.field = "answers", .key = asked->key, .text = asked->text};
    for (size_t i = 0; i < asked->count && i < TL_RECONCILE_CHOICES_MAX; i++) {
        r->question.choice[i].value = asked->choice[i].value;
        r->question.choice[r->question.count++].example = asked->choice[i].example;
    }
    return tl_why_field(why, TL_ERR_USAGE, "answers", "%s", asked->text);
}

static enum tl_status list_read(struct tl_reconcile *r, struct tl_why *why)
{
    struct tl_open_list_request request = {.sheet = r->request->sheet,
                                           .encoding = r->request->encoding,
                                           .customers_path = r->request->customers,
                                           .currency = r->terms.currency,
                                           .of_consumers = r->debt_class == TL_DEBT_CONSUMER,
                                           .answers = r->request->answers,
                                           .listener = tl_workspace_listener(r->ws)};
    struct tl_spool spool;
    enum tl_status status = tl_spool_open(&spool, r->request->file, r->ws->config.temp_dir, why);

    if (status != TL_OK)
        return status;
    request.path = spool.path;
    status = tl_list_read_as_remembered(r, request, why);
    if (status == TL_OK && !tl_run_hash_file(&r->run.file_hash, spool.path))
        status = tl_why_errno(why, TL_ERR_IO, "it cannot be read a second time");
    tl_spool_close(&spool);
    if (status == TL_ERR_ENCODING && r->list.question.key != NULL &&
        r->list.question.key[0] != '\0')
        return pass_question(r, why);
    for (size_t i = 0; status == TL_OK && i < r->list.item_count; i++)
        r->terms.with_credits = r->terms.with_credits || r->list.items[i].open_minor < 0;
    return tl_why_wrap(why, status, "cannot read '%s'", r->request->file);
}

/* ---- the day ---- */

static int32_t saved_on(const struct tl_reconcile *r)
{
    const int32_t today = tl_today();
    const int32_t sure_on = tl_outside_clock_sure_day(r->records);
    int32_t day = today;
    struct stat about;
    struct tm saved;

    if (stat(r->request->file, &about) == 0 && S_ISREG(about.st_mode) &&
        localtime_r(&about.st_mtime, &saved) != NULL && saved.tm_year < 300)
        day = tl_date_from_civil(
            (struct tl_civil){saved.tm_year + 1900, saved.tm_mon + 1, saved.tm_mday});
    /* A clock that runs ahead would make the list look fresh, and the next ones older than it. */
    day = sure_on < day ? sure_on : day;
    for (size_t i = 0; i < r->list.item_count; i++)
        if (r->list.items[i].issued_on != TL_DATE_NONE && r->list.items[i].issued_on > day)
            day = r->list.items[i].issued_on;
    return day < today ? day : today;
}

#define OF_SOURCE                                                                                  \
    " FROM run WHERE kind = '" TL_RUN_RECONCILE "' AND " TL_RUN_STANDS " AND source = ?"
/* A list keeps its day when it is loaded again after a restore. */
#define SEEN_OF_SOURCE                                                                             \
    " FROM run WHERE kind = '" TL_RUN_RECONCILE "' AND (" TL_RUN_STANDS                            \
    " OR state = '" TL_RUN_NOT_RESTORED "') AND source = ?"

int64_t tl_list_last_run(const struct tl_reconcile *r)
{
    return tl_db_number(
        r->records->db,
        "SELECT number" OF_SOURCE " AND file_hash <> ? ORDER BY number DESC LIMIT 1",
        TL_VALUES(r->run.source, tl_cell_blob(tl_bytes(r->run.file_hash.b, TL_HASH_BYTES))), 0);
}

/* `sql` may compare the file's hash. */
static int32_t run_day(const struct tl_reconcile *r, const char *sql, size_t cell_count)
{
    const struct tl_cell cells[] = {tl_cell_text(r->run.source),
                                    tl_cell_blob(tl_bytes(r->run.file_hash.b, TL_HASH_BYTES))};

    return (int32_t)tl_db_number(r->records->db, sql, cells, cell_count, TL_DATE_NONE);
}

#define NEWEST " ORDER BY list_on DESC LIMIT 1"

/* When nobody pays, the next list has the same bytes as the last.  A copy of an older one, or the
 * same file again, must not look new: it would lack the payments since. */
static bool is_next_list(const struct tl_reconcile *r, int32_t before)
{
    const struct tl_cell cells[] = {tl_cell_text(r->run.source),
                                    tl_cell_blob(tl_bytes(r->run.file_hash.b, TL_HASH_BYTES)),
                                    tl_cell_text(tl_file_name(r->run.path))};

    return r->request->uploaded_as == NULL && saved_on(r) > before &&
           run_day(r, "SELECT list_on" SEEN_OF_SOURCE " AND file_hash <> ?" NEWEST, 2) <= before &&
           tl_utf8_ok(cells[2].bytes) &&
           tl_db_number(r->records->db,
                        "SELECT count(*)" SEEN_OF_SOURCE " AND file_hash = ? AND file = ?", cells,
                        3, 0) == 0;
}

/* False: nothing tells the day. */
static bool day_choose(struct tl_reconcile *r)
{
    const int32_t before =
        run_day(r, "SELECT list_on" SEEN_OF_SOURCE " AND file_hash = ?" NEWEST, 2);

    if (r->request->as_of.given) {
        r->as_of = r->request->as_of.days;
        r->as_of_from = "as given";
    } else if (r->list.as_of != TL_DATE_NONE) {
        r->as_of = r->list.as_of;
        r->as_of_from = "as the list states";
    } else if (before != TL_DATE_NONE && !is_next_list(r, before)) {
        if (r->request->uploaded_as == NULL && saved_on(r) > before)
            tl_warn(tl_workspace_listener(r->ws), "as_of",
                    "this file was reconciled before and keeps that day; if it is a new list, give "
                    "its day");
        r->as_of = before;
        r->as_of_from = "as when this file was reconciled before";
    } else {
        r->as_of = saved_on(r);
        r->as_of_from = "when the file was saved; it states no day";
        return r->request->uploaded_as == NULL;
    }
    return true;
}

static enum tl_status day_find(struct tl_reconcile *r, struct tl_why *why)
{
    if (!day_choose(r))
        return tl_why_field(why, TL_ERR_USAGE, "as_of", "the list does not say which day it shows");
    if (r->as_of < TL_DATE_MIN + (int32_t)r->terms.lag_days || r->as_of > tl_today_anywhere())
        return tl_why_field(why, TL_ERR_USAGE, "as_of",
                            "the list's day must be today or a past day, after 1900");
    if (r->list.as_of != TL_DATE_NONE && r->list.as_of != r->as_of)
        tl_warn(tl_workspace_listener(r->ws), NULL,
                "the list says it is as of %s; the day that was given counts instead",
                TL_DATE(r->list.as_of));
    r->last_on = run_day(r, "SELECT list_on" OF_SOURCE NEWEST, 1);
    r->before_on = run_day(r, "SELECT list_on" OF_SOURCE " AND file_hash <> ?" NEWEST, 2);
    r->last_run = tl_list_last_run(r);
    r->run.list_on = r->last_on != TL_DATE_NONE && r->last_on > r->as_of ? r->last_on : r->as_of;
    return tl_db_status(r->records->db, why);
}

/* ---- the plan ---- */

static void warn_of_rows(const struct tl_reconcile *r)
{
    const struct tl_listener *listener = tl_workspace_listener(r->ws);
    size_t undated = 0;
    size_t reopened = 0;
    size_t undated_line = 0;
    const char *first_reopened = "";

    for (size_t i = 0; i < r->debts; i++) {
        const struct tl_difference *d = &r->debt[i].difference;

        if (d->kind == TL_CHANGE_NEW && d->change_minor > 0 && d->body.due_on == TL_DATE_NONE &&
            undated++ == 0)
            undated_line = r->debt[i].item->line;
        if (d->reopens && reopened++ == 0)
            first_reopened = r->debt[i].number;
        if (d->forgets)
            tl_warn(listener, NULL,
                    "'%s' has a charge that is on no list after %u days, so the list's amount "
                    "counts again; enter the charge in the accounting system",
                    r->debt[i].number, (unsigned)r->terms.lag_days);
        if (d->ended_credit)
            tl_warn(listener, NULL,
                    "'%s' has ended with credit that this list does not show, and a list cannot "
                    "move it; if it was applied or refunded, record that, or it counts twice",
                    r->debt[i].number);
        if (d->stray_credit)
            tl_warn(listener, NULL,
                    "credit '%s' of '%s' is on no list after %u days; it stays, because these "
                    "lists have no credit rows",
                    r->debt[i].number, r->debt[i].customer, (unsigned)r->terms.lag_days);
    }
    if (undated > 0)
        tl_warn(listener, NULL,
                "new invoices without a due date: %zu; each counts as due on its own date, or on "
                "the list's day if it has none; one is on line %zu",
                undated, undated_line);
    if (reopened > 0)
        tl_warn(listener, "lag_days",
                "items with a credit that the lists still lack after %u days: %zu; the "
                "list makes them owed again; one is '%s'",
                (unsigned)r->terms.lag_days, reopened, first_reopened);
}

void tl_list_zip_codes_warn(const struct tl_reconcile *r)
{
    const char *first = NULL;
    size_t count = 0;
    size_t placeless = 0;

    for (size_t i = 0; i < r->list.customer_count; i++) {
        const struct tl_list_customer *customer = &r->customer[i];
        const char *zip = customer->row->postcode;
        const size_t digits = strspn(zip, "0123456789");
        char jurisdiction[TL_JURISDICTION_TEXT];

        tl_list_jurisdiction(jurisdiction, r, customer);
        placeless += jurisdiction[0] == '\0' && customer->row->state[0] != '\0' &&
                     customer->row->country[0] == '\0';
        if (digits >= 3 && digits < 5 && (zip[digits] == '\0' || zip[digits] == '-') &&
            strncmp(jurisdiction, "US", 2) == 0 && count++ == 0)
            first = customer->key;
    }
    if (placeless > 0)
        tl_warn(tl_workspace_listener(r->ws), NULL,
                "customers whose state gives no jurisdiction, because their country is not known: "
                "%zu; give the country or a jurisdiction",
                placeless);
    if (count > 0)
        tl_warn(tl_workspace_listener(r->ws), NULL,
                "ZIP codes with fewer than five digits: %zu, such as that of '%s'; a spreadsheet "
                "may have dropped a leading zero",
                count, first);
}

enum tl_status tl_list_debts_compare(struct tl_reconcile *r, struct tl_why *why)
{
    enum tl_status status = tl_workspace_book(r->ws, &r->book, why);

    if (status == TL_OK && r->book->ahead)
        return tl_why_set(why, TL_ERR_STALE, "the node is behind; try again when it has caught up");
    if (status == TL_OK)
        status = tl_list_debts_find(r, why);
    if (status == TL_OK)
        tl_list_customers_find(r);
    if (status == TL_OK)
        status = tl_list_rows_judge(r, why);
    if (status == TL_OK)
        status = tl_list_debts_split(r, why);
    if (status == TL_OK)
        status = tl_list_compare(r, why);
    if (status == TL_OK)
        status = tl_list_records_compare(r, why);
    if (status == TL_OK)
        tl_list_questions_block(r);
    return status == TL_OK ? tl_list_fields_compare(r, why) : status;
}

static enum tl_status compare_all(struct tl_reconcile *r, struct tl_why *why)
{
    enum tl_status status = tl_list_debts_compare(r, why);

    if (status == TL_OK)
        status = tl_list_lost_find(r, why);
    if (status == TL_OK && (r->request->allow & TL_RECONCILE_PROTECTED) != 0)
        tl_reconcile_release(r);
    if (status == TL_OK)
        status = tl_list_rows_try(r, why);
    if (status != TL_OK)
        return status;
    warn_of_rows(r);
    tl_list_losses_warn(r);
    tl_list_estimates_warn(r);
    tl_list_zip_codes_warn(r);
    tl_list_moves_warn(r);
    tl_list_records_warn(r);
    tl_list_reassigned_warn(r);
    tl_list_questions_warn(r);
    tl_list_stops_find(r);
    return TL_OK;
}

enum tl_status tl_list_open(struct tl_workspace *ws, const struct tl_reconcile_request *request,
                            struct tl_reconcile **plan, struct tl_why *why)
{
    struct tl_reconcile *r = *plan = tl_mem_new(1, sizeof *r);
    enum tl_status status = request_check(request, why);

    r->ws = ws;
    r->request = request;
    r->map = tl_mem_new(1, sizeof *r->map);
    r->run = (struct tl_import_run){.kind = TL_RUN_RECONCILE,
                                    .source = request->source != NULL ? request->source : "",
                                    .path = request->uploaded_as != NULL ? request->uploaded_as
                                                                         : request->file};
    if (status == TL_OK)
        status = open_all(r, why);
    return status == TL_OK ? tl_list_terms_recall(r, why) : status;
}

enum tl_status tl_reconcile_plan(struct tl_workspace *ws,
                                 const struct tl_reconcile_request *request,
                                 struct tl_reconcile **plan, struct tl_why *why)
{
    enum tl_status status = tl_list_open(ws, request, plan, why);

    if (request->file == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "file", "a list of open items is needed");
    if (status == TL_OK)
        status = list_read(*plan, why);
    if (status == TL_OK)
        status = day_find(*plan, why);
    return status == TL_OK ? compare_all(*plan, why) : status;
}

/* A day's polls continue one run, because they have one hash. */
enum tl_status tl_reconcile_plan_live(struct tl_workspace *ws,
                                      const struct tl_reconcile_request *request,
                                      const struct tl_live_list *live, struct tl_reconcile **plan,
                                      struct tl_why *why)
{
    enum tl_status status = tl_list_open(ws, request, plan, why);
    struct tl_reconcile *r = *plan;

    r->live = live;
    r->list = live->list;
    r->terms.with_credits = true;
    r->run.file_hash = live->hash;
    if (status == TL_OK)
        status = day_find(r, why);
    /* What a consumer bought may be private. */
    for (size_t i = 0; i < r->list.item_count && r->debt_class == TL_DEBT_CONSUMER; i++)
        r->list.items[i].description = "";
    r->as_of = r->run.list_on; /* the books are never older than a file */
    return status == TL_OK ? compare_all(r, why) : status;
}

const struct tl_reconcile_question *tl_reconcile_question(const struct tl_reconcile *plan)
{
    return plan->question.field != NULL ? &plan->question : NULL;
}

void tl_reconcile_free(struct tl_reconcile *plan)
{
    if (plan == NULL)
        return;
    tl_list_debts_free(plan);
    if (plan->live == NULL)
        tl_open_list_free(&plan->list);
    tl_map_free(plan->map);
    tl_mem_free(plan->map);
    tl_mem_free(plan->customer);
    tl_texts_free(plan->texts);
    tl_json_free(plan->doubted);
    tl_json_free(plan->settled);
    tl_mem_free(plan->answer);
    tl_mem_free(plan->recalled);
    tl_mem_free(plan);
}

void tl_reconcile_release(struct tl_reconcile *plan)
{
    plan->released = true;
    for (size_t i = 0; i < plan->debts; i++)
        plan->debt[i].released = plan->debt[i].difference.protection != NULL;
}

struct tl_reconcile_counts tl_reconcile_counts(const struct tl_reconcile *plan)
{
    struct tl_reconcile_counts counts = {.people = tl_list_unlisted_changes(plan)};

    for (size_t i = 0; i < plan->debts; i++) {
        const struct tl_list_debt *debt = &plan->debt[i];

        counts.blocked += tl_list_debt_is_blocked(debt);
        counts.changes += (tl_list_debt_differs(debt) || debt->difference.foreign) &&
                          !tl_list_debt_is_blocked(debt);
        counts.people += tl_list_person_is_due(plan, debt) || tl_list_fields_are_due(plan, debt);
    }
    for (size_t i = 0; plan->customer != NULL && i < plan->list.unlisted_count; i++)
        counts.blocked +=
            tl_list_customer_waits(plan, &plan->customer[plan->list.customer_count + i]);
    for (size_t i = 0; i < plan->stops; i++)
        counts.stops |= plan->stop[i].check & ~plan->request->allow;
    return counts;
}
