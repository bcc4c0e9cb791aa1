/* Is a ledger what it claims to be?  Answered from files alone. */
#include "commands.h"
#include "members/genesis_make.h"
#include "private.h"

static const struct tl_opt options[] = {
    {"memory", "MIB", "memory for the replayed state (default: 1024)"},
    {"follow", NULL, "keep a replica of a node's ledger in the directory PATH, and monitor it"},
    {"once", NULL, "with --follow: exit once the replica has caught up"},
    {"promises", "DIR", "with --follow: also monitor the inclusion commitments in this directory"},
    {"poll", "MS", "with --follow: the polling interval, 10 to 3600000 (default: 1000)"},
    {"patience", "SECONDS",
     "with --follow: how long the node may lag the replica before that counts as a rollback "
     "(default: 60)"},
    {"to", "MEMBER", "with --follow: the member whose node to use (default: the key's member)"},
    TL_OPT_END};

static const struct tl_column columns[] = {
    TL_COLUMN("verdict", "verdict", TEXT),
    TL_COLUMN("ledger", "ledger", TEXT),
    TL_COLUMN("chain_id", "chain id", TEXT),
    TL_COLUMN("successor", "successor", TEXT, .sparse = true),
    TL_COLUMN("height", "height", NUMBER),
    TL_COLUMN("blocks", "blocks", NUMBER),
    TL_COLUMN("envelopes", "batches", NUMBER),
    TL_COLUMN("entries", "entries", NUMBER),
    TL_COLUMN("decisions", "decisions", NUMBER),
    TL_COLUMN("leaves", "records", NUMBER),
    TL_COLUMN("tiles", "tiles", NUMBER),
    TL_COLUMN("files", "files", NUMBER),
    TL_COLUMN("certificates", "certificates", NUMBER),
    TL_COLUMN("signatures", "signatures", NUMBER),
    TL_COLUMN("log_root", "log root", TEXT),
    TL_COLUMN("state_root", "state root", TEXT),
    TL_COLUMN("time_ms", "milliseconds", NUMBER),
    TL_COLUMN("tolerance", "tolerance", TREE),
    TL_COLUMN_END};

struct tl_json *tl_audit_json(const struct tl_audit_outcome *outcome)
{
    const struct tl_audit_report *report = &outcome->report;
    struct tl_json *row = TL_OBJECT(
        TL_STR("verdict", report->status == TL_OK ? "every check passed" : report->text),
        TL_STR("ledger", outcome->name),
        TL_TREE("chain_id", tl_json_hex(tl_bytes(report->chain_id.b, TL_HASH_BYTES))),
        TL_FILLED("successor", outcome->successor), TL_INT("height", (int64_t)report->tip.height),
        TL_INT("blocks", (int64_t)report->counts.blocks),
        TL_INT("envelopes", (int64_t)report->counts.envelopes),
        TL_INT("entries", (int64_t)report->counts.entries),
        TL_INT("decisions", (int64_t)report->counts.decisions),
        TL_INT("leaves", (int64_t)report->counts.leaves));

    if (outcome->files != 0) {
        tl_json_set_int(row, "tiles", (int64_t)outcome->tiles);
        tl_json_set_int(row, "files", (int64_t)outcome->files);
    }
    TL_SET(row, TL_INT("certificates", (int64_t)report->counts.certificates),
           TL_INT("signatures", (int64_t)report->counts.signatures),
           TL_TREE("log_root", tl_json_hex(tl_bytes(report->tip.log_root.b, TL_HASH_BYTES))),
           TL_TREE("state_root", tl_json_hex(tl_bytes(report->tip.state_root.b, TL_HASH_BYTES))),
           TL_INT("time_ms", (int64_t)outcome->time_ms),
           TL_TREE("tolerance", tl_genesis_tolerance(outcome->members, outcome->quorum)));
    return row;
}

static const struct tl_column tiles_columns[] = {
    TL_COLUMN("verdict", "verdict", TEXT),
    TL_COLUMN("ledger", "ledger", TEXT),
    TL_COLUMN("chain_id", "chain id", TEXT),
    TL_COLUMN("successor", "successor", TEXT, .sparse = true),
    TL_COLUMN("leaves", "records", NUMBER),
    TL_COLUMN("tiles", "tiles", NUMBER),
    TL_COLUMN("files", "files", NUMBER),
    TL_COLUMN("log_root", "log root", TEXT),
    TL_COLUMN_END};
static const struct tl_shape shape = {
    "audit", "Audit", {{.columns = columns}, {.in = TL_IN_TABLE, .columns = tl_tolerance_columns}}};
/* Tiles have no blocks, so only JSON keeps the fields about them. */
static const struct tl_shape tiles_shape = {
    "audit.tiles",
    "Audit of tiles",
    {{.in = TL_IN_TABLE | TL_IN_CSV, .columns = tiles_columns},
     {.in = TL_IN_JSON, .columns = columns},
     {.in = TL_IN_TABLE, .columns = tl_tolerance_columns}}};

static enum tl_status show(const struct tl_call *call, const struct tl_audit_outcome *outcome,
                           struct tl_why *why)
{
    struct tl_json *row = tl_audit_json(outcome);
    struct tl_json *tolerance = tl_tolerance_row(outcome->members, outcome->quorum);
    struct tl_json *brief;

    if (!outcome->only_tiles)
        return tl_emit(call->sink, &shape, (struct tl_json *const[]){row, tolerance}, why);
    brief = tl_json_object();
    for (const struct tl_column *c = tiles_columns; c->key != NULL; c++)
        if (tl_json_get(row, c->key) != NULL)
            tl_json_set(brief, c->key, tl_json_keep(tl_json_get(row, c->key)));
    return tl_emit(call->sink, &tiles_shape, (struct tl_json *const[]){brief, row, tolerance}, why);
}

/* ---- a ledger that grows ---- */

static enum tl_status plan_read(struct tl_follow_plan *plan, const struct tl_call *call)
{
    const struct tl_args *args = &call->args;
    int64_t poll = 1000;
    int64_t patience = 60;
    enum tl_status status =
        tl_opt_between(args, "poll", (struct tl_bounds){10, 3600000}, 1000, &poll);

    if (status == TL_OK)
        status = tl_opt_between(args, "patience", (struct tl_bounds){0, 86400}, 60, &patience);
    *plan = (struct tl_follow_plan){.dir = args->word[0],
                                    .promises = tl_opt_value(args, "promises"),
                                    .once = tl_opt_given(args, "once"),
                                    .poll_ms = (uint32_t)poll,
                                    .patience_ms = (uint32_t)patience * 1000u};
    return status;
}

static bool is_alarm(enum tl_status status)
{
    return tl_status_exit(status) >= 20;
}

static enum tl_status follow(struct tl_call *call, struct tl_why *why)
{
    struct tl_audit_outcome outcome;
    struct tl_follow_plan plan;
    enum tl_status status = plan_read(&plan, call);

    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK)
        status = tl_workspace_connect(call->ws, why);
    if (status != TL_OK)
        return status;
    status = tl_follow_run(&plan, call->ws, &outcome, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "%s",
                           is_alarm(status) ? "alarm" : "cannot follow the node");
    return show(call, &outcome, why);
}

/* ---- files ---- */

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    struct tl_audit_plan plan = {.genesis = tl_opt_value(&call->args, "genesis")};
    struct tl_audit_outcome outcome;
    int64_t memory_mib = 1024;
    enum tl_status status;

    if (tl_opt_given(&call->args, "follow"))
        return follow(call, why);
    status =
        tl_opt_between(&call->args, "memory", (struct tl_bounds){1, 1 << 20}, 1024, &memory_mib);
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status != TL_OK)
        return status;
    plan.path = call->args.word[0];
    plan.memory = (size_t)memory_mib << 20;
    status = tl_audit_path(&outcome, &plan, why);
    tl_audit_outcome_free(&outcome);
    if (status == TL_ERR_NO_MEMORY)
        return tl_why_wrap(why, status, "the audit of '%s' ran out of memory", plan.path);
    if (status != TL_OK)
        return tl_failed(why, status,
                         status == TL_ERR_CONFLICT
                             ? "or write an export while it runs, and audit that: tally export FILE"
                             : NULL,
                         "audit of '%s' failed: %s", plan.path, why->text);
    return show(call, &outcome, why);
}

/* ---- the commands ---- */

const struct tl_cmd tl_audit_commands[] = {
    {.name = "audit",
     .usage = "PATH [--genesis FILE] | DIR --follow",
     .summary = "verify a ledger: signatures, chain, decisions and balances",
     .more = "PATH is an export, a stopped node's directory, tiles, an archive or a stick. The "
             "audit replays "
             "every entry and compares every decision, and reports the first thing that is wrong. "
             "With --genesis, the ledger must match that file. Without it, compare the printed "
             "chain id with one that you trust.\n\nWith --follow, DIR is an auditor's replica. The "
             "command fetches blocks from a node and replays them as they become final, starting "
             "where the last run ended. It exits with status 20 if the node was rolled back, 21 if "
             "it forked, 22 if its decisions differ from the rules, and 23 if a commitment in "
             "--promises was broken. The evidence is saved in DIR/alarms.",
     .example = "tally audit ledger.export --genesis genesis.tally\n"
                "tally audit replica --follow",
     .options = options,
     TL_TAKES(1, 1, "an export or a stopped node's directory"),
     .act = run},
    TL_CMD_END};
