/* The abilities of each role. */
#include "tl/roles.h"

#include "tl/check.h"

static const char *const words[TL_STAFF_ROLES] = {"viewer",     "clerk",   "collector",
                                                  "compliance", "manager", "admin"};
const struct tl_names tl_staff_role_words = {words, TL_STAFF_ROLES};

/* Anyone who hears from a debtor can protect the debtor; only a few can lift a protection. */
#define FRONT_DESK (TL_CAN_VIEW | TL_CAN_PERSONAL | TL_CAN_PROTECT)
#define MANAGER                                                                                    \
    (FRONT_DESK | TL_CAN_COLLECT | TL_CAN_BOOKKEEP | TL_CAN_DECIDE | TL_CAN_CORRECT | TL_CAN_MANAGE)

unsigned tl_staff_abilities(enum tl_staff_role role)
{
    static const unsigned abilities[TL_STAFF_ROLES] = {
        [TL_STAFF_VIEWER] = TL_CAN_VIEW,
        [TL_STAFF_CLERK] = FRONT_DESK | TL_CAN_COLLECT | TL_CAN_BOOKKEEP | TL_CAN_CORRECT,
        [TL_STAFF_COLLECTOR] = FRONT_DESK | TL_CAN_COLLECT,
        [TL_STAFF_COMPLIANCE] = FRONT_DESK | TL_CAN_DECIDE | TL_CAN_CORRECT | TL_CAN_OVERSEE,
        [TL_STAFF_MANAGER] = MANAGER,
        [TL_STAFF_ADMIN] = MANAGER | TL_CAN_OVERSEE | TL_CAN_ADMIN};

    TL_CHECK((unsigned)role < TL_STAFF_ROLES);
    return abilities[role];
}
