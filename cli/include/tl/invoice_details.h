/* tl/invoice_details.h -- an invoice's PO number, what it was for, and its PDF.
 *
 * They are kept in the vault, so they go with the debt to an agency and are erased with the person.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_INVOICE_DETAILS_H
#define TL_INVOICE_DETAILS_H

#include "tl/result.h"
#include "tl/workspace.h"

struct tl_invoice_change_request {
    struct tl_case_name case_name;
    const char *po_number; /* these two: NULL stays, and "" removes */
    const char *description;
    struct tl_bytes pdf; /* it replaces the earlier one; empty: that stays */
    bool remove_pdf;
};
/* A change stands until a list has another text for the invoice than before. */
extern const struct tl_shape tl_invoice_change_shape;
TL_MUST_USE enum tl_status tl_invoice_change(struct tl_workspace *ws,
                                             const struct tl_invoice_change_request *request,
                                             struct tl_sink *sink, struct tl_why *why);

/* `purpose` is for the log of reads. */
extern const struct tl_shape tl_invoice_details_shape;
TL_MUST_USE enum tl_status tl_invoice_details(struct tl_workspace *ws,
                                              const struct tl_case_name *name, const char *purpose,
                                              struct tl_sink *sink, struct tl_why *why);
/* TL_ERR_NOT_FOUND also if the invoice has no PDF. */
TL_MUST_USE enum tl_status tl_invoice_pdf(struct tl_workspace *ws, const struct tl_case_name *name,
                                          const char *purpose, FILE *to, struct tl_why *why);

struct tl_named_pdf {
    const char *name;
    struct tl_bytes bytes;
};
/* Gives each file to the invoice whose number is in its name.  A row for each file says "stored",
 * "unchanged", or "left out" with a reason.  It fails only for a cause that is not in a file; a
 * repeat then finishes the job. */
TL_MUST_USE enum tl_status tl_invoice_pdfs_put(struct tl_workspace *ws,
                                               const struct tl_named_pdf *files, size_t count,
                                               struct tl_sink *sink, struct tl_why *why);

#endif
