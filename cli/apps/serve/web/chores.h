/* chores.h -- keeps the reporting database and the pages' indexes current, on a thread of its own.
 *
 * It works only for some days after a person last used a page.  Any thread may call. */
#ifndef TL_SERVE_CHORES_H
#define TL_SERVE_CHORES_H

#include "site.h"

struct tl_chores;
struct tl_chores *tl_chores_new(const struct tl_workspace_config *config,
                                const struct tl_chore *list);
void tl_chores_free(struct tl_chores *chores);
/* Somebody uses the pages. */
void tl_chores_wake(struct tl_chores *chores);
/* For chores that must run although nobody comes. */
void tl_chores_keep_awake(struct tl_chores *chores);
/* After tl_chores_wake.  False: the reporting database is still being built, which takes minutes
 * for a large ledger. */
bool tl_chores_await_book(struct tl_chores *chores);

#endif
