/* Debtors' addresses, and the lists that are checked against outside records. */
#include "commands.h"
#include "target_options.h"

#include "call/operation.h"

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
     .more = "USE is texts, recorded_calls, email, whatsapp, or push with ADDRESS push:TOKEN.",
     .example = "tally person consent C-204 512-555-0188 texts --how by_phone",
     .hints = tl_target_hints,
     .operation = &tl_op_consent_record,
     .words = "case address use"},
    TL_CMD_END};

const struct tl_cmd tl_scrub_list_commands[] = {
    {.name = "scrub list",
     .usage = "people|addresses|phones",
     .summary = "list your consumers for a vendor to check",
     .more = "people is for deaths and bankruptcies, addresses for moves, and phones for the "
             "Reassigned Numbers Database.",
     .example = "tally scrub list addresses --csv",
     .operation = &tl_op_scrub_list,
     .words = "list",
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "scrub"))},
    {.name = "scrub answer",
     .usage = "FILE",
     .summary = "record a vendor's deaths, bankruptcies, moves, lost numbers",
     .more = "The file needs the column reference or account, or phone with reassigned. Findings "
             "come from deceased, date_of_death, bankrupt, chapter, date_filed, disposition, "
             "move_code, new_street, new_street2, new_city, new_state, new_zip and reassigned. "
             "name, first_name, last_name, ssn and match can make them doubtful. Vendors' usual "
             "headings for these are known.",
     .example = "tally scrub answer ncoa.xlsx --record",
     .operation = &tl_op_scrub_answer,
     .words = "file",
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "scrub"))},
    TL_CMD_END};
