/* given.h -- what was given to a letter house or a dialer, and has no result yet.
 *
 * A letter answers several steps, one of each debt in it.  For each is kept what is to be recorded
 * once it was sent: the amount and deadline that the letter named, not those of a later day.  The
 * reference on the letter is the leaf of the first step and the day; `-m` stands behind that of a
 * mail, and a number behind what goes out again on one day, after a result or with other content:
 * what a reference stands for never changes.  All of it lies in the member's own file
 * (book/own_names.h). */
#ifndef TL_WORK_GIVEN_H
#define TL_WORK_GIVEN_H

#include "names/own_names.h"

#include "due.h"

struct tl_given {
    struct tl_db *db;
    const char *today; /* the ledger's day, as text */
};

TL_MUST_USE enum tl_status tl_given_open(struct tl_given *given, const struct tl_hash *ledger,
                                         struct tl_why *why);
void tl_given_close(struct tl_given *given);

/* tl_given_before says when a step was given away and nobody knows what came of it: on an earlier
 * day, or another way.  False: it was not. */
bool tl_given_before(struct tl_given *given, const struct tl_due *due, enum tl_way way,
                     char reason[80]);
/* tl_given_times is the highest number that a step's references have on this day that way; the
 * first counts as 1, none as 0. */
uint32_t tl_given_times(struct tl_given *given, const struct tl_due *due, enum tl_way way);
/* tl_given_same finds the reference of this day that said the same and has no result. */
#define TL_GIVEN_REFERENCE 64u
bool tl_given_same(struct tl_given *given, const struct tl_due *due, const struct tl_hash *said,
                   char reference[TL_GIVEN_REFERENCE]);
/* tl_given_came_back: something about that debt came back from this address. */
bool tl_given_came_back(struct tl_given *given, const struct tl_due *due,
                        const struct tl_hash *address);
/* tl_given_more is what stands in a reference behind leaf and day, or "". */
const char *tl_given_more(const char *reference);
/* What is put between these two is noted whole or not at all. */
void tl_given_begin(struct tl_given *given);
TL_MUST_USE enum tl_status tl_given_end(struct tl_given *given, struct tl_why *why);
/* tl_given_put notes a step under a new reference; `pay_by` is the deadline that was named, or
 * TL_DATE_NONE. */
void tl_given_put(struct tl_given *given, const struct tl_due *due, enum tl_way way,
                  const char *reference, int32_t pay_by);
/* tl_given_mark notes beside it how to know its content and address again; neither can be read from
 * that.  The step then counts as given out only after tl_given_written. */
void tl_given_mark(struct tl_given *given, const struct tl_due *due, const char *reference,
                   const struct tl_hash *said, const struct tl_hash *address);
/* tl_given_written notes that a list with this reference was written to its end. */
void tl_given_written(struct tl_given *given, const char *reference);

#endif
