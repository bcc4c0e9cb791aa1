/* Formats texts whose length is not known beforehand: it allocates, refuses or shortens them. */
#include "tl/basics.h"

#include "mem.h"

#include "tl/check.h"
#include "tl/file.h"

char *tl_text_print_list(const char *format, va_list arguments)
{
    char usual[256];
    va_list again;
    char *text;
    int length;

    va_copy(again, arguments);
    length = vsnprintf(usual, sizeof usual, format, again);
    va_end(again);
    TL_CHECK(length >= 0);
    text = tl_mem_new((size_t)length + 1u, 1);
    if ((size_t)length < sizeof usual)
        (void)memcpy(text, usual, (size_t)length);
    else
        (void)vsnprintf(text, (size_t)length + 1u, format, arguments); /* discouraged: measured */
    tl_wipe(usual, sizeof usual);
    return text;
}

char *tl_text_print(const char *format, ...)
{
    va_list arguments;
    char *text;

    va_start(arguments, format);
    text = tl_text_print_list(format, arguments);
    va_end(arguments);
    return text;
}

void tl_text_set(const char **text, const char *format, ...)
{
    TL_SCOPED const char *before = *text;
    va_list arguments;

    va_start(arguments, format);
    *text = tl_text_print_list(format, arguments);
    va_end(arguments);
}

void tl_text_add(const char **text, const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    TL_SCOPED char *more = tl_text_print_list(format, arguments);
    va_end(arguments);
    tl_text_set(text, "%s%s", *text, more);
}

/* A text may hold a link's secret or personal data, and no caller should have to think of that. */
void tl_text_end(const void *variable)
{
    char *text;

    (void)memcpy((void *)&text, variable, sizeof text);
    tl_mem_free_secret(text);
}

bool tl_fits(char *out, size_t cap, const char *format, ...)
{
    va_list arguments;
    int length;

    va_start(arguments, format);
    length = vsnprintf(out, cap, format, arguments);
    va_end(arguments);
    if (length >= 0 && (size_t)length < cap)
        return true;
    out[0] = '\0';
    return false;
}

void tl_shorten_more(char *out, size_t cap, const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    TL_SCOPED const char *whole = tl_text_print_list(format, arguments);
    va_end(arguments);
    tl_text_set(&whole, "%s%s", out, whole);
    tl_shorten(out, cap, "%s", whole);
}

const char *tl_brief(char *out, size_t cap, const char *text)
{
    tl_shorten(out, cap, "%s", text);
    return out;
}
