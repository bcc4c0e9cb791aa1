/* axis.h -- the vertical axis of a chart: round steps that enclose zero and every value.  Pure. */
#ifndef TL_CHART_AXIS_H
#define TL_CHART_AXIS_H

#include <stdint.h>

/* How the values read: with {"$", "", 2}, 1500000 is $15k; with {"", "%", 2}, 250 is 2.5%. */
struct tl_chart_unit {
    const char *before; /* optional */
    const char *after;  /* optional */
    uint32_t decimals;  /* at most 4 */
};

#define TL_AXIS_STEPS_MAX 5

/* The grid lines are at n * digit * 10^power, for n from `low` (at most 0) to `high` (above `low`,
 * and at least 0).  This form cannot overflow. */
struct tl_axis {
    int32_t low;
    int32_t high;
    int32_t digit; /* 1, 2 or 5 */
    int32_t power;
};

/* The smallest such step, and never less than one whole unit.  Both ends must be finite. */
struct tl_axis tl_axis_fit(double least, double most, const struct tl_chart_unit *unit);
/* The value of grid line n. */
double tl_axis_value(const struct tl_axis *axis, int32_t n);
/* Where a value is: 0 on the lowest grid line, 1 on the highest. */
double tl_axis_share(const struct tl_axis *axis, double value);

#define TL_AXIS_LABEL 40u
const char *tl_axis_label(char out[TL_AXIS_LABEL], const struct tl_axis *axis, int32_t n,
                          const struct tl_chart_unit *unit);

#endif
