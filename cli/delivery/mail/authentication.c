/* Reads the header Authentication-Results. */
#include "private.h"

#include "base/ascii.h"

/* The next word or ';', outside comments.  A quoted string can hold anything that a sender chose.
 */
static struct tl_bytes next_word(struct tl_bytes *rest)
{
    size_t depth = 0;
    size_t start = 0;
    size_t end;
    bool quoted = false;
    struct tl_bytes word;

    for (; start < rest->len; start++) {
        const uint8_t c = rest->ptr[start];

        if (depth == 0 && c != '(' && !tl_is_one_of(c, TL_WHITESPACE))
            break;
        start += c == '\\';
        depth = c == '(' ? depth + 1u : depth - (c == ')');
    }
    *rest = tl_mail_after(*rest, start);
    for (end = 0; end < rest->len && (quoted || !tl_is_one_of(rest->ptr[end], TL_WHITESPACE ";("));
         end++) {
        quoted ^= rest->ptr[end] == '"';
        end += rest->ptr[end] == '\\' && end + 1u < rest->len;
    }
    word = tl_bytes(rest->ptr, end > 0 || rest->len == 0 ? end : 1u);
    *rest = tl_mail_after(*rest, word.len);
    return word;
}

static bool is(struct tl_bytes word, const char *text)
{
    return word.len == strlen(text) && tl_mail_find(word, text) == 0;
}

static bool names(struct tl_bytes word, const char *property, const char *domain)
{
    return tl_mail_begins(word, property) && is(tl_mail_after(word, strlen(property)), domain);
}

bool tl_mail_is_authenticated(struct tl_bytes headers, const char *address)
{
    const char *at = strrchr(address, '@');
    struct tl_bytes rest = tl_mail_field(headers, "Authentication-Results");
    struct tl_bytes method = TL_BYTES_NONE;

    while (at != NULL && at[1] != '\0' && rest.len > 0) {
        const struct tl_bytes word = next_word(&rest);

        if (is(word, ";") || method.len == 0)
            method = is(word, ";") ? TL_BYTES_NONE : word;
        else if (is(method, "dmarc=pass") && names(word, "header.from=", at + 1))
            return true;
        else if (is(method, "dkim=pass") &&
                 (names(word, "header.d=", at + 1) || names(word, "header.i=", at)))
            return true;
    }
    return false;
}
