/* trial.h -- what the model would have said about past debts, each on the day it was recorded.
 *
 * The gate does not apply, since a trial exists to show the model.  The customer's median stands in
 * only until there are enough payments to fit anything. */
#ifndef TL_LEARN_TRIAL_H
#define TL_LEARN_TRIAL_H

#include "tl/learn.h"

struct tl_trial_result {
    int32_t expected;
    int32_t earliest;
    int32_t latest;
    bool by_model;
    double risk;
};

/* `out` has an element for each debt.  It sets those of the debts from that day on that may train.
 */
void tl_trial_run(const struct tl_learn_history *history, int32_t from,
                  struct tl_trial_result *out);

#endif
