/* Declares the operation that tries a policy in memory. */
#include "operations/input.h"

static enum tl_status try_policy(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    return tl_op_policies.run_alone(ws, sink, why);
}

const struct tl_operation tl_op_policy_try = {
    TL_LOOKUP("try_policy", try_policy, tl_no_params, &tl_done_shape),
    .summary = "Follow a sample debt under a policy, in memory"};
