/* PostgreSQL behind db.h.
 *
 * The connection is always in pipeline mode: what asks for no answer is sent on at once, and the
 * server works on it while the next is made; who wants an answer reads all that are outstanding.
 *
 * A pooler may give each transaction another server connection, which other programs share.  So
 * each transaction makes its own settings, and there are no session settings, session locks,
 * temporary tables or named statements. */
#include "db_spool.h"
#include "private.h"

#include "base/mem.h"

#include "tl/check.h"

#include <errno.h>
#include <libpq-fe.h>
#include <poll.h>

/* Answers that nobody has read stay small, so that neither side waits for the other. */
#define UNREAD_MAX 256u
/* Rows of a long answer that are here at a time. */
#define FETCH      "1000"
#define FETCH_ROWS 1000

/* What the server calls the types that we know. */
enum { BOOL = 16, BYTEA = 17, INT8 = 20, INT2 = 21, INT4 = 23, NUMERIC = 1700 };

struct postgres {
    struct tl_db db; /* first: the two are one */
    PGconn *server;
    char *schema;      /* its name, as an SQL literal */
    char *settings[2]; /* the statement that each transaction starts with, by db.durable */
    char *unnamed;     /* our text of the server's unnamed statement; NULL: not known */
    unsigned unread;
    unsigned cursors;    /* that are open: one visitor may ask within another */
    bool in_transaction; /* one that the caller began */
};

/* ---- failing ---- */

static enum tl_status status_of(const char *state)
{
    static const struct {
        const char *begins;
        enum tl_status status;
    } known[] = {{"08", TL_ERR_UNREACHABLE}, {"57P", TL_ERR_UNREACHABLE}, {"28", TL_ERR_DENIED},
                 {"42501", TL_ERR_DENIED},   {"42", TL_ERR_USAGE},        {"22", TL_ERR_USAGE},
                 {"40", TL_ERR_FULL},        {"55P03", TL_ERR_FULL},      {"XX", TL_ERR_CORRUPT}};

    for (size_t i = 0; state != NULL && i < TL_COUNT(known); i++)
        if (strncmp(state, known[i].begins, strlen(known[i].begins)) == 0)
            return known[i].status;
    return TL_ERR_STORE;
}

/* libpq speaks in paragraphs. */
static void one_line(char *out, size_t cap, const char *text)
{
    size_t len = strcspn(text, "\n");

    while (len != 0 && text[len - 1] == ' ')
        len--;
    tl_shorten(out, cap, "%.*s", (int)len, text);
}

/* The server's own words; once the connection is gone, also how to go on. */
static void fail(struct postgres *pg, const PGresult *result)
{
    const char *text = result == NULL ? NULL : PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY);
    const char *more = result == NULL ? NULL : PQresultErrorField(result, PG_DIAG_MESSAGE_DETAIL);
    char said[TL_WHY_MAX / 2];

    if (pg->db.status != TL_OK)
        return;
    if (more == NULL && result != NULL)
        more = PQresultErrorField(result, PG_DIAG_MESSAGE_HINT);
    one_line(said, sizeof said, text != NULL ? text : PQerrorMessage(pg->server));
    if (PQstatus(pg->server) == CONNECTION_BAD)
        pg->db.status = tl_why_set(
            &pg->db.why, TL_ERR_UNREACHABLE,
            "the connection to the database is lost (%s); no data is lost: try again to continue",
            said);
    else
        pg->db.status = tl_why_set(
            &pg->db.why,
            status_of(result == NULL ? NULL : PQresultErrorField(result, PG_DIAG_SQLSTATE)),
            "%s%s%s", said, more != NULL ? ": " : "", more != NULL ? more : "");
}

static bool is_good(const PGresult *result)
{
    ExecStatusType status = PQresultStatus(result);

    return status == PGRES_COMMAND_OK || status == PGRES_TUPLES_OK;
}

/* ---- sending and reading ---- */

static bool is_commit(PGresult *result)
{
    return strcmp(PQcmdStatus(result), "COMMIT") == 0;
}

/* Reads what was answered to everything sent; gives the last answer that is not a COMMIT's, or NULL
 * after a failure. */
static PGresult *answers(struct postgres *pg)
{
    PGresult *last = NULL;
    bool more = PQpipelineSync(pg->server) == 1;

    if (!more)
        fail(pg, NULL);
    while (more) {
        PGresult *result = PQgetResult(pg->server); /* NULL ends each one's answer */

        if (result == NULL && PQstatus(pg->server) == CONNECTION_BAD)
            fail(pg, NULL);
        else if (result != NULL && PQresultStatus(result) != PGRES_PIPELINE_SYNC &&
                 !is_good(result))
            fail(pg, result);
        more = result == NULL ? PQstatus(pg->server) != CONNECTION_BAD
                              : PQresultStatus(result) != PGRES_PIPELINE_SYNC;
        if (result != NULL && more && !is_commit(result)) {
            PQclear(last);
            last = result;
        } else {
            PQclear(result);
        }
    }
    pg->unread = 0;
    if (pg->db.status == TL_OK)
        return last;
    PQclear(last);
    return NULL;
}

static void sent(struct postgres *pg, int done)
{
    if (done != 1)
        fail(pg, NULL);
    pg->unread++;
}

static void forget_unnamed(struct postgres *pg)
{
    tl_mem_free(pg->unnamed);
    pg->unnamed = NULL;
}

/* One statement without values, in the server's words. */
static void send_text(struct postgres *pg, const char *text)
{
    forget_unnamed(pg);
    if (pg->db.status == TL_OK)
        sent(pg, PQsendQueryParams(pg->server, text, 0, NULL, NULL, NULL, NULL, 0));
}

/* Values as libpq takes them: numbers as text, the rest as it is. */
struct values {
    char number[TL_DB_COLUMNS_MAX][24];
    const char *value[TL_DB_COLUMNS_MAX];
    int len[TL_DB_COLUMNS_MAX];
    int binary[TL_DB_COLUMNS_MAX];
};

static void set_values(struct values *values, const struct tl_db_question *question)
{
    TL_CHECK(question->count <= TL_DB_COLUMNS_MAX);
    for (size_t i = 0; i < question->count; i++) {
        const struct tl_cell *cell = &question->cells[i];

        values->len[i] = (int)cell->bytes.len;
        values->binary[i] = cell->kind != TL_CELL_INT;
        values->value[i] = cell->bytes.len == 0 ? "" : (const char *)cell->bytes.ptr;
        if (cell->kind == TL_CELL_NONE)
            values->value[i] = NULL;
        if (cell->kind != TL_CELL_INT)
            continue;
        TL_FORMAT(values->number[i], "%" PRId64, cell->number);
        values->value[i] = values->number[i];
    }
}

/* ---- statements ---- */

/* A statement that is repeated is parsed once.  `before` is in the server's words. */
static void send_question(struct postgres *pg, const char *before,
                          const struct tl_db_question *question)
{
    struct values values;

    if (before[0] != '\0' || pg->unnamed == NULL || strcmp(pg->unnamed, question->sql) != 0) {
        char *theirs = tl_pg_sql(pg->schema, before, question->sql);

        forget_unnamed(pg);
        if (pg->db.status == TL_OK)
            sent(pg, PQsendPrepare(pg->server, "", theirs, 0, NULL));
        if (before[0] == '\0')
            pg->unnamed = tl_mem_copy(question->sql, strlen(question->sql));
        tl_mem_free(theirs);
    }
    set_values(&values, question);
    if (pg->db.status == TL_OK)
        sent(pg, PQsendQueryPrepared(pg->server, "", (int)question->count, values.value, values.len,
                                     values.binary, 0));
}

static void rollback(struct tl_db *db)
{
    struct postgres *pg = (struct postgres *)db;

    if (pg->unread != 0)
        PQclear(answers(pg));
    forget_unnamed(pg);
    pg->in_transaction = false;
    if (PQstatus(pg->server) != CONNECTION_OK || PQtransactionStatus(pg->server) == PQTRANS_IDLE)
        return;
    sent(pg, PQsendQueryParams(pg->server, "ROLLBACK", 0, NULL, NULL, NULL, NULL, 0));
    PQclear(answers(pg));
}

/* Between transactions a server has nothing to say, except that it ends the connection.  libpq
 * would notice that only by failing the next statement. */
static void reconnect(struct tl_db *db)
{
    struct postgres *pg = (struct postgres *)db;
    struct pollfd idle = {.fd = PQsocket(pg->server), .events = POLLIN};

    if (pg->in_transaction || pg->unread != 0 ||
        (PQstatus(pg->server) == CONNECTION_OK && poll(&idle, 1, 0) <= 0))
        return;
    forget_unnamed(pg);
    PQreset(pg->server);
    if (PQstatus(pg->server) != CONNECTION_OK || PQenterPipelineMode(pg->server) != 1)
        fail(pg, NULL);
}

static const char *settings_of(const struct postgres *pg)
{
    return pg->settings[pg->db.durable];
}

/* What is asked outside the caller's transaction gets one of its own. */
static void enter(struct postgres *pg)
{
    if (pg->in_transaction)
        return;
    reconnect(&pg->db);
    send_text(pg, "BEGIN");
    send_text(pg, settings_of(pg));
}

/* Gives the last answer, as answers does. */
static PGresult *leave(struct postgres *pg)
{
    PGresult *result;

    if (!pg->in_transaction)
        send_text(pg, "COMMIT");
    result = answers(pg);
    if (!pg->in_transaction && result == NULL)
        rollback(&pg->db);
    return result;
}

static PGresult *ask(struct postgres *pg, const struct tl_db_question *question)
{
    enter(pg);
    send_question(pg, "", question);
    return leave(pg);
}

static void put(struct tl_db *db, const struct tl_db_question *question)
{
    struct postgres *pg = (struct postgres *)db;

    if (pg->in_transaction && pg->unread < UNREAD_MAX)
        send_question(pg, "", question);
    else
        PQclear(ask(pg, question));
}

static int64_t run(struct tl_db *db, const struct tl_db_question *question)
{
    PGresult *result = ask((struct postgres *)db, question);
    int64_t changed = result == NULL ? 0 : strtoll(PQcmdTuples(result), NULL, 10);

    PQclear(result);
    return changed;
}

/* Several statements in one text, in the server's words: only outside the pipeline. */
static void execute(struct postgres *pg, const char *text)
{
    PGresult *result;

    if (pg->unread != 0)
        PQclear(answers(pg));
    forget_unnamed(pg);
    if (pg->db.status != TL_OK)
        return;
    if (PQexitPipelineMode(pg->server) != 1) {
        fail(pg, NULL);
        return;
    }
    result = PQexec(pg->server, text);
    if (!is_good(result))
        fail(pg, result);
    PQclear(result);
    pg->in_transaction = PQtransactionStatus(pg->server) != PQTRANS_IDLE;
    if (PQenterPipelineMode(pg->server) != 1)
        fail(pg, NULL);
}

/* The statements of one text are one transaction, so the settings before them hold for all. */
static void script(struct tl_db *db, const char *sql)
{
    struct postgres *pg = (struct postgres *)db;
    char *theirs = tl_pg_sql(pg->schema, pg->in_transaction ? "" : settings_of(pg), sql);

    reconnect(db);
    execute(pg, theirs);
    tl_mem_free(theirs);
}

/* ---- rows ---- */

static uint8_t digit(char hex)
{
    return (uint8_t)(hex <= '9' ? hex - '0' : hex - 'a' + 10);
}

/* `\x0a1b` (the settings ask for hex) as bytes, behind those that other cells have in `room`. */
static struct tl_cell blob(uint8_t *room, const char *hex, size_t len)
{
    len = len < 2 ? 0 : len / 2 - 1;
    for (size_t i = 0; i < len; i++)
        room[i] = (uint8_t)(digit(hex[2 * i + 2]) << 4 | digit(hex[2 * i + 3]));
    return tl_cell_blob(tl_bytes(room, len));
}

/* A sum is `numeric` there: a number as long as it is whole. */
static struct tl_cell number(const char *text)
{
    char *end = NULL;
    int64_t value;

    errno = 0;
    value = strtoll(text, &end, 10);
    return errno == 0 && *end == '\0' ? tl_cell_int(value) : tl_cell_text(text);
}

static struct tl_cell cell_of(const PGresult *rows, int row, int column, uint8_t *room)
{
    const char *text = PQgetvalue(rows, row, column);

    if (PQgetisnull(rows, row, column) != 0)
        return (struct tl_cell){.kind = TL_CELL_NONE};
    switch (PQftype(rows, column)) {
    case BOOL:
        return tl_cell_int(*text == 't');
    case INT2:
    case INT4:
    case INT8:
    case NUMERIC:
        return number(text);
    case BYTEA:
        return blob(room, text, (size_t)PQgetlength(rows, row, column));
    default:
        return tl_cell_text(text);
    }
}

struct cursor {
    struct tl_db_cursor base;
    PGresult *rows; /* one part of the answer */
    int next;
    uint8_t *blobs; /* of the current row */
    bool declared;  /* the server has further parts, in the cursor of this number */
    unsigned number;
    struct tl_db_spool spool; /* or all parts are here */
    const struct tl_db_row *spooled;
};

static void read_row(struct cursor *cursor)
{
    const PGresult *rows = cursor->rows;
    const int row = cursor->next++;
    struct tl_db_cursor *base = &cursor->base;
    size_t count = (size_t)PQnfields(rows);
    size_t bytes = 1;

    base->row.count = count = count < TL_DB_COLUMNS_MAX ? count : TL_DB_COLUMNS_MAX;
    for (size_t i = 0; i < count; i++)
        bytes += PQftype(rows, (int)i) == BYTEA ? (size_t)PQgetlength(rows, row, (int)i) / 2 : 0;
    tl_mem_free(cursor->blobs);
    cursor->blobs = tl_mem_new(bytes, 1);
    bytes = 0;
    for (size_t i = 0; i < count; i++) {
        base->name[i] = PQfname(rows, (int)i);
        base->cell[i] = cell_of(rows, row, (int)i, cursor->blobs + bytes);
        bytes += base->cell[i].kind == TL_CELL_BLOB ? base->cell[i].bytes.len : 0;
    }
}

static PGresult *fetch(struct postgres *pg, unsigned cursor)
{
    char text[64];

    TL_FORMAT(text, "FETCH " FETCH " FROM tally%u", cursor);
    send_text(pg, text);
    return answers(pg);
}

/* An answer of any length comes a part at a time, out of a cursor; gives the first part. */
static PGresult *declare(struct postgres *pg, const struct tl_db_question *question,
                         unsigned cursor)
{
    char before[64];

    TL_FORMAT(before, "DECLARE tally%u NO SCROLL CURSOR FOR ", cursor);
    send_question(pg, before, question);
    return fetch(pg, cursor);
}

static bool next_from_server(struct postgres *pg, struct cursor *cursor)
{
    if (cursor->rows != NULL && cursor->declared && cursor->next == FETCH_ROWS) {
        PQclear(cursor->rows);
        cursor->rows = fetch(pg, cursor->number);
        cursor->next = 0;
    }
    if (cursor->rows == NULL || cursor->next == PQntuples(cursor->rows))
        return false;
    read_row(cursor);
    return true;
}

/* A loop's body may wait for a node or a pipe.  So the transaction ends before the first row is
 * shown, and a long answer waits in a temporary file. */
static void read_ahead(struct postgres *pg, struct cursor *cursor,
                       const struct tl_db_question *question)
{
    struct tl_db_cursor *base = &cursor->base;

    enter(pg);
    cursor->rows = declare(pg, question, 0);
    cursor->declared = cursor->rows != NULL && PQntuples(cursor->rows) == FETCH_ROWS;
    while (cursor->declared && pg->db.status == TL_OK && next_from_server(pg, cursor))
        (void)tl_db_spool_add(&cursor->spool,
                              &(struct tl_db_row){base->row.count, base->name, base->cell});
    cursor->declared = false;
    send_text(pg, "COMMIT");
    rollback(&pg->db); /* reads the answer; undoes only what failed */
    if (cursor->spool.file != NULL)
        cursor->spooled = tl_db_spool_open(&cursor->spool);
}

static struct tl_db_cursor *open_rows(struct tl_db *db, const struct tl_db_question *question)
{
    struct postgres *pg = (struct postgres *)db;
    struct cursor *cursor = tl_mem_new(1, sizeof *cursor);

    cursor->spool.owner = db;
    if (question->few) {
        cursor->rows = ask(pg, question);
    } else if (pg->in_transaction) {
        cursor->declared = true;
        cursor->number = pg->cursors++;
        cursor->rows = declare(pg, question, cursor->number);
    } else {
        read_ahead(pg, cursor, question);
    }
    return &cursor->base;
}

static bool next_row(struct tl_db_cursor *base)
{
    struct cursor *cursor = (struct cursor *)base;

    if (cursor->spool.file == NULL)
        return next_from_server((struct postgres *)base->db, cursor);
    if (!tl_db_rows_next(cursor->spooled))
        return false;
    base->row = (struct tl_db_row){cursor->spooled->count, (const char *const *)cursor->spool.name,
                                   cursor->spooled->cell};
    return true;
}

static void finish_rows(struct tl_db_cursor *base)
{
    struct cursor *cursor = (struct cursor *)base;
    struct postgres *pg = (struct postgres *)base->db;
    char text[64];

    if (cursor->declared) {
        pg->cursors--;
        TL_FORMAT(text, "CLOSE tally%u", cursor->number);
        send_text(pg, text);
    }
    tl_db_rows_close(&cursor->spooled);
    tl_db_spool_free(&cursor->spool);
    PQclear(cursor->rows);
    tl_mem_free(cursor->blobs);
    tl_mem_free(cursor);
}

/* ---- whole tables ---- */

static void end_copy(struct postgres *pg, bool whole)
{
    PGresult *result;

    if (PQputCopyEnd(pg->server, whole ? NULL : "its source failed") != 1)
        fail(pg, NULL);
    while ((result = PQgetResult(pg->server)) != NULL) {
        if (!is_good(result))
            fail(pg, result);
        PQclear(result);
    }
}

/* Columns stand in the same order: both were made by the same statements. */
static void copy(struct postgres *pg, struct tl_db *from, const char *table)
{
    struct tl_pg_line line = {0};
    TL_EMPTY_TEXT(text);
    PGresult *result;

    tl_text_set(&text, "COPY \"%s\" FROM STDIN", table);
    result = PQexec(pg->server, text);
    if (PQresultStatus(result) == PGRES_COPY_IN) {
        tl_text_set(&text, "SELECT * FROM \"%s\"", table);
        TL_EACH_ROW (row, from, text, NULL, 0) {
            tl_pg_line_set(&line, row);
            if (PQputCopyData(pg->server, line.text, (int)line.len) != 1)
                fail(pg, NULL);
            if (pg->db.status != TL_OK)
                break;
        }
        end_copy(pg, tl_db_status(from, NULL) == TL_OK);
        tl_mem_free(line.text);
    } else {
        fail(pg, result);
    }
    PQclear(result);
}

/* Runs each statement that a query of `from` gives. */
static void run_each(struct tl_db *db, struct tl_db *from, const char *sql, const char *table)
{
    TL_EACH_ROW (row, from, sql, TL_VALUES(table))
        tl_db_script(db, tl_cell_chars(&row->cell[0]));
}

/* Rows that come in any order are sorted into an index at once, not one by one.  Only the indexes
 * that `from` has: any other is a user's. */
#define INDEXES " FROM sqlite_master WHERE type = 'index' AND sql IS NOT NULL AND tbl_name = ?"

static void fill(struct tl_db *db, struct tl_db *from, const char *table)
{
    struct postgres *pg = (struct postgres *)db;

    TL_CHECK(pg->in_transaction);
    run_each(db, from, "SELECT 'DROP INDEX IF EXISTS ' || name" INDEXES, table);
    PQclear(answers(pg));
    forget_unnamed(pg);
    if (db->status != TL_OK)
        return;
    if (PQexitPipelineMode(pg->server) == 1)
        copy(pg, from, table);
    else
        fail(pg, NULL);
    if (PQenterPipelineMode(pg->server) != 1)
        fail(pg, NULL);
    run_each(db, from, "SELECT sql" INDEXES, table);
    TL_TEXT(text, "ANALYZE \"%s\"", table); /* for good plans */
    tl_db_script(db, text);
}

/* ---- opening ---- */

static void close_connection(struct tl_db *db)
{
    struct postgres *pg = (struct postgres *)db;

    tl_mem_free(pg->schema);
    tl_mem_free(pg->settings[false]);
    tl_mem_free(pg->settings[true]);
    tl_mem_free(pg->unnamed);
    PQfinish(pg->server);
    tl_mem_free(pg);
}

#define LOCK "SELECT pg_advisory_xact_lock(hashtext('tallystick ' || OUR_SCHEMA));"

/* Tables that were empty when they were last analyzed are not read whole. */
static void begin_writing(struct tl_db *db)
{
    struct postgres *pg = (struct postgres *)db;

    reconnect(db);
    execute(pg, "BEGIN ISOLATION LEVEL READ COMMITTED READ WRITE");
    send_text(pg, settings_of(pg));
    tl_db_script(db, TL_DB_NOTICE_DEATH LOCK "SET LOCAL enable_seqscan = off");
}

/* Tables must not land in the next schema of the path, which is pg_temp. */
static void make(struct tl_db *db)
{
    begin_writing(db);
    TL_FIRST_ROW (row, db,
                  "SELECT 'CREATE SCHEMA ' || quote_ident(OUR_SCHEMA) WHERE NOT EXISTS (SELECT FROM"
                  " pg_namespace WHERE nspname = OUR_SCHEMA)",
                  NULL, 0)
        tl_db_script(db, tl_cell_chars(&row->cell[0]));
    if (tl_db_number(db, "SELECT current_schema() = OUR_SCHEMA", NULL, 0, 0) != 1)
        tl_db_fail(db, TL_ERR_DENIED, "permission denied for its schema: grant USAGE and CREATE");
    tl_db_script(db, "COMMIT");
}

#define OURS                                                                                       \
    " FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE n.nspname = OUR_SCHEMA"

static const struct tl_db_library library = {
    .script = script,
    .put = put,
    .run = run,
    .open = open_rows,
    .next = next_row,
    .finish = finish_rows,
    .close = close_connection,
    .begin = begin_writing,
    .rollback = rollback,
    .reconnect = reconnect,
    .make = make,
    .how_many = "SELECT count(*)" OURS,
    .is_there = "SELECT count(*)" OURS " AND c.relname = ?",
    .views = "SELECT c.relname" OURS " AND c.relkind = 'v' ORDER BY c.relname",
    .tables = "SELECT c.relname" OURS " AND c.relkind = 'r' ORDER BY c.relname",
    .cascades =
        "SELECT CAST(conrelid AS regclass) FROM pg_constraint WHERE contype = 'f' AND"
        " confdeltype IN ('c', 'n', 'd') AND confrelid IN (SELECT c.oid" OURS " AND c.relname = ?)",
    .keyless = "REPLICA IDENTITY FULL",
    .fill = fill};

/* Nobody waits for ever for another program, nor that one for us should
 * this machine be gone in the middle.  pg_temp comes last, or the temporary tables that another
 * program left on a pooled connection would hide ours. */
#define SETTINGS(synchronous)                                                                      \
    "SELECT set_config('search_path', quote_ident(OUR_SCHEMA) || ', pg_temp', true),"              \
    " set_config('bytea_output', 'hex', true), set_config('synchronous_commit', '" synchronous     \
    "', true),"                                                                                    \
    " set_config('lock_timeout', '60s', true), set_config('jit', 'off', true),"                    \
    " set_config('idle_in_transaction_session_timeout', '10min', true);"

static void silent(void *host, const char *text)
{
    (void)host;
    (void)text;
}

static bool keeps_every_letter(struct postgres *pg)
{
    const char *encoding = PQparameterStatus(pg->server, "server_encoding");

    if (encoding == NULL || strcmp(encoding, "UTF8") == 0)
        return true;
    pg->db.status = tl_why_set(&pg->db.why, TL_ERR_USAGE,
                               "the database stores text as %s, which lacks some characters: "
                               "create one with ENCODING 'UTF8' TEMPLATE template0",
                               encoding);
    return false;
}

/* A server whose machine is gone sends nothing, and is given up after two minutes.  That time also
 * limits how long a busy server may leave data unread, so it exceeds the wait for a lock. */
static const char *const defaults[][2] = {
    {"connect_timeout", "30"},      {"keepalives_idle", "15"},
    {"keepalives_interval", "5"},   {"keepalives_count", "3"},
    {"tcp_user_timeout", "120000"}, {"fallback_application_name", "tally"}};
#define DEFAULTS TL_COUNT(defaults)

/* Connects with what the connection string gives, less its search_path.  Of two values for a key
 * the later counts. */
static void connect_with(struct postgres *pg, PQconninfoOption *given, char *schema)
{
    size_t count = 0;
    const char **keys;
    const char **values;

    while (given[count].keyword != NULL)
        count++;
    keys = tl_mem_new(DEFAULTS + count + 2u, sizeof *keys);
    values = tl_mem_new(DEFAULTS + count + 2u, sizeof *values);
    for (size_t i = 0; i < DEFAULTS; i++) {
        keys[i] = defaults[i][0];
        values[i] = defaults[i][1];
    }
    for (size_t i = 0; i < count; i++) {
        if (given[i].val != NULL && strcmp(given[i].keyword, "options") == 0)
            pg->db.status = tl_db_schema_take(given[i].val, schema, &pg->db.why);
        keys[DEFAULTS + i] = given[i].keyword;
        values[DEFAULTS + i] = given[i].val;
    }
    keys[DEFAULTS + count] = "client_encoding";
    values[DEFAULTS + count] = "UTF8";
    if (pg->db.status == TL_OK)
        pg->server = PQconnectdbParams(keys, values, 0);
    tl_mem_free((void *)keys);
    tl_mem_free((void *)values);
}

/* PGOPTIONS or a service file may name it too.  What the server has for everybody does not count.
 */
static void find_schema(struct postgres *pg, char *schema)
{
    const char *used = PQoptions(pg->server);

    if (schema[0] == '\0' && used != NULL) {
        char *options = tl_mem_copy(used, strlen(used));

        pg->db.status = tl_db_schema_take(options, schema, &pg->db.why);
        tl_mem_free(options);
    }
    pg->schema = tl_pg_literal(schema[0] == '\0' ? "tallystick" : schema);
    pg->settings[false] = tl_pg_sql(pg->schema, "", SETTINGS("off"));
    pg->settings[true] = tl_pg_sql(pg->schema, "", SETTINGS("on"));
}

void tl_db_open_postgres(struct tl_db **out, const char *connection)
{
    PQconninfoOption *given = PQconninfoParse(connection, NULL);
    struct postgres *pg = tl_mem_new(1, sizeof *pg);
    char schema[TL_DB_SCHEMA_MAX] = "";

    *out = &pg->db;
    pg->db.library = &library;
    if (given == NULL) { /* libpq would say the string, password and all */
        tl_db_fail(&pg->db, TL_ERR_USAGE,
                   "the connection string is not understood: write"
                   " postgresql://user@host:port/database, or 'host=... dbname=...',"
                   " and ./ before the name of a file");
        return;
    }
    connect_with(pg, given, schema);
    PQconninfoFree(given);
    if (PQstatus(pg->server) != CONNECTION_OK) {
        char said[TL_WHY_MAX];

        one_line(said, sizeof said, PQerrorMessage(pg->server));
        tl_db_fail(&pg->db, TL_ERR_UNREACHABLE, "%s", said);
        return;
    }
    (void)PQsetNoticeProcessor(pg->server, silent, NULL);
    if (PQenterPipelineMode(pg->server) != 1)
        fail(pg, NULL);
    else if (keeps_every_letter(pg))
        find_schema(pg, schema);
}

void tl_db_postgres_title(char *out, size_t cap, const char *connection)
{
    PQconninfoOption *options = PQconninfoParse(connection, NULL);

    tl_shorten(out, cap, "postgresql:");

    for (const PQconninfoOption *option = options; option != NULL && option->keyword != NULL;
         option++) {
        bool secret = strchr(option->dispchar, '*') != NULL;

        if (option->val != NULL && !secret)
            tl_shorten_more(out, cap, " %s=%s", option->keyword, option->val);
    }
    PQconninfoFree(options);
}
