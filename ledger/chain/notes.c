/* Notes on leaves: put beside a block that ran, and found again. */
#include "tl/notes.h"

#include "chain_private.h"
#include "tl/check.h"
#include "tl/keys.h"

#include "state/overlay_private.h"

#include <string.h>

struct tl_leaf_note tl_note_at(const struct tl_notes *notes, uint64_t leaf)
{
    const uint8_t *at;

    TL_CHECK(leaf >= notes->first && leaf < notes->end);
    at = notes->each.ptr + (leaf - notes->first) * TL_LEAF_NOTE_BYTES;
    return (struct tl_leaf_note){at[0], tl_get_u32be(at + 1)};
}

void tl_note_write(uint8_t out[TL_LEAF_NOTE_BYTES], const struct tl_leaf_note *note)
{
    out[0] = note->author;
    tl_put_u32be(out + 1, note->parties);
}

/* The page that begins with the nth of the block's `count` leaves. */
static enum tl_status put_stood(const struct tl_executor *executor,
                                const struct tl_chain_slot *slot, uint32_t nth, uint32_t count)
{
    struct tl_key key = tl_key_number(TL_KEY_STOOD, slot->header.log_size - count + nth);
    uint32_t end = count - nth < TL_STOOD_LEAVES ? count : nth + TL_STOOD_LEAVES;
    uint8_t bytes[TL_STOOD_PAGE_BYTES];
    struct tl_buf page = tl_buf(bytes, sizeof bytes);

    for (uint32_t i = nth; i < end; i++) {
        struct tl_bytes stood = executor->stood(executor->host, i);

        TL_CHECK(stood.len <= TL_STOOD_BYTES_MAX);
        tl_buf_byte(&page, (uint8_t)stood.len);
        tl_buf_put(&page, stood.ptr, stood.len);
    }
    if (page.len == end - nth)
        return TL_OK;
    return tl_overlay_put(slot->state, tl_key_bytes(&key), tl_buf_bytes(&page));
}

static enum tl_status put_all_stood(const struct tl_executor *executor,
                                    const struct tl_chain_slot *slot, uint32_t count)
{
    enum tl_status status = TL_OK;

    if (executor->stood == NULL)
        return TL_OK;
    for (uint32_t nth = 0; nth < count && status == TL_OK; nth += TL_STOOD_LEAVES)
        status = put_stood(executor, slot, nth, count);
    return status;
}

enum tl_status tl_chain_put_notes(const struct tl_chain *chain, const struct tl_chain_slot *slot)
{
    const struct tl_executor *executor = &chain->config.executor;
    struct tl_key key = tl_key_number(TL_KEY_NOTES, slot->header.log_size);
    struct tl_bytes notes = TL_BYTES_NONE;
    uint8_t *room;

    if (executor->notes != NULL)
        notes = executor->notes(executor->host);
    if (notes.len == 0)
        return TL_OK;
    room = tl_overlay_put_room(slot->state, tl_key_bytes(&key), TL_NOTES_HEAD + notes.len);
    if (room == NULL)
        return TL_ERR_NO_MEMORY;
    tl_put_u64be(room, slot->header.height);
    tl_put_u64be(room + 8, slot->header.time_ms);
    memcpy(room + TL_NOTES_HEAD, notes.ptr, notes.len);
    return put_all_stood(executor, slot, (uint32_t)(notes.len / TL_LEAF_NOTE_BYTES));
}

static bool take_end(void *context, struct tl_bytes key, struct tl_bytes value)
{
    uint64_t *end = context;

    (void)value;
    *end = key.len == 9 ? tl_get_u64be(key.ptr + 1) : 0;
    return false;
}

/* TL_ERR_CORRUPT: they are not what this file writes. */
static enum tl_status read_notes(struct tl_notes *out, uint64_t end, struct tl_bytes value)
{
    uint64_t count = value.len < TL_NOTES_HEAD ? 0 : value.len - TL_NOTES_HEAD;

    if (count == 0 || count % TL_LEAF_NOTE_BYTES != 0 || count / TL_LEAF_NOTE_BYTES > end)
        return TL_ERR_CORRUPT;
    *out = (struct tl_notes){.first = end - count / TL_LEAF_NOTE_BYTES,
                             .end = end,
                             .height = tl_get_u64be(value.ptr),
                             .time_ms = tl_get_u64be(value.ptr + 8),
                             .each = tl_bytes(value.ptr + TL_NOTES_HEAD, count)};
    return TL_OK;
}

static enum tl_status read_stood(struct tl_stood_page *page, struct tl_bytes value, uint64_t count)
{
    size_t at = 0;

    if (value.len > sizeof page->bytes)
        return TL_ERR_CORRUPT;
    memcpy(page->bytes, value.ptr, value.len);
    for (uint64_t i = 0; i < count; i++) {
        if (at >= value.len || value.ptr[at] > TL_STOOD_BYTES_MAX)
            return TL_ERR_CORRUPT;
        page->of[i] = tl_bytes(page->bytes + at + 1, value.ptr[at]);
        at += 1u + value.ptr[at];
    }
    return at == value.len ? TL_OK : TL_ERR_CORRUPT;
}

static enum tl_status load_stood(struct tl_chain *chain, const struct tl_notes *notes,
                                 uint64_t leaf, struct tl_stood_page *page)
{
    uint64_t first = leaf - (leaf - notes->first) % TL_STOOD_LEAVES;
    uint64_t count = notes->end - first < TL_STOOD_LEAVES ? notes->end - first : TL_STOOD_LEAVES;
    struct tl_key key = tl_key_number(TL_KEY_STOOD, first);
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(chain->view, tl_key_bytes(&key), &value);

    memset(page->of, 0, count * sizeof page->of[0]);
    if (status == TL_OK)
        status = read_stood(page, value, count);
    else if (status == TL_ERR_NOT_FOUND)
        status = TL_OK;
    page->first = first;
    page->end = status == TL_OK ? first + count : first;
    return status;
}

enum tl_status tl_chain_stood(struct tl_chain *chain, const struct tl_notes *notes, uint64_t leaf,
                              struct tl_stood_page *page, struct tl_bytes *out)
{
    enum tl_status status = TL_OK;

    TL_CHECK(leaf >= notes->first && leaf < notes->end);
    if (leaf < page->first || leaf >= page->end)
        status = load_stood(chain, notes, leaf, page);
    *out = status == TL_OK ? page->of[leaf - page->first] : TL_BYTES_NONE;
    return status;
}

enum tl_status tl_chain_notes(struct tl_chain *chain, uint64_t leaf, struct tl_notes *out)
{
    static const uint8_t after = TL_KEY_NOTES + 1;
    struct tl_key key = tl_key_number(TL_KEY_NOTES, leaf + 1);
    struct tl_bytes value;
    uint64_t end = 0;
    enum tl_status status;

    TL_CHECK(leaf < chain->tip.log_size);
    *out = (struct tl_notes){.first = chain->tip.log_size};
    status = tl_overlay_scan(chain->view, tl_key_bytes(&key), tl_bytes(&after, 1), take_end, &end);
    if (status != TL_OK || end == 0)
        return status == TL_OK ? TL_ERR_NOT_FOUND : status;
    key = tl_key_number(TL_KEY_NOTES, end);
    status = tl_overlay_get(chain->view, tl_key_bytes(&key), &value);
    if (status == TL_OK)
        status = read_notes(out, end, value);
    return status == TL_OK && leaf < out->first ? TL_ERR_NOT_FOUND : status;
}
