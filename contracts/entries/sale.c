/* Sales: a debt changes its owner.
 *
 * Two members say so, the owner first.  The seller's case ends; the debt goes on
 * under its debt id in a case the buyer opens, for no more than was sold.  It begins with
 * the date of the delinquency the old one had, since nobody makes an old debt young by
 * selling it, and with what inherit.c and bought.c give it. */
#include "balance/balance.h"
#include "entries.h"
#include "lifecycle/lifecycle.h"
#include "run/policy_of.h"

#include "tl/authority.h"
#include "tl/check.h"

#include <string.h>

/* Back to whoever sold it a debt may go whatever holds it: 12 CFR 1006.30(b)(2),
 * 15 USC 1681m(f)(3). */
static const char *sale_fault(const struct work *w, bool back)
{
    if (tl_case_ended(&w->c) || tl_case_balance(&w->c) == 0)
        return "the debt has ended or nothing is owed (12 CFR 1006.30(b))";
    if (!back && tl_policy_blocked(w->policy, &w->c, TL_CLASS_SELL))
        return "a hold forbids selling";
    if (w->c.deal >= TL_DEAL_SETTLEMENT)
        return "a deal with the debtor is running";
    return NULL;
}

static void sale_offer(struct run *r, struct work *w, const struct tl_entry *e,
                       const struct tl_body_sale *b)
{
    const uint16_t owners = TL_ROLE_CREDITOR | TL_ROLE_SERVICER | TL_ROLE_DEBT_BUYER;
    const char *fault = sale_fault(w, false);
    uint32_t buyer = 0;

    if (fault == NULL && (!tl_member_find(r->k, b->buyer, &buyer) || buyer == w->c.owner ||
                          (r->k->member[buyer].roles & owners) == 0))
        fault = "the buyer is no other member that may own debts";
    if (fault != NULL) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
        return;
    }
    w->c.for_sale = true;
    w->c.sale_back = false;
    w->c.sale_to = (uint8_t)buyer;
    TL_INVARIANT(w->c.sale_to != w->c.owner);
}

/* The owner takes its offer back, or the buyer turns it down. */
static void offer_end(struct run *r, struct work *w, const struct tl_entry *e)
{
    if (!w->c.for_sale)
        tl_finding(r, w, TL_DECISION_DENIED, e->type, "the debt is not offered for sale");
    w->c.for_sale = w->c.sale_back = false;
}

bool tl_debt_load(struct run *r, const struct work *w, uint8_t room[TL_DEBT_BYTES_MAX],
                  struct tl_debt *debt)
{
    struct tl_bytes value;

    if (!tl_run_get(r, tl_key_debt(&w->c.debt_id), &value))
        return false;
    if (value.len <= TL_DEBT_BYTES_MAX) {
        memcpy(room, value.ptr, value.len);
        if (tl_record_decode(&tl_debt_record, debt, tl_bytes(room, value.len)) == TL_OK)
            return true;
    }
    tl_run_fail(r, TL_ERR_CORRUPT);
    return false;
}

/* Anybody can put any debt id into an AGREEMENT.  One case must not take the place of another
 * owner's in the record of sales, which a buyer inherits from. */
static bool debt_is_anothers(struct run *r, const struct work *w)
{
    uint8_t room[TL_DEBT_BYTES_MAX];
    struct tl_debt debt;
    struct tl_case first;
    enum tl_status status;

    if (!tl_run_has(r, FIX_AUTHORITY))
        return false;
    if (tl_debt_load(r, w, room, &debt))
        return debt.buyer != w->c.owner && debt.seller != w->c.owner;
    if (memcmp(w->c.debt_id.b, w->c.id.b, TL_ID_BYTES) == 0)
        return false;
    status = tl_case_load(&first, r->state, &w->c.debt_id);
    if (status != TL_ERR_NOT_FOUND)
        tl_run_fail(r, status);
    return status == TL_OK && first.owner != w->c.owner;
}

/* What the record of sales and the buyer's first entry have no room for. */
static const char *limit_fault(struct run *r, const struct work *w)
{
    uint8_t room[TL_DEBT_BYTES_MAX];
    struct tl_debt debt;

    if (!tl_run_has(r, FIX_SALES))
        return NULL;
    if (tl_case_balance(&w->c) > TL_AMOUNT_MAX)
        return "the balance is above the largest amount that can be sold";
    if (tl_debt_load(r, w, room, &debt) && debt.earlier.len == (TL_SALES_MAX - 1u) * TL_ID_BYTES)
        return "a debt is sold at most 32 times";
    return NULL;
}

/* Keeps what the sale is about to take off the seller's case. */
static void debt_keep(struct run *r, struct work *w)
{
    const struct tl_state_key key = tl_key_debt(&w->c.debt_id);
    struct tl_debt debt = {.case_id = w->c.id,
                           .seller = tl_host_of(w->c.owner),
                           .buyer = w->c.sale_to,
                           .commenced_on = w->c.commenced_on,
                           .balance_minor = w->c.sold_minor,
                           .leaf = r->entry_leaf,
                           .waived_on = w->c.waived_on,
                           .suit_barred = w->c.suit_barred,
                           .accrued_on = TL_DATE_NONE,
                           .due_on = TL_DATE_NONE};
    uint8_t room[TL_DEBT_BYTES_MAX];
    uint8_t lists[TL_DEBT_BYTES_MAX];
    struct tl_buf buf = tl_buf_by(r->rules, lists, sizeof lists);
    uint8_t earlier[TL_SALES_MAX * TL_ID_BYTES];
    struct tl_debt last;

    TL_CHECK(w->c.sale_to != w->c.owner && w->c.sold_minor > 0);
    if (tl_run_has(r, FIX_SALES)) {
        for (uint8_t i = 0; i < TL_BUCKETS; i++)
            tl_list_add(&debt.buckets, &buf, &tl_body_fee_record,
                        &(struct tl_body_fee){i, *tl_bucket_owed(&w->c, (enum tl_bucket)i)});
        debt.accrued_on = w->c.segments.count != 0 ? w->c.accrued_on : TL_DATE_NONE;
        debt.due_on = w->c.due_on;
        debt.judged_left_minor = w->c.judged_left_minor;
        debt.unscheduled_minor = w->c.unscheduled_minor;
    }
    if (tl_run_has(r, FIX_SALES) && tl_debt_load(r, w, room, &last)) {
        if (last.earlier.len != 0)
            memcpy(earlier, last.earlier.ptr, last.earlier.len);
        memcpy(earlier + last.earlier.len, last.case_id.b, TL_ID_BYTES);
        debt.earlier = tl_bytes(earlier, last.earlier.len + TL_ID_BYTES);
    }
    tl_run_put(r, &key, &tl_debt_record, &debt);
}

static void sale_accept(struct run *r, struct work *w, const struct tl_entry *e)
{
    struct why why = tl_why_entry(r, w->c.floor_on, "engine.sale", "the debt has another owner");
    bool back = e->type == TL_ENTRY_DEBT_BUYBACK_ACCEPT;
    const char *fault = sale_fault(w, back);

    if (!w->c.for_sale || w->c.sale_back != back || w->c.sale_to != (uint8_t)r->author.member)
        fault = "the debt is not offered to this member";
    else if (fault == NULL && debt_is_anothers(r, w))
        fault = "the debt id is that of another member's debt";
    else if (fault == NULL)
        fault = limit_fault(r, w);
    if (fault != NULL) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
        return;
    }
    TL_CHECK(w->c.sale_to != w->c.owner);
    w->c.for_sale = w->c.sale_back = false;
    w->c.sold_on = why.date;
    w->c.sold_minor = tl_case_balance(&w->c);
    debt_keep(r, w);
    tl_vault_grant(r, w, w->c.sale_to, &why);
    tl_balance_sell(r, w);
    tl_stage_set(r, w, TL_STAGE_SOLD, &why);
    tl_documents_custody(r, w);
    TL_INVARIANT(w->c.stage == TL_STAGE_SOLD && tl_case_balance(&w->c) == 0);
}

static void buyback_ask(struct run *r, struct work *w, const struct tl_entry *e)
{
    uint8_t room[TL_DEBT_BYTES_MAX];
    struct tl_debt debt = {0};
    const char *fault = sale_fault(w, true);

    if (fault == NULL && (!tl_debt_load(r, w, room, &debt) || debt.buyer != w->c.owner))
        fault = "the debt was never sold to this member";
    if (fault != NULL) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type, fault);
        return;
    }
    TL_CHECK(debt.seller != w->c.owner);
    w->c.for_sale = w->c.sale_back = true;
    w->c.sale_to = debt.seller;
}

void tl_apply_sale(struct run *r, struct work *w, const struct tl_entry *e, const union tl_body *b)
{
    if (e->type == TL_ENTRY_DEBT_SALE)
        sale_offer(r, w, e, &b->sale);
    else if (e->type == TL_ENTRY_DEBT_BUYBACK)
        buyback_ask(r, w, e);
    else if (e->type == TL_ENTRY_DEBT_SALE_WITHDRAW || e->type == TL_ENTRY_DEBT_SALE_DECLINE)
        offer_end(r, w, e);
    else
        sale_accept(r, w, e);
}

/* ---- after the sale ------------------------------------------------------ */

bool tl_sold_admits(struct run *r, struct work *w, const struct tl_entry *e)
{
    if (e->type == TL_ENTRY_CHARGE || e->type == TL_ENTRY_ADJUSTMENT ||
        e->type == TL_ENTRY_JUDGMENT || e->type == TL_ENTRY_VACATED) {
        tl_finding(r, w, TL_DECISION_DENIED, e->type,
                   "the debt was sold: the buyer records this on its own case");
        return false;
    }
    if (e->type == TL_ENTRY_PAYMENT || e->type == TL_ENTRY_PAYMENT_SHARE)
        tl_finding(r, w, TL_DECISION_ALERT, e->type,
                   "the debt was sold: this payment does not lower it until the buyer records it");
    return true;
}

void tl_sold_clear(struct run *r, struct work *w, const struct tl_entry *e)
{
    const struct why why =
        tl_why_entry(r, w->c.floor_on, "engine.sold", "a debt that was sold is owed to its buyer");
    int64_t owed = tl_case_balance(&w->c);

    if (!tl_case_sold(r, w) || owed == 0)
        return;
    tl_balance_sell(r, w);
    tl_adjusted_note(r, w, -owed, 0, &why);
    tl_finding(
        r, w, TL_DECISION_ALERT, e->type,
        "the debt was sold: what is owed again is not the seller's to collect; tell the buyer");
}

const char *tl_debt_inherit(struct run *r, struct work *w, int64_t principal_minor)
{
    struct tl_state_key key = tl_key_debt(&w->c.debt_id);
    uint8_t room[TL_DEBT_BYTES_MAX];
    struct tl_debt debt;
    struct tl_case old;

    if (debt_is_anothers(r, w))
        return TL_NO_PARTY_SAYS;
    if (!tl_debt_load(r, w, room, &debt))
        return r->status == TL_OK ? NULL : "the store failed";
    if (debt.buyer != w->c.owner)
        return "the debt was sold to another member";
    if (debt.opened)
        return "the buyer has its case of the debt already";
    if (!tl_work_read(r, w, &debt.case_id, &old)) {
        tl_run_fail(r, TL_ERR_CORRUPT); /* a case that was sold stays */
        return "the store failed";
    }
    /* 15 USC 1692f(1): nothing is owed that was not owed before. */
    if (principal_minor > debt.balance_minor || w->c.currency != old.currency)
        return "more than was sold, or in another currency";
    if (w->c.debt_class != old.debt_class)
        return "of another class than the debt that was sold";
    debt.opened = true;
    if (tl_run_has(r, FIX_BUREAU_DISPUTES))
        debt.bought_case = w->c.id;
    tl_run_put(r, &key, &tl_debt_record, &debt);
    w->c.commenced_on = debt.commenced_on;
    w->c.waived_on = debt.waived_on;
    w->c.suit_barred = debt.suit_barred;
    tl_case_inherit(r, w, &old);
    tl_debt_facts_inherit(r, w, &old);
    return NULL;
}
