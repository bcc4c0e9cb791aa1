/* The collector's desk: callbacks, pay links, letters on request, and card numbers. */
#include "sending.h"

#include "base/card_numbers.h"
#include "dry_run/rules.h"
#include "office_settings/changes.h"
#include "pipeline/consent.h"
#include "workspace/follow.h"
#include "workspace/inside.h"

#include "tl/calls.h"

/* With the copy of the settings that the routine would leave. */
static void start(bool links)
{
    const struct tl_send_rules rules = {.reminders = {TL_WAY_EMAIL},
                                        .reminder_count = 1,
                                        .letters = true,
                                        .links = links,
                                        .from_min = 9 * 60,
                                        .to_min = 19 * 60,
                                        .weekdays = 0x1f};
    struct tl_records *records;
    struct tl_json *copy;

    sending_start(NULL);
    settings("max_age: {list: 0}\nweekly_cap: 1\nportal: https://pay.example.com", NULL);
    copy = kept(tl_json_keep(parse("{\"from\": \"billing@example.com\", \"sender\": {\"name\": "
                                   "\"Acme Supply\", \"address\": \"12 Mill Road\"}}")));
    tl_json_set(copy, "rules", tl_send_rules_copy(&rules));
    assert_int_equal(tl_workspace_records(member_workspace(), &records, NULL), TL_OK);
    tl_settings_copy_keep(records, TL_COPY_SENDING, copy);
    invoice(1);
    invoice(2);
    load();
}

static void refused(const char *line, const char *words)
{
    has(text(tally_exits(ANY_EXIT, "%s", line), ""), words);
}

static void call(const char *number)
{
    const struct tl_call_request request = {.target.name = number, .result = TL_CALL_TALKED};
    struct tl_sink *sink = tl_sink_tree();
    struct tl_why why = {0};

    assert_int_equal(tl_call_record(member_workspace(), &request, sink, &why), TL_OK);
    tl_sink_free(sink);
}

static void a_callback_is_due_at_its_time_and_ends_with_a_call(void **state)
{
    (void)state;
    start(false);
    refused("callback INV-1 soon", "2:30 pm");
    refused("callback INV-1 9:00", "has passed");
    refused("callback INV-1 21:00", "8 am to 9 pm");
    refused("callback INV-1 14:00 --on 2072-01-01", "a year ahead");
    refused("callback INV-1 14:00 --staff nobody", "nobody on the staff");
    refused("callback cancel INV-1", "no callback");
    tally("callback INV-1 15:00");
    tally("callback INV-1 '2:30 pm' --asked");
    tally("callback INV-2 9:00 --on 2070-06-04");
    same(list(tally("work queue"), "number at due"),
         "INV-1 2070-06-02T14:30-05:00 false; INV-2 2070-06-04T09:00-05:00 false");
    call("INV-1");
    morning(0, 15);
    same(list(tally("work queue"), "number due"), "INV-1 true; INV-2 false");
    call("INV-1");
    same(list(tally("work queue"), "number"), "INV-2");
    tally("pay INV-2 100.00");
    none(tally("work queue"));
    refused("callback INV-2 16:00", "has ended");
    tally("callback cancel INV-2");
    tally("hold INV-1");
    refused("callback INV-1 16:00 --asked", "on hold");
}

static void a_pay_link_passes_the_members_cap_but_no_stop(void **state)
{
    const struct tl_json *sent;

    (void)state;
    start(true);
    same_number(count(pass(0, "")), 2);
    refused("outbox link INV-1 text", "do not use texts");
    refused("outbox link INV-1 email --debtor 1", "no such debtor");
    tally("outbox link INV-1 email");
    tally("outbox link INV-2 email");
    tally("hold INV-2");
    sent = only(pass(0, ""));
    has(text(sent, "text"), "INV-1", "$100.00", "https://pay.example.com/l/", "STOP");
    lacks(text(sent, "text"), "collector");
    none(at(sent, "files"));
    none(pass(0, ""));
    tally("send opt-out ap1@example.com");
    refused("outbox link INV-1 email", "cannot go out");
}

static void a_message_on_request_needs_its_parts(void **state)
{
    (void)state;
    start(false);
    refused("outbox link INV-1 email", "neither a portal");
    refused("outbox letter INV-1 verification", "needs a document");
    refused("outbox letter INV-1 balance --documents INV-1:1", "no other letter");
    refused("outbox letter INV-1 validation_copy", "no validation notice");
    refused("outbox letter INV-1 balance --debtor 1", "no such debtor");
    refused("debit script INV-1", "only a consumer");
    has(text(tally("outbox letter INV-1 balance"), "text"), "INV-1", "$100.00");
}

static void a_dispute_stops_every_message_that_asks_for_money(void **state)
{
    (void)state;
    start(true);
    same_number(count(pass(0, "")), 2);
    tally("outbox link INV-1 email");
    tally("dispute INV-1 40.00");
    none(pass(0, ""));
    has(text(only(where(tally("send waiting"), "kind", "outbox")), "reason"), "disputed");
    refused("outbox link INV-1 email", "disputed");
    refused("outbox letter INV-1 balance", "disputed");
    tally("dispute resolve INV-1 withdrawn");
    tally("outbox letter INV-1 balance");
    tally("time-limit INV-2 2070-01-01");
    refused("outbox link INV-2 email", "takes no payment on a time-barred debt");
}

static void a_message_says_that_the_routine_has_not_run(void **state)
{
    (void)state;
    sending_start(NULL);
    invoice(1);
    load();
    refused("outbox link INV-1 email", "has not run yet");
}

static void card_numbers_are_refused(void **state)
{
    static const char *const cards[] = {"4111111111111111", "Visa 4111-1111-1111-1111 12/29",
                                        "3782 822463 10005", "123456780 5555 5555 5555 4444"};
    static const char *const others[] = {"4111111111111112", "512-555-1234 512-555-9876 2070",
                                         "41111111111111110", "", "ending in 1111"};

    (void)state;
    for (size_t i = 0; i < sizeof cards / sizeof cards[0]; i++)
        assert_true(tl_card_number_is_in(cards[i]));
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
        assert_false(tl_card_number_is_in(others[i]));
    start(false);
    refused("note INV-1 'Use 4111 1111 1111 1111'", "card number");
    refused("outbox write INV-1 'We charged 4111111111111111.'", "card number");
}

static void whatsapp_is_not_for_collectors(void **state)
{
    const struct tl_work_person person = {.device = "whatsapp:+15125550142"};
    struct tl_consent_asker asker = {.member = "acme"};

    (void)state;
    start(false);
    assert_int_equal(tl_workspace_book(member_workspace(), &asker.book, NULL), TL_OK);
    assert_null(tl_address_bar(&asker, &(struct tl_due){.consumer = true}, &person, TL_WAY_SOCIAL));
    has(tl_address_bar(&asker, &(struct tl_due){.collector = true}, &person, TL_WAY_SOCIAL),
        "forbid");
    has(tl_address_bar(&asker, &(struct tl_due){.agency = true}, &person, TL_WAY_SOCIAL), "forbid");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MEMBER_TEST(whatsapp_is_not_for_collectors),
        MEMBER_TEST(a_callback_is_due_at_its_time_and_ends_with_a_call),
        MEMBER_TEST(a_pay_link_passes_the_members_cap_but_no_stop),
        MEMBER_TEST(a_dispute_stops_every_message_that_asks_for_money),
        MEMBER_TEST(a_message_says_that_the_routine_has_not_run),
        MEMBER_TEST(a_message_on_request_needs_its_parts),
        MEMBER_TEST(card_numbers_are_refused)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
