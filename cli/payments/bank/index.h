/* index.h -- a sorted index of debts by texts, which it borrows. */
#ifndef TL_BANK_INDEX_H
#define TL_BANK_INDEX_H

#include "lists/texts.h"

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
