/* The adapter for qpdf, as a job of tally-parse. */
#include "binder.h"

#include "base/mem.h"
#include "confine/confined.h"

#include <qpdf/qpdf-c.h>

/* qpdf reads a copied page's streams only when it writes, so each source stays open until then. */
struct source {
    qpdf_data pdf;
    char *bytes;
};

struct pdf_binder {
    qpdf_data pdf;
    qpdf_oh names; /* of embedded files: a name, then its file */
    struct source *source;
    size_t sources;
    size_t cap;
};

/* Its messages can quote a file, so they must not reach the log. */
static qpdf_data quiet(void)
{
    qpdf_data pdf = qpdf_init();

    qpdf_silence_errors(pdf);
    qpdf_set_suppress_warnings(pdf, QPDF_TRUE);
    return pdf;
}

static void close_pdf(qpdf_data pdf)
{
    (void)qpdf_get_error(pdf); /* or qpdf_cleanup prints it */
    qpdf_cleanup(&pdf);
}

static int pages_of(qpdf_data pdf, const char *bytes, size_t len)
{
    if (len == 0 || (qpdf_read_memory(pdf, "document", bytes, len, NULL) & QPDF_ERRORS) != 0)
        return 0;
    return qpdf_get_num_pages(pdf);
}

static struct pdf_binder *binder_new(void)
{
    struct pdf_binder *binder = tl_mem_new(1, sizeof *binder);

    binder->pdf = quiet();
    (void)qpdf_empty_pdf(binder->pdf);
    binder->names = qpdf_oh_new_array(binder->pdf);
    return binder;
}

static void binder_free(struct pdf_binder *binder)
{
    if (binder == NULL)
        return;
    close_pdf(binder->pdf);
    for (size_t i = 0; i < binder->sources; i++) {
        close_pdf(binder->source[i].pdf);
        tl_mem_free(binder->source[i].bytes);
    }
    tl_mem_free(binder->source);
    tl_mem_free(binder);
}

static size_t binder_count(struct tl_bytes pdf)
{
    qpdf_data read = quiet();
    const int pages = pages_of(read, (const char *)pdf.ptr, pdf.len);

    close_pdf(read);
    return pages > 0 ? (size_t)pages : 0;
}

static enum tl_status binder_add(struct pdf_binder *binder, struct tl_bytes pdf, struct tl_why *why)
{
    const struct source source = {quiet(), tl_mem_copy((const char *)pdf.ptr, pdf.len)};
    const int pages = pages_of(source.pdf, source.bytes, pdf.len);
    QPDF_ERROR_CODE code = pages > 0 ? QPDF_SUCCESS : QPDF_ERRORS;

    TL_APPEND(binder->source, binder->sources, binder->cap, source);
    for (int i = 0; i < pages && (code & QPDF_ERRORS) == 0; i++)
        code = qpdf_add_page(binder->pdf, source.pdf, qpdf_get_page_n(source.pdf, (size_t)i),
                             QPDF_FALSE);
    return (code & QPDF_ERRORS) == 0 ? TL_OK
                                     : tl_why_set(why, TL_ERR_ENCODING, "cannot read a PDF file");
}

static qpdf_oh holding(qpdf_data pdf, const char *key, qpdf_oh value)
{
    const qpdf_oh dictionary = qpdf_oh_new_dictionary(pdf);

    qpdf_oh_replace_key(pdf, dictionary, key, value);
    return dictionary;
}

static void binder_embed(struct pdf_binder *binder, const char *name, struct tl_bytes file)
{
    qpdf_data pdf = binder->pdf;
    const qpdf_oh stream = qpdf_oh_new_stream(pdf);
    const qpdf_oh spec = holding(pdf, "/Type", qpdf_oh_new_name(pdf, "/Filespec"));

    qpdf_oh_replace_stream_data(pdf, stream, file.ptr, file.len, qpdf_oh_new_null(pdf),
                                qpdf_oh_new_null(pdf));
    qpdf_oh_replace_key(pdf, qpdf_oh_get_dict(pdf, stream), "/Type",
                        qpdf_oh_new_name(pdf, "/EmbeddedFile"));
    qpdf_oh_replace_key(pdf, spec, "/F", qpdf_oh_new_unicode_string(pdf, name));
    qpdf_oh_replace_key(pdf, spec, "/UF", qpdf_oh_new_unicode_string(pdf, name));
    qpdf_oh_replace_key(pdf, spec, "/EF", holding(pdf, "/F", stream));
    qpdf_oh_append_item(pdf, binder->names, qpdf_oh_new_unicode_string(pdf, name));
    qpdf_oh_append_item(pdf, binder->names, qpdf_make_indirect_object(pdf, spec));
}

static enum tl_status binder_finish(struct pdf_binder *binder, struct tl_bytes *out,
                                    struct tl_why *why)
{
    qpdf_data pdf = binder->pdf;

    qpdf_oh_replace_key(pdf, qpdf_get_root(pdf), "/Names",
                        holding(pdf, "/EmbeddedFiles", holding(pdf, "/Names", binder->names)));
    if (qpdf_has_error(pdf) || (qpdf_init_write_memory(pdf) & QPDF_ERRORS) != 0 ||
        (qpdf_write(pdf) & QPDF_ERRORS) != 0)
        return tl_why_set(why, TL_ERR_ENCODING, "cannot join the PDF files; one may be damaged");
    *out = tl_bytes(qpdf_get_buffer(pdf), qpdf_get_buffer_length(pdf));
    return TL_OK;
}

static enum tl_status bind(struct tl_confined_input input, const struct tl_confined_taker *to,
                           struct tl_why *why)
{
    struct pdf_binder *binder;
    struct tl_bytes pdf = TL_BYTES_NONE;
    enum tl_status status = TL_OK;
    uint8_t pages[4];

    if (input.parts == 1) {
        tl_put_u32be(pages, (uint32_t)binder_count(input.part[0]));
        return to->take(to->host, 1, tl_bytes(pages, sizeof pages));
    }
    binder = binder_new();
    for (size_t i = 0; status == TL_OK && i + 1u < input.parts; i += 2) {
        if (input.part[i].len == 0)
            status = binder_add(binder, input.part[i + 1u], why);
        else
            binder_embed(binder, (const char *)input.part[i].ptr, input.part[i + 1u]);
    }
    if (status == TL_OK)
        status = binder_finish(binder, &pdf, why);
    if (status == TL_OK)
        status = to->take(to->host, 1, pdf);
    binder_free(binder);
    return status;
}

const struct tl_confined_job tl_binder_job = {
    .name = "pdf", .seconds = 300, .memory_mib = 2048, .run = bind};
