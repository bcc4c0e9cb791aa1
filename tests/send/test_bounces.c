/* Bounces are told from people's email, and their causes from each other. */
#include "mail/cause.h"
#include "mail/private.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define COUNT(array) (sizeof(array) / sizeof(array)[0])

static void causes_are_told_apart(void **state)
{
    static const struct {
        enum tl_mail_cause cause;
        const char *text;
    } rows[] = {
        {TL_CAUSE_NO_ADDRESS, "550 5.4.1 Recipient address rejected: Access denied."},
        {TL_CAUSE_NO_ADDRESS, "550 5.1.10 RESOLVER.ADR.RecipientNotFound; not found"},
        {TL_CAUSE_NO_ADDRESS, "host spam.example.org said: 550 <block@example.org>: no such user"},
        {TL_CAUSE_NO_ADDRESS, "550-This account does\n550 not exist"},
        {TL_CAUSE_NO_ADDRESS, "551 5.1.6 gone away"},
        {TL_CAUSE_NO_ADDRESS, "5.1.0 - Unknown address error 550-'5.1.1 nobody'"},
        {TL_CAUSE_NO_ADDRESS, "The address couldn’t be found"},
        {TL_CAUSE_NO_ADDRESS, "5.4.4 Host or domain name not found"},
        {TL_CAUSE_UNKNOWN, "5.1.0 - Unknown address error 554-'no'"},
        {TL_CAUSE_UNKNOWN, "550 see 10.5.1.1"},
        {TL_CAUSE_FULL, "552 5.2.2 out of storage space and inactive 5.1.1"},
        {TL_CAUSE_PASSING, "450 user unknown 5.0.0"},
        {TL_CAUSE_PASSING, "550 5.4.1 Relay Access Denied"},
        {TL_CAUSE_PASSING, "550 5.2.1 This user is receiving mail at a rate that is too high"},
        {TL_CAUSE_POLICY, "554 5.7.1 Recipient address rejected: Access denied"},
        {TL_CAUSE_POLICY, "554 5.7.1 Sender address rejected: Access denied"},
        {TL_CAUSE_POLICY, "550 5.1.1 IP address blacklisted by recipient"},
        {TL_CAUSE_POLICY, "550 5.7.133 RESOLVER.RST.SenderNotAuthenticatedForGroup"},
        {TL_CAUSE_POLICY, "550 5.7.1 The sender is on the recipient's block list"},
        {TL_CAUSE_POLICY, "550 5.7.1 This looks like spam"}};

    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++)
        if (tl_mail_bounce_failure_of(tl_bytes_str(rows[i].text)).cause != rows[i].cause)
            fail_msg("misjudged: %s", rows[i].text);
    assert_int_equal(tl_mail_failure_of(tl_bytes_str("554 5.7.1 Relay access denied")).fault,
                     TL_MAIL_FAULT_LOGIN);
}

static void our_faults_are_named(void **state)
{
    static const struct {
        enum tl_mail_fault fault;
        const char *text;
    } rows[] = {
        {TL_MAIL_FAULT_SENDER, "550 5.1.1 Sender address rejected: User unknown"},
        {TL_MAIL_FAULT_SENDER, "after MAIL FROM:<a@example.com>: 550 no such user"},
        {TL_MAIL_FAULT_SEND_AS, "554 5.2.252 SendAsDenied"},
        {TL_MAIL_FAULT_SEND_AS, "553 5.7.1 Sender address rejected: not owned by user a"},
        {TL_MAIL_FAULT_LOGIN, "530 5.7.0 Authentication required"},
        {TL_MAIL_FAULT_SPF, "550 5.7.23 rejected"},
        {TL_MAIL_FAULT_SPF, "550 5.7.26 It fails the SPF check"},
        {TL_MAIL_FAULT_DKIM, "550 5.7.20 no passing signature"},
        {TL_MAIL_FAULT_DMARC, "550 5.7.26 Authenticate with SPF or DKIM"},
        {TL_MAIL_FAULT_DMARC, "550 5.7.515 Access denied"},
        {TL_MAIL_FAULT_BLOCKLIST, "554 5.7.1 Client host [192.0.2.1] blocked using bl.example.net"},
        {TL_MAIL_FAULT_BLOCKLIST, "550 5.7.620 Access denied, banned sending IP"},
        {TL_MAIL_FAULT_HOST_NAME, "550 No reverse DNS for 192.0.2.1"},
        {TL_MAIL_FAULT_LIMIT, "550 5.4.5 Daily user sending limit exceeded"},
        {TL_MAIL_FAULT_SUSPENDED, "550 5.1.8 Access denied, bad outbound sender"}};

    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++) {
        const struct tl_mail_failure failure =
            tl_mail_bounce_failure_of(tl_bytes_str(rows[i].text));

        if (failure.cause != TL_CAUSE_SENDER || failure.fault != rows[i].fault ||
            tl_mail_fault_in(failure.words) != rows[i].fault ||
            tl_mail_failure_of(tl_bytes_str(rows[i].text)).fault != rows[i].fault)
            fail_msg("misjudged: %s", rows[i].text);
    }
}

#define ID     "k3v9x0a7q2m5c8d1f4hz"
#define OURS   "<" ID "@example.com>"
#define DAEMON "From: mailer-daemon@example.net\nSubject: About your mail\n"
#define DEAD   "pat@example.org: 550 5.1.1 user unknown\n\n"
#define COPY_OF(id)                                                                                \
    "Received: by example.net\nTo: pat@example.org\nSubject: "                                     \
    "=?utf-8?q?Se=C3=B1or?=\nMessage-ID: " id "\n"
#define COPY COPY_OF(OURS) "\nIf the address is unknown, or this is spam, tell us.\n"

struct seen {
    enum tl_inbound_kind kind;
    bool named;
    bool about_pat;
    char subject[100];
};

static enum tl_status note(void *host, const struct tl_inbound *event, struct tl_why *why)
{
    struct seen *seen = host;

    (void)why;
    seen->kind = event->kind;
    seen->named = event->id != NULL && strcmp(event->id, ID) == 0;
    seen->about_pat = event->address != NULL && strcmp(event->address, "pat@example.org") == 0;
    (void)snprintf(seen->subject, sizeof seen->subject, "%s",
                   event->subject != NULL ? event->subject : "");
    return TL_OK;
}

static struct seen take(const char *email)
{
    static const struct tl_email_settings settings = {.from = "billing@example.com"};
    struct seen seen = {.named = false};

    assert_int_equal(tl_email_take(&settings, tl_bytes_str(email), 0, false,
                                   &(struct tl_inbound_taker){note, &seen}, NULL),
                     TL_OK);
    return seen;
}

static void bounces_in_prose_name_our_message(void **state)
{
    static const struct {
        enum tl_inbound_kind kind;
        const char *email;
    } rows[] = {
        {TL_INBOUND_BOUNCE, "From: MAILER-DAEMON <>\nSubject: Oops\n\n" DEAD COPY},
        {TL_INBOUND_BOUNCE,
         "From: postmaster@example.org\nSubject: [EXTERNAL] Undeliverable: Hi\n\n" DEAD COPY},
        {TL_INBOUND_BOUNCE, DAEMON "In-Reply-To: " OURS "\nContent-Transfer-Encoding: "
                                   "quoted-printable\n\npat@example.org: no su=\nch user\n"},
        {TL_INBOUND_BOUNCE, DAEMON "\nCheck for spam filters and SPF.\n\n" DEAD COPY},
        {TL_INBOUND_BOUNCE, DAEMON "Content-Type: multipart/mixed; boundary=b\n\n--b\n\n" DEAD
                                   "--b\nContent-Disposition: attachment\n\n" COPY "--b--\n"},
        {TL_INBOUND_FAILED, DAEMON "\nSomething odd happened.\n\n" COPY},
        {TL_INBOUND_FAILED,
         DAEMON "\nSubject: Account not found\npat@example.org: 554 no\n\n" COPY},
        {TL_INBOUND_REFUSED, DAEMON "\npat@example.org: 550 DMARC says no\n\n" COPY},
        {TL_INBOUND_REFUSED,
         DAEMON "\n>>> MAIL From:<billing@example.com>\n<<< 550 user unknown\n\n" COPY},
        {TL_INBOUND_AUTOMATIC, DAEMON "\nThis is a warning only.\n\n" DEAD COPY}};

    (void)state;
    for (size_t i = 0; i < COUNT(rows); i++) {
        const struct seen seen = take(rows[i].email);

        if (seen.kind != rows[i].kind || !seen.named || !seen.about_pat)
            fail_msg("kind %d of:\n%s", (int)seen.kind, rows[i].email);
    }
}

static void people_who_quote_bounces_are_heard(void **state)
{
    static const char *const emails[] = {
        "From: lee@example.org\nSubject: Undeliverable: Hi\n\n" DEAD COPY,
        "From: postmaster@example.org\nSubject: [EXT] Fwd: Returned mail\n\n" DEAD COPY,
        "From: postmaster@example.org\nSubject: Re: Hi\nIn-Reply-To: " OURS "\n\n" DEAD,
        "From: postmaster@example.org\nSubject: Delivery failures\n\nWe have fixed this:\n" DEAD
            COPY,
        ("From: postmaster@example.org\nSubject: About Pat\n\nThis is mended:\n" DEAD)};

    (void)state;
    for (size_t i = 0; i < COUNT(emails); i++)
        if (take(emails[i]).kind != TL_INBOUND_REPLY)
            fail_msg("not a reply:\n%s", emails[i]);
}

static void other_message_ids_leave_recipient_and_subject(void **state)
{
    const struct seen relayed = take(DAEMON "\n" DEAD COPY_OF("<1@relay.example.net>"));
    const struct seen in_our_thread = take(
        DAEMON "References: " OURS
               " <2@example.com>\n\n" DEAD COPY_OF("<2@example.com>") "In-Reply-To: " OURS "\n");
    const struct seen by_ses = take(
        "From: no-reply@sns.amazonaws.com\n\n{\"bounce\":{\"bouncedRecipients\":[{\"emailAddress\":"
        "\"pat@example.org\",\"status\":\"5.1.1\"}]},\"mail\":{\"commonHeaders\":{\"subject\":"
        "\"Hi\"}}}"
        "\n\n--\nA footer\n");

    (void)state;
    assert_true(relayed.kind == TL_INBOUND_BOUNCE && relayed.about_pat && !relayed.named);
    assert_string_equal(relayed.subject, "Señor");
    assert_string_equal(take(DAEMON "\nSubject: 'Your acc...'\n\n" DEAD).subject, "");
    assert_false(in_our_thread.named);
    assert_true(by_ses.kind == TL_INBOUND_BOUNCE && by_ses.about_pat);
    assert_string_equal(by_ses.subject, "Hi");
    assert_int_equal(take(DAEMON "\n" DEAD "Message-ID: <2@example.com>\n").kind,
                     TL_INBOUND_AUTOMATIC);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(causes_are_told_apart), cmocka_unit_test(our_faults_are_named),
        cmocka_unit_test(bounces_in_prose_name_our_message),
        cmocka_unit_test(people_who_quote_bounces_are_heard),
        cmocka_unit_test(other_message_ids_leave_recipient_and_subject)};

    return cmocka_run_group_tests(tests, NULL, NULL);
}
