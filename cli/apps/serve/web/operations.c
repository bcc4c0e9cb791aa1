/* Runs operations for pages, with arguments from the request. */
#include "operations.h"

#include "keys/run.h"
#include "workspace/inside.h"

#include "tl/proofs.h"

#include <inttypes.h>

struct tl_json *tl_page_args(struct tl_page *page, const struct tl_operation *operation,
                             const char *names)
{
    struct tl_json *args = tl_json_object();

    for (const struct tl_param *p = operation->params; p->name != NULL; p++) {
        struct tl_upload file;

        if (!tl_param_is_among(p, names))
            continue;
        if (p->is_file && tl_page_upload(page, p->name, &file))
            tl_json_set(args, p->name, tl_json_base64(file.bytes));
        else if (tl_page_value(page, p->name) != NULL)
            tl_json_set(args, p->name, tl_param_from_text(p, tl_page_value(page, p->name)));
    }
    return args;
}

/* Where the result goes, and whether the node must first confirm the key. */
struct running {
    struct tl_sink *sink;
    FILE *file;
    bool with_node;
};

static enum tl_status run(struct tl_page *page, const struct tl_operation *operation,
                          struct tl_json *take_args, struct running how, struct tl_why *why)
{
    struct tl_json *args = take_args != NULL ? take_args : tl_json_object();
    const struct tl_arguments in = {.operation = operation,
                                    .args = args,
                                    .ref = operation->writes ? tl_page_ref(page) : NULL,
                                    .typed = operation->writes};
    enum tl_status status = tl_operation_check(&in, why);

    if (status == TL_OK)
        status = how.with_node || tl_workspace_guest(page->ws) != 0
                     ? tl_serve_run(page->ws, &in, how.sink, how.file, why)
                     : tl_operation_call(page->ws, &in, how.sink, why);
    tl_json_free(args);
    return status;
}

enum tl_status tl_page_run(struct tl_page *page, const struct tl_operation *operation,
                           struct tl_json *take_args, struct tl_sink *sink, struct tl_why *why)
{
    return run(page, operation, take_args, (struct running){.sink = sink}, why);
}

const struct tl_json *tl_page_ask(struct tl_page *page, const struct tl_operation *operation,
                                  struct tl_json *take_args)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};

    return tl_page_is_ok(page, tl_page_run(page, operation, take_args, sink, &why), &why)
               ? tl_sink_tree_value(sink)
               : NULL;
}

bool tl_page_download(struct tl_page *page, const struct tl_operation *operation,
                      struct tl_json *take_args, const char *name)
{
    const struct running how =
        operation->media != NULL
            ? (struct running){.file = tl_page_file(page, operation->media, name),
                               .with_node = true}
            : (struct running){.sink = tl_page_csv(page, name)};
    struct tl_why why = {0};

    return tl_page_is_ok(page, run(page, operation, take_args, how, &why), &why);
}

/* A record that the key may not see looks like one that does not exist.  The explorer of an export
 * has no key to confirm, so this does without tl_page_download. */
void tl_page_receipt(struct tl_page *page)
{
    const int64_t record = tl_page_number(page, "record", -1);
    struct tl_proven_receipt receipt = {.facts = NULL};
    struct tl_why why = {0};
    const enum tl_status status = record >= 0
                                      ? tl_prove_record(page->ws, (uint64_t)record, &receipt, &why)
                                      : TL_ERR_NOT_FOUND;
    char name[48];

    TL_FORMAT(name, "record-%" PRId64 ".receipt", record);
    if (tl_page_is_ok(page, status == TL_ERR_DENIED ? TL_ERR_NOT_FOUND : status, &why))
        (void)fwrite(receipt.bytes.ptr, 1, receipt.bytes.len,
                     tl_page_file(page, tl_op_record_receipt.media, name));
    tl_proven_receipt_free(&receipt);
}

const struct tl_json *tl_page_change(struct tl_page *page, const struct tl_operation *operation,
                                     struct tl_json *take_args)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_why why = {0};
    const enum tl_status status =
        run(page, operation, take_args, (struct running){.sink = sink, .with_node = true}, &why);

    /* With this verdict the result says which part is missing, and the library has warned of it. */
    if (status == TL_OK ||
        (status == TL_ERR_PARTIAL && why.text[0] == '\0' && tl_sink_tree_value(sink) != NULL))
        return tl_sink_tree_value(sink);
    tl_page_error_of(page, status, &why);
    return NULL;
}
