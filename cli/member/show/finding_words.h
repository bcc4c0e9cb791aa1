/* finding_words.h -- why a contact is not allowed, with the figures that a rule saw.
 *
 * The figures are the contract's (tl_law_figures), the words are ours: they may change with
 * any release, and nothing on a ledger does. */
#ifndef TL_FINDING_WORDS_H
#define TL_FINDING_WORDS_H

#include "tl/law.h"

#define TL_FINDING_WORDS 320u

/* tl_finding_words writes "7 calls between 3 and 9 September 2026, one more is allowed on 10
 * September 2026", or an empty text where a rule has no figures. */
void tl_finding_words(char out[TL_FINDING_WORDS], enum tl_law rule,
                      const struct tl_law_figures *figures, const struct tl_act *act);

#endif
