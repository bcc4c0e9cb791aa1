/* cues.h -- finds set phrases in text, whatever its case, accents and punctuation.  Stateless. */
#ifndef TL_INTENTS_CUES_H
#define TL_INTENTS_CUES_H

#include "tl/bytes.h"

/* tl_cues_fold gives the caller the words of a text as "^ one two $", in lowercase ASCII. */
char *tl_cues_fold(struct tl_bytes text);

/* A cue has groups, separated by '&', which must all occur.  A group has choices, separated by '|'.
 * A choice begins a word, and ends one only if it ends in a space: "^ if you &in error|by mistake".
 * A group that begins with '!' must not occur. */
bool tl_cue_found(const char *folded, const char *cue);
/* `cues` ends with NULL. */
bool tl_cues_found(const char *folded, const char *const *cues);
/* How many choices of one group occur. */
size_t tl_cue_count(const char *folded, const char *group);

#endif
