/* installments.h -- the installments of a case's plan, settlement or schedule, past and future.
 *
 * The contract asks for a debit only on the day before it is due, which is too late for a notice.
 * So they are worked out from the case and the entry that agreed on them. */
#ifndef TL_AUTOPAY_INSTALLMENTS_H
#define TL_AUTOPAY_INSTALLMENTS_H

#include "reporting/casebook.h"
#include "workspace/agreement.h"

#include "tl/case.h"

struct tl_installment {
    int32_t due_on;
    int64_t amount_minor;
    int64_t missing_minor;  /* of this one and all before it; below zero if paid ahead */
    int64_t unbilled_minor; /* interest and fees in it that the balance does not have yet */
};

struct tl_installments {
    struct tl_installment *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};

/* A running plan or settlement goes before a schedule.  Failures stay in book->db. */
struct tl_installments tl_installments_of(struct tl_casebook *book, const struct tl_case *c);
/* A payment paid the debt off under a plan, and came back.  The ledger has no plan now, but the
 * debtor has kept the one that was agreed, and its last installment is not late yet. */
bool tl_installments_outlast_payoff(struct tl_casebook *book, const struct tl_case *c);
/* Those of the whole plan that `c` has a share of; its own if `all` has fewer than two shares. */
struct tl_installments tl_installments_shared(struct tl_casebook *book, const struct tl_case *c,
                                              const struct tl_shared_agreement *all);

/* One debt's part in an automatic payment. */
struct tl_taking_part {
    int64_t lack_minor;  /* of its own installments so far */
    int64_t usual_minor; /* its share of the installment */
    int64_t most_minor;  /* that it owes, and that may be taken for it */
    int64_t minor;       /* the result */
};
/* Divides at most `minor`, and gives how much.  A debt that was paid ahead still takes its usual
 * share while the plan lacks that much, because the others may not be allowed more than theirs. */
int64_t tl_taking_divide(struct tl_taking_part *part, size_t count, int64_t minor);

#endif
