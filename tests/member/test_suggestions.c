/* The assistant acts on a business customer's plain words, and suggests the rest. */
#include "sending.h"

#include "messages/journal.h"
#include "records/asks.h"

static const struct tl_json *first;

/* Customer 1 has the invoices 5017 to 5019, and customer n above that has invoice n. */
static void start(int customers)
{
    sending_start(NULL);
    settings("portal: https://pay.example.com", NULL);
    for (int n = 5017; n <= 5019; n++)
        invoice(n, .customer = 1);
    for (int n = 2; n <= customers; n++)
        invoice(n);
    load();
    first = pass(0, "");
}

static void writes(int customer, const char *words, const char *from)
{
    reply(only(where(first, "to", format("ap%d", customer))), words, from);
}

static const struct tl_json *waiting(int customer)
{
    return only(where(tally("send replies"), "customer", format("K%d", customer)));
}

static size_t entries(int n, const char *type)
{
    return count(where(tally("case history INV-%d", n), "type", type));
}

static bool is_held(int n)
{
    return number(tally("case show INV-%d", n), "holds") != 0;
}

static void says_yes(int customer)
{
    reply(last_of(where(all_emails(), "to", format("ap%d", customer))), "Yes", NULL);
    (void)pass(0, "");
}

static const char *emails_on(int day)
{
    const char *all = "";

    morning(day, 10);
    load();
    EACH (email, pass(0, ""))
        append(all, "%s\n", text(email, "text"));
    return all;
}

static void plain_words_act_on_the_invoice_that_was_meant(void **state)
{
    const char *words;

    (void)state;
    start(3);
    writes(1, "We dispute invoice 5019. The other two are fine.", NULL);
    writes(2, "Could you send me a copy of the invoice?", NULL);
    writes(3, "We will pay on June 16.", NULL);
    assert_null(strstr(text(only(where(pass(0, ""), "to", "ap2")), "text"), "dispute"));
    same(format("%zu %zu %zu", entries(5017, "DISPUTE_OPENED"), entries(5019, "DISPUTE_OPENED"),
                entries(2, "DISPUTE_OPENED")),
         "0 1 0");
    same(fields(waiting(2), "assistant suggested"), "- -");
    says_yes(3);
    assert_int_equal(entries(3, "PROMISE_TO_PAY"), 1);
    assert_non_null(
        strstr(text(last_of(where(all_emails(), "to", "ap3")), "text"), "INV-3 by June 16"));
    EACH (row, tally("send replies"))
        tally("send done %s", text(row, "id"));
    words = emails_on(11);
    assert_true(strstr(words, "INV-5017") != NULL && strstr(words, "INV-2") != NULL);
    assert_null(strstr(words, "INV-3"));
}

static void staff_see_what_a_reply_is_about(void **state)
{
    (void)state;
    start(4);
    writes(4, "On June 2, 2070, Acme <billing@example.com> wrote:\n> Not ours", NULL);
    writes(1, "Hi Sam,\n\nI dispute INV-5018.", NULL);
    writes(2, "Hello,\nCould you send me a copy of the invoice? We never received it.", NULL);
    writes(3, "Hi, call me\nsoon", NULL);
    (void)pass(0, "");
    same(fields(waiting(1), "number assistant begins"), "INV-5018 dispute I dispute INV-5018.");
    assert_non_null(strstr(tally_prints(0, "send show %s", text(waiting(1), "id")), "(INV-5018)"));
    same(fields(waiting(2), "intents suggested about urgency"), "proof - asks for a copy next_day");
    same(text(waiting(3), "begins"), "Hi, call me");
    same(text(waiting(4), "begins"), "Not ours");
}

static void thanks_and_orders_get_no_answer(void **state)
{
    (void)state;
    start(4);
    writes(2, "Thanks!", NULL);
    receive("From: ap3@example.com\nSubject: More\n\nCan you ship 20 more cases on Thursday?\n");
    receive("From: ap4@example.com\nSubject: Question\n\nWho do I ask about our invoice, Quux?\n");
    assert_null(strstr(text(only(pass(0, "")), "subject"), "reminder"));
    same(sorted(tally("send replies"), "customer"), "K3; K4");
    same(fields(waiting(3), "assistant suggested"), "- -");
    assert_null(strstr(text(waiting(3), "intents"), "military"));
    morning(0, 11);
    writes(2, "What is my balance?", NULL);
    same(text(only(pass(0, "")), "to"), "ap2");
}

static void a_broken_promise_says_why_reminders_wait(void **state)
{
    (void)state;
    start(2);
    writes(2, "We will pay on Friday.", NULL);
    (void)pass(0, "");
    says_yes(2);
    (void)emails_on(14); /* that list has reached Friday */
    (void)emails_on(15);
    (void)emails_on(16);
    assert_non_null(strstr(why_unsent(2), "later reminders can wait"));
}

static void an_unclear_promise_stays_with_staff(void **state)
{
    (void)state;
    start(3);
    writes(2, "I will pay half on Friday", NULL);
    writes(3, "We will pay on December 20.", NULL);
    (void)pass(0, "");
    assert_int_equal(count(tally("send replies")), 2);
    assert_int_equal(entries(2, "PROMISE_TO_PAY") + entries(3, "PROMISE_TO_PAY"), 0);
}

static void a_borrowers_promise_is_not_taken_for_the_whole_loan(void **state)
{
    (void)state;
    start(2);
    tally("loan INV-2 --rate 0 --installments 4 --first %s", days_after(FIRST_DAY, 3));
    writes(2, "We will pay on June 16.", NULL);
    (void)pass(0, "");
    assert_int_equal(entries(2, "PROMISE_TO_PAY"), 0);
    has(text(tally("send show %s", text(waiting(2), "id")), ""), "it is a loan");
}

static void a_day_that_nobody_promised_is_no_promise(void **state)
{
    (void)state;
    start(4);
    receive(format("From: ap2@example.com\nSubject: Re: Hi\nIn-Reply-To: %s\n\nThanks, got it!\n\n"
                   "On Monday, Acme wrote:\n> Dear Zebulon Works 2,\n",
                   text(find(first, "to", "ap2"), "id")));
    writes(3, "Thanks, got it!\n\nOn Monday", NULL);
    writes(4, "Friday", NULL);
    lacks(text(pass(0, ""), ""), "will pay");
    same(sorted(tally("send replies"), "customer"), "K3; K4");
    for (int n = 2; n <= 4; n++)
        assert_int_equal(entries(n, "PROMISE_TO_PAY"), 0);
}

static void an_offer_reaches_staff_and_reminders_wait(void **state)
{
    (void)state;
    start(5);
    writes(2, "OK. We will pay $50 on June 30 and the rest in August.", NULL);
    writes(3, "Would you take $40 to settle?", NULL);
    writes(4, "Can we get a payment plan?", NULL);
    lacks(text(where(pass(0, ""), "to", "ap2"), ""), "offers");
    same(sorted(tally("send replies"), "customer"), "K2; K3; K4");
    has(emails_on(14), "INV-5");
    lacks(text(last_of(where(all_emails(), "to", "ap2")), "text"), "past due");
}

static void a_stop_for_one_invoice_leaves_the_address_open(void **state)
{
    (void)state;
    start(2);
    writes(1, "We paid 5017 on May 5 with check 880. Please stop sending reminders for it.", NULL);
    writes(2, "Please stop emailing us.", NULL);
    same(list(pass(0, ""), "to"), "ap2");
    has(text(waiting(1), "suggested"), "stop");
    tally("send done %s", text(waiting(1), "id"));
    has(emails_on(14), "INV-5018");
}

static void a_suggestion_acts_only_when_staff_accept_it(void **state)
{
    const char *id;

    (void)state;
    start(3);
    writes(1, "We dispute this.", NULL);
    writes(2, "We filed for bankruptcy.", "neighbor@example.net");
    writes(3, "Talk to my lawyer.", NULL);
    EACH (email, pass(0, ""))
        assert_true(strstr(text(email, "text"), "dispute") == NULL &&
                    strstr(text(email, "text"), "paused") == NULL);
    same(format("%s %s %s", text(waiting(1), "suggested"), text(waiting(2), "suggested"),
                text(waiting(3), "suggested")),
         "dispute bankruptcy attorney");
    assert_false(is_held(2) || is_held(3) || entries(5018, "DISPUTE_OPENED") > 0);

    morning(2, 10);
    id = text(waiting(1), "id");
    tally_exits(2, "send accept %s", id);
    tally_exits(3, "send accept %s INV-2", id);
    for (int repeat = 0; repeat < 2; repeat++)
        tally("send accept %s INV-5018 --intent dispute", id);
    same(text(only(where(tally("case history INV-5018"), "type", "DISPUTE_OPENED")), "date"),
         FIRST_DAY);
    same(fields(waiting(1), "assistant suggested"), "dispute -");
    assert_int_equal(entries(5017, "DISPUTE_OPENED"), 0);

    id = text(waiting(2), "id");
    (void)perform(&tl_op_suggestion_accept, "{'reply': '%s', 'purpose': 'replies'}", id);
    assert_true(is_held(2));
    (void)perform(&tl_op_reply_undo, "{'reply': '%s', 'purpose': 'replies'}", id);
    tally_exits(ANY_EXIT, "send accept %s --intent bankruptcy", id);
    assert_non_null(strstr(output(), "undid"));
    assert_false(is_held(2));
}

static const char *answer_to(const struct tl_json *sent, int customer)
{
    return text(only(where(sent, "to", format("ap%d", customer))), "text");
}

static void pays_by(const char *ways)
{
    write_file(SETTINGS,
               format("live: true\ntime_zone: America/Chicago\nportal: https://pay.example.com\n"
                      "sender: {name: Acme Supply, address: 12 Mill Road, %s}\n"
                      "email: {from: billing@example.com, smtp: \"maildir:sent\", "
                      "mailbox: \"maildir:replies\"}\n",
                      ways));
}

static void how_to_pay_is_told_in_the_members_words_or_by_a_person(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start(5);
    writes(1, "How do I pay?", NULL);
    has(answer_to(pass(0, ""), 1), "A person will read");
    (void)waiting(1);

    pays_by("pay: Mail a check to Acme.");
    writes(2, "How do I pay?", NULL);
    writes(3, "Who should the check be made out to?", NULL);
    writes(4, "Do you take credit cards?", NULL);
    sent = pass(0, "");
    has(answer_to(sent, 2), "Mail a check to Acme.");
    lacks(answer_to(sent, 2), "online", "no fee", "A person will read");
    has(answer_to(sent, 3), "Mail a check to Acme.", "A person will read");

    pays_by("pay_url: \"https://example.com/checkout\"");
    writes(5, "How do I pay?", NULL);
    has(answer_to(pass(0, ""), 5), "pay online: https://example.com/checkout");
    same(sorted(tally("send replies"), "customer"), "K1; K3; K4");
}

static void a_request_for_time_is_no_promise(void **state)
{
    static const char *const asked[] = {"Can we pay after the holidays?", "could we pay friday",
                                        "can i pay $100 on friday", "I need more time"};
    const struct tl_json *sent;

    (void)state;
    start(5);
    for (int n = 2; n <= 5; n++)
        writes(n, asked[n - 2], NULL);
    sent = pass(0, "");
    for (int n = 2; n <= 5; n++) {
        has(answer_to(sent, n), "A person will read");
        lacks(answer_to(sent, n), "We understood", "will pay");
        same(text(waiting(n), "about"), "asks for time");
        assert_int_equal(entries(n, "PROMISE_TO_PAY"), 0);
    }
}

static void no_answer_is_promised_for_a_day_off(void **state)
{
    (void)state;
    start(2);
    tally("days-off set 2070-06-03 2070-06-10");
    writes(2, "Zebulon quux", NULL);
    has(answer_to(pass(0, ""), 2), "answer by June 11, 2070");
    same(text(waiting(2), "due_on"), "2070-06-11");
}

static void a_business_is_no_consumer_in_its_history(void **state)
{
    const char *all = "";

    (void)state;
    start(1);
    writes(1, "STOP", NULL);
    (void)pass(0, "");
    for (int n = 5017; n <= 5019; n++)
        append(all, "%s\n", list(at(tally("case timeline INV-%d", n), "events"), "detail"));
    has(all, "customer refused a way");
    lacks(all, "consumer");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(plain_words_act_on_the_invoice_that_was_meant),
        MEMBER_TEST(staff_see_what_a_reply_is_about),
        MEMBER_TEST(thanks_and_orders_get_no_answer),
        MEMBER_TEST(a_broken_promise_says_why_reminders_wait),
        MEMBER_TEST(an_unclear_promise_stays_with_staff),
        MEMBER_TEST(a_borrowers_promise_is_not_taken_for_the_whole_loan),
        MEMBER_TEST(a_day_that_nobody_promised_is_no_promise),
        MEMBER_TEST(how_to_pay_is_told_in_the_members_words_or_by_a_person),
        MEMBER_TEST(a_request_for_time_is_no_promise),
        MEMBER_TEST(no_answer_is_promised_for_a_day_off),
        MEMBER_TEST(a_business_is_no_consumer_in_its_history),
        MEMBER_TEST(an_offer_reaches_staff_and_reminders_wait),
        MEMBER_TEST(a_stop_for_one_invoice_leaves_the_address_open),
        MEMBER_TEST(a_suggestion_acts_only_when_staff_accept_it),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
