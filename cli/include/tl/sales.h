/* tl/sales.h -- sells debts to another member, and takes over the debts that were bought (ADR 184).
 *
 * A sale is the debts that one member offered to another under one name.  The ledger has no record
 * of it apart from its debts, so every operation here works out what is left to do from their
 * cases.  After an interruption, the same request does the rest and repeats nothing.
 * tl/workspace.h has the rules for errors, ownership and threads. */
#ifndef TL_SALES_H
#define TL_SALES_H

#include "tl/json.h"
#include "tl/result.h"
#include "tl/workspace.h"

#define TL_SALE_NAME_MAX 32

/* The result of each change: the sale as it stands now, and the debts that were left out, each with
 * its reason.  Verdicts: TL_ERR_PARTIAL, some were left out; TL_ERR_REFUSED, all were. */
extern const struct tl_shape tl_sale_change_shape;

struct tl_sale_offer_request {
    const char *buyer;
    const char *name;            /* NULL: today's date */
    const struct tl_json *cases; /* optional: an array of account numbers or case ids */
    struct tl_bytes file;        /* optional: more of them, one on each line */
    const char *stage;           /* optional: also all of the member's debts in this stage */
    bool dry_run;
};
TL_MUST_USE enum tl_status tl_sale_offer(struct tl_workspace *ws,
                                         const struct tl_sale_offer_request *request,
                                         struct tl_sink *sink, struct tl_why *why);

/* Which debts an operation means.  What is not given must be clear from the rest. */
struct tl_sale_choice {
    const char *name;
    const char *with;            /* the other member */
    const struct tl_json *cases; /* only these of its debts, by account number or case id */
};

enum tl_sale_answer {
    TL_SALE_ACCEPT, /* buys the debts, opens them, and copies their personal data */
    TL_SALE_DECLINE,
    TL_SALE_WITHDRAW,
    TL_SALE_FORWARD /* the seller has paid the buyer what debtors paid after the sale */
};
struct tl_sale_answer_request {
    enum tl_sale_answer answer;
    struct tl_sale_choice choice;
    const char *policy; /* of the bought debts; NULL: the member's only one */
    /* What the caller saw: the number of debts, or the money to forward.  Anything else is
     * TL_ERR_CONFLICT.  0: it is not checked. */
    int64_t debts;
    int64_t held_minor;
};
TL_MUST_USE enum tl_status tl_sale_answer(struct tl_workspace *ws,
                                          const struct tl_sale_answer_request *request,
                                          struct tl_sink *sink, struct tl_why *why);

/* A row for each sale, state and currency, the newest first.  `next` is the step that waits for the
 * member, if one does: accept, open or forward. */
extern const struct tl_shape tl_sales_shape;
TL_MUST_USE enum tl_status tl_sales_list(struct tl_workspace *ws, struct tl_sink *sink,
                                         struct tl_why *why);
/* A row for each debt of a sale. */
extern const struct tl_shape tl_sale_shape;
TL_MUST_USE enum tl_status tl_sale_show(struct tl_workspace *ws,
                                        const struct tl_sale_choice *choice, struct tl_sink *sink,
                                        struct tl_why *why);
/* The caller gets the rows of tl_sales_list that have a `next` or a `returned_minor`.  Offers
 * that have no name of their own are left out, because they wait among the approvals. */
TL_MUST_USE enum tl_status tl_sales_waiting(struct tl_workspace *ws, struct tl_json **out,
                                            struct tl_why *why);

/* tl_sales_follow copies the personal data that has arrived for bought debts, and credits them with
 * what their debtors have paid the seller since the sale.  Call it outside a transaction.  It does
 * nothing for a guest, or for a key that may not write and read the vault. */
TL_MUST_USE enum tl_status tl_sales_follow(struct tl_workspace *ws, struct tl_why *why);

/* The reference of an offer is this, the sale's name, a slash and a number. */
#define TL_SALE_REF "sale/"

#endif
