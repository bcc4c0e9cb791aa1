/* Evidence for one thing: fetched from a node or made from an export, checked
 * with neither. */
#include "base/mem.h"
#include "call/connect.h"
#include "call/old.h"
#include "client/epoch_policy.h"
#include "client/names.h"
#include "commands.h"
#include "receipt/receipt_check.h"
#include "replay/rewind.h"

#include "tl/case_receipt.h"
#include "tl/file_stream.h"
#include "tl/note.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>

#define SCRATCH_BYTES ((size_t)32 << 20)
#define MIB           ((size_t)1 << 20)

static const struct tl_opt get_options[] = {
    {"case", "CASE", "a receipt about this case instead of a leaf: its state"},
    {"custody", NULL, "with --case: who held it"},
    {"absence", "TYPE", "with --case: that no entry of this type was recorded"},
    {"height", "N", "with --case: as of this block (default: the last; else blocks are replayed)"},
    {"ledger", "FILE", "with --case: make it from an export, without a node"},
    {"memory", "MIB", "room for the replayed state (default: 512)"},
    TL_OPT_MAP,
    {"out", "FILE", "where to write the receipt (default: LEAF.receipt, CASE.receipt)"},
    {"tlog-proof", "FILE", "also write a C2SP tlog-proof there, and the leaf to FILE.leaf"},
    TL_OPT_TO,
    TL_OPT_END};

static const struct tl_opt verify_options[] = {
    {"policy", "FILE", "hold a tlog-proof to this tlog-policy"},
    {"leaf", "FILE", "the leaf, when the tlog-proof does not carry it"},
    {"strict", NULL, "with --policy: refuse signatures by keys it does not name"},
    TL_OPT_END};

static enum tl_status leaf_number(const char *word, uint64_t *leaf)
{
    uint64_t value = 0;

    for (const char *at = word; *at != '\0'; at++) {
        if (*at < '0' || *at > '9' || value > UINT64_MAX / 10u - 1u) {
            (void)tl_fail(TL_ERR_USAGE, "leaf numbers are in: tally case history",
                          "a leaf is named by its number, not by '%s'", word);
            return TL_ERR_USAGE;
        }
        value = value * 10u + (uint64_t)(*at - '0');
    }
    *leaf = value;
    return TL_OK;
}

/* Prints what the receipt proves; says why when it proves nothing. */
static enum tl_status show(const struct tl_call *call, enum tl_status status, struct tl_json *row,
                           const char *file, const struct tl_why *why)
{
    if (status != TL_OK) {
        (void)tl_fail(status, NULL, "receipt '%s' is not valid: %s", file, why->text);
        return status;
    }
    tl_json_set_str(row, "file", file);
    tl_out_one(&call->out, tl_receipt_columns, row);
    tl_json_free(row);
    return TL_OK;
}

/* A receipt is kept only after it has convinced us. */
static enum tl_status keep(const struct tl_call *call, const struct tl_genesis_file *genesis,
                           struct tl_bytes bytes, const char *unless)
{
    const char *path = tl_opt_value(&call->args, "out");
    struct tl_why why = {0};
    struct tl_json *row;
    enum tl_status status;

    path = path != NULL ? path : unless;
    status = tl_receipt_check_genesis(&row, bytes, genesis, &why);
    status = show(call, status, row, path, &why);
    if (status == TL_OK && (status = tl_file_write(path, bytes, TL_FILE_SECRET, &why)) != TL_OK)
        (void)tl_fail(status, NULL, "cannot write receipt '%s': %s", path, why.text);
    return status;
}

/* ---- the same for tools of others ---- */

#define PROOF_TRIES 50u /* of 100 ms: members cosign soon after finality, not at once */

static enum tl_status write_proof(const char *path, struct tl_bytes proof, struct tl_bytes leaf,
                                  struct tl_why *why)
{
    char leaf_path[TL_PATH_MAX];
    const struct tl_file_part parts[] = {{leaf_path, leaf}, {path, proof}};

    if (snprintf(leaf_path, sizeof leaf_path, "%s.leaf", path) >= (int)sizeof leaf_path)
        return tl_why_set(why, TL_ERR_LIMIT, "the path is too long");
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
    struct tl_exchange exchange = {TL_METHOD_PROOF, &tl_leaf_query_record, &query, &tl_blob_record,
                                   &blob};
    enum tl_status status = tl_client_call(client, &exchange, why);

    for (uint32_t i = 1; i < PROOF_TRIES && status == TL_ERR_EARLY; i++) {
        (void)nanosleep(&pause, NULL);
        status = tl_client_call(client, &exchange, why);
    }
    if (status == TL_ERR_EARLY)
        return tl_why_set(why, TL_ERR_NO_QUORUM, "no quorum of the members has cosigned the log");
    *proof = blob.bytes;
    return status;
}

/* What a node said lies in memory that the next question to it reuses. */
static struct tl_bytes keep_bytes(struct tl_bytes bytes)
{
    return tl_bytes(tl_mem_copy((const char *)bytes.ptr, bytes.len), bytes.len);
}

static enum tl_status save_proof(struct tl_connection *connection, uint64_t index,
                                 struct tl_bytes leaf, const char *path)
{
    struct tl_bytes own = keep_bytes(leaf);
    struct tl_bytes epochs = TL_BYTES_NONE;
    struct tl_bytes proof = TL_BYTES_NONE;
    struct tl_why why = {0};
    enum tl_status status = tl_epochs_ask(connection->client, &epochs, &why);

    epochs = keep_bytes(epochs);
    if (status == TL_OK)
        status = fetch_proof(connection->client, index, &proof, &why);
    if (status == TL_OK)
        status = check_proof(proof, own, index, epochs, &connection->genesis, &why);
    if (status == TL_OK)
        status = write_proof(path, proof, own, &why);
    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot make proof '%s': %s", path, why.text);
    tl_mem_free((void *)(uintptr_t)epochs.ptr);
    tl_mem_free((void *)(uintptr_t)own.ptr);
    return status;
}

static enum tl_status get_leaf(const struct tl_call *call, struct tl_connection *connection,
                               uint64_t leaf)
{
    struct tl_leaf_query query = {leaf};
    struct tl_blob blob;
    struct tl_exchange exchange = {TL_METHOD_RECEIPT, &tl_leaf_query_record, &query,
                                   &tl_blob_record, &blob};
    const char *path = tl_opt_value(&call->args, "tlog-proof");
    struct tl_receipt receipt;
    char name[64];
    char what[64];
    enum tl_status status;

    (void)snprintf(what, sizeof what, "get the receipt of leaf '%" PRIu64 "'", leaf);
    (void)snprintf(name, sizeof name, "%" PRIu64 ".receipt", leaf);
    status = tl_ask(connection->client, what, &exchange);
    if (status == TL_OK)
        status = keep(call, &connection->genesis, blob.bytes, name);
    if (status != TL_OK || path == NULL)
        return status;
    status = tl_record_decode(&tl_receipt_record, &receipt, blob.bytes);
    return status == TL_OK ? save_proof(connection, leaf, receipt.leaf, path) : status;
}

/* ---- about a case ---- */

struct wanted {
    struct tl_case_question question;
    int64_t height; /* 0: the last */
    int64_t memory; /* MiB */
    char name[48];  /* of the receipt's file, unless --out */
};

static enum tl_status read_absence(const struct tl_args *args, struct tl_case_question *question)
{
    const char *word = tl_opt_value(args, "absence");
    const struct tl_type_info *info = word == NULL ? NULL : tl_type_named(tl_bytes_str(word));

    if (word == NULL)
        return TL_OK;
    if (info == NULL || info->derived || !info->about_case) {
        (void)tl_fail(TL_ERR_USAGE, "types are in: tally submit --help",
                      "--absence takes a type of entry about a case, like PAYMENT, not '%s'", word);
        return TL_ERR_USAGE;
    }
    question->claim = TL_CLAIM_ABSENCE;
    question->absent = info->code;
    return TL_OK;
}

static enum tl_status read_wanted(struct wanted *wanted, const struct tl_args *args)
{
    const char *word = tl_opt_value(args, "case");
    struct tl_case_question *question = &wanted->question;
    struct tl_why why = {0};
    char id[2u * TL_ID_BYTES + 1u];
    enum tl_status status = tl_own_case(&question->case_id, word, args, &why);

    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot tell which case is meant: %s", why.text);
    question->claim = tl_opt_given(args, "custody") ? TL_CLAIM_CUSTODY : TL_CLAIM_STATE;
    if (status == TL_OK)
        status = read_absence(args, question);
    if (status == TL_OK)
        status =
            tl_opt_between(args, "height", (struct tl_bounds){0, INT64_MAX}, 0, &wanted->height);
    if (status == TL_OK)
        status =
            tl_opt_between(args, "memory", (struct tl_bounds){64, 1 << 20}, 512, &wanted->memory);
    tl_hex(id, tl_bytes(question->case_id.b, TL_ID_BYTES));
    (void)snprintf(wanted->name, sizeof wanted->name, "%s.receipt", id);
    return status;
}

static enum tl_status cannot_make(enum tl_status status, const struct wanted *wanted,
                                  const struct tl_why *why)
{
    const char *reason = why->text[0] != '\0' ? why->text : tl_status_text(status);

    if (status == TL_ERR_CONFLICT)
        reason = "there is such an entry";
    (void)tl_fail(status, NULL, "cannot make receipt '%s': %s", wanted->name, reason);
    return status;
}

static enum tl_status get_case_now(const struct tl_call *call, struct tl_connection *connection,
                                   const struct wanted *wanted)
{
    struct tl_case_claim_query query = {wanted->question.case_id, (uint8_t)wanted->question.claim,
                                        wanted->question.absent};
    struct tl_blob blob;
    struct tl_exchange exchange = {TL_METHOD_CASE_RECEIPT, &tl_case_claim_query_record, &query,
                                   &tl_blob_record, &blob};
    struct tl_why why = {0};
    enum tl_status status = tl_client_call(connection->client, &exchange, &why);

    if (status != TL_OK)
        return cannot_make(status, wanted, &why);
    return keep(call, &connection->genesis, blob.bytes, wanted->name);
}

/* From a ledger that has been played up to the height. */
static enum tl_status make_case(const struct tl_call *call, struct tl_rewind *rewind,
                                const struct tl_genesis_file *genesis, const struct wanted *wanted)
{
    struct tl_case_question question = wanted->question;
    struct tl_buf scratch = tl_buf(tl_mem_new(SCRATCH_BYTES, 1), SCRATCH_BYTES);
    struct tl_buf out = tl_buf(tl_mem_new(TL_CASE_RECEIPT_BYTES_MAX, 1), TL_CASE_RECEIPT_BYTES_MAX);
    struct tl_why why = {0};
    enum tl_status status;

    question.descent = &rewind->descent;
    status = tl_case_receipt_make(rewind->replica.chain, &question, &scratch, &out);
    if (status == TL_OK)
        status = keep(call, genesis, tl_buf_bytes(&out), wanted->name);
    else
        (void)cannot_make(status, wanted, &why);
    tl_mem_free(out.ptr);
    tl_mem_free(scratch.ptr);
    return status;
}

static enum tl_status get_case_then(const struct tl_call *call, struct tl_connection *connection,
                                    const struct wanted *wanted)
{
    struct tl_why why = {0};
    struct tl_rewind rewind;
    enum tl_status status = tl_rewind_node(&rewind, connection->client, (uint64_t)wanted->height,
                                           (size_t)wanted->memory * MIB, &why);

    if (status != TL_OK)
        return cannot_make(status, wanted, &why);
    status = make_case(call, &rewind, &connection->genesis, wanted);
    tl_rewind_close(&rewind);
    return status;
}

static enum tl_status get_case_from_export(const struct tl_call *call, const char *path,
                                           const struct wanted *wanted)
{
    struct tl_genesis_file genesis;
    struct tl_why why = {0};
    struct tl_rewind rewind;
    enum tl_status status;

    if (wanted->height == 0) {
        (void)tl_fail(TL_ERR_USAGE, "its last height is in: tally audit FILE",
                      "say with --height as of which block of '%s'", path);
        return TL_ERR_USAGE;
    }
    status = tl_genesis_told(&genesis, &call->args);
    if (status != TL_OK)
        return status;
    status = tl_rewind_export(&rewind, path, &genesis, (uint64_t)wanted->height,
                              (size_t)wanted->memory * MIB, &why);
    if (status == TL_OK) {
        status = make_case(call, &rewind, &genesis, wanted);
        tl_rewind_close(&rewind);
    } else {
        (void)cannot_make(status, wanted, &why);
    }
    tl_genesis_file_free(&genesis);
    return status;
}

static enum tl_status get_case(const struct tl_call *call)
{
    const char *ledger = tl_opt_value(&call->args, "ledger");
    struct tl_connection connection;
    struct wanted wanted = {.height = 0};
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = read_wanted(&wanted, &call->args);
    if (status == TL_OK && ledger != NULL)
        return get_case_from_export(call, ledger, &wanted);
    if (status == TL_OK)
        status = tl_connect(&connection, &call->args);
    if (status != TL_OK)
        return status;
    if (wanted.height == 0)
        status = get_case_now(call, &connection, &wanted);
    else
        status = get_case_then(call, &connection, &wanted);
    tl_disconnect(&connection);
    return status;
}

static int run_get(struct tl_call *call)
{
    struct tl_connection connection;
    uint64_t leaf = 0;
    enum tl_status status;

    if (tl_opt_given(&call->args, "case"))
        return tl_status_exit(get_case(call));
    status = tl_cmd_words(call, 1, 1, "the leaf's number");
    if (status == TL_OK)
        status = leaf_number(call->args.word[0], &leaf);
    if (status == TL_OK)
        status = tl_connect(&connection, &call->args);
    if (status != TL_OK)
        return tl_status_exit(status);
    status = get_leaf(call, &connection, leaf);
    tl_disconnect(&connection);
    return tl_status_exit(status);
}

/* ---- verifying ---- */

/* An option's file; empty when it is not given. */
static enum tl_status read_option(const struct tl_args *args, const char *name, size_t max,
                                  struct tl_file_bytes *out)
{
    const char *path = tl_opt_value(args, name);
    struct tl_why why = {0};
    enum tl_status status;

    *out = (struct tl_file_bytes){0};
    if (path == NULL)
        return TL_OK;
    status = tl_file_read(path, max, out, &why);
    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot read '%s': %s", path, why.text);
    return status;
}

static enum tl_status verify_by_policy(const struct tl_call *call, struct tl_bytes receipt)
{
    struct tl_file_bytes policy;
    struct tl_file_bytes leaf = {0};
    struct tl_proof_trust trust = {.strict = tl_opt_given(&call->args, "strict")};
    struct tl_why why = {0};
    struct tl_json *row;
    enum tl_status status = read_option(&call->args, "policy", TL_TLOG_PROOF_MAX, &policy);

    if (status == TL_OK)
        status = read_option(&call->args, "leaf", TL_LEAF_BYTES_MAX, &leaf);
    if (status == TL_OK) {
        trust.policy = tl_bytes(policy.text, policy.len);
        trust.leaf = tl_bytes(leaf.text, leaf.len);
        status = tl_receipt_check_policy(&row, receipt, &trust, &why);
        status = show(call, status, row, call->args.word[0], &why);
    }
    tl_file_bytes_free(&leaf);
    tl_file_bytes_free(&policy);
    return status;
}

static enum tl_status verify_by_genesis(const struct tl_call *call, struct tl_bytes receipt)
{
    struct tl_genesis_file genesis;
    struct tl_why why = {0};
    struct tl_json *row;
    enum tl_status status = tl_genesis_told(&genesis, &call->args);

    if (status != TL_OK)
        return status;
    status = tl_receipt_check_genesis(&row, receipt, &genesis, &why);
    status = show(call, status, row, call->args.word[0], &why);
    tl_genesis_file_free(&genesis);
    return status;
}

static int run_verify(struct tl_call *call)
{
    struct tl_file_bytes bytes;
    struct tl_why why = {0};
    enum tl_status status = tl_cmd_words(call, 1, 1, "the receipt's file");

    if (status != TL_OK)
        return tl_status_exit(status);
    status = tl_file_read(call->args.word[0], TL_CASE_RECEIPT_BYTES_MAX, &bytes, &why);
    if (status != TL_OK)
        return tl_fail(status, NULL, "cannot read receipt '%s': %s", call->args.word[0], why.text);
    if (tl_opt_given(&call->args, "policy"))
        status = verify_by_policy(call, tl_bytes(bytes.text, bytes.len));
    else
        status = verify_by_genesis(call, tl_bytes(bytes.text, bytes.len));
    tl_file_bytes_free(&bytes);
    return tl_status_exit(status);
}

const struct tl_cmd tl_cmd_receipt_get = {
    .name = "receipt get",
    .usage = "LEAF | --case CASE [--custody | --absence TYPE] [--height N]",
    .summary = "fetch the receipt of a leaf or about a case, and check it",
    .more =
        "Of a leaf: that it is in the log, and who wrote it.  Of a case: its state, who held it, "
        "or that there is no entry of a type.  A node proves the state after its last block; "
        "with --height its blocks, or those of an export, are replayed up to that one.",
    .example = "tally receipt get 17\n"
               "tally receipt get --case 4711 --map portfolio.yaml --height 900",
    .options = get_options,
    .run = run_get};

const struct tl_cmd tl_cmd_receipt_verify = {
    .name = "receipt verify",
    .usage = "FILE --genesis FILE | FILE --policy FILE",
    .summary = "check a receipt with the genesis file or a policy alone",
    .example = "tally receipt verify 17.receipt --genesis genesis.tally",
    .options = verify_options,
    .run = run_verify};
