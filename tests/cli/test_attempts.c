/* Whom a failed sign-in counts against, and how many one client gets. */
#include "web/private.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static struct tl_client_address client(const char *peer, const char *header)
{
    struct sockaddr_in four = {.sin_family = AF_INET};
    struct sockaddr_in6 six = {.sin6_family = AF_INET6};

    if (inet_pton(AF_INET, peer, &four.sin_addr) == 1)
        return tl_client_address_of((const struct sockaddr *)&four, header);
    assert_int_equal(inet_pton(AF_INET6, peer, &six.sin6_addr), 1);
    return tl_client_address_of((const struct sockaddr *)&six, header);
}

static void only_a_near_peer_may_name_the_client(void **state)
{
    static const char *const rows[][3] = {{"127.0.0.1", "192.0.2.1", "192.0.2.1"},
                                          {"::1", "198.51.100.9, 192.0.2.1", "192.0.2.1"},
                                          {"::ffff:10.1.2.3", "192.0.2.1:4711", "192.0.2.1"},
                                          {"172.31.0.1", "[2001:db8::1]:80", "2001:db8::ffff"},
                                          {"127.0.0.1", "::ffff:192.0.2.1", "192.0.2.1"},
                                          {"192.0.2.7", "192.0.2.1", "192.0.2.7"},
                                          {"2001:db8::5", "192.0.2.1", "2001:db8::6"},
                                          {"127.0.0.1", NULL, NULL},
                                          {"192.168.0.2", "192.0.2.1,", NULL},
                                          {"127.0.0.1", "unknown", NULL}};

    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        const struct tl_client_address found = client(rows[i][0], rows[i][1]);

        assert_int_equal(found.known, rows[i][2] != NULL);
        if (found.known) {
            const struct tl_client_address wanted = client(rows[i][2], NULL);

            assert_memory_equal(found.bytes, wanted.bytes, sizeof found.bytes);
        }
    }
}

static void a_client_regains_attempts_and_others_cannot_push_it_out(void **state)
{
    const struct tl_client_address one = client("192.0.2.1", NULL);
    struct tl_attempts *all = tl_attempts_new();

    (void)state;
    for (unsigned i = 0; i < TL_ATTEMPTS_BURST; i++)
        assert_int_equal(tl_attempt_take(all, &one, 5), 0);
    for (unsigned i = 0; i < 4200; i++) {
        struct tl_client_address other = {true, {0x20, 0x01, (uint8_t)(i >> 8), (uint8_t)i}};

        assert_int_equal(tl_attempt_take(all, &other, 5), 0);
    }
    assert_int_equal(tl_attempt_take(all, &one, 5), TL_ATTEMPT_MS / 1000u);
    assert_int_equal(tl_attempt_take(all, &one, TL_ATTEMPT_MS), 1);
    assert_int_equal(tl_attempt_take(all, &one, TL_ATTEMPT_MS + 5u), 0);
    tl_attempt_give_back(all, &one);
    assert_int_equal(tl_attempt_take(all, &one, TL_ATTEMPT_MS + 5u), 0);
    assert_int_not_equal(tl_attempt_take(all, &one, TL_ATTEMPT_MS + 5u), 0);
    tl_attempts_free(all);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_near_peer_may_name_the_client),
        cmocka_unit_test(a_client_regains_attempts_and_others_cannot_push_it_out)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
