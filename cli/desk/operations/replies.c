/* Describes the replies that wait, and staff's decisions on what the assistant suggested or did. */
#include "input.h"

#include "result/emit.h"

#include "tl/assistant.h"

#define REPLY_ABOUT "the reply's id, or its first six or more characters"
#define REPLY_PARAM TL_PARAM("reply", REPLY_ABOUT, TEXT, .required = true, .field = "id")
#define DECISION(NAME, RUN, PARAMS, SHAPE)                                                         \
    .name = (NAME), .run = (RUN), .params = (PARAMS), .needs = TL_MAY_READ | TL_MAY_SUBMIT,        \
    .writes = true, .shape = (SHAPE)

static const struct tl_param list_params[] = {TL_PURPOSE_PARAM(true), TL_PARAM_END};

const struct tl_operation tl_op_replies = {
    TL_LOOKUP("list_replies", tl_replies, list_params, &tl_replies_shape),
    .summary = "List the replies that wait for a person, with the assistant's suggestions"};

static const char *intent_at(size_t index)
{
    return (index <= TL_INTENT_STOP && index != TL_INTENT_CONTACT_LIMIT) ||
                   index == TL_INTENT_UPDATE_CONTACT
               ? tl_intent_names[index].word
               : NULL;
}

static const struct tl_param invoice_param =
    TL_PARAM("invoice", TL_CASE_ABOUT, TEXT, .max = TL_NAME_MAX);
static const struct tl_param accept_params[] = {
    REPLY_PARAM,
    TL_PARAM("intent", "what the reply says; default: all that is suggested", WORD,
             .word_at = intent_at, .max = TL_INTENT_UPDATE_CONTACT),
    TL_PARAM("invoices", "that a dispute is about; default: those that the reply means", LIST,
             .element = &invoice_param, .max = TL_DEBTOR_DEBTS_MAX),
    TL_PURPOSE_PARAM(true), TL_PARAM_END};

static enum tl_status accept_suggestion(struct tl_workspace *ws, const struct tl_arguments *in,
                                        struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_acceptance request = {.id = tl_in_text(in, "reply"),
                                          .intent = tl_in_text(in, "intent"),
                                          .invoices = tl_in(in, "invoices")};

    return tl_assistant_accept(ws, &request, sink, why);
}

const struct tl_operation tl_op_suggestion_accept = {
    DECISION("accept_suggestion", accept_suggestion, accept_params, &tl_assistant_accept_shape),
    .summary = "Do what the assistant suggests for a reply",
    .about = "The acts are dated on the day on which the reply came."};

static const struct tl_param undo_params[] = {REPLY_PARAM, TL_PURPOSE_PARAM(true), TL_PARAM_END};
static const struct tl_column undo_columns[] = {TL_COLUMN("undone", "undone", FLAG), TL_COLUMN_END};
static const struct tl_shape undo_shape = {"send.undo", "Undone", {{.columns = undo_columns}}};

static enum tl_status undo(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const enum tl_status status = tl_assistant_undo(ws, tl_in_text(in, "reply"), why);
    struct tl_json *row;

    if (status != TL_OK)
        return status;
    row = TL_OBJECT(TL_BOOL("undone", true));
    return tl_emit(sink, &undo_shape, &row, why);
}

const struct tl_operation tl_op_reply_undo = {
    DECISION("undo_reply_acts", undo, undo_params, &undo_shape),
    .summary = "Take back the holds, disputes and stops that a reply caused"};
