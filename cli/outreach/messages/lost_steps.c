/* Keeps a restore from repeating the messages that it has lost. */
#include "lost_steps.h"

#include "drafts.h"

#include "base/moment.h"
#include "base/today.h"
#include "client/names.h"
#include "gate/restore_steps.h"
#include "records/restores.h"
#include "workspace/inside.h"

/* A step that something else has held for this long after the restore hardly left before it. */
#define UNCLEAR_S ((int64_t)14 * TL_DAY_S)
/* Once messages go out again, staff have this long to send an unclear reminder. */
#define DECIDE_S ((int64_t)3 * TL_DAY_S)

struct lost {
    int64_t from_s; /* 0: not known */
    int64_t to_s;
    int32_t to_on;
};

static int32_t local_day(int64_t time_s)
{
    return tl_moment_of(time_s, tl_local_offset_min(time_s)).date;
}

/* The Unix time at which the ledger got that record; 0: not known. */
static int64_t recorded_s(const struct tl_pass *p, uint64_t leaf)
{
    struct tl_moment moment;

    TL_FIRST_ROW (row, p->ws->book.db, "SELECT recorded FROM leaf WHERE leaf = ?",
                  TL_VALUES((int64_t)leaf))
        if (tl_moment_read(tl_row_bytes(row, "recorded"), &moment) == TL_OK)
            return moment.time_s;
    return 0;
}

/* False: no step is unclear.  A ledger that did not go back still knows what was sent, and other
 * voters give a restored node all of its blocks back. */
static bool find_lost(const struct tl_pass *p, struct lost *out)
{
    const struct tl_restore_point last = tl_restores_point(p->records);

    if (last.time_s == 0 || last.time_s > tl_now_s() + TL_DAY_S ||
        tl_now_s() > tl_restore_step_held_until(p->records, TL_STEP_MESSAGES) + UNCLEAR_S ||
        tl_restores_ledger_is_kept(p->records) ||
        (p->ws->client != NULL ? tl_names(p->ws->client) : &p->ws->genesis.genesis)->quorum > 1)
        return false;
    *out = (struct lost){.from_s = tl_restores_after(p->records, last.time_s - UNCLEAR_S).reached_s,
                         .to_s = last.time_s,
                         .to_on = local_day(last.time_s)};
    return true;
}

/* Whatever staff did with the message in the outbox after the restore is their decision. */
static bool is_decided(const struct tl_pass *p, const struct lost *lost, const struct tl_due *due)
{
    const struct tl_step_name step = tl_step_of(due);
    struct tl_stored_draft draft;

    if (p->own != NULL)
        return p->own->changed_s > lost->to_s;
    if (!tl_drafts_of_step(p->records, &step, &draft))
        return false;
    tl_json_free(draft.body);
    return draft.changed_s > lost->to_s;
}

/* The first day on which the message could go out.  A step that the end of its day brought could go
 * only from the next one, unless the debt was entered on that day. */
static int32_t first_day_of(const struct tl_pass *p, const struct tl_due *due)
{
    if (p->own != NULL)
        return local_day(p->own->changed_s);
    if (due->ahead)
        return due->step_on + 1;
    return due->step_on + (due->leaf != 0 && local_day(recorded_s(p, due->leaf)) > due->step_on &&
                           local_day(recorded_s(p, due->opened_leaf)) < due->step_on);
}

/* A step is unclear if it was due at a sending hour of the lost period.  So a restore during the
 * night after a backup holds nothing back. */
static bool is_unclear(const struct tl_pass *p, const struct lost *lost, const struct tl_due *due,
                       enum tl_way way)
{
    const int32_t first_on = first_day_of(p, due);
    struct tl_pass then = {.rules = p->rules};

    for (then.day = lost->to_on + 1; then.day >= tl_greater(first_on, lost->to_on - 7);
         then.day--) {
        const int64_t from_s = tl_greater(lost->from_s, (int64_t)(then.day - 1) * TL_DAY_S);
        const struct tl_delay hours = tl_timing_clock(&then, due, way, from_s);
        const int64_t first_s = hours.reason == NULL ? from_s : hours.retry_s;

        if (first_s != 0 && first_s <= lost->to_s)
            return !is_decided(p, lost, due);
    }
    return false;
}

/* Whether the debt has reminders due, and all are unclear.  A debt that was entered after the
 * restore may be a new one, which must not lose its first reminder. */
static bool counts_as_reminded(const struct tl_pass *p, const struct lost *lost,
                               struct tl_step_name *step)
{
    struct tl_due_list list = {.outlook = NULL};
    bool all;

    tl_due_load_case(&list, &p->ws->book, TL_WAY_LETTERS, TL_WORK_KIND(step->kind), &step->case_id);
    all = list.count > 0;
    for (size_t i = 0; i < list.count && all; i++) {
        const struct tl_due *due = &list.item[i];

        all =
            recorded_s(p, due->opened_leaf) < lost->to_s && is_unclear(p, lost, due, TL_WAY_EMAIL);
        step->on = due->step_on;
    }
    tl_due_free(&list);
    return all;
}

struct tl_delay tl_lost_steps_wait(const struct tl_pass *p, const struct tl_outgoing_row *row,
                                   enum tl_way way, int32_t rest_days)
{
    struct lost lost;
    bool any = false;
    bool only_reminded = p->own == NULL;

    if (!find_lost(p, &lost))
        return (struct tl_delay){.reason = NULL};
    for (size_t i = 0; i < row->tolds; i++) {
        const struct tl_due *due = &row->told[i].due;
        struct tl_step_name step = tl_step_of(due);

        if (i > 0 && due->leaf == 0) /* the message only names this debt */
            continue;
        any = any || is_unclear(p, &lost, due, way);
        only_reminded = only_reminded && tl_queue_is_reminder(due->kind) &&
                        due->news == TL_PLAN_NO_NEWS && counts_as_reminded(p, &lost, &step);
    }
    if (only_reminded)
        return (struct tl_delay){.reason = "it may have gone out before the restore, so it will be "
                                           "skipped unless you send it from the outbox"};
    if (any && p->day <= lost.to_on + rest_days)
        return (struct tl_delay){.reason = "it may have gone out before the restore, so it waits; "
                                           "if it did, you can skip it in the outbox"};
    return (struct tl_delay){.reason = NULL};
}

enum tl_status tl_lost_steps_skip(struct tl_pass *p, struct tl_why *why)
{
    struct tl_casebook *book;
    struct lost lost;
    enum tl_status status = TL_OK;

    if (p->request->mode != TL_SEND_LIVE || p->request->dry_run || !find_lost(p, &lost) ||
        tl_now_s() < tl_restore_step_held_until(p->records, TL_STEP_MESSAGES) + DECIDE_S)
        return TL_OK;
    for (size_t i = 0; i < p->queued && status == TL_OK; i++) {
        struct tl_step_name step = {.case_id = p->queue[i].case_id, .kind = p->queue[i].kind};

        /* A step with a reason of its own, such as a hold or a missing address, stays. */
        if (!tl_queue_is_reminder(step.kind) ||
            tl_db_number(
                p->records->db,
                "SELECT 1 FROM message_wait WHERE case_id = ? AND kind = ? AND code = ?"
                " AND lasting = 0",
                TL_VALUES(TL_ID_TEXT(&step.case_id), step.kind, tl_reasons[TL_DELAY_OTHER].code),
                0) == 0)
            continue;
        status = tl_workspace_book(p->ws, &book, why);
        if (status == TL_OK && counts_as_reminded(p, &lost, &step))
            status = tl_skip_post(p->ws, &step, false, why);
        if (status == TL_ERR_REFUSED || status == TL_ERR_CONFLICT) { /* the others go on */
            *why = (struct tl_why){0};
            status = TL_OK;
        }
    }
    return status;
}
