/* habits.h -- what is known on a day about how a debt's customer pays. */
#ifndef TL_LEARN_HABITS_H
#define TL_LEARN_HABITS_H

#include "history.h"

enum {
    TL_RECENT_PAYMENTS = 20, /* that give the customer's median */
    TL_HABIT_PAYMENTS = 200, /* that are read at most */
};

/* A debt on a day. */
struct tl_vantage {
    const struct tl_learn_history *history;
    const struct tl_past_debt *debt;
    int32_t day;
    bool training; /* excluded debts do not exist */
};

struct tl_habits {
    const struct tl_past_debt *payment[TL_HABIT_PAYMENTS]; /* the newest first */
    uint32_t payments;
    int32_t recent[TL_RECENT_PAYMENTS]; /* the lateness of the newest, sorted */
    uint32_t recents;
    /* Of the customer's other debts that fell due lately: */
    uint32_t matured;
    uint32_t late;    /* paid late, or late and still open */
    uint32_t overdue; /* late and still open */
    /* If the customer has stopped paying, the first due day that it missed; else TL_LEARN_NEVER. */
    int32_t stopped;
};

void tl_habits_read(const struct tl_vantage *at, struct tl_habits *out);

/* True if each of the latest payments came at least a week sooner than the usual late one. */
bool tl_habits_improved(const struct tl_habits *habits, int32_t usual_days, int32_t *lately_days);

/* "usually pays 12 days late" */
void tl_habits_text(char out[TL_LEARN_TEXT_SIZE], int32_t usual_days, uint32_t payments);

#endif
