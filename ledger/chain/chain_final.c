/* Blocks become final: what makes them part of the ledger is written, other branches go. */
#include "chain_private.h"
#include "tl/check.h"
#include "tl/keys.h"
#include "twigs.h"

#define TIP_BYTES_MAX 256u

static enum tl_status put(struct tl_overlay *overlay, struct tl_key key, struct tl_bytes value)
{
    return tl_overlay_put(overlay, tl_key_bytes(&key), value);
}

static void slot_tip(const struct tl_chain_slot *slot, struct tl_tip *tip)
{
    const struct tl_header *header = &slot->header;

    *tip = (struct tl_tip){.height = header->height,
                           .hash = slot->hash,
                           .view = header->view,
                           .time_ms = header->time_ms,
                           .log_size = header->log_size,
                           .log_root = header->log_root,
                           .state_root = header->state_root};
}

/* Leaves before a block whose parent is pending or the tip. */
static uint64_t size_below(const struct tl_chain *chain, const struct tl_chain_slot *slot)
{
    return slot->parent == NULL ? chain->tip.log_size : slot->parent->header.log_size;
}

/* What spares receipts of its entries most of their hashing. */
static enum tl_status put_twigs(struct tl_chain_slot *slot)
{
    struct tl_twigs twigs;

    tl_twigs_of(&twigs, slot->block);
    if (twigs.count == 0)
        return TL_OK;
    return put(slot->state, tl_key_number(TL_KEY_TWIGS, slot->header.height),
               tl_bytes(twigs.root, twigs.count * sizeof twigs.root[0]));
}

/* Adds to a final block's writes what makes it part of the ledger.  The block
 * itself goes straight to the batch and is read from the slot meanwhile. */
static enum tl_status seal_writes(struct tl_chain *chain, struct tl_chain_slot *slot,
                                  struct tl_bytes cert)
{
    uint8_t tip_bytes[TIP_BYTES_MAX];
    uint8_t height[8];
    struct tl_buf buf = tl_buf(tip_bytes, sizeof tip_bytes);
    struct tl_tip tip;
    enum tl_status status;

    slot_tip(slot, &tip);
    tl_record_write(&tl_tip_record, &tip, &buf);
    TL_CHECK(!buf.full);
    tl_put_u64be(height, tip.height);
    status = put(slot->state, tl_key_single(TL_KEY_TIP), tl_buf_bytes(&buf));
    if (status == TL_OK)
        status = put(slot->state, tl_key_hash(&slot->hash), tl_bytes(height, sizeof height));
    if (status == TL_OK && cert.len != 0)
        status = put(slot->state, tl_key_number(TL_KEY_CERT, tip.height), cert);
    if (status == TL_OK && tip.log_size > size_below(chain, slot))
        status = put(slot->state, tl_key_number(TL_KEY_SPAN, tip.log_size),
                     tl_bytes(height, sizeof height));
    if (status == TL_OK && !chain->config.without_twigs)
        status = put_twigs(slot);
    if (status == TL_OK && tip.height == 1)
        status = put(slot->state, tl_key_single(TL_KEY_CHAIN),
                     tl_bytes(chain->config.chain_id.b, TL_HASH_BYTES));
    return status;
}

static enum tl_status flush(struct tl_chain_slot *slot, const struct tl_store_sink *sink)
{
    struct tl_key key = tl_key_number(TL_KEY_BLOCK, slot->header.height);
    enum tl_status status = sink->put(sink->host, tl_key_bytes(&key), slot->block);

    return status == TL_OK ? tl_overlay_flush(slot->state, sink) : status;
}

/* The path from the block after the tip up to `last`, oldest first. */
static uint32_t path_to(struct tl_chain_slot *last, struct tl_chain_slot *path[])
{
    uint32_t count = 0;
    struct tl_chain_slot *at = last;

    for (; at != NULL && at->stage == TL_SLOT_PENDING; at = at->parent)
        count++;
    at = last;
    for (uint32_t i = count; i-- > 0; at = at->parent)
        path[i] = at;
    return count;
}

/* Drops what does not stand on `last`; all of it when `last` ends its epoch: what
 * stands on it only repeats it. */
static void drop_others(struct tl_chain *chain, const struct tl_chain_slot *last)
{
    bool ends = !tl_hash_eq(&last->header.members_hash, &last->header.next_members_hash);
    uint32_t dropped = 1;

    while (dropped != 0) {
        dropped = 0;
        for (uint32_t i = 0; i < chain->config.slots; i++) {
            struct tl_chain_slot *slot = &chain->slots[i];

            if (slot->stage != TL_SLOT_PENDING || (!ends && tl_chain_slot_carries(last, slot)) ||
                tl_chain_slot_has_child(chain, slot))
                continue;
            tl_chain_slot_free(chain, slot);
            dropped++;
        }
    }
}

static void adopt(struct tl_chain *chain, struct tl_chain_slot *slot)
{
    TL_CHECK(slot->header.height == chain->tip.height + 1);
    tl_statemap_commit(chain->map, slot->state);
    slot_tip(slot, &chain->tip);
    chain->frontier = slot->frontier;
    chain->last = slot;
    slot->stage = TL_SLOT_FINAL;
    tl_overlay_reparent(chain->view, slot->state);
}

/* All that can fail for want of memory comes first, on a block still pending. */
static enum tl_status seal_path(struct tl_chain *chain, struct tl_chain_slot *path[],
                                uint32_t count, struct tl_bytes cert)
{
    for (uint32_t i = 0; i < count; i++) {
        enum tl_status status = seal_writes(chain, path[i], i + 1 == count ? cert : TL_BYTES_NONE);

        if (status != TL_OK)
            return status;
    }
    return TL_OK;
}

/* Keeps the header whose certificate makes another block final. */
static enum tl_status seal_with(struct tl_chain_slot *target, const struct tl_chain_slot *repeat)
{
    uint8_t header[1024];
    uint8_t bytes[TL_SEAL_BYTES_MAX];
    struct tl_buf head = tl_buf(header, sizeof header);
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_block block;
    struct tl_seal seal;

    if (repeat->block.len == 0 ||
        tl_record_decode(&tl_block_record, &block, repeat->block) != TL_OK)
        return TL_ERR_NOT_FOUND;
    tl_header_encode(&head, &repeat->header);
    seal = (struct tl_seal){tl_buf_bytes(&head), block.leader_sig};
    tl_record_write(&tl_seal_record, &seal, &out);
    TL_CHECK(!head.full && !out.full);
    return put(target->state, tl_key_number(TL_KEY_SEAL, target->header.height),
               tl_buf_bytes(&out));
}

/* A final REPROPOSE stands for what it repeats. */
static struct tl_chain_slot *repeated_by(struct tl_chain_slot *slot)
{
    while (slot->header.kind == TL_BLOCK_REPROPOSE) {
        slot = slot->parent;
        TL_CHECK(slot != NULL && slot->stage == TL_SLOT_PENDING);
    }
    return slot;
}

static enum tl_status finalize(struct tl_chain *chain, struct tl_chain_slot *last,
                               struct tl_bytes cert, const struct tl_store_sink *sink)
{
    struct tl_chain_slot *path[TL_CHAIN_SLOTS_MAX];
    uint32_t count = path_to(last, path);
    enum tl_status status;

    for (uint32_t i = 0; i < count; i++) {
        if (path[i]->block.len == 0)
            return TL_ERR_NOT_FOUND;
    }
    status = seal_path(chain, path, count, cert);
    for (uint32_t i = 0; i < count && status == TL_OK; i++) {
        adopt(chain, path[i]);
        status = flush(path[i], sink);
    }
    if (status == TL_OK)
        drop_others(chain, last);
    return status;
}

enum tl_status tl_chain_finalize(struct tl_chain *chain, const struct tl_hash *hash,
                                 struct tl_bytes cert, const struct tl_store_sink *sink)
{
    struct tl_chain_slot *given = tl_chain_slot_find(chain, hash);
    enum tl_status status = TL_OK;
    struct tl_chain_slot *last;
    uint64_t height;

    if (given == NULL)
        return tl_chain_height(chain, hash, &height);
    last = repeated_by(given);
    if (given != last)
        status = seal_with(last, given);
    return status == TL_OK ? finalize(chain, last, cert, sink) : status;
}

enum tl_status tl_chain_finalize_sealed(struct tl_chain *chain, const struct tl_hash *hash,
                                        struct tl_bytes cert, struct tl_bytes seal,
                                        const struct tl_store_sink *sink)
{
    struct tl_chain_slot *last = tl_chain_slot_find(chain, hash);
    uint64_t height;
    enum tl_status status;

    if (last == NULL)
        return tl_chain_height(chain, hash, &height);
    status = put(last->state, tl_key_number(TL_KEY_SEAL, last->header.height), seal);
    return status == TL_OK ? finalize(chain, last, cert, sink) : status;
}

/* A child of what reached the disk reads the store in its place. */
static void orphan(struct tl_chain *chain, const struct tl_chain_slot *slot)
{
    for (uint32_t i = 0; i < chain->config.slots; i++) {
        struct tl_chain_slot *child = &chain->slots[i];

        if (child->stage == TL_SLOT_FREE || child->parent != slot)
            continue;
        child->parent = NULL;
        tl_overlay_reparent(child->state, NULL);
    }
    if (chain->last == slot) {
        chain->last = NULL;
        tl_overlay_reparent(chain->view, NULL);
    }
}

void tl_chain_durable(struct tl_chain *chain, uint64_t height)
{
    TL_CHECK(height <= chain->tip.height);
    for (uint32_t i = 0; i < chain->config.slots; i++) {
        struct tl_chain_slot *slot = &chain->slots[i];

        if (slot->stage != TL_SLOT_FINAL || slot->header.height > height)
            continue;
        orphan(chain, slot);
        tl_chain_slot_free(chain, slot);
    }
    if (height > chain->durable)
        chain->durable = height;
}
