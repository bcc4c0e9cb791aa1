/* case_find.h -- the number of an invoice in what somebody wrote, if there is one and no other.
 *
 * Banks give the payer's text: "Rechnung RE-26-1155 vom 9.11.".  A pattern says what the
 * numbers look like, with # for each digit: RE-26-####.  Pure. */
#ifndef TL_CASE_FIND_H
#define TL_CASE_FIND_H

#include "tl/bytes.h"

/* tl_case_find gives how many different numbers the text has (2: or more).  The first is put
 * into `out` as the pattern writes it: letter case does not matter, nor which of blank, hyphen,
 * slash and point parts its pieces.  A number that may be another one in short form counts too:
 * the next in a list ("INV-1001, 1002", "INV-1001/02"), or a close one anywhere. */
uint32_t tl_case_find(struct tl_bytes text, struct tl_bytes pattern, struct tl_buf *out,
                      struct tl_bytes *found);

#endif
