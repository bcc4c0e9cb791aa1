/* listing.h -- a list of open items with invoices and credits, whose days count from the first. */
#ifndef TL_TEST_LISTING_H
#define TL_TEST_LISTING_H

#include "rows.h"

/* Rows of "NUMBER CUSTOMER OPEN DAY", and perhaps a currency.  The day counts from the first, and
 * is an invoice's due date.  Numbers that begin with P are payments, and with M credit memos. */
void books_list(const char *rows, const char *options);
/* An email's text on one line. */
const char *flat(const struct tl_json *email);
/* What the portal, the phone line and the assistant are told of a debt. */
const struct tl_json *debtor_sees(const char *number);
/* The number of the customer's only case with credit. */
const char *credit_of(const char *customer);

#endif
