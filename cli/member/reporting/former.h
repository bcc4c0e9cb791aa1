/* former.h -- debts that have left an agency, whose payments it must still account for. */
#ifndef TL_BOOK_FORMER_H
#define TL_BOOK_FORMER_H

/* An SQL condition on case_now c: the debt is or was placed with the database's member. */
#define TL_BOOK_WAS_PLACED                                                                         \
    "EXISTS (SELECT 1 FROM placement was CROSS JOIN progress me WHERE was.case_id = c.case_id "    \
    "AND was.agency = me.member)"

/* An SQL condition on the row `l` of the table leaf: the record is not the member's business.  A
 * host also has the debts that its clients never placed with it.  Of those it sees only its own
 * entries, such as the rejection of an offer. */
#define TL_BOOK_ONLY_HOSTED                                                                        \
    "(EXISTS (SELECT 1 FROM case_now c WHERE c.case_id = l.case_id AND c.unplaced <> 0"            \
    " AND NOT " TL_BOOK_WAS_PLACED ") AND NOT (l.kind = 'entry' AND l.author ="                    \
    " (SELECT member FROM progress)))"

/* An SQL condition on a party's id.  No member's id has an underscore. */
#define TL_BOOK_IS_GUEST(id) "substr(" id ", 1, 6) = 'guest_'"

#endif
