/* json_raw.h -- a JSON text that only carries bytes from one function to another. */
#ifndef TL_BASE_JSON_RAW_H
#define TL_BASE_JSON_RAW_H

#include "tl/json.h"

/* Like tl_json_str, but bytes that are not UTF-8 stay as they are.  Read the value with
 * tl_json_chars, and never print it.  The caller owns it. */
struct tl_json *tl_json_raw(const char *text);

#endif
