/* time_bar.h -- whether a debt is too old for a lawsuit, and what a consumer must hear of that. */
#ifndef TL_WORK_TIME_BAR_H
#define TL_WORK_TIME_BAR_H

#include "due.h"

/* Sets what the debt's facts and age decide, after `consumer` and `collector`. */
void tl_time_bar_take(struct tl_due *due, struct tl_casebook *book, struct tl_outlook *outlook,
                      const struct tl_case *c);
/* What to say of a time-barred debt where its state prescribes nothing.  "" for a creditor. */
const char *tl_time_bar_general_words(const struct tl_due *due);

#endif
