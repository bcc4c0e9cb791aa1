/* callbacks.h -- calls that staff have promised for a certain time; at most one for a debt.
 * Failures stay in records->db. One thread. */
#ifndef TL_RECORDS_CALLBACKS_H
#define TL_RECORDS_CALLBACKS_H

#include "messages.h"

struct tl_stored_callback {
    struct tl_id case_id;
    struct tl_alias customer;
    int64_t staff; /* who is to call; 0: anybody */
    int64_t at_s;
    int64_t set_s;
    int32_t offset_min; /* of the debtor's time zone then */
    bool asked;         /* by the debtor */
};

struct tl_stored_callbacks {
    struct tl_stored_callback *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};
/* The earliest first, up to a Unix time. */
struct tl_stored_callbacks tl_callbacks_until(struct tl_records *records, int64_t until_s);
bool tl_callbacks_find(struct tl_records *records, const struct tl_id *case_id,
                       struct tl_stored_callback *out);
/* Whether the customer has one for that Unix time or later. */
bool tl_callbacks_reserve(struct tl_records *records, const struct tl_alias *customer,
                          int64_t from_s);

/* Adds or replaces it, in a transaction of its own. */
TL_MUST_USE enum tl_status tl_callbacks_put(struct tl_records *records,
                                            const struct tl_stored_callback *callback,
                                            struct tl_why *why);
/* In a transaction. */
void tl_callbacks_drop(struct tl_records *records, const struct tl_id *case_id);

#endif
