/* The rules of outbound.yaml, as a pure function: nothing here opens a socket. */
#include "http/outbound.h"

#include <arpa/inet.h>
#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

#define V4(address) "::ffff:" address

static enum tl_outbound_verdict judged(const char *rule, const char *name, const char *address,
                                       uint16_t port)
{
    struct tl_destination to = {.name = name, .port = port};

    assert_int_equal(inet_pton(AF_INET6, address, to.address), 1);
    return tl_outbound_judge(rule, &to);
}

static void a_rule_allows_exactly_what_it_names(void **state)
{
    static const struct {
        const char *rule, *name, *address;
        uint16_t port;
        bool allowed;
    } rows[] = {
        {"mail.example.com", "mail.example.com", V4("192.0.2.1"), 587, true},
        {"Mail.Example.com", "MAIL.example.com.", V4("192.0.2.1"), 587, true},
        {"mail.example.com", "email.example.com", V4("192.0.2.1"), 587, false},
        {"mail.example.com", "mail.example.com.test", V4("192.0.2.1"), 587, false},
        {"mail.example.com:587", "mail.example.com", V4("192.0.2.1"), 587, true},
        {"mail.example.com:587", "mail.example.com", V4("192.0.2.1"), 25, false},
        {"*.example.com", "a.b.example.com", V4("192.0.2.1"), 443, true},
        {"*.example.com", "example.com", V4("192.0.2.1"), 443, false},
        {"*.example.com", "myexample.com", V4("192.0.2.1"), 443, false},
        {"*.example.com", "", V4("192.0.2.1"), 443, false},
        {"192.0.2.1", "any.example", V4("192.0.2.1"), 443, true},
        {"192.0.2.1", "192.0.2.1", V4("192.0.2.2"), 443, false},
        {"192.0.2.0/25", "any.example", V4("192.0.2.127"), 443, true},
        {"192.0.2.0/25", "any.example", V4("192.0.2.128"), 443, false},
        {"0.0.0.0/0:443", "any.example", "2001:db8::1", 443, false},
        {"[2001:db8::]/32:22", "any.example", "2001:db8:1::1", 22, true},
        {"[2001:db8::]/32:22", "any.example", "2001:db9::1", 22, false},
        {"*.example.com", "a.example.com", V4("169.254.10.10"), 80, false},
        {"a.example.com", "a.example.com", "fe80::1", 80, false},
    };

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (judged(rows[i].rule, rows[i].name, rows[i].address, rows[i].port) !=
            (rows[i].allowed ? TL_OUTBOUND_ALLOWED : TL_OUTBOUND_OTHER))
            fail_msg("row %zu: %s for %s", i, rows[i].rule, rows[i].name);
}

static void a_mistyped_rule_is_named(void **state)
{
    static const char *const rules[] = {"",
                                        "*",
                                        "*.",
                                        "https://a.example",
                                        "a.example/",
                                        "a.example/8",
                                        "a.example:",
                                        "a.example:0",
                                        "a.*.com",
                                        "a.example:65536",
                                        "192.0.2",
                                        "192.0.2.256",
                                        "[]",
                                        "2001:db8::1",
                                        "[2001:db8",
                                        "[2001:db8::]/129",
                                        "192.0.2.0/33",
                                        "a.example b"};

    (void)state;
    for (size_t i = 0; i < sizeof rules / sizeof rules[0]; i++)
        if (judged(rules[i], "a.example", V4("192.0.2.1"), 443) != TL_OUTBOUND_MALFORMED)
            fail_msg("'%s' counts as a rule", rules[i]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_rule_allows_exactly_what_it_names),
        cmocka_unit_test(a_mistyped_rule_is_named),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
