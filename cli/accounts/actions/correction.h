/* correction.h -- whether a party may lower a debt's balance. */
#ifndef TL_ACTIONS_CORRECTION_H
#define TL_ACTIONS_CORRECTION_H

#include "tl/actions.h"
#include "tl/case.h"

/* It asks the node, because only the contract knows which version of a mandate counts today. */
bool tl_may_correct(struct tl_workspace *ws, const struct tl_case *c);

#endif
