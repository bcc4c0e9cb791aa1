/* carding.h -- a card processor in the test's process. */
#ifndef TL_TEST_CARDING_H
#define TL_TEST_CARDING_H

#include "member.h"

void carding_start(void);
/* The debt's number has one or two letters.  The card is saved at the next follow_cards(). */
void authorize_card(const char *name, uint8_t debtor);
/* The same for one debt of a plan, as for a visitor who may not pay the others. */
void authorize_card_alone(const char *name);
void stop_on_portal(const char *name);
/* Does the portal's chores. */
void follow_cards(void);
/* Every later charge is declined. */
void decline_cards(void);
/* All so far; each has number, day and minor. */
const struct tl_json *card_charges(void);

#endif
