/* The operations on writing: which accounts take the payments, and a person's answers. */
#include "private.h"

#include "base/mem.h"
#include "base/tell.h"
#include "result/emit.h"
#include "workspace/locks.h"

#include <strings.h>
#include <unistd.h>

static const struct tl_column account_columns[] = {
    TL_COLUMN("id", "id", TEXT, .rank = 1), TL_COLUMN("account", "account", TEXT, .rank = 2),
    TL_COLUMN("takes", "takes", TEXT, .rank = 3), TL_COLUMN_END};
const struct tl_column tl_written_waiting_columns[] = {
    TL_COLUMN("name", "connection", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("mark", "mark", TEXT, .rank = 1),
    TL_COLUMN("case", "case", CASE, .in = TL_IN_DATA),
    TL_COLUMN("number", "number", TEXT, .rank = 2, .personal = true),
    TL_COLUMN("paid_on", "paid", DATE),
    TL_COLUMN("ours_minor", "ours", MONEY, .rank = 4),
    TL_COLUMN("books_minor", "books", MONEY),
    TL_COLUMN("currency", "cur.", CURRENCY, .in = TL_IN_DATA),
    TL_COLUMN("waits_for", "waits for", WORD, .in = TL_IN_DATA),
    TL_COLUMN("cause", "cause", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("remedy", "remedy", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("advice", "why it waits", TEXT, .in = TL_IN_TABLE, .rank = 3),
    TL_COLUMN_END};

#define WAITING                                                                                    \
    {                                                                                              \
        .key = "waiting", .title = "Payments that wait", .empty = "None.", .list = true,           \
        .columns = tl_written_waiting_columns                                                      \
    }
const struct tl_shape tl_write_shape = {
    "connect.write",
    "The accounts that take our payments",
    {{.key = "accounts", .list = true, .empty = "No account was read.", .columns = account_columns},
     WAITING}};
const struct tl_shape tl_write_answer_shape = {
    "connect.answer", "The payments that still wait", {WAITING}};

/* ---- what waits ---- */

static bool is_question(const struct tl_outbox_row *row)
{
    return row->cause == TL_WRITE_TWIN || row->cause == TL_WRITE_COPY ||
           row->cause == TL_WRITE_TWICE || row->cause == TL_WRITE_CHARGED;
}

/* With what is set aside for the row, since its question speaks of that. */
static int64_t books_minor_of(const struct tl_mirror *mirror, const struct tl_outbox_row *row)
{
    struct tl_mirror_row twin;
    int64_t minor = tl_marked_sum(mirror, row);

    if (tl_outbox_twin(mirror, row, &twin))
        minor += twin.record.kind == TL_BOOKS_PAYMENT ? twin.record.total_minor
                                                      : -twin.record.total_minor;
    tl_mirror_row_free(&twin);
    return minor;
}

static struct tl_json *waiting_row(const struct tl_mirror *mirror, const struct tl_outbox_row *from)
{
    const struct tl_write_words *words = &tl_write_words[from->cause];
    struct tl_json *row = TL_OBJECT(TL_STR("name", mirror->name), TL_STR("mark", from->stem));
    struct tl_mirror_row invoice;
    char text[TL_WHY_MAX];

    if (tl_mirror_of_case(mirror, &from->case_id, &invoice)) {
        tl_json_set(row, "case", tl_json_hex(tl_bytes(from->case_id.b, TL_ID_BYTES)));
        tl_json_set_str(row, "number", invoice.record.number);
    }
    tl_mirror_row_free(&invoice);
    tl_date_text(text, (int32_t)from->day);
    TL_SET(row, TL_STR("paid_on", text), TL_INT("ours_minor", from->want),
           TL_INT("books_minor", books_minor_of(mirror, from)), TL_INT("currency", from->currency),
           TL_STR("waits_for", words->word), TL_STR("cause", words->cause),
           TL_STR("remedy", words->remedy));
    TL_SHORTEN(text, "%s; %s", words->cause, words->remedy);
    tl_json_set_str(row, "advice", text);
    return row;
}

void tl_written_waiting(struct tl_connection *connection, struct tl_json *rows)
{
    const struct tl_mirror mirror = tl_outbox_mirror(connection);
    struct tl_outbox_rows found = {0};

    tl_books_outbox_load(&mirror, "pending = 1 ORDER BY day, stem LIMIT ?",
                         TL_VALUES(TL_WRITTEN_WAITING_MAX), &found);
    for (size_t i = 0; i < found.count; i++)
        tl_json_add(rows, waiting_row(&mirror, &found.at[i]));
    tl_mem_free(found.at);
}

/* The lock keeps a poll from storing an older row or slot over ours. */
static enum tl_status begin(struct tl_connection *connection, struct tl_workspace *ws,
                            const char *name, int *fd, struct tl_why *why)
{
    enum tl_status status = tl_connection_open(connection, ws, name, why);

    if (status == TL_OK)
        status = tl_poll_lock(connection->ws, connection->name, fd, why);
    return status;
}

static void end(struct tl_connection *connection, int fd)
{
    if (fd >= 0)
        (void)close(fd);
    tl_connection_close(connection);
    tl_mem_free(connection);
}

/* ---- accounts ---- */

static enum tl_status account_choose(const struct tl_json *accounts, const char *typed,
                                     const char *key, struct tl_json *writing, struct tl_why *why)
{
    const char *id = "";
    size_t fits = 0;

    TL_EACH_ITEM (account, accounts) {
        const bool by_id = tl_json_has_str(account, "id", typed);

        if (by_id || strcasecmp(tl_json_get_str(account, "name"), typed) == 0) {
            id = tl_json_get_str(account, "id");
            fits = by_id ? 1u : fits + 1u;
        }
        if (by_id)
            break;
    }
    if (fits > 1)
        return tl_why_field(why, TL_ERR_USAGE, key, "several accounts have that name; give the id");
    if ((fits == 0 && strcmp(typed, "none") != 0) || strlen(id) >= TL_OUTBOX_ACCOUNT_TEXT)
        return tl_why_field(why, TL_ERR_NOT_FOUND, key,
                            "no account of the books that takes payments has that id or name");
    tl_json_set_str(writing, key, id);
    return TL_OK;
}

static void accounts_show(const struct tl_json *accounts, const struct tl_json *writing,
                          struct tl_json *rows)
{
    static const char *const kinds[TL_OUT_KINDS] = {"cards and debits", "bank receipts",
                                                    "typed payments", "agencies' collections"};

    TL_EACH_ITEM (account, accounts) {
        const char *id = tl_json_get_str(account, "id");
        struct tl_json *row = tl_json_object();
        char takes[100] = "";

        for (size_t kind = 0; kind < TL_OUT_KINDS; kind++)
            if (tl_json_has_str(writing, tl_outbox_kinds[kind], id))
                tl_shorten_more(takes, sizeof takes, "%s%s", takes[0] != '\0' ? ", " : "",
                                kinds[kind]);
        TL_SET(row, TL_STR("id", id), TL_STR("account", tl_json_get_str(account, "name")),
               TL_STR("takes", takes));
        tl_json_add(rows, row);
    }
}

/* Writing can be turned off while the books are out of reach. */
static enum tl_status accounts_set(struct tl_connection *connection,
                                   const struct tl_write_request *request, struct tl_json *rows,
                                   struct tl_why *why)
{
    const char *const typed[TL_OUT_KINDS] = {request->account, request->receipts, request->typed,
                                             request->agency};
    struct tl_json *stored =
        request->off
            ? NULL
            : tl_connection_slot_read(connection->records, connection->name, TL_SLOT_WRITING);
    struct tl_json *writing = stored != NULL ? stored : tl_json_object();
    struct tl_json *company = tl_json_object();
    enum tl_status status = tl_db_status(connection->records->db, why);
    bool changes = request->off;

    if (status == TL_OK && !request->off)
        status = connection->session.connector->company(&connection->session, company, why);
    for (size_t kind = 0; kind < TL_OUT_KINDS && status == TL_OK; kind++) {
        if (typed[kind] == NULL)
            continue;
        changes = true;
        status = request->off ? tl_why_field(why, TL_ERR_USAGE, "off",
                                             "name an account or turn writing off, but not both")
                              : account_choose(tl_json_get(company, "accounts"), typed[kind],
                                               tl_outbox_kinds[kind], writing, why);
    }
    tl_json_set_int(writing, "next", 0);
    if (status == TL_OK && changes)
        status = tl_connection_slot_write(connection->records, connection->name, TL_SLOT_WRITING,
                                          writing, why);
    if (status == TL_OK)
        status = tl_written_gather(connection, false, why);
    accounts_show(tl_json_get(company, "accounts"), writing, rows);
    tl_json_free(company);
    tl_json_free(writing);
    return status;
}

enum tl_status tl_connect_write(struct tl_workspace *ws, const struct tl_write_request *request,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct tl_connection *connection = tl_mem_new(1, sizeof *connection);
    struct tl_json *const section[] = {tl_json_array(), tl_json_array()};
    int fd = -1;
    enum tl_status status = begin(connection, ws, request->name, &fd, why);

    if (status == TL_OK)
        status = accounts_set(connection, request, section[0], why);
    if (status == TL_OK) {
        tl_written_waiting(connection, section[1]);
        status = tl_db_status(connection->records->db, why);
    }
    end(connection, fd);
    return tl_emit_if_ok(status, sink, &tl_write_shape, section, why);
}

/* ---- answers ---- */

/* False: nothing is set aside for the row, or it waits for something else. */
static bool twin_answer(const struct tl_mirror *mirror, struct tl_outbox_row *row, bool same)
{
    struct tl_mirror_row twin;
    int64_t turn = same ? TL_TURN_COPY : TL_TURN_NONE;

    if (!is_question(row) || !tl_outbox_twin(mirror, row, &twin))
        return false;
    if (twin.record.kind == TL_BOOKS_INVOICE) {
        turn = same ? TL_TURN_RETURN : TL_TURN_OTHER;
        row->agreed = same ? row->want : row->agreed;
    } else if (!same) {
        row->sure = 1;
        row->again = row->again != 0 || row->cause == TL_WRITE_TWIN;
    } else if (row->cause == TL_WRITE_TWIN) {
        turn = TL_TURN_TAKEN;
        row->written = twin.record.total_minor;
    }
    tl_twin_put(mirror, row, &twin.record, turn);
    tl_mirror_row_free(&twin);
    row->pending = turn != TL_TURN_TAKEN && turn != TL_TURN_RETURN;
    row->cause = turn == TL_TURN_COPY ? TL_WRITE_TWICE : TL_WRITE_DUE;
    return true;
}

static void same_take(const struct tl_mirror *mirror, struct tl_outbox_row *row)
{
    tl_marked_touch(mirror, row);
    if (row->cause == TL_WRITE_LOST)
        tl_db_put(mirror->records->db,
                  "UPDATE books_marked SET stem = '' WHERE name = ? AND stem = ?",
                  TL_VALUES(mirror->name, row->stem));
    else if (!is_question(row))
        row->agreed = row->want;
    /* A twin that has gone meanwhile leaves the row as it was. */
    row->pending = is_question(row);
    row->cause = TL_WRITE_DUE;
}

static void write_take(struct tl_outbox_row *row)
{
    row->late = row->late != 0 || row->cause == TL_WRITE_LOCKED;
    row->again =
        row->again != 0 || row->cause == TL_WRITE_DELETED || row->cause == TL_WRITE_CHANGED;
    row->cause = TL_WRITE_DUE;
}

static bool answer_fits(const struct tl_outbox_row *row, bool same)
{
    if (row->cause == TL_WRITE_DUE || row->cause == TL_WRITE_UNANSWERED)
        return false;
    return same ? row->cause != TL_WRITE_TWICE
                : row->cause != TL_WRITE_LOST && row->cause != TL_WRITE_BY_HAND &&
                      row->cause != TL_WRITE_LOCKED_RETURN;
}

static enum tl_status answer_take(struct tl_connection *connection,
                                  const struct tl_write_answer *answer, struct tl_why *why)
{
    const struct tl_mirror *mirror = &(struct tl_mirror){connection->records, connection->name};
    struct tl_why following = {0};
    struct tl_outbox_row row;
    enum tl_status status;
    bool of_twin;
    TL_TEXT(stem, "%s", answer->mark);

    if (!tl_books_outbox_get(mirror, stem, &row) || row.pending == 0)
        return tl_db_status(mirror->records->db, why) != TL_OK
                   ? TL_ERR_IO
                   : tl_why_field(why, TL_ERR_NOT_FOUND, "mark", "no payment with that mark waits");
    if (!answer_fits(&row, answer->same))
        return tl_why_field(why, TL_ERR_CONFLICT, "answer", "that answer does not fit: %s; %s",
                            tl_write_words[row.cause].cause, tl_write_words[row.cause].remedy);
    tl_db_begin(mirror->records->db);
    of_twin = twin_answer(mirror, &row, answer->same);
    if (!of_twin) {
        if (answer->same)
            same_take(mirror, &row);
        else
            write_take(&row);
    }
    tl_books_outbox_put(mirror, &row);
    status = tl_records_commit(mirror->records->db, why);
    if (status == TL_OK && of_twin && tl_poll_answer_follow(connection, &following) != TL_OK)
        tl_warn(tl_workspace_listener(connection->ws), NULL,
                "the balance follows your answer only with the next poll: %s", following.text);
    return status;
}

enum tl_status tl_connect_write_answer(struct tl_workspace *ws,
                                       const struct tl_write_answer *answer, struct tl_sink *sink,
                                       struct tl_why *why)
{
    struct tl_connection *connection = tl_mem_new(1, sizeof *connection);
    struct tl_json *rows = tl_json_array();
    int fd = -1;
    enum tl_status status = begin(connection, ws, answer->name, &fd, why);

    if (status == TL_OK)
        status = answer_take(connection, answer, why);
    if (status == TL_OK) {
        tl_written_waiting(connection, rows);
        status = tl_db_status(connection->records->db, why);
    }
    end(connection, fd);
    return tl_emit_if_ok(status, sink, &tl_write_answer_shape, &rows, why);
}
