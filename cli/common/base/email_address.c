#include "email_address.h"

#include "tl/basics.h"

#include <strings.h>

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

bool tl_email_same_organization(const char *address, const char *other)
{
    static const char *const providers[] = {
        "@gmail.",     "@googlemail.", "@yahoo.",       "@ymail.",      "@outlook.",
        "@hotmail.",   "@live.",       "@msn.",         "@aol.",        "@icloud.",
        "@me.",        "@mac.",        "@proton.",      "@protonmail.", "@gmx.",
        "@mail.com",   "@zoho.",       "@fastmail.",    "@comcast.",    "@att.",
        "@verizon.",   "@sbcglobal.",  "@bellsouth.",   "@cox.",        "@charter.",
        "@earthlink.", "@rocketmail.", "@aim.",         "@pm.me",       "@hey.com",
        "@tutanota.",  "@tuta.",       "@yandex.",      "@mail.ru",     "@qq.",
        "@163.",       "@126.",        "@web.de",       "@juno.",       "@netzero.",
        "@frontier.",  "@windstream.", "@centurylink.", "@optonline.",  "@roadrunner.",
        "@email.com",  "@usa.com",     "@duck.com"};
    const char *domain = address != NULL ? strrchr(address, '@') : NULL;
    const char *theirs = other != NULL ? strrchr(other, '@') : NULL;

    if (domain == NULL || theirs == NULL || strcasecmp(domain, theirs) != 0)
        return false;
    for (size_t i = 0; i < TL_COUNT(providers); i++)
        if (strncasecmp(domain, providers[i], strlen(providers[i])) == 0)
            return false;
    return true;
}
