/* Describes the owner's review of what other parties recorded. */
#include "input.h"

#include "tl/reviews.h"

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_reviews(ws, &(struct tl_reviews_request){.undone = tl_in_flag(in, "undone")}, sink,
                      why);
}

const struct tl_operation tl_op_reviews = {
    TL_LOOKUP(
        "list_reviews", list,
        TL_PARAMS(TL_PARAM(
            "undone", "instead, your own entries that an owner undid in the last 14 days", FLAG)),
        &tl_reviews_shape),
    .summary = "List what other parties recorded on your debts"};

#define RECORD_PARAM(REQUIRED)                                                                     \
    TL_PARAM("record", "the entry's number on the ledger", NUMBER, .min = 1,                       \
             .max = TL_AMOUNT_MINOR_MAX, .required = (REQUIRED))

static const struct tl_param accept_params[] = {
    RECORD_PARAM(false),
    TL_PARAM("payments_of", "instead, all waiting payments that this member recorded", TEXT,
             .max = TL_MEMBER_ID_MAX),
    TL_PARAM_END};
static const struct tl_param undo_params[] = {
    RECORD_PARAM(true),
    TL_PARAM("reason",
             "why it is untrue, such as not-received; it goes on the ledger, and the entry's "
             "author sees it",
             TEXT, .max = TL_REVIEW_REASON_MAX, .required = true),
    TL_PARAM("names_nobody", "the reason has several words, and no personal data", FLAG),
    TL_PARAM_END};

static enum tl_status answer(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_review_answer request = {.record = tl_in_number(in, "record"),
                                             .payments_of = tl_in_text(in, "payments_of"),
                                             .reason = tl_in_text(in, "reason"),
                                             .not_personal = tl_in_flag(in, "names_nobody")};

    return tl_review_answer(ws, &request, sink, why);
}

const struct tl_operation tl_op_review_accept = {TL_ACTION("accept_entry", answer, accept_params),
                                                 .summary = "Accept what another party recorded"};
const struct tl_operation tl_op_review_undo = {TL_ACTION("undo_entry", answer, undo_params),
                                               .summary = "Undo what another party recorded"};
