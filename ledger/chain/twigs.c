/* Twigs: made from a block, and what they spare the path of an entry. */
#include "twigs.h"

#include "tl/block.h"
#include "tl/check.h"
#include "tl/hash_batch.h"
#include "tl/keys.h"

#include <string.h>

#define TWIG_ENTRIES (1u << TL_TWIG_LEVEL)

static_assert(sizeof(struct tl_hash) == TL_HASH_BYTES, "twigs are stored as they are held");
static_assert(TL_TWIGS_FROM >= TWIG_ENTRIES, "whoever has twigs has one");

uint32_t tl_twigs_in(uint32_t entries)
{
    return entries < TL_TWIGS_FROM ? 0 : entries / TWIG_ENTRIES;
}

/* ---- making ---- */

/* Takes the twig's entries off the list.  The empty domain is a leaf's tag, a zero byte. */
static void add_twig(struct tl_twigs *out, struct tl_list *entries)
{
    struct tl_hash_batch batch = {.count = 0};
    struct tl_hash leaf[TWIG_ENTRIES];
    struct tl_entry_bytes entry;
    struct tl_frontier run;

    for (uint32_t i = 0; i < TWIG_ENTRIES; i++) {
        TL_CHECK(tl_list_next(entries, &tl_entry_bytes_record, &entry));
        tl_hash_batch_add(&batch, &(struct tl_hash_job){&leaf[i], "", entry.bytes, TL_BYTES_NONE});
    }
    tl_hash_batch_end(&batch);
    tl_frontier_init(&run);
    for (uint32_t i = 0; i < TWIG_ENTRIES; i++)
        tl_frontier_add(&run, &leaf[i]);
    out->root[out->count++] = run.peak[TL_TWIG_LEVEL];
}

void tl_twigs_of(struct tl_twigs *out, struct tl_bytes block)
{
    struct tl_envelope_bytes element;
    struct tl_envelope envelope;
    struct tl_block parts;

    out->count = 0;
    if (tl_record_decode(&tl_block_record, &parts, block) != TL_OK)
        return;
    while (tl_list_next(&parts.envelopes, &tl_envelope_bytes_record, &element)) {
        if (tl_record_decode(&tl_envelope_record, &envelope, element.bytes) != TL_OK ||
            tl_twigs_in(envelope.entries.count) > TL_TWIGS_MAX - out->count) {
            out->count = 0;
            return;
        }
        for (uint32_t left = tl_twigs_in(envelope.entries.count); left > 0; left--)
            add_twig(out, &envelope.entries);
    }
}

enum tl_status tl_twigs_load(struct tl_twigs *out, struct tl_overlay *state, uint64_t height)
{
    struct tl_key key = tl_key_number(TL_KEY_TWIGS, height);
    struct tl_bytes bytes;
    enum tl_status status = tl_overlay_get(state, tl_key_bytes(&key), &bytes);

    out->count = 0;
    if (status == TL_ERR_NOT_FOUND)
        return TL_OK;
    if (status != TL_OK)
        return status;
    if (bytes.len % TL_HASH_BYTES != 0 || bytes.len > sizeof out->root)
        return TL_ERR_CORRUPT;
    memcpy(out->root, bytes.ptr, bytes.len);
    out->count = (uint32_t)(bytes.len / TL_HASH_BYTES);
    return TL_OK;
}

/* ---- the path of an entry ---- */

/* The leaves of an envelope's tree, each that is needed hashed once: without twigs
 * a path touches all of them. */
struct tree {
    uint32_t count;
    const struct tl_hash *twigs;
    struct tl_hash leaf[TL_ENVELOPE_ENTRIES_MAX];
};

/* With twigs it is the leaves of the entry's own run, and those behind the last
 * complete one. */
static void hash_leaves(struct tree *tree, struct tl_list entries, uint32_t position)
{
    uint32_t run = position / TWIG_ENTRIES;
    uint32_t tail = entries.count / TWIG_ENTRIES;
    struct tl_entry_bytes entry;

    TL_CHECK(entries.count <= TL_ENVELOPE_ENTRIES_MAX);
    tree->count = 0;
    for (; tl_list_next(&entries, &tl_entry_bytes_record, &entry); tree->count++) {
        uint32_t at = tree->count / TWIG_ENTRIES;

        if (tree->twigs == NULL || at == run || at == tail)
            tl_merkle_leaf(&tree->leaf[tree->count], entry.bytes);
    }
}

static enum tl_status tree_node(void *host, uint32_t level, uint64_t index, struct tl_hash *out)
{
    const struct tree *tree = host;
    bool folded = level >= TL_TWIG_LEVEL && tree->twigs != NULL;
    const struct tl_hash *row = folded ? tree->twigs : tree->leaf;
    uint32_t height = folded ? level - TL_TWIG_LEVEL : level;
    struct tl_frontier frontier;

    if ((index + 1) << level > tree->count)
        return TL_ERR_NOT_FOUND;
    tl_frontier_init(&frontier);
    for (uint64_t i = index << height; i < (index + 1) << height; i++)
        tl_frontier_add(&frontier, &row[i]);
    tl_frontier_root(&frontier, out);
    return TL_OK;
}

enum tl_status tl_entry_prove(struct tl_proof *out, const struct tl_envelope *envelope,
                              uint32_t position, const struct tl_hash *twigs)
{
    struct tree tree;
    struct tl_node_source source = {tree_node, &tree};
    enum tl_status status;

    if (position >= envelope->entries.count)
        return TL_ERR_CORRUPT;
    tree.twigs = twigs;
    hash_leaves(&tree, envelope->entries, position);
    status = tl_inclusion_prove(&source, position, tree.count, out);
    if (status != TL_OK)
        return status;
    return tl_inclusion_verify(&tree.leaf[position], position, tree.count, out, &envelope->root) ==
                   TL_OK
               ? TL_OK
               : TL_ERR_CORRUPT;
}
