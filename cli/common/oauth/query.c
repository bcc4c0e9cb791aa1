/* Encodes and decodes parameters. */
#include "query.h"

#include "base/ascii.h"
#include "base/mem.h"

#include <glib.h>

char *tl_query_write(const char *start, const struct tl_query_pair *pairs, size_t count)
{
    size_t cap = strlen(start) + 1u;
    GString *out;

    /* With all its room from the start, the text never moves and leaves no copy of a secret. */
    for (size_t i = 0; i < count; i++)
        if (pairs[i].value != NULL)
            cap += 3u * (strlen(pairs[i].name) + strlen(pairs[i].value)) + 2u;
    out = g_string_append(g_string_sized_new(cap), start);
    for (size_t i = 0; i < count; i++) {
        if (pairs[i].value == NULL)
            continue;
        if (out->len > 0 && strchr("?&", out->str[out->len - 1u]) == NULL)
            g_string_append_c(out, '&');
        g_string_append_uri_escaped(out, pairs[i].name, NULL, false);
        g_string_append_c(out, '=');
        g_string_append_uri_escaped(out, pairs[i].value, NULL, false);
    }
    return g_string_free(out, false);
}

/* GLib's own reader of parameters would copy every value, and give up at any odd one. */
char *tl_query_value(const char *address, const char *name)
{
    const size_t len = strlen(name);
    const char *found = NULL;
    char *written;
    char *value;

    for (const char *at = address + strcspn(address, "?#"); *at == '?' || *at == '&';
         at += 1u + strcspn(at + 1, "&#")) {
        if (strncmp(at + 1, name, len) != 0 || at[1u + len] != '=')
            continue;
        if (found != NULL)
            return NULL;
        found = at + len + 2u;
    }
    if (found == NULL)
        return NULL;
    written = g_strdelimit(tl_mem_copy(found, strcspn(found, "&#")), "+", ' ');
    value = g_uri_unescape_string(written, NULL);
    tl_mem_free_secret(written);
    if (tl_is_filled(value) && tl_is_printable(value))
        return value;
    tl_mem_free_secret(value);
    return NULL;
}
