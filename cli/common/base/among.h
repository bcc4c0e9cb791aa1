/* among.h -- looks for an item in a short list that has no order.  Pure. */
#ifndef TL_BASE_AMONG_H
#define TL_BASE_AMONG_H

#include "tl/json.h"

/* Whether an array of texts has that one, which is a C string or a struct tl_bytes. */
#define TL_IS_AMONG(text, array)                                                                   \
    _Generic((text), struct tl_bytes                                                               \
             : tl_bytes_are_among, default                                                         \
             : tl_is_among)(text, array, TL_COUNT(array))
bool tl_is_among(const char *text, const char *const *texts, size_t count);
bool tl_bytes_are_among(struct tl_bytes text, const char *const *texts, size_t count);
bool tl_id_is_among(const struct tl_id *id, const struct tl_id *ids, size_t count);

/* Whether a JSON array has that text. */
bool tl_json_holds(const struct tl_json *array, const char *text);
/* The first of an array's objects that has this text under `key`, or NULL. */
const struct tl_json *tl_json_find(const struct tl_json *rows, const char *key, const char *text);

#endif
