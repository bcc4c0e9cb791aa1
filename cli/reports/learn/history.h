/* history.h -- the debts and facts of a history, indexed for queries "as of" a day.
 *
 * Nothing recorded on or after a day moves anything recorded before it in these orders.  So samples
 * that go by position are the same whatever is recorded later. */
#ifndef TL_LEARN_HISTORY_H
#define TL_LEARN_HISTORY_H

#include "tl/learn.h"

struct tl_past_debt {
    int64_t amount_minor;
    uint32_t customer;
    uint32_t currency;
    uint32_t first_fact;
    uint32_t facts;
    int32_t issued;
    int32_t due;
    int32_t start;  /* the first day observed */
    int32_t closed; /* TL_LEARN_NEVER while open, as is `known` */
    int32_t known;  /* when the closing was recorded; never before `start` */
    int32_t late;   /* of a closed debt: days after its last due day */
    bool paid;
    bool excluded;
    bool no_cash;
};

/* Debts by customer, then by a day.  A list of all customers has 0 as the customer. */
struct tl_debt_list {
    struct tl_debt_item {
        uint32_t customer;
        int32_t day;
        uint32_t debt;
    } * item;
    size_t count;
};

struct tl_learn_history {
    struct tl_past_debt *debt;
    size_t debts;
    struct tl_learn_fact *fact;   /* by debt, then by the day recorded */
    struct tl_debt_list matured;  /* each customer's, by the later of `due` and `start` */
    struct tl_debt_list payments; /* each customer's, by `known` */
    struct tl_debt_list training; /* all that may train, by `start` */
    struct tl_debt_list receipts; /* all payments that may train, by `known` */
};

/* The number of items that sort before the customer's items of that day. */
size_t tl_debt_list_before(const struct tl_debt_list *list, uint32_t customer, int32_t day);

/* A debt after the facts recorded before a day. */
struct tl_debt_state {
    int64_t balance_minor;
    int32_t due;
    int32_t promised;  /* TL_LEARN_NEVER: no promise */
    int32_t part_paid; /* the day of the last part payment, or TL_LEARN_NEVER */
    bool plan;
    bool disputed;
};
struct tl_debt_state tl_debt_state_on(const struct tl_learn_history *history,
                                      const struct tl_past_debt *debt, int32_t day);

/* Adds to `weeks` what the debt paid in the weeks from `day`, as recorded before `until`. */
void tl_debt_add_cash(const struct tl_learn_history *history, const struct tl_past_debt *debt,
                      int32_t day, int32_t until, int64_t weeks[TL_LEARN_WEEKS]);

#endif
