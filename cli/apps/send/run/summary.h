/* summary.h -- the text of the daily summary.  It holds no personal data. */
#ifndef TL_RUN_SUMMARY_H
#define TL_RUN_SUMMARY_H

#include "round.h"

struct tl_summary {
    char subject[160];
    char *text; /* free it with tl_mem_free */
};

/* tl_summary_write asks the commands what waits now, and changes nothing. */
void tl_summary_write(struct tl_summary *summary, const struct tl_round *round);

#endif
