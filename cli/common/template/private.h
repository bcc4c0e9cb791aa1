/* private.h -- what only the files of common/template share. */
#ifndef TL_COMMON_TEMPLATE_PRIVATE_H
#define TL_COMMON_TEMPLATE_PRIVATE_H

#include "tl/bytes.h"
#include "tl/template.h"

/* program: a loaded template: one flat list of operations, with its partials in place. */

enum tl_escape {
    TL_ESCAPE_NONE,
    TL_ESCAPE_HTML,
    TL_ESCAPE_URL_START, /* checked, then as HTML */
    TL_ESCAPE_URL_PART
};

enum tl_template_op_kind {
    TL_TEMPLATE_WORDS,
    TL_TEMPLATE_SIGN, /* words that count as a value */
    TL_TEMPLATE_VALUE,
    TL_TEMPLATE_SECTION,
    TL_TEMPLATE_INVERTED
};

/* `text`, `keys` and `file` are offsets into the pool. */
struct tl_template_op {
    enum tl_template_op_kind kind;
    enum tl_escape escape;
    size_t text; /* the words, or the name as written */
    size_t len;
    size_t keys; /* the parts of the name, each with a terminator */
    size_t key_count;
    size_t scope; /* where the first key is looked up: 0 is the data, 1 the outermost section */
    size_t end;   /* of a section: the operation after it */
    size_t file;
    size_t line;
};

struct tl_template {
    struct tl_template_op *op;
    size_t count;
    size_t cap;
    char *pool;
    size_t pool_len;
    size_t pool_cap;
};

/* ---- html_place.c ----
 * Follows a template's own HTML, to know where in it a variable stands.
 *
 * A reduced form of the tokenizer of the WHATWG HTML standard, 13.2.5.  It guards against an
 * author's mistakes; authors themselves are trusted.  Pure. */

enum tl_html_state {
    TL_HTML_TEXT,
    TL_HTML_ELEMENT, /* in its name */
    TL_HTML_TAG,
    TL_HTML_EQUALS,
    TL_HTML_VALUE,
    TL_HTML_COMMENT,
    TL_HTML_CODE /* in a script or style element */
};
enum tl_html_url { TL_HTML_URL_EMPTY, TL_HTML_URL_UNSURE, TL_HTML_URL_BEGUN };

/* Zero is the beginning of a document. */
struct tl_html_place {
    enum tl_html_state state;
    enum tl_html_url url;
    uint8_t quote; /* that ends the value; 0: it has none */
    bool in_name;  /* of an attribute */
    char element[16];
    char attribute[16];
    char last[9]; /* the latest bytes, in lowercase */
};

void tl_html_place_pass(struct tl_html_place *place, struct tl_bytes html);
/* tl_html_place_value passes a variable.  It gives NULL, or where no variable may stand. */
const char *tl_html_place_value(struct tl_html_place *place, enum tl_escape *escape);
/* tl_html_place_join ends a section that began at `before`; false if it matters to what follows
 * whether the section was shown. */
bool tl_html_place_join(struct tl_html_place *place, const struct tl_html_place *before);

/* tags.c: cuts a template's source into words and tags.  Pure. */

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
