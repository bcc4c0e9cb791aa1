/* Formats messages for a listener, and limits how often it hears of progress. */
#include "tell.h"

#include "tl/basics.h"
#include "tl/clock.h"

#define SILENT_MS 1000u
#define EVERY_MS  200u

void tl_tell(const struct tl_listener *listener, struct tl_message message, const char *format,
             va_list args)
{
    if (listener == NULL || listener->message == NULL)
        return;
    TL_SCOPED char *text = tl_text_print_list(format, args);
    message.text = text;
    listener->message(listener->host, &message);
}

void tl_warn(const struct tl_listener *listener, const char *field, const char *format, ...)
{
    va_list args;

    va_start(args, format);
    tl_tell(listener, (struct tl_message){.warning = true, .field = field}, format, args);
    va_end(args);
}

void tl_inform(const struct tl_listener *listener, const char *field, const char *format, ...)
{
    va_list args;

    va_start(args, format);
    tl_tell(listener, (struct tl_message){.field = field}, format, args);
    va_end(args);
}

void tl_progress_start(struct tl_progress *progress, const struct tl_listener *listener,
                       const char *label, uint64_t total)
{
    *progress = (struct tl_progress){listener, label, total, tl_clock_mono_ms(), 0};
}

void tl_progress_step(struct tl_progress *progress, uint64_t done)
{
    const struct tl_listener *listener = progress->listener;
    uint64_t now;

    if (listener == NULL || listener->progress == NULL)
        return;
    now = tl_clock_mono_ms();
    if (now - progress->start_ms < SILENT_MS || now - progress->shown_ms < EVERY_MS)
        return;
    progress->shown_ms = now;
    if (progress->total != 0 && done > progress->total)
        done = progress->total;
    listener->progress(listener->host, progress->label, done, progress->total);
}

void tl_progress_end(struct tl_progress *progress)
{
    if (progress->shown_ms > 0)
        progress->listener->progress(progress->listener->host, NULL, 0, 0);
    progress->shown_ms = 0;
}
