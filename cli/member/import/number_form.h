/* number_form.h -- what a member's invoice numbers look like, by those that its imports named. */
#ifndef TL_NUMBER_FORM_H
#define TL_NUMBER_FORM_H

#include "tl/workspace.h"

#define TL_NUMBER_FORM 64u

/* tl_number_form writes it with # for each digit, as RE-26-####.  Empty: no ledger is named, there
 * are no numbers, they differ, or other numbers in a text would look the same. */
void tl_number_form(char out[TL_NUMBER_FORM], struct tl_workspace *ws);

#endif
