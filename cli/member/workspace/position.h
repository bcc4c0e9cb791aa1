/* position.h -- what a customer owes on a debt, once the payer's credit is counted.
 *
 * The contract judges one invoice.  Only the member knows who pays for which, so whatever asks for
 * money, takes it, offers it back or expects it gets its answer here.  Credit counts for one owner,
 * payer (records/payers.h) and currency.  Amounts are in the debt's currency, and have interest
 * through the last closed day.
 *
 * Failures stay in the handles of the two databases.  One thread. */
#ifndef TL_WORKSPACE_POSITION_H
#define TL_WORKSPACE_POSITION_H

#include "debt_state.h"

#include "records/records.h"
#include "reporting/casebook.h"

#include "tl/json.h"

/* Set the first two, and zero the rest.  It keeps the payer that was read last, so ask for one
 * payer's debts in a row, and free it before the reporting database is updated. */
struct tl_positions {
    struct tl_records *records; /* optional: without them, each customer number is a payer */
    struct tl_casebook *book;
    struct tl_payer_debts *payer;
    struct tl_json *known; /* days by source */
};
void tl_positions_free(struct tl_positions *all);

/* All zero for a debt that owes nothing and has no credit, or that the member does not have. */
struct tl_position {
    int64_t owed_minor;
    int64_t covered_minor; /* of that, by the payer's credit */
    int64_t credit_minor;  /* that lies on this case */
    int64_t applied_minor; /* of that, what covers the payer's debts */
    /* Of that credit.  The rest may be money for an open or written-off debt, or lies on an invoice
     * whose change waits. */
    int64_t refundable_minor;
    /* What lists have taken off since its plan or settlement began, and neither an entry nor the
     * plan's installments account for.  Of one that broke, it goes up to the next list. */
    int64_t listed_minor;
    bool only_listed; /* its credit is one that only lists or the books show */
    bool only_fees;   /* what is left for a business to pay is no more than its late fees */
};
struct tl_position tl_position_of(struct tl_positions *all, const struct tl_id *case_id);

/* What the ledger may lack of a debt.  This costs several queries, and needs the records. */
struct tl_position_lag {
    int64_t on_way_minor; /* that has surely left the debtor (records/on_way.h) */
    int32_t known_on;     /* the last closed day that all its sources cover */
};
struct tl_position_lag tl_position_lag_of(struct tl_positions *all, const struct tl_id *case_id);

/* The same day as its sources give it, which may not be closed yet.  TL_DATE_MAX: none lags. */
int32_t tl_position_known_through(struct tl_positions *all, const struct tl_id *case_id);

/* What the payer's credit covered of it at the end of an earlier day, without fees and interest. */
int64_t tl_position_covered_on(const struct tl_positions *all, const struct tl_id *case_id,
                               int32_t day);

/* The sums over all debts that share credit with this one, which is among them. */
struct tl_payer_position {
    int64_t open; /* debts */
    int64_t owed_minor;
    int64_t due_minor; /* of that: past due and undisputed */
    int64_t credit_minor;
};
struct tl_payer_position tl_position_of_payer(struct tl_positions *all,
                                              const struct tl_id *case_id);

/* The caller gets an object with `covered_minor` under the id of each debt that has any. */
struct tl_json *tl_positions_covered(struct tl_positions *all);
/* The same, where a case whose credit covers them has its `applied_minor` below zero. */
struct tl_json *tl_positions_offsets(struct tl_positions *all);

/* Also for a debt that has left the member, whose last copy of the case does not show its end. */
bool tl_debt_was_written_off(struct tl_casebook *book, const struct tl_id *case_id);

#endif
