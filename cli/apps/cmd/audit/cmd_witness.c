/* Being a witness for other logs, and asking one for its cosignature. */
#include "base/mem.h"
#include "client/requests.h"
#include "commands.h"
#include "http/http_client.h"
#include "http_server.h"
#include "private.h"
#include "workspace/inside.h"

#include <strings.h>
#include <time.h>

#define PATH_ADD "/add-checkpoint"
/* The witness may have cosigned meanwhile, and says so once more. */
#define ASKS_MAX   3u
#define ANSWER_MAX 65536u
#define TYPE_TEXT  "text/plain; charset=utf-8"
#define TYPE_SIZE  "text/x.tlog.size"
#define URL_MAX    512u

/* ---- serving ---- */

static const struct tl_opt serve_options[] = {
    {"listen", "URL", "where to listen (default: http://127.0.0.1:7380)"},
    {"log", "POLICY", "a tlog-policy that lists the logs to witness; can be repeated"},
    {"name", "NAME", "the name of a new witness, such as witness.example/w1"},
    TL_OPT_END};

static void on_post(void *host, struct tl_bytes body, struct tl_audit_answer *answer)
{
    struct tl_why why = {0};

    answer->code =
        tl_witness_dir_answer(host, body, tl_clock_wall_ms() / 1000, &answer->body, &why);
    answer->type = answer->code == TL_WITNESS_CONFLICT ? TYPE_SIZE : TYPE_TEXT;
    if (why.text[0] != '\0')
        tl_warning("cannot cosign: %s", why.text);
}

static void wait_for_signal(void)
{
    const struct timespec pause = {.tv_nsec = 100000000};

    tl_cmd_listen_for_stop();
    while (!tl_cmd_is_stopped())
        (void)nanosleep(&pause, NULL);
}

/* A line for the tlog-policy of whoever trusts this witness. */
static void introduce(const struct tl_call *call, const struct tl_witness_dir *dir, const char *url)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("witness", "witness", TEXT), TL_COLUMN("vkey", "verifier key", TEXT),
        TL_COLUMN("url", "listens at", TEXT), TL_COLUMN("logs", "logs", NUMBER), TL_COLUMN_END};
    uint8_t bytes[TL_NOTE_LINE_BYTES_MAX];
    struct tl_buf vkey = tl_buf(bytes, sizeof bytes);
    struct tl_json *row = tl_json_object();

    tl_vkey_write(&vkey, &dir->own);
    TL_SET(row, TL_STR("witness", dir->name), TL_BYTES("vkey", tl_buf_bytes(&vkey)),
           TL_STR("url", url), TL_INT("logs", (int64_t)dir->count));
    tl_out_one(&call->out, columns, row);
    (void)(tl_emit_flush(stdout, NULL) == TL_OK);
}

static enum tl_status serve(const struct tl_call *call, struct tl_witness_dir *dir,
                            struct tl_why *why)
{
    const char *listen = tl_opt_value(&call->args, "listen");
    const char *policy;
    struct tl_http_server *server;
    struct tl_http_service service = {.url = listen != NULL ? listen : "http://127.0.0.1:7380",
                                      .path = PATH_ADD,
                                      .body_max = TL_WITNESS_BYTES_MAX,
                                      .answer_max = ANSWER_MAX,
                                      .post = on_post,
                                      .host = dir};
    enum tl_status status = TL_OK;

    for (size_t i = 0; status == TL_OK; i++) {
        policy = tl_opt_nth(&call->args, "log", i);
        if (policy == NULL)
            break;
        status = tl_witness_dir_add(dir, policy, why);
    }
    if (status == TL_OK && dir->count == 0)
        status = tl_why_set(why, TL_ERR_USAGE, "give --log POLICY to list the logs to cosign");
    if (status == TL_OK)
        status = tl_http_serve(&server, &service, why);
    if (status != TL_OK)
        return status;
    introduce(call, dir, service.url);
    wait_for_signal();
    tl_http_stop(server);
    return TL_OK;
}

static enum tl_status run_serve(struct tl_call *call, struct tl_why *why)
{
    struct tl_witness_dir *dir = tl_mem_new(1, sizeof *dir);
    enum tl_status status =
        tl_witness_dir_open(dir, call->args.word[0], tl_opt_value(&call->args, "name"), why);

    if (status == TL_OK) {
        status = serve(call, dir, why);
        tl_witness_dir_close(dir);
    }
    tl_mem_free(dir);
    return tl_why_wrap(why, status, "cannot run witness '%s'", call->args.word[0]);
}

/* ---- asking ---- */

static const struct tl_opt ask_options[] = {
    {"witness", "VKEY", "the witness's verifier key; only its cosignature is accepted"},
    {"out", "FILE", "write the cosigned checkpoint to this file (default: print it)"},
    {"ca", "FILE", "certificate authorities for https (default: the system's)"},
    TL_OPT_TO,
    TL_OPT_END};

#define BEHIND_TRIES 30u /* of 100 ms */

struct witness_query {
    const char *witness; /* its URL, for people */
    char url[URL_MAX];
    struct tl_note_key key;
    struct tl_http_request request;
    struct tl_http_response answer;
    struct tl_client *client;
    uint8_t *body;
    uint64_t old;
    uint64_t size; /* of the checkpoint at hand */
    struct tl_bytes note;
    struct tl_buf cosigned;
};

/* The node's checkpoint with the proof that it continues `old` leaves.  Another member may
 * just have brought the witness a newer one than this node's last. */
static enum tl_status fetch(struct witness_query *a, struct tl_why *why)
{
    struct tl_growth_query query = {a->old};
    struct tl_blob blob;
    struct tl_add_checkpoint add;
    struct tl_checkpoint checkpoint;
    struct tl_note note;
    const struct timespec pause = {.tv_nsec = 100000000};
    enum tl_status status = tl_ask_growth(a->client, &query, &blob, why);

    for (uint32_t i = 1; i < BEHIND_TRIES && status == TL_ERR_EARLY; i++) {
        (void)nanosleep(&pause, NULL);
        status = tl_ask_growth(a->client, &query, &blob, why);
    }
    if (status == TL_ERR_EARLY)
        return tl_why_set(why, TL_ERR_ROLLBACK,
                          "the witness cosigned %" PRIu64 " records, but the node has fewer",
                          a->old);
    if (status != TL_OK)
        return status;
    if (blob.bytes.len > TL_WITNESS_BYTES_MAX)
        return tl_why_set(why, TL_ERR_ENCODING, "the node's checkpoint is too long");
    memcpy(a->body, blob.bytes.ptr, blob.bytes.len);
    a->request.body = tl_bytes(a->body, blob.bytes.len);
    status = tl_add_checkpoint_parse(&add, a->request.body);
    if (status == TL_OK)
        status = tl_note_parse(&note, add.checkpoint);
    if (status == TL_OK)
        status = tl_checkpoint_parse(&checkpoint, note.text);
    if (status != TL_OK)
        return tl_why_set(why, status, "the node's checkpoint is malformed");
    a->note = add.checkpoint;
    a->size = checkpoint.size;
    return TL_OK;
}

/* The witness's lines under the checkpoint make a note its key must stand under. */
static enum tl_status take_lines(struct witness_query *a, struct tl_why *why)
{
    struct tl_bytes lines = tl_buf_bytes(&a->answer.body);
    struct tl_note note;
    uint64_t time_s;
    enum tl_status status;

    a->cosigned.len = 0;
    tl_buf_put(&a->cosigned, a->note.ptr, a->note.len);
    tl_buf_put(&a->cosigned, lines.ptr, lines.len);
    status = a->cosigned.full ? TL_ERR_LIMIT : tl_note_parse(&note, tl_buf_bytes(&a->cosigned));
    if (status == TL_OK)
        status = tl_note_verify(&note, &a->key, &time_s);
    return status == TL_OK
               ? TL_OK
               : tl_why_set(why, status, "the reply is not a valid cosignature by that key: %s",
                            tl_status_text(status));
}

/* 409: another size than we said was cosigned last, which the body is.  Witnesses of before
 * July 2026 say it too, and may leave the body out, for this size with another root. */
static enum tl_status conflict(struct witness_query *a, bool *again, struct tl_why *why)
{
    struct tl_bytes body = tl_buf_bytes(&a->answer.body);
    uint64_t size = 0;

    if (body.len == 0 && a->old == a->size)
        return tl_why_set(why, TL_ERR_FORK, "it cosigned a different log of %" PRIu64 " records",
                          a->size);
    for (size_t i = 0; i + 1 < body.len; i++) {
        if (body.ptr[i] < '0' || body.ptr[i] > '9' || size > UINT64_MAX / 10u - 1u)
            return tl_why_set(why, TL_ERR_ENCODING, "its reply should have been the size of a log");
        size = size * 10u + (uint64_t)(body.ptr[i] - '0');
    }
    if (body.len < 2 || body.ptr[body.len - 1] != '\n')
        return tl_why_set(why, TL_ERR_ENCODING, "its reply should have been the size of a log");
    if (size == a->old)
        return tl_why_set(why, TL_ERR_FORK, "it cosigned a different log of %" PRIu64 " records",
                          size);
    a->old = size;
    *again = true;
    return TL_OK;
}

static enum tl_status judge(struct witness_query *a, bool *again, struct tl_why *why)
{
    switch (a->answer.code) {
    case TL_WITNESS_OK:
        return take_lines(a, why);
    case TL_WITNESS_CONFLICT:
        return conflict(a, again, why);
    case TL_WITNESS_UNPROCESSABLE:
        return tl_why_set(why, TL_ERR_FORK,
                          "the node's log does not extend the %" PRIu64 " records it cosigned",
                          a->old);
    case TL_WITNESS_NOT_FOUND:
        return tl_why_set(why, TL_ERR_NOT_FOUND, "it does not know this log");
    case TL_WITNESS_FORBIDDEN:
        return tl_why_set(why, TL_ERR_SIGNATURE, "it has different keys for this log");
    case TL_WITNESS_BAD_REQUEST:
        return tl_why_set(why, TL_ERR_ENCODING, "it does not understand the request");
    default:
        return tl_why_set(why, TL_ERR_UNREACHABLE, "it replied with HTTP status %u",
                          (unsigned)a->answer.code);
    }
}

static enum tl_status ask(struct witness_query *a, struct tl_why *why)
{
    bool again = true;
    enum tl_status status = TL_OK;

    for (uint32_t i = 0; status == TL_OK && again && i < ASKS_MAX; i++) {
        again = false;
        status = fetch(a, why);
        if (status == TL_OK)
            status = tl_http_send(&a->request, &a->answer, why);
        if (status == TL_OK)
            status = judge(a, &again, why);
    }
    if (status == TL_OK && again)
        status = tl_why_set(why, TL_ERR_TIMEOUT,
                            "the witness kept cosigning newer checkpoints from others; try again");
    return status;
}

static enum tl_status give(const struct tl_call *call, const struct witness_query *a,
                           struct tl_why *why)
{
    static const struct tl_column columns[] = {
        TL_COLUMN("witness", "witness", TEXT), TL_COLUMN("leaves", "records", NUMBER),
        TL_COLUMN("file", "file", TEXT), TL_COLUMN("note", "checkpoint", TEXT, .in = TL_IN_JSON),
        TL_COLUMN_END};
    const char *out = tl_opt_value(&call->args, "out");
    struct tl_json *row;
    enum tl_status status;

    if (out == NULL && call->out.format == TL_OUT_TABLE) {
        (void)fwrite(a->cosigned.ptr, 1, a->cosigned.len, stdout);
        return TL_OK;
    }
    if (out != NULL) {
        status = tl_file_write(out, tl_buf_bytes(&a->cosigned), TL_FILE_PUBLIC, why);
        if (status != TL_OK)
            return status;
    }
    row = TL_OBJECT(TL_BYTES("witness", a->key.name), TL_INT("leaves", (int64_t)a->size));
    tl_json_set_given(row, "file", out);
    tl_json_set(row, "note", tl_json_text(tl_buf_bytes(&a->cosigned)));
    tl_out_one(&call->out, columns, row);
    return TL_OK;
}

/* The URL a witness is known by ends before add-checkpoint. */
static enum tl_status prepare(struct witness_query *a, const struct tl_args *args,
                              struct tl_why *why)
{
    const char *vkey = tl_opt_value(args, "witness");
    size_t len = strlen(args->word[0]);
    int64_t timeout_s = 30;
    enum tl_status status =
        tl_opt_between(args, "timeout", (struct tl_bounds){1, 86400}, 30, &timeout_s);

    while (len > 0 && args->word[0][len - 1] == '/')
        len--;
    if (status != TL_OK)
        return status;
    if (len + sizeof PATH_ADD > sizeof a->url)
        return tl_why_set(why, TL_ERR_USAGE, "the URL is too long");
    TL_FORMAT(a->url, "%.*s" PATH_ADD, (int)len, args->word[0]);
    if (vkey == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "give --witness VKEY, the witness's verifier key");
    status = tl_vkey_parse(&a->key, tl_bytes_str(vkey));
    if (status != TL_OK || a->key.type != TL_NOTE_COSIGNATURE)
        return tl_why_set(why, TL_ERR_USAGE,
                          "--witness takes a verifier key, NAME+ID+KEY, not \"%s\"", vkey);
    a->request = (struct tl_http_request){.url = a->url, .timeout_ms = (uint32_t)timeout_s * 1000u};
    if (tl_opt_given(args, "ca") && strncasecmp(a->url, "https:", 6) != 0)
        return tl_why_set(why, TL_ERR_USAGE, "--ca has no effect without an https:// URL");
    a->request.ca_file = tl_opt_value(args, "ca");
    return TL_OK;
}

static enum tl_status run_ask(struct tl_call *call, struct tl_why *why)
{
    struct witness_query a = {.body = tl_mem_new(TL_WITNESS_BYTES_MAX, 1)};
    uint8_t *memory = tl_mem_new(TL_NOTE_BYTES_MAX + ANSWER_MAX, 1);
    enum tl_status status;

    a.cosigned = tl_buf(memory, TL_NOTE_BYTES_MAX);
    a.answer.body = tl_buf(memory + TL_NOTE_BYTES_MAX, ANSWER_MAX);
    status = prepare(&a, &call->args, why);
    if (status == TL_OK && (status = tl_workspace_connect(call->ws, why)) == TL_OK) {
        a.client = call->ws->client;
        status = ask(&a, why);
        if (status == TL_OK)
            status = give(call, &a, why);
    }
    if (why->text[0] != '\0')
        status = tl_why_wrap(why, status, "cannot get a cosignature from '%s'", call->args.word[0]);
    tl_mem_free(memory);
    tl_mem_free(a.body);
    return status;
}

/* ---- the commands ---- */

const struct tl_cmd tl_witness_serve_commands[] = {
    {.name = "witness serve",
     .usage = "DIR --log POLICY [--listen URL] [--name NAME]",
     .summary = "cosign checkpoints of append-only logs",
     .more = "Serves POST /add-checkpoint. DIR holds the witness's key and the last checkpoint it "
             "cosigned for each log, which it writes to disk before it replies. POLICY is a "
             "tlog-policy with `log` lines; `tally tiles` writes one. The command prints the "
             "verifier key, and runs until it gets SIGTERM.",
     .example = "tally witness serve witness --log tiles/policy --name witness.example/w1",
     .options = serve_options,
     TL_TAKES(1, 1, "the witness's directory"),
     .act = run_serve},
    {.name = "witness ask",
     .usage = "URL --witness VKEY [--out FILE]",
     .summary = "have a witness cosign a node's checkpoint",
     .more =
         "Sends the node's checkpoint to URL/add-checkpoint, with proof that it extends the last "
         "one that the witness cosigned. Exits with status 20 if the node's log is shorter than "
         "that, and 21 if it is a different log. Redirects and proxy settings are not followed.",
     .options = ask_options,
     TL_TAKES(1, 1, "the witness's URL"),
     .act = run_ask},
    TL_CMD_END};
