/* screen.h -- how wide people read, and talk that fits there. */
#ifndef TL_SCREEN_H
#define TL_SCREEN_H

#include <stddef.h>

/* tl_screen_width is COLUMNS, or the width of the terminal at `fd`; SIZE_MAX: a file or pipe. */
size_t tl_screen_width(int fd);
/* tl_screen_say prints `lead` and a text on stderr, which goes on below itself.  Words stay whole,
 * so that a path or a hash can be copied. */
void tl_screen_say(const char *lead, const char *text);

#endif
