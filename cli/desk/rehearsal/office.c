/* Does what a working office does with the contract's tasks.  On the day after one falls due, the
 * holder asks for permission, as the routine does, and records the letter or call. */
#include "rehearsal.h"

#include "base/mem.h"
#include "pipeline/permission.h"
#include "pipeline/step_holds.h"

#include "tl/next_step.h"

void tl_rehearsal_ask(struct tl_rehearsal *r, const struct tl_rehearsed *step,
                      const struct tl_body_action *action)
{
    struct tl_rehearsed_task *task = &r->task[action->kind];

    /* A suit, an answer to a dispute and a debit need somebody's choice, so a scenario states them.
     */
    if (action->kind == TL_DUE_LEGAL_REVIEW || action->kind == TL_DUE_DISPUTE_ANSWER ||
        action->kind == TL_DUE_DEBIT)
        return;
    *task = (struct tl_rehearsed_task){.open = true,
                                       .on = r->cause != NULL ? r->today : r->today + 1,
                                       .asked_minor = action->balance_minor};
    TL_COPY(task->rule, step->rule);
}

/* The step as the office's work list would have it. */
static void due_fill(const struct tl_rehearsal *r, enum tl_action_kind kind, struct tl_due *due)
{
    const struct tl_rehearsed_task *task = &r->task[kind];
    const struct tl_rule *rule = tl_rehearsal_rule(r, task->rule);

    *due = (struct tl_due){.kind = (uint8_t)kind,
                           .opened_on = r->c.opened_on,
                           .sums = tl_sums_of(&r->c, r->today - 1),
                           .demand_days = r->policy->demand_days,
                           .validation_until_on = r->c.validation_until_on,
                           .validation = kind == TL_DUE_NOTICE && r->c.holder != r->c.owner};
    due->asked_minor = tl_lesser(task->asked_minor, due->sums.owed_minor);
    if (kind == TL_DUE_SETTLEMENT_OFFER && rule != NULL)
        due->offer_minor = tl_offer_amount(due->sums.owed_minor, rule->rate_bp);
}

/* Says so once for each rule of law that forbids the task. */
static void note_refusal(struct tl_rehearsal *r, enum tl_action_kind kind,
                         const struct tl_judgment *judgment)
{
    struct tl_rehearsed_task *task = &r->task[kind];
    const uint8_t law = judgment->broken[0].rule;
    const char *cause = tl_permission_cause(law);
    char text[256] = "";
    struct tl_buf out = tl_buf(text, sizeof text - 1u);
    struct tl_rehearsed *step;

    if (judgment->count == 0 || task->refused_by == law + 1u)
        return;
    task->refused_by = law + 1u;
    if (judgment->broken[0].why == TL_BROKEN && cause != NULL)
        TL_SHORTEN(text, "%s: %s", tl_law_rule((enum tl_law)law)->id, cause);
    else
        tl_law_refusal(&out, (enum tl_law)law, (enum tl_broken)judgment->broken[0].why,
                       r->c.jurisdiction);
    step = tl_rehearsal_note(r, TL_REHEARSED_REFUSAL, r->today);
    step->event = TL_EVENT_HELD;
    step->why =
        tl_text_print("the %s is not permitted: %s", tl_name_of(&tl_action_kind_names, kind), text);
    TL_COPY(step->rule, task->rule);
}

static enum tl_status ask_permission(struct tl_rehearsal *r, const struct tl_due *due,
                                     struct tl_judgment *judgment)
{
    const struct tl_body_act plan =
        tl_permission_plan(due, due->kind == TL_DUE_CALL ? TL_WAY_CALLS : TL_WAY_LETTERS);
    const struct tl_entry entry = {.type = TL_ENTRY_PERMIT_REQUEST,
                                   .case_id = r->c.id,
                                   .value_date = r->today,
                                   .event_time_s = tl_rehearsal_time_s(r)};

    return tl_sandbox_permit(r->box, &(struct tl_permit_plan){&entry, &plan, r->c.holder},
                             judgment);
}

static enum tl_status do_task(struct tl_rehearsal *r, enum tl_action_kind kind)
{
    struct tl_judgment judgment = {.allowed = true};
    struct tl_entry entry = {.type = TL_ENTRY_RECORD};
    union tl_body body = {.record = {.act = tl_bytes_str("review")}};
    enum tl_status status = TL_OK;
    struct tl_due due;
    TL_TEXT(reference, "step-%zu", r->steps);

    due_fill(r, kind, &due);
    if (kind != TL_DUE_REVIEW)
        status = ask_permission(r, &due, &judgment);
    if (status != TL_OK)
        return status;
    if (!judgment.allowed) {
        note_refusal(r, kind, &judgment);
        return TL_OK;
    }
    if (kind == TL_DUE_CALL) {
        entry.type = TL_ENTRY_CONTACT_ATTEMPT;
        body.contact = (struct tl_body_contact){
            .channel = TL_CHANNEL_CALL, .outcome = r->scenario->calls, .marks = TL_MARK_DISCLOSED};
    } else if (kind != TL_DUE_REVIEW) {
        tl_letter_entry(&entry, &body, &due,
                        tl_letter_pay_by(&due, r->today, tl_letter_days(&due)));
    }
    entry.ext_ref = tl_bytes_str(reference);
    r->task[kind].open = false;
    return tl_rehearsal_write(r, TL_REHEARSED_OFFICE, r->c.holder, entry, &body);
}

/* The debt has ended or changed hands, or the contract has withdrawn the task. */
static bool has_lapsed(const struct tl_rehearsal *r, enum tl_action_kind kind)
{
    const struct tl_case *c = &r->c;
    const struct tl_rehearsed_task *task = &r->task[kind];

    return tl_case_ended(c) || task->holder != c->holder ||
           (task->awaited && (c->task != kind || !c->task_open));
}

static bool is_paused(const struct tl_rehearsal *r, enum tl_action_kind kind)
{
    if (kind == TL_DUE_CALL ? r->scenario->calls == TL_SCENARIO_NO_CALLS
                            : kind != TL_DUE_REVIEW && !r->scenario->letters_sent)
        return true;
    return r->c.task_open && r->c.task == kind && !tl_next_step(r->policy, &r->c, r->today).ready;
}

enum tl_status tl_rehearsal_work(struct tl_rehearsal *r)
{
    enum tl_status status = TL_OK;

    for (enum tl_action_kind kind = 0; kind <= TL_DUE_LAST && status == TL_OK; kind++) {
        struct tl_rehearsed_task *task = &r->task[kind];

        if (!task->seen) {
            task->seen = true;
            task->holder = r->c.holder;
            task->awaited = r->c.task == kind && (r->c.task_open || r->c.task_on >= task->on - 1);
        }
        task->open = task->open && !has_lapsed(r, kind);
        if (task->open && task->on <= r->today && !is_paused(r, kind))
            status = do_task(r, kind);
    }
    return status;
}
