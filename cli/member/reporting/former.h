/* former.h -- debts that have left an agency, whose payments it must still account for. */
#ifndef TL_BOOK_FORMER_H
#define TL_BOOK_FORMER_H

/* An SQL condition on case_now c: the debt is or was placed with the database's member. */
#define TL_BOOK_WAS_PLACED                                                                         \
    "EXISTS (SELECT 1 FROM placement was CROSS JOIN progress me WHERE was.case_id = c.case_id "    \
    "AND was.agency = me.member)"

/* An SQL condition on a party's id.  No member's id has an underscore. */
#define TL_BOOK_IS_GUEST(id) "substr(" id ", 1, 6) = 'guest_'"

#endif
