/* customers.h -- the list of customers, and actions on many of them. */
#ifndef TL_SERVE_CUSTOMERS_H
#define TL_SERVE_CUSTOMERS_H

#include "pages/areas.h"
#include "web/picker.h"
#include "web/words.h"

#include "tl/customer_roll.h"

#define TL_MANY_MAX 200u /* customers in one action, which takes a block of the ledger for each */

/* ---- filters.c ---- */

#define TL_CUSTOMER_FILTERS "find days status group staff sort"

/* The request of the page's filters, without a roll.  False: it has answered. */
bool tl_customers_request(struct tl_page *page, struct tl_roll_request *out);
/* Gives `sink` the list, with the names that the person may see.  False: it has answered. */
bool tl_customers_read(struct tl_page *page, struct tl_roll_request *request, struct tl_sink *sink);
/* The caller gets {id, title, link} of a row. */
struct tl_json *tl_customers_who(struct tl_page *page, const struct tl_json *row);
/* Gives the template "kept": the filters as hidden fields. */
void tl_customers_keep_filters(struct tl_page *page);

/* Gives it that, and their "selects".  `choices` is of tl_roll_choices. */
void tl_customers_add_controls(struct tl_page *page, const struct tl_json *choices);

/* ---- many.c ---- */

/* Gives the template the "actions" that the person may take. */
void tl_many_offer(struct tl_page *page);
void tl_many_page(struct tl_page *page);

#endif
