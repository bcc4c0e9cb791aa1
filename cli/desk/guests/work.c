/* What a guest records on one account, other than money. */
#include "private.h"

#include "actions/act.h"
#include "pipeline/call.h"
#include "pipeline/exported.h"

#include "tl/calls.h"
#include "tl/consumer.h"

static enum tl_status forward(struct tl_workspace *ws, struct tl_arguments in, const char *step,
                              struct tl_sink *sink, struct tl_why *why)
{
    struct tl_guest_account account;
    struct tl_guest_view v;
    enum tl_status status = tl_guest_account_open(&v, &account, ws, &in, why);

    if (status == TL_OK)
        status = tl_guest_forward(&v, &account, in, step, sink);
    tl_guest_account_free(&account);
    return status;
}

static struct tl_arguments as(const struct tl_arguments *in, const struct tl_operation *operation)
{
    struct tl_arguments other = *in;

    other.operation = operation;
    return other;
}

/* ---- placements ---- */

static const struct tl_param recall_params[] = {TL_GUEST_CASE_PARAM, TL_DATE_PARAM, TL_PARAM_END};
static const struct tl_param return_params[] = {TL_GUEST_CASE_PARAM,
                                                TL_PARAM("reason", "why you return it", WORD,
                                                         .words = &tl_return_reason_names,
                                                         .required = true),
                                                TL_DATE_PARAM, TL_PARAM_END};

static enum tl_status end_placement(struct tl_workspace *ws, const struct tl_arguments *in,
                                    struct tl_sink *sink, struct tl_why *why)
{
    return forward(ws, as(in, &tl_op_placement),
                   in->operation == &tl_op_guest_recall ? "recall" : "return", sink, why);
}

const struct tl_operation tl_op_guest_recall = {
    TL_GUEST_ACTION("guest_recall_account", end_placement, recall_params),
    .summary = "Recall an account", .about = "Collection stops at once."};
const struct tl_operation tl_op_guest_return = {
    TL_GUEST_ACTION("guest_return_account", end_placement, return_params),
    .summary = "Return an account to its owner"};

/* ---- contacts ---- */

enum { CALL, LETTER, EMAIL, TEXT, VALIDATION };
static const char *const channel_words[] = {"call", "letter", "email", "text", "validation_notice"};
static const struct tl_names channels = {channel_words, VALIDATION + 1};

static const struct tl_param contact_params[] = {
    TL_GUEST_CASE_PARAM,
    TL_PARAM("channel", "what it was; default: a call", WORD, .words = &channels),
    TL_PARAM("result", "what came of a call", WORD, .words = &tl_call_result_words),
    TL_PARAM("inbound", "the debtor called or wrote", FLAG),
    TL_DEBTOR_PARAM,
    TL_PARAM("time", "in the debtor's time zone, such as 14:30; default: now", TEXT, .max = 20),
    TL_AMOUNT_PARAM("of a promise made in the call", false),
    TL_PARAM("pay_by", "of that promise", DAY),
    TL_ENTRY_PARAMS,
    TL_PARAM_END};

static void plan_validation(struct tl_action_session *a, uint8_t debtor)
{
    struct tl_due_list list = {.outlook = NULL};
    struct tl_entry entry = {.type = 0};
    union tl_body body;

    tl_due_as_if(&list, a->book, &a->debt[0].c.id, TL_DUE_NOTICE);
    if (list.count > 0) {
        tl_validation_entry(&entry, &body, tl_due_at(&list, 0));
        body.validation.debtor = debtor;
        tl_act_add(a, (struct tl_act_step){.type = entry.type, .what = "validation notice"}, &body);
    } else {
        tl_act_fail(a, TL_ERR_REFUSED, "channel", "no validation notice can be sent on it now");
    }
    tl_due_free(&list);
}

/* As in a result file, a message counts as one that had the disclosures. */
static void plan_message(struct tl_action_session *a, const struct tl_arguments *in)
{
    static const enum tl_way ways[] = {
        [LETTER] = TL_WAY_LETTERS, [EMAIL] = TL_WAY_EMAIL, [TEXT] = TL_WAY_TEXTS};
    const uint8_t channel = tl_in_word(in, "channel");
    const bool inbound = tl_in_flag(in, "inbound");
    const struct tl_body_contact body = {.channel = tl_ways[ways[channel]].channel,
                                         .outcome = TL_CONTACT_DELIVERED,
                                         .debtor = (uint8_t)tl_in_number(in, "debtor"),
                                         .marks = inbound ? 0u : tl_ways[ways[channel]].marks};

    tl_act_add(
        a,
        (struct tl_act_step){.type = inbound ? TL_ENTRY_CONTACT_INBOUND : TL_ENTRY_CONTACT_ATTEMPT,
                             .what = channel_words[channel]},
        &body);
}

static enum tl_status write_to(struct tl_workspace *ws, const struct tl_arguments *in,
                               struct tl_sink *sink, struct tl_why *why)
{
    const uint8_t channel = tl_in_word(in, "channel");
    const bool timed = channel == EMAIL || channel == TEXT;
    struct tl_target target = tl_in_target(in);
    struct tl_action_session a;

    if (timed)
        target.on = tl_in_day(in, "date"); /* the debtor's today may not be ours */
    tl_act_begin(&a, ws, &target, TL_TARGET_INVOICE, why);
    if (tl_in(in, "result") != NULL || tl_in(in, "amount_minor") != NULL ||
        tl_in(in, "pay_by") != NULL)
        tl_act_fail(&a, TL_ERR_USAGE, "result", "only a call has a result or a promise");
    if (timed ? target.on.given && tl_in(in, "time") == NULL : tl_in(in, "time") != NULL)
        tl_act_fail(&a, TL_ERR_USAGE, "time",
                    "an email or text with a date needs its time, and a letter takes none");
    if (channel == VALIDATION && tl_in_flag(in, "inbound"))
        tl_act_fail(&a, TL_ERR_USAGE, "inbound", "only you can send a validation notice");
    if (a.status == TL_OK && timed)
        tl_act_set_time(&a, tl_in_text(in, "time"));
    tl_act_name(&a, "contact", a.time_s + channel);
    if (a.status == TL_OK && channel == VALIDATION)
        plan_validation(&a, (uint8_t)tl_in_number(in, "debtor"));
    else if (a.status == TL_OK)
        plan_message(&a, in);
    return tl_act_end(&a, sink);
}

static const struct tl_operation write_op = {TL_ACTION("write", write_to, contact_params)};

static enum tl_status contact(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    const bool call = tl_in_word(in, "channel") == CALL;

    if (call && tl_in(in, "result") == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "result", "a call needs its result");
    return forward(ws, as(in, call ? &tl_op_call : &write_op), NULL, sink, why);
}

const struct tl_operation tl_op_guest_contact = {
    TL_GUEST_ACTION("guest_record_contact", contact, contact_params),
    .summary = "Record a call, a letter or another contact",
    .about = "A contact that the rules forbid is recorded too, as a violation."};

/* ---- what the debtor said ---- */

static const struct tl_param promise_params[] = {
    TL_GUEST_CASE_PARAM, TL_AMOUNT_PARAM("what was promised", true),
    TL_PARAM("pay_by", "the promised day", DAY, .required = true), TL_ENTRY_PARAMS, TL_PARAM_END};
static const struct tl_param dispute_params[] = {
    TL_GUEST_CASE_PARAM,
    TL_PARAM("reason", "what the debtor says; default: other", WORD,
             .words = &tl_dispute_reason_names),
    TL_PARAM("written", "the dispute came in writing", FLAG),
    TL_AMOUNT_PARAM("default: all of it", false),
    TL_ENTRY_PARAMS,
    TL_PARAM_END};
static const struct tl_param protection_params[] = {
    TL_GUEST_CASE_PARAM,
    TL_PARAM("fact", "what you learned", WORD, .words = &tl_consumer_fact_names, .required = true),
    TL_DEBTOR_PARAM,
    TL_PARAM("chapter", "of a bankruptcy; default: 7, or 13 on a joint debt", NUMBER, .min = 7,
             .max = 15),
    TL_PARAM("since", "the day of death, or the first of military service", DAY),
    TL_PARAM("until", "the last day of military service", DAY),
    TL_ENTRY_PARAMS,
    TL_PARAM_END};

static enum tl_status pass_on(struct tl_workspace *ws, const struct tl_arguments *in,
                              struct tl_sink *sink, struct tl_why *why)
{
    return forward(ws,
                   as(in, in->operation == &tl_op_guest_promise   ? &tl_op_promise
                          : in->operation == &tl_op_guest_dispute ? &tl_op_dispute
                                                                  : &tl_op_consumer_report),
                   NULL, sink, why);
}

const struct tl_operation tl_op_guest_promise = {
    TL_GUEST_ACTION("guest_record_promise", pass_on, promise_params),
    .summary = "Record a promise to pay"};
const struct tl_operation tl_op_guest_dispute = {
    TL_GUEST_ACTION("guest_open_dispute", pass_on, dispute_params),
    .summary = "Record a dispute, which stops collection"};
const struct tl_operation tl_op_guest_protection = {
    TL_GUEST_ACTION("guest_report_fact", pass_on, protection_params),
    .summary = "Record a death, a bankruptcy, an opt-out or a similar fact"};

/* ---- settlements ---- */

static const struct tl_param settle_params[] = {
    TL_GUEST_CASE_PARAM, TL_AMOUNT_PARAM("what the debtor agreed to pay", true),
    TL_PARAM("pay_by", "the agreed day", DAY, .required = true), TL_ENTRY_PARAMS, TL_PARAM_END};

/* The contract checks the authority too, but its denial would stay on the case. */
static enum tl_status settle(struct tl_workspace *ws, const struct tl_arguments *in,
                             struct tl_sink *sink, struct tl_why *why)
{
    struct tl_guest_account account;
    struct tl_guest_view v;
    int64_t amount = 0;
    enum tl_status status = tl_guest_account_open(&v, &account, ws, in, why);

    if (status == TL_OK)
        status = tl_guest_account_held(&v, &account);
    if (status == TL_OK)
        status = tl_guest_amount(&v, &account, in, &amount);
    if (status == TL_OK)
        status = amount * 100 < tl_case_balance(&account.c) * account.c.settle_percent
                     ? tl_guest_ask_to_settle(&v, &account, in, sink)
                     : tl_guest_forward(&v, &account, as(in, &tl_op_settle), NULL, sink);
    tl_guest_account_free(&account);
    return status;
}

const struct tl_operation tl_op_guest_settle = {
    TL_GUEST_ACTION("guest_record_settlement", settle, settle_params),
    .summary = "Record a settlement, or ask the owner to approve it",
    .about = "Below your authority nothing is agreed yet: the outcome is `asked`."};
