/* copies.h -- an email to a business's further contacts (ADR 102).
 *
 * Each gets an email of its own, with its own id and links, so a reply, a bounce or an opt-out
 * names one address.  Its row in the journal has the step TL_STEP_COPY, and the customer and time
 * of the original.  It claims no step, counts for no cap on contacts, and never goes on the ledger.
 */
#ifndef TL_MESSAGES_COPIES_H
#define TL_MESSAGES_COPIES_H

#include "pass.h"

#include "people/contacts.h"

/* Before the original goes out: who gets a copy of it.  Wipe the list. */
TL_MUST_USE enum tl_status tl_copies_find(struct tl_outgoing *o, const struct tl_outgoing_row *row,
                                          const struct tl_journal_row *original,
                                          struct tl_contact_list *out, struct tl_why *why);
/* After the mail server has taken the original.  Each is tried once.  It changes "contact" in the
 * facts. */
TL_MUST_USE enum tl_status tl_copies_send(struct tl_pass *p, const struct tl_outgoing_row *row,
                                          const struct tl_journal_row *original,
                                          const struct tl_contact_list *to, struct tl_json *facts,
                                          struct tl_why *why);

/* Whether the same email went to another contact, and has not come back from there. */
bool tl_copies_arrived(struct tl_records *records, const struct tl_journal_row *message);
/* Likewise, and that contact has not opted out, nor is it `except`. */
bool tl_copies_reach_others(struct tl_records *records, const struct tl_journal_row *message,
                            const struct tl_alias *except);
/* In a transaction, after a copy came back: if the original did too, the ledger gets that now. */
void tl_copies_came_back(struct tl_records *records, const struct tl_journal_row *copy);

#endif
