/* The four figures at the top of the Portfolio page. */
#include "portfolio.h"

#include "aging.h"

#include "base/currency.h"
#include "charts/chart.h"
#include "web/words.h"

#define PERIODS_MAX 12u

/* To the nearest; a half goes up. */
static int64_t rounded(int64_t number, int64_t unit)
{
    return number / unit + (number % unit * 2 >= unit);
}

/* $9,999.00, $440,100 or $4.82M, rounded.  The link has the exact amount. */
static struct tl_json *say_briefly(int64_t minor, int64_t number)
{
    const struct tl_currency *currency = tl_currency_numbered(number);
    struct tl_json *digits;
    struct tl_json *text;
    int64_t unit = 1;
    bool dollars;

    for (uint32_t i = 0; currency != NULL && i < currency->decimals; i++)
        unit *= 10;
    if (currency == NULL || minor / unit < 10000)
        return tl_say_money(minor, number);
    dollars = strcmp(currency->code, "USD") == 0;
    if (rounded(minor, unit) < 1000000) {
        digits = tl_say_number(rounded(minor, unit));
    } else {
        const bool millions = rounded(minor, unit * 10000) < 100000;
        const int64_t hundredths = rounded(minor, unit * (millions ? 10000 : 10000000));

        digits = tl_say("%lld.%02d%s", (long long)(hundredths / 100), (int)(hundredths % 100),
                        millions ? "M" : "B");
    }
    text = dollars ? tl_say("$%s", tl_json_chars(digits))
                   : tl_say("%s %s", tl_json_chars(digits), currency->code);
    tl_json_free(digits);
    return text;
}

static struct tl_json *headline(const char *term, struct tl_json *cell)
{
    return TL_OBJECT(TL_STR("term", term), TL_TREE("value", cell));
}

static struct tl_json *amount(const char *term, const struct tl_shown *shown, const char *key)
{
    struct tl_json *cell = tl_shown_cell(shown, shown->total, key);

    tl_json_set(cell, "text", say_briefly(tl_json_get_int(shown->total, key), shown->currency));
    return headline(term, cell);
}

/* It takes the two values. */
static void set_note(struct tl_json *item, struct tl_json *first, const char *between,
                     struct tl_json *second, const char *after)
{
    tl_json_set(item, "note",
                tl_say("%s%s%s%s", first != NULL ? tl_json_chars(first) : "", between,
                       second != NULL ? tl_json_chars(second) : "", after));
    tl_json_free(first);
    tl_json_free(second);
}

static void set_meter(struct tl_json *item, int64_t part, int64_t whole, enum tl_chart_color color)
{
    tl_json_set(item, "meter", tl_chart_meter(&(struct tl_chart_part){part, color}, 1, whole));
}

static void set_change(struct tl_json *item, int64_t now, int64_t before)
{
    if (now != before)
        tl_json_set_str(item, now > before ? "better" : "worse", now > before ? "Up" : "Down");
}

static struct tl_json *owed(const struct tl_counts *counts)
{
    const struct tl_json *row = tl_counts_last(counts, "aging");
    const int64_t all = tl_json_get_int(row, "net_owed_minor");
    const int64_t late = tl_json_get_int(row, "past_due_minor");
    struct tl_json *item =
        headline("Owed", tl_portfolio_cell("", true, say_briefly(all, counts->currency),
                                           tl_aging_link(counts->currency, NULL, NULL)));

    set_note(item, tl_say_count(tl_json_get_int(row, "open"), "open case", "open cases"), ", ",
             say_briefly(late, counts->currency), " past due");
    set_meter(item, late, all, TL_CHART_BLUE);
    return item;
}

static struct tl_json *collected(const struct tl_counts *counts)
{
    const struct tl_shown shown = tl_counts_over_time(counts);
    const int64_t now = tl_json_get_int(shown.total, "collected_minor");
    const int64_t before = tl_json_get_int(tl_counts_last(counts, "before"), "collected_minor");
    struct tl_json *item = amount("Collected", &shown, "collected_minor");
    int64_t value[PERIODS_MAX];
    struct tl_chart_series series = {.value = value};

    for (; series.count < shown.count && series.count < PERIODS_MAX; series.count++)
        value[series.count] =
            tl_json_get_int(tl_shown_row(&shown, series.count), "collected_minor");
    set_change(item, now, before);
    set_note(item, NULL,
             now != before ? "from " : "As before: ", say_briefly(before, shown.currency), "");
    tl_json_set(item, "spark", tl_chart_spark(&series));
    return item;
}

static struct tl_json *without_staff(const struct tl_counts *counts)
{
    const struct tl_shown shown = tl_counts_over_time(counts);
    const int64_t alone = tl_json_get_int(shown.total, "resolved_without_staff");
    const int64_t all = tl_json_get_int(shown.total, "resolved");
    struct tl_json *item =
        headline("Resolved without staff", tl_shown_cell(&shown, shown.total, "without_staff_bp"));

    if (all == 0) {
        set_note(item, NULL, "No case was paid or settled", NULL, "");
        return item;
    }
    set_note(item, tl_say_number(alone), " of ", tl_say_count(all, "case", "cases"),
             " paid or settled");
    set_meter(item, alone, all, TL_CHART_GREEN);
    return item;
}

static struct tl_json *promises(const struct tl_counts *counts)
{
    const struct tl_shown shown = tl_counts_figure(counts, TL_REPORT_BY_COLLECTOR);
    struct tl_json *item = headline("Promises kept", tl_shown_cell(&shown, shown.total, "kept_bp"));

    if (tl_json_get(shown.total, "kept_bp") == NULL) {
        set_note(item, NULL, "No promise came due", NULL, "");
        return item;
    }
    set_note(item, tl_say_number(tl_json_get_int(shown.total, "kept")), " kept, ",
             tl_say_number(tl_json_get_int(shown.total, "broken")), " broken");
    set_meter(item, tl_json_get_int(shown.total, "kept_bp"), 10000, TL_CHART_AMBER);
    return item;
}

static struct tl_json *days_of_sales(const struct tl_json *dso, int64_t currency)
{
    struct tl_json *link = tl_aging_link(currency, tl_json_get_chars(dso, "until"), NULL);
    struct tl_json *item = headline(
        "Days sales outstanding",
        tl_portfolio_cell("", true, tl_say_count(tl_json_get_int(dso, "dso_days"), "day", "days"),
                          link));

    set_note(item, say_briefly(tl_json_get_int(dso, "sales_minor"), currency),
             " of sales in 90 days", NULL, "");
    return item;
}

/* An agency has its creditors' invoices, but no sales. */
struct tl_json *tl_card_headlines(const struct tl_counts *counts)
{
    const struct tl_json *dso = tl_counts_last(counts, "dso");
    const bool sells =
        tl_json_get(dso, "dso_days") != NULL && tl_counts_last(counts, "creditor") == NULL;
    struct tl_json *all = tl_json_array();

    tl_json_add(all, owed(counts));
    tl_json_add(all, collected(counts));
    tl_json_add(all, without_staff(counts));
    tl_json_add(all, sells ? days_of_sales(dso, counts->currency) : promises(counts));
    return all;
}
