/* tl/case_names.h -- the names of the people in a list of cases.
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_CASE_NAMES_H
#define TL_CASE_NAMES_H

#include "tl/json.h"
#include "tl/workspace.h"

/* tl_case_names_add gives each row of an array a "name", for the case whose id is in its "case".
 * A row gets none if it has no case, or if the vault has no name that the key may read.  The vault
 * logs each read with `purpose` (one word of a-z, 0-9, - and _), so pass only rows that you show.
 * It fails only if the node does not answer. */
TL_MUST_USE enum tl_status tl_case_names_add(struct tl_workspace *ws, struct tl_json *rows,
                                             const char *purpose, struct tl_why *why);

#endif
