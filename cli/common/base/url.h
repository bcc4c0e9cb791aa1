/* url.h -- addresses that people give, before a library reads them. */
#ifndef TL_URL_H
#define TL_URL_H

struct tl_draft;

/* tl_url_escapes_ok: every % of the path has its two hex digits.  nng up to 1.5.2 reads past
 * the end of an address that ends in less. */
bool tl_url_escapes_ok(const char *url);
/* Adds any text as the value of a query's parameter. */
void tl_url_add_value(struct tl_draft *url, const char *text);

#endif
