/* Finds what payers have deducted from invoices. */
#include "private.h"

#include "base/mem.h"
#include "gate/deductions.h"

/* A promise to pay all has no installments. */
static bool is_paid_in_parts(const struct tl_bank_debt *debt)
{
    return debt->part_minor > 0 &&
           (debt->in_plan || debt->part_minor < debt->open_minor - debt->own_minor);
}

/* A consumer's or an agreement's smaller amount is an installment. */
static int64_t rest_of(const struct tl_bank_debts *d, uint32_t place)
{
    const struct tl_bank_debt *debt = place != TL_NO_DEBT ? &d->debt[place] : NULL;

    return debt == NULL || debt->consumer || is_paid_in_parts(debt) ||
                   (debt->disputed && !debt->moving)
               ? 0
               : debt->open_minor - debt->own_minor;
}

/* What the payer says that it has settled, in cash and by credit memos; or -1. */
static int64_t stated_on(const struct tl_clues *clues, uint32_t debt)
{
    int64_t sum = -1;

    for (const struct tl_mention *m = clues->mention; m < clues->mention + clues->mentions; m++)
        for (size_t k = 0; k < m->options && m->stated && !m->partial; k++)
            if (m->option[k] == debt)
                sum = (sum > 0 ? sum : 0) + m->paid_minor;
    return sum;
}

static void note(struct tl_bank_session *b, const struct tl_bank_item *item, uint32_t debt,
                 int64_t minor)
{
    if (minor <= 0)
        return;
    tl_deduction_put(b->records, &b->all.debts.debt[debt].id, item->id, minor);
    b->deductions++;
}

void tl_deductions_find(struct tl_bank_session *b, const struct tl_bank_item *item)
{
    const struct tl_bank_debts *d = &b->all.debts;
    const struct tl_choice *chosen = &item->chosen;
    const uint32_t first = chosen->count > 0 ? chosen->share[0].debt : TL_NO_DEBT;
    const struct tl_choice memos = {.share = chosen->netted, .count = chosen->nets};
    bool may = tl_clues_has_lines(tl_item_line(item));
    struct tl_clues *clues;

    for (size_t i = 0; i < chosen->count; i++)
        may = may || rest_of(d, chosen->share[i].debt) > 0;
    if (!may || first == TL_NO_DEBT || item->reversed || chosen->currency != 0)
        return;
    clues = tl_mem_new(1, sizeof *clues);
    tl_clues_find(clues, d, tl_item_line(item));
    if (clues->stated == 0 && chosen->count == 1 && chosen->nets == 0 &&
        tl_fit_is_discounted(chosen->share[0].minor + rest_of(d, first), chosen->share[0].minor))
        note(b, item, first, rest_of(d, first));
    for (size_t i = 0; clues->stated > 0 && i < d->party[d->debt[first].party].count; i++) {
        const uint32_t debt = (uint32_t)(tl_bank_party_debt(d, d->debt[first].party, i) - d->debt);
        const int64_t stated = stated_on(clues, debt);
        const int64_t cash = tl_choice_share(chosen, debt);
        const int64_t by_memos = tl_choice_share(&memos, debt);
        const int64_t claimed = stated > cash + by_memos
                                    ? tl_lesser(stated - cash - by_memos, clues->claimed_minor)
                                    : 0;

        clues->claimed_minor -= claimed;
        if (stated == cash || (stated > cash && (cash > 0 || chosen->nets > 0 || claimed > 0)))
            note(b, item, debt, rest_of(d, debt) - (stated - cash - claimed));
    }
    tl_mem_free(clues);
}
