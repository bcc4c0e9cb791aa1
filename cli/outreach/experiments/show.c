/* Experiments as results, and as sentences of the daily summary. */
#include "private.h"

#include "base/draft.h"
#include "base/mem.h"
#include "base/today.h"
#include "result/emit.h"

#define NEWS_DAYS 7
#define LINE_TEXT 1000u

static const struct tl_column columns[] = {
    TL_COLUMN("experiment", "experiment", NUMBER),
    TL_COLUMN("what", "trial", TEXT),
    TL_COLUMN("varies", "varies", WORD, .in = TL_IN_DATA),
    TL_COLUMN("state", "state", WORD),
    TL_COLUMN("started_on", "started", DATE),
    TL_COLUMN("ends_on", "ends", DATE),
    TL_COLUMN("verdict_on", "verdict on", DATE),
    TL_COLUMN("verdict", "verdict", WORD, .in = TL_IN_DATA),
    TL_COLUMN("outcome", "outcome", TEXT),
    TL_COLUMN("gain_bp", "gain", RATE, .in = TL_IN_DATA),
    TL_COLUMN("low_bp", "at least", RATE, .in = TL_IN_DATA),
    TL_COLUMN("high_bp", "at most", RATE, .in = TL_IN_DATA),
    TL_COLUMN("share", "share in percent", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("usual_customers", "customers as usual", NUMBER),
    TL_COLUMN("trial_customers", "customers in the trial", NUMBER),
    TL_COLUMN("usual_paid_bp", "paid as usual", RATE, .in = TL_IN_DATA),
    TL_COLUMN("trial_paid_bp", "paid in the trial", RATE, .in = TL_IN_DATA),
    TL_COLUMN("usual_reminded", "reminded as usual", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("trial_reminded", "reminded in the trial", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("usual_called", "called as usual", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("trial_called", "called in the trial", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("usual_demands", "demands as usual", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("trial_demands", "demands in the trial", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("usual_complaints", "complaints as usual", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("trial_complaints", "complaints in the trial", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("usual_opt_outs", "opt-outs as usual", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("trial_opt_outs", "opt-outs in the trial", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("leaf", "plan's record", LEAF),
    TL_COLUMN("block", "its block's hash", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("text", "the trial's template", TEXT, .in = TL_IN_JSON),
    TL_COLUMN_END};
const struct tl_shape tl_experiment_shape = {"experiment", "Experiment", {{.columns = columns}}};

static const char *state_of(const struct tl_experiment_row *row)
{
    static const char *const words[] = {"starting", "running", "stopped", "decided", "adopted"};

    if (row->state == TL_EXPERIMENT_RUNNING && tl_today() > tl_experiment_ends_on(row))
        return "waits_for_payments";
    return row->change[0] != '\0' ? "waits_for_the_routine" : words[row->state];
}

static void figure_set(struct tl_json *to, size_t arm, const char *name, int64_t value)
{
    char key[40];

    TL_SET_TEXT(key, "%s_%s", arm == TL_ARM_TRIAL ? "trial" : "usual", name);
    tl_json_set_int(to, key, value);
}

static void verdict_set(struct tl_json *to, const struct tl_experiment_row *row)
{
    static const char *const words[] = {"cannot_tell", "switch", "keep"};
    const struct tl_gain gain = {row->gain_bp, row->low_bp, row->high_bp};

    TL_SET(to, TL_STR("verdict", words[tl_gain_verdict(&gain)]), TL_INT("gain_bp", gain.gain_bp),
           TL_INT("low_bp", gain.low_bp), TL_INT("high_bp", gain.high_bp));
    for (size_t arm = 0; arm < TL_ARMS; arm++)
        figure_set(to, arm, "paid_bp", row->arm[arm].paid_bp);
}

static struct tl_json *tree_of(const struct tl_experiment_row *row)
{
    char what[TL_EXPERIMENT_WHAT_TEXT];
    struct tl_json *to =
        TL_OBJECT(TL_INT("experiment", row->id), TL_STR("what", tl_experiment_what(what, row)),
                  TL_STR("varies", tl_experiment_varies(row)), TL_STR("state", state_of(row)),
                  TL_STR("started_on", TL_DATE((int32_t)row->started_on)));

    tl_experiment_days_set(to, row);
    tl_json_set_int(to, "share", row->share);
    tl_json_set_filled(to, "outcome", row->outcome);
    if (row->state >= TL_EXPERIMENT_DECIDED)
        verdict_set(to, row);
    for (size_t arm = 0; arm < TL_ARMS; arm++) {
        figure_set(to, arm, "customers", row->arm[arm].customers);
        figure_set(to, arm, "reminded", row->arm[arm].reminded);
        figure_set(to, arm, "called", row->arm[arm].called);
        figure_set(to, arm, "demands", row->arm[arm].demands);
        figure_set(to, arm, "complaints", row->arm[arm].complaints);
        figure_set(to, arm, "opt_outs", row->arm[arm].opt_outs);
    }
    if (row->state != TL_EXPERIMENT_STARTING) {
        tl_json_set_int(to, "leaf", row->leaf);
        tl_json_set_str(to, "block", row->block);
    }
    tl_json_set_filled(to, "text", row->text);
    return to;
}

enum tl_status tl_experiment_emit(const struct tl_experiment_row *row, struct tl_sink *sink,
                                  struct tl_why *why)
{
    struct tl_json *tree = tree_of(row);

    return tl_emit(sink, &tl_experiment_shape, &tree, why);
}

/* ---- the list ---- */

static const struct tl_column idea_columns[] = {
    TL_COLUMN("what", "trial", TEXT), TL_COLUMN("varies", "varies", WORD),
    TL_COLUMN("value", "value", TEXT), TL_COLUMN("sentence", "sentence", TEXT), TL_COLUMN_END};
static const struct tl_column prose_columns[] = {TL_COLUMN("text", "text", PROSE), TL_COLUMN_END};
const struct tl_shape tl_experiments_shape = {
    "experiments",
    "Experiments",
    {{.key = "experiments", .list = true, .columns = columns, .in = TL_IN_DATA},
     {.columns = prose_columns, .in = TL_IN_TABLE},
     {.key = "suggestion", .title = "To try next", .columns = idea_columns}}};

static void harm_write(char *out, size_t cap, const struct tl_experiment_row *row,
                       const char *between)
{
    const struct tl_arm_figures *trial = &row->arm[TL_ARM_TRIAL];
    const struct tl_arm_figures *usual = &row->arm[TL_ARM_USUAL];

    tl_shorten(out, cap,
               "In the trial, %" PRId64 " of %" PRId64 " customers complained and %" PRId64
               " opted out;%sas usual, %" PRId64 " of %" PRId64 " and %" PRId64 ".",
               trial->complaints, trial->customers, trial->opt_outs, between, usual->complaints,
               usual->customers, usual->opt_outs);
}

static void prose_add(struct tl_draft *prose, const struct tl_experiment_row *row,
                      const struct tl_json *tree)
{
    char harm[TL_EXPERIMENT_VALUE_TEXT];
    char line[2u * LINE_TEXT];
    char state[32];

    TL_SET_TEXT(state, "%s", state_of(row));
    for (char *at = strchr(state, '_'); at != NULL; at = strchr(at, '_'))
        *at = ' ';
    harm_write(harm, sizeof harm, row, "\n   ");
    TL_SET_TEXT(line, "%s%" PRId64 ". %s\n   %s; %s to %s\n   %s%s.\n   %s\n",
                prose->len > 0 ? "\n" : "", row->id, tl_json_get_str(tree, "what"), state,
                tl_json_get_str(tree, "started_on"), tl_json_get_str(tree, "ends_on"),
                row->outcome[0] != '\0' ? row->outcome : "The verdict comes on ",
                row->outcome[0] != '\0' ? "" : tl_json_get_str(tree, "verdict_on"), harm);
    tl_draft_add(prose, line);
}

enum tl_status tl_experiments_list(struct tl_workspace *ws, struct tl_sink *sink,
                                   struct tl_why *why)
{
    struct tl_json *take[3] = {NULL};
    struct tl_draft prose = {0};
    struct tl_experiment_row *row;
    enum tl_status status = tl_experiments_open(ws, why);

    if (status == TL_OK)
        status = tl_idea_next(ws, &take[2], why);
    if (status != TL_OK)
        return status;
    take[0] = tl_json_array();
    take[1] = tl_json_object();
    for (int64_t id = INT32_MAX; (row = tl_experiment_before(&ws->records, id)) != NULL;) {
        struct tl_json *tree = tree_of(row);

        prose_add(&prose, row, tree);
        tl_json_add(take[0], tree);
        id = row->id;
        tl_mem_free(row);
    }
    tl_json_set_str(take[1], "text", prose.len > 0 ? prose.text : "No experiment has run yet.");
    tl_mem_free(prose.text);
    status = tl_db_status(ws->records.db, why);
    if (status == TL_OK)
        return tl_emit(sink, &tl_experiments_shape, take, why);
    for (size_t i = 0; i < TL_COUNT(take); i++)
        tl_json_free(take[i]);
    return status;
}

/* ---- the arms ---- */

static const struct tl_column arm_columns[] = {TL_COLUMN("subject", "subject", TEXT, .rank = 1),
                                               TL_COLUMN("arm", "arm", NUMBER, .rank = 2),
                                               TL_COLUMN_END};
const struct tl_shape tl_experiment_arms_shape = {
    "experiment.arms", "Arms", {{.list = true, .columns = arm_columns}}};

enum tl_status tl_experiment_arms(struct tl_workspace *ws, int64_t id, struct tl_sink *sink,
                                  struct tl_why *why)
{
    const struct tl_cell cell = tl_cell_int(id);
    struct tl_experiment_row *row;
    enum tl_status status = tl_experiment_open(ws, id, &row, why);

    if (status == TL_OK && row->state == TL_EXPERIMENT_STARTING)
        status = tl_why_set(why, TL_ERR_REFUSED, "its arms are not drawn yet; try again later");
    tl_mem_free(row);
    if (status == TL_OK)
        status = tl_emit_begin(sink, &tl_experiment_arms_shape, why);
    if (status == TL_OK)
        TL_EACH_ROW (
            found, ws->records.db,
            "SELECT DISTINCT subject, arm FROM experiment_debt WHERE experiment = ? ORDER BY"
            " subject",
            &cell, 1) {
            struct tl_json *item = TL_OBJECT(TL_BYTES("subject", tl_row_bytes(found, "subject")),
                                             TL_INT("arm", tl_row_int(found, "arm")));

            status = tl_emit_row(sink, 0, item, why);
            if (status != TL_OK)
                break;
        }
    if (status == TL_OK)
        status = tl_db_status(ws->records.db, why);
    return status == TL_OK ? tl_emit_end(sink, why) : status;
}

/* ---- the summary ---- */

static void ending_add(struct tl_json *lines, const struct tl_experiment_row *row)
{
    char what[TL_EXPERIMENT_WHAT_TEXT];
    char harm[TL_EXPERIMENT_VALUE_TEXT];
    char line[LINE_TEXT];

    if (row == NULL || tl_today() >= row->counted_on + NEWS_DAYS ||
        (row->state != TL_EXPERIMENT_DECIDED && row->state != TL_EXPERIMENT_STOPPED))
        return;
    harm_write(harm, sizeof harm, row, " ");
    TL_SET_TEXT(line, "%s “%s”. %s. %s",
                row->state == TL_EXPERIMENT_DECIDED ? "the verdict is in on" : "no verdict on",
                tl_experiment_what(what, row), row->outcome, harm);
    tl_json_add(lines, tl_json_str(line));
}

enum tl_status tl_experiments_news(struct tl_workspace *ws, struct tl_json **out,
                                   struct tl_why *why)
{
    struct tl_experiment_row *newest;
    enum tl_status status = tl_experiments_open(ws, why);

    if (status != TL_OK)
        return status;
    newest = tl_experiment_before(&ws->records, INT32_MAX);
    *out = tl_json_array();
    ending_add(*out, newest);
    tl_mem_free(newest);
    return TL_OK;
}
