/* Describes the work lists and the reports. */
#include "input.h"

#include "pipeline/list.h"

#include "tl/reports.h"
#include "tl/worklist.h"

static const char *kind_word(size_t index)
{
    return tl_work_kind_word((uint8_t)index);
}

const struct tl_param tl_work_kind_param =
    TL_PARAM("kind", "", WORD, .word_at = kind_word, .max = TL_WORK_COURT);

uint32_t tl_in_work_kinds(const struct tl_arguments *in)
{
    const struct tl_json *words = tl_in(in, "kind");
    uint32_t kinds = 0;
    uint8_t bit;

    TL_EACH_ITEM (word, words)
        if (tl_param_find(&tl_work_kind_param, tl_json_chars(word), &bit))
            kinds |= TL_WORK_KIND(bit);
    return kinds;
}

static enum tl_status work(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_work_list(ws, &(struct tl_work_filter){.kinds = tl_in_work_kinds(in)}, sink, why);
}

const struct tl_operation tl_op_work = {
    TL_LOOKUP("list_work", work, TL_PARAMS(TL_WORK_KINDS_PARAM), &tl_work_shape),
    .summary = "List what is due"};
const struct tl_operation tl_op_work_next = {
    TL_LOOKUP("list_next_steps", tl_work_next, tl_no_params, &tl_work_next_shape),
    .summary = "List each open debt's next step, or why it waits"};
const struct tl_operation tl_op_approvals = {
    TL_LOOKUP("list_approvals", tl_work_approvals, tl_no_params, &tl_approvals_shape),
    .summary = "List the proposals and offers that wait for your answer"};
const struct tl_operation tl_op_totals = {
    TL_LOOKUP("get_totals", tl_totals, tl_no_params, &tl_totals_shape),
    .summary = "Get the debits and credits of the general ledger accounts"};

/* ---- reports ---- */

static const char *report_word(size_t index)
{
    return tl_report_info((enum tl_report_kind)index)->name;
}

/* Each report and grouping that exists, in turn. */
static const struct tl_shape *report_shapes(size_t index)
{
    for (unsigned report = 0; report < TL_REPORT_KINDS; report++) {
        for (unsigned by = 0; by < TL_REPORT_GROUPINGS; by++) {
            const struct tl_shape *shape = tl_report_shape(report, by);

            if (shape != NULL && index-- == 0)
                return shape;
        }
    }
    return NULL;
}

static const struct tl_param band = TL_PARAM("band", "", NUMBER, .min = 1, .max = 100000);
static const struct tl_param report_params[] = {
    TL_PARAM("report", "its name", WORD, .word_at = report_word, .max = TL_REPORT_KINDS - 1u,
             .required = true),
    TL_PARAM("by", "of aging, productivity and portfolio: the grouping", WORD,
             .words = &tl_report_by_words),
    TL_PARAM("since", "on or after", DAY),
    TL_PARAM("until", "on or before", DAY),
    TL_PARAM("within", "of timers: days ahead; default: 30", NUMBER, .max = TL_REPORT_WITHIN_MAX),
    TL_PARAM("bands", "of aging: the last day of each band", LIST, .element = &band,
             .max = TL_BANDS_MAX),
    TL_PARAM_END};

static enum tl_status report(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_json *bands = tl_in(in, "bands");
    const struct tl_day since = tl_in_day(in, "since");
    const struct tl_day until = tl_in_day(in, "until");
    struct tl_report_request request = {.report = tl_in_word(in, "report"),
                                        .by = tl_in_word(in, "by"),
                                        .has_since = since.given,
                                        .since = since.days,
                                        .has_until = until.given,
                                        .until = until.days,
                                        .has_within = tl_in(in, "within") != NULL,
                                        .within = (uint32_t)tl_in_number(in, "within")};
    int64_t last_day;

    while (tl_json_number(tl_json_at(bands, request.bands.count), &last_day))
        request.bands.last_day[request.bands.count++] = (uint32_t)last_day;
    return tl_report(ws, &request, sink, why);
}

const struct tl_operation tl_op_report = {
    TL_LOOKUP("get_report", report, report_params, NULL), .shapes = report_shapes,
    .summary = "Run a report",
    .about = "A parameter that would have no effect on the report is refused."};
