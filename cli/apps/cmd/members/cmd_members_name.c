/* Sets and shows the names that people read in place of members' ids. */
#include "commands.h"

#include "tl/member_names.h"

static const struct tl_opt options[] = {
    {"member", "MEMBER", "the member's id"},
    {"name", "NAME", "what your staff call it; an empty text removes the name"},
    TL_OPT_END};

static const struct tl_hint hints[] = {{"member", "list the ids with: tally members name"},
                                       {NULL, NULL}};

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    const struct tl_member_name_request request = {.member = tl_opt_value(&call->args, "member"),
                                                   .name = tl_opt_value(&call->args, "name")};
    const enum tl_status status = tl_opt_all_read(&call->args);

    return status == TL_OK ? tl_member_name(call->ws, &request, call->sink, why) : status;
}

const struct tl_cmd tl_members_name_commands[] = {
    {.name = "members name",
     .usage = "[--member MEMBER --name NAME]",
     .summary = "set the name that your pages show for a member",
     .more = "Names are kept in your own records, and no other member sees them.  Without\n"
             "options, the command lists them.",
     .example = "tally members name --member agency-a --name \"North Recovery\"",
     .options = options,
     .hints = hints,
     .act = act},
    TL_CMD_END};
