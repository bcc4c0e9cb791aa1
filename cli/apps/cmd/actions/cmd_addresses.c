/* The commands for a debtor's phone numbers and email addresses. */
#include "commands.h"
#include "target_options.h"

const struct tl_cmd tl_person_addresses_commands[] = {
    {.name = "person addresses",
     .usage = "CASE --purpose WORD",
     .summary = "list phone numbers and emails, with their consent",
     .example = "tally person addresses INV-1001 --purpose right-party-call",
     .operation = &tl_op_addresses,
     .words = "case"},
    {.name = "person address",
     .usage = "NUMBER ADDRESS [--main] [--status STATUS]",
     .summary = "add a phone number or email, or change its status",
     .more = "A new one has no consent. Messages go only to the main number and email address.",
     .example = "tally person address C-204 512-555-0188 --main --source customer",
     .hints = tl_target_hints,
     .operation = &tl_op_address_record,
     .words = "case address"},
    {.name = "person consent",
     .usage = "NUMBER ADDRESS USE --how HOW|--withdrawn",
     .summary = "record or end consent for one number or email",
     .more = "USE is texts, recorded_calls, email, or push with ADDRESS push:TOKEN.",
     .example = "tally person consent C-204 512-555-0188 texts --how by_phone",
     .hints = tl_target_hints,
     .operation = &tl_op_consent_record,
     .words = "case address use"},
    TL_CMD_END};
