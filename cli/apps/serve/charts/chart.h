/* chart.h -- the geometry of the pages' charts (docs/internals/pages.md).
 *
 * Each function gives the caller a tree for the partial that it names; set it as `chart` and
 * include the partial inside {{#chart}}.  x is in percent and y in pixels, so text keeps its size
 * at every width.  Any values are valid: zero, negative, one point, none.  Texts are copied.  No
 * I/O and no state, so any thread may call.  A page must also give the same figures as a table. */
#ifndef TL_CHART_H
#define TL_CHART_H

#include "axis.h"

#include "tl/json.h"

/* The style sheet's s1 to s4. */
enum tl_chart_color { TL_CHART_GREEN, TL_CHART_BLUE, TL_CHART_AMBER, TL_CHART_GRAY };

/* One place along the x axis. */
struct tl_chart_point {
    const char *label; /* "Dec 14"; with many points, only some are shown */
    const char *title; /* of a bar: shown under the pointer; optional */
    const char *href;  /* of a bar: where a click leads; optional */
    bool later;        /* of a bar: it is a forecast or not complete, and is drawn paler */
};

struct tl_chart_series {
    const char *name; /* for the legend; optional */
    enum tl_chart_color color;
    const int64_t *value; /* for the first `count` points */
    size_t count;
    const char *end; /* of a line: written at its last point; optional */
};

#define TL_CHART_SERIES_MAX 4u
#define TL_CHART_HEIGHT     210
struct tl_chart {
    const char *summary; /* a sentence for those who cannot see it */
    struct tl_chart_unit unit;
    const struct tl_chart_point *point;
    size_t points;
    uint32_t height; /* in pixels; at least TL_CHART_HEIGHT is taken */
    struct tl_chart_series series[TL_CHART_SERIES_MAX]; /* those without `value` are left out */
    /* Of bars: a range at each point, drawn as a line over its bar; optional. */
    const int64_t *low;
    const int64_t *high;
};

/* For chart-bars and chart-legend.  Series are stacked, the first nearest to zero. */
struct tl_json *tl_chart_bars(const struct tl_chart *chart);
/* For chart-lines and chart-legend. */
struct tl_json *tl_chart_lines(const struct tl_chart *chart);

/* The next two only repeat figures that stand beside them, and are hidden from screen readers. */

/* For chart-spark: a small line without axes.  NULL with fewer than two values. */
struct tl_json *tl_chart_spark(const struct tl_chart_series *series);

/* For chart-meter: one horizontal bar with parts side by side, of which `whole` fills the width.
 * Parts below zero, and what exceeds the whole, are not drawn. */
struct tl_chart_part {
    int64_t value;
    enum tl_chart_color color;
};
struct tl_json *tl_chart_meter(const struct tl_chart_part *part, size_t parts, int64_t whole);

#endif
