/* customer_holds.h -- puts a customer's holds and protections on the debts that came later. */
#ifndef TL_WORKSPACE_CUSTOMER_HOLDS_H
#define TL_WORKSPACE_CUSTOMER_HOLDS_H

#include "tl/bytes.h"
#include "tl/workspace.h"

struct tl_casebook;
struct tl_cell;
struct tl_records;

/* Holds are stored for each pair of creditor and customer number.  The TL_CARRIES_* bits are stored
 * for the number alone, because each creditor's debts show whether that protection applies. */
struct tl_held_customer {
    const char *number;
    struct tl_bytes creditor; /* a member's id; empty: the member itself */
};
uint32_t tl_held_customer_holds(struct tl_records *records, struct tl_held_customer who);
/* Sets or clears these bits of enum tl_hold. */
TL_MUST_USE enum tl_status tl_held_customer_set(struct tl_records *records,
                                                struct tl_held_customer who, uint32_t holds,
                                                bool set, struct tl_why *why);

/* Call it after opening or reopening cases, or releasing a hold.  It asks the node nothing if no
 * customer is protected.  It only warns of a failure; the next call tries again. */
void tl_customer_holds_extend(struct tl_workspace *ws);
/* The same for the customer of one case, or for all if `id` is NULL. */
struct tl_id;
void tl_customer_holds_extend_to(struct tl_workspace *ws, const struct tl_id *id);

/* The debts that tl_customer_holds_extend would still protect.  An import, a returned payment or a
 * raw entry opens a debt first, and a crash may come before the rest.  Begins as zeros.  One
 * thread. */
struct tl_hold_gaps {
    struct tl_records *records;
    struct tl_casebook *book;
    const char *member;
    struct tl_json *by_customer; /* of those looked at so far; NULL: nobody is protected */
    uint64_t counted;
    char first[64]; /* the account number of the first that was counted */
};
/* Borrows its arguments, whose databases keep any failure.  Call it again after the book changes.
 */
void tl_hold_gaps_open(struct tl_hold_gaps *gaps, struct tl_records *records,
                       struct tl_casebook *book, const char *member);
/* `customer` may be NULL. */
bool tl_hold_gaps_has(struct tl_hold_gaps *gaps, const char *customer, const struct tl_id *id);
void tl_hold_gaps_close(struct tl_hold_gaps *gaps);

/* For a list that shows debts: tl_hold_gaps_count notes each, and tl_hold_gaps_warn names those
 * that lack something.  The cells are a customer number and an account number. */
void tl_hold_gaps_count(struct tl_hold_gaps *gaps, const struct tl_cell *customer,
                        const struct tl_cell *number, const struct tl_id *id);
void tl_hold_gaps_warn(const struct tl_hold_gaps *gaps, const struct tl_listener *listener);
/* Like tl_hold_gaps_open, with the workspace's records.  If it cannot read them, it warns. */
void tl_hold_gaps_open_in(struct tl_hold_gaps *gaps, struct tl_workspace *ws,
                          struct tl_casebook *book);

/* Returns TL_ERR_CONFLICT if this debt lacks something, and only warns if it cannot tell.  It
 * updates the reporting database only if some customer is protected. */
TL_MUST_USE enum tl_status tl_hold_gap_refuse(struct tl_workspace *ws, const struct tl_id *id,
                                              struct tl_why *why);

#endif
