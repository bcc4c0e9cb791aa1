/* Strikes passwords out of the arguments that others see. */
#include "process_title.h"

#include "base/mem.h"

/* Where the part begins that may be secret, or NULL. */
static char *secret_in(char *arg)
{
    static const char *const marks[] = {"postgresql://", "postgres://"};

    for (size_t i = 0; i < TL_COUNT(marks); i++) {
        char *found = strstr(arg, marks[i]);

        if (found != NULL)
            return found + strlen(marks[i]);
    }
    for (char *at = arg; (at = strstr(at, "password")) != NULL;) {
        at += strlen("password");
        if (at[strspn(at, " ")] == '=')
            return at + strspn(at, " ") + 1;
    }
    return NULL;
}

void tl_process_title_clean(int argc, char **argv)
{
    for (int i = 1; i < argc; i++) {
        char *secret = secret_in(argv[i]);
        char *seen = argv[i];

        if (secret == NULL)
            continue;
        argv[i] = tl_mem_copy(seen, strlen(seen));
        memset(secret, '*', strlen(secret));
    }
}
