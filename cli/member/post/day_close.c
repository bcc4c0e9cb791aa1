/* Closes business days. */
#include "tl/post.h"

#include "base/date_read.h"
#include "base/tell.h"
#include "base/today.h"
#include "client/business_date.h"
#include "import/import.h"
#include "result/emit.h"
#include "workspace/inside.h"

#include <inttypes.h>

static const struct tl_column columns[] = {TL_COLUMN("days_closed", "days closed", NUMBER),
                                           TL_COLUMN("business_date", "closed until", DATE),
                                           TL_COLUMN_END};
const struct tl_shape tl_day_close_shape = {"day.close", "Closed days", {{.columns = columns}}};

static enum tl_status close_days(struct tl_client *client,
                                 const struct tl_day_close_request *request, int32_t *closed_on,
                                 uint64_t *days, struct tl_why *why)
{
    int32_t until = request->until.days;
    bool left;
    enum tl_status status = tl_business_work(client, closed_on, &left, why);

    if (status != TL_OK)
        return status;
    if (request->catch_up)
        until = tl_today() - 1 > *closed_on ? tl_today() - 1 : *closed_on;
    else if (!request->until.given) /* never tomorrow: a close cannot be undone */
        until = *closed_on < tl_today() ? *closed_on + 1 : *closed_on;
    if (until <= *closed_on)
        tl_inform(tl_client_listener(client), NULL, "%s",
                  request->until.given ? "that day is already closed"
                  : request->catch_up  ? "every day before today is closed"
                                       : "every day that has begun is closed");
    if (until > *closed_on || left)
        status = tl_days_close(client, until, days, why);
    *closed_on += (int32_t)*days;
    return status;
}

enum tl_status tl_day_close(struct tl_workspace *ws, const struct tl_day_close_request *request,
                            struct tl_sink *sink, struct tl_why *why)
{
    struct tl_client *client;
    struct tl_json *row;
    uint64_t days = 0;
    int32_t closed_on = 0;
    char date[TL_DATE_TEXT];
    enum tl_status status;

    if (request->until.given
            ? request->until.days < TL_DATE_MIN || request->until.days > TL_DATE_MAX
            : request->until.days != 0)
        return tl_why_set(why, TL_ERR_USAGE, "the last day to close is not a valid date");
    if (request->catch_up && request->until.given)
        return tl_why_set(why, TL_ERR_USAGE, "either catch up or name the last day, not both");
    tl_date_text(date, request->until.days);
    if (request->until.days > tl_today_anywhere())
        return tl_why_field(why, TL_ERR_USAGE, "until", "cannot close '%s': that day is not over",
                            date);
    status = tl_workspace_client(ws, &client, why);
    if (status != TL_OK)
        return status;
    status = close_days(client, request, &closed_on, &days, why);
    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot close days (%" PRIu64 " were sent)", days);
    tl_date_text(date, closed_on);
    if (days > 0 && closed_on >= tl_today())
        tl_warn(tl_workspace_listener(ws), "catch_up",
                "%s is closed before it is over: its deadlines have passed, and work lists are now "
                "for the next day",
                date);
    row = tl_json_object();
    tl_json_set_int(row, "days_closed", (int64_t)days);
    tl_json_set_str(row, "business_date", date);
    return tl_emit(sink, &tl_day_close_shape, &row, why);
}
