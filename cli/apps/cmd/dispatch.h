/* dispatch.h -- the main function of tally, and of the programs that serve some of its commands. */
#ifndef TL_DISPATCH_H
#define TL_DISPATCH_H

#include "call/cmd.h"

/* The function of a command whose `program` is the caller. */
struct tl_program_act {
    const char *command;
    enum tl_status (*act)(struct tl_call *call, struct tl_why *why);
};

/* Returns the exit code.  `acts` is NULL, or ends with an element without a command. */
int tl_dispatch(int argc, char **argv, const struct tl_program_act *acts);

#endif
