/* course.h -- a policy's timed steps in plain words, and what a new version does to open debts. */
#ifndef TL_SETTINGS_COURSE_H
#define TL_SETTINGS_COURSE_H

#include "reporting/casebook.h"

#include "tl/json.h"
#include "tl/policy.h"

#define TL_SAMPLE_DUE_DAYS 30 /* from today */

/* Sets `course` and `due_on` (tl/settings.h), for an invoice that falls due on that day. */
void tl_course_set(struct tl_json *out, const struct tl_policy *policy, int32_t due_on);
/* Sets `effect`, `open`, `under_minimum`, `past_fee` and `weeks`, of the debts that follow the
 * first version's policy, or else of those whose ids are the keys of `only`.  Failures stay in
 * book->db. */
void tl_effect_set(struct tl_json *out, struct tl_casebook *book, const char *member,
                   const struct tl_policy *const versions[2], const struct tl_json *only);

#endif
