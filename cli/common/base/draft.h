/* draft.h -- a text that grows.  Zero is an empty one. */
#ifndef TL_BASE_DRAFT_H
#define TL_BASE_DRAFT_H

#include "tl/attributes.h"
#include "tl/bytes.h"

struct tl_draft {
    char *text; /* with a terminator, once something was added; tl_mem_free it */
    size_t len;
    size_t cap;
};

void tl_draft_put(struct tl_draft *draft, const void *bytes, size_t len);
void tl_draft_add(struct tl_draft *draft, const char *text);
TL_PRINTF(2, 3) void tl_draft_print(struct tl_draft *draft, const char *format, ...);
/* Adds a text unless it is NULL or empty, with `gap` between it and what is there already. */
void tl_draft_join(struct tl_draft *draft, const char *gap, const char *text);
struct tl_bytes tl_draft_bytes(const struct tl_draft *draft);
/* tl_draft_take gives the text, never NULL, and leaves the draft empty. */
char *tl_draft_take(struct tl_draft *draft);
/* tl_one_line turns each run of whitespace into one space, and removes it at both ends. */
char *tl_one_line(char *text);

#endif
