/* Which email becomes a reply, and of which customer. */
#include "sending.h"

#include "mail/private.h"
#include "messages/allowance.h"
#include "workspace/inside.h"

#define AUTO "Auto-Submitted: auto-replied\n"

static const struct tl_json *sent;

/* Customers 1 to 6 got a reminder; 7 owes nothing yet. */
static void start(void)
{
    sending_start(NULL);
    settings("max_age: {list: 0}\n", NULL);
    for (int n = 1; n <= 6; n++)
        invoice(n);
    invoice(7, .due = "2070-09-01");
    load();
    sent = pass(0, "");
}

static const char *ours(int customer, const char *field)
{
    return text(find(sent, "to", format("ap%d", customer)), field);
}

static enum tl_status store(void *former_only, const struct tl_inbound *event, struct tl_why *why)
{
    struct tl_inbound copy = *event;

    if (former_only != NULL) {
        copy.key = event->former_key;
        copy.former_key = NULL;
    }
    return tl_message_receive(member_workspace(), &copy, why);
}

static void take(const char *email, bool from_junk, bool as_last_release)
{
    static const struct tl_email_settings settings = {.from = "billing@example.com"};
    struct tl_why why = {0};

    expect(tl_email_take(&settings, tl_bytes_str(email), 0, from_junk,
                         &(struct tl_inbound_taker){store, as_last_release ? &why : NULL},
                         &why) == TL_OK,
           "%s", why.text);
}

static void inbox(const char *email)
{
    take(email, false, false);
}

static void answer(int customer, const char *headers, const char *body)
{
    inbox(format("From: ap%d@example.com\nIn-Reply-To: %s\n%s\n%s", customer, ours(customer, "id"),
                 headers, body));
}

static const char *waiting(void)
{
    return sorted(tally("send replies"), "number");
}

static void machines_reach_staff_only_with_news(void **state)
{
    (void)state;
    start();
    answer(1, "Subject: [EXTERNAL] Automatic reply: Reminder\n", "Away until Monday.");
    answer(1, "Auto-Submitted: auto-generated\n", "We received your request. It is ticket 88.");
    answer(2, AUTO, "Zebulon Works filed for bankruptcy.");
    answer(3, AUTO, "Pat has left the company.");
    answer(4, "Auto-Submitted: auto-generated\n", "We received your email, and will pay Friday.");
    answer(5, AUTO, format("I am away.\n\n%s", ours(5, "text")));
    same(waiting(), "INV-2; INV-3; INV-4");
}

static void a_stop_is_an_opt_out_and_more_words_reach_staff(void **state)
{
    (void)state;
    start();
    answer(1, "", format("STOP\n\nPat Lee\nBuyer\n\nFrom: Us\nSent: 9:00\n\n%s", ours(1, "text")));
    answer(2, "", format("STOP\n\nFrom: Us\nSent: 9:00\n\n%sNever ordered.", ours(2, "text")));
    answer(3, "Subject: I have a lawyer\n", "STOP");
    answer(4, "Subject: Re: unsubscribe\n", "");
    answer(5, format("Subject: unsubscribe %.20s\n", ours(5, "id") + 1),
           "This message was automatically generated.");
    same(waiting(), "INV-2; INV-3");
    morning(14, 10);
    EACH (row, tally("send replies"))
        tally("send done %s", text(row, "id"));
    same(sorted(pass(0, ""), "to"), "ap6");
}

static void a_mail_program_unsubscribes_without_our_id(void **state)
{
    (void)state;
    start();
    inbox("From: ap1@example.com\nSubject: unsubscribe\n" AUTO
          "\nApple Mail sent this email to unsubscribe from the message \"Reminder\".");
    inbox("From: ap2@example.com\nSubject: Unsubscribe\n" AUTO "\n");
    inbox("From: ap3@example.com\nSubject: unsubscribe\n\nThis message was automatically generated "
          "by Gmail.");
    answer(4, "Subject: Automatic reply: unsubscribe\n" AUTO, "Away until Monday.");
    same(waiting(), "");
    morning(14, 10);
    same(sorted(pass(0, ""), "to"), "ap4; ap5; ap6");
}

static void the_routine_returns_when_the_minute_has_room(void **state)
{
    struct tl_records *records;

    (void)state;
    sending_start(NULL);
    write_file(SETTINGS, replace(read_file(SETTINGS), "email: {", "email: {per_minute: 2, "));
    for (int n = 1; n <= 3; n++)
        invoice(n);
    load();
    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    assert_int_equal(tl_allowance_pause_s(records), 0);
    assert_int_equal(count(pass(0, "")), 2);
    assert_int_equal(tl_allowance_pause_s(records), 61);
    morning(0, 11);
    assert_int_equal(count(pass(0, "")), 1);
    assert_int_equal(tl_allowance_pause_s(records), 0);
}

static void strangers_pause_only_whom_they_clearly_name(void **state)
{
    (void)state;
    start();
    inbox("From: news@shop.example\nList-Unsubscribe: <mailto:a@shop.example>\n\nPay less: INV-1");
    inbox("From: noreply@bank.example\n\nYour statement is ready.");
    inbox("From: billing@example.com\nTo: ap1@example.com\n\nAbout invoice INV-1");
    inbox(format("From: bob@example.com\nTo: ap1@example.com\nIn-Reply-To: %s\n\nAny news?",
                 ours(1, "id")));
    take("From: spam@shop.example\n\nSTOP", true, false);
    same(waiting(), "");
    inbox("From: ar@paper.example\nSubject: Invoice INV-1\n\nOur invoice is attached. Please pay.");
    same(waiting(), "-");
    inbox("From: lee@law.example\n\nI represent the debtor of invoice INV-2.");
    take(format("From: dana@other.example\nIn-Reply-To: <1@relay.example>\n\nNo.\n\n%s",
                ours(3, "text")),
         true, false);
    take("From: ap7@example.com\nSubject: Question\n\nWho is this?", true, false);
    same(waiting(), "-; INV-2; INV-3; INV-7");
    inbox("From: ap4@example.com\nList-Id: <ap.example.com>\n\nWe dispute this.");
    same(waiting(), "-; INV-2; INV-3; INV-4; INV-7");
}

static void an_email_counts_once(void **state)
{
    static const char first[] = "From: ap1@example.com\nMessage-ID: <1@x.example>\n\nWhy?\n";
    static const char old[] = "From: ap2@example.com\nMessage-ID: <2@x.example>\n\nWhy?\n";

    (void)state;
    start();
    inbox(first);
    take(format("X-Moved: yes\r\n%s\r\n", first), true, false);
    take(old, false, true);
    inbox(old);
    inbox(format("X-Moved: yes\n%s", old));
    same(waiting(), "INV-1; INV-2");
    inbox(replace(first, "Why?", "And when?"));
    same(waiting(), "INV-1; INV-1; INV-2");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(machines_reach_staff_only_with_news),
        MEMBER_TEST(a_stop_is_an_opt_out_and_more_words_reach_staff),
        MEMBER_TEST(a_mail_program_unsubscribes_without_our_id),
        MEMBER_TEST(the_routine_returns_when_the_minute_has_room),
        MEMBER_TEST(strangers_pause_only_whom_they_clearly_name),
        MEMBER_TEST(an_email_counts_once),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
