/* Describes the exports of the work list, and their results. */
#include "input.h"

#include "tl/worklist.h"

/* A reply is stored for repeats, so it must stay small. */
#define ROWS_DEFAULT 100
#define ROWS_MAX     1000

static const char *const channel_words[TL_WAYS] = {
    [TL_WAY_LETTERS] = "letters", [TL_WAY_CALLS] = "calls", [TL_WAY_EMAIL] = "email"};
static const struct tl_names channels = {channel_words, TL_WAYS};

static const struct tl_param export_params[] = {
    TL_PARAM("channel", "what you will do", WORD, .words = &channels, .required = true,
             .field = "way"),
    TL_PURPOSE_PARAM(true),
    TL_WORK_KINDS_PARAM,
    TL_PARAM("limit", "of rows; default: 100", NUMBER, .min = 1, .max = ROWS_MAX),
    TL_PARAM("deadline_days", "of letters: the time to pay; default: the policy's", NUMBER,
             .min = 1, .max = 365),
    TL_PARAM("again", "also rows that were exported before and have no result", FLAG),
    TL_PARAM_END};

static enum tl_status take(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const int64_t limit = tl_in_number(in, "limit");
    const struct tl_export_request request = {
        .way = tl_in_word(in, "channel"),
        .filter = {.kinds = tl_in_work_kinds(in),
                   .limited = true,
                   .limit = limit > 0 ? (uint64_t)limit : ROWS_DEFAULT},
        .deadline_days = (uint32_t)tl_in_number(in, "deadline_days"),
        .again = tl_in_flag(in, "again"),
        .requester = in->ref};

    return tl_export_take(ws, &request, sink, why);
}

static const struct tl_shape *export_shape(size_t index)
{
    return index < TL_WAYS ? &tl_export_shapes[index] : NULL;
}

const struct tl_operation tl_op_export = {
    .name = "export_work",
    .summary = "Take the calls, letters or emails that are due",
    .about = "It needs an Idempotency-Key. No other export gets these rows, and a repeat gets them "
             "again. Ask with new keys until no row comes, and post a result for each `reference`.",
    .params = export_params,
    .needs = TL_MAY_READ | TL_MAY_SUBMIT | TL_MAY_VAULT,
    .writes = true,
    .shapes = export_shape,
    .run = take};

static const struct tl_param result_params[] = {
    TL_PARAM("reference", "of an exported row", TEXT, .max = 63, .required = true),
    TL_PARAM("result",
             "such as sent, returned, no_answer, busy, voicemail, conversation, promise to pay, "
             "disputed, says paid or stop calling",
             TEXT, .required = true),
    TL_PARAM("date", "needed for a call or a reply; default: the day of the export", DAY),
    TL_PARAM("time", "the consumer's local time, such as 14:30:05; needed for a call", TEXT,
             .max = 16),
    TL_PARAM("promise_minor", "what was promised", NUMBER, .min = 1, .max = TL_AMOUNT_MINOR_MAX,
             .field = "promise"),
    TL_PARAM("promise_date", "and by when", DAY),
    TL_PARAM("says_paid_days", "how long `says paid` pauses reminders; default: 7", NUMBER,
             .min = 1, .max = 90),
    TL_PARAM_END};

static enum tl_status record(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_result_request request = {.reference = tl_in_text(in, "reference"),
                                              .result = tl_in_text(in, "result"),
                                              .date = tl_in_day(in, "date"),
                                              .time = tl_in_text(in, "time"),
                                              .promise_minor = tl_in_number(in, "promise_minor"),
                                              .promise_date = tl_in_day(in, "promise_date"),
                                              .says_paid_days =
                                                  (uint32_t)tl_in_number(in, "says_paid_days")};

    return tl_work_result(ws, &request, sink, why);
}

const struct tl_operation tl_op_result = {
    .name = "record_result",
    .summary = "Record what became of an exported call, letter or email",
    .about = "It counts for each debt in the row. A repeat has no effect.",
    .params = result_params,
    .needs = TL_MAY_READ | TL_MAY_SUBMIT,
    .writes = true,
    .shape = &tl_results_shape,
    .run = record};
