/* tl/law_yaml.h -- tables of law as people write them.
 *
 * The words are those of a policy's `law` (policy_yaml.h), with the statute of each row
 * and the day its text was opened; docs/reference/policy.md describes every key.  struct
 * tl_law_table is large: keep it on the heap or static.  Not pure (YAML); no state. */
#ifndef TL_LAW_YAML_H
#define TL_LAW_YAML_H

#include "tl/law_table.h"
#include "tl/why.h"

/* tl_law_yaml_parse reads a document; `name` is used in messages.  TL_ERR_ENCODING,
 * TL_ERR_RANGE, TL_ERR_LIMIT. */
TL_MUST_USE enum tl_status tl_law_yaml_parse(struct tl_law_table *table, const char *name,
                                             struct tl_bytes text, struct tl_why *why);

#endif
