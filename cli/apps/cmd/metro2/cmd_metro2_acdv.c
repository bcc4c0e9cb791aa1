/* What bureaus say of what they were sent. */
#include "base/spool.h"
#include "client/faults.h"
#include "client/outcome.h"
#include "commands.h"
#include "intake/column.h"
#include "intake/table.h"
#include "mapping/case_name.h"
#include "mapping/map.h"
#include "workspace/inside.h"
#include "workspace/map.h"

#include "tl/bureaus.h"

/* With a terminator, and shortened if it must be. */
static void copy_text(char *out, size_t cap, struct tl_bytes text)
{
    tl_shorten(out, cap, "%.*s", (int)text.len, (const char *)text.ptr);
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
