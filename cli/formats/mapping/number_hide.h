/* number_hide.h -- takes an account number out of a text that goes onto the ledger. */
#ifndef TL_NUMBER_HIDE_H
#define TL_NUMBER_HIDE_H

#include "tl/bytes.h"

/* Gives `text` with # wherever `number` stands in it as a word of its own, in any letter case.
 * References on ledgers were made this way, so the result for a text must never change.
 * It borrows from `text` or `buf`; the caller checks buf->full.  Pure. */
struct tl_bytes tl_number_hide(struct tl_bytes text, struct tl_bytes number, struct tl_buf *buf);

#endif
