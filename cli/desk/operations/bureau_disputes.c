/* Describes a credit bureau's dispute, from its opening to the certification of a deleted item. */
#include "input.h"

#include "base/mem.h"

#include "tl/bureau_disputes.h"

#define FILE_TEXT_MAX (((20 << 20) / 3 + 1) * 4) /* 20 MiB in base64 */
#define DISPUTE_PARAM                                                                              \
    TL_PARAM("dispute", "the number of the dispute's record", NUMBER, .required = true, .min = 1,  \
             .max = TL_AMOUNT_MINOR_MAX)
#define TRADELINE_PARAM(REQUIRED)                                                                  \
    TL_PARAM("tradeline",                                                                          \
             "the account number as it was reported, the client account number, or the case id",   \
             TEXT, .required = (REQUIRED), .max = TL_NAME_MAX, .field = "name")
#define FURNISHER_PARAM                                                                            \
    TL_PARAM("furnisher", "the member that reported it", TEXT, .max = TL_MEMBER_ID_MAX)
#define PAPERS_PARAMS                                                                              \
    TL_PARAM("code", "the dispute code of three digits, such as 001", TEXT, .max = 3),             \
        TL_PARAM("words", "what the consumer said or wrote", LINES, .max = TL_DISPUTE_WORDS_MAX),  \
        TL_PARAM("name", "the file's name", TEXT),                                                 \
        TL_PARAM("file", "a document from the consumer, in base64", TEXT, .max = FILE_TEXT_MAX,    \
                 .is_file = true),                                                                 \
        TL_PARAM("date", "the day on which the bureau received it; default: today", DAY)

static struct tl_day date_of(const struct tl_arguments *in)
{
    const struct tl_day date = tl_in_day(in, "date");

    return date.given ? date : in->today;
}

static struct tl_dispute_name name_of(const struct tl_arguments *in)
{
    return (struct tl_dispute_name){
        .dispute = (uint64_t)tl_in_number(in, "dispute"),
        .tradeline = {{tl_in_text(in, "tradeline"), in->map}, tl_in_text(in, "furnisher")},
        .control = tl_in_text(in, "control")};
}

/* ---- reading ---- */

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_dispute_filter filter = {.state = tl_in_word(in, "state"),
                                             .tradeline = name_of(in).tradeline};

    return tl_bureau_dispute_list(ws, &filter, sink, why);
}

const struct tl_operation tl_op_bureau_disputes = {
    TL_LOOKUP(
        "list_bureau_disputes", list,
        TL_PARAMS(TL_PARAM("state", "to_tell: the consumer has not heard the result; default: open",
                           WORD, .words = &tl_dispute_state_names),
                  TRADELINE_PARAM(false), FURNISHER_PARAM),
        &tl_bureau_disputes_shape),
    .summary = "List the disputes between bureaus and furnishers"};

static enum tl_status show(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_dispute_name name = name_of(in);

    return tl_bureau_dispute_show(ws, &name, tl_in_text(in, TL_PURPOSE), sink, why);
}

const struct tl_operation tl_op_bureau_dispute = {
    TL_LOOKUP("get_bureau_dispute", show, TL_PARAMS(DISPUTE_PARAM, TL_PURPOSE_PARAM(false)),
              &tl_bureau_dispute_shape),
    .summary = "Get a bureau's dispute, with the consumer's words and the corrections"};

static enum tl_status download(struct tl_workspace *ws, const struct tl_arguments *in, FILE *to,
                               struct tl_why *why)
{
    const struct tl_dispute_name name = name_of(in);

    return tl_bureau_dispute_document(ws, &name, (uint32_t)tl_in_number(in, "document"),
                                      tl_in_text(in, TL_PURPOSE), to, why);
}

const struct tl_operation tl_op_bureau_dispute_document = {
    .name = "get_bureau_dispute_document",
    .summary = "Get a document that the consumer sent with a dispute",
    .params = TL_PARAMS(DISPUTE_PARAM,
                        TL_PARAM("document", "its number in the dispute", NUMBER, .required = true,
                                 .min = 1, .max = UINT16_MAX),
                        TL_PURPOSE_PARAM(true)),
    .needs = TL_MAY_READ | TL_MAY_VAULT,
    .media = "application/octet-stream",
    .run_file = download};

const struct tl_operation tl_op_barred_tradelines = {
    TL_LOOKUP("list_barred_tradelines", tl_barred_tradelines, tl_no_params,
              &tl_barred_tradelines_shape),
    .summary = "List the debts that are not reported again without a certification"};

/* ---- the bureau's side ---- */

static enum tl_status open_or_add(struct tl_workspace *ws, const struct tl_arguments *in,
                                  struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_dispute_name name = name_of(in);
    const char *file_name = tl_in_text(in, "name");
    struct tl_dispute_papers papers = {.code = tl_in_text(in, "code"),
                                       .words = tl_in_text(in, "words"),
                                       .file_count = tl_in(in, "file") != NULL,
                                       .name = {file_name != NULL ? file_name : "document"},
                                       .received = date_of(in)};
    enum tl_status status =
        papers.file_count != 0 ? tl_in_file(in, "file", &papers.content[0], why) : TL_OK;

    if (status != TL_OK)
        return status;
    status = name.dispute != 0
                 ? tl_bureau_dispute_add(ws, &name, &papers, sink, why)
                 : tl_bureau_dispute_open(ws, &name, tl_in_word(in, "reason"), &papers, sink, why);
    tl_mem_free((void *)papers.content[0].ptr);
    return status;
}

static const struct tl_param open_params[] = {
    TRADELINE_PARAM(true),
    FURNISHER_PARAM,
    TL_PARAM("reason", "what is disputed; default: other", WORD, .words = &tl_dispute_reason_names),
    TL_PARAM("control", "the bureau's control number, which goes on the ledger; default: a new one",
             TEXT, .max = TL_EXT_REF_MAX),
    PAPERS_PARAMS,
    TL_PARAM_END};

const struct tl_operation tl_op_bureau_dispute_open = {
    TL_CHANGE("open_bureau_dispute", open_or_add, open_params, &tl_bureau_dispute_done_shape,
              TL_MAY_VAULT),
    .summary = "Pass a consumer's dispute on to the furnisher"};
const struct tl_operation tl_op_bureau_dispute_add = {
    TL_CHANGE("add_to_bureau_dispute", open_or_add, TL_PARAMS(DISPUTE_PARAM, PAPERS_PARAMS),
              &tl_bureau_dispute_done_shape, TL_MAY_VAULT),
    .summary = "Pass on more from the consumer, which extends the deadline"};

static enum tl_status told(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_dispute_name name = name_of(in);

    return tl_bureau_dispute_told(ws, &name, date_of(in), sink, why);
}

const struct tl_operation tl_op_bureau_dispute_told = {
    TL_CHANGE("record_consumer_told", told, TL_PARAMS(DISPUTE_PARAM, TL_DATE_PARAM),
              &tl_bureau_dispute_done_shape, 0),
    .summary = "Record that the bureau has told the consumer the result"};

/* ---- the furnisher's side ---- */

static const struct tl_param value_param = TL_PARAM(
    "value", "a date is YYYY-MM-DD, and an amount is whole dollars", TEXT, .may_be_empty = true);
static const struct tl_param answer_params[] = {
    DISPUTE_PARAM,
    TL_PARAM("outcome", "the result of the investigation", WORD, .required = true,
             .words = &tl_acdv_outcome_names),
    TL_PARAM("corrected_minor", "with modified: what is taken off the balance, in cents", NUMBER,
             .max = TL_AMOUNT_MINOR_MAX),
    TL_PARAM("corrections", "with modified: the right values by Metro 2 field, such as DateOpened",
             MAP, .element = &value_param, .max = 64),
    TL_DATE_PARAM,
    TL_PARAM_END};

static enum tl_status answer(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_dispute_name name = name_of(in);
    const struct tl_dispute_answer said = {.outcome = tl_in_word(in, "outcome"),
                                           .corrected_minor = tl_in_number(in, "corrected_minor"),
                                           .corrections = tl_in(in, "corrections"),
                                           .date = date_of(in)};

    return tl_bureau_dispute_answer(ws, &name, &said, sink, why);
}

const struct tl_operation tl_op_bureau_dispute_answer = {
    TL_CHANGE("answer_bureau_dispute", answer, answer_params, &tl_bureau_dispute_done_shape,
              TL_MAY_VAULT),
    .summary = "Answer a bureau's dispute of your tradeline"};

/* ---- a tradeline ---- */

static enum tl_status step(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_dispute_name name = name_of(in);
    enum tl_tradeline_step which =
        tl_in_flag(in, "not_fraud") ? TL_TRADELINE_CERTIFY_NOT_FRAUD : TL_TRADELINE_CERTIFY;

    if (in->operation == &tl_op_tradeline_block)
        which = TL_TRADELINE_BLOCK;
    else if (in->operation == &tl_op_tradeline_rescind)
        which = TL_TRADELINE_RESCIND;
    return tl_tradeline_step(ws, &name.tradeline, which, date_of(in), sink, why);
}

static const struct tl_param block_params[] = {TRADELINE_PARAM(true), TL_DATE_PARAM, TL_PARAM_END};

const struct tl_operation tl_op_tradeline_block = {
    TL_CHANGE("block_tradeline", step, block_params, &tl_post_shape, 0),
    .summary = "Block a tradeline for identity theft, which holds the debt"};
const struct tl_operation tl_op_tradeline_rescind = {
    TL_CHANGE("rescind_tradeline_block", step, block_params, &tl_post_shape, 0),
    .summary = "Rescind a bureau's block, which lifts its hold"};
const struct tl_operation tl_op_tradeline_certify = {
    TL_CHANGE("certify_tradeline", step,
              TL_PARAMS(TRADELINE_PARAM(true),
                        TL_PARAM("not_fraud",
                                 "the answer delete_fraud was wrong; this lifts its hold", FLAG),
                        TL_DATE_PARAM),
              &tl_post_shape, 0),
    .summary = "Certify a deleted item as complete and accurate, to report it again"};
