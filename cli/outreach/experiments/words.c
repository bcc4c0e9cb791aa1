/* Says what an experiment tries, and what it can detect. */
#include "messages/response.h"
#include "private.h"

#define VAGUE_BP 2000 /* few changes do that much */

const char *tl_experiment_varies(const struct tl_experiment_row *row)
{
    return tl_name_of(&tl_varies_names, (uint8_t)row->varies);
}

static const char *template_title(const char *file)
{
    static const char *const titles[][2] = {
        {"/reminder_1.", "the first reminder"},
        {"/reminder_2.", "the second reminder"},
        {"/reminder_3.", "later reminders"},
        {"/predue_reminder.", "the reminder before the due date"},
        {"/text_reminder.", "reminders by text"}};

    for (size_t i = 0; i < TL_COUNT(titles); i++)
        if (strstr(file, titles[i][0]) != NULL)
            return titles[i][1];
    return "the text before the due date";
}

static const char *or_none(const char *days)
{
    return days[0] != '\0' ? days : "none";
}

const char *tl_experiment_what(char out[TL_EXPERIMENT_WHAT_TEXT],
                               const struct tl_experiment_row *row)
{
    const size_t cap = TL_EXPERIMENT_WHAT_TEXT;
    const bool has_subject = row->asked[0] != '\0';

    if (row->varies == TL_VARIES_HOUR)
        tl_shorten(out, cap, "Reminders from %s instead of %s", row->trial, row->usual);
    else if (row->varies == TL_VARIES_CHANNEL && strcmp(row->asked, TL_RESPONSE_WORD) == 0)
        TL_FORMAT_INTO(out, cap, "Reminders that follow each customer’s response");
    else if (row->varies == TL_VARIES_CHANNEL)
        tl_shorten(out, cap, "Reminders by %s first instead of %.*s", row->asked,
                   (int)strcspn(row->usual, ","), row->usual);
    else if (row->varies == TL_VARIES_WORDING)
        tl_shorten(out, cap, "Other wording of %s%s%s%s%s", template_title(row->subject),
                   strncmp(row->subject, "es/", 3) == 0 ? " in Spanish" : "",
                   has_subject ? ", with the subject “" : "", row->asked, has_subject ? "”" : "");
    else if (row->varies == TL_VARIES_TIMING)
        tl_shorten(out, cap, "Days of reminders: %s instead of %s", or_none(row->trial),
                   or_none(row->usual));
    else if (row->trial[0] == '\0')
        tl_shorten(out, cap, "No call on day %s", row->usual);
    else
        tl_shorten(out, cap, "A call on day %s instead of none", row->trial);
    return out;
}

void tl_outlook_set(struct tl_json *to, int64_t customers, int64_t share)
{
    const int64_t trial = (customers * share + 50) / 100;
    const int64_t bp = tl_detectable_bp(customers - trial, trial);
    const int64_t points = bp < 100 ? 1 : (bp + 50) / 100;
    char text[TL_EXPERIMENT_WHAT_TEXT];

    if (trial < TL_ARM_SIZE_MIN || customers - trial < TL_ARM_SIZE_MIN)
        TL_SET_TEXT(text,
                    "An experiment needs %d customers in each arm, and you have %" PRId64
                    " in all who can take part.",
                    TL_ARM_SIZE_MIN, customers);
    else
        TL_SET_TEXT(text,
                    "With %" PRId64 " customers, an experiment can detect a difference of %" PRId64
                    " point%s or more in the share paid, four times in five.%s",
                    customers, points, points == 1 ? "" : "s",
                    bp >= VAGUE_BP ? " Few changes do that much, so expect “Cannot tell”." : "");
    TL_SET(to, TL_INT("customers", customers), TL_INT("trial_customers", trial),
           TL_INT("detectable_bp", bp), TL_STR("outlook", text));
}

void tl_experiment_days_set(struct tl_json *to, const struct tl_experiment_row *row)
{
    const int32_t ends_on = tl_experiment_ends_on(row);

    tl_json_set_str(to, "ends_on", TL_DATE(ends_on));
    if (row->state != TL_EXPERIMENT_STOPPED)
        tl_json_set_str(to, "verdict_on",
                        TL_DATE(row->state >= TL_EXPERIMENT_DECIDED
                                    ? (int32_t)row->counted_on
                                    : ends_on + TL_VERDICT_WAIT_DAYS + 1));
}
