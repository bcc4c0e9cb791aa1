/* seen.h -- the bank as a route: which known payments a credit is (ADR 97).  No I/O.
 *
 * It finds what a credit could be, asks tl_same_payment, and carries the answer out. */
#ifndef TL_BANK_SEEN_H
#define TL_BANK_SEEN_H

#include "items.h"

#include "workspace/known_payments.h"

/* A payment, a list's decrease or a payout.  It is the `host` of its copies. */
struct tl_seen_payment {
    struct tl_known_payment known;
    uint32_t party; /* or TL_NO_DEBT */
    uint32_t currency;
    struct tl_share *share; /* a decrease's has no name, and a payout has none */
    size_t shares;
    bool netted;                  /* of a payout: refunds or chargebacks may have lowered it */
    const char *words[2];         /* one of which the line of a payout has */
    size_t fall;                  /* of a decrease, its place on the debt */
    int64_t applied_minor;        /* and the part of it that was credit */
    struct tl_bank_item *foreign; /* that stands for it among the credits; or NULL */
    struct tl_bank_item *holder;  /* that has only linked it, and gives way to a person; or NULL */
    /* The first credit that waits over it, with a name and without; or NULL. */
    const struct tl_bank_item *asker[2];
};

struct tl_seen_key {
    uint32_t party; /* TL_NO_DEBT: any */
    int32_t on;
    int64_t minor; /* 0: any */
    struct tl_seen_payment *payment;
};

/* All of it is in the debts' pool. */
struct tl_seen_payments {
    struct tl_seen_payment *payment;
    size_t count;
    struct tl_seen_key *key; /* by party, amount and day */
    size_t keys;
    bool recorded;                     /* there is a payment or payout that a credit may be */
    struct tl_remittance_month *month; /* remittances.h */
    size_t months;
    /* Of the credit at hand. */
    struct tl_known_payment known[TL_KNOWN_MAX];
    size_t knowns;
    struct tl_payment_verdict verdict;
};

/* ---- seen_index.c ---- */

/* After tl_items_index.  It takes the lists' decreases from the debts, and has room for `payouts`.
 * `parts` may be NULL, and may be freed afterward. */
void tl_seen_fill(struct tl_bank_items *all, struct tl_paid_parts *parts, size_t payouts);
/* After the payouts have been added to `payment`. */
void tl_seen_index(struct tl_bank_items *all);
/* Adds to `known` what a party has around a line's day; TL_NO_DEBT: what anybody has. */
void tl_seen_gather(struct tl_bank_items *all, const struct tl_bank_line *line, uint32_t party,
                    int64_t minor);
/* What agencies have collected from anybody, as far back as a remittance reaches. */
void tl_seen_gather_collections(struct tl_bank_items *all, const struct tl_bank_line *line);
/* The payouts of the line's amount. */
void tl_seen_gather_payouts(struct tl_bank_items *all, const struct tl_bank_line *line);
/* The recorded payment with this share that the bank has yet to see, or else that has a
 * holder; or NULL. */
struct tl_seen_payment *tl_seen_find(const struct tl_bank_items *all,
                                     const struct tl_bank_line *line, const struct tl_share *share);

/* ---- seen.c ---- */

/* Ends the credit if it is certainly known, or else gives it those candidates.  True: it has ended,
 * or must wait.  With `named_only`, it ends only a credit that names its customer or a payout. */
bool tl_seen_check(struct tl_bank_items *all, struct tl_bank_item *item,
                   const struct tl_clues *clues, bool named_only);
/* After tl_seen_check was false and the credit still waits, adds the sums that are near. */
void tl_seen_hint(struct tl_bank_items *all, struct tl_bank_item *item);
/* It is unapplied in the books, and the debt was written off by as much, so it may move there. */
bool tl_seen_may_recover(const struct tl_bank_items *all, const struct tl_seen_payment *p,
                         uint32_t place);
/* The choice has a payment that is on the ledger. */
bool tl_seen_is_known(const struct tl_choice *choice);
/* Links those shares, and posts the others.  False: another entry has one of the payments. */
bool tl_seen_take(struct tl_bank_items *all, struct tl_bank_item *item, struct tl_choice choice);
void tl_seen_add_shares(struct tl_choice *choice, const struct tl_seen_payment *payment);

#endif
