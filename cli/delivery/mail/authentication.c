/* Reads the header Authentication-Results. */
#include "private.h"

#include "base/ascii.h"

#include <strings.h>

#define METHOD_TEXT 40u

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
    *rest = tl_text_after(*rest, start);
    for (end = 0; end < rest->len && (quoted || !tl_is_one_of(rest->ptr[end], TL_WHITESPACE ";("));
         end++) {
        quoted ^= rest->ptr[end] == '"';
        end += rest->ptr[end] == '\\' && end + 1u < rest->len;
    }
    word = tl_bytes(rest->ptr, end > 0 || rest->len == 0 ? end : 1u);
    *rest = tl_text_after(*rest, word.len);
    return word;
}

static bool is(struct tl_bytes word, const char *text)
{
    return word.len == strlen(text) &&
           (word.len == 0 || strncasecmp((const char *)word.ptr, text, word.len) == 0);
}

static bool names(struct tl_bytes word, const char *property, const char *domain)
{
    return tl_text_begins(word, property) && is(tl_text_after(word, strlen(property)), domain);
}

/* A server writes spaces or a version as it likes, as in "dmarc/1 = fail". */
static void take_method(struct tl_bytes *rest, char out[METHOD_TEXT])
{
    size_t len = 0;
    bool version = false;

    out[0] = '\0';
    while (rest->len > 0 && (len == 0 || strchr(out, '=') == NULL || out[len - 1u] == '=')) {
        const struct tl_bytes before = *rest;
        const struct tl_bytes word = next_word(rest);

        if (is(word, ";")) {
            *rest = before;
            return;
        }
        for (size_t i = 0; i < word.len && len + 1u < METHOD_TEXT; i++) {
            version = word.ptr[i] == '/' || (version && word.ptr[i] != '=');
            if (!version)
                out[len++] = (char)word.ptr[i];
        }
        out[len] = '\0';
    }
}

/* What one header says about the domain of the writer. */
struct results {
    bool signed_by_domain; /* DMARC or DKIM passed for that domain */
    bool sent_by_domain;   /* SPF did */
    bool dmarc_failed;
    bool other_failed;
};

/* `at` is the writer's address from its '@' on. */
static struct results results_of(struct tl_bytes rest, const char *at)
{
    struct results found = {};

    while (rest.len > 0) {
        char text[METHOD_TEXT];
        struct tl_bytes method;
        struct tl_bytes word;

        take_method(&rest, text);
        method = tl_bytes_str(text);
        found.dmarc_failed |=
            tl_text_begins(method, "dmarc=fail|dmarc=quarantine|dmarc=reject|compauth=fail");
        found.other_failed |=
            tl_text_begins(method, "spf=fail|spf=softfail|spf=hardfail|dkim=fail");
        while ((word = next_word(&rest)).len > 0 && !is(word, ";")) {
            if (at == NULL || at[1] == '\0')
                continue;
            found.signed_by_domain |=
                (is(method, "dmarc=pass") && names(word, "header.from=", at + 1)) ||
                (is(method, "dkim=pass") &&
                 (names(word, "header.d=", at + 1) || names(word, "header.i=", at)));
            found.sent_by_domain |=
                is(method, "spf=pass") && tl_text_begins(word, "smtp.mailfrom=") &&
                (names(word, "smtp.mailfrom=", at + 1) || tl_mail_ends(word, at));
        }
    }
    return found;
}

enum tl_mail_proof tl_mail_proof_of(struct tl_bytes headers, const char *address)
{
    const char *at = strrchr(address, '@');
    const struct results first = results_of(tl_mail_field(headers, "Authentication-Results"), at);
    bool failed = tl_text_begins(tl_mail_field(headers, "Received-SPF"), "fail|softfail");

    /* Each filter of a server may add its own header, and a group renames the one that it got. */
    while (headers.len > 0) {
        const struct tl_bytes line = tl_mail_line(&headers);
        struct results one;

        if (!tl_text_begins(line, "Authentication-Results:|X-Original-Authentication-Results:"))
            continue;
        one = results_of(tl_text_after(line, tl_text_find(line, ":") + 1u), at);
        if (one.dmarc_failed)
            return TL_MAIL_FORGED;
        failed |= one.other_failed;
    }
    if (first.signed_by_domain)
        return TL_MAIL_VOUCHED;
    return failed && !first.sent_by_domain ? TL_MAIL_FORGED : TL_MAIL_UNPROVEN;
}
