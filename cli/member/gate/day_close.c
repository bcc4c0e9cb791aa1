/* Closes business days. */
#include "tl/post.h"

#include "deadlines.h"

#include "base/date_read.h"
#include "base/tell.h"
#include "base/today.h"
#include "client/business_date.h"
#include "client/findings.h"
#include "import/import.h"
#include "result/emit.h"
#include "workspace/inside.h"
#include "workspace/schedule_moves.h"

static const struct tl_column columns[] = {
    TL_COLUMN("days_closed", "days closed", NUMBER),
    TL_COLUMN("business_date", "closed until", DATE),
    TL_COLUMN("next_close_s", "next close from", NUMBER, .in = TL_IN_JSON), TL_COLUMN_END};
static const struct tl_shape tl_day_close_shape = {
    "day.close", "Closed days", {{.columns = columns}}};

struct day_closure {
    struct tl_day_limit limit;
    int32_t closed_on;
    int32_t wanted_on; /* the last day that the request means */
    uint64_t days;
};

static int32_t last_wanted(const struct tl_day_close_request *request, int32_t closed_on)
{
    if (request->until.given)
        return request->until.days;
    if (request->catch_up)
        return tl_today() - 1 > closed_on ? tl_today() - 1 : closed_on;
    return closed_on < tl_today() ? closed_on + 1 : closed_on; /* never tomorrow: it is for good */
}

static bool must_wait(const struct day_closure *c)
{
    return c->wanted_on > c->closed_on && c->wanted_on > c->limit.over_on;
}

/* The node's clock may pass midnight a moment before the block's does. */
static bool came_too_early(enum tl_status status, const struct tl_why *why)
{
    return status == TL_ERR_REFUSED && tl_contract_says(why->text, TL_SAYS_DAY_NOT_OVER);
}

static enum tl_status close_days(struct tl_client *client,
                                 const struct tl_day_close_request *request, struct day_closure *c,
                                 bool left, struct tl_why *why)
{
    const int32_t until = c->wanted_on < c->limit.over_on ? c->wanted_on : c->limit.over_on;
    enum tl_status status = TL_OK;

    if (c->wanted_on <= c->closed_on)
        tl_inform(tl_client_listener(client), NULL, "%s",
                  request->until.given ? "that day is already closed"
                  : request->catch_up  ? "every day before today is closed"
                                       : "every day that has begun is closed");
    if (until > c->closed_on || left)
        status = tl_days_close(client, until, &c->days, why);
    c->closed_on += (int32_t)c->days;
    if (request->until.given || !came_too_early(status, why))
        return tl_why_wrap(why, status, "cannot close days (%" PRIu64 " were sent)", c->days);
    c->limit = (struct tl_day_limit){c->closed_on, tl_now_s()};
    *why = (struct tl_why){0};
    return TL_OK;
}

static enum tl_status close_as_asked(struct tl_workspace *ws,
                                     const struct tl_day_close_request *request,
                                     struct day_closure *c, struct tl_why *why)
{
    struct tl_client *client = ws->client;
    char text[TL_DAY_LIMIT_TEXT];
    bool left;
    enum tl_status status = tl_business_work(client, &c->closed_on, &left, why);

    if (status == TL_OK)
        status = tl_day_limit_ask(client, &c->limit, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot close days (0 were sent)");
    c->wanted_on = last_wanted(request, c->closed_on);
    if (request->until.given && must_wait(c))
        return tl_why_field(why, TL_ERR_REFUSED, "catch_up", "%s",
                            tl_day_limit_text(text, &c->limit, c->wanted_on));
    if (c->wanted_on > c->closed_on && tl_deadlines_are_followed(ws))
        status = tl_deadlines_confirm(ws, c->wanted_on, why);
    return status == TL_OK ? close_days(client, request, c, left, why) : status;
}

static enum tl_status tell(struct tl_workspace *ws, const struct day_closure *c,
                           struct tl_sink *sink, struct tl_why *why)
{
    struct tl_json *row = tl_json_object();
    char text[TL_DAY_LIMIT_TEXT];

    if (c->days > 0 && c->closed_on >= tl_today())
        tl_warn(tl_workspace_listener(ws), "catch_up",
                "%s is closed before it is over: its deadlines have passed, and work lists are now "
                "for the next day",
                TL_DATE(c->closed_on));
    tl_json_set_int(row, "days_closed", (int64_t)c->days);
    tl_json_set_str(row, "business_date", TL_DATE(c->closed_on));
    if (must_wait(c)) {
        tl_inform(tl_workspace_listener(ws), NULL, "%s",
                  tl_day_limit_text(text, &c->limit, c->closed_on + 1));
        tl_json_set_int(row, "next_close_s", tl_day_limit_end_s(&c->limit, c->closed_on + 1));
    }
    return tl_emit(sink, &tl_day_close_shape, &row, why);
}

enum tl_status tl_day_close(struct tl_workspace *ws, const struct tl_day_close_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct tl_client *client;
    struct day_closure closing = {0};
    enum tl_status status;

    if (request->until.given
            ? request->until.days < TL_DATE_MIN || request->until.days > TL_DATE_MAX
            : request->until.days != 0)
        return tl_why_set(why, TL_ERR_USAGE, "the last day to close is not a valid date");
    if (request->catch_up && request->until.given)
        return tl_why_set(why, TL_ERR_USAGE, "either catch up or name the last day, not both");
    if (request->until.days > tl_today_anywhere())
        return tl_why_field(why, TL_ERR_USAGE, "until", "cannot close '%s': that day is not over",
                            TL_DATE(request->until.days));
    status = tl_workspace_client(ws, &client, why);
    if (status == TL_OK) /* a closed day takes the steps of the schedule that a debt is on */
        status = tl_schedules_follow(ws, NULL, why);
    if (status == TL_OK)
        status = close_as_asked(ws, request, &closing, why);
    return status == TL_OK ? tell(ws, &closing, sink, why) : status;
}
