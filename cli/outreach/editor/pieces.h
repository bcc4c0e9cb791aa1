/* pieces.h -- cuts the source of a template (tl/template.h) into bytes, tags and whole sections.
 *
 * It takes any text.  Pure; what it gives points into that text. */
#ifndef TL_EDITOR_PIECES_H
#define TL_EDITOR_PIECES_H

#include "tl/bytes.h"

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

#endif
