/* verdict.h -- what the tables and the classifier say together (docs/internals/adr/0072).  Pure. */
#ifndef TL_INTENTS_VERDICT_H
#define TL_INTENTS_VERDICT_H

#include "classifier.h"

/* Sets `found`, which may be 0, `guessed`, `understood` and the slots.  Whatever the scores are,
 * each protected phrase keeps its intent, and its message is not understood. */
struct tl_intents tl_verdict(const struct tl_reading *reading, const struct tl_scores *scores);

#endif
