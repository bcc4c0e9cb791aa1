/* html.h -- reads the product's own HTML, which always quotes attributes with ".
 *
 * Results live until forget().  A NULL argument counts as an empty text. */
#ifndef TL_WORLD_HTML_H
#define TL_WORLD_HTML_H

#include "member.h"

/* What lies between the first `start` and the next `end`, or NULL. */
const char *between(const char *whole, const char *start, const char *end);
/* Each piece that begins with `start`, up to the next `end`: an array of texts. */
const struct tl_json *html_pieces(const char *html, const char *start, const char *end);
/* Of the first tag.  NULL: it has none. */
const char *html_attribute(const char *html, const char *name);
/* The words, with one line for each block or table row. */
const char *html_text(const char *html);

#endif
