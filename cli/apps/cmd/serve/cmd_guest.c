/* A host's commands for its guests. */
#include "commands.h"

#include "tl/hosting.h"

static const struct tl_hint hints[] = {{"guest", "see: tally guest list"}, {NULL, NULL}};
/* Guests are in the member's records, so no other node or reporting database can be meant. */

const struct tl_cmd tl_guest_invite_commands[] = {
    {.name = "guest invite",
     .usage = "NAME KIND --commission PERCENT",
     .summary = "invite a client, an agency or a law firm by a link",
     .more =
         "An agency invites a creditor or a debt_buyer, and a creditor an agency or a law_firm. "
         "Pass the link on yourself. It works once, within three days. Every voting member "
         "sees all debts, including guests' debts.",
     .example = "tally guest invite 'Lakeside Dental' creditor --commission 25",
     .operation = &tl_op_host_invite,
     .options = TL_OPTIONS_NONE,
     .words = "name kind"},
    {.name = "guest list",
     .usage = "[SEARCH]",
     .summary = "list your guests and their terms",
     .example = "tally guest list",
     .operation = &tl_op_host_list,
     .options = TL_OPTIONS_NONE,
     .words = "search",
     .without = "offset limit"},
    {.name = "guest terms",
     .usage = "GUEST",
     .summary = "offer a guest other terms, or change its name",
     .more = "New terms apply to placements from the day after the guest accepts them.",
     .example = "tally guest terms 'Lakeside Dental' --commission 22.5",
     .hints = hints,
     .operation = &tl_op_host_change,
     .options = TL_OPTIONS_NONE,
     .words = "guest"},
    {.name = "guest link",
     .usage = "GUEST [LOGIN]",
     .summary = "make a new invitation or sign-in link for a guest",
     .more =
         "Use it when an invitation has expired, when the guest's only admin is locked out, and "
         "after a restore.",
     .example = "tally guest link 'Lakeside Dental'",
     .hints = hints,
     .operation = &tl_op_host_link,
     .options = TL_OPTIONS_NONE,
     .words = "guest login"},
    {.name = "guest end",
     .usage = "GUEST [--days N]",
     .summary = "end a guest, and recall or return its placements",
     .more = "The guest can still sign in for some days, to agree on its last statement and "
             "download its file. This cannot be undone.",
     .example = "tally guest end 'Lakeside Dental'",
     .hints = hints,
     .operation = &tl_op_host_end,
     .words = "guest"},
    TL_CMD_END};
