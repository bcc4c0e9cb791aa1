/* history.h -- a member's debts and what happened to them, as tl/learn.h takes them.
 *
 * It is read from the reporting database and the records.  Of the records it takes only which debts
 * belong to one customer.  Its order follows from days and amounts, never from ids or names.
 * Failures stay in the two databases.  One thread. */
#ifndef TL_FORECAST_HISTORY_H
#define TL_FORECAST_HISTORY_H

#include "records/customers.h"
#include "records/forecasts.h"
#include "reporting/casebook.h"

#include "tl/learn.h"

/* What the library does not get. */
struct tl_debt_origin {
    struct tl_id case_id;           /* of a debt of the ledger */
    struct tl_customer_id customer; /* empty: erased */
    int64_t owed_minor;             /* less what the payer's credit covers */
    uint32_t source;                /* a hash of its label's */
    int32_t left_on;                /* when it left the member, or TL_LEARN_NEVER */
    bool ended;                     /* by its stage */
    bool estimated;                 /* its pay date is the middle day between two lists */
    bool erased;
};

struct tl_customer_link {
    struct tl_customer_id from;
    struct tl_customer_id to;
};

struct tl_member_history {
    struct tl_casebook *book;
    struct tl_records *records;
    int32_t today;
    int32_t offset_min; /* of the member's clock */
    /* The ledger's debts, and then the past invoices.  `origin` has the same places. */
    struct tl_learn_debt *debt;
    struct tl_debt_origin *origin;
    size_t count;
    size_t ledger_count;
    size_t debt_cap;
    size_t origin_cap;
    struct tl_learn_fact *fact;
    size_t facts;
    size_t fact_cap;
    struct tl_case_place *by_id;
    struct tl_customer_link *link; /* by `from` */
    size_t links;
    size_t link_cap;
    int64_t leaf; /* of the last posting */
    /* Optional, and freed with the rest.  Reading adds what the debts that each covered have paid.
     */
    struct tl_forecasts earlier;
};

/* history_cases.c: reads the ledger's debts.  Set `book`, `records` and `today`, and zero the rest.
 */
void tl_member_history_read(struct tl_member_history *history);
/* history_past.c: adds the past invoices that are not among those, and completes those that are. */
void tl_member_history_add_past(struct tl_member_history *history);

/* ---- history.c ---- */

void tl_member_history_free(struct tl_member_history *history);
/* Numbers the customers, and gives the caller the library's copy. */
struct tl_learn_history *tl_member_history_copy(struct tl_member_history *history);
/* The caller gets the places of all debts, with each customer's together, in rising order. */
uint32_t *tl_member_history_by_customer(const struct tl_member_history *history);

/* ---- for the parts ---- */

#define TL_NO_DEBT UINT32_MAX
void tl_member_history_add(struct tl_member_history *history, const struct tl_learn_debt *debt,
                           const struct tl_debt_origin *origin);
/* After the last debt of the ledger, so that tl_member_history_find works. */
void tl_member_history_index(struct tl_member_history *history);
uint32_t tl_member_history_find(const struct tl_member_history *history, const struct tl_id *id);
uint32_t tl_member_history_find_cell(const struct tl_member_history *history,
                                     const struct tl_cell *id);
void tl_member_history_note(struct tl_member_history *history, struct tl_learn_fact fact);
/* The member's day of a leaf's `recorded`; 0 if it is from before the case came. */
int32_t tl_member_history_day(const struct tl_member_history *history,
                              const struct tl_cell *recorded);
uint32_t tl_source_hash(struct tl_bytes source);

/* history_money.c: sets each debt's amount and end, and notes its part payments. */
void tl_member_history_read_money(struct tl_member_history *history);

#endif
