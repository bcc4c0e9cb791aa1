/* Reads the bounces, complaints and deliveries that Amazon SES publishes through SNS. */
#include "private.h"

#include "base/email_address.h"
#include "base/mem.h"

/* A footer follows the JSON, and Sendmail breaks its long line with "!\n ". */
static struct tl_json *parse(struct tl_bytes body)
{
    struct tl_draft text = {0};
    struct tl_json *json;

    while (body.len > 0 && body.ptr[body.len - 1u] != '}')
        body.len--;
    while (body.len > 0) {
        const size_t len = tl_text_find(body, "!\n ");

        tl_draft_put(&text, body.ptr, len);
        body = tl_text_after(body, len + 3u);
    }
    json = text.len > 0 ? tl_json_try(tl_draft_bytes(&text)) : NULL;
    tl_mem_free(text.text);
    return json;
}

/* JSON can hold control characters, which no text of an event may. */
static void note_subject(const struct tl_json *report, struct tl_mail_finding *out)
{
    const struct tl_json *headers = tl_json_get(tl_json_get(report, "mail"), "commonHeaders");
    struct tl_draft subject = {0};

    tl_mime_put_decoded(&subject, tl_bytes_str(tl_json_get_str(headers, "subject")));
    if (subject.len < sizeof out->subject)
        memcpy(out->subject, subject.text, subject.len + 1u);
    tl_mem_free(subject.text);
}

static void note_failure(const struct tl_json *recipient, struct tl_mail_finding *out)
{
    struct tl_mail_failure failure;
    char answer[2048];

    TL_FORMAT(answer, "%.2000s %.10s", tl_json_get_str(recipient, "diagnosticCode"),
              tl_json_get_str(recipient, "status"));
    failure = tl_mail_bounce_failure_of(tl_bytes_str(answer));
    tl_mail_finding_fail(out, &failure);
}

static size_t read_report(const struct tl_json *report, struct tl_mail_finding *out)
{
    const struct tl_json *complaint = tl_json_get(report, "complaint");
    const struct tl_json *recipients =
        complaint != NULL ? tl_json_get(complaint, "complainedRecipients")
                          : tl_json_get(tl_json_get(report, "bounce"), "bouncedRecipients");
    size_t count = 0;

    *out = (struct tl_mail_finding){.kind = TL_INBOUND_AUTOMATIC};
    if (tl_json_get(report, "delivery") != NULL || tl_json_get(report, "deliveryDelay") != NULL ||
        tl_json_has_str(complaint, "complaintFeedbackType", "not-spam") ||
        tl_json_has_str(complaint, "complaintFeedbackType", "auth-failure"))
        return 1;
    for (; count < tl_json_count(recipients) && count < TL_REPORT_RECIPIENTS_MAX; count++) {
        const struct tl_json *recipient = tl_json_at(recipients, count);
        const char *address = tl_json_get_str(recipient, "emailAddress");

        out[count] =
            (struct tl_mail_finding){.kind = TL_INBOUND_OPT_OUT, .detail = "reported as spam"};
        if (tl_email_is_address(address))
            TL_FORMAT_INTO(out[count].address, sizeof out->address, "%s", address);
        if (complaint == NULL)
            note_failure(recipient, &out[count]);
        note_subject(report, &out[count]);
    }
    return count;
}

size_t tl_ses_report(struct tl_bytes body, struct tl_mail_finding out[TL_REPORT_RECIPIENTS_MAX])
{
    struct tl_json *outer = parse(body);
    /* A subscription of the type Email-JSON wraps the report in a string. */
    struct tl_json *inner = parse(tl_bytes_str(tl_json_get_str(outer, "Message")));
    const size_t count = read_report(inner != NULL ? inner : outer, out);

    tl_json_free(inner);
    tl_json_free(outer);
    return count;
}
