/* PostgreSQL behind db.h.
 *
 * The connection is always in pipeline mode: what asks for no answer is sent on at once, and the
 * server works on it while the next is made; who wants an answer reads all that are outstanding. */
#include "db_inside.h"

#include "base/mem.h"

#include "tl/check.h"

#include <errno.h>
#include <inttypes.h>
#include <libpq-fe.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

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
    struct {
        const char *sql;
        char *text; /* that stood there */
        bool few;   /* its answer was short the last time */
    } statement[TL_DB_STATEMENTS_MAX];
    size_t statements;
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

    for (size_t i = 0; state != NULL && i < sizeof known / sizeof known[0]; i++)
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
    (void)snprintf(out, cap, "%.*s", (int)len, text);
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
        pg->db.status = tl_why_set(&pg->db.why, TL_ERR_UNREACHABLE,
                                   "the connection to the database is lost (%s); nothing is"
                                   " missing: ask again, and it goes on from there",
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

/* Reads what was answered to everything sent; gives the last answer, or NULL after a failure. */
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
        if (result != NULL && more) {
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
    else if (++pg->unread >= UNREAD_MAX)
        PQclear(answers(pg));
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
        (void)snprintf(values->number[i], sizeof values->number[i], "%" PRId64, cell->number);
        values->value[i] = values->number[i];
    }
}

/* ---- the same SQL ---- */

/* What SQLite's words are called here.  Texts compare as bytes, as they do there. */
static const char *translated(const char *word, size_t len, bool after_as)
{
    if (len == 7 && strncmp(word, "INTEGER", len) == 0)
        return "BIGINT";
    if (len == 4 && strncmp(word, "BLOB", len) == 0)
        return "BYTEA";
    if (len == 4 && strncmp(word, "TEXT", len) == 0 && !after_as)
        return "TEXT COLLATE \"C\"";
    return NULL;
}

/* Length of what stands together at *sql: a word, a text in quotes, or one character. */
static size_t token(const char *sql)
{
    size_t len = strspn(sql, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz_0123456789");

    if (*sql == '\'' || *sql == '"') {
        const char *end = strchr(sql + 1, *sql);

        return end == NULL ? strlen(sql) : (size_t)(end - sql) + 1;
    }
    return len == 0 ? 1 : len;
}

/* The statement with `?` as $1, $2 and so on, behind `before`; to be freed. */
static char *in_their_words(const char *before, const char *sql)
{
    size_t cap = strlen(before) + 4 * strlen(sql) + 16;
    char *out = tl_mem_new(cap, 1);
    size_t at = (size_t)snprintf(out, cap, "%s", before);
    unsigned values = 0;
    bool after_as = false;

    while (*sql != '\0') {
        size_t len = token(sql);
        const char *word = translated(sql, len, after_as);

        if (*sql == '?')
            at += (size_t)snprintf(out + at, cap - at, "$%u", ++values);
        else
            at += (size_t)snprintf(out + at, cap - at, "%.*s",
                                   (int)(word != NULL ? strlen(word) : len),
                                   word != NULL ? word : sql);
        if (*sql != ' ')
            after_as = len == 2 && strncmp(sql, "AS", 2) == 0;
        sql += len;
    }
    return out;
}

/* ---- statements ---- */

/* Its number; the server knows it by that. */
static size_t known(struct postgres *pg, const char *sql, char name[24])
{
    size_t at = 0;

    while (at < pg->statements &&
           (pg->statement[at].sql != sql || strcmp(pg->statement[at].text, sql) != 0))
        at++;
    (void)snprintf(name, 24, "tally%zu", at);
    if (at == TL_DB_STATEMENTS_MAX) {
        pg->db.status = tl_why_set(&pg->db.why, TL_ERR_LIMIT, "too many statements");
    } else if (at == pg->statements) {
        char *theirs = in_their_words("", sql);

        sent(pg, PQsendPrepare(pg->server, name, theirs, 0, NULL));
        pg->statement[at].sql = sql;
        pg->statement[at].text = tl_mem_copy(sql, strlen(sql));
        pg->statements++;
        tl_mem_free(theirs);
    }
    return at;
}

static void put(struct tl_db *db, const struct tl_db_question *question)
{
    struct postgres *pg = (struct postgres *)db;
    struct values values;
    char name[24];

    (void)known(pg, question->sql, name);
    set_values(&values, question);
    if (db->status == TL_OK)
        sent(pg, PQsendQueryPrepared(pg->server, name, (int)question->count, values.value,
                                     values.len, values.binary, 0));
}

static PGresult *ask(struct postgres *pg, const struct tl_db_question *question)
{
    if (pg->unread + 2 >= UNREAD_MAX) /* so that the last answer is this one's */
        PQclear(answers(pg));
    if (pg->db.status == TL_OK)
        put(&pg->db, question);
    return pg->db.status == TL_OK ? answers(pg) : NULL;
}

static int64_t run(struct tl_db *db, const struct tl_db_question *question)
{
    PGresult *result = ask((struct postgres *)db, question);
    int64_t changed = result == NULL ? 0 : strtoll(PQcmdTuples(result), NULL, 10);

    PQclear(result);
    return changed;
}

/* Several statements in one text: only outside the pipeline. */
static void script(struct tl_db *db, const char *sql)
{
    struct postgres *pg = (struct postgres *)db;
    char *theirs = in_their_words("", sql);
    PGresult *result;

    if (pg->unread != 0)
        PQclear(answers(pg));
    if (db->status == TL_OK && PQexitPipelineMode(pg->server) == 1) {
        result = PQexec(pg->server, theirs);
        if (!is_good(result))
            fail(pg, result);
        PQclear(result);
        pg->in_transaction = PQtransactionStatus(pg->server) != PQTRANS_IDLE;
        if (PQenterPipelineMode(pg->server) != 1)
            fail(pg, NULL);
    }
    tl_mem_free(theirs);
}

/* ---- rows ---- */

static uint8_t digit(char hex)
{
    return (uint8_t)(hex <= '9' ? hex - '0' : hex - 'a' + 10);
}

/* `\x0a1b` as bytes, behind those that other cells have in `room`. */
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

static bool show_row(const PGresult *rows, int row, const struct tl_db_visitor *visitor)
{
    const char *name[TL_DB_COLUMNS_MAX];
    struct tl_cell cell[TL_DB_COLUMNS_MAX] = {{.kind = TL_CELL_NONE}};
    size_t count = (size_t)PQnfields(rows);
    size_t bytes = 1;
    uint8_t *room;
    bool more;

    if (count > TL_DB_COLUMNS_MAX)
        count = TL_DB_COLUMNS_MAX;
    for (size_t i = 0; i < count; i++)
        bytes += PQftype(rows, (int)i) == BYTEA ? (size_t)PQgetlength(rows, row, (int)i) / 2 : 0;
    room = tl_mem_new(bytes, 1);
    bytes = 0;
    for (size_t i = 0; i < count; i++) {
        name[i] = PQfname(rows, (int)i);
        cell[i] = cell_of(rows, row, (int)i, room + bytes);
        bytes += cell[i].kind == TL_CELL_BLOB ? cell[i].bytes.len : 0;
    }
    more = visitor->visit(visitor->host, &(struct tl_db_row){count, name, cell});
    tl_mem_free(room);
    return more;
}

/* Frees the rows. */
static bool show(struct postgres *pg, PGresult *rows, const struct tl_db_visitor *visitor)
{
    bool more = rows != NULL;

    for (int i = 0; more && i < PQntuples(rows); i++)
        more = show_row(rows, i, visitor) && pg->db.status == TL_OK;
    PQclear(rows);
    return more;
}

/* An answer of any length comes a part at a time, out of a cursor, which needs a transaction. */
static bool declare(struct postgres *pg, const struct tl_db_question *question, const char *cursor)
{
    char before[64];
    char *theirs;
    struct values values;

    (void)snprintf(before, sizeof before, "DECLARE %s NO SCROLL CURSOR FOR ", cursor);
    theirs = in_their_words(before, question->sql);
    set_values(&values, question);
    if (!pg->in_transaction && pg->cursors == 0)
        sent(pg, PQsendQueryParams(pg->server, "BEGIN", 0, NULL, NULL, NULL, NULL, 0));
    if (pg->db.status == TL_OK)
        sent(pg, PQsendQueryParams(pg->server, theirs, (int)question->count, NULL, values.value,
                                   values.len, values.binary, 0));
    tl_mem_free(theirs);
    return pg->db.status == TL_OK;
}

static PGresult *fetch(struct postgres *pg, const char *cursor)
{
    char text[64];

    (void)snprintf(text, sizeof text, "FETCH " FETCH " FROM %s", cursor);
    if (PQsendQueryParams(pg->server, text, 0, NULL, NULL, NULL, NULL, 0) != 1)
        fail(pg, NULL);
    return pg->db.status == TL_OK ? answers(pg) : NULL;
}

/* True: there were few. */
static bool walk(struct postgres *pg, const struct tl_db_question *question,
                 const struct tl_db_visitor *visitor)
{
    char cursor[24];
    char text[64];
    int parts = 0;
    int count = FETCH_ROWS;
    bool more;

    (void)snprintf(cursor, sizeof cursor, "tally%u", pg->cursors);
    more = declare(pg, question, cursor);
    pg->cursors++;
    for (; more && count == FETCH_ROWS; parts++) {
        PGresult *rows = fetch(pg, cursor);

        count = rows == NULL ? 0 : PQntuples(rows);
        more = show(pg, rows, visitor);
    }
    pg->cursors--;
    (void)snprintf(text, sizeof text, "CLOSE %s", cursor);
    if (!pg->in_transaction && pg->cursors == 0)
        (void)snprintf(text, sizeof text, "COMMIT");
    if (pg->db.status == TL_OK)
        sent(pg, PQsendQueryParams(pg->server, text, 0, NULL, NULL, NULL, NULL, 0));
    return parts <= 1 && count < FETCH_ROWS;
}

static void each(struct tl_db *db, const struct tl_db_question *question,
                 const struct tl_db_visitor *visitor)
{
    struct postgres *pg = (struct postgres *)db;
    char name[24];
    size_t at = known(pg, question->sql, name);

    if (db->status != TL_OK)
        return;
    if (pg->statement[at].few)
        (void)show(pg, ask(pg, question), visitor);
    else
        pg->statement[at].few = walk(pg, question, visitor);
}

/* ---- whole tables ---- */

/* A line of COPY's text format. */
struct line {
    struct postgres *pg;
    char *text;
    size_t len;
    size_t cap;
};

static char *room_for(struct line *line, size_t more)
{
    line->text = tl_mem_grow(line->text, &line->cap, line->len + more, 1);
    return line->text + line->len;
}

/* How a letter is written behind a backslash; 0: as it is. */
static char escaped(uint8_t letter)
{
    switch (letter) {
    case '\\':
        return '\\';
    case '\n':
        return 'n';
    case '\r':
        return 'r';
    case '\t':
        return 't';
    default:
        return 0;
    }
}

static void add_text(struct line *line, struct tl_bytes text)
{
    char *at = room_for(line, 2 * text.len);

    for (size_t i = 0; i < text.len; i++) {
        char other = escaped(text.ptr[i]);

        if (other != 0)
            *at++ = '\\';
        *at++ = other != 0 ? other : (char)text.ptr[i];
    }
    line->len = (size_t)(at - line->text);
}

static void add_cell(struct line *line, const struct tl_cell *cell)
{
    char *at = room_for(line, 2 * cell->bytes.len + 32);

    switch (cell->kind) {
    case TL_CELL_NONE:
        line->len += (size_t)snprintf(at, 32, "\\N");
        break;
    case TL_CELL_INT:
        line->len += (size_t)snprintf(at, 32, "%" PRId64, cell->number);
        break;
    case TL_CELL_TEXT:
        add_text(line, cell->bytes);
        break;
    case TL_CELL_BLOB:
        line->len += (size_t)snprintf(at, 32, "\\\\x");
        tl_hex(line->text + line->len, cell->bytes);
        line->len += 2 * cell->bytes.len;
        break;
    }
}

static bool copy_row(void *host, const struct tl_db_row *row)
{
    struct line *line = host;

    line->len = 0;
    for (size_t i = 0; i < row->count; i++) {
        add_cell(line, &row->cell[i]);
        *room_for(line, 1) = i + 1 == row->count ? '\n' : '\t';
        line->len++;
    }
    if (PQputCopyData(line->pg->server, line->text, (int)line->len) != 1)
        fail(line->pg, NULL);
    return line->pg->db.status == TL_OK;
}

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

/* Rows that come in any order are sorted into an index at once, not one by one. */
#define INDEXES                                                                                    \
    " FROM pg_indexes WHERE schemaname = current_schema() AND tablename = '%s'"                    \
    " AND indexdef NOT LIKE 'CREATE UNIQUE%%'"
static const char drop_indexes[] =
    "DO $$ DECLARE one text; BEGIN"
    " PERFORM set_config('tallystick.indexes', coalesce(string_agg(indexdef, ';'), ''), "
    "true)" INDEXES "; FOR one IN SELECT indexname" INDEXES
    " LOOP EXECUTE format('DROP INDEX %%I', one); END LOOP;"
    " END $$";
static const char make_indexes[] = "DO $$ BEGIN IF current_setting('tallystick.indexes') <> '' THEN"
                                   " EXECUTE current_setting('tallystick.indexes'); END IF; END $$;"
                                   "ANALYZE "; /* so that questions are planned well */

/* Columns stand in the same order: both were made by the same statements. */
static void copy(struct postgres *pg, struct tl_db *from, const char *table)
{
    struct line line = {.pg = pg};
    char text[128];
    PGresult *result;

    (void)snprintf(text, sizeof text, "COPY \"%s\" FROM STDIN", table);
    result = PQexec(pg->server, text);
    if (PQresultStatus(result) == PGRES_COPY_IN) {
        (void)snprintf(text, sizeof text, "SELECT * FROM \"%s\"", table);
        tl_db_each(from, text, NULL, 0, &(struct tl_db_visitor){copy_row, &line});
        end_copy(pg, tl_db_status(from, NULL) == TL_OK);
        tl_mem_free(line.text);
    } else {
        fail(pg, result);
    }
    PQclear(result);
}

static void fill(struct tl_db *db, struct tl_db *from, const char *table)
{
    struct postgres *pg = (struct postgres *)db;
    char text[1024];

    (void)snprintf(text, sizeof text, drop_indexes, table, table);
    script(db, text);
    if (db->status != TL_OK || PQexitPipelineMode(pg->server) != 1)
        return;
    copy(pg, from, table);
    if (PQenterPipelineMode(pg->server) != 1)
        fail(pg, NULL);
    (void)snprintf(text, sizeof text, "%s\"%s\"", make_indexes, table);
    if (db->status == TL_OK)
        script(db, text);
}

/* ---- opening ---- */

static void close_connection(struct tl_db *db)
{
    struct postgres *pg = (struct postgres *)db;

    for (size_t i = 0; i < pg->statements; i++)
        tl_mem_free(pg->statement[i].text);
    PQfinish(pg->server);
    tl_mem_free(pg);
}

#define BEGIN                                                                                      \
    "BEGIN ISOLATION LEVEL READ COMMITTED READ WRITE;"                                             \
    "SELECT pg_advisory_xact_lock(hashtext('tallystick ' || current_setting('search_path')))"

/* Tables that were empty when a statement was planned are not read whole later. */
static void begin_writing(struct tl_db *db)
{
    script(db, BEGIN "; SET LOCAL enable_seqscan = off");
}

static const struct tl_db_library library = {
    .script = script,
    .put = put,
    .run = run,
    .each = each,
    .close = close_connection,
    .begin = begin_writing,
    .make = BEGIN ";"
                  "DO $$ BEGIN IF current_schema() IS NULL THEN"
                  " EXECUTE 'CREATE SCHEMA ' || current_setting('search_path'); END IF; END $$;"
                  "COMMIT",
    .how_many = "SELECT count(*) FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace"
                " WHERE n.nspname = current_schema()",
    .is_there = "SELECT count(*) FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace"
                " WHERE n.nspname = current_schema() AND c.relname = ?",
    .views = "SELECT c.relname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace"
             " WHERE n.nspname = current_schema() AND c.relkind = 'v' ORDER BY c.relname",
    .tables = "SELECT c.relname FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace"
              " WHERE n.nspname = current_schema() AND c.relkind = 'r' ORDER BY c.relname",
    .fill = fill};

/* Nobody waits for the disk (db.h), nor for ever for another program, nor that one for us should
 * this machine be gone in the middle.  The schema: what the connection string's options ask for,
 * not what the server has for everybody. */
static const char session[] =
    "SET synchronous_commit = off; SET lock_timeout = '60s';"
    "SET idle_in_transaction_session_timeout = '10min'; SET jit = off;"
    "SELECT set_config('search_path', quote_ident(CASE source WHEN 'client'"
    " THEN (parse_ident(split_part(setting, ',', 1)))[1] ELSE 'tallystick' END), false)"
    " FROM pg_settings WHERE name = 'search_path'";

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
                               "the database stores text as %s, which has not every letter: make"
                               " one with ENCODING 'UTF8' TEMPLATE template0",
                               encoding);
    return false;
}

static bool is_readable(const char *connection)
{
    PQconninfoOption *options = PQconninfoParse(connection, NULL);

    PQconninfoFree(options);
    return options != NULL;
}

void tl_db_open_postgres(struct tl_db **out, const char *connection)
{
    /* What stands before the connection string gives way to it, what stands behind does not. */
    static const char *const keys[] = {"connect_timeout", "dbname", "fallback_application_name",
                                       "client_encoding", NULL};
    const char *const values[] = {"30", connection, "tally", "UTF8", NULL};
    struct postgres *pg = tl_mem_new(1, sizeof *pg);

    *out = &pg->db;
    pg->db.library = &library;
    if (!is_readable(connection)) { /* libpq would say the string, password and all */
        pg->db.status =
            tl_why_set(&pg->db.why, TL_ERR_USAGE,
                       "the connection string is not understood: write"
                       " postgresql://user@host:port/database, or 'host=... dbname=...',"
                       " and ./ before the name of a file");
        return;
    }
    pg->server = PQconnectdbParams(keys, values, 1);
    if (PQstatus(pg->server) != CONNECTION_OK) {
        char said[TL_WHY_MAX];

        one_line(said, sizeof said, PQerrorMessage(pg->server));
        pg->db.status = tl_why_set(&pg->db.why, TL_ERR_UNREACHABLE, "%s", said);
        return;
    }
    (void)PQsetNoticeProcessor(pg->server, silent, NULL);
    if (PQenterPipelineMode(pg->server) == 1 && keeps_every_letter(pg))
        tl_db_script(&pg->db, session);
}

void tl_db_postgres_title(char *out, size_t cap, const char *connection)
{
    PQconninfoOption *options = PQconninfoParse(connection, NULL);
    size_t at = (size_t)snprintf(out, cap, "postgresql:");

    for (const PQconninfoOption *option = options; option != NULL && option->keyword != NULL;
         option++) {
        bool secret = strchr(option->dispchar, '*') != NULL;

        if (option->val != NULL && !secret && at < cap)
            at += (size_t)snprintf(out + at, cap - at, " %s=%s", option->keyword, option->val);
    }
    PQconninfoFree(options);
}
