#include "occasion.h"

#include "phrases.h"

#define LETTER  (1u << TL_BY_LETTER)
#define WRITTEN (LETTER | 1u << TL_BY_EMAIL)
#define TEXT    (1u << TL_BY_TEXT)
#define VOICE   (1u << TL_BY_VOICE)

const char *const tl_language_codes[] = {"en", "es"};
const char *const tl_medium_names[] = {"letter", "email", "text", "voice", "push"};

/* The amounts are those that the ledger records for each kind of letter. */
const struct tl_form_kind tl_forms[] = {
    [TL_FORM_PREDUE] = {"predue_reminder", "predue_reminder", "total", .media = WRITTEN},
    [TL_FORM_REMINDER_1] = {"reminder_1", "reminder", "total", WRITTEN, .level = 1},
    [TL_FORM_REMINDER_2] = {"reminder_2", "reminder", "total", WRITTEN, .level = 2},
    [TL_FORM_REMINDER_3] = {"reminder_3", "reminder", "total", WRITTEN, .level = 3},
    [TL_FORM_DEMAND] = {"demand", "demand", "total", WRITTEN, .deadline = true},
    [TL_FORM_OFFER] = {"settlement_offer", "settlement_offer", "offer", LETTER, .deadline = true},
    [TL_FORM_VALIDATION] = {"validation", "validation", "owed", .media = LETTER},
    [TL_FORM_LEGAL] = {"legal_notice", "legal_notice", "owed", LETTER, .deadline = true},
    [TL_FORM_CORRECTION] = {"correction", "correction", "amount", .media = LETTER},
    [TL_FORM_NOTICE] = {"notice", "notice", "owed", .media = LETTER},
    [TL_FORM_DEBIT] = {"debit_notice", "debit_notice", "amount", LETTER, .deadline = true},
    [TL_FORM_PLAN] = {"plan_notice", "plan_notice", "total", .media = 1u << TL_BY_EMAIL},
    [TL_FORM_TEXT_PLAN] = {"text_plan_notice", "plan_notice", "total", .media = TEXT},
    [TL_FORM_FAILED] = {"payment_failed", "payment_failed", "total", .media = WRITTEN},
    [TL_FORM_TEXT_FAILED] = {"text_payment_failed", "payment_failed", "total", .media = TEXT},
    [TL_FORM_TEXT_PREDUE] = {"text_predue_reminder", "predue_reminder", "total", .media = TEXT},
    [TL_FORM_TEXT_REMINDER] = {"text_reminder", "reminder", "total", .media = TEXT},
    [TL_FORM_PLEDGE] = {"pledge_reminder", "pledge_reminder", "total", .media = WRITTEN},
    [TL_FORM_TEXT_PLEDGE] = {"text_pledge_reminder", "pledge_reminder", "total", .media = TEXT},
    [TL_FORM_CALL_BUSINESS] = {"call_business", "call", .media = VOICE},
    [TL_FORM_CALL_CONSUMER] = {"call_consumer", "call", .media = VOICE, .discreet = true},
    [TL_FORM_OWN] = {"own_message", "own_message", .media = 1u << TL_BY_EMAIL},
    [TL_FORM_OWN_STATEMENT] = {"own_statement", "own_statement", "total",
                               .media = 1u << TL_BY_EMAIL},
    [TL_FORM_THANKS] = {"thanks", "thanks", "total", .media = 1u << TL_BY_EMAIL},
    [TL_FORM_PAY_LINK] = {"pay_link", "pay_link", "owed", .media = 1u << TL_BY_EMAIL},
    [TL_FORM_TEXT_PAY_LINK] = {"text_pay_link", "pay_link", .media = TEXT},
    [TL_FORM_VERIFICATION] = {"verification", "verification", "owed", .media = LETTER},
    [TL_FORM_VALIDATION_COPY] = {"validation_copy", "validation_copy", "owed", .media = LETTER},
    [TL_FORM_AGREEMENT] = {"agreement", "agreement", "amount", .media = WRITTEN, .alone = true},
    [TL_FORM_AUTHORIZATION] = {"authorization", "authorization", .media = WRITTEN, .alone = true},
    [TL_FORM_PAID] = {"paid_in_full", "paid_in_full", .media = WRITTEN, .alone = true},
    [TL_FORM_CHARGE] = {"charge_notice", "charge_notice", "amount", WRITTEN, .deadline = true,
                        .alone = true},
    [TL_FORM_DISPUTE] = {"dispute_answer", "dispute_answer", .media = WRITTEN, .alone = true},
    [TL_FORM_NEGATIVE] = {"negative_notice", "negative_notice", "owed", .media = LETTER},
    [TL_FORM_PUSH] = {"push", "reminder", .media = 1u << TL_BY_PUSH, .discreet = true},
    [TL_FORM_STATEMENT] = {"statement", .amount = "total"},
    [TL_FORM_COLLECTOR_SUBJECT] = {"collector_subject", .discreet = true},
};

const char *tl_fact_text(const struct tl_json *object, const char *key)
{
    const char *text = tl_json_get_chars(object, key);

    return text != NULL && text[0] != '\0' ? text : NULL;
}

static bool is(const char *text, const char *word)
{
    return text != NULL && word != NULL && strcmp(text, word) == 0;
}

static bool find_form(struct tl_occasion *o, const char *step, const char *channel)
{
    unsigned medium = 0;

    while (medium < TL_BY_ATTACHMENT && !is(channel, tl_medium_names[medium]))
        medium++;
    o->medium = (enum tl_medium)medium;
    for (unsigned form = 0; form < TL_FORMS; form++) {
        const struct tl_form_kind *kind = &tl_forms[form];

        o->form = (enum tl_form)form;
        if (is(step, kind->step) && (kind->media & 1u << medium) != 0 &&
            (kind->level == 0 || kind->level == o->level))
            return true;
    }
    return false;
}

static enum tl_language language_of(const struct tl_occasion *o)
{
    const char *code = tl_fact_text(o->facts, "language");

    /* That disclosure exists in English only, and must be in the language of its message. */
    if (o->medium != TL_BY_VOICE && o->medium != TL_BY_PUSH &&
        tl_fact_text(o->facts, "time_barred_disclosure") != NULL)
        return TL_ENGLISH;
    return is(code != NULL ? code : o->sender->language, "es") ? TL_SPANISH : TL_ENGLISH;
}

/* The step whose template serves the message. */
static const char *worded_step(const struct tl_json *facts, const char *channel)
{
    const char *step = tl_fact_text(facts, "step");

    if (is(step, "balance"))
        return "notice";
    if (is(channel, tl_medium_names[TL_BY_PUSH]))
        return is(step, "predue_reminder") ? "reminder" : step;
    return is(step, "reminder") && tl_json_get_bool(facts, "pledge") ? "pledge_reminder" : step;
}

enum tl_status tl_occasion_read(struct tl_occasion *o, struct tl_why *why)
{
    const char *channel = tl_fact_text(o->facts, "channel");
    const char *step = worded_step(o->facts, channel);
    int64_t level = 1;

    (void)tl_json_number(tl_json_get(o->facts, "level"), &level);
    o->level = level >= 3 ? 3 : 1 + (level == 2);
    o->collector =
        tl_json_get_bool(o->facts, "collector") ||
        (tl_json_get_bool(o->facts, "consumer") && tl_json_get_bool(o->facts, "third_party"));
    o->consumer = o->collector || tl_json_get_bool(o->facts, "consumer");
    o->third_party = o->collector || tl_json_get_bool(o->facts, "third_party");
    if (!find_form(o, is(step, "own_answer") ? "own_message" : step, channel))
        return tl_why_set(why, TL_ERR_NOT_FOUND, "no template serves the step \"%s\" by %s",
                          TL_BRIEF(40, step != NULL ? step : ""),
                          TL_BRIEF(20, channel != NULL ? channel : "no channel"));
    if (o->form == TL_FORM_CALL_BUSINESS && o->consumer)
        o->form = TL_FORM_CALL_CONSUMER;
    /* The rights that a validation notice promises are a consumer's against a collector. */
    if (o->form == TL_FORM_VALIDATION && !o->collector)
        o->form = TL_FORM_NOTICE;
    if (o->form == TL_FORM_LEGAL && tl_fact_text(o->facts, "time_barred_disclosure") != NULL)
        return tl_why_set(why, TL_ERR_USAGE,
                          "a legal notice must not threaten suit on a time-barred debt");
    o->language = language_of(o);
    return TL_OK;
}

bool tl_occasion_has_link(const struct tl_occasion *o)
{
    return o->portal.link[0] != '\0' && o->medium != TL_BY_VOICE && o->medium != TL_BY_ATTACHMENT &&
           !tl_forms[o->form].discreet && o->form != TL_FORM_OWN && o->form != TL_FORM_THANKS &&
           o->form != TL_FORM_PAID;
}

const char *tl_occasion_stop_url(const struct tl_occasion *o)
{
    return o->ways.url != NULL || o->portal.stop[0] == '\0' ? o->ways.url : o->portal.stop;
}

static bool lacks(const char *text)
{
    return text == NULL || text[strspn(text, " \t\r\n")] == '\0';
}

static enum tl_status check_caller(const struct tl_occasion *o, struct tl_why *why)
{
    if (lacks(o->sender->phone))
        return tl_why_field(why, TL_ERR_USAGE, "phone",
                            "a call must state the sender's phone number (47 CFR 64.1200(b)(2))");
    if (o->collector && lacks(o->sender->contact))
        return tl_why_field(why, TL_ERR_USAGE, "contact",
                            "a collector's call must name a person to ask for"
                            " (12 CFR 1006.2(j)(1)(iii))");
    if (o->collector && tl_name_reveals_collector(o->sender->name))
        return tl_why_field(why, TL_ERR_USAGE, "name",
                            "a collector's call must use a business name that does not indicate"
                            " debt collection (12 CFR 1006.2(j)(1)(i))");
    return TL_OK;
}

enum tl_status tl_occasion_check_sender(const struct tl_occasion *o, struct tl_why *why)
{
    const struct tl_sender *sender = o->sender;

    if (o->medium == TL_BY_VOICE)
        return check_caller(o, why);
    if (o->medium != TL_BY_LETTER || !lacks(sender->address))
        return TL_OK;
    if (o->collector)
        return tl_why_field(why, TL_ERR_USAGE, "address",
                            "a collector's letter must state the sender's mailing address for"
                            " disputes");
    if (lacks(sender->phone) && lacks(sender->email))
        return tl_why_field(why, TL_ERR_USAGE, "address",
                            "a letter must state the sender's address, phone number or email");
    return TL_OK;
}
