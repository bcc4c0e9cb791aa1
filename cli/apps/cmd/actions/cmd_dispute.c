/* Disputes, holds and notes. */
#include "commands.h"
#include "target_options.h"

const struct tl_cmd tl_hold_commands[] = {
    {.name = "hold",
     .usage = "NUMBER [--kind KIND]",
     .summary = "stop collection of an invoice or a customer",
     .more = "A customer's hold also covers later invoices, and the jobs at its address. To say "
             "why, use `tally note`.",
     .example = "tally hold C-204",
     .hints = tl_target_hints,
     .operation = &tl_op_hold,
     .words = "case"},
    {.name = "hold release",
     .usage = "NUMBER [--kind KIND]",
     .summary = "release a hold",
     .more = "It does not end a hold that comes from a dispute "
             "or a legal fact, and warns if one remains.",
     .example = "tally hold release C-204",
     .hints = tl_target_hints,
     .operation = &tl_op_hold_release,
     .words = "case"},
    {.name = "note",
     .usage = "NUMBER TEXT",
     .summary = "keep a note on an invoice or a customer",
     .more = "The text goes to the vault, never to the ledger, and is erased with the person. An "
             "agency that holds the debt can read it.",
     .example = "tally note C-204 \"Asked for a copy of the invoice\"",
     .hints = tl_target_hints,
     .operation = &tl_op_note,
     .words = "case text"},
    {.name = "note list",
     .usage = "NUMBER",
     .summary = "read the notes on an invoice or a customer",
     .more = "The vault logs each read.",
     .example = "tally note list C-204",
     .hints = tl_target_hints,
     .operation = &tl_op_notes,
     .words = "case",
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "notes"))},
    TL_CMD_END};

const struct tl_cmd tl_dispute_commands[] = {
    {.name = "dispute",
     .usage = "NUMBER [AMOUNT] [--reason REASON]",
     .summary = "record that an invoice is disputed",
     .more =
         "Collection of the invoice stops until `tally dispute resolve`. With a customer "
         "number, every open invoice is disputed. The default regime is commercial for such a "
         "debt, fdcpa for a consumer's debt at an agency or debt buyer, and otherwise contract.",
     .example = "tally dispute INV-1001 200.00 --reason goods",
     .hints = tl_target_hints,
     .operation = &tl_op_dispute,
     .words = "case amount_minor"},
    {.name = "dispute resolve",
     .usage = "NUMBER rejected|withdrawn|upheld [AMOUNT]",
     .summary = "end a dispute",
     .more = "An upheld dispute takes AMOUNT off the invoice, or else what was disputed. If all of "
             "it was disputed, that cancels the invoice. The sender then tells the customer the "
             "outcome, "
             "with your --explanation.",
     .example = "tally dispute resolve INV-1001 upheld 150.00",
     .hints = tl_target_hints,
     .operation = &tl_op_dispute_resolve,
     .words = "case outcome amount_minor"},
    TL_CMD_END};
