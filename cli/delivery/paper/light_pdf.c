/* Writes the marks of a layout as PDF 1.4.  The objects are the fixed ones below, and then each
 * page with its content. */
#include "private.h"

#include "base/draft.h"
#include "base/gz.h"
#include "base/mem.h"
#include "base/qr.h"
#include "base/words.h"
#include "brand/picture.h"

#include <math.h>
#include <stdarg.h>

enum { CATALOG = 1, PAGES, INFO, REGULAR, BOLD, PICTURE, FIRST_PAGE };

struct tl_light_pdf {
    struct tl_draft file;
    struct tl_draft content; /* of one page */
    struct tl_draft places;  /* of the objects, as the table at the end has them */
    double height;
    struct tl_bytes pixels; /* of the picture, compressed */
    uint32_t picture_width, picture_height;
    bool has_picture; /* this document shows it */
};

/* With up to three decimals and a space, whatever the locale. */
static void put_number(struct tl_draft *out, double value)
{
    char chars[32];
    char *at = chars + sizeof chars;
    long long rest = llround(fabs(value) * 1000);
    int decimals = 3;

    for (; decimals > 0 && rest % 10 == 0; decimals--)
        rest /= 10;
    *--at = ' ';
    for (int digits = 0; rest > 0 || digits <= decimals; digits++, rest /= 10) {
        if (digits == decimals && decimals > 0)
            *--at = '.';
        *--at = (char)('0' + rest % 10);
    }
    if (value < 0)
        *--at = '-';
    tl_draft_put(out, at, (size_t)(chars + sizeof chars - at));
}

static void put_operator(struct tl_draft *out, const char *name, const double *values, size_t count)
{
    for (size_t i = 0; i < count; i++)
        put_number(out, values[i]);
    tl_draft_add(out, name);
    tl_draft_add(out, "\n");
}
#define OPERATE(out, name, ...)                                                                    \
    put_operator(out, name, (const double[]){__VA_ARGS__},                                         \
                 sizeof(const double[]){__VA_ARGS__} / sizeof(double))

/* ---- marks ---- */

static void put_glyph(struct tl_draft *out, const struct tl_latin_glyph *glyph)
{
    if (glyph->code == '(' || glyph->code == ')' || glyph->code == '\\')
        tl_draft_add(out, "\\");
    tl_draft_put(out, &glyph->code, 1);
    if (glyph->kerning == 0)
        return;
    tl_draft_add(out, ")");
    put_number(out, -glyph->kerning);
    tl_draft_add(out, "(");
}

static bool draw_text(struct tl_draft *out, const struct tl_latin_line *line, double x, double y)
{
    if (line == NULL)
        return false;
    tl_draft_add(out, "BT ");
    OPERATE(out, "Td", x, y);
    for (size_t i = 0; i < line->count;) {
        const bool bold = line->glyph[i].bold;

        tl_draft_add(out, bold ? "/B " : "/R ");
        OPERATE(out, "Tf", line->size);
        tl_draft_add(out, "[(");
        for (; i < line->count && line->glyph[i].bold == bold; i++)
            put_glyph(out, &line->glyph[i]);
        tl_draft_add(out, ")]TJ\n");
    }
    tl_draft_add(out, "ET\n");
    return true;
}

static void add_modules(void *host, const struct tl_qr_run *run)
{
    OPERATE(host, "re", run->x, run->y, run->length, 1);
}

/* One path: a viewer draws hairlines between rectangles that are filled apart. */
static void draw_qr(struct tl_draft *out, const struct tl_mark *mark, double top)
{
    struct tl_draft path = {.len = 0};
    const int size = tl_qr_runs(mark->url, add_modules, &path);

    if (path.len > 0) {
        OPERATE(out, "cm", mark->width / size, 0, 0, -mark->width / size, mark->x, top);
        tl_draft_put(out, path.text, path.len);
        tl_draft_add(out, "f\n");
    }
    tl_mem_free(path.text);
}

/* Four curves, whose handles have the usual length for a circle. */
static void draw_dot(struct tl_draft *out, double x, double y, double r)
{
    const double k = 0.5523 * r;

    OPERATE(out, "m", x + r, y);
    OPERATE(out, "c", x + r, y + k, x + k, y + r, x, y + r);
    OPERATE(out, "c", x - k, y + r, x - r, y + k, x - r, y);
    OPERATE(out, "c", x - r, y - k, x - k, y - r, x, y - r);
    OPERATE(out, "c f", x + k, y - r, x + r, y - k, x + r, y);
}

/* A logo is opaque (brand/logo.h). */
static bool keep_picture(struct tl_light_pdf *pdf, struct tl_bytes png)
{
    struct tl_picture picture;
    size_t count;

    if (pdf->pixels.len > 0)
        return true;
    if (tl_png_read(&picture, png) != TL_OK)
        return false;
    count = (size_t)picture.width * picture.height;
    for (size_t i = 0; i < count; i++)
        memmove(picture.rgba + 3u * i, picture.rgba + 4u * i, 3);
    pdf->pixels = tl_gz_deflate(tl_bytes(picture.rgba, 3u * count));
    pdf->picture_width = picture.width;
    pdf->picture_height = picture.height;
    tl_mem_free(picture.rgba);
    return true;
}

static bool draw(struct tl_light_pdf *pdf, const struct tl_mark *mark)
{
    struct tl_draft *out = &pdf->content;
    const double top = pdf->height - mark->y;
    const double bottom = top - mark->height;

    OPERATE(out, mark->kind == TL_MARK_FRAME ? "G" : "g", mark->gray);
    switch (mark->kind) {
    case TL_MARK_TEXT:
        return draw_text(out, tl_glyphs_latin(mark->glyphs), mark->x, top);
    case TL_MARK_FILL:
        OPERATE(out, "re f", mark->x, bottom, mark->width, mark->height);
        return true;
    case TL_MARK_FRAME:
        OPERATE(out, "re 0.6 w S", mark->x, bottom, mark->width, mark->height);
        return true;
    case TL_MARK_BAR:
        OPERATE(out, "rg", (mark->color >> 16) / 255.0, (mark->color >> 8 & 255u) / 255.0,
                (mark->color & 255u) / 255.0);
        OPERATE(out, "re f", mark->x, bottom, mark->width, mark->height);
        return true;
    case TL_MARK_DOT:
        draw_dot(out, mark->x, top, mark->width / 2);
        return true;
    case TL_MARK_QR:
        tl_draft_add(out, "q ");
        draw_qr(out, mark, top);
        tl_draft_add(out, "Q\n");
        return true;
    case TL_MARK_PICTURE:
        tl_draft_add(out, "q ");
        OPERATE(out, "cm /P Do Q", mark->width, 0, 0, mark->height, mark->x, bottom);
        pdf->has_picture = true;
        return keep_picture(pdf, *mark->png);
    case TL_MARK_DASHES:
        break;
    }
    return false;
}

/* ---- objects ---- */

#define PLACE_BYTES 20u

static void begin_object(struct tl_light_pdf *pdf, size_t number)
{
    char place[48];

    TL_FORMAT(place, "%010zu 00000 n \n", pdf->file.len);
    memcpy(pdf->places.text + (number - 1u) * PLACE_BYTES, place, PLACE_BYTES);
    tl_draft_print(&pdf->file, "%zu 0 obj\n<<", number);
}

static void end_object(struct tl_light_pdf *pdf)
{
    tl_draft_add(&pdf->file, ">>\nendobj\n");
}

static void end_stream(struct tl_light_pdf *pdf, struct tl_bytes compressed)
{
    tl_draft_print(&pdf->file, "/Filter/FlateDecode/Length %zu>>\nstream\n", compressed.len);
    tl_draft_put(&pdf->file, compressed.ptr, compressed.len);
    tl_draft_add(&pdf->file, "\nendstream\nendobj\n");
}

static void put_page(struct tl_light_pdf *pdf, size_t number)
{
    const struct tl_bytes content = tl_gz_deflate(tl_bytes(pdf->content.text, pdf->content.len));

    begin_object(pdf, number);
    tl_draft_print(&pdf->file, "/Type/Page/Parent %d 0 R/Contents %zu 0 R", PAGES, number + 1u);
    end_object(pdf);
    begin_object(pdf, number + 1u);
    end_stream(pdf, content);
    tl_mem_free((void *)content.ptr);
}

static void put_page_list(struct tl_light_pdf *pdf, const struct tl_layout *layout)
{
    struct tl_draft *out = &pdf->file;

    begin_object(pdf, PAGES);
    tl_draft_print(out, "/Type/Pages/Count %zu/Kids[", layout->pages);
    for (size_t page = 0; page < layout->pages; page++)
        tl_draft_print(out, "%zu 0 R\n", FIRST_PAGE + 2u * page);
    tl_draft_add(out, "]/MediaBox[");
    OPERATE(out, "]", 0, 0, layout->sheet->width, layout->sheet->height);
    tl_draft_print(out, "/Resources<</Font<</R %d 0 R/B %d 0 R>>", REGULAR, BOLD);
    if (pdf->has_picture)
        tl_draft_print(out, "/XObject<</P %d 0 R>>", PICTURE);
    tl_draft_add(out, ">>");
    end_object(pdf);
}

/* The title is UTF-16. */
static void put_info(struct tl_light_pdf *pdf, const char *title)
{
    begin_object(pdf, INFO);
    tl_draft_add(&pdf->file, "/Title<FEFF");
    for (struct tl_bytes rest = tl_bytes_str(title != NULL ? title : ""); rest.len > 0;) {
        const unsigned c = tl_word_next(&rest);

        if (c > 0xffff)
            tl_draft_print(&pdf->file, "%04X%04X", 0xd7c0u + (c >> 10), 0xdc00u + (c & 0x3ffu));
        else
            tl_draft_print(&pdf->file, "%04X", c);
    }
    tl_draft_add(&pdf->file, ">");
    end_object(pdf);
}

static void put_resources(struct tl_light_pdf *pdf)
{
    for (size_t font = REGULAR; font <= BOLD; font++) {
        begin_object(pdf, font);
        tl_draft_print(&pdf->file,
                       "/Type/Font/Subtype/Type1/BaseFont/Helvetica%s/Encoding/WinAnsiEncoding",
                       font == BOLD ? "-Bold" : "");
        end_object(pdf);
    }
    begin_object(pdf, PICTURE);
    if (!pdf->has_picture) {
        end_object(pdf);
        return;
    }
    tl_draft_print(&pdf->file,
                   "/Subtype/Image/Width %u/Height %u/ColorSpace/DeviceRGB/BitsPerComponent 8",
                   (unsigned)pdf->picture_width, (unsigned)pdf->picture_height);
    end_stream(pdf, pdf->pixels);
}

static void put_end(struct tl_light_pdf *pdf, size_t objects)
{
    size_t table;

    begin_object(pdf, CATALOG);
    tl_draft_print(&pdf->file, "/Type/Catalog/Pages %d 0 R", PAGES);
    end_object(pdf);
    table = pdf->file.len;
    tl_draft_print(&pdf->file, "xref\n0 %zu\n0000000000 65535 f \n", objects + 1u);
    tl_draft_put(&pdf->file, pdf->places.text, objects * PLACE_BYTES);
    tl_draft_print(&pdf->file,
                   "trailer\n<</Size %zu/Root %d 0 R/Info %d 0 R>>\nstartxref\n%zu\n%%%%EOF\n",
                   objects + 1u, CATALOG, INFO, table);
}

bool tl_light_pdf_write(struct tl_light_pdf *pdf, const struct tl_layout *layout, const char *title,
                        struct tl_bytes *out)
{
    const size_t objects = FIRST_PAGE - 1u + 2u * layout->pages;
    size_t next = 0;

    pdf->places.text = tl_mem_grow(pdf->places.text, &pdf->places.cap, objects * PLACE_BYTES, 1);
    pdf->height = layout->sheet->height;
    pdf->has_picture = false;
    pdf->file.len = 0;
    tl_draft_add(&pdf->file, "%PDF-1.4\n%\xb5\xed\xae\xfb\n");
    for (size_t page = 0; page < layout->pages; page++) {
        pdf->content.len = 0;
        for (; next < layout->count && layout->marks[next].page == page; next++)
            if (!draw(pdf, &layout->marks[next]))
                return false;
        put_page(pdf, FIRST_PAGE + 2u * page);
    }
    put_page_list(pdf, layout);
    put_info(pdf, title);
    put_resources(pdf);
    put_end(pdf, objects);
    *out = tl_bytes(pdf->file.text, pdf->file.len);
    return true;
}

struct tl_light_pdf *tl_light_pdf_new(void)
{
    return tl_mem_new(1, sizeof(struct tl_light_pdf));
}

void tl_light_pdf_free(struct tl_light_pdf *pdf)
{
    tl_mem_free(pdf->file.text);
    tl_mem_free(pdf->content.text);
    tl_mem_free(pdf->places.text);
    tl_mem_free((void *)pdf->pixels.ptr);
    tl_mem_free(pdf);
}
