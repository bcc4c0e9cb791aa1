/* trial.h -- what an experiment changes for the customers in its trial arm.
 *
 * Only ordinary reminders vary.  Hours, caps, consent and permission apply as to any message.
 * Failures stay in the records' handle. */
#ifndef TL_MESSAGES_TRIAL_H
#define TL_MESSAGES_TRIAL_H

#include "pass.h"

/* Sets p->trial, which the caller frees (tl_mem_free). */
void tl_trial_load(struct tl_pass *p);
/* The minute of the day that the message waits for, or 0. */
uint32_t tl_trial_minute(const struct tl_pass *p, const struct tl_due *due);
/* The channel that the trial arm tries first; TL_ALL_WAYS: channels do not vary. */
enum tl_way tl_trial_way(const struct tl_pass *p);
bool tl_trial_takes_way(const struct tl_pass *p, uint8_t kind, const struct tl_id *case_id);
/* Adds the fact `trial`, if the message has the trial's wording. */
void tl_trial_dress(const struct tl_pass *p, const struct tl_due *due, struct tl_json *facts);

#endif
