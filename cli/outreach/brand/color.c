#include "color.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define WHITE 0xffffffu
#define BLACK 0x000000u
/* Against pure white and black.  They leave 4.5 on the grays and tints of our pages. */
#define INK_CONTRAST      5.7
#define DARK_INK_CONTRAST 8.0

bool tl_color_read(const char *text, uint32_t *out)
{
    const char *digits = text + (text[0] == '#');
    const size_t len = strspn(digits, "0123456789abcdefABCDEF");
    uint32_t value;

    if (digits[len] != '\0' || (len != 3 && len != 6))
        return false;
    value = (uint32_t)strtoul(digits, NULL, 16);
    *out = len == 6 ? value : ((value & 0xf00u) << 8 | (value & 0xf0u) << 4 | (value & 0xfu)) * 17u;
    return true;
}

static double luminance(uint32_t color)
{
    static const double weights[] = {0.0722, 0.7152, 0.2126};
    double sum = 0;

    for (unsigned i = 0; i < 3; i++) {
        const double part = (color >> 8u * i & 255u) / 255.0;

        sum += weights[i] * (part <= 0.04045 ? part / 12.92 : pow((part + 0.055) / 1.055, 2.4));
    }
    return sum;
}

double tl_color_contrast(uint32_t one, uint32_t other)
{
    const double ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);

    return ratio >= 1 ? ratio : 1 / ratio;
}

static uint32_t mixed(uint32_t color, uint32_t other, unsigned percent)
{
    uint32_t out = 0;

    for (unsigned shift = 0; shift < 24; shift += 8)
        out |=
            ((color >> shift & 255u) * (100u - percent) + (other >> shift & 255u) * percent) / 100u
            << shift;
    return out;
}

static uint32_t readable(uint32_t color, uint32_t ground, double contrast)
{
    unsigned percent = 0;

    while (percent < 100 &&
           tl_color_contrast(mixed(color, ground ^ WHITE, percent), ground) < contrast)
        percent += 2;
    return mixed(color, ground ^ WHITE, percent);
}

struct tl_palette tl_palette_of(uint32_t color)
{
    const uint32_t dark_ink = readable(color, BLACK, DARK_INK_CONTRAST);

    return (struct tl_palette){.fill = color,
                               .on_fill = tl_color_contrast(color, WHITE) >= 4.5 ? WHITE : BLACK,
                               .ink = readable(color, WHITE, INK_CONTRAST),
                               .soft = mixed(color, WHITE, 93),
                               .dark_ink = dark_ink,
                               .dark_soft = mixed(dark_ink, 0x0d1015u, 89)};
}
