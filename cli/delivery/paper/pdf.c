/* Documents: many letters in a stream, or one statement in memory. */

#include "private.h"

#include "base/draft.h"
#include "base/mem.h"

#include <errno.h>

struct tl_pdf {
    struct tl_layout layout;
    struct tl_canvas *canvas;
    FILE *to;
    int error; /* errno of the first write that failed */
};

struct tl_pdf_maker {
    struct tl_layout layout;
    struct tl_light_pdf *light;
    struct tl_draft file;
};

static enum tl_status draw(struct tl_canvas *canvas, const struct tl_layout *layout,
                           struct tl_why *why)
{
    enum tl_status status = TL_OK;
    size_t next = 0;

    for (size_t page = 0; page < layout->pages && status == TL_OK; page++) {
        for (; next < layout->count && layout->marks[next].page == page; next++)
            tl_canvas_draw(canvas, &layout->marks[next]);
        status = tl_canvas_end_page(canvas, why);
    }
    return status;
}

static bool write_stream(void *host, struct tl_bytes bytes)
{
    struct tl_pdf *pdf = host;

    if (pdf->error == 0 && fwrite(bytes.ptr, 1, bytes.len, pdf->to) != bytes.len)
        pdf->error = errno != 0 ? errno : EIO;
    return pdf->error == 0;
}

/* The system's reason says more than cairo's. */
static enum tl_status written(const struct tl_pdf *pdf, enum tl_status status, struct tl_why *why)
{
    if (pdf->error == 0)
        return status;
    return tl_why_set(why, TL_ERR_IO, "cannot write the PDF: %s", strerror(pdf->error));
}

enum tl_status tl_pdf_begin(struct tl_pdf **out, FILE *to, const struct tl_pdf_style *style,
                            struct tl_why *why)
{
    const struct tl_sheet *sheet = tl_sheet(style->paper);
    struct tl_pdf *pdf;

    if (ferror(to) != 0)
        return tl_why_set(why, TL_ERR_IO, "cannot write the PDF: its stream has failed");
    pdf = tl_mem_new(1, sizeof *pdf);
    pdf->to = to;
    tl_layout_init(&pdf->layout, style);
    pdf->canvas = tl_canvas_new(
        &(struct tl_canvas_setup){sheet->width, sheet->height, NULL, write_stream, pdf});
    *out = pdf;
    return TL_OK;
}

enum tl_status tl_pdf_check(struct tl_pdf *pdf, const struct tl_json *page, struct tl_why *why)
{
    return tl_layout_page(&pdf->layout, page, why);
}

enum tl_status tl_pdf_add(struct tl_pdf *pdf, const struct tl_json *page, struct tl_why *why)
{
    enum tl_status status = tl_layout_page(&pdf->layout, page, why);

    return status != TL_OK ? status : written(pdf, draw(pdf->canvas, &pdf->layout, why), why);
}

enum tl_status tl_pdf_end(struct tl_pdf *pdf, struct tl_why *why)
{
    enum tl_status status = tl_canvas_end(pdf->canvas, why);

    if (fflush(pdf->to) != 0 && pdf->error == 0)
        pdf->error = errno;
    status = written(pdf, status, why);
    tl_layout_fini(&pdf->layout);
    tl_mem_free(pdf);
    return status;
}

static bool write_memory(void *host, struct tl_bytes bytes)
{
    struct tl_pdf_maker *maker = host;

    tl_draft_put(&maker->file, bytes.ptr, bytes.len);
    return true;
}

struct tl_pdf_maker *tl_pdf_maker_new(const struct tl_pdf_style *style)
{
    struct tl_pdf_maker *maker = tl_mem_new(1, sizeof *maker);

    /* A blank back makes sense only between letters. */
    tl_layout_init(&maker->layout, &(struct tl_pdf_style){style->paper, false, style->brand});
    maker->light = tl_light_pdf_new();
    return maker;
}

enum tl_status tl_pdf_maker_check(struct tl_pdf_maker *maker, const struct tl_json *page,
                                  struct tl_why *why)
{
    return tl_layout_page(&maker->layout, page, why);
}

bool tl_pdf_can_print(struct tl_pdf_maker *maker, const char *text)
{
    struct tl_json *words = tl_json_str(text);
    const bool unprintable =
        tl_fonts_set(maker->layout.fonts, words, (struct tl_type){.size = 10})->unprintable;

    tl_json_free(words);
    return !unprintable;
}

/* A letter is for a printer, which must not pick the fonts. */
static bool is_statement(const struct tl_json *page)
{
    bool window = true;

    return tl_json_truth(tl_json_get(page, "window"), &window) && !window;
}

enum tl_status tl_pdf_make(struct tl_pdf_maker *maker, const struct tl_json *page,
                           struct tl_bytes *out, struct tl_why *why)
{
    const struct tl_sheet *sheet = maker->layout.sheet;
    enum tl_status status = tl_layout_page(&maker->layout, page, why);
    const char *title = tl_json_get_chars(page, "title");
    struct tl_canvas *canvas;
    enum tl_status ended;

    if (status != TL_OK)
        return status;
    if (is_statement(page) && tl_light_pdf_write(maker->light, &maker->layout, title, out))
        return TL_OK;
    maker->file.len = 0;
    canvas = tl_canvas_new(
        &(struct tl_canvas_setup){sheet->width, sheet->height, title, write_memory, maker});
    status = draw(canvas, &maker->layout, why);
    ended = tl_canvas_end(canvas, status == TL_OK ? why : NULL);
    if (status != TL_OK || ended != TL_OK)
        return TL_ERR_IO;
    *out = tl_draft_bytes(&maker->file);
    return TL_OK;
}

void tl_pdf_maker_free(struct tl_pdf_maker *maker)
{
    if (maker == NULL)
        return;
    tl_layout_fini(&maker->layout);
    tl_light_pdf_free(maker->light);
    tl_mem_free(maker->file.text);
    tl_mem_free(maker);
}
