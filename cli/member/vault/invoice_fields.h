/* invoice_fields.h -- what an invoice has beside its amount and dates.
 *
 * Its PO number and what it was for are fields of the case's vault.  Its PDF is the case's newest
 * document of the kind "statement" with the name TL_INVOICE_PDF.  So all three travel with the debt
 * and are erased with the person, and the node logs each read.  The same goes for whom it was
 * billed to (records/billed_to.h).  One thread. */
#ifndef TL_VAULT_INVOICE_FIELDS_H
#define TL_VAULT_INVOICE_FIELDS_H

#include "lists/open_list.h"
#include "records/billed_to.h"

#include "tl/json.h"
#include "tl/workspace.h"

struct tl_casebook;
struct tl_client;

#define TL_FIELD_PO_NUMBER   "po_number"
#define TL_FIELD_DESCRIPTION "invoice_description"
#define TL_INVOICE_PDF       "invoice.pdf"

/* Sets "po_number" and "description" in each object of `rows` whose "case" has them.  It fails only
 * if the node does not answer. */
TL_MUST_USE enum tl_status tl_invoice_fields_read(struct tl_client *client,
                                                  const struct tl_json *rows, const char *purpose,
                                                  struct tl_why *why);
/* TL_ERR_USAGE: a text is not one short line of UTF-8.  Either may be NULL. */
TL_MUST_USE enum tl_status tl_invoice_fields_check(const char *po_number, const char *description,
                                                   struct tl_why *why);

/* False: the case has no document at all, which saves a read of the vault. */
bool tl_invoice_may_have_pdf(struct tl_casebook *book, const struct tl_id *id);
/* Whether a row of tl_attachments is such a PDF. */
bool tl_invoice_is_pdf(const struct tl_json *document);
struct tl_invoice_pdf {
    uint32_t number; /* among the case's documents; 0: it has none */
    size_t bytes;
};
TL_MUST_USE enum tl_status tl_invoice_pdf_find(struct tl_workspace *ws, const struct tl_id *id,
                                               struct tl_invoice_pdf *out, struct tl_why *why);
TL_MUST_USE enum tl_status tl_invoice_pdf_write(struct tl_workspace *ws, const struct tl_id *id,
                                                uint32_t number, const char *purpose, FILE *to,
                                                struct tl_why *why);
/* TL_ERR_USAGE, with the field "pdf": it is no PDF, or too large. */
TL_MUST_USE enum tl_status tl_invoice_pdf_check(struct tl_bytes pdf, struct tl_why *why);
/* Stores the PDF, and withdraws the earlier ones; an empty `pdf` only withdraws.  A repeat finishes
 * the job, and otherwise leaves *changed false. */
TL_MUST_USE enum tl_status tl_invoice_pdf_put(struct tl_workspace *ws, const struct tl_id *id,
                                              struct tl_bytes pdf, bool *changed,
                                              struct tl_why *why);

#endif
