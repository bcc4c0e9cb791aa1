/* Puts the terms of an agreement into words. */
#include "private.h"

#include "phrases.h"

#include "base/currency.h"
#include "base/money_text.h"

static struct tl_json *money(const struct tl_occasion *o, int64_t minor)
{
    const int64_t currency = tl_json_get_int(o->facts, "currency");
    char text[TL_MONEY_TEXT + 1u] = "$";

    (void)tl_money_text(text + (currency == TL_USD), minor, currency,
                        currency == TL_USD ? TL_MONEY_GROUPED : TL_MONEY_FULL);
    return tl_json_str(text);
}

/* False: a payment's day is not a date. */
static bool set_payments(struct tl_json *view, const struct tl_occasion *o)
{
    const struct tl_json *given = tl_json_get(o->facts, "payments");
    struct tl_json *payments = tl_json_array();
    bool good = true;

    for (size_t i = 0; i < tl_json_count(given) && good; i++) {
        const struct tl_json *one = tl_json_at(given, i);
        struct tl_json *payment = tl_json_object();
        char day[TL_DATE_WORDS] = "";

        good = tl_date_words(day, tl_json_get_str(one, "due_on"), o->language, false);
        TL_SET(payment, TL_STR("due_on", day),
               TL_TREE("amount", money(o, tl_json_get_int(one, "amount_minor"))),
               TL_BOOL("made", tl_json_get_bool(one, "paid")));
        tl_json_add(payments, payment);
    }
    tl_json_set(view, "payments", payments);
    return good;
}

static void set_authorization(struct tl_json *view, const struct tl_occasion *o)
{
    const size_t debits = tl_json_count(tl_json_get(o->facts, "payments"));
    struct tl_json *paragraphs = tl_json_array();

    for (const char *at = tl_json_get_str(o->facts, "authorization"); *at != '\0';) {
        const size_t len = strcspn(at, "\n");

        tl_json_add(paragraphs, tl_json_text(tl_bytes(at, len)));
        at += len + (at[len] == '\n');
    }
    if (o->form == TL_FORM_AUTHORIZATION && debits > 0)
        tl_json_set_int(view, "debit_count", (int64_t)debits);
    TL_SET(view, TL_BOOL("by_card", tl_json_count(paragraphs) > 0),
           TL_TREE("authorization", paragraphs),
           TL_TREE("bank_account", tl_typed_line(tl_fact_text(o->facts, "bank_account"))));
}

static void set_answer(struct tl_json *view, const struct tl_occasion *o)
{
    static const char *const amounts[][2] = {{"dispute_amount", "disputed_minor"},
                                             {"dispute_taken", "taken_minor"},
                                             {"dispute_stands", "stands_minor"}};
    const struct tl_json *answer = tl_json_get(o->facts, "answer");

    for (size_t i = 0; i < TL_COUNT(amounts); i++)
        if (tl_json_get_int(answer, amounts[i][1]) > 0)
            tl_json_set(view, amounts[i][0], money(o, tl_json_get_int(answer, amounts[i][1])));
    TL_SET(view, TL_BOOL("dispute_rejected", tl_json_get_bool(answer, "rejected")),
           TL_BOOL("dispute_upheld", tl_json_get_bool(answer, "upheld")),
           TL_BOOL("dispute_canceled", tl_json_get_bool(answer, "canceled")),
           TL_TREE("explanation", tl_typed_line(tl_fact_text(answer, "explanation"))));
}

enum tl_status tl_agreed_view(struct tl_json *view, const struct tl_occasion *o, struct tl_why *why)
{
    static const char *const flags[] = {"settles", "changed", "varies"};

    for (size_t i = 0; i < TL_COUNT(flags); i++)
        tl_json_set_bool(view, flags[i], tl_json_get_bool(o->facts, flags[i]));
    if (tl_json_get_int(o->facts, "grace_days") > 0)
        tl_json_set_int(view, "grace_days", tl_json_get_int(o->facts, "grace_days"));
    set_authorization(view, o);
    set_answer(view, o);
    if (!set_payments(view, o) ||
        (o->form == TL_FORM_AGREEMENT && tl_json_count(tl_json_get(view, "payments")) == 0))
        return tl_why_set(why, TL_ERR_USAGE, "the message's facts lack the agreed payments");
    return TL_OK;
}

static void add_payment(struct tl_json *payments, const char *due_on, int64_t minor)
{
    tl_json_add(payments, TL_OBJECT(TL_STR("due_on", due_on), TL_INT("amount_minor", minor)));
}

void tl_agreed_sample(struct tl_json *facts, enum tl_form form, bool full)
{
    if (form == TL_FORM_AGREEMENT || form == TL_FORM_AUTHORIZATION)
        tl_json_set_str(facts, "agreed_on", "2026-02-27");
    if (form == TL_FORM_AGREEMENT || form == TL_FORM_PAID)
        tl_json_set_bool(facts, "settles", full);
    if (form == TL_FORM_DISPUTE)
        tl_json_set(facts, "answer",
                    full ? TL_OBJECT(TL_BOOL("upheld", true), TL_INT("disputed_minor", 20000),
                                     TL_INT("taken_minor", 12000), TL_INT("stands_minor", 8000),
                                     TL_STR("explanation", "Three of the five boxes were missing."))
                         : TL_OBJECT(TL_BOOL("rejected", true)));
    if (form == TL_FORM_PAID)
        tl_json_set_str(facts, "paid_on", "2026-02-16");
    if (form == TL_FORM_AGREEMENT) {
        struct tl_json *payments = tl_json_array();

        add_payment(payments, "2026-03-20", 70000);
        add_payment(payments, "2026-04-20", 58450);
        tl_json_set(facts, "payments", payments);
        tl_json_set_int(facts, "grace_days", 5);
    }
    if (form == TL_FORM_AUTHORIZATION && full) {
        tl_json_set_str(facts, "authorization",
                        "I authorize a charge to my card for each payment of my plan.");
    } else if (form == TL_FORM_AUTHORIZATION) {
        struct tl_json *payments = tl_json_array();

        add_payment(payments, "2026-03-20", 70000);
        TL_SET(facts, TL_TREE("payments", payments), TL_STR("first_on", "2026-03-20"),
               TL_STR("bank_account", "6620"));
    }
}
