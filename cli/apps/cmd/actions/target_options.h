/* target_options.h -- hints for the everyday commands, and readers for those that have no
 * operation. */
#ifndef TL_CMD_TARGET_OPTIONS_H
#define TL_CMD_TARGET_OPTIONS_H

#include "call/operation.h"

#include "tl/actions.h"

#define TL_ENTRY_DAY_OPTIONS                                                                       \
    {"date", "DATE", "the day it happened (default: today)"},                                      \
        {"ref", "REF", "your reference, such as a check number; a repeat has no effect"},          \
        {"not-personal", NULL, "the reference only looks like personal data"}, TL_BOOK_OPTIONS
#define TL_CURRENCY_OPTION                                                                         \
    {                                                                                              \
        "currency", "CODE", "for a customer with debts in several currencies"                      \
    }
#define NOT_IN_LIST TL_SWITCH("in_list", "false", "not-in-list", "no list has shown it")

extern const struct tl_hint tl_target_hints[];

/* Reads the first word, and the options that say what it names and when. */
struct tl_target tl_arg_target(const struct tl_args *args);
/* Finds a word among `names`, or says which there are.  NULL leaves *value as it is. */
TL_MUST_USE enum tl_status tl_arg_choice(const char *text, const struct tl_names *names,
                                         uint8_t *value);

#endif
