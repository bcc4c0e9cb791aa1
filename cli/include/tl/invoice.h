/* tl/invoice.h -- records one invoice, without a file (docs/guides/payments.md).
 *
 * It opens the case that a list with this row would open (tl/reconcile.h), so later lists, bank
 * files and payments find it.  Time grows with the customer's debts, not with the member's.
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_INVOICE_H
#define TL_INVOICE_H

#include "tl/actions.h"

#define TL_INVOICE_TEXT_MAX 500u /* bytes */

/* A customer is known by `number`, or by `name` if the member has no customer numbers.  The rest is
 * optional.  Without a name, or without all fields from `street` on, the invoice gets those of the
 * customer's other debts.  New ones also go to the customer's other open debts. */
struct tl_invoice_customer {
    const char *number;
    const char *name;
    const char *street;
    const char *city;
    const char *state; /* in the US, it gives the case its jurisdiction */
    const char *zip;
    const char *country;
    const char *email;
    const char *phone;
    const char *language;
};

struct tl_invoice_request {
    const char *number;      /* the client account number */
    struct tl_amount amount; /* as invoiced, before any payment */
    struct tl_day due_on;
    struct tl_day issued_on; /* default: today, or the due date if that is past */
    struct tl_invoice_customer customer;
    /* Optional, as in tl/invoice_details.h.  A repeat with others replaces them. */
    const char *po_number;
    const char *description;
    struct tl_bytes pdf;
    const char *source; /* the accounting system or entity, where a member has several */
    /* NULL: as for the source's lists, or else as the ledger's only policy implies.  They apply to
     * this invoice alone. */
    const char *currency;
    const char *policy;
    const char *debt_class;   /* consumer, commercial or public */
    const char *jurisdiction; /* for a customer without a state, such as US or US-NY */
};

/* tl_invoice gives a tl_action_shape.  The outcome of a repeat is "unchanged", whatever has become
 * of the debt since.  After a failure, the same request records what is missing.
 *
 * TL_ERR_CONFLICT: the number is known with other content, which the message names, or another
 * source has the invoice.  TL_ERR_REFUSED: the contract denied it.  TL_ERR_DENIED: the key lacks
 * one of the rights read, submit and vault. */
TL_MUST_USE enum tl_status tl_invoice(struct tl_workspace *ws,
                                      const struct tl_invoice_request *request,
                                      struct tl_sink *sink, struct tl_why *why);

#endif
