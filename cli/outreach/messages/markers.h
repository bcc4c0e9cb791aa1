/* markers.h -- the beginnings of a message's `detail` that stand for a fact.
 *
 * Each is a code that the journal stores and that queries look for, so changing one takes a
 * migration (tables/migrations.c).  Show a detail to people only through tl_detail_words. */
#ifndef TL_MESSAGES_MARKERS_H
#define TL_MESSAGES_MARKERS_H

/* The ledger did not take its result without fault, or lacks it on a debt that has left. */
#define TL_FLAGGED   "[flagged]"
#define TL_DEBT_LEFT "[debt-left]"
/* A server put it off, and did so for the last time. */
#define TL_PUT_OFF  "[put-off]"
#define TL_GIVEN_UP TL_PUT_OFF "[given-up]"
/* In front of TL_PUT_OFF, these two make it count no more. */
#define TL_OUR_FAULT    "[our-fault]"
#define TL_BEFORE_START "[before-start]"
/* News has overtaken a letter, and staff have then taken it out of its batch. */
#define TL_OUTDATED "[outdated]"
#define TL_PULLED   "[pulled]"
/* After one of those: the only news is its age. */
#define TL_TOO_OLD "[too-old]"
/* Staff have said when the letter left.  The moment follows, as tl_moment_text writes it. */
#define TL_MAILED_AT "[mailed-at]"
/* A character was replaced, or an attachment replaced or left out. */
#define TL_ALTERED "[altered]"

/* The caller gets the detail as people read it. */
struct tl_json *tl_detail_words(const char *detail);

#endif
