/* Reads a scenario's settings, and chooses a debt that suits the policy where it gives none. */
#include "reader.h"

#include "base/currency.h"
#include "client/rules_needed.h"

#include "tl/basics.h"
#include "tl/contract.h"
#include "tl/law_table.h"
#include "tl/scorecard.h"

enum {
    USUAL_MAJOR = 2000,
    USUAL_DAYS_BEFORE = 30,
    USUAL_DAYS_AFTER = 730,
    USUAL_DUE_ON = 20878, /* 2027-03-01.  It is fixed, so that a scenario passes on any day. */
    FIRST_DUE_ON = 3653,  /* 1980 */
    LAST_DUE_ON = 76000,  /* 2178 */
    ARMS = 100
};

static const char *const keys[] = {"amount",
                                   "currency",
                                   "class",
                                   "kind",
                                   "place",
                                   "opened",
                                   "due",
                                   "until",
                                   "id",
                                   "arm",
                                   "band",
                                   "rules",
                                   "calls",
                                   "letters_sent",
                                   "agencies_accept",
                                   "agencies_licensed",
                                   "state_rules"};
static const struct tl_names key_names = {keys, TL_COUNT(keys)};
static_assert(TL_COUNT(keys) <= READER_SETTINGS_MAX);

bool tl_reader_setting(struct scenario_reader *r, const char *key)
{
    uint8_t at;

    if (!tl_name_find(&key_names, tl_bytes_str(key), &at))
        return false;
    if (r->settled)
        tl_reader_fail(r, "'%s' describes the debt; move it above the facts and expectations", key);
    else if (r->setting[at].value != NULL)
        tl_reader_fail(r, "'%s' is already set on line %" PRIu32, key, r->setting[at].line);
    else if (r->words != 1)
        tl_reader_fail(r, "'%s' takes one value", key);
    r->setting[at].value = tl_reader_next(r);
    r->setting[at].line = r->line;
    return true;
}

/* The value as it was written, or NULL.  A failure then names its line. */
static const char *given(struct scenario_reader *r, const char *key)
{
    uint8_t at = 0;

    if (tl_name_find(&key_names, tl_bytes_str(key), &at) && r->setting[at].value != NULL)
        r->line = r->setting[at].line;
    return r->setting[at].value;
}

static int64_t number_of(struct scenario_reader *r, const char *key, int64_t least, int64_t most,
                         int64_t usual)
{
    const char *text = given(r, key);

    return text != NULL ? tl_reader_number(r, text, least, most) : usual;
}

static uint8_t word_of(struct scenario_reader *r, const char *key, const struct tl_names *names,
                       uint8_t usual)
{
    const char *text = given(r, key);

    return text != NULL ? tl_reader_word(r, text, names) : usual;
}

static bool flag_of(struct scenario_reader *r, const char *key, bool usual)
{
    static const char *const words[] = {"no", "yes"};

    return word_of(r, key, &(struct tl_names){words, 2}, usual) == 1;
}

static int32_t day_of(struct scenario_reader *r, const char *key, int32_t usual)
{
    const char *text = given(r, key);

    return text != NULL ? tl_reader_day(r, text) : usual;
}

/* ---- the debt that a policy is meant for ---- */

/* A state for which the policy has rows of its own, or else a place that it declares.  Texas stands
 * for the United States, because a debt that names no state is denied much. */
static const char *usual_place(const struct tl_policy *policy)
{
    const char *declared = NULL;

    for (const struct tl_law_row *row = policy->law; row < policy->law + policy->law_count; row++) {
        if (row->rule == TL_LAW_US_11 && strchr(row->area, '-') != NULL &&
            strcmp(row->area, "US-XX") != 0)
            return row->area;
        if (row->rule == TL_LAW_JU_01 && (declared == NULL || strcmp(row->area, "US") == 0))
            declared = row->area;
    }
    return declared == NULL || strcmp(declared, "US") == 0 ? "US-TX" : declared;
}

/* A policy does not say which debts it is for, but its rows, its rules or its name show it. */
static uint8_t usual_class(const struct tl_policy *policy)
{
    for (uint32_t i = 0; i < policy->law_count; i++)
        if (tl_law_rule((enum tl_law)policy->law[i].rule)->classes == 1u << TL_DEBT_CONSUMER)
            return TL_DEBT_CONSUMER;
    if (tl_text_holds(policy->name, "commercial"))
        return TL_DEBT_COMMERCIAL;
    if (tl_text_holds(policy->name, "consumer") || tl_text_holds(policy->title, "consumer"))
        return TL_DEBT_CONSUMER;
    for (uint32_t i = 0; i < policy->rule_count; i++)
        if (policy->rule[i].action == TL_ACTION_FURNISH_ELIGIBLE)
            return TL_DEBT_CONSUMER;
    return tl_text_holds(policy->name, "fines") ? TL_DEBT_PUBLIC : TL_DEBT_COMMERCIAL;
}

/* The debt is on the ledger before the policy's first step. */
static int32_t days_before(const struct tl_policy *policy)
{
    int32_t days = USUAL_DAYS_BEFORE;

    for (uint32_t i = 0; i < policy->rule_count; i++)
        if (policy->rule[i].anchor == TL_FEATURE_DUE_ON)
            days = tl_later(days, 1 - policy->rule[i].days);
    return tl_earlier(days, TL_SCENARIO_DAYS_MAX);
}

static void read_days(struct scenario_reader *r)
{
    struct tl_scenario *s = r->out;
    const char *due = given(r, "due");
    int32_t date;

    s->due_on = USUAL_DUE_ON;
    for (uint32_t i = 0; i < r->policy->law_count; i++) /* all of its law has begun */
        s->due_on = tl_later(s->due_on, r->policy->law[i].from_on + days_before(r->policy));
    s->due_on = tl_earlier(s->due_on, LAST_DUE_ON);
    if (due != NULL && tl_date_parse(tl_bytes_str(due), &date) && date >= FIRST_DUE_ON &&
        date <= LAST_DUE_ON)
        s->due_on = date;
    else if (due != NULL)
        tl_reader_fail(r, "'due' takes a date from 1980 on, like 2027-03-01");
    s->opened_on = day_of(r, "opened", s->due_on - days_before(r->policy));
    s->until_on = day_of(r, "until", tl_later(s->opened_on, s->due_on + USUAL_DAYS_AFTER));
    if (s->until_on < s->opened_on)
        tl_reader_fail(r, "the debt is only opened on day %d", (int)(s->opened_on - s->due_on));
}

static void read_money(struct scenario_reader *r)
{
    struct tl_scenario *s = r->out;
    const char *usual = tl_law_lies_in(tl_bytes_str(s->place), "US")   ? "USD"
                        : tl_law_lies_in(tl_bytes_str(s->place), "GB") ? "GBP"
                                                                       : "EUR";
    const char *code = given(r, "currency");
    const struct tl_currency *currency = tl_currency_coded(tl_bytes_str(code ? code : usual));
    const char *amount;

    if (currency == NULL) {
        tl_reader_fail(r, "'currency' takes a code in capitals, like USD");
        return;
    }
    s->currency = (uint16_t)currency->number;
    s->amount_minor = USUAL_MAJOR;
    for (uint32_t i = 0; i < currency->decimals; i++)
        s->amount_minor *= 10;
    amount = given(r, "amount");
    if (amount != NULL && (s->amount_minor = tl_reader_amount(r, amount)) <= 0)
        tl_reader_fail(r, "the debt's amount must be above zero");
}

/* The id decides the debt's arm, so an arm is had by trying ids. */
static void read_id(struct scenario_reader *r)
{
    const uint32_t number = (uint32_t)number_of(r, "id", 1, INT32_MAX, 1);
    const int64_t wanted = number_of(r, "arm", 0, ARMS - 1, -1);
    struct tl_case c = {.due_on = TL_DATE_NONE};
    int64_t arm = 0;
    uint32_t tries = 0;

    do {
        tl_put_u32be(c.id.b, tries++);
        tl_put_u32be(c.id.b + TL_ID_BYTES - 4u, number);
        c.debt_id = c.id;
    } while (wanted >= 0 && tl_case_feature(&c, TL_FEATURE_ARM, 0, &arm) && arm != wanted);
    r->out->id = c.id;
}

void tl_reader_settle(struct scenario_reader *r)
{
    static const char *const calls[] = {"voicemail", "no_answer", "conversation", "none"};
    static const uint8_t outcomes[] = {TL_CONTACT_VOICEMAIL, TL_CONTACT_NO_ANSWER,
                                       TL_CONTACT_CONVERSATION, TL_SCENARIO_NO_CALLS};
    struct tl_scenario *s = r->out;
    const uint32_t line = r->line;
    const char *place;

    if (r->settled)
        return;
    r->settled = true;
    place = given(r, "place");
    if (!TL_FITS(s->place, "%s", place != NULL ? place : usual_place(r->policy)) ||
        (place != NULL && place[strspn(place, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-")] != '\0'))
        tl_reader_fail(r, "'place' takes a country or state in capitals, like US-NY");
    read_money(r);
    read_days(r);
    read_id(r);
    s->debt_class = word_of(r, "class", &tl_debt_class_names, usual_class(r->policy));
    s->kind = word_of(r, "kind", &tl_debt_kind_names, TL_DEBT_KIND_OTHER);
    s->band = (int32_t)number_of(r, "band", 0, TL_SCORE_BANDS_MAX - 1, -1);
    s->rules = (uint32_t)number_of(r, "rules", TL_RULES_OFFICE, TL_RULES_NEWEST, s->rules);
    s->calls = outcomes[word_of(r, "calls", &(struct tl_names){calls, TL_COUNT(calls)}, 0)];
    s->letters_sent = flag_of(r, "letters_sent", true);
    s->agencies_licensed = flag_of(r, "agencies_licensed", true);
    s->state_rules = flag_of(r, "state_rules", true);
    r->line = line;
}

void tl_reader_finish(struct scenario_reader *r)
{
    struct tl_scenario *s = r->out;
    bool answers = false;

    s->notice_served = tl_policy_reads(r->policy, TL_FEATURE_NOTIFIED_ON);
    for (size_t i = 0; i < s->facts; i++) {
        struct tl_entry entry;
        union tl_body body;

        if (tl_entry_decode(&entry, &body, NULL, s->fact[i].entry) != TL_OK)
            continue;
        answers = answers || entry.type == TL_ENTRY_PLACEMENT_ACCEPT ||
                  entry.type == TL_ENTRY_PLACEMENT_REJECT;
        if (entry.type == TL_ENTRY_NOTICE && body.notice.kind == TL_NOTICE_SERVED)
            s->notice_served = false;
    }
    s->agencies_accept = flag_of(r, "agencies_accept", !answers);
}
