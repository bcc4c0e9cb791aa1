/* record.h -- what the operations of tl/customer_records.h share. */
#ifndef TL_CUSTOMER_RECORD_H
#define TL_CUSTOMER_RECORD_H

#include "copies.h"

struct tl_found_record {
    struct tl_customer_id id;
    struct tl_id case_id; /* one of its cases, if `has_case` */
    bool has_case;
};
/* With `linked`, a case stands for the customer that it is linked to. */
TL_MUST_USE enum tl_status tl_customer_record_find(const struct tl_customer_work *w,
                                                   const struct tl_customer_ref *ref, bool linked,
                                                   struct tl_found_record *out, struct tl_why *why);
/* Reads back the debts of the customer and its jobs.  `own` gets the customer's; it may be NULL. */
TL_MUST_USE enum tl_status tl_customer_record_level(const struct tl_customer_work *w,
                                                    const struct tl_found_record *found,
                                                    struct tl_case_ids *own, struct tl_why *why);
void tl_customer_record_draft(const struct tl_customer_work *w, const struct tl_found_record *found,
                              struct tl_customer_draft *out);
/* Sends tl_customer_record_shape without the details.  `put` is the number of debts that changed.
 */
TL_MUST_USE enum tl_status tl_customer_record_emit(const struct tl_customer_work *w,
                                                   const struct tl_found_record *found,
                                                   uint64_t put, struct tl_sink *sink,
                                                   struct tl_why *why);

#endif
