/* Writes headers.  GMime's encoder leaves a typed "=?utf-8?...?=" as it is, so readers would decode
 * it; that is why names and subjects are encoded here. */
#include "private.h"

#include "base/ascii.h"
#include "base/mem.h"
#include "base/words.h"

#define ALPHANUMERIC "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
#define COLUMNS      76u
#define WORD_MAX     54u /* with its marks and "Subject: ", an encoded word fits a line */
/* Some readers put a space between two encoded words of a name, so a name is split only where its
 * line would pass the limit of 998 bytes. */
#define NAME_WORD_MAX 900u

static char *one_line(const char *text)
{
    struct tl_draft out = {0};
    struct tl_bytes rest = tl_bytes_str(text != NULL ? text : "");
    bool gap = false;

    tl_draft_add(&out, "");
    while (rest.len > 0) {
        const uint8_t *start = rest.ptr;
        const size_t before = rest.len;
        const uint32_t c = tl_word_next(&rest);

        if (c <= ' ' || (c >= 0x7f && c < 0xa0) || c == 0x2028 || c == 0x2029) {
            gap = out.len > 0;
            continue;
        }
        tl_draft_add(&out, gap ? " " : "");
        gap = false;
        if (c == 0xfffd)
            tl_draft_add(&out, "\xef\xbf\xbd");
        else
            tl_draft_put(&out, start, before - rest.len);
    }
    return out.text;
}

/* Appends a space, or folds the line if `len` more bytes would not fit. */
static void make_room(struct tl_draft *out, size_t len)
{
    size_t column = 0;

    while (column < out->len && out->text[out->len - column - 1u] != '\n')
        column++;
    tl_draft_add(out, column + 1u + len > COLUMNS && column > strlen("Subject:") ? "\r\n " : " ");
}

static void put_word(struct tl_draft *out, const char *word, size_t len)
{
    make_room(out, len);
    tl_draft_put(out, word, len);
}

static void put_escaped(struct tl_draft *out, uint8_t byte, char mark, const char *plain)
{
    const char escape[] = {mark, "0123456789ABCDEF"[byte >> 4], "0123456789ABCDEF"[byte & 15]};

    if (tl_is_one_of(byte, plain))
        tl_draft_put(out, &byte, 1);
    else
        tl_draft_put(out, escape, sizeof escape);
}

/* Words end between characters, and a character takes up to 12 bytes. */
static void put_encoded(struct tl_draft *out, const char *text, size_t len, size_t word_max)
{
    for (size_t i = 0; i < len;) {
        struct tl_draft word = {0};

        tl_draft_add(&word, "=?utf-8?q?");
        for (; i < len && (word.len - 10u + 12u <= word_max || (text[i] & 0xc0) == 0x80); i++)
            if (text[i] == ' ')
                tl_draft_add(&word, "_");
            else
                put_escaped(&word, (uint8_t)text[i], '=', ALPHANUMERIC "!*+-/");
        tl_draft_add(&word, "?=");
        put_word(out, word.text, word.len);
        tl_mem_free(word.text);
    }
}

static bool is_ascii_text(const char *text)
{
    for (const char *at = text; *at != '\0'; at++)
        if ((uint8_t)*at > '~')
            return false;
    return strstr(text, "=?") == NULL;
}

const char *tl_mail_next_word(const char *text)
{
    text += strcspn(text, " ");
    return *text == ' ' ? text + 1 : text;
}

static void put_subject(struct tl_draft *out, const char *subject)
{
    char *text = one_line(subject);
    bool plain = is_ascii_text(text);

    for (const char *word = text; *word != '\0'; word = tl_mail_next_word(word))
        plain = plain && strcspn(word, " ") <= WORD_MAX;
    tl_draft_add(out, "Subject:");
    for (const char *word = text; plain && *word != '\0'; word = tl_mail_next_word(word))
        put_word(out, word, strcspn(word, " "));
    if (!plain)
        put_encoded(out, text, strlen(text), WORD_MAX);
    tl_draft_add(out, "\r\n");
    tl_mem_free(text);
}

static bool is_atom(const char *word)
{
    const size_t len = strcspn(word, " ");

    return len <= WORD_MAX && strspn(word, ALPHANUMERIC "&'+-/") == len;
}

static void put_quoted(struct tl_draft *out, const char *name)
{
    tl_draft_add(out, " \"");
    for (; *name != '\0'; name++) {
        tl_draft_add(out, *name == '"' || *name == '\\' ? "\\" : "");
        tl_draft_put(out, name, 1);
    }
    tl_draft_add(out, "\"");
}

/* Plain words stay, and each run of other words is encoded together. */
static void put_phrase(struct tl_draft *out, const char *name)
{
    while (*name != '\0') {
        const char *end = tl_mail_next_word(name);
        size_t len;

        while (!is_atom(name) && *end != '\0' && !is_atom(end))
            end = tl_mail_next_word(end);
        len = (size_t)(end - name) - (*end != '\0' ? 1u : 0u);
        if (is_atom(name))
            put_word(out, name, len);
        else
            put_encoded(out, name, len, NAME_WORD_MAX);
        name = end;
    }
}

static void put_mailbox(struct tl_draft *out, const char *header, const char *name,
                        const char *address)
{
    char *text = one_line(name);

    tl_draft_add(out, header);
    if (text[0] != '\0' && is_ascii_text(text) && strlen(text) <= NAME_WORD_MAX / 2u)
        put_quoted(out, text);
    else
        put_phrase(out, text);
    make_room(out, strlen(address) + 2u);
    tl_draft_print(out, "%s%s%s", text[0] != '\0' ? "<" : "", address,
                   text[0] != '\0' ? ">\r\n" : "\r\n");
    tl_mem_free(text);
}

static void put_unsubscribe(struct tl_draft *out, const struct tl_email_settings *settings,
                            const struct tl_email *email)
{
    const char *id = email->id;
    const char *address = settings->reply_to != NULL ? settings->reply_to : settings->from;
    const char *url = settings->unsubscribe_url;
    const char *mark = url != NULL ? strstr(url, "{id}") : NULL;

    tl_draft_add(out, "List-Unsubscribe: <");
    if (mark != NULL) {
        tl_draft_put(out, url, (size_t)(mark - url));
        tl_draft_print(out, "%s%s>,\r\n <", id, mark + 4);
    } else if (email->stop_url != NULL) {
        tl_draft_add(out, email->stop_url);
        tl_draft_add(out, ">,\r\n <");
    }
    tl_draft_add(out, "mailto:");
    for (; *address != '\0'; address++)
        put_escaped(out, (uint8_t)*address, '%', ALPHANUMERIC "@.-_");
    tl_draft_print(out, "?subject=unsubscribe%%20%s>\r\n", id);
    if (mark != NULL || email->stop_url != NULL)
        tl_draft_add(out, "List-Unsubscribe-Post: List-Unsubscribe=One-Click\r\n");
}

/* A Message-ID comes from a stranger, so it is copied only if it is one plain token.  0: it is not.
 */
static size_t id_length(const char *id)
{
    const size_t len = id[0] == '<' ? strspn(id + 1, ALPHANUMERIC "@.!#$%&'*+-/=?^_`{|}~[]:") : 0;

    return len > 0 && len < 900 && id[1 + len] == '>' ? len + 2u : 0;
}

static void put_ids(struct tl_draft *out, const char *ids)
{
    for (const char *at = strchr(ids, '<'); at != NULL; at = strchr(at + 1, '<')) {
        tl_draft_add(out, id_length(at) > 0 ? "\r\n " : "");
        tl_draft_put(out, at, id_length(at));
    }
}

static void put_thread(struct tl_draft *out, const struct tl_email *email)
{
    const char *id = email->thread != NULL ? email->thread : "";

    if (!email->by_person)
        tl_draft_add(out, email->answers
                              ? "Auto-Submitted: auto-replied\r\nX-Auto-Response-Suppress: All\r\n"
                              : "Auto-Submitted: auto-generated\r\n");
    if (id[0] == '\0' || id_length(id) != strlen(id))
        return;
    tl_draft_add(out, "In-Reply-To:");
    put_ids(out, id);
    tl_draft_add(out, "\r\nReferences:");
    put_ids(out, email->references != NULL ? email->references : "");
    put_ids(out, id);
    tl_draft_add(out, "\r\n");
}

static bool is_token(const char *text)
{
    return text != NULL && text[0] != '\0' && strlen(text) <= 64 &&
           strspn(text, ALPHANUMERIC "-_") == strlen(text);
}

static enum tl_status check(const struct tl_email_settings *settings, const struct tl_email *email,
                            struct tl_why *why)
{
    if (!tl_email_is_address(settings->from) ||
        (settings->reply_to != NULL && !tl_email_is_address(settings->reply_to)))
        return tl_why_set(why, TL_ERR_USAGE, "'from' or 'reply_to' is not an email address");
    if (!tl_email_is_address(email->to))
        return tl_why_set(why, TL_ERR_USAGE, "the recipient is not one plain email address");
    if (!is_token(email->id) || (email->language != NULL && !is_token(email->language)))
        return tl_why_set(why, TL_ERR_USAGE,
                          "the id and language of an email must be letters, digits and hyphens");
    return TL_OK;
}

enum tl_status tl_email_headers(struct tl_draft *out, const struct tl_email_settings *settings,
                                const struct tl_email *email, struct tl_why *why)
{
    const enum tl_status status = check(settings, email, why);

    if (status != TL_OK)
        return status;
    put_mailbox(out, "From:", settings->from_name, settings->from);
    put_mailbox(out, "To:", email->to_name, email->to);
    if (settings->reply_to != NULL)
        put_mailbox(out, "Reply-To:", NULL, settings->reply_to);
    put_subject(out, email->subject);
    tl_draft_print(out, "Message-ID: <%s%s>\r\n", email->id, strchr(settings->from, '@'));
    put_thread(out, email);
    if (email->language != NULL) {
        tl_draft_print(out, "Content-Language: %s\r\n", email->language);
    }
    if (!email->to_staff)
        put_unsubscribe(out, settings, email);
    return TL_OK;
}
