/* tl/actions.h -- what a clerk records every day, on one invoice or on a whole customer.
 *
 * Each operation checks all that it can, sends its entries in one batch, and gives the sink a row
 * for each with the new balance.  It returns TL_ERR_REFUSED if the contract denied every entry, and
 * TL_ERR_PARTIAL if it denied or flagged some.  With a reference, a repeat has no effect and
 * returns TL_OK; the same reference with other content is TL_ERR_CONFLICT.
 *
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_ACTIONS_H
#define TL_ACTIONS_H

#include "tl/entry_words.h"
#include "tl/result.h"
#include "tl/workspace.h"

enum tl_target_kind { TL_TARGET_EITHER, TL_TARGET_INVOICE, TL_TARGET_CUSTOMER };

/* What an act covers, whichever of its invoices is named (ADR 193). */
enum tl_unit {
    TL_UNIT_INVOICE,   /* the invoice, or each invoice of the customer, that is named */
    TL_UNIT_CUSTOMER,  /* a customer as a whole, also with one invoice, unless one is singled out */
    TL_UNIT_AGREEMENT, /* every invoice of a plan */
    TL_UNIT_RECEIPT    /* every invoice that one payment paid */
};

/* A doubt is something that is allowed but looks like a slip, such as a payment of more than is
 * owed.  TL_DOUBTS_ASK records nothing, and fails with TL_ERR_USAGE and the field "sure". */
enum tl_doubts { TL_DOUBTS_WARN, TL_DOUBTS_ASK, TL_DOUBTS_CONFIRMED };

struct tl_target {
    const char *name;         /* an account number, case id or customer number */
    enum tl_target_kind kind; /* needed where the name is both */
    const char *currency;     /* its code; needed where a customer owes in several */
    struct tl_day on;         /* default: today, on this machine's calendar */
    const char *ref;          /* such as a check number; it goes on the ledger.  Optional */
    bool not_personal;        /* the reference only looks like personal data */
    /* The reference stands for one request, and no person chose it.  So it does not show that an
     * entry that equals an earlier one is meant, and that raises a doubt. */
    bool automatic_ref;
    bool by_program; /* it came through the API, which is a route of its own (ADR 97) */
    enum tl_doubts doubts;
};

/* In the debt's currency, and above zero.  Set one of the two, or neither for "none". */
struct tl_amount {
    const char *text; /* 500.00, 1,500, $500, 500 EUR */
    int64_t minor;
};

/* What people call a reversal's reason, a plan's period and the end of a dispute. */
extern const struct tl_names tl_reversal_words, tl_plan_every_words, tl_dispute_end_words;

/* The result of every operation here that names no other. */
extern const struct tl_shape tl_action_shape;

/* ---- money ---- */

/* Whether a list of open items has shown a payment already, as an unexplained decrease. */
enum tl_pay_listed { TL_PAY_LISTED_UNKNOWN, TL_PAY_LISTED_YES, TL_PAY_LISTED_NO };

/* A customer's payment covers the next installment of a plan, then the oldest undisputed invoices.
 * The rest is credit.  A payment that another route has recorded is linked, with a warning.
 * TL_ERR_CONFLICT with the field "same_as": it may be one; with "again": without a reference, it
 * equals an earlier payment; with "listed": a list may have shown it.  It raises a doubt if it is
 * more than is owed, is older than the debt, or follows another that has its date or was recorded
 * today. */
struct tl_pay_request {
    struct tl_target target;
    struct tl_amount amount;
    enum tl_pay_method method;
    enum tl_pay_listed listed;
    bool again;          /* it is none of the recorded payments */
    const char *same_as; /* the recorded payment that it is, or several with commas; or NULL */
    /* Optional.  With the field "same_as", this array gets an object for each payment that it may
     * be: same_as, date, amount_minor, routes and description. */
    struct tl_json *candidates;
};
TL_MUST_USE enum tl_status tl_pay(struct tl_workspace *ws, const struct tl_pay_request *request,
                                  struct tl_sink *sink, struct tl_why *why);

/* target.ref, `amount` and `paid_on` choose the payment; they must leave exactly one. */
struct tl_pay_reverse_request {
    struct tl_target target;
    struct tl_amount amount;
    struct tl_day paid_on;
    enum tl_reversal_reason reason;
    bool again; /* it is not the return of an equal payment that the bank has reported */
};
TL_MUST_USE enum tl_status tl_pay_reverse(struct tl_workspace *ws,
                                          const struct tl_pay_reverse_request *request,
                                          struct tl_sink *sink, struct tl_why *why);

/* On an invoice a credit note; on a customer a credit memo, which is a case of its own. */
struct tl_credit_request {
    struct tl_target target;
    struct tl_amount amount;
    enum tl_adjust_reason reason; /* goodwill, returned goods or insurance */
    enum tl_pay_listed listed;    /* for an invoice */
    bool again;
};
TL_MUST_USE enum tl_status tl_give_credit(struct tl_workspace *ws,
                                          const struct tl_credit_request *request,
                                          struct tl_sink *sink, struct tl_why *why);

struct tl_credit_use_request {
    struct tl_target target;
    struct tl_amount amount; /* default: as much as possible */
    /* For tl_apply_credit: account numbers, in order.  Default: the oldest undisputed first. */
    const char *const *invoices;
    size_t invoice_count;
    bool again;
};
TL_MUST_USE enum tl_status tl_apply_credit(struct tl_workspace *ws,
                                           const struct tl_credit_use_request *request,
                                           struct tl_sink *sink, struct tl_why *why);
TL_MUST_USE enum tl_status tl_refund_credit(struct tl_workspace *ws,
                                            const struct tl_credit_use_request *request,
                                            struct tl_sink *sink, struct tl_why *why);

/* ---- terms ---- */

struct tl_void_request {
    struct tl_target target; /* an invoice */
    bool keep_payments;      /* default: what was paid becomes the customer's credit */
};
TL_MUST_USE enum tl_status tl_void(struct tl_workspace *ws, const struct tl_void_request *request,
                                   struct tl_sink *sink, struct tl_why *why);

struct tl_due_date_request {
    struct tl_target target; /* an invoice */
    struct tl_day due_on;
};
TL_MUST_USE enum tl_status tl_due_date(struct tl_workspace *ws,
                                       const struct tl_due_date_request *request,
                                       struct tl_sink *sink, struct tl_why *why);

/* A customer's promise is divided as a payment would be. */
struct tl_promise_to_pay_request {
    struct tl_target target;
    struct tl_amount amount;
    struct tl_day pay_by;
};
TL_MUST_USE enum tl_status tl_promise_to_pay(struct tl_workspace *ws,
                                             const struct tl_promise_to_pay_request *request,
                                             struct tl_sink *sink, struct tl_why *why);

/* An agreed plan without interest, for the whole balance of each undisputed invoice. */
struct tl_payment_plan_request {
    struct tl_target target;
    uint32_t installments;
    struct tl_day first_on;
    enum tl_plan_every { TL_PLAN_MONTHLY, TL_PLAN_WEEKLY, TL_PLAN_BIWEEKLY } every;
    uint8_t grace_days;
};
TL_MUST_USE enum tl_status tl_payment_plan(struct tl_workspace *ws,
                                           const struct tl_payment_plan_request *request,
                                           struct tl_sink *sink, struct tl_why *why);

/* The debt's principal becomes level installments, with interest on what is left of it. */
struct tl_loan_request {
    struct tl_target target; /* an invoice */
    const char *rate;        /* percent a year, as typed */
    uint32_t installments;
    struct tl_day first_on;
    enum tl_plan_every every;
};
TL_MUST_USE enum tl_status tl_loan(struct tl_workspace *ws, const struct tl_loan_request *request,
                                   struct tl_sink *sink, struct tl_why *why);

/* ---- disputes and holds ---- */

struct tl_dispute_request {
    struct tl_target target;
    struct tl_amount amount; /* of one invoice; default: all of it */
    enum tl_dispute_reason reason;
    /* Default: commercial for such a debt, FDCPA for a consumer's at an agency, else contract. */
    bool has_regime;
    enum tl_regime regime;
    bool written;
};
TL_MUST_USE enum tl_status tl_dispute(struct tl_workspace *ws,
                                      const struct tl_dispute_request *request,
                                      struct tl_sink *sink, struct tl_why *why);

struct tl_dispute_end_request {
    struct tl_target target;
    enum { TL_ENDS_REJECTED, TL_ENDS_WITHDRAWN, TL_ENDS_UPHELD } outcome;
    struct tl_amount amount; /* that an upheld dispute takes off; default: what was disputed */
    const char *dispute;     /* its reference; needed where an invoice has several */
};
TL_MUST_USE enum tl_status tl_dispute_end(struct tl_workspace *ws,
                                          const struct tl_dispute_end_request *request,
                                          struct tl_sink *sink, struct tl_why *why);

/* A customer's hold also covers invoices that arrive later, and is released as a whole. */
struct tl_hold_request {
    struct tl_target target;
    bool release;
    bool has_kind; /* default: manual */
    enum tl_hold kind;
};
TL_MUST_USE enum tl_status tl_hold(struct tl_workspace *ws, const struct tl_hold_request *request,
                                   struct tl_sink *sink, struct tl_why *why);

/* ---- notes: in the vault, never on the ledger ---- */

#define TL_NOTE_BYTES_MAX 1500u
extern const struct tl_shape tl_case_notes_shape;
/* The same text on the same day is a repeat.  It takes no reference. */
TL_MUST_USE enum tl_status tl_case_note(struct tl_workspace *ws, const struct tl_target *target,
                                        const char *text, struct tl_sink *sink, struct tl_why *why);
/* TL_ERR_NOT_FOUND: the vault lacks a debt's data, and no other debt has notes.  If another has, it
 * only warns. */
TL_MUST_USE enum tl_status tl_case_notes(struct tl_workspace *ws, const struct tl_target *target,
                                         struct tl_sink *sink, struct tl_why *why);

/* ---- customers that are one person ---- */

extern const struct tl_shape tl_customer_link_shape;
/* tl_customer_link files the debts of `other`, also later ones, under the number of `customer`.
 * `other` is a customer, or an invoice without one.  TL_ERR_REFUSED: what is known contradicts it.
 * A link is in the member's records, not on the ledger. */
TL_MUST_USE enum tl_status tl_customer_link(struct tl_workspace *ws, const char *customer,
                                            const char *other, struct tl_sink *sink,
                                            struct tl_why *why);
TL_MUST_USE enum tl_status tl_customer_unlink(struct tl_workspace *ws, const char *other,
                                              struct tl_sink *sink, struct tl_why *why);
/* Suggests links and changes nothing.  The vault logs a read for each customer with open debts. */
#define TL_SIMILAR_CUSTOMERS_MAX 50000u
TL_MUST_USE enum tl_status tl_customer_similar(struct tl_workspace *ws, struct tl_sink *sink,
                                               struct tl_why *why);

/* ---- a new version of a policy ---- */

struct tl_policy_move_request {
    const char *policy; /* only cases under this name; optional */
    /* Gets the rows of the result before anything is sent.  NULL or false: nothing moves. */
    bool (*confirm)(void *host, const struct tl_json *versions);
    void *host;
};
TL_MUST_USE enum tl_status tl_policy_move(struct tl_workspace *ws,
                                          const struct tl_policy_move_request *request,
                                          struct tl_sink *sink, struct tl_why *why);

#endif
