/* Reads what the headers of an email say.  The library judges the words (messages/sorting.c). */
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "intents/own_text.h"

#include "tl/hash.h"

#include <strings.h>

#define ID_LEN         (TL_MESSAGE_ID_TEXT - 1u)
#define SUBJECT_MAX    500u
#define NOTE_MAX       1000u
#define REFERENCES_MAX 4000u

struct mail_reader {
    const struct tl_email_settings *settings;
    const struct tl_inbound_taker *taker;
    struct tl_mime mime;
    struct tl_hash hash;     /* of the bytes */
    struct tl_hash identity; /* of what a move leaves as it is */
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
static bool find_message_id(struct mail_reader *reading, struct tl_bytes text)
{
    TL_TEXT(domain, "%s>", strchr(reading->settings->from, '@'));

    for (size_t i = text.len; i-- > 0;)
        if (text.ptr[i] == '<' && tl_text_begins(tl_text_after(text, i + 1u + ID_LEN), domain) &&
            take_id(tl_text_after(text, i + 1u), reading->id))
            return true;
    return false;
}

static bool find_id_after(struct mail_reader *reading, struct tl_bytes text, const char *mark)
{
    return take_id(tl_text_after(text, tl_text_find(text, mark) + strlen(mark)), reading->id);
}

/* A relay may replace the Message-ID, but it leaves List-Unsubscribe. */
static bool find_returned_id(struct mail_reader *reading, struct tl_bytes headers)
{
    return find_message_id(reading, tl_mail_field(headers, "Message-ID")) ||
           find_id_after(reading, tl_mail_field(headers, "List-Unsubscribe"), "=unsubscribe%20");
}

/* Staff answer in our threads, and the bounce of such an answer repeats its references. */
static void find_bounced_id(struct mail_reader *reading)
{
    const struct tl_mime *mime = &reading->mime;
    const struct tl_bytes headers = tl_draft_bytes(&mime->headers);
    const struct tl_bytes parent = tl_mail_field(headers, "In-Reply-To");

    if (find_message_id(reading, tl_prose_returned(mime, "Message-ID")) ||
        find_id_after(reading, tl_prose_returned(mime, "List-Unsubscribe"), "=unsubscribe%20") ||
        find_message_id(reading,
                        tl_mail_field(tl_draft_bytes(&mime->report), "X-Original-Message-ID")) ||
        tl_prose_returned(mime, "In-Reply-To").len > 0 ||
        tl_prose_returned(mime, "References").len > 0)
        return;
    (void)find_message_id(reading, parent.len > 0 ? parent : tl_mail_field(headers, "References"));
}

static void find_id(struct mail_reader *reading)
{
    const struct tl_mime *mime = &reading->mime;
    const struct tl_bytes headers = tl_draft_bytes(&mime->headers);

    if (mime->report_kind <= TL_REPORT_DELIVERY && tl_prose_is_by_server(mime)) {
        find_bounced_id(reading);
        return;
    }
    if (find_message_id(reading, tl_mail_field(headers, "In-Reply-To")) ||
        find_returned_id(reading, tl_draft_bytes(&mime->returned)) ||
        find_message_id(reading, tl_mail_field(headers, "References")) ||
        find_message_id(reading,
                        tl_mail_field(tl_draft_bytes(&mime->report), "Original-Message-ID")))
        return;
    if (tl_mail_is_from_server(mime))
        (void)find_returned_id(reading, tl_draft_bytes(&mime->body));
}

/* The subject of the mailto link in List-Unsubscribe. */
static bool is_unsubscribe(struct mail_reader *reading)
{
    static const char *const marks[] = {"unsubscribe ", "unsubscribe%20", "unsubscribe+"};
    const struct tl_bytes subject = tl_subject_untagged(tl_draft_bytes(&reading->mime.subject));

    for (size_t i = 0; i < TL_COUNT(marks); i++)
        if (subject.len == strlen(marks[i]) + ID_LEN && find_id_after(reading, subject, marks[i]))
            return true;
    return false;
}

/* ---- events ---- */

/* Cuts between characters, and says so. */
static void put_cut(struct tl_draft *out, struct tl_bytes text, size_t max)
{
    static const char mark[] = " [cut; the rest is in the mailbox]";
    size_t len = text.len <= max ? text.len : max - strlen(mark);

    while (len < text.len && len > 0 && (text.ptr[len] & 0xc0) == 0x80)
        len--;
    tl_draft_put(out, text.ptr, len);
    tl_draft_add(out, len < text.len ? mark : "");
}

static void put_visible(struct tl_draft *out, struct tl_bytes text)
{
    for (size_t i = 0; i < text.len; i++)
        if (text.ptr[i] > ' ')
            tl_draft_put(out, text.ptr + i, 1);
    tl_draft_add(out, "\n");
}

/* Servers add headers, tag subjects and encode anew.  Some programs repeat a Message-ID. */
static void identify(struct mail_reader *reading)
{
    const struct tl_mime *mime = &reading->mime;
    const struct tl_bytes headers = tl_draft_bytes(&mime->headers);
    const struct tl_bytes given = tl_mail_field(headers, "Message-ID");
    const struct tl_bytes id = given.len > 0 ? given : tl_mail_field(headers, "Date");
    const struct tl_bytes parts[] = {id,
                                     tl_draft_bytes(&mime->from),
                                     tl_bytes_str(reading->id),
                                     tl_subject_untagged(tl_draft_bytes(&mime->subject)),
                                     tl_draft_bytes(&mime->body),
                                     tl_draft_bytes(&mime->files),
                                     tl_draft_bytes(&mime->report)};
    struct tl_draft all = {0};

    reading->identity = reading->hash;
    if (id.len == 0)
        return;
    for (size_t i = 0; i < TL_COUNT(parts); i++)
        put_visible(&all, parts[i]);
    tl_hash_plain(&reading->identity, tl_draft_bytes(&all));
    tl_mem_free(all.text);
}

static const char *or_null(const char *text)
{
    return text != NULL && text[0] != '\0' ? text : NULL;
}

static enum tl_status show(struct mail_reader *reading, struct tl_inbound event, struct tl_why *why)
{
    /* The address of a report is the one that failed, and not its writer's. */
    const enum tl_mail_proof proof = tl_mail_proof_of(
        tl_draft_bytes(&reading->mime.headers),
        event.source != TL_MAIL_NONE && event.address != NULL ? event.address
                                                              : reading->mime.from.text);
    struct tl_draft subject = {0};
    char hex[33];
    char key[64];
    char former_key[64];
    enum tl_status status;

    tl_hex(hex, tl_bytes(reading->hash.b, 16));
    TL_FORMAT(former_key, "email-%s-%u", hex, ++reading->events);
    tl_hex(hex, tl_bytes(reading->identity.b, 16));
    TL_FORMAT(key, "email-%s-%u", hex, reading->events);
    put_cut(&subject, tl_draft_bytes(&reading->mime.subject), SUBJECT_MAX);
    event.way = TL_WAY_EMAIL;
    event.authenticated = proof == TL_MAIL_VOUCHED;
    event.forged = proof == TL_MAIL_FORGED;
    event.key = key;
    event.former_key = former_key;
    event.only_if_ours |= reading->only_if_ours;
    event.id = or_null(reading->id);
    event.time_s = reading->time_s;
    if (!tl_mail_is_failure(event.kind))
        event.subject = or_null(subject.text);
    if (event.id == NULL && event.address == NULL)
        event.address = TL_EMAIL_NOBODY;
    status = reading->taker->take(reading->taker->host, &event, why);
    tl_mem_free(subject.text);
    return status;
}

static enum tl_status show_findings(struct mail_reader *reading,
                                    const struct tl_mail_finding *findings, size_t count,
                                    struct tl_why *why)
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
static bool is_automatic(const struct tl_mime *mime)
{
    const struct tl_bytes headers = tl_draft_bytes(&mime->headers);

    if (mime->report_kind == TL_REPORT_RECEIPT)
        return true;
    if (mime->report_kind != TL_REPORT_NONE || tl_mail_is_from_server(mime))
        return false;
    return tl_text_begins(tl_mail_field(headers, "Auto-Submitted"), "auto-replied") ||
           tl_text_begins(tl_mail_field(headers, "X-Autoreply"), "yes") ||
           tl_mail_field(headers, "X-Autorespond").len > 0 ||
           tl_text_begins(tl_mail_field(headers, "Precedence"), "auto_reply") ||
           tl_text_begins(
               tl_subject_untagged(tl_draft_bytes(&mime->subject)),
               "Automatic reply:|Out of Office AutoReply:|Out of Office:|Out of Office Re:|"
               "Auto-reply:|Autoreply:|Auto reply:|Auto response:|Auto:|"
               "Respuesta automática:|Fuera de la oficina:|Réponse automatique|"
               "Automatische Antwort:");
}

/* Whatever RFC 3834 forbids answering.  A person still reads it. */
static bool is_by_machine(const struct tl_mime *mime)
{
    const struct tl_bytes headers = tl_draft_bytes(&mime->headers);
    const struct tl_bytes submitted = tl_mail_field(headers, "Auto-Submitted");

    return (submitted.len > 0 && !tl_text_begins(submitted, "no")) ||
           mime->report_kind != TL_REPORT_NONE || tl_mail_is_from_server(mime) ||
           tl_text_begins(tl_mail_field(headers, "Precedence"), "bulk|junk|list") ||
           tl_mail_field(headers, "List-Id").len > 0 ||
           tl_text_begins(tl_draft_bytes(&mime->from),
                          "noreply|no-reply|no_reply|donotreply|do-not-reply") ||
           tl_text_begins(tl_mail_field(headers, "Return-Path"), "<>") ||
           tl_text_has(tl_mail_field(headers, "X-Auto-Response-Suppress"), "All|AutoReply");
}

static char *thread_of(const struct tl_mime *mime)
{
    const struct tl_bytes id = tl_trimmed(
        tl_mail_field(tl_draft_bytes(&mime->headers), "Message-ID"), TL_WHITESPACE, TL_WHITESPACE);

    for (size_t i = 0; i < id.len; i++)
        if (id.ptr[i] <= ' ' || id.ptr[i] > '~')
            return NULL;
    return id.len > 0 && id.len <= NOTE_MAX ? tl_mem_copy((const char *)id.ptr, id.len) : NULL;
}

/* RFC 5322, 3.6.4.  Of a long thread, the end is kept. */
static char *references_of(const struct tl_mime *mime)
{
    const struct tl_bytes headers = tl_draft_bytes(&mime->headers);
    struct tl_bytes ids = tl_mail_field(headers, "References");

    if (ids.len == 0)
        ids = tl_mail_field(headers, "In-Reply-To");
    if (ids.len > REFERENCES_MAX)
        ids = tl_text_after(ids, ids.len - REFERENCES_MAX);
    return ids.len > 0 ? tl_mem_copy((const char *)ids.ptr, ids.len) : NULL;
}

static bool is_our_address(const struct tl_email_settings *settings, const char *address)
{
    return strcasecmp(address, settings->from) == 0 ||
           (settings->reply_to != NULL && strcasecmp(address, settings->reply_to) == 0);
}

/* The last address of a header, without its name. */
static char *address_in(const struct tl_mime *mime, const char *header)
{
    struct tl_bytes value =
        tl_trimmed(tl_mail_field(tl_draft_bytes(&mime->headers), header), "", "> ");
    size_t start = value.len;

    while (start > 0 && !tl_is_one_of(value.ptr[start - 1u], "<, "))
        start--;
    value = tl_text_after(value, start);
    return tl_mem_copy((const char *)value.ptr, value.len);
}

/* A group or a web form sends in our own name, and names the writer elsewhere.  NULL: we wrote it.
 */
static char *writer_of(const struct mail_reader *reading)
{
    static const char *const headers[] = {"X-Original-Sender", "Reply-To"};
    const struct tl_mime *mime = &reading->mime;

    if (!is_our_address(reading->settings, mime->from.text))
        return tl_mem_copy(mime->from.text, mime->from.len);
    for (size_t i = 0; i < TL_COUNT(headers); i++) {
        char *address = address_in(mime, headers[i]);

        if (tl_email_is_address(address) && !is_our_address(reading->settings, address) &&
            !tl_email_same_organization(address, reading->settings->from))
            return address;
        tl_mem_free(address);
    }
    return NULL;
}

/* What a colleague sends to this mailbox alone may be a customer's letter, passed on. */
static bool is_between_others(const struct mail_reader *reading, const char *writer)
{
    const struct tl_bytes to = tl_mail_field(tl_draft_bytes(&reading->mime.headers), "To");
    char *last = address_in(&reading->mime, "To");
    const bool only_us = is_our_address(reading->settings, last) &&
                         !tl_text_has(tl_text_after(to, tl_text_find(to, "@")), ",");

    tl_mem_free(last);
    return to.len > 0 && !only_us && tl_email_same_organization(writer, reading->settings->from);
}

static enum tl_mail_source source_of(const struct mail_reader *reading, const char *writer,
                                     bool whole)
{
    const struct tl_mime *mime = &reading->mime;
    const struct tl_bytes headers = tl_draft_bytes(&mime->headers);

    if (whole && is_automatic(mime))
        return TL_MAIL_AUTOMATIC;
    if (mime->report_kind != TL_REPORT_NONE || tl_mail_is_from_server(mime))
        return TL_MAIL_PERSON; /* a report that nobody understood needs one */
    if (is_between_others(reading, writer))
        return TL_MAIL_STAFF;
    /* The mailbox may be a group, which puts its list headers on everybody's mail. */
    if (tl_text_has(tl_mail_field(headers, "List-Post"), reading->settings->from))
        return TL_MAIL_PERSON;
    if (tl_mail_field(headers, "List-Id").len > 0 ||
        tl_mail_field(headers, "List-Unsubscribe").len > 0 ||
        (tl_text_begins(tl_mail_field(headers, "Precedence"), "bulk|junk|list") &&
         tl_mail_field(headers, "In-Reply-To").len == 0))
        return TL_MAIL_BULK;
    return is_by_machine(mime) ? TL_MAIL_PROGRAM : TL_MAIL_PERSON;
}

static const char *damage_of(const struct mail_reader *reading)
{
    if (reading->too_large)
        return "[This email is larger than 10 MiB. Read it in the mailbox.]\n";
    if (!reading->mime.readable)
        return "[This email is damaged. Read it in the mailbox.]\n";
    return reading->mime.body.len > TL_EMAIL_BODY_MAX
               ? "[This email is too long. Read it in the mailbox.]\n"
               : "";
}

static enum tl_status show_written(struct mail_reader *reading, const char *writer,
                                   struct tl_why *why)
{
    const struct tl_mime *mime = &reading->mime;
    const char *damage = damage_of(reading);
    char *thread = thread_of(mime);
    char *references = references_of(mime);
    struct tl_draft body = {0};
    struct tl_draft notes = {0};
    enum tl_status status;

    put_cut(&body, tl_draft_bytes(&mime->body), TL_EMAIL_BODY_MAX);
    tl_draft_add(&notes, damage);
    tl_draft_add(&notes, mime->files.text);
    status = show(
        reading,
        (struct tl_inbound){.kind = is_unsubscribe(reading) ? TL_INBOUND_OPT_OUT : TL_INBOUND_REPLY,
                            .address = tl_email_is_address(writer) ? writer : NULL,
                            .text = body.text,
                            .thread = thread,
                            .references = references,
                            .files = mime->file,
                            .file_count = reading->too_large ? 0 : mime->file_count,
                            .by_machine = is_by_machine(mime),
                            .source = source_of(reading, writer, damage[0] == '\0'),
                            .notes = notes.text,
                            .incomplete = damage[0] != '\0' || mime->has_files},
        why);
    tl_mem_free(notes.text);
    tl_mem_free(body.text);
    tl_mem_free(thread);
    tl_mem_free(references);
    return status;
}

static enum tl_status show_unless_ours(struct mail_reader *reading, struct tl_why *why)
{
    char *writer = writer_of(reading);
    enum tl_status status;

    if (writer == NULL) {
        reading->id[0] = '\0';
        return show(reading,
                    (struct tl_inbound){.kind = TL_INBOUND_AUTOMATIC, .only_if_ours = true}, why);
    }
    status = show_written(reading, writer, why);
    tl_mem_free(writer);
    return status;
}

/* Without a subject to compare, another Message-ID in our own domain shows that staff wrote it. */
static void ignore_staffs_own(const struct mail_reader *reading, struct tl_mail_finding *findings,
                              size_t count)
{
    const struct tl_bytes id = tl_trimmed(tl_prose_returned(&reading->mime, "Message-ID"), "", ">");

    if (reading->id[0] != '\0' || !tl_mail_ends(id, strchr(reading->settings->from, '@')))
        return;
    for (size_t i = 0; i < count; i++)
        if (findings[i].subject[0] == '\0' && tl_mail_is_failure(findings[i].kind))
            findings[i].kind = TL_INBOUND_AUTOMATIC;
}

static bool names_recipients(const struct mail_reader *reading,
                             const struct tl_mail_finding *findings, size_t count)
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
    struct mail_reader reading = {.settings = settings,
                                  .taker = taker,
                                  .time_s = time_s,
                                  .only_if_ours = only_if_ours,
                                  .too_large = raw.len > TL_EMAIL_BYTES_MAX};
    struct tl_mail_finding findings[TL_REPORT_RECIPIENTS_MAX];
    enum tl_status status;
    size_t count;

    tl_hash_plain(&reading.hash, raw);
    status = tl_mime_read(&reading.mime, raw, why);
    if (status != TL_OK) {
        tl_mime_fini(&reading.mime);
        return status;
    }
    find_id(&reading);
    identify(&reading);
    count = reading.too_large ? 0 : tl_mail_report(&reading.mime, settings, findings);
    if (names_recipients(&reading, findings, count)) {
        ignore_staffs_own(&reading, findings, count);
        /* Our messages have one recipient.  Of a list behind it, one dead member says nothing. */
        if (count > 1)
            reading.id[0] = '\0';
        status = show_findings(&reading, findings, count, why);
    } else {
        status = show_unless_ours(&reading, why);
    }
    tl_mime_fini(&reading.mime);
    return status;
}
