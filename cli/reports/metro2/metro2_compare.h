/* metro2_compare.h -- a Metro 2 file against what its furnisher recorded on the ledger.
 *
 * Errors and threads: tl/workspace.h. */
#ifndef TL_METRO2_COMPARE_H
#define TL_METRO2_COMPARE_H

#include "tl/json.h"
#include "tl/workspace.h"

/* Adds {line, field, found, rule, text} to `findings` for each difference.  A record's account
 * number names its case, unless PATH.sources.csv lies beside the file. */
TL_MUST_USE enum tl_status tl_metro2_compare(struct tl_workspace *ws, const char *path,
                                             const char *furnisher, struct tl_json *findings,
                                             struct tl_why *why);

#endif
