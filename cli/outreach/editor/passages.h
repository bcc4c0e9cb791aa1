/* passages.h -- finds the stretches of a template that are only words.
 *
 * All else, such as tables, conditions around lines and what the law prescribes, lies between the
 * passages, where the editor cannot reach it.  Pure; passages point into the source. */
#ifndef TL_EDITOR_PASSAGES_H
#define TL_EDITOR_PASSAGES_H

#include "pieces.h"

enum tl_passage_kind {
    TL_PASSAGE_TEXT, /* paragraphs */
    TL_PASSAGE_SUBJECT,
    TL_PASSAGE_HEADING,
    TL_PASSAGE_BOX,
    TL_PASSAGE_SMALL,
    TL_PASSAGE_PHRASE, /* within a line */
    /* These two only say what stands there. */
    TL_PASSAGE_PART, /* `text` is its name */
    TL_PASSAGE_LAW
};
struct tl_passage {
    enum tl_passage_kind kind;
    struct tl_bytes text;
    /* The section around it, which is a zero piece without one. */
    struct tl_piece within;
    struct tl_bytes dot; /* the name that {{.}} stands for */
};
struct tl_passages {
    struct tl_passage *at; /* in the order of the source; tl_mem_free it */
    size_t count;
    size_t cap;
};

struct tl_passages tl_passages_of(const char *source);

#endif
