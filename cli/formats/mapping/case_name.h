/* case_name.h -- which case a person means.
 *
 * The 32 hex digits of its id or, with a mapping, the number the source has for
 * it: the mapping says how ids are made of it. */
#ifndef TL_CASE_NAME_H
#define TL_CASE_NAME_H

#include "tl/bytes.h"
#include "tl/why.h"

/* TL_ERR_USAGE: it is not 32 hex digits. */
TL_MUST_USE enum tl_status tl_case_named(struct tl_id *id, const char *word, struct tl_why *why);
/* tl_case_cell reads the same out of a cell of a file's row, by a mapping that is loaded,
 * or NULL. */
struct tl_csv_row;
struct tl_map;
TL_MUST_USE enum tl_status tl_case_cell(struct tl_id *id, const struct tl_csv_row *row, size_t cell,
                                        const struct tl_map *map, struct tl_why *why);

#endif
