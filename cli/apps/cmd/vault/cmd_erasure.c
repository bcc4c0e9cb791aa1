/* Erasure: asked for, ordered by the contract, attested by every holder, proven. */
#include "client/requests.h"
#include "client/submit_today.h"
#include "commands.h"
#include "receipt/receipt_check.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/erasure.h"
#include "tl/file.h"
#include "tl/operations.h"
#include "tl/proofs.h"

static const struct tl_opt request_options[] = {
    {"ground", "WORD", "not_needed, consent, objection, unlawful, obligation or expired"},
    TL_OPT_MAP,
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_opt attest_options[] = {
    {"all", NULL, "every case that waits for this member's attestation"},
    {"due", NULL, "only those that waited for the end of an agency's retention period"},
    {"skip-unreachable", NULL,
     "attest even if your records or a reporting database are not accessible"},
    TL_OPT_MAP,
    TL_OPT_TO,
    TL_OPT_END};
static const struct tl_opt receipt_options[] = {
    {"out", "FILE", "where to write the receipt (default: CASE.erased.receipt)"},
    TL_OPT_MAP,
    TL_OPT_TO,
    TL_OPT_END};

/* Reads the case, unless `id` is NULL, and connects. */
static enum tl_status begin(struct tl_call *call, struct tl_id *id, struct tl_client **client,
                            struct tl_why *why)
{
    const struct tl_case_name name =
        id != NULL ? tl_call_case(call, call->args.word[0]) : (struct tl_case_name){0};
    enum tl_status status = tl_opt_all_read(&call->args);

    if (status == TL_OK && id != NULL)
        status = tl_workspace_case(call->ws, &name, id, why);
    return status == TL_OK ? tl_workspace_client(call->ws, client, why) : status;
}

/* ---- request ----------------------------------------------------------- */

static enum tl_status request(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("case", "case", TEXT),
                                               TL_COLUMN("stage", "erasure", WORD), TL_COLUMN_END};
    const char *word = tl_opt_value(&call->args, "ground");
    struct tl_body_erasure body = {TL_ERASURE_NOT_NEEDED};
    struct tl_client *client = NULL;
    struct tl_json *row;
    struct tl_id id;
    enum tl_status status;

    if (word == NULL || !tl_name_find(&tl_erasure_ground_names, tl_bytes_str(word), &body.ground))
        return tl_why_field(why, TL_ERR_USAGE, "ground",
                            "an erasure needs a ground: --ground WORD");
    status = begin(call, &id, &client, why);
    if (status != TL_OK)
        return status;
    status = tl_submit_today(client, TL_ENTRY_ERASURE_REQUEST, &id, &body, why);
    if (status == TL_ERR_REFUSED)
        status = tl_erasure_refuse(call->ws, &id, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot request the erasure of case '%s'",
                           call->args.word[0]);
    row = TL_OBJECT(TL_TREE("case", tl_json_hex(tl_bytes(id.b, TL_ID_BYTES))),
                    TL_STR("stage", "ordered"));
    tl_out_one(&call->out, columns, row);
    return TL_OK;
}

/* ---- attest ------------------------------------------------------------ */

static enum tl_status attest(struct tl_call *call, struct tl_why *why)
{
    const bool skip = tl_opt_given(&call->args, "skip-unreachable");
    struct tl_json *rows = tl_json_array();
    struct tl_client *client = NULL;
    struct tl_id id;
    const bool due = tl_opt_given(&call->args, "due");
    struct tl_id *only = due || tl_opt_given(&call->args, "all") ? NULL : &id;
    enum tl_status status = tl_cmd_words(call, only != NULL, only != NULL, "the case");

    if (status == TL_OK)
        status = begin(call, only, &client, why);
    if (status == TL_OK)
        status = due ? tl_erasures_complete(call->ws, skip, rows, why)
                     : tl_erasures_attest(call->ws, only, skip, rows, why);
    if (status == TL_OK)
        tl_out_rows(&call->out, tl_erasures_attest_shape.section[0].columns, tl_json_keep(rows));
    tl_json_free(rows);
    return status;
}

/* ---- receipt ----------------------------------------------------------- */

static enum tl_status receipt(struct tl_call *call, struct tl_why *why)
{
    const char *path = tl_opt_value(&call->args, "out");
    struct tl_proven_receipt proven = {.facts = NULL};
    struct tl_client *client = NULL;
    struct tl_json *rows = tl_json_array();
    TL_EMPTY_TEXT(name);
    int64_t leaf = 0;
    struct tl_id id;
    enum tl_status status = begin(call, &id, &client, why);

    if (status == TL_OK)
        status = tl_erasures(call->ws, &id, rows, why);
    if (status == TL_OK && !tl_json_number(tl_json_get(tl_json_at(rows, 0), "erased_leaf"), &leaf))
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "holders",
                              "case '%s' is not erased by every holder yet", call->args.word[0]);
    if (status == TL_OK)
        status = tl_prove_record(call->ws, (uint64_t)leaf, &proven, why);
    if (status == TL_OK && path == NULL) {
        tl_text_set(&name, "%s.erased.receipt", call->args.word[0]);
        path = name;
    }
    if (status == TL_OK)
        status = tl_why_wrap(why, tl_file_write(path, proven.bytes, TL_FILE_SECRET, why),
                             "cannot save the receipt '%s'", path);
    if (status == TL_OK) {
        tl_json_set_str(proven.facts, "file", path);
        tl_out_one(&call->out, tl_receipt_columns, tl_json_keep(proven.facts));
    }
    tl_proven_receipt_free(&proven);
    tl_json_free(rows);
    return status;
}

static const struct tl_hint hints[] = {
    {"ground", "not_needed, consent, objection, unlawful, obligation or expired"},
    {"holders", "to see who has not attested: tally erasure list"},
    {"unreachable", "have its user run 'tally book --book THAT-FILE'; if it is gone for good, add "
                    "--skip-unreachable"},
    {"routine", "run 'tally run --once' there; if that machine or file is gone for good, add "
                "--skip-unreachable"},
    {NULL, NULL}};

/* ---- the commands ---- */

const struct tl_cmd tl_erasure_request_commands[] = {
    {.name = "erasure request",
     .usage = "CASE --ground WORD",
     .summary = "ask every holder to destroy a case's personal data",
     .more = "The contract checks for a legal hold and the policy's retention period.  If it\n"
             "orders the erasure, every node that ever had the data destroys it and its key.",
     .example = "tally erasure request 4711 --map portfolio.yaml --ground not_needed",
     .options = request_options,
     .hints = hints,
     TL_TAKES(1, 1, "the case"),
     .act = request},
    {.name = "erasure attest",
     .usage = "CASE | --all | --due",
     .summary = "attest that this member has destroyed the personal data",
     .more = "The node first checks both copies of its vault keys.  The command then erases the\n"
             "person from the member's records and from every reporting database.",
     .options = attest_options,
     .hints = hints,
     TL_TAKES(0, 1, ""),
     .act = attest},
    {.name = "erasure list",
     .usage = "[CASE]",
     .summary = "list erasures that are ordered, and who has not attested",
     .options = receipt_options + 1,
     .hints = hints,
     .reads = true,
     .operation = &tl_op_erasures,
     .words = "case"},
    {.name = "erasure receipt",
     .usage = "CASE [--out FILE]",
     .summary = "fetch the receipt that every holder attested the erasure",
     .more = "Check it with nothing but the genesis file: tally receipt verify FILE.",
     .options = receipt_options,
     .hints = hints,
     .reads = true,
     TL_TAKES(1, 1, "the case"),
     .act = receipt},
    TL_CMD_END};
