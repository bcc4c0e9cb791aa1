/* authorization.h -- what a debtor has authorized, and which debts that covers (ADR 194).
 *
 * The ledger has an authorization on each debt, but people give and stop one for a whole plan.  The
 * entries on a plan's debts are one authorization if they have one reference.  Failures stay in
 * book->db.  One thread. */
#ifndef TL_AUTOPAY_AUTHORIZATION_H
#define TL_AUTOPAY_AUTHORIZATION_H

#include "workspace/agreement.h"

/* Begins the reference of a revocation that ends one debt's share of a card and stops no other. */
#define TL_SHARE_END_PREFIX "share-end-"

/* Begins the reference of an authorization that the debtor gave on the portal for a bank account.
 */
#define TL_ONLINE_PREFIX "online-"

/* The latest authorization of a case, whether or not it still holds. */
struct tl_authorization {
    struct tl_id case_id;
    int64_t leaf; /* 0: there is none */
    int32_t on;
    char ref[TL_EXT_REF_MAX + 1u];
    bool ours;
    bool plan_ended; /* a person has ended a plan since, or agreed on one for several debts */
    bool stopped;    /* on another debt of its plan, by a revocation or a return */
    bool by_card;    /* it is for a saved card, so no bank account is debited */
    bool online;     /* nobody has checked its bank account, so a prenote goes first */
    /* Of an authorization for several debts; otherwise all zero: */
    uint32_t other_debts;
    int64_t whole_minor; /* of one debit or charge */
    struct tl_id first;  /* the debt that stands for all in a notice */
};
struct tl_authorization tl_authorization_of(struct tl_casebook *book, const struct tl_id *case_id);
/* Whether it is also that debt's latest authorization. */
bool tl_authorization_covers(struct tl_casebook *book, const struct tl_authorization *given,
                             const struct tl_id *case_id);
/* The most that one automatic payment takes for this debt; INT64_MAX: any installment.  0: the case
 * has no authorization, another member's, or one that takes nothing anymore. */
struct tl_facet;
int64_t tl_authorization_most(const struct tl_authorization *given, const struct tl_facet *f);

/* The debts whose automatic payments belong with this one's: those of its latest plan, or else the
 * debt alone.  They count also after they are paid or the plan is over, because an authorization
 * and its returned debits outlast both. */
struct tl_plan_debts tl_autopay_debts_of(struct tl_casebook *book, const struct tl_id *case_id);

#endif
