/* moves.h -- what was said about a debt before it moved to another customer.
 *
 * Those messages, replies, links and deeds stay the former customer's.  Failures stay in
 * records->db, where no status is returned. */
#ifndef TL_RECORDS_MOVES_H
#define TL_RECORDS_MOVES_H

#include "customers.h"
#include "gate_holds.h"

/* The references of a move's entries begin so. */
#define TL_MOVE_REF "moved/"
/* The text of a hold: the move is known, but not yet allowed. */
#define TL_MOVE_WAITS                                                                              \
    "the list or the books have another customer, and the change waits for consent"
/* The same, once the row is gone. */
#define TL_MOVE_MISSED "the list or the books closed it under another customer; write off the rest"

/* In a transaction, while the debt is still filed under its former customer.  Its messages no
 * longer name it, and it loses that customer's addresses, cards, bank accounts and drafts. */
void tl_move_keep(struct tl_records *records, const struct tl_id *id);
/* In a transaction, before the case's messages are erased, so that the former ones go too. */
void tl_moves_erase(struct tl_records *records, const struct tl_id *id);

/* The hold says that the list or the books last had the debt under another customer. */
bool tl_move_is_hold(const struct tl_stored_hold *hold);
/* The debt is about to leave its customer, so money that names only that customer is not for it. */
bool tl_move_is_awaited(struct tl_records *records, const struct tl_id *id);
/* `item` is the id of a message, reply, link, session or deed.  *former may be empty. */
bool tl_moved_from(struct tl_records *records, const char *item, const struct tl_id *id,
                   struct tl_customer_id *former);
bool tl_moved_since(struct tl_records *records, const char *item, const struct tl_id *id);
/* If the debt has moved since the item, *id becomes another one that the message named, or else one
 * of the former customer's.  False: there is none. */
bool tl_move_stand_in(struct tl_records *records, const char *item, struct tl_id *id);
/* For staff: an SQL condition on the messages that ever named a case, which is its parameter. */
#define TL_MESSAGES_EVER_NAMING                                                                    \
    "id IN (SELECT message FROM (SELECT case_id, message FROM message_case UNION ALL SELECT "      \
    "case_id, item FROM moved_item) n WHERE case_id = ?)"
/* The leaf with which the reporting database's case last moved, or 0. */
int64_t tl_move_leaf(struct tl_db *book, const struct tl_id *id);

#endif
