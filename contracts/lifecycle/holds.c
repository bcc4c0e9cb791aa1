/* Holds: what is set by hand, by facts, by disputes and by what befalls the debtors. */
#include "lifecycle.h"

#include "tl/check.h"
#include "tl/genesis_schema.h"
#include "tl/law.h"
#include "tl/tradeline.h"

#include <string.h>

void tl_holds_gather(struct work *w)
{
    struct tl_buf buf = tl_buf_by(w->rules, w->disputed, sizeof w->disputed);
    struct tl_list open = {TL_BYTES_NONE, 0};

    w->c.holds = w->c.manual_holds | w->c.fact_holds | tl_tradeline_fraud_hold(&w->c);
    for (uint32_t i = 0; i < w->c.disputes.count; i++) {
        w->c.holds |= 1u << w->dispute[i].hold;
        tl_list_add(&open, &buf, &tl_open_dispute_record, &w->dispute[i]);
    }
    TL_CHECK(!buf.full);
    w->c.disputes = open; /* the rules of law read the record */
}

void tl_hold_change(struct run *r, struct work *w, const struct tl_body_hold *b, bool set)
{
    uint32_t bit = 1u << b->hold;

    TL_CHECK(b->hold < TL_HOLDS);
    if (!set && (w->c.manual_holds & bit) == 0)
        tl_finding(r, w, TL_DECISION_ALERT, TL_ENTRY_HOLD_RELEASE, "no such hold was set");
    if (set)
        w->c.manual_holds |= bit;
    else
        w->c.manual_holds &= ~bit;
    tl_holds_gather(w);
    TL_INVARIANT((w->c.manual_holds & bit) == (set ? bit : 0));
}

/* What holds everybody who still owes it; or everybody, once nobody does. */
static uint32_t common_holds(const struct tl_facets *facets)
{
    uint32_t owing = TL_PERSONAL_HOLDS;
    uint32_t all = TL_PERSONAL_HOLDS;
    bool owed = false;

    for (uint32_t i = 0; i < tl_facets_debtors(facets); i++) {
        uint32_t holds = facets->debtor[i].d.holds;
        bool free = (holds & BIT(DISCHARGED)) != 0;

        all &= holds;
        owing &= free ? TL_PERSONAL_HOLDS : holds;
        owed = owed || !free;
    }
    return owed ? owing : all;
}

/* 11 USC 362(a) stays what is asked of who filed; 1201 and 1301 also what is asked of those
 * who owe a consumer's debt with him. */
static void stays_gather(struct work *w)
{
    uint32_t debtors = tl_facets_debtors(&w->facets);
    bool all = false;

    for (uint32_t i = 0; i < debtors; i++) {
        uint8_t chapter = w->facets.debtor[i].d.chapter;

        all = all || (w->c.debt_class == TL_DEBT_CONSUMER && (chapter == 12 || chapter == 13));
    }
    for (uint32_t i = 0; i < debtors; i++) {
        struct tl_debtor *d = &w->facets.debtor[i].d;

        d->holds &= ~BIT(BANKRUPTCY_STAY);
        d->holds |= all || d->chapter != 0 ? BIT(BANKRUPTCY_STAY) : 0u;
    }
}

/* A hold of persons holds the debt when it holds all who owe it. */
void tl_personal_gather(struct work *w)
{
    uint32_t all;

    stays_gather(w);
    all = common_holds(&w->facets);
    TL_CHECK((all & ~TL_PERSONAL_HOLDS) == 0);
    w->c.fact_holds = (w->c.fact_holds & ~TL_PERSONAL_HOLDS) | all;
    tl_holds_gather(w);
}

/* Its other clock runs once all who still owe the debt are bankrupt: while somebody is not,
 * the debt may perform.  A second word of the same filing is no new notice. */
void tl_bankruptcy_clock(struct work *w, int32_t on)
{
    bool owed = false;
    bool all = true;

    TL_CHECK(on != TL_DATE_NONE);
    for (uint32_t i = 0; i < tl_facets_debtors(&w->facets); i++) {
        const struct tl_debtor *d = &w->facets.debtor[i].d;
        bool owes = (d->holds & BIT(DISCHARGED)) == 0;

        owed = owed || owes;
        all = all && (!owes || d->chapter != 0);
    }
    if (!owed || !all)
        w->c.bankruptcy_on = TL_DATE_NONE;
    else if (w->c.bankruptcy_on == TL_DATE_NONE)
        w->c.bankruptcy_on = on;
}

static void timed_drop(struct tl_facets *facets, uint32_t at)
{
    TL_CHECK(at < facets->f.timed.count && facets->f.timed.count <= TL_TIMED_MAX);
    facets->f.timed.count--;
    memmove(&facets->timed[at], &facets->timed[at + 1],
            (facets->f.timed.count - at) * sizeof facets->timed[0]);
}

void tl_hold_end(struct work *w, enum tl_hold hold)
{
    for (uint32_t i = w->facets.f.timed.count; i-- > 0;) {
        if (w->facets.timed[i].hold == (uint8_t)hold)
            timed_drop(&w->facets, i);
    }
    w->c.fact_holds &= ~(1u << hold);
    tl_holds_gather(w);
    TL_INVARIANT((w->c.fact_holds >> hold & 1u) == 0);
}

/* Who relieves the debtor, or speaks for him, may end that sooner; who collects may not. */
static bool may_shorten(const struct run *r, const struct work *w, enum tl_hold hold,
                        int32_t until_on)
{
    const bool relieves = r->author.member == w->c.owner ||
                          (r->author.roles & (TL_ROLE_ADMIN | TL_ROLE_GATEWAY)) != 0;
    int32_t stands_until = TL_DATE_MAX;

    if ((w->c.fact_holds >> hold & 1u) == 0 || until_on == TL_DATE_NONE ||
        (relieves && !tl_run_by_portal(r)))
        return true;
    for (uint32_t i = 0; i < w->facets.f.timed.count; i++) {
        if (w->facets.timed[i].hold == (uint8_t)hold)
            stands_until = w->facets.timed[i].until_on;
    }
    return until_on >= stands_until;
}

/* Without an end it lasts until a fact lifts it; said again, it lasts anew. */
void tl_hold_until(struct run *r, struct work *w, const struct tl_entry *e, enum tl_hold hold,
                   int32_t until_on)
{
    struct tl_facets *facets = tl_work_facets(w);

    if (!may_shorten(r, w, hold, until_on)) {
        /* A rerun knows no keys, so it must not repeat this entry of the portal's. */
        tl_finding(r, w, tl_run_by_portal(r) ? TL_DECISION_DENIED : TL_DECISION_ALERT, e->type,
                   "what stands lasts longer, and goes on");
        return;
    }
    tl_hold_end(w, hold);
    if (until_on != TL_DATE_NONE && until_on <= r->clock.closed_on)
        return;                                     /* over already */
    TL_CHECK(facets->f.timed.count < TL_TIMED_MAX); /* there are so many such holds, each once */
    if (until_on != TL_DATE_NONE)
        facets->timed[facets->f.timed.count++] = (struct tl_timed){(uint8_t)hold, until_on};
    w->c.fact_holds |= 1u << hold;
    tl_holds_gather(w);
    TL_INVARIANT((w->c.holds >> hold & 1u) != 0 && facets->f.timed.count <= TL_TIMED_MAX);
}
