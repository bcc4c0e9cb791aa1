/* Chooses an axis and writes its labels. */
#include "axis.h"

#include "tl/basics.h"

#include <math.h>

static double ten_to(int32_t power)
{
    double value = 1;

    for (int32_t i = 0; i < power; i++)
        value *= 10;
    return value;
}

double tl_axis_value(const struct tl_axis *axis, int32_t n)
{
    return n * axis->digit * ten_to(axis->power);
}

struct tl_axis tl_axis_fit(double least, double most, const struct tl_chart_unit *unit)
{
    struct tl_axis axis = {.digit = 1, .power = (int32_t)unit->decimals};

    for (;;) {
        const double step = tl_axis_value(&axis, 1);
        const double low = least < 0 ? floor(least / step) : 0;
        const double high = most > 0 ? ceil(most / step) : 0;

        if (high - low <= TL_AXIS_STEPS_MAX) {
            axis.low = (int32_t)low;
            axis.high = high > low ? (int32_t)high : 1;
            return axis;
        }
        axis.power += axis.digit == 5;
        axis.digit = axis.digit == 1 ? 2 : axis.digit == 2 ? 5 : 1;
    }
}

double tl_axis_share(const struct tl_axis *axis, double value)
{
    return (value / tl_axis_value(axis, 1) - axis->low) / (axis->high - axis->low);
}

const char *tl_axis_label(char out[TL_AXIS_LABEL], const struct tl_axis *axis, int32_t n,
                          const struct tl_chart_unit *unit)
{
    static const char *const scales[] = {"", "k", "M", "B", "T", "Q"};
    /* A label has at most two digits that are not zero, so tenths are exact. */
    double tenths = abs(n) * axis->digit * ten_to(axis->power - (int32_t)unit->decimals + 1);
    char fraction[4] = "";
    size_t scale = 0;

    for (; tenths >= 10000 && scale + 1 < TL_COUNT(scales); scale++)
        tenths /= 1000;
    if (fmod(tenths, 10) != 0)
        TL_FORMAT(fraction, ".%c", '0' + (int)fmod(tenths, 10));
    TL_FORMAT_INTO(out, TL_AXIS_LABEL, "%s%.8s%.0f%s%s%.8s", n < 0 ? "-" : "",
                   unit->before != NULL ? unit->before : "", floor(tenths / 10), fraction,
                   scales[scale], unit->after != NULL ? unit->after : "");
    return out;
}
