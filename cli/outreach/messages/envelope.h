/* envelope.h -- what an email has beside its words: who gets a copy, and the invoices' PDFs. */
#ifndef TL_MESSAGES_ENVELOPE_H
#define TL_MESSAGES_ENVELOPE_H

#include "tl/json.h"

struct tl_outgoing;
struct tl_outgoing_row;
struct tl_pass;

/* An email has the PDFs of at most so many invoices. */
#define TL_EMAIL_INVOICES_MAX 20u
#define TL_PDF_NAME_TEXT      80u

/* Whether an email with these facts comes with the PDFs that are kept with its invoices. */
bool tl_envelope_takes_pdfs(const struct tl_json *facts);
/* The name under which an invoice's PDF is attached. */
void tl_envelope_pdf_name(char out[TL_PDF_NAME_TEXT], const char *number);

/* The caller gets the envelope of an email, whose facts have its draft.  That has "copies", an
 * array of addresses; "pdfs", an array of objects with "name" and "document"; and the setting
 * "attach". It may read the vault, and a failure stays in the reporting database's handle. */
struct tl_json *tl_envelope_of(const struct tl_pass *p, struct tl_outgoing *o,
                               const struct tl_outgoing_row *row, const struct tl_json *facts);

#endif
