/* Moves the member's records from their file to PostgreSQL, while its programs run. */
#include "commands.h"

#include "base/mem.h"
#include "base/tree.h"
#include "call/owner.h"
#include "call/say.h"
#include "workspace/inside.h"
#include "workspace/outgoing_guard.h"

#include "tl/clock.h"

#include <fcntl.h>
#include <libgen.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define CONFIG_BYTES_MAX (1u << 20)
#define LOOK_MS          50u

struct record_move {
    struct tl_workspace *ws;
    const char *url;
    char dir[TL_PATH_MAX];
    char path[TL_PATH_MAX];  /* of tallyd.conf */
    char draft[TL_PATH_MAX]; /* of the new one */
    struct tl_owner owner;
    struct tl_config config;
    int sender_lock; /* or -1 */
};

static enum tl_status find(struct record_move *m, struct tl_why *why)
{
    const struct tl_workspace_place *place = &m->ws->place;
    char folder[TL_PATH_MAX];
    enum tl_status status = tl_workspace_place(m->ws, why);

    if (status != TL_OK)
        return status;
    if (place->folder[0] == '\0' || m->ws->config.records != NULL)
        return tl_why_set(why, TL_ERR_DENIED,
                          "only the node's user or root can move the member's own records, on the "
                          "node's machine");
    if (place->server[0] != '\0' && strcmp(place->server, m->url) != 0)
        return tl_why_set(why, TL_ERR_CONFLICT,
                          "they are on a server already; see docs/reference/databases.md");
    if (m->url[strcspn(m->url, "\"\\\n")] != '\0')
        return tl_why_set(why, TL_ERR_USAGE, "the address has a quote, backslash or line break");
    status = tl_path_whole(folder, place->folder, why);
    if (status != TL_OK)
        return status;
    TL_COPY(m->dir, dirname(folder));
    tl_owner_of(&m->owner, m->dir);
    return tl_path_join(m->path, sizeof m->path, m->dir, "tallyd.conf") &&
                   tl_path_join(m->draft, sizeof m->draft, m->dir, "tallyd.conf.new")
               ? TL_OK
               : tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", m->dir);
}

static char *with_setting(const char *text, const char *url)
{
    const size_t cap = strlen(text) + strlen(url) + sizeof "\nrecords: \"\"\n";
    char *out = tl_mem_new(cap, 1);
    size_t len = 0;

    for (size_t line; *text != '\0'; text += line + (text[line] == '\n')) {
        line = strcspn(text, "\n");
        if (strncmp(text, "records:", strlen("records:")) != 0)
            len += (size_t)snprintf(out + len, cap - len, "%.*s\n", (int)line, text);
    }
    TL_FORMAT_INTO(out + len, cap - len, "records: \"%s\"\n", url);
    return out;
}

/* The node's own reader judges the address. */
static enum tl_status draft_write(struct record_move *m, struct tl_why *why)
{
    struct tl_file_bytes file = {0};
    struct stat about;
    const bool exists = stat(m->path, &about) == 0;
    enum tl_status status = exists ? tl_file_read(m->path, CONFIG_BYTES_MAX, &file, why) : TL_OK;
    char *text = with_setting(file.text != NULL ? file.text : "", m->url);

    if (status == TL_OK)
        status = tl_file_write(m->draft, tl_bytes_str(text), TL_FILE_SECRET, why);
    if (status == TL_OK && exists)
        (void)chmod(m->draft, about.st_mode & 0777u);
    if (status == TL_OK)
        status = tl_config_load(&m->config, m->dir, m->draft, why);
    tl_mem_free(text);
    tl_file_bytes_free(&file);
    return status;
}

/* The node answers from the file `place`, so it needs no restart. */
static enum tl_status announce(struct record_move *m, struct tl_why *why)
{
    const enum tl_status status = tl_file_rename(m->draft, m->path, why);

    return status == TL_OK
               ? tl_records_place_make(&m->config, &m->ws->genesis.chain_id, m->ws->key.member, why)
               : status;
}

static enum tl_status as_owner(struct record_move *m,
                               enum tl_status (*step)(struct record_move *m, struct tl_why *why),
                               struct tl_why *why)
{
    enum tl_status status = tl_owner_begin(&m->owner, why);

    if (status != TL_OK)
        return status;
    status = step(m, why);
    tl_owner_end(&m->owner);
    return status;
}

/* Whatever can refuse the move does so before any program hears of it. */
static enum tl_status server_try(const struct record_move *m, struct tl_why *why)
{
    struct tl_db *db;
    enum tl_status status = tl_records_connect(&db, m->url, why);

    if (status != TL_OK)
        return status;
    if (tl_db_is_empty(db))
        tl_db_make(db);
    else if (m->ws->place.server[0] == '\0')
        tl_db_fail(db, TL_ERR_CONFLICT, "their schema in that database is not empty");
    status = tl_db_status(db, why);
    tl_db_close(db);
    return status;
}

/* A pass could not store the results of its emails in flight.  It locks its settings' folder. */
static enum tl_status sender_keep_out(struct record_move *m, struct tl_why *why)
{
    const uint64_t until_ms = tl_clock_mono_ms() + m->ws->config.timeout_ms;

    m->sender_lock = open(m->dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (m->sender_lock < 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot open '%s'", m->dir);
    while (flock(m->sender_lock, LOCK_EX | LOCK_NB) != 0) {
        if (tl_clock_mono_ms() >= until_ms)
            return tl_why_set(why, TL_ERR_FULL,
                              "messages are going out; try again when they have gone");
        tl_clock_sleep_ms(LOOK_MS);
    }
    return TL_OK;
}

static enum tl_status move(struct record_move *m, struct tl_why *why)
{
    struct tl_workspace *ws = m->ws;
    struct tl_records *records;
    enum tl_status status = find(m, why);

    if (status != TL_OK)
        return status;
    status = as_owner(m, draft_write, why);
    if (status == TL_OK)
        status = sender_keep_out(m, why);
    if (status == TL_OK)
        status = server_try(m, why);
    if (status == TL_OK)
        status = tl_workspace_records_examine(ws, why);
    if (status == TL_OK)
        status = as_owner(m, announce, why);
    (void)remove(m->draft);
    if (status != TL_OK)
        return status;
    tl_records_close(&ws->records);
    ws->place.exists = false;
    return tl_workspace_records(ws, &records, why);
}

static enum tl_status run(struct tl_call *call, struct tl_why *why)
{
    static const struct tl_column columns[] = {TL_COLUMN("records", "records", TEXT),
                                               TL_COLUMN_END};
    struct record_move m = {.ws = call->ws, .url = call->args.word[0], .sender_lock = -1};
    struct tl_json *row;
    enum tl_status status;

    if (!tl_db_is_server(m.url))
        return tl_why_set(why, TL_ERR_USAGE, "name the database as postgresql://USER@HOST/NAME");
    status = move(&m, why);
    if (m.sender_lock >= 0)
        (void)close(m.sender_lock);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot move the records");
    row = TL_OBJECT(TL_STR("records", m.url));
    tl_out_one(&call->out, columns, row);
    tl_note("running programs follow if their user has the database's password, and otherwise "
            "stop working until it has; make a new backup");
    return TL_OK;
}

const struct tl_cmd tl_records_move_commands[] = {
    {.name = "records move",
     .usage = "URL",
     .summary = "move the member's records to PostgreSQL",
     .more =
         "Several machines can then share them. The command tries the database, names it in "
         "tallyd.conf, copies the records and removes their file. Nothing needs a restart. Run "
         "it on the node's machine, and again if it was interrupted. The URL takes no password: "
         "each user needs it in ~/.pgpass.",
     .example = "tally records move 'postgresql://tally@db.example/ledger?sslmode=verify-full'",
     TL_TAKES(1, 1, "a database, as postgresql://USER@HOST/NAME"),
     .act = run},
    TL_CMD_END};
