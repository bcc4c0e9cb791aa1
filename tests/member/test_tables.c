/* Every table of the records is declared once, with a rule for erasure. */
#include "autopay/store.h"
#include "cards/private.h"
#include "connectors/books_record.h"
#include "db/db_json.h"
#include "records/customers.h"
#include "records/drafts.h"
#include "records/records.h"
#include "records/routine.h"
#include "records/schedules.h"
#include "tables/stored_numbers.h"
#include "tables/tables.h"

#include "tl/addresses.h"
#include "tl/json.h"
#include "tl/messages.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static struct tl_records records;

static int set_up(void **state)
{
    (void)state;
    return tl_db_open(&records.db, NULL, NULL) != TL_OK ||
           tl_tables_upgrade(records.db, NULL) != TL_OK;
}

static int tear_down(void **state)
{
    (void)state;
    tl_records_close(&records);
    return 0;
}

static const struct tl_table_rule *declared(const char *name)
{
    const struct tl_table_rule *found = NULL;
    const struct tl_records_part *part;

    for (size_t i = 0; (part = tl_records_part_at(i)) != NULL; i++)
        for (const struct tl_table_rule *t = part->table; t != NULL && t->name != NULL; t++)
            if (strcmp(t->name, name) == 0) {
                assert_null(found);
                found = t;
            }
    return found;
}

static bool has_column(const char *table, const char *column)
{
    return tl_db_number(records.db, "SELECT 1 FROM pragma_table_info(?) WHERE name = ?",
                        TL_VALUES(table, column), 0) != 0;
}

static bool is_kept_as(const struct tl_table_rule *table, const char *reason)
{
    return table->kept != NULL && strcmp(table->kept, reason) == 0;
}

static void check_rule(const char *name)
{
    const struct tl_table_rule *t = declared(name);

    if (t == NULL) {
        fail_msg("the table %s has no rule for erasure", name);
        return;
    }
    assert_int_equal((t->erase != NULL) + (t->eraser != TL_NO_ERASER) + (t->with != NULL) +
                         (t->kept != NULL),
                     1);
    if (has_column(name, "sealed") && !is_kept_as(t, TL_KEPT_NO_DEBTOR) &&
        (t->told != NULL) + (t->untold != NULL) != 1)
        fail_msg("the table %s does not say whether a person's export has it", name);
    if (t->with != NULL)
        assert_true(declared(t->with) != NULL && declared(t->with)->eraser != TL_NO_ERASER);
    if (is_kept_as(t, TL_KEPT_NO_DEBTOR) && has_column(name, "case_id"))
        fail_msg("the table %s names a case, so it is about a debtor", name);
    if (is_kept_as(t, TL_KEPT_FIGURES) && has_column(name, "sealed"))
        fail_msg("the table %s has encrypted data, so it has more than figures", name);
}

static void each_table_has_one_rule_for_erasure(void **state)
{
    struct tl_json *tables = tl_db_json_rows(
        records.db, "SELECT name FROM sqlite_master WHERE type = 'table' AND name <> 'step'", NULL,
        0);

    (void)state;
    assert_true(tl_json_count(tables) > 100);
    TL_EACH_ITEM (table, tables)
        check_rule(tl_json_get_str(table, "name"));
    tl_json_free(tables);
}

static void each_rule_names_a_table(void **state)
{
    const struct tl_records_part *part;

    (void)state;
    for (size_t i = 0; (part = tl_records_part_at(i)) != NULL; i++)
        for (const struct tl_table_rule *t = part->table; t != NULL && t->name != NULL; t++)
            assert_true(tl_db_has(records.db, t->name));
}

static void an_erasure_takes_only_its_own_case(void **state)
{
    const struct tl_id ids[2] = {{{1}}, {{2}}};

    (void)state;
    tl_db_begin(records.db);
    for (size_t i = 0; i < 2; i++)
        tl_db_put(records.db, "INSERT INTO search_term VALUES (?, 'a')",
                  TL_VALUES(TL_ID_TEXT(&ids[i])));
    tl_records_erase(&records, &ids[0]);
    assert_int_equal(tl_records_commit(records.db, NULL), TL_OK);
    assert_int_equal(tl_db_number(records.db, "SELECT count(*) FROM search_term", NULL, 0, 0), 1);
    assert_int_equal(tl_db_number(records.db, "SELECT count(*) FROM search_term WHERE case_id = ?",
                                  TL_VALUES(TL_ID_TEXT(&ids[1])), 0),
                     1);
}

static void older_records_get_the_steps_that_they_lack(void **state)
{
    (void)state;
    tl_db_script(records.db, "DROP TABLE guest_policy; DROP TABLE day_off; DELETE FROM step WHERE"
                             " part = 'days_off' OR (part = 'guests' AND number = 1)");
    assert_int_equal(tl_tables_upgrade(records.db, NULL), TL_OK);
    assert_true(tl_db_has(records.db, "guest_policy") && tl_db_has(records.db, "day_off"));
}

static void current_records_open_without_the_right_to_write(void **state)
{
    (void)state;
    tl_db_script(records.db, "PRAGMA query_only = 1");
    assert_int_equal(tl_tables_upgrade(records.db, NULL), TL_OK);
}

static void records_of_a_later_release_are_refused(void **state)
{
    (void)state;
    tl_db_script(records.db, "INSERT INTO step VALUES ('days_off', 1, '')");
    assert_int_equal(tl_tables_upgrade(records.db, NULL), TL_ERR_ENCODING);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

#define AGREES(NAME) assert_int_equal(strtol(SQL_##NAME, NULL, 10), TL_##NAME)

static void queries_have_the_numbers_of_the_enumerators(void **state)
{
    (void)state;
    AGREES(DEBIT_SENT);
    AGREES(DEBIT_RETURNED);
    AGREES(DEBIT_CANCELED);
    AGREES(COURSE_OPEN);
    AGREES(COURSE_PENDING);
    AGREES(COURSE_EXPIRED);
    AGREES(COURSE_PAID);
    AGREES(MANDATE_ASKED);
    AGREES(MANDATE_ACTIVE);
    AGREES(MANDATE_STOPPED);
    AGREES(COPY_KNOWN);
    AGREES(COPY_UNREAD);
    AGREES(COPY_APART);
    AGREES(DRAFT_STEP);
    AGREES(DRAFT_OWN);
    AGREES(DRAFT_EARLY);
    AGREES(DRAFT_SKIP);
    AGREES(BOOKS_CUSTOMER);
    AGREES(BOOKS_INVOICE);
    AGREES(BOOKS_PAYMENT);
    AGREES(FOLLOWER_CUSTOMER);
    AGREES(STATUS_GOOD);
    AGREES(ROUTINE_OK);
    AGREES(WAY_LETTERS);
    AGREES(INBOUND_OPT_OUT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {TEST(each_table_has_one_rule_for_erasure),
                                       TEST(each_rule_names_a_table),
                                       TEST(queries_have_the_numbers_of_the_enumerators),
                                       TEST(an_erasure_takes_only_its_own_case),
                                       TEST(older_records_get_the_steps_that_they_lack),
                                       TEST(current_records_open_without_the_right_to_write),
                                       TEST(records_of_a_later_release_are_refused)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
