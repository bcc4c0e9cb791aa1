#include "secrets.h"

#define SECRET_LEN (TL_DEBTOR_SECRET_TEXT - 1u)
static_assert(sizeof TL_SECRET_NONE == TL_DEBTOR_SECRET_TEXT, "it takes a secret's place");

static void overwrite(char *text, const char *found, const char *with)
{
    const size_t len = strlen(found);

    for (char *at = strstr(text, found); at != NULL; at = strstr(at + len, found))
        (void)memcpy(at, with, len);
}

void tl_secret_mask(char *text, const char *secret)
{
    char code[2][TL_DEBTOR_CODE_TEXT];

    tl_debtor_code(code[0], secret);
    tl_debtor_code(code[1], TL_SECRET_NONE);
    overwrite(text, secret, TL_SECRET_NONE);
    overwrite(text, code[0], code[1]);
}

static void mask_after(char *text, const char *path)
{
    for (char *at = strstr(text, path); at != NULL; at = strstr(at, path)) {
        at += strlen(path);
        if (strspn(at, "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ") == SECRET_LEN)
            (void)memset(at, 'X', SECRET_LEN);
    }
}

void tl_links_mask(char *text)
{
    /* Gateways wrap a link in one of their own, and spell its slashes otherwise. */
    static const char *const paths[] = {"/l/",     "/stop/",     "%2Fl%2F", "%2Fstop%2F",
                                        "%2fl%2f", "%2fstop%2f", "_l_",     "_stop_"};

    for (size_t i = 0; i < TL_COUNT(paths); i++)
        mask_after(text, paths[i]);
}
