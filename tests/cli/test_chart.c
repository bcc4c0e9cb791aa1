/* The geometry of charts: examples, and properties that hold for any values. */
#include "charts/chart.h"

#include "base/mem.h"
#include "gen.h"

#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#define POINTS 40u

static const struct tl_chart_unit dollars = {.before = "$", .decimals = 2};
static const struct tl_chart_unit plain = {.decimals = 0};

static void assert_axis(double least, double most, struct tl_chart_unit unit, const char *expected)
{
    const struct tl_axis axis = tl_axis_fit(least, most, &unit);
    char all[256] = "";
    char label[TL_AXIS_LABEL];

    for (int32_t n = axis.low; n <= axis.high; n++)
        (void)snprintf(all + strlen(all), sizeof all - strlen(all), "%s%s",
                       n == axis.low ? "" : " ", tl_axis_label(label, &axis, n, &unit));
    assert_string_equal(all, expected);
}

static void an_axis_has_round_steps(void **state)
{
    (void)state;
    assert_axis(0, 5000000, dollars, "$0 $10k $20k $30k $40k $50k");
    assert_axis(0, 5000001, dollars, "$0 $20k $40k $60k");
    assert_axis(0, 140000000, dollars, "$0 $500k $1M $1.5M");
    assert_axis(0, 0, dollars, "$0 $1");
    assert_axis(0, 3, dollars, "$0 $1");
    assert_axis(-25000, 70000, dollars, "-$500 $0 $500 $1k");
    assert_axis(-3, -1, plain, "-3 -2 -1 0");
    assert_axis(0, 970, (struct tl_chart_unit){.after = "%", .decimals = 2}, "0% 2% 4% 6% 8% 10%");
    assert_axis((double)INT64_MIN, (double)INT64_MAX, plain, "-10000Q -5000Q 0 5000Q 10000Q");
}

static double at(const struct tl_json *item, const char *key)
{
    const char *text = tl_json_chars(tl_json_get(item, key));

    assert_non_null(text);
    return strtod(text, NULL);
}

static const struct tl_json *nth(const struct tl_json *tree, const char *key, size_t index)
{
    return tl_json_at(tl_json_get(tree, key), index);
}

static size_t count(const struct tl_json *tree, const char *key)
{
    return tl_json_count(tl_json_get(tree, key));
}

static void assert_json(const struct tl_json *tree, const char *expected)
{
    char *text = tl_json_dump(tree);
    size_t kept = 0;

    for (size_t i = 0; text[i] != '\0'; i++)
        if (text[i] != '"' && text[i] != ' ')
            text[kept++] = text[i];
    text[kept] = '\0';
    assert_string_equal(text, expected);
    tl_mem_free(text);
}

static void bars_stack_on_both_sides_of_zero(void **state)
{
    const struct tl_chart_point point = {.label = "Mar 1"};
    const struct tl_chart chart = {
        .point = &point,
        .points = 1,
        .series = {{.value = (const int64_t[]){20}, .count = 1},
                   {.value = (const int64_t[]){-10}, .count = 1, .color = TL_CHART_BLUE},
                   {.value = (const int64_t[]){20}, .count = 1, .color = TL_CHART_GRAY}}};
    struct tl_json *tree = tl_chart_bars(&chart);

    (void)state;
    assert_json(tl_json_get(nth(tree, "bars", 0), "parts"),
                "[{color:1,x:44.00,width:12.00,y:84.00,height:68.00},"
                "{color:2,x:44.00,width:12.00,y:152.00,height:34.00},"
                "{color:4,x:44.00,width:12.00,y:16.00,height:66.50}]");
    assert_json(nth(tree, "grid", 1), "{y:152.00,label:0,zero:true}");
    tl_json_free(tree);
}

static void a_meter_stays_within_its_track(void **state)
{
    const struct tl_chart_part part[] = {{.value = 1}, {.value = -5}, {.value = 0}, {INT64_MAX, 2}};
    struct tl_json *tree = tl_chart_meter(part, 4, 4);

    (void)state;
    assert_json(tree, "{parts:[{color:1,x:0.00,width:25.00},{color:3,x:25.00,width:75.00}]}");
    tl_json_free(tree);
    tree = tl_chart_meter(part, 4, 0);
    assert_json(tree, "{parts:[]}");
    tl_json_free(tree);
}

static void a_spark_needs_two_values(void **state)
{
    struct tl_chart_series series = {.value = (const int64_t[]){0, 50, 100}, .count = 3};
    struct tl_json *tree = tl_chart_spark(&series);

    (void)state;
    assert_string_equal(tl_json_chars(tl_json_get(tree, "points")),
                        "0.00,30.00 50.00,16.00 100.00,2.00");
    tl_json_free(tree);
    series.count = 1;
    assert_null(tl_chart_spark(&series));
}

/* ---- any values ---- */

struct sample {
    struct tl_chart chart;
    struct tl_chart_point point[POINTS];
    int64_t value[TL_CHART_SERIES_MAX][POINTS];
};

static void draw(struct gen *gen, struct sample *sample)
{
    const uint64_t shift = 1 + gen_below(gen, 63);
    const bool negative = gen_below(gen, 3) == 0;

    *sample = (struct sample){.chart = {.unit = {.decimals = (uint32_t)gen_below(gen, 4)},
                                        .point = sample->point,
                                        .points = gen_below(gen, POINTS + 1)}};
    for (size_t s = 0; s < TL_CHART_SERIES_MAX; s++) {
        for (size_t i = 0; i < POINTS; i++)
            sample->value[s][i] =
                (int64_t)(gen_u64(gen) >> shift) * (negative && gen_below(gen, 2) == 0 ? -1 : 1);
        sample->chart.series[s] = (struct tl_chart_series){
            .value = sample->value[s], .count = gen_below(gen, POINTS + 1), .end = "end"};
    }
}

/* A part is as tall as its value is on the grid, and stays inside the grid. */
static void check_bar(const struct sample *sample, const struct tl_json *tree, size_t point)
{
    const double bottom = at(nth(tree, "grid", 0), "y");
    const double top = at(nth(tree, "grid", count(tree, "grid") - 1), "y");
    const char *label = tl_json_chars(tl_json_get(nth(tree, "grid", 0), "label"));
    const double steps = (double)count(tree, "grid") - 1;
    double span = 0;
    size_t drawn = 0;

    for (size_t n = 0; n < 2; n++) { /* the labels of the two lowest lines give the step */
        char *scale;
        double value = strtod(label, &scale);

        value *= *scale == '\0' ? 1 : pow(1000, 5 - (double)strlen(strchr("kMBTQ", *scale)) + 1);
        span += (n == 0 ? -value : value) * steps * pow(10, sample->chart.unit.decimals);
        label = tl_json_chars(tl_json_get(nth(tree, "grid", 1), "label"));
    }
    for (size_t s = 0; s < TL_CHART_SERIES_MAX; s++) {
        const struct tl_json *part = nth(nth(tree, "bars", point), "parts", drawn);
        const double exact = fabs((double)sample->value[s][point]) / span * (bottom - top);

        if (point >= sample->chart.series[s].count || sample->value[s][point] == 0)
            continue;
        drawn++;
        assert_true(fabs(at(part, "height") - exact) < 1.52 && at(part, "height") >= 1);
        assert_true(at(part, "y") > top - 1.02);
        assert_true(at(part, "y") + at(part, "height") < bottom + 1.02);
        assert_true(at(part, "x") + at(part, "width") <= 100);
    }
    assert_int_equal(count(nth(tree, "bars", point), "parts"), drawn);
}

static void check_lines(const struct tl_json *tree)
{
    for (size_t i = 0; i < count(tree, "lines"); i++) {
        const struct tl_json *line = nth(tree, "lines", i);

        assert_true(at(line, "x") <= 100 && at(line, "y") >= 16 && at(line, "y") <= 186);
        assert_true(at(line, "end_y") > 0 && at(line, "end_y") <= 186);
        for (size_t k = 0; k < i; k++)
            assert_true(fabs(at(line, "x") - at(nth(tree, "lines", k), "x")) > 30 ||
                        fabs(at(line, "end_y") - at(nth(tree, "lines", k), "end_y")) > 12.9);
    }
}

static void any_values_are_drawn_to_scale(void **state)
{
    struct sample sample;

    (void)state;
    for (uint64_t seed = 1; seed <= 500; seed++) {
        struct gen gen = gen_seed(seed);
        struct tl_json *tree;

        draw(&gen, &sample);
        tree = tl_chart_bars(&sample.chart);
        assert_in_range(count(tree, "grid"), 2, TL_AXIS_STEPS_MAX + 1);
        assert_true(count(tree, "ticks") <= 4);
        assert_int_equal(count(tree, "bars"), sample.chart.points);
        for (size_t i = 0; i < sample.chart.points; i++)
            check_bar(&sample, tree, i);
        tl_json_free(tree);
        tree = tl_chart_lines(&sample.chart);
        check_lines(tree);
        tl_json_free(tree);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(an_axis_has_round_steps),
                                       cmocka_unit_test(bars_stack_on_both_sides_of_zero),
                                       cmocka_unit_test(a_meter_stays_within_its_track),
                                       cmocka_unit_test(a_spark_needs_two_values),
                                       cmocka_unit_test(any_values_are_drawn_to_scale)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
