/* rotation.h -- the steps of replacing a member's keys (tl/rotation.h has the files).
 *
 * Each step takes a lock on the keys, connects with the key that the file of `config` has at that
 * moment, and may be killed and repeated.  The command and the routine both finish a rotation. */
#ifndef TL_MEMBERS_ROTATION_H
#define TL_MEMBERS_ROTATION_H

#include "tl/json.h"
#include "tl/workspace.h"

struct tl_rotation_request {
    uint16_t what; /* of enum tl_rotate */
    bool stolen;   /* accounts and tokens are not carried over to the new keys */
};

bool tl_rotation_is_begun(const char *dir);

/* Makes the new keys, unless a rotation has begun, and writes them into member.txt. */
TL_MUST_USE enum tl_status tl_rotation_begin(const struct tl_workspace_config *config,
                                             const char *dir,
                                             const struct tl_rotation_request *request,
                                             struct tl_why *why);

/* Proposes the new keys for the next epoch, unless that plan is open already.  *row describes the
 * plan and is the caller's; it is NULL if the keys are in force. */
TL_MUST_USE enum tl_status tl_rotation_propose(const struct tl_workspace_config *config,
                                               const char *dir, struct tl_json **row,
                                               struct tl_why *why);

/* Finishes a rotation whose keys are in force.  *waits: one has begun, and is not finished. */
TL_MUST_USE enum tl_status tl_rotation_follow(const struct tl_workspace_config *config,
                                              const char *dir, bool *waits, struct tl_why *why);

#endif
