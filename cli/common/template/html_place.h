/* html_place.h -- follows a template's own HTML, to know where in it a variable stands.
 *
 * A reduced form of the tokenizer of the WHATWG HTML standard, 13.2.5.  It guards against an
 * author's mistakes; authors themselves are trusted.  Pure. */
#ifndef TL_TEMPLATE_HTML_PLACE_H
#define TL_TEMPLATE_HTML_PLACE_H

#include "program.h"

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

#endif
