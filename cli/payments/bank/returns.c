/* Finds the payment that money going out takes back. */
#include "items.h"

#include "tokens.h"

#include "base/mem.h"
#include "tl/return_codes.h"

#include <stdio.h>
#include <string.h>

/* The newest credits of an amount that are looked at, and of those, whose words are compared. */
#define LOOK_MOST  20000u
#define WORDS_MOST 200u
/* A check or an ACH debit that fails comes back within these days. */
#define SOON_DAYS 14

/* How well a credit fits, low to high. */
enum sign { NONE, AMOUNT, NAME, NUMBER, SAME_ID };

struct search {
    struct tl_items *all;
    struct tl_item *item;
    const struct tl_clues *clues;
    struct tl_tokens words;
    uint64_t check; /* the return's check number, or 0 */
    size_t checks_read;
    size_t compared;
    size_t read;    /* credits whose clues were found */
    enum sign sign; /* of those in `best` */
    struct tl_item *best[TL_CANDIDATES];
    size_t count;
};

enum tl_reversal_reason tl_bank_return_reason(const struct tl_bank_line *line)
{
    if (line->code[0] == '\0' && line->method == TL_PAY_CARD)
        return TL_REVERSAL_CHARGEBACK;
    return tl_return_reason(tl_return_class(tl_bytes_str(line->code)));
}

static bool is_same(const char *a, const char *b)
{
    return a[0] != '\0' && strcmp(a, b) == 0;
}

static bool has_words_of(struct search *s, const struct tl_item *credit)
{
    struct tl_tokens its;

    if (s->compared++ >= WORDS_MOST)
        return false;
    tl_tokens_read(&its, credit->line.payer[0] != '\0' ? credit->line.payer : credit->line.text);
    return tl_tokens_have(&s->words, &its);
}

/* A debt that has left the agency has no name, so the payment's own words stand in. */
static bool names_payer(struct search *s, const struct tl_item *credit,
                        const struct tl_bank_debt *debt)
{
    return debt->former ? has_words_of(s, credit) : tl_clues_name(s->clues, debt);
}

static enum sign sign_between(const struct tl_clues *back, const struct tl_clues *paid)
{
    for (size_t i = 0; i < paid->mentions; i++)
        for (size_t k = 0; k < paid->mention[i].options; k++)
            if (tl_clues_mention(back, paid->mention[i].option[k]))
                return NUMBER;
    for (size_t i = 0; i < paid->payers && !back->strong && !back->strangers; i++)
        for (size_t k = 0; k < back->payers; k++)
            if (paid->payer[i].party == back->payer[k].party)
                return NAME;
    return NONE;
}

/* A credit that was not posted, such as a duplicate, has no debts, and one that followed a list may
 * be on others than it names.  So its text stands in. */
static enum sign sign_of_text(struct search *s, const struct tl_item *credit)
{
    struct tl_clues *paid;
    enum sign sign;

    if ((credit->chosen.count > 0 && credit->chosen.listed_on == 0) ||
        s->clues->mentions + s->clues->payers == 0 || s->read++ >= WORDS_MOST)
        return NONE;
    paid = tl_mem_new(1, sizeof *paid);
    tl_clues_find(paid, &s->all->debts, &credit->line);
    sign = sign_between(s->clues, paid);
    tl_mem_free(paid);
    return sign;
}

static enum sign sign_of(struct search *s, const struct tl_item *credit)
{
    const struct tl_bank_line *line = &s->item->line;
    const struct tl_clues *clues = s->clues;
    enum sign sign;

    if (is_same(line->our_ref, credit->line.our_ref) || is_same(line->check, credit->line.check))
        return SAME_ID;
    sign = sign_of_text(s, credit);
    if (sign != NONE)
        return sign;
    for (size_t i = 0; i < credit->chosen.count; i++) {
        const uint32_t debt = credit->chosen.share[i].debt;

        if (debt != TL_NO_DEBT && tl_clues_mention(clues, debt))
            return NUMBER;
        if (debt != TL_NO_DEBT && names_payer(s, credit, &s->all->debts.debt[debt]))
            sign = NAME;
    }
    if (credit->chosen.count > 0 && (clues->strong || clues->strangers))
        return NONE;
    if (sign == NAME || (credit->chosen.count > 0 && clues->payers > 0))
        return sign;
    if (is_same(line->payer_account, credit->line.payer_account) || has_words_of(s, credit))
        return NAME;
    return clues->payers > 0 || clues->strong ? NONE : AMOUNT;
}

/* The bank reports a return in a file of its own, and again on the statement. */
static bool came_back_elsewhere(const struct search *s, const struct tl_item *credit)
{
    const struct tl_item *back = credit->returned_by;

    if (back == NULL) /* a person has reversed it */
        return credit->chosen.other[0] == '\0';
    return strcmp(back->format, s->item->format) != 0 &&
           s->item->line.booked_on - back->line.booked_on <= SOON_DAYS;
}

static void consider(struct search *s, struct tl_item *credit)
{
    const bool gone = credit->reversed || credit->chosen.other[0] != '\0';
    enum sign sign;

    if (credit->state == TL_ITEM_OUT || credit->state == TL_ITEM_UNDOING ||
        (credit->state == TL_ITEM_RECORDED && credit->chosen.count == 0) ||
        (gone && !came_back_elsewhere(s, credit)))
        return;
    sign = sign_of(s, credit);
    if (sign != NONE && s->check != 0 && s->checks_read++ < WORDS_MOST &&
        tl_clues_check_number(&credit->line) == s->check)
        sign = SAME_ID;
    if (sign == NONE || sign < s->sign)
        return;
    if (sign > s->sign)
        s->count = 0;
    s->sign = sign;
    if (s->count < TL_CANDIDATES)
        s->best[s->count++] = credit;
}

static void search_amount(struct search *s, int64_t minor)
{
    const struct tl_bank_line *line = &s->item->line;
    const struct tl_places span =
        tl_items_credits(s->all, line, minor, line->booked_on - TL_RETURN_DAYS, line->booked_on);

    for (size_t i = span.to; i > span.from && span.to - i < LOOK_MOST; i--)
        consider(s, s->all->credit[i - 1u]);
}

/* A customer who pays one amount every month has several; only a disputed debit comes back late. */
static void prefer_recent(struct search *s)
{
    const int32_t from = s->item->line.booked_on - SOON_DAYS;

    if (s->count > 1 && s->sign > AMOUNT && s->best[0]->line.booked_on >= from &&
        s->best[1]->line.booked_on < from && s->item->line.original_minor == 0 &&
        tl_bank_return_reason(&s->item->line) == TL_REVERSAL_BOUNCED)
        s->count = 1;
}

void tl_return_take(struct tl_items *all, struct tl_item *item, struct tl_item *credit,
                    const char *reason)
{
    item->chosen = credit->chosen;
    item->chosen.other = credit->id;
    item->candidates = 0;
    if (credit->reversed || credit->chosen.other[0] != '\0') {
        tl_item_end(item, TL_ITEM_RECORDED, "its payment is reversed already");
        if (credit->chosen.other[0] != '\0')
            return;
    } else if (credit->chosen.count == 0) {
        tl_item_end(item, TL_ITEM_ASIDE, "it takes back money that was never posted");
        tl_item_end(credit, TL_ITEM_ASIDE, "it was returned");
    } else {
        tl_item_end(item, TL_ITEM_POSTING, reason);
        for (size_t i = 0; i < item->chosen.count; i++)
            if (item->chosen.share[i].debt != TL_NO_DEBT)
                tl_bank_debt_pay(&all->debts, item->chosen.share[i].debt,
                                 -item->chosen.share[i].minor, item->line.booked_on);
        credit->reversed = true;
    }
    credit->chosen.other = item->id;
    credit->returned_by = item;
    credit->dirty = true;
}

static bool names_debt(const struct search *s, const struct tl_item *credit)
{
    const uint32_t debt = credit->chosen.count > 0 ? credit->chosen.share[0].debt : TL_NO_DEBT;

    return debt != TL_NO_DEBT &&
           (tl_clues_mention(s->clues, debt) || tl_clues_name(s->clues, &s->all->debts.debt[debt]));
}

/* It only waits, because some banks list a deposit under the number of its slip. */
static bool is_other_check(const struct search *s, const struct tl_item *credit)
{
    return s->check != 0 && s->sign != SAME_ID && tl_clues_check_number(&credit->line) != 0 &&
           tl_clues_check_number(&credit->line) != s->check;
}

/* Two customers can use the same check number. */
static bool names_another(const struct search *s, const struct tl_item *credit)
{
    for (size_t i = 0; i < credit->chosen.count; i++) {
        const uint32_t debt = credit->chosen.share[i].debt;

        if (debt == TL_NO_DEBT || tl_clues_mention(s->clues, debt) ||
            tl_clues_name(s->clues, &s->all->debts.debt[debt]))
            return false;
    }
    return credit->chosen.count > 0 && (s->clues->named || s->clues->strong);
}

/* A credit of its amount waits, and may turn out to be its payment. */
static bool may_be_waiting(const struct search *s)
{
    const struct tl_bank_line *line = &s->item->line;
    const struct tl_places span = tl_items_credits(s->all, line, -line->amount_minor,
                                                   line->booked_on - SOON_DAYS, line->booked_on);

    for (size_t i = span.from; i < span.to && i - span.from < LOOK_MOST; i++)
        if (s->all->credit[i]->state == TL_ITEM_WAITING)
            return true;
    return false;
}

/* Why the return may be of another payment; or NULL. */
static const char *rival_of(const struct search *s, const struct tl_item *credit)
{
    if (s->count > 1)
        return "several payments fit this return";
    if (is_other_check(s, credit))
        return "its check number differs from the payment's";
    if (s->sign == SAME_ID && names_another(s, credit))
        return "its number and its text point to different payments";
    if (s->sign == NAME && s->item->line.booked_on - credit->line.booked_on > SOON_DAYS &&
        may_be_waiting(s))
        return "a newer receipt of this amount waits, and may be its payment";
    return NULL;
}

static const char *objection_to(const struct search *s)
{
    const struct tl_bank_debts *d = &s->all->debts;
    const struct tl_bank_line *line = &s->item->line;
    const struct tl_item *credit = s->best[0];
    const char *rival;

    if (line->doubt[0] != '\0')
        return line->doubt;
    if (tl_return_class(tl_bytes_str(line->code)) == TL_RETURN_BETWEEN_BANKS)
        return "the banks dispute a return";
    if (s->count == 0)
        return "no payment fits this return";
    if (line->kind != TL_LINE_RETURN)
        return "money went out to a customer: it may be a return or a refund";
    rival = rival_of(s, credit);
    if (rival != NULL)
        return rival;
    if (line->booked_on > s->all->today)
        return "it is dated in the future";
    if (s->sign == AMOUNT && (line->booked_on - credit->line.booked_on > SOON_DAYS ||
                              line->booked_on - s->all->first_on < SOON_DAYS))
        return "only the amount ties this return to a payment";
    if (tl_item_is_by_amount(credit) && !names_debt(s, credit))
        return "only the amount ties its payment to that invoice";
    if (credit->chosen.count > 0 && credit->chosen.share[0].payment[0] == '\0')
        return "its payment has no reference by which to reverse it";
    /* The ledger may have that money from a list, and then follows only a later one. */
    if (credit->chosen.count == 0 && credit->chosen.other[0] == '\0' &&
        d->last_list_on != TL_DATE_NONE &&
        ((s->sign > AMOUNT && credit->line.booked_on <= d->last_list_on) ||
         tl_listed_offered(credit) != NULL) &&
        !tl_bank_lists_cover(d, line->booked_on))
        return "its payment was not posted, but a list may have it; a later list will settle it";
    return NULL;
}

/* The customer's balance is in doubt, though there is nothing to reverse. */
static void suggest_customers(const struct search *s)
{
    const struct tl_clues *clues = s->clues;
    const struct tl_bank_debts *d = &s->all->debts;

    for (size_t i = 0; i < clues->payers + clues->mentions; i++) {
        const struct tl_mention *mention =
            i >= clues->payers ? &clues->mention[i - clues->payers] : NULL;
        struct tl_choice choice = tl_choice_new(s->all, 1, tl_item_no_payment, true);

        if (mention != NULL && (!mention->strong || clues->payers > 0))
            continue;
        tl_choice_give(&choice, s->all,
                       mention != NULL ? &d->debt[mention->option[0]]
                                       : tl_bank_party_debt(d, clues->payer[i].party, 0),
                       -s->item->line.amount_minor);
        tl_item_suggest(s->item, choice);
    }
}

/* Only its day tells one installment from the next. */
static struct tl_choice choice_for(const struct search *s, const struct tl_item *credit,
                                   const char *more)
{
    struct tl_choice choice;
    char text[128];
    char day[11];

    tl_date_text(day, credit->line.booked_on);
    (void)snprintf(text, sizeof text, "%sthe payment of %s%s",
                   credit->reversed ? "" : "takes back ", day,
                   credit->reversed ? ", which is reversed already" : more);
    choice = tl_recorded_choice(credit, tl_pool_text(&s->all->debts.pool, tl_bytes_str(text)),
                                s->sign > AMOUNT);
    choice.other = credit->id;
    return choice;
}

/* A payment that waits for a list's decrease has a candidate for each answer. */
static void suggest_payment(const struct search *s, const struct tl_item *credit)
{
    const struct tl_choice *listed =
        credit->state == TL_ITEM_WAITING ? tl_listed_offered(credit) : NULL;
    struct tl_choice choice;

    if (listed == NULL) {
        tl_item_suggest(s->item, choice_for(s, credit, ""));
        return;
    }
    choice = choice_for(s, credit, ", which a list shows; it is owed again");
    choice.share = listed->share;
    choice.count = listed->count;
    choice.listed_on = listed->listed_on;
    tl_item_suggest(s->item, choice);
    tl_item_suggest(s->item, choice_for(s, credit, ", which no list shows; the balance stays"));
}

static void leave(const struct search *s, const char *objection)
{
    const struct tl_bank_debts *d = &s->all->debts;
    const bool named = s->clues->payers > 0 || s->clues->strong || s->clues->strangers;
    struct tl_item *item = s->item;

    for (size_t i = 0; i < s->count; i++)
        suggest_payment(s, s->best[i]);
    if (s->count == 0 || s->best[0]->chosen.count == 0)
        suggest_customers(s);
    if (item->manual)
        return;
    if (s->count == 0 && tl_bank_lists_cover(d, item->line.booked_on) &&
        item->line.booked_on <= d->first_list_on + (named ? SOON_DAYS : 0) && !may_be_waiting(s))
        tl_item_end(item, TL_ITEM_ASIDE, "it returns a payment from before your first list");
    else
        item->chosen.reason = objection;
}

const char tl_item_no_payment[] = "named, but has no such payment";

void tl_return_match(struct tl_items *all, struct tl_item *item, const struct tl_clues *clues)
{
    const struct tl_bank_line *line = &item->line;
    struct search s = {
        .all = all, .item = item, .clues = clues, .check = tl_clues_check_number(line)};
    const char *objection;

    tl_tokens_read(&s.words, line->payer);
    tl_tokens_add(&s.words, line->text);
    search_amount(&s, -line->amount_minor);
    if (line->original_minor > 0 && line->original_minor != -line->amount_minor)
        search_amount(&s, line->original_minor);
    prefer_recent(&s);
    if (line->kind != TL_LINE_RETURN && line->doubt[0] == '\0' && s.sign <= AMOUNT &&
        !item->stored) {
        item->state = TL_ITEM_OUT;
        return;
    }
    objection = objection_to(&s);
    if (objection == NULL && !item->manual)
        tl_return_take(all, item, s.best[0], "returned");
    else
        leave(&s, objection);
}
