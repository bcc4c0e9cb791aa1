/* nng's streams, waited for. */
#include "stream.h"

#include "guests.h"
#include "resolve.h"

#include "tl/check.h"

#include <nng/nng.h>
#include <nng/supplemental/tls/tls.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>

#define ADDRESS_BYTES 300u

struct stream {
    nng_stream *nng;
    nng_aio *sending;
    nng_aio *receiving;
    nng_aio *watching; /* NULL: the stream is read */
    void (*ended)(void *host);
    void *host;
    atomic_bool over; /* watched, and ended */
    uint8_t unasked;  /* what a watched stream sends goes here */
};

struct stream_dialer {
    struct tl_bytes address;
    nng_tls_config *tls;
    nng_aio *dialing;
    uint32_t turn; /* which of its addresses is next */
    pthread_mutex_t lock;
    nng_stream_dialer *nng; /* guarded: of the address at hand; NULL: none yet */
    atomic_bool closed;     /* set with the lock held */
};

struct stream_listener {
    nng_stream_listener *nng;
    nng_aio *accepting;
};

static enum tl_status refuse(struct tl_why *why, const char *what, const char *url, int rv)
{
    enum tl_status st = rv == NNG_EADDRINVAL || rv == NNG_ENOTSUP ? TL_ERR_NOT_FOUND : TL_ERR_IO;

    return tl_why_set(why, st, "cannot %s \"%s\": %s", what, url, nng_strerror(rv));
}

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

/* The next of the addresses that ours leads to now; false: there is none, or all is over. */
static bool aim(struct stream_dialer *d)
{
    struct resolved found;
    nng_stream_dialer *before;
    nng_stream_dialer *next;

    if (!tl_resolve(&found, d->address, &d->closed))
        return false;
    next = dialer_for(found.at[d->turn % found.count], d->tls);
    (void)pthread_mutex_lock(&d->lock);
    before = d->nng;
    d->nng = next;
    if (next != NULL && atomic_load(&d->closed))
        nng_stream_dialer_close(next);
    (void)pthread_mutex_unlock(&d->lock);
    if (before != NULL)
        nng_stream_dialer_free(before);
    return next != NULL;
}

enum tl_status tl_stream_dialer_new(struct stream_dialer **out, struct tl_bytes address,
                                    struct nng_tls_config *tls, struct tl_why *why)
{
    struct stream_dialer *d = calloc(1, sizeof *d);

    if (d == NULL || nng_aio_alloc(&d->dialing, NULL, NULL) != 0) {
        free(d);
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for a connection");
    }
    d->address = address;
    d->tls = tls;
    nng_tls_config_hold(tls);
    TL_CHECK(pthread_mutex_init(&d->lock, NULL) == 0);
    *out = d;
    return TL_OK;
}

struct stream *tl_stream_dial(struct stream_dialer *dialer, uint32_t timeout_ms)
{
    if (!aim(dialer))
        return NULL;
    nng_aio_set_timeout(dialer->dialing, (nng_duration)timeout_ms);
    nng_stream_dialer_dial(dialer->nng, dialer->dialing);
    nng_aio_wait(dialer->dialing);
    if (nng_aio_result(dialer->dialing) != 0) {
        dialer->turn++;
        return NULL;
    }
    return stream_of(nng_aio_get_output(dialer->dialing, 0));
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
    nng_tls_config_free(dialer->tls);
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
        return refuse(why, "listen on", url, rv);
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

static void on_watched(void *arg)
{
    struct stream *s = arg;

    atomic_store(&s->over, true);
    nng_stream_close(s->nng);
    s->ended(s->host);
}

void tl_stream_watch(struct stream *stream, void (*ended)(void *host), void *host)
{
    nng_iov piece = {&stream->unasked, sizeof stream->unasked};

    stream->ended = ended;
    stream->host = host;
    if (nng_aio_alloc(&stream->watching, on_watched, stream) != 0)
        return; /* what is sent will fail one day */
    nng_aio_set_timeout(stream->watching, NNG_DURATION_INFINITE);
    (void)nng_aio_set_iov(stream->watching, 1, &piece);
    nng_stream_recv(stream->nng, stream->watching);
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
