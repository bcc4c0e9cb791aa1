/* list_walk.h -- the state that list_walk.c builds from list to list, and that list_reading.c turns
 * into bounds. */
#ifndef TL_WORKSPACE_LIST_WALK_H
#define TL_WORKSPACE_LIST_WALK_H

#include "list_reading.h"

#include <stdlib.h>

/* The books and a bank may date one event this far apart. */
#define TL_WALK_EARLY_DAYS 14

struct tl_walk_account {
    size_t first; /* its movements */
    size_t end;
    int64_t charges_minor; /* these two are what no list has shown yet */
    int64_t recovered_minor;
    int64_t assumed_minor; /* commission that the books are taken to have credited */
    int32_t collected_on;  /* of the last collection that a list shows */
};

struct tl_walk_move {
    int64_t owed_minor; /* its account's row before the list that showed it */
    /* Within its window, it was taken for this other invoice's change, counted from 1; or 0. */
    size_t strayed_to;
    bool recalled; /* from there, so it goes back if its own row does not need it */
};

/* A change in a row that no movement explains. */
struct tl_walk_change {
    size_t account;
    int32_t on;
    int64_t minor;
    bool excess; /* movements exceed an invoice that is gone */
};

/* Money that paid for what only the ledger has.  The books may list it as unapplied. */
struct tl_walk_income {
    size_t account;
    int32_t on;
    int64_t paid_minor;
    int64_t left_minor;    /* that no row has been found for */
    int64_t guessed_minor; /* that was taken from rows of another amount */
};

struct tl_walk {
    struct tl_reading *in;
    int32_t on;
    int64_t recorded; /* of the newest row that has changed in this list */
    struct tl_walk_account *account;
    struct tl_walk_move *move;
    struct tl_walk_change *change;
    size_t changes;
    size_t change_cap;
    size_t today; /* the first change of this list */
    struct tl_walk_income *income;
    size_t incomes;
    size_t income_cap;
    int64_t income_minor;  /* that the rows of credit have now */
    size_t income_account; /* which the last of it paid */
    int32_t income_on;
};

/* Goes through all lists.  Free the four arrays of the walk afterward. */
void tl_walk_lists(struct tl_walk *w, struct tl_reading *reading);

/* The payment's return, or the return's payment; or NULL. */
static inline const struct tl_reading_move *tl_walk_twin(const struct tl_walk *w,
                                                         const struct tl_reading_move *m)
{
    const struct tl_walk_account *a = &w->account[m->account];

    for (size_t i = a->first; i < a->end && m->name != 0; i++)
        if (w->in->move[i].name == m->name && w->in->move[i].minor == -m->minor)
            return &w->in->move[i];
    return NULL;
}

/* How far the movement's own row has moved its way since, without explanation. */
int64_t tl_walk_unexplained(const struct tl_walk *w, const struct tl_reading_move *m);
/* The row is an unapplied payment, and is dated so that it may have that income. */
bool tl_walk_may_hold(const struct tl_reading_account *row, const struct tl_walk_income *income);

static inline bool tl_move_is_pending(const struct tl_reading_move *m)
{
    return m->shown_on == TL_READING_NEVER;
}

/* The part of `minor` that `room` can take: nothing if their signs differ. */
static inline int64_t part_of(int64_t minor, int64_t room)
{
    return (minor < 0) != (room < 0) ? 0 : llabs(minor) < llabs(room) ? minor : room;
}

static inline bool is_gone(const struct tl_reading_account *a)
{
    return !a->is_credit && a->books_minor == 0;
}

static inline bool is_payment(const struct tl_reading_move *m)
{
    return m->kind == TL_MOVE_CASH && m->minor < 0;
}

#endif
