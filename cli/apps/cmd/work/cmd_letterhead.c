/* Sets and shows what exports say about the member. */
#include "commands.h"

#include "tl/worklist.h"

static const struct tl_opt options[] = {
    {"name", "NAME", "your name, as consumers should read it"},
    {"address", "ADDRESS", "the mailing address at which you accept disputes"},
    {"state", "US-XX", "the state that --disclosure is for; US: all that require none"},
    {"disclosure", "TEXT",
     "your words for time-barred debts; {collector} and {creditor} are filled in"},
    TL_OPT_END};

static const struct tl_hint hints[] = {{"area", "write it like: --state US-NM --disclosure TEXT"},
                                       {NULL, NULL}};

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    const struct tl_letterhead_request request = {.name = tl_opt_value(&call->args, "name"),
                                                  .address = tl_opt_value(&call->args, "address"),
                                                  .area = tl_opt_value(&call->args, "state"),
                                                  .disclosure =
                                                      tl_opt_value(&call->args, "disclosure")};
    const enum tl_status status = tl_opt_all_read(&call->args);

    return status == TL_OK ? tl_letterhead(call->ws, &request, call->sink, why) : status;
}

const struct tl_cmd tl_letterhead_commands[] = {
    {.name = "letterhead",
     .usage = "[--name NAME] [--address ADDRESS]",
     .summary = "set your name, address and disclosures for exported letters",
     .more = "They are kept in the member's records, for all its users.  Without options, the\n"
             "command shows them.  An empty text removes one.",
     .example = "tally letterhead --name \"North LLC\" --address \"Box 12, Tulsa, OK 74101\"",
     .options = options,
     .hints = hints,
     .act = act},
    TL_CMD_END};
