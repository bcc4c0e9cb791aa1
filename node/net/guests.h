/* guests.h -- how many connections may be open, and which of them has to go.
 *
 * Whoever connects is let in, so that nobody is kept out by others who stay.  When there
 * are too many, one that is there leaves: who never said anything valid before who did, of
 * those the one that was quiet for the longest time, and never one that waits for an answer.
 * One source may have half of all places; who comes from there beyond that takes the
 * place of another from there.  Only when all others wait for answers is somebody turned away.
 *
 * Threads: any. */
#ifndef TL_NODE_GUESTS_H
#define TL_NODE_GUESTS_H

#include <pthread.h>
#include <stddef.h>
#include <stdint.h>

#define GUESTS_MAX 256u
/* So long may a connection be open before something valid was said on it. */
#define GUESTS_STRANGER_MS 10000u

struct guest {
    uint32_t id; /* 0: a free place */
    uint32_t asking;
    uint64_t source;
    uint64_t quiet_ms; /* since when; of a stranger: since it came */
    bool known;
};

struct guests {
    pthread_mutex_t lock;
    uint32_t places; /* at most GUESTS_MAX */
    uint64_t idle_ms;
    struct guest guest[GUESTS_MAX];
};

void tl_guests_open(struct guests *g, uint32_t places, uint64_t idle_ms);
void tl_guests_close(struct guests *g);
/* tl_guests_source names where an IP address of 4 or 16 bytes belongs: of a long one the
 * network, since whoever has one has all of its addresses. */
uint64_t tl_guests_source(const uint8_t *ip, size_t len);
/* tl_guests_enter takes in a connection; *leaves: the one that has to end for it, or 0.
 * False: it has to end itself. */
bool tl_guests_enter(struct guests *g, uint32_t id, uint64_t source, uint64_t now_ms,
                     uint32_t *leaves);
void tl_guests_leave(struct guests *g, uint32_t id);
/* tl_guests_asks and tl_guests_answered: a question came, and its answer went; `valid`: it was
 * one that somebody known may ask. */
void tl_guests_asks(struct guests *g, uint32_t id);
void tl_guests_answered(struct guests *g, uint32_t id, bool valid, uint64_t now_ms);
/* tl_guests_overstayed gives one whose time is over, and lets it go; 0: there is none. */
uint32_t tl_guests_overstayed(struct guests *g, uint64_t now_ms);

#endif
