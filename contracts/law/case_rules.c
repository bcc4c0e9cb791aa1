/* Suing, placing, selling, furnishing, charging and debiting. */
#include "judge.h"
#include "late_fixes.h"
#include "money/lesser.h"

#include "tl/debt_facts.h"
#include "tl/law_table.h"
#include "tl/product.h"

#include <string.h>

/* Older rules knew one spelling. */
static bool is_medical(const struct law_view *v)
{
    const struct tl_bytes word = tl_bytes_str("medical");

    if (v->policy->here != NULL && v->policy->here->any_spelling)
        return tl_product_is_medical(tl_case_product(v->c));
    return v->c->product.len >= word.len && memcmp(v->c->product.ptr, word.ptr, word.len) == 0;
}

/* ---- holds and leave ---------------------------------------------------- */

/* Who says that a debt is disputed is not stopped by the dispute. */
#define DISPUTED                                                                                   \
    (1u << TL_HOLD_DISPUTE_VALIDATION | 1u << TL_HOLD_DISPUTE_FCRA | 1u << TL_HOLD_DISPUTE_FCBA |  \
     1u << TL_HOLD_DISPUTE)

/* What is owed beside what disputes with that hold are about. */
static int64_t undisputed(const struct law_view *v, enum tl_hold hold)
{
    struct tl_list list = v->c->disputes;
    struct tl_open_dispute dispute;
    int64_t rest = law_owed(v);

    if ((v->c->manual_holds >> hold & 1u) != 0)
        return 0;
    while (tl_list_next(&list, &tl_open_dispute_record, &dispute)) {
        if (dispute.hold != (uint8_t)hold)
            continue;
        if (dispute.disputed_minor <= 0 || dispute.disputed_minor >= rest)
            return 0;
        rest -= dispute.disputed_minor;
    }
    return rest;
}

/* 12 CFR 1006.30(b)(2)(i), 15 USC 1681m(f)(3): to whom it came from a debt may go back, whatever
 * holds it. */
static bool returns(const struct law_view *v)
{
    return law_fixed(v, TL_LAW_FIX_DISPUTE) && law_marked(v, TL_MARK_RETURNS) &&
           (v->act->kind == TL_ACT_PLACE || v->act->kind == TL_ACT_SELL);
}

/* 15 USC 1692g(b) stops a debt collector; 1666(a) everybody, but for statements of account:
 * 1666(c).  A contact that names no amount may be about what is not disputed. */
static bool dispute_stops(const struct law_view *v, enum tl_hold hold)
{
    bool own = hold == TL_HOLD_DISPUTE_VALIDATION && (v->act->roles & LAW_COLLECTORS) == 0;
    int64_t rest;

    if (!law_held(v, hold) || v->act->kind != TL_ACT_CONTACT)
        return law_held(v, hold) && !returns(v);
    if (own || !law_collects(v) || (hold == TL_HOLD_DISPUTE_FCBA && v->act->statement))
        return false;
    rest = undisputed(v, hold);
    return rest <= 0 || v->act->plan.amount_minor > rest;
}

static uint32_t disputes_passed(const struct law_view *v)
{
    uint32_t passed = 0;

    if (!law_fixed(v, TL_LAW_FIX_DISPUTE) || v->act->kind != TL_ACT_CONTACT)
        return 0;
    if (!dispute_stops(v, TL_HOLD_DISPUTE_VALIDATION))
        passed |= 1u << TL_HOLD_DISPUTE_VALIDATION;
    if (!dispute_stops(v, TL_HOLD_DISPUTE_FCBA))
        passed |= 1u << TL_HOLD_DISPUTE_FCBA;
    return passed;
}

/* With an attorney one speaks to the attorney, after a death to the estate, and
 * the last three purposes stay lawful after a cease: 12 CFR 1006.6. */
static uint32_t holds_passed(const struct law_view *v)
{
    uint32_t passed = disputes_passed(v) | tl_law_persons_passed(v);

    if (v->act->plan.person == TL_PERSON_ATTORNEY || law_attorney_silent(v))
        passed |= 1u << TL_HOLD_ATTORNEY;
    if (v->act->plan.person == TL_PERSON_ESTATE)
        passed |= 1u << TL_HOLD_DECEASED;
    if (v->act->kind == TL_ACT_CONTACT && !law_collects(v))
        passed |= 1u << TL_HOLD_CEASE;
    if (law_fixed(v, TL_LAW_FIX_VERDICT) && v->act->kind == TL_ACT_CONTACT &&
        (law_replies(v) || tl_law_confirms(v))) /* a pause leaves no consumer unanswered */
        passed |= 1u << TL_HOLD_MANUAL | 1u << TL_HOLD_HARDSHIP;
    if (v->act->kind == TL_ACT_FURNISH &&
        (v->act->flagged_disputed || law_marked(v, TL_MARK_DISPUTED)))
        passed |= DISPUTED;
    return passed;
}

bool tl_breaks_held_by_policy(const struct law_view *v)
{
    static const uint8_t class_of[TL_ACTS] = {
        TL_CLASS_CONTACT, TL_CLASS_PLACE, TL_CLASS_SUE,  TL_CLASS_SELL, TL_CLASS_FURNISH,
        TL_CLASS_NONE,    TL_CLASS_NONE,  TL_CLASS_NONE, TL_CLASS_NONE, TL_CLASS_NONE};
    struct tl_case asked = *v->c;

    if (returns(v))
        return false;
    if ((v->facets->fixes & TL_LAW_FIX_THEFT) != 0 && law_held(v, TL_HOLD_IDTHEFT_BLOCK) &&
        (v->act->kind == TL_ACT_DEBIT || (v->act->kind == TL_ACT_CONTACT && law_collects(v))))
        return true;
    asked.holds = v->holds & ~holds_passed(v);
    if ((holds_passed(v) & 1u << TL_HOLD_MANUAL) != 0) /* being set aside is such a pause */
        asked.aside = TL_ASIDE_NONE;
    asked.unconfirmed = v->c->unconfirmed && !law_acknowledges(v);
    if (asked.unconfirmed && v->act->kind == TL_ACT_NOTICE)
        return true;
    return tl_policy_blocked(v->policy, &asked, (enum tl_class)class_of[v->act->kind]);
}

bool tl_breaks_no_leave(const struct law_view *v)
{
    if (v->act->on_record)
        return false; /* this is the request */
    for (uint32_t i = 0; i < v->f->leaves.count; i++) {
        const struct tl_leave *leave = &v->facets->leave[i];

        if (leave->act == v->act->kind && leave->debtor == v->act->plan.debtor &&
            leave->member == v->act->member && leave->allowed && v->act->on <= leave->until_on)
            return false;
    }
    return true;
}

/* ---- is it owed --------------------------------------------------------- */

bool tl_breaks_not_owed(const struct law_view *v)
{
    if (v->act->kind == TL_ACT_CHARGE)
        return v->act->plan.bucket != TL_BUCKET_PRINCIPAL && v->act->plan.clause.len == 0;
    return law_collects(v) && (tl_case_ended(v->c) || tl_case_balance(v->c) == 0);
}

bool tl_breaks_over_already(const struct law_view *v)
{
    /* Every end but that of what is uncollectible leaves nothing owed. */
    return tl_case_balance(v->c) == 0 && !law_marked(v, TL_MARK_RETURNS);
}

bool tl_breaks_interest_waived(const struct law_view *v)
{
    if (v->c->waived_on == TL_DATE_NONE || v->act->on < v->c->waived_on)
        return false;
    return v->act->plan.bucket == TL_BUCKET_INTEREST || v->act->plan.bucket == TL_BUCKET_FEE;
}

/* ---- suing -------------------------------------------------------------- */

int32_t tl_law_default_on(const struct tl_case *c, const struct tl_facets *facets)
{
    const int32_t commenced_on = tl_case_commenced_on(c);
    const int32_t from = commenced_on == TL_DATE_NONE ? c->due_on : commenced_on;

    /* A debt that was bought under older rules carries the seller's guess in `began_on`. */
    if (c->stated_delinquent_by != TL_GIVEN_BY_NONE && facets->f.began_on == c->commenced_on)
        return from;
    return later(from, facets->f.began_on);
}

/* Where the time to sue runs from the service (N.Y. CPLR 213-d), the debt was opened on that day.
 */
static int32_t served_on(const struct tl_case *c, const struct tl_facets *facets)
{
    int32_t opened = facets->f.incurred_on == TL_DATE_NONE ? c->opened_on : facets->f.incurred_on;

    if (c->stated_incurred_by != TL_GIVEN_BY_NONE)
        opened = c->stated_incurred_on;
    return sooner(opened, tl_law_default_on(c, facets));
}

/* How the place takes payments, the row's `revives`. */
enum { REVIVES_NEVER = 0, REVIVES_WHILE_IT_RUNS = 1, REVIVES_EVER = 2 };

/* Nothing is known of the payments before a stated one, so they count as silence. */
static int32_t after_stated_payment(const struct tl_case *c, int32_t from, int64_t years, bool ever)
{
    int32_t last;

    if (c->stated_paid_by == TL_GIVEN_BY_NONE || c->stated_paid_on <= from ||
        tl_date_add_years(&last, from, (int32_t)years) != TL_OK)
        return from;
    return ever || c->stated_paid_on <= last ? c->stated_paid_on : from;
}

/* Once the time was over a payment begins it anew only where the place says so. */
static int32_t began_on(const struct tl_case *c, int32_t from, int64_t years,
                        const struct tl_lull *lull, uint32_t lulls)
{
    int32_t last;

    if (c->paid_on <= from) /* an unknown day is before all */
        return from;
    for (uint32_t i = lulls; i-- > 0;) {
        const int32_t since =
            c->stated_paid_by == TL_GIVEN_BY_NONE ? lull[i].from_on : later(lull[i].from_on, from);

        if (tl_date_add_years(&last, since, (int32_t)years) != TL_OK || lull[i].until_on > last)
            return since;
    }
    return c->paid_on;
}

int32_t tl_law_began_on(const struct tl_policy *policy, const struct tl_case *c,
                        const struct tl_facets *facets, const struct tl_lull *lull, uint32_t lulls,
                        int32_t on)
{
    int32_t from = tl_law_default_on(c, facets);
    int64_t years = tl_law_number(policy, c, TL_LAW_RF_19, 0, on);
    int64_t revives = tl_law_number(policy, c, TL_LAW_RF_19, 1, on);

    if (revives == REVIVES_NEVER)
        return from;
    from = after_stated_payment(c, from, years, revives >= REVIVES_EVER);
    return began_on(c, from, years, lull, revives >= REVIVES_EVER ? 0 : lulls);
}

static int32_t time_began(const struct law_view *v)
{
    int32_t from =
        law_figure(v, 2) != 0 ? served_on(v->c, v->facets) : tl_law_default_on(v->c, v->facets);
    bool ever = law_figure(v, 1) >= REVIVES_EVER || !law_fixed(v, TL_LAW_FIX_PERSON);

    if (law_figure(v, 1) == REVIVES_NEVER)
        return from;
    from = after_stated_payment(v->c, from, law_figure(v, 0), ever);
    return began_on(v->c, from, law_figure(v, 0), v->act->lull, ever ? 0 : v->act->lulls);
}

bool tl_breaks_time_barred(const struct law_view *v)
{
    int32_t last;

    if (law_marked(v, TL_MARK_PROOF_CLAIM))
        return false;
    if (tl_date_add_years(&last, time_began(v), (int32_t)law_figure(v, 0)) != TL_OK)
        return true; /* also when nobody knows since when */
    if (v->c->sue_until_on != TL_DATE_NONE && v->c->sue_until_on < last)
        last = v->c->sue_until_on;
    return v->act->on > last;
}

bool tl_breaks_wrong_venue(const struct law_view *v)
{
    struct tl_bytes venue = v->act->plan.venue;

    if (v->act->kind != TL_ACT_SUE || law_proves_claim(v))
        return false;
    if (law_marked(v, TL_MARK_PROPERTY)) /* where it lies only who sues knows, and says */
        return law_fixed(v, TL_LAW_FIX_DISPUTE) && venue.len == 0;
    return venue.len == 0 ||
           (!tl_bytes_eq(venue, v->d->residence) && !tl_bytes_eq(venue, v->f->signed_in));
}

/* 50 USC 3931(b): who serves may be sued.  The court wants to know whether he does. */
bool tl_breaks_serving(const struct law_view *v)
{
    if (law_fixed(v, TL_LAW_FIX_PERSON) && (law_held(v, TL_HOLD_SCRA) || law_proves_claim(v)))
        return false;
    return law_held(v, TL_HOLD_SCRA) || v->c->scra_checked_on == TL_DATE_NONE ||
           law_days_since(v, v->c->scra_checked_on) > law_figure(v, 0);
}

bool tl_breaks_unlicensed(const struct law_view *v)
{
    return law_figure(v, 0) != 0 && !v->act->licensed;
}

/* ---- disputes and holds of law ------------------------------------------ */

bool tl_breaks_not_verified(const struct law_view *v)
{
    if (law_fixed(v, TL_LAW_FIX_DISPUTE))
        return dispute_stops(v, TL_HOLD_DISPUTE_VALIDATION);
    return law_held(v, TL_HOLD_DISPUTE_VALIDATION) &&
           (v->act->kind != TL_ACT_CONTACT || law_collects(v));
}

bool tl_breaks_stayed(const struct law_view *v)
{
    /* Who reaffirms ends his own stay, and no later one. */
    if (v->f->reaffirmed &&
        !(law_fixed(v, TL_LAW_FIX_PERSON) && law_held(v, TL_HOLD_BANKRUPTCY_STAY)))
        return false;
    if (returns(v))
        return false;
    if (law_proves_claim(v)) /* 11 USC 524(c): what was reaffirmed is owed in a later case, too */
        return law_held(v, TL_HOLD_DISCHARGED) && !v->f->reaffirmed;
    if (v->act->kind == TL_ACT_CONTACT && v->act->plan.person == TL_PERSON_ATTORNEY)
        return false;
    return law_held(v, TL_HOLD_BANKRUPTCY_STAY) || law_held(v, TL_HOLD_DISCHARGED);
}

bool tl_breaks_identity_stolen(const struct law_view *v)
{
    return law_held(v, TL_HOLD_IDTHEFT_BLOCK) && !returns(v);
}

bool tl_breaks_trafficked(const struct law_view *v)
{
    return law_held(v, TL_HOLD_TRAFFICKING_BLOCK);
}

/* 15 USC 1666a(a): what a billing error is about is not reported as late until it was answered and
 * there were ten days to pay; an account in order, or late with the rest, is reported as it is. */
static bool reports_disputed(const struct law_view *v)
{
    enum { DAYS_TO_PAY = 10 };
    bool late = v->c->due_on != TL_DATE_NONE && v->act->on > v->c->due_on;

    if (v->act->done ? !tl_status_negative(v->act->account_status) : !late)
        return false;
    if (law_held(v, TL_HOLD_DISPUTE_FCBA))
        return undisputed(v, TL_HOLD_DISPUTE_FCBA) <= 0;
    return v->f->billing_answered_on != TL_DATE_NONE &&
           law_days_since(v, v->f->billing_answered_on) <= DAYS_TO_PAY;
}

bool tl_breaks_billing_error(const struct law_view *v)
{
    if (law_fixed(v, TL_LAW_FIX_DISPUTE) && v->act->kind == TL_ACT_FURNISH)
        return reports_disputed(v);
    if (law_fixed(v, TL_LAW_FIX_DISPUTE))
        return dispute_stops(v, TL_HOLD_DISPUTE_FCBA);
    return law_held(v, TL_HOLD_DISPUTE_FCBA);
}

/* ---- furnishing --------------------------------------------------------- */

bool tl_breaks_furnished_unannounced(const struct law_view *v)
{
    struct tl_furnish_policy wait = {(uint16_t)law_figure(v, 0), (uint16_t)law_figure(v, 1)};
    struct tl_furnish_contact contact[TL_LETTERS_MAX];
    int32_t earliest;

    for (uint32_t i = 0; i < v->f->letters.count; i++)
        contact[i] =
            (struct tl_furnish_contact){v->facets->letter[i].sent_on, v->facets->letter[i].spoken,
                                        v->facets->letter[i].returned_on};
    return tl_furnish_earliest(&earliest, &wait, contact, v->f->letters.count) != TL_OK ||
           v->act->on < earliest;
}

bool tl_breaks_dispute_untold(const struct law_view *v)
{
    return v->c->disputes.count > 0 && !v->act->flagged_disputed &&
           !law_marked(v, TL_MARK_DISPUTED);
}

bool tl_breaks_closure_untold(const struct law_view *v)
{
    return v->act->done && v->f->closed_on != TL_DATE_NONE && !v->act->flagged_closed;
}

bool tl_breaks_known_wrong(const struct law_view *v)
{
    bool stated = v->act->done || v->act->plan.amount_minor != 0;

    if (law_fixed(v, TL_LAW_FIX_DISPUTE) && law_owed_forgotten(v))
        stated = false;
    if (stated && v->act->plan.amount_minor != law_owed(v))
        return true;
    return law_held(v, TL_HOLD_FRAUD_INVESTIGATION) ||
           (v->f->restated_on != TL_DATE_NONE &&
            law_days_since(v, v->f->restated_on) < law_figure(v, 0));
}

bool tl_breaks_commencement_unknown(const struct law_view *v)
{
    return tl_case_commenced_on(v->c) == TL_DATE_NONE &&
           (v->c->charged_off || v->act->member != v->c->owner);
}

bool tl_breaks_negative_untold(const struct law_view *v)
{
    if (law_fixed(v, TL_LAW_FIX_DISPUTE) && !tl_status_negative(v->c->account_status))
        return false; /* also where older rules counted from a good report */
    return v->f->negative_notice_on == TL_DATE_NONE && v->f->first_furnished_on != TL_DATE_NONE &&
           law_days_since(v, v->f->first_furnished_on) > law_figure(v, 0);
}

bool tl_law_dispute_next(struct tl_list *list, uint8_t regime, struct tl_open_dispute *dispute)
{
    while (tl_list_next(list, &tl_open_dispute_record, dispute)) {
        if (dispute->regime == regime)
            return true;
    }
    return false;
}

uint32_t tl_law_more_days(enum tl_law rule)
{
    return rule == TL_LAW_FC_08 ? 2 : 1;
}

int64_t tl_law_answer_days(uint32_t fixes, int64_t days)
{
    return days > 0 && (fixes & TL_LAW_FIX_DISPUTE) != 0 ? days - 1 : days;
}

static bool dispute_late(const struct law_view *v, uint8_t regime)
{
    struct tl_list list = v->c->disputes;
    struct tl_open_dispute dispute;

    while (tl_law_dispute_next(&list, regime, &dispute)) {
        int64_t more = dispute.extended ? law_figure(v, tl_law_more_days(v->rule)) : 0;

        if (v->act->on > dispute.grace_on &&
            law_days_since(v, dispute.opened_on) >
                tl_law_answer_days(v->facets->fixes, law_figure(v, 0) + more))
            return true;
    }
    return false;
}

bool tl_breaks_direct_dispute_late(const struct law_view *v)
{
    return dispute_late(v, TL_REGIME_FCRA_DIRECT);
}

bool tl_breaks_bureau_dispute_late(const struct law_view *v)
{
    return dispute_late(v, TL_REGIME_FCRA_ACDV);
}

bool tl_breaks_obsolete(const struct law_view *v)
{
    struct tl_obsolete_policy policy = {(uint16_t)law_figure(v, 0), (uint16_t)law_figure(v, 1),
                                        (uint16_t)law_figure(v, 2)};
    struct tl_obsolete dates;

    if (tl_case_commenced_on(v->c) == TL_DATE_NONE)
        return false;
    return tl_obsolete_of(&dates, &policy, tl_case_commenced_on(v->c)) != TL_OK ||
           v->act->on >= dates.gone_on;
}

bool tl_breaks_medical(const struct law_view *v)
{
    int64_t charged = v->c->principal_charged_minor;
    int32_t due_on =
        v->c->stated_delinquent_by == TL_GIVEN_BY_NONE ? v->c->due_on : v->c->stated_delinquent_on;

    if (!is_medical(v))
        return false;
    return tl_case_balance(v->c) == 0 || charged < law_figure(v, 0) || due_on == TL_DATE_NONE ||
           law_days_since(v, due_on) < law_figure(v, 1);
}

bool tl_breaks_medical_banned(const struct law_view *v)
{
    return is_medical(v);
}

/* ---- payments ----------------------------------------------------------- */

bool tl_breaks_postdated_early(const struct law_view *v)
{
    struct tl_business_days week = tl_law_business(v->policy, false);
    int32_t first = TL_DATE_NONE;
    int32_t last = TL_DATE_NONE;

    if (v->f->postdated_on == TL_DATE_NONE || !law_marked(v, TL_MARK_INSTRUMENT))
        return false;
    if (v->act->on < v->f->postdated_on)
        return true;
    if (v->f->postdated_on - v->f->postdated_taken_on <= law_figure(v, 0))
        return false;
    if (v->f->deposit_notice_on == TL_DATE_NONE ||
        tl_business_days_after(&first, &week, v->f->deposit_notice_on,
                               (uint32_t)law_figure(v, 1)) != TL_OK ||
        tl_business_days_after(&last, &week, v->f->deposit_notice_on, (uint32_t)law_figure(v, 2)) !=
            TL_OK)
        return true;
    return v->act->on < first || v->act->on > last;
}

/* A share of a payment the consumer did not direct. */
bool tl_breaks_paid_to_disputed(const struct law_view *v)
{
    return law_marked(v, TL_MARK_OTHER_DEBT) && v->c->disputes.count > 0;
}

/* Nobody authorised it, or not any more.  The days of 12 CFR 1005.10(c)(1) are those of the
 * consumer's bank: who was authorised may not debit from the day that was taken back. */
static bool no_authority(const struct law_view *v)
{
    struct tl_business_days week = tl_law_business(v->policy, false);
    int32_t stops = TL_DATE_NONE;

    if (law_fixed(v, TL_LAW_FIX_PERSON) && v->f->autopay_from_on != TL_DATE_NONE &&
        v->act->on < v->f->autopay_from_on)
        return true;
    if (v->f->autopay)
        return false;
    if (law_fixed(v, TL_LAW_FIX_PERSON))
        return v->f->autopay_revoked_on == TL_DATE_NONE || v->act->on >= v->f->autopay_revoked_on;
    return v->f->autopay_revoked_on == TL_DATE_NONE ||
           tl_business_days_after(&stops, &week, v->f->autopay_revoked_on,
                                  (uint32_t)law_figure(v, 1)) != TL_OK ||
           v->act->on >= stops;
}

bool tl_law_debit_varies(const struct tl_facet *f, int64_t amount_minor)
{
    bool as_before = amount_minor == f->debited_minor;

    if (as_before && f->bounces > 0 && f->debited_on == TL_DATE_NONE)
        return false;
    if (f->autopay_minor == 0)
        return !as_before;
    return amount_minor != f->autopay_minor || (f->debited_minor != 0 && !as_before);
}

bool tl_law_announces(const struct tl_announced *notice, int64_t amount_minor, int32_t on)
{
    enum { WEEK = 7 };

    return notice->debit_on == TL_DATE_NONE ||
           (notice->amount_minor == amount_minor && on >= notice->debit_on &&
            (int64_t)on - notice->debit_on <= WEEK);
}

/* 12 CFR 1005.10(d)(1).  A question that names no amount is about the authorization alone. */
static bool varies_unannounced(const struct law_view *v)
{
    int64_t amount = v->act->plan.amount_minor;

    for (uint32_t i = 0; i < v->f->announced.count; i++) {
        const struct tl_announced *notice = &v->facets->announced[i];

        if (tl_law_announces(notice, amount, v->act->on) &&
            law_days_since(v, notice->sent_on) >= law_figure(v, 0))
            return false;
    }
    return amount != 0 && tl_law_debit_varies(v->f, amount);
}

/* 12 CFR 1005.3(c)(1): a cheque is no electronic transfer.  Until a revocation stops it,
 * what was authorised goes on, and no more than that. */
bool tl_breaks_debit_unauthorised(const struct law_view *v)
{
    if (law_marked(v, TL_MARK_INSTRUMENT))
        return false;
    if (no_authority(v))
        return true;
    if (law_fixed(v, TL_LAW_FIX_DEBITS) &&
        (v->f->autopay_varies || v->act->plan.amount_minor <= v->f->autopay_minor))
        return varies_unannounced(v);
    if (!v->f->autopay_varies)
        return v->act->plan.amount_minor > v->f->autopay_minor;
    return v->act->plan.amount_minor != v->f->autopay_minor &&
           (v->f->deposit_notice_on == TL_DATE_NONE ||
            law_days_since(v, v->f->deposit_notice_on) < law_figure(v, 0));
}

bool tl_law_debit_stands(const struct tl_facet *f, const struct tl_policy *policy, int32_t on)
{
    enum { RETURN_DAYS = 2 }; /* banking days, R01 and R09 */
    struct tl_business_days week = tl_law_business(policy, false);
    int32_t last;

    return f->debited_on != TL_DATE_NONE &&
           tl_business_days_after(&last, &week, f->debited_on, RETURN_DAYS) == TL_OK && on > last;
}

bool tl_breaks_returned_too_often(const struct law_view *v)
{
    if (v->f->debits_stopped && !law_marked(v, TL_MARK_INSTRUMENT))
        return true;
    return v->f->bounces > law_figure(v, 0) && !tl_law_debit_stands(v->f, v->policy, v->act->on);
}

/* ---- re-ageing and keeping ---------------------------------------------- */

bool tl_breaks_reaged_too_soon(const struct law_view *v)
{
    enum { FIVE_YEARS = 1826 };

    if (law_days_since(v, v->c->opened_on) < law_figure(v, 1) ||
        v->act->payments < law_figure(v, 3))
        return true;
    return law_days_since(v, v->f->reaged_on) < law_figure(v, 2) ||
           law_days_since(v, v->f->reaged_before_on) < FIVE_YEARS;
}

bool tl_breaks_still_evidence(const struct law_view *v)
{
    int32_t until;

    if (law_held(v, TL_HOLD_LITIGATION) || v->c->legal == TL_LEGAL_FILED ||
        v->c->legal == TL_LEGAL_JUDGED)
        return true;
    return v->c->floor_on != TL_DATE_NONE &&
           (tl_date_add_years(&until, v->c->floor_on, (int32_t)law_figure(v, 0)) != TL_OK ||
            v->act->on <= until);
}
