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
    int32_t contacted_on; /* the last attempt, notice or inbound contact, if asked for */
};

struct tl_receivables_query {
    const char *customer; /* only this customer number's cases; optional */
    const char *case_id;  /* only this case; optional */
    /* Balances at the end of `day`, by the dates that entries carry.  Otherwise they have all that
     * is recorded, and days and interest count up to the last closed day. */
    bool has_day;
    int32_t day;
    bool nonzero;     /* only cases with a balance or credit */
    bool contacts;    /* fill in contacted_on */
    bool by_currency; /* order by currency and then customer, and not the other way around */
    /* Optional, and only for all cases: an object whose keys are the ids of cases to show whatever
     * their balance.  One that is undone or has left the member has none. */
    const struct tl_json *also;
};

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
/* The part that is past due and not disputed; 0 for a debt that has ended. */
int64_t tl_receivable_past_due(const struct tl_receivable *item);

/* What was written off of a case whose stage is "paid"; 0 if only a small rest was forgiven. */
int64_t tl_receivable_written_off(struct tl_casebook *book, const char *case_id);

/* One customer's cases in one currency.  Zero it, and add each. */
struct tl_receivable_sums {
    uint16_t currency;
    int64_t open;         /* cases with a balance */
    int64_t owed_minor;   /* their balances */
    int64_t credit_minor; /* above zero */
    int64_t disputed_minor;
    int64_t past_due_minor; /* undisputed, before credit */
    int32_t days_past_due;  /* of the oldest of that */
};
void tl_receivable_add(struct tl_receivable_sums *sums, const struct tl_receivable *item);
/* What the customer may be asked for: past due and undisputed, less credit, and at least 0. */
int64_t tl_receivable_demand(const struct tl_receivable_sums *sums);

/* The case's holds, as bits of enum tl_hold, without those that only stand for a dispute.  Bit
 * TL_HOLDS is an unconfirmed report. */
uint32_t tl_receivable_holds(const struct tl_case *c);
/* It has an open promise to pay, or an accepted plan or settlement. */
bool tl_receivable_promised(const struct tl_case *c);

#endif
