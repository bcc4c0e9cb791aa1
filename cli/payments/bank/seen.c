/* Asks whether a credit is money that is known already, and links it. */
#include "private.h"

#include "base/money_text.h"

#define PARTIES_MOST 16u
#define OPEN_MOST    8u
#define HELD_DAYS    3  /* checks are entered about so long before they are banked */
#define DIGITS_LEAST 4u /* of a reference that a bank's text does not have by chance */

static const char is_payout[] = "the card processor's payout";

struct seen_query {
    struct tl_bank_items *all;
    struct tl_bank_item *item;
    const struct tl_clues *clues;
    struct tl_payment_report report;
    bool unsure; /* of whose money it is */
    bool has_text;
    struct tl_tokens text;
    struct tl_seen_payment open[OPEN_MOST];
    struct tl_share open_share[OPEN_MOST];
};

/* ---- what the line says ---- */

static bool says(struct seen_query *a, const char *words)
{
    const struct tl_bank_line *line = &a->item->line;
    struct tl_tokens part;

    if (!a->has_text) {
        tl_tokens_read(&a->text, line->payer);
        tl_tokens_add(&a->text, line->text);
        tl_tokens_add(&a->text, line->reference);
        tl_tokens_add(&a->text, line->our_ref);
        tl_tokens_add(&a->text, line->bank_ref);
    }
    a->has_text = true;
    tl_tokens_read(&part, words);
    return tl_tokens_have(&a->text, &part);
}

/* People also give the invoice's number as a reference. */
static bool says_reference(struct seen_query *a, const struct tl_share *share)
{
    size_t digits = 0;

    for (const char *at = share->payment; *at != '\0'; at++)
        digits += *at >= '0' && *at <= '9';
    return digits >= DIGITS_LEAST &&
           strstr(a->all->debts.debt[share->debt].number, share->payment) == NULL &&
           says(a, share->payment);
}

/* A payer may cite the number that an invoice had before it was issued again. */
static bool cites(const struct seen_query *a, uint32_t place)
{
    const struct tl_bank_debt *debt = a->all->debts.debt;

    for (size_t i = 0; i < a->clues->mentions; i++)
        if (a->clues->mention[i].strong &&
            tl_bank_debt_replaces(&debt[place], &debt[a->clues->mention[i].option[0]]))
            return true;
    return tl_clues_mention(a->clues, place);
}

bool tl_seen_may_recover(const struct tl_bank_items *all, const struct tl_seen_payment *p,
                         uint32_t place)
{
    const struct tl_bank_debt *debt = all->debts.debt;

    return p->known.kind == TL_KNOWN_RECORDED && p->shares == 1 &&
           tl_bank_debt_is_unapplied(&debt[p->share[0].debt]) &&
           debt[p->share[0].debt].party == debt[place].party && debt[place].open_minor == 0 &&
           debt[place].lost_minor >= p->known.minor;
}

/* The line names one invoice, which the payment may recover. */
static bool recovers(const struct seen_query *a, const struct tl_seen_payment *p)
{
    size_t strong = 0;
    bool may = false;

    for (size_t i = 0; i < a->clues->mentions; i++) {
        const struct tl_mention *mention = &a->clues->mention[i];

        strong += mention->strong;
        may = may || (mention->strong && mention->options == 1 &&
                      tl_seen_may_recover(a->all, p, mention->option[0]));
    }
    return may && strong == 1;
}

static enum tl_known_tie tie_of(struct seen_query *a, const struct tl_known_payment *known)
{
    const struct tl_seen_payment *p = known->host;

    if (known->kind == TL_KNOWN_PAYOUT)
        return says(a, p->words[0]) || says(a, p->words[1]) ? TL_TIED_BY_REFERENCE : TL_TIED_NOT;
    if ((!a->report.nameless || known->minor == a->report.minor) && says_reference(a, p->share))
        return TL_TIED_BY_REFERENCE;
    for (size_t i = 0; i < p->shares; i++)
        if (cites(a, p->share[i].debt))
            return TL_TIED_BY_INVOICE;
    if (recovers(a, p))
        return TL_TIED_BY_INVOICE;
    return a->clues->strong || a->clues->strangers ? TL_TIED_ELSEWHERE : TL_TIED_NOT;
}

/* What a list took off lately is still the debt's, until a payment explains it. */
static int64_t asked_by(const struct tl_bank_debt *debt, int32_t on)
{
    return debt->open_minor + tl_bank_debt_fall(debt, on - TL_LAG_DAYS);
}

static void add_open(struct seen_query *a, size_t at, uint32_t place)
{
    const struct tl_bank_debt *debt = &a->all->debts.debt[place];
    struct tl_seen_payments *seen = a->all->seen;

    if (at >= OPEN_MOST || debt->open_minor == 0 || seen->knowns == TL_KNOWN_MAX ||
        debt->currency != a->item->line.currency)
        return;
    a->open_share[at] = (struct tl_share){debt->id, place, debt->open_minor, ""};
    a->open[at] = (struct tl_seen_payment){.share = &a->open_share[at], .shares = 1};
    seen->known[seen->knowns++] = (struct tl_known_payment){
        .kind = TL_KNOWN_OPEN, .minor = debt->open_minor, .on = a->report.on, .host = &a->open[at]};
}

static void read_invoices(struct seen_query *a)
{
    const struct tl_bank_debts *d = &a->all->debts;
    struct tl_payment_report *r = &a->report;
    int64_t open = 0;
    int64_t asked = 0;
    int64_t booked = 0; /* an invoice that left the lists before the money came may be reissued */

    for (size_t i = 0; i < a->clues->mentions; i++) {
        const struct tl_mention *mention = &a->clues->mention[i];
        const struct tl_bank_debt *debt = &d->debt[mention->option[0]];
        const int32_t came_on = debt->known_on != TL_DATE_NONE ? debt->known_on : debt->opened_on;

        if (!mention->strong)
            continue;
        a->unsure = a->unsure || tl_clues_shared(a->clues, d, mention->option[0]);
        open += debt->open_minor;
        asked += asked_by(debt, r->on);
        booked += debt->open_minor + tl_bank_debt_fall(debt, r->on);
        r->billed_on = came_on > r->billed_on ? came_on : r->billed_on;
        r->settles = r->settles || debt->part_minor == r->minor;
        add_open(a, i, mention->option[0]);
    }
    r->owed = asked >= r->minor;
    r->settles = r->settles || open == r->minor || booked == r->minor;
}

static bool owes(const struct seen_query *a, uint32_t party)
{
    const struct tl_bank_debts *d = &a->all->debts;
    int64_t asked = 0;

    for (size_t i = 0; i < d->party[party].live && asked < a->report.minor; i++)
        asked += asked_by(tl_bank_party_debt(d, party, i), a->report.on);
    return asked >= a->report.minor;
}

static void note_party(uint32_t party[PARTIES_MOST], size_t *count, uint32_t one)
{
    for (size_t i = 0; i < *count; i++)
        if (party[i] == one)
            return;
    if (*count < PARTIES_MOST)
        party[(*count)++] = one;
}

static void gather_named(struct seen_query *a)
{
    const struct tl_clues *clues = a->clues;
    uint32_t party[PARTIES_MOST];
    size_t count = 0;

    for (size_t i = 0; i < clues->payers; i++)
        note_party(party, &count, clues->payer[i].party);
    for (size_t i = 0; i < clues->mentions; i++)
        for (size_t k = 0; clues->mention[i].strong && k < clues->mention[i].options; k++)
            note_party(party, &count, a->all->debts.debt[clues->mention[i].option[k]].party);
    for (size_t i = 0; i < count; i++)
        tl_seen_gather(a->all, &a->item->line, party[i], a->report.minor);
    if (clues->strong)
        read_invoices(a);
    else if (count > 0 && a->all->seen->knowns > 0)
        a->report.owed = owes(a, party[0]);
    a->unsure = a->unsure || (!clues->strong && clues->payers > 1);
}

/* An earlier credit waits because it may be this payment.  If a later one took it by its amount,
 * the earlier one would post as new money, and its question would never be answered. */
static void keep_turns(const struct seen_query *a)
{
    struct tl_seen_payments *seen = a->all->seen;
    struct tl_payment_verdict *verdict = &seen->verdict;

    for (size_t i = 0; i < seen->knowns; i++) {
        const struct tl_known_payment *known = &seen->known[i];
        struct tl_seen_payment *p = known->host;
        const struct tl_bank_item **asker = &p->asker[a->report.nameless];
        const bool asked = *asker != NULL && (*asker)->state == TL_ITEM_WAITING;

        if (known->kind != TL_KNOWN_RECORDED || verdict->fits == 0 ||
            !tl_payment_fit_has(&verdict->fit[0], i))
            continue;
        if (verdict->kind == TL_PAYMENT_ASK && !asked && verdict->fit[0].count == 1)
            *asker = a->item;
        else if (verdict->kind == TL_PAYMENT_SAME && asked &&
                 (*asker)->line.booked_on < a->report.on && known->tie != TL_TIED_BY_REFERENCE &&
                 (known->check == 0 || known->check != a->report.check))
            verdict->kind = TL_PAYMENT_ASK;
    }
}

static void ask(struct seen_query *a, bool named_only)
{
    const struct tl_bank_line *line = &a->item->line;
    const struct tl_clues *clues = a->clues;
    struct tl_seen_payments *seen = a->all->seen;

    a->report = (struct tl_payment_report){
        .route = TL_ROUTE_BANK,
        .method = line->method,
        .minor = tl_bank_line_gross(line),
        .fee_minor = line->fee_minor,
        .on = line->booked_on,
        .has_id = true,
        .nameless = clues->payers == 0 && !clues->strong,
        .plain = clues->nameless,
        .listed = tl_bank_lists_cover(&a->all->debts, line->booked_on - HELD_DAYS),
        .from_agency = clues->from_agency,
        .owed = true};
    a->unsure = a->item->manual || line->doubt[0] != '\0' || line->kind != TL_LINE_MONEY ||
                line->booked_on > a->all->today ||
                (a->report.nameless && (clues->own_money || clues->strangers));
    seen->knowns = 0;
    tl_seen_gather_payouts(a->all, line);
    if (!a->report.nameless)
        gather_named(a);
    else if (!named_only && a->report.from_agency)
        tl_seen_gather_collections(a->all, line);
    else if (!named_only)
        tl_seen_gather(a->all, line, TL_NO_DEBT, a->report.minor);
    if (seen->knowns > 0)
        a->report.check = tl_clues_check_number(line);
    a->report.processor =
        seen->knowns > 0 && a->report.nameless && line->fee_minor == 0 && tl_clues_processor(line);
    for (size_t i = 0; i < seen->knowns; i++)
        seen->known[i].tie = tie_of(a, &seen->known[i]);
    tl_same_payment(&seen->verdict, &a->report, seen->known, seen->knowns);
}

/* ---- fits as choices ---- */

static void tl_seen_add_shares(struct tl_choice *choice, const struct tl_seen_payment *payment)
{
    for (size_t i = 0; i < payment->shares; i++)
        choice->share[choice->count++] = payment->share[i];
}

static const char *reason_of(struct tl_bank_items *all, const struct tl_bank_item *item,
                             size_t recorded, const struct tl_choice *choice)
{
    const char *what = recorded > 1 ? "these payments" : "this payment";
    TL_EMPTY_TEXT(text);

    if (recorded == 0)
        return choice->fee_minor > item->line.fee_minor
                   ? "what your list has taken off, less the processor's fee"
                   : "their sum, and your list has taken it off";
    if (choice->share[choice->count - 1u].payment[0] == '\0' && choice->share[0].payment[0] != '\0')
        tl_text_set(&text, "%s on the ledger; only the rest posts", what);
    else if (choice->fee_minor > 0)
        tl_text_set(&text, "%s on the ledger, less a fee of %s; posts nothing", what,
                    TL_MONEY(choice->fee_minor, item->line.currency, TL_MONEY_FULL));
    else
        tl_text_set(&text, "%s on the ledger; posts nothing", what);
    return tl_texts_keep(&all->debts.pool, tl_bytes_str(text));
}

static bool is_recorded(const struct tl_known_payment *known)
{
    return known->kind == TL_KNOWN_RECORDED || known->kind == TL_KNOWN_MEMBER;
}

/* What is to be posted: decreases, open amounts, and what the line has beyond the fit. */
static struct tl_choice rest_of(struct tl_bank_items *all, const struct tl_bank_item *item,
                                const struct tl_payment_fit *fit)
{
    const struct tl_seen_payments *seen = all->seen;
    const int64_t more =
        fit->minor == item->line.amount_minor ? 0 : tl_bank_line_gross(&item->line) - fit->minor;
    struct tl_choice rest = tl_choice_new(all, fit->count, "", true);

    for (size_t i = 0; i < seen->knowns; i++) {
        const struct tl_known_payment *known = &seen->known[i];
        const struct tl_seen_payment *p = known->host;

        if (!tl_payment_fit_has(fit, i))
            continue;
        tl_choice_give(&rest, all, &all->debts.debt[p->share[0].debt],
                       !is_recorded(known) ? known->minor
                       : more > 0          ? more
                                           : 0);
        if (known->kind == TL_KNOWN_DECREASE && known->on < item->line.booked_on &&
            (rest.listed_on == 0 || known->on < rest.listed_on))
            rest.listed_on = known->on;
    }
    return rest;
}

/* It has no shares if the fit is for the ladder to weigh: one customer's decreases, or just one. */
static struct tl_choice choice_of(struct tl_bank_items *all, const struct tl_bank_item *item,
                                  const struct tl_payment_fit *fit, bool nameless)
{
    const struct tl_seen_payments *seen = all->seen;
    const struct tl_choice rest = rest_of(all, item, fit);
    struct tl_choice choice;
    size_t shares = rest.count;
    size_t recorded = 0;
    bool unnamed = false;

    for (size_t i = 0; i < seen->knowns; i++)
        if (tl_payment_fit_has(fit, i))
            shares += ((const struct tl_seen_payment *)seen->known[i].host)->shares;
    choice = tl_choice_new(all, shares, "", !nameless);
    for (size_t i = 0; i < seen->knowns; i++)
        if (tl_payment_fit_has(fit, i) && is_recorded(&seen->known[i])) {
            tl_seen_add_shares(&choice, seen->known[i].host);
            unnamed = unnamed || choice.share[choice.count - 1u].payment[0] == '\0';
            recorded++;
        }
    /* A payment without a name could not be told from a share that is to be posted. */
    if ((recorded == 0 &&
         (!nameless || (fit->count == 1 && fit->minor <= tl_bank_line_gross(&item->line)))) ||
        (unnamed && rest.count > 0))
        return tl_choice_new(all, 0, "", false);
    for (size_t i = 0; i < rest.count; i++)
        choice.share[choice.count++] = rest.share[i];
    choice.listed_on = rest.listed_on;
    choice.fee_minor = tl_choice_sum(&choice) - item->line.amount_minor;
    choice.reason = unnamed ? tl_item_is_earlier : reason_of(all, item, recorded, &choice);
    return choice;
}

/* ---- linking ---- */

static bool is_linked(const struct tl_choice *choice, size_t share)
{
    return choice->share[share].payment[0] != '\0' ||
           strcmp(choice->reason, tl_item_is_earlier) == 0;
}

bool tl_seen_is_known(const struct tl_choice *choice)
{
    return choice->count > 0 && is_linked(choice, 0);
}

/* The entry had the payments only by their amounts, and a better one has come for one of them. */
static void release(struct tl_bank_items *all, struct tl_bank_item *holder)
{
    for (size_t i = 0; i < holder->chosen.count; i++) {
        struct tl_seen_payment *p = tl_seen_find(all, &holder->line, &holder->chosen.share[i]);

        if (p == NULL || p->holder != holder)
            continue;
        p->holder = NULL;
        p->known.loose = false;
        p->known.routes &= ~(1u << TL_ROUTE_BANK);
        if (p->foreign != NULL)
            p->foreign->state = TL_ITEM_FOREIGN;
    }
    holder->chosen = tl_choice_new(all, 0, "", false);
    holder->released = true;
    tl_item_end(holder, TL_ITEM_WAITING, "another entry names the payment that it was taken for");
}

static void claim(struct tl_bank_items *all, struct tl_seen_payment *p)
{
    if (p->holder != NULL)
        release(all, p->holder);
    p->known.routes |= 1u << TL_ROUTE_BANK;
    if (p->foreign != NULL)
        p->foreign->state = TL_ITEM_OUT;
}

bool tl_seen_take(struct tl_bank_items *all, struct tl_bank_item *item, struct tl_choice choice)
{
    struct tl_choice own = choice;
    size_t linked = 0;
    bool returned = true;
    bool remitted = true;

    for (; linked < choice.count && is_linked(&choice, linked); linked++)
        if (tl_seen_find(all, &item->line, &choice.share[linked]) == NULL)
            return false;
    for (size_t i = 0; i < linked; i++) {
        struct tl_seen_payment *p = tl_seen_find(all, &item->line, &choice.share[i]);

        returned = returned && (p == NULL || p->known.returned_on != 0);
        remitted = remitted && (p == NULL || tl_known_is_collection(&p->known));
        if (p != NULL) /* else it went with the share before */
            claim(all, p);
    }
    own.share += linked;
    own.count -= linked;
    if (own.count > 0)
        tl_item_post(all, item, own);
    item->chosen = choice;
    item->candidates = 0;
    item->reversed = own.count == 0 && returned;
    if (own.count == 0 && remitted)
        tl_item_end(item, TL_ITEM_RECORDED, tl_item_remitted);
    else if (own.count == 0)
        tl_item_end(item, TL_ITEM_RECORDED,
                    choice.fee_minor > 0
                        ? "the ledger has this money already, and the rest is a fee"
                        : "the ledger has this payment already");
    return true;
}

static void hold_loosely(struct tl_bank_items *all, struct tl_bank_item *item)
{
    const struct tl_seen_payments *seen = all->seen;

    item->chosen.reason = tl_item_known_by_amount;
    for (size_t i = 0; i < seen->knowns; i++) {
        struct tl_seen_payment *p = seen->known[i].host;

        if (!tl_payment_fit_has(&seen->verdict.fit[0], i))
            continue;
        p->holder = item;
        p->known.loose = true;
    }
}

/* False: the records do not tell which card payments are in it. */
static bool take_card_payments(struct seen_query *a)
{
    struct tl_seen_payments *seen = a->all->seen;
    struct tl_choice choice;

    a->report.payout = a->report.nameless = true;
    a->report.method = TL_PAY_CARD;
    seen->knowns = 0;
    tl_seen_gather(a->all, &a->item->line, TL_NO_DEBT, a->report.minor);
    tl_same_payment(&seen->verdict, &a->report, seen->known, seen->knowns);
    if (seen->verdict.kind != TL_PAYMENT_SAME)
        return false;
    choice = choice_of(a->all, a->item, &seen->verdict.fit[0], true);
    return choice.count > 0 && tl_seen_take(a->all, a->item, choice);
}

/* The payout's own payments are on the ledger, so it posts nothing in any case. */
static bool take_payout(struct seen_query *a)
{
    const struct tl_seen_payments *seen = a->all->seen;

    for (size_t i = 0; i < seen->knowns && seen->known[i].kind == TL_KNOWN_PAYOUT; i++) {
        const struct tl_seen_payment *payout = seen->known[i].host;

        if (!tl_payment_fit_has(&seen->verdict.fit[0], i))
            continue;
        if (!a->item->manual) {
            const bool linked = !payout->netted && take_card_payments(a);

            a->item->candidates = 0;
            tl_item_end(a->item, linked ? TL_ITEM_RECORDED : TL_ITEM_ASIDE, is_payout);
        }
        return true;
    }
    return false;
}

/* The payment moves to the invoices that the line names, unless a route has named its own. */
static void note_invoices(struct seen_query *a)
{
    const struct tl_seen_payments *seen = a->all->seen;
    struct tl_bank_item *item = a->item;

    if (item->state != TL_ITEM_RECORDED || !a->clues->strong)
        return;
    for (size_t i = 0; i < seen->knowns; i++)
        if (tl_payment_fit_has(&seen->verdict.fit[0], i) && seen->known[i].named &&
            seen->known[i].tie == TL_TIED_ELSEWHERE)
            item->chosen.reason = "the ledger has this payment already, on another invoice";
    if (seen->verdict.fit[0].count > 1)
        return;
    item->invoice = tl_texts_room(&a->all->debts.pool, a->clues->mentions * sizeof *item->invoice);
    for (size_t i = 0; i < seen->knowns; i++)
        for (size_t k = 0;
             tl_payment_fit_has(&seen->verdict.fit[0], i) &&
             (!seen->known[i].named || recovers(a, seen->known[i].host)) && k < a->clues->mentions;
             k++)
            if (a->clues->mention[k].strong && a->clues->mention[k].options == 1)
                item->invoice[item->invoices++] =
                    a->all->debts.debt[a->clues->mention[k].option[0]].id;
}

/* The ladder would offer a decrease of just the amount too, but only after the sums. */
static void suggest_singles(struct tl_bank_items *all, struct tl_bank_item *item)
{
    const struct tl_payment_verdict *verdict = &all->seen->verdict;
    bool sums = false;

    for (size_t i = 0; i < verdict->fits; i++)
        sums = sums || verdict->fit[i].count > 1;
    for (size_t i = 0; i < verdict->fits && sums; i++) {
        const struct tl_payment_fit *fit = &verdict->fit[i];
        struct tl_choice choice;

        if (fit->count > 1 || fit->minor != tl_bank_line_gross(&item->line))
            continue;
        choice = choice_of(all, item, fit, true);
        if (choice.count == 0) {
            choice = rest_of(all, item, fit);
            choice.named = false;
            choice.reason = tl_item_by_amount;
        }
        if (choice.count > 0)
            tl_item_suggest(item, choice);
    }
}

static void suggest_fits(struct tl_bank_items *all, struct tl_bank_item *item, bool nameless,
                         size_t most)
{
    const struct tl_payment_verdict *verdict = &all->seen->verdict;

    for (size_t i = 0; i < verdict->fits && item->candidates < most; i++) {
        const struct tl_choice choice = choice_of(all, item, &verdict->fit[i], nameless);

        if (choice.count > 0)
            tl_item_suggest(item, choice);
    }
}

/* A check in a deposit may recover a write-off, which a list has as an unapplied payment. */
static bool has_recovery(const struct tl_bank_items *all, const struct tl_choice *choice)
{
    for (size_t i = 0; i < choice->count; i++)
        if (!is_linked(choice, i) &&
            tl_bank_debt_may_be_recovery(&all->debts, choice->share[i].debt,
                                         choice->share[i].minor))
            return true;
    return false;
}

bool tl_seen_check(struct tl_bank_items *all, struct tl_bank_item *item,
                   const struct tl_clues *clues, bool named_only)
{
    struct tl_payment_verdict *verdict = &all->seen->verdict;
    struct seen_query a;
    struct tl_choice choice;

    verdict->fits = 0;
    verdict->early = false;
    if (all->seen->keys == 0 || (!all->seen->recorded && (clues->payers > 0 || clues->strong)))
        return false;
    a.all = all;
    a.item = item;
    a.clues = clues;
    a.has_text = false;
    ask(&a, named_only);
    keep_turns(&a);
    if (verdict->kind == TL_PAYMENT_SAME && take_payout(&a)) {
        verdict->fits = 0;
        return !item->manual;
    }
    if (verdict->kind == TL_PAYMENT_SAME && !a.unsure) {
        choice = choice_of(all, item, &verdict->fit[0], a.report.nameless);
        if (choice.count > 0 && !has_recovery(all, &choice) && tl_seen_take(all, item, choice)) {
            if (verdict->loose && item->state == TL_ITEM_RECORDED)
                hold_loosely(all, item);
            note_invoices(&a);
            return true;
        }
    }
    if (named_only || verdict->kind == TL_PAYMENT_NEW)
        return false;
    if (a.report.nameless)
        suggest_singles(all, item);
    /* One place stays for the answer that it is new money. */
    suggest_fits(all, item, a.report.nameless, TL_CANDIDATES - !a.report.nameless);
    verdict->fits = 0;
    return item->candidates > 0;
}

void tl_seen_hint(struct tl_bank_items *all, struct tl_bank_item *item)
{
    if (item->state == TL_ITEM_WAITING)
        suggest_fits(all, item, true, TL_CANDIDATES);
}
