/* Finds debts by their texts. */
#include "index.h"

#include "base/mem.h"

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
