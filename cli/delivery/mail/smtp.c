/* Hands messages to the mail server, and judges what became of each. */
#include "base/mem.h"
#include "blame.h"
#include "private.h"
#include "server.h"

/* A server that falls silent on this many messages in a row is down, whatever they were. */
#define SILENCES_MAX 3u

struct tl_smtp {
    const struct tl_email_settings *settings;
    struct tl_mail_client *client; /* NULL: a Maildir */
    unsigned silences;
    bool turned_away;
};

enum tl_status tl_smtp_new(struct tl_smtp **out, const struct tl_email_settings *settings,
                           struct tl_why *why)
{
    struct tl_mail_client *client = NULL;

    if (!tl_email_is_address(settings->from) || settings->smtp == NULL)
        return tl_why_set(why, TL_ERR_USAGE, "the settings need 'from' and 'smtp' under 'email'");
    if (tl_maildir_of(settings->smtp) == NULL) {
        struct tl_draft url = {0};
        enum tl_status status;

        /* Without a path libcurl greets with this machine's name, which the relay would print. */
        tl_draft_add(&url, settings->smtp);
        tl_draft_add(&url, tl_mail_ends(tl_bytes_str(settings->smtp), "/") ? "" : "/");
        tl_draft_add(&url, strchr(settings->from, '@') + 1);
        status =
            tl_server_client(&client, url.text, &settings->smtp_access, settings->timeout_s, why);
        tl_mem_free(url.text);
        if (status != TL_OK)
            return status;
    }
    *out = tl_mem_new(1, sizeof **out);
    **out = (struct tl_smtp){.settings = settings, .client = client};
    return TL_OK;
}

void tl_smtp_free(struct tl_smtp *smtp)
{
    if (smtp != NULL)
        tl_mail_client_free(smtp->client);
    tl_mem_free(smtp);
}

static enum tl_handoff_kind verdict(const struct tl_smtp_attempt *attempt, enum tl_mail_cause cause)
{
    const unsigned code = attempt->code;

    if (attempt->stage == TL_SMTP_COMPLETE && code == 250)
        return TL_HANDOFF_TAKEN;
    if (attempt->stage == TL_SMTP_COMPLETE && (code < 400 || code > 599))
        return TL_HANDOFF_UNCLEAR;
    if (attempt->stage == TL_SMTP_SENDER && code == 552) /* this message is too large */
        return TL_HANDOFF_LATER;
    if (attempt->stage <= TL_SMTP_SENDER || code == 421 || code == 530 || cause == TL_CAUSE_SENDER)
        return TL_HANDOFF_DOWN;
    if (attempt->stage == TL_SMTP_RECIPIENT && cause == TL_CAUSE_NO_ADDRESS &&
        (code == 501 || (code >= 550 && code <= 556)))
        return TL_HANDOFF_REFUSED;
    return TL_HANDOFF_LATER;
}

/* Only the codes of the answer, because servers repeat addresses in its text. */
static void describe(const struct tl_smtp *smtp, const struct tl_smtp_attempt *attempt,
                     char out[TL_MESSAGE_DETAIL])
{
    static const char *const stages[] = {[TL_SMTP_OPENING] = "while connecting",
                                         [TL_SMTP_SENDER] = "at MAIL FROM",
                                         [TL_SMTP_RECIPIENT] = "at RCPT TO",
                                         [TL_SMTP_DATA] = "at DATA",
                                         [TL_SMTP_COMPLETE] = "after the data"};
    const struct tl_mail_failure failure = tl_mail_failure_of(tl_bytes_str(attempt->answer));
    const struct tl_bytes server = tl_server_of(smtp->settings->smtp);
    const int len = server.len < 60 ? (int)server.len : 60;
    const char *error = attempt->error != NULL ? attempt->error : "no answer";

    if (attempt->code < 400)
        tl_shorten(out, TL_MESSAGE_DETAIL, "the mail server %.*s failed %s: %s", len,
                   (const char *)server.ptr, stages[attempt->stage], error);
    else
        tl_shorten(out, TL_MESSAGE_DETAIL, "the mail server %.*s answered %u%s%s %s: %s", len,
                   (const char *)server.ptr, attempt->code, failure.status[0] != '\0' ? " " : "",
                   failure.status, stages[attempt->stage],
                   attempt->stage == TL_SMTP_OPENING ? error : failure.words);
}

/* The name under which the server's log has the message. */
static void note_queue_id(const char *answer, char out[TL_MESSAGE_TRACKING])
{
    const char *id = strstr(answer, "queued as ");
    const size_t len = id != NULL ? strcspn(id + 10, " \r\n") : 0;

    if (len > 0 && len < TL_MESSAGE_TRACKING &&
        strspn(id + 10, "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz-_") == len)
        memcpy(out, id + 10, len);
}

/* The server had closed the kept connection, or wants a new one, and saw none of the data. */
static bool was_stale(const struct tl_smtp_attempt *attempt)
{
    return attempt->reused && attempt->stage < TL_SMTP_DATA &&
           (attempt->stage <= TL_SMTP_SENDER || attempt->code == 0 || attempt->code == 421);
}

/* A relay that refuses one recipient may pass on what that recipient's server said, or have a rule
 * for that domain.  A failure to connect or log in needs no hold: each pass tries it anew. */
static struct tl_blame blame_of(const struct tl_smtp_attempt *attempt,
                                const struct tl_mail_failure *failure, enum tl_handoff_kind kind)
{
    const enum tl_mail_fault fault = failure->fault;
    const bool of_account = fault == TL_MAIL_FAULT_SEND_AS || fault == TL_MAIL_FAULT_LIMIT ||
                            fault == TL_MAIL_FAULT_SUSPENDED;
    struct tl_blame blame = tl_mail_blame(failure);

    if (attempt->stage == TL_SMTP_OPENING || attempt->code < 400 || attempt->code == 421 ||
        kind == TL_HANDOFF_REFUSED)
        return (struct tl_blame){.level = TL_BLAME_NONE};
    if (failure->cause == TL_CAUSE_SENDER) {
        if (of_account || attempt->stage != TL_SMTP_RECIPIENT)
            blame.level = TL_BLAME_CERTAIN;
        return blame;
    }
    if (kind != TL_HANDOFF_DOWN)
        return blame;
    blame = tl_mail_blame(&(struct tl_mail_failure){
        .cause = TL_CAUSE_SENDER,
        .fault = attempt->code == 530 ? TL_MAIL_FAULT_LOGIN : TL_MAIL_FAULT_SENDER});
    blame.level = attempt->code >= 500 ? TL_BLAME_CERTAIN : TL_BLAME_NONE;
    return blame;
}

static void send_to_server(struct tl_smtp *smtp, const char *to, struct tl_bytes message,
                           struct tl_handoff *out)
{
    const struct tl_email_settings *settings = smtp->settings;
    const char *from = settings->return_path != NULL ? settings->return_path : settings->from;
    struct tl_smtp_attempt attempt;
    struct tl_mail_failure failure;

    tl_smtp_attempt(smtp->client, from, to, message, &attempt);
    if (was_stale(&attempt))
        tl_smtp_attempt(smtp->client, from, to, message, &attempt);
    failure = tl_mail_failure_of(tl_bytes_str(attempt.answer));
    out->kind = verdict(&attempt, failure.cause);
    out->blame = blame_of(&attempt, &failure, out->kind);
    out->rejected = attempt.code >= 500 && attempt.stage >= TL_SMTP_DATA;
    smtp->silences = attempt.code == 0 ? smtp->silences + 1u : 0;
    if (out->kind == TL_HANDOFF_LATER && smtp->silences >= SILENCES_MAX)
        out->kind = TL_HANDOFF_DOWN;
    smtp->turned_away =
        out->kind == TL_HANDOFF_DOWN && attempt.stage < TL_SMTP_DATA &&
        (attempt.stage == TL_SMTP_OPENING || attempt.code == 421 ||
         (attempt.stage == TL_SMTP_SENDER && !attempt.reused && attempt.code < 500));
    if (out->kind == TL_HANDOFF_TAKEN)
        note_queue_id(attempt.answer, out->tracking);
    else
        describe(smtp, &attempt, out->detail);
}

void tl_smtp_send(struct tl_smtp *smtp, const char *to, struct tl_bytes message,
                  struct tl_handoff *out)
{
    *out = (struct tl_handoff){.kind = TL_HANDOFF_UNCLEAR};
    smtp->turned_away = false;
    if (!tl_email_is_address(to))
        *out = (struct tl_handoff){.kind = TL_HANDOFF_REFUSED, .detail = "not an email address"};
    else if (message.len == 0)
        *out = (struct tl_handoff){.kind = TL_HANDOFF_LATER, .detail = "the message is empty"};
    else if (smtp->client == NULL)
        tl_maildir_deliver(tl_maildir_of(smtp->settings->smtp), to, message, out);
    else
        send_to_server(smtp, to, message, out);
}

bool tl_smtp_was_turned_away(const struct tl_smtp *smtp)
{
    return smtp->turned_away;
}

enum tl_status tl_smtp_check(struct tl_smtp *smtp, struct tl_why *why)
{
    struct tl_smtp_attempt attempt;
    char detail[TL_MESSAGE_DETAIL];

    if (smtp->client == NULL)
        return tl_maildir_make(tl_maildir_of(smtp->settings->smtp), why);
    tl_smtp_greet(smtp->client, &attempt);
    if (attempt.error == NULL)
        return TL_OK;
    describe(smtp, &attempt, detail);
    return tl_why_set(why, attempt.code >= 500 ? TL_ERR_DENIED : TL_ERR_UNREACHABLE, "%s", detail);
}
