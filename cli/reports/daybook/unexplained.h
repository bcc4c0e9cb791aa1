/* unexplained.h -- what lists left unexplained in closed months, for the report `collected`.
 *
 * Closing stores the figures.  What a late payment explains afterward counts in the first open
 * month.  Failures stay in the daybook's handles. */
#ifndef TL_DAYBOOK_UNEXPLAINED_H
#define TL_DAYBOOK_UNEXPLAINED_H

#include "daybook.h"

/* `member` lives until the visitor returns. */
struct tl_unexplained {
    int32_t day; /* the first of its month */
    const char *member;
    uint16_t currency;
    int64_t decrease_minor;
    int64_t increase_minor;
};
typedef void tl_unexplained_visit(void *host, const struct tl_unexplained *row);

/* In the transaction that closes the months through `last`, before `closed_through` moves. */
void tl_unexplained_close(const struct tl_daybook *daybook, int32_t last);
/* Shows what must be added to the view's figures for a period.  A part of a closed month keeps the
 * view's. */
void tl_unexplained_changes(const struct tl_daybook *daybook, int32_t since, int32_t until,
                            tl_unexplained_visit *visit, void *host);

#endif
