/* Stages, and the ends that a stage brings with it: of custody, of deals.  A case that ends leaves
 * its agency, and one that leaves its agency changes its stage: the two call each other once. */
#include "balance/balance.h"
#include "case/case.h"
#include "lifecycle.h"
#include "run/mandate_terms.h"

#include "tl/check.h"
#include "tl/tradeline.h"

bool tl_deal_runs(const struct tl_case *c)
{
    return c->deal >= TL_DEAL_SETTLEMENT;
}

/* NOLINTNEXTLINE(misc-no-recursion): once, see above */
void tl_stage_set(struct run *r, struct work *w, enum tl_stage to, const struct why *why)
{
    struct tl_body_stage body = {w->c.stage, (uint8_t)to};
    bool late = to >= TL_STAGE_OVERDUE && to < TL_STAGE_PAID;

    TL_CHECK(tl_stage_bit(to) != 0);
    if (w->c.stage == (uint8_t)to)
        return;
    if (to >= TL_STAGE_PAID)
        tl_promise_ends(r, w, why);
    w->c.stage = (uint8_t)to;
    w->c.stage_on = why->date;
    /* FCRA 623(a)(5): the first missed payment; once set it stays. */
    if (late && w->c.commenced_on == TL_DATE_NONE)
        w->c.commenced_on = w->c.due_on;
    tl_decide(r, w, TL_DECISION_STAGE_CHANGED, why, &body);
    if (tl_case_ended(&w->c))
        tl_deals_clear(w);
    if (tl_case_ended(&w->c) && w->c.placement != TL_PLACEMENT_NONE) {
        struct why reason = *why;

        w->c.agent_stays = (to == TL_STAGE_PAID || to == TL_STAGE_SETTLED) &&
                           w->c.placement == TL_PLACEMENT_PLACED &&
                           tl_mandate_of_case(r, &w->c).active;
        reason.rule = "engine.recall_ended";
        reason.citation = "nobody collects a debt that has ended";
        tl_placement_end(r, w, &reason);
    }
    TL_INVARIANT(tl_work_ok(w));
}

/* Who agreed on a deal before the debt was late is not pressed while it runs, nor is he late
 * with what it has put off: collection begins there once the deal is broken. */
void tl_stage_reach(struct run *r, struct work *w, enum tl_stage to, const struct why *why)
{
    int32_t commenced_on = w->c.commenced_on;

    if (!tl_run_has(r, FIX_STEP_DISTANCE) || !tl_deal_runs(&w->c) || to < TL_STAGE_OVERDUE ||
        w->c.stage >= TL_STAGE_OVERDUE) {
        tl_stage_set(r, w, to, why);
        return;
    }
    w->c.resume_stage = (uint8_t)to;
    tl_stage_set(r, w, TL_STAGE_RESOLUTION, why);
    w->c.commenced_on = commenced_on;
}

/* Back to where collection was, once nothing is left to resolve. */
void tl_stage_resume(struct run *r, struct work *w, const struct why *why)
{
    if (w->c.disputes.count == 0 && !tl_deal_runs(&w->c) && w->c.stage == TL_STAGE_RESOLUTION)
        tl_stage_set(r, w, (enum tl_stage)w->c.resume_stage, why);
    TL_INVARIANT(w->c.disputes.count > 0 || tl_deal_runs(&w->c) ||
                 w->c.stage != TL_STAGE_RESOLUTION);
}

/* Whoever had the case then may not have it now, and a suit may be over. */
enum tl_stage tl_stage_again(const struct work *w, enum tl_stage back)
{
    if ((back == TL_STAGE_PLACED && w->c.placement != TL_PLACEMENT_PLACED) ||
        (back == TL_STAGE_LEGAL && !tl_suit_is_open(&w->c)))
        return w->c.charged_off ? TL_STAGE_CHARGED_OFF : TL_STAGE_INTERNAL;
    return back;
}

void tl_case_reopen(struct run *r, struct work *w, const struct why *why)
{
    enum tl_stage back = (enum tl_stage)w->c.reopen_stage;

    TL_CHECK(tl_case_ended(&w->c));
    if (back == TL_STAGE_RESOLUTION && w->c.disputes.count == 0)
        back = (enum tl_stage)w->c.resume_stage;
    tl_stage_set(r, w, tl_stage_again(w, back), why);
}

void tl_deals_clear(struct work *w)
{
    w->c.deal = w->c.broken_deal = TL_DEAL_NONE;
    w->c.deal_next_on = w->c.deal_debit_on = TL_DATE_NONE;
    w->c.promise_on = TL_DATE_NONE;
    TL_INVARIANT(!tl_deal_runs(&w->c));
}

struct tl_body_placement tl_placement_body(const struct work *w)
{
    TL_CHECK(tl_is_party(w->c.agency) && tl_case_balance(&w->c) >= 0);
    return (struct tl_body_placement){w->c.agency, w->c.tier, tl_case_balance(&w->c)};
}

static const char *furnisher_duty(const struct run *r, const struct work *w)
{
    if (!tl_run_has(r, FIX_TRADELINES))
        return "the agency furnished this debt: it deletes what it did";
    return tl_tradeline_paid(&w->c)
               ? "the agency reported this debt: its next file must update the tradeline"
               : "the agency reported this debt: its next file must delete the tradeline";
}

/* Back to the owner, whatever it was. */
/* NOLINTNEXTLINE(misc-no-recursion): once, see above */
void tl_placement_end(struct run *r, struct work *w, const struct why *why)
{
    struct tl_body_placement body = tl_placement_body(w);
    bool placed = w->c.placement == TL_PLACEMENT_PLACED;
    enum tl_stage back = w->c.charged_off ? TL_STAGE_CHARGED_OFF : TL_STAGE_INTERNAL;

    TL_CHECK(w->c.placement != TL_PLACEMENT_NONE);
    if (placed)
        tl_costs_invoice(r, w, why);
    w->c.placement = TL_PLACEMENT_NONE;
    tl_work_changes_hands(w, w->c.owner);
    w->c.settle_percent = 0;
    w->c.no_reports = false;
    w->c.recalls += placed;
    w->c.recalled_on = why->date;
    if (placed) {
        w->c.custody_until_on = why->date;
        w->c.earns_until_on = w->c.collects_until_on = 0; /* an entry notes them: earnings.c */
    }
    w->c.recall_notice_on = TL_DATE_NONE;
    tl_decide(r, w, TL_DECISION_PLACEMENT_RECALLED, why, &body);
    tl_documents_custody(r, w);
    if (placed && w->facets.f.furnisher == w->c.agency)
        tl_finding(r, w, TL_DECISION_ALERT, 0, furnisher_duty(r, w));
    if (placed) {
        tl_collector_leaves(r, w);
        tl_tradelines_follow(r, w);
        tl_vault_revoke(r, w, w->c.agency, why);
    }
    if (w->c.resume_stage == TL_STAGE_PLACED)
        w->c.resume_stage = (uint8_t)back;
    if (w->c.stage == TL_STAGE_PLACED)
        tl_stage_set(r, w, back, why);
    TL_INVARIANT(w->c.holder == w->c.owner && w->c.stage != TL_STAGE_PLACED);
}
