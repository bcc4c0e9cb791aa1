/* Works out what the list does to each debt, by the contract's own code (tl/listing.h). */
#include "plan.h"

#include "base/words.h"

static const char other_invoice[] = "another customer and date";

bool tl_list_debt_differs(const struct tl_list_debt *debt)
{
    return debt->difference.kind <= TL_CHANGE_CAUGHT_UP;
}

bool tl_list_debt_is_blocked(const struct tl_list_debt *debt)
{
    return debt->difference.protection != NULL && !debt->released;
}

bool tl_list_debt_is_named(const struct tl_list_debt *debt)
{
    return debt->item != NULL && debt->difference.kind != TL_CHANGE_UNRECORDED &&
           (debt->difference.protection != other_invoice || debt->released);
}

/* An imported debt that no list has named may be a loan or a fine, which lists never show. */
static bool in_scope(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    bool has_currency = debt->currency == r->terms.currency;

    if (debt->item != NULL)
        return true;
    if (!debt->exists || debt->source != NULL || debt->ambiguous)
        return false;
    if (r->list.item_count > 0)
        has_currency = has_currency || debt->currency == r->list.items[0].currency;
    return debt->listed || debt->closed != NULL || (debt->has_terms && has_currency);
}

static struct tl_body_listed row_of(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    return (struct tl_body_listed){.open_minor = debt->item != NULL ? debt->item->open_minor : 0,
                                   .due_on = debt->item != NULL && debt->item->open_minor > 0
                                                 ? debt->item->due_on
                                                 : TL_DATE_NONE,
                                   .complete_on = r->as_of - (int32_t)r->terms.lag_days,
                                   .with_credits = r->terms.with_credits};
}

static void as_new(const struct tl_reconcile *r, struct tl_list_debt *debt, uint32_t entries)
{
    debt->difference = (struct tl_difference){.kind = TL_CHANGE_NEW,
                                              .body = row_of(r, debt),
                                              .change_minor = debt->item->open_minor,
                                              .entries = entries};
    debt->difference.body.complete_on = TL_DATE_NONE;
}

static bool is_other_invoice(const struct tl_reconcile *r, const struct tl_list_debt *debt,
                             const struct tl_case *c)
{
    const struct tl_open_item *item = debt->item;

    return item != NULL && debt->customer[0] != '\0' && item->issued_on != TL_DATE_NONE &&
           item->issued_on != c->opened_on && item->due_on != debt->due_on &&
           !tl_word_same(tl_bytes_str(debt->customer),
                         tl_bytes_str(tl_list_customer_key(&r->list.customers[item->customer])));
}

static const char *protection_of(const struct tl_case *c)
{
    if (c->placement != TL_PLACEMENT_NONE)
        return "placed";
    if (c->disputes.count > 0)
        return "disputed";
    if (c->legal == TL_LEGAL_FILED || c->legal == TL_LEGAL_JUDGED)
        return "in court";
    return tl_listing_sums(c).own_minor != 0 ? "own charges" : NULL;
}

static enum tl_change_kind kind_of(const struct tl_list_debt *debt,
                                   const struct tl_listing_plan *plan)
{
    if (plan->change_minor == 0)
        return plan->due_moves ? TL_CHANGE_DUE_DATE : TL_CHANGE_CAUGHT_UP;
    if (debt->item != NULL)
        return plan->change_minor < 0 ? TL_CHANGE_LOWER : TL_CHANGE_HIGHER;
    if (debt->closed != NULL && debt->closed->reason == TL_SKIP_WRITTEN_OFF)
        return TL_CHANGE_WRITTEN_OFF;
    return debt->closed != NULL && debt->closed->reason == TL_SKIP_PAID ? TL_CHANGE_PAID
                                                                        : TL_CHANGE_GONE;
}

static void by_listing(const struct tl_reconcile *r, struct tl_list_debt *debt,
                       const struct tl_case *c)
{
    struct tl_difference *d = &debt->difference;
    const struct tl_listing_plan plan = tl_listing_plan(c, r->run.list_on, row_of(r, debt));

    d->ahead_minor = plan.after.ahead_minor;
    d->own_minor = plan.after.own_minor;
    if (plan.what == TL_LISTING_TOO_OLD) {
        d->kind = TL_CHANGE_UNRECORDED;
        d->note = "list too old";
        d->news = true;
    }
    if (plan.what != TL_LISTING_SEND)
        return;
    d->kind = kind_of(debt, &plan);
    d->body = plan.body;
    d->change_minor = plan.change_minor;
    d->due_moves = plan.due_moves;
    d->charge_off = d->kind == TL_CHANGE_WRITTEN_OFF && !c->charged_off && tl_case_balance(c) > 0;
    d->reopens = plan.body.complete_on != TL_DATE_NONE && plan.change_minor > 0;
    if (d->reopens)
        d->note = "payment never listed";
}

/* The ledger's figure stands, and the row cannot change it. */
static void as_unrecorded(struct tl_list_debt *debt, const char *note, bool news)
{
    debt->difference.own_minor = debt->difference.net_minor;
    if (debt->item == NULL)
        return;
    debt->difference.kind = TL_CHANGE_UNRECORDED;
    debt->difference.note = note;
    debt->difference.news = news;
}

/* A postdated invoice that an earlier list had is not new to this one. */
static bool is_newer(const struct tl_reconcile *r, const struct tl_list_debt *debt,
                     const struct tl_case *c)
{
    return debt->item == NULL && debt->closed == NULL && c->opened_on > r->as_of &&
           (!debt->listed || r->as_of < r->run.list_on);
}

static void by_case(const struct tl_reconcile *r, struct tl_list_debt *debt,
                    const struct tl_case *c)
{
    struct tl_difference *d = &debt->difference;

    if (debt->ambiguous) {
        as_unrecorded(debt, "number of several cases", true);
    } else if (debt->item != NULL && debt->item->currency != c->currency) {
        d->net_minor = 0;
        as_unrecorded(debt, "another currency", true);
    } else if (c->owner != r->self || !tl_listing_follows(c)) {
        as_unrecorded(debt, "the debt has ended",
                      tl_listing_plan(c, r->run.list_on, row_of(r, debt)).what == TL_LISTING_ENDED);
    } else if (debt->closed != NULL && debt->closed->reason == TL_SKIP_VOID &&
               tl_case_balance(c) > 0 && c->stage != TL_STAGE_UNCOLLECTIBLE) {
        d->kind = TL_CHANGE_VOID;
        d->change_minor = -tl_case_balance(c);
        d->own_minor = d->net_minor + d->change_minor;
    } else if (is_newer(r, debt, c)) {
        d->kind = TL_CHANGE_NEWER;
    } else {
        by_listing(r, debt, c);
    }
    if (d->kind < TL_CHANGE_CAUGHT_UP)
        d->protection = is_other_invoice(r, debt, c) ? other_invoice : protection_of(c);
}

static void compare(struct tl_reconcile *r, struct tl_list_debt *debt, const struct tl_case *c)
{
    if (!in_scope(r, debt))
        return;
    if (c->undone && debt->item != NULL) {
        as_new(r, debt, c->entries);
        return;
    }
    debt->difference = (struct tl_difference){
        .kind = TL_CHANGE_NONE, .net_minor = tl_case_net(c), .entries = c->entries};
    by_case(r, debt, c);
}

enum tl_status tl_list_compare(struct tl_reconcile *r, struct tl_why *why)
{
    for (size_t i = 0; i < r->debts; i++) {
        if (r->debt[i].item != NULL)
            as_new(r, &r->debt[i], 0);
        else
            r->debt[i].difference = (struct tl_difference){.kind = TL_CHANGE_OUTSIDE};
    }
    r->book_next = r->book->next;
    return tl_list_cases_each(r, compare, why);
}
