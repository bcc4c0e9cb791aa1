/* Reads a change's hash and approves it. */
#include "private.h"

#include "client/submit_today.h"
#include "workspace/inside.h"

enum tl_status tl_approve(struct tl_call *call, const struct tl_approval *approval,
                          struct tl_why *why)
{
    struct tl_body_approve body;
    enum tl_status status;

    if (!tl_unhex(body.plan.b, sizeof body.plan.b, call->args.word[0]))
        return tl_failed(why, TL_ERR_USAGE, approval->see,
                         "'%s' is not a valid change hash: expected 64 hex digits",
                         call->args.word[0]);
    status = tl_workspace_connect(call->ws, why);
    if (status != TL_OK)
        return status;
    status = tl_submit_today(call->ws->client, approval->type, NULL, &body, why);
    if (status != TL_OK)
        return tl_failed(why, status, approval->see, "cannot approve %s: %s", approval->what,
                         why->text);
    return TL_OK;
}
