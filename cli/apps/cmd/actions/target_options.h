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

/* Reads a command's arguments.  After the first error, which it reports, it does nothing. */
struct tl_target_reader {
    const struct tl_call *call;
    enum tl_status status;
};
/* `words` bounds how many there are; the first is the target. */
struct tl_target tl_arg_target(struct tl_target_reader *r, struct tl_bounds words,
                               const char *what);
struct tl_amount tl_arg_amount(const struct tl_target_reader *r, size_t word);
/* `text` is YYYY-MM-DD, or NULL for none. */
struct tl_day tl_arg_day(struct tl_target_reader *r, const char *text);
/* NULL gives 0. */
uint8_t tl_arg_choice(struct tl_target_reader *r, const char *text, const struct tl_names *names);
const char *tl_arg_value(const struct tl_target_reader *r, const char *option);
bool tl_arg_switch(const struct tl_target_reader *r, const char *option);
/* Refuses options that nothing has read; true if all is well. */
bool tl_arg_done(struct tl_target_reader *r);

#endif
