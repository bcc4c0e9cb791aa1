/* register.h -- the tables of the bank register (ADR 47), and what other parts do with them.
 *
 * Failures stay in the database handles, where no status is returned. */
#ifndef TL_RECORDS_REGISTER_H
#define TL_RECORDS_REGISTER_H

#include "records.h"

#include "tl/entry.h"

TL_MUST_USE enum tl_status tl_register_need(struct tl_records *records, struct tl_why *why);
bool tl_register_exists(struct tl_records *records);
/* In a transaction, tl_register_erase removes a case's names, and the bank's text of its entries.
 */
void tl_register_erase(struct tl_records *records, const struct tl_id *id);
/* The same for the names alone, when the member no longer has the case. */
void tl_register_forget(struct tl_records *records, const struct tl_cell *id);
/* tl_register_copy_pauses tells a reporting database for which cases money is waiting. */
void tl_register_copy_pauses(struct tl_records *records, struct tl_db *book);

struct tl_register_waiting {
    int64_t entries;
    int32_t oldest_on;
};
struct tl_register_waiting tl_register_waiting(struct tl_records *records);
/* It has a posted entry that the bank booked after the day. */
bool tl_register_posted_after(struct tl_records *records, int32_t on);

#endif
