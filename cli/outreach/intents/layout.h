/* layout.h -- the lines of a reply, and which of them are quoted.  Stateless. */
#ifndef TL_INTENTS_LAYOUT_H
#define TL_INTENTS_LAYOUT_H

#include "base/choices.h"

/* The headings of the parts of a stored reply.  The first is that of earlier releases. */
#define TL_MARK_SIGNATURE "[Signature]"
#define TL_MARK_ASIDE     "[Signature and notices]"
#define TL_MARK_QUOTED    "[Quoted message, which may hold answers]"

struct tl_reply_line {
    struct tl_bytes text; /* without its '>' marks and the blanks around it */
    bool marked;          /* it had such marks */
    bool heading;         /* a mail program wrote it to introduce a quote */
    bool enclosed;        /* it is quoted only because it touches marked lines on both sides */
    bool quoted;
};
struct tl_reply_lines {
    struct tl_reply_line *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};

/* The lines borrow `text`.  Below a heading that no marked line follows, everything is quoted. */
struct tl_reply_lines tl_reply_lines_read(struct tl_bytes text);

static inline struct tl_bytes tl_text_head(struct tl_bytes text, size_t len)
{
    return tl_bytes(text.ptr, text.len < len ? text.len : len);
}

static inline bool tl_text_ends_in(struct tl_bytes text, const char *characters)
{
    for (; text.len > 0 && *characters != '\0'; characters++)
        if (text.ptr[text.len - 1u] == (uint8_t)*characters)
            return true;
    return false;
}

#endif
