/* cmd.h -- a command of tally: a row in the table of commands.c.
 *
 * The table drives dispatch and help, and docs/COMMANDS.md and the man page are
 * made of it (tests/tools/make_commands.py), so none can forget a command.  `run` gets parsed
 * arguments and answers with the exit code of a tl_status (status.def); it prints data to stdout
 * through out.h and talk to stderr through say.h. */
#ifndef TL_CMD_H
#define TL_CMD_H

#include "opt.h"
#include "out.h"
#include "say.h"

struct tl_call {
    struct tl_args args;
    struct tl_out out;
};

struct tl_cmd {
    const char *name;    /* one word or two: "case show" */
    const char *usage;   /* what follows the name */
    const char *summary; /* one line, at most TL_CMD_SUMMARY_MAX characters */
    const char *more;    /* paragraphs for --help, or NULL; lines that begin with a blank stay */
    const char *example; /* lines a person could type, or NULL */
    const struct tl_opt *options;
    int (*run)(struct tl_call *call);
};

/* What leaves room for the longest name on a line of 80 columns. */
#define TL_CMD_SUMMARY_MAX 59

/* The commands of one folder of cli/. */
struct tl_subject {
    const char *title;
    const struct tl_cmd *command[16]; /* NULL-ended */
};
extern const struct tl_subject tl_subjects[];
extern const size_t tl_subject_count;
/* tl_command_at counts the commands through all subjects; NULL after the last. */
const struct tl_cmd *tl_command_at(size_t index);

/* tl_cmd_case_named takes the first word as a case (own_case.h, option --map);
 * says what is wrong otherwise.  tl_cmd_case wants that word and no other. */
TL_MUST_USE enum tl_status tl_cmd_case_named(const struct tl_call *call, struct tl_id *id);
TL_MUST_USE enum tl_status tl_cmd_case(const struct tl_call *call, struct tl_id *id);
/* tl_cmd_words checks how many plain words were given and says what is missing
 * otherwise. */
TL_MUST_USE enum tl_status tl_cmd_words(const struct tl_call *call, size_t least, size_t most,
                                        const char *what);

#define TL_OPTIONS_NONE ((const struct tl_opt *)NULL)

#endif
