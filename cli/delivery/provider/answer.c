/* Finds values in a provider's answer. */
#include "private.h"

#include "base/ascii.h"
#include "base/date_read.h"
#include "base/mem.h"
#include "base/moment.h"

#define DIGITS     "0123456789"
#define ESCAPE_LEN 6u
#define TIME_MAX_S INT64_C(7258118400) /* 2200, so that milliseconds are not read as seconds */

/* The code of the \uXXXX at that place, or -1. */
static int32_t escape_at(const struct tl_buf *body, size_t at)
{
    char digits[5] = "";
    uint8_t code[2];

    if (at + ESCAPE_LEN > body->len || body->ptr[at] != '\\' || body->ptr[at + 1u] != 'u')
        return -1;
    memcpy(digits, body->ptr + at + 2u, 4);
    return tl_unhex(code, sizeof code, digits) ? tl_get_u16be(code) : -1;
}

/* A text can hold a NUL or half an emoji.  The parser would refuse the whole page for it, and hide
 * every STOP on that page, so such a character becomes U+FFFD. */
static void mend(struct tl_buf *body)
{
    static const uint8_t replacement[] = {'f', 'f', 'f', 'd'};

    for (size_t at = 0; at < body->len; at++) {
        const int32_t code = escape_at(body, at);
        const bool high = code >= 0xd800 && code <= 0xdbff;
        const int32_t next = high ? escape_at(body, at + ESCAPE_LEN) : -1;

        if (next >= 0xdc00 && next <= 0xdfff)
            at += ESCAPE_LEN;
        else if (code == 0 || (code >= 0xd800 && code <= 0xdfff))
            memcpy(body->ptr + at + 2u, replacement, sizeof replacement);
        if (body->ptr[at] == '\\')
            at++;
    }
}

struct tl_json *tl_answer_parse(struct tl_buf *body)
{
    mend(body);
    return tl_json_try(tl_buf_bytes(body)); /* the parser's reason would quote the answer */
}

static void take_first(const struct tl_json **first, const struct tl_json *value)
{
    if (*first == NULL)
        *first = value;
}

static const struct tl_json *step(const struct tl_json *value, const char *start, size_t len)
{
    char *name = tl_mem_copy(start, len);
    const bool position = tl_json_is_array(value) && len > 0 && strspn(name, DIGITS) == len;
    const struct tl_json *found =
        position ? tl_json_at(value, strtoul(name, NULL, 10)) : tl_json_get(value, name);

    if (strcmp(name, "*") == 0 && tl_json_is_object(value))
        TL_EACH_MEMBER (member, value)
            take_first((void *)&found, member.value);
    tl_mem_free(name);
    return found;
}

const struct tl_json *tl_answer_at(const struct tl_json *answer, const char *path)
{
    while (answer != NULL && path != NULL) {
        const size_t len = strcspn(path, ".");

        answer = step(answer, path, len);
        if (path[len] == '\0')
            return answer;
        path += len + 1u;
    }
    return NULL;
}

struct tl_answer_word tl_answer_word(const struct tl_json *answer, const char *path)
{
    const struct tl_json *value = tl_answer_at(answer, path);
    const char *text = tl_json_chars(value);
    struct tl_answer_word word = {""};
    int64_t number;

    if (tl_json_number(value, &number))
        TL_FORMAT(word.text, "%" PRId64, number);
    /* Dots alone would leave their place in a URL's path. */
    if (text == NULL || strlen(text) >= sizeof word.text || text[strspn(text, ". ")] == '\0')
        return word;
    for (const char *at = text; *at != '\0'; at++)
        if ((uint8_t)*at < ' ' || (uint8_t)*at > '~')
            return word;
    memcpy(word.text, text, strlen(text));
    return word;
}

const char *tl_answer_shown(const struct tl_answer_word *word)
{
    size_t digits = 0;

    if (word->text[0] == '\0')
        return "none";
    for (const char *at = word->text; *at != '\0'; at++)
        digits += tl_is_digit((uint8_t)*at) ? 1 : 0;
    return digits > 6 || strlen(word->text) > 30 || strpbrk(word->text, " @") != NULL ? "unreadable"
                                                                                      : word->text;
}

int64_t tl_answer_time(const struct tl_json *answer, const char *path)
{
    struct tl_answer_word word = tl_answer_word(answer, path);
    char *fraction = strchr(word.text, '.');
    struct tl_moment moment;
    int64_t time_s;

    if (fraction != NULL) {
        const char *rest = fraction + 1 + strspn(fraction + 1, DIGITS);

        memmove(fraction, rest, strlen(rest) + 1u);
    }
    if (word.text[strspn(word.text, DIGITS)] == '\0')
        time_s = strtoll(word.text, NULL, 10);
    else if (tl_moment_read(tl_bytes_str(word.text), &moment) == TL_OK)
        time_s = moment.time_s;
    else
        time_s = tl_header_time_s(tl_bytes_str(word.text));
    return time_s > 0 && time_s < TIME_MAX_S ? time_s : 0;
}
