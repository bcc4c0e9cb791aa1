/* What befalls the person who owes, what the law makes of it at once, and who
 * spoke to whom.
 *
 * These holds come from facts of law.  HOLD_RELEASE, a member's own word, does
 * not lift them; only the fact that ends them does. */
#include "balance/balance.h"
#include "entries.h"
#include "lifecycle/lifecycle.h"

#include "tl/check.h"
#include "tl/genesis_schema.h"
#include "tl/law.h"

struct event {
    uint16_t type;
    bool set;    /* or lifted */
    bool recall; /* no agency may go on */
    uint32_t holds;
    const char *rule;
    const char *citation;
};

static const struct event events[] = {
    {TL_ENTRY_CEASE_COMMUNICATION, true, false, BIT(CEASE), "engine.cease",
     "15 USC 1692c(c); 12 CFR 1006.6(c)"},
    {TL_ENTRY_REFUSAL_TO_PAY, true, false, BIT(CEASE), "engine.cease",
     "15 USC 1692c(c); 12 CFR 1006.6(c)"},
    {TL_ENTRY_ATTORNEY_REPRESENTED, true, false, BIT(ATTORNEY), "engine.attorney",
     "15 USC 1692c(a)(2); 12 CFR 1006.6(b)(2)"},
    {TL_ENTRY_ATTORNEY_ENDED, false, false, BIT(ATTORNEY), "engine.attorney", ""},
    {TL_ENTRY_BANKRUPTCY_FILED, true, true, BIT(BANKRUPTCY_STAY), "engine.stay", "11 USC 362(a)"},
    {TL_ENTRY_BANKRUPTCY_DISMISSED, false, false, BIT(BANKRUPTCY_STAY), "engine.stay",
     "11 USC 362(c)"},
    {TL_ENTRY_BANKRUPTCY_DISCHARGED, false, false, BIT(BANKRUPTCY_STAY), "engine.discharge",
     "11 USC 524(a)"},
    {TL_ENTRY_REAFFIRMED, false, false, BIT(BANKRUPTCY_STAY), "engine.reaffirmed", "11 USC 524(c)"},
    {TL_ENTRY_SCRA_ENDED, false, false, BIT(SCRA), "engine.service", "50 USC 3937"},
    {TL_ENTRY_TRAFFICKING_BLOCK, true, false, BIT(TRAFFICKING_BLOCK), "engine.trafficking",
     "12 CFR 1022.142"},
    {TL_ENTRY_TRAFFICKING_ENDED, false, false, BIT(TRAFFICKING_BLOCK), "engine.trafficking",
     "12 CFR 1022.142(g)"},
    {TL_ENTRY_DECEASED, true, false, BIT(DECEASED), "engine.deceased", "12 CFR 1006.6(a)(4)"},
    {TL_ENTRY_IDTHEFT_REPORT, true, false, BIT(FRAUD_INVESTIGATION), "engine.idtheft",
     "15 USC 1681s-2(a)(6)(B)"},
    {TL_ENTRY_IDTHEFT_BLOCK, true, true, BIT(IDTHEFT_BLOCK), "engine.idtheft", "15 USC 1681m(f)"},
    {TL_ENTRY_IDTHEFT_RESCIND, false, false, BIT(IDTHEFT_BLOCK) | BIT(FRAUD_INVESTIGATION),
     "engine.idtheft", "15 USC 1681c-2(c)"},
};

static const struct event *event_of(uint16_t type)
{
    for (uint32_t i = 0; i < sizeof events / sizeof events[0]; i++) {
        if (events[i].type == type)
            return &events[i];
    }
    return NULL;
}

bool tl_person_entry(uint16_t type)
{
    return event_of(type) != NULL;
}

/* Nobody owes a discharged debt any more; its hold stays for ever. */
static void discharge(struct run *r, struct work *w, const struct tl_entry *e, uint8_t whom_of,
                      const struct why *why)
{
    tl_work_debtor(w, whom_of)->d.holds |= BIT(DISCHARGED);
    tl_personal_gather(w);
    if ((w->c.fact_holds & BIT(DISCHARGED)) == 0)
        return; /* others still owe it */
    if (tl_case_ended(&w->c)) {
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "the debt had ended before it was discharged");
        return;
    }
    tl_void_note_fact(r, w);
    (void)tl_balance_lower(r, w, tl_case_balance(&w->c));
    TL_CHECK(tl_case_balance(&w->c) == 0);
    tl_stage_set(r, w, TL_STAGE_DISCHARGED, why);
    TL_INVARIANT(w->c.stage == TL_STAGE_DISCHARGED);
}

/* Which of the debtors it befell. */
static uint8_t whom(const struct tl_entry *e, const union tl_body *b)
{
    if (e->type == TL_ENTRY_CEASE_COMMUNICATION || e->type == TL_ENTRY_REFUSAL_TO_PAY)
        return b->cease.debtor;
    if (e->type == TL_ENTRY_BANKRUPTCY_FILED)
        return b->bankruptcy.debtor;
    if (e->type == TL_ENTRY_BANKRUPTCY_DISCHARGED)
        return b->discharge.debtor;
    return e->type == TL_ENTRY_DECEASED ? b->deceased.debtor : b->person.debtor;
}

/* A stay follows from the bankruptcies that run: one begins, or the debtor's own ends. */
static bool stay_change(struct work *w, const struct tl_entry *e, const union tl_body *b,
                        uint8_t debtor)
{
    struct tl_debtor *d = &tl_work_debtor(w, debtor)->d;
    bool ran = d->chapter != 0;

    d->chapter = 0;
    if (e->type == TL_ENTRY_BANKRUPTCY_FILED)
        d->chapter = b->bankruptcy.chapter == 0 ? 7 : b->bankruptcy.chapter;
    tl_personal_gather(w);
    return ran || d->chapter != 0;
}

/* False: there was nothing to lift. */
static bool befall(struct work *w, const struct event *event, uint8_t debtor)
{
    uint32_t *own = &tl_work_debtor(w, debtor)->d.holds;
    bool was = ((*own | w->c.fact_holds) & event->holds) != 0;
    uint32_t of_case = event->holds & ~TL_PERSONAL_HOLDS;

    TL_CHECK(debtor < TL_DEBTORS_MAX && event->holds != 0);
    if (event->set) {
        *own |= event->holds & TL_PERSONAL_HOLDS;
        w->c.fact_holds |= of_case;
    } else {
        *own &= ~event->holds;
        w->c.fact_holds &= ~of_case;
    }
    tl_personal_gather(w);
    return was || event->set;
}

/* Its last day is the one before, unless it had ended by then. */
static void service_ended(struct work *w, struct tl_debtor *d, int32_t on)
{
    if (d->service_from_on == TL_DATE_NONE)
        return;
    tl_interest_unserved(w, d);
    d->service_until_on = sooner(d->service_until_on, on - 1);
    tl_interest_serve(w);
}

/* A charge-off's clock runs from the first word of a fraud, and only while it stands. */
static void fraud_clock(struct work *w, const struct tl_entry *e)
{
    if (e->type == TL_ENTRY_IDTHEFT_REPORT || e->type == TL_ENTRY_IDTHEFT_BLOCK)
        w->c.idtheft_on = sooner(w->c.idtheft_on, e->value_date);
    else if (e->type == TL_ENTRY_IDTHEFT_RESCIND &&
             (w->c.fact_holds & BIT(FRAUD_INVESTIGATION)) == 0)
        w->c.idtheft_on = TL_DATE_NONE;
}

/* Another attorney, or none: what was arranged with the last one is over.  Who wants no more
 * letters wants no answer to what he wrote before.  After a death others are asked anew, now
 * for who acts for the estate. */
static void spoken_anew(const struct run *r, struct tl_debtor *d, const struct tl_entry *e)
{
    bool attorney = e->type == TL_ENTRY_ATTORNEY_REPRESENTED || e->type == TL_ENTRY_ATTORNEY_ENDED;
    bool cease = e->type == TL_ENTRY_CEASE_COMMUNICATION || e->type == TL_ENTRY_REFUSAL_TO_PAY;

    if (!tl_run_has(r, FIX_PERSON_LAW))
        return;
    if (attorney || cease || e->type == TL_ENTRY_DECEASED)
        d->answers = 0;
    if (e->type == TL_ENTRY_DECEASED)
        d->location_calls = 0;
    if (!attorney)
        return;
    d->attorney_asked_on = d->pressed_on = TL_DATE_NONE;
    d->direct = 0;
}

/* What an event says beyond its hold. */
static void remember(const struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *b)
{
    struct tl_facet *f = &w->facets.f;

    if (e->type == TL_ENTRY_CEASE_COMMUNICATION || e->type == TL_ENTRY_REFUSAL_TO_PAY)
        w->c.ceased_on = e->value_date;
    else if (e->type == TL_ENTRY_DECEASED)
        w->c.deceased_on =
            b->deceased.died_on == TL_DATE_NONE ? e->value_date : b->deceased.died_on;
    if (e->type == TL_ENTRY_IDTHEFT_REPORT && (r->author.roles & TL_ROLE_BUREAU) != 0)
        f->idtheft_bureau = tl_host_of(r->author.member);
    if (e->type == TL_ENTRY_IDTHEFT_REPORT && (r->author.roles & TL_ROLE_BUREAU) != 0)
        f->idtheft_reported_on = e->value_date; /* its term to block begins */
    else if (e->type == TL_ENTRY_IDTHEFT_BLOCK || e->type == TL_ENTRY_IDTHEFT_RESCIND)
        f->idtheft_reported_on = TL_DATE_NONE;
    else if (e->type == TL_ENTRY_REAFFIRMED)
        f->reaffirmed = true;
    else if (e->type == TL_ENTRY_ATTORNEY_REPRESENTED)
        tl_work_debtor(w, b->person.debtor)->d.attorney_asked_on = TL_DATE_NONE; /* another one */
    else if (e->type == TL_ENTRY_SCRA_ENDED)
        service_ended(w, &tl_work_debtor(w, b->person.debtor)->d, e->value_date);
    else if (e->type == TL_ENTRY_BANKRUPTCY_FILED)
        w->c.bankruptcy = b->bankruptcy.chapter;
    if (!r->relaying) /* no fraud was discovered in this debt */
        fraud_clock(w, e);
    if (tl_run_has(r, FIX_ONE_PERSON) &&
        (e->type == TL_ENTRY_REAFFIRMED || e->type == TL_ENTRY_BANKRUPTCY_DISCHARGED))
        tl_work_debtor(w, whom(e, b))->d.bankruptcy_over_on = e->value_date;
}

void tl_apply_person(struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *b)
{
    struct event own = *event_of(e->type);
    const struct event *event = &own;
    struct why why = tl_why_entry(r, w->c.floor_on, event->rule, event->citation);

    TL_CHECK((event->holds >> TL_HOLDS) == 0);
    if (event->rule == events[0].rule && !b->cease.written) {
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "not in writing: it binds nobody yet");
        return;
    }
    if (tl_rescind_denied(r, w, e))
        return;
    own.holds = tl_blocks_change(r, w, e->type, own.holds);
    if (own.holds == 0) {
        tl_finding(r, w, TL_DECISION_ALERT, e->type,
                   "another member reported it too, so it stands");
        return;
    }
    if (event->holds == BIT(BANKRUPTCY_STAY) ? !stay_change(w, e, b, whom(e, b))
                                             : !befall(w, event, whom(e, b)))
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "nothing of the kind was on record");
    remember(r, w, e, b);
    spoken_anew(r, &tl_work_debtor(w, whom(e, b))->d, e);
    if (event->recall && w->c.placement != TL_PLACEMENT_NONE &&
        (w->c.fact_holds & event->holds) == event->holds)
        tl_placement_end(r, w, &why);
    if (e->type == TL_ENTRY_BANKRUPTCY_DISCHARGED && b->discharge.in_scope)
        discharge(r, w, e, b->discharge.debtor, &why);
    tl_bankruptcy_clock(w, e->value_date);
}
