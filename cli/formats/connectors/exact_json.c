/* Keeps the digits of decimal numbers, on their way into and out of JSON. */
#include "exact_json.h"

#include "base/currency.h"
#include "base/mem.h"

#define INTEGER_CHARS_MAX 18u
#define DIGITS            "0123456789"

static size_t string_len(struct tl_bytes text, size_t start)
{
    size_t at = start + 1u;

    while (at < text.len && text.ptr[at] != '"')
        at += text.ptr[at] == '\\' ? 2u : 1u;
    return (at < text.len ? at + 1u : text.len) - start;
}

static bool has_at(struct tl_bytes text, size_t at, const char *any)
{
    return at < text.len && text.ptr[at] != '\0' && strchr(any, text.ptr[at]) != NULL;
}

static size_t digits_end(struct tl_bytes text, size_t at)
{
    while (has_at(text, at, DIGITS))
        at++;
    return at;
}

/* Of the longest JSON number at `start`; 0: none begins there. */
static size_t number_len(struct tl_bytes text, size_t start, bool *is_integer)
{
    size_t at = start + has_at(text, start, "-");
    size_t whole_end;

    *is_integer = true;
    if (!has_at(text, at, DIGITS))
        return 0;
    whole_end = at = has_at(text, at, "0") ? at + 1u : digits_end(text, at);
    if (has_at(text, at, ".") && has_at(text, at + 1u, DIGITS))
        at = digits_end(text, at + 1u);
    if (has_at(text, at, "eE")) {
        const size_t power = at + 1u + has_at(text, at + 1u, "+-");

        at = has_at(text, power, DIGITS) ? digits_end(text, power) : at;
    }
    *is_integer = at == whole_end && at - start <= INTEGER_CHARS_MAX;
    return at - start;
}

/* In quotes, a number would pass for a key. */
static bool colon_follows(struct tl_bytes text, size_t at)
{
    while (has_at(text, at, " \t\r\n"))
        at++;
    return has_at(text, at, ":");
}

struct tl_json *tl_exact_json_parse(struct tl_bytes text)
{
    /* A quoted number has at least two characters, and gains two. */
    const size_t cap = text.len * 2u + 1u;
    struct tl_buf out = tl_buf(tl_mem_new(cap, 1), cap);
    struct tl_json *value;

    for (size_t at = 0, len; at < text.len; at += len) {
        bool plain = true;

        len = text.ptr[at] == '"' ? string_len(text, at) : number_len(text, at, &plain);
        len += len == 0;
        plain = plain || colon_follows(text, at + len);
        tl_buf_put(&out, "\"", plain ? 0 : 1);
        tl_buf_put(&out, text.ptr + at, len);
        tl_buf_put(&out, "\"", plain ? 0 : 1);
    }
    value = tl_json_try(tl_buf_bytes(&out));
    tl_mem_free(out.ptr);
    return value;
}

/* Blanks stand where the quotes were.  Inside a text, a quote has a backslash before it, so no text
 * can look like the key. */
static void key_unquote(char *text, const char *key, size_t len)
{
    TL_TEXT(quoted, "\"%.*s\":", (int)len, key);

    for (char *at = text; (at = strstr(at, quoted)) != NULL;) {
        size_t digits;
        bool is_integer;

        at += strlen(quoted);
        at += strspn(at, " ");
        if (*at != '"')
            continue;
        digits = number_len(tl_bytes(at + 1, strcspn(at + 1, "\"")), 0, &is_integer);
        if (digits > 0 && at[digits + 1u] == '"')
            at[0] = at[digits + 1u] = ' ';
    }
}

char *tl_exact_json_dump(const struct tl_json *value, const char *numbers)
{
    char *text = tl_json_dump(value);

    for (const char *key = numbers; key != NULL && *key != '\0';) {
        const size_t len = strcspn(key, " ");

        key_unquote(text, key, len);
        key += len + (key[len] == ' ');
    }
    return text;
}

bool tl_exact_amount(const struct tl_json *value, uint32_t currency, int64_t *minor)
{
    const struct tl_currency *known = tl_currency_numbered(currency);
    const char *text = tl_json_chars(value);
    char whole[24];
    int64_t number;

    if (text == NULL && tl_json_number(value, &number)) {
        TL_FORMAT(whole, "%" PRId64, number);
        text = whole;
    }
    /* tl_decimal_parse alone would also take what banks print, such as "5.00-". */
    return known != NULL && text != NULL && text[strspn(text, DIGITS ".eE+-")] == '\0' &&
           has_at(tl_bytes_str(text), strlen(text) - 1u, DIGITS) &&
           tl_decimal_parse(tl_bytes_str(text),
                            &(struct tl_decimal_style){.point = '.', .exponent = known->decimals},
                            minor) == TL_OK;
}

uint32_t tl_exact_currency(const char *code)
{
    const struct tl_currency *known;
    char capitals[3];

    if (code == NULL || strlen(code) != sizeof capitals)
        return 0;
    for (size_t i = 0; i < sizeof capitals; i++)
        capitals[i] = (char)(code[i] >= 'a' && code[i] <= 'z' ? code[i] - 'a' + 'A' : code[i]);
    known = tl_currency_coded(tl_bytes(capitals, sizeof capitals));
    return known != NULL ? known->number : 0;
}
