/* Reads the prose of a bounce.  Who wrote an email is settled before its words are judged, because
 * people quote bounces too. */
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"

#define PROSE_MAX  32768u /* Microsoft puts pages of advice before the server's answer */
#define ANSWER_MAX 1500u
#define SHORT_MAX  1000u /* a text with no room for advice */

static const char daemons[] = "mailer-daemon|mailer daemon|mailer_daemon|mailerdaemon|mail-daemon|"
                              "mail delivery s|mail deliver system|microsoftexchange|mdaemon@";
static const char postmasters[] = "postmaster|post_master|post-master";
static const char robots[] = "no-reply|noreply|no_reply|donotreply|do-not-reply|bounce";

/* How subjects begin.  The subject of our message may follow, so later words say nothing. */
static const char failure_subjects[] =
    "undeliver|undelivered|returned mail|returned email|failure notice|failed delivery|"
    "delivery fail|delivery status|delivery notification|delivery report|delivery has failed|"
    "delivery problem|delivery error|mail delivery|mail failure|mail failed|mail system error|"
    "mail could not be|message delivery|message not delivered|message undeliver|"
    "permanent delivery|non-delivery|non delivery|nondeliver|postmaster notify|error sending|"
    "unzustellbar|non remis|no se puede entregar|non recapitabile|onbestelbaar|não é possível";
static const char other_subjects[] =
    "warning: message|warning: could not|delivery delayed|delayed mail|message delayed|"
    "delivered:|relayed:|successful mail delivery|return receipt";

static const char failure_words[] =
    "not be delivered|n't be delivered|not delivered|n't delivered|unable to deliver|"
    "undeliverable|did not reach|delivery failed|delivery has failed|failed permanently|"
    "permanent error|permanent fatal|permanent failure|error delivering|delivery problems|"
    "delivery errors|not able to deliver|n't able to deliver|could not deliver|failed to deliver|"
    "has been returned|automatically rejected|rejected by|error has occurred while|error message "
    "below";
static const char final_words[] =
    "permanent error|permanent fatal|failed permanently|permanent failure|giving up|given up|"
    "not going to try again|no further|action: failed";
static const char other_words[] =
    "warning only|only a warning|warning message only|has been delayed|is delayed|action: delayed|"
    "not yet been delivered|not been delivered yet|n't been delivered yet|will be retried|"
    "will retry|continue to try|will keep trying|will continue trying|attempts will continue|need "
    "to resend|"
    "need to re-send|only a temporary|successfully delivered|successfully relayed|"
    "delivered successfully|action: delivered|action: relayed";

static const char personal_words[] =
    "thanks|thank you|regards|sincerely|hello|dear |hi,|hi all|fyi|"
    "invoice|payment|paid|i have|i've|we have|we've|please use|"
    "please send|please resend";

static struct tl_bytes header_of(const struct tl_mime *mime, const char *name)
{
    return tl_mail_field(tl_draft_bytes(&mime->headers), name);
}

static struct tl_bytes unindented(struct tl_bytes line)
{
    return tl_trimmed(line, " \t>", "");
}

struct tl_bytes tl_prose_subject(const struct tl_mime *mime)
{
    struct tl_bytes subject = tl_trimmed(tl_draft_bytes(&mime->subject), " ", " ");

    for (;;) {
        size_t len = 0;

        if (tl_text_begins(subject, "[|{"))
            len = tl_text_find(subject, subject.ptr[0] == '[' ? "]" : "}") + 1u;
        else if (tl_text_begins(subject, "*"))
            len = tl_text_find(subject, "* ") + 1u;
        else if (tl_text_begins(subject, "external:|ext:|spam:|caution:"))
            len = tl_text_find(subject, ":") + 1u;
        if (len == 0 || len > subject.len)
            return subject;
        subject = tl_trimmed(tl_text_after(subject, len), " :-", "");
    }
}

struct tl_bytes tl_prose_returned(const struct tl_mime *mime, const char *name)
{
    struct tl_bytes value = tl_mail_field(tl_draft_bytes(&mime->returned), name);
    struct tl_bytes rest = tl_draft_bytes(&mime->body);
    const size_t len = strlen(name);

    while (value.len == 0 && rest.len > 0) {
        const struct tl_bytes before = rest;
        const struct tl_bytes whole = tl_mail_line(&rest);
        const struct tl_bytes line = unindented(whole);

        if (line.len <= len || line.ptr[len] != ':' || !tl_text_begins(line, name))
            continue;
        /* Where every line is indented, none continues another. */
        return tl_mail_field(line.len < whole.len ? line : before, name);
    }
    return value;
}

static bool starts_copy(struct tl_bytes line)
{
    const struct tl_bytes words = tl_trimmed(line, " \t-=*|", "");

    return tl_text_begins(words, "Received:|Return-Path:|DKIM-Signature:|MIME-Version:|> |"
                                 "List-Unsubscribe:|Original message follows|Unsent message|"
                                 "Original message headers|Message headers follow|"
                                 "Below is a copy|Included is a copy") ||
           (tl_text_begins(line, "--") &&
            tl_text_has(line, "copy of|original message|returned message"));
}

/* Some servers name the message by its headers first.  Our subject is not their words. */
static void put_prose(struct tl_draft *out, struct tl_bytes rest)
{
    tl_draft_add(out, "");
    while (rest.len > 0 && out->len < PROSE_MAX) {
        const struct tl_bytes line = tl_mail_line(&rest);

        if (starts_copy(line))
            return;
        if (tl_text_begins(unindented(line), "Subject:|From:|Message-ID:|Reply-To:|Date:|Sent:"))
            continue;
        tl_draft_put(out, line.ptr, line.len < PROSE_MAX ? line.len : PROSE_MAX);
        tl_draft_add(out, "\n");
    }
}

/* ---- who wrote it ---- */

bool tl_prose_is_system(const char *address)
{
    return tl_text_begins(tl_bytes_str(address), daemons) ||
           tl_text_begins(tl_bytes_str(address), postmasters);
}

/* No person writes under these names. */
static bool is_daemon(const struct tl_mime *mime)
{
    const struct tl_bytes from = tl_trimmed(header_of(mime, "From"), "\"", "");

    return tl_text_begins(from, daemons) || tl_mail_ends(from, "<>") ||
           tl_text_begins(tl_draft_bytes(&mime->from), daemons) ||
           header_of(mime, "X-Failed-Recipients").len > 0;
}

static bool has_copy(const struct tl_mime *mime)
{
    return mime->returned.len > 0 || tl_prose_returned(mime, "Message-ID").len > 0;
}

static bool has_failure_subject(const struct tl_mime *mime)
{
    return tl_text_begins(tl_prose_subject(mime), failure_subjects);
}

/* Out-of-office notes have these marks too. */
static bool is_marked_automatic(const struct tl_mime *mime)
{
    const struct tl_bytes path = tl_trimmed(header_of(mime, "Return-Path"), "<", "");

    return tl_text_begins(path, ">") || tl_text_begins(path, daemons) ||
           tl_text_begins(header_of(mime, "Auto-Submitted"), "auto-");
}

static bool is_postmaster(const struct tl_mime *mime)
{
    return tl_text_begins(tl_draft_bytes(&mime->from), postmasters) ||
           tl_text_has(header_of(mime, "From"), "System Administrator");
}

/* A postmaster may be a person, and a robot may send news.  So several signs must agree. */
static bool reads_like_a_report(const struct tl_mime *mime, struct tl_bytes text)
{
    const bool subject =
        has_failure_subject(mime) || tl_text_begins(tl_prose_subject(mime), other_subjects);
    const bool copy = mime->report_kind == TL_REPORT_DELIVERY || has_copy(mime);
    const bool words = tl_text_has(text, failure_words) || tl_text_has(text, other_words) ||
                       tl_mail_has_code(text) ||
                       (subject && tl_mail_bounce_failure_of(text).cause != TL_CAUSE_UNKNOWN);
    const int signs = (subject ? 1 : 0) + (copy ? 1 : 0) + (words ? 1 : 0);

    if (is_marked_automatic(mime))
        return is_postmaster(mime) ? signs >= 1
                                   : signs >= 2 && (subject || tl_text_has(text, failure_words));
    return signs >= 2 && !tl_text_has(text, personal_words);
}

bool tl_prose_is_by_server(const struct tl_mime *mime)
{
    const struct tl_bytes subject = tl_prose_subject(mime);
    struct tl_draft text = {0};
    bool by_server;

    if (is_daemon(mime))
        return true;
    if (tl_text_begins(subject, "Fw:|Fwd:|WG:|RV:|TR:"))
        return false;
    if (mime->report_kind == TL_REPORT_DELIVERY && mime->is_report)
        return true;
    if (header_of(mime, "User-Agent").len > 0 ||
        tl_text_begins(subject, "Re:|AW:|Automatic reply|Auto reply|Autoreply|Out of office") ||
        !(is_postmaster(mime) || is_marked_automatic(mime) ||
          tl_text_begins(tl_draft_bytes(&mime->from), robots)))
        return false;
    put_prose(&text, tl_draft_bytes(&mime->body));
    by_server = reads_like_a_report(mime, tl_draft_bytes(&text));
    tl_mem_free(text.text);
    return by_server;
}

/* ---- what it says ---- */

/* The first paragraph with a code, because the advice around it names every possible cause. */
static struct tl_bytes answer_in(struct tl_bytes rest)
{
    while (rest.len > 0) {
        const struct tl_bytes paragraph = tl_bytes(rest.ptr, tl_text_find(rest, "\n\n"));

        if (tl_mail_has_code(paragraph))
            return tl_bytes(paragraph.ptr, paragraph.len < ANSWER_MAX ? paragraph.len : ANSWER_MAX);
        rest = tl_text_after(rest, paragraph.len + 2u);
    }
    return rest;
}

static struct tl_mail_failure failure_in(struct tl_bytes text)
{
    const struct tl_bytes answer = answer_in(text);
    const struct tl_mail_failure failure = tl_mail_bounce_failure_of(answer);

    /* A transcript shows only by the command before it that an answer is about the sender. */
    if (failure.cause == TL_CAUSE_NO_ADDRESS && tl_text_has(answer, ">>> MAIL From") &&
        !tl_text_has(answer, ">>> RCPT"))
        return tl_mail_bounce_failure_of(tl_bytes_str("sender unknown"));
    if (failure.cause != TL_CAUSE_UNKNOWN || (answer.len > 0 && text.len > SHORT_MAX))
        return failure;
    return tl_mail_bounce_failure_of(text);
}

static bool is_no_failure(const struct tl_mime *mime, struct tl_bytes text)
{
    const struct tl_bytes subject = tl_prose_subject(mime);

    return tl_text_begins(subject, other_subjects) ||
           tl_mail_ends(subject, "(Delay)|(Relay)|(Success)") ||
           (tl_text_has(text, other_words) && !tl_text_has(text, final_words) &&
            !tl_text_begins(subject, "undeliver"));
}

void tl_prose_read(struct tl_prose *out, const struct tl_mime *mime)
{
    struct tl_bytes text;

    *out = (struct tl_prose){.kind = TL_PROSE_NONE};
    put_prose(&out->text, tl_draft_bytes(&mime->body));
    text = tl_draft_bytes(&out->text);
    out->failure = failure_in(text);
    /* Sendmail names the cause in the subject. */
    if (out->failure.cause == TL_CAUSE_UNKNOWN &&
        tl_text_begins(tl_prose_subject(mime),
                       "Returned mail: User unknown|Returned mail: Host unknown"))
        out->failure = tl_mail_bounce_failure_of(tl_prose_subject(mime));
    if (is_no_failure(mime, text))
        out->kind = TL_PROSE_OTHER;
    else if (has_copy(mime) || has_failure_subject(mime) || tl_text_has(text, failure_words) ||
             tl_mail_has_code(text) || header_of(mime, "X-Failed-Recipients").len > 0 ||
             header_of(mime, "In-Reply-To").len > 0)
        out->kind = TL_PROSE_FAILURE;
}
