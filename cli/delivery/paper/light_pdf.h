/* light_pdf.h -- a statement as a PDF without embedded fonts (ADR 136).
 *
 * Every reader has Helvetica.  Such a file has a sixth of the bytes of cairo's, and takes a tenth
 * of the time.  One thread. */
#ifndef TL_SEND_LIGHT_PDF_H
#define TL_SEND_LIGHT_PDF_H

#include "layout.h"

/* Keep one for many documents with the same picture. */
struct tl_light_pdf;
struct tl_light_pdf *tl_light_pdf_new(void);
void tl_light_pdf_free(struct tl_light_pdf *pdf);

/* *out is lent until the next call.  `title` may be NULL.  False: some line needs another font, or
 * some mark is one that only letters have. */
TL_MUST_USE bool tl_light_pdf_write(struct tl_light_pdf *pdf, const struct tl_layout *layout,
                                    const char *title, struct tl_bytes *out);

#endif
