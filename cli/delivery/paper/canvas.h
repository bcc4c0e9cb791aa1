/* canvas.h -- sets text in lines and draws marks into a PDF.  The adapter to cairo and Pango.
 *
 * Lengths are points (1/72 inch), from the top left corner of the page.  One thread. */
#ifndef TL_SEND_CANVAS_H
#define TL_SEND_CANVAS_H

#include "tl/json.h"
#include "tl/why.h"

/* The fonts, and the texts that were set lately: most of a letter is the same as the one before. */
struct tl_fonts;
struct tl_fonts *tl_fonts_new(void);
void tl_fonts_free(struct tl_fonts *fonts);
/* tl_fonts_trim bounds the memory.  It ends the life of every text that was set. */
void tl_fonts_trim(struct tl_fonts *fonts);

struct tl_type {
    double size;
    bool bold;
    double width;         /* at which lines break; 0: only at line breaks */
    const char *language; /* optional */
};
struct tl_set_line {
    double width;
    struct tl_glyphs *glyphs;
};
struct tl_set_text {
    size_t count; /* 0 for a text without words */
    struct tl_set_line *lines;
    double width;     /* of the widest line */
    bool unprintable; /* no font has one of its characters */
};
/* tl_fonts_set sets a TEXT (page.h), which may be NULL. */
const struct tl_set_text *tl_fonts_set(struct tl_fonts *fonts, const struct tl_json *text,
                                       struct tl_type type);

/* A line as Helvetica can show it, which has the widths of our usual font. */
struct tl_latin_glyph {
    uint8_t code; /* Windows-1252 */
    bool bold;
    int16_t kerning; /* after it, in thousandths of the size */
};
struct tl_latin_line {
    double size;
    size_t count;
    struct tl_latin_glyph *glyph;
};
/* It lives as long as the text.  NULL: the line has another character, or needs another font. */
const struct tl_latin_line *tl_glyphs_latin(const struct tl_glyphs *glyphs);

enum tl_mark_kind {
    TL_MARK_TEXT, /* x and y are the start of its baseline */
    TL_MARK_FILL, /* a rectangle; a thin one is a rule */
    TL_MARK_FRAME,
    TL_MARK_DASHES,
    TL_MARK_DOT,
    TL_MARK_BAR, /* a rectangle in `color` */
    TL_MARK_PICTURE,
    TL_MARK_QR /* a square of that width, without its quiet zone */
};
struct tl_mark {
    enum tl_mark_kind kind;
    size_t page;
    double x, y, width, height;
    double gray; /* 0 is black */
    const struct tl_glyphs *glyphs;
    const char *url;            /* of a QR code; the page lends it */
    uint32_t color;             /* 0xRRGGBB */
    const struct tl_bytes *png; /* the same for all pictures of a canvas */
};

/* One PDF file.  `write` returns false when it cannot take the bytes. */
struct tl_canvas;
struct tl_canvas_setup {
    double width, height;
    const char *title; /* optional */
    bool (*write)(void *host, struct tl_bytes bytes);
    void *host;
};
struct tl_canvas *tl_canvas_new(const struct tl_canvas_setup *setup);
void tl_canvas_draw(struct tl_canvas *canvas, const struct tl_mark *mark);
/* TL_ERR_IO from both: the file is not whole.  tl_canvas_end frees the canvas in any case. */
TL_MUST_USE enum tl_status tl_canvas_end_page(struct tl_canvas *canvas, struct tl_why *why);
TL_MUST_USE enum tl_status tl_canvas_end(struct tl_canvas *canvas, struct tl_why *why);

#endif
