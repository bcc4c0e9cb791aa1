/* Applies a person's choice of which payments an outgoing bank entry reverses. */
#include "private.h"

#include "base/mem.h"
#include "base/money_text.h"
#include "base/tell.h"
#include "records/sightings.h"

struct return_assignment {
    struct tl_bank_decision_session *d;
    const struct tl_bank_assign_request *request;
    const struct tl_choice *candidate;
};

static int64_t out_of(const struct tl_bank_decision_session *d)
{
    return -d->item->line.amount_minor;
}

/* ---- the payment on a target ---- */

struct money_out_lookup {
    const struct tl_bank_decision_session *d;
    const struct tl_bank_debtor *target;
    int64_t minor;
    struct tl_returnables found;
};

static bool is_targets(const struct tl_bank_debtor *target, const struct tl_share *share)
{
    for (size_t i = 0; i < target->count; i++)
        if (memcmp(share->id.b, target->id[i].b, TL_ID_BYTES) == 0)
            return true;
    return false;
}

/* It paid the target, and is no deposit with other customers' payments. */
static bool is_on(const struct money_out_lookup *l, const struct tl_inflow *r)
{
    const struct tl_bank_debt *debt = l->d->b.all.debts.debt;
    const struct tl_share *share = r->paid.share;
    bool on = false;
    bool one = true;

    for (size_t i = 0; i < r->paid.count; i++) {
        on = on || is_targets(l->target, &share[i]);
        one = one && share[i].debt != TL_NO_DEBT && share[0].debt != TL_NO_DEBT &&
              debt[share[i].debt].party == debt[share[0].debt].party;
    }
    return on && (one || r->minor == l->minor);
}

/* Ranks a payment as a match for the return: the same amount, then the amount less a fee, then any
 * unreversed payment.  One invoice's share of a payment matches only with the same amount. */
static enum tl_sign sign_of(const struct money_out_lookup *l, const struct tl_inflow *r)
{
    if (!is_on(l, r))
        return TL_SIGN_NONE;
    if (r->minor == l->minor)
        return r->extent == TL_EXTENT_SHARE ? TL_SIGN_NUMBER : TL_SIGN_ID;
    if (r->extent == TL_EXTENT_SHARE || l->target->minor != 0)
        return TL_SIGN_NONE;
    if (r->minor < l->minor && l->minor - r->minor <= TL_RETURN_FEE_MINOR)
        return TL_SIGN_NAME;
    return tl_inflow_state(&l->d->b.all, r, l->d->item, NULL) == TL_INFLOW_STANDS ? TL_SIGN_AMOUNT
                                                                                  : TL_SIGN_NONE;
}

static void look_at(void *host, const struct tl_inflow *r)
{
    struct money_out_lookup *l = host;
    const enum tl_sign sign = sign_of(l, r);

    if (sign != TL_SIGN_NONE)
        tl_returnables_add(&l->found, &l->d->b.all, l->d->item, r, sign);
}

static void ask_which(const struct return_assignment *m, const char *target,
                      const struct tl_return_fits *fits)
{
    char text[TL_WHY_MAX] = "";

    for (size_t i = 0; i < fits->count; i++) {
        const struct tl_inflow *r = &fits->best[i];

        tl_shorten_more(text, sizeof text, "%s'%s' (%s)", i > 0 ? ", " : "", r->paid.share->payment,
                        TL_DATE(r->on));
    }
    tl_deciding_fail(m->d, TL_ERR_USAGE, "return",
                     "'%s' has several payments that this return could take back, such as %s",
                     target, text);
}

/* Finds the target's one payment with the return's amount, or else its only payment.  If the return
 * has several targets, it tries the last TL_SOON_DAYS first. */
static bool payment_on(const struct return_assignment *m, const struct tl_bank_debtor *target,
                       struct tl_inflow *out)
{
    const struct tl_bank_line *line = &m->d->item->line;
    struct money_out_lookup l = {m->d, target,
                                 .minor = target->minor != 0 ? target->minor : out_of(m->d)};
    struct tl_return_fits fits;
    struct tl_inflow_query query = {
        line->currency, 1, TL_AMOUNT_MAX, line->booked_on - TL_SOON_DAYS, line->booked_on,
        look_at,        &l};

    if (m->request->target_count > 1)
        tl_inflows_each(&m->d->b.all, &query);
    query.from_on = line->booked_on - TL_RETURN_DAYS;
    if (l.found.count == 0)
        tl_inflows_each(&m->d->b.all, &query);
    tl_returnables_weigh(&l.found, &(struct tl_return_report){.on = line->booked_on}, &fits);
    if (fits.count == 0)
        tl_deciding_fail(m->d, TL_ERR_USAGE, "return",
                         "'%s' has no payment that this return could take back", target->name);
    else if (fits.count > 1)
        ask_which(m, target->name, &fits);
    else
        *out = fits.best[0];
    return fits.count == 1;
}

/* ---- payments by their names ---- */

struct money_out_namer {
    const struct return_assignment *m;
    const struct tl_bank_debtor *targets;
    const char *name;
    struct tl_inflow all;
    uint32_t party; /* that has a payment of this name; or TL_NO_DEBT */
};

static bool is_meant(const struct money_out_namer *n, const struct tl_share *share)
{
    bool on = n->m->request->target_count == 0;

    for (size_t i = 0; i < n->m->request->target_count; i++)
        on = on || is_targets(&n->targets[i], share);
    return on && share->debt != TL_NO_DEBT && tl_share_is_called(&n->m->d->b.all, share, n->name);
}

static void take_named(void *host, const struct tl_inflow *r)
{
    struct money_out_namer *n = host;
    struct tl_bank_decision_session *d = n->m->d;

    /* A later deposit may have been linked to an earlier payment. */
    if (r->on > d->item->line.booked_on && r->credit->state != TL_ITEM_RECORDED)
        return;
    for (size_t i = 0; i < r->paid.count && r->extent == TL_EXTENT_WHOLE; i++) {
        struct tl_share *share = &r->paid.share[i];
        const struct tl_inflow one = {r->credit,    {.share = share, .count = 1},
                                      share->minor, r->currency,
                                      r->on,        TL_EXTENT_PAYMENT};
        const bool alone = n->all.paid.count == 0 || n->all.credit == r->credit;

        if (!is_meant(n, share) || (r->paid.currency != 0 && r->paid.currency != r->currency) ||
            tl_inflow_state(&d->b.all, &one, d->item, NULL) == TL_INFLOW_GONE)
            continue;
        if (n->party != TL_NO_DEBT && n->party != d->b.all.debts.debt[share->debt].party)
            tl_deciding_fail(d, TL_ERR_USAGE, "return",
                             "several customers have a payment '%s'; name the customer too",
                             TL_BRIEF(64, n->name));
        n->party = d->b.all.debts.debt[share->debt].party;
        if (tl_choices_overlap(&n->all.paid, &one.paid))
            continue;
        tl_inflow_join(&d->b.all, &n->all, &one);
        n->all.credit = alone ? r->credit : NULL;
    }
}

/* Targets narrow the payments to their shares on those invoices or customers. */
static bool payments_named(const struct return_assignment *m, const struct tl_bank_debtor *targets,
                           struct tl_inflow *out)
{
    const struct tl_bank_line *line = &m->d->item->line;
    struct money_out_namer n = {.m = m, .targets = targets};

    for (const char *at = m->request->same_as; at != NULL && m->d->status == TL_OK;) {
        const size_t len = strcspn(at, ",");
        char *name = tl_mem_copy(at, len);

        n.name = name;
        n.party = TL_NO_DEBT;
        tl_inflows_each(&m->d->b.all, &(struct tl_inflow_query){line->currency, 1, TL_AMOUNT_MAX,
                                                                line->booked_on - TL_RETURN_DAYS,
                                                                line->booked_on + TL_AGREED_DAYS,
                                                                take_named, &n});
        if (n.party == TL_NO_DEBT)
            tl_deciding_fail(m->d, TL_ERR_NOT_FOUND, "return",
                             "there is no payment '%s' that this return could take back",
                             TL_BRIEF(64, name));
        tl_mem_free(name);
        at = at[len] != '\0' ? at + len + 1u + strspn(at + len + 1u, " ") : NULL;
    }
    *out = n.all;
    return m->d->status == TL_OK;
}

/* ---- finding the payments that the person chose ---- */

static bool entry_named(const struct return_assignment *m, const char *id, struct tl_inflow *out)
{
    const struct tl_bank_line *line = &m->d->item->line;
    struct tl_bank_item *credit = tl_bank_session_item(&m->d->b, id);

    if (credit != NULL && credit->state == TL_ITEM_RECORDED && credit->chosen.count == 0)
        *out = (struct tl_inflow){credit, credit->chosen, tl_bank_line_gross(&credit->line),
                                  credit->line.currency, .on = credit->line.booked_on};
    else if (credit == NULL || !tl_inflow_of(credit, out))
        credit = NULL;
    if (credit != NULL && out->minor > 0 && (out->on <= line->booked_on || m->candidate != NULL) &&
        out->currency == line->currency)
        return true;
    tl_deciding_fail(m->d, TL_ERR_USAGE, "return",
                     "that is no payment in the %d days before the return", TL_RETURN_DAYS);
    return false;
}

static bool candidate_named(const struct return_assignment *m, struct tl_inflow *out)
{
    const struct tl_choice *choice = m->candidate;
    struct tl_inflow part = {.paid = *choice,
                             .minor = tl_choice_sum(choice),
                             .currency = m->d->item->line.currency,
                             .extent = TL_EXTENT_PAYMENT};

    if (choice->other[0] != '\0') {
        if (!entry_named(m, choice->other, out))
            return false;
        if (out->credit->state == TL_ITEM_WAITING || choice->count == 0 || choice->listed_on != 0 ||
            tl_inflow_same(out, &part))
            return true;
        if (!tl_choices_overlap(&out->paid, choice))
            tl_deciding_fail(m->d, TL_ERR_CONFLICT, "inbox", "that payment has changed");
        part.credit = out->credit;
    }
    *out = part;
    return m->d->status == TL_OK;
}

static bool targets_named(const struct return_assignment *m, const struct tl_bank_debtor *target,
                          struct tl_inflow *out)
{
    const size_t count = m->request->target_count;

    if (m->request->same_as != NULL)
        return payments_named(m, target, out);
    *out = (struct tl_inflow){.minor = 0};
    for (size_t i = 0; i < count && m->d->status == TL_OK; i++) {
        struct tl_inflow one;

        if (!(target[i].entry[0] != '\0' ? entry_named(m, target[i].entry, &one)
                                         : payment_on(m, &target[i], &one)))
            break;
        if (count == 1)
            *out = one;
        else if (one.paid.count == 0 || one.paid.currency != 0 ||
                 tl_choices_overlap(&out->paid, &one.paid))
            tl_deciding_fail(m->d, TL_ERR_USAGE, "return",
                             "'%s' is not a payment of its own that was posted in this currency",
                             target[i].name);
        else
            tl_inflow_join(&m->d->b.all, out, &one);
    }
    return m->d->status == TL_OK;
}

/* ---- taking it back ---- */

/* A payment that a list has shown must be on the ledger for its return to raise the balance. */
static void post_if_listed(const struct return_assignment *m, struct tl_inflow *receipt)
{
    const struct tl_bank_assign_request *r = m->request;
    struct tl_bank_decision_session *d = m->d;
    struct tl_bank_item *credit = receipt->credit;
    const struct tl_choice *offered = tl_listed_offered(credit);
    const struct tl_bank_debts *debts = &d->b.all.debts;

    if (offered == NULL) {
        if (r->listed == TL_PAY_LISTED_YES)
            tl_deciding_fail(d, TL_ERR_CONFLICT, NULL,
                             "its payment waits too; assign entry %.*s first", TL_ITEM_SHOWN,
                             credit->id);
        else if (r->listed == TL_PAY_LISTED_UNKNOWN && debts->last_list_on != TL_DATE_NONE &&
                 credit->line.booked_on <= debts->last_list_on &&
                 !tl_bank_lists_cover(debts, d->item->line.booked_on))
            tl_warn(tl_workspace_listener(d->b.ws), NULL,
                    "its payment was never posted; if a list has shown it, the balance is too low "
                    "until a list shows the return");
    } else if (m->candidate != NULL ? m->candidate->listed_on != 0
                                    : r->listed == TL_PAY_LISTED_YES) {
        struct tl_choice choice = *offered;

        choice.reason = "a person's choice";
        credit->decided_by = tl_bank_session_who(&d->b);
        tl_item_post(&d->b.all, credit, choice);
        receipt->paid = credit->chosen;
    } else if (m->candidate == NULL && r->listed == TL_PAY_LISTED_UNKNOWN) {
        tl_deciding_ask_about_list(d, offered->listed_on);
    }
}

/* A person has chosen a deposit's share that is more than the return: it was several checks. */
static void take_from_bundle(const struct return_assignment *m, struct tl_inflow *receipt,
                             int64_t fee)
{
    struct tl_bank_decision_session *d = m->d;
    const int64_t minor = fee != 0 ? out_of(d) - fee : -tl_bank_line_gross(&d->item->line);
    const struct tl_share *bundle =
        receipt->paid.count == 1 ? tl_bundle_of(&d->b.all, receipt->credit, receipt->paid.share)
                                 : NULL;
    struct tl_share *part = NULL;
    char money[2][TL_MONEY_TEXT];

    if (bundle == NULL || receipt->credit == NULL || minor <= 0 || bundle->minor <= out_of(d) ||
        (m->candidate == NULL && m->request->same_as == NULL))
        return;
    if (receipt->credit->state == TL_ITEM_POSTED &&
        tl_inflow_state(&d->b.all, receipt, d->item, NULL) == TL_INFLOW_STANDS)
        part = tl_bundle_divide(&d->b.all, receipt->credit, bundle, minor);
    if (part == NULL) {
        tl_deciding_fail(d, TL_ERR_CONFLICT, "inbox", "that payment cannot be divided now");
        return;
    }
    tl_sightings_rename(d->b.records->db, &bundle->id, bundle->payment, part[1].payment);
    tl_inform(tl_workspace_listener(d->b.ws), NULL,
              "the payment '%s' was several checks: %s comes back, and %s stays", bundle->payment,
              tl_money_text(money[0], part[0].minor, receipt->currency, TL_MONEY_FULL),
              tl_money_text(money[1], part[1].minor, receipt->currency, TL_MONEY_FULL));
    *receipt = (struct tl_inflow){receipt->credit, {.share = part, .count = 1, .named = true},
                                  minor,           receipt->currency,
                                  receipt->on,     TL_EXTENT_PAYMENT};
}

static void check(const struct return_assignment *m, const struct tl_inflow *receipt)
{
    struct tl_bank_decision_session *d = m->d;
    const struct tl_bank_line *line = &d->item->line;
    const int64_t least = receipt->extent == TL_EXTENT_WHOLE && receipt->credit != NULL
                              ? receipt->credit->line.amount_minor
                              : receipt->minor;

    if (least > out_of(d) && receipt->minor > -tl_bank_line_gross(line))
        tl_deciding_fail(d, TL_ERR_USAGE, "partial", "the payment of %s is more than the return",
                         TL_MONEY(receipt->minor, line->currency, TL_MONEY_FULL));
    for (size_t i = 0; i < receipt->paid.count; i++)
        if (receipt->paid.share[i].payment[0] == '\0')
            tl_deciding_fail(d, TL_ERR_REFUSED, NULL,
                             "the payment has no reference by which to reverse it");
    if (m->request->listed != TL_PAY_LISTED_UNKNOWN &&
        (receipt->credit == NULL || receipt->credit->state != TL_ITEM_WAITING))
        tl_deciding_fail(d, TL_ERR_USAGE, "return", "its payment does not wait for a list");
}

/* The rest of the entry is the bank's fee, unless it is too much for one or a person says no. */
static void settle_rest(const struct return_assignment *m, const struct tl_inflow *receipt,
                        int64_t fee)
{
    struct tl_bank_item *item = m->d->item;
    const int64_t rest = out_of(m->d) - receipt->minor;
    char money[TL_MONEY_TEXT];

    (void)tl_money_text(money, rest, item->line.currency, TL_MONEY_FULL);
    if (fee != 0 && fee != rest) {
        tl_deciding_fail(m->d, TL_ERR_USAGE, "return",
                         "that is not the fee: the entry is %s more than its payments", money);
    } else if (m->request->rest_aside) {
        item->chosen.fee_minor = 0;
    } else if (fee == 0 && rest > TL_RETURN_FEE_MINOR && item->line.fee_minor == 0 &&
               item->line.original_minor != receipt->minor) {
        item->chosen.fee_minor = 0;
        tl_warn(tl_workspace_listener(m->d->b.ws), NULL,
                "the other %s of the entry is too much for a fee, and is set aside", money);
    }
}

void tl_deciding_take_back(struct tl_bank_decision_session *d,
                           const struct tl_bank_assign_request *request,
                           const struct tl_choice *candidate, const struct tl_bank_debtor *targets,
                           int64_t fee_minor)
{
    const struct return_assignment m = {d, request, candidate};
    struct tl_inflow receipt;

    if (request->payer != NULL || request->once || request->rate != NULL ||
        request->currency != NULL || request->again || (request->rest_aside && fee_minor != 0))
        tl_deciding_fail(d, TL_ERR_USAGE, "return", "a return names only its payments, and a fee");
    if (d->status != TL_OK)
        return;
    tl_money_out_index(&d->b.all);
    if (candidate != NULL && tl_choice_is_refund(candidate)) {
        if (!tl_refund_take(&d->b.all, d->item, candidate))
            tl_deciding_fail(d, TL_ERR_CONFLICT, "inbox", "that credit or refund has changed");
        return;
    }
    if (!(candidate != NULL ? candidate_named(&m, &receipt) : targets_named(&m, targets, &receipt)))
        return;
    take_from_bundle(&m, &receipt, fee_minor);
    check(&m, &receipt);
    if (d->status == TL_OK && receipt.credit != NULL && receipt.credit->state == TL_ITEM_WAITING)
        post_if_listed(&m, &receipt);
    if (d->status != TL_OK)
        return;
    tl_inflow_take(&d->b.all, d->item, &receipt, "a person's choice");
    settle_rest(&m, &receipt, fee_minor);
}
