/* help.h -- what tally says of itself: on a terminal of 80 columns, or as JSON for
 * the man page and docs/reference/commands.md.  All of it comes from the table of commands. */
#ifndef TL_HELP_H
#define TL_HELP_H

#include "call/cmd.h"

/* tl_help_overview prints the everyday commands and the topics, in fewer than 24 lines. */
void tl_help_overview(void);
/* tl_help_group prints the commands that begin with one word ("case"). */
void tl_help_group(const char *group);
/* tl_help_is_group: several commands begin with this word. */
bool tl_help_is_group(const char *word);
/* tl_help_command prints one command, with its own options. */
void tl_help_command(const struct tl_cmd *cmd);
/* tl_help_topic prints the commands of a topic, "all" commands, or what they share: "options" or
 * "exit-codes".  False: another word. */
bool tl_help_topic(const char *word);
/* tl_help_json prints all of this. */
void tl_help_json(void);

#endif
