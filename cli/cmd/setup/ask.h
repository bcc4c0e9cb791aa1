/* ask.h -- questions to the person at the terminal, for what no option said. */
#ifndef TL_ASK_H
#define TL_ASK_H

#include "tl/attributes.h"

#include <stdbool.h>
#include <stddef.h>

/* tl_ask_can: somebody is there to answer. */
bool tl_ask_can(void);
/* tl_ask_line reads one line, without blanks at its ends; false: none came. */
TL_MUST_USE bool tl_ask_line(const char *question, char *answer, size_t cap);
/* tl_ask_policy shows the shipped policies and reads which one, by number,
 * name or file, until there is such a one. */
TL_MUST_USE bool tl_ask_policy(char *answer, size_t cap);

#endif
