/* Inclusion promises: what one says, whether it was kept, and proof when not. */
#include "base/mem.h"
#include "breach.h"
#include "call/connect.h"
#include "client/epochs.h"
#include "commands.h"
#include "show/show.h"

#include <inttypes.h>
#include <string.h>

static const struct tl_opt breach_options[] = {
    {"out", "FILE", "where to write the proof (default: PROMISE.breach)"},
    {"to", "MEMBER", "the member whose node is asked: not the one who promised"},
    TL_OPT_END};

static const struct tl_column columns[] = {TL_COLUMN("verdict", "verdict", TEXT),
                                           TL_COLUMN("member", "promised by", TEXT),
                                           TL_COLUMN("epoch", "in epoch", NUMBER),
                                           TL_COLUMN("author", "author", TEXT),
                                           TL_COLUMN("sequence", "sequence", NUMBER),
                                           TL_COLUMN("envelope", "envelope", TEXT),
                                           TL_COLUMN("made_ms", "made at (Unix ms)", NUMBER),
                                           TL_COLUMN("by_ms", "due at (Unix ms)", NUMBER),
                                           TL_COLUMN("blocks", "and blocks", NUMBER),
                                           TL_COLUMN("recorded", "author's last", NUMBER),
                                           TL_COLUMN("late_height", "late block", NUMBER),
                                           TL_COLUMN("height", "absent at height", NUMBER),
                                           TL_COLUMN("block", "block", TEXT),
                                           TL_COLUMN("file", "file", TEXT),
                                           TL_COLUMN_END};

static struct tl_json *promise_json(const struct tl_promise_facts *facts)
{
    const struct tl_genesis *genesis = &facts->epoch.genesis;
    const struct tl_inclusion_promise *promise = &facts->promise;
    struct tl_json *row = tl_json_object();
    struct tl_author author;

    tl_json_set(row, "member", tl_show_member(genesis, facts->member));
    tl_json_set_int(row, "epoch", (int64_t)promise->epoch);
    if (tl_genesis_author(genesis, &promise->author, &author))
        tl_json_set(row, "author", tl_show_member(genesis, author.member));
    tl_json_set(row, "author_key", tl_json_hex(tl_bytes(promise->author.b, TL_PUBKEY_BYTES)));
    tl_json_set_int(row, "sequence", (int64_t)promise->sequence);
    tl_json_set(row, "envelope", tl_json_hex(tl_bytes(promise->envelope.b, TL_HASH_BYTES)));
    tl_json_set_int(row, "made_ms", (int64_t)promise->made_ms);
    tl_json_set_int(row, "by_ms", (int64_t)promise->by_ms);
    tl_json_set_int(row, "blocks", (int64_t)promise->blocks);
    return row;
}

static struct tl_json *breach_json(const struct tl_breach_facts *facts)
{
    struct tl_json *row = promise_json(&facts->word);

    tl_json_set_int(row, "recorded", (int64_t)facts->recorded);
    tl_json_set_int(row, "late_height", (int64_t)facts->late.height);
    tl_json_set_int(row, "late_ms", (int64_t)facts->late.time_ms);
    tl_json_set_int(row, "height", (int64_t)facts->header.height);
    tl_json_set(row, "block", tl_json_hex(tl_bytes(facts->header_hash.b, TL_HASH_BYTES)));
    tl_json_set_str(row, "verdict", "broken");
    return row;
}

static void show(const struct tl_call *call, struct tl_json *row, const char *file)
{
    tl_json_set_str(row, "file", file);
    tl_out_one(&call->out, columns, row);
    tl_json_free(row);
}

/* ---- offline ---- */

/* A breach brings its epochs with it; a promise's are given beside it. */
static enum tl_status verify(const struct tl_call *call, const struct tl_genesis_file *genesis,
                             struct tl_bytes bytes, struct tl_list epochs)
{
    const char *file = call->args.word[0];
    struct tl_promise_facts promise;
    struct tl_breach_facts facts;
    const char *why = "";
    enum tl_status status =
        tl_promise_verify(&promise, bytes, epochs, &genesis->genesis, &genesis->chain_id, &why);

    if (status == TL_OK) {
        struct tl_json *row = promise_json(&promise);

        tl_json_set_str(row, "verdict", "valid");
        show(call, row, file);
        return TL_OK;
    }
    if (status == TL_ERR_ENCODING) { /* a promise is short and a breach is not */
        status = tl_breach_verify(&facts, bytes, &genesis->genesis, &genesis->chain_id, &why);
        if (status == TL_OK)
            show(call, breach_json(&facts), file);
    }
    if (status != TL_OK)
        (void)tl_fail(status, status == TL_ERR_NOT_FOUND ? "give them with --epochs FILE" : NULL,
                      "promise '%s' is not valid: %s", file, why);
    return status;
}

static enum tl_status read_epochs(const struct tl_call *call, const struct tl_genesis_file *genesis,
                                  struct tl_epochs *epochs)
{
    const char *path = tl_opt_value(&call->args, "epochs");
    struct tl_why why = {0};
    enum tl_status status = TL_OK;

    if (path != NULL)
        status = tl_epochs_file(epochs, path, &genesis->chain_id, &why);
    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot read epoch file '%s': %s", path, why.text);
    return status;
}

static int run_verify(struct tl_call *call)
{
    struct tl_genesis_file genesis;
    struct tl_epochs epochs = {0};
    struct tl_file_bytes bytes = {0};
    struct tl_why why = {0};
    enum tl_status status = tl_cmd_words(call, 1, 1, "the file of a promise or of its breach");

    if (status == TL_OK)
        status = tl_genesis_told(&genesis, &call->args);
    if (status != TL_OK)
        return tl_status_exit(status);
    status = read_epochs(call, &genesis, &epochs);
    if (status == TL_OK) {
        status = tl_file_read(call->args.word[0], TL_BREACH_BYTES_MAX, &bytes, &why);
        if (status != TL_OK)
            (void)tl_fail(status, NULL, "cannot read promise '%s': %s", call->args.word[0],
                          why.text);
    }
    if (status == TL_OK)
        status = verify(call, &genesis, tl_bytes(bytes.text, bytes.len), epochs.links);
    tl_file_bytes_free(&bytes);
    tl_epochs_free(&epochs);
    tl_genesis_file_free(&genesis);
    return tl_status_exit(status);
}

/* ---- against a node ---- */

static enum tl_status say_unbroken(enum tl_promise_state state, const char *file)
{
    switch (state) {
    case TL_PROMISE_KEPT:
        (void)tl_fail(TL_ERR_NOT_FOUND, NULL, "no breach of '%s': the promise was kept", file);
        return TL_ERR_NOT_FOUND;
    case TL_PROMISE_WAITING:
        (void)tl_fail(TL_ERR_NOT_FOUND, "look at the promise for that one",
                      "no breach of '%s': an envelope before it is missing", file);
        return TL_ERR_NOT_FOUND;
    case TL_PROMISE_OPEN:
        (void)tl_fail(TL_ERR_EARLY, "the ledger must go on for its blocks after the deadline",
                      "no breach of '%s' yet: its deadline has not passed", file);
        return TL_ERR_EARLY;
    case TL_PROMISE_BROKEN:
        break;
    }
    return TL_OK;
}

static enum tl_status save(const struct tl_call *call, const struct tl_genesis_file *genesis,
                           struct tl_bytes proof, const char *file)
{
    const char *out = tl_opt_value(&call->args, "out");
    char path[TL_PATH_MAX];
    struct tl_breach_facts facts;
    struct tl_why why = {0};
    const char *reason = "";
    enum tl_status status;

    (void)snprintf(path, sizeof path, "%s.breach", file);
    out = out != NULL ? out : path;
    status = tl_breach_verify(&facts, proof, &genesis->genesis, &genesis->chain_id, &reason);
    if (status == TL_OK)
        status = tl_file_write(out, proof, TL_FILE_SECRET, &why);
    if (status == TL_OK)
        show(call, breach_json(&facts), out);
    else
        (void)tl_fail(status, NULL, "cannot write proof '%s': %s", out,
                      why.text[0] != '\0' ? why.text : reason);
    return status;
}

static enum tl_status breach(const struct tl_call *call, struct tl_connection *connection,
                             const char *file)
{
    struct tl_buf out = tl_buf(tl_mem_new(TL_BREACH_BYTES_MAX, 1), TL_BREACH_BYTES_MAX);
    enum tl_promise_state state = TL_PROMISE_OPEN;
    struct tl_file_bytes bytes = {0};
    struct tl_why why = {0};
    enum tl_status status = tl_file_read(file, TL_PROMISE_BYTES_MAX, &bytes, &why);

    if (status == TL_OK)
        status = tl_breach_fetch(connection->client, tl_bytes(bytes.text, bytes.len), &out, &state,
                                 &why);
    if (status != TL_OK)
        (void)tl_fail(status, NULL, "cannot look into promise '%s': %s", file, why.text);
    else
        status = state == TL_PROMISE_BROKEN
                     ? save(call, &connection->genesis, tl_buf_bytes(&out), file)
                     : say_unbroken(state, file);
    tl_file_bytes_free(&bytes);
    tl_mem_free(out.ptr);
    return status;
}

static int run_breach(struct tl_call *call)
{
    struct tl_connection connection;
    enum tl_status status = tl_cmd_words(call, 1, 1, "the promise's file");

    if (status == TL_OK)
        status = tl_connect(&connection, &call->args);
    if (status != TL_OK)
        return tl_status_exit(status);
    status = breach(call, &connection, call->args.word[0]);
    tl_disconnect(&connection);
    return tl_status_exit(status);
}

const struct tl_cmd tl_cmd_promise_verify = {
    .name = "promise verify",
    .usage = "FILE --genesis FILE [--epochs FILE]",
    .summary = "check an inclusion promise, or the proof of a broken one",
    .more = "`tally submit --promises DIR` and `tally import --promises DIR` keep promises.  A\n"
            "member promises that an envelope is final before a moment and a number of blocks\n"
            "after it.  A promise made in a later epoch needs the epoch file that leads to its\n"
            "keys; the proof of a breach has it inside.",
    .run = run_verify};

const struct tl_cmd tl_cmd_promise_breach = {
    .name = "promise breach",
    .usage = "FILE [--out PROOF] [--to MEMBER]",
    .summary = "prove that an inclusion promise was broken",
    .more =
        "Asks a node for the author's sequence after the deadline, with proof.  PROOF verifies\n"
        "with nothing but the genesis file: tally promise verify PROOF.  Ends with 3 when the\n"
        "promise was kept and with 12 when it is not due yet.",
    .example = "tally promise breach promises/5f0c-17.promise --to auditor",
    .options = breach_options,
    .run = run_breach};
