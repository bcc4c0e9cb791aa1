/* cause_rules.h -- what the codes and words of mail servers mean.  Constant. */
#ifndef TL_SEND_MAIL_CAUSE_RULES_H
#define TL_SEND_MAIL_CAUSE_RULES_H

#include "cause.h"

enum tl_cause_source { TL_SAID_ANYWHERE, TL_SAID_BY_OUR_SERVER, TL_SAID_IN_A_BOUNCE };

/* A rule fits if each of its conditions that is not NULL holds.
 *
 * Phrases are separated by '|', and compared with the text in lowercase, without digits,
 * punctuation, addresses and host names.  A phrase starts where a word does.  It may end inside a
 * word, unless it ends in a space, or in '$' for the end of the text. */
struct tl_cause_rule {
    enum tl_mail_cause cause; /* or, for a fault of ours, only `fault` */
    enum tl_mail_fault fault;
    enum tl_cause_source source;
    const char *statuses; /* separated by spaces; the class X is 4 or 5 */
    const char *words;
    const char *then; /* at most two words after `words` */
    const char *with; /* anywhere */
    const char *unless;
};

/* In order of precedence.  The last has neither `statuses` nor `words`. */
extern const struct tl_cause_rule tl_cause_rules[];

#endif
