/* describe.h -- pieces for the OpenAPI document.  The caller owns what they return. */
#ifndef TL_SERVE_DESCRIBE_H
#define TL_SERVE_DESCRIBE_H

#include "tl/json.h"

/* Of JSON in our source, with ' for each ". */
struct tl_json *tl_doc_literal(const char *text);
/* tl_doc_put sets a value at a path of keys with spaces between them, such as "responses 200", and
 * creates the objects on the way. */
void tl_doc_put(struct tl_json *object, const char *path, struct tl_json *take);
/* tl_doc_schema puts a schema among the document's components, and gives a reference to it. */
struct tl_json *tl_doc_schema(struct tl_json *document, const char *name, struct tl_json *take);
/* An object with `description`, and with `content` of one media type. */
struct tl_json *tl_doc_content(const char *description, const char *media, struct tl_json *take);

#endif
