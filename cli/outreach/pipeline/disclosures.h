/* disclosures.h -- what states require a collector to say about a time-barred debt. */
#ifndef TL_WORK_DISCLOSURES_H
#define TL_WORK_DISCLOSURES_H

#include "due.h"

#include "tl/json.h"

/* tl_disclosure_of gives the text for a time-barred consumer debt, with {collector} and {creditor}
 * still in it.  The member's own wording (records/wording.h) comes first.  "": the state requires
 * none that is known.  NULL: it requires one, and nobody gave the words.  `wording` has the tree of
 * tl_states_read under "states". */
const char *tl_disclosure_of(const struct tl_json *wording, const struct tl_due *due);
/* The caller gets such a text with the two names in it. */
struct tl_json *tl_disclosure_filled(const char *form, const char *collector, const char *creditor);

struct tl_disclosure_names {
    const char *collector;
    const char *creditor;
    const char *area; /* of the consumer's address; NULL or empty: the debt's */
};
/* All that a call or page must say of a time-barred debt: that text, and the further rows of the
 * consumer's state and city, a line each.  The caller's to free; NULL for nothing. */
struct tl_json *tl_disclosure_whole(const struct tl_json *wording, const struct tl_due *due,
                                    const struct tl_disclosure_names *names);

#endif
