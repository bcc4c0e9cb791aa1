/* Where the newest envelopes stand in the log: the answer for whoever sends one again, because the
 * first answer was lost.  A ring, and a hash table over it. */
#include "node.h"

#include "tl/leaf_reader.h"

/* How far a node that starts looks back: to where one of the two is reached.  An answer is lost
 * within a few blocks of a node's end, and later blocks are noted as they are fetched. */
#define RECALL_BLOCKS 256u
#define RECALL_LEAVES (2u * (uint64_t)TL_BLOCK_LEAVES_MAX)

static uint32_t *bucket_of(const struct tl_node *node, const struct tl_hash *envelope)
{
    return &node->place_head[tl_get_u32be(envelope->b) % TL_NODE_PLACES];
}

/* Takes a place out of its bucket, if it is still there. */
static void forget_place(struct tl_node *node, uint32_t slot)
{
    uint32_t *at = bucket_of(node, &node->place[slot].envelope);

    while (*at != 0 && *at != slot + 1)
        at = &node->place[*at - 1].next;
    if (*at != 0)
        *at = node->place[slot].next;
}

static struct tl_place *add_place(struct tl_node *node, const struct tl_hash *id)
{
    uint32_t slot = (uint32_t)(node->places % TL_NODE_PLACES);
    struct tl_place *place = &node->place[slot];

    if (node->places >= TL_NODE_PLACES)
        forget_place(node, slot);
    node->places++;
    *place = (struct tl_place){.envelope = *id, .next = *bucket_of(node, id)};
    *bucket_of(node, id) = slot + 1;
    return place;
}

const struct tl_place *tl_place_find(const struct tl_node *node, const struct tl_hash *envelope)
{
    for (uint32_t at = *bucket_of(node, envelope); at != 0; at = node->place[at - 1].next) {
        if (tl_hash_eq(&node->place[at - 1].envelope, envelope))
            return &node->place[at - 1];
    }
    return NULL;
}

static uint32_t entries_of_next(struct tl_list *envelopes)
{
    struct tl_envelope_bytes item;
    struct tl_envelope envelope;

    while (tl_list_next(envelopes, &tl_envelope_bytes_record, &item)) {
        if (tl_record_decode(&tl_envelope_record, &envelope, item.bytes) == TL_OK)
            return envelope.entries.count;
    }
    return 0;
}

/* Notes where each envelope's leaves begin and end.  Every entry has a leaf, so the walk jumps over
 * as many as the envelope has entries left.  Only leaves on the disk are worth reading ahead. */
static enum tl_status place_leaves(struct tl_node *node, uint64_t first_place, uint64_t from,
                                   const struct tl_block_parts *parts)
{
    const uint64_t size = parts->header.log_size;
    const bool on_disk = parts->header.height <= tl_chain_durable_height(node->chain);
    struct tl_list envelopes = parts->block.envelopes;
    struct tl_leaf_reader reader;
    struct tl_place *at = NULL;
    uint32_t entries = 0;

    tl_leaf_reader_init(&reader);
    for (uint64_t index = from; index < size && first_place < node->places; index++) {
        struct tl_bytes bytes;
        struct tl_leaf leaf;
        enum tl_status status =
            tl_leaf_reader_get(&reader, node->chain, index, on_disk ? size : index + 1, &bytes);

        if (status == TL_OK)
            status = tl_record_decode(&tl_leaf_record, &leaf, bytes);
        if (status != TL_OK)
            return status;
        if (leaf.kind == TL_LEAF_ENTRY && leaf.position == 0) {
            if (at != NULL)
                at->leaves = index - at->first_leaf;
            at = &node->place[first_place++ % TL_NODE_PLACES];
            at->first_leaf = index;
            at->leaves = size - index;
            entries = entries_of_next(&envelopes);
        }
        if (leaf.kind == TL_LEAF_ENTRY && leaf.position < entries)
            index += entries - 1u - leaf.position;
    }
    return TL_OK;
}

enum tl_status tl_places_note(struct tl_node *node, const struct tl_block_parts *parts,
                              uint64_t first_leaf)
{
    enum tl_status status = TL_OK;
    struct tl_list envelopes = parts->block.envelopes;
    uint64_t first_place = node->places;
    struct tl_envelope_bytes item;
    struct tl_envelope envelope;
    struct tl_hash id;

    while (tl_list_next(&envelopes, &tl_envelope_bytes_record, &item)) {
        if (tl_record_decode(&tl_envelope_record, &envelope, item.bytes) != TL_OK)
            continue;
        tl_envelope_id(&id, &envelope, &node->chain_id);
        add_place(node, &id)->height = parts->header.height;
    }
    if (node->places > first_place)
        status = place_leaves(node, first_place, first_leaf, parts);
    /* With a wrong place, a client would miss the contract's answer, such as a denial. */
    for (uint64_t at = first_place; status != TL_OK && at < node->places; at++)
        forget_place(node, (uint32_t)(at % TL_NODE_PLACES));
    return status;
}

static bool read_block(struct tl_node *node, uint64_t height, struct tl_block_parts *parts)
{
    struct tl_bytes bytes;

    return tl_chain_block(node->chain, height, &bytes) == TL_OK &&
           tl_block_decode(parts, bytes) == TL_OK;
}

void tl_places_recall(struct tl_node *node)
{
    const struct tl_tip *tip = tl_chain_tip(node->chain);
    struct tl_block_parts parts;
    uint64_t height = tip->height;
    uint64_t size = tip->log_size; /* after the block at `height` */

    while (height > 0 && tip->height - height < RECALL_BLOCKS &&
           tip->log_size - size < RECALL_LEAVES) {
        if (height > 1 && !read_block(node, height - 1, &parts))
            break;
        height--;
        size = height == 0 ? 0 : parts.header.log_size;
    }
    while (height < tip->height && read_block(node, ++height, &parts)) {
        if (size >= tl_chain_kept(node->chain)->leaf)
            (void)tl_places_note(node, &parts, size); /* then unknown, like older ones */
        size = parts.header.log_size;
    }
}
