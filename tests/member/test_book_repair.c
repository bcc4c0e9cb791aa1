/* The routine's check of the reporting database: a sound one stays, and any other is rebuilt. */
#include "receivables.h"

#include "workspace/book_repair.h"
#include "workspace/inside.h"

#include <stdio.h>

static struct tl_db *book(void)
{
    struct tl_casebook *opened;
    struct tl_why why = {0};

    assert_int_equal(tl_workspace_book(member_workspace(), &opened, &why), TL_OK);
    return opened->db;
}

static bool is_rebuilt(void)
{
    struct tl_why why = {0};
    int64_t left = 0;
    bool rebuilt;

    if (tl_workspace_book_repair(member_workspace(), &left, &rebuilt, &why) != TL_OK)
        fail_msg("%s", why.text);
    assert_int_equal(left, 0);
    assert_int_equal(tl_db_number(book(), "SELECT sum(amount_minor) FROM payment", NULL, 0, 0),
                     4000);
    assert_int_equal(tl_db_number(book(), "SELECT count(*) FROM case_now", NULL, 0, 0), 2);
    return rebuilt;
}

static void start(void)
{
    creditor_start(PLAIN_POLICY);
    listed("INV-1 C1 100; INV-2 C1 250", 60, "--yes");
    tally("pay INV-1 40.00 --date %s", ago(3));
    assert_false(is_rebuilt());
}

static void a_database_that_differs_is_rebuilt(void **state)
{
    (void)state;
    start();
    tl_db_script(book(), "UPDATE payment SET amount_minor = amount_minor + 1024");
    assert_true(is_rebuilt());
    tl_db_script(book(), "DELETE FROM case_now WHERE paid_minor = 0");
    assert_true(is_rebuilt());
    assert_false(is_rebuilt());
}

static void a_damaged_file_is_rebuilt(void **state)
{
    long at;
    FILE *file;

    (void)state;
    start();
    at = tl_db_number(book(),
                      "SELECT (rootpage - 1) * page_size FROM sqlite_schema, pragma_page_size"
                      " WHERE name = 'payment'",
                      NULL, 0, 0);
    tl_db_script(book(), "PRAGMA wal_checkpoint(TRUNCATE)");
    tl_casebook_close(&member_workspace()->book);
    file = fopen(member_workspace()->book_path, "r+b");
    assert_non_null(file);
    assert_int_equal(fseek(file, at, SEEK_SET), 0);
    assert_int_equal(fputc(0x4d, file), 0x4d); /* no type of page */
    assert_int_equal(fclose(file), 0);
    assert_true(is_rebuilt());
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(a_database_that_differs_is_rebuilt),
                                       MEMBER_TEST(a_damaged_file_is_rebuilt)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
