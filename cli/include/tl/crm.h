/* tl/crm.h -- keeps a CRM's accounts and the member's customers in step, by customer number.
 *
 * An email address or phone number that changes in the CRM changes the customer's record, unless
 * the debtor gave the one on file.  It never gives consent.  Figures, with those of jobs, go to the
 * CRM when they change, and are cleared when an account drops out.  Neither side gets new records.
 * The rules of tl/workspace.h apply. */
#ifndef TL_CRM_H
#define TL_CRM_H

#include "tl/json.h"
#include "tl/workspace.h"

struct tl_crm_accounts {
    int64_t count;
    char first[64]; /* its id in the CRM */
};

struct tl_crm_round {
    const struct tl_json *accounts; /* all of them: {id, customer, email, phone} */
    const char *pages;              /* the address of the staff's pages */
    bool consumers;                 /* take part too */
    /* Gets the texts id, balance, past_due, currency, promise and link.  TL_ERR_NOT_FOUND and
     * TL_ERR_REFUSED concern one account, and any other failure ends the round. */
    enum tl_status (*write)(void *host, const struct tl_json *fields, struct tl_why *why);
    void *host;
    int64_t writes_max;

    int64_t written;
    struct tl_crm_accounts unknown;   /* no customer has their number */
    struct tl_crm_accounts ambiguous; /* it is shared, or the customer owes in several currencies */
    struct tl_crm_accounts invalid;   /* their email address or phone number is */
    struct tl_crm_accounts rejected;  /* the CRM refused their figures */
    bool more;                        /* it stopped at `writes_max` */
};
/* It notes each step after it is done, so it can be interrupted and repeated. */
TL_MUST_USE enum tl_status tl_crm_follow(struct tl_workspace *ws, struct tl_crm_round *round,
                                         struct tl_why *why);

#endif
