/* tags.h -- cuts a template's source into words and tags.  Pure. */
#ifndef TL_TEMPLATE_TAGS_H
#define TL_TEMPLATE_TAGS_H

#include "tl/bytes.h"

enum tl_tag_kind { TL_TAG_END, TL_TAG_WORDS, TL_TAG_VALUE, TL_TAG_SIGNED, TL_TAG_UNCLOSED };
struct tl_tag {
    enum tl_tag_kind kind;
    uint8_t sign;         /* of a signed tag: one of # ^ / > ! { & = */
    struct tl_bytes text; /* the words, or what follows the sign without blanks around it */
    size_t line;
    bool in_line; /* other words stand on its line */
};

/* Set `source`; the rest starts as zero. */
struct tl_tags {
    struct tl_bytes source;
    size_t at;
    size_t lines;
    size_t silent_until; /* the end of a line that has only signed tags and blanks */
};
struct tl_tag tl_tags_next(struct tl_tags *tags);

#endif
