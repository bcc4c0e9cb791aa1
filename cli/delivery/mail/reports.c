/* Reads what mail systems report. */
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"

#include <strings.h>

#define ANSWER_MAX     4096u
#define AROUND_ADDRESS " \t\n<>()[],;:\"*"

bool tl_mail_is_from_server(const struct tl_mime *mime)
{
    return tl_prose_is_system(mime->from.text) || tl_prose_is_by_server(mime);
}

static bool is_same(const char *address, const char *ours)
{
    return ours != NULL && strcasecmp(address, ours) == 0;
}

/* The first address in the text that is neither ours nor a mail system's. */
static bool find_address(struct tl_bytes text, const struct tl_email_settings *settings,
                         char out[256])
{
    while (text.len > 0) {
        struct tl_bytes word = tl_bytes(text.ptr, 0);

        while (word.len < text.len && !tl_is_one_of(text.ptr[word.len], AROUND_ADDRESS))
            word.len++;
        text = tl_text_after(text, word.len + 1u);
        word = tl_trimmed(word, "'", ".'");
        TL_FORMAT_INTO(out, 256, "%.*s", word.len < 256 ? (int)word.len : 0,
                       (const char *)word.ptr);
        if (tl_email_is_address(out) && !tl_prose_is_system(out) && !is_same(out, settings->from) &&
            !is_same(out, settings->reply_to) && !is_same(out, settings->return_path))
            return true;
    }
    out[0] = '\0';
    return false;
}

/* ---- RFC 3464 ---- */

static struct tl_bytes next_block(struct tl_bytes *rest)
{
    const struct tl_bytes block = tl_bytes(rest->ptr, tl_text_find(*rest, "\n\n"));

    *rest = tl_text_after(*rest, block.len + 2u);
    return block;
}

/* The remote server's own words come first, because many relays make up the status. */
static struct tl_mail_failure failure_of_block(struct tl_bytes block)
{
    const struct tl_bytes status = tl_mail_field(block, "Status");
    const struct tl_bytes diagnostic = tl_mail_field(block, "Diagnostic-Code");
    TL_TEXT(answer, "%.*s %.*s",
            (int)(diagnostic.len < ANSWER_MAX / 2u ? diagnostic.len : ANSWER_MAX / 2u),
            (const char *)diagnostic.ptr,
            (int)(tl_mail_has_code(diagnostic) ? tl_text_find(status, " ") : status.len),
            (const char *)status.ptr);

    return tl_mail_bounce_failure_of(tl_bytes_str(answer));
}

/* `told` stands in where the fields give no cause; it is NULL if it may be about another. */
static bool read_recipient(struct tl_bytes block, const struct tl_email_settings *settings,
                           const struct tl_mail_failure *told, struct tl_mail_finding *out)
{
    const struct tl_bytes action = tl_mail_field(block, "Action");
    struct tl_mail_failure failure = failure_of_block(block);
    char final[sizeof out->address];

    *out = (struct tl_mail_finding){.kind = TL_INBOUND_AUTOMATIC};
    (void)find_address(tl_mail_field(block, "Final-Recipient"), settings, final);
    if (!find_address(tl_mail_field(block, "Original-Recipient"), settings, out->address))
        memcpy(out->address, final, sizeof final);
    if (tl_text_begins(action, "delivered"))
        out->kind = TL_INBOUND_DELIVERED;
    if (!tl_text_begins(action, "fail|expired"))
        return tl_text_begins(action, "deliver|delayed|relayed|expanded");
    if (failure.cause == TL_CAUSE_UNKNOWN && told != NULL && told->cause != TL_CAUSE_UNKNOWN &&
        !tl_mail_has_code(tl_mail_field(block, "Diagnostic-Code")))
        failure = *told;
    tl_mail_finding_fail(out, &failure);
    /* A forwarded copy comes from the forwarder's server, which our SPF record cannot name. */
    if (out->kind == TL_INBOUND_REFUSED && final[0] != '\0' && !is_same(final, out->address))
        out->kind = TL_INBOUND_FAILED;
    return true;
}

static size_t count_recipients(struct tl_bytes report)
{
    size_t count = 0;

    while (report.len > 0)
        count += tl_mail_field(next_block(&report), "Action").len > 0 ? 1u : 0u;
    return count;
}

/* 0: the fields are missing or not understood. */
static size_t read_statuses(struct tl_bytes report, const struct tl_email_settings *settings,
                            const struct tl_prose *prose, struct tl_mail_finding *out)
{
    const struct tl_mail_failure *told = count_recipients(report) == 1 ? &prose->failure : NULL;
    size_t count = 0;

    while (report.len > 0 && count < TL_REPORT_RECIPIENTS_MAX) {
        const struct tl_bytes block = next_block(&report);

        if (tl_mail_field(block, "Action").len == 0)
            continue;
        if (!read_recipient(block, settings, told, &out[count]))
            return 0;
        count++;
    }
    return count;
}

/* ---- RFC 5965 ---- */

static size_t read_feedback(const struct tl_mime *mime, const struct tl_email_settings *settings,
                            struct tl_mail_finding *out)
{
    const struct tl_bytes report = tl_draft_bytes(&mime->report);
    const struct tl_bytes type = tl_mail_field(report, "Feedback-Type");

    if (tl_text_begins(type, "not-spam|auth-failure")) {
        *out = (struct tl_mail_finding){.kind = TL_INBOUND_AUTOMATIC};
        return 1;
    }
    *out = (struct tl_mail_finding){.kind = TL_INBOUND_OPT_OUT, .detail = "reported as spam"};
    if (!find_address(tl_mail_field(report, "Original-Rcpt-To"), settings, out->address) &&
        !find_address(tl_mail_field(report, "Removal-Recipient"), settings, out->address))
        (void)find_address(tl_mail_field(tl_draft_bytes(&mime->returned), "To"), settings,
                           out->address);
    if (tl_text_has(tl_bytes_str(out->address), "redacted"))
        out->address[0] = '\0';
    return tl_text_begins(type, "abuse|fraud|opt-out|other") ? 1 : 0;
}

/* Outlook.com's junk mail program sends only the message, with a header of its own. */
static bool read_junk_report(const struct tl_mime *mime, const struct tl_email_settings *settings,
                             struct tl_mail_finding *out)
{
    *out = (struct tl_mail_finding){.kind = TL_INBOUND_OPT_OUT, .detail = "reported as spam"};
    return is_same(mime->from.text, "staff@hotmail.com") &&
           find_address(tl_mail_field(tl_draft_bytes(&mime->returned), "X-HmXmrOriginalRecipient"),
                        settings, out->address);
}

/* ---- any bounce ---- */

static size_t read_prose(const struct tl_mime *mime, const struct tl_email_settings *settings,
                         const struct tl_prose *prose, struct tl_mail_finding *out)
{
    *out = (struct tl_mail_finding){.kind = TL_INBOUND_AUTOMATIC};
    if (!find_address(tl_mail_field(tl_draft_bytes(&mime->headers), "X-Failed-Recipients"),
                      settings, out->address))
        (void)find_address(tl_draft_bytes(&prose->text), settings, out->address);
    if (prose->kind == TL_PROSE_FAILURE)
        tl_mail_finding_fail(out, &prose->failure);
    return prose->kind != TL_PROSE_NONE ? 1 : 0;
}

/* Exchange repeats the subject in its own. */
static void note_subject(const struct tl_mime *mime, struct tl_mail_finding *out)
{
    static const char mark[] = "Undeliverable:";
    const struct tl_bytes own = tl_prose_subject(mime);
    struct tl_draft subject = {0};

    tl_mime_put_decoded(&subject, tl_prose_returned(mime, "Subject"));
    if (subject.len == 0 && tl_text_begins(own, mark))
        tl_mime_put_decoded(&subject, tl_text_after(own, strlen(mark)));
    if (subject.len < sizeof out->subject)
        memcpy(out->subject, subject.text, subject.len + 1u);
    tl_mem_free(subject.text);
}

/* Without the headers, a subject is the server's retelling, which may be cut, quoted or garbled.
 * An address that is dead today is dead for our email too, so the recipient is then enough. */
static bool needs_subject(const struct tl_mime *mime, const struct tl_mail_finding *finding)
{
    return finding->kind != TL_INBOUND_BOUNCE || tl_prose_returned(mime, "Message-ID").len > 0;
}

static size_t read_bounce(const struct tl_mime *mime, const struct tl_email_settings *settings,
                          struct tl_mail_finding *out)
{
    struct tl_prose prose;
    size_t count;

    tl_prose_read(&prose, mime);
    count = read_statuses(tl_draft_bytes(&mime->report), settings, &prose, out);
    if (count == 0)
        count = read_prose(mime, settings, &prose, out);
    if (count == 1 && out->address[0] == '\0' && out->kind != TL_INBOUND_AUTOMATIC)
        (void)find_address(tl_prose_returned(mime, "To"), settings, out->address);
    if (count > 1 || (count == 1 && needs_subject(mime, out)))
        note_subject(mime, out);
    for (size_t i = 1; i < count; i++)
        memcpy(out[i].subject, out->subject, sizeof out->subject);
    tl_mem_free(prose.text.text);
    return count;
}

size_t tl_mail_report(const struct tl_mime *mime, const struct tl_email_settings *settings,
                      struct tl_mail_finding out[TL_REPORT_RECIPIENTS_MAX])
{
    if (mime->report_kind == TL_REPORT_FEEDBACK)
        return read_feedback(mime, settings, out);
    /* Sieve filters refuse a message in the form of a receipt (RFC 5429). */
    if (mime->report_kind == TL_REPORT_RECEIPT &&
        !tl_text_has(tl_draft_bytes(&mime->body), "automatically rejected"))
        return 0;
    if (read_junk_report(mime, settings, out))
        return 1;
    if (is_same(mime->from.text, TL_SES_REPORTER))
        return tl_ses_report(tl_draft_bytes(&mime->body), out);
    return tl_prose_is_by_server(mime) ? read_bounce(mime, settings, out) : 0;
}
