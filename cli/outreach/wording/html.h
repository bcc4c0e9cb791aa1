/* html.h -- blocks (markup.h) as the data of the template email.html. */
#ifndef TL_WORDING_HTML_H
#define TL_WORDING_HTML_H

#include "tl/json.h"

struct tl_html_email {
    const char *language;
    const char *subject;
    const char *sender;
    const char *link; /* becomes a link wherever it stands; optional */
    const struct tl_json *blocks;
};

/* The results are the caller's to free. */
struct tl_json *tl_html_shape(void);
struct tl_json *tl_html_view(const struct tl_html_email *email);
/* tl_html_words gives the body's text without tags and comments.  It does not read styles. */
char *tl_html_words(const char *html);

#endif
