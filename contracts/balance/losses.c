/* Write-offs, forgiven amounts and their recovery (tl/loss.h, ADR 100).
 *
 * Money for a loss first makes that much owed again, and is then allocated like any payment.  So
 * it is collected, earns commission and can be reversed, all by the code for other payments. */
#include "balance.h"

/* Reports date the change `on`, also while earlier days are still open. */
static void note(struct run *r, struct work *w, int32_t on, struct net_change change,
                 const char *rule)
{
    const struct why why =
        tl_why_entry(r, w->c.floor_on, rule, "a loss, and money that came for it");
    const int32_t now = w->on;

    w->on = on;
    tl_adjusted_note(r, w, change.owed, change.credit, &why);
    w->on = now;
}

static struct net_change net_move(struct run *r, struct work *w, int64_t amount,
                                  enum tl_account_no against)
{
    const int64_t owed = tl_net_move(r, w, amount, against);

    return (struct net_change){owed, owed - amount};
}

static int64_t written_in_all(const struct tl_case *c)
{
    return c->written_off_minor + c->written_back_minor + c->written_spare_minor;
}

/* ---- the entry --------------------------------------------------------- */

enum tl_loss_kind tl_loss_kind_of(const struct run *r, const struct work *w, int32_t on,
                                  const struct tl_body_adjustment *b)
{
    const int64_t amount = -b->amount_minor;

    if (!tl_run_has(r, FIX_LOSSES) || amount <= 0 || !tl_listing_follows(&w->c) ||
        w->c.principal_charged_minor == 0 ||
        (b->reason != TL_ADJUST_GOODWILL && b->reason != TL_ADJUST_WAIVER))
        return TL_LOSS_NONE;
    if (tl_is_write_off(b))
        return TL_LOSS_WRITE_OFF;
    if (b->bucket == TL_BUCKET_PRINCIPAL && amount < w->c.principal_charged_minor &&
        amount == tl_case_net(&w->c) + tl_listed_would(r, w, on, -amount))
        return TL_LOSS_REST;
    return TL_LOSS_FORGIVEN;
}

/* What exceeds the debt is no credit: the entry only came before the news of some money. */
void tl_loss_write_off(struct run *r, struct work *w, struct tl_movement entry)
{
    struct tl_case *c = &w->c;
    int64_t lost;
    int64_t spare;

    tl_listed_add(r, w, entry);
    lost = lesser(-entry.amount_minor, tl_case_balance(c));
    spare = -entry.amount_minor - lost;
    (void)tl_net_move(r, w, -lost, TL_ACCOUNT_LOSS);
    c->rest_forgiven = entry.loss == TL_LOSS_REST && (c->rest_forgiven || written_in_all(c) == 0);
    c->written_off_on = written_in_all(c) == 0 ? entry.on : later(c->written_off_on, entry.on);
    c->lost_minor += lost;
    c->written_off_minor += lost;
    c->written_spare_minor += spare;
    note(r, w, entry.on, (struct net_change){spare, 0}, TL_RULE_WRITTEN_OFF);
    tl_listed_add(r, w, (struct tl_movement){entry.on, spare, TL_LOSS_BACK});
}

/* ---- money ------------------------------------------------------------- */

void tl_loss_recover(struct run *r, struct work *w, int32_t on, int64_t amount)
{
    const struct why why = tl_why_entry(r, w->c.floor_on, TL_RULE_RECOVERED, "");
    struct tl_case *c = &w->c;
    const bool early = on < c->written_off_on;
    const int64_t part = lesser(amount - tl_case_balance(c), c->written_off_minor);

    if (part <= 0 || !tl_listing_follows(c) || (early && c->rest_forgiven))
        return;
    tl_bucket_change(r, w, TL_BUCKET_PRINCIPAL, part,
                     early ? TL_ACCOUNT_LOSS : TL_ACCOUNT_RECOVERY);
    c->written_off_minor -= part;
    if (early) {
        c->lost_minor -= part;
        c->written_spare_minor += part;
        note(r, w, c->written_off_on, (struct net_change){part, 0}, TL_RULE_WRITTEN_OFF);
    } else {
        c->written_back_minor += part;
        note(r, w, on, (struct net_change){part, 0}, TL_RULE_RECOVERED);
    }
    if (!early && !c->charged_off) /* else the payment records it */
        tl_decide(r, w, TL_DECISION_RECOVERY_POSTED, &why,
                  &(struct tl_body_recovery){part, c->written_back_minor});
    tl_listed_add(r, w, (struct tl_movement){on, part, TL_LOSS_BACK});
}

void tl_loss_return(struct run *r, struct work *w, const struct loss_return *back)
{
    struct tl_case *c = &w->c;
    const int64_t owed = lesser(back->owed_minor, tl_case_net(c));
    const int64_t amount = lesser(owed, c->written_back_minor + c->written_spare_minor);
    const int64_t spare = back->paid_on < c->written_off_on
                              ? lesser(amount, c->written_spare_minor)
                              : amount - lesser(amount, c->written_back_minor);
    const int32_t now = w->on;

    if (amount <= 0 || !tl_listing_follows(c))
        return;
    if (back->mistake)
        tl_listed_cancel(r, w, back->paid_on, amount);
    else
        tl_listed_add(r, w, (struct tl_movement){back->on, -amount, TL_LOSS_WRITE_OFF});
    c->written_back_minor -= amount - spare;
    c->written_spare_minor -= spare;
    c->written_off_minor += amount;
    c->lost_minor += spare;
    w->on = sooner(now, back->paid_on); /* it bore no interest in between */
    note(r, w, back->mistake ? back->paid_on : back->on,
         net_move(r, w, spare - amount, TL_ACCOUNT_RECOVERY), TL_RULE_RECOVERED);
    note(r, w, back->mistake ? c->written_off_on : back->on,
         net_move(r, w, -spare, TL_ACCOUNT_LOSS), TL_RULE_WRITTEN_OFF);
    w->on = now;
}

/* ---- taking a loss back ------------------------------------------------ */

enum tl_loss_kind tl_loss_undone(const struct work *w, const struct tl_body_undo *b)
{
    struct tl_list movements = w->c.movements;
    struct tl_movement m;

    if (b->about != TL_ENTRY_ADJUSTMENT || b->amount_minor >= 0)
        return TL_LOSS_NONE;
    while (tl_list_next(&movements, &tl_movement_record, &m))
        if (m.on == b->entry_on && m.amount_minor == b->amount_minor)
            return (enum tl_loss_kind)m.loss;
    /* Later lists have made its movement final. */
    return b->entry_on <= w->c.written_off_on && -b->amount_minor <= written_in_all(&w->c)
               ? TL_LOSS_WRITE_OFF
               : TL_LOSS_NONE;
}

/* What had recovered it is an ordinary payment now. */
const char *tl_loss_undo(struct run *r, struct work *w, const struct tl_body_undo *b,
                         const struct why *why)
{
    struct tl_case *c = &w->c;
    const int64_t spare = lesser(-b->amount_minor, c->written_spare_minor);
    const int64_t lost = -b->amount_minor - spare;
    const int64_t back = lost - lesser(lost, c->written_off_minor);
    const int32_t now = w->on;

    if (back > c->written_back_minor)
        return "a list has reopened the invoice since: undo that list first";
    c->lost_minor -= lost;
    c->written_off_minor -= lost - back;
    c->written_back_minor -= back;
    c->written_spare_minor -= spare;
    w->on = sooner(now, b->entry_on);
    tl_net_change(r, w, lost, TL_ACCOUNT_LOSS, why);
    note(r, w, now, net_move(r, w, -back, TL_ACCOUNT_RECOVERY), TL_RULE_RECOVERED);
    w->on = now;
    tl_listed_unmove(r, w, b->entry_on, b->amount_minor);
    tl_listed_cancel(r, w, b->entry_on, spare + back);
    return NULL;
}

static void losses_take(struct run *r, struct work *w, const struct tl_case *to)
{
    const struct side adjustment = {TL_ACCOUNT_ADJUSTMENT, w->c.owner};
    struct tl_case *c = &w->c;

    if (!c->charged_off) {
        tl_books_post(r, c->currency, (struct side){TL_ACCOUNT_LOSS, c->owner}, adjustment,
                      to->lost_minor - c->lost_minor);
        tl_books_post(r, c->currency, adjustment, (struct side){TL_ACCOUNT_RECOVERY, c->owner},
                      to->written_back_minor - c->written_back_minor);
    }
    c->lost_minor = to->lost_minor;
    c->written_off_minor = to->written_off_minor;
    c->written_back_minor = to->written_back_minor;
    c->written_spare_minor = to->written_spare_minor;
    c->written_off_on = to->written_off_on;
    c->rest_forgiven = to->rest_forgiven;
}

void tl_loss_withdraw(struct run *r, struct work *w)
{
    struct tl_case none = w->c;

    none.lost_minor = none.written_off_minor = 0;
    none.written_back_minor = none.written_spare_minor = 0;
    losses_take(r, w, &none);
}

int64_t tl_loss_correct(struct run *r, struct work *w, const struct tl_case *to)
{
    const int64_t back = to->written_back_minor - w->c.written_back_minor;
    const int64_t spare = to->written_spare_minor - w->c.written_spare_minor;

    note(r, w, w->on, (struct net_change){back, 0}, TL_RULE_RECOVERED);
    note(r, w, later(w->c.written_off_on, to->written_off_on), (struct net_change){spare, 0},
         TL_RULE_WRITTEN_OFF);
    losses_take(r, w, to);
    return back + spare;
}
