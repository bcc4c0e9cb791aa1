/* operations.h -- runs an operation (tl/operations.h) for a page.  fields.h does so for a form
 * whose fields are made from the operation.
 *
 * Each function that runs one takes its arguments, which may be NULL, and checks them first.  In a
 * guest's workspace nothing but a guest's operation runs. */
#ifndef TL_SERVE_OPERATIONS_H
#define TL_SERVE_OPERATIONS_H

#include "page.h"

#include "tl/operations.h"

/* tl_page_args gives the caller the request's values and files for the parameters in `names`, which
 * has blanks between them. */
struct tl_json *tl_page_args(struct tl_page *page, const struct tl_operation *operation,
                             const char *names);

/* tl_page_run leaves a failure to the caller.  For staff it asks the node only if the operation
 * does, so what the records can do works while the node is down. */
TL_MUST_USE enum tl_status tl_page_run(struct tl_page *page, const struct tl_operation *operation,
                                       struct tl_json *take_args, struct tl_sink *sink,
                                       struct tl_why *why);
/* tl_page_ask lends the result.  NULL: it failed, and the whole page is a refusal. */
const struct tl_json *tl_page_ask(struct tl_page *page, const struct tl_operation *operation,
                                  struct tl_json *take_args);
/* tl_page_download answers with the operation's file, or with its result as CSV.  False: it failed,
 * and the page says so. */
bool tl_page_download(struct tl_page *page, const struct tl_operation *operation,
                      struct tl_json *take_args, const char *name);
/* tl_page_receipt answers with the receipt of the record that the path names. */
void tl_page_receipt(struct tl_page *page);
/* tl_page_change runs an operation that writes, with the page's reference, and lends the result.
 * NULL: the page has the error, so show its form again. */
const struct tl_json *tl_page_change(struct tl_page *page, const struct tl_operation *operation,
                                     struct tl_json *take_args);

#endif
