/* No installment is debited twice, whichever way the records lose its file. */
#include "debiting.h"

#include "records/copy.h"

#include <stdio.h>

#define RECORDS MEMBER "/records/records.db"

static void lose_a_debit_file(void)
{
    debiting_start(NULL);
    debts("A 40000", (struct debt_kind){0});
    plan("A", 4, "06-10", "--every week");
    authorize("A", "");
    assert_int_equal(tl_records_copy(RECORDS, "older.db", NULL), TL_OK);
    collect("06-09", "A 10000");
    assert_int_equal(tl_records_remove(RECORDS, NULL), TL_OK);
}

static void missing_records_make_no_file(void **state)
{
    (void)state;
    lose_a_debit_file();
    has(text(tally_exits(11, "bank debit"), "error.text"), "records are missing");
    tally("status");
    has(text(tally_exits(11, "status --check"), "records_problems"), "records are missing");
    same(text(tally("records recover --yes"), "records"), "empty");
    tally("status --check");
    tally("debit setup ach " ACH);
    collect("06-09", "");
}

static void older_records_hold_what_a_lost_file_may_have(void **state)
{
    (void)state;
    lose_a_debit_file();
    assert_int_equal(rename("older.db", RECORDS), 0);
    has(text(tally_exits(11, "bank debit"), "error.text"), "records are older");
    same(text(tally("records recover --yes"), "records"), "present");
    collect("06-09", "");
    has(why_waiting("A"), "restored records");
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(missing_records_make_no_file),
                                       MEMBER_TEST(older_records_hold_what_a_lost_file_may_have)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
