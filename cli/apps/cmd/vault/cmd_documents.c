/* Attaches documents to a case; lists, withdraws and verifies them.  `vault get` reads one. */
#include "call/operation.h"
#include "commands.h"

#include "tl/attachments.h"
#include "tl/documents.h"

static const struct tl_opt attach_options[] = {
    {"kind", "KIND", "contract, statement, judgment, bill_of_sale, letter or other"},
    TL_OPT_MAP,
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_opt verify_options[] = {
    {"salt", "HEX", "the document's salt, from: tally vault get --document"},
    {"receipt", "FILE", "the receipt of the document's record, from: tally receipt get"},
    {"commitment", "HEX", "instead of a receipt: the commitment, as a dossier shows it"},
    TL_OPT_END};

static const struct tl_hint hints[] = {{"kind", "give one with --kind"},
                                       {"number", "give --document N; see: tally vault list CASE"},
                                       {"salt", "give it with --salt; tally vault get prints it"},
                                       {"receipt", "give --receipt FILE or --commitment HEX"},
                                       {NULL, NULL}};

static enum tl_status act_attach(struct tl_call *call, struct tl_why *why)
{
    struct tl_attach_request request = {.case_name = tl_call_case(call, call->args.word[0]),
                                        .kind = tl_opt_value(&call->args, "kind"),
                                        .files = call->args.word + 1};
    enum tl_status status;

    request.file_count = call->args.words - 1u;
    status = tl_opt_all_read(&call->args);
    return status == TL_OK ? tl_attach(call->ws, &request, call->sink, why) : status;
}

static enum tl_status act_verify(struct tl_call *call, struct tl_why *why)
{
    const struct tl_attachment_verify_request request = {
        .file = call->args.word[0],
        .salt = tl_opt_value(&call->args, "salt"),
        .commitment = tl_opt_value(&call->args, "commitment"),
        .receipt = tl_opt_value(&call->args, "receipt")};

    return tl_attachment_verify(call->ws, &request, call->sink, why);
}

const struct tl_cmd tl_vault_attach_commands[] = {
    {.name = "vault attach",
     .usage = "CASE FILE... --kind KIND",
     .summary = "attach contracts, statements or judgments to a case",
     .more =
         "Your node stores each file encrypted, and members with custody of the case get it.  The\n"
         "ledger gets only its kind, its size and a salted commitment.  A file has at most 20 "
         "MiB,\n"
         "and a case at most 128.  Attaching the same content again has no effect.",
     .example = "tally vault attach 4711 agreement.pdf --kind contract",
     .options = attach_options,
     .hints = hints,
     TL_TAKES(2, TL_ARGS_MAX, "the case and a file"),
     .act = act_attach},
    {.name = "vault list",
     .usage = "CASE",
     .summary = "list a case's documents; the read is logged",
     .more = "To read one, use: tally vault get CASE --document N --out FILE --purpose WORD",
     .options = TL_OPTIONS(TL_OPT_MAP, TL_OPT_TO),
     .operation = &tl_op_documents,
     .words = "case",
     TL_BINDINGS(TL_FIXED(TL_PURPOSE, "command"))},
    {.name = "vault withdraw",
     .usage = "CASE --document N",
     .summary = "withdraw a document that was attached in error",
     .more = "Every member's node destroys the file.  Its commitment stays on the ledger.",
     .example = "tally vault withdraw 4711 --document 2",
     .options = TL_OPTIONS(TL_OPT_MAP, TL_OPT_TO),
     .hints = hints,
     .operation = &tl_op_document_withdraw,
     .words = "case"},
    {.name = "vault verify",
     .usage = "FILE --salt HEX --receipt FILE | --commitment HEX",
     .summary = "check that a file is the document on the ledger",
     .more =
         "It needs no node and no key; a receipt needs the genesis file.  If the file is not the\n"
         "committed one, the command exits with status 4.",
     .options = verify_options,
     .hints = hints,
     TL_TAKES(1, 1, "the file"),
     .act = act_verify},
    TL_CMD_END};
