/* Leaves that are read ahead. */
#include "tl/leaf_reader.h"

#include "tl/check.h"

#include <string.h>

/* Beginning a scan costs about as much as finding so many keys. */
#define SCAN_FROM 8u

void tl_leaf_reader_init(struct tl_leaf_reader *reader)
{
    reader->first = 0;
    reader->count = reader->at[0] = 0;
}

static bool keep(void *context, uint64_t index, struct tl_bytes leaf)
{
    struct tl_leaf_reader *reader = context;
    uint32_t used = reader->at[reader->count];

    TL_CHECK(index == reader->first + reader->count);
    if (leaf.len == 0 || leaf.len > sizeof reader->bytes - used)
        return false;
    memcpy(reader->bytes + used, leaf.ptr, leaf.len);
    reader->at[++reader->count] = used + (uint32_t)leaf.len;
    return reader->count < TL_LEAF_READER_LEAVES;
}

/* Whatever can be read; a fault is told where it is met. */
static enum tl_status read_ahead(struct tl_leaf_reader *reader, struct tl_chain *chain,
                                 uint64_t end)
{
    struct tl_bytes leaf;
    enum tl_status status;

    if (end - reader->first >= SCAN_FROM) {
        status = tl_chain_leaves(chain, reader->first, end, keep, reader);
    } else {
        status = tl_chain_leaf(chain, reader->first, &leaf);
        if (status == TL_OK)
            (void)keep(reader, reader->first, leaf);
    }
    if (reader->count != 0)
        return TL_OK;
    return status == TL_OK ? TL_ERR_CORRUPT : status;
}

enum tl_status tl_leaf_reader_get(struct tl_leaf_reader *reader, struct tl_chain *chain,
                                  uint64_t index, uint64_t end, struct tl_bytes *leaf)
{
    const uint32_t *at;

    TL_CHECK(index < end);
    *leaf = TL_BYTES_NONE;
    if (index < reader->first || index - reader->first >= reader->count) {
        enum tl_status status;

        reader->first = index;
        reader->count = 0;
        status = read_ahead(reader, chain, end);
        if (status != TL_OK)
            return status;
    }
    at = &reader->at[index - reader->first];
    *leaf = tl_bytes(reader->bytes + at[0], at[1] - at[0]);
    return TL_OK;
}
