/* private.h -- what only the files of delivery/paper share. */
#ifndef TL_DELIVERY_PAPER_PRIVATE_H
#define TL_DELIVERY_PAPER_PRIVATE_H

#include "pdf.h"

#include "tl/json.h"
#include "tl/result.h"
#include "tl/why.h"

/* ---- canvas.c ----
 * Sets text in lines and draws marks into a PDF.  The adapter to cairo and Pango.
 *
 * Lengths are points (1/72 inch), from the top left corner of the page.  One thread. */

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

/* ---- sheet.c ----
 * The measures of a sheet and of its envelope, in points from the top left corner.
 *
 * docs/reference/messages.md gives the envelopes.  The results are static. */

struct tl_area {
    double x, y, width, height;
};

struct tl_sheet {
    double width, height;
    double left, right; /* of the text */
    double folds[2];
    /* A window shows all of its area wherever the folded sheet lies in the envelope. */
    struct tl_area sender, recipient;
    /* For an envelope with one tall window, which shows the sender in small type; or empty. */
    struct tl_area return_line;
    /* No window ever shows what is right of `private_x` or below `private_y`. */
    double private_x, private_y;
};

const struct tl_sheet *tl_sheet(enum tl_paper paper);

/* ---- layout.c ----
 * Turns the tree of a page (page.h) into marks on numbered pages.
 *
 * Nothing is drawn until all of a letter has its place, so a letter that cannot be printed leaves
 * no trace in a batch.  One thread. */

#define TL_LAYOUT_PAGES_MAX 500u

struct tl_layout {
    const struct tl_sheet *sheet;
    bool duplex;
    const struct tl_brand *brand; /* optional */
    struct tl_fonts *fonts;
    /* The result, until the next tl_layout_page.  Marks are in the order of their pages. */
    struct tl_mark *marks;
    size_t count;
    size_t cap;
    size_t pages; /* with blank backs */
};

void tl_layout_init(struct tl_layout *layout, const struct tl_pdf_style *style);
void tl_layout_fini(struct tl_layout *layout);
/* It fails as tl_pdf_check does. */
TL_MUST_USE enum tl_status tl_layout_page(struct tl_layout *layout, const struct tl_json *page,
                                          struct tl_why *why);

/* ---- flow.c ----
 * The cursor that moves down the pages of a letter.  Private to the layout.
 *
 * A flow is a value: to try a layout, copy the flow, and put the copy back if the
 * result does not fit.  The first failure stays in `status`. */

#define TL_GRAY_LABEL 0.3
#define TL_GRAY_RULE  0.72
#define TL_GRAY_SHADE 0.94

struct tl_flow {
    struct tl_layout *layout;
    const struct tl_json *addressee; /* heads every later page, so that sheets are not mixed up */
    const char *language;
    const char *subject; /* what is being set, for messages */
    size_t marks;        /* how many of the layout's are in use */
    size_t page;
    double x, width, y;
    double size;     /* of the body type */
    double gap;      /* owed before the next block */
    bool endless;    /* the page never ends; the caller looks at `y` afterward */
    size_t back;     /* the page behind a tear-off */
    double torn_off; /* the height that it loses with it */
    enum tl_status status;
    struct tl_why *why;
};

void tl_flow_fail(struct tl_flow *flow, enum tl_status status, const char *fault);
void tl_flow_mark(struct tl_flow *flow, struct tl_mark mark);
void tl_flow_rule(struct tl_flow *flow, double thickness, double gray);

/* tl_flow_space picks a spacing: smaller type is also set closer. */
double tl_flow_space(const struct tl_flow *flow, double close, double open);
/* Where text ends on every page. */
double tl_flow_bottom(const struct tl_flow *flow);
bool tl_flow_fits(const struct tl_flow *flow, double height);
/* tl_flow_need moves past the gap, and to the next page if this one lacks room for `height`. */
void tl_flow_need(struct tl_flow *flow, double height);

/* A text with the distance between its lines. */
struct tl_lines {
    const struct tl_set_text *set;
    double size;
    double leading;
    double height;
    double gray;
};
struct tl_lines tl_flow_set(struct tl_flow *flow, const struct tl_json *text, double size,
                            bool bold, double width);
/* Both put the top of the text at the cursor's height and leave the cursor where it is. */
void tl_flow_put(struct tl_flow *flow, const struct tl_lines *lines, double x);
void tl_flow_put_right(struct tl_flow *flow, const struct tl_lines *lines, double right);
/* tl_flow_run moves the cursor past the text, over as many pages as it takes. */
void tl_flow_run(struct tl_flow *flow, const struct tl_lines *lines, double x);
/* The room that tl_flow_run needs to begin a text on this page. */
double tl_lines_start(const struct tl_lines *lines);

/* The parts of a page, each in a file of its own. */
void tl_flow_head(struct tl_flow *flow, const struct tl_json *page, const struct tl_json *start,
                  const struct tl_brand *brand);
void tl_flow_block(struct tl_flow *flow, const struct tl_json *block);
void tl_flow_table(struct tl_flow *flow, const struct tl_json *block);
void tl_flow_tear_off(struct tl_flow *flow, const struct tl_json *form);

/* ---- light_pdf.c ----
 * A statement as a PDF without embedded fonts.
 *
 * Every reader has Helvetica.  Such a file has a sixth of the bytes of cairo's, and takes a tenth
 * of the time.  One thread. */

/* Keep one for many documents with the same picture. */
struct tl_light_pdf;
struct tl_light_pdf *tl_light_pdf_new(void);
void tl_light_pdf_free(struct tl_light_pdf *pdf);

/* *out is lent until the next call.  `title` may be NULL.  False: some line needs another font, or
 * some mark is one that only letters have. */
TL_MUST_USE bool tl_light_pdf_write(struct tl_light_pdf *pdf, const struct tl_layout *layout,
                                    const char *title, struct tl_bytes *out);

/* ---- vendor.c ----
 * The rows of a letter vendor's CSV file.  docs/reference/messages.md lists the columns.
 */

const struct tl_shape *tl_vendor_shape(bool links);
/* The row of one letter, the caller's to free.  The page has passed tl_page_check. */
struct tl_json *tl_vendor_row(const char *id, const struct tl_json *facts,
                              const struct tl_json *page);

#endif
