/* incoming.h -- the monthly remittances that agencies owe the member, or have lately sent.
 *
 * Only the node knows in which month a collection is, so they are read from there.  Free them with
 * tl_incoming_free, also after a failure.  One thread. */
#ifndef TL_REMITTANCE_INCOMING_H
#define TL_REMITTANCE_INCOMING_H

#include "reporting/casebook.h"
#include "workspace/inside.h"

/* Money that the agency received; or, below zero, that went back. */
struct tl_incoming_line {
    struct tl_id case_id;
    uint64_t leaf; /* of its entry */
    int32_t on;
    int64_t amount_minor;
};

/* One agency's month in one currency. */
struct tl_incoming_month {
    char agency[TL_MEMBER_ID_MAX + 1u];
    uint16_t currency;
    uint32_t period; /* yyyymm */
    int64_t remit_minor;
    bool sent;                     /* either side has recorded the remittance */
    int32_t received_on;           /* when the member confirmed it; or none */
    struct tl_incoming_line *line; /* rules before 15 kept none */
    size_t lines;
    size_t line_cap;
};

struct tl_incoming_statement {
    struct tl_incoming_month *month;
    size_t count;
    size_t cap;
};

/* Leaves out the months that were confirmed before `since_on`. */
TL_MUST_USE enum tl_status tl_incoming_read(struct tl_incoming_statement *out,
                                            struct tl_workspace *ws, struct tl_casebook *book,
                                            int32_t since_on, struct tl_why *why);
void tl_incoming_free(struct tl_incoming_statement *incoming);

#endif
