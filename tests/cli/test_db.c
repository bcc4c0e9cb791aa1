/* The door to databases, as far as it needs no server; and passwords that nobody is to see. */
#include "base/mem.h"
#include "call/process_title.h"
#include "db/db.h"
#include "db/db_load.h"
#include "db/private.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

static void a_server_is_told_from_a_file(void **state)
{
    (void)state;
    assert_true(tl_db_is_server("postgresql://me@db.example/ledger"));
    assert_true(tl_db_is_server("postgres://db.example"));
    assert_true(tl_db_is_server("host=/run/postgresql dbname=ledger"));
    assert_true(tl_db_is_server("dbname = ledger"));
    assert_false(tl_db_is_server("mine.db"));
    assert_false(tl_db_is_server("./host=x"));
    assert_false(tl_db_is_server("/srv/a=b.db"));
    assert_false(tl_db_is_server(""));
}

static void a_title_has_no_password(void **state)
{
    static const char *const strings[] = {
        "postgresql://me:Geheim@db.example/ledger", "host=db.example password=Geheim",
        "host=db.example password='Geheim", "postgresql://me:Geheim@db.example:port:x/ledger?what"};
    char title[256];

    (void)state;
    for (size_t i = 0; i < sizeof strings / sizeof strings[0]; i++) {
        tl_db_title(title, sizeof title, strings[i]);
        assert_int_equal(strncmp(title, "postgresql:", 11), 0);
        assert_null(strstr(title, "Geheim"));
    }
    tl_db_title(title, sizeof title, "mine.db");
    assert_string_equal(title, "mine.db");
}

static void others_see_no_password(void **state)
{
    char words[5][80] = {"tally", "--book=postgresql://me:Geheim@db/x", "host=db password=Geheim",
                         "mine.db", "host = db password  = Geheim"};
    char *argv[] = {words[0], words[1], words[2], words[3], words[4]};

    (void)state;
    tl_process_title_clean(5, argv);
    assert_string_equal(argv[1], "--book=postgresql://me:Geheim@db/x");
    assert_string_equal(argv[2], "host=db password=Geheim");
    assert_string_equal(words[1], "--book=postgresql://**************");
    assert_string_equal(words[2], "host=db password=******");
    assert_ptr_equal(argv[3], words[3]);
    assert_null(strstr(words[4], "Geheim"));
    assert_string_equal(words[3], "mine.db");
    tl_mem_free(argv[1]); /* main's live as long as the program */
    tl_mem_free(argv[2]);
    tl_mem_free(argv[4]);
}

static struct tl_db *with_table(void)
{
    struct tl_why why = {0};
    struct tl_db *db;

    assert_int_equal(tl_db_open(&db, NULL, &why), TL_OK);
    assert_true(tl_db_is_empty(db));
    tl_db_script(db, "CREATE TABLE one (a INTEGER); CREATE TABLE two (a INTEGER)");
    assert_true(tl_db_has(db, "two"));
    return db;
}

static void the_first_failure_stays(void **state)
{
    const struct tl_cell cell = tl_cell_int(7);
    struct tl_db *db = with_table();
    struct tl_why why = {0};

    (void)state;
    tl_db_put(db, "INSERT INTO one VALUES (?)", &cell, 1);
    assert_int_equal(tl_db_status(db, &why), TL_OK);
    tl_db_put(db, "INSERT INTO none VALUES (?)", &cell, 1);
    assert_int_equal(tl_db_run(db, "INSERT INTO one VALUES (?)", &cell, 1), 0);
    assert_int_equal(tl_db_number(db, "SELECT count(*) FROM one", NULL, 0, -1), -1);
    assert_int_equal(tl_db_status(db, &why), TL_ERR_USAGE);
    assert_non_null(strstr(why.text, "none"));
    tl_db_close(db);
}

/* A text that is made anew at the same place is another statement. */
static void a_statement_is_known_by_its_text(void **state)
{
    struct tl_db *db = with_table();
    char sql[64];

    (void)state;
    tl_db_script(db, "INSERT INTO one VALUES (1); INSERT INTO two VALUES (2)");
    (void)snprintf(sql, sizeof sql, "SELECT a FROM one");
    assert_int_equal(tl_db_number(db, sql, NULL, 0, 0), 1);
    (void)snprintf(sql, sizeof sql, "SELECT a FROM two");
    assert_int_equal(tl_db_number(db, sql, NULL, 0, 0), 2);
    tl_db_close(db);
}

static void a_failure_ends_with_its_operation(void **state)
{
    struct tl_db *db = with_table();

    (void)state;
    for (int64_t i = 0; i < 200; i++) {
        tl_db_begin(db);
        tl_db_script(db, "INSERT INTO one VALUES (1); INSERT INTO none VALUES (1)");
        assert_int_equal(tl_db_status(db, NULL), TL_ERR_USAGE);
        tl_db_reset(db);
        tl_db_script(db, "INSERT INTO one VALUES (2)");
        assert_int_equal(tl_db_number(db, "SELECT count(*) FROM one", NULL, 0, -1), i + 1);
    }
    tl_db_close(db);
}

struct visits {
    struct tl_db *db;
    int64_t sum;
};

static void ask_much(struct visits *visits, const struct tl_db_row *row)
{
    char sql[32];

    for (int i = 0; i < 1000; i++) {
        (void)snprintf(sql, sizeof sql, "SELECT %d", i);
        assert_int_equal(tl_db_number(visits->db, sql, NULL, 0, -1), i);
    }
    visits->sum += row->cell[0].number;
}

/* The statement whose rows are being read is the oldest, and stays. */
static void statements_give_way(void **state)
{
    struct visits visits = {with_table(), 0};

    (void)state;
    tl_db_script(visits.db, "INSERT INTO one VALUES (1), (2), (4)");
    TL_EACH_ROW (row, visits.db, "SELECT a FROM one", NULL, 0)
        ask_much(&visits, row);
    assert_int_equal(tl_db_status(visits.db, NULL), TL_OK);
    assert_int_equal(visits.sum, 7);
    tl_db_close(visits.db);
}

static void a_schema_is_read_from_the_options(void **state)
{
    /* Options, the schema (NULL: refused), what is left for the server. */
    static const char *const cases[][3] = {
        {"-csearch_path=Acme,public", "acme", ""},
        {"-c jit=off -c search_path=\"My\\ \"\"B,\"\"\" -cx=1", "My \"B,\"", "-c jit=off -cx=1"},
        {"--search-path=o'neil", "o'neil", ""},
        {"-cjit=off -c", "", "-cjit=off -c"},
        {"-csearch_path=\"open", NULL, NULL},
        {"-csearch_path=two\\ words", NULL, NULL},
        {"-csearch_path=", NULL, NULL}};

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char schema[TL_DB_SCHEMA_MAX] = "";
        char options[128];

        (void)snprintf(options, sizeof options, "%s", cases[i][0]);
        assert_int_equal(tl_db_schema_take(options, schema, NULL),
                         cases[i][1] == NULL ? TL_ERR_USAGE : TL_OK);
        if (cases[i][1] == NULL)
            continue;
        assert_string_equal(schema, cases[i][1]);
        assert_string_equal(options, cases[i][2]);
    }
}

/* ---- two writers ---- */

static int make_file(void **state)
{
    static char path[32];
    int fd;

    (void)snprintf(path, sizeof path, "/tmp/tally-db-XXXXXX");
    fd = mkstemp(path);
    *state = path;
    return fd < 0 ? -1 : close(fd);
}

static int remove_file(void **state)
{
    return unlink(*state);
}

/* One that waits for a second where the program waits for a minute. */
static struct tl_db *impatient(const char *path)
{
    struct tl_why why = {0};
    struct tl_db *db;

    assert_int_equal(tl_db_open(&db, path, &why), TL_OK);
    tl_db_script(db, "PRAGMA busy_timeout = 1000");
    return db;
}

static struct tl_db *writing(const char *path)
{
    struct tl_db *db = impatient(path);

    tl_db_make(db);
    tl_db_script(db, "CREATE TABLE one (a INTEGER)");
    tl_db_begin(db);
    return db;
}

static void a_writer_that_is_stuck_is_told(void **state)
{
    struct tl_db *stuck = writing(*state);
    struct tl_db *other = impatient(*state);
    struct tl_why why = {0};

    tl_db_begin(other);
    assert_int_equal(tl_db_status(other, &why), TL_ERR_FULL);
    assert_non_null(strstr(why.text, "another program"));
    tl_db_close(other);
    tl_db_close(stuck);
}

static void write_on_and_on(const char *path, int begun)
{
    static const struct timespec pause = {0, 50000000};
    struct tl_db *db = writing(path);

    (void)close(begun);
    for (int i = 0; i < 50; i++) {
        (void)nanosleep(&pause, NULL);
        tl_db_script(db, "INSERT INTO one VALUES (1); COMMIT");
        tl_db_begin(db);
    }
    tl_db_close(db);
    _exit(0);
}

static void a_writer_that_gets_on_is_waited_for(void **state)
{
    struct tl_why why = {0};
    struct tl_db *db;
    int begun[2];
    char nothing;
    pid_t writer;

    assert_int_equal(pipe(begun), 0);
    writer = fork();
    assert_true(writer >= 0);
    if (writer == 0)
        write_on_and_on(*state, begun[1]);
    (void)close(begun[1]);
    assert_int_equal(read(begun[0], &nothing, 1), 0);
    (void)close(begun[0]);
    db = impatient(*state);
    tl_db_begin(db);
    tl_db_script(db, "COMMIT");
    assert_int_equal(waitpid(writer, NULL, 0), writer);
    assert_int_equal(tl_db_status(db, &why), TL_OK);
    assert_int_equal(tl_db_number(db, "SELECT count(*) FROM one", NULL, 0, 0), 50);
    tl_db_close(db);
}

static void put_number(struct tl_db *db, const char *sql, int64_t number)
{
    const struct tl_cell cell = tl_cell_int(number);

    tl_db_put(db, sql, &cell, 1);
}

/* More bytes than the queue holds, more texts than it knows, and a value larger than a chunk. */
static void queued_statements_keep_their_order_and_values(void **state)
{
    static char text[200000];
    struct tl_db *db;
    char sql[96];

    (void)state;
    assert_int_equal(tl_db_open(&db, NULL, NULL), TL_OK);
    tl_db_script(db, "CREATE TABLE rows (n, text); CREATE TABLE copies (n)");
    tl_db_much(db, true);
    tl_db_begin(db);
    for (int i = 0; i < 3000; i++) {
        const size_t len = i == 2700 ? sizeof text : 4000u;

        (void)snprintf(sql, sizeof sql, "INSERT INTO rows VALUES (%d + ?, ?)", i < 2800 ? 0 : i);
        memset(text, 'a' + i % 26, len);
        tl_db_put(db, sql,
                  (const struct tl_cell[]){tl_cell_int(i < 2800 ? i : 0),
                                           tl_cell_bytes(tl_bytes(text, len))},
                  2);
    }
    TL_EACH_ROW (row, db,
                 "SELECT n FROM rows WHERE n = rowid - 1 AND length(text) >= 4000 AND"
                 " trim(text, char(97 + n % 26)) = ''",
                 NULL, 0)
        put_number(db, "INSERT INTO copies VALUES (?)", row->cell[0].number);
    tl_db_script(db, "COMMIT");
    assert_int_equal(tl_db_number(db, "SELECT count(*) FROM copies", NULL, 0, 0), 3000);
    tl_db_close(db);
}

static void a_queued_failure_prevents_the_commit(void **state)
{
    static const char insert[] = "INSERT INTO once VALUES (?)";
    struct tl_why why = {0};
    struct tl_db *db;

    (void)state;
    assert_int_equal(tl_db_open(&db, NULL, NULL), TL_OK);
    tl_db_script(db, "CREATE TABLE once (n UNIQUE)");
    tl_db_much(db, true);
    tl_db_begin(db);
    for (int64_t i = 0; i < 9000; i++)
        put_number(db, insert, i == 10 ? 9 : i);
    tl_db_script(db, "COMMIT");
    assert_int_equal(tl_db_status(db, &why), TL_ERR_STORE);
    assert_non_null(strstr(why.text, "UNIQUE"));
    tl_db_reset(db);
    tl_db_begin(db);
    put_number(db, insert, 1);
    tl_db_rollback(db);
    put_number(db, insert, 2);
    assert_int_equal(tl_db_number(db, "SELECT sum(n) FROM once", NULL, 0, 0), 2);
    put_number(db, insert, 2); /* outside a transaction it fails at once */
    assert_int_equal(tl_db_status(db, &why), TL_ERR_STORE);
    tl_db_close(db);
}

/* ---- rows in bundles ---- */

/* Each table's rows depend on the order of its statements, and `sums` on that of all. */
static struct tl_db *written(uint32_t seed, bool queued)
{
    static const char *const sql[] = {
        "INSERT INTO a VALUES (?, ?)",
        "INSERT INTO b VALUES (?, ?) ON CONFLICT (k) DO NOTHING",
        "INSERT INTO c (k, v) VALUES (?, ?) ON CONFLICT (k) DO UPDATE SET v = excluded.v - c.v",
        "INSERT INTO a (v, k) VALUES (?, ?)",
        "INSERT INTO \"a\" VALUES (?, ?)",
        "INSERT INTO b VALUES (?, NULL) ON CONFLICT (k) DO UPDATE SET v = ?",
        "UPDATE c SET v = v + ? WHERE k < ?",
        "DELETE FROM b WHERE k BETWEEN ? AND ?",
        "INSERT INTO sums VALUES (?, (SELECT count(*) + ? FROM a))"};
    struct tl_db *db;

    assert_int_equal(tl_db_open(&db, NULL, NULL), TL_OK);
    tl_db_script(db, "CREATE TABLE a (k, v); CREATE TABLE b (k UNIQUE, v);"
                     "CREATE TABLE c (k UNIQUE, v); CREATE TABLE sums (k, v)");
    tl_db_roomy(db, queued);
    tl_db_begin(db);
    for (int i = 0; i < 5000; i++) {
        uint32_t draw[4];

        for (size_t k = 0; k < 4; k++) {
            seed = seed * 1664525u + 1013904223u;
            draw[k] = seed >> 16;
        }
        tl_db_put(db, sql[draw[0] % (draw[1] % 20 == 0 ? sizeof sql / sizeof sql[0] : 3)],
                  (const struct tl_cell[]){tl_cell_int(draw[2] % 200), tl_cell_int(draw[3] % 200)},
                  2);
    }
    tl_db_script(db, "COMMIT");
    assert_int_equal(tl_db_status(db, NULL), TL_OK);
    return db;
}

static void bundles_give_the_same_tables(void **state)
{
    static const char *const tables[] = {"a", "b", "c", "sums"};

    (void)state;
    for (uint32_t seed = 1; seed <= 8; seed++) {
        struct tl_db *plain = written(seed, false);
        struct tl_db *queued = written(seed, true);

        for (size_t i = 0; i < sizeof tables / sizeof tables[0]; i++) {
            char sql[96];

            (void)snprintf(sql, sizeof sql,
                           "SELECT sum(rowid * (1009 * k + coalesce(v, 7))) FROM %s", tables[i]);
            assert_int_equal(tl_db_number(plain, sql, NULL, 0, -1),
                             tl_db_number(queued, sql, NULL, 0, -2));
        }
        tl_db_close(plain);
        tl_db_close(queued);
    }
}

static void count_statement(void *host, const struct tl_db_question *question)
{
    (void)question;
    ++*(int *)host;
}

static void rows_share_statements(void **state)
{
    const struct tl_cell cell = tl_cell_int(1);
    const struct tl_db_question row = {"INSERT INTO one (a, b) VALUES (?, NULL)", &cell, 1, false};
    struct tl_db_bundle *bundle = tl_db_bundle_new(row.sql);
    int statements = 0;
    struct tl_db_bundles all = {.run = count_statement, .host = &statements};

    (void)state;
    for (int i = 0; i < 16 + 4 + 1; i++)
        tl_db_bundles_put(&all, bundle, &row);
    tl_db_bundles_flush(&all);
    assert_int_equal(statements, 3);
    tl_db_bundle_free(bundle);
}

static void a_statement_that_fails_halfway_changes_nothing(void **state)
{
    struct tl_db *db = with_table();

    (void)state;
    tl_db_script(db, "CREATE UNIQUE INDEX once ON one (a); INSERT INTO one VALUES (1), (2), (12)");
    for (int in_transaction = 0; in_transaction < 2; in_transaction++) {
        if (in_transaction)
            tl_db_begin(db);
        put_number(db, "UPDATE one SET a = a + ?", 10);
        put_number(db, "INSERT INTO one VALUES (?)", 100);
        assert_int_equal(tl_db_status(db, NULL), TL_ERR_STORE);
        tl_db_reset(db);
        assert_int_equal(tl_db_number(db, "SELECT sum(a) FROM one", NULL, 0, 0), 15);
    }
    tl_db_close(db);
}

/* ---- the pool of pages ---- */

static void lent_pages_outlast_the_pools_users(void **state)
{
    enum { PAGES = 3000 };
    static const size_t bytes[] = {4096 + 272, 8192 + 272};
    static uint8_t *page[PAGES];

    (void)state;
    assert_null(tl_page_pool_take(bytes[0]));
    assert_int_equal(tl_page_pool_size(page), 0);
    for (size_t round = 0; round < 3; round++) {
        tl_page_pool_join();
        assert_null(tl_page_pool_take(100));
        for (size_t i = 0; i < PAGES; i++) {
            if (page[i] == NULL)
                page[i] = memset(tl_page_pool_take(bytes[i % 2]), (int)(i % 251), bytes[i % 2]);
        }
        for (size_t i = 0; i < PAGES; i++) {
            assert_true(tl_page_pool_size(page[i]) >= bytes[i % 2]);
            assert_true(page[i][0] == i % 251 && page[i][bytes[i % 2] - 1u] == i % 251);
            if (round < 2 && i < PAGES / 3 && i % 7 == round)
                continue;
            tl_page_pool_give(page[i]);
            page[i] = NULL;
        }
        tl_page_pool_leave();
    }
}

/* Some of them begin in the pool, and then grow. */
static void texts_may_have_the_size_of_a_page(void **state)
{
    static char text[4500];
    struct tl_db *db = with_table();

    (void)state;
    memset(text, 'a', sizeof text);
    tl_db_roomy(db, true);
    for (size_t len = 4000; len < sizeof text; len += 20) {
        const struct tl_cell cell = tl_cell_bytes(tl_bytes(text, len));

        assert_int_equal(tl_db_number(db, "SELECT length(replace(?, 'a', 'bcd'))", &cell, 1, 0),
                         3 * len);
    }
    tl_db_close(db);
}

/* A backup copies each row so. */
static void an_empty_blob_is_written_as_it_was_read(void **state)
{
    struct tl_db *db = with_table();
    int64_t is_null = -1;

    (void)state;
    TL_FIRST_ROW (row, db, "SELECT x''", NULL, 0)
        is_null = tl_db_number(db, "SELECT ? IS NULL", row->cell, 1, -1);
    assert_int_equal(is_null, 0);
    tl_db_close(db);
}

/* ---- indexes afterward ---- */

static int64_t indexes(struct tl_db *db)
{
    return tl_db_number(db, "SELECT count(*) FROM sqlite_master WHERE type = 'index'", NULL, 0, -1);
}

static void assert_sound(struct tl_db *db)
{
    assert_int_equal(
        tl_db_number(db, "SELECT integrity_check = 'ok' FROM pragma_integrity_check", NULL, 0, 0),
        1);
}

/* Returns how many indexes there were meanwhile.  The last row is `last`. */
static int64_t load_rows(struct tl_db *db, int64_t first, int64_t rows, int64_t last)
{
    struct tl_db_load load;
    int64_t meanwhile;

    tl_db_begin(db);
    load = tl_db_load_begin(db, "t", (uint64_t)rows);
    meanwhile = indexes(db);
    for (int64_t i = 0; i < rows; i++)
        put_number(db, "INSERT INTO t VALUES (?)", i + 1 < rows ? first + i : last);
    tl_db_load_end(&load);
    tl_db_script(db, "COMMIT");
    return meanwhile;
}

static void a_load_leaves_the_indexes_as_they_were(void **state)
{
    struct tl_db *db;

    (void)state;
    assert_int_equal(tl_db_open(&db, NULL, NULL), TL_OK);
    tl_db_script(db, "CREATE TABLE t (n); CREATE UNIQUE INDEX once ON t (n);"
                     "create index if not exists \"a \"\"user's\" ON t (-n) WHERE n > 5;"
                     "CREATE TABLE other (n); CREATE INDEX of_other ON other (n)");
    tl_db_roomy(db, true);
    assert_int_equal(load_rows(db, 0, 10, -1), 3);
    assert_int_equal(load_rows(db, 10, TL_DB_LOAD_ROWS_MIN, -2), 2);
    assert_int_equal(tl_db_number(db, "PRAGMA cache_size", NULL, 0, 0), -32768);
    assert_int_equal(load_rows(db, 10000, TL_DB_LOAD_ROWS_MIN, -3), 3); /* the table has more */
    assert_int_equal(load_rows(db, 20000, 9000, -1), 2);
    assert_int_equal(tl_db_status(db, NULL), TL_ERR_STORE);
    tl_db_reset(db);
    assert_int_equal(indexes(db), 3);
    assert_int_equal(tl_db_number(db, "SELECT count(*) FROM t", NULL, 0, 0),
                     10 + 2 * TL_DB_LOAD_ROWS_MIN);
    assert_sound(db);
    tl_db_close(db);
}

/* ---- checkpoints beside the writer ---- */

static off_t size_of(const char *path, const char *ending)
{
    char name[512];
    struct stat about;

    (void)snprintf(name, sizeof name, "%s%s", path, ending);
    assert_int_equal(stat(name, &about), 0);
    return about.st_size;
}

/* With pages this small, each transaction is large. */
static void large_commits_reach_the_file_while_it_is_written(void **state)
{
    char path[256];
    struct tl_db *db;

    (void)snprintf(path, sizeof path, "%s-small", (const char *)*state);
    assert_int_equal(tl_db_open(&db, path, NULL), TL_OK);
    tl_db_script(db, "PRAGMA page_size = 512");
    tl_db_make(db);
    tl_db_script(db, "CREATE TABLE t (n PRIMARY KEY, filler)");
    tl_db_much(db, true);
    for (int64_t i = 0; i < 20; i++) {
        tl_db_begin(db);
        put_number(db, "INSERT INTO t VALUES (?, zeroblob(5000000))", i);
        put_number(db, "UPDATE t SET filler = NULL WHERE n = ?", i - 1);
        tl_db_script(db, "COMMIT");
        for (int tries = 0; size_of(path, "") < 5000000; tries++) {
            assert_true(tries < 60000);
            (void)nanosleep(&(struct timespec){.tv_nsec = 1000000}, NULL);
        }
    }
    assert_true(size_of(path, "-wal") < 160000000);
    tl_db_close(db);
    assert_int_equal(tl_db_open(&db, path, NULL), TL_OK);
    assert_int_equal(tl_db_number(db, "SELECT sum(n) + sum(length(filler)) FROM t", NULL, 0, 0),
                     5000190);
    assert_sound(db);
    tl_db_close(db);
    assert_int_equal(unlink(path), 0);
}

static void small_commits_reuse_the_log(void **state)
{
    struct tl_db *db;

    assert_int_equal(tl_db_open(&db, *state, NULL), TL_OK);
    tl_db_make(db);
    tl_db_script(db, "CREATE TABLE filled (n PRIMARY KEY, filler)");
    for (int64_t i = 0; i < 300; i++)
        put_number(db, "INSERT INTO filled VALUES (?, zeroblob(100000))", i);
    assert_true(size_of(*state, "") > 20000000);
    assert_true(size_of(*state, "-wal") < 10000000);
    assert_sound(db);
    tl_db_close(db);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_server_is_told_from_a_file),
        cmocka_unit_test(a_title_has_no_password),
        cmocka_unit_test(others_see_no_password),
        cmocka_unit_test(the_first_failure_stays),
        cmocka_unit_test(a_statement_is_known_by_its_text),
        cmocka_unit_test(a_failure_ends_with_its_operation),
        cmocka_unit_test(statements_give_way),
        cmocka_unit_test(queued_statements_keep_their_order_and_values),
        cmocka_unit_test(a_queued_failure_prevents_the_commit),
        cmocka_unit_test(bundles_give_the_same_tables),
        cmocka_unit_test(rows_share_statements),
        cmocka_unit_test(a_statement_that_fails_halfway_changes_nothing),
        cmocka_unit_test(lent_pages_outlast_the_pools_users),
        cmocka_unit_test(texts_may_have_the_size_of_a_page),
        cmocka_unit_test(an_empty_blob_is_written_as_it_was_read),
        cmocka_unit_test(a_load_leaves_the_indexes_as_they_were),
        cmocka_unit_test_setup_teardown(large_commits_reach_the_file_while_it_is_written, make_file,
                                        remove_file),
        cmocka_unit_test_setup_teardown(small_commits_reuse_the_log, make_file, remove_file),
        cmocka_unit_test(a_schema_is_read_from_the_options),
        cmocka_unit_test_setup_teardown(a_writer_that_is_stuck_is_told, make_file, remove_file),
        cmocka_unit_test_setup_teardown(a_writer_that_gets_on_is_waited_for, make_file,
                                        remove_file),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
