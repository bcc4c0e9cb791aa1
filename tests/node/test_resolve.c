/* Where names lead, by a resolver in place of the system's. */
#include "net/resolve.h"
#include "net/stream.h"

#include "tl/clock.h"
#include "tl/tls_pin.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <netinet/in.h>
#include <nng/nng.h>
#include <nng/supplemental/tls/tls.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

static const struct {
    const char *name;
    const char *at[3];
} names[] = {{"own.example", {"127.0.1.1"}},
             {"localhost", {"127.0.0.1", "::1"}},
             {"several.example", {"127.0.0.2", "127.0.0.3", "127.0.0.2"}},
             {"wide.example", {"127.0.1.1", "192.0.2.1", "2001:db8::1"}},
             {"slow.example", {"127.0.0.2"}}};

static atomic_bool answering; /* the resolver of slow.example */
static atomic_bool answered;
static const atomic_bool never;

int __real_getaddrinfo(const char *host, const char *port, const struct addrinfo *hints,
                       struct addrinfo **out);
int __wrap_getaddrinfo(const char *host, const char *port, const struct addrinfo *hints,
                       struct addrinfo **out);

/* Literals are read as ever; no name is asked for anywhere. */
int __wrap_getaddrinfo(const char *host, const char *port, const struct addrinfo *hints,
                       struct addrinfo **out)
{
    struct addrinfo literal = *hints;
    struct addrinfo **end = out;

    *out = NULL;
    literal.ai_flags |= AI_NUMERICHOST;
    if ((hints->ai_flags & AI_NUMERICHOST) != 0)
        return __real_getaddrinfo(host, port, &literal, out);
    while (strcmp(host, "slow.example") == 0 && !atomic_load(&answering))
        tl_clock_sleep_ms(1);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        for (size_t j = 0; strcmp(host, names[i].name) == 0 && j < 3 && names[i].at[j]; j++) {
            if (__real_getaddrinfo(names[i].at[j], port, &literal, end) != 0)
                abort();
            end = &(*end)->ai_next;
        }
    }
    if (strcmp(host, "slow.example") == 0)
        atomic_store(&answered, true);
    return *out == NULL ? EAI_NONAME : 0;
}

static void a_name_leads_to_each_of_its_addresses(void **state)
{
    struct resolved found;

    (void)state;
    assert_true(tl_resolve(&found, tl_bytes_str("wide.example:7001"), &never));
    assert_int_equal(found.count, 3);
    assert_string_equal(found.at[0], "127.0.1.1:7001");
    assert_string_equal(found.at[1], "192.0.2.1:7001");
    assert_string_equal(found.at[2], "[2001:db8::1]:7001");
    assert_true(tl_resolve(&found, tl_bytes_str("several.example:7001"), &never));
    assert_int_equal(found.count, 2);
    assert_false(tl_resolve(&found, tl_bytes_str("nowhere.example:7001"), &never));
    /* Of an old genesis file. */
    assert_true(tl_resolve(&found, tl_bytes_str("::1:7001"), &never));
    assert_string_equal(found.at[0], "[::1]:7001");
    assert_false(tl_resolve(&found, tl_bytes_str("http://own.example:7001"), &never));
}

static void a_node_listens_where_others_find_it(void **state)
{
    struct resolved own;

    (void)state;
    assert_true(tl_resolve_own(&own, tl_bytes_str("wide.example:7001")));
    assert_true(own.count == 3 && !own.any);
    /* Its own name, as an installer wrote it into /etc/hosts. */
    assert_true(tl_resolve_own(&own, tl_bytes_str("own.example:7001")));
    assert_true(own.any);
    assert_string_equal(own.at[0], "[::]:7001");
    /* Who says that it wants nobody else gets nobody else. */
    assert_true(tl_resolve_own(&own, tl_bytes_str("127.0.1.1:7001")));
    assert_true(own.count == 1 && !own.any);
    assert_string_equal(own.at[0], "127.0.1.1:7001");
    assert_true(tl_resolve_own(&own, tl_bytes_str("localhost:7001")));
    assert_true(own.count == 2 && !own.any);
    assert_false(tl_resolve_own(&own, tl_bytes_str("nowhere.example:7001")));
    assert_false(tl_resolve_own(&own, tl_bytes_str("*:7001")));
    assert_true(tl_resolve_own(&own, tl_bytes_str("0.0.0.0:7001")));
    assert_true(own.count == 1 && !own.any);
}

static void a_slow_resolver_keeps_nobody(void **state)
{
    atomic_bool given_up = true;
    struct resolved found;

    (void)state;
    assert_false(tl_resolve(&found, tl_bytes_str("slow.example:7001"), &given_up));
    assert_false(atomic_load(&answered));
    atomic_store(&answering, true);
    while (!atomic_load(&answered))
        tl_clock_sleep_ms(1);
    assert_true(tl_resolve(&found, tl_bytes_str("slow.example:7001"), &never));
}

/* A listener at one address only, or at a port the system chose; gives the port. */
static int hear_at(const char *address, uint16_t *port)
{
    struct sockaddr_in at = {.sin_family = AF_INET};
    socklen_t len = sizeof at;
    int fd = socket(AF_INET, SOCK_STREAM, 0);

    assert_int_equal(inet_pton(AF_INET, address, &at.sin_addr), 1);
    assert_int_equal(bind(fd, (const struct sockaddr *)&at, sizeof at), 0);
    assert_int_equal(listen(fd, 4), 0);
    assert_int_equal(getsockname(fd, (struct sockaddr *)&at, &len), 0);
    *port = ntohs(at.sin_port);
    return fd;
}

static void who_dials_is_told_what_each_address_did(void **state)
{
    struct stream_dialer *dialer;
    struct stream *stream;
    char address[64];
    struct stream_aim aim = {.address = address};
    uint16_t port;
    int fd = hear_at("127.0.0.3", &port);

    (void)state;
    (void)snprintf(address, sizeof address, "several.example:%u", port);
    assert_int_equal(tl_tls_pin_nobody(&aim.tls, NULL), TL_OK);
    assert_int_equal(tl_stream_dialer_new(&dialer, NULL), TL_OK);
    assert_null(tl_stream_dial(dialer, &aim, 5000));
    assert_int_equal(aim.fault, TL_LINK_REFUSED);
    assert_int_equal(aim.count, 2);
    aim.turn++;
    for (int i = 0; i < 2; i++) {
        stream = tl_stream_dial(dialer, &aim, 5000);
        assert_non_null(stream);
        tl_stream_free(stream);
    }
    aim.address = "nowhere.example:7001";
    assert_null(tl_stream_dial(dialer, &aim, 5000));
    assert_int_equal(aim.fault, TL_LINK_NO_NAME);
    aim.address = address;
    tl_stream_dialer_close(dialer);
    assert_null(tl_stream_dial(dialer, &aim, 5000));
    tl_stream_dialer_free(dialer);
    tl_tls_pin_free(aim.tls);
    (void)close(fd);
}

static bool answers(const char *address, uint16_t port)
{
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_port = htons(port)};
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    bool up;

    assert_int_equal(inet_pton(AF_INET, address, &at.sin_addr), 1);
    up = connect(fd, (const struct sockaddr *)&at, sizeof at) == 0;
    (void)close(fd);
    return up;
}

/* Both kinds of addresses, where the machine has them. */
static void every_address_is_heard_at(void **state)
{
    struct stream_listener *listener = NULL;
    enum tl_status st = TL_ERR_NOT_FOUND;
    nng_tls_config *tls;
    struct resolved own;
    char address[64];
    uint16_t port;

    (void)state;
    (void)close(hear_at("127.0.0.1", &port));
    (void)snprintf(address, sizeof address, "own.example:%u", port);
    assert_true(tl_resolve_own(&own, tl_bytes_str(address)));
    assert_int_equal(nng_tls_config_alloc(&tls, NNG_TLS_MODE_SERVER), 0);
    for (uint32_t i = 0; i < own.count && st == TL_ERR_NOT_FOUND; i++)
        st = tl_stream_listener_new(&listener, own.at[i], tls, NULL);
    assert_int_equal(st, TL_OK);
    assert_true(answers("127.0.0.1", port) && answers("127.0.1.1", port));
    tl_stream_listener_close(listener);
    tl_stream_listener_free(listener);
    nng_tls_config_free(tls);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_name_leads_to_each_of_its_addresses),
        cmocka_unit_test(a_node_listens_where_others_find_it),
        cmocka_unit_test(a_slow_resolver_keeps_nobody),
        cmocka_unit_test(who_dials_is_told_what_each_address_did),
        cmocka_unit_test(every_address_is_heard_at),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
