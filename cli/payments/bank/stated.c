/* Divides a receipt as its payer says: by stated amounts, or net of credit memos.  No I/O. */
#include "items.h"

const char tl_number_unconfirmed[] = "neither amount nor name confirms the number";

static int64_t credit_left(const struct tl_bank_debt *debt)
{
    return debt->credit_minor > debt->netted_minor ? debt->credit_minor - debt->netted_minor : 0;
}

/* A memo is not applied, since only the books do that.  It lowers the last invoices' cash. */
static void net(struct tl_bank_items *all, struct tl_choice *cash, struct tl_choice netted)
{
    for (int64_t left = tl_choice_sum(&netted); left < 0 && cash->count > 0;) {
        struct tl_share *last = &cash->share[cash->count - 1u];
        const int64_t part = last->minor < -left ? last->minor : -left;

        tl_choice_give(&netted, all, &all->debts.debt[last->debt], part);
        left += part;
        last->minor -= part;
        cash->count -= last->minor == 0;
    }
    cash->netted = netted.share;
    cash->nets = netted.count;
}

static const char *excess_in(const struct tl_fit *fit, const struct tl_choice *choice)
{
    for (size_t i = 0; i < choice->count; i++) {
        const struct tl_bank_debt *debt = &fit->all->debts.debt[choice->share[i].debt];

        if (choice->share[i].minor > tl_fit_whole(debt, fit->on))
            return "it states more for an invoice than is owed";
        if (-choice->share[i].minor > credit_left(debt))
            return "it takes off a credit that the customer does not have";
    }
    return NULL;
}

static const struct tl_bank_debt *debt_of(const struct tl_fit *fit,
                                          const struct tl_mention *mention)
{
    for (size_t i = 0; i < fit->count && mention->stated; i++)
        for (size_t k = 0; k < mention->options; k++)
            if (fit->debt[i] == &fit->all->debts.debt[mention->option[k]])
                return fit->debt[i];
    return NULL;
}

/* A payer's own debit memo names no invoice, so the last ones stay short by it. */
static void claim(struct tl_choice *cash, int64_t minor)
{
    while (minor > 0 && cash->count > 0) {
        struct tl_share *last = &cash->share[cash->count - 1u];
        const int64_t part = tl_lesser(last->minor, minor);

        minor -= part;
        last->minor -= part;
        cash->count -= last->minor == 0;
    }
}

const char *tl_stated_choice(struct tl_fit fit, const struct tl_clues *clues, bool confirmed,
                             struct tl_choice *out)
{
    struct tl_choice netted = tl_choice_new(fit.all, 2u * fit.count, "", true);
    size_t lines = 0;
    const char *doubt;

    *out = tl_choice_new(fit.all, fit.count, "the amounts that the payer states", true);
    for (const struct tl_mention *m = clues->mention; m < clues->mention + clues->mentions; m++) {
        const struct tl_bank_debt *debt = debt_of(&fit, m);
        const int64_t billed = m->paid_minor + m->deducted_minor;

        if (debt == NULL)
            continue;
        lines++;
        if (m->paid_minor < 0 || debt->is_credit)
            tl_choice_give(&netted, fit.all, debt, -llabs(m->paid_minor));
        else
            tl_choice_give(out, fit.all, debt, m->paid_minor);
        /* Without the name, an amount must show that it is our invoice and no other firm's. */
        confirmed = confirmed || billed == tl_fit_billed(debt, fit.on) ||
                    billed == tl_fit_whole(debt, fit.on);
    }
    if (tl_choice_sum(out) + tl_choice_sum(&netted) - clues->claimed_minor != fit.minor) {
        fit.reason = "invoice number";
        *out = tl_fit_spread(&fit, fit.debt[0]);
        return "the amounts that it states do not add up to it";
    }
    doubt = excess_in(&fit, out) != NULL ? excess_in(&fit, out) : excess_in(&fit, &netted);
    net(fit.all, out, netted);
    claim(out, clues->claimed_minor);
    if (doubt == NULL && lines < fit.count)
        return "it names an invoice for which it states no amount";
    return doubt != NULL || confirmed ? doubt : tl_number_unconfirmed;
}

bool tl_stated_net(const struct tl_fit *fit, struct tl_choice *out)
{
    struct tl_bank_debt *invoice[TL_CLUE_MENTIONS];
    struct tl_choice netted = tl_choice_new(fit->all, fit->count, "", true);
    struct tl_fit gross = *fit;

    gross.debt = invoice;
    gross.count = 0;
    for (size_t i = 0; i < fit->count; i++)
        if (fit->debt[i]->is_credit)
            tl_choice_give(&netted, fit->all, fit->debt[i], -credit_left(fit->debt[i]));
        else
            invoice[gross.count++] = fit->debt[i];
    gross.minor -= tl_choice_sum(&netted);
    gross.reason = "invoice numbers and amount, less a credit memo";
    if (netted.count == 0 || !tl_fit_all(&gross, out))
        return false;
    net(fit->all, out, netted);
    return true;
}
