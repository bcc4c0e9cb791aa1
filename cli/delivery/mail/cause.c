/* Judges a mail server's text by the first rule of cause_rules.c that fits it. */

#include "base/ascii.h"
#include "private.h"

#include "tl/basics.h"

#define READ_MAX  4096u
#define WORDS_MAX (2u * READ_MAX)
#define GAP_MAX   2u /* words between a rule's `words` and its `then` */
#define BREAKS    " \t\r\n<>()[],;\""

struct answer {
    char status[10];
    bool temporary;
    size_t len;
    char words[WORDS_MAX + 1u]; /* in lowercase, with one space after each */
};

/* ---- codes ---- */

static size_t digits_at(struct tl_bytes text, size_t at)
{
    size_t len = 0;

    while (at + len < text.len && tl_is_digit(text.ptr[at + len]))
        len++;
    return len;
}

static bool is_dot_and_digit(struct tl_bytes text, size_t at)
{
    return at + 1u < text.len && text.ptr[at] == '.' && tl_is_digit(text.ptr[at + 1u]);
}

/* A code stands alone, unlike the same digits inside an IP address, a version or a name. */
static bool starts_code(struct tl_bytes text, size_t at)
{
    return tl_is_one_of(text.ptr[at], "45") &&
           (at == 0 || tl_is_one_of(text.ptr[at - 1u], " \t\n-#(;:'\"["));
}

static size_t status_at(struct tl_bytes text, size_t at)
{
    const size_t detail = digits_at(text, at + 4u);

    if (!starts_code(text, at) || !is_dot_and_digit(text, at + 1u) ||
        !is_dot_and_digit(text, at + 3u))
        return 0;
    return detail <= 3 && !is_dot_and_digit(text, at + 4u + detail) ? 4u + detail : 0;
}

static bool is_reply_code_at(struct tl_bytes text, size_t at)
{
    return starts_code(text, at) && (at == 0 || !tl_is_one_of(text.ptr[at - 1u], "-[")) &&
           digits_at(text, at) == 3 && tl_is_one_of(text.ptr[at + 1u], "023457") &&
           (at + 3u == text.len || tl_is_one_of(text.ptr[at + 3u], " \r\n-:,"));
}

bool tl_mail_has_code(struct tl_bytes line)
{
    for (size_t i = 0; i < line.len; i++)
        if (status_at(line, i) > 0 || is_reply_code_at(line, i))
            return true;
    return false;
}

/* Gateways put these before the code that they were given. */
static bool is_vague(const char *status)
{
    return status[0] == '\0' || strcmp(status, "5.0.0") == 0 || strcmp(status, "5.1.0") == 0 ||
           strcmp(status, "5.3.0") == 0;
}

static void read_codes(struct answer *out, struct tl_bytes text)
{
    uint8_t first_reply = 0;

    for (size_t i = 0; i < text.len; i++) {
        const size_t len = status_at(text, i);

        if (first_reply == 0 && is_reply_code_at(text, i))
            first_reply = text.ptr[i];
        if (len > 0 && is_vague(out->status) &&
            (out->status[0] == '\0' || !tl_text_begins(tl_text_after(text, i), "5.0.0")))
            TL_FORMAT(out->status, "%.*s", (int)len, (const char *)text.ptr + i);
    }
    out->temporary = first_reply == '4' || out->status[0] == '4';
}

/* ---- words ---- */

/* Addresses, links and host names may hold any word.  Exchange's RESOLVER.ADR.Name is no host. */
static bool is_name(struct tl_bytes token)
{
    if (tl_text_has(token, "@|://"))
        return true;
    for (size_t i = 1; i + 1u < token.len; i++)
        if (token.ptr[i] == '.' && token.ptr[i - 1u] != '.' && tl_is_letter(token.ptr[i + 1u]))
            return !tl_text_has(token, "RESOLVER.|STOREDRV.|QUEUE.|Exception");
    return false;
}

/* Digits go too, because each line of a long answer repeats the codes in the middle of a phrase. */
static void put_token(struct answer *out, struct tl_bytes token)
{
    if (is_name(token))
        token = tl_bytes_str(tl_text_has(token, "spamhaus.org|spamcop.net") ? "dnsbl" : "");
    for (size_t i = 0; i <= token.len && out->len < WORDS_MAX; i++) {
        const uint8_t c = i < token.len ? token.ptr[i] : ' ';

        if (tl_text_begins(tl_text_after(token, i), "’"))
            i += 2;
        else if (tl_is_letter(c))
            out->words[out->len++] = (char)(c < 0x80 ? c | 0x20 : c);
        else if (c != '\'' && out->len > 0 && out->words[out->len - 1u] != ' ')
            out->words[out->len++] = ' ';
    }
}

static void read_words(struct answer *out, struct tl_bytes text)
{
    while (text.len > 0) {
        size_t len = 0;

        while (len < text.len && !tl_is_one_of(text.ptr[len], BREAKS))
            len++;
        put_token(out, tl_bytes(text.ptr, len));
        text = tl_text_after(text, len + 1u);
    }
}

/* ---- rules ---- */

/* Gives the length of the phrase if the text begins with it, and else 0. */
static size_t phrase_at(const char *at, const char *phrase, size_t len)
{
    if (*at != *phrase)
        return 0;
    if (phrase[len - 1u] == '$')
        return strncmp(at, phrase, len - 1u) == 0 && strlen(at) <= len ? len - 1u : 0;
    return strncmp(at, phrase, len) == 0 ? len : 0;
}

static const char *next_phrase(const char *phrases, size_t len)
{
    return phrases + len + (phrases[len] == '|' ? 1 : 0);
}

static bool follows(const char *at, const char *phrases)
{
    for (size_t len; (len = strcspn(phrases, "|")) > 0; phrases = next_phrase(phrases, len)) {
        const char *word = at;

        for (unsigned gap = 0; gap <= GAP_MAX; gap++, word = tl_mail_next_word(word))
            if (phrase_at(word, phrases, len) > 0)
                return true;
    }
    return false;
}

static bool says(const char *text, const char *phrases, const char *then)
{
    for (size_t len; (len = strcspn(phrases, "|")) > 0; phrases = next_phrase(phrases, len))
        for (const char *at = text; *at != '\0'; at = tl_mail_next_word(at)) {
            const size_t found = phrase_at(at, phrases, len);

            if (found > 0 && (then == NULL || follows(tl_mail_next_word(at + found - 1u), then)))
                return true;
        }
    return false;
}

static bool has_status(const struct answer *answer, const char *statuses)
{
    char either[sizeof answer->status];

    memcpy(either, answer->status, sizeof either);
    either[0] = 'X';
    for (const char *at = statuses; answer->status[0] != '\0' && *at != '\0';
         at = tl_mail_next_word(at)) {
        const size_t len = strcspn(at, " ");

        if (len == strlen(either) && memcmp(at, *at == 'X' ? either : answer->status, len) == 0)
            return true;
    }
    return false;
}

static bool fits(const struct tl_cause_rule *rule, const struct answer *answer,
                 enum tl_cause_source source)
{
    return (rule->source == TL_SAID_ANYWHERE || rule->source == source) &&
           !(rule->cause == TL_CAUSE_NO_ADDRESS && answer->temporary) &&
           (rule->statuses == NULL || has_status(answer, rule->statuses)) &&
           (rule->words == NULL || says(answer->words, rule->words, rule->then)) &&
           (rule->with == NULL || says(answer->words, rule->with, NULL)) &&
           (rule->unless == NULL || !says(answer->words, rule->unless, NULL));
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
    for (size_t i = 1; detail != NULL && i < TL_COUNT(fault_words); i++)
        if (strstr(detail, fault_words[i]) != NULL)
            return (enum tl_mail_fault)i;
    return TL_MAIL_FAULT_NONE;
}

static struct tl_mail_failure judge(struct tl_bytes text, enum tl_cause_source source)
{
    static const char *const cause_words[] = {[TL_CAUSE_UNKNOWN] = "not delivered",
                                              [TL_CAUSE_NO_ADDRESS] = "the address does not exist",
                                              [TL_CAUSE_FULL] = "the mailbox is full",
                                              [TL_CAUSE_POLICY] = "blocked by a filter or a policy",
                                              [TL_CAUSE_PASSING] =
                                                  "the server could not take it for now"};
    struct tl_mail_failure failure = {.cause = TL_CAUSE_UNKNOWN};
    struct answer answer = {.len = 0};
    const struct tl_cause_rule *rule = tl_cause_rules;

    text.len = text.len < READ_MAX ? text.len : READ_MAX;
    read_codes(&answer, text);
    read_words(&answer, text);
    while ((rule->statuses != NULL || rule->words != NULL) && !fits(rule, &answer, source))
        rule++;
    failure.fault = rule->fault;
    failure.cause = rule->fault != TL_MAIL_FAULT_NONE ? TL_CAUSE_SENDER : rule->cause;
    if (failure.cause == TL_CAUSE_UNKNOWN && answer.temporary)
        failure.cause = TL_CAUSE_PASSING;
    failure.words =
        failure.cause == TL_CAUSE_SENDER ? fault_words[failure.fault] : cause_words[failure.cause];
    memcpy(failure.status, answer.status, sizeof failure.status);
    return failure;
}

struct tl_mail_failure tl_mail_failure_of(struct tl_bytes answer)
{
    return judge(answer, TL_SAID_BY_OUR_SERVER);
}

struct tl_mail_failure tl_mail_bounce_failure_of(struct tl_bytes text)
{
    return judge(text, TL_SAID_IN_A_BOUNCE);
}
