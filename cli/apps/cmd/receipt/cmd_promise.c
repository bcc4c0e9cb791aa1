/* Inclusion promises: what one says, whether it was kept, and proof when not. */
#include "base/mem.h"
#include "breach.h"
#include "client/epochs.h"
#include "commands.h"
#include "show/show.h"
#include "workspace/inside.h"

static const struct tl_opt breach_options[] = {
    {"out", "FILE", "where to write the proof (default: PROMISE.breach)"},
    {"to", "MEMBER",
     "the member whose node to use; choose one other than the member that made the commitment"},
    TL_OPT_END};

static const struct tl_column columns[] = {
    TL_COLUMN("verdict", "verdict", WORD),
    TL_COLUMN("member", "committed by", MEMBER),
    TL_COLUMN("epoch", "in epoch", NUMBER),
    TL_COLUMN("author", "author", MEMBER),
    TL_COLUMN("author_key", "author's key", TEXT, .in = TL_IN_JSON),
    TL_COLUMN("sequence", "sequence", NUMBER),
    TL_COLUMN("envelope", "batch", TEXT),
    TL_COLUMN("made_ms", "made at (Unix ms)", NUMBER),
    TL_COLUMN("by_ms", "due at (Unix ms)", NUMBER),
    TL_COLUMN("blocks", "blocks of grace", NUMBER),
    TL_COLUMN("recorded", "author's last sequence", NUMBER),
    TL_COLUMN("late_height", "late block", NUMBER),
    TL_COLUMN("late_ms", "late block at (Unix ms)", NUMBER, .in = TL_IN_JSON),
    TL_COLUMN("height", "absent at height", NUMBER),
    TL_COLUMN("block", "block", TEXT),
    TL_COLUMN("file", "file", TEXT),
    TL_COLUMN_END};

static struct tl_json *promise_json(const struct tl_promise_facts *facts)
{
    const struct tl_genesis *genesis = &facts->epoch.genesis;
    const struct tl_inclusion_promise *promise = &facts->promise;
    struct tl_json *row = TL_OBJECT(TL_TREE("member", tl_show_member(genesis, facts->member)),
                                    TL_INT("epoch", (int64_t)promise->epoch));
    struct tl_author author;

    if (tl_genesis_author(genesis, &promise->author, &author))
        tl_json_set(row, "author", tl_show_member(genesis, author.member));
    TL_SET(row, TL_TREE("author_key", tl_json_hex(tl_bytes(promise->author.b, TL_PUBKEY_BYTES))),
           TL_INT("sequence", (int64_t)promise->sequence),
           TL_TREE("envelope", tl_json_hex(tl_bytes(promise->envelope.b, TL_HASH_BYTES))),
           TL_INT("made_ms", (int64_t)promise->made_ms), TL_INT("by_ms", (int64_t)promise->by_ms),
           TL_INT("blocks", (int64_t)promise->blocks));
    return row;
}

static struct tl_json *breach_json(const struct tl_breach_facts *facts)
{
    struct tl_json *row = promise_json(&facts->word);

    TL_SET(row, TL_INT("recorded", (int64_t)facts->recorded),
           TL_INT("late_height", (int64_t)facts->late.height),
           TL_INT("late_ms", (int64_t)facts->late.time_ms),
           TL_INT("height", (int64_t)facts->header.height),
           TL_TREE("block", tl_json_hex(tl_bytes(facts->header_hash.b, TL_HASH_BYTES))),
           TL_STR("verdict", "broken"));
    return row;
}

static void show(const struct tl_call *call, struct tl_json *row, const char *file)
{
    tl_json_set_str(row, "file", file);
    tl_out_one(&call->out, columns, row);
}

/* ---- offline ---- */

/* A breach brings its epochs with it; a promise's are given beside it. */
static enum tl_status verify(const struct tl_call *call, const struct tl_genesis_file *genesis,
                             struct tl_bytes bytes, struct tl_list epochs, struct tl_why *why)
{
    const char *file = call->args.word[0];
    struct tl_promise_facts promise;
    struct tl_breach_facts facts;
    const char *reason = "";
    enum tl_status status =
        tl_promise_verify(&promise, bytes, epochs, &genesis->genesis, &genesis->chain_id, &reason);

    if (status == TL_OK) {
        struct tl_json *row = promise_json(&promise);

        tl_json_set_str(row, "verdict", "valid");
        show(call, row, file);
        return TL_OK;
    }
    if (status == TL_ERR_ENCODING) { /* a promise is short and a breach is not */
        status = tl_breach_verify(&facts, bytes, &genesis->genesis, &genesis->chain_id, &reason);
        if (status == TL_OK)
            show(call, breach_json(&facts), file);
    }
    if (status == TL_OK)
        return TL_OK;
    return tl_failed(why, status,
                     status == TL_ERR_NOT_FOUND ? "give the epoch file with --epochs FILE" : NULL,
                     "commitment '%s' is not valid: %s", file, reason);
}

static enum tl_status read_epochs(const struct tl_call *call, const struct tl_genesis_file *genesis,
                                  struct tl_epochs *epochs, struct tl_why *why)
{
    const char *path = tl_opt_value(&call->args, "epochs");
    enum tl_status status = TL_OK;

    if (path != NULL)
        status = tl_epochs_file(epochs, path, &genesis->chain_id, why);
    return tl_why_wrap(why, status, "cannot read epoch file '%s'", path);
}

static enum tl_status run_verify(struct tl_call *call, struct tl_why *why)
{
    const struct tl_genesis_file *genesis;
    struct tl_epochs epochs = {0};
    struct tl_file_bytes bytes = {0};
    enum tl_status status = tl_workspace_genesis(call->ws, &genesis, why);

    if (status != TL_OK)
        return status;
    status = read_epochs(call, genesis, &epochs, why);
    if (status == TL_OK) {
        status = tl_file_read(call->args.word[0], TL_BREACH_BYTES_MAX, &bytes, why);
        if (status != TL_OK)
            (void)tl_why_wrap(why, status, "cannot read commitment '%s'", call->args.word[0]);
    }
    if (status == TL_OK)
        status = verify(call, genesis, tl_bytes(bytes.text, bytes.len), epochs.links, why);
    tl_file_bytes_free(&bytes);
    tl_epochs_free(&epochs);
    return status;
}

/* ---- against a node ---- */

static enum tl_status say_unbroken(enum tl_promise_state state, const char *file,
                                   struct tl_why *why)
{
    switch (state) {
    case TL_PROMISE_KEPT:
        return tl_why_set(why, TL_ERR_NOT_FOUND, "no breach of '%s': the commitment was kept",
                          file);
    case TL_PROMISE_WAITING:
        return tl_failed(why, TL_ERR_NOT_FOUND, "check the commitment for that batch",
                         "no breach of '%s': an earlier batch is missing", file);
    case TL_PROMISE_OPEN:
        return tl_failed(why, TL_ERR_EARLY,
                         "try again once the blocks of grace after the deadline are final",
                         "no breach of '%s' yet: its deadline has not passed", file);
    case TL_PROMISE_BROKEN:
        break;
    }
    return TL_OK;
}

static enum tl_status save(const struct tl_call *call, const struct tl_genesis_file *genesis,
                           struct tl_bytes proof, const char *file, struct tl_why *why)
{
    const char *out = tl_opt_value(&call->args, "out");
    struct tl_breach_facts facts;
    const char *reason = "";
    enum tl_status status;
    TL_TEXT(path, "%s.breach", file);

    out = out != NULL ? out : path;
    status = tl_breach_verify(&facts, proof, &genesis->genesis, &genesis->chain_id, &reason);
    status = status == TL_OK ? tl_file_write(out, proof, TL_FILE_SECRET, why)
                             : tl_why_set(why, status, "%s", reason);
    if (status == TL_OK)
        show(call, breach_json(&facts), out);
    return tl_why_wrap(why, status, "cannot write proof '%s'", out);
}

static enum tl_status breach(const struct tl_call *call, struct tl_workspace *ws, const char *file,
                             struct tl_why *why)
{
    struct tl_buf out = tl_buf(tl_mem_new(TL_BREACH_BYTES_MAX, 1), TL_BREACH_BYTES_MAX);
    enum tl_promise_state state = TL_PROMISE_OPEN;
    struct tl_file_bytes bytes = {0};
    enum tl_status status = tl_file_read(file, TL_PROMISE_BYTES_MAX, &bytes, why);

    if (status == TL_OK)
        status = tl_breach_fetch(ws->client, tl_bytes(bytes.text, bytes.len), &out, &state, why);
    if (status != TL_OK)
        (void)tl_why_wrap(why, status, "cannot check commitment '%s'", file);
    else
        status = state == TL_PROMISE_BROKEN
                     ? save(call, &ws->genesis, tl_buf_bytes(&out), file, why)
                     : say_unbroken(state, file, why);
    tl_file_bytes_free(&bytes);
    tl_mem_free(out.ptr);
    return status;
}

static enum tl_status run_breach(struct tl_call *call, struct tl_why *why)
{
    enum tl_status status = tl_workspace_connect(call->ws, why);

    if (status != TL_OK)
        return status;
    status = breach(call, call->ws, call->args.word[0], why);
    return status;
}

/* ---- the commands ---- */

const struct tl_cmd tl_promise_verify_commands[] = {
    {.name = "promise verify",
     .usage = "FILE --genesis FILE [--epochs FILE]",
     .summary = "verify an inclusion commitment, or the proof of its breach",
     .more =
         "An inclusion commitment is a member's signed statement that a batch will be final by "
         "a deadline, plus a number of blocks of grace. `tally submit --promises DIR` and "
         "`tally import --promises DIR` save them. A commitment made in a later epoch needs the "
         "epoch file; the proof of a breach already includes it.",
     TL_TAKES(1, 1, "the commitment file, or the proof of its breach"),
     .act = run_verify},
    {.name = "promise breach",
     .usage = "FILE [--out PROOF] [--to MEMBER]",
     .summary = "prove that an inclusion commitment was broken",
     .more = "Asks a node to prove the author's sequence number after the deadline. Anyone can "
             "verify PROOF with only the genesis file: tally promise verify PROOF. Exits with "
             "status 3 if the commitment was kept, and 12 if it is not due yet.",
     .example = "tally promise breach promises/5f0c-17.promise --to auditor",
     .options = breach_options,
     TL_TAKES(1, 1, "the commitment file"),
     .act = run_breach},
    TL_CMD_END};
