/* entries_follow.h -- reads the books again after money has moved (import/books_follow.h). */
#ifndef TL_IMPORT_ENTRIES_FOLLOW_H
#define TL_IMPORT_ENTRIES_FOLLOW_H

#include "workspace/inside.h"

/* Runs tl_books_settle for each payer whose money has moved since the last call.  A failure is a
 * warning, and the next call tries again. */
void tl_books_follow(struct tl_workspace *ws);

#endif
