/* carried.h -- which of a customer's protections an open debt lacks.
 *
 * The member's records say only that a protection was meant for all of the customer's debts.  The
 * debts that it was recorded on say whether it still stands, so it ends in one place. */
#ifndef TL_WORKSPACE_CARRIED_H
#define TL_WORKSPACE_CARRIED_H

#include "book/casebook.h"

#include "tl/entry.h"

struct tl_carried_holds {
    struct tl_casebook *book; /* keeps any failure */
    const char *member;
    const char *creditor; /* a member's id: a customer number is one creditor's */
    const char *customer;
    uint32_t holds; /* the customer's, as records/links.h has them */
    /* Gets each entry to send.  The arguments are borrowed. */
    void (*add)(void *host, const struct tl_entry *entry, const void *body);
    void *host;
};

void tl_carried_plan(const struct tl_carried_holds *carrying);

#endif
