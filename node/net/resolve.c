/* Names turned into addresses.  See resolve.h. */
#include "resolve.h"

#include "tl/address.h"
#include "tl/check.h"
#include "tl/clock.h"

#include <netdb.h>
#include <netinet/in.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#define LOOK_MS 20u

/* Shared by the thread that asks and the one that waits; the last frees it. */
struct lookup {
    pthread_mutex_t lock;
    bool done;
    bool left; /* nobody waits any more */
    bool own;  /* it is for listening */
    struct tl_address address;
    struct resolved found;
};

static bool is_near(const struct sockaddr *address)
{
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;

    if (address->sa_family == AF_INET) {
        memcpy(&v4, address, sizeof v4);
        return ntohl(v4.sin_addr.s_addr) >> 24 == 127;
    }
    memcpy(&v6, address, sizeof v6);
    return IN6_IS_ADDR_LOOPBACK(&v6.sin6_addr);
}

static void add(struct resolved *out, const struct addrinfo *info)
{
    char host[RESOLVE_TEXT - 10];
    char port[8];
    char *text = out->at[out->count % RESOLVE_MAX];

    if (out->count == RESOLVE_MAX || (info->ai_family != AF_INET && info->ai_family != AF_INET6) ||
        getnameinfo(info->ai_addr, info->ai_addrlen, host, sizeof host, port, sizeof port,
                    NI_NUMERICHOST | NI_NUMERICSERV) != 0)
        return;
    (void)snprintf(text, RESOLVE_TEXT, info->ai_family == AF_INET6 ? "[%s]:%s" : "%s:%s", host,
                   port);
    for (uint32_t i = 0; i < out->count; i++) {
        if (strcmp(out->at[i], text) == 0)
            return; /* two lines of /etc/hosts */
    }
    out->count++;
}

static bool is_localhost(const char *host)
{
    return strncmp(host, "localhost", 9) == 0 && (host[9] == '\0' || host[9] == '.');
}

/* `flags` as for getaddrinfo.  *near: all are loopback addresses. */
static bool look_up(struct resolved *out, const struct tl_address *address, int flags, bool *near)
{
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = flags | AI_NUMERICSERV};
    struct addrinfo *all;

    *out = (struct resolved){.count = 0};
    *near = true;
    /* glibc takes "*" for loopback, nng for every address. */
    if (strcmp(address->host, "*") == 0 ||
        getaddrinfo(address->host, address->port, &hints, &all) != 0)
        return false;
    for (const struct addrinfo *info = all; info != NULL; info = info->ai_next) {
        *near = *near && is_near(info->ai_addr);
        add(out, info);
    }
    freeaddrinfo(all);
    return out->count != 0;
}

static bool look_up_own(struct resolved *out, const struct tl_address *address)
{
    bool near;

    if (look_up(out, address, AI_NUMERICHOST, &near)) {
        out->numeric = true;
        return true;
    }
    if (!look_up(out, address, 0, &near))
        return false;
    if (near && !is_localhost(address->host)) {
        *out = (struct resolved){.count = 2, .any = true};
        (void)snprintf(out->at[0], RESOLVE_TEXT, "[::]:%.5s", address->port);
        (void)snprintf(out->at[1], RESOLVE_TEXT, "0.0.0.0:%.5s", address->port);
    }
    return true;
}

bool tl_resolve_own(struct resolved *out, struct tl_bytes text)
{
    struct tl_address address;

    return tl_address_split(&address, text) && look_up_own(out, &address);
}

/* ---- without waiting for ever ---- */

static void destroy(struct lookup *l)
{
    (void)pthread_mutex_destroy(&l->lock);
    free(l);
}

static void *ask(void *arg)
{
    struct lookup *l = arg;
    struct resolved found;
    bool near;
    bool left;

    (void)(l->own ? look_up_own(&found, &l->address) : look_up(&found, &l->address, 0, &near));
    (void)pthread_mutex_lock(&l->lock);
    l->found = found;
    l->done = true;
    left = l->left;
    (void)pthread_mutex_unlock(&l->lock);
    if (left)
        destroy(l);
    return NULL;
}

static struct lookup *start(const struct tl_address *address, bool own)
{
    struct lookup *l = calloc(1, sizeof *l);
    pthread_t thread;

    if (l == NULL)
        return NULL;
    l->address = *address;
    l->own = own;
    TL_CHECK(pthread_mutex_init(&l->lock, NULL) == 0);
    if (pthread_create(&thread, NULL, ask, l) != 0) {
        destroy(l);
        return NULL;
    }
    TL_CHECK(pthread_detach(thread) == 0);
    return l;
}

struct lookup *tl_lookup_own(struct tl_bytes text)
{
    struct tl_address address;

    return tl_address_split(&address, text) ? start(&address, true) : NULL;
}

bool tl_lookup_done(struct lookup *lookup, struct resolved *out)
{
    bool done;

    (void)pthread_mutex_lock(&lookup->lock);
    done = lookup->done;
    if (done)
        *out = lookup->found;
    (void)pthread_mutex_unlock(&lookup->lock);
    return done;
}

void tl_lookup_free(struct lookup *lookup)
{
    bool done;

    if (lookup == NULL)
        return;
    (void)pthread_mutex_lock(&lookup->lock);
    done = lookup->done;
    lookup->left = true;
    (void)pthread_mutex_unlock(&lookup->lock);
    if (done)
        destroy(lookup);
}

bool tl_resolve(struct resolved *out, struct tl_bytes text, const atomic_bool *given_up)
{
    struct tl_address address;
    struct lookup *l;
    bool near;

    *out = (struct resolved){.count = 0};
    if (!tl_address_split(&address, text))
        return false;
    /* What is no name leads to itself, at once. */
    if (look_up(out, &address, AI_NUMERICHOST, &near))
        return true;
    l = start(&address, false);
    while (l != NULL && !tl_lookup_done(l, out) && !atomic_load(given_up))
        tl_clock_sleep_ms(LOOK_MS);
    tl_lookup_free(l);
    return out->count != 0;
}
