/* agreement.h -- a plan or promise that covers several of a customer's debts, as one (ADR 144).
 *
 * The ledger has a share of it on each debt.  They belong together if one request made them, which
 * gave them one reference.  Failures stay in book->db.  One thread. */
#ifndef TL_WORKSPACE_AGREEMENT_H
#define TL_WORKSPACE_AGREEMENT_H

#include "reporting/casebook.h"

#include "tl/case.h"
#include "tl/json.h"

/* Begins the reference of the choices from the menu that are one plan for several debts. */
#define TL_TOGETHER_PREFIX "together-"

struct tl_agreement_share {
    struct tl_id case_id;
    int64_t part_minor; /* of each installment but the last */
    int64_t total_minor;
    int64_t met_minor; /* paid, taken off by lists, or covered by credit */
    int64_t covered_minor;
    int64_t owed_minor;
    bool open; /* it is not paid off, and stands as the asked debt's does */
};

struct tl_shared_agreement {
    struct tl_agreement_share *share; /* tl_mem_free; in the order of the debts' arrival */
    size_t count;                     /* below 2: the debt's agreement is its own */
    size_t cap;
    uint32_t parts;
    /* The installments that were missed and moved to the end, as in a plan from the menu. */
    bool deferred[TL_DEAL_PARTS_MAX];
    bool automatic; /* a share is paid by card or debit */
};

/* The debts that joined a debt's latest plan and have joined no other since, whatever has become of
 * their shares: running, broken, ended or paid.  The debt itself is among them. */
struct tl_plan_debts {
    char name[16u + TL_EXT_REF_MAX]; /* agreement_share.agreement; "": it never had a plan */
    struct tl_id *id;                /* tl_mem_free; in the order of the debts' arrival */
    size_t count;                    /* 0: it never had a plan */
    size_t cap;
};
struct tl_plan_debts tl_plan_debts_of(struct tl_casebook *book, const struct tl_case *c);

/* The shares that stand as this debt's does: of its plan, running or broken; or else of its open
 * promise. */
struct tl_shared_agreement tl_shared_agreement_of(struct tl_casebook *book,
                                                  const struct tl_case *c);
/* What is due of all shares up to that installment, counted from 1; and what they have met. */
int64_t tl_shared_due(const struct tl_shared_agreement *all, uint32_t number);
int64_t tl_shared_met(const struct tl_shared_agreement *all);
int64_t tl_shared_owed(const struct tl_shared_agreement *all);
/* The first open share stands for the whole in a list or a message. */
bool tl_shared_is_first(const struct tl_shared_agreement *all, const struct tl_id *case_id);
/* Divides a payment among the open shares, the earliest installment first.  The caller frees the
 * result, which has an amount for each share. */
int64_t *tl_shared_spread(const struct tl_shared_agreement *all, int64_t minor);
/* A share's invoice number, or else its case's id, as a string to free. */
struct tl_json *tl_shared_number(struct tl_casebook *book, const struct tl_agreement_share *share);
/* "A1, A2 and A3", or "A1, A2, A3, A4, A5 and 7 more", to free. */
struct tl_json *tl_shared_numbers(struct tl_casebook *book, const struct tl_shared_agreement *all);
/* What the debt's own share must gain or lose, so that its next deadline is judged as the whole.
 * `waits`: the books have yet to reach that deadline, so this is asked again before it is missed.
 */
int64_t tl_shared_difference(const struct tl_shared_agreement *all, const struct tl_case *c,
                             bool waits);

#endif
