/* index.h -- texts that stay where they are, and a sorted index of debts by such texts. */
#ifndef TL_BANK_INDEX_H
#define TL_BANK_INDEX_H

#include "tl/bytes.h"

/* Zeroed at first.  What it holds is wiped and freed together. */
struct tl_text_pool {
    struct tl_pool_block *block;
};
void *tl_pool_new(struct tl_text_pool *pool, size_t count, size_t size);
const char *tl_pool_text(struct tl_text_pool *pool, struct tl_bytes text);
void tl_pool_free(struct tl_text_pool *pool);

struct tl_index_key {
    const char *text;
    uint32_t party;
    uint32_t debt;
};
/* Zeroed at first; tl_mem_free(key). */
struct tl_bank_index {
    struct tl_index_key *key;
    size_t count;
    size_t cap;
};
struct tl_places {
    size_t from;
    size_t to;
};

void tl_index_add(struct tl_bank_index *index, struct tl_index_key key);
/* By text, party and debt.  Equal keys become one. */
void tl_index_sort(struct tl_bank_index *index);
/* The keys with this text; with `prefix`, those that begin with it. */
struct tl_places tl_index_find(const struct tl_bank_index *index, const char *text, bool prefix);
/* The part of one text's span that a party has. */
struct tl_places tl_index_of_party(const struct tl_bank_index *index, struct tl_places span,
                                   uint32_t party);

#endif
