/* Why a step waits is known by its code, whatever its sentence says. */
#include "sending.h"

#include "pipeline/reasons.h"
#include "records/gate_holds.h"
#include "tables/tables.h"
#include "workspace/inside.h"

#include "tl/today.h"

static struct tl_db *db(void)
{
    return member_workspace()->records.db;
}

static void sql(const char *script)
{
    tl_db_script(db(), script);
    assert_int_equal(tl_db_status(db(), NULL), TL_OK);
}

static int64_t waits_with(const char *code)
{
    return tl_db_number(db(), "SELECT count(*) FROM message_wait WHERE code = ?",
                        (const struct tl_cell[]){tl_cell_text(code)}, 1, 0);
}

/* Planned, listed and blocked steps. */
static const char *surveyed(void)
{
    struct tl_json *survey;

    assert_int_equal(tl_today_survey(member_workspace(), &survey, &(struct tl_why){0}), TL_OK);
    return fields(kept(survey), "planned listed blocked.count");
}

static void start(void)
{
    sending_start(NULL);
    settings("max_age: {list: 0}", NULL);
    invoice(1);
    load();
}

static void every_code_is_read_as_it_was_written(void **state)
{
    const char *codes = "law:RF-12 cap of_a_later_release state_lacks:US-NY-NY";
    char code[TL_REASON_CODE];
    struct tl_reason reason;

    (void)state;
    for (enum tl_reason_code is = TL_DELAY_HELD + 1; is < TL_DELAY_CODES; is++)
        same_number(tl_reason_read(&(const char *){tl_reasons[is].code}).is, is);
    for (const char *const *wanted = (const char *const[]){"law:RF-12", "cap", "other",
                                                           "state_lacks:US-NY-NY", "other", NULL};
         *wanted != NULL; wanted++) {
        reason = tl_reason_read(&codes);
        same(tl_reason_write(code, &reason), *wanted);
    }
    for (size_t cause = 0; cause < TL_CAUSES; cause++) {
        reason = tl_reason_read(&(const char *){tl_causes[cause].code});
        same_number(reason.is, TL_DELAY_HELD);
        same(reason.about, tl_causes[cause].code);
    }
}

static void a_held_step_is_neither_planned_nor_blocked(void **state)
{
    (void)state;
    start();
    tally("send stop");
    none(pass(ANY_EXIT, ""));
    same_number(waits_with("stopped"), 1);
    same(surveyed(), "- - 0");
    sql("UPDATE message_wait SET lasting = 1");
    same(surveyed(), "- - 0");
}

static void rewording_changes_no_remedy(void **state)
{
    (void)state;
    start();
    morning(0, 20);
    none(pass(0, ""));
    sql("UPDATE message_wait SET reason = 'email: RF-10: one; text: two; letter: three', code ="
        " 'law:RF-10 state_lacks:US-TX no_letters'");
    same(list(where(tally("work blocked"), "rule", "RF-10"), "cause remedy"),
         "one only the consumer can lift it");
    same(sorted(where(tally("work blocked"), "setting", "true"), "page remedy"),
         "/settings/channels set up the channel; /settings/states/US-TX enter what is missing");

    sql("UPDATE message_wait SET reason = 'letters are not set up', code = 'other'");
    same(list(tally("work blocked"), "setting"), "false");
    same(list(tally("work blocked"), "remedy"), "");
    sql("UPDATE message_wait SET reason = 'other words', code = 'staff_call'");
    none(tally("work blocked"));
    lacks(text(tally_exits(ANY_EXIT, "send status"), ""), "other words");
}

static void the_waits_of_an_earlier_release_still_count(void **state)
{
    (void)state;
    start();
    morning(0, 20);
    none(pass(0, ""));
    sql("ALTER TABLE message_wait DROP COLUMN code; DROP TABLE message_mark;"
        "DELETE FROM step WHERE part = 'messages' AND number >= 3 OR part = 'migrations';"
        "UPDATE message_wait SET reason = 'it would go out, but sending is not live'");
    assert_int_equal(tl_tables_upgrade(db(), NULL), TL_OK);
    same(surveyed(), "- 1 0");
    none(pass(0, ""));
    same_number(waits_with("other"), 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_code_is_read_as_it_was_written),
                                       MEMBER_TEST(a_held_step_is_neither_planned_nor_blocked),
                                       MEMBER_TEST(rewording_changes_no_remedy),
                                       MEMBER_TEST(the_waits_of_an_earlier_release_still_count)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
