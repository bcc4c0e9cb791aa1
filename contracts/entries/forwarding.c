/* An agency's case goes to an attorney, and the agency advances the costs of the suit. */
#include "entries.h"

#include "run/guest_terms.h"
#include "run/mandate_terms.h"

#include "tl/law.h"

static const char *counsel_find(struct run *r, const struct work *w,
                                const struct tl_body_forwarded *b, uint32_t *counsel)
{
    *counsel = w->c.earner; /* it records the steps of an outside firm */
    if ((b->counsel.len == 0) == (b->firm.len == 0))
        return "it must name either a member or an outside firm";
    if (b->counsel.len == 0)
        return NULL;
    if (!tl_run_party_find(r, b->counsel, counsel) ||
        (tl_party_roles(r, *counsel) & TL_ROLE_LAW_FIRM) == 0)
        return "no law firm has that name";
    return tl_is_guest(*counsel) && !tl_guest_takes_part(r, *counsel, r->clock.closed_on + 1)
               ? TL_NO_GUEST_SAYS
               : NULL;
}

void tl_apply_forwarded(struct run *r, struct work *w, const struct tl_body_forwarded *b)
{
    const struct tl_mandate_terms terms = tl_mandate_of_case(r, &w->c);
    uint32_t counsel = 0;
    const char *fault = counsel_find(r, w, b, &counsel);

    if (w->c.placement != TL_PLACEMENT_PLACED || !terms.active || !terms.sues)
        fault = "no agency has the debt under a mandate that allows suits";
    else if (w->c.legal < TL_LEGAL_RELEASED || w->c.legal > TL_LEGAL_JUDGED)
        fault = "the owner has not approved a suit";
    if (fault != NULL) {
        tl_finding(r, w, TL_DECISION_DENIED, TL_ENTRY_FORWARDED, fault);
        return;
    }
    if (!w->c.forwarded && tl_run_has(r, FIX_SAME_COMMISSION))
        w->c.forwarded_on = w->on;
    w->c.forwarded = true;
    w->c.counsel = counsel;
    w->c.legal_commission_bp = terms.legal_commission_bp;
    w->c.attorney_fee_bp = terms.attorney_fee_bp;
}

/* The debtor owes none of it, unless a court awards it. */
void tl_apply_cost_advanced(struct run *r, struct work *w, const struct tl_body_amount *b)
{
    const struct tl_mandate_terms terms = tl_mandate_of_case(r, &w->c);
    const char *fault = NULL;

    if (!w->c.forwarded || !terms.active)
        fault = "costs are advanced under a mandate, once the debt is forwarded to an attorney";
    else if (b->amount_minor <= 0)
        fault = "the amount is not above zero";
    else if (b->amount_minor > terms.cost_limit_minor - w->c.legal_costs_minor)
        fault = "the costs would exceed the mandate's limit; ask the owner to raise it";
    if (fault != NULL) {
        tl_finding(r, w, TL_DECISION_DENIED, TL_ENTRY_COST_ADVANCED, fault);
        return;
    }
    w->c.legal_costs_minor += b->amount_minor;
    w->c.advanced_minor += b->amount_minor;
}
