/* Works out what the list does to each debt, by the contract's own code (tl/listing.h). */
#include "plan.h"

#include "tl/loss.h"

#define OUT_OF_RANGE "amount or date out of range"

static struct tl_body_listed row_of(const struct tl_reconcile *r, const struct tl_list_debt *debt)
{
    const int64_t open = debt->item != NULL ? debt->item->open_minor : 0;

    return (struct tl_body_listed){.open_minor = open,
                                   .due_on = debt->item != NULL && open > 0 ? debt->item->due_on
                                                                            : TL_DATE_NONE,
                                   .complete_on = r->as_of - (int32_t)r->terms.lag_days,
                                   .with_credits = r->terms.with_credits};
}

static struct tl_listing_plan plan_of(const struct tl_reconcile *r, const struct tl_list_debt *debt,
                                      const struct tl_case *c)
{
    struct tl_body_listed row = row_of(r, debt);

    if (debt->estimate.decides)
        return tl_books_aim(c, r->run.list_on, row, &debt->estimate.account);
    row.complete_on = TL_DATE_NONE;
    return tl_listing_plan(c, r->run.list_on, row);
}

static void as_new(const struct tl_reconcile *r, struct tl_list_debt *debt, uint32_t entries)
{
    const int64_t shift = debt->estimate.account.shift_minor;

    debt->difference = (struct tl_difference){.kind = TL_CHANGE_NEW,
                                              .body = row_of(r, debt),
                                              .change_minor = debt->item->open_minor + shift,
                                              .own_minor = shift,
                                              .entries = entries};
    debt->difference.body.complete_on = TL_DATE_NONE;
    debt->difference.body.open_minor += shift;
    if (!r->single && !tl_list_item_fits(debt->item))
        debt->difference = (struct tl_difference){
            .kind = TL_CHANGE_UNRECORDED, .note = OUT_OF_RANGE, .news = true};
}

/* Nothing is left to compare a row with, but its dates. */
static bool follows_erased(const struct tl_list_debt *debt, const struct tl_case *c)
{
    const struct tl_open_item *item = debt->item;

    return item != NULL && !debt->trusted && debt->erased && item->issued_on != TL_DATE_NONE &&
           item->issued_on != c->opened_on && item->due_on != debt->due_on;
}

/* The owner switched them on, knowing that the lists lack them. */
static bool has_only_late_fees(const struct tl_reconcile *r, const struct tl_case *c)
{
    return c->fees > 0 && c->interest_charged_minor == 0 && c->segments.count == 0 &&
           tl_listing_sums(c).own_minor > 0 &&
           tl_listing_sums(c).own_minor <= c->fee_charged_minor &&
           tl_db_number(r->book->db,
                        "SELECT 1 FROM leaf WHERE case_id = ? AND rule LIKE 'commercial.late-fee-%'"
                        " LIMIT 1",
                        TL_VALUES(TL_ID_TEXT(&c->id)), 0) != 0;
}

static const char *protection_of(const struct tl_reconcile *r, const struct tl_case *c)
{
    if (c->placement != TL_PLACEMENT_NONE)
        return "placed";
    if (c->disputes.count > 0)
        return "disputed";
    if (c->legal == TL_LEGAL_FILED || c->legal == TL_LEGAL_JUDGED)
        return "in court";
    return tl_listing_sums(c).own_minor != 0 && !has_only_late_fees(r, c) ? "own charges" : NULL;
}

static enum tl_change_kind kind_of(const struct tl_list_debt *debt,
                                   const struct tl_listing_plan *plan)
{
    if (plan->change_minor == 0)
        return plan->due_moves ? TL_CHANGE_DUE_DATE : TL_CHANGE_CAUGHT_UP;
    if (debt->item != NULL || debt->estimate.account.shift_minor < 0)
        return plan->change_minor < 0 ? TL_CHANGE_LOWER : TL_CHANGE_HIGHER;
    if (debt->closed != NULL && debt->closed->reason == TL_SKIP_WRITTEN_OFF)
        return TL_CHANGE_WRITTEN_OFF;
    return debt->closed != NULL && debt->closed->reason == TL_SKIP_PAID ? TL_CHANGE_PAID
                                                                        : TL_CHANGE_GONE;
}

static struct tl_difference difference_by(const struct tl_reconcile *r,
                                          const struct tl_list_debt *debt, const struct tl_case *c,
                                          const struct tl_listing_plan *plan)
{
    struct tl_difference d = debt->difference;
    const struct tl_reading_account *a = &debt->estimate.account;
    const int64_t edit = debt->estimate.decides ? plan->after.listed_minor - a->books_minor : 0;
    const int64_t named = debt->estimate.decides ? a->shift_minor + a->kept_minor : 0;

    d.ahead_minor = plan->after.ahead_minor + edit - named;
    d.own_minor = plan->after.own_minor + named;
    if (plan->what == TL_LISTING_TOO_OLD) {
        d.kind = TL_CHANGE_UNRECORDED;
        d.note = "list too old";
        d.news = d.too_old = true;
    }
    if (plan->what != TL_LISTING_SEND)
        return d;
    d.kind = kind_of(debt, plan);
    d.body = plan->body;
    d.change_minor = plan->change_minor;
    d.due_moves = plan->due_moves;
    if (d.kind < TL_CHANGE_CAUGHT_UP)
        d.protection = protection_of(r, c);
    return d;
}

/* The row itself may be the first to show the loss. */
static int64_t unbooked_after(const struct tl_case *c, const struct tl_listing_plan *plan)
{
    return tl_lesser(tl_loss_unbooked(c, plan->body.open_minor).minor, -plan->after.ahead_minor);
}

/* A list without credits that lacks the debt would be read as an overpayment that stands, though
 * its check has come back.  Such a row changes no amount, so it can wait for a list that says more.
 */
static bool keeps_returned_excess(const struct tl_case *c, const struct tl_listing_plan *plan)
{
    return plan->what == TL_LISTING_SEND && plan->change_minor == 0 && plan->body.open_minor == 0 &&
           !plan->body.with_credits && tl_case_net(c) > 0 &&
           plan->after.own_minor < tl_lesser(tl_listing_sums(c).own_minor, 0);
}

static void by_listing(struct tl_reconcile *r, struct tl_list_debt *debt, const struct tl_case *c)
{
    struct tl_difference *d = &debt->difference;
    const struct tl_body_listed row = row_of(r, debt);
    const int64_t lapsed = debt->estimate.account.lapsed_minor;
    struct tl_listing_plan plan = plan_of(r, debt, c);

    if (keeps_returned_excess(c, &plan))
        plan.what = TL_LISTING_SAME;
    *d = difference_by(r, debt, c, &plan);
    tl_list_write_off_find(r, debt, c, &plan);
    d->unbooked_minor = unbooked_after(c, &plan);
    d->takes_money = tl_list_debt_moves(debt) && d->ahead_minor < 0;

    d->reopens = lapsed < 0 && plan.change_minor > 0;
    d->forgets = lapsed > 0 && plan.change_minor < 0;
    if (d->reopens || d->forgets)
        d->note = d->reopens ? "credit on no list" : "charge on no list";
    d->awaits_return = r->live != NULL && c->movements.count > 0 &&
                       c->unexplained_minor + plan.change_minor <= 0 &&
                       r->live->lacks_payment(r->live->host, c, row_of(r, debt).complete_on);
    d->stray_credit = debt->is_credit && debt->item == NULL && !row.with_credits &&
                      c->opened_on <= row.complete_on && d->net_minor + d->change_minor < 0;
}

static const char *end_of(const struct tl_reconcile *r, const struct tl_case *c)
{
    if (c->owner != r->self || c->stage == TL_STAGE_SOLD)
        return "sold here; the list still has it";
    if (c->stage == TL_STAGE_CANCELLED)
        return "voided here; the list still has it";
    if (c->stage == TL_STAGE_SETTLED)
        return "settled here; the list still has it";
    return (c->fact_holds >> TL_HOLD_DISCHARGED & 1u) != 0
               ? "discharged here; the list still has it"
               : "closed here; the list still has it";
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

static void by_case(struct tl_reconcile *r, struct tl_list_debt *debt, const struct tl_case *c)
{
    struct tl_difference *d = &debt->difference;

    if (debt->ambiguous) {
        as_unrecorded(debt, "number of several cases", true);
    } else if (debt->item != NULL && !tl_list_item_fits(debt->item)) {
        as_unrecorded(debt, OUT_OF_RANGE, true);
    } else if (debt->item != NULL && debt->item->currency != c->currency) {
        d->net_minor = 0;
        as_unrecorded(debt, "another currency", true);
    } else if (c->owner != r->self || !tl_listing_follows(c)) {
        as_unrecorded(debt, end_of(r, c),
                      tl_listing_plan(c, r->run.list_on, row_of(r, debt)).what == TL_LISTING_ENDED);
        d->ended_credit = d->net_minor < 0 && debt->estimate.account.shift_minor == 0 &&
                          r->terms.with_credits && c->stage_on <= row_of(r, debt).complete_on;
    } else if (debt->closed != NULL && debt->closed->reason == TL_SKIP_VOID &&
               tl_case_balance(c) > 0 && c->stage != TL_STAGE_UNCOLLECTIBLE) {
        d->kind = TL_CHANGE_VOID;
        d->change_minor = -tl_case_balance(c);
        d->own_minor = d->net_minor + d->change_minor;
    } else if (tl_list_debt_is_newer(r, debt, c)) {
        d->kind = TL_CHANGE_NEWER;
    } else {
        by_listing(r, debt, c);
    }
    if (d->kind >= TL_CHANGE_CAUGHT_UP)
        return;
    d->foreign = follows_erased(debt, c);
    d->protection = d->foreign ? "another customer and date" : protection_of(r, c);
    debt->released = debt->released || (r->live != NULL && debt->closed != NULL);
}

static void compare(struct tl_reconcile *r, struct tl_list_debt *debt, const struct tl_case *c)
{
    if (!tl_list_debt_in_scope(r, debt))
        return;
    if (c->undone && debt->item != NULL) {
        as_new(r, debt, c->entries);
        return;
    }
    debt->difference = (struct tl_difference){
        .kind = TL_CHANGE_NONE, .net_minor = tl_case_net(c), .entries = c->entries};
    debt->difference.holds_credit =
        debt->is_credit || (tl_case_net(c) < 0 && tl_listing_sums(c).listed_minor < 0);
    if (!r->single)
        by_case(r, debt, c);
}

enum tl_status tl_list_compare(struct tl_reconcile *r, struct tl_why *why)
{
    enum tl_status status;

    tl_list_currencies_find(r);
    status = r->single ? TL_OK : tl_list_estimates_find(r, why);
    for (size_t i = 0; i < r->debts; i++) {
        if (r->debt[i].item != NULL)
            as_new(r, &r->debt[i], 0);
        else
            r->debt[i].difference = (struct tl_difference){.kind = TL_CHANGE_OUTSIDE};
    }
    r->book_next = r->book->next;
    if (status == TL_OK)
        status = tl_list_cases_each(r, compare, why);
    tl_list_reassigned_find(r);
    tl_list_questions_block(r);
    return status;
}
