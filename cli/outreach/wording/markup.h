/* markup.h -- renders a template, and reads the light markup in it into blocks
 * (cli/delivery/paper/page.h).
 *
 * docs/guides/templates.md describes the markup.  Only the template's own words can be markup;
 * values never are.  Every TEXT in the result is an array of spans. */
#ifndef TL_WORDING_MARKUP_H
#define TL_WORDING_MARKUP_H

#include "tl/template.h"

#define TL_MARKUP_COLUMNS_MAX 8u /* of a table */

struct tl_markup {
    char *subject; /* NULL: it has none */
    struct tl_json *contact;
    struct tl_json *references;
    struct tl_json *blocks;
};

struct tl_markup_request {
    const struct tl_template *template;
    const char *file;
    const struct tl_json *view;
    const struct tl_json *form; /* the tear_off block that @form stands for; optional */
    bool buttons;               /* keep blocks {"type": "button", "text": TEXT, "url": string} */
    const char *qr;             /* what @qr encodes; NULL: it begins a plain paragraph */
};

/* TL_ERR_ENCODING: the template has an error.  Free *out also then. */
TL_MUST_USE enum tl_status tl_markup_render(struct tl_markup *out,
                                            const struct tl_markup_request *request,
                                            struct tl_why *why);
void tl_markup_free(struct tl_markup *markup);

#endif
