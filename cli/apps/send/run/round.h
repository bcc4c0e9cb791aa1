/* round.h -- what the jobs of one round share: the settings, the clock, the member's records, and
 * the way to run a command and keep its result.  One thread. */
#ifndef TL_RUN_ROUND_H
#define TL_RUN_ROUND_H

#include "child.h"
#include "plan.h"

#include "gate/gate.h"
#include "records/routine.h"
#include "settings/settings.h"

struct tl_round {
    const struct tl_send_settings *settings;
    const struct tl_run_plan *plan;
    struct tl_workspace *ws;
    struct tl_records *records;
    const char *member;
    const char *config; /* the settings' path */
    const char *dir;    /* the member's */
    const char *tally;  /* the program */
    const char *pages;  /* the address of the staff's pages, without a slash at its end */
    int lock_fd;
    bool once;
    bool helps;    /* the routine on the node's machine has the jobs that need its files */
    int32_t today; /* when the round began, in the member's time zone */
    int32_t hour;
};

/* tl_round_begin reads the clock. */
void tl_round_begin(struct tl_round *round);
/* tl_round_pulse promises the next sign of life within that time; 0: the routine stops. */
void tl_round_pulse(const struct tl_round *round, int64_t within_s);

/* tl_round_is_held: the gate holds these acts for every debt, so their job need not start. */
bool tl_round_is_held(const struct tl_round *round, uint32_t acts);

/* The arguments of a command, without the program and --json. */
#define TL_WORDS_MAX 24u
struct tl_run_words {
    char *word[TL_WORDS_MAX];
    size_t count;
};
void tl_run_word(struct tl_run_words *words, const char *format, ...) TL_PRINTF(2, 3);
/* tl_run_option adds --name=value, unless the value is NULL or empty. */
void tl_run_option(struct tl_run_words *words, const char *name, const char *value);
/* tl_run_words_of begins with a command such as "day close". */
struct tl_run_words tl_run_words_of(const char *command);

#define TL_RUN_NO_ROWS ((struct tl_rows_visitor){NULL, NULL})
struct tl_run_result {
    struct tl_child child;
    char typed[TL_ROUTINE_TEXT]; /* the command, as a person would type it */
};
/* tl_round_call runs the command and frees the words.  Free the result with tl_result_free. */
struct tl_run_result *tl_round_call(const struct tl_round *round, struct tl_run_words *words,
                                    struct tl_rows_visitor visitor);
void tl_result_free(struct tl_run_result *result);

/* It ran to its end, with exit code 0 or 8. */
bool tl_result_is_whole(const struct tl_run_result *result);
/* The cause lies in the node, the machine or the key, so the same command may work later. */
bool tl_result_may_pass(const struct tl_run_result *result);
/* The command's own sentence, which can quote its input; NULL if it has none. */
const char *tl_result_error(const struct tl_run_result *result, const char *part);
/* How it ended, in words that quote nothing. */
void tl_result_cause(char *out, size_t cap, const struct tl_run_result *result);

/* tl_run_append adds to a text, and cuts it at a whole character. */
void tl_run_append(char out[TL_ROUTINE_TEXT], const char *format, ...) TL_PRINTF(2, 3);
/* tl_run_append_lines keeps line ends, for the body of an email. */
void tl_run_append_lines(char out[TL_ROUTINE_TEXT], const char *format, ...) TL_PRINTF(2, 3);
/* tl_run_append_word adds a word of a command, quoted for the shell if it must be. */
void tl_run_append_word(char out[TL_ROUTINE_TEXT], const char *word);
/* The number of a row's currency.  A command prints its code, while our own rows have the number.
 */
int64_t tl_run_currency(const struct tl_json *row);
/* tl_run_append_money adds an amount whose currency is in the same row. */
void tl_run_append_money(char out[TL_ROUTINE_TEXT], const struct tl_json *row, const char *key);
/* tl_run_command_drop removes the operator's remedy ", or: tally WORDS" from a text for staff. */
void tl_run_command_drop(char *text);
const char *tl_run_plural(int64_t count);

/* tl_round_keep stores a job's result with the time, and logs a change.  A failure also becomes an
 * event, so that the summary tells of it even if it has passed by then. */
void tl_round_keep(const struct tl_round *round, const char *name, struct tl_routine_job *job);
/* tl_round_done notes a success, and the period that it completes. */
void tl_round_done(const struct tl_round *round, const char *name, int64_t period);
/* tl_round_fail notes a failure and keeps the period. */
void tl_round_fail(const struct tl_round *round, const char *name, const char *command,
                   const char *format, ...) TL_PRINTF(4, 5);
/* The same of a command.  `what` begins the sentence. */
void tl_round_failed(const struct tl_round *round, const char *name, const char *what,
                     const struct tl_run_result *result);
/* tl_round_drop forgets the trouble of a job that is switched off. */
void tl_round_drop(const struct tl_round *round, const char *name);
/* tl_round_tell logs an event and keeps it for the summary; it sets the time. */
void tl_round_tell(const struct tl_round *round, struct tl_routine_event event);

#endif
