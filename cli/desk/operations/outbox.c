/* Describes the outbox, staff's own emails, and the skipping of steps. */
#include "input.h"

#include "base/mem.h"
#include "result/emit.h"

#include "tl/base64.h"
#include "tl/outbox.h"

#define CHANGE(NAME, RUN, PARAMS, SHAPE)                                                           \
    .name = (NAME), .run = (RUN), .params = (PARAMS), .needs = TL_MAY_READ | TL_MAY_SUBMIT,        \
    .writes = true, .shape = (SHAPE)
#define MESSAGE_PARAM                                                                              \
    TL_PARAM("message", "its id in the outbox, or the number of a debt that it is about", TEXT,    \
             .required = true, .field = "id")
#define VERSION_PARAM                                                                              \
    TL_PARAM("version", "the message's, as you saw it; with another, nothing is done", TEXT)
#define APPROVE_PARAM TL_PARAM("approve", "approve it too", FLAG)
#define SUBJECT_PARAM TL_PARAM("subject", "of the email", TEXT, .max = TL_OUTBOX_SUBJECT_MAX)
#define REPLY_PARAM                                                                                \
    TL_PARAM("reply", "the reply's id", TEXT, .required = true, .max = 32, .field = "id")

/* ---- reading ---- */

static enum tl_status list(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    return tl_outbox_list(ws, tl_in(in, TL_PURPOSE) != NULL, sink, why);
}

const struct tl_operation tl_op_outbox = {
    TL_LOOKUP("list_outbox", list, TL_PARAMS(TL_PURPOSE_PARAM(false)), &tl_outbox_shape),
    .summary = "List the messages that go out today and in the next 7 days"};

const struct tl_operation tl_op_outbox_message = {
    TL_LOOKUP("get_outbox_message", tl_outbox_show,
              TL_PARAMS(MESSAGE_PARAM, TL_PURPOSE_PARAM(true)), &tl_outbox_message_shape),
    .summary = "Get a message of the outbox as it will look"};

/* ---- decisions ---- */

static const struct tl_param plain_params[] = {MESSAGE_PARAM, VERSION_PARAM, TL_PURPOSE_PARAM(true),
                                               TL_PARAM_END};
static const struct tl_param now_params[] = {MESSAGE_PARAM, APPROVE_PARAM, VERSION_PARAM,
                                             TL_PURPOSE_PARAM(true), TL_PARAM_END};
static const struct tl_param edit_params[] = {
    MESSAGE_PARAM,
    TL_PARAM("text", "in place of the greeting and the first paragraphs", LINES,
             .max = TL_OUTBOX_TEXT_MAX),
    SUBJECT_PARAM,
    APPROVE_PARAM,
    VERSION_PARAM,
    TL_PURPOSE_PARAM(true),
    TL_PARAM_END};

static enum tl_status decide(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    static const struct tl_operation *const operations[] = {
        [TL_OUTBOX_EDIT] = &tl_op_outbox_edit,
        [TL_OUTBOX_APPROVE] = &tl_op_outbox_approve,
        [TL_OUTBOX_NOW] = &tl_op_outbox_now,
        [TL_OUTBOX_SKIP] = &tl_op_outbox_skip,
        [TL_OUTBOX_RESET] = &tl_op_outbox_reset};
    struct tl_outbox_decision decision = {.id = tl_in_text(in, "message"),
                                          .seen = tl_in_text(in, "version"),
                                          .subject = tl_in_text(in, "subject"),
                                          .text = tl_in_text(in, "text"),
                                          .approve = tl_in_flag(in, "approve")};

    while (decision.act < TL_OUTBOX_RESET && operations[decision.act] != in->operation)
        decision.act++;
    return tl_outbox_decide(ws, &decision, sink, why);
}

#define DECISION(NAME, PARAMS) CHANGE(NAME, decide, PARAMS, &tl_outbox_message_shape)
const struct tl_operation tl_op_outbox_edit = {
    DECISION("edit_message", edit_params), .summary = "Change the words of one message",
    .about = "The list of debts and the required statements stay. If an amount changes before the "
             "message goes out, it waits for you."};
const struct tl_operation tl_op_outbox_approve = {
    DECISION("approve_message", plain_params), .summary = "Approve a message as it is now",
    .about = "If its words or amounts change, apart from its date and interest, it needs approval "
             "again."};
const struct tl_operation tl_op_outbox_now = {
    DECISION("send_message_now", now_params),
    .summary = "Send a message without waiting for its time",
    .about = "The law, the caps, opt-outs and the need for approval still apply."};
const struct tl_operation tl_op_outbox_skip = {
    DECISION("skip_message", plain_params), .summary = "Skip a message, or delete one of your own",
    .about = "The next step comes in its time."};
const struct tl_operation tl_op_outbox_reset = {
    DECISION("reset_message", plain_params),
    .summary = "Take back what was decided about a planned message"};

static const struct tl_param skip_params[] = {TL_CASE_PARAM, TL_PARAM_END};

static enum tl_status skip(struct tl_workspace *ws, const struct tl_arguments *in,
                           struct tl_sink *sink, struct tl_why *why)
{
    const struct tl_case_name name = tl_in_case(in);

    return tl_step_skip(ws, &name, sink, why);
}

const struct tl_operation tl_op_step_skip = {
    CHANGE("skip_step", skip, skip_params, &tl_step_skip_shape),
    .summary = "Skip a debt's reminder, demand, offer or call",
    .about = "It skips what is due, or else the next one. Later steps come in their time."};

static const struct tl_param approval_params[] = {TL_PARAM("approval", "which messages wait", WORD,
                                                           .words = &tl_outbox_approval_words,
                                                           .required = true),
                                                  TL_PARAM_END};
static const struct tl_column approval_columns[] = {
    TL_COLUMN("approval", "waiting for approval", WORD), TL_COLUMN_END};
static const struct tl_shape approval_shape = {
    "outbox.approval", "Approval", {{.columns = approval_columns}}};

static enum tl_status set_approval(struct tl_workspace *ws, const struct tl_arguments *in,
                                   struct tl_sink *sink, struct tl_why *why)
{
    const enum tl_status status =
        tl_outbox_approval_set(ws, (enum tl_outbox_approval)tl_in_word(in, "approval"), why);
    struct tl_json *row;

    if (status != TL_OK)
        return status;
    row = TL_OBJECT(TL_STR("approval", tl_in_text(in, "approval")));
    return tl_emit(sink, &approval_shape, &row, why);
}

const struct tl_operation tl_op_outbox_approval = {
    CHANGE("set_message_approval", set_approval, approval_params, &approval_shape),
    .summary = "Choose which messages wait for approval",
    .about = "Required notices and the assistant's answers never wait."};

static const char *const switch_words[] = {"off", "on"};
static const struct tl_names switch_names = {switch_words, 2};
static const struct tl_param thanks_params[] = {
    TL_PARAM("thanks", "whether they go out", WORD, .words = &switch_names, .required = true),
    TL_PARAM_END};
static const struct tl_column thanks_columns[] = {TL_COLUMN("thanks", "thanks for payments", WORD),
                                                  TL_COLUMN_END};
static const struct tl_shape thanks_shape = {
    "outbox.thanks", "Thanks", {{.columns = thanks_columns}}};

static enum tl_status set_thanks(struct tl_workspace *ws, const struct tl_arguments *in,
                                 struct tl_sink *sink, struct tl_why *why)
{
    const enum tl_status status = tl_outbox_thanks_set(ws, tl_in_word(in, "thanks") != 0, why);
    struct tl_json *row;

    if (status != TL_OK)
        return status;
    row = TL_OBJECT(TL_STR("thanks", tl_in_text(in, "thanks")));
    return tl_emit(sink, &thanks_shape, &row, why);
}

const struct tl_operation tl_op_outbox_thanks = {
    CHANGE("set_payment_thanks", set_thanks, thanks_params, &thanks_shape),
    .summary = "Choose whether customers are thanked for payments",
    .about = "It applies to payments that are recorded from now on."};

/* ---- own emails ---- */

static const struct tl_param file_members[] = {
    TL_PARAM("name", "such as delivery.pdf", TEXT, .required = true),
    TL_PARAM("base64", "its content", TEXT, .required = true, .max = TL_OUTBOX_BYTES_MAX),
    TL_PARAM_END};
static const struct tl_param file_param =
    TL_PARAM("file", "one file", OBJECT, .members = file_members);
static const struct tl_param document_param =
    TL_PARAM("document", "a case and the number of its document", TEXT);
#define EMAIL_PARAMS(NEEDS_TEXT)                                                                   \
    TL_PARAM("text", "with a greeting; your signature is added", LINES, .required = (NEEDS_TEXT),  \
             .max = TL_OUTBOX_TEXT_MAX),                                                           \
        SUBJECT_PARAM, TL_PARAM("statement", "attach a statement of open items", FLAG),            \
        TL_PARAM("documents", "to attach, such as INV-1001:2", LIST, .element = &document_param,   \
                 .max = TL_OUTBOX_FILES_MAX),                                                      \
        TL_PARAM("files", "to attach", LIST, .element = &file_param, .max = TL_OUTBOX_FILES_MAX),  \
        APPROVE_PARAM, TL_PURPOSE_PARAM(true), TL_PARAM_END
static const char *const standard_words[] = {"statement", "reminder"};
static const struct tl_names standard_names = {standard_words, 2};
static const struct tl_param write_params[] = {
    TL_TARGET_PARAMS,
    TL_PARAM("standard", "send this in your usual wording, in place of a text", WORD,
             .words = &standard_names),
    EMAIL_PARAMS(false)};
static const struct tl_param answer_params[] = {REPLY_PARAM, EMAIL_PARAMS(true)};

static bool decode(struct tl_message_file *out, const struct tl_json *file)
{
    const struct tl_bytes text = tl_bytes_str(tl_json_get_str(file, "base64"));
    uint8_t *bytes = tl_mem_new(text.len + 1u, 1);

    *out = (struct tl_message_file){.name = tl_json_get_str(file, "name"), .bytes = {bytes, 0}};
    return tl_base64_read(bytes, text.len, text, &out->bytes.len);
}

static enum tl_status write_email(struct tl_workspace *ws, const struct tl_arguments *in,
                                  struct tl_sink *sink, struct tl_why *why)
{
    struct tl_message_file file[TL_OUTBOX_FILES_MAX];
    const struct tl_json *files = tl_in(in, "files");
    struct tl_own_message message = {.reply = tl_in_text(in, "reply"),
                                     .subject = tl_in_text(in, "subject"),
                                     .text = tl_in_text(in, "text"),
                                     .standard = tl_in_text(in, "standard"),
                                     .files = file,
                                     .documents = tl_in(in, "documents"),
                                     .statement = tl_in_flag(in, "statement"),
                                     .approve = tl_in_flag(in, "approve"),
                                     .ref = in->ref};
    enum tl_status status = TL_OK;

    if (message.reply == NULL)
        message.target =
            (struct tl_target){.name = tl_in_target(in).name, .kind = tl_in_target(in).kind};
    for (size_t i = 0; i < tl_json_count(files) && i < TL_OUTBOX_FILES_MAX; i++)
        if (!decode(&file[message.file_count++], tl_json_at(files, i)))
            status = tl_why_field(why, TL_ERR_USAGE, "files",
                                  "a file's content must be base64, without line breaks");
    if (status == TL_OK)
        status = tl_outbox_write(ws, &message, sink, why);
    for (size_t i = 0; i < message.file_count; i++)
        tl_mem_free((void *)file[i].bytes.ptr);
    return status;
}

const struct tl_operation tl_op_outbox_write = {
    CHANGE("write_message", write_email, write_params, &tl_outbox_message_shape),
    .summary = "Write an email of your own to a customer",
    .about = "It goes out with the sender's next pass, under the same rules as a reminder."};
const struct tl_operation tl_op_reply_answer = {
    CHANGE("answer_reply", write_email, answer_params, &tl_outbox_message_shape),
    .summary = "Answer a reply in its email thread, or on the portal",
    .about = "The reply is done once the answer goes out."};

static const struct tl_param file_params[] = {
    REPLY_PARAM,
    TL_PARAM("file", "its place among the attachments, from 1", NUMBER, .min = 1, .max = 100,
             .required = true),
    TL_PURPOSE_PARAM(true), TL_PARAM_END};

static enum tl_status give_file(struct tl_workspace *ws, const struct tl_arguments *in, FILE *to,
                                struct tl_why *why)
{
    struct tl_bytes bytes = TL_BYTES_NONE;
    enum tl_status status = tl_message_file(ws, tl_in_text(in, "reply"),
                                            (size_t)tl_in_number(in, "file") - 1u, &bytes, why);

    if (status == TL_OK && fwrite(bytes.ptr, 1, bytes.len, to) != bytes.len)
        status = tl_why_set(why, TL_ERR_IO, "cannot write the attachment");
    tl_mem_free((void *)bytes.ptr);
    return status;
}

const struct tl_operation tl_op_reply_file = {.name = "get_reply_file",
                                              .summary = "Get an attachment of a reply",
                                              .params = file_params,
                                              .needs = TL_MAY_READ,
                                              .media = "application/octet-stream",
                                              .run_file = give_file};
