/* Blocks of text, and a hash table with open addressing. */
#include "texts.h"

#include "base/mem.h"

#include "tl/hash.h"

#include <stdarg.h>

#define BLOCK_BYTES 65536u

struct tl_texts {
    struct tl_texts *older;
    size_t used;
    size_t cap;
    char bytes[];
};

void *tl_texts_room(struct tl_texts **texts, size_t len)
{
    struct tl_texts *block = *texts;

    len = (len / 8u + 1u) * 8u;
    if (block == NULL || block->cap - block->used < len) {
        size_t cap = len > BLOCK_BYTES ? len : BLOCK_BYTES;

        block = tl_mem_new(1, sizeof *block + cap);
        block->older = *texts;
        block->cap = cap;
        *texts = block;
    }
    block->used += len;
    return block->bytes + block->used - len;
}

const char *tl_texts_copy(struct tl_texts **texts, const char *text, size_t len)
{
    return len == 0 ? "" : memcpy(tl_texts_room(texts, len), text, len);
}

const char *tl_texts_keep(struct tl_texts **texts, struct tl_bytes text)
{
    return tl_texts_copy(texts, (const char *)text.ptr, text.len);
}

const char *tl_texts_print(struct tl_texts **texts, const char *format, ...)
{
    va_list args;

    va_start(args, format);
    TL_SCOPED char *text = tl_text_print_list(format, args);
    va_end(args);
    return tl_texts_copy(texts, text, strlen(text));
}

void tl_texts_free(struct tl_texts *texts)
{
    while (texts != NULL) {
        struct tl_texts *older = texts->older;

        tl_mem_free_wiped(texts, sizeof *texts + texts->used);
        texts = older;
    }
}

static void put_folded(struct tl_hasher *hasher, const char *text)
{
    uint8_t piece[64];
    size_t len = 0;

    for (; *text != '\0'; text++) {
        if (text[0] == ' ' && text[1] == ' ')
            continue;
        piece[len++] = (uint8_t)(*text >= 'A' && *text <= 'Z' ? *text - 'A' + 'a' : *text);
        if (len == sizeof piece) {
            tl_hasher_put(hasher, tl_bytes(piece, len));
            len = 0;
        }
    }
    piece[len++] = 0;
    tl_hasher_put(hasher, tl_bytes(piece, len));
}

struct tl_digest tl_digest_of(const char *text, const char *more)
{
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_init(&hasher);
    put_folded(&hasher, text);
    put_folded(&hasher, more);
    tl_hasher_done(&hasher, &hash);
    return (struct tl_digest){tl_get_u64be(hash.b), tl_get_u64be(hash.b + 8) | 1u};
}

/* A free slot has a `low` of 0, which no digest has. */
struct tl_index_slot {
    struct tl_digest key;
    size_t value;
};

static struct tl_index_slot *slot_of(const struct tl_text_index *index, struct tl_digest key)
{
    for (size_t at = (size_t)key.high;; at++) {
        struct tl_index_slot *slot = &index->slots[at & (index->cap - 1u)];

        if (slot->key.low == 0 || (slot->key.low == key.low && slot->key.high == key.high))
            return slot;
    }
}

static void grow(struct tl_text_index *index)
{
    struct tl_text_index old = *index;

    index->cap = old.cap > 0 ? old.cap * 2u : 64u;
    index->slots = tl_mem_new(index->cap, sizeof *index->slots);
    for (size_t i = 0; i < old.cap; i++)
        if (old.slots[i].key.low != 0)
            *slot_of(index, old.slots[i].key) = old.slots[i];
    tl_mem_free(old.slots);
}

size_t *tl_index_at(struct tl_text_index *index, struct tl_digest key)
{
    struct tl_index_slot *slot;

    if (index->count * 2u >= index->cap)
        grow(index);
    slot = slot_of(index, key);
    index->count += slot->key.low == 0;
    slot->key = key;
    return &slot->value;
}

size_t tl_index_get(const struct tl_text_index *index, struct tl_digest key)
{
    return index->cap > 0 ? slot_of(index, key)->value : 0;
}

void tl_index_free(struct tl_text_index *index)
{
    tl_mem_free(index->slots);
    *index = (struct tl_text_index){0};
}
