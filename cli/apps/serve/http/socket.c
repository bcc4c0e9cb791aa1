/* Reads IP:PORT, and listens there. */
#include "private.h"

#include "tl/basics.h"

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

union address {
    struct sockaddr any;
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;
};

static bool parse(const char *text, union address *out, socklen_t *size)
{
    const char *colon = strrchr(text, ':');
    const size_t digits = colon != NULL ? strspn(colon + 1, "0123456789") : 0;
    const bool v6 = text[0] == '[' && colon != NULL && colon[-1] == ']';
    char host[TL_HTTP_ADDRESS_TEXT];
    unsigned long port;

    if (digits == 0 || digits > 5 || colon[1u + digits] != '\0' || strlen(text) >= sizeof host)
        return false;
    port = strtoul(colon + 1, NULL, 10);
    TL_FORMAT(host, "%.*s", (int)(colon - text) - 2 * v6, text + v6);
    *size = v6 ? sizeof out->v6 : sizeof out->v4;
    if (v6) {
        out->v6 =
            (struct sockaddr_in6){.sin6_family = AF_INET6, .sin6_port = htons((uint16_t)port)};
        return port <= UINT16_MAX && inet_pton(AF_INET6, host, &out->v6.sin6_addr) == 1;
    }
    out->v4 = (struct sockaddr_in){.sin_family = AF_INET, .sin_port = htons((uint16_t)port)};
    return port <= UINT16_MAX &&
           inet_pton(AF_INET, strcmp(host, "localhost") == 0 ? "127.0.0.1" : host,
                     &out->v4.sin_addr) == 1;
}

static void describe(const union address *address, struct tl_http_bound *bound)
{
    char host[INET6_ADDRSTRLEN] = "";

    if (address->any.sa_family == AF_INET6) {
        (void)inet_ntop(AF_INET6, &address->v6.sin6_addr, host, sizeof host);
        TL_FORMAT(bound->address, "[%s]:%u", host, ntohs(address->v6.sin6_port));
    } else {
        (void)inet_ntop(AF_INET, &address->v4.sin_addr, host, sizeof host);
        TL_FORMAT(bound->address, "%s:%u", host, ntohs(address->v4.sin_port));
    }
    bound->loopback = strcmp(host, "::1") == 0 || strncmp(host, "127.", 4) == 0;
}

enum tl_status tl_httpd_listen(const char *address, int *fd, struct tl_http_bound *bound,
                               struct tl_why *why)
{
    const int on = 1;
    union address at;
    socklen_t size;

    if (!parse(address, &at, &size))
        return tl_why_set(why, TL_ERR_USAGE,
                          "cannot listen on '%s': write an IP address and a port, like "
                          "127.0.0.1:7480",
                          address);
    *fd = socket(at.any.sa_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (*fd < 0 || setsockopt(*fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
        bind(*fd, &at.any, size) != 0 || listen(*fd, SOMAXCONN) != 0 ||
        getsockname(*fd, &at.any, &size) != 0) {
        (void)tl_why_errno(why, TL_ERR_IO, "cannot listen on '%s'", address);
        if (*fd >= 0)
            (void)close(*fd);
        return TL_ERR_IO;
    }
    describe(&at, bound);
    return TL_OK;
}
