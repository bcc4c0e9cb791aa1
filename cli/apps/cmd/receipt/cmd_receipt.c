/* Evidence for one thing: fetched from a node or made from an export, checked
 * with neither. */
#include "base/mem.h"
#include "client/epoch_policy.h"
#include "client/names.h"
#include "client/requests.h"
#include "commands.h"
#include "receipt/guest_file.h"
#include "receipt/prove.h"
#include "receipt/receipt_check.h"
#include "replay/rewind.h"
#include "workspace/inside.h"

#include "tl/case_receipt.h"
#include "tl/file_stream.h"
#include "tl/note.h"

#include <time.h>

#define MIB ((size_t)1 << 20)

static const struct tl_opt get_options[] = {
    {"case", "CASE", "prove this case's state instead of one record"},
    {"custody", NULL, "with --case: prove who had custody"},
    {"absence", "TYPE", "with --case: prove that no entry of this type was recorded"},
    {"height", "N",
     "with --case: as of this block, by replaying the ledger (default: the last block)"},
    {"memory", "MIB", "with --height: memory for the replayed state (default: 512)"},
    TL_OPT_MAP,
    {"out", "FILE", "where to write the receipt (default: RECORD.receipt or CASE.receipt)"},
    {"tlog-proof", "FILE", "also write a C2SP tlog-proof to FILE, and the record to FILE.leaf"},
    TL_OPT_TO,
    TL_OPT_END};

static const struct tl_hint get_hints[] = {
    {"absence", "for the entry types that --absence takes, see: tally submit --help"},
    {"custody", "give --custody or --absence"},
    {"record", "find record numbers with: tally case history"},
    {NULL, NULL}};

static const struct tl_opt verify_options[] = {
    {"policy", "FILE", "check a tlog-proof against this tlog-policy"},
    {"leaf", "FILE", "with --policy: the record, if the tlog-proof does not include it"},
    {"strict", NULL, "with --policy: refuse signatures by keys that the policy does not list"},
    {"earlier", "FILE", "for a guest's file: check that it extends this earlier one"},
    TL_OPT_END};
static const struct tl_hint verify_hints[] = {{"tlog_policy", "give it with --policy FILE"},
                                              {"leaf", "give the record with --leaf FILE"},
                                              {NULL, NULL}};

/* Prints what the receipt proves; says why when it proves nothing. */
static enum tl_status show(const struct tl_call *call, enum tl_status status, struct tl_json *row,
                           const char *file, struct tl_why *why)
{
    if (status != TL_OK)
        return tl_why_wrap(why, status, "receipt '%s' is not valid", file);
    tl_json_set_str(row, "file", file);
    tl_out_one(&call->out, tl_receipt_columns, row);
    return TL_OK;
}

static enum tl_status keep(const struct tl_call *call, const struct tl_proven_receipt *receipt,
                           const char *unless, struct tl_why *why)
{
    const char *path = tl_opt_value(&call->args, "out");
    enum tl_status status;

    path = path != NULL ? path : unless;
    status = tl_file_write(path, receipt->bytes, TL_FILE_SECRET, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot write receipt '%s'", path);
    return show(call, TL_OK, tl_json_keep(receipt->facts), path, why);
}

/* ---- the same for tools of others ---- */

#define PROOF_TRIES 50u /* of 100 ms: members cosign soon after finality, not at once */

static enum tl_status write_proof(const char *path, struct tl_bytes proof, struct tl_bytes leaf,
                                  struct tl_why *why)
{
    TL_TEXT(leaf_path, "%s.leaf", path);
    const struct tl_file_part parts[] = {{leaf_path, leaf}, {path, proof}};

    return tl_files_write(parts, 2, TL_FILE_SECRET, why);
}

/* What a node says is held to the leaf, and to the members of some epoch. */
static enum tl_status check_proof(struct tl_bytes bytes, struct tl_bytes leaf, uint64_t index,
                                  struct tl_bytes epochs, const struct tl_genesis_file *genesis,
                                  struct tl_why *why)
{
    struct tl_epoch_policy policy;
    struct tl_tlog_proof proof;
    struct tl_checkpoint checkpoint;
    struct tl_hash hash;
    enum tl_status status = tl_tlog_proof_parse(&proof, bytes);

    tl_merkle_leaf(&hash, leaf);
    if (status == TL_OK)
        status =
            proof.index == index ? tl_tlog_proof_check(&proof, &hash, &checkpoint) : TL_ERR_PROOF;
    if (status != TL_OK)
        return tl_why_set(why, status, "the node's proof: %s", tl_status_text(status));
    status = tl_epoch_policy_find(&policy, genesis, epochs, proof.checkpoint, why);
    tl_epoch_policy_free(&policy);
    return status;
}

/* Asks until a quorum has cosigned a log that has the leaf. */
static enum tl_status fetch_proof(struct tl_client *client, uint64_t index, struct tl_bytes *proof,
                                  struct tl_why *why)
{
    const struct timespec pause = {.tv_nsec = 100000000};
    struct tl_leaf_query query = {index};
    struct tl_blob blob;
    enum tl_status status = tl_ask_proof(client, &query, &blob, why);

    for (uint32_t i = 1; i < PROOF_TRIES && status == TL_ERR_EARLY; i++) {
        (void)nanosleep(&pause, NULL);
        status = tl_ask_proof(client, &query, &blob, why);
    }
    if (status == TL_ERR_EARLY)
        return tl_why_set(why, TL_ERR_NO_QUORUM, "no quorum of the members has cosigned the log");
    *proof = blob.bytes;
    return status;
}

static enum tl_status save_proof(struct tl_workspace *ws, uint64_t index, struct tl_bytes leaf,
                                 const char *path, struct tl_why *why)
{
    struct tl_bytes epochs = TL_BYTES_NONE;
    struct tl_bytes proof = TL_BYTES_NONE;
    enum tl_status status = tl_epochs_ask(ws->client, &epochs, why);

    /* The next request reuses the memory of this reply. */
    epochs = tl_proven_copy(epochs);
    if (status == TL_OK)
        status = fetch_proof(ws->client, index, &proof, why);
    if (status == TL_OK)
        status = check_proof(proof, leaf, index, epochs, &ws->genesis, why);
    if (status == TL_OK)
        status = write_proof(path, proof, leaf, why);
    if (status != TL_OK)
        (void)tl_why_wrap(why, status, "cannot make proof '%s'", path);
    tl_proven_release(epochs);
    return status;
}

static enum tl_status get_leaf(const struct tl_call *call, struct tl_workspace *ws, uint64_t leaf,
                               struct tl_why *why)
{
    const char *path = tl_opt_value(&call->args, "tlog-proof");
    struct tl_proven_receipt proven;
    struct tl_receipt receipt;
    char name[64];
    enum tl_status status = tl_opt_all_read(&call->args);

    if (status != TL_OK)
        return status;
    TL_FORMAT(name, "%" PRIu64 ".receipt", leaf);
    status = tl_prove_record(ws, leaf, &proven, why);
    if (status == TL_OK)
        status = keep(call, &proven, name, why);
    if (status == TL_OK && path != NULL)
        status = tl_record_decode(&tl_receipt_record, &receipt, proven.bytes);
    if (status == TL_OK && path != NULL)
        status = save_proof(ws, leaf, receipt.leaf, path, why);
    tl_proven_receipt_free(&proven);
    return status;
}

/* ---- about a case ---- */

struct wanted {
    struct tl_prove_case_request request;
    struct tl_case_question question;
    int64_t height; /* 0: the last */
    int64_t memory; /* MiB */
    char name[48];  /* of the receipt's file, unless --out */
};

static enum tl_status read_wanted(struct wanted *wanted, const struct tl_call *call,
                                  struct tl_why *why)
{
    const struct tl_args *args = &call->args;
    struct tl_case_question *question = &wanted->question;
    enum tl_status status;

    wanted->request =
        (struct tl_prove_case_request){.name = tl_call_case(call, tl_opt_value(args, "case")),
                                       .custody = tl_opt_given(args, "custody"),
                                       .absence = tl_opt_value(args, "absence")};
    status = tl_prove_question(call->ws, &wanted->request, question, why);
    if (status == TL_OK)
        status =
            tl_opt_between(args, "height", (struct tl_bounds){0, INT64_MAX}, 0, &wanted->height);
    if (status == TL_OK && wanted->height != 0)
        status =
            tl_opt_between(args, "memory", (struct tl_bounds){64, 1 << 20}, 512, &wanted->memory);
    if (status == TL_OK)
        status = tl_opt_all_read(args);
    TL_FORMAT(wanted->name, "%s.receipt", TL_ID_TEXT(&question->case_id));
    return status;
}

static enum tl_status get_case_now(const struct tl_call *call, struct tl_workspace *ws,
                                   const struct wanted *wanted, struct tl_why *why)
{
    struct tl_proven_receipt proven;
    enum tl_status status = tl_prove_case(ws, &wanted->request, &proven, why);

    if (status == TL_OK)
        status = keep(call, &proven, wanted->name, why);
    tl_proven_receipt_free(&proven);
    return status;
}

/* From a ledger that has been played up to the height. */
static enum tl_status make_case(const struct tl_call *call, struct tl_rewind *rewind,
                                const struct tl_genesis_file *genesis, const struct wanted *wanted,
                                struct tl_why *why)
{
    struct tl_proven_receipt proven = {.facts = NULL};
    struct tl_bytes made;
    enum tl_status status = tl_rewind_receipt(rewind, wanted->question, &made);

    if (status == TL_OK)
        status = tl_prove_bytes(&proven, made, genesis, why);
    else
        (void)tl_prove_failed(status, why);
    if (status == TL_OK)
        status = keep(call, &proven, wanted->name, why);
    tl_proven_receipt_free(&proven);
    tl_proven_release(made);
    return status;
}

static enum tl_status get_case_then(const struct tl_call *call, struct tl_workspace *ws,
                                    const struct wanted *wanted, struct tl_why *why)
{
    struct tl_rewind rewind;
    enum tl_status status = tl_rewind_node(&rewind, ws->client, (uint64_t)wanted->height,
                                           (size_t)wanted->memory * MIB, why);

    if (status != TL_OK)
        return tl_prove_failed(status, why);
    status = make_case(call, &rewind, &ws->genesis, wanted, why);
    tl_rewind_close(&rewind);
    return status;
}

static enum tl_status get_case(const struct tl_call *call, struct tl_why *why)
{
    struct wanted wanted = {.height = 0};
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = read_wanted(&wanted, call, why);
    if (status == TL_OK)
        status = tl_workspace_connect(call->ws, why);
    if (status != TL_OK)
        return status;
    return wanted.height == 0 ? get_case_now(call, call->ws, &wanted, why)
                              : get_case_then(call, call->ws, &wanted, why);
}

static enum tl_status run_get(struct tl_call *call, struct tl_why *why)
{
    uint64_t leaf = 0;
    enum tl_status status;

    (void)tl_opt_given(&call->args, "out"); /* applies to every kind of receipt */
    if (tl_opt_given(&call->args, "case"))
        return get_case(call, why);
    status = tl_cmd_words(call, 1, 1, "the record number");
    if (status == TL_OK)
        status = tl_opt_word_number(&call->args, 0, "record", &leaf, why);
    if (status == TL_OK)
        status = tl_workspace_connect(call->ws, why);
    return status == TL_OK ? get_leaf(call, call->ws, leaf, why) : status;
}

/* ---- verifying ---- */

/* An option's file; empty when it is not given. */
static enum tl_status read_option(const struct tl_args *args, const char *name, size_t max,
                                  struct tl_file_bytes *out, struct tl_why *why)
{
    const char *path = tl_opt_value(args, name);
    enum tl_status status;

    *out = (struct tl_file_bytes){0};
    if (path == NULL)
        return TL_OK;
    status = tl_file_read(path, max, out, why);
    return tl_why_wrap(why, status, "cannot read '%s'", path);
}

static enum tl_status verify_by_policy(const struct tl_call *call, struct tl_bytes receipt,
                                       struct tl_why *why)
{
    struct tl_file_bytes policy;
    struct tl_file_bytes leaf = {0};
    struct tl_proof_trust trust = {.strict = tl_opt_given(&call->args, "strict")};
    struct tl_json *row;
    enum tl_status status = read_option(&call->args, "policy", TL_TLOG_PROOF_MAX, &policy, why);

    if (status == TL_OK)
        status = read_option(&call->args, "leaf", TL_LEAF_BYTES_MAX, &leaf, why);
    if (status == TL_OK) {
        trust.policy = tl_bytes(policy.text, policy.len);
        trust.leaf = tl_bytes(leaf.text, leaf.len);
        status = tl_receipt_check_policy(&row, receipt, &trust, why);
        status = show(call, status, row, call->args.word[0], why);
    }
    tl_file_bytes_free(&leaf);
    tl_file_bytes_free(&policy);
    return status;
}

static enum tl_status verify_by_genesis(const struct tl_call *call, struct tl_bytes receipt,
                                        struct tl_why *why)
{
    const struct tl_genesis_file *genesis;
    struct tl_json *row;
    enum tl_status status = tl_workspace_genesis(call->ws, &genesis, why);

    if (status != TL_OK)
        return status;
    status = tl_receipt_check_genesis(&row, receipt, genesis, why);
    status = show(call, status, row, call->args.word[0], why);
    return status;
}

/* A guest has no genesis file but the one inside. */
static enum tl_status verify_guest_file(const struct tl_call *call, struct tl_why *why)
{
    const char *earlier = tl_opt_value(&call->args, "earlier");
    const char *path = call->args.word[0];
    struct tl_guest_file_trust trust = {.genesis = NULL};
    struct tl_json *row = NULL;
    FILE *file = NULL;
    enum tl_status status = tl_opt_all_read(&call->args);

    if (status == TL_OK && call->ws->config.genesis != NULL)
        status = tl_workspace_genesis(call->ws, &trust.genesis, why);
    if (status == TL_OK && earlier != NULL && (trust.earlier = fopen(earlier, "r")) == NULL)
        status = tl_why_errno(why, TL_ERR_IO, "cannot read '%s'", earlier);
    if (status == TL_OK && (file = fopen(path, "r")) == NULL)
        status = tl_why_errno(why, TL_ERR_IO, "cannot read '%s'", path);
    if (status == TL_OK)
        status = tl_why_wrap(why, tl_guest_file_check(file, &trust, &row, why), "'%s' is not valid",
                             path);
    if (status == TL_OK) {
        tl_json_set_str(row, "file", path);
        tl_out_one(&call->out, tl_guest_file_columns, tl_json_keep(row));
    }
    if (file != NULL)
        (void)fclose(file);
    if (trust.earlier != NULL)
        (void)fclose(trust.earlier);
    tl_json_free(row);
    return status;
}

static enum tl_status run_verify(struct tl_call *call, struct tl_why *why)
{
    struct tl_file_bytes bytes;
    enum tl_status status = TL_OK;

    if (tl_is_guest_file(call->args.word[0]))
        return verify_guest_file(call, why);
    if (!tl_opt_given(&call->args, "policy"))
        status = tl_opt_all_read(&call->args);
    if (status != TL_OK)
        return status;
    status = tl_file_read(call->args.word[0], TL_CASE_RECEIPT_BYTES_MAX, &bytes, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot read receipt '%s'", call->args.word[0]);
    if (tl_opt_given(&call->args, "policy"))
        status = verify_by_policy(call, tl_bytes(bytes.text, bytes.len), why);
    else
        status = verify_by_genesis(call, tl_bytes(bytes.text, bytes.len), why);
    tl_file_bytes_free(&bytes);
    return status;
}

/* ---- the commands ---- */

const struct tl_cmd tl_receipt_get_commands[] = {
    {.name = "receipt get",
     .usage = "RECORD | --case CASE [--custody | --absence TYPE] [--height N]",
     .summary = "fetch and verify the receipt of a record or a case",
     .more = "The receipt of a record proves that it is on the ledger, and who wrote it. The "
             "receipt of a case proves its state, who had custody, or that it has no entry of a "
             "given type. A node proves the state as of its last block. With --height, the command "
             "replays the node's blocks, or an export, up to that block.",
     .example = "tally receipt get 17\n"
                "tally receipt get --case 4711 --map portfolio.yaml --height 900",
     .options = get_options,
     .hints = get_hints,
     .reads = true,
     TL_TAKES(0, 1, ""),
     .act = run_get},
    {.name = "receipt verify",
     .usage = "FILE [--genesis FILE | --policy FILE] [--earlier FILE]",
     .summary = "verify a receipt with only a genesis file or a tlog-policy",
     .more =
         "A guest's file of evidence or of cases has its genesis file inside. With --earlier, a "
         "history that was rewritten between the two files fails the check.",
     .example = "tally receipt verify 17.receipt --genesis genesis.tally\n"
                "tally receipt verify april.jsonl --earlier march.jsonl",
     .options = verify_options,
     .hints = verify_hints,
     TL_TAKES(1, 1, "the receipt's file"),
     .act = run_verify},
    TL_CMD_END};
