/* Keeps a person's assignment from posting a payment that the ledger has. */
#include "private.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "workspace/payment_sums.h"

#define HOLDER_LEAD_DAYS 4 /* more than deposits of one day's checks lie apart */

static void append(struct tl_bank_items *all, struct tl_choice *to, const struct tl_share *share,
                   size_t count)
{
    struct tl_share *room = tl_texts_room(&all->debts.pool, (to->count + count) * sizeof *room);

    for (size_t i = 0; i < to->count + count; i++)
        room[i] = i < to->count ? to->share[i] : share[i - to->count];
    to->share = room;
    to->count += count;
}

static bool is_among(const struct tl_choice *choice, const struct tl_seen_payment *p)
{
    for (size_t i = 0; i < choice->count; i++)
        if (choice->share[i].debt == p->share[0].debt &&
            strcmp(choice->share[i].payment, p->share[0].payment) == 0)
            return true;
    return false;
}

/* ---- by name ---- */

static bool is_called(const struct tl_bank_items *all, const struct tl_seen_payment *p,
                      const char *name)
{
    for (size_t i = 0; i < p->shares; i++)
        if (tl_share_is_called(all, &p->share[i], name))
            return true;
    return false;
}

/* One check may have been entered for several invoices, and on several days. */
static void add_named(struct tl_bank_decision_session *d, const char *name, struct tl_choice *known)
{
    struct tl_bank_items *all = &d->b.all;
    const struct tl_bank_line *line = &d->item->line;
    const struct tl_seen_payment *first = NULL;

    for (size_t i = 0; i < all->seen->count; i++) {
        const struct tl_seen_payment *p = &all->seen->payment[i];

        if (p->shares == 0 || name[0] == '\0' || !is_called(all, p, name) ||
            tl_seen_find(all, line, p->share) != p || is_among(known, p))
            continue;
        if (first != NULL && first->party != p->party)
            tl_deciding_fail(d, TL_ERR_USAGE, "same_as",
                             "several customers have a payment '%s'; put its invoice or "
                             "customer and a colon before it",
                             TL_BRIEF(64, name));
        if (known->count > 0 && known->currency != p->currency)
            tl_deciding_fail(d, TL_ERR_USAGE, "same_as",
                             "the payments are in different currencies");
        known->currency = p->currency;
        first = p;
        append(all, known, p->share, p->shares);
    }
    if (first == NULL)
        tl_deciding_fail(d, TL_ERR_NOT_FOUND, "same_as",
                         "no recent payment '%s' is still without its bank entry",
                         TL_BRIEF(64, name));
}

struct tl_choice tl_seen_named(struct tl_bank_decision_session *d, const char *names)
{
    struct tl_choice known = tl_choice_new(&d->b.all, 0, "a person's choice", true);

    for (const char *at = names; at != NULL && d->status == TL_OK;) {
        const size_t len = strcspn(at, ",");
        char *name = tl_mem_copy(at, len);

        add_named(d, name, &known);
        tl_mem_free(name);
        at = at[len] != '\0' ? at + len + 1u + strspn(at + len + 1u, " ") : NULL;
    }
    return known;
}

/* ---- among the targets ---- */

static bool recovers(const struct tl_bank_items *all, const struct tl_seen_payment *p,
                     const struct tl_choice *part)
{
    return part->count == 1 && tl_seen_may_recover(all, p, part->share[0].debt);
}

static bool is_on(const struct tl_seen_payment *p, const struct tl_choice *part)
{
    for (size_t i = 0; i < p->shares; i++)
        for (size_t k = 0; k < part->count; k++)
            if (p->share[i].debt == part->share[k].debt)
                return true;
    return false;
}

/* Or assigning one of a customer's weekly deposits would take each earlier one's payment in turn.
 */
static bool has_nearer_holder(const struct tl_seen_payment *p, int32_t on)
{
    return p->holder != NULL &&
           abs(p->holder->line.booked_on - p->known.on) + HOLDER_LEAD_DAYS <= abs(on - p->known.on);
}

static void ask(struct tl_bank_decision_session *d, const struct tl_bank_line *worth,
                const struct tl_choice *part, const struct tl_choice *known, bool invoices)
{
    struct tl_bank_items *all = &d->b.all;
    struct tl_seen_payments *seen = all->seen;
    struct tl_payment_report report = {.route = TL_ROUTE_BANK,
                                       .minor = tl_choice_sum(part),
                                       .check = tl_clues_check_number(&d->item->line),
                                       .on = d->item->line.booked_on,
                                       .has_id = true,
                                       .converted = worth->currency != d->item->line.currency};
    int64_t asked = 0;
    size_t kept = 0;

    for (size_t i = 0; i < part->count; i++)
        asked += tl_fit_whole(&all->debts.debt[part->share[i].debt], report.on - TL_LAG_DAYS);
    report.owed = asked >= report.minor;
    report.settles = asked == report.minor;
    seen->knowns = 0;
    tl_seen_gather(all, worth, all->debts.debt[part->share[0].debt].party, report.minor);
    for (size_t i = 0; i < seen->knowns; i++) {
        const struct tl_seen_payment *p = seen->known[i].host;

        if (p->known.kind == TL_KNOWN_DECREASE || is_among(known, p) ||
            has_nearer_holder(p, report.on))
            continue;
        seen->known[kept] = seen->known[i];
        seen->known[kept++].tie = !invoices                                  ? TL_TIED_NOT
                                  : is_on(p, part) || recovers(all, p, part) ? TL_TIED_BY_INVOICE
                                                                             : TL_TIED_ELSEWHERE;
    }
    seen->knowns = kept;
    tl_same_payment(&seen->verdict, &report, seen->known, kept);
}

static void doubt(struct tl_bank_decision_session *d, const struct tl_seen_payment *p)
{
    tl_deciding_fail(d, TL_ERR_CONFLICT, "same_as",
                     "'%s' has the payment '%s' of %s on %s, %s; is it in this one?",
                     d->b.all.debts.debt[p->share[0].debt].number, p->share[0].payment,
                     TL_MONEY(p->known.minor, p->currency, TL_MONEY_FULL), TL_DATE(p->known.on),
                     p->known.loose ? "which another entry was taken for" : "without a bank entry");
}

/* A deposit's share may be several equal checks, of which only one was entered. */
static void doubt_equal_checks(struct tl_bank_decision_session *d, const struct tl_choice *part)
{
    const struct tl_seen_payments *seen = d->b.all.seen;
    const struct tl_bank_line *line = &d->item->line;

    for (size_t i = 0; i < seen->knowns && line->method != TL_PAY_TRANSFER; i++) {
        const struct tl_known_payment *k = &seen->known[i];
        const struct tl_seen_payment *p = k->host;

        if (k->kind == TL_KNOWN_RECORDED && (k->routes >> TL_ROUTE_BANK & 1u) == 0 &&
            k->returned_on == 0 && tl_payment_methods_agree(TL_PAY_CHECK, k->method) &&
            k->on <= line->booked_on && k->on >= line->booked_on - TL_LAG_DAYS &&
            k->minor < tl_choice_sum(part) && tl_choice_sum(part) % k->minor == 0 &&
            tl_choice_sum(part) / k->minor <= TL_BUNDLED_MOST && is_on(p, part))
            doubt(d, p);
    }
}

/* True: the part is known, and `known` has it now.  A doubt counts only if it is the `last` try. */
static bool is_known(struct tl_bank_decision_session *d, const struct tl_bank_line *worth,
                     const struct tl_choice *part, struct tl_choice *known, bool invoices,
                     bool last)
{
    const struct tl_seen_payments *seen = d->b.all.seen;
    const struct tl_payment_fit *fit = &seen->verdict.fit[0];
    bool same;

    ask(d, worth, part, known, invoices);
    if (last && seen->verdict.kind == TL_PAYMENT_NEW)
        doubt_equal_checks(d, part);
    same = seen->verdict.kind == TL_PAYMENT_SAME && fit->minor == tl_choice_sum(part);
    /* What is dated after the entry may have replaced it, or be the next installment.  What another
     * entry holds may be that one's. */
    for (size_t i = 0; i < seen->knowns && same; i++)
        same = !tl_payment_fit_has(fit, i) ||
               (seen->known[i].on <= d->item->line.booked_on && !seen->known[i].loose);
    for (size_t i = 0; i < seen->knowns && seen->verdict.kind != TL_PAYMENT_NEW; i++) {
        const struct tl_seen_payment *p = seen->known[i].host;

        if (!tl_payment_fit_has(fit, i))
            continue;
        if (same && known->count == 0 && recovers(&d->b.all, p, part)) {
            d->item->invoice = tl_texts_room(&d->b.all.debts.pool, sizeof *d->item->invoice);
            d->item->invoice[0] = part->share[0].id;
            d->item->invoices = 1;
        }
        if (same && p->share[0].payment[0] != '\0')
            append(&d->b.all, known, p->share, p->shares);
        else if (last || same || fit->minor == tl_choice_sum(part))
            doubt(d, p);
    }
    return same;
}

/* A customer's shares may be one payment, or one each. */
void tl_seen_sort_out(struct tl_bank_decision_session *d, const struct tl_bank_line *worth,
                      struct tl_choice *choice, struct tl_choice *known, bool invoices)
{
    struct tl_bank_items *all = &d->b.all;
    struct tl_choice rest = {.count = 0};

    for (size_t from = 0, to = 1; from < choice->count; from = to++) {
        const uint32_t party = all->debts.debt[choice->share[from].debt].party;
        struct tl_choice part = {.share = &choice->share[from]};

        while (to < choice->count && all->debts.debt[choice->share[to].debt].party == party)
            to++;
        part.count = to - from;
        if (part.count > 1 && is_known(d, worth, &part, known, invoices, !invoices))
            continue;
        for (size_t i = from; i < to; i++) {
            part = (struct tl_choice){.share = &choice->share[i], .count = 1};
            if ((!invoices && to - from > 1) || !is_known(d, worth, &part, known, invoices, true))
                append(all, &rest, part.share, 1);
        }
    }
    choice->share = rest.share;
    choice->count = rest.count;
}

/* ---- the end ---- */

static void check_difference(struct tl_bank_decision_session *d, const struct tl_bank_line *line,
                             int64_t sum, const struct tl_bank_assign_request *request)
{
    char money[TL_MONEY_TEXT];

    (void)tl_money_text(money, llabs(sum - line->amount_minor), line->currency, TL_MONEY_FULL);
    if (sum < line->amount_minor && line->currency != d->item->line.currency &&
        tl_rates_may_differ(sum, line->amount_minor))
        tl_inform(tl_workspace_listener(d->b.ws), NULL,
                  "the difference of %s is put down to the rate, and posts nothing", money);
    else if (sum < line->amount_minor && !request->rest_aside)
        tl_deciding_fail(d, TL_ERR_USAGE, "rest_aside", "%s of the entry is left over", money);
    else if (sum > tl_bank_line_gross(line) && !tl_payment_is_fee(sum, line->amount_minor))
        tl_deciding_fail(d, TL_ERR_USAGE, "fee", "the payments are %s more than the entry", money);
    else if (sum > line->amount_minor)
        tl_inform(tl_workspace_listener(d->b.ws), NULL, "the difference of %s is a fee", money);
}

void tl_seen_assign(struct tl_bank_decision_session *d, const struct tl_bank_line *worth,
                    struct tl_choice known, struct tl_choice own,
                    const struct tl_bank_assign_request *request)
{
    const int64_t over = tl_choice_sum(&known) - worth->amount_minor;
    struct tl_choice both = own;

    if (request->target_count == 0 && over != own.fee_minor)
        check_difference(d, worth, tl_choice_sum(&known), request);
    if (request->target_count == 0)
        both.fee_minor = over > 0 ? over : 0;
    append(&d->b.all, &known, own.share, own.count);
    both.share = known.share;
    both.count = known.count;
    if (d->status == TL_OK && !tl_seen_take(&d->b.all, d->item, both))
        tl_deciding_fail(d, TL_ERR_CONFLICT, "inbox", "another entry has that payment");
}
