/* Disputes a bureau sends on, and what bureaus say of what they were sent. */
#include "base/mem.h"
#include "base/spool.h"
#include "client/faults.h"
#include "client/outcome.h"
#include "commands.h"
#include "intake/column.h"
#include "intake/table.h"
#include "mapping/case_name.h"
#include "mapping/map.h"
#include "metro2/metro2_history.h"
#include "show/entry_text.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"
#include "workspace/map.h"

#include "tl/bureaus.h"

/* With a terminator, and shortened if it must be. */
static void copy_text(char *out, size_t cap, struct tl_bytes text)
{
    tl_shorten(out, cap, "%.*s", (int)text.len, (const char *)text.ptr);
}

/* ---- open requests ----------------------------------------------------- */

static enum tl_status run_list(const struct tl_call *call, struct tl_why *why)
{
    struct tl_ledger_source source;
    enum tl_status status = tl_call_ledger_source(call, &source);

    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    return status == TL_OK ? tl_bureau_disputes(call->ws, &source, call->sink, why) : status;
}

/* ---- writing ----------------------------------------------------------- */

static const struct tl_opt acdv_options[] = {
    {"control", "NUMBER", "the bureau's control number"},
    {"reason", "WORD",
     "with ask: not_mine, paid, amount, idtheft, bankruptcy, ... (default: other)"},
    {"outcome", "WORD", "with answer: verified, modified, delete or delete_fraud"},
    {"corrected", "MINOR", "with --outcome modified: the reduction of the balance, in minor units"},
    {"date", "DATE", "the date it was received or sent"},
    TL_OPT_MAP,
    TL_PAST_OPTIONS,
    TL_OPT_END};

static enum tl_status set(struct tl_entry_text *text, const char *field, const char *value,
                          struct tl_why *why)
{
    return value == NULL ? TL_OK
                         : tl_entry_text_set(text, tl_bytes_str(field), tl_bytes_str(value), why);
}

static enum tl_status entry_make(struct tl_entry_text *text, const struct tl_call *call, bool ask,
                                 struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    const char *control = tl_opt_value(args, "control");
    const char *outcome = ask ? NULL : tl_opt_value(args, "outcome");
    const struct tl_case_name name = tl_call_case(call, args->word[1]);
    const struct tl_day date = tl_opt_day(args, "date");
    enum tl_status status = tl_entry_text_init(text, ask ? "ACDV_REQUEST" : "ACDV_RESPONSE", why);

    if (control == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "give the control number: --control NUMBER");
    if (!ask && outcome == NULL)
        return tl_why_set(why, TL_ERR_USAGE,
                          "give the result of the investigation: --outcome WORD");
    if (!date.given)
        return tl_why_set(why, TL_ERR_USAGE, "give the date: --date DATE");
    text->entry.value_date = date.days;
    if (status == TL_OK)
        status = tl_workspace_case(call->ws, &name, &text->entry.case_id, why);
    if (status == TL_OK)
        status = set(text, "control", control, why);
    if (status == TL_OK && ask)
        status = set(text, "reason", tl_opt_value(args, "reason"), why);
    if (status == TL_OK && !ask)
        status = set(text, "outcome", outcome, why);
    if (status == TL_OK && !ask)
        status = set(text, "corrected_minor", tl_opt_value(args, "corrected"), why);
    text->entry.ext_ref = tl_bytes_str(control);
    return status;
}

/* The contract only raises an alert, and the dispute that was meant would run out unanswered. */
static enum tl_status asked_check(struct tl_client *client, const struct tl_submitted_counts *done,
                                  struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (uint64_t i = 1; i < done->leaves && status == TL_OK; i++) {
        union tl_body body;
        uint16_t type;

        status = tl_outcome_at(client, done->first_leaf + i, &type, &body, why);
        if (tl_metro2_is_unasked(type, &body))
            return tl_failed(why, TL_ERR_REFUSED, "see: tally metro2 acdv list",
                             "the case has no open dispute with that control number");
    }
    return status;
}

static enum tl_status entry_send(const struct tl_call *call, struct tl_bytes entry,
                                 struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("leaf", "record", LEAF),
                                               TL_COLUMN("height", "final at height", NUMBER),
                                               TL_COLUMN_END};
    struct tl_submitted_counts done = {0};
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status != TL_OK)
        return status;
    status = tl_submit_one(call->ws->client, entry, &done, why);
    if (status == TL_OK)
        status = tl_outcome_denied(call->ws->client, &done, why);
    if (status == TL_OK)
        status = asked_check(call->ws->client, &done, why);
    if (status != TL_OK) {
        (void)tl_why_wrap(why, status, "cannot record the entry");
    } else {
        struct tl_json *row = TL_OBJECT(TL_INT("leaf", (int64_t)done.first_leaf),
                                        TL_INT("height", (int64_t)done.height));

        tl_out_one(&call->out, columns, row);
    }
    return status;
}

static enum tl_status run_write(const struct tl_call *call, bool ask, struct tl_why *why)
{
    struct tl_entry_text *text = tl_mem_new(1, sizeof *text);
    uint8_t memory[1024];
    struct tl_buf bytes = tl_buf(memory, sizeof memory);
    enum tl_status status = entry_make(text, call, ask, why);

    if (status == TL_OK)
        status = tl_entry_text_write(text, &bytes, why);
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK)
        status = entry_send(call, tl_buf_bytes(&bytes), why);
    tl_mem_free(text);
    return status;
}

static enum tl_status run_acdv(struct tl_call *call, struct tl_why *why)
{
    const char *word = call->args.words > 0 ? call->args.word[0] : "list";

    if (strcmp(word, "list") == 0 && call->args.words < 2)
        return run_list(call, why);
    if (call->args.words == 2 && (strcmp(word, "ask") == 0 || strcmp(word, "answer") == 0))
        return run_write(call, strcmp(word, "ask") == 0, why);
    return tl_failed(why, TL_ERR_USAGE, "see: tally metro2 acdv --help",
                     "expected list, ask CASE or answer CASE");
}

/* ---- what bureaus say of records --------------------------------------- */

static const struct tl_opt answers_options[] = {
    {"date", "DATE", "the date of the responses"},
    {"map", "FILE", "the mapping that turns the file's client account numbers into case ids"},
    TL_OPT_TO,
    TL_OPT_END};

struct answers {
    struct tl_submitter *submitter; /* NULL: the rows are only checked */
    const struct tl_map *map;
    int32_t date;
    int at[3]; /* columns case, cycle, code */
    uint64_t accepted;
    uint64_t rejected;
    struct tl_why *why;
};

static enum tl_status answers_head(struct answers *a, const struct tl_csv_row *row)
{
    static const char *const names[3] = {"case", "cycle", "code"};

    for (int n = 0; n < 3; n++)
        a->at[n] = tl_column_find(row, tl_bytes_str(names[n]));
    return a->at[0] >= 0 && a->at[1] >= 0 && a->at[2] >= 0
               ? TL_OK
               : tl_why_set(a->why, TL_ERR_ENCODING,
                            "no header row has the columns case, cycle and code");
}

static enum tl_status answer_case(const struct answers *a, struct tl_bytes text, struct tl_id *id)
{
    char name[TL_EXT_REF_MAX + 1];

    if (a->map != NULL) {
        tl_map_case_id(id, a->map, text);
        return TL_OK;
    }
    copy_text(name, sizeof name, text);
    return tl_case_named(id, name, a->why);
}

/* yyyymm; 0: it is not. */
static uint32_t cycle_read(struct tl_bytes text)
{
    uint32_t cycle = 0;

    if (text.len != 6)
        return 0;
    for (size_t i = 0; i < text.len; i++) {
        if (text.ptr[i] < '0' || text.ptr[i] > '9')
            return 0;
        cycle = cycle * 10u + (uint32_t)(text.ptr[i] - '0');
    }
    return cycle % 100u >= 1 && cycle % 100u <= 12 ? cycle : 0;
}

/* An empty code is an acknowledgement, any other the reason of a rejection. */
static enum tl_status answers_row(void *context, const struct tl_csv_row *row)
{
    struct answers *a = context;
    uint8_t memory[512];
    struct tl_buf out = tl_buf(memory, sizeof memory);
    struct tl_body_bureau body = {0};
    struct tl_entry entry = {.value_date = a->date};
    char ref[TL_EXT_REF_MAX + 1];
    enum tl_status status;

    if (a->at[0] < 0)
        return answers_head(a, row);
    if (row->count <= (size_t)a->at[0] || row->count <= (size_t)a->at[1] ||
        row->count <= (size_t)a->at[2])
        return tl_why_set(a->why, TL_ERR_ENCODING, "line %zu is too short", row->line);
    status = answer_case(a, row->field[a->at[0]], &entry.case_id);
    body.cycle = cycle_read(row->field[a->at[1]]);
    body.code = row->field[a->at[2]];
    entry.type = body.code.len == 0 ? TL_ENTRY_BUREAU_ACK : TL_ENTRY_BUREAU_REJECT;
    TL_FORMAT(ref, "metro2 %06u", body.cycle);
    entry.ext_ref = tl_bytes_str(ref);
    if (status == TL_OK && (body.cycle == 0 || !tl_entry_encode(&out, &entry, &body)))
        status =
            tl_why_set(a->why, TL_ERR_RANGE,
                       "line %zu: the cycle is not YYYYMM, or the code is too long", row->line);
    if (status == TL_OK && a->submitter != NULL)
        status = tl_submitter_add(a->submitter, tl_buf_bytes(&out), a->why);
    a->accepted += body.code.len == 0;
    a->rejected += body.code.len > 0;
    return status;
}

static enum tl_status answers_bad(void *context, const struct tl_csv_row *row, const char *reason)
{
    return tl_why_set(((struct answers *)context)->why, TL_ERR_ENCODING, "line %zu: %s", row->line,
                      reason);
}

static enum tl_status answers_read(struct answers *a, const char *path)
{
    const struct tl_csv_sink sink = {answers_row, answers_bad, a};
    const char *names[] = {"case", "cycle", "code", NULL};
    const struct tl_table_wants wants = {
        .names = tl_table_names_any, .context = names, .quiet = a->submitter == NULL};

    a->at[0] = -1;
    a->accepted = 0;
    a->rejected = 0;
    return tl_table_read(path, &wants, &sink, NULL, a->why);
}

static enum tl_status answers_send(struct tl_call *call, struct answers *a, const char *path,
                                   struct tl_why *why)
{
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status != TL_OK)
        return status;
    status = tl_submitter_open(&a->submitter, call->ws->client, 256, a->why);
    if (status == TL_OK)
        status = answers_read(a, path);
    if (status == TL_OK)
        status = tl_submitter_flush(a->submitter, a->why);
    if (status == TL_OK)
        status = tl_submitter_verdict(a->submitter, a->why);
    if (a->submitter != NULL)
        tl_submitter_close(a->submitter);
    return status;
}

static enum tl_status answers_run(struct tl_call *call, struct answers *a, struct tl_why *why)
{
    const char *map = tl_opt_value(&call->args, "map");
    struct tl_spool spool;
    struct tl_map mapping;
    enum tl_status status = map != NULL ? tl_workspace_map(call->ws, &mapping, map, a->why) : TL_OK;

    if (status != TL_OK)
        return status;
    a->map = map != NULL ? &mapping : NULL;
    status = tl_spool_open(&spool, call->args.word[0], tl_temp_dir(), a->why);
    /* The first pass records nothing, so a refused file leaves the ledger unchanged. */
    if (status == TL_OK)
        status = answers_read(a, spool.path);
    if (status == TL_OK)
        status = answers_send(call, a, spool.path, why);
    tl_spool_close(&spool);
    a->map = NULL;
    if (map != NULL)
        tl_map_free(&mapping);
    return status;
}

static enum tl_status run_answers(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("accepted", "acknowledged", NUMBER),
                                               TL_COLUMN("rejected", "rejected", NUMBER),
                                               TL_COLUMN_END};
    const struct tl_day date = tl_opt_day(&call->args, "date");
    struct answers a = {.date = date.days, .why = why};
    struct tl_json *row;
    enum tl_status status;

    if (!date.given)
        return tl_why_set(why, TL_ERR_USAGE, "give the date: --date DATE");
    status = answers_run(call, &a, why);
    if (status != TL_OK && status != TL_ERR_PARTIAL)
        return tl_why_wrap(why, status, "cannot record '%s'", call->args.word[0]);
    *why = (struct tl_why){0};
    row =
        TL_OBJECT(TL_INT("accepted", (int64_t)a.accepted), TL_INT("rejected", (int64_t)a.rejected));
    tl_out_one(&call->out, columns, row);
    return status;
}

/* ---- the commands ---- */

const struct tl_cmd tl_metro2_acdv_commands[] = {
    {.name = "metro2 acdv",
     .usage = "[list | ask CASE | answer CASE] [--control NUMBER] [--date DATE]",
     .summary = "list, record and answer bureau disputes (ACDV)",
     .more =
         "`list` shows the unanswered requests and their deadlines. A bureau uses `ask`, which "
         "opens a dispute, flags the tradeline and starts the deadline of 15 USC 1681s-2(b). The "
         "furnisher uses `answer` with the outcome verified, modified (with --corrected), delete "
         "or "
         "delete_fraud. It exits with status 6 if no such dispute is open. To send the correction, "
         "run: tally metro2 export --aud --only CASE.",
     .example = "tally metro2 acdv ask 4711 --control 990017 --reason paid --date "
                "2026-03-02\ntally metro2 "
                "acdv answer 4711 --control 990017 --outcome verified \\\n    --date 2026-03-20",
     .options = acdv_options,
     .reads = true,
     TL_TAKES(0, 2, ""),
     .act = run_acdv},
    {.name = "metro2 answers",
     .usage = "FILE --date DATE [--map FILE]",
     .summary = "record a bureau's responses to furnished tradelines",
     .more = "FILE is a CSV file with the columns case, cycle (YYYYMM) and code. An empty code "
             "acknowledges the tradeline, and any other code rejects it. Run this command with a "
             "bureau's key.",
     .options = answers_options,
     TL_TAKES(1, 1, "the file of responses"),
     .act = run_answers},
    TL_CMD_END};
