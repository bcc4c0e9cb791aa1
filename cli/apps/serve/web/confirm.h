/* confirm.h -- says what an operation did, from its result and never from the form.
 *
 * A confirmation is a sentence with places, such as
 *
 *     "The payment[ of {entries.amount_minor}] is recorded.[ It is due on {due_on}.]"
 *
 * {key} is a value of the result, or of its first row.  {section.key} is one of that section's
 * first row.  A key that ends in _minor gives the sum of all rows as money, and one that ends in
 * _on or in date or until gives a day.  {@key} gives the name of the party with that id, and
 * {#section} the number of rows.  What is in brackets is left out if one of its values is missing,
 * so put every place there that can be.  Rows that were denied or changed nothing do not count. */
#ifndef TL_SERVE_CONFIRM_H
#define TL_SERVE_CONFIRM_H

#include "page.h"

/* tl_say_result gives the caller the sentence.  Only {@key} needs `page`. */
struct tl_json *tl_say_result(struct tl_page *page, const char *pattern,
                              const struct tl_json *result);
/* tl_page_confirm puts it at the top of the next page.  If the rows' "outcome" says that a part was
 * denied, that a rule was broken, or that nothing changed, it says that, and returns false. */
bool tl_page_confirm(struct tl_page *page, const char *pattern, const struct tl_json *result);

#endif
