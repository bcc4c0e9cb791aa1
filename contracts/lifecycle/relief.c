/* Holds that end by a day, terms of law that pass, relief a debtor is given. */
#include "balance/balance.h"
#include "lifecycle.h"
#include "lines.h"

#include "tl/check.h"
#include "tl/law.h"

/* ---- holds with an end -------------------------------------------------- */

static bool timed_first(const struct work *w, uint32_t *at)
{
    bool found = false;

    for (uint32_t i = 0; i < w->facets.f.timed.count; i++) {
        if (!found || w->facets.timed[i].until_on < w->facets.timed[*at].until_on)
            *at = i;
        found = true;
    }
    return found;
}

/* Service ends for each who serves on a day of his own. */
static bool service_first(const struct work *w, uint32_t *debtor, int32_t *until_on)
{
    *until_on = TL_DATE_NONE;
    for (uint32_t i = 0; i < tl_facets_debtors(&w->facets); i++) {
        const struct tl_debtor *d = &w->facets.debtor[i].d;

        if ((d->holds >> TL_HOLD_SCRA & 1u) == 0 || d->service_until_on == TL_DATE_NONE ||
            (*until_on != TL_DATE_NONE && d->service_until_on >= *until_on))
            continue;
        *debtor = i;
        *until_on = d->service_until_on;
    }
    return *until_on != TL_DATE_NONE;
}

/* ---- terms -------------------------------------------------------------- */

/* A term is over when its last day is. */
int32_t tl_terms_due(const struct work *w)
{
    int32_t due = TL_DATE_NONE;
    enum tl_law rule;
    uint32_t at = 0;
    int32_t served;

    if (!tl_law_next(w->policy, &w->c, &w->facets, &rule, &due))
        due = TL_DATE_NONE;
    if (timed_first(w, &at))
        due = sooner(due, w->facets.timed[at].until_on);
    return service_first(w, &at, &served) ? sooner(due, served) : due;
}

static void term_missed(struct run *r, struct work *w, enum tl_law rule, int32_t due_on)
{
    const struct tl_law_rule *law = tl_law_rule(rule);
    struct tl_facets *facets = tl_work_facets(w);
    struct why why = {later(due_on, w->c.floor_on), law->id, law->citation, {r->clock.leaf}, 0};
    uint32_t at = 0;

    TL_CHECK(due_on != TL_DATE_NONE && due_on <= r->clock.closed_on);
    tl_why_add(&why, r->clock.leaf);
    tl_why_add(&why, w->c.opened_leaf);
    while (at < facets->f.missed.count && facets->missed[at].rule != (uint8_t)rule)
        at++;
    TL_CHECK(at < TL_MISSED_MAX); /* one for each rule with a term */
    facets->missed[at] = (struct tl_missed){(uint8_t)rule, due_on};
    if (at == facets->f.missed.count)
        facets->f.missed.count++;
    tl_violation(r, w, &why, 0, tl_bytes_str(law->says),
                 tl_law_duty(rule, due_on, w->policy, &w->c, facets));
    for (uint32_t i = 0; i < w->c.disputes.count && rule == TL_LAW_FC_09; i++) {
        struct tl_open_dispute *dispute = &w->dispute[i];

        if (tl_acdv_is(r, dispute) && !dispute->lapsed && tl_acdv_due(w, dispute) == due_on)
            tl_acdv_lapse(r, w, dispute, why);
    }
}

/* A hold is gone whose last day was `until_on`. */
static void hold_ended(struct run *r, struct work *w, int32_t until_on)
{
    struct why why = {later(until_on, w->c.floor_on), "engine.hold_over", "", {0}, 0};
    struct tl_body_finding body = {0, tl_bytes_str("a hold has reached its last day")};

    TL_CHECK(why.date <= r->clock.closed_on);
    tl_why_add(&why, r->clock.leaf);
    w->on = until_on + 1;
    tl_interest_follow(w);
    tl_decide(r, w, TL_DECISION_ALERT, &why, &body);
}

/* One hold that was to last until that day or sooner; false: there is none. */
static bool timed_over(struct run *r, struct work *w, int32_t day)
{
    uint32_t at = 0;
    int32_t until_on;

    if (timed_first(w, &at) && w->facets.timed[at].until_on <= day) {
        until_on = w->facets.timed[at].until_on;
        tl_hold_end(w, (enum tl_hold)w->facets.timed[at].hold);
    } else if (service_first(w, &at, &until_on) && until_on <= day) {
        w->facets.debtor[at].d.holds &= ~(1u << TL_HOLD_SCRA);
        tl_personal_gather(w);
    } else {
        return false;
    }
    hold_ended(r, w, until_on);
    return true;
}

void tl_terms_judge(struct run *r, struct work *w, int32_t day)
{
    enum tl_law rule = TL_LAW_JU_01;
    int32_t due = TL_DATE_NONE;
    bool found;

    if (timed_over(r, w, day))
        return;
    found = tl_law_next(w->policy, &w->c, &w->facets, &rule, &due);
    TL_CHECK(found && due == day);
    term_missed(r, w, rule, due);
}

/* ---- relief ------------------------------------------------------------- */

/* The debtor serves, or is known now to have served until a day that is over. */
static void service_note(const struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_service *b)
{
    struct tl_debtor *d = &tl_work_debtor(w, b->debtor)->d;
    bool over = b->until_on != TL_DATE_NONE && b->until_on <= r->clock.closed_on;
    int32_t now = w->on;

    TL_CHECK(b->debtor < TL_DEBTORS_MAX);
    tl_interest_unserved(w, d);
    d->service_from_on = b->from_on == TL_DATE_NONE ? e->value_date : b->from_on;
    d->service_until_on = b->until_on;
    d->holds &= ~(1u << TL_HOLD_SCRA);
    d->holds |= over ? 0u : 1u << TL_HOLD_SCRA;
    tl_personal_gather(w);
    tl_interest_serve(w);
    if (!over)
        return;
    w->on = b->until_on + 1; /* the cap of service that was thought to last */
    tl_interest_follow(w);
    w->on = now;
}

/* 50 USC 3937(a)(2): what ran above the rate since service began is forgiven, not deferred.
 * The terms' interest is worked out anew from that day; what the entry says was in excess
 * includes it, the rest was charged by the owner. */
void tl_apply_service(struct run *r, struct work *w, const struct tl_entry *e,
                      const struct tl_body_service *b)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.service", "50 USC 3937(a)(2)");
    int64_t less = b->excess_minor;
    int64_t booked = w->c.interest_booked_minor;
    int32_t now = w->on;

    TL_CHECK(less >= 0);
    service_note(r, w, e, b);
    if (!tl_interest_served(w, &tl_work_debtor(w, b->debtor)->d)) {
        if (less > 0)
            tl_finding(r, w, TL_DECISION_ALERT, e->type,
                       "a debt taken on in service is not capped");
        return;
    }
    w->on = sooner(b->from_on, now);
    tl_interest_correct(r, w, &why);
    w->on = now;
    if (w->c.interest_booked_minor < booked)
        less -= booked - w->c.interest_booked_minor;
    if (less > w->c.interest_minor) {
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "more interest is forgiven than is owed");
        less = w->c.interest_minor;
    }
    if (less <= 0 || tl_amount_out_of_range(&w->c))
        return;
    tl_bucket_restate(r, w, TL_BUCKET_INTEREST, w->c.interest_minor - less);
    tl_case_settle(r, w, &why);
}
