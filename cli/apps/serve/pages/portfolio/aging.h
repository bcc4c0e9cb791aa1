/* aging.h -- the aging on the staff's pages.  All of it shows rows of the aging report. */
#ifndef TL_PAGES_AGING_H
#define TL_PAGES_AGING_H

#include "web/page.h"

/* Gives the caller the day, the bars and a link for the report's row of one currency.  `until` is
 * the day that the report was asked for, or NULL. */
struct tl_json *tl_aging_card(const struct tl_json *row, const char *until);
/* Gives the caller a link to the invoices of one band, or with NULL to all customers. */
struct tl_json *tl_aging_link(int64_t currency, const char *until, const char *band);

void tl_aging_show(struct tl_page *page);
void tl_aging_send(struct tl_page *page);

#endif
