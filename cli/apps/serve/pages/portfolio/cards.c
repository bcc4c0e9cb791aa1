/* The cards with charts on the Portfolio page. */
#include "portfolio.h"

#include "aging.h"

#include "base/currency.h"
#include "charts/chart.h"
#include "web/words.h"

#include <stdckdint.h>

#define PERIODS_MAX  12u
#define CHART_PIXELS 270u /* the chart is as tall as the aging beside it */
#define RANKED_MAX   5u   /* the table has all */

/* Lends a text until `texts` is freed.  NULL gives NULL. */
static const char *hold(struct tl_json *texts, struct tl_json *take)
{
    if (take != NULL)
        tl_json_add(texts, take);
    return tl_json_chars(take);
}

static struct tl_json *card_of(const struct tl_shown *shown)
{
    return TL_OBJECT(TL_STR("heading", shown->view->title),
                     TL_TREE("table", tl_shown_table(shown)));
}

static struct tl_json *bar_of(const struct tl_shown *shown, const struct tl_json *row,
                              const char *key, struct tl_json *meter)
{
    return TL_OBJECT(TL_TREE("name", tl_shown_name(shown, row)),
                     TL_TREE("value", tl_shown_cell(shown, row, key)), TL_TREE("meter", meter));
}

static const char *money(struct tl_json *texts, const struct tl_json *row, const char *key)
{
    return hold(texts, tl_say_money(tl_json_get_int(row, key), tl_json_get_int(row, "currency")));
}

static const char *rate(struct tl_json *texts, const struct tl_json *row, const char *key)
{
    return hold(texts, tl_say_rate(tl_json_get_int(row, key)));
}

/* ---- collected ---- */

struct tl_chart_unit tl_portfolio_unit(int64_t number)
{
    const struct tl_currency *currency = tl_currency_numbered(number);

    if (currency == NULL)
        return (struct tl_chart_unit){.decimals = 0};
    return (struct tl_chart_unit){.before = strcmp(currency->code, "USD") == 0 ? "$" : NULL,
                                  .decimals = currency->decimals};
}

static struct tl_chart_point point_of(const struct tl_shown *shown, const struct tl_json *row,
                                      struct tl_json *texts)
{
    struct tl_json *cell = tl_shown_cell(shown, row, "collected_minor");
    const char *name = hold(texts, tl_shown_name(shown, row));
    const int brief = shown->view->by == TL_REPORT_BY_MONTH ? 3 : (int)strcspn(name, ",");
    const bool running =
        shown->view->by == TL_REPORT_BY_MONTH && row == tl_shown_row(shown, shown->count - 1);

    tl_json_add(texts, cell);
    return (struct tl_chart_point){
        .label = hold(texts, tl_say("%.*s", brief, name)),
        .title = hold(texts, tl_say("%s: %s%s", name, money(texts, row, "collected_minor"),
                                    running ? " so far" : "")),
        .later = running,
        .href = tl_json_get_chars(cell, "link")};
}

static struct tl_json *collected_chart(const struct tl_shown *shown)
{
    static const char *const keys[] = {"by_agencies_minor", "with_staff_minor",
                                       "without_staff_minor"};
    static const enum tl_chart_color colors[] = {TL_CHART_BLUE, TL_CHART_GRAY, TL_CHART_GREEN};
    struct tl_chart_point point[PERIODS_MAX];
    int64_t value[3][PERIODS_MAX];
    struct tl_json *texts = tl_json_array();
    struct tl_chart chart = {.unit = tl_portfolio_unit(shown->currency),
                             .point = point,
                             .height = CHART_PIXELS,
                             .points = shown->count < PERIODS_MAX ? shown->count : PERIODS_MAX};
    struct tl_json *tree;

    for (size_t i = 0; i < chart.points; i++)
        point[i] = point_of(shown, tl_shown_row(shown, i), texts);
    for (size_t s = tl_json_get_int(shown->total, keys[0]) != 0 ? 0 : 1; s < 3; s++) {
        for (size_t i = 0; i < chart.points; i++)
            value[s][i] = tl_json_get_int(tl_shown_row(shown, i), keys[s]);
        chart.series[s] =
            (struct tl_chart_series){.name = tl_view_column(shown->view, keys[s])->label,
                                     .color = colors[s],
                                     .value = value[s],
                                     .count = chart.points};
    }
    chart.summary =
        hold(texts, tl_say("A chart of %s in all, of which %s came without staff. It begins with "
                           "%s and ends with %s.",
                           money(texts, shown->total, "collected_minor"),
                           money(texts, shown->total, keys[2]),
                           money(texts, tl_shown_row(shown, 0), "collected_minor"),
                           money(texts, tl_shown_row(shown, shown->count - 1), "collected_minor")));
    tree = tl_chart_bars(&chart);
    tl_json_free(texts);
    return tree;
}

struct tl_json *tl_card_collected(const struct tl_counts *counts)
{
    const struct tl_shown shown = tl_counts_over_time(counts);
    const struct tl_json *months = tl_counts_rows(counts, "collected");
    struct tl_json *card = card_of(&shown);
    int64_t unexplained = 0;
    bool fits = true;

    for (size_t i = 0; fits && i < tl_json_count(months); i++)
        if (tl_json_get_int(tl_json_at(months, i), "currency") == counts->currency)
            fits = !ckd_add(&unexplained, unexplained,
                            tl_json_get_int(tl_json_at(months, i), "unexplained_decrease_minor"));
    /* An agency's database also has its creditors' lists. */
    if (fits && unexplained != 0 && tl_counts_last(counts, "creditor") == NULL)
        tl_json_set(card, "unexplained", tl_say_money(unexplained, counts->currency));
    if (shown.total != NULL)
        tl_json_set(card, "chart", collected_chart(&shown));
    return card;
}

/* ---- owed, and roll rates ---- */

struct tl_json *tl_card_owed(const struct tl_counts *counts)
{
    const struct tl_json *row = tl_counts_last(counts, "aging");

    return TL_OBJECT(TL_BOOL("counted", true),
                     TL_TREE("aging", row != NULL ? tl_aging_card(row, NULL) : NULL));
}

struct tl_json *tl_card_moves(const struct tl_counts *counts)
{
    const struct tl_shown shown = tl_counts_figure(counts, TL_REPORT_BY_MOVE);
    struct tl_json *card = card_of(&shown);
    struct tl_json *bars = tl_json_array();
    struct tl_json *texts = tl_json_array();

    for (size_t i = 0; i < shown.count; i++) {
        const struct tl_json *row = tl_shown_row(&shown, i);
        const int64_t cases = tl_json_get_int(row, "cases");
        const struct tl_chart_part parts[] = {
            {tl_json_get_int(row, "paid"), TL_CHART_GREEN},
            {tl_json_get_int(row, "better"), TL_CHART_BLUE},
            {tl_json_get_int(row, "same") + tl_json_get_int(row, "ended"), TL_CHART_GRAY},
            {tl_json_get_int(row, "worse"), TL_CHART_AMBER}};
        struct tl_json *bar = bar_of(&shown, row, "roll_bp", tl_chart_meter(parts, 4, cases));

        tl_json_set_str(bar, "share", "worse");
        tl_json_set(bar, "note",
                    tl_say("%s of %s got worse, %s paid",
                           hold(texts, tl_say_number(parts[3].value)),
                           hold(texts, tl_say_count(cases, "case", "cases")),
                           hold(texts, tl_say_number(parts[0].value))));
        tl_json_add(bars, bar);
    }
    tl_json_set(card, "bars", bars);
    tl_json_free(texts);
    return card;
}

/* ---- recovery by month of placement ---- */

#define AGES 7u /* 0, 30, ... 180 days */

/* A month has a point where all of its placements are old enough, so that one line has one base. */
static size_t curve_of(const struct tl_json *row, int64_t value[AGES])
{
    size_t count = 1;

    value[0] = 0;
    for (; count < AGES; count++) {
        char base[24];
        char share[24];

        TL_FORMAT(base, "base_%d_minor", (int)count * 30);
        TL_FORMAT(share, "recovery_%d_bp", (int)count * 30);
        if (tl_json_get(row, share) == NULL ||
            tl_json_get_int(row, base) != tl_json_get_int(row, "placed_minor"))
            break;
        value[count] = tl_json_get_int(row, share);
    }
    return count;
}

/* Of the last six months that have a line, the newest and at most three more, evenly apart. */
static size_t choose_months(const struct tl_shown *shown,
                            const struct tl_json *chosen[TL_CHART_SERIES_MAX])
{
    const struct tl_json *drawn[6];
    int64_t value[AGES];
    size_t count = 0;
    size_t taken = 0;

    for (size_t i = shown->count; i > 0 && count < 6; i--)
        if (curve_of(tl_shown_row(shown, i - 1), value) > 1)
            drawn[count++] = tl_shown_row(shown, i - 1);
    for (size_t i = 0; i<count; i += count> TL_CHART_SERIES_MAX ? 2 : 1)
        chosen[taken++] = drawn[i];
    return taken;
}

static struct tl_json *recovery_chart(const struct tl_shown *shown)
{
    static const struct tl_chart_point ages[AGES] = {
        {.label = "0"},   {.label = "30"},  {.label = "60"}, {.label = "90"},
        {.label = "120"}, {.label = "150"}, {.label = "180"}};
    const struct tl_json *month[TL_CHART_SERIES_MAX];
    const size_t months = choose_months(shown, month);
    int64_t value[TL_CHART_SERIES_MAX][AGES];
    struct tl_chart chart = {.summary = "A chart of the share recovered.",
                             .unit = {.after = "%", .decimals = 2},
                             .point = ages,
                             .points = AGES};
    struct tl_json *texts = tl_json_array();
    struct tl_json *tree;

    for (size_t s = 0; s < months; s++) {
        const size_t count = curve_of(month[s], value[s]);
        const char *name = hold(texts, tl_shown_name(shown, month[s]));
        const char *share = hold(texts, tl_say_rate(value[s][count - 1]));

        chart.series[s] =
            (struct tl_chart_series){.color = (enum tl_chart_color)s,
                                     .value = value[s],
                                     .count = count,
                                     .end = hold(texts, tl_say("%.3s %s", name, share))};
        chart.summary = hold(texts, tl_say("%s %s: %s after %s days.", chart.summary, name, share,
                                           ages[count - 1].label));
    }
    tree = months > 0 ? tl_chart_lines(&chart) : NULL;
    tl_json_free(texts);
    return tree;
}

struct tl_json *tl_card_recovery(const struct tl_counts *counts)
{
    const struct tl_shown shown = tl_counts_figure(counts, TL_REPORT_BY_PLACEMENT);
    struct tl_json *card = shown.total != NULL ? card_of(&shown) : NULL;

    if (card != NULL)
        tl_json_set(card, "chart", recovery_chart(&shown));
    return card;
}

/* ---- which agency recovers more ---- */

struct card_ranker {
    const struct tl_json *row[RANKED_MAX + 1];
    size_t count;
};

/* The rows that have the rate, best first. */
static struct card_ranker ranked(const struct tl_shown *shown, const char *key)
{
    struct card_ranker r = {.count = 0};

    for (size_t i = 0; i < shown->count; i++) {
        const struct tl_json *row = tl_shown_row(shown, i);
        size_t at = r.count;

        if (tl_json_get(row, key) == NULL)
            continue;
        for (; at > 0 && tl_json_get_int(r.row[at - 1], key) < tl_json_get_int(row, key); at--)
            r.row[at] = r.row[at - 1];
        r.row[at] = row;
        r.count += r.count < RANKED_MAX;
    }
    return r;
}

/* Two rates that the page shows alike are a tie. */
static bool is_tie(const struct card_ranker *r, const char *key)
{
    return tl_json_get_int(r->row[0], key) / 10 == tl_json_get_int(r->row[1], key) / 10;
}

static struct tl_json *verdict_of(const struct tl_shown *shown, const struct card_ranker *r,
                                  const struct card_ranker *early, struct tl_json *texts)
{
    const char *leader = hold(texts, tl_shown_name(shown, r->row[0]));

    if (is_tie(r, "recovery_bp"))
        return tl_say("No agency is ahead in this period.");
    if (early->count < 2)
        return tl_say(
            "In this period, %s recovered the largest share. Too few accounts are 90 days "
            "old for a fair comparison, and one agency may have had harder debts.",
            leader);
    if (early->row[0] == r->row[0] || is_tie(early, "recovery_90_bp"))
        return tl_say("In this period, %s recovered the largest share.", leader);
    return tl_say("In this period, %s recovered the largest share, but %s does better in an "
                  "account’s first 90 days.",
                  leader, hold(texts, tl_shown_name(shown, early->row[0])));
}

static void set_verdict(struct tl_json *card, const struct tl_shown *shown,
                        const struct card_ranker *r, struct tl_json *texts)
{
    const struct card_ranker early = ranked(shown, "recovery_90_bp");

    if (r->count > 1) {
        tl_json_set_str(card, "heading", "Which agency recovers more?");
        tl_json_set(card, "verdict", verdict_of(shown, r, &early, texts));
    }
    if (early.count > 1)
        tl_json_set(card, "same_time",
                    tl_say("First 90 days: %s recovered %s of %s, and %s %s of %s.",
                           hold(texts, tl_shown_name(shown, early.row[0])),
                           rate(texts, early.row[0], "recovery_90_bp"),
                           money(texts, early.row[0], "base_90_minor"),
                           hold(texts, tl_shown_name(shown, early.row[1])),
                           rate(texts, early.row[1], "recovery_90_bp"),
                           money(texts, early.row[1], "base_90_minor")));
}

/* A full bar would read as 100%, and rates of a few percent would be hard to tell apart on that. */
static int64_t track_for(int64_t best_bp)
{
    return best_bp < 8000 ? best_bp + best_bp / 4 : best_bp < 10000 ? 10000 : best_bp;
}

struct tl_json *tl_card_ranking(const struct tl_counts *counts)
{
    const bool agencies = tl_counts_last(counts, "agency") != NULL;
    const struct tl_shown shown =
        tl_counts_figure(counts, agencies ? TL_REPORT_BY_AGENCY : TL_REPORT_BY_CREDITOR);
    const struct card_ranker r = ranked(&shown, "recovery_bp");
    struct tl_json *card;
    struct tl_json *bars;
    struct tl_json *texts;

    if (r.count == 0)
        return NULL;
    card = tl_json_object();
    bars = tl_json_array();
    texts = tl_json_array();
    tl_json_set_str(card, "heading", agencies ? "Recovery by agency" : "Recovery by creditor");
    for (size_t i = 0; i < r.count; i++) {
        const struct tl_chart_part part = {tl_json_get_int(r.row[i], "recovery_bp"),
                                           TL_CHART_GREEN};
        struct tl_json *bar =
            bar_of(&shown, r.row[i], "recovery_bp",
                   tl_chart_meter(&part, 1, track_for(tl_json_get_int(r.row[0], "recovery_bp"))));

        tl_json_set(bar, "note",
                    tl_say("%s of %s, on %s", money(texts, r.row[i], "recovered_minor"),
                           money(texts, r.row[i], "worked_minor"),
                           hold(texts, tl_say_count(tl_json_get_int(r.row[i], "worked"), "account",
                                                    "accounts"))));
        tl_json_add(bars, bar);
    }
    tl_json_set(card, "bars", bars);
    if (agencies)
        set_verdict(card, &shown, &r, texts);
    tl_json_free(texts);
    return card;
}
