/* Places bars, lines and labels. */
#include "chart.h"

#include "base/mem.h"

#include <math.h>

/* Pixels. */
#define TOP          16.0
#define BELOW        24.0 /* for the labels */
#define BAR_GAP      1.5
#define BAR_LEAST    1.0 /* so that no amount is invisible */
#define LINE_OF_TEXT 13.0
#define SPARK_HEIGHT 32.0

/* Percent. */
#define BAR_FILL    0.62
#define BAR_WIDEST  12.0
#define LABEL_WIDTH 34.0 /* of a line's end label, on a phone */
#define METER_LEAST 0.8

/* As many as fit in 360 pixels. */
#define BAR_LABELS  4u
#define LINE_LABELS 7u

#define NUMBER_TEXT 16u

/* Two decimals, whatever the locale.  Coordinates are never below zero. */
static const char *number(char out[NUMBER_TEXT], double value)
{
    const unsigned hundredths = (unsigned)lround(fmax(value, 0) * 100);

    TL_FORMAT_INTO(out, NUMBER_TEXT, "%u.%02u", hundredths / 100u, hundredths % 100u);
    return out;
}

static void set_number(struct tl_json *to, const char *key, double value)
{
    char text[NUMBER_TEXT];

    tl_json_set_str(to, key, number(text, value));
}

static struct tl_json *colored(enum tl_chart_color color)
{
    return TL_OBJECT(TL_INT("color", (int64_t)color + 1));
}

static size_t count_of(const struct tl_chart *chart, size_t series)
{
    const struct tl_chart_series *s = &chart->series[series];

    return s->value == NULL ? 0 : s->count < chart->points ? s->count : chart->points;
}

static double value_of(const struct tl_chart *chart, size_t series, size_t point)
{
    return point < count_of(chart, series) ? (double)chart->series[series].value[point] : 0;
}

/* ---- what bars and lines share ---- */

struct scale {
    struct tl_axis axis;
    double bottom;
};

static struct scale scale_of(const struct tl_chart *chart, bool stacked)
{
    double least = 0;
    double most = 0;

    for (size_t i = 0; i < chart->points; i++) {
        double below = 0;
        double above = 0;

        for (size_t s = 0; s < TL_CHART_SERIES_MAX; s++) {
            below = (stacked ? below : 0) + fmin(value_of(chart, s, i), 0);
            above = (stacked ? above : 0) + fmax(value_of(chart, s, i), 0);
            least = fmin(least, below);
            most = fmax(most, above);
        }
        if (chart->low != NULL) {
            least = fmin(least, (double)chart->low[i]);
            most = fmax(most, (double)chart->high[i]);
        }
    }
    return (struct scale){tl_axis_fit(least, most, &chart->unit),
                          fmax(chart->height, TL_CHART_HEIGHT) - BELOW};
}

static double y_of(const struct scale *scale, double value)
{
    return scale->bottom - tl_axis_share(&scale->axis, value) * (scale->bottom - TOP);
}

static double x_of(size_t point, size_t points, bool bars)
{
    if (bars || points < 2)
        return 100 * ((double)point + 0.5) / (double)points;
    return 100 * (double)point / (double)(points - 1);
}

static struct tl_json *grid_of(const struct tl_chart *chart, const struct scale *scale)
{
    struct tl_json *grid = tl_json_array();

    for (int32_t n = scale->axis.low; n <= scale->axis.high; n++) {
        struct tl_json *line = tl_json_object();
        char label[TL_AXIS_LABEL];

        set_number(line, "y", y_of(scale, tl_axis_value(&scale->axis, n)));
        tl_json_set_str(line, "label", tl_axis_label(label, &scale->axis, n, &chart->unit));
        tl_json_set_bool(line, "zero", n == 0 && scale->axis.low < 0);
        tl_json_add(grid, line);
    }
    return grid;
}

static struct tl_json *ticks_of(const struct tl_chart *chart, bool bars)
{
    const size_t most = bars ? BAR_LABELS : LINE_LABELS;
    const size_t every = (chart->points + most - 1) / most;
    struct tl_json *ticks = tl_json_array();

    for (size_t i = 0; i < chart->points; i += every) {
        struct tl_json *tick = tl_json_object();

        set_number(tick, "x", x_of(i, chart->points, bars));
        tl_json_set_str(tick, "label", chart->point[i].label != NULL ? chart->point[i].label : "");
        tl_json_add(ticks, tick);
    }
    return ticks;
}

static struct tl_json *frame_of(const struct tl_chart *chart, const struct scale *scale, bool bars)
{
    struct tl_json *frame = tl_json_object();
    struct tl_json *legend = tl_json_array();

    for (size_t s = 0; s < TL_CHART_SERIES_MAX; s++) {
        struct tl_json *item;

        if (chart->series[s].value == NULL || chart->series[s].name == NULL)
            continue;
        item = colored(chart->series[s].color);
        tl_json_set_str(item, "name", chart->series[s].name);
        tl_json_add(legend, item);
    }
    tl_json_set_str(frame, "summary", chart->summary != NULL ? chart->summary : "");
    set_number(frame, "height", scale->bottom + BELOW);
    TL_SET(frame, TL_TREE("legend", legend), TL_TREE("grid", grid_of(chart, scale)),
           TL_TREE("ticks", ticks_of(chart, bars)));
    return frame;
}

/* ---- bars ---- */

/* The part from one value to another that is further from zero. */
static void place_part(struct tl_json *part, const struct scale *scale, double from, double to)
{
    const double whole = fabs(y_of(scale, to) - y_of(scale, from));
    const double gap = from != 0 && whole > 2 * BAR_GAP ? BAR_GAP : 0;
    const double height = fmax(whole - gap, BAR_LEAST);

    set_number(part, "y", to > 0 ? y_of(scale, from) - gap - height : y_of(scale, from) + gap);
    set_number(part, "height", height);
}

static struct tl_json *parts_of(const struct tl_chart *chart, const struct scale *scale,
                                size_t point)
{
    const double width = fmin(100 * BAR_FILL / (double)chart->points, BAR_WIDEST);
    struct tl_json *parts = tl_json_array();
    double reached[2] = {0, 0}; /* above zero, and below */

    for (size_t s = 0; s < TL_CHART_SERIES_MAX; s++) {
        const double value = value_of(chart, s, point);
        double *from = &reached[value < 0];
        struct tl_json *part;

        if (value == 0)
            continue;
        part = colored(chart->series[s].color);
        set_number(part, "x", x_of(point, chart->points, true) - width / 2);
        set_number(part, "width", width);
        place_part(part, scale, *from, *from + value);
        *from += value;
        tl_json_add(parts, part);
    }
    return parts;
}

/* NULL: there is nothing to draw. */
static struct tl_json *range_of(const struct tl_chart *chart, const struct scale *scale,
                                size_t point)
{
    const double x = x_of(point, chart->points, true);
    const double cap = fmin(100 * BAR_FILL / (double)chart->points, BAR_WIDEST) / 5;
    struct tl_json *range;

    if (chart->low == NULL || chart->low[point] == chart->high[point])
        return NULL;
    range = tl_json_object();
    set_number(range, "x", x);
    set_number(range, "left", x - cap);
    set_number(range, "right", x + cap);
    set_number(range, "top", y_of(scale, (double)chart->high[point]));
    set_number(range, "bottom", y_of(scale, (double)chart->low[point]));
    return range;
}

struct tl_json *tl_chart_bars(const struct tl_chart *chart)
{
    const struct scale scale = scale_of(chart, true);
    struct tl_json *frame = frame_of(chart, &scale, true);
    struct tl_json *bars = tl_json_array();

    for (size_t i = 0; i < chart->points; i++) {
        struct tl_json *bar = tl_json_object();

        tl_json_set_given(bar, "title", chart->point[i].title);
        tl_json_set_given(bar, "href", chart->point[i].href);
        TL_SET(bar, TL_BOOL("later", chart->point[i].later),
               TL_TREE("parts", parts_of(chart, &scale, i)),
               TL_TREE("range", range_of(chart, &scale, i)));
        tl_json_add(bars, bar);
    }
    tl_json_set(frame, "bars", bars);
    return frame;
}

/* ---- lines ---- */

struct spot {
    double x;
    double y;
};

static void set_path(struct tl_json *line, const struct spot *spot, size_t count)
{
    const size_t cap = count * 2 * NUMBER_TEXT + 1;
    char *path = tl_mem_new(cap, 1);
    size_t len = 0;

    for (size_t i = 0; i < count; i++) {
        char x[NUMBER_TEXT];
        char y[NUMBER_TEXT];

        len += (size_t)snprintf(path + len, cap - len, "%s%s,%s", i == 0 ? "" : " ",
                                number(x, spot[i].x), number(y, spot[i].y));
    }
    tl_json_set_str(line, "points", path);
    tl_mem_free(path);
}

struct labels {
    struct spot at[TL_CHART_SERIES_MAX];
    size_t count;
    double bottom;
};

static bool is_free(const struct labels *labels, struct spot at)
{
    for (size_t i = 0; i < labels->count; i++)
        if (fabs(labels->at[i].x - at.x) < LABEL_WIDTH &&
            fabs(labels->at[i].y - at.y) < LINE_OF_TEXT)
            return false;
    return at.y >= LINE_OF_TEXT / 2 && at.y <= labels->bottom;
}

/* Whether another line passes between the two heights at that point. */
static bool is_crossed(const struct tl_chart *chart, const struct scale *scale, size_t series,
                       size_t point, double top, double bottom)
{
    for (size_t s = 0; s < TL_CHART_SERIES_MAX; s++) {
        if (s != series && count_of(chart, s) > point) {
            const double y = y_of(scale, value_of(chart, s, point));

            if (y >= top && y <= bottom)
                return true;
        }
    }
    return false;
}

/* Above or beside the line's end, or else at the nearest height that is free.  Three other labels
 * block at most 78 of the plot's 180 pixels, so there is one. */
static double label_y(struct labels *labels, struct spot end, bool beside)
{
    struct spot at = {end.x, beside ? end.y + 4 : end.y - 9};

    for (int tries = 1; !is_free(labels, at); tries++)
        at.y += tries % 2 == 1 ? -tries : tries;
    labels->at[labels->count++] = at;
    return at.y;
}

static struct tl_json *line_of(const struct tl_chart *chart, const struct scale *scale,
                               size_t series, struct labels *labels)
{
    const size_t count = count_of(chart, series);
    struct spot *spot = tl_mem_new(count, sizeof *spot);
    struct tl_json *line = colored(chart->series[series].color);
    struct spot end = {0, 0};

    for (size_t i = 0; i < count; i++)
        end = spot[i] =
            (struct spot){x_of(i, chart->points, false), y_of(scale, value_of(chart, series, i))};
    set_path(line, spot, count);
    set_number(line, "x", end.x);
    set_number(line, "y", end.y);
    if (chart->series[series].end != NULL) {
        /* Near the origin the lines are too close for a label between them. */
        const bool beside = end.x < 20 && is_crossed(chart, scale, series, count - 1u, 0, end.y) &&
                            !is_crossed(chart, scale, series, count, end.y - 10, end.y + 10);

        tl_json_set_bool(line, "beside", beside);
        tl_json_set_str(line, "end", chart->series[series].end);
        set_number(line, "end_y", label_y(labels, end, beside));
    }
    tl_mem_free(spot);
    return line;
}

struct tl_json *tl_chart_lines(const struct tl_chart *chart)
{
    const struct scale scale = scale_of(chart, false);
    struct tl_json *frame = frame_of(chart, &scale, false);
    struct tl_json *lines = tl_json_array();
    struct labels labels = {.bottom = scale.bottom};

    for (size_t s = 0; s < TL_CHART_SERIES_MAX; s++)
        if (count_of(chart, s) > 0)
            tl_json_add(lines, line_of(chart, &scale, s, &labels));
    tl_json_set(frame, "lines", lines);
    return frame;
}

/* ---- without axes ---- */

/* The scale includes zero, so that a small change looks small. */
struct tl_json *tl_chart_spark(const struct tl_chart_series *series)
{
    struct tl_json *spark;
    struct spot *spot;
    double least = 0;
    double most = 1;

    if (series->value == NULL || series->count < 2)
        return NULL;
    for (size_t i = 0; i < series->count; i++) {
        least = fmin(least, (double)series->value[i]);
        most = fmax(most, (double)series->value[i]);
    }
    spot = tl_mem_new(series->count, sizeof *spot);
    for (size_t i = 0; i < series->count; i++)
        spot[i] = (struct spot){x_of(i, series->count, false),
                                2 + (SPARK_HEIGHT - 4) * (most - (double)series->value[i]) /
                                        (most - least)};
    spark = colored(series->color);
    set_path(spark, spot, series->count);
    tl_mem_free(spot);
    return spark;
}

struct tl_json *tl_chart_meter(const struct tl_chart_part *part, size_t parts, int64_t whole)
{
    struct tl_json *meter = tl_json_object();
    struct tl_json *drawn = tl_json_array();
    double x = 0;

    for (size_t i = 0; i < parts && whole > 0 && x < 100; i++) {
        const double share = 100 * (double)part[i].value / (double)whole;
        const double width = fmin(fmax(share, METER_LEAST), 100 - x);
        struct tl_json *item;

        if (part[i].value <= 0)
            continue;
        item = colored(part[i].color);
        set_number(item, "x", x);
        set_number(item, "width", width);
        tl_json_add(drawn, item);
        x += width;
    }
    tl_json_set(meter, "parts", drawn);
    return meter;
}
