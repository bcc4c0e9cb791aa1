/* markup.h -- a page's template and data become its HTML (ADR 108).  Any thread may call. */
#ifndef TL_SERVE_MARKUP_H
#define TL_SERVE_MARKUP_H

#include "tl/template.h"

/* Like tl_template_render.  With `reworded`, the template's own text is in the words of
 * vocabulary.h, and so is each value that has a tilde before it: ~{{title}}.  Other values never
 * change.  Every amount gets an element that keeps it on one line. */
TL_MUST_USE enum tl_status tl_page_render(const struct tl_template *template,
                                          const struct tl_json *data, bool reworded, char **out,
                                          struct tl_why *why);

#endif
