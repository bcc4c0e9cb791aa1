/* The bound on what a case's timers may cost at one go, and the case that passes it (ADR 93).
 *
 * Every round of tl_timers_run is charged here, whether a slice, an entry, a rerun or a report
 * about a person drives it.  The count begins when the case is loaded, so it does not depend on
 * where blocks are cut.  The policy has its own allowance: a member cannot stop the deadlines of
 * the law by writing a policy that never ends. */
#include "engine.h"

#include "tl/aside.h"
#include "tl/check.h"

static bool exceeds(const struct run *r, const struct effort *effort, uint32_t decisions_max)
{
    return tl_run_has(r, FIX_WORK_BOUND) &&
           (effort->rounds > r->k->case_rounds || effort->decisions > decisions_max);
}

bool tl_effort_spent(const struct run *r)
{
    return exceeds(r, &r->of_policy, POLICY_LEAVES_MAX) ||
           exceeds(r, &r->of_calendar, CALENDAR_LEAVES_MAX);
}

static void set_aside(struct run *r, struct work *w, enum tl_aside what, const char *says)
{
    struct why why = {.date = r->clock.closed_on + 1, .rule = "engine.set_aside", .citation = ""};

    TL_CHECK(what > w->c.aside);
    if (w->c.aside == TL_ASIDE_NONE)
        w->c.aside_on = why.date;
    w->c.aside = (uint8_t)what;
    r->unreviewed[0] = r->unreviewed[1] = 0;
    tl_why_add(&why, w->c.opened_leaf);
    tl_why_add(&why, r->clock.leaf);
    tl_decide(r, w, TL_DECISION_ALERT, &why, &(struct tl_body_finding){0, tl_bytes_str(says)});
}

void tl_effort_of_rule(struct run *r, struct work *w, uint32_t index, uint32_t decisions)
{
    r->of_policy.rounds++;
    r->of_policy.decisions += decisions;
    if (!exceeds(r, &r->of_policy, POLICY_LEAVES_MAX))
        return;
    w->c.aside_rule = (uint8_t)(index + 1u);
    set_aside(r, w, TL_ASIDE_POLICY,
              "set aside: its policy's rules kept falling due, so collection has stopped; correct "
              "the policy, then run: tally policy move");
}

void tl_effort_of_calendar(struct run *r, struct work *w, uint32_t decisions)
{
    r->of_calendar.rounds++;
    r->of_calendar.decisions += decisions;
    if (!exceeds(r, &r->of_calendar, CALENDAR_LEAVES_MAX))
        return;
    r->reviews += r->of_calendar.rounds; /* its envelope pays, as it does for rules */
    set_aside(r, w, TL_ASIDE_ALL,
              "set aside: its installments or deadlines kept falling due, so all its timers have "
              "stopped; to try again, run: tally policy move");
}

static void mark(struct run *r, const struct work *w, bool marked)
{
    static const uint8_t one = 1;
    const struct tl_state_key key = tl_key_aside(tl_host_of(w->c.owner), &w->c.id);

    if (w->c.aside != TL_ASIDE_NONE && r->status == TL_OK)
        tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&key),
                                      marked ? tl_bytes(&one, 1) : TL_BYTES_NONE));
}

void tl_aside_keep(struct run *r, const struct work *w)
{
    mark(r, w, !tl_case_ended(&w->c));
}

void tl_case_bring_back(struct run *r, struct work *w)
{
    mark(r, w, false);
    w->c.aside = TL_ASIDE_NONE;
    w->c.aside_on = 0;
    w->c.aside_rule = 0;
}

/* An envelope that has caused as much as one may: the rest of it is on record
 * and has to be sent again. */
bool tl_envelope_spent(const struct run *r)
{
    return r->next_leaf - r->envelope_leaf > ENVELOPE_LEAVES_MAX ||
           r->reviews > ENVELOPE_REVIEWS_MAX || r->touched_bytes > ENVELOPE_BYTES_MAX;
}
