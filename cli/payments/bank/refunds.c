/* Finds the refund that money out is: one on the ledger, or one of a customer's credit. */
#include "private.h"

#include "base/mem.h"

struct tl_refund {
    struct tl_refund *next;
    struct tl_inflow receipt;
    bool seen; /* an entry of the bank is it */
};

static const struct tl_bank_debt *debt_of(const struct tl_bank_items *all,
                                          const struct tl_choice *paid)
{
    return &all->debts.debt[paid->share[0].debt];
}

void tl_refunds_note(struct tl_bank_items *all, const struct tl_share *share, int32_t on)
{
    const struct tl_bank_debt *debt = &all->debts.debt[share->debt];
    struct tl_share own = *share;
    struct tl_refund *last = all->refunds;

    if (last == NULL || last->receipt.on != on || last->receipt.currency != debt->currency ||
        debt_of(all, &last->receipt.paid)->party != debt->party ||
        strcmp(last->receipt.paid.share[0].payment, share->payment) != 0) {
        last = tl_texts_room(&all->debts.pool, sizeof *last);
        last->next = all->refunds;
        last->seen = strncmp(share->payment, TL_ITEM_PREFIX, strlen(TL_ITEM_PREFIX)) == 0;
        all->refunds = last;
    }
    tl_inflow_join(all, &last->receipt,
                   &(struct tl_inflow){.paid = {.share = &own, .count = 1},
                                       .minor = share->minor,
                                       .currency = debt->currency,
                                       .on = on});
}

static struct tl_refund *refund_of(const struct tl_bank_items *all, const struct tl_choice *choice)
{
    struct tl_refund *refund = all->refunds;

    while (refund != NULL &&
           (refund->seen || refund->receipt.minor != tl_choice_sum(choice) ||
            !tl_inflow_same(&refund->receipt, &(struct tl_inflow){.paid = *choice})))
        refund = refund->next;
    return refund;
}

void tl_money_out_index(struct tl_bank_items *all)
{
    tl_inflows_index(all);
    for (size_t i = 0; i < all->count; i++) {
        struct tl_refund *refund =
            tl_item_is_known_refund(all->item[i]) ? refund_of(all, &all->item[i]->chosen) : NULL;

        if (refund != NULL)
            refund->seen = true;
    }
}

bool tl_choice_is_known_refund(const struct tl_choice *candidate)
{
    return strcmp(candidate->reason, tl_item_may_be_known) == 0;
}

bool tl_choice_is_refund(const struct tl_choice *candidate)
{
    return tl_choice_is_known_refund(candidate) ||
           strcmp(candidate->reason, tl_item_may_be_new) == 0 ||
           strcmp(candidate->reason, tl_item_may_be_taken) == 0;
}

/* ---- taking ---- */

int32_t tl_refund_day(const struct tl_bank_item *item)
{
    const int32_t listed_on = item->chosen.listed_on;

    return listed_on != 0 && listed_on < item->line.booked_on ? listed_on : item->line.booked_on;
}

static bool link_refund(struct tl_bank_items *all, struct tl_bank_item *item,
                        const struct tl_choice *choice)
{
    struct tl_refund *refund = refund_of(all, choice);

    if (refund == NULL)
        return false;
    refund->seen = true;
    item->chosen = *choice;
    tl_item_end(item, TL_ITEM_RECORDED, tl_item_known_refund);
    return true;
}

static int64_t *credit_of(struct tl_bank_items *all, const struct tl_choice *choice, size_t share)
{
    struct tl_bank_debt *debt = &all->debts.debt[choice->share[share].debt];

    return choice->listed_on != 0 ? &debt->taken.minor : &debt->credit_minor;
}

static bool post_refund(struct tl_bank_items *all, struct tl_bank_item *item,
                        const struct tl_choice *choice)
{
    for (size_t i = 0; i < choice->count; i++)
        if (*credit_of(all, choice, i) < choice->share[i].minor)
            return false;
    item->chosen = *choice;
    for (size_t i = 0; i < choice->count; i++) {
        choice->share[i].payment = tl_item_payment(all, item);
        *credit_of(all, choice, i) -= choice->share[i].minor;
    }
    tl_item_end(item, TL_ITEM_POSTING, "a refund of credit");
    return true;
}

bool tl_refund_take(struct tl_bank_items *all, struct tl_bank_item *item,
                    const struct tl_choice *candidate)
{
    if (!(tl_choice_is_known_refund(candidate) ? link_refund : post_refund)(all, item, candidate))
        return false;
    item->chosen.fee_minor = item->line.fee_minor;
    item->candidates = 0;
    return true;
}

/* ---- finding ---- */

static bool names_it(const struct tl_bank_items *all, const struct tl_clues *clues,
                     const struct tl_choice *paid)
{
    for (size_t i = 0; i < paid->count; i++)
        if (tl_clues_mention(clues, paid->share[i].debt))
            return true;
    return tl_clues_name(clues, debt_of(all, paid));
}

static enum tl_sign sign_of(const struct tl_bank_items *all, const struct tl_bank_line *line,
                            const struct tl_clues *clues, const struct tl_inflow *refund)
{
    if (refund->currency != line->currency || refund->minor != -tl_bank_line_gross(line))
        return TL_SIGN_NONE;
    if (names_it(all, clues, &refund->paid))
        return TL_SIGN_NAME;
    return clues->named || clues->strong ? TL_SIGN_NONE : TL_SIGN_AMOUNT;
}

static void suggest_known(struct tl_bank_items *all, struct tl_bank_item *item,
                          const struct tl_clues *clues)
{
    struct tl_returnable *known = NULL;
    struct tl_choice *paid = NULL;
    struct tl_return_verdict verdict;
    size_t cap[2] = {0, 0};
    size_t count = 0;

    for (const struct tl_refund *refund = all->refunds; refund != NULL; refund = refund->next) {
        const struct tl_inflow *r = &refund->receipt;
        const enum tl_sign sign = sign_of(all, &item->line, clues, r);

        if (sign == TL_SIGN_NONE)
            continue;
        known = tl_mem_grow(known, &cap[0], count + 1u, sizeof *known);
        paid = tl_mem_grow(paid, &cap[1], count + 1u, sizeof *paid);
        known[count] = (struct tl_returnable){sign, r->on, r->on, .seen = refund->seen};
        paid[count++] = r->paid;
    }
    tl_same_return(&verdict, &(struct tl_return_report){.on = item->line.booked_on}, known, count);
    if (verdict.kind == TL_RETURN_KNOWN && paid != NULL) {
        struct tl_choice choice = paid[verdict.best[0]];

        choice.reason = tl_item_may_be_known;
        choice.named = verdict.sign == TL_SIGN_NAME;
        tl_item_suggest(item, choice);
    }
    tl_mem_free(known);
    tl_mem_free(paid);
}

/* The one customer whom the line names; or TL_NO_DEBT. */
static uint32_t party_named(const struct tl_bank_debts *d, const struct tl_clues *clues)
{
    if (clues->payers > 0)
        return clues->payers == 1 ? clues->payer[0].party : TL_NO_DEBT;
    for (size_t i = 0; i < clues->mentions; i++)
        if (clues->mention[i].strong && clues->mention[i].options == 1)
            return d->debt[clues->mention[i].option[0]].party;
    return TL_NO_DEBT;
}

/* True: the debt's credit is just the line's amount, or was until a list dropped it. */
static bool suggest_whole(struct tl_bank_items *all, struct tl_bank_item *item,
                          const struct tl_bank_debt *debt, bool named)
{
    const int64_t minor = -tl_bank_line_gross(&item->line);
    const bool stands = debt->credit_minor == minor;
    struct tl_choice choice;

    if (debt->currency != item->line.currency || debt->opened_on > item->line.booked_on ||
        (!stands && tl_taken_credit_for(debt->taken, item->line.booked_on) != minor))
        return false;
    choice = tl_choice_new(all, 1, stands ? tl_item_may_be_new : tl_item_may_be_taken, named);
    choice.listed_on = stands ? 0 : debt->taken.on;
    tl_choice_give(&choice, all, debt, minor);
    tl_item_suggest(item, choice);
    return true;
}

void tl_refund_suggest_any(struct tl_bank_items *all, struct tl_bank_item *item)
{
    for (size_t i = 0; i < all->debts.credits; i++)
        (void)suggest_whole(all, item, &all->debts.debt[all->debts.credit[i]], false);
}

/* A customer may be a supplier too, so a part of the credit needs the word.  True: it has both. */
static bool suggest_credit(struct tl_bank_items *all, struct tl_bank_item *item,
                           const struct tl_clues *clues)
{
    const struct tl_bank_debts *d = &all->debts;
    const uint32_t party = party_named(d, clues);
    const int64_t minor = -tl_bank_line_gross(&item->line);
    struct tl_choice choice;
    int64_t credit = 0;
    bool says = false;

    if (party == TL_NO_DEBT)
        return false;
    for (size_t i = 0; i < d->party[party].count; i++)
        if (suggest_whole(all, item, tl_bank_party_debt(d, party, i), true))
            return tl_clues_refund(clues, &item->line, tl_bank_party_debt(d, party, i));
    choice = tl_choice_new(all, d->party[party].count, tl_item_may_be_new, true);
    for (size_t i = 0; i < d->party[party].count; i++) {
        const struct tl_bank_debt *debt = tl_bank_party_debt(d, party, i);
        const int64_t left = minor - credit;

        if (debt->currency != item->line.currency || debt->credit_minor == 0)
            continue;
        if (left > 0)
            tl_choice_give(&choice, all, debt,
                           debt->credit_minor < left ? debt->credit_minor : left);
        credit += debt->credit_minor;
        says = says || tl_clues_refund(clues, &item->line, debt);
    }
    if (credit == minor || (credit > minor && says))
        tl_item_suggest(item, choice);
    return credit == minor && says;
}

/* If spending is taken for a known refund, nothing posts, and the real one is looked at in turn. */
bool tl_refund_match(struct tl_bank_items *all, struct tl_bank_item *item,
                     const struct tl_clues *clues, const struct tl_return_fits *fits)
{
    const struct tl_bank_line *line = &item->line;
    const bool returned = line->kind == TL_LINE_RETURN;
    bool certain;

    suggest_known(all, item, clues);
    certain = item->candidates > 0 && (!returned || (fits->count == 0 && item->candidate[0].named));
    if (item->candidates == 0 && !returned)
        certain = suggest_credit(all, item, clues) && line->booked_on <= all->today;
    return certain && !item->manual && line->doubt[0] == '\0' &&
           tl_refund_take(all, item, item->candidate);
}
