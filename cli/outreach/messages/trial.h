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
/* By the settings, or in a trial (response.h). */
bool tl_trial_follows_response(const struct tl_pass *p, const struct tl_id *case_id);
/* The channel that a step tries first, or TL_ALL_WAYS.  It counts only if it is WhatsApp or among
 * the reminders'. */
enum tl_way tl_trial_first_way(const struct tl_pass *p, uint8_t kind, const struct tl_id *case_id);
/* Adds the fact `trial`, if the message has the trial's wording, and those of the response. */
void tl_trial_dress(const struct tl_pass *p, struct tl_casebook *book, const struct tl_due *due,
                    struct tl_json *facts);

#endif
