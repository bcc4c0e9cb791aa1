/* own_case.h -- which case a person means who typed a word.
 *
 * Its id; with --map the number that the source has for it, whoever imported it; else the number by
 * which an import of this member knows it (own_names.h); else the first digits of its id, as a
 * narrow table shows them.  For those, and where a number has several ids, the node is asked. */
#ifndef TL_OWN_CASE_H
#define TL_OWN_CASE_H

#include "tl/hash.h"
#include "tl/why.h"

#include "base/json.h"
#include "call/opt.h"

/* TL_ERR_USAGE: it names none, or several; and the statuses of tl_map_load and of the node. */
TL_MUST_USE enum tl_status tl_own_case(struct tl_id *id, const char *word,
                                       const struct tl_args *args, struct tl_why *why);
/* tl_own_case_add adds what the member calls a case to what is shown of it: `number` and
 * `customer`, as far as imports named them. */
void tl_own_case_add(struct tl_json *row, const struct tl_hash *ledger, const struct tl_id *id);

#endif
