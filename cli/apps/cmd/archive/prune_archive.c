/* Holds an archive to its own sums, to a cosigned checkpoint, and to the log and headers of
 * the ledger that is to be pruned. */
#include "private.h"

#include "base/mem.h"
#include "base/path.h"
#include "publish.h"

#include "tl/export.h"
#include "tl/file_stream.h"
#include "tl/log.h"

#include <errno.h>

/* The root of this ledger's log when it had so many leaves. */
static enum tl_status root_at(struct tl_chain *chain, uint64_t size, struct tl_hash *root)
{
    uint8_t bytes[TL_LOG_EDGE_MAX];
    struct tl_buf edge = tl_buf(bytes, sizeof bytes);
    struct tl_frontier frontier;
    enum tl_status status = tl_log_edge_read(tl_chain_state(chain), size, &edge);

    if (status == TL_OK)
        status = tl_log_edge_frontier(tl_buf_bytes(&edge), size, &frontier);
    if (status == TL_OK)
        tl_frontier_root(&frontier, root);
    return status;
}

static enum tl_status check_log(const struct tl_checkpoint *checkpoint, struct tl_chain *chain,
                                const struct tl_prune *plan, struct tl_why *why)
{
    uint64_t size = tl_chain_tip(chain)->log_size;
    struct tl_hash root;
    enum tl_status status;

    if (checkpoint->size < plan->leaf)
        return tl_why_set(why, TL_ERR_RANGE,
                          "it ends at record %" PRIu64 ", but %" PRIu64
                          " records would be pruned; make a newer archive, or keep more blocks",
                          checkpoint->size, plan->leaf);
    if (checkpoint->size > size)
        return tl_why_set(why, TL_ERR_RANGE,
                          "it is ahead of this ledger; start the node and let it catch up");
    status = root_at(chain, checkpoint->size, &root);
    if (status != TL_OK)
        return tl_why_set(why, status, "cannot read this ledger's log");
    return tl_hash_eq(&root, &checkpoint->root)
               ? TL_OK
               : tl_why_set(why, TL_ERR_PROOF, "its log does not match this ledger's");
}

/* ---- blocks ---- */

struct blocks {
    struct tl_chain *chain;
    uint64_t height;
    struct tl_hash hash; /* of the last one; at first the chain id */
    uint64_t wanted;     /* height of the last one that is to go */
    struct tl_hash found;
};

static enum tl_status take_block(struct blocks *b, struct tl_bytes bytes, struct tl_why *why)
{
    struct tl_block_parts parts;
    enum tl_status status = tl_block_decode(&parts, bytes);

    if (status == TL_OK &&
        (parts.header.height != b->height + 1 || !tl_hash_eq(&parts.header.parent_hash, &b->hash)))
        status = TL_ERR_BROKEN_LINK;
    if (status != TL_OK)
        return tl_why_set(why, status, "block %" PRIu64 " of its export: %s", b->height + 1,
                          tl_status_text(status));
    b->height = parts.header.height;
    b->hash = parts.hash;
    if (b->height == b->wanted)
        b->found = parts.hash;
    return TL_OK;
}

/* To its end: the checks of its frames chain, so all of it is whole. */
static enum tl_status walk_blocks(struct blocks *b, struct tl_file_reader *file, struct tl_why *why)
{
    struct tl_export_source bytes = {tl_file_reader_get, file};
    void *frame = tl_mem_new(TL_EXPORT_FRAME_MAX, 1);
    struct tl_export_reader reader;
    struct tl_audit_source source;
    struct tl_audit_item item = {.kind = TL_AUDIT_GENESIS};
    const char *what = "";
    enum tl_status status = TL_OK;

    tl_export_reader_init(&reader, &bytes, frame, TL_EXPORT_FRAME_MAX);
    source = tl_export_audit_source(&reader);
    while (status == TL_OK && item.kind != TL_AUDIT_END) {
        status = source.next(source.host, &item, &what);
        if (status != TL_OK)
            (void)tl_why_set(why, status, "its export: %s", what);
        else if (item.kind == TL_AUDIT_BLOCK)
            status = take_block(b, item.bytes, why);
    }
    tl_mem_free(frame);
    if (status == TL_OK && b->height < b->wanted)
        status = tl_why_set(why, TL_ERR_RANGE, "its export ends at block %" PRIu64, b->height);
    return status;
}

/* The last block that goes names all before it. */
static enum tl_status check_blocks(const char *archive, struct blocks *b, struct tl_why *why)
{
    struct tl_seal own;
    struct tl_hash hash;
    struct tl_file_reader file;
    enum tl_status status;
    TL_PATH(path, archive, TL_PUBLISHED_EXPORT);

    status = tl_file_reader_begin(&file, path, why);
    if (status != TL_OK && file.error == ENOENT)
        return tl_why_set(why, TL_ERR_NOT_FOUND,
                          "it has no blocks, only tiles; make one with tally export --archive");
    if (status == TL_OK)
        status = tl_file_reader_end(&file, walk_blocks(b, &file, why), why);
    if (status != TL_OK)
        return status;
    status = tl_chain_header(b->chain, b->wanted, &own);
    if (status != TL_OK)
        return tl_why_set(why, status, "cannot read block %" PRIu64 " of this ledger", b->wanted);
    tl_header_hash(&hash, own.header);
    return tl_hash_eq(&hash, &b->found)
               ? TL_OK
               : tl_why_set(why, TL_ERR_PROOF, "its blocks do not match this ledger's");
}

enum tl_status tl_prune_archive_check(const char *archive, const struct tl_genesis_file *genesis,
                                      struct tl_chain *chain, const struct tl_prune *plan,
                                      struct tl_why *why)
{
    struct blocks blocks = {.chain = chain, .hash = genesis->chain_id, .wanted = plan->height - 1};
    struct tl_checkpoint checkpoint;
    struct tl_published found;
    enum tl_status status;

    if (!tl_published_is(archive))
        return tl_why_set(why, TL_ERR_NOT_FOUND,
                          "this is not an archive; make one with tally export --archive");
    status = tl_published_audit(archive, genesis, &checkpoint, &found, why);
    if (status == TL_OK)
        status = check_log(&checkpoint, chain, plan, why);
    if (status == TL_OK)
        status = check_blocks(archive, &blocks, why);
    /* what was read may be in memory alone, and the ledger's own bodies go now */
    return status == TL_OK ? tl_archive_sync(archive, why) : status;
}
