/* tl/portal_key.h -- what a key with the right `portal` may write (rules 15, ADR 67).
 *
 * The debtor's page faces the internet, so its key can write only what a debtor can say or do.  One
 * table in members/portal_key.c has the types and their values.  A node refuses an envelope with
 * any other entry (TL_ERR_DENIED), and a block that has one is invalid.  An entry by such a key is
 * the ledger's mark of self-service.
 *
 * The key never writes BANKRUPTCY_FILED, DECEASED or SCRA_ACTIVE: they recall a placement, start a
 * charge-off or forgive interest.  A debtor's report is HOLD_SET with the hold `bankruptcy_stay`,
 * `deceased` or `scra`, on each of the debts: "reported, not confirmed".  It protects at once, and
 * a person ends it with HOLD_RELEASE.
 *
 * Under those holds, and under a dispute or a report of identity theft, a member may still confirm
 * an opt-out, and send one bare acknowledgment: a contact with the marks TL_MARKS_ACKNOWLEDGES,
 * by the channel of the debtor's CONTACT_INBOUND.
 *
 * Pure, for any thread. */
#ifndef TL_PORTAL_KEY_H
#define TL_PORTAL_KEY_H

#include "tl/entry.h"

/* The longest HARDSHIP that a debtor can take without a person, counted from the entry's date. */
#define TL_PORTAL_HARDSHIP_DAYS 90

/* tl_portal_may_write: the table has this entry's type and values.  `body` is its decoded body. */
bool tl_portal_may_write(const struct tl_entry *entry, const union tl_body *body);

#endif
