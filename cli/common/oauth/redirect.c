/* Reads lines from the person and from browsers, until one is the answer to the sign-in. */
#include "redirect.h"

#include "base/ascii.h"
#include "base/mem.h"

#include "tl/clock.h"

#include <arpa/inet.h>
#include <errno.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#define WAIT_MINUTES 15u
#define TEXT_MAX     (32u << 10) /* a request with the cookies of other programs on localhost */

/* Browsers open connections that they never use, so several are read at once. */
enum { LISTENER, PASTED, BROWSER, SOURCES = BROWSER + 8 };

struct redirect_waits {
    const struct tl_oauth_app *app;
    struct pollfd source[SOURCES];
    char text[SOURCES][TEXT_MAX + 1u];
    size_t len[SOURCES];
    size_t accepted;
    bool answered;
    enum tl_status status;
    struct tl_why *why;
};

enum tl_status tl_redirect_open(struct tl_redirect *redirect, struct tl_why *why)
{
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t len = sizeof at;
    const int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);

    *redirect = (struct tl_redirect){.listener = fd};
    if (fd < 0 || bind(fd, (struct sockaddr *)&at, sizeof at) != 0 || listen(fd, SOURCES) != 0 ||
        getsockname(fd, (struct sockaddr *)&at, &len) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot listen on 127.0.0.1");
    redirect->port = ntohs(at.sin_port);
    return TL_OK;
}

void tl_redirect_close(struct tl_redirect *redirect)
{
    if (redirect->listener >= 0)
        (void)close(redirect->listener);
    redirect->listener = -1;
}

static void hang_up(struct redirect_waits *w, size_t i)
{
    if (w->source[i].fd >= 0)
        (void)close(w->source[i].fd);
    w->source[i].fd = -1;
    w->len[i] = 0;
}

static void browser_accept(struct redirect_waits *w)
{
    const size_t i = BROWSER + w->accepted++ % (SOURCES - BROWSER);

    hang_up(w, i);
    w->source[i] = (struct pollfd){accept(w->source[LISTENER].fd, NULL, NULL), POLLIN, 0};
}

static void finish(struct redirect_waits *w, char *address)
{
    address[strcspn(address, TL_WHITESPACE)] = '\0';
    w->answered = true;
    w->status = tl_oauth_finish(w->app, address, w->why);
}

static void browser_answer(struct redirect_waits *w, size_t i)
{
    char *request = w->text[i];
    char page[300];
    int len;

    if (strncmp(request, "GET /?", 6) == 0)
        finish(w, request + 4);
    len = snprintf(page, sizeof page,
                   "HTTP/1.1 %s\r\nContent-Type: text/plain\r\nCache-Control: no-store\r\n"
                   "Connection: close\r\n\r\n%s\n",
                   !w->answered         ? "404 Not Found"
                   : w->status == TL_OK ? "200 OK"
                                        : "400 Bad Request",
                   !w->answered         ? "Open the link in your terminal."
                   : w->status == TL_OK ? "You are signed in, and can close this page."
                                        : "The sign-in failed. Your terminal says why.");
    (void)send(w->source[i].fd, page, (size_t)len, MSG_NOSIGNAL | MSG_DONTWAIT);
    hang_up(w, i);
}

static void source_read(struct redirect_waits *w, size_t i)
{
    const ssize_t got = read(w->source[i].fd, w->text[i] + w->len[i], TEXT_MAX - w->len[i]);
    char *start;

    if (got < 0 && errno == EINTR)
        return;
    w->len[i] += got > 0 ? (size_t)got : 0;
    w->text[i][w->len[i]] = '\0';
    start = w->text[i] + strspn(w->text[i], TL_WHITESPACE);
    if (i == PASTED && *start != '\0' && (got <= 0 || strchr(start, '\n') != NULL))
        finish(w, start);
    else if (i == PASTED && got <= 0)
        w->source[i].fd = -1;
    else if (i != PASTED && strstr(start, "\r\n\r\n") != NULL)
        browser_answer(w, i);
    else if (got <= 0)
        hang_up(w, i);
}

static void sources_read(struct redirect_waits *w, uint64_t wait_ms)
{
    if (poll(w->source, SOURCES, (int)wait_ms) <= 0)
        return;
    for (size_t i = PASTED; i < SOURCES && !w->answered; i++)
        if (w->source[i].revents != 0)
            source_read(w, i);
    if (w->source[LISTENER].revents != 0)
        browser_accept(w);
}

enum tl_status tl_redirect_finish(const struct tl_redirect *redirect,
                                  const struct tl_oauth_app *app, int pasted, struct tl_why *why)
{
    const uint64_t until_ms = tl_clock_mono_ms() + (uint64_t)WAIT_MINUTES * 60000u;
    struct redirect_waits *w = tl_mem_new(1, sizeof *w);
    enum tl_status status;

    w->app = app;
    w->why = why;
    for (size_t i = 0; i < SOURCES; i++)
        w->source[i] = (struct pollfd){.fd = -1, .events = POLLIN};
    w->source[LISTENER].fd = redirect->listener;
    w->source[PASTED].fd = pasted;
    for (uint64_t now_ms; !w->answered && (now_ms = tl_clock_mono_ms()) < until_ms;)
        sources_read(w, until_ms - now_ms);
    status = w->answered
                 ? w->status
                 : tl_why_set(why, TL_ERR_TIMEOUT,
                              "nobody signed in within %u minutes; start again", WAIT_MINUTES);
    for (size_t i = BROWSER; i < SOURCES; i++)
        hang_up(w, i);
    tl_mem_free_wiped(w, sizeof *w);
    return status;
}
