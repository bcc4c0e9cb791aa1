/* Writes amounts, days and the ledger's words into sentences. */
#include "line.h"

#include "base/currency.h"
#include "base/date_read.h"
#include "base/money_text.h"

#include "tl/case_timeline.h"

#include <ctype.h>

static const char *look_up(const char *const table[][2], const char *word)
{
    for (size_t i = 0; word != NULL && table[i][0] != NULL; i++)
        if (strcmp(table[i][0], word) == 0)
            return table[i][1];
    return word;
}

/* A title says nothing of the due date: a new or held case can be late in any stage. */
const char *tl_stage_title(const char *stage)
{
    static const char *const titles[][2] = {{"current", "No reminder yet"},
                                            {"predue", "Early reminder"},
                                            {"overdue", "Past due"},
                                            {"reminding", "Reminders"},
                                            {"contact", "Calls"},
                                            {"demand", "Demand"},
                                            {"resolution", "Disputed or agreed"},
                                            {"disputed", "Disputed"},
                                            {"on_plan", "On a plan"},
                                            {"settling", "Settlement agreed"},
                                            {"promised", "Promised"},
                                            {"internal", "In-house collection"},
                                            {"placed", "Placed for collection"},
                                            {"legal", "Legal action"},
                                            {"charged_off", "Charged off"},
                                            {"reactivated", "Reactivated"},
                                            {"paid", "Paid"},
                                            {"written_off", "Written off"},
                                            {"settled", "Settled"},
                                            {"sold", "Sold"},
                                            {"discharged", "Discharged"},
                                            {"cancelled", "Canceled"},
                                            {"uncollectible", "Uncollectible"},
                                            {NULL, NULL}};

    return look_up(titles, stage);
}

const char *tl_hold_title(const char *hold)
{
    static const char *const titles[][2] = {{"cease", "cease request"},
                                            {"dispute_validation", "dispute awaiting verification"},
                                            {"dispute_fcra", "credit report dispute"},
                                            {"dispute_fcba", "billing error"},
                                            {"bankruptcy_stay", "bankruptcy"},
                                            {"discharged", "discharged in bankruptcy"},
                                            {"scra", "military service"},
                                            {"idtheft_block", "identity theft"},
                                            {"trafficking_block", "human trafficking"},
                                            {"attorney", "has an attorney"},
                                            {"timebarred", "time-barred"},
                                            {"obsolete", "too old to report"},
                                            {"fraud_investigation", "fraud investigation"},
                                            {"regulator", "regulator's order"},
                                            {"moratorium_uk", "breathing space (UK)"},
                                            {"manual", "set by staff"},
                                            {"unconfirmed_report", "another owner's report"},
                                            {NULL, NULL}};

    return look_up(titles, hold);
}

static void add_bytes(struct tl_line *line, const char *text, size_t len)
{
    const size_t at = strlen(line->text);

    if (len > sizeof line->text - 1u - at)
        for (len = sizeof line->text - 1u - at; len > 0 && ((uint8_t)text[len] & 0xc0u) == 0x80u;)
            len--;
    (void)memcpy(line->text + at, text, len);
    line->text[at + len] = '\0';
}

void tl_line_add(struct tl_line *line, const char *text)
{
    if (text != NULL)
        add_bytes(line, text, strlen(text));
}

void tl_line_number(struct tl_line *line, int64_t number)
{
    char text[24];

    TL_FORMAT(text, "%" PRId64, number);
    tl_line_add(line, text);
}

void tl_line_money(struct tl_line *line, int64_t minor)
{
    const bool dollars = line->currency == TL_USD;
    char text[TL_MONEY_TEXT];

    (void)tl_money_text(text, minor, line->currency, dollars ? TL_MONEY_GROUPED : TL_MONEY_FULL);
    if (dollars)
        tl_line_add(line, minor < 0 ? "-$" : "$");
    tl_line_add(line, text + (dollars && minor < 0));
}

void tl_line_day(struct tl_line *line, int32_t day)
{
    const struct tl_civil date = tl_date_to_civil(day);
    char text[40];

    TL_FORMAT(text, "%.3s %d, %d", tl_month_name(date.month), (int)date.day, (int)date.year);
    tl_line_add(line, text);
}

void tl_line_word(struct tl_line *line, const char *word)
{
    static const char *const words[][2] = {{"sms", "text"},
                                           {"voice", "recorded call"},
                                           {"not_mine", "not their debt"},
                                           {"idtheft", "identity theft"},
                                           {"timebarred", "time-barred"},
                                           {"fortnight", "two weeks"},
                                           {"unauthorised", "unauthorized"},
                                           {"predue_reminder", "reminder before the due date"},
                                           {"autodial", "recorded calls"},
                                           {"esign", "electronic notices"},
                                           {"skip", "cannot be found"},
                                           {"not_in_service", "number not in service"},
                                           {"third_party", "third party"},
                                           {"debtor", "customer"},
                                           {"campaign", "campaign contact"},
                                           {"demand", "demand letter"},
                                           {"dispute_answer", "answer to the dispute"},
                                           {"scra_checked_on", "the military status check"},
                                           {"instalments", "installments"},
                                           {"instalments_left", "installments left"},
                                           {NULL, NULL}};
    size_t at = strlen(line->text);

    tl_line_add(line, look_up(words, word));
    for (; line->text[at] != '\0'; at++)
        if (line->text[at] == '_')
            line->text[at] = ' ';
}

/* Names of members and texts of users stay as they are. */
static void add_text(struct tl_line *line, const char *key, const char *text)
{
    int32_t day;

    if (tl_ends_with(key, "_on") && tl_date_parse(tl_bytes_str(text), &day))
        tl_line_day(line, day);
    else if (strcmp(key, "to") == 0 || strcmp(key, "from") == 0)
        tl_line_add(line, tl_stage_title(text));
    else if (strcmp(key, "hold") == 0)
        tl_line_add(line, tl_hold_title(text));
    else if (strstr(" agency buyer member why note payment court firm counsel ", key) != NULL)
        tl_line_add(line, text);
    else
        tl_line_word(line, text);
}

/* False: the value is missing, empty or 0. */
static bool add_value(struct tl_line *line, const char *key, const struct tl_json *value)
{
    const char *text = tl_json_chars(value);
    int64_t number = 0;

    if (text != NULL)
        add_text(line, key, text);
    else if (tl_json_number(value, &number))
        (tl_ends_with(key, "_minor") ? tl_line_money : tl_line_number)(line, number);
    return text != NULL ? text[0] != '\0' : number != 0;
}

void tl_line_fill(struct tl_line *line, const char *pattern, const struct tl_json *values)
{
    size_t part = 0;
    bool whole = true;

    for (const char *at = pattern; at != NULL && *at != '\0'; at++) {
        TL_EMPTY_TEXT(key);

        if (*at == '[') {
            part = strlen(line->text);
            whole = true;
        } else if (*at == ']' && !whole) {
            line->text[part] = '\0';
        } else if (*at == '{') {
            tl_text_set(&key, "%.*s", (int)strcspn(at + 1, "}"), at + 1);
            whole = add_value(line, key, tl_json_get(values, key)) && whole;
            at += strlen(key) + 1u;
        } else if (*at != ']') {
            add_bytes(line, at, 1);
        }
    }
}

void tl_line_set(struct tl_line *line, struct tl_json *row, const char *key)
{
    char *text = line->text + strspn(line->text, " ");

    text[0] = (char)toupper((unsigned char)text[0]);
    tl_json_set_filled(row, key, text);
    line->text[0] = '\0';
}
