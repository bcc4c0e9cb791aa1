/* waiting_stops.h -- opt-outs that name no message, or that come while the records are lost.
 *
 * One that waits is an empty file stop-WAY-ALIAS in the records' folder.  Failures stay in
 * records->db, where no status is returned.  One thread. */
#ifndef TL_RECORDS_WAITING_STOPS_H
#define TL_RECORDS_WAITING_STOPS_H

#include "address_token.h"

/* In place of a way: the alias is that of a link, which only its row explains. */
#define TL_STOP_OF_LINK 9u

/* In a transaction, puts the address on the stop list.  The ledger learns of it through the last
 * message to that address, if there is one. */
void tl_stop_list_add(struct tl_records *records, const struct tl_addressed *stop);
/* Takes it off again.  `way` is NULL for all.  Gives the number of stops that there were. */
int64_t tl_stop_list_lift(struct tl_records *records, const struct tl_alias *address,
                          const uint32_t *way);
/* The id of the last message that went to the address; false: none. */
bool tl_last_message_to(struct tl_records *records, const struct tl_addressed *to, char *id,
                        size_t cap);

/* The opt-out is on disk when it returns.  TL_ERR_FULL: too many links wait already. */
TL_MUST_USE enum tl_status tl_waiting_stop_add(const char *folder, const struct tl_addressed *stop,
                                               struct tl_why *why);
bool tl_waiting_stop_is_there(const char *folder, const struct tl_addressed *stop);
/* Moves them all into the records.  It can be interrupted, and repeated. */
TL_MUST_USE enum tl_status tl_waiting_stops_take(struct tl_records *records, const char *folder,
                                                 struct tl_why *why);

#endif
