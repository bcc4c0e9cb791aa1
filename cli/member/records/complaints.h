/* complaints.h -- complaints that the member must answer.
 *
 * They are here, and not only on the ledger, because many arrive after the debt has left the
 * member, which then cannot read the case.  No personal data.  Failures stay in records->db. */
#ifndef TL_RECORDS_COMPLAINTS_H
#define TL_RECORDS_COMPLAINTS_H

#include "labels.h"

#include "tl/entry.h"

struct tl_complaint {
    struct tl_id case_id;
    char ref[TL_EXT_REF_MAX + 1];
    char source[16];
    int32_t received_on;
    int32_t deadline_on;
    int32_t answered_on; /* TL_DATE_NONE: open */
};

struct tl_complaints {
    struct tl_complaint *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};
/* All of one case; or, with NULL, the open ones of every case.  The nearest deadline is first. */
struct tl_complaints tl_complaints_read(struct tl_records *records, const struct tl_id *id);
/* tl_complaint_keep stores a new complaint, or the answer to a known one. */
TL_MUST_USE enum tl_status tl_complaint_keep(struct tl_records *records,
                                             const struct tl_complaint *complaint,
                                             struct tl_why *why);

#endif
