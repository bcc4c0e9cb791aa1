/* The commands for a vendor's scrub. */
#include "call/operation.h"
#include "commands.h"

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
