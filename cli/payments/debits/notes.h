/* notes.h -- what staff must do about automatic payments, as notes in their queue (tl/asks.h).
 *
 * Each note is made once.  A failure is a warning, and the next call does what it left.  Not in a
 * transaction or a visitor. */
#ifndef TL_DEBITS_NOTES_H
#define TL_DEBITS_NOTES_H

#include "tl/workspace.h"

/* For each debit or card charge that the ledger's new records have overtaken
 * (autopay/overtaken.h).  It asks the node nothing if the member has neither. */
void tl_overtaken_note(struct tl_workspace *ws);
/* The same after a command or an operation, if it may have written entries. */
void tl_overtaken_follow_writes(struct tl_workspace *ws);
struct tl_post_request;
/* After a request is posted, warns of those of its debt. */
void tl_overtaken_tell(struct tl_workspace *ws, const struct tl_post_request *request);

/* Asks staff to move each installment whose debit belongs in today's file, and waits at the gate.
 */
void tl_held_debits_note(struct tl_workspace *ws);

/* Posts the debits whose day has come.  Call it before days are closed, or a plan that was paid
 * while the routine could not run would break.  It warns of a failure. */
void tl_settled_debits_post(struct tl_workspace *ws);

#endif
