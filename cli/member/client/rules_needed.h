/* rules_needed.h -- the one check of the ledger's rules version (ADR 171).
 *
 * The office is written for TL_RULES_OFFICE and newer rules.  Under older ones it still records
 * what has happened, such as payments and a debtor's protections, and begins nothing.  Entries meet
 * this check before they are signed, and automatic acts meet it at the gate.
 *
 * A refusal is TL_ERR_REFUSED, with one sentence that says how to adopt newer rules.  The node is
 * asked only before a refusal, so these can also fail because it does not answer.  They invalidate
 * no answer that borrows from the client. */
#ifndef TL_CLIENT_RULES_NEEDED_H
#define TL_CLIENT_RULES_NEEDED_H

#include "client.h"

/* The newest rules of the last release, so that members can upgrade one at a time. */
#define TL_RULES_OFFICE 17u

/* Refuses unless the ledger has these rules, or newer ones. */
TL_MUST_USE enum tl_status tl_rules_need(struct tl_client *client, uint32_t version,
                                         struct tl_why *why);
/* Refuses unless the ledger's rules know this type of entry.  It is for an operation that changes
 * the member's records before it makes its entries. */
TL_MUST_USE enum tl_status tl_rules_need_type(struct tl_client *client, uint16_t type,
                                              struct tl_why *why);

enum tl_entry_origin {
    TL_ENTRY_OF_OFFICE,
    TL_ENTRY_OF_IMPORT /* it tells what was done elsewhere, so it begins nothing */
};
/* Refuses an entry that the ledger's rules would refuse or misread.  Under rules before
 * TL_RULES_OFFICE, it also refuses an entry of the office's that begins something.  An entry that
 * does not decode passes, and the node refuses it with the reason. */
TL_MUST_USE enum tl_status tl_rules_admit(struct tl_client *client, struct tl_bytes entry,
                                          enum tl_entry_origin origin, struct tl_why *why);

#endif
