/* says_paid.h -- how the ledger notes that a customer says a debt is paid.
 *
 * A RECORD has this `act`, and as its `note` the prefix and the last day of the pause.  The
 * contract does nothing with it: the work list pauses, and asks for a call if no payment follows.
 */
#ifndef TL_BOOK_SAYS_PAID_H
#define TL_BOOK_SAYS_PAID_H

#define TL_SAYS_PAID_ACT  "says_paid"
#define TL_SAYS_PAID_NOTE "until "
/* The pause, unless the note gives a day. */
#define TL_SAYS_PAID_DAYS 7

#endif
