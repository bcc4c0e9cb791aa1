/* The calendar. */
#include "base/today.h"
#include "call/connect.h"
#include "client/business_date.h"
#include "commands.h"
#include "import/import.h"

#include <inttypes.h>

static const struct tl_opt options[] = {
    {"until", "DATE",
     "close every open day up to this one (default: the next day only, and none after today)"},
    TL_OPT_TO,
    TL_OPT_END};

static enum tl_status close_days(struct tl_call *call, struct tl_client *client, bool given,
                                 int32_t until)
{
    static const struct tl_column columns[] = {TL_COLUMN("days_closed", "days closed", NUMBER),
                                               TL_COLUMN("business_date", "closed until", TEXT),
                                               TL_COLUMN_END};
    struct tl_why why = {0};
    struct tl_json *row;
    uint64_t days = 0;
    int32_t closed_on = 0;
    bool left;
    char date[11];
    enum tl_status status = tl_business_work(client, &closed_on, &left, &why);

    if (!given) /* one day, if it has begun: tomorrow would be closed for good */
        until = closed_on < tl_today() ? closed_on + 1 : closed_on;
    if (status == TL_OK && until <= closed_on)
        tl_note("every day that has begun is closed");
    if (status == TL_OK && (until > closed_on || left))
        status = tl_days_close(client, until, &days, &why);
    if (status != TL_OK) {
        (void)tl_fail(status, NULL, "cannot close days: %s (%" PRIu64 " were sent)", why.text,
                      days);
        return status;
    }
    tl_date_text(date, closed_on + (int32_t)days);
    if (days > 0 && closed_on + (int32_t)days >= tl_today())
        tl_note("%s is closed before it is over: lists of work are for the day after", date);
    row = tl_json_object();
    tl_json_set_int(row, "days_closed", (int64_t)days);
    tl_json_set_str(row, "business_date", date);
    tl_out_one(&call->out, columns, row);
    tl_json_free(row);
    return TL_OK;
}

static int run(struct tl_call *call)
{
    struct tl_connection connection;
    bool given;
    int32_t until;
    enum tl_status status = tl_cmd_words(call, 0, 0, "");

    if (status == TL_OK)
        status = tl_opt_date(&call->args, "until", &given, &until);
    if (status == TL_OK && given && until > tl_today_anywhere()) {
        status = TL_ERR_USAGE;
        (void)tl_fail(status, "what is closed stays closed",
                      "cannot close '%s': that day is not over",
                      tl_opt_value(&call->args, "until"));
    }
    if (status == TL_OK)
        status = tl_connect(&connection, &call->args);
    if (status != TL_OK)
        return tl_status_exit(status);
    status = close_days(call, connection.client, given, until);
    tl_disconnect(&connection);
    return tl_status_exit(status);
}

const struct tl_cmd tl_cmd_day_close = {
    .name = "day close",
    .usage = "[--until DATE]",
    .summary = "say that a business day is over: its timers run",
    .more = "A day that is closed stays closed. The command ends when all that falls due is done.",
    .example = "tally day close --until 2026-03-31",
    .options = options,
    .run = run};
