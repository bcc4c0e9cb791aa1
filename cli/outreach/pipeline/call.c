/* Records a phone call, and what the debtor said in it. */
#include "actions/act.h"

#include "base/mem.h"
#include "base/today.h"
#include "call.h"
#include "callback.h"
#include "client/names.h"
#include "permission.h"
#include "private.h"
#include "reporting/says_paid.h"
#include "result_when.h"

#include "tl/calls.h"

#define CLOCK_SLACK_S 120

static const char *const results[] = {"no_answer",    "busy",         "not_in_service", "voicemail",
                                      "wrong_person", "wrong_number", "talked",         "promise",
                                      "says_paid",    "dispute",      "stop_calling"};
const struct tl_names tl_call_result_words = {results, TL_COUNT(results)};

static struct tl_work_reply reply_of(const struct tl_call_request *request)
{
    static const enum tl_work_reply_kind kinds[] = {[TL_CALL_WRONG_NUMBER] = TL_WORK_REPLY_FACT,
                                                    [TL_CALL_PROMISE] = TL_WORK_REPLY_PROMISE,
                                                    [TL_CALL_SAYS_PAID] = TL_WORK_REPLY_SAYS_PAID,
                                                    [TL_CALL_DISPUTE] = TL_WORK_REPLY_DISPUTE,
                                                    [TL_CALL_STOP_CALLING] = TL_WORK_REPLY_FACT};

    return (struct tl_work_reply){.kind = kinds[request->result],
                                  .fact = request->result == TL_CALL_WRONG_NUMBER
                                              ? TL_FACT_WRONG_NUMBER
                                              : TL_FACT_STOP_CALLING,
                                  .debtor = (uint8_t)request->debtor,
                                  .pay_on = request->pay_by.days};
}

static enum tl_status check(const struct tl_call_request *request, struct tl_why *why)
{
    const bool promise = request->result == TL_CALL_PROMISE;

    if ((unsigned)request->result > TL_CALL_STOP_CALLING ||
        (request->inbound && request->result < TL_CALL_TALKED))
        return tl_why_field(why, TL_ERR_USAGE, "result",
                            "if the customer called, choose a result in which you spoke");
    if (promise != (request->amount.text != NULL || request->amount.minor != 0))
        return tl_why_field(why, TL_ERR_USAGE, "amount",
                            "a promise needs an amount, and no other result takes one");
    if (promise != request->pay_by.given)
        return tl_why_field(why, TL_ERR_USAGE, "pay_by",
                            "a promise needs a day to pay by, and no other result takes one");
    if (request->target.on.given && request->time == NULL)
        return tl_why_field(why, TL_ERR_USAGE, "time", "a call with a date needs its time too");
    if (request->debtor >= TL_DEBTORS_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "debtor", "a debt has no such debtor");
    return TL_OK;
}

/* The law judges a call by the debtor's day and hour. */
void tl_act_set_time(struct tl_action_session *a, const char *time)
{
    const int64_t now_s = tl_now_s();
    struct tl_due_list list = {.outlook = NULL};
    const struct tl_due *due = tl_due_add_case(&list, a->book, &a->debt[0].c.id);
    const struct tl_due nowhere = {.places = 0};
    struct tl_moment moment = tl_due_moment(due != NULL ? due : &nowhere, now_s);
    struct tl_result_when when = {.date = TL_DATE_NONE};
    struct tl_why ignored = {0};

    if (time != NULL) {
        const int32_t day = a->target->on.given ? a->target->on.days : moment.date;
        int64_t local_s;

        if (tl_result_when_add(&when, tl_bytes_str(time), TL_RESULTS_ORDER_UNKNOWN, &ignored) !=
                TL_OK ||
            !when.timed || when.date != TL_DATE_NONE)
            tl_act_fail(a, TL_ERR_USAGE, "time", "'%s' is not a time like 2:30 pm or 14:30",
                        TL_BRIEF(20, time));
        local_s = (int64_t)day * 86400 + (int64_t)when.time.hour * 3600 +
                  (int64_t)when.time.minute * 60 + when.time.second;
        /* The second round has the offset of that day, which may not be today's. */
        for (int round = 0; round < 2; round++)
            moment = tl_due_moment(due != NULL ? due : &nowhere,
                                   local_s - (int64_t)moment.offset_min * 60);
        if (moment.time_s > now_s + CLOCK_SLACK_S)
            tl_act_fail(a, TL_ERR_USAGE, "time", "that time is in the future for the customer");
    }
    a->on = moment.date;
    a->time_s = moment.time_s;
    a->offset_min = moment.offset_min;
    tl_due_free(&list);
}

static bool call_is_due(struct tl_action_session *a, const struct tl_id *id)
{
    struct tl_due_list list = {.outlook = NULL};
    bool due;

    tl_due_load_case(&list, a->book, TL_WAY_CALLS, UINT32_MAX, id);
    due = list.count > 0;
    tl_due_free(&list);
    return due;
}

/* The debt that the call was about stays first. */
static void add_others(struct tl_action_session *a)
{
    const struct tl_act_debt first = a->debt[0];
    struct tl_action_session all = {.book = a->book, .why = a->why, .self = a->self};

    tl_act_load(&all, "n.customer = ?", a->customer);
    for (size_t i = 0; i < all.debts; i++) {
        const struct tl_case *c = &all.debt[i].c;

        if (memcmp(c->id.b, first.c.id.b, TL_ID_BYTES) == 0 || c->owner != first.c.owner ||
            !call_is_due(a, &c->id))
            continue;
        TL_APPEND(a->debt, a->debts, a->debt_cap, all.debt[i]);
        all.debt[i] = (struct tl_act_debt){.record = NULL};
    }
    a->status = tl_act_free(&all);
}

/* Who was reached heard of all the debts; who was not was called for one. */
static void add_contact(struct tl_action_session *a, const struct tl_call_request *request,
                        size_t debt)
{
    static const uint8_t outcomes[] = {TL_CONTACT_NO_ANSWER,      TL_CONTACT_BUSY,
                                       TL_CONTACT_NOT_IN_SERVICE, TL_CONTACT_VOICEMAIL,
                                       TL_CONTACT_WRONG_PERSON,   TL_CONTACT_WRONG_PERSON};
    const bool talked = request->result >= TL_CALL_TALKED;
    const struct tl_body_contact body = {.channel = TL_CHANNEL_CALL,
                                         .outcome = talked ? TL_CONTACT_CONVERSATION
                                                           : outcomes[request->result],
                                         .debtor = (uint8_t)request->debtor,
                                         .marks = talked     ? TL_MARK_DISCLOSED
                                                  : debt > 0 ? TL_MARK_OTHER_DEBT
                                                             : 0u};

    tl_act_add(a,
               (struct tl_act_step){.debt = debt,
                                    .type = request->inbound ? TL_ENTRY_CONTACT_INBOUND
                                                             : TL_ENTRY_CONTACT_ATTEMPT,
                                    .what = "call"},
               &body);
}

/* The first debt takes what is left of a promise when each has taken what is late. */
static void add_promise(struct tl_action_session *a, const struct tl_call_request *request,
                        int64_t left)
{
    for (size_t i = 0; i < a->debts; i++) {
        const struct tl_case *c = &a->debt[i].c;
        const int64_t late = tl_case_past_due(c) > 0 ? tl_case_past_due(c) : tl_case_balance(c);

        a->debt[i].share = late < left ? late : left;
        left -= a->debt[i].share;
    }
    a->debt[0].share += left;
    if (a->debt[0].share > tl_case_owed(&a->debt[0].c, request->pay_by.days))
        tl_act_fail(a, TL_ERR_USAGE, "amount",
                    "the promise is more than is owed on the debts of this call");
    if (request->pay_by.days < a->on)
        tl_act_fail(a, TL_ERR_USAGE, "pay_by", "the promised day is before the call");
    for (size_t i = 0; i < a->debts; i++)
        if (a->debt[i].share > 0)
            tl_act_add(a,
                       (struct tl_act_step){.debt = i,
                                            .type = TL_ENTRY_PROMISE_TO_PAY,
                                            .what = "promise",
                                            .amount_minor = a->debt[i].share,
                                            .due = request->pay_by},
                       &(struct tl_body_promise){a->debt[i].share, request->pay_by.days});
}

static void add_replies(struct tl_action_session *a, const struct tl_call_request *request)
{
    struct tl_work_reply reply = reply_of(request);

    for (size_t i = 0; reply.kind != TL_WORK_REPLY_NONE && i < a->debts; i++) {
        struct tl_entry entry = {.value_date = a->on, .ext_ref = tl_bytes_str(a->ref)};
        union tl_body body;

        if (tl_work_reply_entry(&reply, &a->debt[i].c, tl_names(a->ws->client), TL_SAYS_PAID_DAYS,
                                &entry, &body))
            tl_act_add(a,
                       (struct tl_act_step){
                           .debt = i, .type = entry.type, .what = results[request->result]},
                       &body);
    }
}

static void plan(struct tl_action_session *a, const struct tl_call_request *request)
{
    const uint16_t type = request->inbound ? TL_ENTRY_CONTACT_INBOUND : TL_ENTRY_CONTACT_ATTEMPT;
    int64_t amount = 0;

    tl_act_set_time(a, request->time);
    tl_act_name(a, "call", a->time_s);
    /* A repeat comes at a later "now", and finds the other calls done. */
    if (a->status == TL_OK && request->target.ref != NULL && tl_act_has_ref(a, 0, type, a->ref)) {
        tl_act_add(a, (struct tl_act_step){.type = type, .what = "call"}, NULL);
        return;
    }
    if (a->status == TL_OK && request->others && a->customer != NULL)
        add_others(a);
    for (size_t i = 0; i < a->debts; i++)
        add_contact(a, request, i);
    if (request->result != TL_CALL_PROMISE) {
        add_replies(a, request);
        return;
    }
    for (size_t i = 1; i < a->debts; i++)
        if (a->debt[i].c.currency != a->debt[0].c.currency)
            tl_act_fail(a, TL_ERR_USAGE, "others", "a promise cannot cover several currencies");
    if (a->status == TL_OK)
        amount = tl_act_amount(a, &request->amount, true);
    if (a->status == TL_OK)
        add_promise(a, request, amount);
}

enum tl_status tl_call_record(struct tl_workspace *ws, const struct tl_call_request *request,
                              struct tl_sink *sink, struct tl_why *why)
{
    enum tl_status status = check(request, why);
    struct tl_action_session a;
    struct tl_why cause = {0};
    struct tl_id id = {{0}};
    int64_t time_s;

    if (status != TL_OK)
        return status;
    tl_act_begin(&a, ws, &request->target, TL_TARGET_INVOICE, why);
    if (a.status == TL_OK) {
        id = a.debt[0].c.id;
        plan(&a, request);
    }
    time_s = a.time_s;
    status = tl_act_end(&a, sink);
    if ((status == TL_OK || status == TL_ERR_PARTIAL) &&
        tl_callback_follow(ws, &id, time_s, request->result >= TL_CALL_TALKED, &cause) != TL_OK)
        tl_warn(tl_workspace_listener(ws), NULL, "check this debt's callback: %s", cause.text);
    return status;
}
