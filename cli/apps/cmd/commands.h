/* commands.h -- the tables of commands, each defined in a cmd_*.c. */
#ifndef TL_COMMANDS_H
#define TL_COMMANDS_H

#include "call/cmd.h"

#define SUBJECT(title, topic)
#define TABLE(name) extern const struct tl_cmd tl_##name##_commands[];
#include "commands.def"
#undef SUBJECT
#undef TABLE

#endif
