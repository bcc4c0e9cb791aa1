/* Reads the new messages of each folder over IMAP, by their UIDs. */
#include "base/ascii.h"
#include "base/date_read.h"
#include "base/mem.h"
#include "base/today.h"
#include "private.h"
#include "server.h"

#include <glib.h>
#include <time.h>

/* When a folder is renumbered, mail from so long before its last reading is read again. */
#define OVERLAP_S ((int64_t)7 * 86400)
#define DATE_TEXT 40u

/* The numbers of a position.  Each message up to LAST_UID was dealt with, except those whose UIDs
 * follow.  READ_S is when a reading that missed nothing began, or 0. */
enum { VALIDITY, LAST_UID, READ_S, FIRST_WITHHELD };

/* The reading of one folder. */
struct scan {
    struct tl_mailbox_visit *visit;
    struct tl_imap *imap;
    const struct tl_mail_folder *folder;
    const char *place;
    struct tl_mail_position position;
    bool changed; /* since the position was stored */
    bool afresh;  /* it was never read whole, or was renumbered */
    int64_t since_s;
    uint32_t uid; /* of the message in hand */
    struct tl_imap_message message;
};

/* SINCE takes a day on the server's clock, in any time zone. */
static void write_day_before(char out[DATE_TEXT], int64_t time_s)
{
    const time_t early = (time_t)(time_s - 86400);
    struct tm day = {0};

    (void)gmtime_r(&early, &day);
    TL_FORMAT_INTO(out, DATE_TEXT, "%d-%.3s-%d", day.tm_mday, tl_month_name(day.tm_mon + 1),
                   day.tm_year + 1900);
}

/* The server leaves out old mail, so that it costs nothing, also when staff move it.  Its clock
 * may be wrong, so among the `latest` messages the headers must agree that one is old. */
static enum tl_status search(struct scan *scan, uint64_t last, bool latest,
                             struct tl_imap_uids *found, struct tl_why *why)
{
    char since[DATE_TEXT];
    char connected[DATE_TEXT];
    char keys[240];
    size_t len;

    write_day_before(since, scan->since_s);
    write_day_before(connected, scan->visit->keeper->start.connected_s);
    len = (size_t)(latest ? snprintf(keys, sizeof keys,
                                     "UNDRAFT OR SINCE %s OR SENTSINCE %s NOT HEADER Date \":\"",
                                     since, since)
                          : snprintf(keys, sizeof keys, "UNDRAFT SINCE %s", since));
    if (scan->imap->has_keyword)
        TL_FORMAT_INTO(keys + len, sizeof keys - len, " OR UNKEYWORD " TL_IMAP_KEYWORD " SINCE %s",
                       connected);
    return tl_imap_search(scan->imap, (uint32_t)scan->position.number[LAST_UID] + 1u,
                          (uint32_t)last, keys, found, why);
}

static enum tl_status reopen(struct scan *scan, struct tl_why *why)
{
    const enum tl_status status = tl_imap_open(scan->imap, scan->folder->name, why);

    if (status == TL_OK && scan->imap->validity != scan->position.number[VALIDITY])
        return tl_why_set(why, TL_ERR_CONFLICT, "the folder was replaced meanwhile");
    return status;
}

static enum tl_status fetch(void *host, size_t most, struct tl_bytes *out, struct tl_why *why)
{
    const struct scan *scan = host;
    struct tl_buf raw = tl_buf(scan->visit->bytes, most);
    const enum tl_status status =
        scan->message.size > 0
            ? tl_imap_fetch(scan->imap->client, scan->folder->name, scan->uid, &raw, why)
            : TL_OK;

    *out = tl_buf_bytes(&raw);
    return status;
}

static enum tl_status take_message(struct scan *scan, struct tl_why *why)
{
    const struct tl_imap_message *message = &scan->message;
    const enum tl_status status = tl_imap_describe(scan->imap, scan->uid, &scan->message, why);

    if (status != TL_OK)
        return status;
    /* Records that were restored may lack what an earlier release marked after their last pass. */
    if (message->has_keyword && message->arrival_s <= scan->visit->keeper->start.connected_s)
        return TL_OK;
    return tl_visit_take(
        scan->visit,
        &(struct tl_mail_arrival){.folder = scan->folder,
                                  .first_reading = scan->afresh,
                                  .delivered = !scan->afresh && !scan->folder->aside,
                                  .time_s = message->arrival_s,
                                  .size = message->size,
                                  .fetch = fetch,
                                  .host = scan},
        why);
}

/* A message that the server does not hand out must not hide the opt-outs behind it. */
static enum tl_status read_message(struct scan *scan, uint32_t uid, bool *withheld,
                                   struct tl_why *why)
{
    struct tl_imap_uids found = {.count = 0};
    enum tl_status status;

    scan->uid = uid;
    status = take_message(scan, why);
    if (!scan->visit->keeper_failed && (status == TL_ERR_ENCODING || status == TL_ERR_LIMIT)) {
        status = reopen(scan, why);
        /* If staff have just moved it, it is new in the other folder. */
        if (status == TL_OK)
            status = tl_imap_search(scan->imap, uid, uid, "ALL", &found, why);
    }
    *withheld = found.count > 0;
    return status;
}

static enum tl_status read_withheld(struct scan *scan, struct tl_why *why)
{
    struct tl_mail_position *position = &scan->position;
    enum tl_status status = TL_OK;
    size_t kept = FIRST_WITHHELD;

    for (size_t i = FIRST_WITHHELD; i < position->count; i++) {
        bool withheld = true;

        if (status == TL_OK)
            status = read_message(scan, (uint32_t)position->number[i], &withheld, why);
        if (withheld || status != TL_OK)
            position->number[kept++] = position->number[i];
    }
    scan->changed = scan->changed || kept < position->count;
    position->count = kept;
    return status;
}

static void advance(struct scan *scan, uint64_t uid)
{
    scan->position.number[LAST_UID] = uid;
    scan->changed = true;
}

static enum tl_status store(struct scan *scan, struct tl_why *why)
{
    const bool changed = scan->changed;

    scan->changed = false;
    return changed ? tl_visit_store(scan->visit, scan->place, &scan->position, why) : TL_OK;
}

static enum tl_status read_window(struct scan *scan, const struct tl_imap_uids *found,
                                  struct tl_why *why)
{
    for (size_t i = 0; i < found->count; i++) {
        bool withheld;
        const enum tl_status status = read_message(scan, found->uid[i], &withheld, why);

        if (status != TL_OK)
            return status;
        if (withheld)
            tl_mail_position_add(&scan->position, found->uid[i]);
        advance(scan, found->uid[i]);
    }
    return found->count > 0 ? store(scan, why) : TL_OK;
}

/* The range doubles while it is empty, and halves until its messages fit into one answer. */
static enum tl_status read_up_to(struct scan *scan, uint64_t end, bool latest, struct tl_why *why)
{
    uint64_t span = TL_IMAP_WINDOW;
    enum tl_status status = TL_OK;

    while (status == TL_OK && scan->position.number[LAST_UID] < end) {
        const uint64_t done = scan->position.number[LAST_UID];
        const uint64_t last = end - done > span ? done + span : end;
        struct tl_imap_uids found;

        status = search(scan, last, latest, &found, why);
        if (last - done > TL_IMAP_WINDOW && (found.count > 0 || status == TL_ERR_LIMIT)) {
            span /= 2u;
            status = status == TL_OK ? TL_OK : reopen(scan, why);
            continue;
        }
        if (status == TL_OK)
            status = read_window(scan, &found, why);
        if (status == TL_OK)
            advance(scan, last);
        span = found.count == 0 ? span * 2u : TL_IMAP_WINDOW;
    }
    return status;
}

/* Makes the position fit the open folder. */
static void resume(struct scan *scan)
{
    struct tl_mail_position *position = &scan->position;

    while (position->count < FIRST_WITHHELD)
        tl_mail_position_add(position, 0);
    scan->since_s = tl_visit_start_s(scan->visit) - TL_VISIT_SKEW_S;
    scan->afresh = position->number[READ_S] == 0;
    /* A server that was restored from a backup may use UIDs again under the same validity. */
    if (position->number[VALIDITY] != scan->imap->validity ||
        position->number[LAST_UID] > scan->imap->last_uid) {
        if ((int64_t)position->number[READ_S] - OVERLAP_S > scan->since_s)
            scan->since_s = (int64_t)position->number[READ_S] - OVERLAP_S;
        position->number[VALIDITY] = scan->imap->validity;
        position->count = FIRST_WITHHELD;
        scan->afresh = true;
        advance(scan, 0);
    }
}

static enum tl_status read_open_folder(struct scan *scan, int64_t began_s, struct tl_why *why)
{
    const uint64_t end = scan->imap->last_uid;
    enum tl_status status;
    enum tl_status stored;

    resume(scan);
    status = read_withheld(scan, why);
    if (status == TL_OK && scan->afresh && end > TL_VISIT_LATEST)
        status = read_up_to(scan, end - TL_VISIT_LATEST, false, why);
    if (status == TL_OK)
        status = read_up_to(scan, end, true, why);
    if (status == TL_OK && scan->position.count > FIRST_WITHHELD)
        tl_visit_note_trouble(
            scan->visit, TL_ERR_ENCODING,
            "the mail server did not hand out %zu of the messages in %s: read "
            "them in your mail program, then move them to the folder for sent mail",
            scan->position.count - FIRST_WITHHELD, scan->folder->label);
    else if (status == TL_OK && scan->changed)
        scan->position.number[READ_S] = (uint64_t)began_s;
    stored = store(scan, status == TL_OK ? why : NULL);
    return status != TL_OK ? status : stored;
}

static bool is_refusal(enum tl_status status)
{
    return status == TL_ERR_ENCODING || status == TL_ERR_LIMIT || status == TL_ERR_CONFLICT;
}

static enum tl_status read_folder(struct tl_mailbox_visit *visit, struct tl_imap *imap,
                                  const struct tl_mail_folder *folder, struct tl_why *why)
{
    const struct tl_bytes server = tl_server_of(visit->settings->mailbox);
    const char *user = visit->settings->mailbox_access.user;
    const int64_t began_s = tl_now_s();
    struct scan scan = {.visit = visit, .imap = imap, .folder = folder};
    struct tl_draft place = {0};
    enum tl_status status;

    tl_draft_put(&place, server.ptr, server.len);
    tl_draft_print(&place, "\n%s\n%s", user != NULL ? user : "", folder->name);
    scan.place = place.text;
    status = tl_visit_load(visit, scan.place, &scan.position, why);
    if (status == TL_OK)
        status = tl_imap_open(imap, folder->name, why);
    if (status == TL_OK)
        status = read_open_folder(&scan, began_s, why);
    /* A server also lists colleagues' folders, which this user could never open. */
    else if (folder->own && scan.position.count == 0 && !visit->keeper_failed &&
             (is_refusal(status) || status == TL_ERR_DENIED))
        status = TL_OK;
    if (status == TL_OK)
        tl_visit_note_folder(visit, folder);
    tl_mem_free(scan.position.number);
    tl_mem_free(place.text);
    return status;
}

/* The folder that the mailbox's address names, in which %20 is a space. */
static void add_inbox(struct tl_mail_folders *folders, const char *url)
{
    const struct tl_bytes server = tl_server_of(url);
    const struct tl_bytes path =
        tl_trimmed(tl_bytes_str((const char *)server.ptr + server.len), "/", "/");
    g_autofree char *name =
        g_uri_unescape_segment((const char *)path.ptr, (const char *)path.ptr + path.len, NULL);

    /* A name with a % that is no escape is taken as it is written. */
    tl_mail_folders_add(folders,
                        path.len == 0  ? tl_bytes_str("INBOX")
                        : name != NULL ? tl_bytes_str(name)
                                       : path,
                        '\0');
}

static enum tl_status read_folders(struct tl_mailbox_visit *visit, struct tl_imap *imap,
                                   struct tl_mail_folders *folders, struct tl_why *why)
{
    enum tl_status status = tl_imap_list(imap, folders, why);

    if (is_refusal(status) || folders->incomplete) {
        tl_visit_note_trouble(visit, TL_ERR_ENCODING,
                              "the mail server did not name its junk, archive and trash folders: "
                              "let this user list them, and give them plain names");
        status = TL_OK;
    }
    tl_mail_folders_pick(folders);
    for (size_t i = 0; i < folders->count && status == TL_OK; i++) {
        status = read_folder(visit, imap, &folders->item[i], why);
        if (!visit->keeper_failed && (is_refusal(status) || status == TL_ERR_DENIED)) {
            tl_visit_note_trouble(visit, status,
                                  "cannot read %s in the mailbox: %s; check that the folder exists "
                                  "and that this user may read it",
                                  folders->item[i].label, why->text);
            status = TL_OK;
        }
    }
    return status;
}

enum tl_status tl_imap_read(struct tl_mailbox_visit *visit, struct tl_why *why)
{
    const struct tl_bytes server = tl_server_of(visit->settings->mailbox);
    struct tl_mail_folders folders = {0};
    struct tl_why cause = {0};
    struct tl_imap imap;
    enum tl_status status = tl_imap_init(&imap, visit->settings, why);

    if (status == TL_OK) {
        add_inbox(&folders, visit->settings->mailbox);
        status = read_folders(visit, &imap, &folders, &cause);
        if (status != TL_OK && visit->keeper_failed)
            (void)tl_why_set(why, status, "%s", cause.text);
        else if (status != TL_OK)
            (void)tl_why_set(why, status, "cannot read the mailbox at %.*s: %s", (int)server.len,
                             (const char *)server.ptr, cause.text);
    }
    tl_imap_fini(&imap);
    tl_mail_folders_fini(&folders);
    return status;
}
