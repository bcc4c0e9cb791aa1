/* Settlements, verification of a debt, and complaints. */
#include "commands.h"
#include "target_options.h"

/* A complaint does not go through the reporting database. */
static const struct tl_opt node_only[] = {TL_OPT_TO, TL_OPT_END};

const struct tl_cmd tl_settle_commands[] = {
    {.name = "settle",
     .usage = "NUMBER [AMOUNT DATE]",
     .summary = "record an agreement to settle a debt for less",
     .more = "If AMOUNT is paid by DATE, the rest is forgiven. Without them, the consumer accepts "
             "the open offer. An agency can settle only within the policy's limit.",
     .example = "tally settle INV-1001 420.00 2026-04-15",
     .hints = tl_target_hints,
     .operation = &tl_op_settle,
     .words = "case amount_minor pay_by",
     .without = "currency"},
    TL_CMD_END};

const struct tl_cmd tl_dispute_creditor_commands[] = {
    {.name = "dispute creditor",
     .usage = "NUMBER",
     .summary = "record a written request for the original creditor",
     .more = "Within the validation period, collection stops until `tally dispute verify`.",
     .example = "tally dispute creditor INV-1001",
     .hints = tl_target_hints,
     .operation = &tl_op_creditor_request,
     .words = "case"},
    {.name = "dispute verify",
     .usage = "NUMBER",
     .summary = "record that you sent verification of a disputed debt",
     .more = "It ends the debt's FDCPA disputes, and answers a request for the original creditor. "
             "Collection then goes on.",
     .example = "tally dispute verify INV-1001",
     .hints = tl_target_hints,
     .operation = &tl_op_dispute_verify,
     .words = "case"},
    {.name = "complaint",
     .usage = "NUMBER [--from WHO] [--answer-by DATE]",
     .summary = "record a complaint about the collection of a debt",
     .more = "It stays on `tally work`, with its deadline, until `tally complaint answer`, also if "
             "the debt has left you. It stops nothing: if it disputes the debt, record a dispute "
             "too.",
     .example = "tally complaint INV-1001 --from cfpb",
     .hints = tl_target_hints,
     .operation = &tl_op_complaint,
     .words = "case",
     .options = node_only},
    {.name = "complaint answer",
     .usage = "NUMBER [--ref REF]",
     .summary = "record that you answered a complaint",
     .more = "If the debt has several open complaints, --ref is the reference of one of them.",
     .example = "tally complaint answer INV-1001",
     .hints = tl_target_hints,
     .operation = &tl_op_complaint_answer,
     .words = "case",
     TL_BINDINGS(TL_RENAMED("complaint", "ref"),
                 TL_SWITCH("complaint", NULL, "not-personal",
                           "not needed: the reference is on the ledger already")),
     .options = node_only},
    TL_CMD_END};
