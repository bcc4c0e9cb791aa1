/* result.h -- a rehearsal, and a policy's faults, as rows and as text.  The caller owns each
 * result. */
#ifndef TL_REHEARSAL_RESULT_H
#define TL_REHEARSAL_RESULT_H

#include "rehearsal.h"

#include "base/draft.h"

#include "tl/result.h"

/* The sections of tl_policy_trial_shape. */
enum {
    TL_TRIAL_HEAD,
    TL_TRIAL_STEPS,
    TL_TRIAL_IDLE,
    TL_TRIAL_EXPECTATIONS,
    TL_TRIAL_FAULTS,
    TL_TRIAL_TEXT,
    TL_TRIAL_SECTIONS
};
extern const struct tl_shape tl_policy_trial_shape;

/* Fills the sections before TL_TRIAL_FAULTS. */
void tl_rehearsal_rows(const struct tl_rehearsal *r, struct tl_json *part[TL_TRIAL_SECTIONS]);

/* text.c: the other sections, for a terminal of 80 columns. */
char *tl_trial_text(struct tl_json *const part[TL_TRIAL_SECTIONS]);
/* Adds a row of tl_policy_faults as a paragraph. */
void tl_fault_text(struct tl_draft *out, const struct tl_json *fault);

#endif
