/* Takes a running experiment to its stop, or to its verdict and adoption. */
#include "private.h"

#include "base/mem.h"
#include "base/today.h"
#include "gate/sources.h"
#include "messages/pass.h"
#include "office_settings/changes.h"
#include "post/checked.h"
#include "workspace/schedule_moves.h"

#define START_S       600 /* after which a start counts as interrupted */
#define FILE_WAIT_MAX 21  /* further days that a verdict waits for a list or bank file */

/* ---- a stop ---- */

static enum tl_status end_post(struct tl_workspace *ws, const struct tl_experiment_row *row,
                               struct tl_why *why)
{
    const struct tl_body_experiment_end body = {.entry_leaf = (uint64_t)row->leaf};
    char ref[48];
    enum tl_status status;

    TL_SET_TEXT(ref, "experiment-end-%" PRId64 "-%d", row->leaf, (int)tl_today());
    status = tl_post_typed(ws,
                           &(struct tl_typed_entry){.entry = {.type = TL_ENTRY_EXPERIMENT_END,
                                                              .value_date = tl_today(),
                                                              .ext_ref = tl_bytes_str(ref)},
                                                    .body = &body,
                                                    .not_personal = true},
                           TL_UNSEEN, why);
    if (status != TL_ERR_REFUSED)
        return status;
    /* The ledger has ended it already. */
    if (why != NULL)
        *why = (struct tl_why){0};
    return TL_OK;
}

static enum tl_status stop(struct tl_workspace *ws, struct tl_experiment_row *row,
                           const char *cause, struct tl_why *why)
{
    enum tl_status status =
        tl_today() <= tl_experiment_ends_on(row) ? end_post(ws, row, why) : TL_OK;
    bool saved;

    if (status != TL_OK)
        return status;
    row->state = TL_EXPERIMENT_STOPPED;
    row->counted_on = tl_today();
    TL_SET_TEXT(row->outcome, "%s", cause);
    saved = tl_experiment_save(&ws->records, row, TL_EXPERIMENT_RUNNING);
    status = tl_db_status(ws->records.db, why);
    if (status == TL_OK && !saved)
        return tl_why_set(why, TL_ERR_REFUSED, "the experiment has just ended");
    if (status == TL_OK && tl_experiment_is_of_schedule(row))
        tl_schedules_catch_up(ws);
    return status;
}

enum tl_status tl_experiment_stop(struct tl_workspace *ws, int64_t id, struct tl_sink *sink,
                                  struct tl_why *why)
{
    struct tl_experiment_row *row;
    enum tl_status status = tl_experiment_open(ws, id, &row, why);

    if (status == TL_OK && row->state == TL_EXPERIMENT_STARTING)
        status = tl_experiment_launch(ws, row, why);
    if (status == TL_OK && row->state > TL_EXPERIMENT_STOPPED)
        status = tl_why_set(why, TL_ERR_REFUSED, "the experiment has its verdict already");
    if (status == TL_OK && row->state == TL_EXPERIMENT_RUNNING)
        status = stop(ws, row, "Stopped early by your staff", why);
    if (status == TL_OK)
        status = tl_experiment_emit(row, sink, why);
    tl_mem_free(row);
    return status;
}

/* ---- its adoption ---- */

/* A change that failed or was dropped can be asked for again. */
static void adoption_follow(struct tl_records *records, struct tl_experiment_row *row)
{
    struct tl_json *change = tl_change_find(records, row->change);

    if (tl_json_get(change, "waiting") == NULL) {
        row->state =
            tl_json_get(change, "done") != NULL ? TL_EXPERIMENT_ADOPTED : TL_EXPERIMENT_DECIDED;
        row->change[0] = '\0';
        (void)tl_experiment_save(records, row, TL_EXPERIMENT_DECIDED);
    }
    tl_json_free(change);
}

static enum tl_status adoption_check(struct tl_workspace *ws, const struct tl_experiment_row *row,
                                     struct tl_why *why)
{
    struct tl_compared now;
    enum tl_status status;

    if (row->state != TL_EXPERIMENT_DECIDED)
        return tl_why_set(why, TL_ERR_REFUSED, "the experiment has no verdict");
    if (row->low_bp <= 0)
        return tl_why_set(why, TL_ERR_REFUSED,
                          "the trial was not shown to work better; if you want it anyway, change "
                          "the settings");
    status = tl_compared_read(ws, row, &now, why);
    if (status == TL_OK && strcmp(now.value, row->trial) != 0 &&
        (strcmp(now.value, row->usual) != 0 ||
         (row->varies == TL_VARIES_HOUR && strcmp(now.context, row->context) != 0)))
        return tl_why_set(why, TL_ERR_REFUSED,
                          "that setting has changed since the experiment, so its verdict no longer "
                          "applies");
    return status;
}

static enum tl_status adopt(struct tl_workspace *ws, struct tl_experiment_row *row,
                            const struct tl_adoption_request *by, struct tl_why *why)
{
    struct tl_setting_request request = {.reference = row->change,
                                         .staff = by->staff,
                                         .name = by->name != NULL ? by->name : "An experiment",
                                         .wait_ms = TL_ROUTINE_WAIT_MS};
    struct tl_json *change = NULL;
    struct tl_json *values = NULL;
    enum tl_status status = adoption_check(ws, row, why);

    tl_experiment_reference(row->change);
    if (status == TL_OK)
        status = tl_trial_change(ws, row, &request, &values, why);
    if (status == TL_OK)
        status = tl_setting_ask(ws, &request, &change, why);
    if (status == TL_OK && tl_json_get(change, "waiting") == NULL) {
        row->state = TL_EXPERIMENT_ADOPTED;
        row->change[0] = '\0';
    }
    if (status == TL_OK)
        (void)tl_experiment_save(&ws->records, row, TL_EXPERIMENT_DECIDED);
    tl_json_free(change);
    tl_json_free(values);
    return status;
}

enum tl_status tl_experiment_adopt(struct tl_workspace *ws,
                                   const struct tl_adoption_request *request, struct tl_sink *sink,
                                   struct tl_why *why)
{
    struct tl_experiment_row *row;
    enum tl_status status = tl_experiment_open(ws, request->id, &row, why);

    if (status == TL_OK && row->change[0] != '\0')
        adoption_follow(&ws->records, row);
    if (status == TL_OK && row->change[0] == '\0' && row->state != TL_EXPERIMENT_ADOPTED)
        status = adopt(ws, row, request, why);
    if (status == TL_OK)
        status = tl_db_status(ws->records.db, why);
    if (status == TL_OK)
        status = tl_experiment_emit(row, sink, why);
    tl_mem_free(row);
    return status;
}

/* ---- each day ---- */

/* A member that has given up a kind of file must not wait forever. */
static bool verdict_is_due(struct tl_records *records, const struct tl_experiment_row *row)
{
    const int32_t ends_on = tl_experiment_ends_on(row);
    const int64_t list_on = tl_source_newest(records->db, TL_SOURCE_LIST);
    const int64_t bank_on = tl_source_newest(records->db, TL_SOURCE_BANK);
    const bool behind = (list_on != TL_DATE_NONE && list_on < ends_on) ||
                        (bank_on != TL_DATE_NONE && bank_on < ends_on);

    return tl_today() > ends_on + TL_VERDICT_WAIT_DAYS + (behind ? FILE_WAIT_MAX : 0);
}

static void decide(struct tl_records *records, struct tl_casebook *book,
                   struct tl_experiment_row *row)
{
    struct tl_arm_sums sums[TL_ARMS] = {{0, 0, 0}, {0, 0, 0}};
    struct tl_gain gain;

    tl_arms_measure(records, book, row, sums);
    gain = tl_arms_compare(&sums[TL_ARM_USUAL], &sums[TL_ARM_TRIAL]);
    for (size_t arm = 0; arm < TL_ARMS; arm++)
        row->arm[arm].paid_bp = tl_arm_mean_bp(&sums[arm]);
    row->gain_bp = gain.gain_bp;
    row->low_bp = gain.low_bp;
    row->high_bp = gain.high_bp;
    tl_gain_sentence(row->outcome, sizeof row->outcome, &gain);
    if (tl_experiment_is_of_schedule(row))
        tl_shorten_more(row->outcome, sizeof row->outcome,
                        ", counting only debts that had yet to reach the changed step");
    row->state = TL_EXPERIMENT_DECIDED;
}

static enum tl_status count(struct tl_workspace *ws, struct tl_experiment_row *row, bool decides,
                            struct tl_why *why)
{
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_book(ws, &book, why);

    if (status != TL_OK)
        return status;
    tl_arms_count_contacts(&ws->records, book, row);
    if (decides)
        decide(&ws->records, book, row);
    row->counted_on = tl_today();
    status = tl_casebook_status(book, why);
    if (status == TL_OK)
        (void)tl_experiment_save(&ws->records, row, TL_EXPERIMENT_RUNNING);
    return status;
}

/* The settings' pages refuse such a change, but an operator can edit the files. */
static enum tl_status setting_watch(struct tl_workspace *ws, struct tl_experiment_row *row,
                                    struct tl_why *why)
{
    struct tl_compared now;
    struct tl_why cause = {0};
    const enum tl_status status = tl_compared_read(ws, row, &now, &cause);

    if (status != TL_OK && status != TL_ERR_REFUSED)
        return tl_why_set(why, status, "%s", cause.text);
    if (strcmp(now.value, row->usual) == 0 && strcmp(now.context, row->context) == 0)
        return TL_OK;
    return stop(ws, row, "Stopped, because the setting that it compares was changed", why);
}

static enum tl_status resume(struct tl_workspace *ws, struct tl_experiment_row *row,
                             struct tl_why *why)
{
    const enum tl_status status = tl_experiment_launch(ws, row, why);

    return status == TL_OK && row->started_on != tl_today()
               ? stop(ws, row, "Stopped, because its start was interrupted", why)
               : status;
}

static enum tl_status follow(struct tl_workspace *ws, struct tl_experiment_row *row,
                             bool payments_are_in, struct tl_why *why)
{
    enum tl_status status = TL_OK;
    bool decides;

    if (row->change[0] != '\0')
        adoption_follow(&ws->records, row);
    if (row->state == TL_EXPERIMENT_STARTING && tl_now_s() - row->started_s > START_S)
        status = resume(ws, row, why);
    if (status == TL_OK && row->state == TL_EXPERIMENT_RUNNING &&
        tl_today() <= tl_experiment_ends_on(row))
        status = setting_watch(ws, row, why);
    if (status != TL_OK || row->state != TL_EXPERIMENT_RUNNING)
        return status;
    decides = payments_are_in && verdict_is_due(&ws->records, row);
    return decides || row->counted_on != tl_today() ? count(ws, row, decides, why) : TL_OK;
}

enum tl_status tl_experiments_follow(struct tl_workspace *ws, bool payments_are_in,
                                     struct tl_why *why)
{
    enum tl_status status = tl_experiments_open(ws, why);
    struct tl_experiment_row *row;

    for (int64_t id = INT32_MAX;
         status == TL_OK && (row = tl_experiment_before(&ws->records, id)) != NULL;) {
        id = row->id;
        status = follow(ws, row, payments_are_in, why);
        tl_mem_free(row);
        if (status == TL_OK)
            status = tl_db_status(ws->records.db, why);
    }
    return status;
}
