/* Plans an experiment, stores who takes part, and has the ledger fix the plan and draw the arms. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "client/block_heads.h"
#include "post/checked.h"
#include "result/emit.h"
#include "workspace/follow.h"
#include "workspace/schedule_moves.h"

#include "tl/clock.h"

#define POSTS_MAX  12u
#define HEADER_MS  5000u
#define PAUSE_MS   50u
#define LABEL_TEXT (TL_ARM_LABEL_MAX + 1u)

/* ---- the plan ---- */

struct plan {
    struct tl_experiment_row row;
    struct tl_population population;
};

static enum tl_status plan_end(struct plan *plan, enum tl_status status)
{
    tl_mem_free(plan->population.debt);
    tl_mem_free(plan);
    return status;
}

static enum tl_status alone_check(struct tl_records *records, struct tl_why *why)
{
    struct tl_experiment_row *last = tl_experiment_before(records, INT32_MAX);
    enum tl_status status = tl_db_status(records->db, why);

    if (last != NULL && last->state <= TL_EXPERIMENT_RUNNING)
        status = tl_why_set(why, TL_ERR_REFUSED,
                            "experiment %" PRId64 " has no verdict yet, and two would blur each "
                            "other; wait for it, or stop it",
                            last->id);
    else if (last != NULL && last->change[0] != '\0')
        status = tl_why_set(why, TL_ERR_REFUSED,
                            "the daily routine has yet to adopt experiment %" PRId64, last->id);
    tl_mem_free(last);
    return status;
}

static enum tl_status size_check(const struct tl_experiment_row *row, struct tl_why *why)
{
    const int64_t smaller = row->share < 50 ? row->share : 100 - row->share;
    char which[64] = "that this would affect";

    if (row->size * smaller >= (int64_t)100 * TL_ARM_SIZE_MIN)
        return TL_OK;
    if (tl_experiment_is_of_schedule(row))
        TL_SET_TEXT(which, "that has yet to reach day %d of the schedule",
                    (int)(tl_today() - tl_experiment_due_after(row)));
    return tl_why_set(
        why, TL_ERR_REFUSED,
        "each arm needs %d customers with a debt %s, and you "
        "have %" PRId64 " in all%s",
        TL_ARM_SIZE_MIN, which, row->size,
        row->size >= (int64_t)TL_ARMS * TL_ARM_SIZE_MIN ? "; choose a share nearer to half" : "");
}

static enum tl_status plan_make(struct plan *plan, struct tl_workspace *ws,
                                const struct tl_experiment_request *request, struct tl_why *why)
{
    struct tl_experiment_row *row = &plan->row;
    enum tl_status status = tl_experiments_open(ws, why);

    if (status == TL_OK)
        status = alone_check(&ws->records, why);
    if (status == TL_OK)
        status = tl_trial_draft(ws, request, row, why);
    if (status == TL_OK && row->varies == TL_VARIES_WORDING)
        status = tl_trial_try_wording(ws, row, why);
    if (status == TL_OK)
        status = tl_population_read(ws, row, &plan->population, why);
    if (status != TL_OK)
        return status;
    row->started_s = tl_now_s();
    row->started_on = tl_today();
    row->size = (int64_t)plan->population.customers;
    row->first_leaf = (int64_t)plan->population.first_leaf;
    tl_hex(row->population, tl_bytes(plan->population.hash.b, TL_HASH_BYTES));
    tl_experiment_reference(row->reference);
    return size_check(row, why);
}

static const struct tl_column plan_columns[] = {
    TL_COLUMN("what", "trial", TEXT),
    TL_COLUMN("customers", "customers", NUMBER),
    TL_COLUMN("trial_customers", "in the trial, about", NUMBER),
    TL_COLUMN("detectable_bp", "detectable difference", RATE, .in = TL_IN_DATA),
    TL_COLUMN("ends_on", "ends", DATE),
    TL_COLUMN("verdict_on", "verdict on", DATE),
    TL_COLUMN("outlook", "outlook", TEXT),
    TL_COLUMN("caution", "caution", TEXT),
    TL_COLUMN("text", "the trial's template", TEXT, .in = TL_IN_JSON),
    TL_COLUMN_END};
const struct tl_shape tl_experiment_plan_shape = {
    "experiment.plan", "Plan of an experiment", {{.columns = plan_columns}}};

enum tl_status tl_experiment_plan(struct tl_workspace *ws,
                                  const struct tl_experiment_request *request, struct tl_sink *sink,
                                  struct tl_why *why)
{
    struct plan *plan = tl_mem_new(1, sizeof *plan);
    const enum tl_status status = plan_make(plan, ws, request, why);
    char what[TL_EXPERIMENT_WHAT_TEXT];
    struct tl_json *shown;

    if (status != TL_OK)
        return plan_end(plan, status);
    shown = TL_OBJECT(TL_STR("what", tl_experiment_what(what, &plan->row)));
    tl_outlook_set(shown, plan->row.size, plan->row.share);
    if (plan->row.varies == TL_VARIES_CALLS)
        tl_json_set_str(shown, "caution",
                        "Make and record each call when it is due. A demand waits for its call, so "
                        "a late call also delays the demand in that arm.");
    tl_experiment_days_set(shown, &plan->row);
    tl_json_set_filled(shown, "text", plan->row.text);
    return plan_end(plan, tl_emit(sink, &tl_experiment_plan_shape, &shown, why));
}

enum tl_status tl_experiment_outlook(struct tl_workspace *ws, struct tl_json **out,
                                     struct tl_why *why)
{
    struct plan *plan = tl_mem_new(1, sizeof *plan);
    enum tl_status status = tl_experiments_open(ws, why);

    plan->row.varies = TL_VARIES_HOUR;
    if (status == TL_OK)
        status = tl_population_read(ws, &plan->row, &plan->population, why);
    if (status == TL_OK) {
        *out = tl_json_object();
        tl_outlook_set(*out, (int64_t)plan->population.customers, 50);
    }
    return plan_end(plan, status);
}

/* ---- on the ledger ---- */

/* Wording goes there only as its hash. */
static struct tl_bytes label_of(char out[LABEL_TEXT], const struct tl_experiment_row *row,
                                bool trial)
{
    const char *value = trial ? row->trial : row->usual;

    if (row->varies == TL_VARIES_WORDING)
        TL_FORMAT_INTO(out, LABEL_TEXT, "%s %.40s", trial ? "trial" : "usual", row->subject);
    else
        TL_FORMAT_INTO(out, LABEL_TEXT, "%.64s", value[0] != '\0' ? value : "none");
    return tl_bytes_str(out);
}

static enum tl_status plan_post(struct tl_workspace *ws, const struct tl_experiment_row *row,
                                struct tl_sink *sink, struct tl_why *why)
{
    char name[TL_EXPERIMENT_NAME_MAX];
    char label[LABEL_TEXT];
    uint8_t memory[4u * LABEL_TEXT];
    struct tl_buf arms = tl_buf(memory, sizeof memory);
    struct tl_body_experiment body = {.varies = (uint8_t)row->varies,
                                      .size = (uint32_t)row->size,
                                      .measure = TL_MEASURE_PAID_SHARE,
                                      .measure_days = TL_EXPERIMENT_DAYS,
                                      .ends_on = tl_experiment_ends_on(row)};

    TL_SET_TEXT(name, "experiment-%" PRId64, row->id);
    body.name = tl_bytes_str(name);
    tl_list_add(
        &body.arms, &arms, &tl_arm_record,
        &(struct tl_arm){label_of(label, row, false), (uint16_t)(100 * (100 - row->share))});
    tl_list_add(&body.arms, &arms, &tl_arm_record,
                &(struct tl_arm){label_of(label, row, true), (uint16_t)(100 * row->share)});
    if (row->text[0] != '\0')
        tl_wording_hash(&body.details, row->text);
    if (!tl_unhex(body.population.b, TL_HASH_BYTES, row->population))
        return tl_why_set(why, TL_ERR_ENCODING, "the experiment's plan is damaged");
    return tl_post_typed(
        ws,
        &(struct tl_typed_entry){.entry = {.type = TL_ENTRY_EXPERIMENT,
                                           .value_date = (int32_t)row->started_on,
                                           .ext_ref = tl_bytes_str(row->reference)},
                                 .body = &body,
                                 .given = UINT64_MAX,
                                 .not_personal = true},
        sink, why);
}

/* After an interruption, the ledger may have the plan already.  If not, *height is 0. */
static enum tl_status plan_find(struct tl_workspace *ws, struct tl_experiment_row *row,
                                int64_t *height, struct tl_why *why)
{
    struct tl_cell cells[] = {tl_cell_int(row->first_leaf), tl_cell_text(row->reference)};
    struct tl_casebook *book;
    const enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    row->leaf = tl_db_number(
        book->db,
        "SELECT leaf FROM leaf WHERE leaf >= ? AND type = 'EXPERIMENT' AND ref = ? AND void = 0",
        cells, 2, -1);
    cells[0] = tl_cell_int(row->leaf);
    *height = tl_db_number(book->db, "SELECT height FROM leaf WHERE leaf = ?", cells, 1, 0);
    return tl_casebook_status(book, why);
}

static void keep_reason(void *reason, const struct tl_message *message)
{
    tl_shorten(reason, TL_WHY_MAX, "%s", message->text);
}

/* The contract defers a plan in a block that its author leads, and while a day's timers run.  That
 * is no news for the caller, so only the last reason is kept. */
static enum tl_status plan_record(struct tl_workspace *ws, struct tl_experiment_row *row,
                                  int64_t *height, struct tl_why *why)
{
    const struct tl_listener listener = ws->config.listener;
    enum tl_status status = TL_ERR_PARTIAL;
    char reason[TL_WHY_MAX] = "denied";

    for (uint32_t i = 0; i < POSTS_MAX && status == TL_ERR_PARTIAL; i++) {
        struct tl_sink *sink = tl_sink_tree();

        tl_clock_sleep_ms(i * PAUSE_MS);
        ws->config.listener = (struct tl_listener){.message = keep_reason, .host = reason};
        status = plan_post(ws, row, sink, why);
        ws->config.listener = listener;
        row->leaf = tl_json_get_int(tl_sink_tree_value(sink), "leaf");
        *height = tl_json_get_int(tl_sink_tree_value(sink), "height");
        tl_sink_free(sink);
    }
    if (status == TL_ERR_PARTIAL || status == TL_ERR_REFUSED)
        return tl_why_set(why, TL_ERR_REFUSED, "the ledger did not take the plan (%s)%s", reason,
                          status == TL_ERR_PARTIAL ? "; try again in a minute" : "");
    return status;
}

static enum tl_status block_read(struct tl_workspace *ws, int64_t height, struct tl_hash *block,
                                 struct tl_why *why)
{
    struct tl_block_head head;
    enum tl_status status;

    for (uint32_t waited_ms = 0;; waited_ms += PAUSE_MS) {
        const bool is_last = waited_ms >= HEADER_MS;

        status = tl_block_heads(ws->client, (uint64_t)height, 1, &head,
                                is_last ? why : &(struct tl_why){0});
        if (status == TL_OK || is_last)
            break;
        tl_clock_sleep_ms(PAUSE_MS);
    }
    if (status == TL_OK)
        *block = head.hash;
    return status;
}

enum tl_status tl_experiment_launch(struct tl_workspace *ws, struct tl_experiment_row *row,
                                    struct tl_why *why)
{
    struct tl_hash block;
    int64_t height = 0;
    enum tl_status status = plan_find(ws, row, &height, why);

    if (status != TL_OK)
        return status;
    if (height == 0)
        status = plan_record(ws, row, &height, why);
    if (status == TL_ERR_REFUSED || status == TL_ERR_DENIED) {
        tl_db_begin(ws->records.db);
        tl_experiment_drop(&ws->records, row->id);
        return tl_records_commit(ws->records.db, NULL) == TL_OK ? status
                                                                : tl_db_status(ws->records.db, why);
    }
    if (status == TL_OK)
        status = block_read(ws, height, &block, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "the experiment is saved, and the daily routine starts it");
    tl_hex(row->block, tl_bytes(block.b, TL_HASH_BYTES));
    row->state = TL_EXPERIMENT_RUNNING;
    tl_db_begin(ws->records.db);
    tl_population_assign(&ws->records, row, &block);
    (void)tl_experiment_save(&ws->records, row, TL_EXPERIMENT_STARTING);
    status = tl_records_commit(ws->records.db, why);
    if (status == TL_OK && tl_experiment_is_of_schedule(row))
        tl_schedules_catch_up(ws);
    return status;
}

/* ---- the start ---- */

/* The customers are on disk before the ledger can have their hash. */
static enum tl_status plan_store(struct plan *plan, struct tl_records *records, struct tl_why *why)
{
    enum tl_status status = TL_OK;
    bool added;

    tl_db_begin(records->db);
    added = tl_experiment_add(records, &plan->row);
    if (added)
        tl_population_store(records, &plan->population, plan->row.id);
    status = tl_records_commit(records->db, why);
    return status == TL_OK && !added
               ? tl_why_set(why, TL_ERR_REFUSED, "another experiment has just started")
               : status;
}

enum tl_status tl_experiment_start(struct tl_workspace *ws,
                                   const struct tl_experiment_request *request,
                                   struct tl_sink *sink, struct tl_why *why)
{
    struct plan *plan = tl_mem_new(1, sizeof *plan);
    enum tl_status status = plan_make(plan, ws, request, why);

    if (status == TL_OK && !tl_workspace_may(ws, TL_RIGHT_READ | TL_RIGHT_SUBMIT))
        status = tl_why_set(why, TL_ERR_DENIED, "this needs the rights read and submit");
    if (status == TL_OK)
        status = tl_trial_publish(ws, &plan->row, why);
    if (status == TL_OK)
        status = plan_store(plan, &ws->records, why);
    if (status == TL_OK)
        status = tl_experiment_launch(ws, &plan->row, why);
    return plan_end(plan, status == TL_OK ? tl_experiment_emit(&plan->row, sink, why) : status);
}
