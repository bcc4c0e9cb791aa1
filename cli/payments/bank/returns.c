/* Decides whether money out is a return, a question, or the member's own spending. */
#include "private.h"

#include "base/money_text.h"

#include "tl/return_codes.h"

static const char may_wait[] =
    "a receipt or deposit that waits may have its payment; leave it until that is assigned";

struct return_judgment {
    struct tl_bank_items *all;
    struct tl_bank_item *item;
    const struct tl_clues *clues;
    struct tl_return_fits fits;
    const struct tl_bank_item *holder; /* a waiting credit that may have its payment; or NULL */
};

/* ---- objections ---- */

static bool names_debt(const struct return_judgment *j, const struct tl_share *share)
{
    return share->debt != TL_NO_DEBT && (tl_clues_mention(j->clues, share->debt) ||
                                         tl_clues_name(j->clues, &j->all->debts.debt[share->debt]));
}

/* It only waits, because some banks list a deposit under the number of its slip. */
static bool is_other_check(const struct return_judgment *j, const struct tl_inflow *r)
{
    const uint64_t its = r->extent == TL_EXTENT_WHOLE ? tl_clues_check_number(&r->credit->line) : 0;

    return j->fits.check != 0 && j->fits.sign != TL_SIGN_ID && its != 0 && its != j->fits.check;
}

/* Two customers can use the same check number. */
static bool names_another(const struct return_judgment *j, const struct tl_inflow *r)
{
    for (size_t i = 0; i < r->paid.count; i++)
        if (r->paid.share[i].debt == TL_NO_DEBT || names_debt(j, &r->paid.share[i]))
            return false;
    return r->paid.count > 0 && (j->clues->named || j->clues->strong);
}

static int32_t age_of(const struct return_judgment *j, const struct tl_inflow *r)
{
    return j->item->line.booked_on - r->on;
}

/* Why the return may be of another payment; or NULL. */
static const char *rival_of(const struct return_judgment *j, const struct tl_inflow *r)
{
    const enum tl_sign sign = j->fits.sign;

    if (sign == TL_SIGN_ODD)
        return "a payment has its amount, but not its customer or invoice";
    if (j->fits.count > 1)
        return "several payments fit this return";
    if (is_other_check(j, r))
        return "its check number differs from the payment's";
    if (sign == TL_SIGN_ID && names_another(j, r))
        return "its number and its text point to different payments";
    return NULL;
}

/* A customer's name or invoice is also that of the next equal payment. */
static bool may_be_waiting(const struct return_judgment *j)
{
    return j->holder != NULL && j->fits.sign != TL_SIGN_ID;
}

/* A check that has yet to be deposited cannot come back. */
static bool is_unbanked(const struct return_judgment *j, const struct tl_inflow *r)
{
    return r->credit != NULL && r->credit->state == TL_ITEM_FOREIGN &&
           !tl_inflow_is_awaited(j->all, r);
}

/* Why the one receipt that fits is not certain; or NULL. */
static const char *doubt_of(const struct return_judgment *j, const struct tl_inflow *r)
{
    const enum tl_sign sign = j->fits.sign;

    if (j->fits.with_fee && (sign < TL_SIGN_NUMBER || age_of(j, r) > TL_SOON_DAYS))
        return "it is more than the payment, perhaps by the bank's fee";
    if (r->extent == TL_EXTENT_SHARE)
        return "it is only one invoice's share of a payment";
    if (sign == TL_SIGN_AMOUNT && (r->extent == TL_EXTENT_SEVERAL || age_of(j, r) > TL_SOON_DAYS ||
                                   j->item->line.booked_on - j->all->first_on < TL_SOON_DAYS))
        return "only the amount ties this return to a payment";
    if (j->fits.bundle_less_fee)
        return "it may also be a smaller check out of a deposit, with the bank's fee";
    if (sign == TL_SIGN_AMOUNT && is_unbanked(j, r))
        return "only the amount ties it to a payment that no entry of the bank has";
    if (r->credit != NULL && tl_item_is_by_amount(r->credit) && r->paid.count > 0 &&
        !names_debt(j, r->paid.share))
        return "only the amount ties its payment to that invoice";
    if (r->paid.count > 0 && r->paid.share[0].payment[0] == '\0')
        return "its payment has no reference by which to reverse it";
    return NULL;
}

/* The ledger may have that money from a list, and then follows only a later one. */
static bool may_be_listed(const struct return_judgment *j, const struct tl_inflow *r)
{
    const struct tl_bank_debts *d = &j->all->debts;

    return r->paid.count == 0 && d->last_list_on != TL_DATE_NONE &&
           ((j->fits.sign > TL_SIGN_AMOUNT && r->on <= d->last_list_on) ||
            tl_listed_offered(r->credit) != NULL) &&
           !tl_bank_lists_cover(d, j->item->line.booked_on);
}

/* Money out that a person has explained by a reversal needs no words. */
static bool is_reported(const struct return_judgment *j)
{
    const struct tl_inflow *r = j->fits.best;

    return j->fits.count == 1 && !j->fits.with_fee && r->extent != TL_EXTENT_SEVERAL &&
           rival_of(j, r) == NULL &&
           tl_inflow_state(j->all, r, j->item, NULL) == TL_INFLOW_REPORTED;
}

static const char *plain_objection(const struct return_judgment *j)
{
    if (j->item->candidates > 0 && !j->item->candidate[0].named)
        return "money went out that may be a customer's refund; set it aside if you spent it";
    return j->fits.sign > TL_SIGN_AMOUNT || j->fits.count == 0
               ? "money went out to a customer: it may be a return or a refund"
               : "money went out that equals a recent receipt; set it aside if you spent it";
}

static const char *objection_to(const struct return_judgment *j)
{
    const struct tl_bank_line *line = &j->item->line;
    const struct tl_inflow *r = j->fits.best;
    const char *objection;

    if (line->doubt[0] != '\0')
        return line->doubt;
    if (tl_return_class(tl_bytes_str(line->code)) == TL_RETURN_BETWEEN_BANKS)
        return "the banks dispute a return";
    if (line->booked_on > j->all->today)
        return "it is dated in the future";
    if (is_reported(j) && j->item->candidates == 0)
        return NULL;
    if (line->kind != TL_LINE_RETURN || j->item->candidates > 0)
        return plain_objection(j);
    if (may_be_waiting(j))
        return may_wait;
    if (j->fits.bundles > 0)
        return "it may be one of several checks that a deposit has for one invoice";
    if (j->fits.count == 0)
        return "no payment fits this return";
    objection = rival_of(j, r);
    if (objection == NULL)
        objection = doubt_of(j, r);
    if (objection == NULL && tl_inflow_state(j->all, r, j->item, NULL) == TL_INFLOW_CHIPPED)
        return "another entry has returned a part of its payment";
    if (objection == NULL && may_be_listed(j, r))
        return "its payment was not posted, but a list may have it; a later list will settle it";
    return objection;
}

/* ---- candidates ---- */

/* The customer's balance is in doubt, though there is nothing to reverse. */
static void suggest_customers(const struct return_judgment *j)
{
    const struct tl_clues *clues = j->clues;
    const struct tl_bank_debts *d = &j->all->debts;

    for (size_t i = 0; i < clues->payers + clues->mentions; i++) {
        const struct tl_mention *mention =
            i >= clues->payers ? &clues->mention[i - clues->payers] : NULL;
        struct tl_choice choice = tl_choice_new(j->all, 1, tl_item_no_payment, true);

        if (mention != NULL && (!mention->strong || clues->payers > 0))
            continue;
        tl_choice_give(&choice, j->all,
                       mention != NULL ? &d->debt[mention->option[0]]
                                       : tl_bank_party_debt(d, clues->payer[i].party, 0),
                       -j->item->line.amount_minor);
        tl_item_suggest(j->item, choice);
    }
}

/* Only its day tells one installment from the next. */
static struct tl_choice choice_for(const struct return_judgment *j, const struct tl_inflow *r,
                                   const char *more)
{
    static const char *const what[] = {[TL_EXTENT_WHOLE] = "the payment",
                                       [TL_EXTENT_PAYMENT] = "this payment in the deposit",
                                       [TL_EXTENT_SHARE] = "this share of the payment",
                                       [TL_EXTENT_SEVERAL] = "these debits, the last"};
    const bool reversed = tl_inflow_state(j->all, r, j->item, NULL) == TL_INFLOW_REPORTED;
    struct tl_choice choice = r->paid;
    char money[TL_MONEY_TEXT] = "";

    if ((j->fits.with_fee && -j->item->line.amount_minor != r->minor) ||
        (j->item->line.original_minor == 0 && -tl_bank_line_gross(&j->item->line) > r->minor))
        (void)tl_money_text(money, -j->item->line.amount_minor - r->minor, r->currency,
                            TL_MONEY_GROUPED);
    TL_TEXT(text, "%s%s of %s%s%s%s", reversed ? "" : "takes back ", what[r->extent],
            TL_DATE(r->on), money[0] != '\0' ? ", with a fee of " : "", money,
            reversed ? ", which is reversed already" : more);
    choice.reason = tl_texts_keep(&j->all->debts.pool, tl_bytes_str(text));
    choice.named = j->fits.sign > TL_SIGN_AMOUNT;
    choice.other = r->credit != NULL ? r->credit->id : "";
    choice.listed_on = 0;
    choice.fee_minor = 0;
    return choice;
}

/* A payment that waits for a list's decrease has a candidate for each answer. */
static void suggest_payment(const struct return_judgment *j, const struct tl_inflow *r)
{
    const struct tl_choice *listed = r->credit != NULL && r->credit->state == TL_ITEM_WAITING
                                         ? tl_listed_offered(r->credit)
                                         : NULL;
    struct tl_choice choice;

    if (listed == NULL) {
        tl_item_suggest(j->item, choice_for(j, r, ""));
        return;
    }
    choice = choice_for(j, r, ", which a list shows; it is owed again");
    choice.share = listed->share;
    choice.count = listed->count;
    choice.listed_on = listed->listed_on;
    tl_item_suggest(j->item, choice);
    tl_item_suggest(j->item, choice_for(j, r, ", which no list shows; the balance stays"));
}

static void suggest_bundle(const struct return_judgment *j, const struct tl_inflow *r)
{
    struct tl_choice choice = tl_choice_new(j->all, 1, "", j->fits.bundle_named);
    char text[80u + TL_MONEY_TEXT];

    TL_FORMAT(text, "takes back one check out of the %s in the deposit of %s",
              TL_MONEY(r->minor, r->currency, TL_MONEY_GROUPED), TL_DATE(r->on));
    choice.reason = tl_texts_keep(&j->all->debts.pool, tl_bytes_str(text));
    choice.other = r->credit->id;
    choice.share[choice.count++] = *r->paid.share;
    choice.share->minor = -tl_bank_line_gross(&j->item->line);
    tl_item_suggest(j->item, choice);
}

static bool is_before_lists(const struct return_judgment *j)
{
    const struct tl_bank_debts *d = &j->all->debts;
    const bool named = j->clues->payers > 0 || j->clues->strong || j->clues->strangers;
    const int32_t on = j->item->line.booked_on;

    return tl_bank_lists_cover(d, on) && on <= d->first_list_on + (named ? TL_SOON_DAYS : 0) &&
           j->holder == NULL;
}

static void leave(const struct return_judgment *j, const char *objection)
{
    struct tl_bank_item *item = j->item;
    const bool fits = j->fits.count + j->fits.bundles + item->candidates > 0;

    for (size_t i = 0; i < j->fits.count; i++)
        suggest_payment(j, &j->fits.best[i]);
    for (size_t i = 0; i < j->fits.bundles; i++)
        suggest_bundle(j, &j->fits.bundle[i]);
    if (item->candidates == 0 || (j->fits.count > 0 && j->fits.best[0].paid.count == 0))
        suggest_customers(j);
    if (item->manual)
        return;
    if (!fits && is_before_lists(j))
        tl_item_end(item, TL_ITEM_ASIDE, tl_item_returns_old);
    else
        tl_item_end(item, TL_ITEM_WAITING, objection);
}

/* ---- deciding ---- */

bool tl_money_out_rests(const struct tl_bank_item *item)
{
    return item->state == TL_ITEM_ASIDE && (strcmp(item->chosen.reason, tl_item_returns_old) == 0 ||
                                            strcmp(item->chosen.reason, tl_item_returns_none) == 0);
}

/* True: nothing says that the money went back to a customer. */
static bool spend(const struct return_judgment *j, bool ruled)
{
    struct tl_bank_item *item = j->item;

    if (!tl_item_may_be_spending(item) || item->manual || item->candidates > 0 ||
        j->fits.sign > TL_SIGN_AMOUNT)
        return false;
    if (j->fits.count > 0 && ruled)
        tl_item_end(item, TL_ITEM_ASIDE, "a standing rule");
    else if (j->fits.count == 0 && item->stored)
        tl_item_end(item, TL_ITEM_ASIDE, tl_item_returns_none);
    else if (j->fits.count == 0)
        item->state = TL_ITEM_OUT;
    return j->fits.count == 0 || ruled;
}

void tl_money_out_match(struct tl_bank_items *all, struct tl_bank_item *item,
                        const struct tl_clues *clues, bool ruled)
{
    struct return_judgment j = {.all = all, .item = item, .clues = clues};
    const char *objection;

    tl_return_search(all, item, clues, &j.fits);
    if (tl_refund_match(all, item, clues, &j.fits))
        return;
    if (!ruled && item->candidates == 0 && tl_item_may_be_spending(item) && !clues->named &&
        !clues->strong)
        tl_refund_suggest_any(all, item);
    if (spend(&j, ruled))
        return;
    j.holder = tl_inflows_holder(all, &item->line, j.fits.best, j.fits.count);
    objection = objection_to(&j);
    if (objection == NULL && !item->manual)
        tl_inflow_take(all, item, j.fits.best, "returned");
    else
        leave(&j, objection);
}
