/* tell.h -- sends warnings, notes and progress to a program's listener (tl/listener.h). */
#ifndef TL_TELL_H
#define TL_TELL_H

#include "tl/attributes.h"
#include "tl/listener.h"

#include <stdarg.h>

/* `listener` and `field` may be NULL. */
void tl_warn(const struct tl_listener *listener, const char *field, const char *format, ...)
    TL_PRINTF(3, 4);
void tl_inform(const struct tl_listener *listener, const char *field, const char *format, ...)
    TL_PRINTF(3, 4);
void tl_tell(const struct tl_listener *listener, struct tl_message message, const char *format,
             va_list args) TL_PRINTF(3, 0);

/* The listener hears of a task only after its first second, and then five times a second. */
struct tl_progress {
    const struct tl_listener *listener;
    const char *label;
    uint64_t total; /* 0: not known */
    uint64_t start_ms;
    uint64_t shown_ms;
};
void tl_progress_start(struct tl_progress *progress, const struct tl_listener *listener,
                       const char *label, uint64_t total);
void tl_progress_step(struct tl_progress *progress, uint64_t done);
void tl_progress_end(struct tl_progress *progress);

#endif
