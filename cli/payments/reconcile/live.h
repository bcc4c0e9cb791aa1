/* live.h -- a list of open items that a connection makes of its mirror.
 *
 * Each row names its case, so numbers may change or repeat.  The books have confirmed each closed
 * row, so none needs consent.  Errors and threads: tl/reconcile.h. */
#ifndef TL_RECONCILE_LIVE_H
#define TL_RECONCILE_LIVE_H

#include "lists/open_list.h"

#include "tl/case.h"
#include "tl/reconcile.h"

struct tl_live_row {
    struct tl_id case_id; /* no two rows have the same; an item opens it if it is not there */
    bool same_customer;   /* as the case had, also if the key is another */
};

struct tl_live_list {
    /* An item may be an invoice with nothing open, so that its payments get a case. */
    struct tl_open_list list;
    const struct tl_live_row *item; /* beside list.items */
    const struct tl_live_row *closed;
    const struct tl_json *unreadable; /* an array of cases, in hex, that it says nothing of */
    const char *connection;           /* its name */
    struct tl_hash hash; /* stands for the connection where a run has that of its file */
    bool partial;        /* it says nothing of the source's other cases */
    /* The books have lately removed a payment that another route recorded, and that stands. */
    bool (*lacks_payment)(void *host, const struct tl_case *c, int32_t since_on);
    void *host;
};

/* tl_reconcile_plan for such a list, which the plan borrows.  The request needs `as_of`, and its
 * `file` only names the run. */
TL_MUST_USE enum tl_status tl_reconcile_plan_live(struct tl_workspace *ws,
                                                  const struct tl_reconcile_request *request,
                                                  const struct tl_live_list *live,
                                                  struct tl_reconcile **plan, struct tl_why *why);

#endif
