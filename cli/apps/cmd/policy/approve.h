/* approve.h -- a member's approval of a proposed change of policy or of the state rule tables. */
#ifndef TL_POLICY_APPROVE_H
#define TL_POLICY_APPROVE_H

#include "commands.h"

#include "tl/entry.h"

struct tl_approval {
    enum tl_type type;
    const char *what; /* "the policy" */
    const char *see;  /* the hint that names the command with the open changes */
};

/* tl_approve submits the approval of the hash that is the call's one word. */
TL_MUST_USE enum tl_status tl_approve(struct tl_call *call, const struct tl_approval *approval,
                                      struct tl_why *why);

#endif
