/* remittance.h -- the parts of tl/remittance.h. */
#ifndef TL_REMITTANCE_PARTS_H
#define TL_REMITTANCE_PARTS_H

#include "report/balances.h"

#include "tl/remittance.h"

/* One run.  `balances` has only the statements that the request selects. */
struct tl_month_end {
    struct tl_workspace *ws;
    struct tl_client *client;
    const struct tl_remittance_request *request;
    struct tl_balances balances;
    uint32_t self;
    uint32_t period; /* yyyymm */
    struct tl_why *why;
};

/* record.c: writes the entries that the request asks for, and waits until they are final. */
TL_MUST_USE enum tl_status tl_month_end_record(const struct tl_month_end *m);
/* statement.c: sends the whole result. */
TL_MUST_USE enum tl_status tl_month_end_send(const struct tl_month_end *m, struct tl_sink *sink);

#endif
