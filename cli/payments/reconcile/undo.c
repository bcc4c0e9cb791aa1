/* Lists runs, and plans, shows and records the undo of one. */
#include "undo.h"

#include "base/mem.h"
#include "base/moment.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "client/findings.h"
#include "gate/deadlines.h"
#include "import/import.h"
#include "plan.h"
#include "records/gate_holds.h"
#include "records/labels.h"
#include "result/emit.h"
#include "workspace/find_case.h"

#include "tl/bank.h"
#include "tl/check.h"

#define BATCH 1024u

static const struct tl_column run_columns[] = {
    TL_COLUMN("run", "run", NUMBER, .rank = 1),
    TL_COLUMN("began", "began", TIME),
    TL_COLUMN("kind", "kind", WORD),
    TL_COLUMN("file", "file", TEXT, .rank = 2),
    TL_COLUMN("file_hash", "hash", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("source", "source", TEXT),
    TL_COLUMN("as_of", "as of", DATE, .rank = 4),
    TL_COLUMN("entries", "entries", NUMBER, .rank = 5),
    TL_COLUMN("state", "state", WORD, .rank = 3),
    TL_COLUMN_END};
static const struct tl_column step_columns[] = {
    TL_COLUMN("case", "case", CASE, .rank = 1),
    TL_COLUMN("number", "number", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("customer", "customer", TEXT, .in = TL_IN_DATA, .personal = true),
    TL_COLUMN("leaf", "record", LEAF, .in = TL_IN_DATA),
    TL_COLUMN("type", "entry", WORD, .rank = 2),
    TL_COLUMN("date", "date", DATE),
    TL_COLUMN("amount_minor", "amount", MONEY, .in = TL_IN_DATA),
    TL_COLUMN("effect", "the undo", TEXT, .in = TL_IN_TABLE, .rank = 4),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("stays", "stays", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("reason", "stays because", TEXT, .rank = 3),
    TL_COLUMN_END};
static const struct tl_column total_columns[] = {
    TL_COLUMN("reversed", "entries to reverse", NUMBER),
    TL_COLUMN("staying", "entries that stay", NUMBER), TL_COLUMN("recorded", "recorded", FLAG),
    TL_COLUMN_END};

const struct tl_shape tl_runs_shape = {
    .name = "import.list",
    .title = "Imports and reconciled lists",
    .section = {{.empty = "Nothing has been imported or reconciled.",
                 .list = true,
                 .columns = run_columns}}};
const struct tl_shape tl_undo_shape = {
    .name = "import.undo",
    .title = "The undo of a run",
    .section = {{.key = "run", .in = TL_IN_TABLE | TL_IN_JSON, .columns = run_columns},
                {.key = "entries",
                 .empty = "No entry of this run is in effect.",
                 .list = true,
                 .columns = step_columns},
                {.in = TL_IN_TABLE | TL_IN_JSON, .columns = total_columns}}};

/* ---- runs ---- */

#define RUNS                                                                                       \
    "SELECT number, began_s, kind, file, file_hash, source, list_on, (SELECT count(*) FROM"        \
    " run_entry WHERE run_entry.run = run.number), state FROM run"

static void take_run(struct tl_json *host, const struct tl_db_row *row)
{
    struct tl_json *run = TL_OBJECT(TL_INT("run", tl_row_int(row, "number")));
    char text[TL_MOMENT_TEXT];

    tl_moment_text(text, tl_row_int(row, "began_s"), 0);
    TL_SET(run, TL_STR("began", text), TL_BYTES("kind", tl_row_bytes(row, "kind")),
           TL_BYTES("file", tl_row_bytes(row, "file")),
           TL_TREE("file_hash", tl_json_hex(tl_row_bytes(row, "file_hash"))),
           TL_BYTES("source", tl_row_bytes(row, "source")));
    if (tl_row_cell(row, "list_on")->kind != TL_CELL_NONE) {
        tl_date_text(text, (int32_t)tl_row_int(row, "list_on"));
        tl_json_set_str(run, "as_of", text);
    }
    if (row->cell[7].kind != TL_CELL_NONE)
        tl_json_set_int(run, "entries", row->cell[7].number);
    tl_json_set(run, "state", tl_json_text(tl_row_bytes(row, "state")));
    tl_json_add(host, run);
}

enum tl_status tl_runs(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_json *runs;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    runs = tl_json_array();
    TL_EACH_ROW (row, records->db, RUNS " ORDER BY number", NULL, 0)
        take_run(runs, row);
    status = tl_db_status(records->db, why);
    return tl_emit_if_ok(status, sink, &tl_runs_shape, (struct tl_json *[]){runs}, why);
}

enum tl_status tl_runs_page(struct tl_workspace *ws, uint64_t offset, uint32_t limit,
                            struct tl_json **out, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_json *runs;
    const enum tl_status status = tl_workspace_records(ws, &records, why);
    bool more;

    if (status != TL_OK)
        return status;
    runs = tl_json_array();
    TL_FEW_ROWS (
        row, records->db,
        "SELECT number, began_s, kind, file, file_hash, source, list_on, NULL, state FROM run"
        " ORDER BY number DESC LIMIT ? OFFSET ?",
        TL_VALUES(limit, (int64_t)offset))
        take_run(runs, row);
    more = tl_db_number(records->db, "SELECT count(*) FROM run", NULL, 0, 0) >
           (int64_t)(offset + limit);
    if (tl_db_status(records->db, why) != TL_OK) {
        tl_json_free(runs);
        return tl_db_status(records->db, why);
    }
    *out = tl_json_object();
    tl_json_set(*out, "runs", runs);
    tl_json_set_bool(*out, "more", more);
    return TL_OK;
}

static enum tl_status run_read(struct tl_undo *undo, struct tl_why *why)
{
    struct tl_json *runs = tl_json_array();
    enum tl_status status;

    TL_FEW_ROWS (row, undo->records->db, RUNS " WHERE number = ?", TL_VALUES(undo->request.run))
        take_run(runs, row);
    status = tl_db_status(undo->records->db, why);
    if (tl_json_count(runs) > 0) {
        tl_json_free(undo->run);
        undo->run = tl_json_keep(tl_json_at(runs, 0));
    } else if (status == TL_OK) {
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "run", "there is no run %" PRId64,
                              undo->request.run);
    }
    tl_json_free(runs);
    return status;
}

/* ---- the plan ---- */

/* The run's entries, a case at a time. */
struct reconcile_reader {
    struct tl_undo *undo;
    struct tl_id id;
    struct tl_hash *hash;
    size_t count;
    size_t cap;
    enum tl_status status;
    struct tl_why *why;
};

static void case_end(struct reconcile_reader *r)
{
    if (r->count > 0 && r->status == TL_OK)
        r->status = tl_undo_case(r->undo, &r->id, r->hash, r->count, r->why);
    r->count = 0;
}

static bool take_entry(struct reconcile_reader *r, const struct tl_db_row *row)
{
    struct tl_id id;

    if (!tl_cell_to_case(&id, tl_row_cell(row, "case_id")) ||
        tl_row_bytes(row, "hash").len != TL_HASH_BYTES) {
        r->status = tl_why_set(r->why, TL_ERR_CORRUPT, "the records of the run are damaged");
        return false;
    }
    if (tl_id_is_zero(&id)) {
        (void)tl_undo_step_add(r->undo, &id, (uint16_t)tl_row_int(row, "type"),
                               "it is not about a case");
        return true;
    }
    if (memcmp(id.b, r->id.b, TL_ID_BYTES) != 0)
        case_end(r);
    r->id = id;
    r->hash = tl_mem_grow(r->hash, &r->cap, r->count + 1u, sizeof *r->hash);
    (void)memcpy(r->hash[r->count++].b, tl_row_bytes(row, "hash").ptr, TL_HASH_BYTES);
    return r->status == TL_OK;
}

TL_ORDER(newest_first, struct tl_undo_step, TL_DESC(leaf));

/* The newest list of the source that came after the run; or 0. */
static int64_t later_list(const struct tl_undo *undo)
{
    return tl_db_number(
        undo->records->db,
        "SELECT number FROM run WHERE kind = '" TL_RUN_RECONCILE "' AND " TL_RUN_STANDS
        " AND (number, source) IN (SELECT later.number, later.source FROM run AS later, run AS this"
        " WHERE this.number = ? AND later.number > this.number AND later.source = this.source)"
        " ORDER BY number DESC LIMIT 1",
        TL_VALUES(undo->request.run), 0);
}

static void warn_of_plan(const struct tl_undo *undo)
{
    const int64_t later = later_list(undo);
    size_t waiting = 0;

    for (size_t i = 0; i < undo->steps; i++)
        waiting += undo->step[i].waits && undo->step[i].type == TL_ENTRY_AGREEMENT;
    if (waiting > 0)
        tl_warn(tl_workspace_listener(undo->ws), "allow_later",
                "cases that stay because they have later entries: %zu", waiting);
    if (later > 0 && tl_undo_count(undo) > 0)
        tl_warn(tl_workspace_listener(undo->ws), NULL,
                "run %" PRId64 " is a later list; reconcile its file again after this undo", later);
}

static enum tl_status steps_find(struct tl_undo *undo, struct tl_why *why)
{
    const struct tl_cell number = tl_cell_int(undo->request.run);
    struct reconcile_reader r = {.undo = undo, .why = why};

    TL_EACH_ROW (row, undo->records->db,
                 "SELECT case_id, hash, type FROM run_entry WHERE run = ? ORDER BY case_id",
                 &number, 1)
        if (!take_entry(&r, row))
            break;
    case_end(&r);
    tl_mem_free(r.hash);
    if (r.status != TL_OK)
        return r.status;
    TL_SORT(undo->step, undo->steps, newest_first);
    warn_of_plan(undo);
    return tl_db_status(undo->records->db, why);
}

enum tl_status tl_undo_plan(struct tl_workspace *ws, const struct tl_undo_request *request,
                            struct tl_undo **plan, struct tl_why *why)
{
    struct tl_undo *undo = *plan = tl_mem_new(1, sizeof *undo);
    enum tl_status status = tl_reconcile_rules_check(ws, why);

    undo->ws = ws;
    undo->request = *request;
    if (status == TL_OK)
        status = tl_workspace_records(ws, &undo->records, why);
    if (status == TL_OK)
        status = run_read(undo, why);
    if (status == TL_OK)
        status = steps_find(undo, why);
    undo->planned = status == TL_OK;
    return status;
}

uint64_t tl_undo_count(const struct tl_undo *plan)
{
    uint64_t count = 0;

    for (size_t i = 0; i < plan->steps; i++)
        count += plan->step[i].reason == NULL;
    return count;
}

void tl_undo_free(struct tl_undo *plan)
{
    if (plan == NULL)
        return;
    for (size_t i = 0; i < plan->steps; i++) {
        tl_mem_free(plan->step[i].entry);
        tl_mem_free(plan->step[i].reason);
    }
    tl_mem_free(plan->step);
    tl_json_free(plan->run);
    tl_mem_free(plan);
}

/* ---- recording ---- */

static enum tl_status steps_send(struct tl_undo *undo, struct tl_why *why)
{
    const struct tl_import_plan plan = {.client = undo->ws->client, .batch = BATCH};
    struct tl_batch batch = {0};
    struct tl_import_result result;
    enum tl_status status;

    for (size_t i = 0; i < undo->steps; i++)
        if (undo->step[i].entry != NULL)
            TL_CHECK(tl_batch_add_encoded(
                &batch, tl_bytes(undo->step[i].entry, undo->step[i].entry_len), i + 1u));
    status = tl_import_run(&result, &batch, &plan, why);
    for (size_t i = 0; i < result.faults.count; i++) {
        const struct tl_entry_fault *fault = &result.faults.item[i];

        if (fault->line > 0 && fault->type == TL_DECISION_DENIED &&
            undo->step[fault->line - 1u].reason == NULL &&
            !tl_contract_says(fault->why, TL_SAYS_NOTHING_TO_UNDO))
            undo->step[fault->line - 1u].reason = tl_mem_copy(fault->why, strlen(fault->why));
    }
    tl_faults_free(&result.faults);
    tl_batch_free(&batch);
    return status;
}

/* A later list has the changes that still wait. */
static void waits_end(const struct tl_undo *undo)
{
    if (later_list(undo) == 0)
        tl_list_waits_undo(undo->records, undo->request.run);
    for (size_t i = 0; i < undo->steps; i++)
        if (undo->step[i].type == TL_ENTRY_AGREEMENT && undo->step[i].reason == NULL)
            tl_stored_hold_end(undo->records, TL_CAUSE_CHANGE_WAITS, &undo->step[i].case_id, NULL);
}

static enum tl_status reverse(struct tl_undo *undo, struct tl_why *why)
{
    enum tl_status status = tl_workspace_records(undo->ws, &undo->records, why);

    if (status == TL_OK && tl_undo_count(undo) > 0)
        status = tl_run_mark(undo->records, undo->request.run, TL_RUN_PARTLY_UNDONE, why);
    if (status == TL_OK && tl_undo_count(undo) > 0)
        status = tl_why_wrap(why, steps_send(undo, why), "the undo is unfinished; run it again");
    if (status == TL_OK)
        waits_end(undo);
    if (status == TL_OK && tl_undo_count(undo) == undo->steps)
        status = tl_run_mark(undo->records, undo->request.run, TL_RUN_UNDONE, why);
    if (status == TL_OK && tl_deadlines_are_followed(undo->ws))
        status = tl_deadlines_retract(undo->ws, why);
    return status == TL_OK ? run_read(undo, why) : status;
}

enum tl_status tl_undo_apply(struct tl_undo *plan, struct tl_why *why)
{
    enum tl_status status;
    uint64_t staying;

    if (!plan->planned || plan->begun)
        return tl_why_set(why, TL_ERR_USAGE, "the plan is incomplete, or was applied already");
    plan->begun = true;
    status = reverse(plan, why);
    if (status != TL_OK)
        return status;
    plan->applied = true;
    *why = (struct tl_why){0};
    tl_bank_retry(plan->ws); /* the inbox's suggestions may rest on the list */
    staying = plan->steps - tl_undo_count(plan);
    tl_inform(tl_workspace_listener(plan->ws), NULL,
              "reversed %" PRIu64 " entries; names and addresses stay on file",
              tl_undo_count(plan));
    if (staying == 0)
        return TL_OK;
    tl_warn(tl_workspace_listener(plan->ws), NULL, "entries that could not be undone: %" PRIu64,
            staying);
    return TL_ERR_PARTIAL;
}

/* ---- showing ---- */

static void set_effect(struct tl_json *row, const struct tl_undo_step *step)
{
    char money[TL_MONEY_TEXT] = "it";
    char text[TL_MONEY_TEXT + 48u];

    if (step->has_amount)
        (void)tl_money_text(money, step->amount_minor, step->currency, TL_MONEY_FULL);
    if (step->idle)
        TL_FORMAT(text, "leaves the balance as it is");
    else if (step->type == TL_ENTRY_LISTED && step->amount_minor == 0)
        TL_FORMAT(text, "reopens what the list closed");
    else if (step->type == TL_ENTRY_LISTED)
        TL_FORMAT(text, "drops the list's balance of %s", money);
    else if (step->type == TL_ENTRY_AGREEMENT)
        TL_FORMAT(text, "removes the invoice of %s", money);
    else
        TL_FORMAT(text, "reverses %s", money);
    tl_json_set_str(row, "effect", step->reason == NULL ? text : "");
}

static struct tl_json *row_of(const struct tl_undo *undo, const struct tl_undo_step *step)
{
    const struct tl_type_info *type = tl_type_find(step->type);
    struct tl_json *row = tl_json_object();

    if (!tl_id_is_zero(&step->case_id)) {
        tl_json_set(row, "case", tl_json_hex(tl_bytes(step->case_id.b, TL_ID_BYTES)));
        tl_workspace_add_numbers(undo->ws, &step->case_id, row);
    }
    tl_json_set_str(row, "type", type != NULL ? type->name : "");
    if (step->on != TL_DATE_NONE) {
        tl_json_set_str(row, "date", TL_DATE(step->on));
        tl_json_set_int(row, "leaf", (int64_t)step->leaf);
    }
    if (step->has_amount) {
        tl_json_set_int(row, "amount_minor", step->amount_minor);
        tl_json_set_int(row, "currency", step->currency);
    }
    set_effect(row, step);
    tl_json_set_bool(row, "stays", step->reason != NULL);
    tl_json_set_str(row, "reason", step->reason != NULL ? step->reason : "");
    return row;
}

static struct tl_json *totals_of(const struct tl_undo *undo)
{
    return TL_OBJECT(TL_INT("reversed", (int64_t)tl_undo_count(undo)),
                     TL_INT("staying", (int64_t)(undo->steps - tl_undo_count(undo))),
                     TL_BOOL("recorded", undo->applied));
}

enum tl_status tl_undo_show(const struct tl_undo *plan, struct tl_sink *sink, struct tl_why *why)
{
    enum tl_status status = plan->planned ? tl_emit_begin(sink, &tl_undo_shape, why)
                                          : tl_why_set(why, TL_ERR_USAGE, "the plan is incomplete");

    if (status == TL_OK)
        status = tl_emit_row(sink, 0, tl_json_keep(plan->run), why);
    for (size_t i = 0; i < plan->steps && status == TL_OK; i++)
        status = tl_emit_row(sink, 1, row_of(plan, &plan->step[i]), why);
    if (status == TL_OK)
        status = tl_emit_row(sink, 2, totals_of(plan), why);
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}
