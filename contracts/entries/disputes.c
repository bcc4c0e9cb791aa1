/* Disputes, notices, and what bureaus are told. */
#include "acdv.h"
#include "balance/balance.h"
#include "entries.h"
#include "lifecycle/deliveries.h"
#include "lifecycle/known_since.h"
#include "lifecycle/lifecycle.h"
#include "lifecycle/lines.h"

#include "tl/check.h"
#include "tl/fcra.h"
#include "tl/hash.h"
#include "tl/law.h"
#include "tl/outlook.h"
#include "tl/tradeline.h"

#include <string.h>

/* ---- disputes ---------------------------------------------------------- */

uint64_t tl_dispute_name(struct tl_bytes name)
{
    struct tl_hash hash;

    tl_hash_domain(&hash, "tallystick/dispute/v1", name);
    return tl_get_u64be(hash.b);
}

const struct tl_open_dispute *tl_dispute_find(const struct work *w, struct tl_bytes name)
{
    uint64_t hash = tl_dispute_name(name);

    for (uint32_t i = 0; i < w->c.disputes.count; i++) {
        if (w->dispute[i].name == hash)
            return &w->dispute[i];
    }
    return NULL;
}

/* 12 CFR 1006.38(d): only what comes in writing and in time stops collection until
 * it is verified; any other dispute is one all the same. */
static uint8_t hold_of(const struct work *w, const struct tl_entry *e,
                       const struct tl_body_dispute *b)
{
    TL_CHECK(w->policy->regime_holds[b->regime] < TL_HOLDS);
    bool in_time =
        w->c.validation_until_on == TL_DATE_NONE || e->value_date <= w->c.validation_until_on;

    if (b->regime == TL_REGIME_FDCPA &&
        tl_law_in_force(w->policy, &w->c, TL_LAW_RF_28, e->value_date) && !(b->written && in_time))
        return TL_HOLD_DISPUTE;
    return w->policy->regime_holds[b->regime];
}

/* A party answers what was sent to it.  A bureau asks the furnisher: 15 USC 1681s-2(b). */
static uint32_t answerer_of(const struct run *r, const struct work *w,
                            const struct tl_body_dispute *b)
{
    const uint32_t author = r->author.member;
    const uint8_t furnisher = w->facets.f.furnisher;
    const bool party = author == w->c.owner || author == w->c.holder || author == furnisher;

    if (party && b->regime != TL_REGIME_FCRA_ACDV)
        return author;
    if (furnisher != UINT8_MAX)
        return furnisher;
    return party ? author : w->c.holder;
}

static void dispute_add(struct run *r, struct work *w, const struct tl_entry *e,
                        const struct tl_open_dispute *dispute)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.dispute",
                                  "a disputed debt is settled before it is collected");

    TL_CHECK(w->c.disputes.count <= TL_CASE_DISPUTES_MAX);
    if (w->c.disputes.count == TL_CASE_DISPUTES_MAX) {
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "too many open disputes to follow each one");
        return;
    }
    w->dispute[w->c.disputes.count++] = *dispute;
    tl_holds_gather(w);
    if (w->c.stage >= TL_STAGE_OVERDUE && w->c.stage <= TL_STAGE_LEGAL &&
        w->c.stage != TL_STAGE_RESOLUTION) {
        w->c.resume_stage = w->c.stage;
        tl_stage_set(r, w, TL_STAGE_RESOLUTION, &why);
    }
}

/* The legal deadline stands, unless another member's delay leaves no time to meet it. */
static int32_t grace_of(const struct run *r, const struct work *w, const struct tl_body_dispute *b,
                        uint32_t answerer)
{
    const uint32_t duty = b->regime == TL_REGIME_FCBA ? w->c.owner : answerer;

    return tl_run_has(r, FIX_KNOWN_SINCE) && duty != r->author.member ? tl_grace_on(r)
                                                                      : TL_DATE_NONE;
}

/* The time to answer runs from the bureau's receipt (15 USC 1681s-2(b)(2)), and the bureau has five
 * business days to pass a dispute on (1681i(a)(2)).  An older date is the bureau's fault, or false,
 * so the furnisher has the whole time from the day of recording. */
static void bureau_grace(const struct run *r, const struct work *w, struct tl_open_dispute *dispute)
{
    struct tl_open_dispute fresh = *dispute;
    enum tl_law rule;

    if (dispute->grace_on == TL_DATE_NONE || (r->author.roles & TL_ROLE_BUREAU) == 0)
        return;
    fresh.opened_on = tl_recorded_late_on(r, dispute->opened_on);
    if (fresh.opened_on != TL_DATE_NONE)
        dispute->grace_on = later(dispute->grace_on,
                                  tl_law_dispute_due(w->policy, &w->c, &w->facets, &fresh, &rule));
}

void tl_dispute_open_for(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_dispute *b, uint32_t answerer)
{
    struct tl_open_dispute dispute = {.name = tl_dispute_name(b->dispute),
                                      .regime = b->regime,
                                      .reason = b->reason,
                                      .hold = hold_of(w, e, b),
                                      .opened_on = e->value_date,
                                      .leaf = r->entry_leaf,
                                      .disputed_minor =
                                          tl_run_has(r, FIX_DISPUTE_LAW) ? b->disputed_minor : 0,
                                      .statement_on = TL_DATE_NONE,
                                      .answerer = answerer,
                                      .grace_on = grace_of(r, w, b, answerer)};

    TL_CHECK(b->regime <= TL_REGIME_APPEAL);
    bureau_grace(r, w, &dispute);
    if (tl_acdv_is(r, &dispute) && w->c.disputes.count < TL_CASE_DISPUTES_MAX) {
        dispute.bureau = tl_member_bit(r->author.member) & r->bureaus;
        tl_acdv_status(r, w, &dispute, TL_ACDV_OPEN);
    }
    w->c.disputes_opened++;
    w->c.disputed_on = e->value_date;
    w->c.disputed_leaf = r->entry_leaf;
    dispute_add(r, w, e, &dispute);
}

void tl_dispute_open(struct run *r, struct work *w, const struct tl_entry *e,
                     const struct tl_body_dispute *b)
{
    tl_dispute_open_for(r, w, e, b, answerer_of(r, w, b));
}

bool tl_dispute_acknowledge(struct work *w, struct tl_bytes name)
{
    uint64_t hash = tl_dispute_name(name);

    for (uint32_t i = 0; i < w->c.disputes.count; i++) {
        if (w->dispute[i].name != hash)
            continue;
        if (w->dispute[i].regime == TL_REGIME_FCBA)
            w->dispute[i].regime = TL_REGIME_FCBA_TOLD;
        tl_holds_gather(w);
        return true;
    }
    return false;
}

int32_t tl_business_term(const struct work *w, const struct tl_entry *e, enum tl_law rule,
                         uint32_t at, int32_t from)
{
    struct tl_business_days week = tl_law_business(w->policy, false);
    int64_t days = tl_law_number(w->policy, &w->c, rule, at, e->value_date);
    int32_t last;

    TL_CHECK(days >= 0);
    if (days == 0 || tl_business_days_after(&last, &week, from, (uint32_t)days) != TL_OK)
        return TL_DATE_NONE;
    return last;
}

/* 15 USC 1681i(a)(1)(B), 1681s-2(a)(8)(E)(iii): more time, if it comes within the first. */
bool tl_dispute_extend(struct run *r, struct work *w, const struct tl_entry *e,
                       const struct tl_open_dispute *dispute)
{
    const enum tl_law rule = dispute->regime == TL_REGIME_FCRA_ACDV ? TL_LAW_FC_09 : TL_LAW_FC_08;
    const int64_t days = tl_law_number(w->policy, &w->c, rule, 0, dispute->opened_on);

    if ((int64_t)e->value_date - dispute->opened_on > tl_law_answer_days(w->facets.fixes, days)) {
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "sent when the time to answer was over");
        return false;
    }
    w->dispute[dispute - w->dispute].extended = true;
    tl_holds_gather(w);
    return true;
}

/* The open dispute of that name; who names none means one without a name, or the oldest. */
const struct tl_open_dispute *tl_dispute_meant(const struct work *w, struct tl_bytes name)
{
    const struct tl_open_dispute *dispute = tl_dispute_find(w, name);

    if (dispute == NULL && name.len == 0 && w->c.disputes.count > 0)
        dispute = &w->dispute[0];
    return dispute;
}

static void dispute_close(struct work *w, const struct tl_open_dispute *dispute)
{
    size_t at = (size_t)(dispute - w->dispute);

    TL_CHECK(at < w->c.disputes.count);
    w->c.disputes.count--;
    memmove(&w->dispute[at], &w->dispute[at + 1],
            (w->c.disputes.count - at) * sizeof w->dispute[0]);
    tl_holds_gather(w);
}

void tl_dispute_drop(struct run *r, struct work *w, const struct tl_open_dispute *dispute,
                     const struct why *why)
{
    dispute_close(w, dispute);
    tl_stage_resume(r, w, why);
}

void tl_dispute_reopen(struct run *r, struct work *w, const struct tl_entry *e,
                       struct tl_open_dispute dispute)
{
    dispute.grace_on = tl_grace_on(r);
    if (dispute.answerer != w->c.holder && dispute.answerer != w->facets.f.furnisher)
        dispute.answerer = w->c.owner;
    dispute_add(r, w, e, &dispute);
}

/* What was charged wrongly never bore interest: principal falls as of the day the debt
 * began, then whatever else is owed falls by the rest. */
static bool correct_down(struct run *r, struct work *w, int64_t amount)
{
    int64_t principal = amount < w->c.principal_minor ? amount : w->c.principal_minor;
    int32_t now = w->on;

    TL_CHECK(amount >= 0);
    if (w->c.segments.count != 0) {
        w->on = w->c.opened_on;
        tl_bucket_restate(r, w, TL_BUCKET_PRINCIPAL, w->c.principal_minor - principal);
        w->on = now;
        amount -= principal;
    }
    amount -= tl_balance_lower(r, w, amount);
    return tl_credit_lower(r, w, amount) == amount;
}

/* 12 CFR 1006.38(c), (d)(2). */
static bool answers_in_writing(const struct tl_entry *e)
{
    return e->type == TL_ENTRY_VERIFICATION_SENT || e->type == TL_ENTRY_CREDITOR_RESPONSE ||
           e->type == TL_ENTRY_DISPUTE_DUPLICATIVE;
}

/* 15 USC 1692g(b): a validated dispute ends when the debt is verified, not when somebody
 * finds it unfounded or frivolous; another one about the same may be called a repeat. */
static bool unverified(const struct work *w, const struct tl_entry *e,
                       const struct tl_body_resolution *b, const struct tl_open_dispute *dispute)
{
    bool unfounded = b->outcome == TL_OUTCOME_REJECTED ||
                     (b->outcome == TL_OUTCOME_UPHELD_PART && b->corrected_minor == 0);

    return !answers_in_writing(e) && unfounded && dispute != NULL &&
           dispute->hold == TL_HOLD_DISPUTE_VALIDATION &&
           tl_law_in_force(w->policy, &w->c, TL_LAW_RF_28, e->value_date);
}

/* 12 CFR 1006.38(a)(1): what repeats a dispute comes after one that was answered; the
 * collector's stop ends only with a repeat of what that collector verified. */
static bool first_of_all(const struct run *r, const struct work *w, const struct tl_entry *e,
                         const struct tl_open_dispute *dispute)
{
    if (!tl_run_has(r, FIX_DISPUTE_LAW) || e->type != TL_ENTRY_DISPUTE_DUPLICATIVE ||
        dispute == NULL)
        return false;
    if (dispute->hold == TL_HOLD_DISPUTE_VALIDATION)
        return w->facets.f.verified_on == TL_DATE_NONE;
    return w->c.resolved_on == TL_DATE_NONE;
}

/* What the law remembers of a dispute that is over. */
static void note_answer(struct work *w, const struct tl_entry *e,
                        const struct tl_body_resolution *b, const struct tl_open_dispute *dispute)
{
    struct tl_facet *f = &tl_work_facets(w)->f;

    if (dispute->hold == TL_HOLD_DISPUTE_FCBA && b->outcome != TL_OUTCOME_WITHDRAWN)
        f->billing_answered_on = e->value_date;
    if (dispute->hold != TL_HOLD_DISPUTE_VALIDATION || !answers_in_writing(e))
        return;
    if (e->type == TL_ENTRY_VERIFICATION_SENT)
        f->verified_on = e->value_date;
    f->answer_item = e->ext_ref.len == 0 ? 0 : tl_item_hash(e->ext_ref);
    f->answered_name = dispute->name;
    f->answered_minor = dispute->disputed_minor;
    f->answered_from_on = dispute->opened_on;
}

/* Comment 42(a)(1)-2: what came back was not sent, and the debt rests again. */
bool tl_dispute_returned(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_delivery *b)
{
    struct tl_facet *f = &w->facets.f;
    const struct tl_open_dispute dispute = {f->answered_name,
                                            TL_REGIME_FDCPA,
                                            TL_DISPUTE_OTHER,
                                            TL_HOLD_DISPUTE_VALIDATION,
                                            f->answered_from_on,
                                            r->entry_leaf,
                                            false,
                                            f->answered_minor,
                                            TL_DATE_NONE,
                                            w->c.holder,
                                            TL_DATE_NONE,
                                            0,
                                            false};

    if (!tl_run_has(r, FIX_DISPUTE_LAW) || b->delivered || f->answer_item == 0 ||
        f->answer_item != tl_item_hash(b->item))
        return false;
    f->answer_item = 0;
    f->verified_on = TL_DATE_NONE;
    dispute_add(r, w, e, &dispute);
    return true;
}

void tl_dispute_conclude(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_resolution *b, const struct tl_open_dispute *dispute)
{
    struct why why =
        tl_why_entry(r, w->c.floor_on, "engine.resolution", "an answered dispute lifts its hold");

    if (tl_run_has(r, FIX_DISPUTE_LAW) && dispute != NULL)
        note_answer(w, e, b, dispute);
    w->c.resolved_on = e->value_date;
    if (dispute != NULL) {
        tl_why_add(&why, dispute->leaf);
        dispute_close(w, dispute);
    } else
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "no dispute was open");
    if (b->outcome == TL_OUTCOME_UPHELD_FULL) {
        w->c.disputes_upheld++;
        if (r->author.member != w->c.owner)
            tl_void_note_fact(r, w);
        tl_case_cancel(r, w, &why);
        return;
    }
    if (b->outcome == TL_OUTCOME_UPHELD_PART) {
        w->c.disputes_upheld++;
        if (!correct_down(r, w, b->corrected_minor))
            tl_finding(r, w, TL_DECISION_VIOLATION, e->type, "more is taken off than is owed");
    }
    tl_stage_resume(r, w, &why);
    if (b->corrected_minor != 0)
        tl_case_settle(r, w, &why);
}

void tl_dispute_resolve_ordinary(struct run *r, struct work *w, const struct tl_entry *e,
                                 const struct tl_body_resolution *b,
                                 const struct tl_open_dispute *dispute)
{
    /* Both parties may record one end: the second ends no other dispute, and corrects nothing. */
    if (dispute == NULL && b->dispute.len != 0) {
        tl_finding(r, w, TL_DECISION_ALERT, e->type, "no dispute of that name is open");
        return;
    }
    if (unverified(w, e, b, dispute)) {
        tl_finding(r, w, TL_DECISION_ALERT, e->type,
                   "the dispute rests until the debt is verified");
        return;
    }
    if (first_of_all(r, w, e, dispute)) {
        tl_finding(r, w, TL_DECISION_ALERT, e->type,
                   "no repeat: nothing like it was answered before, the dispute stays open");
        return;
    }
    tl_dispute_conclude(r, w, e, b, dispute);
}

/* ---- notices and reporting --------------------------------------------- */

void tl_apply_notice(struct run *r, struct work *w, const struct tl_entry *e,
                     const struct tl_body_notice *b)
{
    TL_CHECK(b->kind <= TL_NOTICE_TRANSFER);
    w->c.notices++;
    if (b->kind == TL_NOTICE_SENT)
        w->c.sent_on = e->value_date;
    else if (b->kind == TL_NOTICE_REMINDER)
        w->c.reminded_on = e->value_date;
    else if (b->kind == TL_NOTICE_DEMAND)
        w->c.demanded_on = e->value_date;
    if ((b->kind == TL_NOTICE_SERVED || b->kind == TL_NOTICE_VALIDATION) &&
        w->c.notified_on == TL_DATE_NONE) {
        w->c.notified_on = e->value_date;
        w->c.notified_leaf = r->entry_leaf;
    }
    if (b->kind == TL_NOTICE_DEPOSIT)
        tl_debit_announce(r, w, (struct tl_announced){e->value_date, TL_DATE_NONE, 0});
    if (b->kind == TL_NOTICE_DEPOSIT)
        tl_work_facets(w)->f.deposit_notice_on = e->value_date;
    else if (b->kind == TL_NOTICE_NEGATIVE)
        tl_work_facets(w)->f.negative_notice_on = e->value_date;
    else if (tl_author_is_collector(r) && b->kind != TL_NOTICE_UNDELIVERABLE)
        tl_letter_add(w, e, false, false);
}

/* FC-07 counts from a report of something negative; by older rules, from any. */
static void note_negative(const struct run *r, struct work *w, const struct tl_entry *e,
                          const struct tl_body_furnished *b)
{
    bool fixed = tl_run_has(r, FIX_DISPUTE_LAW);
    bool already =
        w->c.reporting == TL_REPORTING_FURNISHED && tl_status_negative(w->c.account_status);

    if (!tl_law_binds(TL_LAW_FC_07, &w->c, r->author.roles))
        return;
    if (fixed ? tl_status_negative(b->account_status) && !already
              : w->facets.f.first_furnished_on == TL_DATE_NONE)
        w->facets.f.first_furnished_on = e->value_date;
}

void tl_apply_furnished(struct run *r, struct work *w, const struct tl_entry *e,
                        const struct tl_body_furnished *b)
{
    bool unpaid;

    if (!tl_line_admits(r, w, e))
        return;
    unpaid = tl_line_reported(r, w, tl_report_bureaus(r, b->bureaus),
                              tl_tradeline_status_paid(b->account_status));
    if (w->c.reporting == TL_REPORTING_NONE)
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type, "furnished before it was eligible");
    if (w->facets.f.furnisher != UINT8_MAX && w->facets.f.furnisher != r->author.member)
        tl_finding(r, w, TL_DECISION_VIOLATION, e->type,
                   "another member furnishes this balance and has not deleted it");
    tl_work_facets(w)->f.furnisher = tl_host_of(r->author.member);
    note_negative(r, w, e, b);
    w->c.reporting = TL_REPORTING_FURNISHED;
    w->c.furnished_on = e->value_date;
    w->c.furnished_minor = b->balance_minor;
    w->c.account_status = b->account_status;
    tl_tradeline_reported(r, w, unpaid ? 0 : b->account_status);
    tl_vault_furnished(r, w, b->bureaus);
}
