/* html.h -- blocks (markup.h) as the data of the template email.html. */
#ifndef TL_WORDING_HTML_H
#define TL_WORDING_HTML_H

#include "tl/template.h"

struct tl_brand;

struct tl_html_email {
    const char *language;
    const char *subject;
    const char *sender;
    const char *link; /* becomes a link wherever it stands; optional */
    const struct tl_json *blocks;
    const struct tl_brand *brand; /* optional */
};

/* The results are the caller's to free. */
struct tl_json *tl_html_shape(void);
/* The member's color takes the place of the standard ones wherever the template has them. */
TL_MUST_USE enum tl_status tl_html_render(const struct tl_template *template,
                                          const struct tl_html_email *email, char **out,
                                          struct tl_why *why);
/* tl_html_words gives the body's text without tags and comments.  It does not read styles. */
char *tl_html_words(const char *html);

#endif
