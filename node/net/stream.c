/* nng's streams, waited for. */
#include "stream.h"

#include "guests.h"
#include "resolve.h"

#include "tl/address.h"
#include "tl/check.h"
#include "tl/nng_text.h"
#include "tl/outbound_rules.h"

#include <arpa/inet.h>
#include <dirent.h>
#include <errno.h>
#include <netinet/tcp.h>
#include <nng/nng.h>
#include <nng/supplemental/tls/tls.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ADDRESS_BYTES 300u

struct stream {
    nng_stream *nng;
    nng_aio *sending;
    nng_aio *receiving;
    nng_aio *watching; /* NULL: the stream is read */
    void (*heard)(void *host, int byte);
    void *host;
    atomic_bool over; /* watched, and ended */
    uint8_t byte;     /* what a watched stream receives goes here */
};

struct stream_dialer {
    nng_aio *dialing;
    pthread_mutex_t lock;
    nng_stream_dialer *nng; /* guarded: of the address at hand; NULL: none yet */
    atomic_bool closed;     /* set with the lock held */
};

struct stream_listener {
    nng_stream_listener *nng;
    nng_aio *accepting;
};

static void free_parts(struct stream *s)
{
    nng_aio *parts[] = {s->watching, s->sending, s->receiving};

    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        if (parts[i] != NULL)
            nng_aio_free(parts[i]); /* waits for its callback */
    }
    nng_stream_free(s->nng);
    free(s);
}

/* Takes the connection; NULL: no memory. */
static struct stream *stream_of(nng_stream *nng)
{
    struct stream *s = calloc(1, sizeof *s);

    if (s == NULL) {
        nng_stream_free(nng);
        return NULL;
    }
    s->nng = nng;
    if (nng_aio_alloc(&s->sending, NULL, NULL) == 0 &&
        nng_aio_alloc(&s->receiving, NULL, NULL) == 0)
        return s;
    free_parts(s);
    return NULL;
}

/* ---- dialing ---- */

static nng_stream_dialer *dialer_for(const char *address, struct nng_tls_config *tls)
{
    nng_stream_dialer *nng = NULL;
    char url[ADDRESS_BYTES];
    int rv;

    (void)snprintf(url, sizeof url, "tls+tcp://%s", address);
    rv = nng_stream_dialer_alloc(&nng, url);
    if (rv == 0)
        rv = nng_stream_dialer_set_ptr(nng, NNG_OPT_TLS_CONFIG, tls);
    if (rv == 0)
        rv = nng_stream_dialer_set_bool(nng, NNG_OPT_TCP_NODELAY, true);
    if (rv == 0)
        rv = nng_stream_dialer_set_bool(nng, NNG_OPT_TCP_KEEPALIVE, true);
    if (rv == 0 || nng == NULL)
        return nng;
    nng_stream_dialer_free(nng);
    return NULL;
}

/* `at` is one of the IP addresses that the aim's name leads to. */
static bool is_allowed(const struct stream_aim *aim, const char *at)
{
    struct tl_address name;
    struct tl_address ip;
    struct tl_destination to = {.name = name.host, .address = {[10] = 0xff, [11] = 0xff}};

    if (aim->outbound == NULL)
        return true;
    if (!tl_address_split(&name, tl_bytes_str(aim->address)) ||
        !tl_address_split(&ip, tl_bytes_str(at)) ||
        (at[0] == '[' ? inet_pton(AF_INET6, ip.host, to.address)
                      : inet_pton(AF_INET, ip.host, to.address + 12)) != 1)
        return false;
    to.port = (uint16_t)strtoul(ip.port, NULL, 10);
    return tl_outbound_allows(aim->outbound, &to, NULL) == TL_OK;
}

/* Turns the dialer to the address whose turn it is, of those that the name leads to now. */
static enum tl_link_fault take_aim(struct stream_dialer *d, struct stream_aim *aim)
{
    struct resolved found;
    nng_stream_dialer *before;
    nng_stream_dialer *next;
    const bool resolves = tl_resolve(&found, tl_bytes_str(aim->address), &d->closed);

    aim->count = found.count;
    if (!resolves)
        return TL_LINK_NO_NAME;
    if (!is_allowed(aim, found.at[aim->turn % found.count]))
        return TL_LINK_FORBIDDEN;
    next = dialer_for(found.at[aim->turn % found.count], aim->tls);
    (void)pthread_mutex_lock(&d->lock);
    before = d->nng;
    d->nng = next;
    if (next != NULL && atomic_load(&d->closed))
        nng_stream_dialer_close(next);
    (void)pthread_mutex_unlock(&d->lock);
    if (before != NULL)
        nng_stream_dialer_free(before);
    return next != NULL ? TL_LINK_OK : TL_LINK_NO_ROUTE;
}

enum tl_status tl_stream_dialer_new(struct stream_dialer **out, struct tl_why *why)
{
    struct stream_dialer *d = calloc(1, sizeof *d);

    if (d == NULL || nng_aio_alloc(&d->dialing, NULL, NULL) != 0) {
        free(d);
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for a connection");
    }
    TL_CHECK(pthread_mutex_init(&d->lock, NULL) == 0);
    *out = d;
    return TL_OK;
}

static enum tl_link_fault fault_of(int rv)
{
    if (rv == NNG_ECONNREFUSED)
        return TL_LINK_REFUSED;
    return rv == NNG_EUNREACHABLE || rv == NNG_ESYSERR + ENETUNREACH || tl_nng_lacks_address(rv)
               ? TL_LINK_NO_ROUTE
               : TL_LINK_NO_ANSWER;
}

struct stream *tl_stream_dial(struct stream_dialer *dialer, struct stream_aim *aim,
                              uint32_t timeout_ms)
{
    int rv;

    aim->fault = take_aim(dialer, aim);
    if (aim->fault != TL_LINK_OK)
        return NULL;
    nng_aio_set_timeout(dialer->dialing, (nng_duration)timeout_ms);
    nng_stream_dialer_dial(dialer->nng, dialer->dialing);
    nng_aio_wait(dialer->dialing);
    rv = nng_aio_result(dialer->dialing);
    aim->fault = fault_of(rv);
    return rv == 0 ? stream_of(nng_aio_get_output(dialer->dialing, 0)) : NULL;
}

void tl_stream_dialer_close(struct stream_dialer *dialer)
{
    (void)pthread_mutex_lock(&dialer->lock);
    atomic_store(&dialer->closed, true);
    if (dialer->nng != NULL)
        nng_stream_dialer_close(dialer->nng);
    (void)pthread_mutex_unlock(&dialer->lock);
    nng_aio_abort(dialer->dialing, NNG_ECLOSED);
}

void tl_stream_dialer_free(struct stream_dialer *dialer)
{
    if (dialer->nng != NULL)
        nng_stream_dialer_free(dialer->nng);
    nng_aio_free(dialer->dialing);
    (void)pthread_mutex_destroy(&dialer->lock);
    free(dialer);
}

/* ---- listening ---- */

static int set_up_listener(struct stream_listener *l, const char *url, struct nng_tls_config *tls)
{
    int rv = nng_stream_listener_alloc(&l->nng, url);

    if (rv == 0)
        rv = nng_stream_listener_set_ptr(l->nng, NNG_OPT_TLS_CONFIG, tls);
    if (rv == 0)
        rv = nng_stream_listener_set_bool(l->nng, NNG_OPT_TCP_NODELAY, true);
    if (rv == 0)
        rv = nng_stream_listener_set_bool(l->nng, NNG_OPT_TCP_KEEPALIVE, true);
    if (rv == 0)
        rv = nng_aio_alloc(&l->accepting, NULL, NULL);
    return rv == 0 ? nng_stream_listener_listen(l->nng) : rv;
}

enum tl_status tl_stream_listener_new(struct stream_listener **out, const char *address,
                                      struct nng_tls_config *tls, struct tl_why *why)
{
    struct stream_listener *l = calloc(1, sizeof *l);
    char url[ADDRESS_BYTES];
    int rv;

    if (l == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for a listener");
    (void)snprintf(url, sizeof url, "tls+tcp://%s", address);
    rv = set_up_listener(l, url, tls);
    if (rv != 0) {
        tl_stream_listener_free(l);
        return tl_why_set(why, tl_nng_lacks_address(rv) ? TL_ERR_NOT_FOUND : TL_ERR_IO,
                          "cannot listen on \"%s\": %s", url, tl_nng_text(rv));
    }
    *out = l;
    return TL_OK;
}

struct stream *tl_stream_accept(struct stream_listener *listener, bool *closed)
{
    int rv;

    nng_stream_listener_accept(listener->nng, listener->accepting);
    nng_aio_wait(listener->accepting);
    rv = nng_aio_result(listener->accepting);
    *closed = rv == NNG_ECLOSED;
    return rv == 0 ? stream_of(nng_aio_get_output(listener->accepting, 0)) : NULL;
}

void tl_stream_listener_close(struct stream_listener *listener)
{
    nng_stream_listener_close(listener->nng);
}

void tl_stream_listener_free(struct stream_listener *listener)
{
    if (listener->nng != NULL)
        nng_stream_listener_free(listener->nng);
    if (listener->accepting != NULL)
        nng_aio_free(listener->accepting);
    free(listener);
}

/* ---- bytes ---- */

bool tl_stream_send(struct stream *stream, struct tl_bytes bytes, uint32_t timeout_ms)
{
    nng_aio_set_timeout(stream->sending, (nng_duration)timeout_ms);
    while (bytes.len > 0) {
        nng_iov piece = {(void *)(uintptr_t)bytes.ptr, bytes.len};
        size_t took;

        if (nng_aio_set_iov(stream->sending, 1, &piece) != 0)
            return false;
        nng_stream_send(stream->nng, stream->sending);
        /* It may have ended before this send began: on_watched has closed too early. */
        if (atomic_load(&stream->over))
            nng_stream_close(stream->nng);
        nng_aio_wait(stream->sending);
        took = nng_aio_count(stream->sending);
        if (nng_aio_result(stream->sending) != 0 || took == 0)
            return false;
        bytes = tl_bytes(bytes.ptr + took, bytes.len - took);
    }
    return true;
}

size_t tl_stream_recv(struct stream *stream, uint8_t *into, size_t room)
{
    nng_iov piece = {into, room};

    nng_aio_set_timeout(stream->receiving, NNG_DURATION_INFINITE);
    if (nng_aio_set_iov(stream->receiving, 1, &piece) != 0)
        return 0;
    nng_stream_recv(stream->nng, stream->receiving);
    nng_aio_wait(stream->receiving);
    return nng_aio_result(stream->receiving) == 0 ? nng_aio_count(stream->receiving) : 0;
}

static void watch_next(struct stream *s)
{
    nng_iov piece = {&s->byte, sizeof s->byte};

    nng_aio_set_timeout(s->watching, NNG_DURATION_INFINITE);
    (void)nng_aio_set_iov(s->watching, 1, &piece);
    nng_stream_recv(s->nng, s->watching);
}

static void on_watched(void *arg)
{
    struct stream *s = arg;

    if (nng_aio_result(s->watching) == 0 && nng_aio_count(s->watching) == 1) {
        s->heard(s->host, s->byte);
        watch_next(s);
        return;
    }
    atomic_store(&s->over, true);
    nng_stream_close(s->nng);
    s->heard(s->host, STREAM_ENDED);
}

void tl_stream_watch(struct stream *stream, void (*heard)(void *host, int byte), void *host)
{
    stream->heard = heard;
    stream->host = host;
    /* Without memory nothing is heard, which ends the stream in time. */
    if (nng_aio_alloc(&stream->watching, on_watched, stream) == 0)
        watch_next(stream);
}

/* Whether one end of a socket, as `get` tells it, is at `end`. */
static bool ends_at(int fd, int (*get)(int, struct sockaddr *, socklen_t *),
                    const nng_sockaddr *end)
{
    union {
        struct sockaddr any;
        struct sockaddr_in four;
        struct sockaddr_in6 six;
    } at = {.six = {0}};
    socklen_t len = sizeof at;

    if (get(fd, &at.any, &len) != 0)
        return false;
    if (end->s_family == NNG_AF_INET)
        return at.any.sa_family == AF_INET && at.four.sin_port == end->s_in.sa_port &&
               at.four.sin_addr.s_addr == end->s_in.sa_addr;
    return at.any.sa_family == AF_INET6 && at.six.sin6_port == end->s_in6.sa_port &&
           memcmp(&at.six.sin6_addr, end->s_in6.sa_addr, 16) == 0;
}

/* nng has no such option and hides its socket, so the socket is found by its two ends. */
void tl_stream_limit_silence(struct stream *stream, uint32_t silence_ms)
{
    const unsigned int limit = silence_ms;
    nng_sockaddr here;
    nng_sockaddr there;
    DIR *files;

    if (nng_stream_get_addr(stream->nng, NNG_OPT_LOCADDR, &here) != 0 ||
        nng_stream_get_addr(stream->nng, NNG_OPT_REMADDR, &there) != 0)
        return;
    files = opendir("/proc/self/fd");
    if (files == NULL)
        return;
    for (const struct dirent *file = readdir(files); file != NULL; file = readdir(files)) {
        const int fd = (int)strtol(file->d_name, NULL, 10);

        if (ends_at(fd, getsockname, &here) && ends_at(fd, getpeername, &there))
            (void)setsockopt(fd, IPPROTO_TCP, TCP_USER_TIMEOUT, &limit, sizeof limit);
    }
    (void)closedir(files);
}

void tl_stream_hang_up(struct stream *stream)
{
    nng_stream_close(stream->nng);
}

void tl_stream_free(struct stream *stream)
{
    nng_stream_close(stream->nng);
    free_parts(stream);
}

uint64_t tl_stream_source_of(const union nng_sockaddr *address)
{
    if (address->s_family == NNG_AF_INET)
        return tl_guests_source((const uint8_t *)&address->s_in.sa_addr, 4);
    return address->s_family == NNG_AF_INET6 ? tl_guests_source(address->s_in6.sa_addr, 16) : 0;
}

uint64_t tl_stream_source(struct stream *stream)
{
    nng_sockaddr address;

    return nng_stream_get_addr(stream->nng, NNG_OPT_REMADDR, &address) == 0
               ? tl_stream_source_of(&address)
               : 0;
}
