/* Checks whether an action is permitted. */
#include "call/entry_options.h"
#include "commands.h"

#include "pipeline/address_limits.h"

static const struct tl_opt options[] = {
    {"act", "ACT", "contact, placement, suit, sale, furnish, charge, debit, notice, reage, erase"},
    {"date", "DATE", "the day of the action (default: the day of --at, or the first open day)"},
    {"at", "MOMENT", "the local time of a contact, with its offset: 2026-09-01T10:00-05:00"},
    {"time", "SECONDS", "the time as seconds since 1970 UTC"},
    {"set", "FIELD=VALUE",
     "details of the action: channel, person, purpose, place, debtor, marks, "
     "amount_minor, bucket, clause, venue"},
    TL_OPT_MAP,
    TL_OPT_TO,
    TL_OPT_END};

static const struct tl_hint hints[] = {
    {"act", "give --act contact, placement, suit, ...; see the command's --help"},
    {"fields", "fields and values are in docs/reference/records.md, under tl_body_act"},
    {NULL, NULL}};

static enum tl_status act(struct tl_call *call, struct tl_why *why)
{
    struct tl_pairs pairs = {.count = 0};
    struct tl_permit_request request = {.case_name = tl_call_case(call, call->args.word[0]),
                                        .act = tl_opt_value(&call->args, "act"),
                                        .fields = pairs.item};
    enum tl_status status = tl_opt_when(&call->args, &request.when);

    if (status == TL_OK)
        status = tl_opt_pairs(&call->args, "set", &pairs, why);
    request.field_count = pairs.count;
    if (status == TL_OK)
        status = tl_opt_all_read(&call->args);
    if (status == TL_OK)
        status = tl_permit_check_at_address(call->ws, &request, call->sink, why);
    tl_pairs_free(&pairs);
    return status;
}

const struct tl_cmd tl_permit_commands[] = {
    {.name = "permit",
     .usage = "CASE --act ACT [--at MOMENT] [--set FIELD=VALUE]...",
     .summary = "check whether compliance rules permit an action on a case",
     .more =
         "Answers ALLOW, or DENY with the rules that forbid it (docs/reference/rules.md), and a\n"
         "hash that proves the answer as of a block.  Nothing is recorded: to put the request\n"
         "and its answer on the ledger, submit a PERMIT_REQUEST.  The contract checks the\n"
         "action again when you record it.  Exits with status 6 on DENY, and also\n"
         "without an answer if the debt lacks a hold or protection of its customer.",
     .example = "tally permit 4711 --map portfolio.yaml --act contact \\\n"
                "  --set channel=call --at 2026-09-01T10:00-05:00",
     .options = options,
     .hints = hints,
     TL_TAKES(1, 1, "the case"),
     .act = act},
    TL_CMD_END};
