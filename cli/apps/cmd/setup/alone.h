/* alone.h -- a policy for a ledger that has no agencies yet. */
#ifndef TL_ALONE_H
#define TL_ALONE_H

#include <stddef.h>

/* tl_policy_alone gives the text of a policy (YAML as the shipped ones are laid out) in new
 * memory, with its agencies and the rules that offer cases to them made comments: without the
 * "# " before them they are what they were.  tl_mem_free it. */
char *tl_policy_alone(const char *text, size_t *len);

#endif
