/* tally guest follow: a guest checks that its host's history only grows. */
#include "commands.h"
#include "follower.h"

#include "base/mem.h"
#include "base/url.h"
#include "fields/fields.h"
#include "http/http_client.h"
#include "records/restores.h"
#include "workspace/inside.h"

#include "tl/base64.h"
#include "tl/check.h"

#define FILE_BYTES_MAX ((size_t)1 << 30)
#define TIMEOUT_MS     1800000u
#define NAME_SPACE     64u /* for the names of the files in the directory */

static const struct tl_opt options[] = {
    {"url", "URL", "the address of your host's pages; needed once"},
    {"token-file", "FILE", "your API token, which needs only to read; needed once"},
    {"witness", "VKEY", "from now on, demand this witness's cosignature; can be repeated"},
    {"ca", "FILE", "certificate authorities for https (default: the system's)"},
    TL_OPT_END};

static const struct tl_column columns[] = {
    TL_COLUMN("verdict", "verdict", TEXT),
    TL_COLUMN("ledger", "ledger", TEXT),
    TL_COLUMN("successor", "successor", TEXT, .sparse = true),
    TL_COLUMN("size", "records in the checkpoint", NUMBER),
    TL_COLUMN("records", "new records of yours", NUMBER),
    TL_COLUMN("chains", "accounts with a proven chain", NUMBER),
    TL_COLUMN("unproven", "accounts without one", NUMBER),
    TL_COLUMN("file", "file", TEXT, .sparse = true),
    TL_COLUMN_END};
static const struct tl_column lost_columns[] = {
    TL_COLUMN("type", "lost", WORD, .rank = 1),
    TL_COLUMN("number", "account", TEXT, .rank = 2),
    TL_COLUMN("date", "date", DATE, .rank = 4),
    TL_COLUMN("currency", "currency", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("amount_minor", "amount", MONEY, .rank = 3),
    TL_COLUMN("ref", "reference", TEXT, .rank = 5),
    TL_COLUMN("leaf", "record", NUMBER),
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_COLUMN_END};

struct follower {
    struct tl_call *call;
    const char *dir;
    struct tl_dirlock lock;
    struct tl_json *position;
    struct tl_genesis_file genesis; /* empty before the first file */
    struct tl_file_bytes token;
    struct tl_buf file;  /* the host's last answer */
    int64_t restored_to; /* the size of its ledger after a restore, if it says so */
    char path[TL_PATH_MAX];
    struct tl_why *why;
};

/* Lends the path until its next call. */
static const char *path_of(struct follower *f, const char *name)
{
    TL_CHECK(tl_path_join(f->path, sizeof f->path, f->dir, name));
    return f->path;
}

static const char *numbered(struct follower *f, const char *folder, int64_t number)
{
    TL_TEXT(name, "%s/%06" PRId64 ".jsonl", folder, number);

    return path_of(f, name);
}

/* ---- the directory ---- */

static enum tl_status position_read(struct follower *f)
{
    struct tl_file_bytes text = {0};
    enum tl_status status;

    if (!tl_file_exists(path_of(f, "position.json"))) {
        f->position =
            TL_OBJECT(TL_TREE("cases", tl_json_object()), TL_TREE("witnesses", tl_json_object()));
        return TL_OK;
    }
    status = tl_file_read(f->path, FILE_BYTES_MAX, &text, f->why);
    f->position = tl_json_try(tl_bytes(text.text, text.len));
    tl_file_bytes_free(&text);
    if (status == TL_OK && (!tl_json_is_object(tl_json_get(f->position, "cases")) ||
                            !tl_json_is_object(tl_json_get(f->position, "witnesses"))))
        return tl_why_set(f->why, TL_ERR_CORRUPT, "'%s' is damaged", f->path);
    return status == TL_OK ? tl_genesis_file_in(&f->genesis, f->dir, f->why) : status;
}

static enum tl_status witnesses_add(struct follower *f)
{
    struct tl_json *all = tl_json_keep(tl_json_get(f->position, "witnesses"));
    struct tl_note_key key;
    const char *vkey;

    for (size_t i = 0;
         (vkey = tl_opt_nth(&f->call->args, "witness", i)) != NULL &&
         tl_vkey_parse(&key, tl_bytes_str(vkey)) == TL_OK && key.type == TL_NOTE_COSIGNATURE;
         i++)
        tl_json_set_bool(all, vkey, true);
    tl_json_free(all);
    return vkey == NULL ? TL_OK
                        : tl_why_set(f->why, TL_ERR_USAGE,
                                     "--witness takes a verifier key, NAME+ID+KEY, not '%s'", vkey);
}

/* A successor's genesis file takes the place of its predecessor's only when the guest gives it. */
static enum tl_status genesis_take(struct follower *f)
{
    struct tl_genesis_file given;
    enum tl_status status =
        tl_genesis_file_read(&given, tl_opt_value(&f->call->args, "genesis"), f->why);

    if (status == TL_OK && f->genesis.bytes.len != 0)
        status = tl_genesis_file_trust(&f->genesis, &given, f->why);
    tl_genesis_file_free(&f->genesis);
    f->genesis = given;
    return status;
}

static enum tl_status settings_take(struct follower *f)
{
    const struct tl_args *args = &f->call->args;
    const char *token = tl_opt_value(args, "token-file");
    enum tl_status status = witnesses_add(f);
    const char *url;

    tl_json_set_given(f->position, "url", tl_opt_value(args, "url"));
    url = tl_json_get_str(f->position, "url");
    if (url[0] == '\0' || (token == NULL && !tl_file_exists(path_of(f, "token"))))
        return tl_why_set(f->why, TL_ERR_USAGE, "the first run needs --url and --token-file");
    if (!tl_begins_with(url, "https://") && !tl_url_is_safe(url))
        return tl_why_set(f->why, TL_ERR_USAGE,
                          "--url must begin with https://, to protect the token");
    if (status == TL_OK && tl_opt_given(args, "genesis"))
        status = genesis_take(f);
    return status == TL_OK
               ? tl_secret_read(token != NULL ? token : path_of(f, "token"), &f->token, f->why)
               : status;
}

static enum tl_status follower_open(struct follower *f)
{
    enum tl_status status =
        strlen(f->dir) + NAME_SPACE < TL_PATH_MAX
            ? tl_dir_make(f->dir, TL_FILE_SECRET, f->why)
            : tl_why_set(f->why, TL_ERR_LIMIT, "the directory's path is too long");

    if (status == TL_OK)
        status = tl_dir_lock(&f->lock, f->dir, f->why);
    if (status == TL_OK)
        status = position_read(f);
    return status == TL_OK ? settings_take(f) : status;
}

static enum tl_status file_keep(struct follower *f, const char *folder, int64_t number)
{
    const enum tl_status status = tl_dir_make(path_of(f, folder), TL_FILE_SECRET, f->why);

    return status == TL_OK ? tl_file_write(numbered(f, folder, number), tl_buf_bytes(&f->file),
                                           TL_FILE_SECRET, f->why)
                           : status;
}

/* The first line of a valid file has it. */
static enum tl_status genesis_learn(struct follower *f)
{
    const uint8_t *end = memchr(f->file.ptr, '\n', f->file.len);
    struct tl_json *head = tl_json_try(tl_bytes(f->file.ptr, (size_t)(end - f->file.ptr)));
    const struct tl_bytes text = tl_bytes_str(tl_json_get_str(head, "genesis"));
    uint8_t *bytes = tl_mem_new(text.len + 1u, 1);
    size_t len = 0;
    enum tl_status status;

    TL_CHECK(tl_base64_read(bytes, text.len, text, &len));
    status = tl_genesis_file_of(&f->genesis, tl_bytes(bytes, len), f->why);
    tl_warning("this trusts the host's genesis file from now on; compare the ledger's id with the "
               "one in your agreement");
    tl_mem_free(bytes);
    tl_json_free(head);
    return status;
}

/* The position comes last, so that a run that is cut off is repeated. */
static enum tl_status position_write(struct follower *f)
{
    char *text = tl_json_dump(f->position);
    enum tl_status status = f->genesis.bytes.len == 0 ? genesis_learn(f) : TL_OK;

    if (status == TL_OK)
        status = tl_file_write(path_of(f, "genesis.tally"),
                               tl_bytes(f->genesis.bytes.text, f->genesis.bytes.len),
                               TL_FILE_SECRET, f->why);
    if (status == TL_OK)
        status =
            tl_file_write(path_of(f, "token"), tl_bytes_str(f->token.text), TL_FILE_SECRET, f->why);
    if (status == TL_OK)
        status =
            tl_file_write(path_of(f, "position.json"), tl_bytes_str(text), TL_FILE_SECRET, f->why);
    tl_mem_free(text);
    return status;
}

/* ---- the host ---- */

static enum tl_status refusal_read(struct follower *f)
{
    struct tl_json *problem = tl_json_try(tl_buf_bytes(&f->file));
    const char *size = strstr(tl_json_get_str(problem, "detail"), TL_RESTORED_TO);

    f->restored_to = size != NULL ? strtoll(size + strlen(TL_RESTORED_TO), NULL, 10) : 0;
    tl_json_free(problem);
    if (f->restored_to > 0 && f->restored_to < tl_json_get_int(f->position, "size"))
        return tl_why_set(f->why, TL_ERR_FORK,
                          "the host has restored an older backup, which also ended the token");
    return tl_why_set(f->why, TL_ERR_DENIED,
                      "the host refuses the token; give a new one with --token-file");
}

static enum tl_status download(struct follower *f, int64_t from, int64_t since)
{
    const char *base = tl_json_get_str(f->position, "url");
    struct tl_http_response answer = {.body = tl_buf(f->file.ptr, FILE_BYTES_MAX)};
    char more[40] = "";
    enum tl_status status;

    if (since != 0)
        TL_FORMAT(more, "&since=%" PRId64, since);
    TL_TEXT(url, "%.*s/v1/guest/archive?from=%" PRId64 "%s",
            (int)strlen(base) - (base[strlen(base) - 1u] == '/'), base, from, more);
    TL_TEXT(bearer, "Authorization: Bearer %s", f->token.text);
    status = tl_http_send(&(struct tl_http_request){.url = url,
                                                    .get = true,
                                                    .headers = (const char *const[]){bearer, NULL},
                                                    .ca_file = tl_opt_value(&f->call->args, "ca"),
                                                    .timeout_ms = TIMEOUT_MS},
                          &answer, f->why);
    f->file = answer.body;
    if (status != TL_OK || (answer.code == 200 && f->file.len > 0))
        return status;
    if (answer.code == 401 || answer.code == 403)
        return refusal_read(f);
    return tl_why_set(f->why, TL_ERR_UNREACHABLE, "the host answers with HTTP status %u",
                      (unsigned)answer.code);
}

static enum tl_status news_of(struct follower *f, FILE *from, struct tl_log_point since,
                              struct tl_follow_news *news)
{
    const struct tl_guest_file_trust trust = {
        .genesis = f->genesis.bytes.len != 0 ? &f->genesis : NULL, .since = since};
    enum tl_status status;

    if (from == NULL)
        return tl_why_errno(f->why, TL_ERR_IO, "cannot read a file of the host's");
    status = tl_follow_news_read(news, from, trust, f->why);
    (void)fclose(from);
    return status;
}

/* ---- alarms ---- */

static enum tl_status history_read(struct follower *f, struct tl_follow_news *now)
{
    enum tl_status status = download(f, 0, 0);

    if (status == TL_OK)
        status = file_keep(f, "alarms", 0);
    if (status == TL_OK)
        status = news_of(f, fmemopen(f->file.ptr, f->file.len, "r"), (struct tl_log_point){0}, now);
    /* A witness's checkpoint of the lost history spoils the file, after its records were proven. */
    return status == TL_ERR_FORK ? TL_OK : status;
}

static void lost_find(struct follower *f, struct tl_json *lost)
{
    struct tl_follow_news now = {.facts = NULL};
    enum tl_status status = f->restored_to > 0 ? TL_OK : history_read(f, &now);
    const int64_t first = f->restored_to > 0 ? f->restored_to : tl_follow_first_kept(&now);

    for (int64_t n = 1; status == TL_OK && n <= tl_json_get_int(f->position, "files"); n++) {
        struct tl_follow_news earlier = {.facts = NULL};

        status =
            news_of(f, fopen(numbered(f, "files", n), "r"), (struct tl_log_point){0}, &earlier);
        tl_follow_lost_add(lost, &earlier, &now, first);
        tl_follow_news_free(&earlier);
    }
    if (status != TL_OK)
        tl_warning("cannot tell all that is lost: %s", f->why->text);
    tl_follow_news_free(&now);
}

static enum tl_status alarm_raise(struct follower *f)
{
    const struct tl_why cause = *f->why;
    struct tl_json *lost = tl_json_array();
    size_t count;

    if (file_keep(f, "alarms", tl_json_get_int(f->position, "files") + 1) != TL_OK)
        tl_warning("cannot keep the evidence: %s", f->why->text);
    /* The next run then compares again, and does not rest on the refusal of the old token. */
    if (f->restored_to == 0 && tl_file_write(path_of(f, "token"), tl_bytes_str(f->token.text),
                                             TL_FILE_SECRET, f->why) != TL_OK)
        tl_warning("cannot keep the token: %s", f->why->text);
    lost_find(f, lost);
    count = tl_json_count(lost);
    tl_out_rows(&f->call->out, lost_columns, lost);
    (void)fflush(stdout);
    tl_warning(
        "ALARM: %s. Your records that the host's ledger now lacks: %zu. Keep '%s' as evidence, "
        "and follow on in a new directory.",
        cause.text, count, f->dir);
    *f->why = (struct tl_why){0};
    return TL_ERR_FORK;
}

/* ---- one run ---- */

static enum tl_status witnesses_check(const struct follower *f, const struct tl_follow_news *news)
{
    struct tl_note_key key;

    TL_EACH_MEMBER (witness, tl_json_get(f->position, "witnesses"))
        if (tl_vkey_parse(&key, tl_bytes_str(witness.key)) != TL_OK ||
            !tl_follow_is_witnessed(news, &key))
            return tl_why_set(
                f->why, TL_ERR_SIGNATURE,
                "the witness '%.*s' has cosigned no checkpoint of the host's in the last %d days",
                (int)strcspn(witness.key, "+"), witness.key, TL_WITNESS_DAYS);
    return TL_OK;
}

static enum tl_status advance(struct follower *f, const struct tl_follow_news *news,
                              int64_t unproven)
{
    const bool grew = tl_json_get_int(news->facts, "size") != tl_json_get_int(f->position, "size");
    struct tl_json *row =
        TL_OBJECT(TL_STR("verdict", "the history has only grown"), TL_INT("unproven", unproven),
                  TL_INT("records", (int64_t)tl_json_count(news->records)));
    enum tl_status status = TL_OK;

    tl_json_share(row, news->facts, "ledger successor size");
    tl_json_set_int(row, "chains", tl_json_get_int(news->facts, "accounts") - unproven);
    if (grew || tl_json_count(news->records) > 0) {
        tl_json_raise(f->position, "files", 1);
        status = file_keep(f, "files", tl_json_get_int(f->position, "files"));
        tl_json_set_str(row, "file", f->path);
    }
    tl_json_share(f->position, news->facts, "size until");
    tl_json_set_str(f->position, "root", news->root);
    if (status == TL_OK)
        status = position_write(f);
    if (status == TL_OK && news->pruned > 0)
        tl_warning("the host has pruned records of %" PRId64 " accounts that you have not seen",
                   news->pruned);
    if (status == TL_OK)
        status = witnesses_check(f, news);
    if (status == TL_OK)
        tl_out_one(&f->call->out, columns, tl_json_keep(row));
    tl_json_free(row);
    return status;
}

static enum tl_status compare(struct follower *f, struct tl_follow_news *news)
{
    struct tl_log_point since = {.size = (uint64_t)tl_json_get_int(f->position, "size")};
    struct tl_json *cases = tl_json_keep(tl_json_get(f->position, "cases"));
    struct tl_json *broken = tl_json_array();
    int64_t unproven = 0;
    enum tl_status status =
        since.size == 0 ||
                tl_unhex(since.root.b, TL_HASH_BYTES, tl_json_get_str(f->position, "root"))
            ? news_of(f, fmemopen(f->file.ptr, f->file.len, "r"), since, news)
            : tl_why_set(f->why, TL_ERR_CORRUPT, "its position.json is damaged");

    if (status == TL_OK)
        unproven = tl_follow_chains(cases, news, broken);
    if (tl_json_count(broken) > 0)
        status = tl_why_set(f->why, TL_ERR_FORK,
                            "records are missing from the chains of %zu accounts, such as %s",
                            tl_json_count(broken), tl_json_chars(tl_json_at(broken, 0)));
    tl_json_free(broken);
    tl_json_free(cases);
    return status == TL_OK ? advance(f, news, unproven) : status;
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    struct follower f = {.call = call, .lock = {-1}, .why = why};
    struct tl_follow_news news = {.facts = NULL};
    enum tl_status status;

    f.dir = call->args.word[0];
    f.file.ptr = tl_mem_reserve(FILE_BYTES_MAX);
    status = follower_open(&f);
    if (status == TL_OK)
        status =
            download(&f, tl_json_get_int(f.position, "until"), tl_json_get_int(f.position, "size"));
    if (status == TL_OK)
        status = compare(&f, &news);
    if (status == TL_ERR_FORK)
        status = alarm_raise(&f);
    tl_follow_news_free(&news);
    tl_mem_release(f.file.ptr, FILE_BYTES_MAX);
    tl_file_bytes_free(&f.token);
    tl_genesis_file_free(&f.genesis);
    tl_json_free(f.position);
    tl_dir_unlock(&f.lock);
    return why->text[0] != '\0' ? tl_why_wrap(why, status, "cannot follow the host") : status;
}

const struct tl_cmd tl_guest_follow_commands[] = {
    {.name = "guest follow",
     .usage = "DIR [--url URL --token-file FILE] [--witness VKEY]",
     .summary = "as a guest, check that your host's history only grows",
     .more =
         "Run it daily on your own machine. It downloads what is new about your accounts, "
         "verifies it against the last checkpoint that you saw, and keeps it in DIR. If the "
         "history was rewritten or restored, or a record is missing, it lists your lost records "
         "and exits with status 21. See docs/reference/outside-checks.md.",
     .example = "tally guest follow evidence --url https://host.example --token-file token\n"
                "tally guest follow evidence",
     .options = options,
     TL_TAKES(1, 1, "the directory for the evidence"),
     .act = run},
    TL_CMD_END};
