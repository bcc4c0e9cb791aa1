/* rows.h -- small steps that the pages of this area share. */
#ifndef TL_SERVE_STAFF_ROWS_H
#define TL_SERVE_STAFF_ROWS_H

#include "web/page.h"

/* A new tree with the row's members, to which a page adds its wording. */
struct tl_json *tl_staff_row_copy(const struct tl_json *row);
/* Sets {"text": ..., "tone": ...} for parts of a template that show a tag. */
void tl_staff_row_tag(struct tl_json *row, struct tl_json *take_text, const char *tone);
/* Reads an optional date of the form or the query.  False: it is wrong, and the page says so. */
bool tl_staff_page_day(struct tl_page *page, const char *name, struct tl_day *out);
/* The address at which this person reaches the pages, as the best guess of another's.  `room` has
 * TL_STAFF_URL_TEXT bytes. */
const char *tl_page_own_url(const struct tl_page *page, char *room);

#endif
