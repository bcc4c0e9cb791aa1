/* program.h -- a loaded template: one flat list of operations, with its partials in place. */
#ifndef TL_TEMPLATE_PROGRAM_H
#define TL_TEMPLATE_PROGRAM_H

#include "tl/template.h"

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

#endif
