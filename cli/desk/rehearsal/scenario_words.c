/* Reads the single words of a scenario: numbers, amounts, days and names. */
#include "reader.h"

#include "base/decimal.h"
#include "base/mem.h"

#include "tl/tiers.h"

void tl_reader_fail(struct scenario_reader *r, const char *format, ...)
{
    char text[TL_WHY_MAX];
    va_list arguments;

    if (r->status != TL_OK)
        return;
    va_start(arguments, format);
    tl_shorten_list(text, sizeof text, format, arguments);
    va_end(arguments);
    r->status = tl_why_field(r->why, TL_ERR_USAGE, "scenario", "%s:%" PRIu32 ": %s",
                             TL_BRIEF(160, r->out->name), r->line, text);
}

void *tl_reader_own(struct scenario_reader *r, void *take)
{
    struct tl_scenario *s = r->out;

    s->owned = (void **)tl_mem_grow((void *)s->owned, &r->owned_cap, s->owned_count + 1u,
                                    sizeof *s->owned);
    s->owned[s->owned_count++] = take;
    return take;
}

const char *tl_reader_next(struct scenario_reader *r)
{
    return r->next < r->words ? r->word[r->next++] : "";
}

bool tl_reader_takes(struct scenario_reader *r, const char *word)
{
    if (r->next == r->words || strcmp(r->word[r->next], word) != 0)
        return false;
    r->next++;
    return true;
}

static bool is_number(const char *text, int64_t least, int64_t most, int64_t *out)
{
    const char *digits = text + (text[0] == '-');
    const size_t len = strlen(digits);

    if (len == 0 || len > 18 || strspn(digits, "0123456789") != len)
        return false;
    *out = strtoll(text, NULL, 10);
    return *out >= least && *out <= most;
}

int64_t tl_reader_number(struct scenario_reader *r, const char *text, int64_t least, int64_t most)
{
    int64_t number;

    if (is_number(text, least, most, &number))
        return number;
    tl_reader_fail(r, "'%s' is not a whole number from %" PRId64 " to %" PRId64, TL_BRIEF(40, text),
                   least, most);
    return least;
}

int64_t tl_reader_amount(struct scenario_reader *r, const char *text)
{
    const bool negative = text[0] == '-';
    int64_t minor = 0;

    if (r->status == TL_OK &&
        (tl_amount_typed(text + negative, r->out->currency, &minor, &(struct tl_why){0}) != TL_OK ||
         minor > TL_AMOUNT_MAX))
        tl_reader_fail(r, "'%s' is not an amount in the debt's currency; write it like 250.00",
                       TL_BRIEF(40, text));
    return negative ? -minor : minor;
}

int32_t tl_reader_day(struct scenario_reader *r, const char *text)
{
    const int32_t due_on = r->out->due_on;
    int64_t days;
    int32_t date;

    if (is_number(text, -TL_SCENARIO_DAYS_MAX, TL_SCENARIO_DAYS_MAX, &days))
        return due_on + (int32_t)days;
    if (tl_date_parse(tl_bytes_str(text), &date) && abs(date - due_on) <= TL_SCENARIO_DAYS_MAX)
        return date;
    tl_reader_fail(r,
                   "'%s' is not a day within %d days of the due date, %s; write a number of days "
                   "past due, or a date like that one",
                   TL_BRIEF(40, text), TL_SCENARIO_DAYS_MAX, TL_DATE(due_on));
    return due_on;
}

uint8_t tl_reader_word(struct scenario_reader *r, const char *text, const struct tl_names *names)
{
    uint8_t found = 0;
    TL_EMPTY_TEXT(known);

    if (tl_name_find(names, tl_bytes_str(text), &found))
        return found;
    for (size_t i = 0; i < names->count; i++)
        if (names->at[i] != NULL)
            tl_text_add(&known, "%s%s", known[0] != '\0' ? ", " : "", names->at[i]);
    tl_reader_fail(r, "'%s' is not one of %s", TL_BRIEF(40, text), known);
    return 0;
}

/* ---- members ---- */

static bool has_agency(const struct tl_policy *policy, const char *id)
{
    for (uint32_t i = 0; tl_policy_agency_at(policy, i) != NULL; i++)
        if (strcmp(tl_policy_agency_at(policy, i)->id, id) == 0)
            return true;
    return false;
}

size_t tl_named_agencies(const struct tl_policy *policy, const char *id[TL_NAMED_AGENCIES_MAX])
{
    size_t count = 0;

    for (uint32_t i = 0; tl_policy_agency_at(policy, i) != NULL; i++) {
        size_t known = 0;

        id[count] = tl_policy_agency_at(policy, i)->id;
        while (strcmp(id[known], id[count]) != 0)
            known++;
        count += known == count;
    }
    return count;
}

const char *tl_scenario_creditor(const struct tl_policy *policy)
{
    return has_agency(policy, "creditor") ? "the.creditor" : "creditor";
}

void tl_reader_agency(struct scenario_reader *r, const char *id)
{
    if (!has_agency(r->policy, id))
        tl_reader_fail(r, "the policy has no agency '%s'", TL_BRIEF(40, id));
}
