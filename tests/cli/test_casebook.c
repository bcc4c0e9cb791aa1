/* Records of cases in a book that several programs follow, each by a node of its own; records
 * that do not decode; one handle for many reports. */
#include "base/mem.h"
#include "report/report.h"
#include "reporting/policies.h"
#include "reporting/private.h"
#include "reporting/rows.h"
#include "reporting/schema.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

static const struct tl_id id = {{0xca, 0x5e}};
static const struct tl_genesis nobody;

static struct tl_db *tables(void)
{
    struct tl_why why = {0};
    struct tl_db *db;

    assert_int_equal(tl_db_open(&db, NULL, &why), TL_OK);
    tl_book_tables_make(db);
    return db;
}

/* What a page of a node at that height says of the case; no leaves: it is the member's no more. */
static void page(struct tl_casebook *book, uint64_t height, uint32_t leaves)
{
    static uint8_t bytes[TL_CASE_BYTES_MAX];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_case c = {.id = id, .leaves = leaves};

    if (leaves != 0)
        tl_record_write(&tl_case_record, &c, &out);
    book->names = &nobody;
    book->height = height;
    (void)tl_book_put_case(book, &(struct tl_case_item){id, tl_buf_bytes(&out)});
}

static void holds(struct tl_db *db, int64_t party, int64_t leaves)
{
    struct tl_why why = {0};

    assert_int_equal(tl_db_status(db, &why), TL_OK);
    assert_int_equal(tl_db_number(db, "SELECT party FROM case_now", NULL, 0, -1), party);
    if (party != 0)
        assert_int_equal(tl_db_number(db, "SELECT leaves FROM case_now", NULL, 0, -1), leaves);
}

static void a_node_that_is_behind_takes_nothing_back(void **state)
{
    struct tl_db *db = tables();
    struct tl_casebook quick = {.db = db};
    struct tl_casebook late = {.db = db};

    (void)state;
    tl_book_much(&quick, 1); /* it knows what it has written, and does not write that again */
    page(&quick, 10, 5);
    page(&late, 8, 3);
    holds(db, 1, 5);
    page(&quick, 11, 0);
    page(&late, 10, 5);
    page(&quick, 12, 0);
    holds(db, 0, 0);
    page(&late, 13, 7);
    holds(db, 1, 7);
    tl_book_much(&quick, 0);
    tl_keyed_free(&quick.parties);
    tl_keyed_free(&late.parties);
    tl_db_close(db);
}

static void failed_with(struct tl_db *db, enum tl_status status, const char *named)
{
    struct tl_why why = {0};

    assert_int_equal(tl_db_status(db, &why), status);
    assert_non_null(strstr(why.text, named));
    tl_db_reset(db);
}

static void what_does_not_decode_is_an_error(void **state)
{
    static struct tl_book_anew anew;
    const struct tl_bytes junk = tl_bytes_str("junk");
    struct tl_casebook book = {.db = tables()};
    uint8_t bytes[256];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_list leaves = {TL_BYTES_NONE, 0};
    struct tl_hash hash;

    (void)state;
    page(&book, 1, 5);
    (void)tl_book_put_case(&book, &(struct tl_case_item){id, junk});
    failed_with(book.db, TL_ERR_ENCODING, "case ca5e");
    holds(book.db, 1, 5);
    tl_list_add(&leaves, &buf, &tl_feed_leaf_record,
                &(struct tl_feed_leaf){.index = 7, .leaf = junk});
    tl_book_put_page(&book, leaves, &anew);
    failed_with(book.db, TL_ERR_ENCODING, "record 7");
    tl_table_day.put(&book, &(struct tl_book_leaf){.index = 8, .stood = junk});
    failed_with(book.db, TL_ERR_ENCODING, "record 8");
    tl_policy_hash(&hash, junk);
    assert_null(tl_book_policy(&book, &hash));
    failed_with(book.db, TL_ERR_NOT_FOUND, "policy");
    tl_book_policies_add(&book, junk);
    assert_null(tl_book_policy(&book, &hash));
    failed_with(book.db, TL_ERR_ENCODING, "policy");
    tl_db_script(book.db, "UPDATE case_now SET record = x'00'");
    assert_int_equal(tl_book_count(&book, NULL), TL_ERR_CORRUPT);
    failed_with(book.db, TL_ERR_CORRUPT, "case ca5e");
    tl_casebook_close(&book);
}

/* Plain objects are written without jansson.  In an array, the same object is written by it. */
static void bodies_are_stored_as_jansson_writes_them(void **state)
{
    static const char *const texts[] = {
        "{}",
        "{\"b\":-9223372036854775808,\"a\":true,\"\":false,\"d\":\"\"}",
        "{\"a\":\"M\\u00fcller/\\u2028\\u007f\"}",
        "{\"a\":\"\\\"\"}",
        "{\"\\\\\":1}",
        "{\"a\":\"\\u001f\"}",
        "{\"a\":1,\"b\":null}",
        "{\"a\":[1],\"b\":{\"c\":1.5}}",
        NULL};
    char longer[1100];

    (void)state;
    (void)snprintf(longer, sizeof longer, "{\"a\":\"%01017d\"}", 0);
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        struct tl_json *body = tl_json_parse(tl_bytes_str(texts[i] ? texts[i] : longer), NULL, 0);
        struct tl_json *array = tl_json_array();
        char *alone;
        char *inside;

        assert_non_null(body);
        alone = tl_json_dump(body);
        tl_json_add(array, body);
        inside = tl_json_dump(array);
        assert_int_equal(strlen(alone) + 2u, strlen(inside));
        assert_memory_equal(alone, inside + 1, strlen(alone));
        tl_mem_free(alone);
        tl_mem_free(inside);
        tl_json_free(array);
    }
}

/* Leaves `first` and on, one for each digit, which is its block; the ledger has 100. */
static struct tl_feed_page page_of(uint64_t first, const char *heights)
{
    static uint8_t bytes[512];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_feed_page out = {.next = first, .log_size = 100};

    for (; *heights != '\0'; heights++)
        tl_list_add(
            &out.leaves, &buf, &tl_feed_leaf_record,
            &(struct tl_feed_leaf){.index = out.next++, .height = (uint64_t)(*heights - '0')});
    return out;
}

static void an_update_stops_where_no_record_is_ahead(void **state)
{
    struct tl_book_stop stop = {.needed = 4};
    struct tl_feed_page fed = page_of(0, "11222");
    uint32_t leaves = 99;

    (void)state;
    assert_false(tl_book_stop_find(&stop, &fed, &leaves)); /* its only block ends too early */
    assert_int_equal(tl_book_stop_after(&stop, &fed), 0);
    fed = page_of(5, "23344");
    assert_true(tl_book_stop_find(&stop, &fed, &leaves));
    assert_int_equal(leaves, 3);
    fed = page_of(5, "233");
    tl_book_stop_need(&stop, &fed, 9); /* a record includes the first leaf of block 4 */
    assert_int_equal(tl_book_stop_after(&stop, &fed), 0);
    fed = page_of(8, "444");
    assert_false(tl_book_stop_find(&stop, &fed, &leaves));
    assert_int_equal(tl_book_stop_after(&stop, &fed), 0);
    fed = page_of(11, "777"); /* the block ended with the page before, and two are empty */
    assert_true(tl_book_stop_find(&stop, &fed, &leaves));
    assert_int_equal(leaves, 0);
    fed = page_of(11, "");
    assert_int_equal(tl_book_stop_after(&stop, &fed), 6);
    fed = page_of(11, "778");
    tl_book_stop_need(&stop, &fed, UINT64_MAX); /* a case has left, at any time until now */
    assert_false(tl_book_stop_find(&stop, &fed, &leaves));
    assert_int_equal(stop.needed, 100);
}

/* How many rows the report of violations prints for these days. */
static int violations(struct tl_casebook *book, const struct tl_report_request *request)
{
    struct tl_why why = {0};
    const struct tl_report_job job = {.request = request,
                                      .question = tl_report_violations.questions,
                                      .sink = tl_sink_tree(),
                                      .why = &why};
    size_t rows;

    assert_int_equal(tl_report_ask(&job, book), TL_OK);
    rows = tl_json_count(tl_sink_tree_value(job.sink));
    tl_sink_free(job.sink);
    return (int)rows;
}

static void a_date_range_is_for_one_report(void **state)
{
    struct tl_casebook book = {.db = tables()};

    (void)state;
    tl_db_script(book.db, "INSERT INTO violation (leaf, date, rule) VALUES (1, '1970-01-02', 'a'),"
                          " (2, '1970-01-03', 'b'), (3, '1970-01-04', 'c')");
    for (int32_t i = 0; i < 60; i++) {
        int32_t day = i % 3 + 1;

        assert_int_equal(
            violations(&book, &(struct tl_report_request){.has_until = true, .until = day}), day);
        assert_int_equal(
            violations(&book, &(struct tl_report_request){.has_since = true, .since = day}),
            4 - day);
        tl_db_script(book.db, "SELECT * FROM none"); /* an operation that failed */
        assert_int_equal(violations(&book, &(struct tl_report_request){0}), 3);
    }
    tl_casebook_close(&book);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_node_that_is_behind_takes_nothing_back),
        cmocka_unit_test(what_does_not_decode_is_an_error),
        cmocka_unit_test(an_update_stops_where_no_record_is_ahead),
        cmocka_unit_test(bodies_are_stored_as_jansson_writes_them),
        cmocka_unit_test(a_date_range_is_for_one_report),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
