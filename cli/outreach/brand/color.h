/* color.h -- a member's color, and the shades of it that keep text readable.  Pure. */
#ifndef TL_BRAND_COLOR_H
#define TL_BRAND_COLOR_H

#include <stdint.h>

/* Colors are 0xRRGGBB.  Each ink has a contrast of at least 4.5 (WCAG AA) with its grounds. */
struct tl_palette {
    uint32_t fill;      /* the color itself: bars and buttons */
    uint32_t on_fill;   /* black or white */
    uint32_t ink;       /* on white, light gray and `soft` */
    uint32_t soft;      /* a light tint */
    uint32_t dark_ink;  /* on dark screens and `dark_soft` */
    uint32_t dark_soft; /* a dark tint */
};

/* It takes #1a6b54 and #c00, also without the sign. */
bool tl_color_read(const char *text, uint32_t *out);
struct tl_palette tl_palette_of(uint32_t color);
double tl_color_contrast(uint32_t one, uint32_t other);

#endif
