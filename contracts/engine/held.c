/* What is held back: rules of the policy that were due and found no leave, for want of a row,
 * a licence or an agency, or for another rule; letters that a hold kept back until their stage
 * was over, which are not tried again.
 *
 * None is lost.  Each is said once, with what is missing, and tried again when the day is over on
 * which a fact of the case came, a table of law, a licence or an acceptance (day.c).  Besides that
 * every week; and every day for two months where a rule forbids what time alone may allow.  So
 * many cases that wait cost the day little. */
#include "engine.h"

#include "tl/check.h"
#include "tl/law.h"

enum { DAILY_DAYS = 60 };

static struct tl_held_back *held_of(struct work *w, uint32_t index)
{
    for (uint32_t i = 0; i < w->facets.f.held.count; i++) {
        if (w->facets.held[i].rule == index)
            return &w->facets.held[i];
    }
    return NULL;
}

/* Its date moved, another stage, a hold, or it has fired otherwise: then nothing is due. */
static bool still_due(const struct work *w, const struct tl_held_back *held)
{
    const struct tl_rule *rule = &w->policy->rule[held->rule];
    int64_t anchor = TL_DATE_NONE;

    return held->why != TL_HELD_BY_HOLD && w->c.aside == TL_ASIDE_NONE &&
           (rule->from_stages & tl_stage_bit((enum tl_stage)w->c.stage)) != 0 &&
           !tl_rule_spent(rule, &w->use[held->rule]) &&
           tl_wait_ends(w->policy, rule, &w->c) != TL_DATE_NONE &&
           !tl_policy_blocked(w->policy, &w->c, (enum tl_class)rule->action_class) &&
           (held->anchor == TL_DATE_NONE ||
            (tl_case_feature(&w->c, (enum tl_feature)rule->anchor, 0, &anchor) &&
             anchor == held->anchor));
}

/* The case has a day of the week of its own, by its random id: so many that wait since the same
 * day are not all tried on one. */
static int32_t next_try(const struct work *w, const struct tl_held_back *held)
{
    bool time_helps = held->why == TL_BROKEN && held->law != TL_LAW_US_11; /* a licence */
    int32_t next = held->tried_on + 1;

    if (time_helps && held->tried_on - held->since_on < DAILY_DAYS)
        return next;
    while ((uint32_t)next % HELD_DAYS_MAX != w->c.id.b[TL_ID_BYTES - 1u] % HELD_DAYS_MAX)
        next++;
    return next;
}

int32_t tl_held_due(const struct work *w, uint32_t *index)
{
    int32_t first = TL_DATE_NONE;

    for (uint32_t i = 0; i < w->facets.f.held.count; i++) {
        const struct tl_held_back *held = &w->facets.held[i];
        int32_t next = held->next_on;

        TL_CHECK(held->rule < w->policy->rule_count);
        if (next > TL_DATE_MAX || (first != TL_DATE_NONE && next >= first) || !still_due(w, held))
            continue;
        first = next;
        *index = held->rule;
    }
    return first;
}

static void put(struct tl_buf *out, const char *text)
{
    struct tl_bytes bytes = tl_bytes_str(text);

    tl_buf_put(out, bytes.ptr, bytes.len);
}

static void say(struct run *r, struct work *w, const struct tl_held_back *held, const char *more,
                const struct why *why)
{
    uint8_t text[160]; /* of a finding */
    struct tl_buf out = tl_buf(text, sizeof text);
    struct tl_body_finding body = {0, TL_BYTES_NONE};

    put(&out, "held back: ");
    tl_held_reason(&out, held->law, held->why, w->c.jurisdiction);
    put(&out, more);
    TL_CHECK(!out.full);
    body.why = tl_buf_bytes(&out);
    tl_decide(r, w, TL_DECISION_ALERT, why, &body);
}

/* Room for one more; what will not be tried again gives way.  NULL: there is none. */
static struct tl_held_back *held_add(struct work *w, uint32_t index, int32_t since_on)
{
    struct tl_facets *facets = tl_work_facets(w);
    struct tl_held_back *held = NULL;

    if (facets->f.held.count < TL_HELD_MAX)
        held = &facets->held[facets->f.held.count++];
    for (uint32_t i = 0; held == NULL && i < TL_HELD_MAX; i++) {
        if (facets->held[i].why == TL_HELD_BY_HOLD)
            held = &facets->held[i];
    }
    if (held != NULL)
        *held = (struct tl_held_back){
            .rule = (uint8_t)index, .since_on = since_on, .tried_on = TL_DATE_NONE};
    return held;
}

void tl_held_note(struct run *r, struct work *w, uint32_t index, const struct why *why)
{
    const struct tl_rule *rule = &w->policy->rule[index];
    struct tl_held_back *held = held_of(w, index);
    int64_t anchor = TL_DATE_NONE;
    bool told = held != NULL && held->law == r->refused_by && held->why == r->refused_why;

    if (!r->refused || !tl_run_has(r, FIX_LAW_TABLES))
        return;
    if (!tl_case_feature(&w->c, (enum tl_feature)rule->anchor, 0, &anchor))
        anchor = TL_DATE_NONE;
    if (held == NULL)
        held = held_add(w, index, why->date);
    if (held != NULL) {
        held->anchor = (int32_t)anchor;
        held->tried_on = later(held->tried_on, why->date);
        held->law = r->refused_by;
        held->why = r->refused_why;
        held->next_on = next_try(w, held);
    }
    if (!told)
        say(r, w, &(struct tl_held_back){.law = r->refused_by, .why = r->refused_why}, "", why);
}

void tl_held_tried(struct work *w, uint32_t index, int32_t on, bool waits)
{
    struct tl_held_back *held = held_of(w, index);

    TL_CHECK(held != NULL && on > held->tried_on);
    held->tried_on = on;
    held->next_on = waits ? on + 1 : next_try(w, held);
}

void tl_held_wake(struct work *w, int32_t by_on)
{
    for (uint32_t i = 0; i < w->facets.f.held.count; i++) {
        struct tl_held_back *held = &w->facets.held[i];

        held->next_on = sooner(held->next_on, later(held->tried_on + 1, by_on));
    }
}

void tl_held_over(struct work *w, uint32_t index)
{
    struct tl_held_back *held = held_of(w, index);

    if (held != NULL)
        *held = w->facets.held[--w->facets.f.held.count];
}

/* ---- letters whose stage is over ----------------------------------------- */

/* The hold that keeps the rule from acting; TL_HOLDS: an unconfirmed report. */
static uint32_t hold_of(const struct work *w, const struct tl_rule *rule)
{
    uint32_t hold = 0;

    while (hold < TL_HOLDS && ((w->c.holds >> hold & 1u) == 0 ||
                               (w->policy->hold_masks[hold] >> rule->action_class & 1u) == 0))
        hold++;
    return hold;
}

/* The day a letter was due that only a hold kept back, and that the next stage does not send. */
static int32_t missed_on(const struct work *w, const struct tl_case *unheld, uint32_t index,
                         enum tl_stage to, int32_t on)
{
    const struct tl_rule *rule = &w->policy->rule[index];
    int32_t due;

    if (!tl_rule_is_outward(rule) || rule->action != TL_ACTION_ACTION_DUE ||
        (rule->from_stages & tl_stage_bit(to)) != 0 ||
        !tl_policy_blocked(w->policy, &w->c, (enum tl_class)rule->action_class))
        return TL_DATE_NONE;
    due = tl_step_due(w->policy, index, unheld, w->use);
    return due != TL_DATE_NONE && due <= on && tl_rule_guard_holds(rule, &w->c, on) ? due
                                                                                    : TL_DATE_NONE;
}

/* One that never came: kept for the report, where there is room. */
static void missed_keep(struct work *w, struct tl_held_back missed)
{
    struct tl_held_back *held = held_of(w, missed.rule);

    if (held == NULL)
        held = held_add(w, missed.rule, missed.since_on);
    if (held != NULL)
        *held = missed;
}

void tl_held_missed(struct run *r, struct work *w, enum tl_stage to, const struct why *why)
{
    struct tl_case unheld = w->c;
    struct tl_held_back first = {0};
    uint32_t count = 0;
    struct why reason = *why;

    if ((w->c.holds == 0 && !w->c.unconfirmed) || !tl_run_has(r, FIX_STEP_DISTANCE))
        return;
    unheld.holds = 0;
    unheld.unconfirmed = false;
    for (uint32_t i = 0; i < w->policy->rule_count; i++) {
        const struct tl_rule *rule = &w->policy->rule[i];
        int32_t due = missed_on(w, &unheld, i, to, why->date);
        struct tl_held_back missed = {(uint8_t)i, TL_DATE_NONE,    due,         why->date,
                                      0,          TL_HELD_BY_HOLD, TL_DATE_NONE};

        if (due == TL_DATE_NONE)
            continue;
        missed.law = (uint8_t)hold_of(w, rule);
        missed_keep(w, missed);
        first = count++ == 0 ? missed : first;
    }
    if (count == 0)
        return;
    reason.rule = w->policy->rule[first.rule].id;
    reason.citation = w->policy->rule[first.rule].citation;
    say(r, w, &first, count > 1 ? "; nor did others: tally report held" : "", &reason);
}
