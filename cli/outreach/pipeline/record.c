/* Posts a file of results, and reports what became of its rows. */
#include "results.h"

#include "base/tell.h"
#include "base/today.h"
#include "client/names.h"
#include "import/changes.h"
#include "import/import.h"
#include "reporting/says_paid.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/genesis_schema.h"

static const struct tl_column columns[] = {
    TL_COLUMN("rows", "rows read", NUMBER),
    TL_COLUMN("rejected", "  rejected", NUMBER),
    TL_COLUMN("entries", "entries made", NUMBER),
    TL_COLUMN("known", "  already on the ledger", NUMBER),
    TL_COLUMN("repeated", "  repeated in the file", NUMBER),
    TL_COLUMN("changed", "  known with other content", NUMBER),
    TL_COLUMN("sent", "  recorded now", NUMBER),
    TL_COLUMN("denied", "  denied by the contract", NUMBER),
    TL_COLUMN("violations", "  flagged as a violation", NUMBER),
    TL_COLUMN("faults", "denied or flagged entries", TREE),
    TL_COLUMN("differences", "differences", TREE),
    TL_COLUMN("rejects", "rejected rows", TREE),
    TL_COLUMN_END};
const struct tl_shape tl_results_shape = {"work.done", "Recorded results", {{.columns = columns}}};

#define SAID_MAX           12u
#define SAYS_PAID_DAYS_MAX 90u

/* Dates that can be read in two ways have one cause, which is said once. */
static void tell_rejects(const struct tl_results *results)
{
    size_t said = 0;
    size_t unsaid = 0;
    size_t ambiguous = 0;

    TL_EACH_ITEM (row, results->rejects) {
        const char *reason = tl_json_get_chars(row, "reason");
        int64_t line = 0;

        if (tl_json_get_bool(row, "two_dates") && ambiguous++ > 0)
            continue;
        if (said++ >= SAID_MAX) {
            unsaid++;
            continue;
        }
        (void)tl_json_number(tl_json_get(row, "line"), &line);
        tl_inform(results->listener, tl_json_get_chars(row, "field"),
                  "line %" PRId64 " is rejected: %s", line, reason);
    }
    if (unsaid > 0)
        tl_inform(results->listener, "rejects", "and %zu more", unsaid);
    if (ambiguous > 1)
        tl_inform(results->listener, NULL, "%zu rows in all are rejected for such a date",
                  ambiguous);
}

TL_ORDER(by_line, struct tl_entry_fault, TL_ASC(line), TL_ASC(leaf));

static struct tl_json *faults_of(const struct tl_faults *faults, const struct tl_listener *listener)
{
    struct tl_json *rows = tl_json_array();

    for (size_t i = 0; i < faults->count; i++) {
        const struct tl_entry_fault *fault = &faults->item[i];
        const struct tl_type_info *info = tl_type_find(fault->about);

        tl_json_add(rows, TL_OBJECT(TL_INT("line", fault->line),
                                    TL_STR("about", info != NULL ? info->name : "?"),
                                    TL_STR("verdict", tl_faults_prose(fault)),
                                    TL_STR("rule", fault->rule), TL_STR("why", fault->why)));
        if (i < SAID_MAX)
            tl_inform(listener, NULL, "line %u: %s %s: %s", (unsigned)fault->line,
                      info != NULL ? info->name : "?", tl_faults_prose(fault), fault->why);
    }
    return rows;
}

static struct tl_json *counts_of(const struct tl_results *results,
                                 const struct tl_import_result *done)
{
    struct tl_json *row = tl_json_object();

    tell_rejects(results);
    TL_SET(
        row, TL_INT("rows", (int64_t)results->rows), TL_INT("rejected", (int64_t)results->rejected),
        TL_INT("entries", (int64_t)results->batch.count),
        TL_INT("known", (int64_t)results->batch.known),
        TL_INT("repeated", (int64_t)results->batch.repeated), TL_INT("sent", (int64_t)done->sent));
    if (done->faults.count > 0)
        TL_SET(row, TL_INT("denied", (int64_t)tl_faults_of(&done->faults, TL_DECISION_DENIED)),
               TL_INT("violations", (int64_t)tl_faults_of(&done->faults, TL_DECISION_VIOLATION)),
               TL_TREE("faults", faults_of(&done->faults, results->listener)));
    tl_changes_report(row, &results->batch, results->listener);
    if (results->rejected > 0)
        tl_json_set(row, "rejects", tl_json_keep(results->rejects));
    return row;
}

/* Whether the member is an agency, a law firm or a debt buyer. */
static enum tl_status is_collector(struct tl_client *client, bool *collector, struct tl_why *why)
{
    struct tl_party_name member;
    uint32_t place;
    enum tl_status status = tl_client_party(client, &place, why);

    *collector = status == TL_OK && tl_party_name(tl_names(client), place, &member) &&
                 (member.roles & (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM | TL_ROLE_DEBT_BUYER)) != 0;
    return status;
}

static enum tl_status check(const struct tl_results_request *request, struct tl_why *why)
{
    if ((unsigned)request->date_order > TL_RESULTS_ORDER_MDY)
        return tl_why_field(why, TL_ERR_USAGE, "date_order", "unknown order of day and month");
    if (request->says_paid_days > SAYS_PAID_DAYS_MAX)
        return tl_why_set(why, TL_ERR_USAGE, "reminders can pause for at most %u days",
                          SAYS_PAID_DAYS_MAX);
    if (request->date.given && request->date.days < TL_DATE_MIN)
        return tl_why_field(why, TL_ERR_USAGE, "date", "the date is out of range");
    if (request->date.given && request->date.days > tl_today_anywhere())
        return tl_why_field(why, TL_ERR_USAGE, "date", "the date of the results is in the future");
    return TL_OK;
}

enum tl_status tl_results_open(struct tl_results *results, struct tl_workspace *ws,
                               struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_workspace_client(ws, &results->client, why);

    results->ws = ws;
    results->listener = tl_workspace_listener(ws);
    if (status == TL_OK)
        status = is_collector(results->client, &results->collector, why);
    if (status == TL_OK)
        status = tl_workspace_records(ws, &records, why);
    return status == TL_OK ? tl_given_open(&results->given, records, why) : status;
}

/* Records the result `one`, or the results in the file `path` if `one` is NULL. */
static enum tl_status record(struct tl_workspace *ws, struct tl_results *results,
                             struct tl_import_result *done, const char *path,
                             const struct tl_result_request *one, struct tl_why *why)
{
    struct tl_import_plan plan = {.batch = 1024, .last_close = tl_today() - 1};
    enum tl_status status = tl_workspace_client(ws, &plan.client, why);

    if (status != TL_OK)
        return status;
    status = tl_results_open(results, ws, why);
    if (status == TL_OK && one == NULL) /* a file needs many lookups, so enlarge the cache */
        tl_db_roomy(results->given.db, true);
    if (status == TL_OK)
        status =
            one != NULL ? tl_results_one(results, one, why) : tl_results_read(results, path, why);
    if (status == TL_OK)
        status = tl_import_run(done, &results->batch, &plan, why);
    if (status == TL_OK)
        status = tl_results_done(results, &done->faults, why);
    if (results->given.db != NULL && one == NULL)
        tl_db_roomy(results->given.db, false);
    if (one != NULL && status == TL_OK && results->batch.changes > 0 && done->sent == 0)
        return tl_why_set(why, TL_ERR_CONFLICT, "this result is already recorded: %s",
                          results->batch.change[0].what);
    if (one != NULL)
        return status;
    if (status != TL_OK && done->submitted.entries > 0)
        tl_warn(results->listener, NULL,
                "some results are recorded; load the same file again for the rest");
    return tl_why_wrap(why, status, "cannot record the results in '%s'", path);
}

static enum tl_status post(struct tl_workspace *ws, const struct tl_results_request *request,
                           const struct tl_result_request *one, struct tl_sink *sink,
                           struct tl_why *why)
{
    struct tl_results results = {.result = request->result,
                                 .sheet = request->sheet,
                                 .encoding = request->encoding,
                                 .date = request->date.given ? request->date.days : TL_DATE_NONE,
                                 .column = {request->reference_column, request->result_column,
                                            request->date_column, request->time_column},
                                 .order = request->date_order,
                                 .says_paid_days = request->says_paid_days != 0
                                                       ? request->says_paid_days
                                                       : TL_SAYS_PAID_DAYS};
    struct tl_import_result done = {0};
    enum tl_status status = check(request, why);

    if (status == TL_OK)
        status = record(ws, &results, &done, request->path, one, why);
    TL_SORT(done.faults.item, done.faults.count, by_line); /* the ledger has them by case */
    if (status == TL_OK)
        status =
            tl_emit(sink, &tl_results_shape, (struct tl_json *[]){counts_of(&results, &done)}, why);
    if (status == TL_OK && results.rejected + done.faults.count + results.batch.changes > 0)
        status = TL_ERR_PARTIAL;
    tl_faults_free(&done.faults);
    tl_results_free(&results);
    return status;
}

enum tl_status tl_work_record(struct tl_workspace *ws, const struct tl_results_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    if (request->path == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "path", "a file of results is needed");
    return post(ws, request, NULL, sink, why);
}

enum tl_status tl_work_result(struct tl_workspace *ws, const struct tl_result_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_results_request all = {.date = request->date,
                                           .says_paid_days = request->says_paid_days};
    const int32_t pay_on = request->promise_date.days;

    if (request->reference == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "reference", "the row's reference is needed");
    if (request->promise_minor < 0 || request->promise_minor > TL_AMOUNT_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "promise", "the amount is out of range");
    if (request->promise_date.given && (pay_on < TL_DATE_MIN || pay_on > TL_DATE_MAX))
        return tl_why_field(why, TL_ERR_USAGE, "promise_date", "the date is out of range");
    return post(ws, &all, request, sink, why);
}
