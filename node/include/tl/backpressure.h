/* tl/backpressure.h -- who is told to wait, where, when more comes than goes.
 *
 * Nothing in a node grows with what others send.  Every place where work waits
 * has a bound and an answer for what does not fit:
 *
 *   where                      bound                      what does not fit
 *   mailbox (mailbox.c)        bytes per source: each     a frame is dropped and
 *                              member, and the clients    counted, a request told
 *                              together                   to retry
 *   signature pool (verify.c)  bytes per member: frames   the frame is dropped and
 *                              and what is made of them   counted
 *   mempool (mempool.c)        bytes, envelopes, per      TL_ERR_FULL: the client
 *                              member and author          sends it again
 *   peer queue (dial.c)        unsent bytes per member    the frame is dropped and
 *                                                         counted
 *   outbox (outbox.c)          answers per member that    the frame is dropped
 *                              wait for the disk
 *   answers (loop.c)           the loop's time per        the question is dropped
 *                              member                     and scored
 *   API (api_socket.c)         open conversations         the client waits in its
 *                                                         own socket
 *   turns (turns.h)            questions per key          TL_ERR_FULL: the client
 *                                                         asks again
 *   core (bft.h)               effects of one step        the step stops and is
 *                                                         continued
 *   disk (disk_write.c)           one group of writes on     the next group gathers;
 *                              its way                    votes beyond it refused
 *
 * Dropping is safe because every protocol above sends again what still matters;
 * telling to retry is safe because an envelope's sequence makes recording it
 * twice impossible.  Work of our own threads is never refused: it is bounded by
 * what the loop gave them.
 *
 * The rule of a share, one for mailbox and peer queues: it admits what still
 * fits, and when it is empty it admits anything legal, so that a frame longer
 * than a share is slow and not impossible.  A flood from one source uses up its
 * own share and nobody else's.
 *
 * No locks of its own: whoever holds the queue holds its shares. */
#ifndef TL_BACKPRESSURE_H
#define TL_BACKPRESSURE_H

#include "tl/limits.h"

#include <stddef.h>
#include <stdint.h>

/* tl_share_admits says whether `bytes` more may wait where `used` do. */
bool tl_share_admits(size_t used, size_t bytes, size_t limit);

/* One more source than members: the clients share the last one. */
#define TL_SHARES (TL_MEMBERS_MAX + 1u)

/* What waits, by source; zero it and set the limit. */
struct tl_shares {
    size_t limit; /* bytes of each source */
    size_t used[TL_SHARES];
    uint64_t refused; /* so far */
};

/* tl_shares_take charges a source, or counts a refusal and says false. */
bool tl_shares_take(struct tl_shares *shares, uint32_t source, size_t bytes);
/* tl_shares_give gives back what was taken: one piece of what waited is gone. */
void tl_shares_give(struct tl_shares *shares, uint32_t source, size_t bytes);
/* tl_shares_empty: everything that waited was taken out. */
void tl_shares_empty(struct tl_shares *shares);

/* What each source may have of our time: one `parts`-th, and never more than one
 * `parts`-th of `ahead_us` at a stretch.  Who asks one thing after the other, and does
 * something with the answers, stays far below.  Zero it and set these two. */
struct tl_times {
    uint64_t parts;
    uint64_t ahead_us;
    uint64_t even_us[TL_SHARES]; /* monotonic: what the source took is made up for then */
};

/* tl_time_is_left says whether anything more may be done for a source. */
bool tl_time_is_left(const struct tl_times *times, uint32_t source, uint64_t now_us);
/* tl_time_took charges what was done for it between two moments. */
void tl_time_took(struct tl_times *times, uint32_t source, uint64_t from_us, uint64_t to_us);

#endif
