/* A bureau's dispute: who may open, extend and answer it, and what each answer does (ADR 178). */
#include "acdv.h"
#include "lifecycle/deliveries.h"

#include "entries.h"
#include "lifecycle/lifecycle.h"
#include "lifecycle/lines.h"

#include "tl/check.h"
#include "tl/law.h"
#include "tl/tradeline.h"

#define NOT_ITS_BUREAU "this member has no open dispute with that control number"
#define NOT_FURNISHER  "only the member that reported the tradeline answers a bureau's dispute"

/* Returns true if there is a fault.  A rerun repeats only entries that were allowed. */
static bool denied(struct run *r, struct work *w, const struct tl_entry *e, const char *fault)
{
    if (fault == NULL || r->rerun)
        return false;
    tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
    return true;
}

/* Returns the author's bit if it is a bureau, or else 0. */
static uint32_t as_bureau(const struct run *r)
{
    return tl_member_bit(r->author.member) & r->bureaus;
}

static bool is_named(const struct run *r, const struct tl_open_dispute *dispute,
                     struct tl_bytes control)
{
    return tl_acdv_is(r, dispute) && dispute->name == tl_dispute_name(control);
}

struct tl_open_dispute *tl_acdv_own(const struct run *r, struct work *w, struct tl_bytes control)
{
    for (uint32_t i = 0; i < w->c.disputes.count; i++) {
        struct tl_open_dispute *dispute = &w->dispute[i];

        if (is_named(r, dispute, control) &&
            (dispute->bureau != 0 ? dispute->bureau == as_bureau(r)
                                  : dispute->answerer == r->author.member))
            return dispute;
    }
    return NULL;
}

/* ---- the bureau's side ---- */

/* Returns the member that a dispute without a name means, or TL_MEMBERS_MAX. */
static uint32_t last_furnisher(const struct run *r, const struct work *w)
{
    uint32_t found = TL_MEMBERS_MAX;

    if (as_bureau(r) == 0)
        return r->author.member;
    for (uint32_t member = 0; member < r->k->member_count; member++) {
        const struct tl_furnished_line line = tl_line_of(r, w, member);

        if ((line.got & as_bureau(r)) != 0 && member == w->facets.f.furnisher)
            return member;
        if (((found == TL_MEMBERS_MAX ? line.got : line.standing) & as_bureau(r)) != 0)
            found = member;
    }
    return found;
}

static const char *open_fault(const struct run *r, struct work *w, struct tl_bytes control,
                              uint32_t furnisher)
{
    /* An owner may have a tradeline that the ledger lacks: from an earlier system, or from a file
     * that it sent after the backup from which it was restored.  It must investigate all the same.
     */
    const bool may_have_it =
        tl_line_exists(w, furnisher) || (furnisher == w->c.owner && !tl_is_guest(furnisher));

    if (as_bureau(r) == 0 && (furnisher != r->author.member || !may_have_it))
        return "a member that is no bureau records only a dispute of its own tradeline";
    if (as_bureau(r) != 0 && (tl_line_of(r, w, furnisher).got & as_bureau(r)) == 0)
        return "that member has reported no such tradeline to this bureau";
    if (tl_acdv_own(r, w, control) != NULL)
        return "a dispute with that control number is open already";
    return w->c.disputes.count == TL_CASE_DISPUTES_MAX
               ? "the debt has 16 open disputes; one must be answered first"
               : NULL;
}

/* 15 USC 1681i(a)(2)(A): the furnisher hears of it the day it is on the ledger, before the end
 * of a period of business days that begins on the day the bureau did: that one is the first. */
void tl_acdv_judge_delay(struct run *r, struct work *w, const struct tl_entry *e)
{
    int32_t before = e->value_date - (tl_run_has(r, FIX_DISPUTE_LAW) ? 1 : 0);
    int32_t last = tl_business_term(w, e, TL_LAW_FC_16, 0, before);

    if (last != TL_DATE_NONE && r->clock.closed_on + 1 > last)
        tl_law_broken(r, w, e, TL_LAW_FC_16);
}

static void open_dispute(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_acdv_opened *b)
{
    const struct tl_body_dispute body = {b->control, TL_REGIME_FCRA_ACDV, b->reason, 0, true};
    uint32_t furnisher = last_furnisher(r, w);

    if (b->furnisher.len != 0 && !tl_member_find(r->k, b->furnisher, &furnisher))
        furnisher = TL_MEMBERS_MAX;
    if (denied(r, w, e, open_fault(r, w, b->control, furnisher)))
        return;
    if (as_bureau(r) != 0)
        tl_acdv_judge_delay(r, w, e);
    tl_dispute_open_for(r, w, e, &body, furnisher < TL_MEMBERS_MAX ? furnisher : w->c.owner);
}

static const char *share(struct run *r, struct work *w, const struct tl_open_dispute *dispute,
                         uint32_t bytes, struct tl_hash commitment)
{
    const struct tl_body_document body = {TL_DOCUMENT_OTHER, bytes, commitment};

    return r->rerun ? NULL : tl_documents_share(r, w, &body, tl_acdv_sides(r, dispute));
}

static void add_document(struct run *r, struct work *w, const struct tl_entry *e,
                         const struct tl_body_acdv_document *b)
{
    const struct tl_open_dispute *dispute = tl_acdv_own(r, w, b->control);

    if (dispute == NULL)
        (void)denied(r, w, e, NOT_ITS_BUREAU);
    else if (!denied(r, w, e, share(r, w, dispute, b->bytes, b->document)))
        tl_acdv_leaf(r, w, dispute, r->entry_leaf);
}

/* Only what the bureau receives gives more time (15 USC 1681i(a)(1)(B)), so no furnisher can extend
 * its own deadline.  A dispute from older rules does not say which bureau asked. */
static void inform(struct run *r, struct work *w, const struct tl_entry *e, struct tl_bytes control)
{
    const struct tl_open_dispute *dispute = tl_acdv_own(r, w, control);
    const struct tl_open_dispute *named = tl_dispute_find(w, control);

    if (dispute == NULL && as_bureau(r) != 0 && tl_acdv_is(r, named) && named->bureau == 0)
        dispute = named;
    if (dispute == NULL)
        (void)denied(r, w, e, "only the bureau that asks can extend the time for an answer");
    else if (dispute->lapsed)
        (void)denied(r, w, e, "the time for an answer is over");
    else if (tl_dispute_extend(r, w, e, dispute))
        tl_acdv_status(r, w, dispute, TL_ACDV_OPEN);
}

static void told(struct run *r, struct work *w, const struct tl_entry *e,
                 const struct tl_body_acdv_told *b)
{
    uint32_t furnisher = TL_MEMBERS_MAX;

    if (tl_member_find(r->k, b->furnisher, &furnisher) && b->dispute_leaf < r->entry_leaf &&
        (tl_line_of(r, w, furnisher).got & as_bureau(r)) != 0)
        tl_acdv_leaf(r, w, &(struct tl_open_dispute){.answerer = furnisher, .bureau = as_bureau(r)},
                     r->entry_leaf);
    else
        (void)denied(r, w, e, "this bureau has no such dispute with that member");
}

/* ---- the furnisher's side ---- */

static void fraud_found(struct run *r, struct work *w, const struct tl_entry *e)
{
    const struct why why = tl_why_entry(r, w->c.floor_on, "engine.idtheft", "15 USC 1681m(f)");

    if (w->c.fraud_by == 0)
        w->c.fraud_on = e->value_date;
    w->c.fraud_by |= tl_host_bit(r->author.member);
    tl_holds_gather(w);
    if (w->c.placement != TL_PLACEMENT_NONE)
        tl_placement_end(r, w, &why);
}

/* The days may not be closed yet when a late answer comes, so its date counts too. */
static void conclude(struct run *r, struct work *w, const struct tl_entry *e,
                     const struct tl_open_dispute *found, uint8_t outcome)
{
    struct tl_open_dispute *dispute = &w->dispute[found - w->dispute];
    const int32_t due_on = tl_acdv_due(w, dispute);

    if (!dispute->lapsed && due_on != TL_DATE_NONE && e->value_date > due_on)
        tl_acdv_lapse(r, w, dispute, tl_why_entry(r, w->c.floor_on, "", ""));
    tl_acdv_status(r, w, dispute, outcome);
    if (outcome == TL_ACDV_MODIFIED)
        tl_line_to_correct(r, w, dispute->answerer);
    else if (outcome != TL_ACDV_VERIFIED)
        tl_line_bar(w, dispute->answerer);
}

/* Returns the dispute that fits best, or NULL.  The author's own comes first, and then that of the
 * bureau that is named.  One from older rules fits any bureau. */
static const struct tl_open_dispute *dispute_answered(const struct run *r, const struct work *w,
                                                      const struct tl_body_acdv_result *b)
{
    const struct tl_open_dispute *best = NULL;
    uint32_t bureau = TL_MEMBERS_MAX;
    uint32_t best_fit = 0;

    if (b->bureau.len != 0 && !tl_member_find(r->k, b->bureau, &bureau))
        return NULL;
    for (uint32_t i = 0; i < w->c.disputes.count; i++) {
        const struct tl_open_dispute *dispute = &w->dispute[i];
        const bool asks = b->bureau.len == 0 || dispute->bureau == tl_member_bit(bureau);
        const uint32_t fit = (dispute->answerer == r->author.member ? 3u : 1u) + asks;

        if (is_named(r, dispute, b->control) && (asks || dispute->bureau == 0) && fit > best_fit) {
            best = dispute;
            best_fit = fit;
        }
    }
    return best;
}

static const char *answer_fault(const struct run *r, const struct work *w,
                                const struct tl_body_acdv_result *b,
                                const struct tl_open_dispute *dispute)
{
    const uint32_t author = r->author.member;

    if (dispute->answerer != author)
        return NOT_FURNISHER;
    if (b->outcome != TL_ACDV_MODIFIED && (b->bytes != 0 || b->corrected_minor != 0))
        return "only the answer modified corrects anything";
    if (b->corrected_minor != 0 &&
        ((author != w->c.owner && author != w->c.holder) || tl_case_sold(r, w)))
        return "the debt has left this member, so its answer changes no balance";
    return NULL;
}

static void answer(struct run *r, struct work *w, const struct tl_entry *e,
                   const struct tl_body_acdv_result *b)
{
    const struct tl_open_dispute *dispute = dispute_answered(r, w, b);
    const struct tl_body_resolution resolution = {
        b->control, b->outcome == TL_ACDV_MODIFIED ? TL_OUTCOME_UPHELD_PART : TL_OUTCOME_REJECTED,
        b->corrected_minor};

    if (dispute == NULL) {
        tl_finding(r, w, e->type == TL_ENTRY_ACDV_ANSWER ? TL_DECISION_DENIED : TL_DECISION_ALERT,
                   e->type, "the bureau asked no such thing");
        return;
    }
    if (denied(r, w, e, answer_fault(r, w, b, dispute)) ||
        (b->bytes != 0 && denied(r, w, e, share(r, w, dispute, b->bytes, b->corrections))))
        return;
    conclude(r, w, e, dispute, b->outcome);
    tl_dispute_conclude(r, w, e, &resolution, dispute);
    if (b->outcome == TL_ACDV_DELETE_FRAUD)
        fraud_found(r, w, e);
}

/* An entry for ordinary disputes means a bureau's.  This denies it, or takes it as the answer.
 * A bureau on the ledger is owed one of the four outcomes, so it gets no other kind of answer. */
static void resolve(struct run *r, struct work *w, const struct tl_entry *e,
                    const struct tl_body_resolution *b, const struct tl_open_dispute *dispute)
{
    static const uint8_t outcome_of[] = {[TL_OUTCOME_REJECTED] = TL_ACDV_VERIFIED,
                                         [TL_OUTCOME_UPHELD_PART] = TL_ACDV_MODIFIED,
                                         [TL_OUTCOME_UPHELD_FULL] = TL_ACDV_DELETE,
                                         [TL_OUTCOME_WITHDRAWN] = TL_ACDV_VERIFIED};
    const char *fault = NULL;

    if (dispute->answerer != r->author.member)
        fault = NOT_FURNISHER;
    else if (dispute->bureau != 0 || e->type != TL_ENTRY_DISPUTE_RESOLVED)
        fault = "a bureau's dispute needs one of its four answers: see tally metro2 acdv answer";
    if (denied(r, w, e, fault))
        return;
    conclude(r, w, e, dispute, outcome_of[b->outcome]);
    tl_dispute_conclude(r, w, e, b, dispute);
}

/* An entry without a name means a bureau's dispute only if no other is open. */
static const struct tl_open_dispute *ordinary_first(const struct run *r, const struct work *w,
                                                    struct tl_bytes name)
{
    const struct tl_open_dispute *meant = tl_dispute_meant(w, name);

    for (uint32_t i = 0; i < w->c.disputes.count && tl_acdv_is(r, meant); i++) {
        if (!tl_acdv_is(r, &w->dispute[i]) && (name.len == 0 || w->dispute[i].name == meant->name))
            meant = &w->dispute[i];
    }
    return meant;
}

void tl_dispute_resolve(struct run *r, struct work *w, const struct tl_entry *e,
                        const struct tl_body_resolution *b)
{
    const struct tl_open_dispute *dispute = ordinary_first(r, w, b->dispute);

    TL_CHECK(b->outcome <= TL_OUTCOME_WITHDRAWN && b->corrected_minor >= 0);
    if (tl_acdv_is(r, dispute))
        resolve(r, w, e, b, dispute);
    else
        tl_dispute_resolve_ordinary(r, w, e, b, dispute);
}

/* Returns the findings of fraud that the author may take back.  The owner may take back all, since
 * an agency that made one has lost the debt by it. */
static uint32_t findings_withdrawn(const struct run *r, const struct work *w,
                                   const struct tl_body_certified *b)
{
    if (!b->not_fraud)
        return 0;
    return r->author.member == w->c.owner ? UINT32_MAX : tl_member_bit(r->author.member);
}

static const char *certify_fault(const struct run *r, const struct work *w,
                                 const struct tl_body_certified *b)
{
    const uint32_t author = r->author.member;

    if (author != w->c.owner && author != w->c.holder && !tl_line_exists(w, author))
        return "only a member that has the debt, or has reported it, certifies the item";
    if (!tl_tradeline_barred(&w->c, author) && (w->c.fraud_by & findings_withdrawn(r, w, b)) == 0)
        return "no dispute or identity theft has deleted this item, or it is certified already";
    for (uint32_t i = 0; i < w->c.disputes.count; i++) {
        if (w->dispute[i].lapsed && w->dispute[i].answerer == author)
            return "answer the bureau's dispute first";
    }
    if ((w->c.fact_holds & BIT(IDTHEFT_BLOCK)) != 0)
        return "a block for identity theft stands, and only a bureau can rescind it";
    return (w->c.fraud_by & ~findings_withdrawn(r, w, b)) != 0
               ? "the item was deleted as fraud: the owner, or the member that answered so, must "
                 "state that it is not"
               : NULL;
}

static void certify(struct run *r, struct work *w, const struct tl_entry *e,
                    const struct tl_body_certified *b)
{
    if (denied(r, w, e, certify_fault(r, w, b)))
        return;
    w->c.barred &= ~tl_host_bit(r->author.member);
    w->c.fraud_by = 0;
    w->c.fraud_on = 0;
    tl_holds_gather(w);
    /* The deletion ended its eligibility, and the policy's rule may not fire a second time. */
    if (w->c.reporting == TL_REPORTING_NONE && w->c.eligible_on != TL_DATE_NONE)
        w->c.reporting = TL_REPORTING_ELIGIBLE;
    tl_notes_leaf_for(r, r->entry_leaf, tl_line_of(r, w, tl_host_of(r->author.member)).got);
}

/* ---- by type ---- */

static bool names_any(const struct run *r, const struct work *w, struct tl_bytes control)
{
    for (uint32_t i = 0; i < w->c.disputes.count; i++) {
        if (is_named(r, &w->dispute[i], control))
            return true;
    }
    return false;
}

bool tl_acdv_takes(const struct run *r, const struct work *w, const struct tl_entry *e,
                   const union tl_body *b)
{
    if (!tl_run_has(r, FIX_BUREAU_DISPUTES))
        return false;
    if (e->type == TL_ENTRY_DISPUTE_INFORMATION)
        return names_any(r, w, b->dispute_ref.dispute);
    if (e->type == TL_ENTRY_DISPUTE_OPENED)
        return b->dispute.regime == TL_REGIME_FCRA_ACDV && as_bureau(r) != 0;
    if (e->type == TL_ENTRY_ACDV_RESPONSE) { /* rules before 15 did not note who answers */
        const struct tl_open_dispute *named = tl_dispute_find(w, b->acdv_answer.control);

        return named == NULL || named->answerer != UINT8_MAX;
    }
    return (e->type >= TL_ENTRY_ACDV_REQUEST && e->type <= TL_ENTRY_ACDV_TOLD) ||
           e->type == TL_ENTRY_TRADELINE_CERTIFIED;
}

/* ACDV_RESPONSE has always ignored an amount beside another outcome than `modified`. */
static struct tl_body_acdv_result result_of(const struct tl_body_acdv_answer *b)
{
    return (struct tl_body_acdv_result){
        .control = b->control,
        .outcome = b->outcome,
        .corrected_minor = b->outcome == TL_ACDV_MODIFIED ? b->corrected_minor : 0};
}

void tl_apply_acdv(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    const uint32_t witnesses = r->witnesses;

    tl_notes_witness(r, r->author.member); /* it may be no party, and must see a denial */
    if (e->type == TL_ENTRY_ACDV_OPENED) {
        open_dispute(r, w, e, &b->acdv_opened);
    } else if (e->type == TL_ENTRY_ACDV_REQUEST) {
        open_dispute(r, w, e,
                     &(struct tl_body_acdv_opened){b->acdv.control, TL_BYTES_NONE, b->acdv.reason});
    } else if (e->type == TL_ENTRY_DISPUTE_OPENED) {
        open_dispute(
            r, w, e,
            &(struct tl_body_acdv_opened){b->dispute.dispute, TL_BYTES_NONE, b->dispute.reason});
    } else if (e->type == TL_ENTRY_ACDV_DOCUMENT) {
        add_document(r, w, e, &b->acdv_document);
    } else if (e->type == TL_ENTRY_DISPUTE_INFORMATION) {
        inform(r, w, e, b->dispute_ref.dispute);
    } else if (e->type == TL_ENTRY_ACDV_ANSWER) {
        answer(r, w, e, &b->acdv_result);
    } else if (e->type == TL_ENTRY_ACDV_RESPONSE) {
        const struct tl_body_acdv_result result = result_of(&b->acdv_answer);

        answer(r, w, e, &result);
    } else if (e->type == TL_ENTRY_ACDV_TOLD) {
        told(r, w, e, &b->acdv_told);
    } else {
        TL_CHECK(e->type == TL_ENTRY_TRADELINE_CERTIFIED);
        certify(r, w, e, &b->certified);
    }
    r->witnesses = witnesses;
}
