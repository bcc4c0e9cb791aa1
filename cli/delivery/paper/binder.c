/* Gathers the files of a PDF, and has tally-parse join them. */
#include "binder.h"

#include "base/draft.h"
#include "base/mem.h"
#include "confine/confined.h"

struct tl_binder {
    struct tl_bytes *part; /* the input of tl_binder_job */
    size_t parts;
    size_t cap;
    struct tl_draft joined;
};

struct tl_binder *tl_binder_new(void)
{
    return tl_mem_new(1, sizeof(struct tl_binder));
}

void tl_binder_free(struct tl_binder *binder)
{
    if (binder == NULL)
        return;
    for (size_t i = 0; i < binder->parts; i++)
        tl_mem_free((void *)binder->part[i].ptr);
    tl_mem_free(binder->part);
    tl_mem_free(binder->joined.text);
    tl_mem_free(binder);
}

static enum tl_status take_count(void *pages, uint8_t kind, struct tl_bytes bytes)
{
    (void)kind;
    *(size_t *)pages = bytes.len == 4 ? tl_get_u32be(bytes.ptr) : 0;
    return TL_OK;
}

size_t tl_binder_count(struct tl_bytes pdf)
{
    size_t pages = 0;

    return tl_confined_run(&tl_binder_job, (struct tl_confined_input){&pdf, 1},
                           &(struct tl_confined_taker){take_count, &pages}, NULL) == TL_OK
               ? pages
               : 0;
}

static void add_part(struct tl_binder *binder, struct tl_bytes bytes)
{
    TL_APPEND(
        binder->part, binder->parts, binder->cap,
        tl_bytes(tl_mem_copy(bytes.len > 0 ? (const char *)bytes.ptr : "", bytes.len), bytes.len));
}

enum tl_status tl_binder_add(struct tl_binder *binder, struct tl_bytes pdf, struct tl_why *why)
{
    if (tl_binder_count(pdf) == 0)
        return tl_why_set(why, TL_ERR_ENCODING, "cannot read a PDF file");
    add_part(binder, TL_BYTES_NONE);
    add_part(binder, pdf);
    return TL_OK;
}

void tl_binder_embed(struct tl_binder *binder, const char *name, struct tl_bytes file)
{
    add_part(binder, tl_bytes(name, strlen(name) + 1u));
    add_part(binder, file);
}

static enum tl_status take_pdf(void *joined, uint8_t kind, struct tl_bytes bytes)
{
    (void)kind;
    if (((struct tl_draft *)joined)->len > 0)
        return TL_ERR_ENCODING;
    tl_draft_put(joined, (const char *)bytes.ptr, bytes.len);
    return TL_OK;
}

enum tl_status tl_binder_finish(struct tl_binder *binder, struct tl_bytes *out, struct tl_why *why)
{
    const enum tl_status status =
        tl_confined_run(&tl_binder_job, (struct tl_confined_input){binder->part, binder->parts},
                        &(struct tl_confined_taker){take_pdf, &binder->joined}, why);

    *out = tl_bytes(binder->joined.text, binder->joined.len);
    return status;
}
