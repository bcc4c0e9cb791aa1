/* Keeps texts, and finds debts by them. */
#include "index.h"

#include "base/mem.h"

#include "tl/file.h"

#define BLOCK_WORDS 32768u

struct tl_pool_block {
    struct tl_pool_block *before;
    size_t used;
    size_t room;
    uint64_t word[];
};

void *tl_pool_new(struct tl_text_pool *pool, size_t count, size_t size)
{
    const size_t words = count * size / sizeof(uint64_t) + 1u;
    struct tl_pool_block *block = pool->block;

    if (block == NULL || block->room - block->used < words) {
        const size_t room = words > BLOCK_WORDS ? words : BLOCK_WORDS;

        block = tl_mem_new(1, sizeof *block + room * sizeof(uint64_t));
        block->before = pool->block;
        block->room = room;
        pool->block = block;
    }
    block->used += words;
    return block->word + block->used - words;
}

const char *tl_pool_text(struct tl_text_pool *pool, struct tl_bytes text)
{
    return text.len > 0 ? memcpy(tl_pool_new(pool, text.len, 1), text.ptr, text.len) : "";
}

void tl_pool_free(struct tl_text_pool *pool)
{
    while (pool->block != NULL) {
        struct tl_pool_block *block = pool->block;

        pool->block = block->before;
        tl_wipe(block->word, block->used * sizeof(uint64_t));
        tl_mem_free(block);
    }
}

void tl_index_add(struct tl_bank_index *index, struct tl_index_key key)
{
    TL_APPEND(index->key, index->count, index->cap, key);
}

TL_ORDER(by_key, struct tl_index_key, TL_ASC(text), TL_ASC(party), TL_ASC(debt));

void tl_index_sort(struct tl_bank_index *index)
{
    size_t kept = 0;

    TL_SORT(index->key, index->count, by_key);
    for (size_t i = 0; i < index->count; i++)
        if (kept == 0 || by_key(&index->key[kept - 1u], &index->key[i]) != 0)
            index->key[kept++] = index->key[i];
    index->count = kept;
}

static size_t place_of(const struct tl_bank_index *index, struct tl_index_key key)
{
    return TL_FIRST_FROM(index->key, index->count, by_key, &key);
}

/* Puts all keys that begin with the text before it. */
static int past_prefix(const void *element, const void *text)
{
    return strncmp(((const struct tl_index_key *)element)->text, text, strlen(text)) <= 0 ? -1 : 1;
}

struct tl_places tl_index_find(const struct tl_bank_index *index, const char *text, bool prefix)
{
    const size_t from = place_of(index, (struct tl_index_key){.text = text});

    if (from == index->count || strncmp(index->key[from].text, text, strlen(text)) != 0)
        return (struct tl_places){from, from};
    if (prefix)
        return (struct tl_places){from, TL_FIRST_FROM(index->key, index->count, past_prefix, text)};
    return (struct tl_places){from,
                              place_of(index, (struct tl_index_key){text, UINT32_MAX, UINT32_MAX})};
}

struct tl_places tl_index_of_party(const struct tl_bank_index *index, struct tl_places span,
                                   uint32_t party)
{
    if (span.from == span.to)
        return span;
    return (struct tl_places){
        place_of(index, (struct tl_index_key){index->key[span.from].text, party, 0}),
        place_of(index, (struct tl_index_key){index->key[span.from].text, party, UINT32_MAX})};
}
