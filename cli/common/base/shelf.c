/* Takes items out of a stash, and packs them into it again. */
#include "shelf.h"

#include "mem.h"

#include "tl/file.h"

#define WORD_BYTES sizeof(uint64_t)

struct tl_shelf_slot {
    uint64_t place; /* in the stash; 0: none */
    size_t taken;   /* its place in `taken`, from 1; 0: it is not out */
};

struct tl_shelf_taken {
    uint64_t *item;
    size_t index;
    bool changed;
};

/* A packed item has a bit for each word, and then the words that are not zero. */
static size_t bits_bytes(const struct tl_shelf *shelf)
{
    return (shelf->words + 7u) / 8u;
}

static size_t packed_bytes(const struct tl_shelf *shelf)
{
    return bits_bytes(shelf) + shelf->words * WORD_BYTES;
}

static struct tl_bytes pack(const struct tl_shelf *shelf, const uint64_t *item)
{
    uint8_t *to = shelf->packed;
    size_t len = bits_bytes(shelf);

    (void)memset(to, 0, len);
    for (size_t i = 0; i < shelf->words; i++) {
        uint64_t word;

        (void)memcpy(&word, item + i, WORD_BYTES);
        if (word == 0)
            continue;
        to[i / 8u] |= (uint8_t)(1u << i % 8u);
        (void)memcpy(to + len, &word, WORD_BYTES);
        len += WORD_BYTES;
    }
    return tl_bytes(to, len);
}

static void unpack(const struct tl_shelf *shelf, uint64_t *item, const uint8_t *packed)
{
    const uint8_t *word = packed + bits_bytes(shelf);

    for (size_t i = 0; i < bits_bytes(shelf); i++)
        for (unsigned bits = packed[i], k = 0; bits != 0; bits >>= 1, k++)
            if ((bits & 1u) != 0) {
                (void)memcpy(item + 8u * i + k, word, WORD_BYTES);
                word += WORD_BYTES;
            }
}

struct tl_shelf *tl_shelf_new(size_t item_bytes, const char *temp_dir, size_t memory_bytes)
{
    struct tl_shelf *shelf = tl_mem_new(1, sizeof *shelf);

    shelf->stash = (struct tl_stash){.temp_dir = temp_dir, .memory_bytes = memory_bytes};
    shelf->words = (item_bytes + WORD_BYTES - 1u) / WORD_BYTES;
    shelf->packed = tl_mem_new(packed_bytes(shelf), 1);
    return shelf;
}

static struct tl_shelf_taken *take(struct tl_shelf *shelf, size_t index)
{
    struct tl_shelf_slot *slot;
    struct tl_shelf_taken *taken;
    struct tl_bytes packed;

    shelf->slot = tl_mem_grow(shelf->slot, &shelf->slots_cap, index + 1u, sizeof *shelf->slot);
    while (shelf->slots <= index)
        shelf->slot[shelf->slots++] = (struct tl_shelf_slot){0};
    slot = &shelf->slot[index];
    if (slot->taken != 0)
        return &shelf->taken[slot->taken - 1u];
    if (shelf->takens == shelf->made) {
        TL_MAKE_ROOM(shelf->taken, shelf->made, shelf->taken_cap);
        shelf->taken[shelf->made++].item = tl_mem_new(shelf->words, WORD_BYTES);
    }
    taken = &shelf->taken[shelf->takens++];
    taken->index = index;
    taken->changed = false;
    slot->taken = shelf->takens;
    if (slot->place != 0 && tl_stash_get(&shelf->stash, slot->place, &packed))
        unpack(shelf, taken->item, packed.ptr);
    return taken;
}

const void *tl_shelf_get(struct tl_shelf *shelf, size_t index)
{
    return take(shelf, index)->item;
}

void *tl_shelf_edit(struct tl_shelf *shelf, size_t index)
{
    struct tl_shelf_taken *taken = take(shelf, index);

    taken->changed = true;
    return taken->item;
}

void tl_shelf_tidy(struct tl_shelf *shelf)
{
    for (size_t i = 0; i < shelf->takens; i++) {
        const struct tl_shelf_taken *taken = &shelf->taken[i];
        struct tl_shelf_slot *slot = &shelf->slot[taken->index];

        if (taken->changed)
            slot->place = tl_stash_put(&shelf->stash, pack(shelf, taken->item));
        slot->taken = 0;
        (void)memset(taken->item, 0, shelf->words * WORD_BYTES);
    }
    shelf->takens = 0;
}

void tl_shelf_free(struct tl_shelf *shelf)
{
    if (shelf == NULL)
        return;
    for (size_t i = 0; i < shelf->made; i++) {
        tl_mem_free_wiped(shelf->taken[i].item, shelf->words * WORD_BYTES);
    }
    tl_wipe(shelf->packed, packed_bytes(shelf));
    tl_stash_free(&shelf->stash);
    tl_mem_free(shelf->packed);
    tl_mem_free(shelf->taken);
    tl_mem_free(shelf->slot);
    tl_mem_free(shelf);
}
