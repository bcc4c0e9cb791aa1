/* private.h -- what only the files of accounts/customer share. */
#ifndef TL_ACCOUNTS_CUSTOMER_PRIVATE_H
#define TL_ACCOUNTS_CUSTOMER_PRIVATE_H

#include "reporting/known_balance.h"
#include "reporting/receivables.h"

#include "tl/customers.h"
#include "tl/workspace.h"

/* find.c: which customer a request means, with its cases and their records. */

/* It owns the texts and records that its items point to; tl_customer_free. */
struct tl_customer {
    char *number;  /* of a case that is a customer of its own: the case's number, or its id */
    char *case_id; /* of that case; else NULL */
    char creditor[TL_MEMBER_ID_MAX + 1u];
    /* Each of its cases is owned or held by this member: the key's own, or the creditor if the key
     * can only see them. */
    char keeper[TL_MEMBER_ID_MAX + 1u];
    /* By currency, then oldest first.  Paid and ended cases are there; undone ones are not. */
    struct tl_receivable *item;
    size_t count;
    size_t cap;
};

/* The same as an SQL condition on case_now c, whose values are `creditor` and `keeper`. */
#define TL_CUSTOMERS_CASE "c.owner = ? AND ? IN (c.owner, c.holder)"

/* tl_customer_find takes an updated book (tl_workspace_book), and gives the balances as they are
 * now.  A customer number or account number costs only index lookups.  A customer number in other
 * letter case is found if only one matches.  TL_ERR_NOT_FOUND and TL_ERR_USAGE name the field
 * "customer".  After a failure there is nothing to free. */
TL_MUST_USE enum tl_status tl_customer_find(struct tl_workspace *ws, struct tl_casebook *book,
                                            const struct tl_customer_name *name,
                                            struct tl_customer *out, struct tl_why *why);
/* tl_customer_on gives the same customer with the balances at the end of a day.  Free it in any
 * case, and ask tl_casebook_status. */
void tl_customer_on(struct tl_casebook *book, const struct tl_customer *customer, int32_t day,
                    struct tl_customer *out);
void tl_customer_free(struct tl_customer *customer);

/* address.c: tl_customer_address adds the keys of TL_ADDRESS_COLUMNS to a row, from
 * the newest case that has a street address, of linked customers the first party's.  If the key may
 * not read them or there are none, it tells the listener and returns TL_OK. */
TL_MUST_USE enum tl_status tl_customer_address(struct tl_workspace *ws, struct tl_casebook *book,
                                               const struct tl_customer *customer,
                                               const char *purpose, struct tl_json *row,
                                               struct tl_why *why);

/* ---- gaps.c ----
 * The days on which a customer's balance is not known, because one debt's is not.
 *
 * One thread.  Failures of the reporting database stay in the book. */

/* From the debt's opening day until the day before known.from_on. */
struct tl_gap {
    const struct tl_receivable *item; /* the customer's */
    struct tl_known_balance known;
    int64_t held_minor; /* the caller's; it starts at zero */
};

struct tl_gaps {
    struct tl_gap *gap; /* by known.from_on; the caller frees it, also after a failure */
    size_t count;
};

/* It reads the vault with `purpose` where the ledger cannot tell.  Without a purpose or the right
 * to read, those debts have a gap.  It fails only if the node does not answer. */
TL_MUST_USE enum tl_status tl_gaps_read(struct tl_gaps *out, struct tl_casebook *book,
                                        const struct tl_customer *customer, const char *purpose,
                                        struct tl_why *why);
/* The first day from `day` on that is in no gap. */
int32_t tl_gaps_known_from(const struct tl_gaps *gaps, int32_t day);
/* NULL: that case has none. */
struct tl_gap *tl_gaps_find(const struct tl_gaps *gaps, struct tl_bytes case_id);

#endif
