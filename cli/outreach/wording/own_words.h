/* own_words.h -- puts staff's words into a rendered message (markup.h).
 *
 * They replace its first paragraphs, up to the first table, heading or note.  A paragraph with a
 * required statement, a deadline or a link stays.  So amounts and disclosures are always those of
 * the minute in which the message is written. */
#ifndef TL_WORDING_OWN_WORDS_H
#define TL_WORDING_OWN_WORDS_H

#include "markup.h"

/* The caller's text of what staff's words would replace, with an empty line between paragraphs. */
char *tl_own_words_of(const struct tl_markup *markup, const struct tl_json *view);
/* Without `replace`, the words come before all others.  They are never markup. */
void tl_own_words_put(struct tl_markup *markup, const struct tl_json *view, const char *words,
                      bool replace);

#endif
