/* Checks an import request, reads its file by its mapping, and sends or previews the entries. */
#include "tl/import.h"

#include "base/mem.h"
#include "base/tell.h"
#include "base/today.h"
#include "private.h"
#include "records/debt_facts.h"
#include "records/label_index.h"
#include "records/links.h"
#include "records/payers.h"
#include "records/strays.h"
#include "workspace/customer_holds.h"
#include "workspace/inside.h"
#include "workspace/map.h"
#include "workspace/schedule_moves.h"

#define BATCH_DEFAULT 1024u

enum mode { SEND, DRY_RUN, CHECK };

struct job {
    struct tl_workspace *ws;
    const struct tl_import_request *request;
    enum mode mode;
    bool connected; /* a dry run has reached the node */
    bool claimed;   /* its numbers, which is the first change that it makes */
    struct tl_map map;
    struct tl_batch batch;
    struct tl_row_sighted sighted;
    struct tl_row_paid paid;
    struct tl_json *next;
    struct tl_import_run run;
    char *source;
    char quarantine[TL_PATH_MAX];
};

static const char *field_for_rows(const struct tl_import_request *request)
{
    if (request->sheet != NULL)
        return "sheet";
    if (request->quarantine != NULL)
        return "quarantine";
    if (request->has_until)
        return "until";
    return request->has_take_over ? "take_over" : NULL;
}

static enum tl_status request_check(const struct tl_import_request *request, enum mode mode,
                                    struct tl_why *why)
{
    if (request->map == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "map", "a mapping is needed");
    if (request->file == NULL && mode != CHECK)
        return tl_why_field(why, TL_ERR_USAGE, "file", "a file to import is needed");
    if (request->file == NULL && field_for_rows(request) != NULL)
        return tl_why_field(why, TL_ERR_USAGE, field_for_rows(request),
                            "%s has no effect without a file", field_for_rows(request));
    if (mode != SEND && (request->batch != 0 || request->promises != NULL))
        return tl_why_field(why, TL_ERR_USAGE, request->batch != 0 ? "batch" : "promises",
                            "a dry run sends no batches");
    if (request->batch > TL_ENVELOPE_ENTRIES_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "batch", "a batch holds at most %u entries",
                            (unsigned)TL_ENVELOPE_ENTRIES_MAX);
    if (request->has_until && (request->until < TL_DATE_MIN || request->until > TL_DATE_MAX))
        return tl_why_field(why, TL_ERR_USAGE, "until", "the last date is outside 1900 to 2199");
    if (request->has_take_over &&
        (request->take_over < TL_DATE_MIN || request->take_over > tl_today_anywhere()))
        return tl_why_field(
            why, TL_ERR_USAGE, "take_over",
            "existing accounts are loaded as of today or a past date, not a future one");
    return TL_OK;
}

/* A mapping that says how debts stand says it as of a day. */
static bool has_past(const struct tl_map *map)
{
    for (uint32_t i = 0; i < map->event_count; i++)
        for (uint32_t k = 0; k < map->events[i].entries; k++)
            if (map->events[i].entry[k].type->code == TL_ENTRY_TAKEN_OVER)
                return true;
    return false;
}

/* No row is dated after today: a mistyped year would close every day before it, for good. */
static void map_adjust(struct tl_map *map, const struct tl_import_request *request)
{
    if (request->sheet != NULL)
        map->sheet = request->sheet;
    map->given_encoding = request->encoding;
    map->latest = request->has_until ? request->until : tl_today_anywhere();
    map->takes_over = request->has_take_over || has_past(map);
    map->take_over_on = request->has_take_over ? request->take_over : tl_today();
}

static struct tl_import_plan plan_of(const struct job *job)
{
    const struct tl_import_request *request = job->request;
    struct tl_import_plan plan = {.batch = request->batch != 0 ? request->batch : BATCH_DEFAULT,
                                  .client = job->ws->client,
                                  .close_days = job->map.close_days && job->ws->guest == 0,
                                  .tries_rows = true,
                                  .has_until = request->has_until || job->map.has_until,
                                  .until = request->has_until ? request->until : job->map.until,
                                  .last_close = tl_today() - 1,
                                  .promises = request->promises};

    if (request->has_until)
        plan.last_close = request->until < tl_today() ? request->until : tl_today();
    return plan;
}

/* Each row's number is looked up.  The claim finds those that others add meanwhile. */
static enum tl_status read_known_rows(struct job *job, const struct tl_batch_source *source,
                                      struct tl_why *why)
{
    struct tl_label_index index = {0};
    enum tl_status status;

    tl_db_snapshot(job->ws->records.db);
    tl_workspace_map_index(&job->map, &index);
    status = tl_batch_read(&job->batch, &job->map, source, why);
    tl_workspace_map_index(&job->map, NULL);
    tl_label_index_free(&index);
    tl_db_rollback(job->ws->records.db);
    return status;
}

static enum tl_status read_rows(struct job *job, struct tl_why *why)
{
    const struct tl_import_request *request = job->request;
    struct tl_batch_source source = {.path = request->file,
                                     .quarantine = request->quarantine != NULL ? request->quarantine
                                                                               : job->quarantine,
                                     .temp_dir = job->ws->config.temp_dir,
                                     .listener = tl_workspace_listener(job->ws)};
    enum tl_status status;

    if (snprintf(job->quarantine, sizeof job->quarantine, "%s.quarantine.csv", request->file) >=
        (int)sizeof job->quarantine)
        return tl_why_field(why, TL_ERR_USAGE, "file", "the path is too long");
    status = job->mode == SEND || job->connected ? tl_workspace_client(job->ws, &source.client, why)
                                                 : TL_OK;
    source.sighted = &job->sighted;
    source.paid = &job->paid;
    if (status == TL_OK && source.client != NULL)
        status = tl_row_sighted_open(&job->sighted, job->ws, &job->map, job->mode == SEND, why);
    if (status != TL_OK)
        return status;
    status = source.client != NULL ? read_known_rows(job, &source, why)
                                   : tl_batch_read(&job->batch, &job->map, &source, why);
    job->batch.records = source.client != NULL ? &job->ws->records : NULL;
    if (status == TL_OK && request->sheet != NULL && job->batch.found.sheet[0] == '\0')
        return tl_why_field(why, TL_ERR_USAGE, "sheet", "it is a text file, which has no sheets");
    if (status == TL_OK && job->mode == SEND && job->batch.damaged != 0)
        return tl_why_set(
            why, TL_ERR_ENCODING,
            "a spreadsheet has cut a number or its zeros in line %zu; save the file again "
            "with that column as text; nothing was sent",
            job->batch.damaged);
    return status;
}

static enum tl_status emit(const struct job *job, const struct tl_import_result *sent,
                           const struct tl_faults *faults, struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_import_report report = {&job->batch, &job->map, sent,
                                            faults,      job->next, tl_workspace_listener(job->ws)};

    /* A verdict has no sentence, not even that of a request that was retried. */
    *why = (struct tl_why){0};
    return tl_import_emit(&report, sink, why);
}

/* A dry run needs no ledger, but a file is not sent without a look at the numbers known. */
static enum tl_status map_prepare(struct job *job, struct tl_why *why)
{
    struct tl_why cause = {0};

    if (job->mode == SEND) {
        enum tl_status status = tl_workspace_connect(job->ws, why);

        return status == TL_OK ? tl_workspace_map_for_import(job->ws, &job->map, why) : status;
    }
    if (tl_workspace_connect(job->ws, &cause) != TL_OK)
        return TL_OK;
    job->connected = tl_workspace_map_for_import(job->ws, &job->map, &cause) == TL_OK;
    if (!job->connected)
        tl_warn(tl_workspace_listener(job->ws), NULL, "an import would fail: %s", cause.text);
    return TL_OK;
}

/* After the refused rows are withheld, so that it counts only the debts that will be there. */
static enum tl_status look_ahead(struct job *job, struct tl_why *why)
{
    return job->map.takes_over && job->mode != CHECK && job->batch.damaged == 0
               ? tl_ahead(&job->next, job->ws, &job->batch, job->map.take_over_on, why)
               : TL_OK;
}

static enum tl_status before_entries(void *host, struct tl_why *why)
{
    struct job *job = host;
    struct tl_batch_claim claim = {.map = &job->map,
                                   .member = tl_workspace_self(job->ws),
                                   .people = &job->batch.people,
                                   .listener = tl_workspace_listener(job->ws)};
    enum tl_status status = look_ahead(job, why);

    if (status == TL_OK)
        status = tl_workspace_records(job->ws, &claim.records, why);
    if (status != TL_OK)
        return status;
    if (job->next != NULL)
        tl_ahead_note(job->next, tl_workspace_listener(job->ws));
    status = tl_batch_names_claim(&job->batch.names, &claim, why);
    job->claimed = status == TL_OK;
    return status;
}

/* A claim also ends by itself, so the import has done its work in any event. */
static void release_names(struct job *job, bool in_vault)
{
    struct tl_why why = {0};

    if (tl_batch_names_release(&job->batch.names, &job->ws->records, in_vault, &why) != TL_OK ||
        tl_strays_drop(&job->ws->records, job->ws->client, TL_STRAYS_OF_ERASED_NUMBERS, &why) !=
            TL_OK)
        tl_warn(tl_workspace_listener(job->ws), NULL, "cannot update the member's records: %s",
                why.text);
}

/* A pipe cannot be read again, so its entries stand for it. */
static void run_prepare(struct job *job)
{
    const struct tl_bytes source = job->map.source;

    job->source = tl_mem_copy(source.len > 0 ? (const char *)source.ptr : "", source.len);
    job->run = (struct tl_import_run){.records = &job->ws->records,
                                      .kind = TL_RUN_IMPORT,
                                      .source = job->source,
                                      .path = job->request->file,
                                      .list_on = TL_DATE_NONE};
    if (!tl_run_hash_file(&job->run.file_hash, job->request->file))
        tl_hash_plain(&job->run.file_hash, tl_bytes(job->batch.bytes, job->batch.used));
}

static enum tl_status stopped(enum tl_status status, const char *file, uint64_t final,
                              struct tl_why *why)
{
    const struct tl_why cause = *why;

    return tl_why_field(why, status, cause.field,
                        "cannot import '%s': %s (%" PRIu64
                        " entries are final); import the file again to continue",
                        file, cause.text[0] != '\0' ? cause.text : tl_status_text(status), final);
}

static void extend_holds(void *host)
{
    const struct job *job = host;

    tl_customer_holds_extend(job->ws);
}

static enum tl_status end_own_run(struct job *job, const struct tl_import_plan *plan,
                                  struct tl_why *why)
{
    const enum tl_status status = tl_run_end(&job->run, why);

    if (status != TL_OK)
        return status;
    /* The first hold may have come meanwhile, and a new job has its parent only now. */
    if (plan->before_people == NULL || tl_jobs_exist(&job->ws->records))
        tl_customer_holds_extend(job->ws);
    tl_schedules_catch_up(job->ws);
    return TL_OK;
}

static enum tl_status send_batch(struct job *job, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_import_plan plan = plan_of(job);
    /* A guest's file is not one of the host's loads, and sets off none of the host's own entries.
     */
    const bool own = job->ws->guest == 0;
    struct tl_import_result result;
    enum tl_status status = tl_workspace_client(job->ws, &plan.client, why);

    if (status == TL_OK && plan.close_days)
        status = tl_schedules_follow(job->ws, NULL, why);
    if (status == TL_OK)
        status = tl_row_sighted_keep(&job->sighted, why);
    if (status != TL_OK)
        return status;
    run_prepare(job);
    plan.run = own ? &job->run : NULL;
    plan.turns = job->ws->place.folder;
    /* The holds come first: without an address, nothing can be sent in between. */
    plan.before_people = own && tl_customer_holds_any(&job->ws->records) ? extend_holds : NULL;
    plan.before_entries = before_entries;
    plan.host = job;
    status = tl_import_run(&result, &job->batch, &plan, why);
    if (!job->claimed) {
        tl_faults_free(&result.faults);
        return tl_why_wrap(why, status, "cannot import '%s'", job->request->file);
    }
    release_names(job, status == TL_OK && result.people > 0);
    if (status == TL_OK)
        status = tl_row_paid_keep(&job->paid, &job->batch, &job->ws->records, why);
    if (status == TL_OK && own)
        status = end_own_run(job, &plan, why);
    if (status == TL_OK) {
        status = emit(job, &result, &result.faults, sink, why);
    } else {
        status = stopped(status, job->request->file, result.submitted.entries, why);
    }
    tl_faults_free(&result.faults);
    return status;
}

/* It refuses the rows that the import would refuse, as far as the node lets this key look. */
static enum tl_status foresee(struct job *job, struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_import_plan plan = plan_of(job);
    struct tl_rows_trial trial = {.with_violations = true};
    enum tl_status status = job->connected ? tl_import_foresee(&trial, &job->batch, &plan, why)
                                           : tl_whole_rows_screen(&job->batch, NULL, NULL, why);

    if (status == TL_OK && job->connected && job->ws->guest != 0)
        status = tl_guest_offers_try(&trial, &job->batch, why);
    if (trial.untried != NULL)
        tl_warn(tl_workspace_listener(job->ws), NULL,
                "only the import itself will show all that the contract denies: %s", trial.untried);
    if (status == TL_ERR_DENIED && !trial.unadmitted) {
        tl_warn(tl_workspace_listener(job->ws), NULL,
                "the rows are not compared with the ledger: %s", why->text);
        status = TL_OK;
    }
    if (status == TL_OK)
        status = look_ahead(job, why);
    if (status == TL_OK)
        status = emit(job, NULL, &trial.faults, sink, why);
    tl_faults_free(&trial.faults);
    return status;
}

static enum tl_status run_mapped(struct job *job, struct tl_sink *sink, struct tl_why *why)
{
    enum tl_status status;

    if (job->request->file == NULL) {
        tl_inform(tl_workspace_listener(job->ws), NULL,
                  "the mapping is valid; name a file to check its values too");
        return TL_OK;
    }
    map_adjust(&job->map, job->request);
    status = map_prepare(job, why);
    if (status == TL_OK && (job->mode == SEND || job->connected)) {
        TL_TEXT(source, "%.*s", (int)job->map.source.len,
                job->map.source.len > 0 ? (const char *)job->map.source.ptr : "");

        job->map.usual_kind =
            tl_fact_answers_of(&job->ws->records,
                               job->ws->guest != 0 ? job->ws->guest_name.id : source)
                .kind;
        tl_db_roomy(job->ws->records.db, true);
    }
    if (status == TL_OK)
        status = tl_why_wrap(why, read_rows(job, why), "cannot import '%s'", job->request->file);
    if (status != TL_OK)
        return status;
    if (job->mode == SEND || job->connected)
        tl_copied_policies_warn(job->ws->client, job->ws->key.member, &job->batch);
    return job->mode == SEND ? send_batch(job, sink, why) : foresee(job, sink, why);
}

static enum tl_status run(struct tl_workspace *ws, const struct tl_import_request *request,
                          enum mode mode, struct tl_sink *sink, struct tl_why *why)
{
    struct job *job;
    enum tl_status status = request_check(request, mode, why);

    if (status != TL_OK)
        return status;
    job = tl_mem_new(1, sizeof *job);
    job->ws = ws;
    job->request = request;
    job->mode = mode;
    status = tl_why_wrap(why, tl_map_load(&job->map, request->map, why), "cannot use the mapping");
    if (status == TL_OK) {
        status = run_mapped(job, sink, why);
        if (ws->records.db != NULL)
            tl_db_roomy(ws->records.db, false);
        tl_json_free(job->next);
        tl_mem_free(job->source);
        tl_row_paid_free(&job->paid);
        tl_row_sighted_free(&job->sighted);
        tl_batch_free(&job->batch);
        tl_map_free(&job->map);
    } else {
        why->field = "map_file";
    }
    tl_mem_free(job);
    return status;
}

enum tl_status tl_import(struct tl_workspace *ws, const struct tl_import_request *request,
                         struct tl_sink *sink, struct tl_why *why)
{
    return run(ws, request, SEND, sink, why);
}

enum tl_status tl_import_dry_run(struct tl_workspace *ws, const struct tl_import_request *request,
                                 struct tl_sink *sink, struct tl_why *why)
{
    return run(ws, request, DRY_RUN, sink, why);
}

enum tl_status tl_import_check(struct tl_workspace *ws, const struct tl_import_request *request,
                               struct tl_sink *sink, struct tl_why *why)
{
    return run(ws, request, CHECK, sink, why);
}
