/* envelope.h -- what an email has beside its words: who gets a copy, and the invoices' PDFs. */
#ifndef TL_MESSAGES_ENVELOPE_H
#define TL_MESSAGES_ENVELOPE_H

#include "tl/json.h"
#include "tl/workspace.h"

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
/* The name of an invoice's file in the folder of the setting `invoices`.  False: it can have none,
 * because the number is NULL, too long, or that of several debts. */
bool tl_envelope_folder_name(char out[TL_PDF_NAME_TEXT], struct tl_workspace *ws,
                             const char *number);
/* Only the sender can read that folder, so before each pass it notes in the records which files
 * are there.  `folder` is NULL if emails take none from it. */
TL_MUST_USE enum tl_status tl_envelope_note_folder(struct tl_workspace *ws, const char *folder,
                                                   struct tl_why *why);

/* The caller gets the envelope of an email, whose facts have its draft.  That has "copies", an
 * array of addresses; "pdfs", an array of objects with "name" and, if it is stored, "document"; and
 * the setting "attach". It may read the vault, and a failure stays in the reporting database's
 * handle. */
struct tl_json *tl_envelope_of(const struct tl_pass *p, struct tl_outgoing *o,
                               const struct tl_outgoing_row *row, const struct tl_json *facts);

#endif
