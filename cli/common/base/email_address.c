#include "email_address.h"

#include <string.h>

#define ALPHANUMERIC "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

static bool is_dotted(const char *text, size_t len, const char *allowed)
{
    if (len == 0 || strspn(text, allowed) != len || text[0] == '.' || text[len - 1u] == '.')
        return false;
    for (size_t i = 1; i < len; i++)
        if (text[i] == '.' && text[i - 1u] == '.')
            return false;
    return true;
}

/* Readers would decode "=?" as the start of an encoded word. */
bool tl_email_is_address(const char *text)
{
    const char *at = text != NULL ? strchr(text, '@') : NULL;

    return at != NULL && at - text <= 64 && strlen(text) <= 254 && strstr(text, "=?") == NULL &&
           is_dotted(text, (size_t)(at - text), ALPHANUMERIC ".!#$%&'*+-/=?^_`{|}~") &&
           is_dotted(at + 1, strlen(at + 1), ALPHANUMERIC ".-") && strchr(at, '.') != NULL;
}
