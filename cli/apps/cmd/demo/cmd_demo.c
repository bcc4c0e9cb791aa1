/* A consortium from nothing to an audit, in one command. */
#define _GNU_SOURCE /* program_invocation_name */
#include "base/mem.h"
#include "base/path.h"
#include "base/tree.h"
#include "call/examples.h"
#include "commands.h"
#include "demo.h"
#include "workspace/inside.h"

#include <errno.h>
#include <unistd.h>

static const struct tl_opt options[] = {
    {"data", "FILE", "a CSV file to import (default: the sample portfolio)"},
    {"map", "MAP", "with --data: its mapping (default: the one for the road-traffic-fines log)"},
    {"policy", "NAME",
     "with --data: conservative, strict, or a policy file (default: the first two)"},
    {"dir", "DIR", "where to put the consortium (default: a new temporary directory)"},
    {"keep", NULL,
     "leave the nodes running and the directory in place, and save a context for each member"},
    {"tallyd", "PATH", "the node program (default: next to tally)"},
    {"examples", "DIR",
     "the folder with the sample mappings, policies and portfolio (TALLY_EXAMPLES)"},
    TL_OPT_END};

struct plan {
    char dir[TL_PATH_MAX];
    char data[TL_PATH_MAX];
    char map[TL_PATH_MAX];
    char policy[2][TL_PATH_MAX];
    char tallyd[TL_PATH_MAX];
    const char *program;
    bool keep;
    bool files_stay;
    bool spent; /* failed before there was anything to look at */
    struct tl_json *answer;
};

/* ---- one run ---- */

/* With the user's data there is no story to tell, so this prints what came of it in tables. */
static enum tl_status tables(struct tl_demo_play *play)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("member", "node", TEXT), TL_COLUMN("height", "height", NUMBER),
        TL_COLUMN("log_size", "records", NUMBER), TL_COLUMN("log_root", "log root", TEXT),
        TL_COLUMN_END};
    const struct tl_batch *batch = &play->batch;
    const struct tl_audit_counts *audited = &play->audited.report.counts;
    uint64_t record = 0;
    size_t bytes = 0;
    enum tl_status status;

    tl_demo_say(play, "\n== a consortium of four, policy %s\n", play->name);
    tl_demo_say(play, "in %s\n", play->dir);
    status = tl_demo_rules_agree(play);
    if (status == TL_OK)
        status = tl_demo_import(play, &play->batch, INT32_MAX);
    if (status != TL_OK)
        return status;
    tl_demo_say(play,
                "policy %s\nagency-a and agency-b accept every placement offer\n\n== import\n"
                "%" PRIu64 " rows: %" PRIu64 " recorded, %" PRIu64 " skipped, %" PRIu64
                " in quarantine\n%" PRIu64 " entries and %" PRIu64 " closed days in %" PRIu64
                " ms\n",
                play->policy[0], batch->rows, batch->mapped, batch->skipped, batch->rejected,
                play->sent, play->days, play->import_ms);
    if (play->faults > 0)
        tl_demo_say(play,
                    "%" PRIu64
                    " entries were denied or flagged as violations: see tally decisions --count\n",
                    play->faults);
    status = tl_demo_look(&play->report, play->ws, batch, &play->why);
    if (status == TL_OK)
        status = tl_demo_compare(play);
    if (status == TL_OK && play->out->format != TL_OUT_JSON) {
        tl_demo_say(play, "\n== what the contract did\n");
        tl_demo_print(&play->report);
        tl_demo_say(play, "\n== four nodes, one checkpoint\n");
        tl_out_rows(play->out, columns, tl_json_keep(play->checkpoints));
    }
    if (status == TL_OK)
        status = tl_demo_receipt(play, &record, &bytes);
    if (status == TL_OK)
        status = tl_demo_audit(play);
    if (status == TL_OK)
        tl_demo_say(play,
                    "\n== evidence\nrecord %" PRIu64
                    " can be proved with only a %zu-byte receipt and the genesis file\n"
                    "stopped the bureau's node and replayed its export offline:\n%" PRIu64
                    " blocks, %" PRIu64 " entries and %" PRIu64 " decisions in %" PRIu64
                    " ms\nevery signature, root, decision and posting is correct\n",
                    record, bytes, audited->blocks, audited->entries, audited->decisions,
                    play->audited.time_ms);
    return status;
}

/* Prints `before`, and then a word so that a shell reads it back as it is. */
static void say_word(const struct tl_demo_play *play, const char *before, const char *word)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                "0123456789-_/.";
    const char *quote = word[strspn(word, plain)] == '\0' ? "" : "'";

    tl_demo_say(play, "%s%s", before, quote);
    for (; *word != '\0'; word++)
        tl_demo_say(play, *word == '\'' ? "'\\''" : "%c", *word);
    tl_demo_say(play, "%s", quote);
}

/* The commands name this program as the user did, because it may not be installed. */
static void next_steps(const struct tl_demo_play *play, const struct plan *plan,
                       const char *context_prefix)
{
    const char *tally = program_invocation_name;
    const struct tl_demo_node *node = play->demo.node;

    tl_demo_say(play, "\n== Next steps\n");
    if (plan->files_stay) {
        say_word(play, "Explore the verified history in your browser:\n  ", tally);
        say_word(play, " explore ", play->dir);
        say_word(play, "/" TL_DEMO_EXPORT " \\\n      --genesis ", play->demo.genesis_path);
        tl_demo_say(play, "\n");
    }
    if (!plan->keep) {
        say_word(play, "Keep four nodes running, and act as any member:\n  ", tally);
        tl_demo_say(play, " demo --keep\n");
        return;
    }
    if (context_prefix[0] != '\0') {
        say_word(play, "The nodes keep running. Act as any member through its context:\n  ", tally);
        tl_demo_say(play, " query --stage placed --limit 10 --context %s-creditor\n",
                    context_prefix);
        say_word(play, "  ", tally);
        tl_demo_say(play, " context list\n");
    }
    say_word(play, "A script can set variables instead:\n  export TALLY_NODE=ipc://", node[0].dir);
    say_word(play, "/api.sock\n  export TALLY_GENESIS=", play->demo.genesis_path);
    say_word(play, "\n  export TALLY_KEY=", node[0].dir);
    tl_demo_say(play, "/keys/author-main.key\n");
    tl_demo_say(play, "to stop them: kill %ld %ld %ld %ld\n", (long)node[0].child.pid,
                (long)node[1].child.pid, (long)node[2].child.pid, (long)node[3].child.pid);
}

static enum tl_status rows_read(struct tl_demo_play *play, const struct plan *plan)
{
    enum tl_status status = tl_demo_path(play, "quarantine.csv", play->quarantine);

    if (status == TL_OK)
        status = tl_map_load(&play->mapping, plan->map, &play->why);
    if (status != TL_OK)
        return status;
    status = tl_batch_read(&play->batch, &play->mapping,
                           &(struct tl_batch_source){.path = plan->data,
                                                     .quarantine = play->quarantine,
                                                     .temp_dir = tl_temp_dir(),
                                                     .listener = &tl_say_listener},
                           &play->why);
    return tl_why_wrap(&play->why, status, "cannot read \"%s\"", plan->data);
}

/* Before any node has run there is nothing to look at. */
static bool left_logs(const struct tl_demo_play *play)
{
    TL_PATH(path, play->dir, "creditor/tallyd.log");

    return tl_file_exists(path);
}

static enum tl_status play_through(struct tl_demo_play *play, const struct plan *plan)
{
    struct tl_demo *demo = &play->demo;
    char prefix[TL_DEMO_PREFIX_TEXT] = "";
    enum tl_status status = tl_dir_make(play->dir, TL_FILE_SECRET, &play->why);

    if (status == TL_OK)
        status = rows_read(play, plan);
    if (status == TL_OK)
        status =
            tl_demo_create(demo, play->dir, plan->program,
                           play->batch.count > 0 ? play->batch.item[0].date - 1 : 0, &play->why);
    demo->keep = plan->keep;
    if (status == TL_OK)
        status = tl_demo_start(demo, &play->why);
    if (status == TL_OK)
        status = tl_node_connect(&play->ws, demo->node[TL_DEMO_CREDITOR].dir, &play->why);
    if (status == TL_OK)
        status = strcmp(play->name, TL_DEMO_SAMPLE) == 0 ? tl_demo_story(play) : tables(play);
    tl_workspace_free(play->ws);
    if (status == TL_OK && plan->keep)
        status = tl_demo_run(demo, TL_DEMO_BUREAU, &play->why);
    /* The nodes are of use without contexts too, such as to a user who has no home folder. */
    if (status == TL_OK && plan->keep &&
        tl_demo_contexts_save(demo, play->name, prefix, &play->why) != TL_OK)
        tl_warning("cannot save the members' contexts: %s", play->why.text);
    if (status == TL_OK)
        next_steps(play, plan, prefix);
    if (!plan->keep || status != TL_OK)
        tl_demo_end(demo);
    return status;
}

/* ---- the answer for programs ---- */

static struct tl_json *matrix_json(const struct tl_demo_matrix *m)
{
    return TL_OBJECT(TL_INT("tp", m->tp), TL_INT("fp", m->fp), TL_INT("fn", m->fn),
                     TL_INT("tn", m->tn));
}

static struct tl_json *run_json(const struct tl_demo_play *play)
{
    const struct tl_demo_report *report = &play->report;

    return TL_OBJECT(
        TL_STR("dir", play->dir), TL_INT("rows", (int64_t)play->batch.rows),
        TL_INT("recorded", (int64_t)play->batch.mapped),
        TL_INT("quarantined", (int64_t)play->batch.rejected),
        TL_INT("skipped", (int64_t)play->batch.skipped), TL_INT("entries", (int64_t)play->sent),
        TL_INT("faults", (int64_t)play->faults), TL_INT("import_ms", (int64_t)play->import_ms),
        TL_INT("cases", report->cases), TL_TREE("stages", tl_json_keep(report->stages)),
        TL_TREE("holders", tl_json_keep(report->holders)), TL_INT("penalties", report->penalties),
        TL_INT("penalties_on_day_60", report->penalties_on_day_60),
        TL_INT("placements_offered", report->offered),
        TL_INT("placements_recalled", report->recalled),
        TL_INT("placements_standing", report->standing), TL_INT("furnishable", report->eligible),
        TL_INT("furnished", report->furnished), TL_INT("charged_off", report->charged_off),
        TL_INT("reactivated", report->walk.cases[TL_STAGE_REACTIVATED]),
        TL_INT("steps_walked", tl_demo_steps_walked(report)),
        TL_INT("violations", report->violations), TL_INT("denials", report->denials),
        TL_INT("blocked_steps", report->blocked), TL_INT("paid_minor", report->paid_minor),
        TL_INT("owed_minor", report->owed_minor), TL_TREE("nodes", tl_json_keep(play->checkpoints)),
        TL_TREE("audit", tl_audit_json(&play->audited)));
}

static void run_free(struct tl_demo_play *play)
{
    tl_batch_free(&play->batch);
    tl_map_free(&play->mapping);
    tl_json_free(play->checkpoints);
    tl_demo_report_free(&play->report);
    tl_genesis_file_free(&play->demo.genesis); /* a demo that is kept was not ended */
}

/* ---- what to run ---- */

static bool examples_path(char *out, const struct tl_args *args, const char *name)
{
    return tl_examples_path(out, tl_opt_value(args, "examples"), name);
}

static bool path_take(char out[TL_PATH_MAX], const char *given)
{
    if (tl_fits(out, TL_PATH_MAX, "%s", given))
        return true;
    (void)tl_fail(TL_ERR_LIMIT, NULL, "path \"%s\" is too long", TL_BRIEF(80, given));
    return false;
}

static enum tl_status dir_make(struct plan *plan, const struct tl_args *args)
{
    const char *given = tl_opt_value(args, "dir");

    if (given != NULL)
        return path_take(plan->dir, given) ? TL_OK : TL_ERR_LIMIT;
    (void)TL_FITS(plan->dir, "%s/tally-demo-XXXXXX", tl_temp_dir());
    if (mkdtemp(plan->dir) != NULL)
        return TL_OK;
    (void)tl_fail(TL_ERR_IO, "give --dir DIR", "cannot make a temporary directory: %s",
                  strerror(errno));
    return TL_ERR_IO;
}

static enum tl_status one(const struct tl_call *call, struct plan *plan, const char *name,
                          const char *policy, const char *second_policy)
{
    struct tl_demo_play *play = tl_mem_new(1, sizeof *play);
    enum tl_status status;

    play->out = &call->out;
    play->name = name;
    play->policy[0] = policy;
    play->policy[1] = second_policy;
    status = tl_path_join(play->dir, sizeof play->dir, plan->dir, name) ? TL_OK : TL_ERR_LIMIT;
    if (status == TL_OK)
        status = play_through(play, plan);
    if (status != TL_OK) {
        bool logs = left_logs(play);

        (void)tl_fail(status, logs ? "see tallyd.log in each member's directory" : NULL,
                      "demo in '%s' failed: %s", play->dir, play->why.text);
        plan->spent = !logs;
    } else if (call->out.format == TL_OUT_JSON) {
        struct tl_json *said = run_json(play);

        if (tl_json_count(plan->answer) == 0 && !tl_json_is_object(plan->answer)) {
            tl_json_free(plan->answer);
            plan->answer = said;
        } else {
            tl_json_free(said);
        }
        if (play->report.has_matrix)
            tl_json_set(plan->answer, name, matrix_json(&play->report.matrix));
    }
    run_free(play);
    tl_mem_free(play);
    return status;
}

static enum tl_status fines(const struct tl_call *call, struct plan *plan)
{
    const char *policy = tl_opt_value(&call->args, "policy");
    const char *map = tl_opt_value(&call->args, "map");
    static const char *const names[2] = {"conservative", "strict"};
    enum tl_status status = TL_OK;

    if (!path_take(plan->data, tl_opt_value(&call->args, "data")))
        return TL_ERR_LIMIT;
    if (map != NULL ? !path_take(plan->map, map)
                    : !examples_path(plan->map, &call->args, "maps/road-traffic-fines.yaml"))
        return TL_ERR_LIMIT;
    for (size_t i = 0; i < 2 && status == TL_OK; i++) {
        if (policy != NULL && strcmp(policy, names[i]) != 0)
            continue;
        TL_TEXT(file, "policies/fines-%s.yaml", names[i]);
        if (!examples_path(plan->policy[i], &call->args, file))
            return TL_ERR_LIMIT;
        status = one(call, plan, names[i], plan->policy[i], NULL);
    }
    if (policy != NULL && strcmp(policy, names[0]) != 0 && strcmp(policy, names[1]) != 0)
        status = one(call, plan, "given", policy, NULL);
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
    if (!examples_path(plan->data, &call->args, "portfolio.csv.gz") ||
        !examples_path(plan->map, &call->args, "maps/portfolio.yaml") ||
        !examples_path(plan->policy[0], &call->args, "portfolio/policies/us-consumer.yaml") ||
        !examples_path(plan->policy[1], &call->args, "portfolio/policies/us-commercial.yaml"))
        return TL_ERR_LIMIT;
    return one(call, plan, TL_DEMO_SAMPLE, plan->policy[0], plan->policy[1]);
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
    enum tl_status status = options_check(&call->args, why);

    if (status != TL_OK)
        return status;
    plan = tl_mem_new(1, sizeof *plan);
    plan->answer = tl_json_array();
    plan->keep = tl_opt_given(&call->args, "keep");
    plan->files_stay = tl_opt_given(&call->args, "dir") || plan->keep;
    plan->program = tl_node_program(tl_opt_value(&call->args, "tallyd"), plan->tallyd);
    status = program_check(plan->program);
    if (status == TL_OK)
        status = dir_make(plan, &call->args);
    if (status == TL_OK)
        status = tl_opt_given(&call->args, "data") ? fines(call, plan) : portfolio(call, plan);
    if (status == TL_OK && call->out.format == TL_OUT_JSON)
        tl_json_print(plan->answer, stdout);
    /* A directory of our own making goes, unless something is to be looked at. */
    if ((status == TL_OK ? !plan->keep : plan->spent) && tl_opt_value(&call->args, "dir") == NULL)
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
         "Starts the nodes of a creditor, two agencies and a credit bureau, and imports the sample "
         "portfolio. It follows one debt to an agency and the bureau, kills a node and lets it "
         "catch up, verifies a receipt, and audits an export offline. A copy with one changed byte "
         "must fail that audit. With --data it imports your file, prints what the contract did, "
         "and audits the export.\n\nThe directory stays if you give --dir or --keep. The contexts "
         "of --keep are named demo-creditor and so on. They replace only those of an earlier "
         "demo, and the context that you have chosen stays in use.",
     .example = "tally demo --keep",
     .options = options,
     .act = run},
    TL_CMD_END};
