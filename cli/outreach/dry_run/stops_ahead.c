/* Looks at the age of files, the mailbox's sign-in and the limits of a day. */
#include "stops_ahead.h"

#include "rules.h"

#include "base/date_read.h"
#include "base/moment.h"
#include "base/today.h"
#include "gate/sources.h"
#include "messages/allowance.h"
#include "messages/pass.h"
#include "office_settings/changes.h"
#include "records/books_reading.h"
#include "tl/reg_f.h"

#include "tl/entry.h"

#include <stdarg.h>

#define NEAR_PERCENT 80
#define DAY_TEXT     32u

struct stop {
    const char *kind;
    int64_t which;
    const char *page;
    const char *action;
    bool near;
    bool begun;
};

static void add(struct tl_json *rows, struct stop stop, const char *format, ...) TL_PRINTF(3, 4);
static void add(struct tl_json *rows, struct stop stop, const char *format, ...)
{
    struct tl_json *row = tl_json_object();
    char text[500];
    va_list args;

    va_start(args, format);
    tl_shorten_list(text, sizeof text, format, args);
    va_end(args);
    tl_json_set_str(row, "text", text);
    TL_FORMAT(text, "%s %" PRId64, stop.kind, stop.which);
    TL_SET(row, TL_STR("key", text), TL_STR("page", stop.page), TL_STR("action", stop.action),
           TL_BOOL("near", stop.near && !stop.begun), TL_BOOL("begun", stop.begun));
    tl_json_add(rows, row);
}

static const char *day_text(char out[DAY_TEXT], int32_t day)
{
    const struct tl_civil civil = tl_date_to_civil(day);

    TL_FORMAT_INTO(out, DAY_TEXT, "%s, %.3s %d", tl_weekday_name(tl_weekday(day)),
                   tl_month_name(civil.month), (int)civil.day);
    return out;
}

bool tl_stop_is_near(int32_t stop_on, int32_t today, int working_days)
{
    for (int left = working_days; left > 0; left -= tl_weekday(stop_on) < 5)
        stop_on--;
    return today >= stop_on;
}

/* Files that come every day or two would otherwise bring a warning each time. */
static void age_add(struct tl_json *rows, struct tl_records *records, enum tl_source source,
                    const struct tl_max_age *max, int32_t today)
{
    static const char *const names[TL_SOURCES] = {"list of invoices", "bank file", "import"};
    const int64_t newest = max->days > 0 ? tl_source_newest(records->db, source) : TL_DATE_NONE;
    struct stop stop = {names[source], newest, "/money", "Upload a file", false, true};
    char days[2][DAY_TEXT];
    int32_t stop_on;

    if (newest == TL_DATE_NONE) {
        if (max->days > 0 && max->required)
            add(rows, stop, "Sending has stopped, because no %s has been loaded yet.", stop.kind);
        return;
    }
    stop_on = (int32_t)newest + (int32_t)max->days + 1;
    stop.which = stop_on;
    stop.begun = today >= stop_on;
    stop.near = tl_stop_is_near(stop_on, today, 1) && today - newest >= 2 &&
                2 * (today - newest) > (int64_t)max->days;
    add(rows, stop,
        stop.begun ? "Sending stopped on %s, because the last %s is from %s, and payments may be "
                     "missing. It resumes when you upload a newer one."
                   : "Sending stops on %s, unless you upload a newer %s before then. The last one "
                     "is from %s.",
        day_text(days[0], stop_on), stop.kind, day_text(days[1], (int32_t)newest));
}

static void sign_in_add(struct tl_json *rows, int64_t ends_s, int32_t today)
{
    const int32_t ends_on = tl_moment_of(ends_s, tl_local_offset_min(ends_s)).date;
    char day[DAY_TEXT];

    /* Afterward, the hold of the channel tells of it. */
    if (ends_s > tl_now_s())
        add(rows,
            (struct stop){"sign-in", ends_on, "/settings/sending", "Sign in again",
                          tl_stop_is_near(ends_on, today, 2), false},
            "Email stops on %s, when the sign-in to your mailbox runs out, unless an admin signs "
            "in again before then.",
            day_text(day, ends_on));
}

static void limit_add(struct tl_json *rows, struct stop stop, int64_t count, const char *what)
{
    if (stop.which == 0 || (!stop.begun && 100 * count < NEAR_PERCENT * stop.which))
        return;
    stop.near = true;
    add(rows, stop,
        stop.begun ? "Sending has reached the limit of %" PRId64 " %s. The rest waits."
                   : "Sending is close to the limit of %" PRId64 " %s. Beyond it, messages wait.",
        stop.which, what);
}

static void limits_add(struct tl_json *rows, struct tl_records *records, int64_t daily_cap,
                       int64_t per_day, int32_t today)
{
    const int64_t sent = tl_db_number(
        records->db,
        "SELECT count(*) FROM message WHERE day = ? AND state NOT IN ('unsent', 'test')",
        TL_VALUES(today), 0);

    limit_add(rows,
              (struct stop){"daily cap", daily_cap, "/settings/limits", "Change the limit", false,
                            sent >= daily_cap},
              sent, "messages in a day");
    if (per_day > 0)
        limit_add(rows,
                  (struct stop){"mail limit", per_day, "/settings/channels", "See the limit", false,
                                tl_allowance_is_awaited(records, TL_ROOM_DAY_FULL)},
                  (int64_t)tl_allowance_used(records), "emails in 24 hours that your provider has");
}

struct tl_json *tl_stops_ahead(struct tl_records *records, int32_t today)
{
    struct tl_json *copy = tl_settings_copy(records, TL_COPY_SENDING);
    struct tl_json *rows = tl_json_array();
    struct tl_send_rules rules;

    if (tl_json_has_str(copy, "mode", "live") &&
        tl_send_rules_take(&rules, tl_json_get(copy, "rules"))) {
        for (uint32_t i = 0; i < TL_SOURCES; i++)
            if (i == TL_SOURCE_IMPORT || !tl_books_are_connected(records, true))
                age_add(rows, records, (enum tl_source)i, &rules.max_age[i], today);
        sign_in_add(rows, tl_json_get_int(copy, "sign_in_ends_s"), today);
        limits_add(rows, records, rules.daily_cap, tl_json_get_int(copy, "per_day"), today);
    }
    tl_json_free(copy);
    return rows;
}
