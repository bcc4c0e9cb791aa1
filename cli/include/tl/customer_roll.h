/* tl/customer_roll.h -- all customers with what each owes, to filter, sort and page.
 *
 * tl_roll_count reads every open debt and every customer's record, so call it in the background.
 * The roll has no names, and any thread may read it.  A list takes its figures from the roll, and
 * the rest from the records as they are now.  tl/workspace.h has the rules for errors. */
#ifndef TL_CUSTOMER_ROLL_H
#define TL_CUSTOMER_ROLL_H

#include "tl/result.h"
#include "tl/workspace.h"

/* The caller frees *out.  Its "totals" are rows as in the section of that name below.  "over_limit"
 * has the customers above their credit limit: id, case, currency, net_minor, with their jobs'. */
TL_MUST_USE enum tl_status tl_roll_count(struct tl_workspace *ws, struct tl_json **out,
                                         struct tl_why *why);

enum tl_roll_flag {
    TL_ROLL_HELD = 1,
    TL_ROLL_DISPUTED = 2,
    TL_ROLL_PROMISED = 4,
    TL_ROLL_NO_EMAIL = 8,
    TL_ROLL_OVER_LIMIT = 16,
    TL_ROLL_CREDIT_HOLD = 32,
    TL_ROLL_AGREED = 64, /* on a plan or a settlement */
    TL_ROLL_PLAN_BROKEN = 128
};
enum tl_roll_order { TL_ROLL_BY_OVERDUE, TL_ROLL_BY_BALANCE, TL_ROLL_BY_DAYS, TL_ROLL_BY_NAME };

struct tl_roll_request {
    const struct tl_json *roll;
    int64_t days_min;  /* of the oldest overdue debt; 0: also those who are not overdue */
    unsigned flags;    /* all of these */
    const char *group; /* NULL: any; "": those without one */
    int64_t staff;     /* the person in charge; 0: any; -1: those without one */
    /* Each of its words is part of the name, number or a contact.  This reads every record. */
    const char *text;
    const struct tl_json *only; /* an array of ids; NULL: any */
    enum tl_roll_order order;
    uint64_t from;
    uint64_t count; /* 0: all */
    /* Without names, customer numbers, addresses and customers who owe nothing.  TL_ERR_DENIED: it
     * filters or sorts by such data. */
    bool anonymous;
};
/* Under "customers", a row for each customer and currency.  "past_due_minor" is the figure of
 * tl/customers.h, and its days count to today.  "totals" and "matches" are of all pages. */
extern const struct tl_shape tl_roll_shape;
TL_MUST_USE enum tl_status tl_roll_list(struct tl_workspace *ws,
                                        const struct tl_roll_request *request, struct tl_sink *sink,
                                        struct tl_why *why);

/* The caller gets, also after a failure, {groups: [{name, customers}], staff: [{id, login, name}]},
 * to choose from. */
TL_MUST_USE enum tl_status tl_roll_choices(struct tl_workspace *ws, struct tl_json **out,
                                           struct tl_why *why);

#endif
