/* texts.h -- texts that are freed together, and an index by text. */
#ifndef TL_TEXTS_H
#define TL_TEXTS_H

#include "tl/attributes.h"
#include "tl/bytes.h"

struct tl_texts;

/* Gives `len` zeroed bytes and at least one more, aligned for pointers.  `*texts` is NULL at first.
 */
void *tl_texts_room(struct tl_texts **texts, size_t len);
const char *tl_texts_copy(struct tl_texts **texts, const char *text, size_t len);
const char *tl_texts_keep(struct tl_texts **texts, struct tl_bytes text);
const char *tl_texts_print(struct tl_texts **texts, const char *format, ...) TL_PRINTF(2, 3);
/* It wipes them first. */
void tl_texts_free(struct tl_texts *texts);

/* Equal for texts that differ only in ASCII letter case and in runs of blanks.  It is part of
 * SHA-256, so a file cannot be made to crowd an index, and stored keys depend on it. */
struct tl_digest {
    uint64_t high;
    uint64_t low;
};
struct tl_digest tl_digest_of(const char *text, const char *more);

/* Zero at first. */
struct tl_text_index {
    struct tl_index_slot *slots;
    size_t cap;
    size_t count;
};
/* The value of the key, which the caller may set; 0 while it has none.  Valid until the next
 * tl_index_at. */
size_t *tl_index_at(struct tl_text_index *index, struct tl_digest key);
size_t tl_index_get(const struct tl_text_index *index, struct tl_digest key);
void tl_index_free(struct tl_text_index *index);

#endif
