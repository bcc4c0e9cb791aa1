/* The assistant deals with a business's routine emails, and gives staff a draft for the rest. */
#include "sending.h"

#define VOUCHED "Authentication-Results: mx.example.net;\n dmarc=pass (p=none) header.from=%s\n"

static const struct tl_json *first;

/* Customer 1 has the invoices 5017 to 5019, and customer n above that has invoice n. */
static void start(int customers)
{
    sending_start(NULL);
    settings(format("portal: https://pay.example.com\nassistant: {w9: \"%s\"}",
                    strchr(write_file(MEMBER "/w9.pdf", "%PDF-1.4 W-9"), '/') + 1),
             NULL);
    for (int n = 5017; n <= 5019; n++)
        invoice(n, .customer = 1, .amount = format("%d.00", n - 4900));
    for (int n = 2; n <= customers; n++)
        invoice(n, .amount = format("%d.50", 200 + n));
    load();
    first = pass(0, "");
}

static const struct tl_json *reminder(int customer)
{
    return only(where(first, "to", format("ap%d", customer)));
}

static void writes(int customer, const char *words)
{
    reply(reminder(customer), words, NULL);
}

static void writes_as(int customer, const char *from, const char *headers, const char *words)
{
    receive(format("%sFrom: %s\nSubject: Re: Hello\nIn-Reply-To: %s\n\n%s\n", headers, from,
                   text(reminder(customer), "id"), words));
}

static const char *answer_in(const struct tl_json *sent, int customer)
{
    return text(only(where(sent, "to", format("ap%d", customer))), "text");
}

/* Each of these customers, given as digits, says yes to the answer that it got. */
static const struct tl_json *after_yes(const struct tl_json *sent, const char *customers)
{
    for (; *customers != '\0'; customers++)
        reply(only(where(sent, "to", format("ap%c", *customers))), "Yes", NULL);
    return pass(0, "");
}

static const char *waiting(void)
{
    return sorted(tally("send replies"), "customer");
}

static const char *id_of(int customer)
{
    return text(only(where(tally("send replies"), "customer", format("K%d", customer))), "id");
}

static const char *shown(int customer)
{
    return text(tally("send show %s", id_of(customer)), "");
}

static size_t entries(int n, const char *type)
{
    return count(where(tally("case history INV-%d", n), "type", type));
}

static const char *reminded_on(int day)
{
    morning(day, 10);
    load();
    return sorted(pass(0, ""), "to");
}

static const char *contacts(int customer)
{
    return list(at(tally("customer record K%d", customer), "contacts"), "email role");
}

static void a_promise_has_its_invoices_and_days(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start(3);
    writes(1, "5017 and 5019 are in Friday's check run, and 5018 on the 29th.");
    writes(2, "We will pay it soon.");
    writes(3, "We will pay on Friday if our client pays.");
    sent = pass(0, "");
    has(answer_in(sent, 1), "automated", "$236.00 for INV-5017, INV-5019 by June 6",
        "$118.00 for INV-5018 by June 29", "reply YES");
    has(answer_in(sent, 2), "On which day");
    same(waiting(), "K1; K2; K3");
    assert_int_equal(entries(5017, "PROMISE_TO_PAY"), 0);

    morning(0, 11);
    reply(only(where(sent, "to", "ap1")), "Hi Pat,\n\nYes, that's right.\n\nThanks,\nLee", NULL);
    reply(only(where(sent, "to", "ap2")), "Thursday", NULL);
    sent = pass(0, "");
    has(answer_in(sent, 1), "We noted", "INV-5018 by June 29");
    has(answer_in(sent, 2), "INV-2 by June 5");
    same(waiting(), "K2; K3");
    reply(only(where(sent, "to", "ap2")), "Yes, we will pay on Thursday.", NULL);
    (void)pass(0, "");
    same(format("%zu %zu %zu %zu", entries(5017, "PROMISE_TO_PAY"), entries(5018, "PROMISE_TO_PAY"),
                entries(2, "PROMISE_TO_PAY"), entries(3, "PROMISE_TO_PAY")),
         "1 1 1 0");
    same(waiting(), "K3");

    morning(0, 12);
    writes(2, "We will pay on June 20.");
    (void)pass(0, "");
    has(shown(2), "it has another promise", "Please confirm the amount");
}

static void only_the_writers_yes_to_what_still_holds_records_it(void **)
{
    const struct tl_json *sent;
    const struct tl_json *again;

    start(7);
    for (int n = 2; n <= 7; n++)
        writes(n, "We will pay on Friday.");
    sent = pass(0, "");
    has(shown(2), "asked the customer to confirm", "Record a promise to pay INV-2 by");
    tally("dispute INV-4 --written");
    tally("send done %s", id_of(6));
    tally("send accept %s", id_of(7));
    morning(0, 11);
    reply(only(where(sent, "to", "ap2")), "No", NULL);
    reply(only(where(sent, "to", "ap3")), "Yes", "stranger@example.net");
    reply(only(where(sent, "to", "ap5")), "No, on June 12.", NULL);
    again = after_yes(sent, "467");
    has(shown(2), "misunderstood");
    has(shown(4), "disputed or on hold");
    has(answer_in(again, 5), "INV-5 by June 12");
    same(waiting(), "K2; K3; K3; K4; K5");
    (void)after_yes(sent, "5");
    for (int n = 2; n <= 7; n++)
        assert_int_equal(entries(n, "PROMISE_TO_PAY"), n >= 6);
}

static void what_credit_covers_is_not_promised(void **)
{
    start(1);
    tally("pay INV-5017 147.00");
    writes(1, "We will pay 5018 and 5019 on Friday.");
    has(answer_in(pass(0, ""), 1), "$207.00 for INV-5018, INV-5019");
}

static void a_payment_is_looked_for_before_anyone_is_asked(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start(6);
    tally("pay INV-2 202.50");
    tally("pay INV-6 100.00");
    tally_exits(ANY_EXIT, "bank %s",
                write_file("bank.csv", format("Currency,Date,Description,Debit,Credit\n"
                                              "USD,%s,DEPOSIT 77,,236.00\n",
                                              today())));
    writes(1, "We paid 5017 and 5019 today by ACH.");
    writes(2, "This was already paid.");
    writes(3, "The check was mailed yesterday.");
    writes(4, "We paid that on April 28.");
    writes(6, "We paid this yesterday.");
    sent = pass(0, "");
    same(format("%zu %zu", entries(5019, "PAYMENT"), count(tally("bank inbox"))), "0 1");
    has(answer_in(sent, 3), "You have sent us $203.50 for INV-3");
    assert_int_equal(entries(3, "RECORD"), 0);
    has(answer_in(after_yes(sent, "3"), 3), "has not reached us yet");
    assert_int_equal(entries(3, "RECORD"), 1);
    same(waiting(), "K1; K4; K6");
    has(shown(1), "may be this payment");
    has(shown(4), "Neither the ledger nor the bank inbox", "we will trace it");
    has(shown(6), "has not paid these invoices in full");
}

static void what_is_not_explained_reaches_a_person(void **state)
{
    (void)state;
    start(5);
    writes(2, "We paid this to your new account yesterday.");
    writes(3, "The invoice came on Friday. Our auditor visits on June 20.");
    writes(4, "The address books@example.com is wrong.");
    writes(5, "We will pay on Friday. The roof still leaks, by the way.");
    (void)pass(0, "");
    same(waiting(), "K2; K3; K4; K5");
    has(shown(2), "call the customer now", "answer by June 2");
    same(contacts(4), "ap4@example.com to");
    assert_int_equal(entries(3, "PROMISE_TO_PAY") + entries(5, "PROMISE_TO_PAY"), 0);
    has(shown(5), "Record a promise to pay INV-5 by", "-06-06");
    tally("send accept %s", id_of(5));
    tally_exits(ANY_EXIT, "send accept %s", id_of(5));
    assert_int_equal(entries(5, "PROMISE_TO_PAY"), 1);
    same(waiting(), "K2; K3; K4; K5");
}

static void documents_go_only_to_known_contacts(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start(5);
    tally("invoice change INV-5018 --pdf %s --po-number K-77", write_file("a.pdf", "%PDF-1.4 a"));
    writes(1, "Please resend 5018 and your W-9. Also, 5018 has no PO number.");
    writes(2, "Could you send us a statement?");
    writes(3, "Please send a copy of the invoice.");
    writes_as(4, "clerk@example.com", format(VOUCHED, "example.com"), "Please send a statement.");
    writes(5, "Our PO number for this is 4500-77.");
    sent = pass(0, "");
    same(list(at(only(where(sent, "to", "ap1")), "files"), "name"), "INV-5018.pdf; W-9.pdf");
    has(answer_in(sent, 1), "PO number of INV-5018 is K-77");
    same(list(at(only(where(sent, "to", "ap2")), "files"), "name"), "statement.pdf");
    assert_int_equal(count(where(sent, "to", "clerk")), 0);
    same(waiting(), "K3; K4; K5");
    has(shown(5), "You have no PO number for INV-5");
    has(shown(3), "no PDF of INV-3", "We will send you the documents");
    has(shown(4), "clerk@example.com is not one");
}

static void a_new_address_needs_a_yes_and_a_strange_one_needs_staff(void **state)
{
    static const char moved[] = "Please use %s from now on.";
    const char *vouched = format(VOUCHED, "example.com");
    const struct tl_json *sent;

    (void)state;
    start(5);
    writes_as(2, "ap2@example.com", vouched, format(moved, "bills2@example.com"));
    writes_as(3, "ap3@example.com", vouched, format(moved, "books@example.com.test"));
    writes(4, format(moved, "bills4@example.com"));
    writes_as(
        5, "ap5@example.com",
        format("Authentication-Results: mx; dkim=fail (dmarc=pass header.from=example.com)\n%s",
               vouched),
        format(moved, "bills5@example.com"));
    sent = pass(0, "");
    has(answer_in(sent, 2), "should go to bills2@example.com");
    same(contacts(2), "ap2@example.com to");
    has(answer_in(after_yes(sent, "2"), 2), "our emails go to bills2@example.com");
    same(contacts(2), "bills2@example.com to; ap2@example.com escalation");
    same(waiting(), "K3; K4; K5");
    same(contacts(3), "ap3@example.com to");
    has(shown(3), "not in the customer's own domain");
    tally("send accept %s", id_of(3));
    tally("send done %s", id_of(3));
    has(reminded_on(14), "bills2", "books");
}

static void reminders_wait_for_checking_and_absence(void **state)
{
    (void)state;
    start(4);
    morning(10, 10);
    writes(2, "We are looking into it.");
    writes_as(3, "ap3@example.com", "Auto-Submitted: auto-replied\n",
              "I am out of the office until June 23.");
    load();
    lacks(sorted(pass(0, ""), "to"), "ap2", "ap3");
    same(waiting(), "");
    lacks(reminded_on(15), "ap2", "ap3");
    has(why_unsent(3), "is away");
    has(reminded_on(18), "ap2");
    writes(2, "Still checking.");
    has(reminded_on(22), "ap3");
    same(waiting(), "K2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(a_promise_has_its_invoices_and_days),
        MEMBER_TEST(only_the_writers_yes_to_what_still_holds_records_it),
        MEMBER_TEST(what_credit_covers_is_not_promised),
        MEMBER_TEST(a_payment_is_looked_for_before_anyone_is_asked),
        MEMBER_TEST(what_is_not_explained_reaches_a_person),
        MEMBER_TEST(documents_go_only_to_known_contacts),
        MEMBER_TEST(a_new_address_needs_a_yes_and_a_strange_one_needs_staff),
        MEMBER_TEST(reminders_wait_for_checking_and_absence)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
