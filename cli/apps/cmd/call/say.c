/* Prints errors, warnings, notes and progress. */
#include "say.h"

#include "base/mem.h"
#include "base/shown.h"
#include "private.h"
#include "tl/json.h"

#include <stdarg.h>
#include <unistd.h>

static struct {
    bool json;
    bool quiet;
    const struct tl_hint *hints;
} say;

void tl_say_json(bool on)
{
    say.json = on;
}

void tl_say_quiet(bool on)
{
    say.quiet = on;
}

static void fail_as_json(enum tl_status status, const char *text, const char *hint)
{
    struct tl_json *error = TL_OBJECT(TL_STR("code", tl_status_name(status)), TL_STR("text", text));
    struct tl_json *out = tl_json_object();

    tl_json_set_given(error, "hint", hint);
    tl_json_set(out, "error", error);
    tl_json_print(out, stdout);
    tl_json_free(out);
}

int tl_fail(enum tl_status status, const char *hint, const char *format, ...)
{
    char text[1024];
    va_list args;
    char *shown;

    va_start(args, format);
    tl_shorten_list(text, sizeof text, format, args);
    va_end(args);
    if (say.json)
        fail_as_json(status, text, hint);
    /* An error that stdout does not take goes to stderr, also under --json. */
    if (fflush(stdout) == 0 && ferror(stdout) == 0 && say.json)
        return tl_status_exit(status);
    shown = tl_shown(text, false);
    tl_screen_say("tally: ", shown);
    tl_mem_free(shown);
    if (hint != NULL)
        tl_screen_say("  ", hint);
    return tl_status_exit(status);
}

enum tl_status tl_failed(struct tl_why *why, enum tl_status status, const char *hint,
                         const char *format, ...)
{
    char text[1024];
    va_list args;

    va_start(args, format);
    tl_shorten_list(text, sizeof text, format, args);
    va_end(args);
    (void)tl_fail(status, hint, "%s", text);
    *why = (struct tl_why){0};
    return status;
}

#define LAST_WORDS "cannot go on: out of memory"

/* Replaces the library's, and calls nothing that might allocate. */
void tl_mem_out(void)
{
    if (say.json)
        (void)printf("{\n  \"error\": {\n    \"code\": \"%s\",\n    \"text\": \"" LAST_WORDS
                     "\"\n  }\n}\n",
                     tl_status_name(TL_ERR_NO_MEMORY));
    else
        (void)fputs("tally: " LAST_WORDS "\n", stderr);
    exit(tl_status_exit(TL_ERR_NO_MEMORY));
}

void tl_say_hints(const struct tl_hint *hints)
{
    say.hints = hints;
}

const char *tl_say_hint(const char *field)
{
    return tl_hint_for(say.hints, field);
}

static void print_message(void *host, const struct tl_message *message)
{
    char *shown;

    (void)host;
    if (say.quiet || (say.json && !message->warning))
        return;
    shown = tl_shown(message->text, false);
    tl_screen_say("", shown);
    tl_mem_free(shown);
    if (tl_say_hint(message->field) != NULL)
        tl_screen_say("  ", tl_say_hint(message->field));
}

static void print_progress(void *host, const char *label, uint64_t done, uint64_t total)
{
    (void)host;
    if (say.quiet || !isatty(STDERR_FILENO))
        return;
    if (label == NULL)
        (void)fputs("\r\x1b[K", stderr);
    else if (total > 0)
        (void)fprintf(stderr, "\r%s: %" PRIu64 " of %" PRIu64 " (%" PRIu64 " %%)\x1b[K", label,
                      done, total, done * 100u / total);
    else
        (void)fprintf(stderr, "\r%s: %" PRIu64 "\x1b[K", label, done);
}

const struct tl_listener tl_say_listener = {print_message, print_progress, NULL};

void tl_note(const char *format, ...)
{
    va_list args;

    va_start(args, format);
    tl_tell(&tl_say_listener, (struct tl_message){.warning = false}, format, args);
    va_end(args);
}

void tl_warning(const char *format, ...)
{
    va_list args;

    va_start(args, format);
    tl_tell(&tl_say_listener, (struct tl_message){.warning = true}, format, args);
    va_end(args);
}

const char *tl_temp_dir(void)
{
    const char *folder = getenv("TMPDIR");

    return folder != NULL && folder[0] != '\0' ? folder : "/tmp";
}
