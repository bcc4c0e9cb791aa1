/* permission.h -- may a debtor be written to or called on a day?
 *
 * The node answers, by the rules of law and the holds of the case (PERMIT in api.h); nothing is
 * recorded. */
#ifndef TL_WORK_PERMISSION_H
#define TL_WORK_PERMISSION_H

#include "base/moment.h"
#include "client/client.h"

#include "due.h"
#include "reasons.h"

/* Outer calling window, local time.  State rules and the consumer's preferences can only narrow it.
 */
#define TL_CALLS_FROM_MIN (8 * 60)
#define TL_CALLS_TO_MIN   (21 * 60)

#define TL_PERMISSION_REASON 200u
struct tl_permission {
    bool allowed;
    char reason[TL_PERMISSION_REASON]; /* the first rule that forbids it, and the cause */
    struct tl_reason code;
    uint64_t height; /* of the block that the answer is as of */
    /* Of calls, by the debtor's clock: the longest time without a pause; empty where no clock is
     * known. */
    char zone[48];
    int16_t place;      /* of that clock (tl/zones.h) */
    int32_t offset_min; /* its own, east of Greenwich */
    int32_t from_min;   /* of the day */
    int32_t to_min;
};

/* tl_permission_ask asks for a way and a day. */
TL_MUST_USE enum tl_status tl_permission_ask(struct tl_permission *out, struct tl_client *client,
                                             const struct tl_due *due, enum tl_way way, int32_t day,
                                             struct tl_why *why);
/* tl_permission_ask_at asks for one Unix time, and gives no hours. */
TL_MUST_USE enum tl_status tl_permission_ask_at(struct tl_permission *out, struct tl_client *client,
                                                const struct tl_due *due, enum tl_way way,
                                                int64_t time_s, struct tl_why *why);
/* tl_permission_ask_each does either for many debts, in batches. */
struct tl_permission_of {
    const struct tl_due *due;
    struct tl_permission permission;
};
struct tl_permission_when {
    enum tl_way way;
    int32_t day;
    bool timed; /* for `time_s` instead of the day */
    int64_t time_s;
};
TL_MUST_USE enum tl_status tl_permission_ask_each(struct tl_permission_of *debts, size_t count,
                                                  struct tl_client *client,
                                                  const struct tl_permission_when *when,
                                                  struct tl_why *why);
/* The same in two steps, between which the node works on the first questions.  The round borrows
 * `debts` until it is freed; freeing takes NULL too. */
struct tl_permission_round;
struct tl_permission_round *tl_permission_begin(struct tl_permission_of *debts, size_t count,
                                                struct tl_client *client,
                                                const struct tl_permission_when *when);
TL_MUST_USE enum tl_status tl_permission_finish(struct tl_permission_round *round,
                                                struct tl_why *why);
void tl_permission_round_free(struct tl_permission_round *round);
/* The contact that the node is asked about. */
struct tl_body_act tl_permission_plan(const struct tl_due *due, enum tl_way way);
/* tl_permission_deny gives the answer that the node gives for that rule. */
void tl_permission_deny(struct tl_permission *out, const struct tl_due *due, enum tl_law law,
                        enum tl_broken why);
/* Why a rule (enum tl_law) denies a contact, as static text; or NULL. */
const char *tl_permission_cause(uint8_t law);
/* That time on the debtor's first clock, or on the member's if none is known. */
struct tl_moment tl_due_moment(const struct tl_due *due, int64_t time_s);
/* tl_permission_join keeps of the hours those that suit another debt as well, whatever clock tells
 * them. False: there are none, and nothing is changed. */
bool tl_permission_join(struct tl_permission *permission, const struct tl_permission *other);

#endif
