/* Adds up a week's money by currency, and puts it into words. */
#include "private.h"

#include "records/books_reading.h"

static void add_to(struct tl_json *sums, int64_t currency, const char *key, int64_t more)
{
    struct tl_json *sum = NULL;

    for (size_t i = 0; i < tl_json_count(sums) && sum == NULL; i++)
        if (tl_json_get_int(tl_json_at(sums, i), "currency") == currency)
            sum = tl_json_keep(tl_json_at(sums, i));
    if (sum == NULL) {
        sum = TL_OBJECT(TL_INT("currency", currency), TL_INT("collected_minor", 0));
        tl_json_add(sums, tl_json_keep(sum));
    }
    tl_json_raise(sum, key, more);
    tl_json_free(sum);
}

void tl_money_week_collected(void *sums, const char *list, const struct tl_json *row)
{
    static const char *const keys[] = {"collected_minor", "unexplained_decrease_minor"};
    const int64_t currency = tl_run_currency(row);

    (void)list;
    for (size_t i = 0; i < TL_COUNT(keys); i++)
        add_to(sums, currency, keys[i], tl_json_get_int(row, keys[i]));
}

/* The count of `collected` is net of what went back, and can be below zero. */
void tl_money_week_payment(void *sums, const char *list, const struct tl_json *row)
{
    const int64_t currency = tl_run_currency(row);
    const int64_t gross = tl_json_get_int(row, "gross_minor");

    (void)list;
    if (tl_json_has_str(row, "kind", "payment") && gross > 0)
        add_to(sums, currency, "payments", 1);
    else if (tl_json_has_str(row, "kind", "refund") && gross < 0)
        add_to(sums, currency, "refunds", 1);
    else if (tl_json_has_str(row, "kind", "return") && gross < 0)
        add_to(sums, currency, tl_json_has_str(row, "method", "card") ? "chargebacks" : "returns",
               1);
}

static void week_add(struct tl_json *lines, const struct tl_json *sum, bool connected)
{
    static const char *const back[][2] = {
        {"returns", "returned payment"}, {"chargebacks", "chargeback"}, {"refunds", "refund"}};
    const int64_t payments = tl_json_get_int(sum, "payments");
    char text[TL_ROUTINE_TEXT] = "";

    tl_run_append(text, "in the last %d days: ", TL_MONEY_WEEK_DAYS);
    if (payments == 0)
        tl_run_append(text, "no payments");
    else
        tl_run_append(text, "%" PRId64 " payment%s", payments, tl_run_plural(payments));
    for (size_t i = 0; i < TL_COUNT(back); i++) {
        const int64_t count = tl_json_get_int(sum, back[i][0]);

        if (count > 0)
            tl_run_append(text, ", %" PRId64 " %s%s", count, back[i][1], tl_run_plural(count));
    }
    tl_run_append(text, ", net ");
    tl_run_append_money(text, sum, "collected_minor");
    if (tl_json_get_int(sum, "unexplained_decrease_minor") != 0) {
        tl_run_append(text, "; besides, your %s show ", connected ? "books" : "lists");
        tl_run_append_money(text, sum, "unexplained_decrease_minor");
        tl_run_append(text, " less owed");
    }
    tl_json_add(lines, tl_json_str(text));
}

static void taken_back_add(struct tl_json *lines, const struct tl_json *sum)
{
    const int64_t count = tl_json_get_int(sum, "taken_back");
    char text[TL_ROUTINE_TEXT] = "";

    if (count == 0)
        return;
    tl_run_append(text, "in the last %d days, your books took back ", TL_TAKEN_BACK_DAYS);
    tl_run_append_money(text, sum, "taken_back_minor");
    tl_run_append(text, " of %" PRId64 " payment%s, as when a check bounces; Today says whose",
                  count, tl_run_plural(count));
    tl_json_add(lines, tl_json_str(text));
}

struct tl_json *tl_money_week_lines(struct tl_json *sums, struct tl_records *records)
{
    const bool connected = tl_books_are_connected(records, true);
    struct tl_json *taken = tl_books_taken_back(records);
    struct tl_json *lines = tl_json_array();

    TL_EACH_ITEM (row, taken) {
        const int64_t currency = tl_run_currency(row);

        add_to(sums, currency, "taken_back", 1);
        add_to(sums, currency, "taken_back_minor", tl_json_get_int(row, "amount_minor"));
    }
    TL_EACH_ITEM (sum, sums) {
        week_add(lines, sum, connected);
        taken_back_add(lines, sum);
    }
    tl_json_free(taken);
    return lines;
}
