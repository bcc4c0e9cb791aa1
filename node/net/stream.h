/* stream.h -- byte streams between two machines: TCP under TLS, by nng.
 *
 * The one file (stream.c) that knows nng's streams.  Calls wait until they are
 * done, so each connection is read and written by threads of its own and reads
 * as it runs, top to bottom.
 *
 * A connection that ends is told only to a call that is under way: nng's TLS up
 * to 1.5.2 (Debian 12) lets a call that begins later wait for ever, past its
 * timeout too.  A written stream therefore has a receive under way all the time
 * (tl_stream_watch), and a read one is hung up on when it is silent for too long,
 * by whoever owns it: hanging up ends even a call that began too late.
 *
 * Both ends show certificates and accept what their configuration pins
 * (tl/tls_pin.h).  The handshake happens within the first send or receive: a
 * stream that was opened has proven nothing yet.
 *
 * Threads: one thread sends, one receives, any thread may hang up; whoever frees
 * a stream, dialer or listener has made sure that nobody is inside a call. */
#ifndef TL_NODE_STREAM_H
#define TL_NODE_STREAM_H

#include "tl/bytes.h"
#include "tl/link_fault.h"
#include "tl/why.h"

struct nng_tls_config; /* of nng, as is the next */
union nng_sockaddr;
struct stream;
struct stream_dialer;
struct stream_listener;

/* What to dial, and what came of it. */
struct stream_aim {
    const char *address; /* host:port */
    struct nng_tls_config *tls;
    const char *outbound; /* the file of rules that must allow it (tl/outbound_rules.h), or NULL */
    uint32_t turn;        /* which of the name's addresses is dialed */
    uint32_t count;       /* how many it had at the last call */
    enum tl_link_fault fault; /* why the last call failed */
};

TL_MUST_USE enum tl_status tl_stream_dialer_new(struct stream_dialer **out, struct tl_why *why);
/* tl_stream_dial resolves the name anew and waits for a connection; NULL: none within the time.
 * Ends what was dialed before. */
struct stream *tl_stream_dial(struct stream_dialer *dialer, struct stream_aim *aim,
                              uint32_t timeout_ms);
/* tl_stream_dialer_close ends a dial at hand, and all later ones. */
void tl_stream_dialer_close(struct stream_dialer *dialer);
void tl_stream_dialer_free(struct stream_dialer *dialer);

/* tl_stream_listener_new listens at "host:port".  TL_ERR_NOT_FOUND: this machine has no such
 * address. */
TL_MUST_USE enum tl_status tl_stream_listener_new(struct stream_listener **out, const char *address,
                                                  struct nng_tls_config *tls, struct tl_why *why);
/* tl_stream_accept waits for a connection; NULL: the listener is closed, or this one failed
 * (*closed says which). */
struct stream *tl_stream_accept(struct stream_listener *listener, bool *closed);
void tl_stream_listener_close(struct stream_listener *listener);
void tl_stream_listener_free(struct stream_listener *listener);

/* tl_stream_send sends all of `bytes`; false: the stream is of no more use.  The time is for each
 * piece the other side takes. */
bool tl_stream_send(struct stream *stream, struct tl_bytes bytes, uint32_t timeout_ms);
/* tl_stream_recv waits for bytes and says how many came, at most `room`; 0: the
 * stream ended. */
size_t tl_stream_recv(struct stream *stream, uint8_t *into, size_t room);
/* tl_stream_watch is for streams that are mostly written, before the first send.  `heard` is called
 * from a thread of nng's with each byte that comes, and at last with STREAM_ENDED. */
#define STREAM_ENDED (-1)
void tl_stream_watch(struct stream *stream, void (*heard)(void *host, int byte), void *host);
/* tl_stream_limit_silence has the kernel end the stream when the other machine leaves sent bytes
 * unacknowledged for so long.  Its own limit is about a quarter of an hour. */
void tl_stream_limit_silence(struct stream *stream, uint32_t silence_ms);
/* tl_stream_hang_up ends every call at hand; the stream stays until it is freed.  A
 * receive that has not begun yet may need it again. */
void tl_stream_hang_up(struct stream *stream);
void tl_stream_free(struct stream *stream);
/* tl_stream_source says where the other side is, tl_stream_source_of where an address belongs
 * (guests.h); 0: it cannot be told. */
uint64_t tl_stream_source(struct stream *stream);
uint64_t tl_stream_source_of(const union nng_sockaddr *address);

#endif
