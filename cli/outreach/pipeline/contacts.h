/* contacts.h -- which of a business's contacts get an email.  A consumer's debt has one address,
 * and these functions then change and find nothing. */
#ifndef TL_WORK_CONTACTS_H
#define TL_WORK_CONTACTS_H

#include "outgoing.h"
#include "people/contacts.h"

/* If the person's own address is missing or on the stop list, the next contact takes its place. */
TL_MUST_USE enum tl_status tl_outgoing_choose_contact(struct tl_outgoing *o,
                                                      const struct tl_due *due,
                                                      struct tl_work_person *person,
                                                      struct tl_why *why);
/* For an answer: the contact with this address takes the person's place, if there is one. */
TL_MUST_USE enum tl_status tl_outgoing_find_contact(struct tl_outgoing *o, const struct tl_due *due,
                                                    const struct tl_alias *address,
                                                    struct tl_work_person *person,
                                                    struct tl_why *why);
/* The caller gets the first debtor's details (customer/details.h) as messages use them, so with the
 * addresses and contacts that the debt was billed to. */
struct tl_json *tl_reached_details(const struct tl_personal *data,
                                   const struct tl_work_person *person);
/* The contacts beside the person that can get an email; with `escalated`, also those for
 * escalation. It reads the vault only if there are some.  Wipe the list. */
TL_MUST_USE enum tl_status tl_outgoing_other_contacts(struct tl_outgoing *o,
                                                      const struct tl_due *due,
                                                      const struct tl_work_person *person,
                                                      bool escalated, struct tl_contact_list *out,
                                                      struct tl_why *why);

#endif
