/* What the entries of tl/law_entries.h do, by type. */
#include "acdv.h"
#include "balance/balance.h"
#include "entries.h"
#include "lifecycle/deliveries.h"
#include "lifecycle/known_since.h"
#include "lifecycle/lifecycle.h"
#include "lifecycle/lines.h"

#include "tl/check.h"
#include "tl/genesis_schema.h"
#include "tl/law.h"

/* ---- disputes by other names -------------------------------------------- */

#define ORIGINAL_CREDITOR "original creditor"

static void open_as(struct run *r, struct work *w, const struct tl_entry *e, struct tl_bytes name,
                    enum tl_regime regime)
{
    const struct tl_body_dispute body = {name, (uint8_t)regime, TL_DISPUTE_OTHER, 0, true};

    tl_dispute_open(r, w, e, &body);
}

static void close_as(struct run *r, struct work *w, const struct tl_entry *e, struct tl_bytes name)
{
    const struct tl_body_resolution body = {name, TL_OUTCOME_REJECTED, 0};

    if (tl_dispute_find(w, name) == NULL)
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "no dispute of that name is open");
    else
        tl_dispute_resolve(r, w, e, &body);
}

static void creditor_request(struct run *r, struct work *w, const struct tl_entry *e,
                             const union tl_body *b)
{
    (void)b;
    if (w->c.validation_until_on == TL_DATE_NONE && tl_run_has(r, FIX_VERDICT))
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "requested before any validation notice");
    else if (w->c.validation_until_on == TL_DATE_NONE || e->value_date > w->c.validation_until_on)
        tl_finding(r, w, TL_DECISION_ALERT, e->type,
                   "asked for when the validation period was over");
    else
        open_as(r, w, e, tl_bytes_str(ORIGINAL_CREDITOR), TL_REGIME_FDCPA);
}

static void creditor_response(struct run *r, struct work *w, const struct tl_entry *e,
                              const union tl_body *b)
{
    (void)b;
    close_as(r, w, e, tl_bytes_str(ORIGINAL_CREDITOR));
}

static void verification(struct run *r, struct work *w, const struct tl_entry *e,
                         const union tl_body *b)
{
    close_as(r, w, e, b->dispute_ref.dispute);
}

/* 15 USC 1681s-2(b)(1) and 1666(a)(B) have no frivolous disputes. */
static bool must_be_answered(uint8_t regime)
{
    return regime == TL_REGIME_FCBA || regime == TL_REGIME_FCBA_TOLD ||
           regime == TL_REGIME_FCRA_ACDV;
}

/* 12 CFR 1022.43(f)(2) gives so many business days after that was determined, and when it was
 * only the furnisher knows; older rules counted from the day the dispute came. */
static void called_frivolous(struct run *r, struct work *w, const struct tl_entry *e,
                             const union tl_body *b)
{
    const struct tl_open_dispute *dispute = tl_dispute_find(w, b->dispute_ref.dispute);
    int32_t last = TL_DATE_NONE;

    if (!tl_run_has(r, FIX_DISPUTE_LAW) && dispute != NULL &&
        dispute->regime == TL_REGIME_FCRA_DIRECT)
        last = tl_business_term(w, e, TL_LAW_FC_08, 1, dispute->opened_on);
    if (last != TL_DATE_NONE && e->value_date > last)
        tl_law_broken(r, w, e, TL_LAW_FC_08);
    if (tl_run_has(r, FIX_DISPUTE_LAW) && dispute != NULL && must_be_answered(dispute->regime))
        tl_finding(r, w, TL_DECISION_ALERT, e->type,
                   "a dispute of this kind is looked into and answered; it stays open");
    else
        close_as(r, w, e, b->dispute_ref.dispute);
}

/* 12 CFR 1026.13(b)(1): too late for that section it is a dispute all the same. */
static void billing_error(struct run *r, struct work *w, const struct tl_entry *e,
                          const union tl_body *b)
{
    const struct tl_body_billing *billing = &b->billing;
    uint32_t open = w->c.disputes.count;
    int64_t days = tl_law_number(w->policy, &w->c, TL_LAW_US_17, 1, e->value_date);
    struct tl_body_dispute body = {billing->dispute, TL_REGIME_FCBA, billing->reason,
                                   billing->disputed_minor, true};

    if (days > 0 && billing->statement_on != TL_DATE_NONE &&
        (int64_t)e->value_date - billing->statement_on > days) {
        tl_finding(r, w, TL_DECISION_ALERT, e->type,
                   "too long after its statement: no billing error");
        body.regime = TL_REGIME_CONTRACT;
    }
    tl_dispute_open(r, w, e, &body);
    if (tl_run_has(r, FIX_DISPUTE_LAW) && w->c.disputes.count > open) {
        w->dispute[open].statement_on = billing->statement_on;
        tl_holds_gather(w);
    }
}

static void acknowledged(struct run *r, struct work *w, const struct tl_entry *e,
                         const union tl_body *b)
{
    if (!tl_dispute_acknowledge(w, b->dispute_ref.dispute))
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "no dispute of that name is open");
}

static void informed(struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *b)
{
    const struct tl_open_dispute *dispute = tl_dispute_find(w, b->dispute_ref.dispute);

    if (dispute != NULL &&
        (dispute->regime == TL_REGIME_FCRA_ACDV || dispute->regime == TL_REGIME_FCRA_DIRECT))
        (void)tl_dispute_extend(r, w, e, dispute);
    else
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "no dispute about a report has that name");
}

/* From rules 18 on, acdv.c takes the request and the response. */
static void acdv_request(struct run *r, struct work *w, const struct tl_entry *e,
                         const union tl_body *b)
{
    tl_acdv_judge_delay(r, w, e);
    open_as(r, w, e, b->acdv.control, TL_REGIME_FCRA_ACDV);
}

static void acdv_response(struct run *r, struct work *w, const struct tl_entry *e,
                          const union tl_body *b)
{
    const struct tl_body_acdv_answer *answer = &b->acdv_answer;
    const struct tl_body_resolution body = {
        answer->control,
        answer->outcome == TL_ACDV_MODIFIED ? TL_OUTCOME_UPHELD_PART : TL_OUTCOME_REJECTED,
        answer->outcome == TL_ACDV_MODIFIED ? answer->corrected_minor : 0};

    if (tl_dispute_find(w, answer->control) == NULL) {
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "the bureau asked no such thing");
        return;
    }
    tl_dispute_resolve(r, w, e, &body);
    if (answer->outcome >= TL_ACDV_DELETE)
        tl_line_unfurnish(w);
}

/* ---- holds -------------------------------------------------------------- */

static void hardship(struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *b)
{
    (void)e;
    tl_hold_until(r, w, e, TL_HOLD_HARDSHIP, b->hardship.until_on);
}

static void forbearance_ended(struct run *r, struct work *w, const struct tl_entry *e,
                              const union tl_body *b)
{
    (void)b;
    if ((w->c.fact_holds >> TL_HOLD_HARDSHIP & 1u) == 0)
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "nothing of the kind was on record");
    tl_hold_end(w, TL_HOLD_HARDSHIP);
}

static void span(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    enum tl_hold hold = TL_HOLD_MORATORIUM_UK;

    if (e->type == TL_ENTRY_DISASTER)
        hold = TL_HOLD_DISASTER;
    else if (e->type == TL_ENTRY_REGULATOR_HOLD)
        hold = TL_HOLD_REGULATOR;
    tl_hold_until(r, w, e, hold, b->span.until_on);
}

static void scra_active(struct run *r, struct work *w, const struct tl_entry *e,
                        const union tl_body *b)
{
    tl_apply_service(r, w, e, &b->service);
}

static void re_aged(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    tl_apply_reage(r, w, e, &b->reage);
}

/* ---- ways to pay -------------------------------------------------------- */

static void postdated(struct run *r, struct work *w, const struct tl_entry *e,
                      const union tl_body *b)
{
    struct tl_facet *f = &tl_work_facets(w)->f;

    (void)r;
    f->postdated_item = tl_item_hash(b->postdated.payment);
    f->postdated_on = b->postdated.deposit_on;
    f->postdated_taken_on = e->value_date;
    f->deposit_notice_on = TL_DATE_NONE;
}

static bool knew_disputed(struct run *r, const struct work *w, const struct tl_entry *e)
{
    const struct tl_act act = tl_act_of_entry(r, w, e);
    struct known_case known;

    return !tl_case_as_known(r, w, &act, &known) || known.c.disputes.count > 0;
}

/* 12 CFR 1006.30(c): only by the consumer's direction to a debt that is disputed. */
void tl_apply_share(struct run *r, struct work *w, const struct tl_entry *e,
                    const struct tl_body_share *b)
{
    const struct tl_body_payment payment = {b->payment, b->amount_minor, b->method};

    if (b->total_minor < b->amount_minor)
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "a share is more than the whole payment");
    if (!b->directed && w->c.disputes.count > 0 &&
        tl_law_binds(TL_LAW_RF_22, &w->c, r->author.roles) &&
        tl_law_in_force(w->policy, &w->c, TL_LAW_RF_22, e->value_date) && knew_disputed(r, w, e))
        tl_law_broken(r, w, e, TL_LAW_RF_22);
    tl_apply_payment(r, w, e, &payment);
}

/* ---- letters, reach ----------------------------------------------------- */

static void demand_letter(struct run *r, struct work *w, const struct tl_entry *e,
                          const union tl_body *b)
{
    struct why why =
        tl_why_entry(r, w->c.floor_on, "engine.demand", "a formal demand with a deadline");

    w->c.notices++;
    w->c.demanded_on = e->value_date;
    w->c.demand_until_on = b->demand.deadline_on;
    if (tl_run_has(r, FIX_STEP_DISTANCE))
        w->c.rest_until_on = b->demand.deadline_on;
    if (w->c.stage == TL_STAGE_CONTACT)
        tl_stage_set(r, w, TL_STAGE_DEMAND, &why);
}

static void validation(struct run *r, struct work *w, const struct tl_entry *e,
                       const union tl_body *b)
{
    tl_validation_notice(r, w, e, &b->validation);
}

static void delivered(struct run *r, struct work *w, const struct tl_entry *e,
                      const union tl_body *b)
{
    tl_person_returned(r, w, &b->delivery);
    if (!tl_dispute_returned(r, w, e, &b->delivery))
        tl_apply_delivery(r, w, e, &b->delivery);
}

static void joint(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    tl_apply_joint_debtor(r, w, e, &b->joint);
}

static void prefers(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    if (tl_run_has(r, FIX_LOCAL_TIME))
        tl_apply_said(w, e, &b->preferences);
    else
        tl_apply_preferences(w, &b->preferences);
}

static void prefers_no_more(struct run *r, struct work *w, const struct tl_entry *e,
                            const union tl_body *b)
{
    (void)r;
    (void)e;
    tl_apply_unsaid(w, &b->preferences_end);
}

static void found_zones(struct run *r, struct work *w, const struct tl_entry *e,
                        const union tl_body *b)
{
    tl_apply_zones_found(r, w, e, &b->zones_found);
}

static void consents(struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *b)
{
    tl_apply_consent(r, w, e, &b->consent, e->type == TL_ENTRY_CONSENT);
}

static void opts_out(struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *b)
{
    (void)e;
    tl_apply_opt_out(r, w, &b->opt_out);
}

static void addressed(struct run *r, struct work *w, const struct tl_entry *e,
                      const union tl_body *b)
{
    tl_apply_address(r, w, e, &b->address);
}

static void account_closed(struct run *r, struct work *w, const struct tl_entry *e,
                           const union tl_body *b)
{
    (void)r;
    (void)b;
    tl_work_facets(w)->f.closed_on = e->value_date;
}

static void permit(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    tl_permit_request(r, w, e, &b->act);
}

/* ---- courts, recall, the end -------------------------------------------- */

static void in_court(struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *b)
{
    struct tl_facet *f = &tl_work_facets(w)->f;
    bool judged = w->c.legal == TL_LEGAL_JUDGED;

    if (e->type == TL_ENTRY_GARNISHMENT ? !judged : w->c.legal != TL_LEGAL_FILED) {
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type, "no suit is at that step");
        return;
    }
    if (e->type == TL_ENTRY_SERVED)
        f->served = true;
    else if (e->type == TL_ENTRY_ANSWERED)
        f->answered = true;
    else
        f->garnished_minor += b->amount.amount_minor;
    w->c.legal_leaf = r->entry_leaf;
}

/* The suit is pending again, and owed is what the court says now. */
static void vacated(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.vacated", "a judgment was vacated");
    const struct tl_body_judgment *j = &b->judgment;
    const int64_t owed[TL_BUCKETS] = {j->principal_minor, j->interest_minor, j->fee_minor,
                                      j->cost_minor, j->tax_minor};

    if (w->c.legal != TL_LEGAL_JUDGED || tl_amount_out_of_range(&w->c)) {
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type, "there is no judgment to vacate");
        return;
    }
    tl_why_add(&why, w->c.legal_leaf);
    w->c.legal = TL_LEGAL_FILED;
    w->c.legal_leaf = r->entry_leaf;
    w->c.judged_on = TL_DATE_NONE;
    w->c.judgment_rate_bp = 0;
    for (uint32_t i = 0; i < TL_BUCKETS; i++)
        tl_bucket_restate(r, w, (enum tl_bucket)i, owed[i]);
    tl_interest_vacated(r, w);
    tl_case_settle(r, w, &why);
}

/* Notice, a window for the agency to object, then the recall by the policy's
 * timer or the owner's word. */
static void recall_notice(struct run *r, struct work *w, const struct tl_entry *e,
                          const union tl_body *b)
{
    (void)b;
    if (w->c.placement != TL_PLACEMENT_PLACED)
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "the case is not placed");
    else
        w->c.recall_notice_on = e->value_date;
}

static void recall_objection(struct run *r, struct work *w, const struct tl_entry *e,
                             const union tl_body *b)
{
    (void)b;
    if (w->c.recall_notice_on == TL_DATE_NONE) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "no recall was announced");
        return;
    }
    w->c.recall_notice_on = TL_DATE_NONE;
    tl_work_facets(w)->f.recall_objected = true;
}

static void ends(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.reactivate", "the owner's word");
    enum tl_stage to =
        e->type == TL_ENTRY_REACTIVATE ? TL_STAGE_REACTIVATED : TL_STAGE_UNCOLLECTIBLE;

    (void)b;
    if (e->type == TL_ENTRY_REACTIVATION_STOP)
        tl_work_facets(w)->f.reactivation_stopped = true;
    else if (to == TL_STAGE_REACTIVATED && w->facets.f.reactivation_stopped)
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "reactivation was stopped");
    else if (!tl_stage_edge_ok((enum tl_stage)w->c.stage, to))
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "not charged off, or ended already");
    else
        tl_stage_set(r, w, to, &why);
}

static void counter_offer(struct run *r, struct work *w, const struct tl_entry *e,
                          const union tl_body *b)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.counter", "the debtor offers");
    struct tl_body_action body = {TL_DUE_REVIEW, b->settlement.amount_minor};

    if (tl_case_ended(&w->c))
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "the debt has ended already");
    else
        tl_decide(r, w, TL_DECISION_ACTION_DUE, &why, &body);
}

static void nothing_more(struct run *r, struct work *w, const struct tl_entry *e,
                         const union tl_body *b)
{
    (void)r;
    (void)w;
    (void)e;
    (void)b;
}

/* ---- bureaus ------------------------------------------------------------ */

static void corrected(struct run *r, struct work *w, const struct tl_entry *e,
                      const union tl_body *b)
{
    tl_apply_furnished(r, w, e, &b->furnished);
}

static void deleted(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    bool stood;

    /* What was deleted for identity theft returns only with a certification, even once the block
     * is rescinded (15 USC 1681s-2(a)(6)(B)). */
    if (tl_run_has(r, FIX_BUREAU_DISPUTES) && b->furnish_delete.reason == TL_DELETE_FRAUD &&
        (w->c.tradelines & tl_host_bit(r->author.member)) != 0)
        tl_line_bar(w, r->author.member);
    if (tl_line_deleted(r, w, tl_report_bureaus(r, b->furnish_delete.bureaus)))
        return; /* it stands until the last bureau has the deletion */
    stood = tl_tradeline_deleted(r, w);
    if (w->c.reporting == TL_REPORTING_FURNISHED && w->facets.f.furnisher == r->author.member)
        tl_line_unfurnish(w);
    else if (!stood)
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "this member had not furnished it");
}

static void bureau(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    struct tl_facet *f = &tl_work_facets(w)->f;
    uint32_t furnisher;

    /* An agency's last report ends its access to the case, and it must still hear the answer. */
    if (b->bureau.furnisher.len != 0 && tl_member_find(r->k, b->bureau.furnisher, &furnisher))
        tl_notes_witness(r, furnisher);
    f->bureau_on = e->value_date;
    if (e->type == TL_ENTRY_BUREAU_ACK)
        return;
    f->rejects++;
    tl_finding(r, w, TL_DECISION_ALERT, e->type, "a bureau rejected what was furnished");
}

/* ---- the table ---------------------------------------------------------- */

struct effect {
    uint16_t type;
    void (*apply)(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b);
};

static const struct effect effects[] = {
    {TL_ENTRY_JOINT_DEBTOR, joint},
    {TL_ENTRY_ACCOUNT_CLOSED, account_closed},
    {TL_ENTRY_POSTDATED, postdated},
    {TL_ENTRY_AUTOPAY_AUTHORISE, tl_apply_autopay},
    {TL_ENTRY_AUTOPAY_REVOKE, tl_apply_autopay},
    {TL_ENTRY_DEBIT_NOTICE, tl_apply_debit_notice},
    {TL_ENTRY_RETURN_CODE, tl_apply_return_code},
    {TL_ENTRY_PERMIT_REQUEST, permit},
    {TL_ENTRY_DELIVERY_RESULT, delivered},
    {TL_ENTRY_PREFERENCES, prefers},
    {TL_ENTRY_PREFERENCES_END, prefers_no_more},
    {TL_ENTRY_ZONES_FOUND, found_zones},
    {TL_ENTRY_CONSENT, consents},
    {TL_ENTRY_CONSENT_REVOKE, consents},
    {TL_ENTRY_OPT_OUT, opts_out},
    {TL_ENTRY_ADDRESS, addressed},
    {TL_ENTRY_DEMAND_LETTER, demand_letter},
    {TL_ENTRY_VALIDATION_NOTICE, validation},
    {TL_ENTRY_CREDITOR_REQUEST, creditor_request},
    {TL_ENTRY_CREDITOR_RESPONSE, creditor_response},
    {TL_ENTRY_VERIFICATION_SENT, verification},
    {TL_ENTRY_DISPUTE_FRIVOLOUS, called_frivolous},
    {TL_ENTRY_DISPUTE_DUPLICATIVE, verification},
    {TL_ENTRY_ACDV_REQUEST, acdv_request},
    {TL_ENTRY_ACDV_RESPONSE, acdv_response},
    {TL_ENTRY_BILLING_ERROR, billing_error},
    {TL_ENTRY_DISPUTE_ACKNOWLEDGED, acknowledged},
    {TL_ENTRY_DISPUTE_INFORMATION, informed},
    {TL_ENTRY_SETTLEMENT_COUNTER, counter_offer},
    {TL_ENTRY_HARDSHIP, hardship},
    {TL_ENTRY_FORBEARANCE_ENDED, forbearance_ended},
    {TL_ENTRY_REAGE, re_aged},
    {TL_ENTRY_RECALL_NOTICE, recall_notice},
    {TL_ENTRY_RECALL_OBJECTION, recall_objection},
    {TL_ENTRY_SERVED, in_court},
    {TL_ENTRY_ANSWERED, in_court},
    {TL_ENTRY_VACATED, vacated},
    {TL_ENTRY_GARNISHMENT, in_court},
    {TL_ENTRY_FURNISH_CORRECT, corrected},
    {TL_ENTRY_FURNISH_DELETE, deleted},
    {TL_ENTRY_BUREAU_ACK, bureau},
    {TL_ENTRY_BUREAU_REJECT, bureau},
    {TL_ENTRY_REACTIVATE, ends},
    {TL_ENTRY_REACTIVATION_STOP, ends},
    {TL_ENTRY_UNCOLLECTIBLE, ends},
    {TL_ENTRY_POC_FILED, nothing_more},
    {TL_ENTRY_SCRA_ACTIVE, scra_active},
    {TL_ENTRY_DISASTER, span},
    {TL_ENTRY_REGULATOR_HOLD, span},
    {TL_ENTRY_MORATORIUM, span},
};

static const struct effect *effect_of(uint16_t type)
{
    for (uint32_t i = 0; i < sizeof effects / sizeof effects[0]; i++) {
        if (effects[i].type == type)
            return &effects[i];
    }
    return NULL;
}

bool tl_law_entry(uint16_t type)
{
    return effect_of(type) != NULL;
}

void tl_apply_law(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    const struct effect *effect = effect_of(e->type);

    TL_CHECK(effect != NULL);
    effect->apply(r, w, e, b);
    TL_INVARIANT(tl_work_ok(w));
}

/* ---- after every entry -------------------------------------------------- */

/* FC-02: since when it is known that what was furnished is no longer so. */
static void note_stale(const struct run *r, struct work *w, int32_t on)
{
    int64_t owed = tl_case_balance(&w->c) + tl_case_pending(&w->c, w->on);
    bool theft =
        tl_run_has(r, FIX_TRADELINES) && (w->c.fact_holds >> TL_HOLD_FRAUD_INVESTIGATION & 1u) != 0;
    bool stale = w->c.reporting == TL_REPORTING_FURNISHED &&
                 (w->c.furnished_minor != owed || theft || tl_line_owes_correction(w));

    if (stale == (w->facets.f.stale_on != TL_DATE_NONE))
        return;
    tl_work_facets(w)->f.stale_on = stale ? later(on, r->clock.closed_on + 1) : TL_DATE_NONE;
}

static int64_t forgiven_by(const struct work *w, const struct tl_entry *e, const union tl_body *b,
                           const struct law_before *before)
{
    const struct tl_case *c = &w->c;
    bool forgiven = e->type == TL_ENTRY_BANKRUPTCY_DISCHARGED ||
                    (e->type == TL_ENTRY_CANCEL_DEBT && b->cancel.reason >= TL_CANCEL_FORGIVEN);

    if (c->stage == before->stage)
        return 0;
    if (c->stage == TL_STAGE_SETTLED)
        return c->principal_forgiven_minor + c->interest_forgiven_minor + c->fee_forgiven_minor +
               c->cost_forgiven_minor + c->tax_forgiven_minor;
    if (c->stage == TL_STAGE_UNCOLLECTIBLE)
        return tl_case_balance(c);
    return forgiven ? before->balance_minor - tl_case_balance(c) : 0;
}

/* US-09: the revenue wants to know. */
static void note_forgiven(struct run *r, struct work *w, int64_t forgiven_minor)
{
    const struct tl_law_rule *law = tl_law_rule(TL_LAW_US_09);
    struct why why = tl_why_entry(r, w->c.floor_on, law->id, law->citation);
    struct tl_body_finding body = {0, tl_bytes_str(law->says)};
    int64_t least = tl_law_number(w->policy, &w->c, TL_LAW_US_09, 0, w->c.floor_on);

    if (least > 0 && forgiven_minor >= least && tl_law_binds(TL_LAW_US_09, &w->c, TL_ROLE_ALL))
        tl_decide(r, w, TL_DECISION_ALERT, &why, &body);
}

void tl_law_after(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b,
                  const struct law_before *before)
{
    bool took = w->c.payments > before->payments;

    note_stale(r, w, e->value_date);
    if (e->type == TL_ENTRY_PAYMENT)
        tl_debit_note_payment(r, w, e, &b->payment, took);
    else if (e->type == TL_ENTRY_PAYMENT_SHARE)
        tl_debit_note_payment(
            r, w, e,
            &(struct tl_body_payment){b->share.payment, b->share.amount_minor, b->share.method},
            took);
    else if (e->type == TL_ENTRY_PAYMENT_REVERSAL && w->c.reversals > before->reversals)
        tl_debit_note_reversal(r, w, e, &b->reversal);
    note_forgiven(r, w, forgiven_by(w, e, b, before));
}

/* The days past due begin anew; when the delinquency began does not move. */
void tl_apply_reage(struct run *r, struct work *w, const struct tl_entry *e,
                    const struct tl_body_reage *b)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.reage", "65 FR 36903");
    struct tl_facets *facets = tl_work_facets(w);

    if (b->due_on == TL_DATE_NONE || tl_case_ended(&w->c) || w->c.charged_off) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type,
                   "ended, charged off, or no day is named to count from");
        return;
    }
    facets->f.reaged_before_on = facets->f.reaged_on;
    facets->f.reaged_on = e->value_date;
    facets->f.reaged_to_on = b->due_on;
    w->c.due_on = b->due_on;
    if (w->c.stage < TL_STAGE_RESOLUTION && b->due_on > r->clock.closed_on)
        tl_stage_set(r, w, TL_STAGE_CURRENT, &why);
    TL_INVARIANT(!w->c.charged_off && !tl_case_ended(&w->c));
}
