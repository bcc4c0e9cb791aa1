/* receivables.h -- the member's cases by customer, each with its net balance on a day.
 *
 * A case's customer is the `customer` of the table `name`.  A case without one is a customer of its
 * own, known by its number or else its id.  Undone cases are left out.  Errors are the book's: ask
 * tl_casebook_status afterward.  One thread. */
#ifndef TL_BOOK_RECEIVABLES_H
#define TL_BOOK_RECEIVABLES_H

#include "casebook.h"

#include "tl/case.h"
#include "tl/json.h"

/* A condition on `case_now c`.  A key with the audit right also sees other members' cases, which
 * count only where a customer or a case is asked for by name. */
#define TL_RECEIVABLE_OURS "(SELECT member FROM progress) IN (c.owner, c.holder)"

/* It lives until the visitor returns. */
struct tl_receivable {
    const char *customer;
    bool alone; /* it has no customer number */
    const char *case_id;
    const char *number; /* NULL: none */
    struct tl_bytes record;
    struct tl_case c;       /* as it is now, whatever the day */
    int64_t net_minor;      /* below zero: credit */
    int64_t unbilled_minor; /* in it: interest that no posting up to the day has */
    int32_t due_on;
    int32_t days_past_due;
};

struct tl_receivables_query {
    const char *customer; /* only this customer number's cases; optional */
    const char *case_id;  /* only this case; optional */
    /* Balances at the end of `day`, by the dates that entries carry.  Otherwise they have all that
     * is recorded and interest through the last closed day, and days count to tl_receivables_day.
     */
    bool has_day;
    int32_t day;
    bool nonzero;     /* only cases with a balance or credit */
    bool by_currency; /* order by currency and then customer, and not the other way around */
    /* Optional, and only for all cases: an object whose keys are the ids of cases to show whatever
     * their balance.  One that is undone or has left the member has none. */
    const struct tl_json *also;
    /* Optional, and only for all cases: an object whose keys are the ids of cases whose credit
     * counts even if they have left the member. */
    const struct tl_json *with_credit;
};

/* The day that current figures are shown for.  It is the first that is not closed, which is today
 * wherever the daily routine runs. */
int32_t tl_receivables_day(const struct tl_casebook *book);
/* How late a debt with that due date is on that day.  It is 0 until the day after the due date. */
int32_t tl_days_late(int32_t due_on, int32_t day);

/* A customer's cases come oldest first.  False ends the walk. */
typedef bool tl_receivable_visit(void *host, const struct tl_receivable *item);
void tl_receivables_each(struct tl_casebook *book, const struct tl_receivables_query *query,
                         tl_receivable_visit *visit, void *host);
/* The interest up to the day that no posting up to it has.  `accrued_later` is what later ones
 * have. */
int64_t tl_receivable_unbilled(const struct tl_case *c, int32_t day, int64_t accrued_later);
/* The part of a loan's balance on that day whose installments are not past due by then. */
int64_t tl_receivable_to_come(struct tl_casebook *book, const struct tl_receivable *item,
                              int32_t day);

/* The part of the balance that open disputes name. */
int64_t tl_receivable_disputed(const struct tl_receivable *item);

/* What was written off of a case whose stage is "paid"; 0 if only a small rest was forgiven. */
int64_t tl_receivable_written_off(struct tl_casebook *book, const char *case_id);

/* The case's holds, as bits of enum tl_hold, without those that only stand for a dispute.  Bit
 * TL_HOLDS is an unconfirmed report. */
uint32_t tl_receivable_holds(const struct tl_case *c);
/* It has an open promise to pay, or an accepted plan or settlement. */
bool tl_receivable_promised(const struct tl_case *c);

#endif
