/* packed_json.h -- a JSON tree as bytes that read back at the speed of copying.
 *
 * Parsing the text of a large ledger's figures would take longer than a page may. */
#ifndef TL_SERVE_PACKED_JSON_H
#define TL_SERVE_PACKED_JSON_H

#include "tl/json.h"

/* tl_mem_free(result.ptr).  A text ends at its first zero byte. */
struct tl_bytes tl_json_pack(const struct tl_json *tree);
/* The caller's.  NULL: the bytes are not from tl_json_pack. */
struct tl_json *tl_json_unpack(struct tl_bytes packed);

#endif
