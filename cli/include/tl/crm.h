/* tl/crm.h -- keeps a CRM's accounts and the member's customers in step, by customer number.
 *
 * An email address or phone number that changes in the CRM changes the customer's record, unless
 * the debtor gave the one on file.  It never gives consent.  Figures go to the CRM when they
 * change.  Neither side gets new records.  The rules of tl/workspace.h apply. */
#ifndef TL_CRM_H
#define TL_CRM_H

#include "tl/json.h"
#include "tl/workspace.h"

struct tl_crm_round {
    const struct tl_json *accounts; /* all of them: {id, customer, email, phone} */
    const char *pages;              /* the address of the staff's pages */
    bool consumers;                 /* take part too */
    /* Gets the texts id, balance, past_due, currency, promise and link.  TL_ERR_NOT_FOUND is passed
     * over, and any other failure ends the round. */
    enum tl_status (*write)(void *host, const struct tl_json *fields, struct tl_why *why);
    void *host;
    int64_t writes_max;

    int64_t written;
    int64_t taken;     /* addresses and numbers */
    int64_t unknown;   /* accounts whose customer has no invoice here */
    int64_t ambiguous; /* accounts whose number several customers have, or who owe in several
                          currencies */
    int64_t refused;   /* addresses and numbers that are not valid, or that accounts disagree on */
    bool more;         /* it stopped at `writes_max` */
};
/* It notes each step after it is done, so it can be interrupted and repeated. */
TL_MUST_USE enum tl_status tl_crm_follow(struct tl_workspace *ws, struct tl_crm_round *round,
                                         struct tl_why *why);

#endif
