/* A customer's record: where its details come from, which debts get them, and whom emails reach. */
#include "sending.h"

#include "base/mem.h"
#include "records/customers.h"
#include "setup/alone.h"
#include "tables/tables.h"
#include "workspace/inside.h"

#include "tl/customer_records.h"

#define LIST_HEAD "Invoice,Customer,Invoice Date,Due Date,Balance\n"
#define FILE_HEAD "Customer,Email,Street,City,State,ZIP\n"

static void plain_start(void)
{
    member_start((struct member_plan){.policy = ERASABLE_POLICY});
}

/* Rows are "1 Acorn; 2 Basil".  `customers` is the whole file, or NULL. */
static void upload(const char *invoices, const char *customers)
{
    const char *csv = LIST_HEAD;

    EACH (row, table(invoices, "n customer"))
        append(csv, "INV-%s,%s,2070-04-20,2070-05-25,100.00\n", text(row, "n"),
               text(row, "customer"));
    tally("reconcile %s --yes --allow-closing --as-of %s %s", write_file("list.csv", csv), today(),
          customers != NULL ? format("--customers %s", write_file("customers.csv", customers))
                            : "");
}

static const char *in_vault(const char *number, const char *field)
{
    const struct tl_json *rows = where(tally("vault get %s --purpose test", number), "name", field);

    return count(rows) > 0 ? text(only(rows), "value") : "";
}

static const char *contacts_of(const char *customer)
{
    return list(at(tally("customer record '%s'", customer), "contacts"), "email role");
}

static void open_invoice(const char *number, const char *details)
{
    tally("invoice %s 100 --due %s %s", number, today(), details);
}

static struct tl_db *records_db(void)
{
    struct tl_records *records;

    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    return records->db;
}

static int64_t count_of(const char *what)
{
    return tl_db_number(records_db(), format("SELECT count(*) FROM %s", what), NULL, 0, -1);
}

/* An earlier release left the same, but for these tables. */
static void forget_records(void)
{
    tl_db_script(records_db(), "DROP TABLE customer_record; DROP TABLE customer_debt; DROP TABLE"
                               " customer_filed; DROP TABLE customer_lone;"
                               " DELETE FROM step WHERE part = 'customer_records'");
    assert_int_equal(tl_tables_upgrade(records_db(), NULL), TL_OK);
}

static bool catch_up(size_t limit)
{
    struct tl_why why = {0};
    bool more;

    expect(tl_customers_catch_up(member_workspace(), limit, &more, &why) == TL_OK, "%s", why.text);
    return more;
}

/* ---- details ---- */

static void a_customer_needs_no_invoice(void **state)
{
    (void)state;
    plain_start();
    upload("1 Acorn",
           FILE_HEAD "Acorn,ap@acorn.example,1 Elm St,Dayton,OH,45402\n"
                     "BASIL THAI,ap@basil.example,2 Oak St,Austin,TX,78701\nTotal,,,,,\n");
    same(contacts_of("Basil Thai"), "ap@basil.example to");
    tally_exits(3, "customer record Total");
    tally("customer add Cedar --email ap@cedar.example --group Cafes");
    has(text(tally_exits(ANY_EXIT, "customer add cedar"), ""), "exists already");

    upload("1 Acorn; 2 Basil Thai", NULL);
    same(in_vault("INV-2", "email"), "ap@basil.example");
    same(text(tally("case show INV-2"), "jurisdiction"), "US-TX");
    open_invoice("INV-3", "--customer C7 --name Cedar");
    same(in_vault("INV-3", "email"), "ap@cedar.example");
    same(text(tally("customer record C7"), "group"), "Cafes");
    same_number(count_of("customer_record"), 3);
}

static void a_correction_stays_until_the_file_changes(void **state)
{
    const char *file = FILE_HEAD "Acorn,ap@acorn.example,1 Elm St,Dayton,OH,45402\n";

    (void)state;
    plain_start();
    upload("1 Acorn; 2 Acorn", file);
    same_number(number(tally("customer change Acorn --street '9 Oak St' --street2 B"), "updated"),
                2);
    upload("1 Acorn; 2 Acorn; 3 Acorn", file);
    same(in_vault("INV-3", "street"), "9 Oak St");

    upload("1 Acorn; 2 Acorn; 3 Acorn", replace(file, "ap@", "new@"));
    same(format("%s %s", in_vault("INV-1", "email"), in_vault("INV-1", "street")),
         "new@acorn.example 9 Oak St");
    upload("1 Acorn; 2 Acorn; 3 Acorn", replace(file, "1 Elm", "5 Ash"));
    same(format("%s|%s", in_vault("INV-2", "street"), in_vault("INV-2", "street2")), "5 Ash St|");
    tally("customer change Acorn --email ''");
    same(in_vault("INV-3", "email"), "");
}

static void a_change_of_one_case_reaches_later_and_reopened_ones(void **state)
{
    (void)state;
    plain_start();
    open_invoice("A", "--customer C1 --name Birch --email old@birch.example");
    open_invoice("B", "--customer C1");
    open_invoice("C", "--customer C1");
    tally("pay C 100 --ref CHK-1");
    perform(&tl_op_person_update, "{'case': 'A', 'fields': {'email': 'new@birch.example'}}");
    same(in_vault("B", "email"), "new@birch.example");
    same(in_vault("C", "email"), "old@birch.example");
    open_invoice("D", "--customer C1 --name Birch --email old@birch.example");
    same(in_vault("D", "email"), "new@birch.example");
    perform(&tl_op_pay_reverse, "{'case': 'C', 'payment': 'CHK-1', 'reason': 'bounced'}");
    same(in_vault("C", "email"), "new@birch.example");
}

static void import(const char *rows)
{
    tally("import %s --map %s",
          write_file("debts.csv", format("invoice,customer,name,email,day\n%s", rows)),
          write_file(
              "debts.yaml",
              "{format: 1, name: debts, case: {column: invoice}, date: {column: day}, ref: "
              "\"{invoice}\",\n event: row, money: minor, calendar: none, vault: {name: "
              "{column: name},\n email: {column: email}, customer_number: {column: customer}},"
              "\n events: {row: [{entry: AGREEMENT, body: {policy: us-commercial, debt_class:"
              " commercial,\n currency: 840, principal_minor: 100, due_on: 2070-06-20}}]}}\n"));
}

static void imported_debts_keep_other_people_apart(void **state)
{
    const char *rows =
        "A,CASH,Ann Able,ann@example.com,2070-06-02\nB,CASH,Bob Best,bob@example.com,2070-06-02\n"
        "C,K1,Cedar,ap@cedar.example,2070-06-02\nD,K1,Cedar,ap@cedar.example,2070-06-02\n";
    bool ann; /* the record of CASH is hers */

    (void)state;
    plain_start();
    import(rows);
    tally("vault put A --add --field email=ann2@example.com");
    tally("vault put B --add --field email=bob2@example.com");
    same(in_vault("A", "email"), "ann2@example.com");
    same(in_vault("B", "email"), "bob2@example.com");
    ann = strcmp(text(tally("customer record CASH"), "name"), "Ann Able") == 0;
    tally("pay %s 1.00", ann ? "A" : "B");
    tally("erasure request %s --ground consent", ann ? "A" : "B");
    await("copies", "erasure attest --all --json");
    same(contacts_of("CASH"), ann ? "bob2@example.com to" : "ann2@example.com to");

    /* The import writes its own rows, and the record puts the correction back before it is used. */
    tally("customer change K1 --email right@cedar.example");
    import(rows);
    while (catch_up(10))
        continue;
    same(in_vault("D", "email"), "right@cedar.example");
    import(replace(replace(rows, "ap@cedar", "moved@cedar"), "ap@cedar", "moved@cedar"));
    same(contacts_of("K1"), "moved@cedar.example to");
}

static void a_renamed_customer_keeps_its_record(void **state)
{
    const char *file = FILE_HEAD "Acorn,ap@acorn.example,1 Elm St,Dayton,OH,45402\n";

    (void)state;
    plain_start();
    upload("1 Acorn", file);
    tally("customer contact Acorn --email boss@acorn.example --role escalation");
    upload("1 Acorn Diner", replace(file, "Acorn,", "Acorn Diner,"));
    same(contacts_of("Acorn Diner"), "ap@acorn.example to; boss@acorn.example escalation");
    same(in_vault("INV-1", "name"), "Acorn Diner");
    same_number(count_of("customer_record"), 1);
}

static void contacts_are_checked(void **state)
{
    (void)state;
    plain_start();
    upload("1 Acorn", "Customer,Email,Contact,Group\n"
                      "Acorn,\"a@x.example; Lee, Bo <b@x.example>,A@x.example\",Al Ames,Diners\n");
    same(list(at(tally("customer record Acorn"), "contacts"), "name role"),
         "Al Ames to; Lee, Bo copy");
    same(text(tally("customer record Acorn"), "group"), "Diners");
    tally("customer contact Acorn --email c@x.example --role to");
    upload("1 Acorn", "Customer,Email\nAcorn,\"a@x.example, pat lee@x.example\"\n");
    same(contacts_of("Acorn"), "a@x.example to; c@x.example to; pat lee@x.example copy");
    tally_exits(2, "customer contact Acorn --email C@x.example");
    tally_exits(2, "customer contact Acorn --email nobody");
    tally_exits(2, "customer contact Acorn --contact 7 --remove");
    tally("customer contact Acorn --contact 1 --remove");
    same(in_vault("INV-1", "email"), "c@x.example");
    tally_exits(2, "customer contact Acorn --contact 1 --role copy");
    tally_exits(2, "customer change Acorn --language klingon");
    tally_exits(2, "customer change Acorn --staff nobody");
    tally_exits(2, "customer change Acorn --parent Acorn");
}

static void jobs_follow_their_parent(void **state)
{
    (void)state;
    plain_start();
    upload("1 Schools:East; 2 Schools:West",
           FILE_HEAD "Schools,ap@s.example,1 Elm St,Dayton,OH,45402\n"
                     "Schools:West,west@s.example,1 Elm St,Dayton,OH,45402\n");
    same(sorted(at(tally("customer record Schools"), "jobs"), "name net_minor"),
         "Schools:East 10000; Schools:West 10000");
    tally("customer change Schools --email new@s.example --street '2 Oak St' --group Public");
    same(format("%s %s", in_vault("INV-1", "email"), in_vault("INV-2", "email")),
         "new@s.example west@s.example");
    same(in_vault("INV-2", "street"), "2 Oak St");
    tally("customer assign INV-1 --group other");
    tally("customer assign Schools --group OTHER");
    same(text(tally("customer record INV-2"), "group"), "other");
    tally_exits(3, "customer assign Schools Nobody --group Third");
    same(text(tally("customer record Schools"), "group"), "other");
}

static void the_record_goes_with_the_last_case(void **state)
{
    const char *file = FILE_HEAD "Acorn,ap@acorn.example,1 Elm St,Dayton,OH,45402\n"
                                 "Basil,ap@basil.example,2 Oak St,Dayton,OH,45402\n"
                                 "Cedar,ap@cedar.example,3 Ash St,Dayton,OH,45402\n";

    (void)state;
    plain_start();
    upload("1 Acorn; 2 Acorn; 3 Basil", file);
    tally("pay INV-1 100");
    tally("pay INV-2 100");
    has(text(tally_exits(ANY_EXIT, "customer remove Acorn"), ""), "has invoices");
    tally("customer remove Cedar");
    tally("erasure request INV-1 --ground consent");
    await("copies", "erasure attest --all --json");
    same(contacts_of("Acorn"), "ap@acorn.example to");
    tally("erasure request INV-2 --ground consent");
    await("copies", "erasure attest --all --json");
    upload("3 Basil", file);
    tally_exits(3, "customer record Acorn");
    same_number(count_of("customer_record WHERE sealed IS NOT NULL OR called <> ''"), 1);
    upload("3 Basil; 4 Cedar", file);
    same(in_vault("INV-4", "email"), "ap@cedar.example");
}

static void earlier_debts_get_their_records(void **state)
{
    const char *file = FILE_HEAD "Acorn,ap@acorn.example,1 Elm St,Dayton,OH,45402\n"
                                 "Basil,ap@basil.example,2 Oak St,Dayton,OH,45402\n";
    size_t entries;

    (void)state;
    plain_start();
    upload("1 Acorn; 2 Acorn; 3 Basil; 4 Basil:Patio", file);
    tally("pay INV-2 100 --ref CHK-1");
    tally("customer change Acorn --email right@acorn.example");
    tally("note INV-2 'paid by check'");
    forget_records();
    entries = count(tally("case history INV-1"));

    assert_true(catch_up(1));
    expect(count_of("customer_debt WHERE state = 1") > 0, "one step made all records");
    while (catch_up(1))
        continue;
    same_number(count_of("customer_record"), 3);
    same(contacts_of("Acorn"), "right@acorn.example to");
    same(text(tally("customer record INV-4"), "parent"), "Basil");
    same_number(count(tally("case history INV-1")), entries);
    perform(&tl_op_pay_reverse, "{'case': 'INV-2', 'payment': 'CHK-1', 'reason': 'bounced'}");
    same(in_vault("INV-2", "email"), "right@acorn.example");

    /* The first list may come before that, with the address that the correction replaced. */
    forget_records();
    upload("1 Acorn; 2 Acorn; 3 Basil; 4 Basil:Patio; 5 Acorn", file);
    same(in_vault("INV-5", "email"), "right@acorn.example");
    same(in_vault("INV-1", "email"), "right@acorn.example");
}

static void a_case_without_numbers_is_a_customer(void **state)
{
    const char *id = "c0ffee00000000000000000000000001";

    (void)state;
    plain_start();
    tally(
        "submit AGREEMENT --case %s --date %s --set debt_class=commercial --set currency=840 --set "
        "policy=us-commercial --set principal_minor=100 --set opened_on=%s --set due_on=%s",
        id, today(), today(), today());
    tally("vault put %s --field name=Alder --field mobile=555-0100", id);
    same(fields(tally("customer record %s", id), "name contacts.0.phone"), "Alder 555-0100");
    tally("customer change %s --email ap@alder.example --phone ''", id);
    same(format("%s|%s", in_vault(id, "email"), in_vault(id, "mobile")), "ap@alder.example|");
}

/* ---- emails ---- */

#define REMINDERS                                                                                  \
    "policy: us-commercial-often\nversion: 1\ntitle: a reminder each week\nrules:\n"               \
    "  - {id: one, citation: ours, stages: [current],\n"                                           \
    "     when: {since: due_on, days: 1}, do: {action_due: reminder}}\n"                           \
    "  - {id: two, citation: ours, stages: [current],\n"                                           \
    "     when: {since: due_on, days: 8}, do: {action_due: reminder}}\n"                           \
    "  - {id: three, citation: ours, stages: [current],\n"                                         \
    "     when: {since: due_on, days: 15}, do: {action_due: reminder}}\n"                          \
    "law:\n  - {rules: [JU-01, PM-03, US-06], area: US, from: 2000-01-01, reviewed: ours}\n"

static const char *week(int n)
{
    settings("max_age: {list: 0}", NULL);
    morning(2 + 7 * n, 10);
    return sorted(pass(0, ""), "to");
}

static size_t entries_of(const char *number, const char *type)
{
    return count(where(tally("case history %s", number), "type", type));
}

static void bounce(const struct tl_json *email)
{
    receive(
        format("From: MAILER-DAEMON@example.net\nTo: billing@example.com\nSubject: Undelivered\n"
               "MIME-Version: 1.0\nContent-Type: multipart/report; report-type=delivery-status;"
               " boundary=b\n\n--b\nContent-Type: text/plain\n\nNo such user.\n--b\n"
               "Content-Type: message/delivery-status\n\nReporting-MTA: dns; example.net\n\n"
               "Final-Recipient: rfc822; %s@example.com\nAction: failed\nStatus: 5.1.1\n\n--b\n"
               "Content-Type: text/rfc822-headers\n\nMessage-ID: %s\n\n--b--\n",
               text(email, "to"), text(email, "id")));
}

static void each_contact_gets_its_emails(void **state)
{
    (void)state;
    sending_start(REMINDERS);
    invoice(1, .due = FIRST_DAY, .email = "ap@example.com, books@example.com");
    load();
    tally("customer contact K1 --email boss@example.com --role escalation");
    same(week(0), "ap; books");
    same(week(1), "ap; books");
    same(week(2), "ap; books; boss");
    same_number(entries_of("INV-1", "CONTACT_ATTEMPT") + entries_of("INV-1", "NOTICE_SENT"), 3);
    reply(find(all_emails(), "to", "boss"), "Who signed for this delivery?", NULL);
    none(pass(0, ""));
    same(list(tally("send replies"), "number"), "INV-1");
}

static void escalation_begins_with_the_schedules_last_reminder(void **state)
{
    (void)state;
    sending_start(NULL);
    settings("max_age: {list: 0}", NULL);
    invoice(1, .email = "ap@example.com");
    load();
    tally("customer contact K1 --email boss@example.com --role escalation");
    same(sorted(pass(0, ""), "to"), "ap");
    morning(14, 10);
    same(sorted(pass(0, ""), "to"), "ap; boss");
}

static void one_contact_stops_only_itself(void **state)
{
    (void)state;
    sending_start(REMINDERS);
    invoice(1, .due = FIRST_DAY, .email = "a1@example.com; b1@example.com");
    invoice(2, .due = FIRST_DAY, .email = "a2@example.com; b2@example.com");
    invoice(3, .due = FIRST_DAY, .email = "a3@example.com; b3@example.com");
    invoice(4, .due = FIRST_DAY, .email = "a4@example.com; b4@example.com");
    load();
    same(week(0), "a1; a2; a3; a4; b1; b2; b3; b4");
    reply(find(all_emails(), "to", "a1"), "STOP", NULL);
    reply(find(all_emails(), "to", "b2"), "STOP", NULL);
    bounce(find(all_emails(), "to", "a3"));
    bounce(find(all_emails(), "to", "a4"));
    none(pass(0, ""));
    bounce(find(all_emails(), "to", "b4"));
    none(pass(0, ""));
    morning(7, 10);
    none(pass(0, ""));
    same(week(1), "a2; b1; b3");
    same_number(entries_of("INV-1", "OPT_OUT") + entries_of("INV-2", "OPT_OUT"), 0);
    same(list(at(tally("customer record K3"), "contacts"), "stopped"), "bounced; -");
    has(why_unsent(4), "returned");

    reply(last_of(where(all_emails(), "to", "b1")), "STOP", NULL);
    same(week(2), "a2; b3");
    same_number(entries_of("INV-1", "OPT_OUT"), 1);
}

static void a_consumer_has_one_address(void **state)
{
    const char *shipped = read_file(TL_TEST_EXAMPLES "/policies/us-consumer.yaml");
    size_t len = strlen(shipped);
    char *alone = tl_policy_alone(shipped, &len);

    (void)state;
    sending_start(format("%.*s", (int)len, alone));
    tl_mem_free(alone);
    tally("invoice A 100 --date 2070-04-20 --due 2070-05-25 --class consumer --customer C1 --name "
          "'Ann Able' --email ann@example.com --state TX --zip 78701");
    tally("invoice B 100 --date 2070-04-20 --due 2070-05-25 --class consumer --customer C2 --name "
          "'Bob Best' --email 'bob@example.com, kim@example.com' --state TX --zip 78701");
    tally("customer contact C1 --email spouse@example.com --role to");
    has(said(), "only to the main contact");
    same(week(0), "ann");
}

static void jobs_share_a_reminder_at_one_mailbox(void **state)
{
    const struct tl_json *emails;

    (void)state;
    sending_start(REMINDERS);
    invoice(1, .due = FIRST_DAY, .name = "Schools:East",
            .email = "ap@example.com; east@example.com", .street = "1 A St");
    invoice(2, .due = FIRST_DAY, .name = "Schools:West", .email = "AP@example.com",
            .street = "1 A St");
    invoice(3, .due = FIRST_DAY, .name = "Schools:North", .email = "north@example.com",
            .street = "1 A St");
    invoice(4, .due = FIRST_DAY, .name = "Schools", .email = "ap@example.com");
    invoice(5, .due = FIRST_DAY, .name = "Stadium", .email = "ap@example.com");
    load();
    tally("customer change K5 --parent K4");
    morning(2, 10);
    emails = pass(0, "");
    same_number(count(emails), 2);
    has(text(only(unless(emails, "to", "north")), "text"), "INV-1", "INV-2", "INV-4", "INV-5");
    lacks(text(only(unless(emails, "to", "north")), "text"), "INV-3");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_customer_needs_no_invoice),
        MEMBER_TEST(a_correction_stays_until_the_file_changes),
        MEMBER_TEST(a_change_of_one_case_reaches_later_and_reopened_ones),
        MEMBER_TEST(imported_debts_keep_other_people_apart),
        MEMBER_TEST(a_renamed_customer_keeps_its_record),
        MEMBER_TEST(contacts_are_checked),
        MEMBER_TEST(jobs_follow_their_parent),
        MEMBER_TEST(the_record_goes_with_the_last_case),
        MEMBER_TEST(earlier_debts_get_their_records),
        MEMBER_TEST(a_case_without_numbers_is_a_customer),
        MEMBER_TEST(each_contact_gets_its_emails),
        MEMBER_TEST(escalation_begins_with_the_schedules_last_reminder),
        MEMBER_TEST(one_contact_stops_only_itself),
        MEMBER_TEST(a_consumer_has_one_address),
        MEMBER_TEST(jobs_share_a_reminder_at_one_mailbox)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
