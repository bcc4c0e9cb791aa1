/* What letter houses and dialers send back: noted once it is on the ledger, and nothing of it lost.
 */
#include "pipeline/results.h"
#include "records/records.h"
#include "tables/tables.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

static struct tl_records records;
static char folder[] = "/tmp/tally-results-XXXXXX";

static void give(uint64_t leaf, enum tl_way way, const char *reference)
{
    const struct tl_due due = {.leaf = leaf,
                               .case_id = {{(uint8_t)leaf}},
                               .kind = way == TL_WAY_CALLS ? TL_DUE_CALL : TL_DUE_REMINDER,
                               .opened_on = 20000};
    struct tl_given given = {.today = "2025-06-01"};
    struct tl_why why = {0};

    if (records.db == NULL) {
        assert_int_equal(tl_db_open(&records.db, NULL, &why), TL_OK);
        assert_int_equal(tl_tables_upgrade(records.db, &why), TL_OK);
    }
    assert_int_equal(tl_given_open(&given, &records, &why), TL_OK);
    tl_given_begin(&given);
    tl_given_put(&given, &due, way, reference, TL_DATE_NONE);
    assert_int_equal(tl_given_end(&given, &why), TL_OK);
}

static void read_back(struct tl_results *results, const char *text)
{
    char path[64];
    struct tl_why why = {0};
    FILE *file;

    (void)snprintf(path, sizeof path, "%s/back.csv", folder);
    file = fopen(path, "w");
    assert_non_null(file);
    (void)fputs(text, file);
    assert_int_equal(fclose(file), 0);
    *results = (struct tl_results){.date = TL_DATE_NONE};
    assert_int_equal(tl_given_open(&results->given, &records, &why), TL_OK);
    assert_int_equal(tl_results_read(results, path, &why), TL_OK);
}

static int64_t with_result(struct tl_results *results, const char *reference)
{
    const struct tl_cell cell = tl_cell_text(reference);

    return tl_db_number(results->given.db,
                        "SELECT count(*) FROM given WHERE reference = ? AND result IS NOT NULL",
                        &cell, 1, -1);
}

/* Else a letter whose entry never came onto the ledger would be written again. */
static void noted_once_it_is_recorded(void **state)
{
    struct tl_entry_fault denied = {.line = 3, .type = TL_DECISION_DENIED};
    const struct tl_faults faults = {.item = &denied, .count = 1};
    struct tl_results results;
    struct tl_why why = {0};

    (void)state;
    give(11, TL_WAY_LETTERS, "11-20250601");
    give(12, TL_WAY_LETTERS, "12-20250601");
    read_back(&results, "reference,result\n11-20250601,sent\n12-20250601,sent\n");
    assert_int_equal(results.batch.count, 2);
    assert_int_equal(with_result(&results, "11-20250601"), 0);
    assert_int_equal(tl_results_done(&results, &faults, &why), TL_OK);
    assert_int_equal(with_result(&results, "11-20250601"), 1);
    assert_int_equal(with_result(&results, "12-20250601"), 0);
    tl_results_free(&results);
}

/* Its view of the ledger may be older than the other export, or than that export's result. */
static void an_export_yields_to_what_came_after_its_start(void **state)
{
    const struct tl_due due = {.leaf = 21, .case_id = {{21}}, .step = {{1}}, .opened_on = 20000};
    struct tl_given first = {.today = "2025-06-01", .taker = 7};
    struct tl_given second = first;
    struct tl_why why = {0};

    (void)state;
    give(21, TL_WAY_LETTERS, "21-20250601");
    assert_int_equal(tl_given_open(&first, &records, &why), TL_OK);
    tl_given_begin(&first);
    tl_given_mark(&first, &due, "21-20250601", &due.step, &due.step);
    assert_int_equal(tl_given_end(&first, &why), TL_OK);
    assert_int_equal(tl_given_open(&second, &records, &why), TL_OK);
    assert_int_equal(tl_given_status(&second, &due, TL_WAY_LETTERS).state, TL_GIVEN_CLAIMED);
    tl_given_begin(&first);
    tl_given_confirm(&first, "21-20250601");
    assert_int_equal(tl_given_end(&first, &why), TL_OK);
    assert_int_equal(tl_given_status(&second, &due, TL_WAY_LETTERS).state, TL_GIVEN_RACED);
    assert_int_equal(tl_given_open(&second, &records, &why), TL_OK);
    assert_int_equal(tl_given_status(&second, &due, TL_WAY_LETTERS).state, TL_GIVEN_MINE);
    tl_given_begin(&first);
    tl_given_result(&first, "21-20250601", "sent", 20240);
    assert_int_equal(tl_given_end(&first, &why), TL_OK);
    assert_int_equal(tl_given_status(&second, &due, TL_WAY_LETTERS).state, TL_GIVEN_RACED);
}

/* Attempts of one day without their times: each row is one. */
static void each_outcome_counts(void **state)
{
    struct tl_results results;

    (void)state;
    give(13, TL_WAY_CALLS, "13-20250601");
    read_back(&results, "reference,result\n13-20250601,no answer\n13-20250601,conversation\n"
                        "13-20250601,conversation\n");
    assert_int_equal(results.batch.count, 3);
    assert_int_equal(results.batch.repeated, 0);
    tl_results_free(&results);
}

/* A letter house calls its columns as it likes: what came back is not taken for sent. */
static void headings_of_others(void **state)
{
    struct tl_results results;

    (void)state;
    give(14, TL_WAY_LETTERS, "14-20250601");
    read_back(&results, "Your reference,Due date,Delivery status,Return date\n"
                        "14-20250601,2020-01-01,undeliverable,2025-06-04\n");
    assert_int_equal(results.rejected, 0);
    assert_int_equal(results.batch.count, 2);
    assert_int_equal(results.batch.item[1].date - results.batch.item[0].date, 3);
    tl_results_free(&results);
}

/* An answer of such a day would answer nothing. */
static void days_that_cannot_be(void **state)
{
    struct tl_results results;

    (void)state;
    give(15, TL_WAY_LETTERS, "15-20250601");
    read_back(&results,
              "reference,result,date\n15-20250601,sent,2025-05-31\n15-20250601,sent,9000-06-01\n");
    assert_int_equal(results.rejected, 2);
    assert_int_equal(results.batch.count, 0);
    tl_results_free(&results);
}

static int set_up(void **state)
{
    (void)state;
    return mkdtemp(folder) == NULL;
}

static int tear_down(void **state)
{
    char command[80];

    (void)state;
    tl_db_close(records.db);
    (void)snprintf(command, sizeof command, "rm -r %s", folder);
    return system(command);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(noted_once_it_is_recorded),
        cmocka_unit_test(each_outcome_counts),
        cmocka_unit_test(an_export_yields_to_what_came_after_its_start),
        cmocka_unit_test(headings_of_others),
        cmocka_unit_test(days_that_cannot_be),
    };

    return cmocka_run_group_tests(tests, set_up, tear_down);
}
