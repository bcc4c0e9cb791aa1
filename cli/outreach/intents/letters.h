/* letters.h -- letters without case and accents, for every reader of replies.  Pure. */
#ifndef TL_INTENTS_LETTERS_H
#define TL_INTENTS_LETTERS_H

#include "tl/bytes.h"

/* tl_letters_take moves the letters and digits at the start of `rest` to `out`, in lowercase and
 * without accents.  A letter or digit of another script becomes '?'. */
void tl_letters_take(struct tl_buf *out, struct tl_bytes *rest);

#endif
