#include "private.h"

#include "phrases.h"
#include "seal.h"

#include "base/mem.h"
#include "base/money_text.h"

#include <stdckdint.h>

#define CURRENCIES_MAX 32u

struct total {
    int64_t currency;
    int64_t minor;
};

struct sum_sums {
    const struct tl_occasion *o;
    struct tl_json *view;
    const struct tl_json *debts;
    struct total total[CURRENCIES_MAX]; /* the first is in the message's currency */
    size_t totals;
    bool coded;       /* there are several currencies, so "$" would be unclear */
    bool asks_coming; /* no debt is due yet, so the message is about those that will be */
    const char *fault;
};

static int64_t currency_of(const struct sum_sums *s, const struct tl_json *debt)
{
    const int64_t currency = tl_json_get_int(debt, "currency");

    return currency != 0 ? currency : s->total[0].currency;
}

/* Readers of English and of Spanish in the US both write $1,500.00. */
static void add_money(struct sum_sums *s, struct tl_draft *to, int64_t minor, int64_t currency)
{
    const bool dollars = currency == 840 && !s->coded;
    char text[TL_MONEY_TEXT];

    if (tl_currency_numbered(currency) == NULL)
        s->fault = "have an unknown currency";
    (void)tl_money_text(text, minor, currency, dollars ? TL_MONEY_GROUPED : TL_MONEY_FULL);
    if (dollars)
        tl_draft_add(to, minor < 0 ? "-$" : "$");
    tl_draft_add(to, text + (dollars && minor < 0));
}

static void set_draft(struct tl_json *object, const char *key, struct tl_draft *take)
{
    tl_json_set_str(object, key, take->text != NULL ? take->text : "");
    tl_mem_free(take->text);
}

/* NULL if the fact is absent. */
static struct tl_json *money(struct sum_sums *s, const struct tl_json *from, const char *key)
{
    struct tl_draft text = {0};
    struct tl_json *value;
    int64_t minor;

    if (!tl_json_number(tl_json_get(from, key), &minor))
        return NULL;
    add_money(s, &text, minor, currency_of(s, from));
    value = tl_json_str(text.text);
    tl_mem_free(text.text);
    return value;
}

static void set_debt(struct sum_sums *s, struct tl_json *to, const struct tl_json *debt, bool brief)
{
    const char *due_on = tl_fact_text(debt, "due_on");
    struct tl_json *number = tl_figures_number(tl_fact_text(debt, "number"), s->o->consumer);
    char date[TL_DATE_WORDS];

    tl_json_set(to, "number", number != NULL ? number : tl_json_str(""));
    if (due_on != NULL && tl_date_words(date, due_on, s->o->language, brief))
        tl_json_set_str(to, "due_on", date);
    else if (due_on != NULL)
        s->fault = "have a due date that is not a date";
    tl_json_set(to, "amount", money(s, debt, "asked_minor"));
    tl_json_set(to, "owed", money(s, debt, "owed_minor"));
    tl_json_set_int(to, "days_past_due", tl_json_get_int(debt, "days_past_due"));
    if (tl_json_get(to, "amount") == NULL)
        s->fault = "lack a debt's amount";
}

static const char *creditor_of(const struct sum_sums *s, const struct tl_json *debt)
{
    const char *creditor = tl_fact_text(debt, "creditor");

    if (creditor == NULL)
        creditor = tl_fact_text(s->o->facts, "creditor");
    return creditor != NULL ? creditor : "";
}

static bool is_coming(const struct sum_sums *s, const struct tl_json *debt)
{
    return !s->asks_coming && tl_json_get_bool(debt, "coming");
}

struct dated {
    const char *due_on;
    size_t place;
};

TL_ORDER(by_due_date, struct dated, TL_ASC(due_on), TL_ASC(place));

/* The facts begin with the debt that the message is about.  A reader expects the oldest first. */
static struct dated *sorted(const struct tl_json *debts)
{
    struct dated *all = tl_mem_new(tl_json_count(debts), sizeof *all);

    for (size_t i = 0; i < tl_json_count(debts); i++) {
        const char *due_on = tl_fact_text(tl_json_at(debts, i), "due_on");

        all[i] = (struct dated){due_on != NULL ? due_on : "9999", i};
    }
    TL_SORT(all, tl_json_count(debts), by_due_date);
    return all;
}

enum list { ASKED, COMING, OTHERS };

/* Only a demand leaves a late debt out of its total. */
static enum list list_of(const struct sum_sums *s, const struct tl_json *debt)
{
    if (!is_coming(s, debt))
        return ASKED;
    return s->o->form == TL_FORM_DEMAND && tl_json_get_int(debt, "days_past_due") > 0 ? OTHERS
                                                                                      : COMING;
}

static void set_fee(struct sum_sums *s, struct tl_json *to, const struct tl_json *debt)
{
    tl_json_set(to, "fee", money(s, debt, "fee_minor"));
    TL_SET(to, TL_TREE("covered", money(s, debt, "covered_minor")),
           TL_TREE("in_dispute", money(s, debt, "disputed_minor")),
           TL_TREE("waiting_fee", money(s, debt, "waiting_fee_minor")),
           TL_BOOL("late_fee", tl_json_get_bool(debt, "late_fee")),
           TL_BOOL("paid_but_fees", tl_json_get_bool(debt, "only_fees")));
}

static void set_next_fee(struct sum_sums *s, struct tl_json *to, const struct tl_json *debt)
{
    const char *on = tl_fact_text(debt, "next_fee_on");
    char date[TL_DATE_WORDS];

    if (on == NULL)
        return;
    if (!tl_date_words(date, on, s->o->language, true)) {
        s->fault = "have a late fee whose day is not a date";
        return;
    }
    tl_json_set(to, "next_fee", money(s, debt, "next_fee_minor"));
    tl_json_set_str(to, "next_fee_on", date);
}

/* The first debt is the one whose step is due, which can be any in the table. */
static void set_oldest(struct sum_sums *s)
{
    static const char *const keys[][2] = {{"number", "oldest_number"},
                                          {"due_on", "oldest_due_on"},
                                          {"days_past_due", "oldest_days_past_due"}};
    struct dated *order = sorted(s->debts);
    struct tl_json *oldest = tl_json_object();
    size_t i = 0;

    while (i + 1u < tl_json_count(s->debts) && is_coming(s, tl_json_at(s->debts, order[i].place)))
        i++;
    set_debt(s, oldest, tl_json_at(s->debts, order[i].place), false);
    for (size_t k = 0; k < TL_COUNT(keys); k++)
        tl_json_set(s->view, keys[k][1], tl_json_keep(tl_json_get(oldest, keys[k][0])));
    tl_json_free(oldest);
    tl_mem_free(order);
}

static size_t set_list(struct sum_sums *s, enum list which)
{
    static const char *const keys[][2] = {
        {"debts", "more_debts"}, {"coming", "more_coming"}, {"others", NULL}};
    const size_t most =
        s->o->medium == TL_BY_EMAIL && which != OTHERS ? TL_EMAIL_DEBTS_MAX : SIZE_MAX;
    struct tl_json *list = tl_json_array();
    struct dated *order = sorted(s->debts);
    size_t count = 0;

    for (size_t i = 0; i < tl_json_count(s->debts); i++) {
        const struct tl_json *debt = tl_json_at(s->debts, order[i].place);
        struct tl_json *item;

        if (list_of(s, debt) != which || ++count > most)
            continue;
        item = tl_json_object();
        set_debt(s, item, debt, true);
        set_fee(s, item, debt);
        set_next_fee(s, item, debt);
        TL_SET(item, TL_TREE("creditor", tl_typed_line(creditor_of(s, debt))),
               TL_TREE("job", tl_typed_line(tl_fact_text(debt, "job"))),
               TL_TREE("po_number", tl_typed_line(tl_fact_text(debt, "po_number"))),
               TL_TREE("description", tl_typed_line(tl_fact_text(debt, "description"))));
        tl_json_add(list, item);
    }
    tl_mem_free(order);
    if (keys[which][1] != NULL)
        tl_json_set_int(s->view, keys[which][1], (int64_t)(count - tl_json_count(list)));
    tl_json_set(s->view, keys[which][0], list);
    return count;
}

static void add_to_total(struct sum_sums *s, int64_t currency, int64_t minor)
{
    size_t i = 0;

    while (i < s->totals && s->total[i].currency != currency)
        i++;
    if (i == CURRENCIES_MAX) {
        s->fault = "have more than 32 currencies";
        return;
    }
    s->totals += i == s->totals;
    s->total[i].currency = currency;
    if (ckd_add(&s->total[i].minor, s->total[i].minor, minor))
        s->fault = "have a total that is too large";
}

static bool is_late(const struct sum_sums *s, const struct tl_json *debt)
{
    const char *due_on = tl_fact_text(debt, "due_on");
    const char *date = tl_fact_text(s->o->facts, "date");

    /* Days past due count to the last closed day, which may be the due date itself. */
    return tl_json_get_int(debt, "days_past_due") > 0 ||
           (due_on != NULL && date != NULL && strcmp(due_on, date) < 0);
}

static void add_up(struct sum_sums *s)
{
    size_t late = 0;
    size_t uncovered = 0; /* late, and not paid by the credit */
    size_t old = 0;
    size_t asked = 0;
    size_t fees = 0;

    TL_EACH_ITEM (item, s->debts) {
        s->coded |= currency_of(s, item) != s->total[0].currency;
        s->asks_coming &= tl_json_get_bool(item, "coming");
    }
    TL_EACH_ITEM (debt, s->debts) {
        if (is_coming(s, debt))
            continue;
        add_to_total(s, currency_of(s, debt), tl_json_get_int(debt, "asked_minor"));
        asked++;
        late += is_late(s, debt);
        uncovered += is_late(s, debt) &&
                     tl_json_get_int(debt, "covered_minor") < tl_json_get_int(debt, "asked_minor");
        old += tl_json_get_int(debt, "days_past_due") > TL_LONG_DAYS;
        fees += tl_json_get_bool(debt, "only_fees");
    }
    TL_SET(s->view, TL_BOOL("only_fees", fees == asked), TL_BOOL("past_due", late == asked),
           TL_BOOL("partly_past_due", uncovered > 0 && late < asked),
           TL_BOOL("long_past_due", old > 0));
}

static void set_totals(struct sum_sums *s, const char *key, const char *between)
{
    struct tl_draft text = {0};

    for (size_t i = 0; i < s->totals; i++) {
        if (s->total[i].minor == 0 && s->totals > 1)
            continue;
        tl_draft_add(&text, text.len > 0 ? between : "");
        add_money(s, &text, s->total[i].minor, s->total[i].currency);
    }
    set_draft(s->view, key, &text);
}

static int64_t covered_in(const struct sum_sums *s, int64_t currency)
{
    int64_t covered = 0;

    TL_EACH_ITEM (debt, s->debts)
        if (currency_of(s, debt) == currency)
            covered += tl_json_get_int(debt, "covered_minor");
    return covered;
}

/* Templates put a minus sign before the credit, so only further currencies get their own. */
static void deduct_credit(struct sum_sums *s)
{
    struct tl_draft text = {0};

    for (size_t i = 0; i < s->totals; i++) {
        const int64_t credit = i == 0 ? tl_json_get_int(s->o->facts, "credit_minor")
                                      : covered_in(s, s->total[i].currency);
        const bool further = text.len > 0;

        if (credit <= 0)
            continue;
        add_to_total(s, s->total[i].currency, -credit);
        tl_draft_add(&text, further ? tl_phrases[s->o->language].and_word : "");
        add_money(s, &text, further ? -credit : credit, s->total[i].currency);
    }
    if (text.len > 0)
        set_draft(s->view, "credit", &text);
}

/* A table whose rows do not give its total must never go out. */
static void set_total(struct sum_sums *s)
{
    const bool shown =
        strcmp(tl_forms[s->o->form].amount != NULL ? tl_forms[s->o->form].amount : "", "total") ==
        0;

    deduct_credit(s);
    if (shown && !s->asks_coming &&
        s->total[0].minor != tl_json_get_int(s->o->facts, "total_minor"))
        s->fault = "have a total that is not the sum of the debts less the credit";
    if (shown && (s->total[0].minor < 0 || (s->total[0].minor == 0 && s->totals == 1)))
        s->fault = "ask for no payment";
    set_totals(s, "total", tl_phrases[s->o->language].and_word);
    set_totals(s, "total_lines", "\n");
}

static void set_creditors(struct sum_sums *s)
{
    const char **seen = tl_mem_new(tl_json_count(s->debts), sizeof *seen);
    struct tl_draft all = {0};
    size_t count = 0;

    TL_EACH_ITEM (debt, s->debts) {
        size_t at = 0;

        seen[count] = creditor_of(s, debt);
        while (strcmp(seen[at], seen[count]) != 0)
            at++;
        count += at == count;
    }
    for (size_t i = 0; i < count; i++) {
        if (i > 0)
            tl_draft_add(&all, i + 1u == count ? tl_phrases[s->o->language].and_word : ", ");
        tl_draft_add(&all, seen[i]);
    }
    tl_json_set(s->view, "creditor", tl_typed_line(all.text));
    tl_json_set_bool(s->view, "several_creditors", count > 1);
    if (tl_json_get(s->view, "creditor") == NULL)
        s->fault = "lack the creditor";
    tl_mem_free(all.text);
    tl_mem_free((void *)seen);
}

/* The disclosure speaks of "this debt", so a message about several says which it means. */
static void set_barred(struct sum_sums *s)
{
    struct tl_draft numbers = {0};

    for (size_t i = 0; i < tl_json_count(s->debts) && tl_json_count(s->debts) > 1; i++) {
        const struct tl_json *debt = tl_json_at(s->debts, i);
        struct tl_json *number = tl_figures_number(tl_fact_text(debt, "number"), s->o->consumer);

        if (tl_json_get_bool(debt, "time_barred") && number != NULL) {
            tl_draft_add(&numbers, numbers.len > 0 ? ", " : "");
            tl_draft_add(&numbers, tl_json_chars(number));
        }
        tl_json_free(number);
    }
    tl_json_set(s->view, "time_barred_numbers", tl_typed_line(numbers.text));
    tl_mem_free(numbers.text);
}

/* 12 CFR 1006.34(c)(2)(vi) to (ix).  An itemization that does not give the balance is left out. */
static void set_itemized(struct sum_sums *s)
{
    static const char *const parts[][2] = {{"itemized", "itemized_minor"},
                                           {"interest", "interest_minor"},
                                           {"fees", "fees_minor"},
                                           {"paid", "paid_minor"},
                                           {"credits", "credits_minor"}};
    int64_t sum = 0;
    bool overflow = false;

    for (size_t i = 0; i < 5; i++) {
        const int64_t minor = tl_json_get_int(s->o->facts, parts[i][1]);

        overflow |= i < 3 ? ckd_add(&sum, sum, minor) : ckd_sub(&sum, sum, minor);
    }
    if (overflow || tl_json_get(s->view, "itemized_on") == NULL ||
        sum != tl_json_get_int(tl_json_at(s->debts, 0), "owed_minor")) {
        if (s->o->form == TL_FORM_VALIDATION)
            s->fault = "lack an itemization that gives the balance";
        return;
    }
    for (size_t i = 0; i < 5; i++) {
        struct tl_draft text = {0};

        add_money(s, &text, tl_json_get_int(s->o->facts, parts[i][1]), s->total[0].currency);
        set_draft(s->view, parts[i][0], &text);
    }
}

enum tl_status tl_sums_view(struct tl_json *view, const struct tl_occasion *o, struct tl_why *why)
{
    struct sum_sums s = {.o = o,
                         .view = view,
                         .debts = tl_json_get(o->facts, "debts"),
                         .total = {{tl_json_get_int(o->facts, "currency"), 0}},
                         .totals = 1,
                         .asks_coming = true};
    size_t count;

    if (tl_json_count(s.debts) == 0 || tl_json_count(s.debts) > TL_MESSAGE_DEBTS_MAX)
        return tl_why_set(why, TL_ERR_USAGE, "a message must name from 1 to %u debts",
                          TL_MESSAGE_DEBTS_MAX);
    add_up(&s);
    set_debt(&s, view, tl_json_at(s.debts, 0), false);
    set_oldest(&s);
    count = set_list(&s, ASKED);
    TL_SET(view, TL_INT("count", (int64_t)count), TL_BOOL("several", count > 1),
           TL_BOOL("has_coming", set_list(&s, COMING) > 0));
    tl_json_set_bool(view, "has_others", set_list(&s, OTHERS) > 0);
    tl_json_set_bool(view, "first_is_coming", is_coming(&s, tl_json_at(s.debts, 0)));
    tl_json_set_bool(view, "nothing_due",
                     tl_json_get_int(tl_json_at(s.debts, 0), "asked_minor") <= 0);
    tl_json_set(view, "offer", money(&s, o->facts, "offer_minor"));
    tl_json_set(view, "installment", money(&s, o->facts, "installment_minor"));
    tl_json_share(view, o->facts, "installments");
    tl_json_set(view, "automatic", money(&s, o->facts, "automatic_minor"));
    tl_json_set(view, "returned_amount", money(&s, o->facts, "returned_minor"));
    tl_json_set(view, "unseen", money(&s, o->facts, "unseen_minor"));
    set_total(&s);
    set_creditors(&s);
    set_barred(&s);
    set_itemized(&s);
    return s.fault == NULL ? TL_OK
                           : tl_why_set(why, TL_ERR_USAGE, "the message's facts %s", s.fault);
}
