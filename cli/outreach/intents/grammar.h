/* grammar.h -- the recognizer's tables, compiled: a vocabulary and trees of patterns.
 *
 * docs/internals/recognizer.md describes their notation.  Once read, a grammar is never written. */
#ifndef TL_INTENTS_GRAMMAR_H
#define TL_INTENTS_GRAMMAR_H

#include "vocabulary.h"

#include "tl/intents.h"

enum tl_pattern_kind {
    TL_PATTERN_WORDS, /* one word of a set */
    TL_PATTERN_SEQUENCE,
    TL_PATTERN_CHOICE,
    TL_PATTERN_CLASS, /* its child belongs to the class, and is shared */
    TL_PATTERN_OPTIONAL,
    TL_PATTERN_REPEATED,
    TL_PATTERN_GAP,
    TL_PATTERN_START,
    TL_PATTERN_END,
    TL_PATTERN_NOT_NEXT,
    TL_PATTERN_NOT_AFTER
};

/* Patterns name each other by index; 0 is none. */
struct tl_pattern {
    enum tl_pattern_kind kind;
    uint32_t child;
    uint32_t next;
    uint32_t set;     /* WORDS: the pattern that took over its word.  CHOICE: its child of words */
    uint32_t opening; /* in a choice: the set of words with which it must begin; 0: any */
    uint32_t words;   /* GAP: at most so many */
};

enum tl_strength {
    TL_RULE_SURE,
    TL_RULE_TAKES,      /* comes before the sure rules, which do not see its words */
    TL_RULE_WEAK,       /* counts in a clause that says nothing else about paying */
    TL_RULE_HINT,       /* counts in a clause that is not understood, and makes none understood */
    TL_RULE_PLAIN,      /* a statement on which the assistant may act */
    TL_RULE_IMPLIED,    /* plain if the message is short, or about a debt */
    TL_RULE_COLLECTION, /* plain if the message is about debt collection or a credit report */
    TL_RULE_ANCHOR,     /* the words of an intent without a subject: plain in a firm clause */
    TL_RULE_UNLESS, /* anywhere in the message, it leaves only plain rules to state the intent */
    TL_RULE_STRENGTHS
};

/* A word stands in a pattern. */
struct tl_word_use {
    uint32_t pattern;
    uint32_t next;
};

struct tl_grammar {
    struct tl_vocabulary vocabulary;
    struct tl_pattern *pattern;
    size_t patterns, pattern_cap;
    struct tl_word_use *use;
    size_t uses, use_cap;
    uint32_t rule[TL_RULE_STRENGTHS][TL_INTENT_COUNT];
};

struct tl_grammar_table {
    const char *name;
    const char *text;
};
/* The files of tables/, in the order of reading.  The last has no name. */
extern const struct tl_grammar_table tl_grammar_tables[];

void tl_grammar_init(struct tl_grammar *grammar);
/* TL_ERR_ENCODING: `why` names the line that is wrong. */
TL_MUST_USE enum tl_status tl_grammar_read(struct tl_grammar *grammar,
                                           const struct tl_grammar_table *table,
                                           struct tl_why *why);
/* The pattern of a class such as "@when", or 0. */
uint32_t tl_grammar_class(const struct tl_grammar *grammar, const char *name);
void tl_grammar_fini(struct tl_grammar *grammar);

#endif
