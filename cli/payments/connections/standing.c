/* Lists, shows and removes connections, and leaves polls to the routine. */
#include "private.h"

#include "base/mem.h"
#include "base/moment.h"
#include "base/tell.h"
#include "base/today.h"
#include "records/connection_holds.h"
#include "result/emit.h"
#include "workspace/locks.h"

#include "tl/connection_list.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

static const struct tl_column columns[] = {
    TL_COLUMN("name", "connection", TEXT, .rank = 1),
    TL_COLUMN("vendor", "vendor", WORD, .in = TL_IN_DATA),
    TL_COLUMN("system", "system", TEXT),
    TL_COLUMN("bank", "bank feed", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("company", "company", TEXT),
    TL_COLUMN("state", "state", WORD, .rank = 2),
    TL_COLUMN("read_at", "last read", TIME, .rank = 3),
    TL_COLUMN("holds", "holds messages", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("asked", "read soon", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("busy", "being read", FLAG, .in = TL_IN_DATA),
    TL_COLUMN("problem", "problem", TEXT, .rank = 4, .sparse = true),
    TL_COLUMN("remedy", "remedy", WORD, .in = TL_IN_DATA),
    TL_COLUMN("advice", "what to do", TEXT, .sparse = true),
    TL_COLUMN("blocked", "blocked", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("doubts", "in doubt", NUMBER, .in = TL_IN_DATA),
    TL_COLUMN("question", "question", TEXT, .sparse = true),
    TL_COLUMN("unsent", "unsent invoices", WORD, .in = TL_IN_DATA),
    TL_COLUMN("own_reminders", "reminders of the books", WORD, .in = TL_IN_DATA),
    TL_COLUMN("settings", "settings", TREE),
    TL_COLUMN("writes", "accounts", TREE),
    TL_COLUMN_END};
const struct tl_shape tl_connect_list_shape = {
    "connect.list",
    "Connections",
    {{.key = "connections", .list = true, .empty = "Nothing is connected.", .columns = columns}}};
const struct tl_shape tl_connect_show_shape = {
    "connect.show",
    "Connection",
    {{.columns = columns},
     {.key = "totals", .title = "Open in all", .list = true, .columns = tl_balance_total_columns},
     {.key = "differences",
      .title = "Differences",
      .list = true,
      .columns = tl_balance_difference_columns},
     {.key = "waiting",
      .title = "Payments that wait",
      .list = true,
      .columns = tl_written_waiting_columns}}};

static const struct tl_column removed_columns[] = {
    TL_COLUMN("next", "next", PROSE, .in = TL_IN_TABLE), TL_COLUMN("name", "name", TEXT),
    TL_COLUMN("unwritten", "payments not written", NUMBER), TL_COLUMN_END};
const struct tl_shape tl_connect_remove_shape = {
    "connect.remove", "Removed", {{.columns = removed_columns}}};

static enum tl_status records_open(struct tl_workspace *ws, struct tl_records **records,
                                   struct tl_why *why)
{
    enum tl_status status = tl_workspace_records(ws, records, why);

    if (status == TL_OK)
        status = tl_workspace_place(ws, why);
    return status;
}

/* `or_slot` will do in place of the settings. */
static enum tl_status find(struct tl_workspace *ws, const char *name, const char *or_slot,
                           struct tl_records **records, struct tl_why *why)
{
    enum tl_status status = records_open(ws, records, why);

    if (status != TL_OK || tl_connection_has_slot(*records, name, TL_SLOT_SETTINGS) ||
        (or_slot != NULL && tl_connection_has_slot(*records, name, or_slot)))
        return status;
    status = tl_db_status((*records)->db, why);
    return status != TL_OK
               ? status
               : tl_why_field(why, TL_ERR_NOT_FOUND, "name", "no connection has that name");
}

/* ---- one row ---- */

static bool is_busy(const struct tl_workspace *ws, const char *name)
{
    char path[TL_PATH_MAX];
    const int fd = snprintf(path, sizeof path, "%s/connection-%s.poll", ws->place.folder, name) <
                           (int)sizeof path
                       ? open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW)
                       : -1;
    const bool busy = fd >= 0 && flock(fd, LOCK_SH | LOCK_NB) != 0;

    if (fd >= 0)
        (void)close(fd);
    return busy;
}

/* The caller gets those texts of the object that are not empty. */
static struct tl_json *texts_of(const struct tl_json *object, const char *const *keys, size_t count)
{
    struct tl_json *texts = tl_json_object();

    for (size_t i = 0; i < count; i++)
        if (!tl_json_has_str(object, keys[i], ""))
            tl_json_set_str(texts, keys[i], tl_json_get_str(object, keys[i]));
    return texts;
}

static const char *state_of(const struct tl_json *row)
{
    const char *remedy = tl_json_get_str(row, "remedy");

    if (strcmp(remedy, "sign_in") == 0 || strcmp(remedy, "rights") == 0)
        return "disconnected";
    if (strcmp(remedy, "wait") == 0 || strcmp(remedy, "advice") == 0)
        return "failing";
    if (remedy[0] != '\0' || tl_json_get_int(row, "blocked") > 0)
        return "question";
    if (tl_json_get_bool(row, "holds"))
        return "stale";
    if (tl_json_get(row, "question") != NULL)
        return "question";
    return tl_json_get(row, "read_at") != NULL ? "working" : "new";
}

static void reminding_set(struct tl_json *row, const struct tl_connector *connector,
                          const struct tl_json *reading)
{
    const char *unsent = tl_json_get_chars(reading, "unsent");
    const char *own = tl_json_get_chars(reading, "own_reminders");

    if (tl_books_reading_question(reading) != NULL)
        tl_json_set_str(row, "question", tl_books_reading_question(reading));
    if (connector->tells_sent)
        tl_json_set_str(row, "unsent", unsent != NULL ? unsent : "undecided");
    tl_json_set_str(row, "own_reminders",
                    tl_json_get_bool(reading, "reminders_checked") ? "checked"
                    : own != NULL                                  ? own
                                                                   : "unknown");
}

/* A new sign-in outdates the last problem. */
static void reading_set(struct tl_json *row, const struct tl_json *settings,
                        const struct tl_json *reading)
{
    const int64_t read_s = tl_json_get_int(reading, "read_s");
    const bool tried = reading != NULL && tl_json_get_int(settings, "signed_in_s") ==
                                              tl_json_get_int(reading, "signed_in_s");
    char text[TL_MOMENT_TEXT];

    if (read_s != 0) {
        tl_moment_text(text, read_s, tl_local_offset_min(read_s));
        tl_json_set_str(row, "read_at", text);
    }
    if (tried && !tl_json_has_str(reading, "problem", ""))
        TL_SET(row, TL_STR("problem", tl_json_get_str(reading, "problem")),
               TL_STR("remedy", tl_json_get_str(reading, "remedy")),
               TL_STR("advice", tl_books_reading_advice(reading)));
    TL_SET(row, TL_FLAG("asked", !tried),
           TL_BOOL("holds", tl_books_reading_is_stale(settings, reading)),
           TL_INT("blocked", tl_json_get_int(reading, "blocked")),
           TL_INT("doubts", tl_json_get_int(reading, "doubts")));
    tl_json_set_str(row, "state", state_of(row));
}

static struct tl_json *row_of(const struct tl_workspace *ws, struct tl_records *records,
                              const char *name)
{
    static const char *const shown[] = {"client_id", "user",        "address", "redirect",
                                        "files",     "fingerprint", "account", "public_key"};
    struct tl_json *settings = tl_connection_slot_read(records, name, TL_SLOT_SETTINGS);
    struct tl_json *reading = tl_connection_slot_read(records, name, TL_SLOT_READING);
    struct tl_json *writing = tl_connection_slot_read(records, name, TL_SLOT_WRITING);
    const char *vendor = tl_json_get_str(settings, "vendor");
    const struct tl_connector *connector = tl_connector_named(vendor);
    const char *feed = strcmp(vendor, "sftp") == 0 ? "SFTP" : "SimpleFIN";
    struct tl_json *row =
        TL_OBJECT(TL_STR("name", name), TL_STR("vendor", vendor),
                  TL_STR("system", connector != NULL ? connector->title : feed),
                  TL_BOOL("bank", connector == NULL),
                  TL_TREE("company", tl_json_keep(tl_json_get(settings, "company_name"))),
                  TL_BOOL("asked", tl_connection_has_slot(records, name, TL_SLOT_ASKED)),
                  TL_BOOL("busy", is_busy(ws, name)));

    tl_json_set(row, "settings", texts_of(settings, shown, TL_COUNT(shown)));
    tl_json_set(row, "writes", texts_of(writing, tl_outbox_kinds, TL_OUT_KINDS));
    if (connector != NULL && tl_json_get_int(reading, "read_s") != 0)
        reminding_set(row, connector, reading);
    if (connector != NULL || tl_json_get_bool(settings, "ready"))
        reading_set(row, settings, reading);
    else
        tl_json_set_str(row, "state", "unfinished");
    tl_json_free(settings);
    tl_json_free(reading);
    tl_json_free(writing);
    return row;
}

/* ---- the operations ---- */

enum tl_status tl_connect_list(struct tl_workspace *ws, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = tl_workspace_records(ws, &records, why);
    struct tl_json *names;
    struct tl_json *rows;

    if (status == TL_OK)
        status = tl_workspace_place(ws, why);
    if (status != TL_OK)
        return status;
    names = tl_connection_names(records, TL_SLOT_SETTINGS);
    rows = tl_json_array();
    TL_EACH_ITEM (name, names)
        tl_json_add(rows, row_of(ws, records, tl_json_chars(name)));
    tl_json_free(names);
    status = tl_db_status(records->db, why);
    return tl_emit_if_ok(status, sink, &tl_connect_list_shape, &rows, why);
}

enum { STANDING, TOTALS, DIFFERENCES, WAITING, SECTIONS };

static enum tl_status books_show(struct tl_workspace *ws, const char *name,
                                 struct tl_json *const section[SECTIONS], struct tl_why *why)
{
    struct tl_connection *connection = tl_mem_new(1, sizeof *connection);
    enum tl_status status = tl_connection_open(connection, ws, name, why);

    if (status == TL_OK)
        status = tl_balance_show(connection, section[TOTALS], section[DIFFERENCES], why);
    if (status == TL_OK)
        tl_written_waiting(connection, section[WAITING]);
    tl_connection_close(connection);
    tl_mem_free(connection);
    return status;
}

enum tl_status tl_connect_show(struct tl_workspace *ws, const char *name, struct tl_sink *sink,
                               struct tl_why *why)
{
    struct tl_records *records;
    enum tl_status status = find(ws, name, NULL, &records, why);

    if (status != TL_OK)
        return status;
    struct tl_json *const section[SECTIONS] = {row_of(ws, records, name), tl_json_array(),
                                               tl_json_array(), tl_json_array()};
    const struct tl_json *row = section[STANDING];

    /* During the first read, the comparison would be long and out of date. */
    if (!tl_json_get_bool(row, "bank") &&
        (tl_json_get(row, "read_at") != NULL || !tl_json_get_bool(row, "busy")))
        status = books_show(ws, name, section, why);
    if (status == TL_OK)
        status = tl_db_status(records->db, why);
    if (status == TL_OK)
        return tl_emit(sink, &tl_connect_show_shape, section, why);
    for (size_t i = 0; i < SECTIONS; i++)
        tl_json_free(section[i]);
    return status;
}

static enum tl_status forget(struct tl_workspace *ws, const struct tl_mirror *mirror,
                             int64_t *unwritten, struct tl_why *why)
{
    struct tl_db *db = mirror->records->db;
    int64_t counts[TL_WRITE_CAUSES] = {0};

    tl_db_begin(db);
    tl_books_outbox_count(mirror, counts);
    for (size_t i = 0; i < TL_WRITE_CAUSES; i++)
        *unwritten += counts[i];
    tl_mirror_drop(mirror);
    tl_connection_holds_drop(mirror->records, mirror->name);
    tl_db_put(db, "DELETE FROM connection_slot WHERE name = ?", TL_VALUES(mirror->name));
    tl_security_note(ws, "connection_removed", "%s", mirror->name);
    return tl_records_commit(db, why);
}

enum tl_status tl_connect_remove(struct tl_workspace *ws, const char *name, struct tl_sink *sink,
                                 struct tl_why *why)
{
    struct tl_connection *connection = tl_mem_new(1, sizeof *connection);
    enum tl_status status = find(ws, name, TL_SLOT_DRAFT, &connection->records, why);
    int64_t unwritten = 0;
    struct tl_json *row;
    int fd = -1;

    connection->ws = ws;
    (void)TL_FITS(connection->name, "%s", name); /* a longer one was not found */
    if (status == TL_OK)
        status = tl_poll_lock(connection->ws, connection->name, &fd, why);
    if (status == TL_OK)
        status = forget(ws, &(struct tl_mirror){connection->records, name}, &unwritten, why);
    if (fd >= 0)
        (void)close(fd);
    tl_mem_free(connection);
    if (status != TL_OK)
        return status;
    if (unwritten > 0)
        tl_warn(tl_workspace_listener(ws), NULL,
                "payments that were not written, so enter them in the books: %" PRId64, unwritten);
    row = TL_OBJECT(
        TL_STR("next", "The connection is removed, and what it recorded stays. Withdraw its access "
                       "at the vendor too."),
        TL_STR("name", name), TL_INT("unwritten", unwritten));
    return tl_emit(sink, &tl_connect_remove_shape, &row, why);
}

enum tl_status tl_connect_ask(struct tl_workspace *ws, const struct tl_poll_request *request,
                              struct tl_why *why)
{
    const char *const terms[][2] = {{"policy", request->policy},
                                    {"class", request->debt_class},
                                    {"jurisdiction", request->jurisdiction},
                                    {"unsent", request->unsent}};
    struct tl_records *records;
    enum tl_status status = find(ws, request->name, NULL, &records, why);
    struct tl_json *asked = TL_OBJECT(TL_INT("at_s", tl_now_s()), TL_BOOL("full", request->full));

    tl_json_set_bool(asked, "allow-closing", request->allow_closing);
    tl_json_set_bool(asked, "allow-protected", request->allow_protected);
    tl_json_set_bool(asked, "reminders-checked", request->reminders_checked);
    for (size_t i = 0; i < TL_COUNT(terms); i++)
        if (terms[i][1] != NULL)
            tl_json_set_str(asked, terms[i][0], terms[i][1]);
    if (status == TL_OK)
        status = tl_connection_slot_write(records, request->name, TL_SLOT_ASKED, asked, why);
    tl_json_free(asked);
    return status;
}
