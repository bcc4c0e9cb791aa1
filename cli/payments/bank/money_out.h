/* money_out.h -- finds what money that leaves the account takes back: a payment, or credit.
 *
 * A bank line is one sighting of a reversal or a refund (ADR 98).  Reversals are kept by share, so
 * that one payment can leave a deposit.  No I/O, and the rules of items.h apply. */
#ifndef TL_BANK_MONEY_OUT_H
#define TL_BANK_MONEY_OUT_H

#include "items.h"

#include "workspace/same_return.h"

/* The most that a bank is taken to add to a return. */
#define TL_RETURN_FEE_MINOR 7500

enum tl_extent {
    TL_EXTENT_WHOLE,   /* all of a credit */
    TL_EXTENT_PAYMENT, /* one payment of a deposit */
    TL_EXTENT_SHARE,   /* one invoice's share of a payment */
    TL_EXTENT_SEVERAL  /* payments that came apart */
};

/* Money that a return can take back. */
struct tl_inflow {
    struct tl_bank_item *credit; /* NULL for several */
    struct tl_choice paid;       /* it has no shares if the credit was never posted */
    int64_t minor;               /* in the bank's currency */
    uint32_t currency;
    int32_t on;
    enum tl_extent extent;
};

/* ---- inflows.c ---- */

/* After tl_items_index, it reads the items' returns and divides their deposits. */
void tl_inflows_index(struct tl_bank_items *all);
/* Notes a credit that matching has just posted, or has left waiting. */
void tl_inflows_note(struct tl_bank_items *all, struct tl_bank_item *credit,
                     const struct tl_clues *clues);
/* What the session knows of a payment: it was reversed, has a reference, or is a debit of ours.
 * `by` is the line that reported the reversal, or NULL.  Texts must live as long as `all`. */
void tl_inflows_reversed(struct tl_bank_items *all, const struct tl_share *share, int32_t on,
                         const struct tl_bank_item *by);
void tl_inflows_reference(struct tl_bank_items *all, const struct tl_share *share,
                          const char *text);
void tl_inflows_debit(struct tl_bank_items *all, const struct tl_share *share, int32_t on);

/* False: it is no receipt, or another item stands for it. */
bool tl_inflow_of(struct tl_bank_item *credit, struct tl_inflow *out);
struct tl_inflow_query {
    uint32_t currency;
    int64_t least_minor;
    int64_t most_minor;
    int32_t from_on;
    int32_t to_on;
    void (*visit)(void *host, const struct tl_inflow *receipt);
    void *host;
};
/* Shows whole credits, and then their parts. */
void tl_inflows_each(const struct tl_bank_items *all, const struct tl_inflow_query *query);
/* The member's own debits, by day and party. */
const struct tl_inflow *tl_inflows_debits(struct tl_bank_items *all, size_t *count);
/* Adds the shares of `more`, which makes `to` several payments. */
void tl_inflow_join(struct tl_bank_items *all, struct tl_inflow *to, const struct tl_inflow *more);
bool tl_inflow_same(const struct tl_inflow *a, const struct tl_inflow *b);
bool tl_choices_overlap(const struct tl_choice *a, const struct tl_choice *b);
/* A route has given one of its payments this check number. */
bool tl_inflow_has_check(const struct tl_bank_items *all, const struct tl_inflow *receipt,
                         uint64_t check);
/* The bank itself has told of its return in another file, or it is a debit of ours. */
bool tl_inflow_is_awaited(const struct tl_bank_items *all, const struct tl_inflow *receipt);
/* A waiting credit of the last days that has the line's amount, or may hold it as a deposit,
 * other than the credits of `except`. */
const struct tl_bank_item *tl_inflows_holder(const struct tl_bank_items *all,
                                             const struct tl_bank_line *line,
                                             const struct tl_inflow *except, size_t count);

/* What is left of a receipt for one line of money out. */
enum tl_inflow_state {
    TL_INFLOW_STANDS,   /* no line of its kind has any of it */
    TL_INFLOW_CHIPPED,  /* such a line has taken a part */
    TL_INFLOW_REPORTED, /* it is reversed, and the line may be this route's report of that */
    TL_INFLOW_GONE
};
/* `reversed_on` may be NULL. */
enum tl_inflow_state tl_inflow_state(const struct tl_bank_items *all,
                                     const struct tl_inflow *receipt,
                                     const struct tl_bank_item *back, int32_t *reversed_on);
/* Makes `back` the return of what still stands of the receipt, or a report of its reversal. */
void tl_inflow_take(struct tl_bank_items *all, struct tl_bank_item *back,
                    const struct tl_inflow *receipt, const char *reason);
/* Its shares are refunds, and not reversed payments. */
bool tl_item_is_refund(const struct tl_bank_item *item);
/* The same, where the ledger had the refund before; such an item has this reason. */
bool tl_item_is_known_refund(const struct tl_bank_item *item);
/* A credit and its return that were both set aside wait again, if the payment has been recorded. */
void tl_inflows_reopen(struct tl_bank_items *all);

/* ---- return_search.c ---- */

enum tl_reversal_reason tl_bank_return_reason(const struct tl_bank_line *line);
/* Nothing in the line says that it takes money back. */
bool tl_item_may_be_spending(const struct tl_bank_item *item);

struct tl_return_fits {
    struct tl_inflow best[TL_RETURNS_BEST]; /* several: only a person can choose */
    size_t count;
    enum tl_sign sign;
    bool with_fee;  /* the line is more, and the file does not say why */
    uint64_t check; /* the line's check number, or 0 */
    /* Larger shares of deposits that may have the check among others (bundles.h). */
    struct tl_inflow bundle[TL_RETURNS_BEST];
    size_t bundles;
    bool bundle_named;    /* the line names their customer or invoice */
    bool bundle_less_fee; /* such a share fits if the line includes the bank's fee */
};
/* Receipts that are gathered for tl_same_return.  Zeroed at first. */
struct tl_returnables {
    struct tl_returnable *known;
    struct tl_inflow *receipt;
    size_t count;
    size_t cap[2];
    enum tl_sign sign; /* the strongest */
};
void tl_returnables_add(struct tl_returnables *list, const struct tl_bank_items *all,
                        const struct tl_bank_item *back, const struct tl_inflow *receipt,
                        enum tl_sign sign);
/* Sets `best`, `count` and `sign`, and frees the list. */
void tl_returnables_weigh(struct tl_returnables *list, const struct tl_return_report *report,
                          struct tl_return_fits *out);
void tl_return_search(struct tl_bank_items *all, const struct tl_bank_item *item,
                      const struct tl_clues *clues, struct tl_return_fits *out);

/* True: the credit has only the amount and number of a check that came back, and now pays what
 * that check paid. */
bool tl_redeposit_post(struct tl_bank_items *all, struct tl_bank_item *credit,
                       const struct tl_clues *clues);

/* ---- returns.c ---- */

/* Decides a waiting item of money out.  `ruled`: a standing rule has its words. */
void tl_money_out_match(struct tl_bank_items *all, struct tl_bank_item *item,
                        const struct tl_clues *clues, bool ruled);
/* Matching has set the item aside for want of a payment, and tries it again. */
bool tl_money_out_rests(const struct tl_bank_item *item);

/* ---- refunds.c ---- */

/* Notes one share of a refund on the ledger.  The shares of one refund come together. */
void tl_refunds_note(struct tl_bank_items *all, const struct tl_share *share, int32_t on);
/* Calls tl_inflows_index, and marks the refunds that an item has. */
void tl_money_out_index(struct tl_bank_items *all);
/* True: the item is a refund, and is decided.  Otherwise it may have got candidates. */
bool tl_refund_match(struct tl_bank_items *all, struct tl_bank_item *item,
                     const struct tl_clues *clues, const struct tl_return_fits *fits);
/* A refund by check names nobody, so each credit of its amount is a candidate. */
void tl_refund_suggest_any(struct tl_bank_items *all, struct tl_bank_item *item);
bool tl_choice_is_refund(const struct tl_choice *candidate);
/* The same for one that posts nothing. */
bool tl_choice_is_known_refund(const struct tl_choice *candidate);
/* The date of a refund that the item posts.  A list shows only what is dated up to its own day. */
int32_t tl_refund_day(const struct tl_bank_item *item);
/* False: the candidate is out of date. */
bool tl_refund_take(struct tl_bank_items *all, struct tl_bank_item *item,
                    const struct tl_choice *candidate);

#endif
