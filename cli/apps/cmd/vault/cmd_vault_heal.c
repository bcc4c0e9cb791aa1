/* Replaces a permanently lost part of a vault. */
#include "call/owner.h"
#include "commands.h"

#include "tl/personal.h"

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    const struct tl_vault_heal_request request = {call->args.word[0]};
    const enum tl_status status = tl_why_wrap(why, tl_owner_follow(request.dir, why),
                                              "cannot repair the vault of '%s'", request.dir);

    return status == TL_OK ? tl_vault_heal(call->ws, &request, call->sink, why) : status;
}

const struct tl_cmd tl_vault_heal_commands[] = {
    {.name = "vault heal",
     .usage = "DIR",
     .summary = "replace a lost part of a stopped member's vault",
     .more =
         "A node does not start while its vault or a copy of its keys is missing, because the\n"
         "disk may just not be mounted.  Run this only if the disk is permanently lost.  At its\n"
         "next start, the node fills a copy of the keys from the other copy, and requests the\n"
         "rest from the other members.  By running it you confirm that nobody can read the lost\n"
         "disk, so the node attests erasures again.",
     TL_TAKES(1, 1, "the member's directory"),
     .act = act},
    TL_CMD_END};
