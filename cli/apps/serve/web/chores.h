/* chores.h -- keeps the reporting database and the pages' indexes current, on a thread of its own.
 *
 * It works only for some days after a person last used a page.  Any thread may call. */
#ifndef TL_SERVE_CHORES_H
#define TL_SERVE_CHORES_H

#include "site.h"

struct tl_chores;
struct tl_chores *tl_chores_new(const struct tl_workspace_config *config,
                                const struct tl_chore *list, uint32_t large_from);
/* It first does the errands that wait. */
void tl_chores_free(struct tl_chores *chores);
/* Does the waiting errands and all due chores now, on the caller's thread.  Only for a simulation,
 * which keeps the chores' own thread from running. */
void tl_chores_step(struct tl_chores *chores);
/* Somebody uses the pages. */
void tl_chores_wake(struct tl_chores *chores);
/* For chores that must run although nobody comes. */
void tl_chores_keep_awake(struct tl_chores *chores);
/* After tl_chores_wake.  False: the reporting database is still being built, which takes minutes
 * for a large ledger. */
bool tl_chores_await_book(struct tl_chores *chores);
/* After tl_chores_await_book: the ledger has had `large_from` debts. */
bool tl_chores_find_large(struct tl_chores *chores);

/* Work that a form leaves behind.  It is done soon, and a failure is logged. */
struct tl_errand {
    void (*run)(struct tl_workspace *ws, const struct tl_json *args);
    const struct tl_workspace_config *config; /* it must outlive the chores */
    struct tl_json *args;
};
/* Takes the arguments.  An equal errand that has not begun does for both. */
void tl_chores_add(struct tl_chores *chores, struct tl_errand errand);

#endif
