/* say.h -- what a person is told: errors, hints, progress.
 *
 * stdout is data, stderr is talk.  An error names first what failed, then on
 * what (in quotes), then why; a hint says what to type next.  Under --json the
 * error is an object on stdout, so a program finds the same shape on failure.
 * Progress is drawn only on a terminal and only after a second of work. */
#ifndef TL_SAY_H
#define TL_SAY_H

#include "hint.h"

#include "base/tell.h"

#include "tl/clock.h"
#include "tl/why.h"

#include <stdint.h>

/* tl_say_json makes every later error an object on stdout. */
void tl_say_json(bool on);
/* tl_say_quiet keeps notes and progress back. */
void tl_say_quiet(bool on);

/* tl_fail reports an error and gives the exit code of `status`.  `hint` is the
 * next thing to try, or NULL. */
int tl_fail(enum tl_status status, const char *hint, const char *format, ...) TL_PRINTF(3, 4);
/* tl_failed is tl_fail for a command whose hint fits this one failure.  It empties `why`, so that
 * main does not report the failure again, and returns `status`. */
enum tl_status tl_failed(struct tl_why *why, enum tl_status status, const char *hint,
                         const char *format, ...) TL_PRINTF(4, 5);
/* tl_note prints one line of talk. */
void tl_note(const char *format, ...) TL_PRINTF(1, 2);

/* tl_warning prints what the user must not miss: unlike a note, also under --json. */
void tl_warning(const char *format, ...) TL_PRINTF(1, 2);

/* tl_say_hints sets the running command's own hints; tl_say_hint finds one (hint.h). */
void tl_say_hints(const struct tl_hint *hints);
const char *tl_say_hint(const char *field);
/* Prints the library's warnings, notes and progress. */
extern const struct tl_listener tl_say_listener;
/* $TMPDIR, or /tmp. */
const char *tl_temp_dir(void);

#endif
