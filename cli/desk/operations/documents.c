/* Describes the documents of a case. */
#include "input.h"

#include "base/mem.h"

#include "tl/attachments.h"

#define FILE_TEXT_MAX (((20 << 20) / 3 + 1) * 4) /* 20 MiB in base64 */
#define DOCUMENT_PARAM                                                                             \
    TL_PARAM("document", "its number in the list", NUMBER, .required = true, .min = 1,             \
             .max = UINT16_MAX, .field = "number")

static const struct tl_param attach_params[] = {
    TL_CASE_PARAM, TL_PARAM("name", "the file's name", TEXT, .required = true),
    TL_PARAM("file", "its content, in base64", TEXT, .required = true, .max = FILE_TEXT_MAX,
             .is_file = true),
    TL_PARAM("kind", "contract, statement, judgment, bill_of_sale, letter or other", TEXT,
             .required = true, .max = 20),
    TL_PARAM_END};

static enum tl_status attach(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const char *name = tl_in_text(in, "name");
    struct tl_bytes content;
    const struct tl_attach_request request = {.case_name = tl_in_case(in),
                                              .kind = tl_in_text(in, "kind"),
                                              .files = &name,
                                              .file_count = 1,
                                              .contents = &content};
    enum tl_status status = tl_in_file(in, "file", &content, why);

    if (status == TL_OK)
        status = tl_attach(ws, &request, sink, why);
    tl_mem_free((void *)content.ptr);
    return status;
}

const struct tl_operation tl_op_document_add = {
    TL_CHANGE("add_document", attach, attach_params, &tl_attach_shape, TL_MAY_VAULT),
    .summary = "Add a document to a case"};

static struct tl_attachment_request request_of(const struct tl_arguments *in)
{
    return (struct tl_attachment_request){.case_name = tl_in_case(in),
                                          .number = (uint32_t)tl_in_number(in, "document")};
}

static enum tl_status list_or_withdraw(struct tl_workspace *ws, const struct tl_arguments *in,
                                       struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_attachment_request request = request_of(in);

    return in->operation->writes ? tl_attachment_withdraw(ws, &request, sink, why)
                                 : tl_attachments(ws, &request, sink, why);
}

const struct tl_operation tl_op_documents = {
    TL_LOOKUP("list_documents", list_or_withdraw, TL_PARAMS(TL_CASE_PARAM, TL_PURPOSE_PARAM(true)),
              &tl_attachments_shape),
    .summary = "List a case's documents"};
const struct tl_operation tl_op_document_withdraw = {
    TL_CHANGE("withdraw_document", list_or_withdraw, TL_PARAMS(TL_CASE_PARAM, DOCUMENT_PARAM),
              &tl_post_shape, TL_MAY_VAULT),
    .summary = "Destroy a document that was added in error"};

static const struct tl_param get_params[] = {TL_CASE_PARAM, DOCUMENT_PARAM, TL_PURPOSE_PARAM(true),
                                             TL_PARAM_END};

static enum tl_status download(struct tl_workspace *ws, const struct tl_arguments *in, FILE *to,
                               struct tl_why *why)
{
    struct tl_attachment_request request = request_of(in);

    request.purpose = tl_in_text(in, TL_PURPOSE);
    request.to = to;
    return tl_attachment_get(ws, &request, TL_UNSEEN, why);
}

const struct tl_operation tl_op_document = {.name = "get_document",
                                            .summary = "Get a document of a case",
                                            .params = get_params,
                                            .needs = TL_MAY_READ | TL_MAY_VAULT,
                                            .media = "application/octet-stream",
                                            .run_file = download};
