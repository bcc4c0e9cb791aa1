/* Sentences for people. */
#include "tl/why.h"

#include "tl/why_catch.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

static thread_local struct tl_why *catcher;

void tl_why_catch(struct tl_why *why)
{
    catcher = why;
}

enum tl_status tl_why_set(struct tl_why *why, enum tl_status status, const char *format, ...)
{
    va_list args;

    if (why == NULL)
        return status;
    va_start(args, format);
    (void)vsnprintf(why->text, sizeof why->text, format, args);
    va_end(args);
    why->field = NULL;
    return status;
}

enum tl_status tl_why_errno(struct tl_why *why, enum tl_status status, const char *format, ...)
{
    const int error = errno;
    va_list args;
    size_t len;

    if (why == NULL)
        why = catcher;
    if (why == NULL)
        return status;
    va_start(args, format);
    (void)vsnprintf(why->text, sizeof why->text, format, args);
    va_end(args);
    why->field = NULL;
    len = strlen(why->text);
    (void)snprintf(why->text + len, sizeof why->text - len, ": %s", strerror(error));
    return status;
}

enum tl_status tl_why_field(struct tl_why *why, enum tl_status status, const char *field,
                            const char *format, ...)
{
    va_list args;

    if (why == NULL)
        return status;
    va_start(args, format);
    (void)vsnprintf(why->text, sizeof why->text, format, args);
    va_end(args);
    why->field = field;
    return status;
}

enum tl_status tl_why_wrap(struct tl_why *why, enum tl_status status, const char *format, ...)
{
    char what[TL_WHY_MAX];
    struct tl_why cause;
    va_list args;

    if (why == NULL || status == TL_OK)
        return status;
    cause = *why;
    va_start(args, format);
    (void)vsnprintf(what, sizeof what, format, args);
    va_end(args);
    return tl_why_field(why, status, cause.field, "%s: %s", what,
                        cause.text[0] != '\0' ? cause.text : tl_status_text(status));
}
