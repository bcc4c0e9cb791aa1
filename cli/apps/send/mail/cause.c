/* Tells a dead address from other failures.  A dead address is not written to again, so any sign of
 * another cause wins. */
#include "cause.h"

#include "base/ascii.h"
#include "text.h"

#include <stdio.h>

#define READ_MAX 4096u

/* Postfix and Exim report a bad sender only at RCPT, in the words for an unknown user. */
static const char sender[] =
    "sender address|sender verif|verification failed for|sender rejected|invalid sender|"
    "unknown sender|sender unknown|sender domain|domain of sender|from address|mail from|relaying|"
    "relay access|relay not|relay denied|to relay|not relay|no relay|rcpthosts|authenticat|"
    "auth required|log in|login|starttls|not verified|sending limit|sending quota|client "
    "host|helo ";
static const char full[] = "quota|mailbox full|mailbox is full|inbox is full|out of storage|"
                           "insufficient storage|mailfolder is full";
static const char policy[] = "spam|block|blacklist|denylist|policy|policies|reputation|dmarc|dkim|"
                             "spf |virus|denied|not authorized|not allowed|prohibited|banned|"
                             "too many|at a rate|rate limit|greylist";
static const char no_address[] =
    "user unknown|unknown user|no such user|no such mailbox|no such recipient|no such address|"
    "unknown recipient|recipient unknown|invalid recipient|recipient not found|recipientnotfound|"
    "user not found|mailbox not found|address not found|does not exist|doesn't exist|no mailbox|"
    "unrouteable address|domain not found|host not found|couldn't be found|wasn't found at|"
    "couldn't find any host|account is disabled|reach is disabled|mailbox is disabled|"
    "mailbox disabled|account has been disabled|reach is inactive";

static size_t digits_at(const char *text)
{
    const size_t len = strspn(text, "0123456789");

    return len <= 3 ? len : 0;
}

/* A status stands alone, unlike the same digits inside an IP address or a version. */
static size_t status_at(const char *text)
{
    const size_t subject =
        tl_is_one_of((uint8_t)text[0], "245") && text[1] == '.' ? digits_at(text + 2) : 0;
    const size_t detail =
        subject > 0 && text[2 + subject] == '.' ? digits_at(text + 3 + subject) : 0;
    const size_t len = 3 + subject + detail;

    return detail > 0 && !(text[len] == '.' && tl_is_digit((uint8_t)text[len + 1u])) ? len : 0;
}

/* The first status, or a later one if the first is as vague as 5.0.0. */
static void find_status(const char *text, char out[10])
{
    for (size_t i = 0; text[i] != '\0' && (out[0] == '\0' || strcmp(out, "5.0.0") == 0); i++) {
        const size_t len =
            i == 0 || tl_is_one_of((uint8_t)text[i - 1u], " -#(;:'") ? status_at(text + i) : 0;

        if (len > 0)
            (void)snprintf(out, 10, "%.*s", (int)len, text + i);
    }
}

/* In one line, and without addresses and links, which may hold any word. */
static struct tl_bytes words_of(struct tl_bytes answer, char out[READ_MAX + 2u])
{
    size_t len = 0;
    size_t start = 0;

    for (size_t i = 0; i <= answer.len && i <= READ_MAX; i++) {
        if (i < answer.len && i < READ_MAX && answer.ptr[i] > ' ') {
            out[len++] = (char)answer.ptr[i];
            continue;
        }
        if (tl_mail_has(tl_bytes(out + start, len - start), "@|://"))
            len = start;
        if (len > start)
            out[len++] = ' ';
        start = len;
    }
    out[len] = '\0';
    return tl_bytes(out, len);
}

static bool is_among(const char *status, const char *list)
{
    char word[16];

    (void)snprintf(word, sizeof word, " %s ", status);
    return strstr(list, word) != NULL;
}

static enum tl_mail_cause cause_of(struct tl_bytes words, const char *status)
{
    if (tl_mail_has(words, sender) || is_among(status, " 5.1.7 5.1.8 5.7.8 "))
        return TL_CAUSE_SENDER;
    if (tl_mail_has(words, full) || is_among(status, " 4.2.2 5.2.2 "))
        return TL_CAUSE_FULL;
    if (tl_mail_has(words, policy) || (status[0] != '\0' && status[2] == '7'))
        return TL_CAUSE_POLICY;
    if (is_among(status, " 5.1.1 5.1.2 5.1.3 5.1.6 5.1.10 "))
        return TL_CAUSE_NO_ADDRESS;
    return status[0] != '4' && tl_mail_has(words, no_address) ? TL_CAUSE_NO_ADDRESS
                                                              : TL_CAUSE_UNKNOWN;
}

static const char *const fault_words[] = {
    [TL_MAIL_FAULT_SENDER] = "the server does not accept our sender address",
    [TL_MAIL_FAULT_SEND_AS] = "the login may not send from our address",
    [TL_MAIL_FAULT_LOGIN] = "the server does not accept the sender or the login",
    [TL_MAIL_FAULT_SPF] = "our domain failed the SPF check",
    [TL_MAIL_FAULT_DKIM] = "our domain failed the DKIM check",
    [TL_MAIL_FAULT_DMARC] = "our domain failed the DMARC check",
    [TL_MAIL_FAULT_BLOCKLIST] = "our server or domain is on a blocklist",
    [TL_MAIL_FAULT_HOST_NAME] = "our server's name or reverse DNS is not accepted",
    [TL_MAIL_FAULT_LIMIT] = "our sending limit is reached",
    [TL_MAIL_FAULT_SUSPENDED] = "our account is barred from sending"};

enum tl_mail_fault tl_mail_fault_in(const char *detail)
{
    for (size_t i = 1; detail != NULL && i < sizeof fault_words / sizeof fault_words[0]; i++)
        if (strstr(detail, fault_words[i]) != NULL)
            return (enum tl_mail_fault)i;
    return TL_MAIL_FAULT_NONE;
}

struct tl_mail_failure tl_mail_failure_of(struct tl_bytes answer)
{
    static const char *const said[] = {[TL_CAUSE_UNKNOWN] = "not delivered",
                                       [TL_CAUSE_NO_ADDRESS] = "the address does not exist",
                                       [TL_CAUSE_FULL] = "the mailbox is full",
                                       [TL_CAUSE_POLICY] = "blocked by a filter or a policy",
                                       [TL_CAUSE_SENDER] =
                                           "the server does not accept the sender or the login"};
    struct tl_mail_failure failure = {.cause = TL_CAUSE_UNKNOWN};
    char text[READ_MAX + 2u];
    const struct tl_bytes words = words_of(answer, text);

    find_status(text, failure.status);
    failure.cause = cause_of(words, failure.status);
    failure.fault = failure.cause == TL_CAUSE_SENDER ? TL_MAIL_FAULT_LOGIN : TL_MAIL_FAULT_NONE;
    failure.words = said[failure.cause];
    return failure;
}
