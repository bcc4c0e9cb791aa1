/* Describes the switch of sending, its log, its stop list, and what staff settle in it. */
#include "input.h"

#include "base/tell.h"
#include "result/emit.h"
#include "workspace/find_case.h"
#include "workspace/inside.h"

#include "tl/consumer.h"
#include "tl/messages.h"

static const struct tl_column done_columns[] = {TL_COLUMN("done", "done", FLAG), TL_COLUMN_END};
const struct tl_shape tl_done_shape = {"send.done", "Done", {{.columns = done_columns}}};

enum tl_status tl_op_done(enum tl_status status, struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *row;

    if (status != TL_OK)
        return status;
    row = TL_OBJECT(TL_BOOL("done", true));
    return tl_emit(sink, &tl_done_shape, &row, why);
}

enum tl_status tl_op_recorded(struct tl_workspace *ws, enum tl_status status, struct tl_sink *sink,
                              struct tl_why *why)
{
    struct tl_why cause = {0};
    enum tl_status recorded;

    if (status != TL_OK)
        return status;
    recorded = tl_messages_record(ws, &cause);
    if (recorded == TL_ERR_PARTIAL)
        tl_warn(tl_workspace_listener(ws), cause.field, "%s", cause.text);
    else if (recorded != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL,
                "the ledger gets this with the sender's next pass: %s", cause.text);
    status = tl_op_done(TL_OK, sink, why);
    return status == TL_OK && recorded == TL_ERR_PARTIAL ? recorded : status;
}

static const struct tl_param switch_params[] = {
    TL_PARAM("on", "false stops all messages at once; true lets them go out again", FLAG,
             .required = true),
    TL_PARAM_END};

static enum tl_status turn(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_op_done(tl_send_switch(ws, tl_in_flag(in, "on"), why), sink, why);
}

const struct tl_operation tl_op_send_switch = {
    TL_CHANGE("switch_sending", turn, switch_params, &tl_done_shape, 0),
    .summary = "Pause or resume sending"};

static const struct tl_param status_params[] = {TL_PURPOSE_PARAM(true), TL_PARAM_END};

const struct tl_operation tl_op_send_status = {
    TL_LOOKUP("get_sending_status", tl_send_status, status_params, &tl_send_status_shape),
    .summary = "Get what went out today, and what needs a person"};
const struct tl_operation tl_op_send_waiting = {
    TL_LOOKUP("list_unsent_steps", tl_send_waiting, status_params, &tl_send_waiting_shape),
    .summary = "List the due steps that were not sent, with the reasons"};

static const struct tl_param log_params[] = {
    TL_OPTIONAL_CASE_PARAM,
    TL_PARAM("since", "the first day; default: today, unless a case or state is given", DAY),
    TL_PARAM("state", "only messages in this state, such as unclear or bounced", TEXT, .max = 20),
    TL_PURPOSE_PARAM(true), TL_PARAM_END};

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_message_filter filter = {.case_name = tl_in_case(in),
                                             .since = tl_in_day(in, "since"),
                                             .state = tl_in_text(in, "state")};

    return tl_message_log(ws, &filter, sink, why);
}

const struct tl_operation tl_op_messages = {
    TL_LOOKUP("list_messages", list, log_params, &tl_message_log_shape),
    .summary = "List the messages that were sent, and what became of each"};

#define ID_PARAM(NAME)                                                                             \
    TL_PARAM(NAME, "its id, or the first six or more characters", TEXT, .required = true,          \
             .field = "id")

static enum tl_status show(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_message_show(ws, tl_in_text(in, "message"), NULL, sink, why);
}

const struct tl_operation tl_op_message = {
    TL_LOOKUP("get_message", show, TL_PARAMS(ID_PARAM("message"), TL_PURPOSE_PARAM(true)),
              &tl_message_shape),
    .summary = "Get the words of a message or a reply"};

static const struct tl_param resolve_params[] = {
    ID_PARAM("message"),
    TL_PARAM("sent", "whether it left; if not, its step is due again", FLAG, .required = true),
    TL_PARAM_END};

static enum tl_status resolve(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    const bool sent = tl_in_flag(in, "sent");
    const enum tl_status status = tl_message_resolve(ws, tl_in_text(in, "message"), sent, why);

    return sent ? tl_op_recorded(ws, status, sink, why) : tl_op_done(status, sink, why);
}

const struct tl_operation tl_op_message_resolve = {
    TL_CHANGE("resolve_message", resolve, resolve_params, &tl_done_shape, 0),
    .summary = "Say whether an unclear message left"};

static enum tl_status close_reply(struct tl_workspace *ws, const struct tl_arguments *in,
                                  struct tl_sink *sink, struct tl_why *why)
{
    return tl_op_done(tl_reply_done(ws, tl_in_text(in, "reply"), why), sink, why);
}

const struct tl_operation tl_op_reply_done = {
    TL_CHANGE("close_reply", close_reply, TL_PARAMS(ID_PARAM("reply")), &tl_done_shape,
              TL_MAY_VAULT),
    .summary = "Mark a reply as done, so that reminders go on"};

/* ---- the stop list ---- */

#define ADDRESS_PARAM                                                                              \
    TL_PARAM("address", "an email address or a phone number", TEXT, .required = true, .max = 254)

static enum tl_status stop(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_op_recorded(ws, tl_address_stop(ws, tl_in_text(in, "address"), true, why), sink, why);
}

const struct tl_operation tl_op_address_stop = {
    TL_CHANGE("stop_address", stop, TL_PARAMS(ADDRESS_PARAM), &tl_done_shape, TL_MAY_VAULT),
    .summary = "Stop all messages to an email address or a phone number"};

/* The opt-out may still wait to go on the ledger, where it would arrive after its withdrawal. */
static enum tl_status withdraw_opt_out(struct tl_workspace *ws, const struct tl_arguments *in,
                                       struct tl_why *why)
{
    const bool email = strchr(tl_in_text(in, "address"), '@') != NULL;
    const struct tl_consumer_undo_request request = {
        {tl_in_target(in), (uint32_t)tl_in_number(in, "debtor")},
        email ? TL_FACT_STOP_EMAIL : TL_FACT_STOP_TEXTS,
        TL_UNDO_ENDED};
    enum tl_status status = tl_messages_record(ws, why);

    if (status == TL_OK || status == TL_ERR_PARTIAL)
        status = tl_consumer_undo(ws, &request, TL_UNSEEN, why);
    return status;
}

/* The list comes first, so that a mistyped address withdraws nothing. */
static enum tl_status lift(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_case_name name = tl_in_case(in);
    struct tl_id id;
    enum tl_status status = tl_workspace_case(ws, &name, &id, why);

    if (status == TL_OK)
        status = tl_address_stop(ws, tl_in_text(in, "address"), false, why);
    if (status != TL_OK)
        return status;
    status = withdraw_opt_out(ws, in, why);
    if (status != TL_OK && status != TL_ERR_NOT_FOUND)
        return tl_why_wrap(why, status,
                           "the address is off the stop list, but you must still withdraw the "
                           "opt-out on the case");
    *why = (struct tl_why){0};
    return tl_op_done(TL_OK, sink, why);
}

const struct tl_operation tl_op_address_lift = {
    TL_CHANGE("lift_address_stop", lift, TL_PARAMS(TL_CASE_PARAM, ADDRESS_PARAM, TL_DEBTOR_PARAM),
              &tl_done_shape, TL_MAY_VAULT),
    .summary = "Lift the stop of an address, at its owner's request",
    .about = "It also withdraws the case's opt-out of email, or of texts."};
