/* Whether tl/authority.def lets the author record an entry on a case: its relations to the debt,
 * and the conditions of the cells.  Nothing here writes, and a rerun never asks. */
#include "balance/balance.h"
#include "engine.h"
#include "entries/entries.h"
#include "lifecycle/lifecycle.h"
#include "lifecycle/lines.h"
#include "members/members.h"
#include "run/mandate_terms.h"

#include "tl/authority.h"
#include "tl/check.h"
#include "tl/engagement.h"
#include "tl/law.h"
#include "tl/tradeline.h"
#include "tl/vault.h"

#define AS(party) (1u << TL_PARTY_##party)

static bool has(uint32_t members, uint32_t member)
{
    return (members & tl_member_bit(member)) != 0;
}

/* ---- relations ---- */

/* The members that the case's personal data ever reached. */
static uint32_t keepers_of(struct run *r, const struct tl_case *c)
{
    struct tl_vault vault;
    const enum tl_status status = tl_vault_load(&vault, r->state, &c->id);

    if (status != TL_ERR_NOT_FOUND)
        tl_run_fail(r, status);
    return status == TL_OK ? vault.reached : 0;
}

/* Older rules kept only the last agency, but the others had the personal data, as otherwise only
 * the owner, a buyer and the bureaus do. */
static uint32_t former_holders(const struct run *r, const struct work *w, uint32_t keepers)
{
    const struct tl_case *c = &w->c;
    const uint32_t buyer = c->sold_on != TL_DATE_NONE ? UINT32_C(1) << c->sale_to : 0;
    uint32_t holders = tl_case_holders(c);

    if (c->placements > 1 && !tl_is_guest(c->owner))
        holders |= keepers & ~r->bureaus & ~buyer;
    if (w->facets.f.furnisher < TL_MEMBERS_MAX)
        holders |= UINT32_C(1) << w->facets.f.furnisher;
    return holders & ~(tl_member_bit(c->owner) | tl_member_bit(c->holder));
}

/* Money reaches an agency's processor as late as it reaches the agency. */
static uint32_t as_service(struct run *r, const struct tl_case *c, uint32_t former)
{
    const uint32_t author = r->author.member;
    uint32_t roles = tl_engaged_roles(r, c->owner, author);
    uint32_t parties = 0;

    if (c->holder != c->owner)
        roles |= tl_engaged_roles(r, c->holder, author);
    roles &= r->author.roles;
    parties |= (roles & TL_ROLE_PROCESSOR) != 0 ? AS(PROCESSOR) : 0u;
    parties |= (roles & TL_ROLE_GATEWAY) != 0 ? AS(GATEWAY) : 0u;
    parties |= (roles & TL_ROLE_ADMIN) != 0 ? AS(ADMIN) : 0u;
    for (uint32_t member = 0; member < r->k->member_count; member++) {
        if (has(former, member) && (tl_engaged_roles(r, member, author) & r->author.roles) != 0)
            parties |= AS(FORMER);
    }
    return parties;
}

/* Only a bureau can end a block, also one that came with a debt that was bought. */
static bool concerns_bureaus(const struct tl_case *c)
{
    return c->furnished_on != TL_DATE_NONE ||
           (c->fact_holds & (BIT(IDTHEFT_BLOCK) | BIT(TRAFFICKING_BLOCK))) != 0;
}

/* Whether the entry claims theft or trafficking for a bureau that got no report of the debt.  A
 * case without lines was reported under older rules, and so to every bureau. */
static bool blocks_unreported(const struct run *r, const struct work *w, uint16_t type)
{
    uint32_t got = 0;

    if (w->facets.f.lines.count == 0 ||
        (type != TL_ENTRY_IDTHEFT_BLOCK && type != TL_ENTRY_IDTHEFT_REPORT &&
         type != TL_ENTRY_TRAFFICKING_BLOCK))
        return false;
    for (uint32_t member = 0; member < r->k->member_count; member++)
        got |= tl_line_of(r, w, member).got;
    return !has(got, r->author.member);
}

/* One bit for each enum tl_party; 0: a stranger.  The owner and the holder need no other. */
static uint32_t relations_of(struct run *r, const struct work *w)
{
    const struct tl_case *c = &w->c;
    const uint32_t author = r->author.member;
    const bool buys = (c->for_sale || c->sold_on != TL_DATE_NONE) && c->sale_to == author;
    uint32_t parties = buys ? AS(BUYER) : 0u;
    uint32_t keepers;
    uint32_t former;

    if (author == c->owner || author == c->holder)
        return parties | (author == c->owner ? AS(OWNER) : AS(HOLDER));
    keepers = keepers_of(r, c);
    former = former_holders(r, w, keepers);
    /* The payoff may yet come back, and what the debtor says meanwhile must count then. */
    parties |= c->agent_stays && author == c->earner ? AS(HOLDER) : 0u;
    parties |= c->placement == TL_PLACEMENT_OFFERED && c->agency == author ? AS(OFFERED) : 0u;
    parties |= has(former, author) || tl_case_has_left(c, author) ? AS(FORMER) : 0u;
    parties |= has(r->bureaus, author) && concerns_bureaus(c) ? AS(BUREAU) : 0u;
    parties |= tl_case_was_paid_to(c, author) ? AS(PAYEE) : 0u;
    parties |= has(keepers, author) ? AS(KEEPER) : 0u;
    if ((r->author.roles & TL_ROLES_ENGAGED) != 0)
        parties |= as_service(r, c, former);
    return parties;
}

/* ---- conditions ---- */

/* The payment that the entry makes or corrects. */
static struct tl_bytes payment_of(const struct tl_entry *e, const union tl_body *b)
{
    switch (e->type) {
    case TL_ENTRY_PAYMENT:
        return b->payment.payment.len != 0 ? b->payment.payment : e->ext_ref;
    case TL_ENTRY_PAYMENT_SHARE:
        return b->share.payment.len != 0 ? b->share.payment : e->ext_ref;
    case TL_ENTRY_PAYMENT_REVERSAL:
        return b->reversal.payment;
    case TL_ENTRY_RETURN_CODE:
        return b->return_code.payment;
    case TL_ENTRY_UNDO:
        return b->undo.payment.len != 0 ? b->undo.payment : b->undo.entry_ref;
    }
    return TL_BYTES_NONE;
}

/* The member that received that payment; TL_MEMBERS_MAX: there is no such payment. */
static uint32_t receiver_of(struct run *r, const struct work *w, struct tl_bytes payment)
{
    struct tl_state_key key;
    struct tl_hash name;
    struct tl_paid paid;

    tl_payment_name(&name, payment);
    key = tl_key_payment(&w->c.id, &name);
    return payment.len != 0 && tl_paid_load(r, &key, &paid) == TL_OK ? paid.receiver
                                                                     : TL_MEMBERS_MAX;
}

static bool corrects_own(struct run *r, const struct work *w, const struct tl_entry *e,
                         const union tl_body *b, enum tl_may cell)
{
    const struct tl_bytes payment = payment_of(e, b);
    uint32_t receiver;

    if (e->type == TL_ENTRY_REFUND_PAID)
        return tl_case_was_paid_to(&w->c, r->author.member);
    if (e->type == TL_ENTRY_RETURN_CODE && payment.len == 0) /* rejected before it settled */
        return cell != TL_MAY_NO_FEE;
    if (cell == TL_MAY_NO_FEE && e->type == TL_ENTRY_PAYMENT_REVERSAL && b->reversal.fee_minor != 0)
        return false;
    receiver = receiver_of(r, w, payment);
    return receiver == r->author.member ||
           (cell == TL_MAY_CLIENT && receiver != TL_MEMBERS_MAX &&
            (tl_engaged_roles(r, receiver, r->author.member) & TL_ROLE_PROCESSOR) != 0);
}

static bool lasts_as_long(int32_t until_on, int32_t stands_until_on)
{
    return until_on == TL_DATE_NONE ||
           (stands_until_on != TL_DATE_NONE && until_on >= stands_until_on);
}

static bool extends_hold(const struct work *w, enum tl_hold hold, int32_t until_on)
{
    int32_t stands_until_on = TL_DATE_NONE;

    for (uint32_t i = 0; i < w->facets.f.timed.count; i++) {
        if (w->facets.timed[i].hold == (uint8_t)hold)
            stands_until_on = w->facets.timed[i].until_on;
    }
    return !has(w->c.fact_holds, hold) || lasts_as_long(until_on, stands_until_on);
}

static const struct tl_debtor *debtor_of(const struct work *w, uint8_t number)
{
    return &w->facets.debtor[number < tl_facets_debtors(&w->facets) ? number : 0].d;
}

/* A report of service replaces the one before it, and can forgive interest. */
static bool extends_service(const struct work *w, const struct tl_entry *e,
                            const struct tl_body_service *b)
{
    const struct tl_debtor *d = debtor_of(w, b->debtor);
    const int32_t from_on = b->from_on != TL_DATE_NONE ? b->from_on : e->value_date;

    return b->excess_minor == 0 &&
           (d->service_from_on == TL_DATE_NONE ||
            (from_on <= d->service_from_on && lasts_as_long(b->until_on, d->service_until_on)));
}

/* Another chapter can end the stay of a co-debtor: 11 USC 1301. */
static bool keeps_chapter(const struct work *w, const struct tl_body_bankruptcy *b)
{
    const uint8_t chapter = debtor_of(w, b->debtor)->chapter;

    return (chapter != 12 && chapter != 13) || b->chapter == 12 || b->chapter == 13;
}

static bool only_adds(const struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    switch (e->type) {
    case TL_ENTRY_ADDRESS:
        return b->address.basis == TL_ADDRESS_WRONG;
    case TL_ENTRY_HARDSHIP:
        return extends_hold(w, TL_HOLD_HARDSHIP, b->hardship.until_on);
    case TL_ENTRY_DISASTER:
        return extends_hold(w, TL_HOLD_DISASTER, b->span.until_on);
    case TL_ENTRY_REGULATOR_HOLD:
        return extends_hold(w, TL_HOLD_REGULATOR, b->span.until_on);
    case TL_ENTRY_MORATORIUM:
        return extends_hold(w, TL_HOLD_MORATORIUM_UK, b->span.until_on);
    case TL_ENTRY_SCRA_ACTIVE:
        return extends_service(w, e, &b->service);
    case TL_ENTRY_BANKRUPTCY_FILED:
        return keeps_chapter(w, &b->bankruptcy);
    }
    return false;
}

/* It is about a credit report, and is not another member's to answer. */
static bool answers_dispute(const struct run *r, const struct tl_open_dispute *dispute)
{
    return dispute != NULL &&
           (dispute->regime == TL_REGIME_FCRA_ACDV || dispute->regime == TL_REGIME_FCRA_DIRECT) &&
           (dispute->answerer == r->author.member || dispute->answerer == UINT8_MAX);
}

static bool about_own_tradeline(const struct run *r, const struct work *w, const struct tl_entry *e,
                                const union tl_body *b)
{
    const uint32_t author = r->author.member;

    if (e->type == TL_ENTRY_FURNISH_DELETE)
        return has(w->c.tradelines, author) || w->facets.f.furnisher == author;
    if (!tl_tradeline_admits(&w->c, author, e->type))
        return false;
    switch (e->type) {
    case TL_ENTRY_ACDV_RESPONSE:
        return b->acdv_answer.corrected_minor == 0 &&
               answers_dispute(r, tl_dispute_find(w, b->acdv_answer.control));
    case TL_ENTRY_DISPUTE_FRIVOLOUS:
        return answers_dispute(r, tl_dispute_find(w, b->dispute_ref.dispute));
    case TL_ENTRY_DISPUTE_RESOLVED:
        return b->resolution.outcome != TL_OUTCOME_UPHELD_FULL &&
               b->resolution.corrected_minor == 0 &&
               answers_dispute(r, tl_dispute_meant(w, b->resolution.dispute));
    }
    return true;
}

static bool cell_holds(struct run *r, const struct work *w, const struct tl_entry *e,
                       const union tl_body *b, enum tl_may cell)
{
    switch (cell) {
    case TL_MAY_NO:
    case TL_MAY_YES:
        break;
    case TL_MAY_NAMED:
        return payment_of(e, b).len != 0;
    case TL_MAY_OWN:
    case TL_MAY_NO_FEE:
    case TL_MAY_CLIENT:
        return corrects_own(r, w, e, b, cell);
    case TL_MAY_ADDS:
        return only_adds(w, e, b);
    case TL_MAY_LINE:
        return about_own_tradeline(r, w, e, b);
    case TL_MAY_BLOCK:
        return tl_block_is_own(r, w, e->type);
    case TL_MAY_PAST: /* apply.c gives it no effect */
        return true;
    }
    return cell == TL_MAY_YES;
}

/* ---- mandates ---- */

/* Forgiving is a choice, which the limit for settlements governs. */
static const char *correction_fault(const struct run *r, const struct work *w,
                                    const struct tl_body_adjustment *b)
{
    if (b->reason == TL_ADJUST_GOODWILL || b->reason == TL_ADJUST_WAIVER)
        return "a collector corrects a wrong balance, but only the owner forgives or writes off";
    return b->amount_minor >= 0 || -b->amount_minor > tl_case_owed(&w->c, r->clock.closed_on)
               ? "a collector only lowers a balance, and not below zero"
               : NULL;
}

/* A forwarded suit stays the attorney's and the agency's after its payoff, which they must tell the
 * court. */
static const char *mandate_fault(struct run *r, const struct work *w, const struct tl_entry *e,
                                 const union tl_body *b)
{
    const struct tl_case *c = &w->c;
    const bool holds = c->placement == TL_PLACEMENT_PLACED && r->author.member == c->holder;
    struct tl_mandate_terms terms;

    if (e->type != TL_ENTRY_ADJUSTMENT)
        return tl_is_counsel(c, c->counsel) &&
                       (r->author.member == c->earner || r->author.member == c->counsel)
                   ? NULL
                   : "the owner has not forwarded this debt to an attorney";
    terms = tl_mandate_of_case(r, c);
    if (!holds || !terms.active || !terms.corrects)
        return TL_STRANGER_SAYS;
    return correction_fault(r, w, &b->adjustment);
}

/* The table and the author's role do not allow the type by themselves. */
static bool needs_mandate(const struct run *r, const struct work *w, uint16_t type)
{
    const uint32_t author = r->author.member;

    if (!tl_run_has(r, FIX_MANDATES) || !tl_mandate_covers(type))
        return false;
    if ((tl_type_find(type)->roles & r->author.roles) == 0)
        return true;
    if (type == TL_ENTRY_ADJUSTMENT)
        return author == w->c.holder && author != w->c.owner;
    return tl_is_counsel(&w->c, author) && author != w->c.holder;
}

/* ---- the answer ---- */

/* A party that sends an entry again must learn that the first one counted, even if that one ended
 * its right to send it. */
static bool is_repeat(const struct run *r, const struct work *w, const struct tl_entry *e)
{
    uint8_t ref[TL_CASE_REF_BYTES];

    if (e->ext_ref.len == 0)
        return false;
    tl_case_ref(ref, r->author.member, e->type, e->ext_ref);
    return tl_case_has_ref(&w->c, ref);
}

static const char *table_fault(struct run *r, const struct work *w, const struct tl_entry *e,
                               const union tl_body *b, uint32_t parties)
{
    const char *fault = NULL;

    if (parties == 0)
        return TL_NO_PARTY_SAYS;
    for (uint32_t party = 0; party < TL_PARTIES; party++) {
        const enum tl_may cell =
            has(parties, party) ? tl_authority_cell(e->type, (enum tl_party)party) : TL_MAY_NO;

        if (cell_holds(r, w, e, b, cell))
            return NULL;
        if (cell != TL_MAY_NO && fault == NULL)
            fault = tl_may_words(cell);
    }
    if (is_repeat(r, w, e))
        return NULL;
    return fault != NULL ? fault : TL_STRANGER_SAYS;
}

const char *tl_authority_fault(struct run *r, const struct work *w, const struct tl_entry *e,
                               const union tl_body *b)
{
    const char *fault;
    uint32_t parties;

    TL_CHECK(!r->rerun);
    if (w == NULL)
        return e->type == TL_ENTRY_AGREEMENT ? NULL : TL_NO_PARTY_SAYS;
    parties = relations_of(r, w);
    if (tl_run_has(r, FIX_BUREAU_DISPUTES) && blocks_unreported(r, w, e->type))
        parties &= ~AS(BUREAU);
    /* A client's data is with its host, who must be able to erase it after the client has left. */
    if (e->type == TL_ENTRY_ERASURE_REQUEST && tl_host_of(w->c.owner) == r->author.member)
        parties |= AS(OWNER);
    if (needs_mandate(r, w, e->type)) {
        fault = is_repeat(r, w, e) ? NULL : mandate_fault(r, w, e, b);
        return fault != NULL && parties == 0 ? TL_NO_PARTY_SAYS : fault;
    }
    return table_fault(r, w, e, b, parties);
}
