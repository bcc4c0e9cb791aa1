/* Reads what mail systems report. */
#include "reports.h"

#include "base/ascii.h"
#include "cause.h"

#include <strings.h>

#define NOTICE_MAX     4096u
#define AROUND_ADDRESS " \t\n<>()[],;:\""

static bool is_system_address(const char *address)
{
    return tl_mail_begins(tl_bytes_str(address), "mailer-daemon|postmaster@|microsoftexchange");
}

bool tl_mail_is_from_server(const struct tl_mime *mime)
{
    const struct tl_bytes headers = tl_mail_bytes(&mime->headers);

    return is_system_address(mime->from.chars) ||
           tl_mail_field(headers, "X-Failed-Recipients").len > 0;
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
        text = tl_mail_after(text, word.len + 1u);
        word = tl_trimmed(word, "'", ".'");
        (void)snprintf(out, 256, "%.*s", word.len < 256 ? (int)word.len : 0,
                       (const char *)word.ptr);
        if (tl_email_is_address(out) && !is_system_address(out) && !is_same(out, settings->from) &&
            !is_same(out, settings->reply_to) && !is_same(out, settings->return_path))
            return true;
    }
    out[0] = '\0';
    return false;
}

static void note_failure(struct tl_mail_finding *out, const struct tl_mail_failure *failure)
{
    out->kind = failure->cause == TL_CAUSE_NO_ADDRESS ? TL_INBOUND_BOUNCE
                : failure->cause == TL_CAUSE_SENDER   ? TL_INBOUND_REFUSED
                                                      : TL_INBOUND_FAILED;
    (void)snprintf(out->detail, sizeof out->detail, "%s%s%s", failure->status,
                   failure->status[0] != '\0' ? " " : "", failure->words);
}

/* ---- RFC 3464 ---- */

static struct tl_bytes next_block(struct tl_bytes *rest)
{
    const struct tl_bytes block = tl_bytes(rest->ptr, tl_mail_find(*rest, "\n\n"));

    *rest = tl_mail_after(*rest, block.len + 2u);
    return block;
}

static bool read_recipient(struct tl_bytes block, const struct tl_email_settings *settings,
                           struct tl_mail_finding *out)
{
    const struct tl_bytes action = tl_mail_field(block, "Action");
    const struct tl_bytes status = tl_mail_field(block, "Status");
    const struct tl_bytes diagnostic = tl_mail_field(block, "Diagnostic-Code");
    char answer[NOTICE_MAX];
    struct tl_mail_failure failure;

    *out = (struct tl_mail_finding){.kind = TL_INBOUND_AUTOMATIC};
    if (!find_address(tl_mail_field(block, "Original-Recipient"), settings, out->address))
        (void)find_address(tl_mail_field(block, "Final-Recipient"), settings, out->address);
    if (tl_mail_begins(action, "delivered"))
        out->kind = TL_INBOUND_DELIVERED;
    if (!tl_mail_begins(action, "failed"))
        return tl_mail_begins(action, "delivered|delayed|relayed|expanded");
    (void)snprintf(answer, sizeof answer, "%.*s %.*s", (int)status.len, (const char *)status.ptr,
                   (int)diagnostic.len, (const char *)diagnostic.ptr);
    failure = tl_mail_failure_of(tl_bytes_str(answer));
    note_failure(out, &failure);
    return true;
}

static size_t read_statuses(struct tl_bytes report, const struct tl_email_settings *settings,
                            struct tl_mail_finding *out)
{
    size_t count = 0;

    while (report.len > 0) {
        const struct tl_bytes block = next_block(&report);

        if (tl_mail_field(block, "Action").len == 0)
            continue;
        if (count == TL_REPORT_RECIPIENTS_MAX || !read_recipient(block, settings, &out[count]))
            return 0;
        count++;
    }
    return count;
}

/* ---- RFC 5965 ---- */

static size_t read_feedback(const struct tl_mime *mime, const struct tl_email_settings *settings,
                            struct tl_mail_finding *out)
{
    const struct tl_bytes report = tl_mail_bytes(&mime->report);
    const struct tl_bytes type = tl_mail_field(report, "Feedback-Type");

    if (tl_mail_begins(type, "not-spam|auth-failure")) {
        *out = (struct tl_mail_finding){.kind = TL_INBOUND_AUTOMATIC};
        return 1;
    }
    *out = (struct tl_mail_finding){.kind = TL_INBOUND_OPT_OUT, .detail = "reported as spam"};
    if (!find_address(tl_mail_field(report, "Original-Rcpt-To"), settings, out->address))
        (void)find_address(tl_mail_field(tl_mail_bytes(&mime->returned), "To"), settings,
                           out->address);
    if (tl_mail_has(tl_bytes_str(out->address), "redacted"))
        out->address[0] = '\0';
    return tl_mail_begins(type, "abuse|fraud|opt-out|other") ? 1 : 0;
}

/* ---- bounces in prose ---- */

/* What the server wrote, without the copy of our message. */
static struct tl_bytes notice_of(struct tl_bytes body)
{
    struct tl_bytes rest = tl_bytes(body.ptr, body.len < NOTICE_MAX ? body.len : NOTICE_MAX);
    size_t len = 0;

    while (rest.len > 0) {
        const struct tl_bytes line = tl_mail_line(&rest);

        if (tl_mail_begins(line,
                           "Received:|Return-Path:|From:|DKIM-Signature:|Original message|>") ||
            (tl_mail_begins(line, "--") && tl_mail_has(line, "copy of|original message")))
            break;
        len = (size_t)(line.ptr - body.ptr) + line.len;
    }
    return tl_bytes(body.ptr, len);
}

static size_t read_prose(const struct tl_mime *mime, const struct tl_email_settings *settings,
                         struct tl_mail_finding *out)
{
    const struct tl_bytes notice = notice_of(tl_mail_bytes(&mime->body));
    const struct tl_bytes subject = tl_mail_bytes(&mime->subject);
    const struct tl_bytes failed =
        tl_mail_field(tl_mail_bytes(&mime->headers), "X-Failed-Recipients");
    const struct tl_mail_failure failure = tl_mail_failure_of(notice);

    *out = (struct tl_mail_finding){.kind = TL_INBOUND_AUTOMATIC};
    if (tl_mail_begins(subject, "Re:|Fw:|Fwd:")) /* the postmaster in person */
        return 0;
    if (!find_address(failed, settings, out->address))
        (void)find_address(notice, settings, out->address);
    if (tl_mail_begins(subject,
                       "Warning: message|Delivery delayed|Delayed Mail|Warning: could not") ||
        tl_mail_ends(subject, "(Delay)"))
        return 1;
    if (failure.cause == TL_CAUSE_UNKNOWN ||
        (failed.len == 0 && !tl_mail_has(subject, "undeliver|fail|returned mail|not delivered")))
        return 0;
    note_failure(out, &failure);
    return 1;
}

size_t tl_mail_report(const struct tl_mime *mime, const struct tl_email_settings *settings,
                      struct tl_mail_finding out[TL_REPORT_RECIPIENTS_MAX])
{
    const bool from_server = tl_mail_is_from_server(mime);

    if (mime->report_kind == TL_REPORT_DELIVERY && (mime->is_report || from_server))
        return read_statuses(tl_mail_bytes(&mime->report), settings, out);
    if (mime->report_kind == TL_REPORT_FEEDBACK)
        return read_feedback(mime, settings, out);
    return from_server ? read_prose(mime, settings, out) : 0;
}
