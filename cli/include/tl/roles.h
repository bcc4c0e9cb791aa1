/* tl/roles.h -- what a member's staff may do on the pages (docs/staff/users.md).
 *
 * A role is a fixed set of abilities.  The tables are static. */
#ifndef TL_ROLES_H
#define TL_ROLES_H

#include "tl/record.h"

/* The numbers are stored. */
enum tl_staff_role {
    TL_STAFF_VIEWER,
    TL_STAFF_CLERK,
    TL_STAFF_COLLECTOR,
    TL_STAFF_COMPLIANCE,
    TL_STAFF_MANAGER,
    TL_STAFF_ADMIN
};
#define TL_STAFF_ROLES 6u
/* viewer, clerk, collector, compliance, manager, admin */
extern const struct tl_names tl_staff_role_words;

enum {
    TL_CAN_VIEW = 1,      /* see figures and cases, without personal data */
    TL_CAN_PERSONAL = 2,  /* see and search personal data; add notes and documents */
    TL_CAN_PROTECT = 4,   /* record disputes, holds, complaints and opt-outs; pause sending */
    TL_CAN_COLLECT = 8,   /* take accounts; record calls, promises, plans and payments */
    TL_CAN_BOOKKEEP = 16, /* load files, match receipts, give credit, reverse payments */
    TL_CAN_DECIDE = 32,   /* end disputes and holds, answer complaints, resume sending */
    TL_CAN_MANAGE = 64,   /* approve, place and recall; change the schedule and templates */
    TL_CAN_OVERSEE = 128, /* see who read whose data */
    TL_CAN_ADMIN = 256,   /* manage staff accounts, tokens and the mail server; erase people */
    TL_CAN_CORRECT = 512  /* undo what the assistant did */
};
/* TL_CAN_ bits. */
unsigned tl_staff_abilities(enum tl_staff_role role);

#endif
