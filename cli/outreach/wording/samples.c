#include "samples.h"

#include "private.h"

#define CREDITOR "Maple Supply Co."

const struct tl_sender tl_sample_sender = {
    .name = "Northfield Services",
    .address = "PO Box 120, Dayton, OH 45401",
    .phone = "(937) 555-0142",
    .email = "accounts@example.com",
    .hours = "Mon-Fri 8 am-5 pm ET",
    .contact = "Robin Ellis",
    .pay = "Check: PO Box 120, Dayton, OH 45401",
    .pay_url = "https://pay.example.com/{reference}",
    .language = "en",
};

static unsigned digit(size_t *number, unsigned base)
{
    const unsigned value = (unsigned)(*number % base);

    *number /= base;
    return value;
}

static bool is_plan(const struct tl_sample *s)
{
    return s->form == TL_FORM_PLAN || s->form == TL_FORM_TEXT_PLAN;
}

static bool is_sensible(const struct tl_sample *s)
{
    const struct tl_form_kind *kind = &tl_forms[s->form];
    const int level = kind->level != 0 ? kind->level : 1;

    if ((kind->media & 1u << s->medium) == 0 ||
        (s->level != level && s->form != TL_FORM_TEXT_REMINDER && !is_plan(s)))
        return false;
    if (s->barred && (!s->consumer || s->language != TL_ENGLISH || s->form == TL_FORM_LEGAL))
        return false;
    if (kind->alone && s->form != TL_FORM_DISPUTE &&
        (!s->consumer || (s->barred && s->form == TL_FORM_PAID)))
        return false;
    if (s->form == TL_FORM_PLEDGE || s->form == TL_FORM_TEXT_PLEDGE)
        return !s->third_party && !s->barred;
    if (s->form == TL_FORM_NEGATIVE)
        return s->consumer;
    if (s->medium == TL_BY_PUSH)
        return !s->third_party && !s->barred;
    if (s->medium == TL_BY_VOICE)
        return s->consumer == (s->form == TL_FORM_CALL_CONSUMER);
    return s->form != TL_FORM_VALIDATION || s->third_party;
}

bool tl_sample_at(size_t *at, struct tl_sample *out)
{
    do {
        size_t number = (*at)++;

        out->barred = digit(&number, 2) != 0;
        out->full = digit(&number, 2) != 0;
        out->third_party = digit(&number, 2) != 0;
        out->consumer = digit(&number, 2) != 0;
        out->level = 1 + (int)digit(&number, 3);
        out->medium = (enum tl_medium)digit(&number, TL_BY_ATTACHMENT);
        out->language = (enum tl_language)digit(&number, TL_LANGUAGES);
        if (number >= TL_FORMS)
            return false;
        out->form = (enum tl_form)number;
    } while (!is_sensible(out));
    return true;
}

static struct tl_json *debt(const char *number, const char *due_on, int64_t days, int64_t minor)
{
    return TL_OBJECT(TL_STR("number", number), TL_STR("creditor", CREDITOR),
                     TL_INT("currency", 840), TL_STR("due_on", due_on),
                     TL_INT("days_past_due", days), TL_INT("asked_minor", minor),
                     TL_INT("owed_minor", minor));
}

/* All amounts differ, so that none can stand in for another that is missing. */
static void set_debts(struct tl_json *facts, const struct tl_sample *s)
{
    const bool early = s->form == TL_FORM_PREDUE || s->form == TL_FORM_TEXT_PREDUE ||
                       (is_plan(s) && s->level == 1);
    const bool several = s->full && !is_plan(s) && s->form != TL_FORM_THANKS &&
                         s->form != TL_FORM_PAY_LINK && !tl_forms[s->form].alone &&
                         (s->medium != TL_BY_LETTER || s->form <= TL_FORM_DEMAND);
    struct tl_json *debts = tl_json_array();

    tl_json_add(debts, debt("10417", early ? "2026-03-06" : "2026-01-15", early ? 0 : 46, 128450));
    if (several) {
        struct tl_json *coming = debt("10533", "2026-03-09", 0, 9900);

        tl_json_set_bool(coming, "coming", true);
        tl_json_add(debts, debt("10482", "2026-02-10", 20, 31275));
        tl_json_add(debts, coming);
        tl_json_set_int(facts, "credit_minor", 5000);
    }
    for (size_t i = 0; several && !tl_json_get_bool(facts, "consumer") && i < 3; i += 2) {
        struct tl_json *one = tl_json_keep(tl_json_at(debts, i));

        tl_json_set_str(one, "po_number", i == 0 ? "7731" : "7790");
        tl_json_set_str(one, "description", i == 0 ? "Shelving and delivery" : "Brackets");
        tl_json_free(one);
    }
    tl_json_set(facts, "debts", debts);
    tl_json_set_int(facts, "total_minor", several ? 154725 : 128450);
}

static void set_letter(struct tl_json *facts, const struct tl_sample *s)
{
    TL_SET(facts, TL_STR("street", "48 Alder Lane"), TL_STR("city", "Akron"), TL_STR("state", "OH"),
           TL_STR("postcode", "44301"), TL_STR("itemized_on", "2025-12-16"),
           TL_INT("itemized_minor", 142000), TL_INT("interest_minor", 1950),
           TL_INT("fees_minor", 2500), TL_INT("paid_minor", 15000), TL_INT("credits_minor", 3000));
    if (s->form == TL_FORM_VERIFICATION) {
        struct tl_json *files = tl_json_array();

        tl_json_add(files, tl_json_str("contract.pdf"));
        tl_json_set(facts, "files", files);
    }
    if (s->form == TL_FORM_VALIDATION_COPY) {
        tl_json_set_str(facts, "copy", "The words of the notice follow here.");
        tl_json_set_str(facts, "copy_on", "2026-02-03");
    }
    /* Few members follow the response, so only a rare sample does. */
    if (s->level == 3 && s->full && s->third_party && !s->consumer && s->language == TL_SPANISH)
        TL_SET(facts, TL_BOOL("part_paid", true), TL_INT("installment_minor", 10000),
               TL_STR("installments", "6"));
    if (s->form == TL_FORM_OFFER)
        tl_json_set_int(facts, "offer_minor", 90000);
    if (s->form == TL_FORM_VALIDATION && s->consumer)
        tl_json_set_str(facts, "dispute_by", "2026-04-08");
    if (s->form == TL_FORM_VALIDATION && s->full)
        tl_json_set_str(facts, "original_creditor", "Lakeside Bank");
}

/* The level chooses the news. */
static void set_plan(struct tl_json *facts, const struct tl_sample *s)
{
    const char *missed = s->full ? "declined" : "missed";

    tl_json_set_str(facts, "plan", s->level == 1 ? "coming" : s->level == 2 ? missed : "ended");
    if (s->level == 2 && s->full)
        tl_json_set_str(facts, "failure", "card_expired");
    if (s->level == 1 && s->full)
        tl_json_set_int(facts, "automatic_minor", 120000);
    else if (s->level == 1)
        TL_SET(facts, TL_STR("unseen_on", "2026-02-17"), TL_INT("unseen_minor", 40000));
}

static void set_thanks(struct tl_json *facts)
{
    struct tl_json *paid = tl_json_keep(tl_json_at(tl_json_get(facts, "debts"), 0));

    tl_json_set_int(paid, "owed_minor", 0);
    tl_json_free(paid);
    tl_json_set_str(facts, "paid_on", "2026-02-27");
}

struct tl_json *tl_sample_facts(const struct tl_sample *s)
{
    struct tl_json *facts = TL_OBJECT(
        TL_STR("channel", tl_medium_names[s->medium]), TL_STR("step", tl_forms[s->form].step),
        TL_INT("level", s->level), TL_STR("language", tl_language_codes[s->language]),
        TL_STR("date", "2026-03-02"), TL_BOOL("consumer", s->consumer),
        TL_BOOL("third_party", s->third_party), TL_BOOL("collector", s->consumer && s->third_party),
        TL_STR("name", s->consumer ? "Jordan Rivera" : "Birch Street Bakery"),
        TL_STR("creditor", CREDITOR), TL_INT("currency", 840),
        TL_STR("payment_reference", "RF18 5390 0754 7034"));

    set_debts(facts, s);
    if (is_plan(s))
        set_plan(facts, s);
    if (s->form == TL_FORM_FAILED || s->form == TL_FORM_TEXT_FAILED)
        tl_json_set_str(facts, "failure", s->full ? "debit_retried" : "bank_refused");
    if (s->full)
        tl_json_set_str(facts, "customer", "C-2291");
    if (s->full && s->form == TL_FORM_REMINDER_2)
        TL_SET(facts, TL_STR("returned", "2026-02-17"), TL_INT("returned_minor", 6000),
               TL_STR("dispute_closed_on", "2026-02-18"));
    if (s->full && s->third_party && s->form == TL_FORM_REMINDER_3)
        tl_json_set_str(facts, "judged_on", "2026-02-20");
    if (s->form == TL_FORM_THANKS)
        set_thanks(facts);
    tl_agreed_sample(facts, s->form, s->full);
    if (s->full && s->consumer)
        tl_json_set_str(facts, "joint_debtors", "Casey Rivera");
    if (tl_forms[s->form].deadline)
        tl_json_set_str(facts, "pay_by", "2026-03-16");
    if (s->barred)
        tl_json_set_str(facts, "time_barred_disclosure",
                        "Because of the age of this debt, we will not sue you for it.");
    if (s->medium == TL_BY_LETTER)
        set_letter(facts, s);
    return facts;
}

struct tl_json *tl_sample_state_debt(void)
{
    static const char *const values[][2] = {
        {"account", "10417"},
        {"balance", "$1,284.50"},
        {"original_creditor", CREDITOR},
        {"consumer", "Jordan Rivera, 48 Alder Lane, Akron, OH 44301"},
        {"charge_off_date", "12/16/2025"},
        {"charge_off_balance", "$1,420.00"},
        {"interest_since", "$19.50"},
        {"fees_since", "$25.00"},
        {"payments_since", "$150.00"},
        {"credits_since", "$30.00"}};
    struct tl_json *facts = tl_json_object();

    for (size_t i = 0; i < TL_COUNT(values); i++)
        tl_json_set_str(facts, values[i][0], values[i][1]);
    return facts;
}
