/* tl/template.h -- logic-less templates over JSON trees: a subset of Mustache.
 *
 *   {{name}} {{a.b}} {{.}}     a text or a number; "." is the value of the innermost section
 *   {{#name}} ... {{/name}}    once for each item of a list, or once if the value is set
 *   {{^name}} ... {{/name}}    once if it is not set: absent, false, 0, "" or an empty list
 *   {{> name}}                 another template, which sees the same names
 *   {{! comment }}
 *
 * A line that holds nothing but tags other than variables leaves no trace.  Unlike Mustache:
 * - A partial within a line loses its last line end, and no partial is indented.
 * - Names are bound at load, to the innermost section whose shape has them.  An unknown name is an
 *   error, and an item that lacks a value never gets that of an outer object.
 * - Printing an absent value is an error.  Put an optional one inside its own section.
 * - No tag prints data unescaped, delimiters are fixed, and a partial cannot include itself.
 *
 * In HTML, a variable may stand in text and in quoted attribute values, but not in scripts, styles,
 * event handlers or comments.  In a URL attribute it is percent-encoded.  If it is the beginning of
 * the URL, it must instead begin with https://, http://, mailto:, tel:, # or a single slash.
 *
 * A loaded template is constant and borrows nothing, so threads may share it.  Failures name the
 * file and line, and never hold data. */
#ifndef TL_TEMPLATE_H
#define TL_TEMPLATE_H

#include "tl/json.h"
#include "tl/why.h"

#define TL_TEMPLATE_BYTES_MAX  (1u << 20) /* of a template with all its partials */
#define TL_TEMPLATE_DEPTH_MAX  32u        /* of sections, and of partials */
#define TL_TEMPLATE_OUTPUT_MAX (64u << 20)
#define TL_TEMPLATE_STEPS_MAX  (1u << 24) /* tags and texts that one rendering passes */

enum tl_template_kind { TL_TEMPLATE_HTML, TL_TEMPLATE_TEXT };

struct tl_template_source {
    const char *file;     /* for messages */
    struct tl_bytes text; /* UTF-8 */
};

struct tl_template_config {
    enum tl_template_kind kind;
    /* An example of the data, with every name that may occur.  Its values only give kinds, and the
     * first item of a list stands for all. */
    const struct tl_json *shape;
    /* Finds a partial, whose source must last for the load; false if there is none.  Optional. */
    bool (*partial)(void *host, const char *name, struct tl_template_source *out);
    void *host;
};

/* TL_ERR_ENCODING: the template has an error.  TL_ERR_LIMIT: it is too large or too deep. */
struct tl_template;
TL_MUST_USE enum tl_status tl_template_open(struct tl_template **out,
                                            const struct tl_template_source *source,
                                            const struct tl_template_config *config,
                                            struct tl_why *why);
void tl_template_close(struct tl_template *template);

/* tl_template_render gives the text, for the caller to free (tl_mem_free).  TL_ERR_USAGE: a printed
 * value is absent, is not text or a number, or is an unsafe URL.  TL_ERR_LIMIT: see above. */
TL_MUST_USE enum tl_status tl_template_render(const struct tl_template *template,
                                              const struct tl_json *data, char **out,
                                              struct tl_why *why);

/* tl_template_stream gives the same text in pieces.  `is_data` tells a value, already escaped, from
 * the template's own words, so that a caller with its own markup can keep values out of it.  After
 * a failure, discard the pieces. */
struct tl_template_writer {
    void (*write)(void *host, struct tl_bytes piece, bool is_data);
    void *host;
};
TL_MUST_USE enum tl_status tl_template_stream(const struct tl_template *template,
                                              const struct tl_json *data,
                                              const struct tl_template_writer *writer,
                                              struct tl_why *why);

#endif
