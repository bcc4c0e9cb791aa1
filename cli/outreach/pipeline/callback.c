/* Sets, cancels and completes callbacks. */
#include "callback.h"

#include "outgoing.h"
#include "result_when.h"

#include "actions/act.h"
#include "base/today.h"
#include "result/emit.h"
#include "workspace/find_case.h"

#include "tl/calls.h"

#define AHEAD_DAYS 366
/* A conversation that is recorded so soon after a callback was set is the one that agreed on it. */
#define SAME_CALL_S 3600

static const struct tl_column columns[] = {
    TL_COLUMN("case", "case", CASE), TL_COLUMN("number", "number", TEXT, .in = TL_IN_DATA),
    TL_COLUMN("at", "callback", TIME), TL_COLUMN("state", "state", WORD), TL_COLUMN_END};
const struct tl_shape tl_callback_shape = {"callback", "Callback", {{.columns = columns}}};

struct setting {
    struct tl_workspace *ws;
    struct tl_due_list list;
    const struct tl_due *due;
    struct tl_stored_callback callback;
};

/* Free the list after a failure too. */
static enum tl_status find_debt(struct setting *s, const struct tl_case_name *name,
                                struct tl_why *why)
{
    struct tl_records *records;
    struct tl_casebook *book;
    enum tl_status status = tl_workspace_case(s->ws, name, &s->callback.case_id, why);

    if (status == TL_OK)
        status = tl_workspace_databases(s->ws, &records, &book, why);
    if (status != TL_OK)
        return status;
    s->due = tl_due_add_case(&s->list, book, &s->callback.case_id);
    if (s->due != NULL)
        return TL_OK;
    (void)tl_why_field(why, TL_ERR_NOT_FOUND, "name", "your member has no such case");
    return TL_ERR_NOT_FOUND;
}

static enum tl_status emit(const struct setting *s, const char *state, struct tl_sink *sink,
                           struct tl_why *why)
{
    struct tl_json *row = tl_json_object();
    char at[TL_MOMENT_TEXT];

    tl_moment_text(at, s->callback.at_s, s->callback.offset_min);
    TL_SET(row, TL_TREE("case", tl_json_hex(tl_bytes(s->callback.case_id.b, TL_ID_BYTES))),
           TL_STR("number", s->due->number), TL_STR("at", at), TL_STR("state", state));
    return tl_emit(sink, &tl_callback_shape, &row, why);
}

/* ---- the time ---- */

static enum tl_status read_time(struct setting *s, const struct tl_callback_request *request,
                                struct tl_why *why)
{
    struct tl_moment moment = tl_due_moment(s->due, s->callback.set_s);
    const int32_t day = request->on.given ? request->on.days : moment.date;
    struct tl_result_when when = {.date = TL_DATE_NONE};
    int32_t minute;

    if (request->time == NULL ||
        tl_result_when_add(&when, tl_bytes_str(request->time), TL_RESULTS_ORDER_UNKNOWN,
                           &(struct tl_why){0}) != TL_OK ||
        !when.timed || when.date != TL_DATE_NONE)
        return tl_why_field(why, TL_ERR_USAGE, "time", "give a time like 2:30 pm or 14:30");
    if (day > moment.date + AHEAD_DAYS)
        return tl_why_field(why, TL_ERR_USAGE, "on", "a callback can be at most a year ahead");
    minute = when.time.hour * 60 + when.time.minute;
    /* The second round has the offset of that day, which may not be today's. */
    for (int round = 0; round < 2; round++)
        moment = tl_due_moment(s->due, ((int64_t)day * 1440 + minute - moment.offset_min) * 60);
    if (moment.time_s <= s->callback.set_s)
        return tl_why_field(why, TL_ERR_USAGE, "time", "that time has passed for the customer");
    if (minute < TL_CALLS_FROM_MIN || minute >= TL_CALLS_TO_MIN)
        return tl_why_field(why, TL_ERR_REFUSED, "time",
                            "choose a time from 8 am to 9 pm on the customer's clock");
    s->callback.at_s = moment.time_s;
    s->callback.offset_min = moment.offset_min;
    return TL_OK;
}

/* ---- the law ---- */

/* 12 CFR 1006.14(b)(3)(i): a call that the consumer has agreed to does not count toward the limits.
 * The consent is for the callback's day alone. */
static enum tl_status record_consent(const struct setting *s, struct tl_why *why)
{
    const int32_t day = tl_moment_of(s->callback.at_s, s->callback.offset_min).date;
    const struct tl_moment now = tl_due_moment(s->due, tl_now_s());
    struct tl_sink *sink = tl_sink_tree();
    char hex[TL_ACT_HEX];
    const struct tl_target target = {.name = hex};
    struct tl_action_session a;
    enum tl_status status;

    tl_hex(hex, tl_bytes(s->callback.case_id.b, TL_ID_BYTES));
    tl_act_begin(&a, s->ws, &target, TL_TARGET_INVOICE, why);
    a.on = now.date;
    a.time_s = now.time_s;
    a.offset_min = now.offset_min;
    tl_act_name(&a, "callback", s->callback.at_s);
    if (a.status == TL_OK)
        tl_act_add(&a, (struct tl_act_step){.type = TL_ENTRY_CONSENT, .what = "consent"},
                   &(struct tl_body_consent){.debtor = s->due->debtor,
                                             .scope = TL_CONSENT_CALLS,
                                             .from_on = day,
                                             .until_on = day});
    status = tl_act_end(&a, sink);
    tl_sink_free(sink);
    return status;
}

static bool is_too_soon(const struct tl_permission *permission)
{
    return !permission->allowed && (tl_reason_is_of(&permission->code, TL_LAW_RF_01) ||
                                    tl_reason_is_of(&permission->code, TL_LAW_RF_02));
}

static enum tl_status ask(const struct setting *s, struct tl_permission *out, struct tl_why *why)
{
    struct tl_client *client;
    const enum tl_status status = tl_workspace_client(s->ws, &client, why);

    return status == TL_OK
               ? tl_permission_ask_at(out, client, s->due, TL_WAY_CALLS, s->callback.at_s, why)
               : status;
}

/* Such a consent would also set aside an attorney or a request to cease, so a debt with a hold
 * gets none. */
static enum tl_status check_law(const struct setting *s, struct tl_why *why)
{
    struct tl_permission permission = {.allowed = false};
    enum tl_status status = ask(s, &permission, why);

    if (status == TL_OK && is_too_soon(&permission) && s->callback.asked && s->due->holds == 0) {
        status = record_consent(s, why);
        if (status == TL_OK)
            status = ask(s, &permission, why);
    }
    if (status != TL_OK || permission.allowed)
        return status;
    return tl_why_field(why, TL_ERR_REFUSED, "time", "a call is not permitted then: %s%s",
                        tl_reason_words(&permission.code, permission.reason),
                        is_too_soon(&permission) && !s->callback.asked
                            ? "; choose a later day, unless the customer asked for this call"
                            : "");
}

/* ---- operations ---- */

static enum tl_status plan(struct setting *s, const struct tl_callback_request *request,
                           struct tl_why *why)
{
    enum tl_status status = read_time(s, request, why);
    struct tl_casebook *book;

    if (status == TL_OK)
        status = tl_workspace_book(s->ws, &book, why);
    if (status != TL_OK)
        return status;
    if (tl_db_number(book->db, TL_CALLBACK_IS_LIVE, TL_VALUES(TL_ID_TEXT(&s->callback.case_id)),
                     0) == 0)
        return tl_why_set(why, TL_ERR_REFUSED, "the debt has ended, or another member collects it");
    status = tl_caller_find(s->ws, request->staff, &s->callback.staff, why);
    if (s->callback.staff == 0)
        s->callback.staff = tl_caller_in_charge(&s->ws->records, &s->callback.case_id);
    s->callback.customer = tl_customer_alias(&s->ws->records, s->due);
    return status == TL_OK ? check_law(s, why) : status;
}

enum tl_status tl_callback_set(struct tl_workspace *ws, const struct tl_callback_request *request,
                               struct tl_sink *sink, struct tl_why *why)
{
    struct setting s = {.ws = ws, .callback = {.set_s = tl_now_s(), .asked = request->asked}};
    enum tl_status status = find_debt(&s, &request->case_name, why);

    if (status == TL_OK)
        status = plan(&s, request, why);
    if (status == TL_OK)
        status = tl_callbacks_put(&ws->records, &s.callback, why);
    if (status == TL_OK)
        status = emit(&s, "set", sink, why);
    tl_due_free(&s.list);
    return status;
}

static enum tl_status drop(struct tl_records *records, const struct tl_id *id, struct tl_why *why)
{
    tl_db_begin(records->db);
    tl_callbacks_drop(records, id);
    return tl_records_commit(records->db, why);
}

enum tl_status tl_callback_cancel(struct tl_workspace *ws, const struct tl_case_name *name,
                                  struct tl_sink *sink, struct tl_why *why)
{
    struct setting s = {.ws = ws};
    enum tl_status status = find_debt(&s, name, why);

    if (status == TL_OK && !tl_callbacks_find(&ws->records, &s.callback.case_id, &s.callback))
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "name", "this case has no callback");
    if (status == TL_OK)
        status = drop(&ws->records, &s.callback.case_id, why);
    if (status == TL_OK)
        status = emit(&s, "canceled", sink, why);
    tl_due_free(&s.list);
    return status;
}

/* A conversation uses up the consent, so one that is recorded after its callback renews it. */
enum tl_status tl_callback_follow(struct tl_workspace *ws, const struct tl_id *case_id,
                                  int64_t time_s, bool talked, struct tl_why *why)
{
    struct setting s = {.ws = ws};
    enum tl_status status;

    if (!tl_callbacks_find(&ws->records, case_id, &s.callback))
        return tl_db_status(ws->records.db, why);
    if (time_s >= s.callback.at_s)
        return drop(&ws->records, case_id, why);
    if (!talked || !s.callback.asked || time_s > s.callback.set_s + SAME_CALL_S)
        return TL_OK;
    status = find_debt(&s, &(struct tl_case_name){.name = TL_ID_TEXT(case_id)}, why);
    if (status == TL_OK)
        status = check_law(&s, why);
    tl_due_free(&s.list);
    return status;
}
