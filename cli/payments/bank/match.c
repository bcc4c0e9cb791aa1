/* Tries each waiting item, and works out whose reminders must pause. */

#include "private.h"

#include "base/mem.h"

static const char may_be_remitted[] =
    "it may be an agency's remittance of payments that the ledger has already";

static bool has_rule(const struct tl_bank_items *all, const struct tl_bank_item *item)
{
    struct tl_tokens text;
    struct tl_tokens words;

    if (all->rule_count == 0 || item->manual)
        return false;
    tl_tokens_read(&text, item->line.payer);
    tl_tokens_add(&text, item->line.text);
    for (size_t i = 0; i < all->rule_count; i++) {
        tl_tokens_read(&words, all->rule[i]);
        if (tl_tokens_have(&text, &words))
            return true;
    }
    return false;
}

static void clues_find(const struct tl_bank_items *all, const struct tl_bank_item *item,
                       struct tl_clues *clues)
{
    tl_clues_find(clues, &all->debts, tl_item_line(item));
    clues->from_agency = tl_remittances_name(all, item, clues);
}

/* Lets the ladder add its candidates, but post nothing. */
static void only_suggest(struct tl_bank_items *all, struct tl_bank_item *item,
                         const struct tl_clues *clues, const char *reason)
{
    struct tl_bank_item trial = *item;

    trial.manual = true;
    trial.candidates = 0;
    tl_ladder_climb(all, &trial, clues);
    for (size_t i = 0; i < trial.candidates; i++)
        tl_item_suggest(item, trial.candidate[i]);
    if (!item->manual)
        item->chosen.reason = reason;
}

static void match_credit(struct tl_bank_items *all, struct tl_bank_item *item,
                         const struct tl_clues *clues)
{
    const bool ruled = has_rule(all, item);

    item->names_invoice = true;
    if (ruled && !clues->strong && !clues->named) {
        tl_item_end(item, TL_ITEM_ASIDE, "a standing rule");
    } else if (tl_remittances_check(all, item, clues)) {
        if (item->state == TL_ITEM_WAITING)
            only_suggest(all, item, clues, may_be_remitted);
    } else if (tl_seen_check(all, item, clues, false)) {
        if (item->state == TL_ITEM_WAITING)
            only_suggest(all, item, clues,
                         all->seen->verdict.early
                             ? "your lists may not show all of its payments yet; leave it, and a "
                               "later list will settle it"
                             : "it may be a payment that the ledger has already");
    } else if (clues->from_agency) {
        only_suggest(all, item, clues, may_be_remitted);
    } else if (item->rival_advice) {
        only_suggest(all, item, clues,
                     "its advice contradicts it or other advice, or fits another entry too");
    } else if (ruled) {
        only_suggest(all, item, clues, "a standing rule fits, but it names a customer or invoice");
    } else if (item->line.kind == TL_LINE_RETURN) {
        only_suggest(all, item, clues, "money that you paid out has come back");
    } else if (!tl_redeposit_post(all, item, clues)) {
        tl_ladder_climb(all, item, clues);
        tl_seen_hint(all, item);
        tl_slip_hint(all, item, clues);
    }
}

/* A credit that names its payment has it before a deposit can, which knows only amounts. */
static void link_named(struct tl_bank_items *all, struct tl_clues *clues)
{
    for (size_t i = 0; i < all->count && all->seen->recorded; i++) {
        struct tl_bank_item *item = all->item[i];

        if (item->state != TL_ITEM_WAITING || item->line.amount_minor <= 0)
            continue;
        item->names_invoice = true;
        clues_find(all, item, clues);
        (void)tl_seen_check(all, item, clues, true);
    }
}

/* True: an entry has ended after one that waits, and may have taken a candidate of it. */
static bool match_each(struct tl_bank_items *all, struct tl_clues *clues)
{
    bool doubted = false;
    bool again = false;

    tl_money_out_index(all);
    for (size_t i = 0; i < all->count; i++) {
        struct tl_bank_item *item = all->item[i];

        if (item->state != TL_ITEM_WAITING && !tl_money_out_rests(item))
            continue;
        item->dirty = true;
        if (item->line.amount_minor == 0)
            continue;
        item->candidates = 0;
        clues_find(all, item, clues);
        if (item->line.amount_minor > 0) {
            match_credit(all, item, clues);
            tl_inflows_note(all, item, clues);
        } else {
            tl_money_out_match(all, item, clues, has_rule(all, item));
        }
        doubted = doubted || (item->state == TL_ITEM_WAITING && item->candidates > 0);
        again = again ||
                (doubted && (item->state == TL_ITEM_POSTING || item->state == TL_ITEM_RECORDED));
    }
    return again;
}

void tl_items_match(struct tl_bank_items *all)
{
    struct tl_clues *clues = tl_mem_new(1, sizeof *clues);

    if (all->seen == NULL) {
        tl_seen_fill(all, NULL, 0);
        tl_seen_index(all);
    }
    tl_inflows_reopen(all);
    link_named(all, clues);
    if (match_each(all, clues))
        (void)match_each(all, clues);
    tl_mem_free(clues);
}

static void pause_party(const struct tl_bank_debts *d, uint32_t debt, bool *paused)
{
    const uint32_t party = d->debt[debt].party;
    /* The work list finds the other debts of a customer number by itself. */
    const bool found = d->debt[debt].customer[0] != '\0' && d->debt[debt].parent == NULL;

    for (size_t i = 0; !found && i < d->party[party].live; i++)
        paused[tl_bank_party_debt(d, party, i) - d->debt] = true;
    paused[debt] = true;
}

static void pause_choice(const struct tl_bank_debts *d, const struct tl_choice *choice,
                         bool covered, bool *paused)
{
    for (size_t i = 0; i < choice->count; i++) {
        const uint32_t debt = choice->share[i].debt;

        if (debt != TL_NO_DEBT && !paused[debt] && !(covered && d->debt[debt].listed))
            pause_party(d, debt, paused);
    }
}

/* A list that is complete through the day has the money, so its balances can be asked for. */
void tl_items_pauses(const struct tl_bank_items *all, bool *paused)
{
    for (size_t i = 0; i < all->count; i++) {
        const struct tl_bank_item *item = all->item[i];
        const bool covered = tl_bank_lists_cover(&all->debts, item->line.booked_on) &&
                             strcmp(item->chosen.reason, tl_item_not_shown) != 0;

        for (size_t k = 0; item->state == TL_ITEM_WAITING && k < item->candidates; k++)
            if (item->candidate[k].named || !tl_item_may_be_spending(item))
                pause_choice(&all->debts, &item->candidate[k], covered, paused);
    }
}
