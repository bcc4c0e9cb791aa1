/* private.h -- what only the files of outreach/editor share. */
#ifndef TL_OUTREACH_EDITOR_PRIVATE_H
#define TL_OUTREACH_EDITOR_PRIVATE_H

#include "base/draft.h"

#include "tl/bytes.h"
#include "tl/json.h"

/* ---- pieces.c ----
 * Cuts the source of a template (tl/template.h) into bytes, tags and whole sections.
 *
 * It takes any text.  Pure; what it gives points into that text. */

/* It keeps the place of a passage that was emptied. */
#define TL_EMPTY_PASSAGE "{{! empty }}"

enum tl_piece_kind {
    TL_PIECE_BYTE,
    TL_PIECE_SIGN, /* {{"#"}}; `name` is the sign */
    TL_PIECE_VALUE,
    TL_PIECE_PART,
    TL_PIECE_COMMENT,
    TL_PIECE_SECTION,
    TL_PIECE_OPEN, /* of a section that does not end in this text */
    TL_PIECE_CLOSE
};
struct tl_piece {
    enum tl_piece_kind kind;
    struct tl_bytes whole;
    struct tl_bytes name;
    struct tl_bytes body; /* of a section */
    bool inverted;
};

/* Both take the first piece off the text; false at its end.  tl_tag_take joins no sections. */
bool tl_piece_take(struct tl_bytes *rest, struct tl_piece *out);
bool tl_tag_take(struct tl_bytes *rest, struct tl_piece *out);
bool tl_piece_is(const struct tl_piece *piece, const char *name);

/* labels.c: what the editor calls the names and conditions of templates.  Pure. */

/* The caller's array of {label, source}: the merge fields that are safe in any message.  One that
 * others may see gets only those of the sender. */
struct tl_json *tl_standard_merge_fields(bool discreet);
void tl_label_of_name(struct tl_draft *to, struct tl_bytes name);
/* The caller's label of tags and whole sections.  `dot` is what {{.}} stands for around them. */
char *tl_label_of_tags(struct tl_bytes source, struct tl_bytes dot);
/* The caller's sentence on when a section shows. */
char *tl_label_of_condition(const struct tl_piece *section);

/* ---- passages.c ----
 * Finds the stretches of a template that are only words.
 *
 * All else, such as tables, conditions around lines and what the law prescribes, lies between the
 * passages, where the editor cannot reach it.  Pure; passages point into the source. */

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
