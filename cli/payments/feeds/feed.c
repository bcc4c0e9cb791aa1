/* What the bank feeds share: settings, the lock and delivery. */
#include "feed.h"

#include "base/today.h"
#include "drop_folder/drop_folder.h"
#include "workspace/locks.h"

#include "tl/security.h"

#include "tl/hash.h"

#include <unistd.h>

#define FIRST_DAYS     7
#define SINCE_DAYS_MAX 365
#define NAME_KEPT      150u
#define LOWERCASE      "abcdefghijklmnopqrstuvwxyz0123456789-_"

/* ---- settings ---- */

enum tl_status tl_bank_feed_open(struct tl_bank_feed *feed, struct tl_workspace *ws,
                                 const char *name, const char *vendor, struct tl_why *why)
{
    enum tl_status status;

    *feed = (struct tl_bank_feed){.ws = ws, .name = name, .lock_fd = -1};
    if (name[0] == '\0' || strlen(name) > TL_CONNECTION_NAME_MAX ||
        name[strspn(name, LOWERCASE)] != '\0')
        return tl_why_field(why, TL_ERR_USAGE, "name",
                            "a connection's name has 1 to %u lowercase letters, digits and dashes",
                            TL_CONNECTION_NAME_MAX);
    status = tl_workspace_records_unlocked(ws, &feed->records, why);
    if (status == TL_OK)
        status = tl_poll_lock(ws, name, &feed->lock_fd, why);
    if (status != TL_OK)
        return status;
    feed->settings = tl_connection_slot_read(feed->records, name, TL_SLOT_SETTINGS);
    if (feed->settings == NULL)
        feed->settings = TL_OBJECT(TL_STR("vendor", vendor != NULL ? vendor : ""));
    if (vendor != NULL && !tl_json_has_str(feed->settings, "vendor", vendor))
        return tl_why_field(why, TL_ERR_CONFLICT, "name",
                            "'%s' is a connection to another system; choose a new name", name);
    return tl_db_status(feed->records->db, why);
}

void tl_bank_feed_close(struct tl_bank_feed *feed)
{
    if (feed->lock_fd >= 0)
        (void)close(feed->lock_fd);
    tl_json_free(feed->settings);
    tl_json_free(feed->taken);
}

enum tl_status tl_bank_feed_since(struct tl_bank_feed *feed, struct tl_day since,
                                  struct tl_why *why)
{
    if (since.given && (since.days > tl_today() || since.days < tl_today() - SINCE_DAYS_MAX))
        return tl_why_field(why, TL_ERR_USAGE, "since",
                            "the first day must be one of the last %d days", SINCE_DAYS_MAX);
    if (since.given || tl_json_get(feed->settings, "since_on") == NULL)
        tl_json_set_int(feed->settings, "since_on",
                        since.given ? since.days : tl_today() - FIRST_DAYS);
    return TL_OK;
}

enum tl_status tl_bank_feed_store(struct tl_bank_feed *feed, bool ready, struct tl_why *why)
{
    const int64_t before_s = tl_json_get_int(feed->settings, "signed_in_s");

    tl_json_set_bool(feed->settings, "ready", ready);
    /* The routine sees a new sign-in by another time. */
    tl_json_set_int(feed->settings, "signed_in_s", tl_now_s() + (tl_now_s() == before_s));
    tl_db_begin(feed->records->db);
    tl_connection_slot_put(feed->records, feed->name, TL_SLOT_SETTINGS, feed->settings);
    if (ready)
        tl_security_note(feed->ws, "connection_made", "%s: %s", feed->name,
                         tl_json_get_str(feed->settings, "vendor"));
    return tl_records_commit(feed->records->db, why);
}

/* ---- delivery ---- */

void tl_bank_feed_key(char out[TL_FEED_KEY_TEXT], struct tl_bytes bytes)
{
    struct tl_hash hash;

    tl_hash_plain(&hash, bytes);
    tl_hex(out, tl_bytes(hash.b, TL_FEED_KEY_TEXT / 2u));
}

enum tl_status tl_bank_feed_deliver(struct tl_bank_feed *feed, const char *name,
                                    struct tl_bytes content, const char *refusal,
                                    struct tl_why *why)
{
    struct tl_inbox_file file = {.kind = TL_INBOX_BANK, .folder = "bank"};
    enum tl_status status;

    TL_COPY(file.group, tl_json_get_str(feed->settings, "account"));
    TL_FORMAT(file.name, "%s-%s", feed->name,
              name + (strlen(name) > NAME_KEPT ? strlen(name) - NAME_KEPT : 0));
    for (char *at = file.name; *at != '\0'; at++)
        if (strchr(LOWERCASE ".ABCDEFGHIJKLMNOPQRSTUVWXYZ", *at) == NULL)
            *at = '_';
    if (tl_inbox_is_note(&file))
        file.name[strlen(file.name) - strlen(TL_INBOX_NOTE)] = '_';
    status = refusal != NULL ? tl_inbox_put_failed(feed->top, &file, content, refusal, why)
                             : tl_inbox_put(feed->top, &file, content, why);
    feed->delivered += status == TL_OK;
    return status;
}
