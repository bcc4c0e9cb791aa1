/* Asks at the terminal, and finds whether a plan has the user's consent. */
#include "prompt.h"

#include "base/words.h"

#include <unistd.h>

bool tl_ask_can(void)
{
    return isatty(STDIN_FILENO) != 0 && isatty(STDERR_FILENO) != 0;
}

bool tl_ask_line(const char *question, char *answer, size_t cap)
{
    size_t from;
    size_t len;

    (void)fprintf(stderr, "%s ", question);
    if (fgets(answer, (int)cap, stdin) == NULL)
        return false;
    from = strspn(answer, " \t\r\n");
    len = strlen(answer + from);
    while (len > 0 && strchr(" \t\r\n", answer[from + len - 1u]) != NULL)
        len--;
    (void)memmove(answer, answer + from, len);
    answer[len] = '\0';
    return true;
}

bool tl_ask_yes(const char *question)
{
    char answer[256];

    (void)fprintf(stderr, "\n%s ", question);
    return tl_ask_line("[y/N]", answer, sizeof answer) &&
           (tl_word_same(tl_bytes_str(answer), tl_bytes_str("y")) ||
            tl_word_same(tl_bytes_str(answer), tl_bytes_str("yes")));
}

/* With --dry-run, --yes stays unread and so is refused. */
enum tl_consent tl_call_consent(const struct tl_call *call)
{
    if (tl_opt_given(&call->args, "dry-run"))
        return TL_CONSENT_DRY_RUN;
    if (tl_opt_given(&call->args, "yes"))
        return TL_CONSENT_GIVEN;
    return tl_ask_can() && call->out.format == TL_OUT_TABLE ? TL_CONSENT_ASK : TL_CONSENT_MISSING;
}

enum tl_status tl_call_unconfirmed(enum tl_consent consent)
{
    tl_warning("nothing was recorded%s",
               consent == TL_CONSENT_MISSING ? "; to record this, add --yes" : "");
    return TL_ERR_USAGE;
}
