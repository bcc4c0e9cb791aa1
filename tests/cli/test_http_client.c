/* The HTTP client against a server of this test on the loopback interface, and the check of URLs.
 */
#include "base/url.h"
#include "http/http_client.h"

#include <arpa/inet.h>
#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

#define BODY "ping"
#define OK   "HTTP/1.1 200 OK\r\n"

/* Answers one request. */
struct server {
    int socket;
    char url[64];
    const char *reply; /* NULL: it waits until the client leaves */
    char request[1024];
};

static void server_bind(struct server *server)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t len = sizeof address;

    server->socket = socket(AF_INET, SOCK_STREAM, 0);
    assert_int_equal(bind(server->socket, (struct sockaddr *)&address, len), 0);
    assert_int_equal(getsockname(server->socket, (struct sockaddr *)&address, &len), 0);
    (void)snprintf(server->url, sizeof server->url, "http://user:secret@127.0.0.1:%u/secret",
                   ntohs(address.sin_port));
}

static void *serve(void *host)
{
    struct server *server = host;
    int peer = accept(server->socket, NULL, NULL);
    size_t len = 0;
    ssize_t got = 1;

    while (got > 0 && (server->reply == NULL || strstr(server->request, "\r\n\r\n" BODY) == NULL)) {
        got = read(peer, server->request + len, sizeof server->request - 1 - len);
        len += got > 0 ? (size_t)got : 0;
    }
    if (got > 0)
        (void)send(peer, server->reply, strlen(server->reply), MSG_NOSIGNAL);
    (void)close(peer);
    return NULL;
}

static enum tl_status post(struct server *server, const char *const *headers,
                           struct tl_http_response *response)
{
    const struct tl_http_request request = {.url = server->url,
                                            .body = tl_bytes_str(BODY),
                                            .headers = headers,
                                            .timeout_ms = server->reply != NULL ? 60000 : 200};
    struct tl_why why = {0};
    pthread_t thread;
    enum tl_status status;

    server_bind(server);
    assert_int_equal(listen(server->socket, 1), 0);
    assert_int_equal(pthread_create(&thread, NULL, serve, server), 0);
    status = tl_http_send(&request, response, &why);
    (void)shutdown(server->socket, SHUT_RDWR);
    assert_int_equal(pthread_join(thread, NULL), 0);
    (void)close(server->socket);
    assert_null(strstr(why.text, "secret"));
    return status;
}

static void responses_are_complete_or_refused(void **state)
{
    static const struct {
        const char *reply;
        enum tl_status status;
        uint16_t code;
    } cases[] = {
        {OK "Content-Length: 8\r\n\r\n12345678", TL_OK, 200},
        {OK "Transfer-Encoding: chunked\r\n\r\n3\r\n123\r\n5;x=y\r\n45678\r\n0\r\n\r\n", TL_OK,
         200},
        {OK "\r\n12345678", TL_OK, 200},
        {"HTTP/1.1 307 Moved\r\nLocation: /other\r\nContent-Length: 8\r\n\r\n12345678", TL_OK, 307},
        {OK "Content-Length: 9\r\n\r\n123456789", TL_ERR_LIMIT, 0},
        {OK "\r\n123456789", TL_ERR_LIMIT, 0},
        {OK "Content-Length: 8\r\n\r\n123", TL_ERR_ENCODING, 0},
        {OK "Transfer-Encoding: chunked\r\n\r\n3\r\n123\r\n", TL_ERR_ENCODING, 0},
        {OK "Transfer-Encoding: chunked\r\n\r\nxyz\r\n", TL_ERR_ENCODING, 0},
        {"this is not HTTP\r\n", TL_ERR_ENCODING, 0},
        {NULL, TL_ERR_TIMEOUT, 0}};
    uint8_t room[8];
    struct tl_http_response response = {.body = tl_buf(room, sizeof room)};

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(post(&(struct server){.reply = cases[i].reply}, NULL, &response),
                         cases[i].status);
        assert_true(response.sent || cases[i].reply == NULL);
        if (cases[i].status != TL_OK)
            continue;
        assert_int_equal(response.code, cases[i].code);
        assert_true(tl_bytes_eq(tl_buf_bytes(&response.body), tl_bytes_str("12345678")));
    }
}

static void headers_are_sent_and_a_proxy_variable_is_ignored(void **state)
{
    static const char *const headers[] = {"Content-Type: application/json", NULL};
    struct server server = {.reply = OK "\r\n"};
    struct server plain = {.reply = OK "\r\n"};
    struct server proxy;
    struct tl_http_response response = {0};

    (void)state;
    server_bind(&proxy); /* it does not listen, so a request through it would fail */
    assert_int_equal(setenv("http_proxy", proxy.url, 1), 0);
    assert_int_equal(setenv("no_proxy", "", 1) + setenv("NO_PROXY", "", 1), 0);
    assert_int_equal(post(&server, headers, &response), TL_OK);
    assert_non_null(strstr(server.request, "POST /secret HTTP/1.1\r\n"));
    assert_non_null(strstr(server.request, "\r\nContent-Type: application/json\r\n"));
    assert_int_equal(post(&plain, NULL, &response), TL_OK);
    assert_null(strstr(plain.request, "Content-Type"));
    (void)close(proxy.socket);
}

static void bad_requests_are_not_sent(void **state)
{
    static const char *const two_lines[] = {"A: b\r\nC: d", NULL};
    struct server closed;
    const struct tl_http_request bad[] = {
        {.url = "file:///dev/null", .timeout_ms = 1000},
        {.url = closed.url},
        {.url = closed.url, .headers = two_lines, .timeout_ms = 1000}};
    struct tl_http_response response = {0};

    (void)state;
    server_bind(&closed);
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        assert_int_equal(tl_http_send(&bad[i], &response, NULL), TL_ERR_USAGE);
    assert_int_equal(tl_http_send(&(struct tl_http_request){.url = closed.url, .timeout_ms = 60000},
                                  &response, NULL),
                     TL_ERR_UNREACHABLE);
    assert_false(response.sent);
    (void)close(closed.socket);
}

static void escapes_are_whole_or_refused(void **state)
{
    static const char *const good[] = {"http://h:1", "http://h/%41%7e",
                                       "http://[fe80::1%eth0]:7001", "tls+tcp://h:1", ""};
    static const char *const bad[] = {"http://h/%", "http://h/%4",   "http://h/a%zz",
                                      "http://h?%", "http://h/%%41", "http://h/%41%"};

    (void)state;
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++)
        assert_true(tl_url_escapes_ok(good[i]));
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        assert_false(tl_url_escapes_ok(bad[i]));
}

static void a_login_is_not_taken_for_the_host(void **state)
{
    struct tl_url url;

    (void)state;
    assert_true(tl_url_read(&url, "HTTP://localhost:1@a.example:80/b@c?d"));
    assert_string_equal(url.scheme, "http");
    assert_string_equal(url.host, "a.example");
    assert_string_equal(url.rest, "/b@c?d");
    assert_true(url.has_login && !url.is_loopback);
    assert_false(tl_server_is_loopback("smtp://localhost:1@a.example"));
    assert_true(tl_server_is_loopback("smtp://[::1]:25"));
    assert_false(tl_url_read(&url, "http://a@a.example@localhost"));
    assert_int_equal(tl_url_origin_len("https://a.example:8/"), 19);
    assert_int_equal(tl_url_origin_len("https://a.example/b"), 0);
    assert_int_equal(tl_url_origin_len("https://b@a.example"), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(responses_are_complete_or_refused),
        cmocka_unit_test(headers_are_sent_and_a_proxy_variable_is_ignored),
        cmocka_unit_test(bad_requests_are_not_sent),
        cmocka_unit_test(escapes_are_whole_or_refused),
        cmocka_unit_test(a_login_is_not_taken_for_the_host),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
