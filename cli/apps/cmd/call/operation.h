/* operation.h -- a command that is made from an operation (tl/operations.h).
 *
 * Each parameter becomes an option of its own name, with dashes, unless the command lists it under
 * `words` or `without`, or has a binding for it.  The word for "case" may also be a customer's
 * number if the operation takes either.  A word for a list takes all words that are left; for a
 * list of objects, each is written FIRST=SECOND or FIRST.  The command's own `options` come last;
 * without any, it has TL_BOOK_OPTIONS.  A declaration that does not fit its operation is a bug, and
 * stops the program.
 */
#ifndef TL_CMD_OPERATION_H
#define TL_CMD_OPERATION_H

#include "cmd.h"

#include "tl/operations.h"

struct tl_binding {
    const char *param;
    const char *option;
    const char *value;
    const char *help;
};
#define TL_BINDINGS(...) .bindings = ((const struct tl_binding[]){__VA_ARGS__, {.param = NULL}})
/* The parameter's option has another name. */
#define TL_RENAMED(PARAM, OPTION)                                                                  \
    {                                                                                              \
        .param = (PARAM), .option = (OPTION)                                                       \
    }
/* The parameter has this value, and no option. */
#define TL_FIXED(PARAM, VALUE)                                                                     \
    {                                                                                              \
        .param = (PARAM), .value = (VALUE)                                                         \
    }
/* A further switch gives the parameter this value, even if it is fixed.  NULL: it gives none. */
#define TL_SWITCH(PARAM, VALUE, OPTION, HELP)                                                      \
    {                                                                                              \
        .param = (PARAM), .option = (OPTION), .value = (VALUE), .help = (HELP)                     \
    }

/* A command needs this option if its operation gives a file. */
#define TL_OPT_OUT                                                                                 \
    {                                                                                              \
        "out", "FILE", "where to write it; the file must not exist yet"                            \
    }

#define TL_DERIVED_OPTIONS_MAX 32u
struct tl_derived_options {
    size_t count;
    struct tl_opt opt[TL_DERIVED_OPTIONS_MAX + 1u];
    struct tl_derived_option {
        const struct tl_param *param; /* NULL: the option gives no argument */
        const char *value;            /* that a switch gives */
        char name[32];
        char value_name[32];
        char help[480];
    } of[TL_DERIVED_OPTIONS_MAX];
};

/* The options of any command.  They may borrow from `room`. */
const struct tl_opt *tl_cmd_options(const struct tl_cmd *cmd, struct tl_derived_options *room);
/* Runs the operation of a command whose arguments were parsed with those options.  Like the other
 * readers of arguments, it reports a wrong one itself. */
TL_MUST_USE enum tl_status tl_cmd_operate(const struct tl_cmd *cmd, struct tl_call *call,
                                          struct tl_why *why);

/* tl_call_operate runs an operation with arguments that the command has made itself, and takes
 * them.  The result goes to `sink`. */
TL_MUST_USE enum tl_status tl_call_operate(struct tl_call *call,
                                           const struct tl_operation *operation,
                                           struct tl_json *take_args, struct tl_sink *sink,
                                           struct tl_why *why);
/* tl_call_done ends a change that has no result.  People read the sentence, and programs get
 * tl_done_shape.  It passes a failure on, and a verdict after the result. */
TL_MUST_USE enum tl_status tl_call_done(struct tl_call *call, enum tl_status status,
                                        const char *sentence, struct tl_why *why);

#endif
