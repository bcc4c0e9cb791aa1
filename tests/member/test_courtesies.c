/* Thanks for payments, the word about a returned one, greetings, the order of invoices, standard
 * emails on request, and bounces that ask for a new address. */
#include "sending.h"

#include "dry_run/rules.h"
#include "office_settings/changes.h"
#include "today/survey.h"
#include "workspace/inside.h"

#define LATER "2070-09-01"

/* With the copy of the settings that the routine would leave. */
static void start(void)
{
    const struct tl_send_rules rules = {.reminders = {TL_WAY_EMAIL},
                                        .reminder_count = 1,
                                        .from_min = 9 * 60,
                                        .to_min = 19 * 60,
                                        .weekdays = 0x1f};
    struct tl_records *records;
    struct tl_json *copy;

    sending_start(NULL);
    settings("max_age: {list: 0}", NULL);
    copy =
        kept(tl_json_keep(parse("{\"from\": \"billing@example.com\", \"sender\": {\"name\": "
                                "\"Acme Supply\", \"address\": \"12 Mill Road, Albany, NY 12207\", "
                                "\"phone\": \"(518) 555-0100\", \"contact\": \"Pat Lane\"}}")));
    tl_json_set(copy, "rules", tl_send_rules_copy(&rules));
    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    tl_settings_copy_keep(records, TL_COPY_SENDING, copy);
}

/* Thanks wait an hour after the pass that finds the payment. */
static const struct tl_json *two_passes(int day, int hour)
{
    morning(day, hour);
    none(pass(0, ""));
    morning(day, hour + 2);
    return pass(0, "");
}

static void one_payment_gets_one_email_of_thanks(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start();
    invoice(1, .due = LATER);
    invoice(2, .customer = 1, .amount = "50.00", .due = "2070-08-01");
    invoice(3, .due = LATER, .language = "es");
    invoice(4, .due = LATER);
    load();
    tally("pay INV-4 10.00 --ref CHK-0");
    none(two_passes(0, 11));
    tally("outbox thanks on");
    tally("pay K1 120.00 --ref CHK-1");
    tally("pay INV-3 100.00 --ref CHK-2");
    none(pass(0, ""));
    same(sorted(tally("outbox"), "step debts total_minor state"),
         "thanks 1 10000 planned; thanks 2 12000 planned");
    morning(0, 15);
    sent = pass(0, "");
    same(sorted(sent, "to language"), "ap1 en; ap3 es");
    has(text(find(sent, "to", "ap1"), "text"), "We received $120.00 on June 2, 2070", "INV-1",
        "INV-2", "$70.00", "$30.00", "STOP");
    has(text(find(sent, "to", "ap3"), "text"), "Recibimos $100.00");
    none(at(find(sent, "to", "ap1"), "files"));

    /* Entered again on another invoice, it is the same money. */
    perform(&tl_op_pay_reverse, "{'case': 'INV-3', 'payment': 'CHK-2', 'reason': 'error'}");
    tally("pay INV-3 100.00 --ref CHK-3");
    none(two_passes(1, 10));
    none(tally("outbox"));
}

static void jobs_share_their_thanks(void **state)
{
    (void)state;
    start();
    tally("outbox thanks on");
    invoice(1, .due = LATER, .name = "Basil", .email = "basil@example.com");
    invoice(2, .due = LATER, .name = "Basil:Patio", .email = "basil@example.com");
    load();
    tally("pay INV-1 100.00 --ref CHK-1");
    tally("pay INV-2 80.00 --ref CHK-2");
    has(text(only(two_passes(0, 11)), "text"), "We received $180.00");
    none(two_passes(1, 10));
}

static void only_money_that_is_new_and_stays_gets_thanks(void **state)
{
    (void)state;
    start();
    tally("outbox thanks on");
    for (int n = 1; n <= 6; n++)
        invoice(n, .due = LATER);
    invoice(7, .due = LATER, .email = "");
    load();
    tally("pay INV-1 100.00 --date 2070-05-30");
    tally("write-off INV-2");
    tally("credit INV-3 40.00");
    tally("pay INV-4 100.00 --ref CHK-4");
    tally("pay INV-5 90.00 --ref CHK-5");
    tally("pay INV-6 100.00 --ref CHK-6");
    tally("pay INV-7 100.00 --ref CHK-7");
    none(pass(0, ""));
    perform(&tl_op_pay_reverse, "{'case': 'INV-4', 'payment': 'CHK-4', 'reason': 'bounced'}");
    perform(&tl_op_pay_reverse, "{'case': 'INV-5', 'payment': 'CHK-5', 'reason': 'error'}");
    tally("pay INV-5 9.00 --ref CHK-8");
    same(sorted(tally("outbox"), "number"), "INV-5; INV-6");
    tally("outbox skip %s", text(find(tally("outbox"), "number", "INV-6"), "id"));
    has(text(only(two_passes(0, 12)), "text"), "We received $9.00", "INV-5");
    none(two_passes(1, 10));
    none(tally("outbox"));
}

static void thanks_obey_days_off_approval_and_opt_outs(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start();
    tally("outbox thanks on");
    invoice(1);
    invoice(2);
    load();
    reply(find(pass(0, ""), "to", "ap2"), "STOP", NULL);
    tally("days-off set 2070-06-03");
    morning(1, 10);
    tally("pay INV-1 30.00 --ref CHK-1");
    tally("pay INV-2 100.00 --ref CHK-2");
    none(two_passes(1, 11));
    has(text(only(tally("outbox")), "waits"), "days off");
    tally("outbox approval all");
    morning(2, 10);
    tally("pay INV-1 70.00 --ref CHK-3");
    none(two_passes(2, 11));
    tally("outbox approve %s", text(only(tally("outbox")), "id"));
    sent = only(pass(0, ""));
    has(text(sent, "text"), "We received $100.00, and", "INV-1");

    tally("outbox approval none");
    invoice(3, .due = LATER);
    load();
    tally("pay INV-3 100.00 --ref CHK-4");
    none(pass(0, ""));
    tally("outbox thanks off");
    none(two_passes(3, 10));
}

static void a_reminder_mentions_a_returned_check(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start();
    for (int n = 1; n <= 4; n++)
        invoice(n, .language = n == 2 ? "es" : NULL);
    load();
    morning(1, 11); /* a list from before the payments leaves no doubt about them */
    for (int n = 1; n <= 4; n++) {
        tally("pay INV-%d 60.00 --ref P%d --method %s", n, n, n == 2 ? "transfer" : "check");
        perform(&tl_op_pay_reverse, "{'case': 'INV-%d', 'payment': 'P%d', 'reason': '%s'}", n, n,
                n == 3 ? "error" : "bounced");
    }
    tally("pay INV-4 60.00 --ref P5");
    sent = pass(0, "");
    has(text(find(sent, "to", "ap1"), "text"), "The check that we received on June 3, 2070 was",
        "$60.00");
    has(text(find(sent, "to", "ap2"), "text"), "devolvió el pago");
    lacks(text(find(sent, "to", "ap3"), "text"), "returned");
    lacks(text(find(sent, "to", "ap4"), "text"), "returned");
}

static void it_greets_the_contact_and_lists_the_oldest_first(void **state)
{
    const struct tl_json *sent;
    const char *words;

    (void)state;
    start();
    invoice(1, .due = "2070-05-25", .amount = "900.00");
    invoice(2, .customer = 1, .due = "2070-05-31");
    invoice(3, .customer = 1, .due = "2070-05-20");
    invoice(4);
    load();
    perform(&tl_op_customer_contact, "{'customer': 'K1', 'contact': 1, 'name': 'Pat Lee'}");
    sent = pass(0, "");
    words = text(find(sent, "to", "ap1"), "text");
    has(words, "Dear Pat Lee,", "INV-1", "INV-2", "INV-3");
    assert_true(strstr(words, "INV-3") < strstr(words, "INV-1"));
    assert_true(strstr(words, "INV-1") < strstr(words, "INV-2"));
    has(text(find(sent, "to", "ap4"), "text"), "Dear Zebulon Works 4,");
}

static void a_statement_or_a_reminder_needs_no_words(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start();
    invoice(1, .due = "2070-05-31");
    invoice(2, .customer = 1, .due = LATER);
    invoice(3, .due = "2070-05-31");
    invoice(4, .customer = 3, .due = LATER);
    invoice(5, .due = LATER, .language = "es");
    invoice(6, .due = "2070-05-31", .email = "");
    load();
    tally("outbox write K1 --standard statement");
    tally("outbox write K3 --standard reminder");
    tally("outbox write K5 --standard statement");
    has(text(tally_exits(ANY_EXIT, "outbox write K5 --standard reminder"), ""), "nothing is past");
    has(text(tally_exits(ANY_EXIT, "outbox write K6 --standard reminder"), ""), "no email");
    has(text(tally_exits(ANY_EXIT, "outbox write K1 Hi --standard reminder"), ""), "own words");
    has(text(tally_exits(ANY_EXIT, "outbox write K1"), ""), "write the message");
    tally("pay INV-3 25.00");
    sent = pass(0, "");
    same(sorted(sent, "to"), "ap1; ap3; ap5");
    has(text(find(sent, "to", "ap1"), "text"), "statement of your open items", "INV-1", "INV-2");
    same(list(at(find(sent, "to", "ap1"), "files"), "name"), "statement.pdf");
    has(text(find(sent, "to", "ap3"), "text"), "$75.00 is past due");
    lacks(text(find(sent, "to", "ap3"), "text"), "INV-4");
    has(text(find(sent, "to", "ap5"), "text"), "estado de cuenta", "INV-5");
    has(text(tally_exits(ANY_EXIT, "outbox write K3 --standard reminder"), ""), "reminder today");
    none(pass(0, ""));
}

static const char *bounced(void)
{
    struct tl_json *needs = kept(tl_json_object());

    assert_int_equal(tl_today_bounced(member_workspace(), needs, NULL), TL_OK);
    return format("%s %s", text(needs, "bounced_count"), list(at(needs, "bounced"), "contact"));
}

static void a_bounce_asks_for_an_address_until_there_is_one(void **state)
{
    (void)state;
    start();
    invoice(1);
    invoice(2, .customer = 1);
    invoice(3);
    load();
    receive(format("From: MAILER-DAEMON@example.net\nTo: billing@example.com\nSubject: Failure\n"
                   "MIME-Version: 1.0\nContent-Type: multipart/report; report-type=delivery-status;"
                   " boundary=b\n\n--b\nContent-Type: text/plain\n\nNo such user.\n--b\n"
                   "Content-Type: message/delivery-status\n\nReporting-MTA: dns; example.net\n\n"
                   "Final-Recipient: rfc822; ap1@example.com\nAction: failed\nStatus: 5.1.1\n\n"
                   "--b\nContent-Type: text/rfc822-headers\n\nMessage-ID: %s\n\n--b--\n",
                   text(find(pass(0, ""), "to", "ap1"), "id")));
    none(pass(0, ""));
    same(bounced(), "1 1");
    morning(1, 10);
    none(pass(0, ""));
    perform(&tl_op_customer_contact,
            "{'customer': 'K1', 'contact': 1, 'email': 'new@example.com'}");
    same(bounced(), "0 ");
    same(list(pass(0, ""), "to"), "new");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(one_payment_gets_one_email_of_thanks),
        MEMBER_TEST(jobs_share_their_thanks),
        MEMBER_TEST(only_money_that_is_new_and_stays_gets_thanks),
        MEMBER_TEST(thanks_obey_days_off_approval_and_opt_outs),
        MEMBER_TEST(a_reminder_mentions_a_returned_check),
        MEMBER_TEST(it_greets_the_contact_and_lists_the_oldest_first),
        MEMBER_TEST(a_statement_or_a_reminder_needs_no_words),
        MEMBER_TEST(a_bounce_asks_for_an_address_until_there_is_one)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
