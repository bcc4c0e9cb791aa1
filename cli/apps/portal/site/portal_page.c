/* Gives handlers the debtor and the debts, in the debtor's words, and notes deeds. */
#include "guest.h"

#include "base/short_number.h"
#include "base/today.h"
#include "web/words.h"
#include "wording/phrases.h"

#include <glib.h>

#define NUMBER_END 4u

const struct tl_portal_settings *tl_portal_settings(const struct tl_page *page)
{
    return page->visit->web->config.host;
}

const struct tl_debtor_visitor *tl_portal_visitor(const struct tl_page *page)
{
    return page->visit->signed_in ? &((struct tl_guest *)page->visit->guest)->who : NULL;
}

const struct tl_json *tl_portal_debts(const struct tl_page *page)
{
    return page->visit->signed_in ? ((struct tl_guest *)page->visit->guest)->debts : NULL;
}

const struct tl_json *tl_portal_debt(struct tl_page *page)
{
    const struct tl_json *debts = tl_portal_debts(page);
    const char *named = tl_page_value(page, "debt");

    for (size_t i = 0; named != NULL && i < tl_json_count(debts); i++)
        if (strcmp(tl_json_get_chars(tl_json_at(debts, i), "case"), named) == 0)
            return tl_json_at(debts, i);
    return NULL;
}

void tl_portal_slow(struct tl_page *page)
{
    ((struct tl_guest *)page->visit->guest)->slow = true;
}

/* ---- words ---- */

bool tl_portal_is_spanish(const struct tl_page *page)
{
    return page->visit->language == TL_PORTAL_SPANISH;
}

static struct tl_json *date_words(const struct tl_page *page, const char *date)
{
    char words[TL_DATE_WORDS];

    return date != NULL && tl_date_words(words, date, TL_IN(page, TL_ENGLISH, TL_SPANISH), false)
               ? tl_json_str(words)
               : NULL;
}

struct tl_json *tl_portal_date(const struct tl_page *page, const struct tl_json *date)
{
    return date_words(page, tl_json_chars(date));
}

struct tl_json *tl_portal_day(const struct tl_page *page, int32_t day)
{
    return date_words(page, TL_DATE(day));
}

/* A consumer's account number can be that of a card.  A short one is not cut inside a word. */
static struct tl_json *number_words(const struct tl_page *page, const struct tl_json *debt)
{
    const char *number = tl_json_get_chars(debt, "number");
    size_t at = strlen(number);
    char room[TL_SHORT_NUMBER_TEXT];

    if (tl_json_get(debt, "credit_only") != NULL)
        return tl_json_str(TL_IN(page, "credit on your account", "saldo a favor en su cuenta"));
    if (tl_json_get(debt, "consumer") == NULL)
        return tl_say(TL_IN(page, "invoice %s", "factura %s"), number);
    for (size_t kept = 0; at > 0 && kept < NUMBER_END;)
        kept += ((unsigned char)number[--at] & 0xc0u) != 0x80u;
    if (at > 0 && g_ascii_isalpha(number[at - 1u]) && g_ascii_isalpha(number[at]) &&
        tl_short_number(room, number) == number)
        return tl_say(TL_IN(page, "account %s", "cuenta %s"), number);
    if (number[at + strspn(number + at, "-_/. ")] != '\0')
        at += strspn(number + at, "-_/. ");
    return tl_say(TL_IN(page, "account ending in %s", "cuenta terminada en %s"), number + at);
}

static void set_word_flag(struct tl_json *words, const char *key, const char *word)
{
    struct tl_json *flags = tl_json_object();

    tl_json_set_flag(flags, word, word != NULL);
    tl_json_set(words, key, flags);
}

int64_t tl_portal_to_pay(const struct tl_json *debt)
{
    return tl_greater(
        tl_json_get_int(debt, "payable_minor") - tl_json_get_int(debt, "covered_minor"), 0);
}

int64_t tl_portal_past_due(const struct tl_json *debt)
{
    return tl_json_get(debt, "payable_minor") != NULL && tl_json_get(debt, "deal") == NULL
               ? tl_json_get_int(tl_json_get(debt, "figures"), "past_due_minor")
               : 0;
}

bool tl_portal_pays_automatically(const struct tl_json *debt)
{
    return tl_json_has_str(debt, "autopay", "bank") || tl_json_has_str(debt, "autopay", "card");
}

/* An agreement or a loan's schedule has its own days, which replace the debt's due date. */
static struct tl_json *due_words(const struct tl_page *page, const struct tl_json *debt)
{
    const char *due_on = tl_json_get_chars(debt, "due_on");

    if (due_on == NULL || !tl_json_has_str(debt, "state", "open") ||
        tl_json_get(debt, "deal") != NULL || tl_json_get(debt, "past_due_minor") != NULL)
        return NULL;
    return TL_OBJECT(TL_TREE("on", date_words(page, due_on)),
                     TL_BOOL("passed", strcmp(due_on, TL_DATE(tl_today())) < 0),
                     TL_BOOL("is_late", tl_portal_past_due(debt) > 0));
}

struct tl_json *tl_portal_debt_words(const struct tl_page *page, const struct tl_json *debt)
{
    static const char *const amounts[][2] = {{"owed", "owed_minor"},
                                             {"credit", "credit_minor"},
                                             {"refundable", "refundable_minor"},
                                             {"itemized", "itemized_minor"},
                                             {"interest", "interest_minor"},
                                             {"fees", "fees_minor"},
                                             {"paid", "paid_minor"},
                                             {"credits", "credits_minor"},
                                             {"raised", "raised_minor"},
                                             {"payable", "payable_minor"},
                                             {"covered", "covered_minor"},
                                             {"agreed_total", "agreed_minor"},
                                             {"offer", "offer_minor"},
                                             {"in_dispute", "disputed_minor"},
                                             {"undisputed", "undisputed_minor"}};
    static const char *const dates[] = {"owed_on",     "opened_on",  "autopay_from", "due_on",
                                        "itemized_on", "dispute_by", "agreed_by",    "offer_by"};
    static const char *const flagged[] = {"state", "quiet", "deal", "ended", "autopay"};
    struct tl_json *words = TL_OBJECT(TL_TREE("id", tl_json_keep(tl_json_get(debt, "case"))),
                                      TL_TREE("number", number_words(page, debt)));

    tl_json_share(words, debt,
                  "creditor consumer collector accrues paused may_prompt disclosure disputed "
                  "credit_only cleared being_checked time_barred job fees_grow interest_grows "
                  "itemized_later opening_doubted");
    tl_json_set(words, "due", due_words(page, debt));
    if (tl_json_get(debt, "unnamed") != NULL)
        tl_json_set_str(words, "creditor", TL_IN(page, "the creditor", "el acreedor"));
    if (tl_json_get(debt, "own") != NULL && tl_portal_settings(page)->name != NULL)
        tl_json_set_str(words, "creditor", tl_portal_settings(page)->name);
    for (size_t i = 0; i < TL_COUNT(amounts); i++)
        tl_json_set(words, amounts[i][0],
                    tl_say_amount(tl_json_get(debt, amounts[i][1]), tl_json_get(debt, "currency")));
    if (tl_json_get_int(debt, "past_due_minor") > 0)
        tl_json_set(
            words, "past_due",
            tl_say_amount(tl_json_get(debt, "past_due_minor"), tl_json_get(debt, "currency")));
    for (size_t i = 0; i < TL_COUNT(dates); i++)
        tl_json_set(words, dates[i], tl_portal_date(page, tl_json_get(debt, dates[i])));
    for (size_t i = 0; i < TL_COUNT(flagged); i++)
        set_word_flag(words, flagged[i], tl_json_get_chars(debt, flagged[i]));
    if (tl_portal_pays_automatically(debt))
        tl_json_set(
            words, "autopay",
            TL_OBJECT(TL_BOOL("on", true), TL_BOOL(tl_json_get_str(debt, "autopay"), true)));
    return words;
}

static int64_t sum_of(const struct tl_json *debts, const char *key, int64_t currency)
{
    int64_t sum = 0;

    TL_EACH_ITEM (debt, debts) {
        int64_t its;
        int64_t minor;

        if (tl_json_number(tl_json_get(debt, "currency"), &its) && its == currency &&
            tl_json_number(tl_json_get(debt, key), &minor))
            sum += minor;
    }
    return sum;
}

static bool is_all_covered(const struct tl_json *debts)
{
    TL_EACH_ITEM (debt, debts)
        if (tl_json_has_str(debt, "state", "open") &&
            tl_json_get_int(debt, "covered_minor") < tl_json_get_int(debt, "owed_minor"))
            return false;
    return true;
}

static int64_t left_after_credit(const struct tl_json *debts, int64_t currency)
{
    int64_t left = 0;

    TL_EACH_ITEM (debt, debts)
        if (tl_json_has_str(debt, "state", "open") && tl_json_get_int(debt, "currency") == currency)
            left += tl_json_get_int(debt, "owed_minor") - tl_json_get_int(debt, "covered_minor");
    return left;
}

/* The credit may be on a case that the visitor does not see, such as a memo without an address. */
void tl_portal_credit_show(struct tl_page *page)
{
    const struct tl_json *debts = tl_portal_debts(page);
    const bool covers = is_all_covered(debts);

    TL_EACH_ITEM (debt, debts) {
        const int64_t currency = tl_json_get_int(debt, "currency");
        int64_t covered;
        int64_t credit;

        if (tl_json_get(debt, "covered_minor") == NULL)
            continue;
        covered = sum_of(debts, "covered_minor", currency);
        credit = sum_of(debts, "credit_minor", currency);
        tl_json_set(page->data, "unused",
                    tl_say_money(covers && credit > covered ? credit : covered, currency));
        tl_json_set_bool(page->data, "covers", covers);
        if (left_after_credit(debts, currency) > 0)
            tl_json_set(page->data, "after_credit",
                        tl_say_money(left_after_credit(debts, currency), currency));
        return;
    }
}

/* ---- deeds ---- */

void tl_portal_done(struct tl_page *page, struct tl_deed deed)
{
    const struct tl_debtor_visitor *who = tl_portal_visitor(page);
    const char *named = tl_json_get_chars(tl_portal_debt(page), "case");
    char id[TL_DEED_ID_TEXT];
    struct tl_why why = {0};
    enum tl_status status;

    if (memcmp(deed.case_id.b, (const struct tl_id){{0}}.b, TL_ID_BYTES) == 0 &&
        (named == NULL || !tl_unhex(deed.case_id.b, TL_ID_BYTES, named)))
        deed.case_id = who->case_id;
    deed.debtor = who->debtor;
    deed.message = who->message;
    deed.ref = deed.ref != NULL ? deed.ref : tl_page_ref(page);
    status = tl_debtor_did(page->ws, &deed, id, &why);
    if (tl_page_is_ok(page, status, &why))
        tl_page_go(page, "/receipts/%s", id);
}
