/* vault_scrub.h -- the steps of the scrub (state/damage.h) that run on the vault's thread.
 *
 * Each gives one job, and calls `done` on the loop when that is over.  False: there is no job. */
#ifndef TL_NODE_VAULT_SCRUB_H
#define TL_NODE_VAULT_SCRUB_H

#include "documents.h"

#include "tl/store_scrub.h"

#define TL_VAULT_SCRUB_ITEMS 64u

typedef void tl_scrub_done(struct tl_node *node, const struct tl_scrubbed *step, uint64_t took_us);

/* Begins as zeros. */
struct tl_vault_scrub {
    uint32_t slot; /* of the keys, at which the pass goes on */
    /* Damaged items that were asked for.  Any more are asked for too, and found again in the next
     * pass.  A place without bytes is a case's personal data. */
    struct tl_document_place damaged[TL_VAULT_SCRUB_ITEMS];
    uint32_t damaged_count;
    uint32_t rounds; /* of asking for them, since the list was last empty */
    uint64_t again_ms;
    uint64_t log_at;  /* in the read log */
    bool log_damaged; /* in this pass */
};

/* Checks both copies of some keys, and decrypts what they open. */
bool tl_vault_scrub_items(struct tl_node *node, struct tl_vault_scrub *scrub, tl_scrub_done *done);
/* Checks whether the damaged items have come, if that is due, and asks for the rest again. */
bool tl_vault_scrub_damaged(struct tl_node *node, struct tl_vault_scrub *scrub,
                            tl_scrub_done *done);
/* Checks the chain of some of the read log. */
bool tl_vault_scrub_log(struct tl_node *node, struct tl_vault_scrub *scrub, tl_scrub_done *done);

#endif
