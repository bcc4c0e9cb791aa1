/* plain.h -- blocks (markup.h) as plain text. */
#ifndef TL_WORDING_PLAIN_H
#define TL_WORDING_PLAIN_H

#include "tl/json.h"

/* Paragraphs are not wrapped, because a phone would wrap them again.  tl_mem_free the text. */
char *tl_blocks_plain(const struct tl_json *blocks);
bool tl_block_is(const struct tl_json *block, const char *type);

#endif
