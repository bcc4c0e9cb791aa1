/* Each debtor's own state decides what may go out, and a lawful debt goes on. */
#include "placing.h"
#include "sending.h"

#include "tl/clock.h"

#include <stdlib.h>

#define THIRD_PARTY "us-consumer-third-party"
#define LETTERS                                                                                    \
    "letters: {folder: letters, format: csv, mailed: at-once}\nmax_age: {list: 0}\nreminders: "    \
    "[letter]"
#define VALID "assume that this debt is valid"

/* Each row is "number state zip days_late". */
static void lend(const char *rows, struct member_plan plan)
{
    const char *csv = "Invoice,Name,Phone,Street,City,State,ZIP,Invoice Date,Due Date,Balance\n";
    int n = 0;

    plan.policy = replace(shipped_policy_named("us-consumer"), "confirm_days: 45", "");
    plan.roles = "creditor,servicer";
    plan.zone = "America/Chicago";
    member_start(plan);
    sending_setup();
    settings(LETTERS, NULL);
    EACH (row, table(rows, "number state zip late")) {
        const char *due = ago(atoi(text(row, "late")));

        append(csv, "%s,Nora %s,617-555-01%d0,1 Oak Street,Town,%s,%s,%s,%s,900.00\n",
               text(row, "number"), text(row, "number"), ++n, text(row, "state"), text(row, "zip"),
               due, due);
    }
    tally("reconcile %s --class consumer --yes --as-of " FIRST_DAY, write_file("list.csv", csv));
}

static void send_through(int last_day)
{
    for (int day = 2; day <= last_day; day++) {
        morning(day, 10);
        tally_exits(ANY_EXIT, "send --config " SETTINGS);
    }
}

static const char *mail_to(const char *name)
{
    const char *all = "";

    EACH (message, where(tally("send log %s", name), "state", "sent"))
        append(all, "%s", tally_prints(0, "send show %s", text(message, "id")));
    return all[0] != '\0' ? replace(all, "\n", " ") : all;
}

static const struct tl_json *call_list(const char *part)
{
    return at(tally_exits(ANY_EXIT, "work --for calls --again"), part);
}

static const char *calls(void)
{
    return sorted(call_list("calls"), "number");
}

static void contact(const char *name, const char *channel, const char *marks)
{
    tally("submit CONTACT_ATTEMPT --case %s --date %s --set channel=%s --set outcome=delivered"
          " --set marks=%s --ref r%lld",
          name, today(), channel, marks, (long long)number(tally("status"), "height"));
}

static void a_massachusetts_creditor_validates_after_30_days(void **state)
{
    (void)state;
    lend("Late MA 02108 35; Young MA 02108 5; Ohio OH 43215 35", (struct member_plan){0});
    send_through(9);
    has(mail_to("Late"), VALID, "is $900.00. The creditor is Acme Supply.");
    has(mail_to("Young"), "900.00");
    lacks(mail_to("Young"), VALID);
    has(mail_to("Ohio"), "900.00");
    lacks(mail_to("Ohio"), VALID);
}

/* The reminders go out on days 3, 10 and 20, and the call is due after day 30. */
static void massachusetts_calls_wait_for_the_notice_and_count_texts(void **state)
{
    (void)state;
    lend("Mass MA 02108 2; Ohio OH 43215 2", (struct member_plan){0});
    send_through(26);
    lacks(mail_to("Mass"), VALID);
    morning(36, 10);
    same(calls(), "Ohio");
    has(text(call_list("left_out"), ""), "validation notice first");
    contact("Mass", "letter", "disclosed");
    same(calls(), "Mass; Ohio");
    contact("Mass", "sms", "disclosed");
    contact("Mass", "sms", "reply");
    contact("Mass", "email", "disclosed");
    same(calls(), "Mass; Ohio");
    EACH (row, table("Mass; Ohio; Ohio", "name"))
        contact(text(row, "name"), "sms", "disclosed");
    same(calls(), "Ohio");
    has(text(call_list("left_out"), ""), "2 calls and texts");
    morning(43, 10);
    same(calls(), "Mass; Ohio");
}

static void nobody_asks_for_an_extinguished_debt(void **state)
{
    (void)state;
    lend("Ended WI 53703 2300; South MS 39201 1200; Fresh WI 53703 700; Barred TX 78701 2300",
         (struct member_plan){0});
    tally("law propose " TL_TEST_EXAMPLES "/law/us-ms.yaml --accept-unreviewed");
    tally("law adopt --accept-unreviewed");
    morning(1, 10);
    same(sorted(where(tally("query"), "extinguished", "true"), "number"), "Ended; South");
    same(sorted(where(tally("work"), "blocked", "extinguished"), "number"), "Ended; South");
    send_through(9);
    has(mail_to("Fresh"), "900.00");
    has(mail_to("Barred"), "900.00");
    has(text(tally("send waiting"), ""), "the debt is extinguished");
    has(text(tally_exits(ANY_EXIT, "settle Ended 500.00 %s", days_after(today(), 9)), ""),
        "extinguished");
    tally("settle Fresh 800.00 %s", days_after(today(), 9));
    same(mail_to("Ended"), "");
    tally("pay Ended 10.00");
}

static void a_charged_off_debt_is_placed(void **state)
{
    const char *id;

    (void)state;
    placing_start(TL_TEST_EXAMPLES "/policies/us-consumer.yaml");
    adopt_tables("OH");
    id = open_debt(1, "us-consumer", "US-OH", ago(200));
    close_through(today());
    same(fields(tally("case show %s", id), "stage holder"), "charged_off creditor");
    tally("submit DEMAND_LETTER --case %s --date %s --set amount_minor=200000 --set deadline_on=%s",
          id, today(), days_after(today(), 14));
    close_through(days_after(today(), 70));
    same(fields(tally("case show %s", id), "stage holder"), "placed agency");
}

/* Records the agency's letters as sent, and gives their states. */
static const char *agency_mails(void)
{
    const struct tl_json *rows = at(agency_exits(ANY_EXIT, "work --for letters"), "letters");
    const char *results = "reference,result\n";
    const char *states = sorted(rows, "state");

    EACH (row, rows)
        append(results, "%s,sent\n", text(row, "reference"));
    if (count(rows) > 0)
        agency("work done %s", write_file("results.csv", results));
    return states;
}

/* The vault delivers the debtors' data in the background. */
static const char *first_mails(void)
{
    const char *states;

    for (int tries = 0; (states = agency_mails())[0] == '\0' && tries < 1000; tries++)
        tl_clock_sleep_ms(10);
    return states;
}

/* The rules by which `permit` denies the agency a letter to the second debtor. */
static const char *joint_letter_rules(const char *id)
{
    return text(
        agency_exits(
            ANY_EXIT,
            "permit %s --act contact --set channel=letter --set debtor=1 --set marks=disclosed",
            id),
        "rules");
}

static void a_joint_debtors_notice_waits_for_a_license_in_his_state(void **state)
{
    const char *id;

    (void)state;
    placing_start(TL_TEST_EXAMPLES "/policies/" THIRD_PARTY ".yaml");
    adopt_tables("OH");
    adopt_tables("MD");
    agency("members name --member creditor --name Bank");
    id = open_debt(1, THIRD_PARTY, "US-OH", today());
    tally("submit JOINT_DEBTOR --case %s --date %s --set ecoa=2", id, today());
    tally("vault put %s --field name=Fay --field street=Elm --field city=Columbus --field state=OH"
          " --field zip=43215 --field joint_name=Gil --field joint_street=Pine --field"
          " joint_city=Laurel --field joint_state=MD --field joint_zip=20707",
          id);
    close_through(days_after(today(), 10));
    tally("submit RECORD --case %s --date %s --set act=reminder", id, today());
    close_through(days_after(today(), 70));
    same(first_mails(), "OH");
    same(agency_mails(), "");
    same(joint_letter_rules(id), "US-11");
    agency("license set MD --number 7");
    same(joint_letter_rules(id), "");
    same(agency_mails(), "MD");
    same(agency_mails(), "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_massachusetts_creditor_validates_after_30_days),
        MEMBER_TEST(massachusetts_calls_wait_for_the_notice_and_count_texts),
        MEMBER_TEST(nobody_asks_for_an_extinguished_debt),
        MEMBER_TEST(a_charged_off_debt_is_placed),
        MEMBER_TEST(a_joint_debtors_notice_waits_for_a_license_in_his_state)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
