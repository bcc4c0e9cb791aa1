/* state_words.h -- what the recipient's state requires in a message about a debt. */
#ifndef TL_WORK_STATE_WORDS_H
#define TL_WORK_STATE_WORDS_H

#include "outgoing.h"

#include "wording/state_choice.h"

/* The part of an occasion that follows from the debt.  Its area is the debt's jurisdiction. */
struct tl_state_occasion tl_state_occasion_of(const struct tl_due *due);
/* Gives the occasion the area of the person's address.  `person` is optional. */
void tl_state_occasion_at(struct tl_state_occasion *o, const struct tl_due *due,
                          const struct tl_work_person *person);
/* Whether a message of that step confirms an agreement. */
bool tl_step_confirms(const char *step);
/* What the member set on its letterhead replaces a state's rows for a time-barred debt. */
bool tl_has_own_time_bar(const struct tl_json *wording, const char *area);

/* Whether a message about the debt must wait; `lacks` then has the reason. */
bool tl_outgoing_lacks_state(const struct tl_outgoing *o, const struct tl_due *due,
                             const struct tl_work_person *person, struct tl_state_lack *lacks);
/* The code of a lack with that `area`. */
struct tl_reason tl_state_lack_code(const char *area);
/* Sets the column state_disclosures in a row of a list. */
void tl_outgoing_state_column(const struct tl_outgoing *o, struct tl_json *row,
                              const struct tl_outgoing_place *first);

struct tl_state_message {
    const struct tl_due *due;
    const struct tl_work_person *person;
    const struct tl_outgoing_row *row; /* for the other debts that it names; optional */
};
/* Sets the facts state_words and state_lacks (tl/messages.h).  `facts` has its channel and step. */
void tl_outgoing_state_facts(struct tl_outgoing *o, struct tl_json *facts,
                             const struct tl_state_message *message);

#endif
