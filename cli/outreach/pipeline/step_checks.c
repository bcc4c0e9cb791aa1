/* Skips a row that asks for too little, or offers what the ledger would deny. */
#include "outgoing.h"
#include "step_holds.h"
#include "supposed.h"

#include "client/entry_trial.h"
#include "gate/own_holds.h"
#include "reporting/policies.h"
#include "reporting/table.h"

/* A step of tl_due_as_if is an example, or a person's own choice. */
static bool is_scheduled(const struct tl_due *due)
{
    return due->leaf > 1;
}

static void note(struct tl_outgoing *o, const struct tl_stored_hold *found)
{
    const bool only_shows = o->preview || (o->automatic && o->now_s == 0);

    if (only_shows || (found->text == NULL && !o->gate->has_debt_holds) ||
        !tl_own_hold_is_news(o->records, found))
        return;
    tl_outgoing_release(o);
    tl_own_hold_keep(o->records, found);
    tl_outgoing_hold(o);
}

/* ---- the smallest debt ---- */

static bool is_asking(uint8_t kind)
{
    return (TL_KINDS_ASKING >> kind & 1u) != 0;
}

static int64_t least_of_rule(const struct tl_rule *rule)
{
    int64_t least = 0;

    for (const struct tl_clause *c = rule->guard; c < rule->guard + rule->guard_count; c++)
        if (c->left_count == 1 && c->right_count == 0 && c->share_bp[0][0] == 0 &&
            c->op >= TL_OP_GE &&
            (c->left[0] == TL_FEATURE_BALANCE || c->left[0] == TL_FEATURE_PAST_DUE) &&
            c->constant >= least && c->constant < INT64_MAX)
            least = c->constant + (c->op == TL_OP_GT);
    return least;
}

/* The least for which any rule would ask; 0: the policy has no such limit. */
static int64_t least_of_policy(const struct tl_policy *policy)
{
    int64_t least = INT64_MAX;

    for (const struct tl_rule *rule = policy->rule; rule < policy->rule + policy->rule_count;
         rule++)
        if (rule->action == TL_ACTION_ACTION_DUE && is_asking(rule->kind) &&
            least_of_rule(rule) < least)
            least = least_of_rule(rule);
    return least == INT64_MAX ? 0 : least;
}

static bool is_below_minimum(const struct tl_outgoing *o, const struct tl_due *due,
                             int64_t asked_minor)
{
    int64_t least_minor = 0;

    if (!is_scheduled(due) || !is_asking(due->kind) || due->news != TL_PLAN_NO_NEWS ||
        due->writing != TL_WRITING_NONE || o->due.outlook == NULL)
        return false;
    TL_STORED_CASE_OF (c, o->book, TL_ID_TEXT(&due->case_id)) {
        const struct tl_policy *policy = tl_outlook_of(o->due.outlook, c).policy;

        least_minor = policy != NULL ? least_of_policy(policy) : 0;
    }
    return asked_minor < least_minor;
}

/* One step that is worth the message carries the others. */
void tl_outgoing_check_minimum(struct tl_outgoing *o, const struct tl_outgoing_row *row,
                               int64_t asked_minor, bool *skipped)
{
    const int64_t currency = tl_outgoing_due(o, row->place[0].step)->currency;
    bool small = asked_minor > 0;

    for (size_t i = 0; i < row->count && small; i++) {
        const struct tl_due *due = tl_outgoing_due(o, row->place[i].step);

        small = due->currency != currency || is_below_minimum(o, due, asked_minor);
    }
    for (size_t i = 0; i < row->count; i++) {
        const struct tl_due *due = tl_outgoing_due(o, row->place[i].step);

        if (due->currency != currency || !is_scheduled(due) || !is_asking(due->kind))
            continue;
        note(o, &(struct tl_stored_hold){TL_CAUSE_BELOW_MINIMUM, &due->case_id, "",
                                         small ? "" : NULL, 0});
        if (small)
            tl_outgoing_skip(o, row->place[i].step, tl_causes[TL_CAUSE_BELOW_MINIMUM].sentence);
    }
    *skipped = *skipped || small;
}

/* ---- offers ---- */

/* The node tries an offer on today's ledger.  The policy's gate for an agency's offers may be
 * closed today, and open by the supposed day. */
static bool awaits_gate(struct tl_outgoing *o, const struct tl_due *due, int32_t pay_by)
{
    if (o->book->supposed == NULL || !due->agency)
        return false;
    TL_CASE_OF (stored, o->book, TL_ID_TEXT(&due->case_id)) {
        const struct tl_policy *policy = tl_book_policy_fetch(o->book, &stored->policy);
        struct tl_case c = *stored;

        c.deal_minor = due->offer_minor;
        c.deal_due_on = pay_by;
        if (policy == NULL || c.settle_percent != 0 ||
            tl_policy_permit(policy, TL_ACTION_PERMIT_SETTLEMENT, &c,
                             o->book->supposed->closed_on + 1) != NULL)
            return false;
        (void)tl_supposed_case(o->book, &c);
        return tl_policy_permit(policy, TL_ACTION_PERMIT_SETTLEMENT, &c, o->day) != NULL;
    }
    return false;
}

enum tl_status tl_outgoing_check_offer(struct tl_outgoing *o, const struct tl_outgoing_row *row,
                                       int32_t pay_by, bool *skipped, struct tl_why *why)
{
    const struct tl_due *due = tl_outgoing_due(o, row->place[0].step);
    const struct tl_supposed *supposed = o->book->supposed;
    struct tl_entry entry = {.case_id = due->case_id,
                             .value_date = supposed != NULL ? supposed->closed_on + 1 : o->day};
    union tl_body body = {0};
    char denial[TL_FAULT_WHY_BYTES];
    char text[TL_HOLD_TEXT];
    enum tl_status status;

    if (due->kind != TL_DUE_SETTLEMENT_OFFER || !is_scheduled(due) || awaits_gate(o, due, pay_by))
        return TL_OK;
    tl_letter_entry(&entry, &body, due, pay_by);
    status = tl_entry_try(o->client, entry, &body, denial, why);
    if (status != TL_OK)
        return status;
    TL_FORMAT(text, "the ledger would deny the offer: %s", denial);
    note(o, &(struct tl_stored_hold){TL_CAUSE_ENTRY_DENIED, &due->case_id, TL_DENIED_OFFER,
                                     denial[0] != '\0' ? text : NULL, 0});
    if (denial[0] == '\0')
        return TL_OK;
    tl_outgoing_skip(o, row->place[0].step, text);
    *skipped = true;
    return TL_OK;
}
