/* reader.h -- what the files that read a scenario share.
 *
 * The first failure stays in `status`, so a line is read from top to bottom, and what is stored
 * after a failure means nothing. */
#ifndef TL_REHEARSAL_READER_H
#define TL_REHEARSAL_READER_H

#include "scenario.h"

#define READER_WORDS_MAX    24u
#define READER_SETTINGS_MAX 24u

struct scenario_reader {
    struct tl_scenario *out;
    const struct tl_policy *policy;
    struct tl_why *why;
    enum tl_status status;
    uint32_t line;
    const char *word[READER_WORDS_MAX]; /* of the line, after its day; the scenario owns them */
    size_t words;
    size_t next;
    size_t fact_cap;
    size_t expectation_cap;
    size_t owned_cap;
    /* The settings as they were written.  They are read together, since they depend on each other.
     */
    struct {
        const char *value;
        uint32_t line;
    } setting[READER_SETTINGS_MAX];
    bool settled;
};

/* ---- scenario_words.c ---- */

TL_PRINTF(2, 3) void tl_reader_fail(struct scenario_reader *r, const char *format, ...);
/* Gives the scenario memory to free, and returns it. */
void *tl_reader_own(struct scenario_reader *r, void *take);
/* The next word; "" at the end of the line. */
const char *tl_reader_next(struct scenario_reader *r);
/* Takes the next word if it is that one. */
bool tl_reader_takes(struct scenario_reader *r, const char *word);
/* These fail with a sentence that shows how to write the value. */
int64_t tl_reader_number(struct scenario_reader *r, const char *text, int64_t least, int64_t most);
int64_t tl_reader_amount(struct scenario_reader *r, const char *text);
/* A date, or a number of days from the due date. */
int32_t tl_reader_day(struct scenario_reader *r, const char *text);
uint8_t tl_reader_word(struct scenario_reader *r, const char *text, const struct tl_names *names);
/* Fails unless the policy lists that agency. */
void tl_reader_agency(struct scenario_reader *r, const char *id);

/* ---- scenario_debt.c ---- */

/* Notes a line "key: value".  False: there is no such setting. */
bool tl_reader_setting(struct scenario_reader *r, const char *key);
/* Reads the settings, once, and fills in the defaults. */
void tl_reader_settle(struct scenario_reader *r);
/* Sets the defaults that depend on the facts. */
void tl_reader_finish(struct scenario_reader *r);

/* ---- scenario_facts.c and scenario_expectations.c ---- */

void tl_reader_fact(struct scenario_reader *r, struct tl_scenario_fact fact);
void tl_reader_expectation(struct scenario_reader *r, struct tl_expectation wanted);

#endif
