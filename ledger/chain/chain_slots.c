/* Blocks that are not on disk yet: each has a place, and the state it leads to. */
#include "chain_private.h"
#include "tl/check.h"

#include <string.h>

/* Places that keep the memory of a small block while they are free, and of a large one. */
#define SLOTS_AT_HAND       8
#define LARGE_SLOTS_AT_HAND 2

struct tl_chain_slot *tl_chain_slot_find(const struct tl_chain *chain, const struct tl_hash *hash)
{
    for (uint32_t i = 0; i < chain->config.slots; i++) {
        struct tl_chain_slot *slot = &chain->slots[i];

        if (slot->stage == TL_SLOT_PENDING && tl_hash_eq(&slot->hash, hash))
            return slot;
    }
    return NULL;
}

/* The first places are taken again soon, the others only when blocks pile up.  Fresh memory
 * costs a large block little, and each pile of them would raise the node's size for good. */
void tl_chain_slot_free(const struct tl_chain *chain, struct tl_chain_slot *slot)
{
    struct tl_arena arena = slot->arena;
    const bool large = arena.used > chain->config.slot_bytes / 16u;
    const ptrdiff_t at_hand = large ? LARGE_SLOTS_AT_HAND : SLOTS_AT_HAND;

    if (chain->config.give_back != NULL && slot - chain->slots >= at_hand)
        chain->config.give_back(arena.base, chain->config.slot_bytes + TL_SEAL_ROOM);
    tl_arena_reset(&arena);
    memset(slot, 0, sizeof *slot);
    slot->arena = arena;
}

bool tl_chain_slot_carries(const struct tl_chain_slot *slot, const struct tl_chain_slot *of)
{
    for (; of != NULL; of = of->parent) {
        if (of == slot)
            return true;
    }
    return false;
}

bool tl_chain_slot_has_child(const struct tl_chain *chain, const struct tl_chain_slot *slot)
{
    for (uint32_t i = 0; i < chain->config.slots; i++) {
        if (chain->slots[i].stage != TL_SLOT_FREE && chain->slots[i].parent == slot)
            return true;
    }
    return false;
}

/* Drops the childless unfinalized block of the lowest view that `keep` does not
 * stand on. */
static struct tl_chain_slot *evict(struct tl_chain *chain, const struct tl_chain_slot *keep)
{
    struct tl_chain_slot *worst = NULL;

    for (uint32_t i = 0; i < chain->config.slots; i++) {
        struct tl_chain_slot *slot = &chain->slots[i];

        if (slot->stage != TL_SLOT_PENDING || tl_chain_slot_carries(slot, keep) ||
            tl_chain_slot_has_child(chain, slot))
            continue;
        if (worst == NULL || slot->header.view < worst->header.view)
            worst = slot;
    }
    if (worst != NULL)
        tl_chain_slot_free(chain, worst);
    return worst;
}

/* A free slot for a child of `parent`, if need be somebody else's. */
struct tl_chain_slot *tl_chain_slot_take(struct tl_chain *chain, struct tl_chain_slot *parent,
                                         bool may_evict)
{
    struct tl_chain_slot *slot = NULL;

    for (uint32_t i = 0; i < chain->config.slots && slot == NULL; i++)
        slot = chain->slots[i].stage == TL_SLOT_FREE ? &chain->slots[i] : NULL;
    if (slot == NULL && may_evict)
        slot = evict(chain, parent);
    if (slot != NULL)
        slot->arena.size = chain->config.slot_bytes;
    return slot;
}

bool tl_chain_find(const struct tl_chain *chain, const struct tl_hash *hash,
                   const struct tl_header **header)
{
    const struct tl_chain_slot *slot = tl_chain_slot_find(chain, hash);

    *header = slot == NULL ? NULL : &slot->header;
    return slot != NULL;
}

void tl_chain_drop(struct tl_chain *chain, const struct tl_hash *hash)
{
    struct tl_chain_slot *slot = tl_chain_slot_find(chain, hash);

    if (slot != NULL && !tl_chain_slot_has_child(chain, slot))
        tl_chain_slot_free(chain, slot);
}
