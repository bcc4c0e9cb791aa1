/* After a restore: lost periods add up, and a step that may have gone out does not repeat. */
#include "sending.h"

#include "base/tree.h"
#include "dry_run/rules.h"
#include "office_settings/changes.h"
#include "workspace/inside.h"

static const struct member_plan plan = {.roles = "creditor,servicer", .zone = "America/Chicago"};

/* With the copy of the settings that the routine would leave for the outbox. */
static void start(void)
{
    const struct tl_send_rules rules = {.reminders = {TL_WAY_EMAIL},
                                        .reminder_count = 1,
                                        .from_min = 9 * 60,
                                        .to_min = 19 * 60,
                                        .weekdays = 0x1f};
    struct tl_json *copy;
    struct tl_records *records;

    sending_start(NULL);
    settings("max_age: {list: 0}", NULL);
    copy = kept(tl_json_keep(parse("{\"from\": \"billing@example.com\", \"sender\": {\"name\": "
                                   "\"Acme Supply\", \"address\": \"12 Mill Road\"}}")));
    tl_json_set(copy, "rules", tl_send_rules_copy(&rules));
    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    tl_settings_copy_keep(records, TL_COPY_SENDING, copy);
    (void)tally_prints(0, "backup keygen backup.key");
}

static void back_up(void)
{
    tally("backup make " MEMBER " night.backup --for backup.key.pub");
}

/* The mailboxes are not on the machine that is lost. */
static void restore(void)
{
    member_close();
    assert_int_equal(rename(MEMBER, "lost"), 0);
    tally("restore night.backup " MEMBER " --secret backup.key --alone");
    assert_int_equal(rename("lost/replies", MEMBER "/replies"), 0);
    tl_tree_remove("lost");
    member_reopen(format("%s", member_folder()), plan);
}

static const char *sent_on(int day)
{
    morning(day, 10);
    return sorted(pass(0, ""), "to");
}

static void a_reminder_of_the_lost_period_does_not_repeat_and_the_schedule_goes_on(void **state)
{
    int day = 4;

    (void)state;
    start();
    invoice(1);
    invoice(2);
    invoice(3, .due = "2070-05-29");
    load();
    back_up();
    same(sorted(pass(0, ""), "to"), "ap1; ap2");
    go(days_after(FIRST_DAY, 1), 10);
    restore();
    tally("send start");
    morning(1, 11);
    none(pass(0, ""));
    has(why_unsent(1), "may have gone out before the restore", "will be skipped");
    tally("outbox now INV-2");
    same(sorted(pass(0, ""), "to"), "ap2");
    same(sent_on(2), "ap3"); /* the end of the restore's day brought its step */
    lacks(list(at(tally("case timeline INV-1"), "events"), "title"), "Skipped");
    morning(4, 11);
    none(pass(0, ""));
    has(list(at(tally("case timeline INV-1"), "events"), "title"), "Skipped: reminder");
    while (strstr(sent_on(++day), "ap1") == NULL)
        expect(day < 14, "the next reminder does not come");
    expect(day >= 7, "the next reminder comes on day %d, before its time", day);
}

static void the_outbox_plans_a_step_that_comes_after_the_restore_as_usual(void **state)
{
    (void)state;
    start();
    invoice(1, .due = "2070-06-10");
    load();
    back_up();
    morning(1, 12);
    restore();
    tally("send start");
    morning(1, 13);
    same(fields(only(tally("outbox")), "on step"), "2070-06-04 predue_reminder");
    assert_null(tl_json_get(only(tally("outbox")), "waits"));
    same(sent_on(2), "ap1");
}

static void a_debt_that_is_loaded_again_waits_but_keeps_its_reminder(void **state)
{
    (void)state;
    start();
    back_up();
    invoice(1);
    load();
    same(sorted(pass(0, ""), "to"), "ap1");
    morning(0, 12);
    restore();
    load();
    tally("send start");
    none(pass(0, ""));
    has(why_unsent(1), "may have gone out before the restore, so it waits");
    same(sent_on(3), "");
    same(sent_on(4), "ap1");
}

static void a_message_that_staff_had_ordered_waits_too(void **state)
{
    (void)state;
    start();
    invoice(1);
    invoice(2, .due = "2070-07-20");
    load();
    tally("outbox now INV-1");
    tally("outbox write K2 'Hello again.'");
    back_up();
    same(sorted(pass(0, ""), "to"), "ap1; ap2");
    morning(0, 12);
    restore();
    tally("send start");
    none(pass(0, ""));
    same(sent_on(2), "");
}

static void a_lost_period_outside_the_sending_hours_holds_nothing_back(void **state)
{
    (void)state;
    start();
    invoice(1);
    load();
    morning(0, 22);
    back_up();
    morning(1, 7);
    restore();
    tally("send start");
    same(sent_on(1), "ap1");
}

static void each_open_step_names_all_of_its_lost_periods(void **state)
{
    const struct tl_json *holds;

    (void)state;
    start();
    back_up();
    morning(1, 10);
    restore();
    tally("automation sign money");
    back_up();
    morning(2, 10);
    restore();
    holds = where(tally("automation"), "cause", "records_restored");
    same_number(count(having(holds, "text", "between 2070-06-02 15:05 and 2070-06-04 15:05")), 2);
    has(text(only(having(holds, "text", "between 2070-06-03 15:05 and 2070-06-04")), "text"),
        "debits");
    EACH (step, table("messages; money; reports", "code"))
        tally("automation sign %s", text(step, "code"));
    back_up();
    morning(3, 10);
    restore();
    same_number(count(having(tally("automation"), "text", "between 2070-06-04 15:05")), 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_reminder_of_the_lost_period_does_not_repeat_and_the_schedule_goes_on),
        MEMBER_TEST(the_outbox_plans_a_step_that_comes_after_the_restore_as_usual),
        MEMBER_TEST(a_debt_that_is_loaded_again_waits_but_keeps_its_reminder),
        MEMBER_TEST(a_message_that_staff_had_ordered_waits_too),
        MEMBER_TEST(a_lost_period_outside_the_sending_hours_holds_nothing_back),
        MEMBER_TEST(each_open_step_names_all_of_its_lost_periods)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
