/* template.h -- fills the {fields} of a request, each escaped for where it stands.
 *
 * A value of a body that begins with < is XML, and its fields are escaped for that first.  {{ is a
 * brace.  A field's own text is never searched for fields.  One thread. */
#ifndef TL_SEND_PROVIDER_TEMPLATE_H
#define TL_SEND_PROVIDER_TEMPLATE_H

#include "description.h"

struct tl_request_values {
    const struct tl_json *values; /* name: text */
    const struct tl_json *more;   /* likewise */
    struct tl_json *used;         /* gets the name of each field that was filled; optional */
    bool failed;
    struct tl_why why;
};

struct tl_filled {
    char *url;
    char *body;               /* NULL: none */
    const char *content_type; /* the whole header; NULL without a body */
};

/* False, with the cause in `filling`, for a field without a value.  Free *out in either case. */
TL_MUST_USE bool tl_template_fill(struct tl_request_values *filling,
                                  const struct tl_provider_request *request, struct tl_filled *out);
void tl_template_free(struct tl_filled *filled);

#endif
