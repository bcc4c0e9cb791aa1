/* Words a debt's prediction and its customer's habit. */
#include "private.h"

#include "records/predictions.h"
#include "reporting/receivables.h"
#include "reporting/table.h"
#include "web/words.h"
#include "workspace/inside.h"

static struct tl_records *records_of(struct tl_page *page, const char *hex, struct tl_id *id)
{
    struct tl_records *records;

    return tl_unhex(id->b, sizeof id->b, hex) &&
                   tl_workspace_records(page->ws, &records, &(struct tl_why){0}) == TL_OK
               ? records
               : NULL;
}

static void set_day(struct tl_json *to, const char *key, int32_t day)
{
    if (day != TL_DATE_NONE)
        tl_json_set(to, key, tl_say_day(day));
}

/* A prediction knows nothing of what was agreed after it was made. */
static bool is_overtaken(struct tl_page *page, const char *id, int32_t made_on)
{
    struct tl_casebook *book;

    if (tl_workspace_book(page->ws, &book, &(struct tl_why){0}) != TL_OK)
        return false;
    TL_CASE_OF (c, book, id)
        return tl_receivable_promised(c) &&
               tl_db_number(
                   book->db, "SELECT count(*) FROM leaf WHERE leaf IN (?, ?) AND date >= ?",
                   TL_VALUES((int64_t)c->deal_leaf, (int64_t)c->promise_leaf, TL_DATE(made_on)),
                   0) > 0;
    return false;
}

struct tl_json *tl_case_prediction(struct tl_page *page, const char *id)
{
    struct tl_id case_id;
    struct tl_records *records = records_of(page, id, &case_id);
    struct tl_prediction prediction;
    struct tl_json *card;
    struct tl_json *reasons;

    if (records == NULL || !tl_prediction_of(records, &case_id, &prediction) ||
        is_overtaken(page, id, prediction.made_on))
        return NULL;
    card = tl_json_object();
    reasons = tl_json_array();
    set_day(card, "expected", prediction.expected_on);
    set_day(card, "earliest", prediction.earliest_on);
    set_day(card, "latest", prediction.latest_on);
    set_day(card, "made", prediction.made_on);
    for (size_t i = 0; i < TL_PREDICTION_REASONS && prediction.reason[i][0] != '\0'; i++)
        tl_json_add(reasons, tl_say_sentence(prediction.reason[i]));
    tl_json_set(card, "why", reasons);
    return card;
}

static struct tl_json *lateness(int32_t days)
{
    if (days == 0)
        return tl_json_str("on the due date");
    return tl_say("%d day%s %s", abs(days), abs(days) == 1 ? "" : "s", days < 0 ? "early" : "late");
}

struct tl_json *tl_case_habit(struct tl_page *page, const char *id)
{
    struct tl_id case_id;
    struct tl_records *records = records_of(page, id, &case_id);
    struct tl_customer_id customer;
    struct tl_pay_habit habit;
    struct tl_json *card;

    if (records == NULL)
        return NULL;
    customer = tl_customer_id_of_case(records, &case_id);
    if (!tl_pay_habit_of(records, &customer, &habit) || habit.counted == 0)
        return NULL;
    card = TL_OBJECT(TL_TREE("usual", lateness(habit.usual_days)));
    if (habit.earliest_days != habit.latest_days) {
        tl_json_set(card, "fastest", lateness(habit.earliest_days));
        tl_json_set(card, "slowest", lateness(habit.latest_days));
    }
    tl_json_set(card, "on_time",
                tl_say("%d of the last %d", (int)habit.paid_on_time, (int)habit.counted));
    tl_json_set(card, "paid", tl_say_number(habit.paid));
    set_day(card, "last_paid", habit.last_paid_on);
    if (habit.estimated > 0)
        tl_json_set(card, "estimated", tl_say_number(habit.estimated));
    if (habit.worse_on != TL_DATE_NONE) {
        tl_json_set(card, "before", lateness(habit.earlier_days));
        tl_json_set(card, "lately", lateness(habit.recent_days));
    }
    return card;
}
