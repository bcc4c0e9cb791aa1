/* echoes.h -- finds the words that we sent in a reply.  Stateless. */
#ifndef TL_INTENTS_ECHOES_H
#define TL_INTENTS_ECHOES_H

#include "layout.h"

/* tl_echoes_blank overwrites with spaces what the lines repeat of `ours`, however it was wrapped,
 * marked up or linked, and returns the number of those words.  The lines must borrow from `text`.
 * From a long echo outside any quote on, lines become quoted.  A short one could be the writer's
 * choice of our words, so it is not overwritten, and its lines become quoted. */
size_t tl_echoes_blank(char *text, struct tl_reply_lines *lines, struct tl_bytes ours);

#endif
