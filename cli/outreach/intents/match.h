/* match.h -- matches patterns against up to 63 lexemes, at all places at once.
 *
 * A set of places is a 64-bit word: bit n is the place before lexeme n.  A pattern maps the places
 * where it may begin to those where it then ends, so nothing is tried twice.  No pattern crosses
 * the end of a clause.  One thread for each window. */
#ifndef TL_INTENTS_MATCH_H
#define TL_INTENTS_MATCH_H

#include "grammar.h"
#include "lexemes.h"

#define TL_WINDOW_LEXEMES 63u
#define TL_EVERYWHERE     UINT64_MAX

struct tl_window {
    const struct tl_grammar *grammar;
    const struct tl_lexeme *lexeme;
    uint64_t *before; /* for each set of words, the places before one of them */
    uint64_t words;   /* the places before words that no rule has taken */
    uint64_t starts;  /* of clauses */
    uint64_t ends;
    uint64_t wild;   /* the places before wild guesses */
    uint64_t slips;  /* and before all words that the tables know only as slips */
    uint64_t joints; /* the places before words at which a pattern may see a clause end or start */
    uint32_t filler; /* the pattern that gaps must consist of; 0: any words */
};

void tl_window_init(struct tl_window *window, const struct tl_grammar *grammar);
/* Shows `count` lexemes, beginning with `first`. */
void tl_window_load(struct tl_window *window, const struct tl_lexemes *lexemes, size_t first,
                    size_t count);
void tl_window_fini(struct tl_window *window);

uint64_t tl_window_match(const struct tl_window *window, uint32_t pattern, uint64_t from);
/* The places before the words of all matches. */
uint64_t tl_window_matched(const struct tl_window *window, uint32_t pattern);
/* The ends of the clauses in which the places lie. */
uint64_t tl_window_clauses(const struct tl_window *window, uint64_t places);

#endif
