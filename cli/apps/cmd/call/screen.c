/* Asks how wide the terminal is, and breaks talk between words. */
#include "private.h"

#include <sys/ioctl.h>
#include <unistd.h>

#define TALK_LEAST 40u

size_t tl_screen_width(int fd)
{
    const char *columns = getenv("COLUMNS");
    unsigned long told = columns != NULL ? strtoul(columns, NULL, 10) : 0;
    struct winsize size;

    if (told > 0 && told < 10000)
        return told;
    return isatty(fd) && ioctl(fd, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 ? size.ws_col
                                                                              : SIZE_MAX;
}

/* The bytes of as many words as have room; of one at least. */
static size_t words_len(const char *text, size_t room)
{
    size_t end = 0;
    size_t have = 0;
    size_t at = 0;

    for (; text[at] != '\0'; at++) {
        if (text[at] == ' ' && at > 0 && text[at - 1u] != ' ')
            end = at;
        have += ((unsigned char)text[at] & 0xc0u) != 0x80u ? 1u : 0u;
        if (have > room && end > 0)
            return end;
        if (text[at] == '\n')
            have = end = 0;
    }
    return at;
}

void tl_screen_say(const char *lead, const char *text)
{
    size_t width = tl_screen_width(STDERR_FILENO);
    size_t hang = strlen(lead) + strspn(text, " ");
    size_t room = width > hang + TALK_LEAST ? width - hang : TALK_LEAST;

    text += strspn(text, " ");
    do {
        size_t len = words_len(text, room);

        (void)fprintf(stderr, "%-*s%.*s\n", (int)hang, lead, (int)len, text);
        text += len + strspn(text + len, " ");
        lead = "";
    } while (*text != '\0');
}
