/* Reads the mailbox over IMAP (RFC 3501).  A keyword marks what was taken.  Messages are fetched
 * while the folder is open read-only, so that they stay unread for staff. */
#include "base/ascii.h"
#include "base/mem.h"
#include "incoming.h"
#include "maildir.h"
#include "mime.h"
#include "server.h"

#include <stdarg.h>

#define KEYWORD    "TallystickRecorded"
#define WINDOW     200u /* messages in one search, so that its answer is a short line */
#define ANSWER_MAX 65536u

struct session {
    const struct tl_email_settings *settings;
    const struct tl_inbound_taker *taker;
    struct tl_mail_client *client;
    char folder[512];
    uint32_t count;    /* of messages in the folder */
    uint32_t validity; /* of its UIDs */
    struct tl_buf answer;
    uint8_t *bytes;
    bool taker_failed;
    uint32_t withheld; /* messages that the server did not hand out */
};

static enum tl_status ask(struct session *session, struct tl_why *why, const char *format, ...)
    TL_PRINTF(3, 4);
static enum tl_status ask(struct session *session, struct tl_why *why, const char *format, ...)
{
    char command[WINDOW * 11u + 100u];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(command, sizeof command, format, args);
    va_end(args);
    session->answer = tl_buf(session->answer.ptr, ANSWER_MAX);
    return tl_imap_command(session->client, command, &session->answer, why);
}

/* What follows `mark`, or nothing. */
static struct tl_bytes behind(struct tl_bytes text, const char *mark)
{
    return tl_mail_after(text, tl_mail_find(text, mark) + strlen(mark));
}

static bool take_number(struct tl_bytes *text, uint32_t *out)
{
    uint64_t value = 0;
    size_t len = 0;

    *text = tl_trimmed(*text, " ", "");
    while (len < text->len && tl_is_digit(text->ptr[len]) && value <= UINT32_MAX)
        value = value * 10u + (uint64_t)(text->ptr[len++] - '0');
    if (len == 0 || value > UINT32_MAX)
        return false;
    *text = tl_mail_after(*text, len);
    *out = (uint32_t)value;
    return true;
}

static enum tl_status open_folder(struct session *session, bool to_write, struct tl_why *why)
{
    const enum tl_status status =
        ask(session, why, "%s \"%s\"", to_write ? "SELECT" : "EXAMINE", session->folder);
    struct tl_bytes rest = tl_buf_bytes(&session->answer);
    struct tl_bytes number = behind(rest, "[UIDVALIDITY ");
    uint32_t validity = 0;
    bool counted = false;

    if (status != TL_OK)
        return status;
    if (take_number(&number, &validity) && session->validity != 0 && validity != session->validity)
        return tl_why_set(why, TL_ERR_CONFLICT, "the folder was replaced meanwhile");
    session->validity = validity;
    while (rest.len > 0) {
        struct tl_bytes line = tl_mail_after(tl_mail_line(&rest), 2);

        if (tl_mail_ends(line, " EXISTS"))
            counted = take_number(&line, &session->count);
        if (to_write && tl_mail_begins(line, "OK [PERMANENTFLAGS") &&
            !tl_mail_has(line, "\\*|" KEYWORD))
            return tl_why_set(why, TL_ERR_USAGE,
                              "the server keeps no IMAP keywords: forward the mail to a server "
                              "that does, or to a Maildir");
    }
    return counted ? TL_OK
                   : tl_why_set(why, TL_ERR_ENCODING, "the server did not count the messages");
}

/* Gives the UIDs of the unmarked messages among those at these positions, up to WINDOW. */
static enum tl_status search(struct session *session, uint32_t first, uint32_t last,
                             uint32_t uids[WINDOW], size_t *count, struct tl_why *why)
{
    const enum tl_status status =
        ask(session, why, "UID SEARCH %u:%u UNKEYWORD " KEYWORD, first, last);
    struct tl_bytes rest = behind(tl_buf_bytes(&session->answer), "* SEARCH");

    *count = 0;
    while (status == TL_OK && *count < WINDOW && take_number(&rest, &uids[*count]))
        ++*count;
    return status;
}

/* Gives the number of messages at the start that are all marked, in steps that double. */
static enum tl_status count_old(struct session *session, uint32_t *old, struct tl_why *why)
{
    uint32_t uids[WINDOW];

    *old = session->count;
    for (uint64_t step = WINDOW; *old > step; step *= 2u) {
        size_t count;
        enum tl_status status;

        *old -= (uint32_t)step;
        status = search(session, 1, *old, uids, &count, why);
        if (status != TL_ERR_LIMIT && count == 0)
            return status;
    }
    *old = 0;
    return TL_OK;
}

/* INTERNALDATE is "17-Jul-2026 02:44:25 -0700". */
static int64_t arrival_of(struct tl_bytes answer)
{
    const struct tl_bytes text = behind(answer, "INTERNALDATE \"");
    char date[27] = "";

    if (text.len < sizeof date)
        return 0;
    memcpy(date, text.ptr, sizeof date - 1u);
    date[2] = date[6] = ' ';
    return tl_mime_time(date);
}

static enum tl_status read_message(struct session *session, uint32_t uid, bool *taken,
                                   struct tl_why *why)
{
    enum tl_status status = ask(session, why, "UID FETCH %u (INTERNALDATE RFC822.SIZE)", uid);
    const struct tl_bytes answer = tl_buf_bytes(&session->answer);
    struct tl_bytes number = behind(answer, "RFC822.SIZE ");
    struct tl_buf raw = tl_buf(session->bytes, TL_EMAIL_BYTES_MAX + 1u);
    uint32_t size = 0;

    if (status == TL_OK && !take_number(&number, &size))
        return TL_OK; /* staff have just moved it */
    if (status == TL_OK && size > 0)
        status = tl_imap_fetch(session->client, uid, &raw, why);
    /* One such message must not hide the opt-outs behind it. */
    if (status == TL_ERR_ENCODING || status == TL_ERR_LIMIT) {
        session->withheld++;
        return open_folder(session, false, why);
    }
    if (status != TL_OK)
        return status;
    status = tl_email_take(session->settings, tl_buf_bytes(&raw), arrival_of(answer), false,
                           session->taker, why);
    *taken = status == TL_OK;
    session->taker_failed = status != TL_OK;
    return status;
}

static enum tl_status mark(struct session *session, const char *uids, struct tl_why *why)
{
    const enum tl_status status = open_folder(session, true, why);

    return status == TL_OK ? ask(session, why, "UID STORE %s +FLAGS.SILENT (" KEYWORD ")", uids)
                           : status;
}

static enum tl_status read_window(struct session *session, uint32_t old, struct tl_why *why)
{
    const uint32_t last = session->count - old > WINDOW ? old + WINDOW : session->count;
    uint32_t uids[WINDOW];
    char list[WINDOW * 11u + 1u];
    size_t len = 0;
    size_t count;
    enum tl_status status = search(session, old + 1u, last, uids, &count, why);
    enum tl_status marked = TL_OK;

    if (status == TL_OK && count > 0)
        status = open_folder(session, false, why);
    for (size_t i = 0; i < count && status == TL_OK; i++) {
        bool taken = false;

        status = read_message(session, uids[i], &taken, why);
        if (taken)
            len += (size_t)snprintf(list + len, sizeof list - len, ",%u", uids[i]);
    }
    if (len > 0)
        marked = mark(session, list + 1, status == TL_OK ? why : NULL);
    return status != TL_OK ? status : marked;
}

/* If staff remove mail meanwhile, positions shift, and the next reading finds what this one passed.
 */
static enum tl_status read_folder(struct session *session, struct tl_why *why)
{
    enum tl_status status = open_folder(session, true, why);
    const uint32_t end = session->count;
    uint32_t old = 0;

    if (status == TL_OK)
        status = count_old(session, &old, why);
    for (uint64_t at = old; status == TL_OK && at < end && at < session->count; at += WINDOW)
        status = read_window(session, (uint32_t)at, why);
    if (status == TL_OK && session->withheld > 0)
        return tl_why_set(why, TL_ERR_ENCODING,
                          "the server did not hand out %u of the messages: look for those without "
                          "the keyword " KEYWORD,
                          session->withheld);
    return status;
}

static enum tl_status read_imap(const struct tl_email_settings *settings,
                                const struct tl_inbound_taker *taker, struct tl_why *why)
{
    const struct tl_bytes server = tl_server_of(settings->mailbox);
    const int start = (int)((const char *)server.ptr - settings->mailbox) + (int)server.len;
    const struct tl_bytes path = tl_trimmed(tl_bytes_str(settings->mailbox + start), "/", "/");
    struct session session = {.settings = settings, .taker = taker, .folder = "INBOX"};
    char url[1024];
    enum tl_status status;

    if (path.len > 0)
        (void)snprintf(session.folder, sizeof session.folder, "%.*s", (int)path.len,
                       (const char *)path.ptr);
    (void)snprintf(url, sizeof url, "%.*s/%s", start, settings->mailbox, session.folder);
    status =
        tl_server_client(&session.client, url, &settings->mailbox_access, settings->timeout_s, why);
    if (status != TL_OK)
        return status;
    session.answer = tl_buf(tl_mem_new(ANSWER_MAX, 1), ANSWER_MAX);
    session.bytes = tl_mem_reserve(TL_EMAIL_BYTES_MAX + 1u);
    status = read_folder(&session, why);
    tl_mem_release(session.bytes, TL_EMAIL_BYTES_MAX + 1u);
    tl_mem_free(session.answer.ptr);
    tl_mail_client_free(session.client);
    return session.taker_failed ? status
                                : tl_why_wrap(why, status, "cannot read the mailbox at %.*s",
                                              (int)server.len, (const char *)server.ptr);
}

enum tl_status tl_mailbox_read(const struct tl_email_settings *settings,
                               const struct tl_inbound_taker *taker, struct tl_why *why)
{
    if (settings->mailbox == NULL)
        return TL_OK;
    return tl_maildir_of(settings->mailbox) != NULL ? tl_maildir_read(settings, taker, why)
                                                    : read_imap(settings, taker, why);
}
