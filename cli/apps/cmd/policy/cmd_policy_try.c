/* Tries a policy in memory, alone or against scenarios. */
#include "base/mem.h"
#include "call/examples.h"
#include "call/operation.h"
#include "commands.h"
#include "intake/text.h"
#include "rehearsal/result.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include "tl/input_limits.h"

/* Keeps the expectations of a trial, and passes the result on if it is to be printed. */
struct verdict {
    struct tl_sink sink;
    struct tl_sink *out; /* or NULL */
    struct tl_json *expectations;
};

static enum tl_status begin(struct tl_sink *sink, struct tl_why *why)
{
    const struct verdict *v = (struct verdict *)sink;

    return v->out != NULL ? tl_emit_begin(v->out, sink->shape, why) : TL_OK;
}

static enum tl_status take_row(struct tl_sink *sink, size_t section, const struct tl_json *row,
                               struct tl_why *why)
{
    const struct verdict *v = (struct verdict *)sink;

    if (section == TL_TRIAL_EXPECTATIONS)
        tl_json_add(v->expectations, tl_json_keep(row));
    return v->out != NULL ? tl_emit_row(v->out, section, tl_json_keep(row), why) : TL_OK;
}

static enum tl_status end(struct tl_sink *sink, struct tl_why *why)
{
    const struct verdict *v = (struct verdict *)sink;

    return v->out != NULL ? tl_emit_end(v->out, why) : TL_OK;
}

static enum tl_status file_set(struct tl_json *args, const char *param, const char *path,
                               size_t most, struct tl_why *why)
{
    char *text;
    size_t len;
    const enum tl_status status = tl_text_file(path, most, &text, &len, why);
    TL_TEXT(name, "%s_name", param);

    if (status != TL_OK)
        return status;
    tl_json_set(args, param, tl_json_base64(tl_bytes(text, len)));
    tl_json_set(args, name, tl_json_text(tl_bytes_str(path)));
    tl_mem_free(text);
    return len > 0 ? TL_OK : tl_why_set(why, TL_ERR_USAGE, "'%s' is empty", path);
}

/* A word that is no file names a policy on the ledger, or without a ledger a shipped one. */
static enum tl_status policy_set(const struct tl_call *call, struct tl_json *args,
                                 struct tl_why *why)
{
    const char *word = call->args.word[0];
    const bool is_file = tl_file_exists(word) || strchr(word, '/') != NULL ||
                         tl_ends_with(word, ".yaml") || tl_ends_with(word, ".yml");
    char shipped[TL_PATH_MAX];

    if (!is_file && call->ws->config.genesis != NULL) {
        tl_json_set(args, "policy", tl_json_text(tl_bytes_str(word)));
        return TL_OK;
    }
    return file_set(args, "file", !is_file && tl_examples_policy(shipped, word) ? shipped : word,
                    TL_YAML_BYTES_MAX, why);
}

/* Adds a row for the scenario at `path`, which may be NULL. */
static enum tl_status try_one(struct tl_call *call, const char *path, struct tl_sink *out,
                              struct tl_json *rows, struct tl_why *why)
{
    struct verdict v = {{begin, take_row, end, NULL, NULL}, out, tl_json_array()};
    struct tl_json *args = tl_json_object();
    struct tl_json *unmet = tl_json_array();
    enum tl_status status = policy_set(call, args, why);

    if (status == TL_OK && path != NULL)
        status = file_set(args, "scenario", path, TL_SCENARIO_BYTES_MAX, why);
    if (status == TL_OK)
        status = tl_call_operate(call, &tl_op_policy_try, tl_json_keep(args), &v.sink, why);
    TL_EACH_ITEM (row, v.expectations) {
        if (tl_json_get_bool(row, "met"))
            continue;
        tl_json_add(unmet, tl_json_keep(row));
        if (call->out.format != TL_OUT_JSON) /* which has it in the result */
            (void)tl_fail(TL_ERR_PARTIAL, NULL, "%s:%" PRId64 ": '%s' failed: %s", path,
                          tl_json_get_int(row, "line"), tl_json_get_str(row, "text"),
                          tl_json_get_str(row, "found"));
    }
    tl_json_add(rows,
                TL_OBJECT(TL_BYTES("scenario", tl_bytes_str(path != NULL ? path : "")),
                          TL_INT("expectations", (int64_t)tl_json_count(v.expectations)),
                          TL_BOOL("passed", tl_json_count(unmet) == 0), TL_TREE("unmet", unmet)));
    tl_json_free(v.expectations);
    tl_json_free(args);
    return status;
}

static enum tl_status run_try(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("scenario", "scenario", TEXT), TL_COLUMN("expectations", "expectations", NUMBER),
        TL_COLUMN("passed", "passed", FLAG), TL_COLUMN("unmet", "not met", TREE), TL_COLUMN_END};
    static const struct tl_shape shape = {
        "policy.try.all", "Scenarios", {{.list = true, .columns = columns}}};
    const size_t scenarios = call->args.words - 1u;
    struct tl_json *rows = tl_json_array();
    enum tl_status status = TL_OK;

    if (scenarios <= 1)
        status = try_one(call, scenarios == 1 ? call->args.word[1] : NULL, call->sink, rows, why);
    for (size_t i = 1; scenarios > 1 && i <= scenarios && status == TL_OK; i++)
        status = try_one(call, call->args.word[i], NULL, rows, why);
    if (status == TL_OK && scenarios > 1)
        status = tl_emit(call->sink, &shape, (struct tl_json *const[]){tl_json_keep(rows)}, why);
    TL_EACH_ITEM (row, rows)
        if (status == TL_OK && !tl_json_get_bool(row, "passed"))
            status = TL_ERR_PARTIAL; /* each line that failed has been named */
    tl_json_free(rows);
    return status;
}

static const struct tl_hint hints[] = {{"scenario", "see docs/reference/scenarios.md"},
                                       {"file", "see docs/reference/policy.md"},
                                       {"policy", "name a file, or see: tally policy show"},
                                       {NULL, NULL}};

const struct tl_cmd tl_policy_try_commands[] = {
    {.name = "policy try",
     .usage = "FILE [SCENARIO...]",
     .summary = "follow a sample debt under a policy, without a node",
     .more = "It runs the contract in memory, and prints each step with its day, its rule and "
             "whatever held it. Without a scenario, the debt is never paid. A scenario lists dated "
             "facts and expected results; if one is not met, the command names its line and exits "
             "with 8. With several scenarios, it prints one row for each. Instead of FILE, you can "
             "name a policy on the ledger, or give the hash of a proposal. See "
             "docs/guides/write-a-policy.md.",
     .example = "tally policy try cards.yaml paid.scenario",
     .hints = hints,
     TL_TAKES(1, SIZE_MAX, "the policy's file"),
     .act = run_try},
    TL_CMD_END};
