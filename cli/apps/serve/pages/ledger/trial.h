/* trial.h -- the trial of a policy, on the pages that show one. */
#ifndef TL_SERVE_LEDGER_TRIAL_H
#define TL_SERVE_LEDGER_TRIAL_H

#include "web/page.h"

/* Sets "trial", for parts/trial, from a result of tl_op_policy_try. */
void tl_page_trial_set(struct tl_page *page, const struct tl_json *result);
void tl_explore_trial(struct tl_page *page);

#endif
