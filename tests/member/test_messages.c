/* Who gets which message and when, what replies and opt-outs stop, and the guards of a pass. */
#include "sending.h"

#define ANY_LIST_AGE "max_age: {list: 0}\n"

static const char *recipients(int code, const char *options)
{
    return sorted(pass(code, options), "to");
}

static const char *attached(const struct tl_json *emails, const char *to)
{
    return sorted(at(find(emails, "to", to), "files"), "name");
}

/* ---- one customer's messages ---- */

static const struct tl_json *first_messages(void)
{
    const struct tl_json *sent;

    invoice(1, .issued = "2070-02-20", .due = "2070-03-20");
    invoice(2, .customer = 1, .due = "2070-05-29");
    invoice(3, .customer = 2, .language = "Spanish");
    invoice(4, .customer = 3, .email = "Pat Lee <ap3@example.com>");
    invoice(5, .customer = 4, .email = "ap4@example.com; lou@example.com");
    invoice(6, .customer = 5, .email = "ap5@example,com");
    invoice(7, .customer = 6, .amount = "3.50");
    invoice(8, .customer = 6, .amount = "845.00", .due = "2070-06-10");
    invoice(9, .customer = 7);
    invoice(10, .customer = 7, .due = "2070-06-10");
    invoice(11, .customer = 8);
    load();
    /* A person reminded of it before, or it would get no demand yet. */
    tally("submit NOTICE --case INV-1 --date %s --set kind=reminder", days_after(FIRST_DAY, -12));
    sent = pass(0, "");
    same(sorted(sent, "to"), "ap2; ap3; ap4; ap7; ap8; lou");
    same(text(find(sent, "to", "ap2"), "language"), "es");
    same(sorted(where(at(pass_result(), "messages"), "channel", "letter"), "number step"),
         "INV-1 demand; INV-6 reminder");
    return sent;
}

static void a_customers_messages_fit_together(void **state)
{
    const struct tl_json *sent;
    const struct tl_json *note;

    (void)state;
    sending_start(NULL);
    settings("letters: {folder: letters, mailed: at-once}\n" ANY_LIST_AGE, NULL);
    sent = first_messages();
    receive("From: owner@example.org\nSubject: Your bill\n\n"
            "We dispute INV-11.\n");
    receive("From: stranger@example.org\nSubject: Hello\n\nWho are you?\n");
    tally("send opt-out ap3@example.com");

    morning(2, 10);
    note = only(pass(0, ""));
    same(text(note, "to"), "ap6");
    has(text(note, "text"), "$845.00");
    lacks(text(note, "text"), "$3.50");
    has(why_unsent(10), "last 3 days");
    has(tally_prints(0, "send status"), "1 reply waits", "1 reply matches no message");

    morning(4, 10);
    /* A step before the due date keeps the tone of the reminder before it. */
    has(text(only(pass(0, "")), "subject"), text(find(sent, "to", "ap7"), "subject"));
    has(why_unsent(2), "deadline of a demand");

    morning(11, 10);
    lacks(recipients(0, ""), "ap1", "ap3", "ap8");
    has(why_unsent(11), "reply waits");
}

static void no_message_precedes_the_call_after_we_paid(void **state)
{
    const char *reference;

    (void)state;
    sending_start(NULL);
    morning(0, 12);
    invoice(1, .amount = "8999.00");
    load();
    settings("letters: {folder: letters, format: csv, mailed: confirm}\n" ANY_LIST_AGE, "nothing");
    reply(only(pass(0, "")), "We paid this last week.", NULL);
    morning(10, 13);
    none(pass(0, ""));
    tally("submit RECORD --case INV-1 --date %s --set act=says_paid", today());
    tally("send done %s", text(tally("send replies"), "0.id"));
    none(pass(0, ""));
    morning(18, 14);
    none(pass(0, ""));
    has(why_unsent(1), "yet to call");
    reference = text(only(csv_rows(tally_prints(0, "work --for calls --csv"))), "reference");
    write_file("calls.csv", format("reference,result\n%s,conversation\n", reference));
    tally("work done calls.csv --date %s", today());
    same(recipients(0, "--unattended"), "ap1");
}

/* ---- where features meet ---- */

enum { CREDITED = 21, REFUSING, EXTENDED, MOVED, WAIVED, KEPT };

/* Both sources have an INV-1, and one firm has two customer numbers. */
static void load_two_sources(void)
{
    write_file("east.csv", "Invoice,Customer,Email,Invoice Date,Due Date,Balance\n"
                           "INV-1,Eastern Ltd,east@example.com,2070-04-20,2070-05-25,55.00\n");
    for (int n = 1; n <= 4; n++)
        invoice(n);
    invoice(5, .amount = "200.00", .name = "Twin Co", .street = "5 Elm Street");
    invoice(6, .name = "Twin Co", .email = "ap5@example.com", .street = "5 Elm Street");
    invoice(7, .due = "2070-05-30");
    invoice(8, .customer = 7, .due = "2070-05-30");
    invoice(9, .due = "2070-05-30");
    invoice(10);
    invoice(11, .due = "2070-09-02");
    for (int n = CREDITED; n <= KEPT; n++)
        invoice(n, .email = "");
    load();
    tally("reconcile east.csv --yes --source east --as-of %s", today());
}

static void news_about_printed_letters(void)
{
    const char *batch = text(find(tally("send status"), "topic", "letters"), "batch");

    tally("credit K%d 40.00 --ref CM-1", CREDITED);
    tally("person report INV-%d stop-letters", REFUSING);
    tally("due INV-%d 2070-08-01", EXTENDED);
    tally("submit RECORD --case INV-%d --date %s --set act=reminder", WAIVED, today());
    tally("submit RECORD --case INV-%d --date %s --set act=call", KEPT, today());
    invoice(MOVED, .email = "", .street = "9 Oak Road");
    load();
    same(sorted(tally("send pull %s", batch), "number reason"),
         "INV-21 a payment or credit came; INV-22 the customer refuses letters; "
         "INV-23 a debt is no longer past due; "
         "INV-24 the name, the address or other personal data changed; INV-25 a step was waived");
}

static void replies_from_other_addresses(const struct tl_json *sent)
{
    const char *exported;

    receive("From: jane@example.com\nSubject: Re: Invoice INV-2\n\nSTOP\n");
    receive("From: law@example.org\nSubject: Clients\n\n"
            "We dispute INV-7, INV-8 and INV-3.\n");
    reply(find(sent, "to", "ap4"), "We dispute this.", "boss@example.com");
    reply(find(sent, "to", "ap5"), "We dispute INV-6.", NULL);
    tally_prints(0, "send opt-out typo@example.com");
    has(said(), "no automatic message has gone to that address");
    pass(0, "");
    same(sorted(tally("send replies"), "customer from"),
         "K2 jane@example.com; K3 law@example.org; K4 boss@example.com; K5 ap5@example.com; K7 "
         "law@example.org");
    tally("customer link K11 K4");
    morning(14, 10);
    same(recipients(0, ""), "ap1; ap10; ap9; east");
    for (int n = 2; n <= 8; n++)
        has(why_unsent(n), "reply waits");
    exported = tally_prints(0, "work --for letters --csv");
    for (int n = 2; n <= 8; n++)
        lacks(exported, format("INV-%d,", n));
}

static void sources_links_and_replies_reach_the_right_customer(void **state)
{
    const struct tl_json *sent;

    (void)state;
    sending_start(NULL);
    write_file(MEMBER "/pdf/INV-1.pdf", "%PDF-1.4\n");
    write_file(MEMBER "/pdf/INV-2.pdf", "%PDF-1.4\n");
    settings(
        "letters: {folder: letters, format: csv, mailed: confirm}\ninvoices: pdf\n" ANY_LIST_AGE,
        "invoices");
    load_two_sources();
    sent = pass(0, "");
    same(attached(sent, "ap1"), "statement.pdf");
    same(attached(sent, "east"), "statement.pdf");
    same(attached(sent, "ap2"), "INV-2.pdf");
    news_about_printed_letters();
    replies_from_other_addresses(sent);
    /* The day's message to the second customer counts under the first number too. */
    invoice(MOVED, .email = "");
    invoice(30, .amount = "300.00", .due = "2070-06-08");
    load();
    tally("customer link K30 K10");
    none(pass(0, ""));
    has(why_unsent(30), "another message today");
}

/* ---- guards ----  Each holds messages, says why, and lets them go once its cause is gone. */

static void add(int n)
{
    invoice(n);
    load();
}

static void held(const char *reason)
{
    none(pass(8, ""));
    has(text(pass_result(), "held"), reason);
    has(list(where(tally("send status"), "needs_person", "true"), "text"), reason);
    has(list(tally("send waiting"), "reason"), reason);
}

static void bank_balance(int dollars)
{
    write_file("bank.csv", format("Details,Posting Date,Description,Amount,Balance\n"
                                  "DEBIT,%.2s/%s/2070,PAYROLL,-100.00,%d.00\n",
                                  today() + 5, today() + 8, dollars));
    tally("bank bank.csv");
}

static void daily_cap(void)
{
    settings("daily_cap: 2", NULL);
    invoice(1);
    invoice(2);
    add(3);
    bank_balance(900);
    morning(1, 10);
    same_number(count(pass(8, "")), 2);
    held("the daily cap of 2");
    morning(2, 10);
    pass(0, "");
    same(sorted(all_emails(), "to"), "ap1; ap2; ap3");
}

static void weekend(void)
{
    settings("", NULL);
    add(4);
    morning(5, 10);
    none(pass(0, ""));
    has(why_unsent(4), "day of the week");
    settings("days: [sat]", NULL);
    same(recipients(0, ""), "ap4");
}

static void old_bank_file(void)
{
    settings("", NULL);
    add(5);
    morning(7, 10);
    held("the bank files end on 2070-06-02");
    bank_balance(800);
}

/* A pass by hand keeps the rule of the routine.  The files that are left hold no later pass. */
static void dropped_files(void)
{
    EACH (row, table("bank/a.csv waits; .taking/bank/a.csv waits; failed/bank/a.csv has failed",
                     "name reason")) {
        const char *path = write_file(format(MEMBER "/in/%s", text(row, "name")), "junk");

        held(format("a dropped file %s", text(row, "reason")));
        assert_int_equal(remove(path), 0);
    }
    write_file(MEMBER "/in/failed/bank/a.csv.why.txt", "no payments");
    write_file(MEMBER "/in/customers/c.csv", "no payments");
    write_file(MEMBER "/in/bank/next.csv.part", "no payments");
}

static void unreadable_mailbox(void)
{
    assert_int_equal(rename(MEMBER "/replies", MEMBER "/away"), 0);
    held("replies");
    assert_int_equal(rename(MEMBER "/away", MEMBER "/replies"), 0);
}

/* The statement stands in for an invoice whose file is missing. */
static void attached_invoices(void)
{
    const char *pdf = "%PDF-1.4\r\n\xff invoice 5\n";
    const struct tl_json *sent;

    write_file(MEMBER "/pdf/INV-5.pdf", pdf);
    write_file(MEMBER "/pdf/INV-6.pdf", replace(pdf, "5", "6"));
    invoice(7, .customer = 6);
    add(6);
    settings("invoices: pdf", "invoices");
    morning(8, 10);
    sent = pass(0, "");
    same(list(at(find(sent, "to", "ap5"), "files"), "name hex"),
         format("INV-5.pdf %s", text(kept(tl_json_hex(tl_bytes_str(pdf))), "")));
    same(attached(sent, "ap6"), "INV-6.pdf; statement.pdf");
    settings("", NULL);
}

static void is_erased(const char *id)
{
    same(tally_prints(3, "send show %s", id), "");
    has(said(), "erased");
}

static void erasure(void)
{
    const char *answer;
    const char *message;
    const char *other;

    reply(find(all_emails(), "to", "ap1"), "Forget me.", NULL);
    pass(0, "");
    answer = text(only(tally("send replies")), "id");
    message = text(only(tally("send log INV-1")), "id");
    other = text(only(tally("send log INV-2")), "id");
    has(tally_prints(0, "send show %s", message), "Zebulon Works 1");
    has(tally_prints(0, "send show %s", answer), "Forget me.");
    drop_invoice(1);
    tally("pay INV-1 100.00");
    tally("erasure request INV-1 --ground not_needed");
    await("is not loaded yet", "erasure attest --all --json");
    assert_int_equal(remove(MEMBER "/in/customers/c.csv"), 0);
    await("copies", "erasure attest --all --json");
    none(files(MEMBER "/in/failed/bank/*"));
    is_erased(message);
    is_erased(answer);
    lacks(text(tally("send replies"), ""), "ap1@");
    has(tally_prints(0, "send show %s", other), "Zebulon Works 2");
}

/* A day of up to 100 messages is never unusual.  Steps count until they are tried, so most need no
 * address. */
static void unusual_volume(void)
{
    morning(10, 10);
    for (int n = 100; n < 200; n++)
        invoice(n, .email = "");
    add(9);
    morning(11, 10);
    held("messages are due today, and the busiest of the last 35 days had 2");
    same(recipients(0, "--accept-volume"), "ap9");
}

static void each_guard_holds_messages_until_its_cause_is_gone(void **state)
{
    (void)state;
    sending_start(ERASABLE_POLICY
                  "  - {id: remind, citation: our own rule, stages: [current],\n"
                  "     when: {since: due_on, days: 5}, do: {action_due: reminder}}\n"
                  "law:\n  - {rules: [JU-01, PM-03, US-06], area: US, from: 2000-01-01, reviewed: "
                  "our own rule}\n");
    daily_cap();
    weekend();
    old_bank_file();
    dropped_files();
    unreadable_mailbox();
    attached_invoices();
    erasure();
    unusual_volume();
}

/* The command, the API and the pages share this operation. */
static void a_stopped_address_reaches_the_ledger_at_once(void **state)
{
    (void)state;
    sending_start(NULL);
    settings(ANY_LIST_AGE, NULL);
    invoice(1, .customer = 1);
    load();
    same(recipients(0, ""), "ap1");
    none(where(tally("case history INV-1"), "type", "OPT_OUT"));
    same(text(perform(&tl_op_address_stop, "{'address': 'ap1@example.com'}"), "done"), "true");
    same_number(count(where(tally("case history INV-1"), "type", "OPT_OUT")), 1);
    same(text(tally("send stop"), "done"), "true");
    has(tally_prints(0, "send start"), "Sending goes on");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_customers_messages_fit_together),
        MEMBER_TEST(no_message_precedes_the_call_after_we_paid),
        MEMBER_TEST(sources_links_and_replies_reach_the_right_customer),
        MEMBER_TEST(each_guard_holds_messages_until_its_cause_is_gone),
        MEMBER_TEST(a_stopped_address_reaches_the_ledger_at_once),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
