/* Decides which of the messages in a mailbox count, by their age and their folder. */
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"

#include <stdarg.h>
#include <strings.h>

/* ---- what the headers say ---- */

static struct tl_bytes headers_of(struct tl_bytes raw)
{
    struct tl_bytes rest = raw;

    while (rest.len > 0)
        if (tl_trimmed(tl_mail_line(&rest), "", "\r").len == 0)
            break;
    return tl_bytes(raw.ptr, raw.len - rest.len);
}

/* The date at the end of a header, behind any semicolon.  0: it has none. */
static int64_t time_in(struct tl_bytes field)
{
    size_t start = field.len;
    char date[100];

    while (start > 0 && field.ptr[start - 1u] != ';')
        start--;
    field = tl_trimmed(tl_text_after(field, start), " \t\r\n", " \t\r\n");
    if (field.len == 0 || field.len >= sizeof date)
        return 0;
    memcpy(date, field.ptr, field.len);
    date[field.len] = '\0';
    return tl_mime_time(date);
}

/* The first Received is our own server's, whose clock is better than the writer's. */
static int64_t stamp_of(struct tl_bytes headers)
{
    const int64_t received_s = time_in(tl_mail_field(headers, "Received"));

    return received_s != 0 ? received_s : time_in(tl_mail_field(headers, "Date"));
}

static bool is_address(struct tl_bytes field, const char *address)
{
    size_t start = field.len;

    while (start > 0 && field.ptr[start - 1u] != '<')
        start--;
    field = tl_trimmed(tl_text_after(field, start), " \t\r\n", "> \t\r\n");
    return address != NULL && field.len == strlen(address) &&
           strncasecmp((const char *)field.ptr, address, field.len) == 0;
}

/* Sent mail and drafts lie in the trash and in Gmail's All Mail, and refer to our messages. */
static bool is_outgoing(const struct tl_email_settings *settings, struct tl_bytes headers)
{
    const struct tl_bytes from = tl_mail_field(headers, "From");

    /* A group passes a customer's email on under our own address. */
    if (tl_mail_field(headers, "X-Original-Sender").len > 0)
        return false;
    return is_address(from, settings->from) || is_address(from, settings->reply_to) ||
           is_address(from, settings->mailbox_access.user);
}

/* ---- taking a message ---- */

int64_t tl_visit_start_s(const struct tl_mailbox_visit *visit)
{
    const struct tl_mail_start *start = &visit->keeper->start;

    return start->first_message_s != 0 && start->first_message_s < start->connected_s
               ? start->first_message_s
               : start->connected_s;
}

/* Stands between the parser and the keeper. */
struct sieve {
    const struct tl_mailbox_keeper *keeper;
    bool old;
    bool ours;
};

/* An answer to a message of ours is not older than that message, whatever a clock says. */
static bool is_too_old(const struct sieve *sieve, const struct tl_inbound *inbound)
{
    return sieve->old && inbound->id == NULL;
}

static enum tl_status pass_on(void *host, const struct tl_inbound *inbound, struct tl_why *why)
{
    const struct sieve *sieve = host;
    const struct tl_inbound_taker *taker = &sieve->keeper->taker;

    return is_too_old(sieve, inbound) ? TL_OK : taker->take(taker->host, inbound, why);
}

static enum tl_status probe(void *host, const struct tl_inbound *inbound, struct tl_why *why)
{
    struct sieve *sieve = host;

    if (sieve->ours || is_too_old(sieve, inbound))
        return TL_OK;
    return sieve->keeper->is_ours(sieve->keeper->taker.host, inbound, &sieve->ours, why);
}

static enum tl_status kept(struct tl_mailbox_visit *visit, enum tl_status status)
{
    visit->keeper_failed = visit->keeper_failed || status != TL_OK;
    return status;
}

enum age {
    NEW,
    EARLY,    /* from before the first message, when the mailbox was the staff's alone */
    DOUBTFUL, /* old by one clock */
    OLD
};

/* When it came, as far as that is known: 0 is just now.  `stamp_s` is what its headers say. */
static int64_t time_of(const struct tl_mailbox_visit *visit, const struct tl_mail_arrival *arrival,
                       int64_t stamp_s)
{
    const int64_t start_s = tl_visit_start_s(visit);

    if (arrival->time_s >= start_s)
        return arrival->time_s;
    /* It is old, or the clock of the server is behind. */
    if (stamp_s >= start_s)
        return stamp_s;
    return stamp_s == 0 && arrival->delivered ? 0 : arrival->time_s;
}

static enum age age_of(const struct tl_mailbox_visit *visit, const struct tl_mail_arrival *arrival,
                       int64_t stamp_s)
{
    const int64_t start_s = tl_visit_start_s(visit);
    const int64_t first_s = visit->keeper->start.first_message_s;
    const int64_t time_s = time_of(visit, arrival, stamp_s);
    const bool stamped_old = stamp_s != 0 && stamp_s < start_s - TL_VISIT_SKEW_S;

    if (time_s != 0 && time_s < start_s)
        return stamped_old && time_s < start_s - TL_VISIT_SKEW_S ? OLD : DOUBTFUL;
    /* Copying a mailbox or importing mail can give old mail a new time of arrival. */
    if (stamped_old && (arrival->folder->aside || arrival->first_reading))
        return DOUBTFUL;
    return first_s == 0 || (time_s != 0 && time_s < first_s) ? EARLY : NEW;
}

/* Says whether the beginning of a message shows that the rest is not needed. */
static enum tl_status is_settled(struct tl_mailbox_visit *visit, struct sieve *sieve,
                                 struct tl_bytes head, bool *out, struct tl_why *why)
{
    const enum tl_status status = tl_email_take(visit->settings, head, 0, true,
                                                &(struct tl_inbound_taker){probe, sieve}, why);

    *out = !sieve->ours;
    return kept(visit, status);
}

enum tl_status tl_visit_take(struct tl_mailbox_visit *visit, const struct tl_mail_arrival *arrival,
                             struct tl_why *why)
{
    const bool aside = arrival->folder->aside;
    const bool in_part = arrival->size > TL_VISIT_HEAD_BYTES;
    struct sieve sieve = {.keeper = visit->keeper};
    struct tl_bytes raw;
    bool settled = false;
    int64_t stamp_s;
    enum age age;
    enum tl_status status = arrival->fetch(
        arrival->host, in_part ? TL_VISIT_HEAD_BYTES : TL_EMAIL_BYTES_MAX + 1u, &raw, why);

    if (status != TL_OK)
        return status;
    stamp_s = stamp_of(headers_of(raw));
    age = age_of(visit, arrival, stamp_s);
    if (age == OLD || (aside && is_outgoing(visit->settings, headers_of(raw))))
        return TL_OK;
    sieve.old = age == DOUBTFUL;
    if (in_part && (aside || age != NEW))
        status = is_settled(visit, &sieve, raw, &settled, why);
    if (in_part && status == TL_OK && !settled)
        status = arrival->fetch(arrival->host, TL_EMAIL_BYTES_MAX + 1u, &raw, why);
    if (status != TL_OK || settled)
        return status;
    return kept(visit, tl_email_take(visit->settings, raw, time_of(visit, arrival, stamp_s),
                                     aside || age != NEW,
                                     &(struct tl_inbound_taker){pass_on, &sieve}, why));
}

/* ---- positions and notes ---- */

enum tl_status tl_visit_load(struct tl_mailbox_visit *visit, const char *place,
                             struct tl_mail_position *out, struct tl_why *why)
{
    return kept(visit, visit->keeper->load(visit->keeper->taker.host, place, out, why));
}

enum tl_status tl_visit_store(struct tl_mailbox_visit *visit, const char *place,
                              const struct tl_mail_position *position, struct tl_why *why)
{
    return kept(visit, visit->keeper->store(visit->keeper->taker.host, place, position, why));
}

void tl_mail_position_add(struct tl_mail_position *position, uint64_t number)
{
    TL_APPEND(position->number, position->count, position->cap, number);
}

void tl_visit_note_folder(struct tl_mailbox_visit *visit, const struct tl_mail_folder *folder)
{
    char *text = visit->folders->text;
    const size_t len = strlen(text);

    if (folder->inner || len + 2u + strlen(folder->label) >= sizeof visit->folders->text)
        return;
    tl_shorten_more(text, sizeof visit->folders->text, "%s%s", len > 0 ? ", " : "", folder->label);
}

void tl_visit_note_trouble(struct tl_mailbox_visit *visit, enum tl_status status,
                           const char *format, ...)
{
    va_list args;

    if (visit->trouble != TL_OK)
        return;
    visit->trouble = status;
    va_start(args, format);
    tl_shorten_list(visit->trouble_why.text, sizeof visit->trouble_why.text, format, args);
    va_end(args);
}
