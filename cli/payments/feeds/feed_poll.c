/* Polls a bank feed, and keeps the outcome for the routine. */
#include "feed.h"

#include "base/tell.h"
#include "base/today.h"
#include "drop_folder/drop_folder.h"
#include "records/connection_holds.h"
#include "records/restores.h"
#include "workspace/place.h"

const struct tl_column tl_bank_feed_columns[] = {
    TL_COLUMN("name", "feed", TEXT), TL_COLUMN("files", "new files", NUMBER),
    TL_COLUMN("waiting", "not yet complete", NUMBER), TL_COLUMN_END};

bool tl_bank_feed_exists(struct tl_workspace *ws, const char *name)
{
    struct tl_why ignored = {0}; /* opening the connection reports it */
    struct tl_records *records;
    struct tl_json *settings;
    bool exists;

    if (tl_workspace_records(ws, &records, &ignored) != TL_OK)
        return false;
    settings = tl_connection_slot_read(records, name, TL_SLOT_SETTINGS);
    exists = tl_connection_is_feed(settings);
    tl_json_free(settings);
    return exists;
}

static enum tl_status top_find(struct tl_bank_feed *feed, struct tl_why *why)
{
    char path[TL_PATH_MAX];

    if (!tl_workspace_routine_path(feed->ws, path))
        return tl_why_set(why, TL_ERR_USAGE,
                          "a bank feed needs the routine, whose settings '%s' do not exist", path);
    return tl_inbox_top_read(feed->top, path, why);
}

/* `failure` is NULL if all was read. */
static enum tl_status outcome_keep(const struct tl_bank_feed *feed, const char *failure,
                                   struct tl_why *why)
{
    const struct tl_json *unreadable = tl_json_get(feed->taken, "unreadable");
    const char *problem = failure != NULL ? failure : feed->notice;
    const int64_t now_s = tl_now_s();
    struct tl_json *reading;

    reading = tl_connection_slot_read(feed->records, feed->name, TL_SLOT_READING);

    if (reading == NULL)
        reading = TL_OBJECT(TL_INT("first_s", now_s));
    if (failure == NULL)
        tl_json_set_int(reading, "read_s", now_s);
    if (failure == NULL || feed->lacks)
        tl_json_set_bool(reading, "lacks", feed->lacks);
    TL_SET(reading, TL_INT("tried_s", now_s), TL_INT("tried_on", tl_today()),
           TL_INT("next_s", now_s + feed->pause_s),
           TL_INT("signed_in_s", tl_json_get_int(feed->settings, "signed_in_s")),
           TL_STR("problem", problem), TL_STR("advice", feed->advice != NULL ? feed->advice : ""),
           TL_STR("remedy", problem[0] == '\0'     ? ""
                            : feed->advice != NULL ? "advice"
                                                   : "wait"));
    tl_db_begin(feed->records->db);
    tl_unreadable_holds_set(feed->records, feed->name, unreadable);
    tl_connection_slot_put(feed->records, feed->name, TL_SLOT_TAKEN, feed->taken);
    tl_connection_slot_put(feed->records, feed->name, TL_SLOT_READING, reading);
    tl_json_free(reading);
    return tl_records_commit(feed->records->db, why);
}

/* Loads what the feed has delivered.  After a restore it reads again: unloaded files are lost. */
static void taken_load(struct tl_bank_feed *feed, bool full)
{
    const int64_t restores = tl_restores_count(feed->records);

    feed->taken = tl_connection_slot_read(feed->records, feed->name, TL_SLOT_TAKEN);
    if (feed->taken == NULL)
        feed->taken = tl_json_object();
    tl_json_set_flag(feed->taken, "again",
                     full || tl_json_get_int(feed->taken, "restores") != restores ||
                         tl_json_get_int(feed->taken, "since_on") !=
                             tl_json_get_int(feed->settings, "since_on"));
    tl_json_set_int(feed->taken, "restores", restores);
    tl_json_set_int(feed->taken, "since_on", tl_json_get_int(feed->settings, "since_on"));
}

static enum tl_status poll_open(struct tl_bank_feed *feed, bool full, struct tl_why *why)
{
    struct tl_why keeping = {0};
    enum tl_status status = top_find(feed, why);
    enum tl_status kept;

    taken_load(feed, full);
    if (status == TL_OK)
        status = tl_json_has_str(feed->settings, "vendor", "sftp")
                     ? tl_sftp_feed_read(feed, why)
                     : tl_simplefin_feed_read(feed, why);
    kept = outcome_keep(feed, status != TL_OK ? why->text : NULL, &keeping);
    if (status != TL_OK && feed->advice != NULL) {
        keeping = *why;
        return tl_why_set(why, status, "%s; %s", keeping.text, feed->advice);
    }
    if (status != TL_OK)
        return status;
    if (feed->notice[0] != '\0')
        tl_warn(tl_workspace_listener(feed->ws), NULL, "connection '%s': %s; %s", feed->name,
                feed->notice, feed->advice);
    *why = keeping;
    return kept;
}

enum tl_status tl_bank_feed_poll(struct tl_workspace *ws, const char *name, bool full,
                                 struct tl_json *rows, struct tl_why *why)
{
    struct tl_bank_feed feed;
    struct tl_json *row = tl_json_object();
    enum tl_status status = tl_bank_feed_open(&feed, ws, name, NULL, why);

    if (status == TL_OK && !tl_json_get_bool(feed.settings, "ready"))
        tl_warn(tl_workspace_listener(ws), NULL,
                "the bank feed '%s' is not read until you finish connecting it", name);
    else if (status == TL_OK)
        status = tl_why_wrap(why, poll_open(&feed, full, why), "connection '%s'", name);
    TL_SET(row, TL_STR("name", name), TL_INT("files", feed.delivered),
           TL_INT("waiting", feed.waiting));
    tl_json_add(rows, row);
    tl_bank_feed_close(&feed);
    return status;
}
