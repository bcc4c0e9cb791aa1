/* pdf.h -- letters and statements as PDF.
 *
 * A page is the tree of page.h, which tl_compose makes.  One thread. */
#ifndef TL_SEND_PDF_H
#define TL_SEND_PDF_H

#include "tl/file.h"
#include "tl/json.h"

struct tl_brand;

enum tl_paper { TL_PAPER_LETTER, TL_PAPER_A4 };
struct tl_pdf_style {
    enum tl_paper paper;
    bool duplex;                  /* every letter starts on a new sheet */
    const struct tl_brand *brand; /* optional; borrowed */
};

/* One document with any number of letters, written to a stream that stays the caller's. */
struct tl_pdf;
TL_MUST_USE enum tl_status tl_pdf_begin(struct tl_pdf **out, FILE *to,
                                        const struct tl_pdf_style *style, struct tl_why *why);
/* tl_pdf_check says whether a page can be printed: TL_ERR_ENCODING if no font has one of its
 * characters, TL_ERR_LIMIT if the address does not fit the window.  It writes nothing. */
TL_MUST_USE enum tl_status tl_pdf_check(struct tl_pdf *pdf, const struct tl_json *page,
                                        struct tl_why *why);
TL_MUST_USE enum tl_status tl_pdf_add(struct tl_pdf *pdf, const struct tl_json *page,
                                      struct tl_why *why);
/* tl_pdf_end finishes the document and frees `pdf`, also after a failure. */
TL_MUST_USE enum tl_status tl_pdf_end(struct tl_pdf *pdf, struct tl_why *why);

/* Makes single documents in memory, for attachments.  Keep one for many: it caches fonts. */
struct tl_pdf_maker;
struct tl_pdf_maker *tl_pdf_maker_new(const struct tl_pdf_style *style);
/* As tl_pdf_check. */
TL_MUST_USE enum tl_status tl_pdf_maker_check(struct tl_pdf_maker *maker,
                                              const struct tl_json *page, struct tl_why *why);
/* Whether the installed fonts have each character of a text, which has no control characters. */
bool tl_pdf_can_print(struct tl_pdf_maker *maker, const char *text);
/* *out is lent until the next call.  A statement in Western letters embeds no font. */
TL_MUST_USE enum tl_status tl_pdf_make(struct tl_pdf_maker *maker, const struct tl_json *page,
                                       struct tl_bytes *out, struct tl_why *why);
void tl_pdf_maker_free(struct tl_pdf_maker *maker);

#endif
