/* findings.h -- what the contract's decisions mean.
 *
 * A decision has only a sentence, `why`, to tell it by.  A sentence that this program does not
 * know neither voids its entry nor is a breach.  Any thread may call these. */
#ifndef TL_FINDINGS_H
#define TL_FINDINGS_H

#include "tl/bytes.h"

/* Most findings flag a fact that takes effect all the same.  True: this one leaves it none. */
bool tl_finding_voids(struct tl_bytes why);
/* True if the finding voids its entry, or records the fact without the amounts that it states. */
bool tl_finding_moves_no_money(struct tl_bytes why);
/* A static id, if the finding says that a member did what it may not.  Otherwise NULL. */
const char *tl_finding_breach(struct tl_bytes why);

/* The contract's other sentences that a program acts on. */
enum tl_contract_sentence {
    TL_SAYS_STRANGER,
    TL_SAYS_DAY_NOT_OVER,
    TL_SAYS_TOO_MANY_DISPUTES,
    TL_SAYS_OFFER_TOO_SHORT,
    TL_SAYS_OFFER_NEEDS_OWNER,
    TL_SAYS_OFFER_HAS_NO_GATE,
    TL_SAYS_NO_SUIT_APPROVED,
    TL_SAYS_NO_PROTECTION,
    TL_SAYS_DUE_DATE_STAYS,
    TL_SAYS_NOTHING_TO_UNDO,
    TL_SAYS_VERSION_NOT_NEXT,
    TL_SAYS_RETAINED,
    TL_SAYS_LEGAL_HOLD,
    TL_SAYS_ERASED_ALREADY,
    TL_SAYS_BAD_GENESIS,
    TL_SAYS_NO_ROW,
    TL_SAYS_UNREVIEWED,
    TL_SAYS_NO_STATE,
    TL_SAYS_NO_AGENCY,
    TL_SAYS_NO_NEW_AGENCY,
    TL_SAYS_COUNT
};
/* Whether a text is that sentence, or quotes it.  NULL is not. */
bool tl_contract_says(const char *text, enum tl_contract_sentence sentence);

#endif
