/* Describes an agency's closed files. */
#include "tl/closed_files.h"

#include "input.h"

static const struct tl_param list_params[] = {
    TL_PARAM("find", "an account number; with a purpose also a name, phone or email", TEXT),
    TL_PARAM("skip", "omit so many files; a result has up to 50", NUMBER, .max = INT32_MAX),
    TL_PURPOSE_PARAM(false), TL_PARAM_END};

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_closed_files_request request = {.text = tl_in_text(in, "find"),
                                                    .purpose = tl_in_text(in, TL_PURPOSE),
                                                    .offset = (size_t)tl_in_number(in, "skip")};

    return tl_closed_files(ws, &request, sink, why);
}

const struct tl_operation tl_op_closed_files = {
    TL_LOOKUP("list_closed_files", list, list_params, &tl_closed_files_shape),
    .summary = "List or search the files of debts that left the agency"};

static struct tl_closed_file_request request_of(const struct tl_arguments *in)
{
    return (struct tl_closed_file_request){.name = tl_in_case(in),
                                           .purpose = tl_in_text(in, TL_PURPOSE),
                                           .document = (uint32_t)tl_in_number(in, "document")};
}

static enum tl_status show(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_closed_file_request request = request_of(in);

    return tl_closed_file(ws, &request, sink, why);
}

const struct tl_operation tl_op_closed_file = {
    TL_LOOKUP("get_closed_file", show, TL_PARAMS(TL_CASE_PARAM, TL_PURPOSE_PARAM(false)),
              &tl_closed_file_shape),
    .summary = "Get the file of a debt that left the agency"};

static const struct tl_param export_params[] = {
    TL_CASE_PARAM,
    TL_PARAM("document", "instead, the document with this number in the file", NUMBER, .min = 1,
             .max = UINT16_MAX),
    TL_PURPOSE_PARAM(true), TL_PARAM_END};

static enum tl_status write_copy(struct tl_workspace *ws, const struct tl_arguments *in, FILE *to,
                                 struct tl_why *why)
{
    const struct tl_closed_file_request request = request_of(in);

    return tl_closed_file_write(ws, &request, to, why);
}

const struct tl_operation tl_op_closed_file_export = {
    .name = "export_closed_file",
    .summary = "Get a closed file as text, or one of its documents",
    .params = export_params,
    .needs = TL_MAY_READ | TL_MAY_VAULT,
    .media = "application/octet-stream",
    .run_file = write_copy};
