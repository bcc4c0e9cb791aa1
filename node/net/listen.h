/* listen.h -- the connections others make to us, each read by a thread of its own.
 *
 * Who calls is not known until the first frame says so and `hear` believes it.
 * Until then a caller has ten seconds and 512 bytes.  GUESTS_MAX may be connected; one more
 * takes the place of a caller without a name, so that strangers keep no member out (guests.h).
 * A caller that is refused, breaks the framing, or is silent for ten seconds (who has nothing
 * to say sends PING: dial.h) is hung up on.
 *
 * A caller that reads answers is sent a zero byte as its bytes arrive, at most twice a second.  One
 * whose hello is refused is sent the cause. */
#ifndef TL_NODE_LISTEN_H
#define TL_NODE_LISTEN_H

#include "frames.h"
#include "stream.h"

struct listen;

/* A connection, as far as `hear` knows it; zeroed at its beginning. */
struct caller {
    bool named;
    uint32_t member;
    uint64_t call; /* counts this member's connections */
    bool reads_answers;
    enum tl_link_fault refusal; /* as the caller sees it; TL_LINK_OK: none is sent */
};

struct listen_plan {
    const char *address; /* host:port */
    struct nng_tls_config *tls;
    /* Each from the caller's own thread.  False: hang up. */
    bool (*hear)(void *host, struct caller *caller, const struct tl_frame *frame);
    /* Once for every connection: it is over. */
    void (*gone)(void *host, const struct caller *caller);
    void *host;
};

TL_MUST_USE enum tl_status tl_listen_new(struct listen **out, const struct listen_plan *plan,
                                         struct tl_why *why);
/* tl_listen_free hangs up on everybody and waits for their threads; NULL is fine. */
void tl_listen_free(struct listen *listen);

#endif
