/* cmd.h -- a command of tally: a row in a table that commands.def lists.
 *
 * The table drives dispatch and help, and docs/reference/commands.md and the man page are
 * made of it (tests/tools/make_commands.py), so none can forget a command.
 *
 * A command that names an operation gets its options and its run from that (operation.h).
 *
 * main parses the arguments, counts the plain words, checks the dates, makes the workspace and the
 * sink, calls the command, reports its failure and closes everything.  A command turns arguments
 * into a request and calls the library.  It returns a status; main prints the sentence in `why`, if
 * there is one, with the hint for its field.  The readers of arguments (opt.h, tl_cmd_words) report
 * their own errors and leave `why` empty.
 */
#ifndef TL_CMD_H
#define TL_CMD_H

#include "hint.h"
#include "opt.h"
#include "out.h"
#include "say.h"

#include "tl/file.h"
#include "tl/workspace.h"

struct tl_call {
    struct tl_args args;
    struct tl_out out;
    struct tl_workspace *ws;    /* connects when an operation needs it */
    struct tl_verified *ledger; /* what the workspace reads in place of a node, or NULL */
    struct tl_sink *sink;       /* standard output, in the format of `out` */
    enum tl_status context_status;
    struct tl_why context_why;
};

struct tl_binding;
struct tl_operation;

struct tl_cmd {
    const char *name;    /* one word or two: "case show" */
    const char *usage;   /* what follows the name */
    const char *summary; /* one line, at most TL_CMD_SUMMARY_MAX characters */
    const char *more;    /* paragraphs for --help, or NULL; lines that begin with a blank stay */
    const char *example; /* lines a person could type, or NULL */
    const struct tl_opt *options;
    const struct tl_hint *hints; /* for fields that the library's messages name; or NULL */
    enum tl_status (*act)(struct tl_call *call, struct tl_why *why);
    /* How many plain words `act` gets, and what to call them if some are missing.  The default is
     * none.  Set it with TL_TAKES. */
    struct tl_cmd_takes {
        size_t least;
        size_t most;
        const char *what;
    } takes;
    bool reads; /* it takes --ledger: the ledger alone answers it, for no particular member */
    const char *program; /* instead of `act`: the program beside tally that has the command */
    const struct tl_operation *operation; /* instead of either; the rest goes with it */
    const char *words;   /* the parameters that the plain words give, in order; blanks between */
    const char *without; /* those that the command does not offer */
    const struct tl_binding *bindings;
    const char *done; /* optional: what people read in place of the result */
};
/* clang-format off */
#define TL_CMD_END {.name = NULL}
#define TL_TAKES(LEAST, MOST, WHAT) .takes = {(LEAST), (MOST), (WHAT)}
/* clang-format on */

/* What leaves room for the longest name on a line of 80 columns. */
#define TL_CMD_SUMMARY_MAX 59

/* A heading of the help. */
struct tl_subject {
    const char *title;
    const char *topic; /* the word after `tally help` that lists it; no command begins with it */
};
/* These two give NULL after the last. */
const struct tl_subject *tl_subject_at(size_t index);
const struct tl_cmd *tl_subject_command(size_t subject, size_t index);
/* NULL: there is none. */
const struct tl_cmd *tl_command_named(const char *name);
/* The names that `tally --help` lists, on one screen.  NULL ends them. */
extern const char *const tl_everyday_commands[];
/* tl_command_at counts the commands through all subjects; NULL after the last. */
const struct tl_cmd *tl_command_at(size_t index);

/* For main.  tl_call_ended reports a failure, and returns the exit code. */
TL_MUST_USE enum tl_status tl_call_open(struct tl_call *call);
int tl_call_ended(const struct tl_call *call, enum tl_status status, const struct tl_why *why);
void tl_call_close(struct tl_call *call);
/* tl_call_read_ledger replaces the call's workspace with one on an export.  The first time, it
 * verifies the export and builds its reporting database.  It sets call->ledger also if it fails. */
TL_MUST_USE enum tl_status tl_call_read_ledger(struct tl_call *call, const char *path,
                                               struct tl_why *why);

/* Options that many commands share, each with its reader. */
#define TL_OPT_TO                                                                                  \
    {                                                                                              \
        "to", "MEMBER", "the member whose node to use (default: the key's member)"                 \
    }
#define TL_KIND_OPTIONS                                                                            \
    {"customer", NULL, "the number is a customer's, if it is also an invoice's"},                  \
    {                                                                                              \
        "invoice", NULL, "the number is an invoice's, if it is also a customer's"                  \
    }
#define TL_OPT_MAP                                                                                 \
    {                                                                                              \
        "map", "FILE", "a mapping whose salt turns the account number into the case id"            \
    }
struct tl_case_name tl_call_case(const struct tl_call *call, const char *word);
/* --dir, else the directory whose keys/ holds the caller's key, else "". */
void tl_call_member_dir(const struct tl_call *call, char dir[TL_PATH_MAX]);
#define TL_BOOK_OPTIONS                                                                            \
    {"book", "FILE", "the reporting database: a file or postgresql://... (TALLY_BOOK)"}, TL_OPT_TO
#define TL_PAST_OPTIONS                                                                            \
    {"height", "N", "as of this block (default: the last one)"},                                   \
        {"memory", "MIB", "memory for the ledger while it is read (default: 2048)"}, TL_OPT_TO
TL_MUST_USE enum tl_status tl_call_ledger_source(const struct tl_call *call,
                                                 struct tl_ledger_source *source);
/* tl_call_past reads those options, refuses any option that is still unread, and prepares the walk
 * (replay/past.h). */
struct tl_past_source;
TL_MUST_USE enum tl_status tl_call_past(const struct tl_call *call, struct tl_past_source *past,
                                        struct tl_why *why);

/* tl_cmd_words checks the number of plain words, for a command in which it depends on an option. */
TL_MUST_USE enum tl_status tl_cmd_words(const struct tl_call *call, size_t least, size_t most,
                                        const char *what);

/* After the first, SIGINT and SIGTERM only make the second true. */
void tl_cmd_listen_for_stop(void);
bool tl_cmd_is_stopped(void);

#define TL_OPTIONS_NONE ((const struct tl_opt[]){TL_OPT_END})
#define TL_OPTIONS(...) ((const struct tl_opt[]){__VA_ARGS__, TL_OPT_END})
/* Sets `why`, and returns TL_ERR_LIMIT. */
enum tl_status tl_path_too_long(const char *path, struct tl_why *why);

#endif
