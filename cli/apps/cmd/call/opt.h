/* opt.h -- a command's arguments, described once.
 *
 * The table of options gives the parser and the text of --help.  Options stand
 * anywhere, `--name VALUE` or `--name=VALUE`; `--` ends them.  An option may be
 * given several times; tl_opt_nth asks for the n-th. */
#ifndef TL_OPT_H
#define TL_OPT_H

#include "tl/status.h"
#include "tl/workspace.h"

#include <stddef.h>
#include <stdint.h>

struct tl_opt {
    const char *name;  /* without dashes */
    const char *value; /* what to call its value; NULL: a switch */
    const char *help;
};
#define TL_OPT_END                                                                                 \
    {                                                                                              \
        NULL, NULL, NULL                                                                           \
    }

#define TL_ARGS_MAX 64u

struct tl_args {
    const struct tl_opt *own; /* of the command; the common ones come on top */
    size_t count;
    const struct tl_opt *opt[TL_ARGS_MAX];
    const char *value[TL_ARGS_MAX];
    bool read[TL_ARGS_MAX]; /* the readers below set it, also through a const pointer */
    size_t words;
    const char *word[TL_ARGS_MAX]; /* NULL after the last */
};

/* Options every command takes. */
extern const struct tl_opt tl_opt_common[];

/* tl_opt_parse reads argv; on failure it has said why. */
TL_MUST_USE enum tl_status tl_opt_parse(struct tl_args *args, const struct tl_opt *own, int argc,
                                        char *const *argv);
/* tl_opt_all_read refuses a command's own option that was given and that no reader has asked for.
 * A command reads an option only where it applies, and calls this before it acts. */
TL_MUST_USE enum tl_status tl_opt_all_read(const struct tl_args *args);
bool tl_opt_given(const struct tl_args *args, const char *name);
/* The last value given, else the option's environment variable (few have one), else NULL. */
const char *tl_opt_value(const struct tl_args *args, const char *name);
/* The n-th value given, or NULL. */
const char *tl_opt_nth(const struct tl_args *args, const char *name, size_t n);
/* tl_opt_number reads a whole number; says why on failure.  Absent: `unless`. */
TL_MUST_USE enum tl_status tl_opt_number(const struct tl_args *args, const char *name,
                                         int64_t unless, int64_t *out);
/* tl_opt_between reads one from `least` to `most`. */
struct tl_bounds {
    int64_t least;
    int64_t most;
};
TL_MUST_USE enum tl_status tl_opt_between(const struct tl_args *args, const char *name,
                                          struct tl_bounds bounds, int64_t unless, int64_t *out);
/* tl_opt_word_number reads the plain word at this place as the number of a record or a run, which
 * `field` says. */
TL_MUST_USE enum tl_status tl_opt_word_number(const struct tl_args *args, size_t at,
                                              const char *field, uint64_t *out, struct tl_why *why);
/* tl_opt_check_dates refuses an option whose value is called DATE and is not like 2026-03-31.  main
 * calls it before a command acts, so tl_opt_day, which reads such an option, cannot fail. */
TL_MUST_USE enum tl_status tl_opt_check_dates(const struct tl_args *args);
struct tl_day tl_opt_day(const struct tl_args *args, const char *name);
/* tl_opt_moment reads --at or --time. */
struct tl_moment;
TL_MUST_USE enum tl_status tl_opt_moment(const struct tl_args *args, struct tl_moment *out);

#endif
