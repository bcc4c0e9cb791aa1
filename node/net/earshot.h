/* earshot.h -- whether an nng listener on a local socket still hears anybody.
 *
 * nng up to 1.11 accepts nobody any more once a client was gone before it was greeted: to the
 * listener, EPIPE looks like its own end.  Clients then connect, ask, and wait for ever.
 * The listener's statistics count such an error, but harmless ones too; so after one we call
 * out ourselves and see whether that is counted as a connection.
 *
 * Threads: one at a time. */
#ifndef TL_NODE_EARSHOT_H
#define TL_NODE_EARSHOT_H

#include <nng/nng.h>
#include <stdint.h>

struct earshot {
    uint64_t errors;   /* of the listener, that were looked into */
    uint64_t accepted; /* when we called out */
    uint64_t called_ms;
    int call; /* our own connection; -1: none */
};

/* tl_earshot_begin is for a listener that was just opened. */
void tl_earshot_begin(struct earshot *e);
/* tl_earshot_is_lost looks again, at a monotonic time; `path` is the listener's.  True: a new one
 * has to take its place. */
bool tl_earshot_is_lost(struct earshot *e, nng_listener listener, const char *path,
                        uint64_t now_ms);
/* tl_earshot_end lets go of what tl_earshot_is_lost may have opened. */
void tl_earshot_end(struct earshot *e);

#endif
