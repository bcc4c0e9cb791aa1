/* A consortium from nothing to an audit, in one command. */
#include "audit/audit_run.h"
#include "base/mem.h"
#include "base/tree.h"
#include "call/examples.h"
#include "client/outcome.h"
#include "client/requests.h"
#include "commands.h"
#include "demo.h"
#include "import/import.h"
#include "policy/policy_send.h"
#include "show/entry_text.h"
#include "workspace/inside.h"

#include "tl/receipt.h"

#include <errno.h>
#include <unistd.h>

static const struct tl_opt options[] = {
    {"data", "FILE", "a CSV file to import (default: the sample portfolio)"},
    {"map", "MAP", "with --data: its mapping (default: the one for the road-traffic-fines log)"},
    {"policy", "NAME",
     "with --data: conservative, strict, or a policy file (default: the first two)"},
    {"dir", "DIR", "where to put the consortium (default: a new temporary directory)"},
    {"keep", NULL, "leave the nodes running and the directory in place"},
    {"tallyd", "PATH", "the node program (default: next to tally)"},
    {"examples", "DIR",
     "the folder with the sample mappings, policies and portfolio (TALLY_EXAMPLES)"},
    TL_OPT_END};

/* One run of the demo: a consortium under certain policies. */
struct run {
    const struct tl_call *call;
    const char *title;
    const char *policy[4]; /* files, NULL-ended */
    const char *data;
    const char *map;
    char dir[TL_PATH_MAX];
    struct tl_demo demo;
    struct tl_map mapping;
    struct tl_batch batch;
    struct tl_import_result imported;
    struct tl_demo_report report;
    struct tl_audit_outcome audited;
    struct tl_json *checkpoints;
    struct tl_why why;
};

static bool aloud(const struct run *run)
{
    return run->call->out.format != TL_OUT_JSON;
}

static void heading(const struct run *run, const char *text)
{
    if (aloud(run))
        (void)printf("\n== %s\n", text);
    (void)fflush(stdout);
}

/* ---- steps ---- */

static enum tl_status set_up(struct run *run, const char *tallyd)
{
    struct tl_demo *demo = &run->demo;
    int32_t first = run->batch.count > 0 ? run->batch.item[0].date - 1 : 0;
    enum tl_status status = tl_demo_create(demo, run->dir, tallyd, first, &run->why);

    demo->keep = tl_opt_given(&run->call->args, "keep");
    if (status == TL_OK)
        status = tl_demo_start(demo, &run->why);
    if (status != TL_OK || !aloud(run))
        return status;
    (void)printf("in %s\n", demo->dir);
    for (uint32_t i = 0; i < TL_DEMO_MEMBERS; i++)
        (void)printf("  %-10s tallyd, process %ld, 127.0.0.1:%u\n", demo->node[i].member,
                     (long)demo->node[i].child.pid, demo->node[i].port);
    return TL_OK;
}

/* The agencies say once that they take what is offered to them. */
static enum tl_status stand_by(struct run *run, uint32_t node)
{
    struct tl_workspace *ws;
    struct tl_entry_text *text = tl_mem_new(1, sizeof *text);
    uint8_t memory[512];
    struct tl_buf bytes = tl_buf(memory, sizeof memory);
    struct tl_submitted_counts done;
    enum tl_status status = tl_node_connect(&ws, run->demo.node[node].dir, &run->why);

    if (status == TL_OK) {
        status = tl_entry_text_init(text, "PLACEMENT_STANDING", &run->why);
        text->entry.value_date = run->demo.genesis.genesis.first_date + 1;
        text->body.standing.accepts = true;
        text->body.standing.from_on = text->entry.value_date;
        if (status == TL_OK)
            status = tl_entry_text_write(text, &bytes, &run->why);
        if (status == TL_OK)
            status = tl_submit_one(ws->client, tl_buf_bytes(&bytes), NULL, &done, &run->why);
        if (status == TL_OK)
            status = tl_outcome_denied(ws->client, &done, &run->why);
    }
    tl_workspace_free(ws);
    tl_mem_free(text);
    return status;
}

static enum tl_status agree_on_rules(struct run *run, struct tl_client *client)
{
    struct tl_submitted_counts done;
    enum tl_status status = TL_OK;

    for (size_t i = 0; run->policy[i] != NULL && status == TL_OK; i++) {
        status = tl_policy_publish(client, run->policy[i], &done, &run->why);
        if (status == TL_OK && aloud(run))
            (void)printf("policy %s is record %" PRIu64 "\n", run->policy[i], done.first_leaf);
    }
    if (status == TL_OK)
        status = stand_by(run, 1);
    if (status == TL_OK)
        status = stand_by(run, 2);
    if (status == TL_OK && aloud(run))
        (void)printf("agency-a and agency-b accept every placement offer\n");
    return status;
}

static enum tl_status import(struct run *run, struct tl_client *client)
{
    struct tl_import_plan plan = {.client = client,
                                  .last_close = INT32_MAX,
                                  .batch = 1024,
                                  .close_days = run->mapping.close_days,
                                  .has_until = run->mapping.has_until,
                                  .until = run->mapping.until};
    enum tl_status status = tl_import_run(&run->imported, &run->batch, &plan, &run->why);
    uint64_t all = run->imported.sent + run->imported.days;
    uint64_t time_ms = run->imported.time_ms > 0 ? run->imported.time_ms : 1u;

    if (status != TL_OK || !aloud(run))
        return status;
    (void)printf("%" PRIu64 " rows: %" PRIu64 " recorded, %" PRIu64 " skipped, %" PRIu64
                 " in quarantine\n%" PRIu64 " entries and %" PRIu64 " closed days in %" PRIu64
                 " ms (%" PRIu64 " a second)\n",
                 run->batch.rows, run->batch.mapped, run->batch.skipped, run->batch.rejected,
                 run->imported.sent, run->imported.days, time_ms, all * 1000u / time_ms);
    if (run->imported.faults.count > 0)
        (void)printf(
            "%zu entries were denied or flagged as violations: see tally decisions --count\n",
            run->imported.faults.count);
    return TL_OK;
}

static enum tl_status compare_nodes(struct run *run)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("member", "node", TEXT), TL_COLUMN("height", "height", NUMBER),
        TL_COLUMN("log_size", "records", NUMBER), TL_COLUMN("log_root", "log root", TEXT),
        TL_COLUMN_END};
    enum tl_status status = tl_demo_agree(&run->demo, &run->checkpoints, &run->why);

    if (status == TL_OK && aloud(run))
        tl_out_rows(&run->call->out, columns, tl_json_keep(run->checkpoints));
    return status;
}

static enum tl_status receipt(struct run *run, struct tl_client *client)
{
    struct tl_leaf_query query = {(uint64_t)run->report.receipt_leaf};
    struct tl_blob blob;
    struct tl_receipt_facts facts;
    const char *rule = "";
    char path[TL_PATH_MAX];
    enum tl_status status;

    if (run->report.receipt_leaf < 0)
        query.index = 0;
    status = tl_ask_receipt(client, &query, &blob, &run->why);
    if (status != TL_OK)
        return status;
    status = tl_receipt_verify(&facts, blob.bytes, &run->demo.genesis.genesis,
                               &run->demo.genesis.chain_id, &rule);
    if (status != TL_OK)
        return tl_why_set(&run->why, status, "the receipt is not valid: %s", rule);
    if (!tl_path_join(path, sizeof path, run->dir, "decision.receipt"))
        return tl_why_set(&run->why, TL_ERR_LIMIT, "path \"%s\" is too long", run->dir);
    status = tl_file_write(path, blob.bytes, TL_FILE_SECRET, &run->why);
    if (status == TL_OK && aloud(run))
        (void)printf("record %" PRIu64
                     " can be proved with only a %zu-byte receipt and the genesis file\n",
                     facts.index, blob.bytes.len);
    return status;
}

static enum tl_status audit(struct run *run)
{
    int code = tl_demo_stop(&run->demo, 3);
    const struct tl_audit_plan plan = {.path = run->demo.node[3].dir,
                                       .genesis = run->demo.genesis_path,
                                       .memory = (size_t)2 << 30};
    enum tl_status status;

    if (code != 0)
        return tl_why_set(&run->why, TL_ERR_IO,
                          "the bureau's node did not shut down cleanly (exit status %d)", code);
    status = tl_audit_path(&run->audited, &plan, &run->why);
    tl_audit_outcome_free(&run->audited);
    if (status != TL_OK || !aloud(run))
        return status;
    (void)printf("stopped the bureau's node and replayed its ledger offline:\n%" PRIu64
                 " blocks, %" PRIu64 " entries and %" PRIu64 " decisions in %" PRIu64
                 " ms\nevery signature, root, decision and posting is correct\n",
                 run->audited.report.counts.blocks, run->audited.report.counts.entries,
                 run->audited.report.counts.decisions, run->audited.time_ms);
    return TL_OK;
}

static void look_around(const struct run *run)
{
    const struct tl_demo *demo = &run->demo;

    if (!aloud(run))
        return;
    if (demo->keep)
        (void)printf("\nthe nodes keep running; to look around:\n"
                     "  export TALLY_NODE=ipc://%s/api.sock\n"
                     "  export TALLY_GENESIS=%s\n"
                     "  export TALLY_KEY=%s/keys/author-main.key\n"
                     "  tally status\n  tally query --stage placed --limit 10\n"
                     "  tally case why %s\nto stop them: kill %ld %ld %ld %ld\n",
                     demo->node[0].dir, demo->genesis_path, demo->node[0].dir, run->report.sample,
                     (long)demo->node[0].child.pid, (long)demo->node[1].child.pid,
                     (long)demo->node[2].child.pid, (long)demo->node[3].child.pid);
    else
        (void)printf("\nto look around, run it again with --keep\n");
}

static enum tl_status steps(struct run *run, struct tl_workspace *ws)
{
    enum tl_status status;

    heading(run, "policies");
    status = agree_on_rules(run, ws->client);
    if (status == TL_OK) {
        heading(run, "import");
        status = import(run, ws->client);
    }
    if (status == TL_OK) {
        heading(run, "what the contract did");
        status = tl_demo_look(&run->report, ws, &run->batch, &run->why);
    }
    if (status == TL_OK && aloud(run))
        tl_demo_print(&run->report);
    if (status == TL_OK) {
        heading(run, "four nodes, one checkpoint");
        status = compare_nodes(run);
    }
    if (status == TL_OK) {
        heading(run, "evidence");
        status = receipt(run, ws->client);
    }
    return status == TL_OK ? audit(run) : status;
}

static enum tl_status rows_read(struct run *run, const char *quarantine)
{
    struct tl_why why = {0};
    enum tl_status status = tl_batch_read(&run->batch, &run->mapping,
                                          &(struct tl_batch_source){.path = run->data,
                                                                    .quarantine = quarantine,
                                                                    .temp_dir = tl_temp_dir(),
                                                                    .listener = &tl_say_listener},
                                          &why);

    return status == TL_OK
               ? TL_OK
               : tl_why_set(&run->why, status, "cannot read \"%s\": %s", run->data, why.text);
}

/* Before any node has run there is nothing to look at. */
static bool left_logs(const struct run *run)
{
    char path[TL_PATH_MAX];

    return tl_path_join(path, sizeof path, run->dir, "creditor/tallyd.log") && tl_file_exists(path);
}

static enum tl_status run_in(struct run *run, const char *tallyd)
{
    char quarantine[TL_PATH_MAX];
    struct tl_workspace *ws;
    enum tl_status status;

    if (!tl_path_join(quarantine, sizeof quarantine, run->dir, "quarantine.csv"))
        return tl_why_set(&run->why, TL_ERR_LIMIT, "path \"%s\" is too long", run->dir);
    heading(run, run->title);
    status = tl_dir_make(run->dir, TL_FILE_SECRET, &run->why);
    if (status == TL_OK)
        status = tl_map_load(&run->mapping, run->map, &run->why);
    if (status == TL_OK)
        status = rows_read(run, quarantine);
    if (status == TL_OK)
        status = set_up(run, tallyd);
    if (status == TL_OK)
        status = tl_node_connect(&ws, run->demo.node[0].dir, &run->why);
    if (status == TL_OK) {
        status = steps(run, ws);
        tl_workspace_free(ws);
    }
    if (status == TL_OK && run->demo.keep)
        status = tl_demo_run(&run->demo, 3, &run->why);
    if (status == TL_OK)
        look_around(run);
    run->batch.quarantine_path = NULL;
    if (!run->demo.keep || status != TL_OK)
        tl_demo_end(&run->demo);
    return status;
}

/* ---- the answer for programs ---- */

static struct tl_json *matrix_json(const struct tl_demo_matrix *m)
{
    return TL_OBJECT(TL_INT("tp", m->tp), TL_INT("fp", m->fp), TL_INT("fn", m->fn),
                     TL_INT("tn", m->tn));
}

static struct tl_json *run_json(const struct run *run)
{
    const struct tl_demo_report *report = &run->report;

    return TL_OBJECT(
        TL_STR("dir", run->dir), TL_INT("rows", (int64_t)run->batch.rows),
        TL_INT("recorded", (int64_t)run->batch.mapped),
        TL_INT("quarantined", (int64_t)run->batch.rejected),
        TL_INT("skipped", (int64_t)run->batch.skipped),
        TL_INT("entries", (int64_t)run->imported.sent),
        TL_INT("faults", (int64_t)run->imported.faults.count),
        TL_INT("import_ms", (int64_t)run->imported.time_ms), TL_INT("cases", report->cases),
        TL_TREE("stages", tl_json_keep(report->stages)),
        TL_TREE("holders", tl_json_keep(report->holders)), TL_INT("penalties", report->penalties),
        TL_INT("penalties_on_day_60", report->penalties_on_day_60),
        TL_INT("placements_offered", report->offered),
        TL_INT("placements_recalled", report->recalled),
        TL_INT("placements_standing", report->standing), TL_INT("furnishable", report->eligible),
        TL_INT("furnished", report->furnished), TL_INT("charged_off", report->charged_off),
        TL_INT("reactivated", report->walk.cases[TL_STAGE_REACTIVATED]),
        TL_INT("steps_walked", tl_demo_steps_walked(report)),
        TL_INT("violations", report->violations), TL_INT("denials", report->denials),
        TL_INT("paid_minor", report->paid_minor), TL_INT("owed_minor", report->owed_minor),
        TL_TREE("nodes", tl_json_keep(run->checkpoints)),
        TL_TREE("audit", tl_audit_json(&run->audited)));
}

static void run_free(struct run *run)
{
    tl_batch_free(&run->batch);
    tl_map_free(&run->mapping);
    tl_faults_free(&run->imported.faults);
    tl_json_free(run->checkpoints);
    tl_demo_report_free(&run->report);
    tl_genesis_file_free(&run->demo.genesis); /* a demo that is kept was not ended */
}

/* ---- what to run ---- */

static bool examples_path(char *out, const struct tl_args *args, const char *name)
{
    return tl_examples_path(out, tl_opt_value(args, "examples"), name);
}

struct plan {
    char dir[TL_PATH_MAX];
    char data[TL_PATH_MAX];
    char map[TL_PATH_MAX];
    char policy[2][TL_PATH_MAX];
    char tallyd[TL_PATH_MAX];
    const char *program;
    bool spent; /* failed before there was anything to look at */
    struct tl_json *answer;
};

static enum tl_status dir_make(struct plan *plan, const struct tl_args *args)
{
    const char *given = tl_opt_value(args, "dir");

    if (given != NULL) {
        TL_COPY(plan->dir, given);
        return TL_OK;
    }
    TL_FORMAT(plan->dir, "%s/tally-demo-XXXXXX", tl_temp_dir());
    if (mkdtemp(plan->dir) != NULL)
        return TL_OK;
    (void)tl_fail(TL_ERR_IO, "give --dir DIR", "cannot make a temporary directory: %s",
                  strerror(errno));
    return TL_ERR_IO;
}

static enum tl_status one(const struct tl_call *call, struct plan *plan, const char *name,
                          const char *const policies[4])
{
    struct run *run = tl_mem_new(1, sizeof *run);
    char title[128];
    enum tl_status status;

    TL_FORMAT(title, "a consortium of four, policy %s", name);
    run->call = call;
    run->title = title;
    run->data = plan->data;
    run->map = plan->map;
    for (size_t i = 0; i < 3 && policies[i] != NULL; i++)
        run->policy[i] = policies[i];
    status = tl_path_join(run->dir, sizeof run->dir, plan->dir, name) ? TL_OK : TL_ERR_LIMIT;
    if (status == TL_OK)
        status = run_in(run, plan->program);
    if (status != TL_OK) {
        bool logs = left_logs(run);

        (void)tl_fail(status, logs ? "see tallyd.log in each member's directory" : NULL,
                      "demo in '%s' failed: %s", run->dir, run->why.text);
        plan->spent = !logs;
    } else if (call->out.format == TL_OUT_JSON) {
        struct tl_json *said = run_json(run);

        if (tl_json_count(plan->answer) == 0 && !tl_json_is_object(plan->answer)) {
            tl_json_free(plan->answer);
            plan->answer = said;
        } else {
            tl_json_free(said);
        }
        if (run->report.has_matrix)
            tl_json_set(plan->answer, name, matrix_json(&run->report.matrix));
    }
    run_free(run);
    tl_mem_free(run);
    return status;
}

static enum tl_status fines(const struct tl_call *call, struct plan *plan)
{
    const char *policy = tl_opt_value(&call->args, "policy");
    const char *map = tl_opt_value(&call->args, "map");
    static const char *const names[2] = {"conservative", "strict"};
    enum tl_status status = TL_OK;

    TL_COPY(plan->data, tl_opt_value(&call->args, "data"));
    if (map != NULL)
        TL_COPY(plan->map, map);
    else if (!examples_path(plan->map, &call->args, "maps/road-traffic-fines.yaml"))
        return TL_ERR_LIMIT;
    for (size_t i = 0; i < 2 && status == TL_OK; i++) {
        char file[64];
        const char *policies[4] = {plan->policy[i], NULL, NULL, NULL};

        if (policy != NULL && strcmp(policy, names[i]) != 0)
            continue;
        TL_FORMAT(file, "policies/fines-%s.yaml", names[i]);
        if (!examples_path(plan->policy[i], &call->args, file))
            return TL_ERR_LIMIT;
        status = one(call, plan, names[i], policies);
    }
    if (policy != NULL && strcmp(policy, names[0]) != 0 && strcmp(policy, names[1]) != 0) {
        const char *policies[4] = {policy, NULL, NULL, NULL};

        status = one(call, plan, "given", policies);
    }
    if (status == TL_OK && call->out.format != TL_OUT_JSON && policy == NULL && map == NULL)
        (void)printf(
            "\nconservative never places a case that was appealed, dismissed, or paid up to the\n"
            "fine itself.  strict places every case that was not paid in full by the penalty\n"
            "date, unless an appeal is open.  Most of its extra placements are partly paid\n"
            "cases that the town did not pursue.  Both assess the tariff's penalty, so a case\n"
            "stays open if the town charged less (once in the sample, by 1.50 EUR).\n"
            "Each violation is postage charged after the fine was dismissed.  Each denied act\n"
            "is a second dismissal of the same fine.\n");
    return status;
}

static enum tl_status portfolio(const struct tl_call *call, struct plan *plan)
{
    const char *policies[4] = {plan->policy[0], plan->policy[1], NULL, NULL};

    if (!examples_path(plan->data, &call->args, "portfolio.csv.gz") ||
        !examples_path(plan->map, &call->args, "maps/portfolio.yaml") ||
        !examples_path(plan->policy[0], &call->args, "portfolio/policies/us-consumer.yaml") ||
        !examples_path(plan->policy[1], &call->args, "portfolio/policies/us-commercial.yaml"))
        return TL_ERR_LIMIT;
    return one(call, plan, "portfolio", policies);
}

/* A name without a slash is searched for when it is run. */
static enum tl_status program_check(const char *program)
{
    if (strchr(program, '/') == NULL || access(program, X_OK) == 0)
        return TL_OK;
    (void)tl_fail(TL_ERR_NOT_FOUND, "give --tallyd PATH", "cannot run node program '%s': %s",
                  program, strerror(errno));
    return TL_ERR_NOT_FOUND;
}

static enum tl_status options_check(const struct tl_args *args, struct tl_why *why)
{
    if (!tl_opt_given(args, "data") && (tl_opt_given(args, "map") || tl_opt_given(args, "policy")))
        return tl_why_set(why, TL_ERR_USAGE, "--map and --policy have no effect without --data");
    /* Read on every path, because TALLY_EXAMPLES may stand in for it. */
    (void)tl_opt_given(args, "examples");
    return TL_OK;
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    struct plan *plan;
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = options_check(&call->args, why);
    if (status != TL_OK)
        return status;
    plan = tl_mem_new(1, sizeof *plan);
    plan->answer = tl_json_array();
    plan->program = tl_node_program(tl_opt_value(&call->args, "tallyd"), plan->tallyd);
    status = program_check(plan->program);
    if (status == TL_OK)
        status = dir_make(plan, &call->args);
    if (status == TL_OK)
        status = tl_opt_given(&call->args, "data") ? fines(call, plan) : portfolio(call, plan);
    if (status == TL_OK && call->out.format == TL_OUT_JSON)
        tl_json_print(plan->answer, stdout);
    /* A directory of our own making goes, unless something is to be looked at. */
    if ((status == TL_OK ? !tl_opt_given(&call->args, "keep") : plan->spent) &&
        tl_opt_value(&call->args, "dir") == NULL)
        tl_tree_remove(plan->dir);
    tl_json_free(plan->answer);
    tl_mem_free(plan);
    return status;
}

/* ---- the commands ---- */

const struct tl_cmd tl_demo_commands[] = {
    {.name = "demo",
     .usage = "[--data FILE [--map MAP] [--policy NAME]] [--keep]",
     .summary = "run a four-member consortium on this machine",
     .more =
         "Creates a creditor, two agencies and a credit bureau, and runs their four nodes. Then "
         "it publishes policies, imports accounts, closes the business days, and prints what "
         "the contract did. Finally it verifies a receipt, audits one node's ledger offline, "
         "and stops the nodes. Without --data it imports the sample portfolio.",
     .example = "tally demo --keep",
     .options = options,
     .act = run},
    TL_CMD_END};
