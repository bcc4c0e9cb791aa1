/* One invoice, without a file. */
#include "commands.h"
#include "target_options.h"

static const struct tl_hint hints[] = {
    {"amount", "to lower an invoice that is recorded, use: tally credit"},
    {"currency", "name it with --currency CODE"},
    {"customer", "check --customer NUMBER, or --name if you have no customer numbers"},
    {"debt_class", "give --class commercial, consumer or public"},
    {"due_on", "give --due DATE; to change it on an invoice that is recorded, use: tally due"},
    {"issued_on", "check --date"},
    {"moved", "if the customer has moved, run: tally person moved CUSTOMER STATE"},
    {"no_policy", "publish one with: tally policy publish FILE"},
    {"policy", "give --policy NAME; for the names, run: tally policy list"},
    {"source", "check --source"},
    {"state", "check --state, or add --country"},
    {"street", "to correct the customer's details, use: tally customer change"},
    {NULL, NULL}};

const struct tl_cmd tl_invoice_commands[] = {
    {.name = "invoice",
     .usage = "NUMBER AMOUNT --due DATE --customer NUMBER [options]",
     .summary = "record one invoice",
     .more = "It becomes the case that a list of open items with this row would open. A repeat has "
             "no effect, and the same number with other content is refused.\n\nThe customer's "
             "details go to the vault, for all of the customer's open debts. Give the postal "
             "address, email and phone together, or leave them all out for a known customer.",
     .example = "tally invoice INV-1001 1,250.00 --due 2026-04-30 --customer C-204",
     .hints = hints,
     .operation = &tl_op_invoice,
     .words = "number amount_minor",
     TL_BINDINGS(TL_RENAMED("due_on", "due"), TL_RENAMED("debt_class", "class"))},
    {.name = "invoice change",
     .usage = "NUMBER [options]",
     .summary = "change an invoice's PO number, description or PDF",
     .more = "What you leave out stays, and an empty text is removed.",
     .example = "tally invoice change INV-1001 --po-number 7731 --pdf INV-1001.pdf",
     .operation = &tl_op_invoice_change,
     .options = (const struct tl_opt[]){TL_OPT_TO, TL_OPT_END},
     .words = "case"},
    TL_CMD_END};
