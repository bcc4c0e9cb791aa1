/* Plays a scenario: on each day its facts, then the office's work, then the day's timers. */
#include "rehearsal.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "show/show.h"

/* ---- decisions ---- */

/* Gives a decision the words by which a scenario expects it. */
static void name_event(const struct tl_rehearsal *r, struct tl_rehearsed *step)
{
    const struct tl_scenario_event *event = tl_scenario_events;
    const struct tl_rule *rule = tl_rehearsal_rule(r, step->rule);

    while (event->word != NULL && event->type != step->type)
        event++;
    step->event = event->word;
    if (event->detail == TL_DETAIL_AMOUNT)
        TL_COPY(step->detail, TL_MONEY(tl_json_get_int(step->body, event->field),
                                       r->scenario->currency, TL_MONEY_PLAIN));
    else if (event->detail != TL_DETAIL_NONE)
        TL_COPY(step->detail, tl_json_get_str(step->body, event->field));
    /* A rule of another action gives an alert only to say that it is held back. */
    if (step->type == TL_DECISION_ALERT && rule != NULL && rule->action != TL_ACTION_ALERT)
        step->event = TL_EVENT_HELD;
}

/* An acceptance is the agency's act, but people know a placement by the rule that offered it. */
static void credit_offer(const struct tl_rehearsal *r, struct tl_rehearsed *placement)
{
    for (const struct tl_rehearsed *step = r->step; step < placement; step++)
        if (step->type == TL_DECISION_PLACEMENT_OFFERED)
            TL_COPY(placement->rule, step->rule);
}

static void take_decision(void *host, struct tl_bytes bytes)
{
    struct tl_rehearsal *r = host;
    const struct tl_type_info *type;
    struct tl_decision decision;
    struct tl_rehearsed *step;
    union tl_body body;

    if (tl_decision_decode(&decision, &body, &type, bytes) != TL_OK)
        return;
    if (tl_id_is_zero(&decision.case_id)) {
        if (decision.type == TL_DECISION_DENIED && r->denied == NULL)
            r->denied = tl_mem_copy((const char *)body.finding.why.ptr, body.finding.why.len);
        return;
    }
    step = tl_rehearsal_note(r, TL_REHEARSED_CONTRACT, decision.date);
    tl_rehearsal_keep(r, step, type, bytes, decision.body);
    tl_bytes_copy(step->rule, sizeof step->rule, decision.rule);
    step->why = tl_text_copy(tl_json_get_chars(step->body, "why"));
    name_event(r, step);
    if (decision.type == TL_DECISION_PLACEMENT_ACCEPTED)
        credit_offer(r, step);
    if (decision.type == TL_DECISION_ACTION_DUE) {
        step->event = tl_name_of(&tl_action_kind_names, body.action.kind);
        tl_rehearsal_ask(r, step, &body.action);
    }
}

/* ---- facts ---- */

/* The creditor stands in for an agency where the debt has had none, and is then refused. */
static uint32_t author_of(const struct tl_rehearsal *r, const struct tl_scenario_fact *fact)
{
    for (size_t i = 0; fact->undoes != 0 && i < r->steps; i++)
        if (r->step[i].by == TL_REHEARSED_FACT && r->step[i].fact->line == fact->undoes)
            return r->step[i].member;
    switch (fact->by) {
    case TL_FACT_BY_HOLDER:
        return r->c.holder;
    case TL_FACT_BY_AGENCY:
        return r->c.offered_on != TL_DATE_NONE ? r->c.agency : r->members > 2;
    case TL_FACT_BY_BUREAU:
        return r->members - 1u;
    case TL_FACT_BY_CREDITOR:
        break;
    }
    return 0;
}

static enum tl_status record_fact(struct tl_rehearsal *r, const struct tl_scenario_fact *fact,
                                  struct tl_why *why)
{
    const uint32_t member = author_of(r, fact);
    const char *fault = "the ledger does not take this entry";
    struct tl_entry entry;
    union tl_body body;
    enum tl_status status = tl_entry_decode(&entry, &body, NULL, fact->entry);

    if (fact->pays_all)
        body.payment.amount_minor = tl_case_owed(&r->c, entry.value_date - 1);
    r->cause = fact;
    if (fact->pays_all && body.payment.amount_minor <= 0) {
        fault = "nothing is owed on that day";
        status = TL_ERR_RANGE;
    } else if (status == TL_OK) {
        status = tl_rehearsal_write(r, TL_REHEARSED_FACT, member, entry, &body);
    }
    r->cause = NULL;
    if (status == TL_OK)
        return TL_OK;
    if (status == TL_ERR_DENIED)
        fault = "this member cannot record that; add 'by creditor', 'by agency' or 'by bureau'";
    return tl_why_field(why, TL_ERR_USAGE, "scenario", "%s:%" PRIu32 ": %s",
                        TL_BRIEF(160, r->scenario->name), fact->line, fault);
}

/* ---- days ---- */

static enum tl_status play_day(struct tl_rehearsal *r, size_t *facts, struct tl_why *why)
{
    const struct tl_scenario *s = r->scenario;
    enum tl_status status = TL_OK;
    size_t first;

    if (s->notice_served && r->today == tl_later(s->due_on, s->opened_on))
        status = tl_rehearsal_write(
            r, TL_REHEARSED_SETUP, 0, (struct tl_entry){.type = TL_ENTRY_NOTICE},
            &(struct tl_body_notice){.kind = TL_NOTICE_SERVED, .channel = tl_bytes_str("letter")});
    for (; status == TL_OK && *facts < s->facts && s->fact[*facts].on == r->today; ++*facts)
        if (record_fact(r, &s->fact[*facts], why) != TL_OK)
            return TL_ERR_USAGE;
    if (status == TL_OK)
        status = tl_rehearsal_work(r);
    first = r->steps;
    if (status == TL_OK)
        status = tl_sandbox_close_day(r->box);
    if (status == TL_OK)
        status = tl_rehearsal_catch_up(r, first);
    if (status != TL_OK)
        return tl_why_set(why, status, "cannot play day %d: %s", (int)(r->today - s->due_on),
                          tl_status_text(status));
    tl_rehearsal_watch(r);
    tl_rehearsal_check_day(r);
    return TL_OK;
}

static enum tl_status members_make(struct tl_rehearsal *r, struct tl_why *why)
{
    const char *agency[TL_NAMED_AGENCIES_MAX];
    const size_t agencies = tl_named_agencies(r->policy, agency);

    if (agencies > TL_MEMBERS_MAX - 2u)
        return tl_why_set(why, TL_ERR_LIMIT, "a trial has room for %u agencies, and not for %zu",
                          TL_MEMBERS_MAX - 2u, agencies);
    r->member[r->members++] =
        (struct tl_sandbox_member){tl_scenario_creditor(r->policy), TL_ROLE_CREDITOR};
    for (size_t i = 0; i < agencies; i++)
        r->member[r->members++] = (struct tl_sandbox_member){agency[i], TL_ROLE_AGENCY};
    r->member[r->members++] = (struct tl_sandbox_member){"a bureau", TL_ROLE_BUREAU};
    return TL_OK;
}

enum tl_status tl_rehearse(struct tl_rehearsal **out, const struct tl_policy *policy,
                           const struct tl_scenario *scenario, struct tl_why *why)
{
    struct tl_rehearsal *r = tl_mem_new(1, sizeof *r);
    size_t facts = 0;
    enum tl_status status;

    *out = r;
    r->policy = policy;
    r->scenario = scenario;
    r->today = scenario->opened_on;
    r->found = (char **)tl_mem_new(scenario->expectations + 1u, sizeof *r->found);
    status = members_make(r, why);
    if (status != TL_OK)
        return status;
    r->box = tl_sandbox_new(&(struct tl_sandbox_plan){r->member, r->members, scenario->rules,
                                                      r->today, take_decision, r});
    status = tl_rehearsal_begin(r, why);
    for (; status == TL_OK && r->today <= scenario->until_on; r->today++)
        status = play_day(r, &facts, why);
    r->today = scenario->until_on;
    if (status == TL_OK)
        tl_rehearsal_check_end(r);
    return status;
}

void tl_rehearsal_free(struct tl_rehearsal *r)
{
    if (r == NULL)
        return;
    for (size_t i = 0; i < r->steps; i++) {
        tl_mem_free((void *)r->step[i].bytes.ptr);
        tl_json_free(r->step[i].body);
        tl_mem_free(r->step[i].why);
        tl_mem_free(r->step[i].held);
    }
    for (size_t i = 0; i < TL_RULES_MAX; i++) {
        tl_mem_free(r->rule[i].held);
        tl_mem_free(r->rule[i].unmet);
    }
    for (size_t i = 0; i < r->scenario->expectations; i++)
        tl_mem_free(r->found[i]);
    tl_mem_free((void *)r->found);
    tl_mem_free(r->denied);
    tl_mem_free(r->step);
    tl_sandbox_free(r->box);
    tl_mem_free(r);
}
