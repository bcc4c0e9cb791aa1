/* people_behind.h -- a batch's personal data, sent close behind its entries.
 *
 * The data of a case goes once the case's last entry is final, while the node still has the case
 * in memory.  At the end of a large batch, the node would read and write every case again.  The
 * cases go in the order of those entries, and none before an entry that may protect its debtor.
 * It borrows the batch and the client.  One thread. */
#ifndef TL_IMPORT_PEOPLE_BEHIND_H
#define TL_IMPORT_PEOPLE_BEHIND_H

#include "batch.h"

struct tl_people_behind {
    struct tl_people_parts parts;
    const char *turns; /* a folder whose lock imports take to store personal data; or NULL */
    uint32_t *first;   /* each case's first run, */
    uint32_t *after;   /* and how many of the batch's items come before its data */
    size_t count;
    size_t done;
    bool stopped; /* after a failure, the rest waits for the end */
};

void tl_people_behind_init(struct tl_people_behind *behind, struct tl_batch *batch,
                           struct tl_client *client, const char *turns);
void tl_people_behind_fini(struct tl_people_behind *behind);

/* Whether some data waits only for the batch's first `items` to be final. */
bool tl_people_behind_is_due(const struct tl_people_behind *behind, size_t items);
/* tl_people_behind_send sends that data.  It does not fail: the entries go on in any event, and
 * tl_people_behind_end tries again. */
void tl_people_behind_send(struct tl_people_behind *behind, size_t items);
/* tl_people_behind_end sends the rest, and fails as tl_people_send does. */
TL_MUST_USE enum tl_status tl_people_behind_end(struct tl_people_behind *behind,
                                                struct tl_why *why);

#endif
