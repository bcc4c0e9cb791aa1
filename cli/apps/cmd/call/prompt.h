/* prompt.h -- questions to the person at the terminal. */
#ifndef TL_CALL_PROMPT_H
#define TL_CALL_PROMPT_H

#include "cmd.h"

/* tl_ask_can: somebody is there to answer. */
bool tl_ask_can(void);
/* tl_ask_line reads one line, without blanks at its ends; false: none came. */
TL_MUST_USE bool tl_ask_line(const char *question, char *answer, size_t cap);
/* Anything but "y" or "yes" is no. */
bool tl_ask_yes(const char *question);

/* How a command that shows a plan may go on, by its options --yes and --dry-run. */
enum tl_consent { TL_CONSENT_GIVEN, TL_CONSENT_DRY_RUN, TL_CONSENT_ASK, TL_CONSENT_MISSING };
enum tl_consent tl_call_consent(const struct tl_call *call);
/* tl_call_unconfirmed says that nothing was recorded, and returns TL_ERR_USAGE as a verdict. */
enum tl_status tl_call_unconfirmed(enum tl_consent consent);

#endif
