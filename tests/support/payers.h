/* payers.h -- seeded invoices of customers with different habits, for the payment model. */
#ifndef TL_TEST_PAYERS_H
#define TL_TEST_PAYERS_H

#include "gen.h"

#include "tl/learn.h"

#include <stdlib.h>

enum { PAYERS_FIRST_DAY = 19723 }; /* Monday, 2024-01-01 */

struct payers {
    uint64_t seed;
    size_t invoices;
    uint32_t customers;
    int32_t days; /* over which they are issued */
};

static inline int32_t payers_below(struct gen *gen, int32_t bound)
{
    return (int32_t)gen_below(gen, (uint64_t)bound);
}

/* Of every four customers, one counts from the invoice's date and one pays only on Fridays. */
static inline int32_t payers_pay_day(struct gen *gen, const struct tl_learn_debt *debt)
{
    const int32_t habit = (int32_t)(debt->customer * 7u % 25u) - 6;
    int32_t day = (debt->customer % 4 == 1 ? debt->issued + 30 : debt->due) + habit +
                  payers_below(gen, 7) + payers_below(gen, 7) - 6;

    if (payers_below(gen, 25) == 0)
        day += payers_below(gen, 60);
    while (debt->customer % 4 == 2 ? (day + 3) % 7 != 4 : (day + 3) % 7 > 4)
        day++;
    return day;
}

/* The caller frees them. */
static inline struct tl_learn_debt *payers_make(const struct payers *payers)
{
    struct tl_learn_debt *debt = calloc(payers->invoices, sizeof *debt);
    struct gen gen = gen_seed(payers->seed);

    if (debt == NULL)
        abort();
    for (size_t i = 0; i < payers->invoices; i++) {
        debt[i].customer = (uint32_t)gen_below(&gen, payers->customers);
        debt[i].amount_minor = 1000 + payers_below(&gen, 200000);
        debt[i].issued = PAYERS_FIRST_DAY + payers_below(&gen, payers->days);
        debt[i].due = debt[i].issued + 15 * (1 + payers_below(&gen, 3));
        debt[i].paid = payers_below(&gen, 100) != 0;
        debt[i].closed = debt[i].paid ? payers_pay_day(&gen, &debt[i]) : TL_LEARN_NEVER;
    }
    return debt;
}

/* Gives each paid debt another's lateness, but never a pay day before its issue. */
static inline void payers_shuffle(struct tl_learn_debt *debt, size_t count, uint64_t seed)
{
    struct gen gen = gen_seed(seed);

    for (size_t i = count; i > 1; i--) {
        struct tl_learn_debt *a = &debt[i - 1];
        struct tl_learn_debt *b = &debt[gen_below(&gen, i)];
        int32_t for_a;
        int32_t for_b;

        if (!a->paid || !b->paid)
            continue;
        for_a = a->due + b->closed - b->due;
        for_b = b->due + a->closed - a->due;
        if (for_a >= a->issued && for_b >= b->issued) {
            a->closed = for_a;
            b->closed = for_b;
        }
    }
}

#endif
