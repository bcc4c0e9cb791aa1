/* Describes disputes, holds, facts about a consumer, complaints and placements. */
#include "input.h"

#include "actions/dispute_answers.h"

#include "tl/agency.h"
#include "tl/connections.h"
#include "tl/consumer.h"
#include "tl/member_names.h"

#define DISPUTE_PARAM                                                                              \
    TL_PARAM("dispute", "its reference, if an invoice has several", TEXT, .max = TL_EXT_REF_MAX,   \
             .may_be_empty = true)

static const struct tl_param dispute_params[] = {
    TL_TARGET_PARAMS,
    TL_AMOUNT_PARAM("of one invoice; default: all of it", false),
    TL_CURRENCY_PARAM,
    TL_PARAM("reason", "what the customer says; default: other", WORD,
             .words = &tl_dispute_reason_names),
    TL_PARAM("regime", "the law that applies; default: by the debt and its holder", WORD,
             .words = &tl_regime_names),
    TL_PARAM("written", "the dispute came in writing", FLAG),
    TL_ENTRY_PARAMS,
    TL_PARAM_END};

static enum tl_status dispute(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_dispute_request request = {.target = tl_in_target(in),
                                               .amount = tl_in_amount(in),
                                               .reason = tl_in_word(in, "reason"),
                                               .has_regime = tl_in(in, "regime") != NULL,
                                               .regime = tl_in_word(in, "regime"),
                                               .written = tl_in_flag(in, "written")};

    return tl_dispute(ws, &request, sink, why);
}

const struct tl_operation tl_op_dispute = {TL_ACTION("open_dispute", dispute, dispute_params),
                                           .summary = "Record a dispute, which stops collection"};

static const struct tl_param resolve_params[] = {
    TL_TARGET_PARAMS,
    TL_PARAM("outcome", "how it ended", WORD, .words = &tl_dispute_end_words, .required = true),
    TL_AMOUNT_PARAM("what an upheld dispute takes off; default: what was disputed", false),
    TL_CURRENCY_PARAM,
    DISPUTE_PARAM,
    TL_PARAM("explanation", "why, in words that the customer reads in the answer", TEXT),
    TL_PARAM("told", "you have answered the customer yourself, so no message goes out", FLAG),
    TL_ENTRY_PARAMS,
    TL_PARAM_END};

static enum tl_status resolve(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_dispute_end_request request = {.target = tl_in_target(in),
                                                   .outcome = tl_in_word(in, "outcome"),
                                                   .amount = tl_in_amount(in),
                                                   .dispute = tl_in_text(in, "dispute")};

    return tl_dispute_answer(
        ws, &request,
        &(struct tl_dispute_reply){tl_in_text(in, "explanation"), tl_in_flag(in, "told")}, sink,
        why);
}

const struct tl_operation tl_op_dispute_resolve = {
    TL_ACTION("resolve_dispute", resolve, resolve_params), .summary = "End a dispute"};

static enum tl_status verify(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_target target = tl_in_target(in);

    return tl_dispute_verify(ws, &target, tl_in_text(in, "dispute"), sink, why);
}

const struct tl_operation tl_op_dispute_verify = {
    TL_ACTION("verify_debt", verify, TL_PARAMS(TL_TARGET_PARAMS, DISPUTE_PARAM, TL_ENTRY_PARAMS)),
    .summary = "Record that you sent verification of a disputed debt"};

const struct tl_operation tl_op_creditor_request = {
    TL_ACTION("request_original_creditor", tl_creditor_request,
              TL_PARAMS(TL_CASE_PARAM, TL_ENTRY_PARAMS)),
    .summary = "Record a written request for the original creditor",
    .about = "Within the validation period, collection stops until you send verification."};

/* ---- holds ---- */

static const struct tl_param hold_params[] = {
    TL_TARGET_PARAMS,
    TL_PARAM("kind", "the kind of hold; default: manual", WORD, .words = &tl_hold_names),
    TL_ENTRY_PARAMS, TL_PARAM_END};

static enum tl_status hold(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_hold_request request = {.target = tl_in_target(in),
                                            .release = in->operation == &tl_op_hold_release,
                                            .has_kind = tl_in(in, "kind") != NULL,
                                            .kind = tl_in_word(in, "kind")};

    return tl_hold(ws, &request, sink, why);
}

const struct tl_operation tl_op_hold = {
    TL_ACTION("place_hold", hold, hold_params), .unit = TL_UNIT_CUSTOMER,
    .summary = "Stop collection of an invoice or a customer",
    .about = "A customer's hold also covers later invoices, and the jobs at its address."};
const struct tl_operation tl_op_hold_release = {
    TL_ACTION("release_hold", hold, hold_params), .unit = TL_UNIT_CUSTOMER,
    .summary = "Release a hold",
    .about = "The end of a customer's hold leaves those that were set on single invoices or jobs."};

/* ---- the consumer ---- */

#define FACT_PARAMS                                                                                \
    TL_TARGET_PARAMS,                                                                              \
        TL_PARAM("fact", "what you learned", WORD, .words = &tl_consumer_fact_names,               \
                 .required = true),                                                                \
        TL_DEBTOR_PARAM

static const struct tl_param report_params[] = {
    FACT_PARAMS,
    TL_PARAM("chapter", "of a bankruptcy; default: 7, or 13 on a joint debt", NUMBER, .min = 7,
             .max = 15),
    TL_PARAM("since", "the day of death, or the first of military service", DAY),
    TL_PARAM("until", "the last day of military service", DAY),
    TL_ENTRY_PARAMS,
    TL_PARAM_END};

static enum tl_status report(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_consumer_report_request request = {.who = tl_in_consumer(in),
                                                       .fact = tl_in_word(in, "fact"),
                                                       .chapter =
                                                           (uint32_t)tl_in_number(in, "chapter"),
                                                       .since = tl_in_day(in, "since"),
                                                       .until = tl_in_day(in, "until")};

    return tl_consumer_report(ws, &request, sink, why);
}

const struct tl_operation tl_op_consumer_report = {
    TL_ACTION("report_consumer_fact", report, report_params),
    .summary = "Record a death, a bankruptcy, an opt-out or a similar fact",
    .about = "It also protects the person's other debts, as far as the law reaches."};

static const struct tl_param undo_params[] = {FACT_PARAMS,
                                              TL_PARAM("reason", "why it no longer holds", WORD,
                                                       .words = &tl_consumer_undo_words,
                                                       .required = true),
                                              TL_ENTRY_PARAMS, TL_PARAM_END};

static enum tl_status undo(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_consumer_undo_request request = {tl_in_consumer(in), tl_in_word(in, "fact"),
                                                     tl_in_word(in, "reason")};

    return tl_consumer_undo(ws, &request, sink, why);
}

const struct tl_operation tl_op_consumer_undo = {
    TL_ACTION("withdraw_consumer_fact", undo, undo_params),
    .summary = "Withdraw an opt-out or another fact about a consumer"};

const struct tl_operation tl_op_consumer_waiting = {
    TL_LOOKUP("list_waiting_reports", tl_consumer_waiting, tl_no_params,
              &tl_consumer_waiting_shape),
    .summary = "List other owners' reports about a consumer that wait for your answer"};

static const struct tl_param verdict_params[] = {
    TL_CASE_PARAM,
    TL_PARAM("report", "its number in the list; default: the only one", NUMBER, .min = 1,
             .max = UINT32_MAX),
    TL_DEBTOR_PARAM, TL_REF_PARAMS, TL_PARAM_END};

static enum tl_status verdict(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_consumer_answer_request request = {tl_in_consumer(in),
                                                       (uint32_t)tl_in_number(in, "report"),
                                                       in->operation == &tl_op_consumer_confirm};

    return tl_consumer_answer(ws, &request, sink, why);
}

const struct tl_operation tl_op_consumer_confirm = {
    TL_ACTION("confirm_report", verdict, verdict_params),
    .summary = "Confirm another owner's report about a consumer",
    .about = "It then has its full effect on all of the owner's debts of that person."};
const struct tl_operation tl_op_consumer_reject = {
    TL_ACTION("reject_report", verdict, verdict_params),
    .summary = "Reject another owner's report about a consumer",
    .about = "Contact resumes on all of the owner's debts of that person."};

/* ---- complaints ---- */

static const struct tl_param complaint_params[] = {
    TL_CASE_PARAM,
    TL_PARAM("from",
             "who complained, or privacy for a request about personal data; default: consumer",
             WORD, .words = &tl_complainant_names),
    TL_PARAM("answer_by", "the deadline; default: in 15 days", DAY), TL_ENTRY_PARAMS, TL_PARAM_END};
static const struct tl_param answer_params[] = {TL_CASE_PARAM,
                                                TL_PARAM("complaint",
                                                         "its reference, if several are open", TEXT,
                                                         .max = TL_EXT_REF_MAX, .field = "ref"),
                                                TL_DATE_PARAM, TL_PARAM_END};

static enum tl_status complaint(struct tl_workspace *ws, const struct tl_arguments *in,
                                struct tl_sink *sink, struct tl_why *why)
{
    struct tl_complaint_request request = {.target = tl_in_target(in),
                                           .answer = in->operation == &tl_op_complaint_answer,
                                           .from = tl_in_word(in, "from"),
                                           .answer_by = tl_in_day(in, "answer_by")};

    if (request.answer)
        request.target.ref = tl_in_text(in, "complaint");
    return tl_complaint(ws, &request, sink, why);
}

#define COMPLAINT                                                                                  \
    .needs = TL_MAY_READ | TL_MAY_SUBMIT, .writes = true, .shape = &tl_complaint_shape,            \
    .run = complaint
const struct tl_operation tl_op_complaint = {.name = "record_complaint",
                                             .summary = "Record a complaint",
                                             .params = complaint_params,
                                             COMPLAINT};
const struct tl_operation tl_op_complaint_answer = {.name = "answer_complaint",
                                                    .summary = "Record the answer to a complaint",
                                                    .params = answer_params,
                                                    COMPLAINT};

/* ---- placements ---- */

static const char *const step_words[] = {
    [TL_PLACE_OFFER] = "offer",   [TL_PLACE_ANNOUNCE] = "announce_recall",
    [TL_PLACE_RECALL] = "recall", [TL_PLACE_ACCEPT] = "accept",
    [TL_PLACE_REJECT] = "reject", [TL_PLACE_KEEP] = "keep",
    [TL_PLACE_RETURN] = "return"};
static const struct tl_names steps = {step_words, TL_COUNT(step_words)};

static const struct tl_param placement_params[] = {
    TL_TARGET_PARAMS,
    TL_PARAM("step", "the owner takes the first three steps, and the agency the others", WORD,
             .words = &steps, .required = true),
    TL_PARAM("agency", "of an offer: the member's id, or a guest's name", TEXT,
             .max = TL_PARTY_TEXT_MAX),
    TL_PARAM("terms", "of an offer: the policy's commission terms; default: the agency's", TEXT),
    TL_PARAM("reason", "of a return", WORD, .words = &tl_return_reason_names),
    TL_PARAM("all", "accept or reject every open offer, and name none", FLAG),
    TL_ENTRY_PARAMS,
    TL_PARAM_END};

static enum tl_status placement(struct tl_workspace *ws, const struct tl_arguments *in,
                                struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_placement_request request = {.target = tl_in_target(in),
                                                 .step = tl_in_word(in, "step"),
                                                 .all = tl_in_flag(in, "all"),
                                                 .agency = tl_in_text(in, "agency"),
                                                 .terms = tl_in_text(in, "terms"),
                                                 .reason = tl_in_word(in, "reason")};
    enum tl_status status;

    if ((request.step == TL_PLACE_RETURN) != (tl_in(in, "reason") != NULL))
        return tl_why_field(why, TL_ERR_USAGE, "reason",
                            "a return needs a reason, and no other step takes one");
    if ((request.step == TL_PLACE_OFFER) != (request.agency != NULL) ||
        (request.agency == NULL && request.terms != NULL))
        return tl_why_field(why, TL_ERR_USAGE, "agency",
                            "an offer needs an agency, and no other step takes one, or terms");
    status = request.step == TL_PLACE_OFFER && request.target.name != NULL
                 ? tl_connect_recheck(ws, request.target.name, why)
                 : TL_OK;
    return status == TL_OK ? tl_placement(ws, &request, sink, why) : status;
}

const struct tl_operation tl_op_placement = {
    TL_ACTION("change_placement", placement, placement_params),
    .summary = "Offer a debt to an agency, or accept, return or recall it"};

static enum tl_status standing(struct tl_workspace *ws, const struct tl_arguments *in,
                               struct tl_sink *sink, struct tl_why *why)
{
    return tl_placement_standing(ws, !tl_in_flag(in, "end"), sink, why);
}

const struct tl_operation tl_op_placement_standing = {
    TL_CHANGE("accept_future_placements", standing,
              TL_PARAMS(TL_PARAM("end", "answer each offer by hand again", FLAG)), &tl_post_shape,
              0),
    .summary = "Accept every future offer to your agency, or end that"};
