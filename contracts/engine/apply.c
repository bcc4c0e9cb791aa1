/* Each entry goes to the function that does it; and how a case begins. */
#include "balance/balance.h"
#include "earnings.h"
#include "engine.h"
#include "entries/acdv.h"
#include "entries/entries.h"
#include "entries/review.h"
#include "lifecycle/known_since.h"
#include "lifecycle/lifecycle.h"
#include "lifecycle/trails.h"
#include "run/policy_of.h"
#include "timeline.h"

#include "tl/authority.h"
#include "tl/check.h"
#include "tl/mandate.h"
#include "tl/tradeline.h"

#include <string.h>

bool tl_related(const struct run *r, const struct work *w, enum tl_relation relation)
{
    uint32_t member = r->author.member;

    TL_CHECK(tl_host_of(member) < r->k->member_count);
    switch (relation) {
    case TL_OF_ANY:
        return true;
    case TL_OF_OWNER:
        return member == w->c.owner;
    case TL_OF_AGENCY:
        return member == w->c.agency && w->c.placement != TL_PLACEMENT_NONE;
    case TL_OF_OWNER_OR_HOLDER:
        return member == w->c.owner || member == w->c.holder;
    }
    return false;
}

/* Nothing derived from here on is dated before the facts it follows from; a
 * date in the future counts as today. */
static void floor_raise(const struct run *r, struct work *w, int32_t value_date)
{
    int32_t today = r->clock.closed_on + 1;

    w->c.floor_on = later(w->c.floor_on, sooner(later(w->c.came_on, value_date), today));
    TL_INVARIANT(w->c.floor_on <= today); /* nothing derived is of a day to come */
}

/* ---- a new case -------------------------------------------------------- */

static void case_init(const struct run *r, struct work *w, const struct tl_entry *e,
                      const struct tl_body_agreement *b)
{
    struct tl_case *c = &w->c;

    memset(c, 0, sizeof *c);
    memset(w->use, 0, sizeof w->use);
    w->rules = r->rules;
    w->from_on = TL_DATE_NONE;
    c->id = e->case_id;
    c->debt_id = tl_id_is_zero(&b->debt_id) ? e->case_id : b->debt_id;
    c->owner = c->holder = c->agency = r->author.member;
    c->hosts_policy = tl_run_has(r, FIX_CLIENTS_BOOKS) && tl_is_guest(c->owner);
    c->lent = (r->author.roles & TL_ROLE_CREDITOR) != 0;
    c->debt_class = b->debt_class;
    c->product = b->product;
    c->jurisdiction = b->jurisdiction;
    c->currency = b->currency;
    c->policy_name = b->policy;
    c->opened_on = b->opened_on == TL_DATE_NONE ? e->value_date : b->opened_on;
    c->due_on = b->due_on;
    c->stage_on = c->opened_on;
    c->sent_on = c->notified_on = c->reminded_on = c->demanded_on = TL_DATE_NONE;
    c->penalty_on = c->paid_on = c->disputed_on = c->resolved_on = TL_DATE_NONE;
    c->offered_on = c->placed_on = c->recalled_on = c->commenced_on = TL_DATE_NONE;
    c->eligible_on = c->furnished_on = c->charged_off_on = c->floor_on = TL_DATE_NONE;
    c->next_due = w->indexed_due = TL_DATE_NONE;
    c->came_on = tl_run_has(r, FIX_TAKEN_OVER) ? r->clock.closed_on + 1 : TL_DATE_NONE;
    c->bankruptcy_on = c->deceased_on = c->idtheft_on = c->ceased_on = TL_DATE_NONE;
    c->deal_due_on = c->deal_expires_on = c->deal_next_on = c->promise_on = TL_DATE_NONE;
    c->deal_debit_on = c->promise_wait_on = TL_DATE_NONE;
    c->confirmed_on = c->deal_deadline_on = TL_DATE_NONE;
    c->standing_offer_from_on = c->standing_offer_until_on = TL_DATE_NONE;
    c->contacted_on = c->talked_on = c->sold_on = TL_DATE_NONE;
    c->accrued_on = c->waived_on = TL_DATE_NONE;
    c->instalment_on = c->forgiven_on = c->custody_until_on = TL_DATE_NONE;
    c->terms_leaf = TL_LEAF_NONE;
    c->deal_leaf = c->promise_leaf = TL_LEAF_NONE;
    c->released_on = c->filed_on = c->judged_on = TL_DATE_NONE;
    c->scra_checked_on = c->sue_until_on = TL_DATE_NONE;
    c->demand_until_on = c->recall_notice_on = c->validation_until_on = TL_DATE_NONE;
    c->band = UINT8_MAX; /* never scored */
    c->scored_on = TL_DATE_NONE;
    c->outward_on = c->rest_until_on = c->paid_up_on = TL_DATE_NONE;
    c->promise_kept_on = c->broken_deal_on = c->broken_promise_on = TL_DATE_NONE;
    tl_task_init(c);
    tl_facets_init(&w->facets);
    w->facets.fixes = tl_law_fixes(r->rules);
    c->list_due_on = c->list_base_on = TL_DATE_NONE;
    c->legal_leaf = TL_LEAF_NONE;
    c->notified_leaf = c->paid_leaf = c->disputed_leaf = TL_LEAF_NONE;
    c->penalty_leaf = c->placed_leaf = c->last_leaf = TL_LEAF_NONE;
    c->opened_leaf = r->entry_leaf;
    w->fresh = true;
    w->provisional = w->paced = false;
    w->restart = RESTART_WHOLE;
    w->stood = (struct tl_case_stood){.on = r->clock.closed_on + 1}; /* as no case stands */
    tl_notes_case(r, w);
    TL_INVARIANT(tl_case_fault(c) == NULL);
}

/* The entry's leaf is out already: the case's history begins with it. */
static bool open_case(struct run *r, struct work *w, const struct tl_entry *e,
                      const struct tl_body_agreement *b)
{
    struct tl_policy_choice choice;
    const char *fault;

    if (!tl_policy_for_agreement(r, b, &choice)) {
        tl_finding(r, NULL, TL_DECISION_DENIED, e->type, "no policy of that name is published");
        return false;
    }
    case_init(r, w, e, b);
    w->c.policy = choice.policy;
    tl_law_here_for(r, w->c.jurisdiction);
    w->policy = tl_policy_cached(r, &choice.policy);
    if (w->policy == NULL)
        return false;
    fault = tl_debt_inherit(r, w, b->principal_minor);
    if (fault != NULL) {
        tl_finding(r, NULL, TL_DECISION_DENIED, e->type, fault);
        return false;
    }
    tl_leaf_note(r, w, r->entry_leaf, &r->entry_hash);
    r->clock.cases++;
    r->clock_dirty = true;
    tl_charge_add(r, w, TL_BUCKET_PRINCIPAL, b->principal_minor);
    tl_debt_bought(r, w, b->principal_minor);
    tl_listed_begin(r, w);
    tl_documents_inherit(r, w);
    tl_policy_take(r, w, &choice);
    return true;
}

/* The record is new; its history, and who sees it, go on. */
static void case_init_again(const struct run *r, struct work *w, const struct tl_entry *e,
                            const struct tl_body_agreement *b, const struct tl_case *old)
{
    const struct tl_case_stood stood = w->stood;
    const uint64_t parties_from = w->parties_from;
    const uint32_t parties = w->parties;
    const int32_t indexed_due = w->indexed_due;

    case_init(r, w, e, b);
    w->stood = stood;
    w->parties_from = parties_from;
    w->parties = parties;
    w->indexed_due = indexed_due;
    w->c.entries = old->entries;
    w->c.violations = old->violations;
    w->c.last_leaf = old->last_leaf;
    w->c.leaves = old->leaves;
    w->c.history = old->history;
    w->c.refs = old->refs;
}

/* An AGREEMENT after the one that was undone.  What protects the debtor stays, as in a sale. */
static void open_again(struct run *r, struct work *w, const struct tl_entry *e,
                       const struct tl_body_agreement *b)
{
    const struct tl_state_key traces = tl_key_traces(&e->case_id);
    const struct tl_case old = w->c;
    const struct tl_policy *policy;
    struct tl_facet blank;
    struct tl_policy_choice choice;

    if (!tl_policy_for_agreement(r, b, &choice) ||
        (policy = tl_policy_cached(r, &choice.policy)) == NULL)
        return;
    case_init_again(r, w, e, b, &old);
    w->c.policy = choice.policy;
    w->policy = policy;
    tl_law_here_for(r, w->c.jurisdiction);
    blank = w->facets.f;
    tl_case_inherit(r, w, &old);
    w->facets.f.incurred_on = blank.incurred_on; /* the days of the debt are stated anew */
    w->facets.f.began_on = blank.began_on;
    w->facets.debtor[0].d.ties.count = 0; /* the first AGREEMENT may have named another person */
    tl_run_fail(r, tl_overlay_put(r->state, tl_state_key_bytes(&traces), TL_BYTES_NONE));
    tl_charge_add(r, w, TL_BUCKET_PRINCIPAL, b->principal_minor);
    tl_listed_begin(r, w);
    tl_policy_take(r, w, &choice);
}

/* Nothing has come to the case since, no money and no dispute, that a new record would lose. */
static bool may_open_again(const struct run *r, const struct work *w, const struct tl_entry *e,
                           const union tl_body *b)
{
    const struct tl_case *c = &w->c;

    return e->type == TL_ENTRY_AGREEMENT && c->undone && r->author.member == c->owner &&
           tl_id_is_zero(&b->agreement.debt_id) && tl_case_balance(c) == 0 && tl_case_net(c) == 0 &&
           c->paid_minor == 0 && c->disputes.count == 0 && c->reporting != TL_REPORTING_FURNISHED;
}

/* ---- dispatch ---------------------------------------------------------- */

static void apply_charge_off(struct run *r, struct work *w, const struct tl_entry *e)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.charge_off", "the owner's charge-off");

    if (tl_policy_blocked(w->policy, &w->c, TL_CLASS_CHARGE_OFF))
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "a hold forbids charge-off");
    else if (!tl_case_charge_off(r, w, &why))
        tl_finding(r, w, TL_DECISION_DENIED, e->type,
                   "charged off already, ended, or nothing is owed");
}

static void apply_cancel(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_cancel *b)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.cancel", "the owner's cancellation");

    if (tl_case_ended(&w->c) && w->c.stage != TL_STAGE_PAID) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "the debt has ended already");
        return;
    }
    if (b->reason == TL_CANCEL_ERROR)
        tl_void_note(r, w);
    tl_case_cancel(r, w, &why);
    TL_INVARIANT(tl_case_ended(&w->c));
}

static bool moves_money(uint16_t type)
{
    return type == TL_ENTRY_CHARGE || type == TL_ENTRY_ADJUSTMENT || type == TL_ENTRY_PAYMENT ||
           type == TL_ENTRY_PAYMENT_SHARE || type == TL_ENTRY_PAYMENT_REVERSAL ||
           type == TL_ENTRY_REFUND_PAID || type == TL_ENTRY_LISTED ||
           type == TL_ENTRY_CREDIT_MOVED || type == TL_ENTRY_UNDO || type == TL_ENTRY_OVERRULE;
}

static bool states_terms(uint16_t type)
{
    return type == TL_ENTRY_AGREEMENT_AMEND || type == TL_ENTRY_RATE_CHANGE ||
           type == TL_ENTRY_INTEREST_WAIVED;
}

/* Entries that look at what is owed: interest is booked first. */
static bool needs_balance(uint16_t type)
{
    return moves_money(type) || states_terms(type) ||
           (type >= TL_ENTRY_DISPUTE_RESOLVED && type <= TL_ENTRY_PLAN_ACCEPT) ||
           (type >= TL_ENTRY_PLACEMENT_OFFER && type <= TL_ENTRY_PLACEMENT_RETURN) ||
           (type >= TL_ENTRY_SUIT_FILED && type <= TL_ENTRY_DISMISSED) ||
           type == TL_ENTRY_PLAN_CHOSEN || type == TL_ENTRY_PLAN_CHANGE ||
           type == TL_ENTRY_PLAN_CUSTOM || type == TL_ENTRY_SCHEDULE ||
           type == TL_ENTRY_CHARGE_OFF || type == TL_ENTRY_CANCEL_DEBT ||
           (type >= TL_ENTRY_DEBT_SALE && type <= TL_ENTRY_DEBT_BUYBACK_ACCEPT) ||
           type == TL_ENTRY_BANKRUPTCY_FILED || type == TL_ENTRY_BANKRUPTCY_DISCHARGED ||
           type == TL_ENTRY_SCRA_ACTIVE;
}

bool tl_entry_weighs(uint16_t type)
{
    return needs_balance(type) || tl_deal_entry(type) || type == TL_ENTRY_HOLD_SET ||
           type == TL_ENTRY_HOLD_RELEASE || type == TL_ENTRY_BANKRUPTCY_DISMISSED ||
           type == TL_ENTRY_MORATORIUM || type == TL_ENTRY_VACATED;
}

static void apply_money(struct run *r, struct work *w, const struct tl_entry *e,
                        const union tl_body *b)
{
    if (tl_amount_out_of_range(&w->c))
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type, "the case's amounts are out of range");
    else if (e->type == TL_ENTRY_CHARGE)
        tl_apply_charge(r, w, e, &b->charge);
    else if (e->type == TL_ENTRY_ADJUSTMENT)
        tl_apply_adjustment(r, w, e, &b->adjustment);
    else if (e->type == TL_ENTRY_PAYMENT)
        tl_apply_payment(r, w, e, &b->payment);
    else if (e->type == TL_ENTRY_PAYMENT_SHARE)
        tl_apply_share(r, w, e, &b->share);
    else if (e->type == TL_ENTRY_REFUND_PAID)
        tl_apply_refund(r, w, e, &b->refund);
    else if (e->type == TL_ENTRY_PAYMENT_REVERSAL)
        tl_apply_reversal(r, w, e, &b->reversal);
    else if (e->type == TL_ENTRY_LISTED)
        tl_apply_listed(r, w, e, &b->listed);
    else if (e->type == TL_ENTRY_CREDIT_MOVED)
        tl_apply_credit_moved(r, w, e, &b->credit_moved);
    else if (e->type == TL_ENTRY_UNDO)
        tl_apply_undo(r, w, e, &b->undo);
    else if (e->type == TL_ENTRY_OVERRULE)
        tl_apply_overrule(r, w, e, &b->overrule);
    else
        TL_UNREACHABLE();
}

/* Types that are handled by themselves; false: the entry is of a family. */
static bool apply_single(struct run *r, struct work *w, const struct tl_entry *e,
                         const union tl_body *b)
{
    switch (e->type) {
    case TL_ENTRY_NOTICE:
        tl_apply_notice(r, w, e, &b->notice);
        return true;
    case TL_ENTRY_DISPUTE_OPENED:
        tl_dispute_open(r, w, e, &b->dispute);
        return true;
    case TL_ENTRY_DISPUTE_RESOLVED:
        tl_dispute_resolve(r, w, e, &b->resolution);
        return true;
    case TL_ENTRY_HOLD_SET:
    case TL_ENTRY_HOLD_RELEASE:
        tl_hold_change(r, w, &b->hold, e->type == TL_ENTRY_HOLD_SET);
        return true;
    case TL_ENTRY_FURNISHED:
        tl_apply_furnished(r, w, e, &b->furnished);
        return true;
    case TL_ENTRY_CHARGE_OFF:
        apply_charge_off(r, w, e);
        return true;
    case TL_ENTRY_CANCEL_DEBT:
        apply_cancel(r, w, e, &b->cancel);
        return true;
    case TL_ENTRY_DUE_DATE:
        tl_apply_due_date(r, w, e, &b->reage);
        return true;
    case TL_ENTRY_CONTACT_ATTEMPT:
    case TL_ENTRY_CONTACT_INBOUND:
        tl_apply_contact(r, w, e, &b->contact);
        return true;
    case TL_ENTRY_LOCATION_CALL:
        tl_apply_location_call(r, w, e, &b->location_call);
        return true;
    case TL_ENTRY_TAKEN_OVER:
        tl_apply_taken_over(r, w, e, &b->taken_over);
        return true;
    case TL_ENTRY_SCHEDULE:
        tl_apply_schedule(r, w, e, &b->schedule);
        return true;
    case TL_ENTRY_POLICY_MOVE:
        tl_apply_policy_move(r, w, e, &b->policy_move);
        return true;
    case TL_ENTRY_PAYMENT_STARTED:
        tl_apply_started(r, w, e, &b->started);
        return true;
    case TL_ENTRY_CONFIRMED:
        tl_apply_confirmed(r, w, e, &b->confirmed);
        return true;
    case TL_ENTRY_DEBT_FACTS:
        tl_apply_debt_facts(r, w, e, &b->debt_facts);
        return true;
    case TL_ENTRY_FORWARDED:
        tl_apply_forwarded(r, w, &b->forwarded);
        return true;
    case TL_ENTRY_COST_ADVANCED:
        tl_apply_cost_advanced(r, w, &b->amount);
        return true;
    case TL_ENTRY_RECORD:
        w->c.records++;
        return true;
    }
    return false;
}

static bool legal_entry(uint16_t type)
{
    return (type >= TL_ENTRY_LEGAL_RELEASE && type <= TL_ENTRY_DISMISSED) ||
           type == TL_ENTRY_LEGAL_NOTICE || type == TL_ENTRY_SCRA_CHECK;
}

static bool sale_entry(uint16_t type)
{
    return type >= TL_ENTRY_DEBT_SALE && type <= TL_ENTRY_DEBT_BUYBACK_ACCEPT;
}

static bool placement_entry(uint16_t type)
{
    TL_CHECK(!tl_law_entry(type)); /* a recall's notice and objection have their own place */
    return type >= TL_ENTRY_PLACEMENT_OFFER && type <= TL_ENTRY_PLACEMENT_RETURN;
}

/* Families of types, each with its file; the first that knows the type has it. */
static const struct family {
    bool (*has)(uint16_t type);
    void (*apply)(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b);
} families[] = {
    {moves_money, apply_money},         {legal_entry, tl_apply_legal},
    {tl_person_entry, tl_apply_person}, {tl_about_person, tl_apply_about_person},
    {states_terms, tl_apply_terms},     {sale_entry, tl_apply_sale},
    {tl_choice_entry, tl_apply_choice}, {tl_deal_entry, tl_apply_deal},
    {tl_law_entry, tl_apply_law},       {tl_document_entry, tl_apply_document},
    {tl_vault_entry, tl_apply_vault},   {placement_entry, tl_apply_placement},
};

static void dispatch(struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *b)
{
    if (tl_acdv_takes(r, w, e, b)) {
        tl_apply_acdv(r, w, e, b);
        return;
    }
    if (apply_single(r, w, e, b))
        return;
    for (size_t i = 0; i < sizeof families / sizeof families[0]; i++) {
        if (families[i].has(e->type)) {
            families[i].apply(r, w, e, b);
            return;
        }
    }
}

/* What is over is the debtor's: somebody pays it back, or a later charge uses it up. */
static void refund_note(struct run *r, struct work *w, int64_t before, const struct why *why)
{
    const struct tl_body_amount body = {w->c.unapplied_minor};
    struct why reason = *why;

    if (!tl_run_has(r, FIX_REFUND_DUE) || w->c.unapplied_minor <= before)
        return;
    reason.rule = "engine.refund";
    reason.citation = "more was paid than is owed";
    tl_decide(r, w, TL_DECISION_REFUND_DUE, &reason, &body);
}

/* Who is said to have asked for no more letters before he is said to owe: it counts for the first
 * debtor, and would not hold once the other one is there. */
static void debtor_known(struct run *r, struct work *w, const struct tl_entry *e,
                         const union tl_body *b)
{
    const struct tl_record *body = tl_type_find(e->type)->body;

    for (size_t i = 0; i < body->count && tl_run_has(r, FIX_PERSON_LAW); i++) {
        const struct tl_field *field = &body->fields[i];

        if (field->kind == TL_FIELD_U8 && strcmp(field->name, "debtor") == 0 &&
            *((const uint8_t *)b + field->offset) >= tl_facets_debtors(&w->facets))
            tl_finding(r, w, TL_DECISION_ALERT, e->type,
                       "no such debtor is on record yet: it counts for the first; say it again "
                       "after JOINT_DEBTOR");
    }
}

/* Interest runs up to the fact's day before it, and as the fact has it after. */
static void carry_out(struct run *r, struct work *w, const struct tl_entry *e,
                      const union tl_body *b)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.interest", "");
    int32_t today = r->clock.closed_on + 1;
    int64_t over = w->c.unapplied_minor;
    struct late late = tl_late_begin(w);
    uint32_t denials = w->c.denials;
    struct recalculation plan;
    struct law_before before;

    w->on = sooner(e->value_date, today);
    tl_recalculation_begin(r, w, e, b, &plan);
    tl_listed_begin(r, w);
    if (needs_balance(e->type))
        tl_interest_book(r, w, w->on, &why);
    TL_CHECK(w->on <= today && w->policy != NULL);
    before = (struct law_before){tl_case_balance(&w->c), w->c.reversals, w->c.payments, w->c.stage};
    debtor_known(r, w, e, b);
    if (e->type == TL_ENTRY_PAYMENT)
        tl_offer_paid(r, w, e, &b->payment);
    if (plan.step != RECALCULATION_INSTEAD && (r->rerun || tl_law_admits(r, w, e, b)))
        dispatch(r, w, e, b);
    if (w->c.denials == denials) {
        tl_task_entry(r, w, e, b);
        tl_person_report(r, w, e, b);
    }
    tl_late_heal(r, w, e, b, &late);
    tl_recalculation_end(r, w, e, b, &plan);
    tl_late_letters(r, w, e, &late);
    tl_law_after(r, w, e, b, &before);
    tl_interest_follow(w);
    if (w->c.segments.count != 0)
        tl_interest_correct(r, w, &why);
    refund_note(r, w, over, &why);
    TL_INVARIANT(!tl_run_has(r, FIX_MONEY) || /* older rules stopped correcting before */
                 w->c.unapplied_minor == 0 || tl_case_balance(&w->c) == 0);
}

/* Its interest stays as it was sold, whatever the entry does to the days before. */
static void carry_out_sold(struct run *r, struct work *w, const struct tl_entry *e,
                           const union tl_body *b)
{
    const struct tl_list segments = w->c.segments;

    if (!tl_sold_admits(r, w, e))
        return;
    w->c.segments = (struct tl_list){TL_BYTES_NONE, 0};
    carry_out(r, w, e, b);
    tl_sold_clear(r, w, e);
    w->c.segments = segments;
}

/* What has happened did so by today; that is tomorrow where the day begins first. */
static bool of_a_day_to_come(const struct run *r, const struct tl_entry *e)
{
    return tl_run_has(r, FIX_LATE_FACTS) && !tl_type_find(e->type)->act &&
           e->value_date > tl_day_before(r->block->time_ms) + 2;
}

/* False: the entry is a repeat and says nothing new. */
static bool remember(struct run *r, struct work *w, const struct tl_entry *e)
{
    uint8_t ref[TL_CASE_REF_BYTES];

    if (of_a_day_to_come(r, e)) { /* and may be said again when it has happened */
        tl_finding(r, w, TL_DECISION_DENIED, e->type,
                   "that day has not come yet: a payment promised for it is POSTDATED");
        return false;
    }
    if (e->ext_ref.len == 0)
        return true;
    tl_case_ref(ref, r->author.member, e->type, e->ext_ref);
    if (tl_case_has_ref(&w->c, ref)) {
        tl_finding(r, w, TL_DECISION_DUPLICATE, e->type,
                   "an entry with this reference is recorded");
        return false;
    }
    tl_work_add_ref(w, ref);
    return true;
}

static bool permitted(struct run *r, struct work *w, const struct tl_entry *e)
{
    const struct tl_type_info *info = tl_type_find(e->type);

    TL_CHECK(info != NULL && info->about_case);
    if (e->type == TL_ENTRY_AGREEMENT && !w->fresh) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type,
                   w->c.undone ? "the undone case is another owner's or holds money or a dispute, "
                                 "or the policy is not published"
                               : "the case exists already");
        return false;
    }
    if (tl_run_has(r, FIX_AUTHORITY)) /* the executor has asked the table */
        return true;
    if (tl_related(r, w, info->relation) || tl_tradeline_admits(&w->c, r->author.member, e->type))
        return true;
    tl_finding(r, w, info->act ? TL_DECISION_DENIED : TL_DECISION_VIOLATION, e->type,
               TL_STRANGER_SAYS);
    return false;
}

void tl_entry_effect(struct run *r, struct work *w, const struct tl_entry *e,
                     const union tl_body *body)
{
    const struct earnings_before earnings = tl_earnings_begin(w);
    struct values before;
    struct review_before review;
    struct known_before known;

    if (e->type == TL_ENTRY_REVIEWED) {
        tl_apply_reviewed(r, w, &body->reviewed);
        return;
    }
    if (e->type == TL_ENTRY_OVERRULE)
        tl_review_recover(r, w, &body->overrule);
    tl_powers_follow(r, w);
    tl_review_begin(r, w, e, body, &review);
    tl_known_begin(r, w, e, body, &known);
    /* keeping records is no collection activity */
    if (!tl_vault_entry(e->type) && e->type != TL_ENTRY_PERSON_MATCH)
        floor_raise(r, w, e->value_date);
    tl_values_take(r, w, &before);
    if (tl_case_sold(r, w))
        carry_out_sold(r, w, e, body);
    else if (e->type != TL_ENTRY_AGREEMENT)
        carry_out(r, w, e, body);
    else
        tl_person_report(r, w, e, body);
    TL_INVARIANT(tl_work_ok(w));
    if (!tl_type_find(e->type)->act)
        tl_backdate_note(r, w, e, &before);
    tl_known_end(r, w, e, body, &known);
    tl_review_end(r, w, e, body, &review);
    tl_earnings_end(r, w, e, body, &earnings);
    tl_agent_follow(r, w);
}

static void take_effect(struct run *r, struct work *w, const struct tl_entry *e,
                        const union tl_body *body)
{
    const struct trail_before before = tl_trails_begin(w);

    if (e->type ==
        TL_ENTRY_RISK_BAND) { /* no fact of the debt: it moves no date and no other rule */
        w->c.risk = body->risk_band.band;
        tl_timers_on_band(r, w);
        return;
    }
    tl_entry_effect(r, w, e, body);
    tl_trails_entry(r, w, e, body, &before);
    if (e->type == TL_ENTRY_CONFIRMED) /* nor is this one: only what has waited goes on */
        return;
    (void)tl_person_follow(r, w); /* the debt may be new, open again, or in other hands */
    if (w->policy->waiting && w->c.came_on > r->clock.closed_on)
        tl_case_join(w->policy, &w->c);
    tl_task_keep(r, w);
    tl_timers_on_fact(r, w);
    tl_tradelines_follow(r, w);
}

void tl_entry_rerun(struct run *r, struct work *w, const struct tl_entry *e,
                    const union tl_body *body)
{
    TL_CHECK(r->rerun);
    w->c.entries++;
    w->from_on = r->clock.closed_on + 1;
    take_effect(r, w, e, body);
    tl_timers_run(r, w);
    tl_held_wake(w, r->clock.closed_on + 1);
}

/* Of several placements the case knows only when the last one ended.  An end that was recorded
 * after the act blames nobody. */
static bool may_have_held(struct run *r, const struct work *w, const struct tl_entry *e)
{
    const struct tl_act act = tl_act_of_entry(r, w, e);
    struct known_case known;

    return e->value_date <= w->c.custody_until_on ||
           (tl_case_as_known(r, w, &act, &known) &&
            known.c.custody_until_on != w->c.custody_until_on);
}

/* A former holder's letter or call is evidence: it is judged, and moves nothing in the case. */
static void past_contact(struct run *r, struct work *w, const struct tl_entry *e,
                         const union tl_body *body)
{
    const bool in_custody = may_have_held(r, w, e);

    if (!in_custody) { /* it may be sent again if the debt comes back to the member */
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type, TL_STRANGER_SAYS);
        tl_work_drop_ref(w, r->author.member, e->type, e->ext_ref);
    }
    (void)tl_law_admits(r, w, e, body);
    if (in_custody)
        tl_past_call_count(r, w, e, body);
    if (in_custody && e->type == TL_ENTRY_CONTACT_ATTEMPT) /* a talk pauses its other calls */
        tl_person_report(r, w, e, body);
}

/* The name of the earlier payment that an entry is about; or empty. */
static struct tl_bytes payment_meant(const struct tl_entry *e, const union tl_body *b)
{
    if (e->type == TL_ENTRY_PAYMENT_REVERSAL)
        return b->reversal.payment;
    if (e->type == TL_ENTRY_RETURN_CODE)
        return b->return_code.payment;
    if (e->type == TL_ENTRY_OVERRULE)
        return b->overrule.payment;
    return e->type == TL_ENTRY_UNDO ? b->undo.payment : TL_BYTES_NONE;
}

/* An agency accounts for the money that it received, so it sees an entry about that money and the
 * entry's decisions even after the debt has left it. */
static void tell_receiver(struct run *r, struct work *w, const struct tl_entry *e,
                          const union tl_body *b)
{
    const struct tl_bytes payment = payment_meant(e, b);
    struct tl_paid paid = {.receiver = w->c.agency};

    if (!tl_run_has(r, FIX_TRADELINES) || w->c.placements == 0)
        return;
    if (payment.len != 0) {
        struct tl_state_key key;
        struct tl_hash name;

        tl_payment_name(&name, payment);
        key = tl_key_payment(&w->c.id, &name);
        if (tl_paid_load(r, &key, &paid) != TL_OK)
            return;
    } else if ((e->type != TL_ENTRY_PAYMENT && e->type != TL_ENTRY_PAYMENT_SHARE) ||
               (r->author.member != w->c.agency && !r->third_party)) {
        return;
    } else {
        paid.receiver = r->author.member;
    }
    if ((tl_party_roles(r, paid.receiver) & TL_ROLE_AGENCY) == 0)
        return;
    /* Only the last agency learns that its money has paid the debt, or that it is open again. */
    if (tl_run_has(r, FIX_OWNER_UNDOES) && paid.receiver != w->c.agency) {
        tl_notes_witness(r, paid.receiver);
        return;
    }
    w->parties |= tl_host_bit(paid.receiver);
    tl_notes_case_leaf(r, w, r->entry_leaf);
}

/* An agency's closed file has its own later entries, but not their decisions, which could show what
 * has happened to the debt since. */
static void note_for_former_agency(struct run *r, const struct work *w, const struct tl_entry *e)
{
    const uint32_t witnesses = r->witnesses;

    if (!tl_run_has(r, FIX_AUTHORITY) || !r->third_party ||
        tl_authority_cell(e->type, TL_PARTY_FORMER) == TL_MAY_NO ||
        (tl_party_roles(r, r->author.member) & TL_ROLE_AGENCY) == 0 ||
        !tl_case_has_left(&w->c, r->author.member))
        return;
    tl_notes_witness(r, r->author.member);
    r->witnesses = witnesses;
}

void tl_entry_apply(struct run *r, struct work *w, const struct tl_entry *e,
                    const union tl_body *body)
{
    uint32_t denials;
    bool known;
    bool may;

    if (w == NULL && e->type != TL_ENTRY_AGREEMENT) {
        tl_finding(r, NULL, TL_DECISION_VIOLATION, e->type, TL_NO_CASE_SAYS);
        return;
    }
    if (w == NULL) {
        w = &r->k->work;
        if (!open_case(r, w, e, &body->agreement))
            return;
    }
    w->c.entries++;
    tell_receiver(r, w, e, body);
    known = !remember(r, w, e);
    denials = w->c.denials;
    if (!known && may_open_again(r, w, e, body))
        open_again(r, w, e, &body->agreement);
    may = !known && permitted(r, w, e);
    if (!known && !may && !tl_type_find(e->type)->act)
        (void)tl_law_admits(r, w, e, body); /* what it broke besides */
    if (tl_run_has(r, FIX_STEP_DISTANCE))   /* what was held back until now happens today */
        w->from_on = r->clock.closed_on + 1;
    if (may && r->third_party && tl_authority_cell(e->type, TL_PARTY_FORMER) == TL_MAY_PAST &&
        !tl_is_counsel(&w->c, r->author.member))
        past_contact(r, w, e, body);
    else if (may)
        take_effect(r, w, e, body);
    if (may && w->c.denials == denials)
        note_for_former_agency(r, w, e);
    /* What was denied, or came before the case was the member's, may be sent again. */
    if ((w->c.denials > denials && tl_run_has(r, FIX_VERDICT)) ||
        (!known && !may && tl_run_has(r, FIX_SAME_FACTS)))
        tl_work_drop_ref(w, r->author.member, e->type, e->ext_ref);
    tl_timers_run(r, w);
    tl_held_wake(w, r->clock.closed_on + 1); /* by what is known now */
    r->witnesses = 0;
    TL_INVARIANT(tl_work_ok(w));
    tl_case_keep(r, w);
}
