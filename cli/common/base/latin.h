/* latin.h -- the plain letters that people and banks write for other Latin letters.
 *
 * Search indexes and learned payers store folded text, so a change to either table makes them
 * miss.  tl_word_base (words.h) removes accents in any script.  Pure. */
#ifndef TL_BASE_LATIN_H
#define TL_BASE_LATIN_H

#include <stdint.h>

/* One lowercase letter for a letter from U+00C0 to U+017F: e for É, a for æ, s for ß.  0 for every
 * other character. */
char tl_latin_letter(uint32_t character);

/* The spelling of a letter that has no accent to remove, in the same case: AE for Æ, ss for ß,
 * l for ł.  NULL for every other character. */
const char *tl_latin_spelling(uint32_t character);

#endif
