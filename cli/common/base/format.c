/* Writes formatted text into a buffer of a fixed size, and never cuts it unnoticed. */
#include "tl/basics.h"

#include "tl/check.h"

/* Ends a text that has filled its buffer with "...", after a whole UTF-8 character. */
static void mark_cut(char *out, size_t cap)
{
    size_t end;

    if (cap < sizeof "...")
        return;
    end = cap - sizeof "...";
    while (end > 0 && ((unsigned char)out[end] & 0xc0u) == 0x80u)
        end--;
    memcpy(out + end, "...", sizeof "...");
}

void tl_format_at([[maybe_unused]] const char *file, [[maybe_unused]] int line, char *out,
                  size_t cap, const char *format, ...)
{
    va_list arguments;
    int length;

    va_start(arguments, format);
    length = vsnprintf(out, cap, format, arguments);
    va_end(arguments);
    if (length < 0 || (size_t)length < cap)
        return;
#ifdef TL_VERIFY
    tl_panic(file, line, "a text does not fit its buffer");
#else
    mark_cut(out, cap);
#endif
}

void tl_shorten_list(char *out, size_t cap, const char *format, va_list arguments)
{
    const int length = vsnprintf(out, cap, format, arguments);

    if (length >= 0 && (size_t)length >= cap)
        mark_cut(out, cap);
}

void tl_shorten(char *out, size_t cap, const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    tl_shorten_list(out, cap, format, arguments);
    va_end(arguments);
}
