/* Asks the node for a block's header, and hashes it. */
#include "block_hash.h"

#include "requests.h"

#include "tl/chain.h"

#include <inttypes.h>

/* An epoch's last block may come as a repetition, which names it. */
static enum tl_status hash_of(struct tl_hash *hash, struct tl_bytes bytes, struct tl_why *why)
{
    struct tl_header header;
    struct tl_seal seal;

    if (tl_record_decode(&tl_seal_record, &seal, bytes) != TL_OK ||
        tl_header_decode(&header, seal.header) != TL_OK)
        return tl_why_set(why, TL_ERR_ENCODING, "cannot decode a block header from the node");
    if (header.kind == TL_BLOCK_REPROPOSE)
        *hash = header.body_root;
    else
        tl_header_hash(hash, seal.header);
    return TL_OK;
}

enum tl_status tl_block_hash_at(struct tl_client *client, uint64_t height, struct tl_hash *hash,
                                struct tl_why *why)
{
    const struct tl_block_query query = {.height = height, .limit = 1};
    struct tl_block_page page;
    struct tl_block_item item;
    const enum tl_status status = tl_ask_header(client, &query, &page, why);

    if (status != TL_OK)
        return status;
    if (!tl_list_next(&page.blocks, &tl_block_item_record, &item))
        return tl_why_set(why, TL_ERR_EARLY, "the node has not stored block %" PRIu64 " yet",
                          height);
    return hash_of(hash, item.seal, why);
}
