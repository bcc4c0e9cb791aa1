/* Messages and exports give the member one name and address, wherever it was set. */
#include "sending.h"

#define WITHOUT_SENDER                                                                             \
    "live: true\ntime_zone: America/Chicago\n"                                                     \
    "email: {from: billing@example.com, smtp: \"maildir:sent\", mailbox: \"maildir:replies\"}\n"

/* Of the letter for a new invoice. */
static const char *exported_sender(int n)
{
    invoice(n, .street = "1 Oak Street");
    load();
    return fields(find(at(tally("work --for letters"), "letters"), "number", format("INV-%d", n)),
                  "collector collector_address");
}

static void the_settings_come_first(void **state)
{
    (void)state;
    sending_start(NULL);
    invoice(1);
    load();
    has(text(only(pass(0, "")), "text"), "Acme Supply", "12 Mill Road");
    same(exported_sender(2), "Acme Supply 12 Mill Road, Albany, NY 12207");

    same(list(tally("letterhead --name Other"), "what text"),
         "name Acme Supply; address 12 Mill Road, Albany, NY 12207");
    has(said(), "send.yaml comes first");
    same(exported_sender(3), "Acme Supply 12 Mill Road, Albany, NY 12207");
}

static void a_new_letterhead_counts_at_once(void **state)
{
    (void)state;
    sending_start(NULL);
    write_file(SETTINGS, WITHOUT_SENDER);
    tally("letterhead --name Birch --address '5 Elm Road, Tulsa, OK 74101'");
    invoice(1);
    load();
    has(text(only(pass(0, "")), "text"), "Birch", "5 Elm Road");

    tally("letterhead --name Cedar");
    lacks(said(), "send.yaml");
    same(exported_sender(2), "Cedar 5 Elm Road, Tulsa, OK 74101");
}

int main(void)
{
    const struct CMUnitTest tests[] = {MEMBER_TEST(the_settings_come_first),
                                       MEMBER_TEST(a_new_letterhead_counts_at_once)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
