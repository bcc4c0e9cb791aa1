/* ask.h -- questions to the person at the terminal, for what no option said. */
#ifndef TL_ASK_H
#define TL_ASK_H

#include "call/prompt.h"

/* tl_ask_policy shows the shipped policies and reads which one, by number,
 * name or file, until there is such a one. */
TL_MUST_USE bool tl_ask_policy(char *answer, size_t cap);

#endif
