/* DEBT_FACTS, and what a buyer's case keeps of them. */
#include "tl/debt_facts.h"

#include "entries.h"

#include "tl/product.h"

void tl_apply_debt_facts(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_debt_facts *b)
{
    const char *fault = tl_debt_facts_fault(b, e->value_date);

    if (fault != NULL) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
        return;
    }
    /* What waited for a fact happens today, whichever day the entry has. */
    w->c.floor_on = later(w->c.floor_on, r->clock.closed_on + 1);
    (void)tl_debt_facts_apply(&w->c, b, r->clock.closed_on + 1);
}

/* What the seller's own entries showed is a row of the sale to the buyer. */
static uint8_t handed_over(uint8_t by)
{
    return by == TL_GIVEN_BY_LEDGER ? (uint8_t)TL_GIVEN_BY_ROW : by;
}

void tl_debt_facts_inherit(const struct run *r, struct work *w, const struct tl_case *old)
{
    struct tl_body_debt_facts facts = tl_debt_facts_of(old);
    const int32_t commenced_on = tl_case_commenced_on(old);

    if (!tl_run_has(r, FIX_DEBT_FACTS))
        return;
    if (facts.kind_by == TL_GIVEN_BY_LEDGER && w->c.product.len != 0 &&
        !tl_product_is_medical(old->product))
        facts.kind_by = TL_GIVEN_BY_NONE; /* the buyer's own product stands */
    facts.kind_by = handed_over(facts.kind_by);
    facts.charged_off_by = handed_over(facts.charged_off_by);
    w->c.commenced_known = facts.delinquent_by == TL_GIVEN_BY_LEDGER;
    facts.delinquent_by = old->stated_delinquent_by;
    facts.paid_by = handed_over(facts.paid_by);
    if (!tl_run_has(r, FIX_SALES)) { /* the seller's own payments were only in `began_on` */
        facts.paid_by = old->stated_paid_by;
        facts.paid_on = old->stated_paid_on;
    }
    (void)tl_debt_facts_apply(&w->c, &facts, r->clock.closed_on + 1);
    w->c.commenced_by_on = old->furnished_on != TL_DATE_NONE && commenced_on != TL_DATE_NONE
                               ? commenced_on
                               : old->commenced_by_on;
    /* No payment restarted the time to sue, so a corrected delinquency must be able to move it. */
    if (w->facets.f.began_on == commenced_on)
        w->facets.f.began_on = TL_DATE_NONE;
}
