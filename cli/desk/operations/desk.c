/* Describes what a collector does during a call, and the collector's queue. */
#include "input.h"

#include "tl/calls.h"
#include "tl/debits.h"
#include "tl/outbox.h"
#include "tl/today.h"

/* ---- callbacks ---- */

static const struct tl_param callback_params[] = {
    TL_CASE_PARAM,
    TL_PARAM("time", "in the debtor's time zone, such as 14:30", TEXT, .max = 20, .required = true),
    TL_PARAM("on", "the day; default: the debtor's today", DAY),
    TL_PARAM("asked", "the debtor asked for this call", FLAG),
    TL_PARAM("staff", "the login of who calls; default: you", TEXT),
    TL_PARAM_END};

static enum tl_status set_callback(struct tl_workspace *ws, const struct tl_arguments *in,
                                   struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_callback_request request = {.case_name = tl_in_case(in),
                                                .on = tl_in_day(in, "on"),
                                                .time = tl_in_text(in, "time"),
                                                .asked = tl_in_flag(in, "asked"),
                                                .staff = tl_in_text(in, "staff")};

    return tl_callback_set(ws, &request, sink, why);
}

const struct tl_operation tl_op_callback = {
    TL_CHANGE("set_callback", set_callback, callback_params, &tl_callback_shape, 0),
    .summary = "Set or move a debt's callback"};

static const struct tl_param case_params[] = {TL_CASE_PARAM, TL_PARAM_END};

static enum tl_status cancel_callback(struct tl_workspace *ws, const struct tl_arguments *in,
                                      struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_case_name name = tl_in_case(in);

    return tl_callback_cancel(ws, &name, sink, why);
}

const struct tl_operation tl_op_callback_cancel = {
    TL_CHANGE("cancel_callback", cancel_callback, case_params, &tl_callback_shape, 0),
    .summary = "Cancel a debt's callback"};

static enum tl_status list_queue(struct tl_workspace *ws, const struct tl_arguments *in,
                                 struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *survey = NULL;
    enum tl_status status = tl_today_survey(ws, &survey, why);

    if (status == TL_OK)
        status = tl_next_queue(ws, survey, tl_in_text(in, "staff"), sink, why);
    tl_json_free(survey);
    return status;
}

const struct tl_operation tl_op_call_queue = {
    TL_LOOKUP("list_call_queue", list_queue,
              TL_PARAMS(TL_PARAM("staff", "the login of whose queue it is; default: yours", TEXT)),
              &tl_call_queue_shape),
    .summary = "List one person's callbacks and due calls"};

/* ---- messages ---- */

static const char *const way_words[] = {"email", "text"};
static const struct tl_names way_names = {way_words, 2};
#define MESSAGE_PARAMS                                                                             \
    TL_DEBTOR_PARAM, TL_PARAM("approve", "approve it too", FLAG), TL_PURPOSE_PARAM(true),          \
        TL_PARAM_END
static const struct tl_param link_params[] = {
    TL_CASE_PARAM, TL_PARAM("by", "how it goes", WORD, .words = &way_names, .required = true),
    MESSAGE_PARAMS};

static const char *const letter_words[] = {"balance", "validation_copy", "verification"};
static const struct tl_names letter_names = {letter_words, 3};
static const struct tl_param document_param =
    TL_PARAM("document", "a case and the number of its document", TEXT);
static const struct tl_param letter_params[] = {
    TL_CASE_PARAM, TL_PARAM("letter", "which one", WORD, .words = &letter_names, .required = true),
    TL_PARAM("documents", "to enclose with a verification, such as INV-1001:2", LIST,
             .element = &document_param, .max = TL_OUTBOX_FILES_MAX),
    MESSAGE_PARAMS};

static enum tl_status send_message(struct tl_workspace *ws, const struct tl_arguments *in,
                                   struct tl_sink *sink, struct tl_why *why)
{
    const char *letter = tl_in_text(in, "letter");
    const enum tl_way electronic = tl_in_word(in, "by") == 0 ? TL_WAY_EMAIL : TL_WAY_TEXTS;
    const struct tl_own_message message = {
        .target = {.name = tl_in_text(in, "case"), .kind = TL_TARGET_INVOICE},
        .on_request = letter != NULL ? letter : "pay_link",
        .way = letter != NULL ? TL_WAY_LETTERS : electronic,
        .debtor = (uint32_t)tl_in_number(in, "debtor"),
        .documents = tl_in(in, "documents"),
        .approve = tl_in_flag(in, "approve"),
        .ref = in->ref};

    return tl_outbox_write(ws, &message, sink, why);
}

const struct tl_operation tl_op_pay_link = {
    TL_CHANGE("send_pay_link", send_message, link_params, &tl_outbox_message_shape, 0),
    .summary = "Send a debtor the link to pay online"};
const struct tl_operation tl_op_letter = {
    TL_CHANGE("send_letter", send_message, letter_params, &tl_outbox_message_shape, 0),
    .summary = "Send a balance, a verification or a copy of the validation notice"};

/* ---- debits ---- */

const struct tl_operation tl_op_debit_script = {
    TL_LOOKUP("get_debit_script", tl_debit_script, case_params, &tl_debit_script_shape),
    .summary = "Get the words to read for a debit authorization by phone"};

static const struct tl_param phone_params[] = {
    TL_CASE_PARAM,
    TL_PARAM("account", "a routing number and an account number", TEXT, .max = 80,
             .required = true),
    TL_PARAM("savings", "it is a savings account", FLAG),
    TL_PARAM("recording", "your phone system's id of the recording in which the debtor agrees",
             TEXT, .max = TL_DEBIT_RECORDING_MAX, .required = true),
    TL_PARAM_END};

static enum tl_status authorize(struct tl_workspace *ws, const struct tl_arguments *in,
                                struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_debit_authorize_request request = {.target = tl_in_target(in),
                                                       .account = tl_in_text(in, "account"),
                                                       .savings = tl_in_flag(in, "savings"),
                                                       .recording = tl_in_text(in, "recording")};

    return tl_debit_authorize_by_phone(ws, &request, sink, why);
}

const struct tl_operation tl_op_debit_phone = {
    TL_CHANGE("authorize_debits_by_phone", authorize, phone_params, &tl_action_shape, TL_MAY_VAULT),
    .summary = "Record that a consumer has agreed to the debit script"};
