/* leave.h -- may a debtor be written to or called on a day?
 *
 * The node answers, by the rules of law and the holds of the case (PERMIT in api.h); nothing is
 * recorded. */
#ifndef TL_WORK_LEAVE_H
#define TL_WORK_LEAVE_H

#include "client/client.h"

#include "due.h"

#define TL_LEAVE_REASON 200u
struct tl_leave_answer {
    bool allowed;
    char reason[TL_LEAVE_REASON]; /* the first rule that forbids it, and what it says */
    /* Of calls, by the debtor's clock: the longest time without a pause; empty where no clock is
     * known. */
    char zone[48];
    int16_t place;      /* of that clock (tl/zones.h) */
    int32_t offset_min; /* its own, east of Greenwich */
    int32_t from_min;   /* of the day */
    int32_t to_min;
};

/* tl_leave_ask asks for a way and a day. */
TL_MUST_USE enum tl_status tl_leave_ask(struct tl_leave_answer *out, struct tl_client *client,
                                        const struct tl_due *due, enum tl_way way, int32_t day,
                                        struct tl_why *why);
/* tl_leave_join keeps of the hours those that suit another debt as well, whatever clock tells them.
 * False: there are none, and nothing is changed. */
bool tl_leave_join(struct tl_leave_answer *leave, const struct tl_leave_answer *other);

#endif
