/* Adds up a week's money by currency, and puts it into words. */
#include "private.h"

#include "records/books_reading.h"
#include "records/payers.h"
#include "reporting/receipt_key.h"

/* Lends the sums of a currency. */
static struct tl_json *sum_of(struct tl_json *sums, int64_t currency)
{
    struct tl_json *sum = NULL;

    for (size_t i = 0; i < tl_json_count(sums) && sum == NULL; i++)
        if (tl_json_get_int(tl_json_at(sums, i), "currency") == currency)
            sum = tl_json_keep(tl_json_at(sums, i));
    if (sum == NULL) {
        sum = TL_OBJECT(TL_INT("currency", currency), TL_INT("collected_minor", 0),
                        TL_TREE("shares", tl_json_array()));
        tl_json_add(sums, tl_json_keep(sum));
    }
    tl_json_free(sum);
    return sum;
}

void tl_money_week_collected(void *sums, const char *list, const struct tl_json *row)
{
    static const char *const keys[] = {"collected_minor", "unexplained_decrease_minor"};
    const int64_t currency = tl_run_currency(row);

    (void)list;
    for (size_t i = 0; i < TL_COUNT(keys); i++)
        tl_json_raise(sum_of(sums, currency), keys[i], tl_json_get_int(row, keys[i]));
}

/* The count of `collected` is net of what went back, and can be below zero. */
void tl_money_week_payment(void *sums, const char *list, const struct tl_json *row)
{
    const int64_t gross = tl_json_get_int(row, "gross_minor");
    const char *what = NULL;
    struct tl_json *share;
    struct tl_json *shares;

    (void)list;
    if (tl_json_has_str(row, "kind", "payment") && gross > 0)
        what = "payments";
    else if (tl_json_has_str(row, "kind", "refund") && gross < 0)
        what = "refunds";
    else if (tl_json_has_str(row, "kind", "return") && gross < 0)
        what = tl_json_has_str(row, "method", "card") ? "chargebacks" : "returns";
    if (what == NULL)
        return;
    share = TL_OBJECT(TL_STR("what", what));
    tl_json_share(share, row, "customer case dated reference record");
    shares = tl_json_keep(tl_json_get(sum_of(sums, tl_run_currency(row)), "shares"));
    tl_json_add(shares, share);
    tl_json_free(shares);
}

/* The report has a row for each invoice, and one check counts once however many it paid. */
static void count_receipts(struct tl_json *sum, const struct tl_json *payers)
{
    struct tl_json *seen = tl_json_object();

    TL_EACH_ITEM (share, tl_json_get(sum, "shares")) {
        const char *customer = tl_json_get_chars(share, "customer");
        char key[TL_RECEIPT_KEY];
        int32_t day;

        if (!tl_date_parse(tl_bytes_str(tl_json_get_str(share, "dated")), &day))
            day = 0;
        TL_TEXT(receipt, "%s %s\n%s", tl_json_get_str(share, "what"),
                tl_receipt_key(key, day, tl_bytes_str(tl_json_get_str(share, "reference")),
                               tl_json_get_int(share, "record")),
                customer != NULL ? tl_payer_of(payers, customer) : tl_json_get_str(share, "case"));
        tl_json_raise(sum, tl_json_get_str(share, "what"), tl_json_get(seen, receipt) == NULL);
        tl_json_set_bool(seen, receipt, true);
    }
    tl_json_free(seen);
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
    struct tl_json *payers = tl_payers_load(records, NULL);
    struct tl_json *lines = tl_json_array();

    TL_EACH_ITEM (row, taken) {
        struct tl_json *sum = sum_of(sums, tl_run_currency(row));

        tl_json_raise(sum, "taken_back", 1);
        tl_json_raise(sum, "taken_back_minor", tl_json_get_int(row, "amount_minor"));
    }
    TL_EACH_ITEM (item, sums) {
        struct tl_json *sum = sum_of(sums, tl_json_get_int(item, "currency"));

        count_receipts(sum, payers);
        week_add(lines, sum, connected);
        taken_back_add(lines, sum);
    }
    tl_json_free(payers);
    tl_json_free(taken);
    return lines;
}
