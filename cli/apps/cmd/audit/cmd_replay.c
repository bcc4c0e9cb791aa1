/* Every decision once more, from the rules: which leaf is not what they give? */
#include "audit_run.h"
#include "commands.h"

static const struct tl_opt options[] = {
    {"from", "DIR", "start after the last block of this stopped node or replica"},
    {"memory", "MIB", "memory for the replayed state (default: 1024)"},
    TL_OPT_END};

static const struct tl_column columns[] = {TL_COLUMN("verdict", "verdict", TEXT),
                                           TL_COLUMN("ledger", "ledger", TEXT),
                                           TL_COLUMN("from_height", "started after block", NUMBER),
                                           TL_COLUMN("height", "height", NUMBER),
                                           TL_COLUMN("blocks", "blocks", NUMBER, .in = TL_IN_JSON),
                                           TL_COLUMN("entries", "entries replayed", NUMBER),
                                           TL_COLUMN("decisions", "decisions derived", NUMBER),
                                           TL_COLUMN("state_root", "state root", TEXT),
                                           TL_COLUMN("time_ms", "milliseconds", NUMBER),
                                           TL_COLUMN("error", "error", WORD, .in = TL_IN_JSON),
                                           TL_COLUMN("leaf", "record", LEAF, .in = TL_IN_JSON),
                                           TL_COLUMN("leaves", "records", TREE),
                                           TL_COLUMN_END};

static const struct tl_column wrong_columns[] = {
    TL_COLUMN("which", "", TEXT),      TL_COLUMN("leaf", "record", LEAF),
    TL_COLUMN("date", "date", DATE),   TL_COLUMN("type", "type", TEXT),
    TL_COLUMN("what", "what", TEXT),   TL_COLUMN("rule", "rule", TEXT),
    TL_COLUMN("bytes", "bytes", TEXT), TL_COLUMN_END};

static void show(const struct tl_call *call, const struct tl_audit_outcome *outcome)
{
    const struct tl_audit_report *report = &outcome->report;
    struct tl_json *row = TL_OBJECT(
        TL_STR("verdict", "every decision is what the rules give"), TL_STR("ledger", outcome->name),
        TL_INT("from_height", (int64_t)report->began.height),
        TL_INT("height", (int64_t)report->tip.height),
        TL_INT("blocks", (int64_t)report->counts.blocks),
        TL_INT("entries", (int64_t)report->counts.entries),
        TL_INT("decisions", (int64_t)report->counts.decisions),
        TL_TREE("state_root", tl_json_hex(tl_bytes(report->tip.state_root.b, TL_HASH_BYTES))),
        TL_INT("time_ms", (int64_t)outcome->time_ms));

    tl_out_one(&call->out, columns, row);
}

/* Takes the leaf over. */
static void add_side(struct tl_json *rows, const char *which, struct tl_json **leaf)
{
    if (*leaf == NULL)
        return;
    tl_json_set_str(*leaf, "which", which);
    tl_json_add(rows, *leaf);
    *leaf = NULL;
}

/* A program gets one object; a person both versions of the leaf, then the words. */
static enum tl_status show_wrong(const struct tl_call *call, struct tl_audit_outcome *outcome,
                                 enum tl_status status, struct tl_why *why)
{
    const struct tl_audit_report *report = &outcome->report;
    struct tl_json *rows = tl_json_array();
    struct tl_json *row;

    add_side(rows, "recorded", &outcome->recorded);
    add_side(rows, "derived", &outcome->derived);
    if (call->out.format != TL_OUT_JSON) {
        if (tl_json_count(rows) != 0)
            tl_out_rows(&call->out, wrong_columns, tl_json_keep(rows));
        tl_json_free(rows);
        return tl_why_wrap(why, status, "replay of '%s' failed", call->args.word[0]);
    }
    row = TL_OBJECT(TL_STR("verdict", why->text), TL_STR("error", tl_status_name(status)),
                    TL_INT("height", (int64_t)report->height));
    if (report->leaf != UINT64_MAX)
        tl_json_set_int(row, "leaf", (int64_t)report->leaf);
    tl_json_set(row, "leaves", rows);
    tl_out_one(&call->out, columns, row);
    *why = (struct tl_why){0};
    return status;
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    struct tl_audit_outcome outcome;
    struct tl_audit_plan plan = {.genesis = tl_opt_value(&call->args, "genesis"),
                                 .from = tl_opt_value(&call->args, "from")};
    int64_t memory_mib = 1024;
    enum tl_status status =
        tl_opt_between(&call->args, "memory", (struct tl_bounds){1, 1 << 20}, 1024, &memory_mib);

    if (status != TL_OK)
        return status;
    plan.path = call->args.word[0];
    plan.memory = (size_t)memory_mib << 20;
    status = tl_audit_path(&outcome, &plan, why);
    if (status == TL_OK)
        show(call, &outcome);
    else
        status = show_wrong(call, &outcome, status, why);
    tl_audit_outcome_free(&outcome);
    return status;
}

const struct tl_cmd tl_audit_replay_commands[] = {
    {.name = "audit replay",
     .usage = "PATH [--from DIR] [--genesis FILE]",
     .summary = "replay every decision and show the first that differs",
     .more =
         "PATH is an export or a stopped node's directory. If a recorded decision differs from "
         "what "
         "the rules give, the command shows both versions with the record number, and exits with "
         "status 22 (or 4 if only the file was altered). With --from, it checks the state in DIR "
         "against the certificate of DIR's last block, and replays only the later blocks.",
     .example = "tally audit replay ledger.export --from replica",
     .options = options,
     TL_TAKES(1, 1, "an export or a stopped node's directory"),
     .act = run},
    TL_CMD_END};
