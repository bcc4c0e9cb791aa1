/* Describes the list for a scrub vendor, and its answer. */
#include "input.h"

#include "base/mem.h"
#include "intake/encoding.h"

#include "tl/scrub.h"

static const struct tl_param list_params[] = {
    TL_PARAM("list", "people is for deaths and bankruptcies, and has SSNs", WORD,
             .words = &tl_scrub_list_names, .required = true),
    TL_PURPOSE_PARAM(true), TL_PARAM_END};

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_scrub_list(ws, tl_in_word(in, "list"), tl_in_text(in, TL_PURPOSE), sink, why);
}

static const struct tl_shape *list_shape(size_t index)
{
    return index < TL_SCRUB_LISTS ? &tl_scrub_list_shapes[index] : NULL;
}

const struct tl_operation tl_op_scrub_list = {
    .name = "get_scrub_list",
    .summary = "List the consumers that you hold, for a vendor to check",
    .params = list_params,
    .needs = TL_MAY_READ | TL_MAY_VAULT,
    .shapes = list_shape,
    .run = list};

static const struct tl_param answer_params[] = {
    TL_PARAM("file", "the vendor's answer, as CSV or a workbook", TEXT, .required = true,
             .max = TL_SCRUB_FILE_MAX / 3 * 4, .is_file = true),
    TL_PARAM("record", "record the findings; default: only a preview", FLAG),
    TL_PARAM("columns", "headings that are not known, such as date_of_death=DOD1,match=none", TEXT,
             .max = 1000),
    TL_PARAM("sheet", "of a workbook; default: the one with the table", TEXT),
    TL_ENCODING_PARAM,
    TL_PURPOSE_PARAM(true),
    TL_PARAM_END};

static enum tl_status answer(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_scrub_request request = {.sheet = tl_in_text(in, "sheet"),
                                       .encoding = tl_in_text(in, "encoding"),
                                       .columns = tl_in_text(in, "columns"),
                                       .purpose = tl_in_text(in, TL_PURPOSE),
                                       .record = tl_in_flag(in, "record")};
    enum tl_status status = tl_in_file(in, "file", &request.file, why);

    if (status == TL_OK)
        status = tl_scrub_answer(ws, &request, sink, why);
    tl_mem_free((void *)request.file.ptr);
    return status;
}

const struct tl_operation tl_op_scrub_answer = {
    TL_CHANGE("record_scrub", answer, answer_params, &tl_scrub_shape, TL_MAY_VAULT),
    .summary = "Record a vendor's deaths, bankruptcies, moves and reassigned numbers",
    .about = "What is doubtful joins the replies that wait for a person. A repeat has no effect."};
