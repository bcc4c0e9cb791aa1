/* plan_make.h -- the plan of a next epoch (epoch.h) out of the present one and
 * what is to change. */
#ifndef TL_PLAN_MAKE_H
#define TL_PLAN_MAKE_H

#include "call/opt.h"
#include "day_end.h"

#include "tl/epoch.h"
#include "tl/why.h"

/* What may be changed; for a command's table of options. */
#define TL_PLAN_OPTIONS                                                                            \
    {"add", "MEMBER", "add a member, given its directory or member.txt"},                          \
        {"replace", "MEMBER", "update a member's keys, given its directory or member.txt"},        \
        {"suspend", "ID", "suspend a member's vote and its right to write"},                       \
        {"resume", "ID", "end a member's suspension"},                                             \
        {"remove", "ID", "remove a member permanently"},                                           \
        {"quorum", "Q",                                                                            \
         "signatures that make a block final (default: 2n/3+1 of the voting members)"},            \
        {"block-bytes", "N", "the maximum block size"},                                            \
        {"delta-ms", "N", "the network delay that timers assume"},                                 \
        {"heartbeat-ms", "N", "propose an empty block after this much idle time; 0: never"},       \
        {"member-day-mib", "N", "how much each member may add per day; 0: no limit"},              \
        {"drift-ms", "N", "how far a block's time may be ahead of a node's clock"},                \
        {"utc-offset", "OFFSET", TL_UTC_OFFSET_HELP},                                              \
        {"close-days", "WHO", "who closes the days that are over: nodes, or only members"},        \
        {"rules", "VERSION", "the rules version from then on"},                                    \
        {"accept-weak-quorum", NULL, "allow a quorum that one dishonest member can split"},        \
    {                                                                                              \
        "from-height", "H", "the change takes effect no earlier than this block"                   \
    }

/* tl_plan_make writes the plan into `out` (TL_EPOCH_PLAN_MAX) and has checked that
 * it may follow `now`.  Each option may be given several times.  If a member alone gains a partner
 * and nobody has set the end of the days, they end at `own_offset_min`. */
TL_MUST_USE enum tl_status tl_plan_make(struct tl_buf *out, const struct tl_epoch *now,
                                        const struct tl_args *args, int32_t own_offset_min,
                                        struct tl_why *why);
/* The same of a plan that changes only the rules, at once. */
TL_MUST_USE enum tl_status tl_plan_raise(struct tl_buf *out, const struct tl_epoch *now,
                                         uint32_t rules, struct tl_why *why);
/* And of one that only removes the members in a bitmap. */
TL_MUST_USE enum tl_status tl_plan_remove(struct tl_buf *out, const struct tl_epoch *now,
                                          uint32_t members, struct tl_why *why);

/* And of one that only gives the member at `place` the keys of `keys`. */
TL_MUST_USE enum tl_status tl_plan_new_keys(struct tl_buf *out, const struct tl_epoch *now,
                                            uint32_t place, const struct tl_member *keys,
                                            struct tl_why *why);

/* The two plans by which an invited member joins.  The first adds it as suspended, so the quorum
 * stays; the second resumes it. */
struct tl_plan_newcomer {
    const struct tl_member *member;
    /* Only a member alone may set these; NULL and 0 change nothing. */
    const char *own_address;
    int32_t utc_offset_min;
};
TL_MUST_USE enum tl_status tl_plan_admit(struct tl_buf *out, const struct tl_epoch *now,
                                         const struct tl_plan_newcomer *newcomer,
                                         struct tl_why *why);
TL_MUST_USE enum tl_status tl_plan_give_vote(struct tl_buf *out, const struct tl_epoch *now,
                                             uint32_t place, struct tl_why *why);
/* The default for that many voters. */
uint32_t tl_plan_quorum(uint32_t voters);

#endif
