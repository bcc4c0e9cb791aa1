/* reasons.h -- says in plain words what a prediction rests on. */
#ifndef TL_LEARN_REASONS_H
#define TL_LEARN_REASONS_H

#include "fit.h"

/* Adds the reasons to an outlook that has its days.  It names only what the method used. */
void tl_reasons_give(const struct tl_learn_fit *fit, enum tl_learn_method method,
                     const struct tl_situation *situation, struct tl_learn_outlook *outlook);

#endif
