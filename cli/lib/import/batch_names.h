/* batch_names.h -- what a file calls the cases of a batch, for the member's books.
 *
 * A case's number is what its id is made of; the customer's is the vault's field
 * "customer_number", where the mapping has one.  Neither goes onto the ledger. */
#ifndef TL_BATCH_NAMES_H
#define TL_BATCH_NAMES_H

#include "mapping/map.h"

struct tl_batch_name {
    struct tl_id case_id;
    uint32_t order;
    uint32_t number_len;
    uint32_t customer_len;
    size_t at; /* number, then customer */
};

struct tl_batch_names {
    struct tl_batch_name *item;
    size_t count;
    size_t cap;
    uint8_t *bytes;
    size_t used;
    size_t room;
};

/* tl_batch_names_add takes what a row says. */
void tl_batch_names_add(struct tl_batch_names *names, const struct tl_map_result *row);
void tl_batch_names_free(struct tl_batch_names *names);

/* tl_batch_names_keep writes them down (own_names.h); *fresh counts what was not known.  It orders
 * them anew. */
TL_MUST_USE enum tl_status tl_batch_names_keep(struct tl_batch_names *names,
                                               const struct tl_hash *ledger, uint64_t *fresh,
                                               struct tl_why *why);
/* tl_batch_names_missing asks for how many of them the key sees no case (on_ledger.h). */
struct tl_client;
TL_MUST_USE enum tl_status tl_batch_names_missing(struct tl_batch_names *names,
                                                  struct tl_client *client, uint64_t *missing,
                                                  struct tl_why *why);

#endif
