/* tl/customers.h -- the member's customers: their invoices, credits and statements of account.
 *
 * The rules of tl/workspace.h apply.  A customer is the cases that have one customer number; a case
 * without one is a customer of its own.  All figures come from the reporting database.  Amounts are
 * minor units, and a net balance is below zero if the customer has more credit than debt.
 * docs/staff/cases.md defines each figure. */
#ifndef TL_CUSTOMERS_H
#define TL_CUSTOMERS_H

#include "tl/reports.h"

/* How a request names a customer: by customer number, or by one of its cases (a client account
 * number or an id).  TL_ERR_NOT_FOUND: there is none.  TL_ERR_USAGE: several match. */
struct tl_customer_name {
    const char *text;
    /* The text is a name, or a part of one.  The search reads every customer's name from the vault,
     * which logs each read, and is refused above TL_CUSTOMER_SEARCH_MAX customers. */
    bool by_name;
};
#define TL_CUSTOMER_SEARCH_MAX 5000

struct tl_customer_list_request {
    bool all; /* also customers without a balance or credit */
};
/* A row for each customer and currency. */
extern const struct tl_shape tl_customer_list_shape;
TL_MUST_USE enum tl_status tl_customer_list(struct tl_workspace *ws,
                                            const struct tl_customer_list_request *request,
                                            struct tl_sink *sink, struct tl_why *why);

/* The next two read the name and address from the vault, which logs the read.  If the key may not
 * read them, or there are none, the result lacks them and the listener hears why. */
struct tl_customer_reader {
    bool anonymous;      /* leave them out, and read nothing */
    const char *purpose; /* for the read log; NULL: the operation's own */
};
struct tl_customer_show_request {
    struct tl_customer_name customer;
    struct tl_customer_reader reader;
};
extern const struct tl_shape tl_customer_show_shape;
TL_MUST_USE enum tl_status tl_customer_show(struct tl_workspace *ws,
                                            const struct tl_customer_show_request *request,
                                            struct tl_sink *sink, struct tl_why *why);

struct tl_customer_statement_request {
    struct tl_customer_name customer;
    struct tl_day since; /* default: the customer's first posting */
    struct tl_day until; /* default: today, or else the last closed day or posting */
    struct tl_bands bands;
    const char *sender; /* the letterhead, one or more lines; default: the member's id */
    struct tl_customer_reader reader;
};
/* With other bands, the sink gets a shape of its own, valid until the operation returns. */
extern const struct tl_shape tl_customer_statement_shape;
TL_MUST_USE enum tl_status tl_customer_statement(
    struct tl_workspace *ws, const struct tl_customer_statement_request *request,
    struct tl_sink *sink, struct tl_why *why);
/* A writer for tl_customer_statement: one HTML file without scripts, to print on letter paper. */
struct tl_sink *tl_sink_statement_page(FILE *to);

#endif
