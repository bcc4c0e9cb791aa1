/* register.h -- the tables of the bank register (ADR 47), and what other parts do with them.
 *
 * Failures stay in the database handles, where no status is returned. */
#ifndef TL_RECORDS_REGISTER_H
#define TL_RECORDS_REGISTER_H

#include "sightings.h"

#include "tl/entry.h"

/* In a transaction, removes a case's names, when the member no longer has the case. */
void tl_register_forget(struct tl_records *records, const struct tl_cell *id);
/* tl_register_copy_pauses tells a reporting database for which cases money is waiting. */
void tl_register_copy_pauses(struct tl_records *records, struct tl_db *book);

struct tl_register_waiting {
    int64_t entries;
    int32_t oldest_on;
};
struct tl_register_waiting tl_register_waiting(struct tl_records *records);
/* In a transaction.  The entry that holds a payment also holds `fee`, a payment that makes up for
 * what the bank kept. */
void tl_register_add_fee(struct tl_records *records, const struct tl_id *case_id,
                         const char *payment, const struct tl_sighting *fee);
/* Within some days of `on`, a credit waits that is large enough for a typed payment of that day. */
bool tl_register_awaits(struct tl_records *records, int32_t on, int32_t days);
/* In the days from `on`, money went out that has no payment, and may take back a typed one of that
 * day, with a fee of up to `fee_minor`. */
bool tl_register_went_out(struct tl_records *records, int32_t on, int32_t days, int64_t fee_minor);
/* It has an entry of any kind from that day on. */
bool tl_register_reaches(struct tl_records *records, int32_t on);
bool tl_register_has_waiting_out(struct tl_records *records);
/* It has a posted entry that the bank booked after the day. */
bool tl_register_posted_after(struct tl_records *records, int32_t on);

/* In a transaction, these change the recorded payments that an entry holds.  Add before you drop.
 */
void tl_register_add_link(struct tl_records *records, const char *entry,
                          const struct tl_id *case_id, const char *payment, int64_t minor);
void tl_register_drop_link(struct tl_records *records, const char *entry,
                           const struct tl_id *case_id, const char *payment);

#endif
