/* spans.h -- text within a line of markup: values, bold type and line breaks. */
#ifndef TL_WORDING_SPANS_H
#define TL_WORDING_SPANS_H

#include "draft.h"

#include "tl/json.h"

/* tl_spans_write appends a piece of a rendering to the tl_draft `host`.  It disguises a value's
 * characters that could be markup, and the functions below restore them. */
void tl_spans_write(void *host, struct tl_bytes piece, bool is_data);
/* tl_spans_read gives a new TEXT (cli/delivery/paper/page.h); NULL if bold type does not end. */
struct tl_json *tl_spans_read(struct tl_bytes marked);
/* tl_spans_plain appends the words of a TEXT. */
void tl_spans_plain(struct tl_draft *to, const struct tl_json *text);

#endif
