/* line.h -- builds a sentence for people.  What does not fit is cut between two letters.  Pure. */
#ifndef TL_TIMELINE_LINE_H
#define TL_TIMELINE_LINE_H

#include "tl/json.h"
#include "tl/policy.h"

/* Zero it, but for the currency. */
struct tl_line {
    int64_t currency;
    char text[900];
};

void tl_line_add(struct tl_line *line, const char *text);
void tl_line_number(struct tl_line *line, int64_t number);
/* $1,500.00, or 1,500.00 EUR */
void tl_line_money(struct tl_line *line, int64_t minor);
/* Mar 4, 2027 */
void tl_line_day(struct tl_line *line, int32_t day);
/* A name from the ledger's lists, such as not_mine, in the words that people use for it. */
void tl_line_word(struct tl_line *line, const char *word);
/* tl_line_fill writes a pattern in which {field} stands for that field of `values`.  A part in
 * [brackets] is left out if one of its fields is missing, empty or 0.  Brackets do not nest. */
void tl_line_fill(struct tl_line *line, const char *pattern, const struct tl_json *values);
/* tl_line_set stores the text with a capital first letter, unless it is empty, and empties it. */
void tl_line_set(struct tl_line *line, struct tl_json *row, const char *key);

/* rule.c: tl_line_rule says when a policy's rule acts. */
void tl_line_rule(struct tl_line *line, const struct tl_rule *rule);
/* tl_line_waiting says what holds up the steps of a policy, if anything does.  Accepts NULL. */
void tl_line_waiting(struct tl_line *line, const struct tl_policy *policy);

/* findings.c: tl_line_finding says what the contract has found, without its codes.  tl_line_law
 * says why a rule of law (enum tl_law) stands in the way. */
void tl_line_finding(struct tl_line *line, const char *why);
void tl_line_law(struct tl_line *line, uint8_t law);

/* sentences.c */
enum tl_topic {
    TL_TOPIC_MESSAGE,
    TL_TOPIC_CALL,
    TL_TOPIC_MONEY,
    TL_TOPIC_DEAL,
    TL_TOPIC_STEP,
    TL_TOPIC_AGENCY,
    TL_TOPIC_PROTECTION,
    TL_TOPIC_PROBLEM,
    TL_TOPIC_DOCUMENT,
    TL_TOPIC_NOTE,
    TL_TOPIC_OTHER,
    TL_TOPIC_BOOKKEEPING
};
struct tl_sentence {
    const char *type;
    const char *when; /* field=value pairs with blanks between them; NULL: always */
    enum tl_topic topic;
    const char *title; /* patterns */
    const char *detail;
};
/* NULL: there is none for this record. */
const struct tl_sentence *tl_sentence_of(const char *type, const struct tl_json *body);

#endif
