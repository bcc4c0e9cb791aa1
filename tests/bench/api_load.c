/* api_load.c -- HTTP clients that each wait for an answer before they ask again, on one thread.
 *
 * Usage: api_load PORT CLIENTS SECONDS REQUESTS FIRST CASES < PLAN
 *
 * It ends after SECONDS or REQUESTS.  Requests are numbered from FIRST, and take the lines of PLAN
 * in turn: the expected status, the head with | for its line ends, and the body, with tabs between
 * them.  #N stands for the request's number, and #C for that number modulo CASES.  Any other status
 * ends the run.  Prints one JSON object: requests, seconds, rate, p50_us and p99_us. */
#include "tl/clock.h"

#include <arpa/inet.h>
#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define CLIENTS_MAX 64u
#define LINES_MAX   1024u
#define SAMPLES_MAX (1u << 20)
#define TEXT_BYTES  8192u
#define REPLY_BYTES (1u << 20)

struct line {
    long status;
    char *head;
    char *body;
};

struct client {
    const struct line *line;
    uint64_t began_us;
    size_t len;
    char reply[REPLY_BYTES];
};

static struct line plan[LINES_MAX];
static size_t lines;
static struct client clients[CLIENTS_MAX];
static struct pollfd sockets[CLIENTS_MAX];
static uint32_t sample_us[SAMPLES_MAX];
static uint16_t port;
static uint64_t cases;

[[noreturn]] static void fail(const char *what, const char *detail)
{
    fprintf(stderr, "api_load: %s: %.2000s\n", what, detail);
    exit(1);
}

static void read_plan(void)
{
    static char text[LINES_MAX * 1024u];

    text[fread(text, 1, sizeof text - 1u, stdin)] = '\0';
    for (char *at = text; *at != '\0' && lines < LINES_MAX; lines++) {
        struct line *line = &plan[lines];

        line->status = strtol(at, &line->head, 10);
        line->body = strchr(++line->head, '\t');
        at = line->body != NULL ? strchr(line->body, '\n') : NULL;
        if (at == NULL)
            fail("a line of the plan is not whole", line->head);
        *line->body++ = *at++ = '\0';
    }
    if (lines == 0)
        fail("the plan is empty", "");
}

static size_t fill(char out[TEXT_BYTES], const char *text, uint64_t number)
{
    size_t len = 0;

    for (; *text != '\0'; text++) {
        if (len + 32u > TEXT_BYTES)
            fail("a request is too long", text);
        if (*text == '#')
            len += (size_t)snprintf(out + len, 24, "%" PRIu64,
                                    *++text == 'C' ? number % cases : number);
        else if (*text == '|')
            len += (size_t)snprintf(out + len, 3, "\r\n");
        else
            out[len++] = *text;
    }
    out[len] = '\0';
    return len;
}

static int dial(void)
{
    const struct sockaddr_in address = {
        .sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
    const int fd = socket(AF_INET, SOCK_STREAM, 0);

    if (fd < 0 || connect(fd, (const struct sockaddr *)&address, sizeof address) != 0)
        fail("cannot connect", "");
    return fd;
}

static void ask(size_t i, uint64_t number)
{
    static char head[TEXT_BYTES];
    static char body[TEXT_BYTES];
    static char request[3u * TEXT_BYTES];
    struct client *c = &clients[i];
    size_t body_len;
    int len;

    c->line = &plan[number % lines];
    c->len = 0;
    c->began_us = tl_clock_mono_us();
    (void)fill(head, c->line->head, number);
    body_len = fill(body, c->line->body, number);
    len = snprintf(request, sizeof request, "%s\r\nContent-Length: %zu\r\n\r\n%s", head, body_len,
                   body);
    if (sockets[i].fd < 0)
        sockets[i].fd = dial();
    if (send(sockets[i].fd, request, (size_t)len, MSG_NOSIGNAL) != len)
        fail("cannot send", head);
}

static void hang_up(size_t i)
{
    if (sockets[i].fd >= 0)
        (void)close(sockets[i].fd);
    sockets[i].fd = -1;
}

/* True: the answer is whole. */
static bool hear(size_t i)
{
    struct client *c = &clients[i];
    const ssize_t got = recv(sockets[i].fd, c->reply + c->len, REPLY_BYTES - 1u - c->len, 0);
    const char *length;
    const char *body;

    if (got <= 0)
        fail("no answer", c->line->head);
    c->len += (size_t)got;
    c->reply[c->len] = '\0';
    body = strstr(c->reply, "\r\n\r\n");
    length = strstr(c->reply, "Content-Length:");
    if (body == NULL || length == NULL ||
        c->len < (size_t)(body + 4 - c->reply) + strtoul(strchr(length, ':') + 1, NULL, 10))
        return false;
    if (strtol(c->reply + strlen("HTTP/1.1"), NULL, 10) != c->line->status)
        fail("an unexpected answer", c->reply);
    if (strstr(c->reply, "Connection: close") != NULL)
        hang_up(i);
    return true;
}

static int by_size(const void *a, const void *b)
{
    const uint32_t *x = a, *y = b;

    return *x < *y ? -1 : *x > *y;
}

static void report(uint64_t done, double seconds)
{
    const size_t samples = done < SAMPLES_MAX ? (size_t)done : SAMPLES_MAX;

    qsort(sample_us, samples, sizeof *sample_us, by_size);
    printf("{\"requests\": %" PRIu64 ", \"seconds\": %.3f, \"rate\": %.0f, \"p50_us\": %u, "
           "\"p99_us\": %u}\n",
           done, seconds, (double)done / seconds, sample_us[samples / 2],
           sample_us[samples * 99 / 100]);
}

static void run(size_t count, uint64_t seconds, uint64_t requests, uint64_t first)
{
    const uint64_t began_us = tl_clock_mono_us();
    uint64_t asked = 0;
    uint64_t done = 0;

    for (size_t i = 0; i < count; i++) {
        sockets[i] = (struct pollfd){.fd = -1, .events = POLLIN};
        if (asked < requests)
            ask(i, first + asked++);
    }
    while (done < asked) {
        if (poll(sockets, count, 120000) <= 0)
            fail("no answer", "in two minutes");
        for (size_t i = 0; i < count; i++) {
            if (sockets[i].revents == 0 || !hear(i))
                continue;
            sample_us[done++ % SAMPLES_MAX] = (uint32_t)(tl_clock_mono_us() - clients[i].began_us);
            if (asked < requests && tl_clock_mono_us() - began_us < seconds * 1000000u)
                ask(i, first + asked++);
            else
                hang_up(i);
        }
    }
    report(done, (double)(tl_clock_mono_us() - began_us) / 1e6);
}

int main(int argc, char **argv)
{
    uint64_t number[7] = {0};

    for (int i = 1; i < argc && i < 7; i++)
        number[i] = strtoull(argv[i], NULL, 10);
    if (argc != 7 || number[2] < 1 || number[2] > CLIENTS_MAX || number[6] < 1)
        fail("usage", "api_load PORT CLIENTS SECONDS REQUESTS FIRST CASES < PLAN; 1 to 64 clients");
    port = (uint16_t)number[1];
    cases = number[6];
    read_plan();
    run((size_t)number[2], number[3], number[4], number[5]);
    return 0;
}
