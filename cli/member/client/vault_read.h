/* vault_read.h -- reads many cases' personal data.  The node logs reads that arrive together with
 * one write to disk. */
#ifndef TL_CLIENT_VAULT_READ_H
#define TL_CLIENT_VAULT_READ_H

#include "client.h"

#include "tl/entry.h"

struct tl_vault_reading {
    const struct tl_id *id;
    size_t count;
    const char *purpose;
    /* Gets each answer, also a refusal.  The body is a tl_personal, and lives for the call. */
    void (*take)(void *host, size_t index, const struct tl_answer *answer);
    void *host;
};

/* It fails only if the node does not answer. */
TL_MUST_USE enum tl_status tl_vault_read_each(struct tl_client *client,
                                              const struct tl_vault_reading *reading,
                                              struct tl_why *why);

#endif
