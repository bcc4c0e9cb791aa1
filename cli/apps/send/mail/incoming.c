/* Decides what an email means.  Whatever is in doubt is a reply, which a person reads. */
#include "incoming.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "prose.h"
#include "quotes.h"
#include "reports.h"

#include "tl/hash.h"
#include "tl/intents.h"

#include <strings.h>

#define ID_LEN      (TL_MESSAGE_ID_TEXT - 1u)
#define SUBJECT_MAX 500u
#define TYPED_MAX   12000u
#define NOTE_MAX    1000u

struct reading {
    const struct tl_email_settings *settings;
    const struct tl_inbound_taker *taker;
    struct tl_mime mime;
    struct tl_hash hash;
    char id[TL_MESSAGE_ID_TEXT];
    int64_t time_s;
    unsigned events;
    bool too_large;
    bool only_if_ours;
};

/* ---- our id ---- */

static bool take_id(struct tl_bytes text, char out[TL_MESSAGE_ID_TEXT])
{
    size_t len = 0;

    while (len < text.len &&
           (tl_is_digit(text.ptr[len]) || (text.ptr[len] >= 'a' && text.ptr[len] <= 'z')))
        len++;
    if (len != ID_LEN)
        return false;
    memcpy(out, text.ptr, len);
    out[len] = '\0';
    return true;
}

/* The last <ID@our domain>, which in References is the latest. */
static bool find_message_id(struct reading *reading, struct tl_bytes text)
{
    char domain[260];

    (void)snprintf(domain, sizeof domain, "%s>", strchr(reading->settings->from, '@'));
    for (size_t i = text.len; i-- > 0;)
        if (text.ptr[i] == '<' && tl_mail_begins(tl_mail_after(text, i + 1u + ID_LEN), domain) &&
            take_id(tl_mail_after(text, i + 1u), reading->id))
            return true;
    return false;
}

static bool find_id_after(struct reading *reading, struct tl_bytes text, const char *mark)
{
    return take_id(tl_mail_after(text, tl_mail_find(text, mark) + strlen(mark)), reading->id);
}

/* A relay may replace the Message-ID, but it leaves List-Unsubscribe. */
static bool find_returned_id(struct reading *reading, struct tl_bytes headers)
{
    return find_message_id(reading, tl_mail_field(headers, "Message-ID")) ||
           find_id_after(reading, tl_mail_field(headers, "List-Unsubscribe"), "=unsubscribe%20");
}

/* Staff answer in our threads, and the bounce of such an answer repeats its references. */
static void find_bounced_id(struct reading *reading)
{
    const struct tl_mime *mime = &reading->mime;
    const struct tl_bytes headers = tl_mail_bytes(&mime->headers);
    const struct tl_bytes parent = tl_mail_field(headers, "In-Reply-To");

    if (find_message_id(reading, tl_prose_returned(mime, "Message-ID")) ||
        find_id_after(reading, tl_prose_returned(mime, "List-Unsubscribe"), "=unsubscribe%20") ||
        find_message_id(reading,
                        tl_mail_field(tl_mail_bytes(&mime->report), "X-Original-Message-ID")) ||
        tl_prose_returned(mime, "In-Reply-To").len > 0 ||
        tl_prose_returned(mime, "References").len > 0)
        return;
    (void)find_message_id(reading, parent.len > 0 ? parent : tl_mail_field(headers, "References"));
}

static void find_id(struct reading *reading)
{
    const struct tl_mime *mime = &reading->mime;
    const struct tl_bytes headers = tl_mail_bytes(&mime->headers);

    if (mime->report_kind <= TL_REPORT_DELIVERY && tl_prose_is_by_server(mime)) {
        find_bounced_id(reading);
        return;
    }
    if (find_message_id(reading, tl_mail_field(headers, "In-Reply-To")) ||
        find_returned_id(reading, tl_mail_bytes(&mime->returned)) ||
        find_message_id(reading, tl_mail_field(headers, "References")) ||
        find_message_id(reading,
                        tl_mail_field(tl_mail_bytes(&mime->report), "Original-Message-ID")))
        return;
    if (tl_mail_is_from_server(mime))
        (void)find_returned_id(reading, tl_mail_bytes(&mime->body));
}

/* The subject of the mailto link in List-Unsubscribe. */
static bool is_unsubscribe(struct reading *reading)
{
    static const char *const marks[] = {"unsubscribe ", "unsubscribe%20", "unsubscribe+"};
    const struct tl_bytes subject = tl_trimmed(tl_mail_bytes(&reading->mime.subject), " ", " ");

    for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++)
        if (subject.len == strlen(marks[i]) + ID_LEN && find_id_after(reading, subject, marks[i]))
            return true;
    return false;
}

/* ---- events ---- */

/* Cuts between characters, and says so. */
static void put_cut(struct tl_mail_text *out, struct tl_bytes text, size_t max)
{
    static const char mark[] = " [cut; the rest is in the mailbox]";
    size_t len = text.len <= max ? text.len : max - strlen(mark);

    while (len < text.len && len > 0 && (text.ptr[len] & 0xc0) == 0x80)
        len--;
    tl_mail_put(out, text.ptr, len);
    tl_mail_add(out, len < text.len ? mark : "");
}

static void put_section(struct tl_mail_text *out, const char *heading, struct tl_bytes text,
                        size_t max)
{
    if (text.len == 0)
        return;
    tl_mail_add(out, out->len > 0 ? "\n\n" : "");
    tl_mail_add(out, heading);
    put_cut(out, tl_trimmed(text, "", "\n"), max);
}

static char *text_of(const struct reading *reading, const struct tl_reply_parts *parts)
{
    struct tl_mail_text text = {0};

    tl_mail_add(&text,
                reading->too_large ? "[This email is larger than 10 MiB. Read it in the mailbox.]"
                : !reading->mime.readable ? "[This email is damaged. Read it in the mailbox.]"
                                          : "");
    put_section(&text, "", tl_mail_bytes(&parts->typed), TYPED_MAX);
    put_section(&text, "", tl_mail_bytes(&reading->mime.files), NOTE_MAX);
    put_section(&text, "[Signature]\n", tl_mail_bytes(&parts->signature), NOTE_MAX);
    put_section(&text, "[Quoted message, which may hold answers]\n",
                tl_mail_bytes(&parts->unmarked), TL_INBOUND_TEXT_MAX - 100u - text.len);
    return text.chars;
}

static const char *or_null(const char *text)
{
    return text != NULL && text[0] != '\0' ? text : NULL;
}

/* The key comes from the bytes, so it survives a move to another folder or server. */
static enum tl_status show(struct reading *reading, struct tl_inbound event, struct tl_why *why)
{
    struct tl_mail_text subject = {0};
    char hex[33];
    char key[64];
    enum tl_status status;

    tl_hex(hex, tl_bytes(reading->hash.b, 16));
    (void)snprintf(key, sizeof key, "email-%s-%u", hex, ++reading->events);
    put_cut(&subject, tl_mail_bytes(&reading->mime.subject), SUBJECT_MAX);
    event.way = TL_WAY_EMAIL;
    event.key = key;
    event.only_if_ours = reading->only_if_ours;
    event.id = or_null(reading->id);
    event.time_s = reading->time_s;
    if (!tl_mail_is_failure(event.kind))
        event.subject = or_null(subject.chars);
    if (event.id == NULL && event.address == NULL)
        event.address = TL_EMAIL_NOBODY;
    status = reading->taker->take(reading->taker->host, &event, why);
    tl_mem_free(subject.chars);
    return status;
}

static enum tl_status show_findings(struct reading *reading, const struct tl_mail_finding *findings,
                                    size_t count, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < count && status == TL_OK; i++)
        status = show(reading,
                      (struct tl_inbound){.kind = findings[i].kind,
                                          .address = or_null(findings[i].address),
                                          .subject = or_null(findings[i].subject),
                                          .detail = or_null(findings[i].detail)},
                      why);
    return status;
}

/* ---- what people and their programs write ---- */

/* Another firm's system may send a notice that matters, so "auto-generated" alone is not enough. */
static bool is_automatic(const struct reading *reading)
{
    const struct tl_mime *mime = &reading->mime;
    const struct tl_bytes headers = tl_mail_bytes(&mime->headers);
    const struct tl_bytes submitted = tl_mail_field(headers, "Auto-Submitted");
    const struct tl_bytes subject = tl_mail_bytes(&mime->subject);

    if (mime->report_kind == TL_REPORT_RECEIPT)
        return true;
    if (mime->report_kind != TL_REPORT_NONE || tl_mail_is_from_server(mime))
        return false;
    if (tl_mail_begins(submitted, "auto-generated") &&
        (strcasecmp(mime->from.chars, reading->settings->from) == 0 ||
         tl_mail_has(subject, "out of office|out of the office|fuera de la oficina")))
        return true;
    return tl_mail_begins(submitted, "auto-replied") ||
           tl_mail_begins(tl_mail_field(headers, "X-Autoreply"), "yes") ||
           tl_mail_field(headers, "X-Autorespond").len > 0 ||
           tl_mail_begins(tl_mail_field(headers, "Precedence"), "auto_reply") ||
           tl_mail_begins(subject,
                          "Automatic reply:|Out of Office AutoReply:|Respuesta automática:");
}

/* Whatever RFC 3834 forbids answering.  A person still reads it. */
static bool is_by_machine(const struct tl_mime *mime)
{
    const struct tl_bytes headers = tl_mail_bytes(&mime->headers);
    const struct tl_bytes submitted = tl_mail_field(headers, "Auto-Submitted");

    return (submitted.len > 0 && !tl_mail_begins(submitted, "no")) ||
           mime->report_kind != TL_REPORT_NONE || tl_mail_is_from_server(mime) ||
           tl_mail_begins(tl_mail_field(headers, "Precedence"), "bulk|junk|list") ||
           tl_mail_field(headers, "List-Id").len > 0 ||
           tl_mail_begins(tl_mail_field(headers, "Return-Path"), "<>") ||
           tl_mail_has(tl_mail_field(headers, "X-Auto-Response-Suppress"), "All|AutoReply");
}

static char *thread_of(const struct tl_mime *mime)
{
    const struct tl_bytes id = tl_trimmed(
        tl_mail_field(tl_mail_bytes(&mime->headers), "Message-ID"), TL_WHITESPACE, TL_WHITESPACE);

    for (size_t i = 0; i < id.len; i++)
        if (id.ptr[i] <= ' ' || id.ptr[i] > '~')
            return NULL;
    return id.len > 0 && id.len <= NOTE_MAX ? tl_mem_copy((const char *)id.ptr, id.len) : NULL;
}

static bool asks_to_stop(const struct tl_mime *mime, const struct tl_reply_parts *parts)
{
    const char *subject = mime->subject.chars;

    if (mime->has_files)
        return false;
    if (parts->typed.len > 0)
        return tl_reply_is_stop(parts->typed.chars);
    return tl_reply_is_stop(subject + (tl_mail_begins(tl_bytes_str(subject), "Re:") ? 3 : 0));
}

/* Gmail and Apple Mail put a sentence of their own into an unsubscribe request. */
static bool says_more(const struct reading *reading, const struct tl_reply_parts *parts)
{
    const struct tl_bytes typed = tl_mail_bytes(&parts->typed);

    return reading->mime.has_files ||
           (typed.len > 0 && !tl_reply_is_stop(parts->typed.chars) && !is_automatic(reading) &&
            !tl_mail_ends(typed, reading->id) &&
            !(typed.len < 300 &&
              tl_mail_has(typed, "automatically generated|sent this email to unsubscribe")));
}

/* Beside a stop word in the text, a subject that is not ours may hold a dispute. */
static bool has_own_subject(const struct tl_mime *mime, const struct tl_reply_parts *parts)
{
    const struct tl_bytes subject = tl_trimmed(tl_mail_bytes(&mime->subject), " ", " ");

    return parts->typed.len > 0 && subject.len > 0 && !tl_mail_begins(subject, "Re:") &&
           !tl_mail_has(subject, "] Re:") && !tl_reply_is_stop(mime->subject.chars);
}

static enum tl_status show_written(struct reading *reading, struct tl_why *why)
{
    const struct tl_mime *mime = &reading->mime;
    const bool whole = mime->readable && !reading->too_large;
    char *thread = thread_of(mime);
    struct tl_inbound event = {
        .kind = TL_INBOUND_REPLY, .thread = thread, .by_machine = is_by_machine(mime)};
    struct tl_reply_parts parts;
    enum tl_status status = TL_OK;
    const bool unsubscribe = is_unsubscribe(reading);
    char *text;

    tl_reply_split(&parts, tl_mail_bytes(&mime->body));
    event.text = text = text_of(reading, &parts);
    event.address = tl_email_is_address(mime->from.chars) ? mime->from.chars : NULL;
    if (unsubscribe || (whole && asks_to_stop(mime, &parts)))
        event.kind = TL_INBOUND_OPT_OUT;
    else if (whole && is_automatic(reading))
        event.kind = TL_INBOUND_AUTOMATIC;
    if (unsubscribe ? !whole || says_more(reading, &parts)
                    : event.kind == TL_INBOUND_OPT_OUT && has_own_subject(mime, &parts)) {
        status =
            show(reading, (struct tl_inbound){.kind = event.kind, .address = event.address}, why);
        event.kind = TL_INBOUND_REPLY;
    }
    if (status == TL_OK)
        status = show(reading, event, why);
    tl_mem_free(text);
    tl_mem_free(thread);
    tl_reply_parts_fini(&parts);
    return status;
}

/* Without a subject to compare, another Message-ID in our own domain shows that staff wrote it. */
static void ignore_staffs_own(const struct reading *reading, struct tl_mail_finding *findings,
                              size_t count)
{
    const struct tl_bytes id = tl_trimmed(tl_prose_returned(&reading->mime, "Message-ID"), "", ">");

    if (reading->id[0] != '\0' || !tl_mail_ends(id, strchr(reading->settings->from, '@')))
        return;
    for (size_t i = 0; i < count; i++)
        if (findings[i].subject[0] == '\0' && tl_mail_is_failure(findings[i].kind))
            findings[i].kind = TL_INBOUND_AUTOMATIC;
}

static bool names_recipients(const struct reading *reading, const struct tl_mail_finding *findings,
                             size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (findings[i].address[0] == '\0' && findings[i].kind != TL_INBOUND_AUTOMATIC &&
            (count > 1 || reading->id[0] == '\0'))
            return false;
    return count > 0;
}

enum tl_status tl_email_take(const struct tl_email_settings *settings, struct tl_bytes raw,
                             int64_t time_s, bool only_if_ours,
                             const struct tl_inbound_taker *taker, struct tl_why *why)
{
    struct reading reading = {.settings = settings,
                              .taker = taker,
                              .time_s = time_s,
                              .only_if_ours = only_if_ours,
                              .too_large = raw.len > TL_EMAIL_BYTES_MAX};
    struct tl_mail_finding findings[TL_REPORT_RECIPIENTS_MAX];
    enum tl_status status;
    size_t count;

    tl_hash_plain(&reading.hash, raw);
    tl_mime_read(&reading.mime, raw);
    find_id(&reading);
    count = reading.too_large ? 0 : tl_mail_report(&reading.mime, settings, findings);
    if (names_recipients(&reading, findings, count)) {
        ignore_staffs_own(&reading, findings, count);
        /* Our messages have one recipient.  Of a list behind it, one dead member says nothing. */
        if (count > 1)
            reading.id[0] = '\0';
        status = show_findings(&reading, findings, count, why);
    } else {
        status = show_written(&reading, why);
    }
    tl_mime_fini(&reading.mime);
    return status;
}
