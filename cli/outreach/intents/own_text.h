/* own_text.h -- sets aside what the debtor did not write.  Stateless. */
#ifndef TL_INTENTS_OWN_TEXT_H
#define TL_INTENTS_OWN_TEXT_H

#include "tl/bytes.h"

/* tl_own_text appends `text` without quoted lines, their heading and the quotation in a phone's
 * reaction; it never appends more than text.len + 1 bytes.  It returns the rest of the text from a
 * quoted message on whose lines are not marked: the debtor may have typed in that. */
struct tl_bytes tl_own_text(struct tl_buf *out, struct tl_bytes text);
/* Whether an email's subject is ours, behind "Re:". */
bool tl_subject_is_echo(struct tl_bytes subject);

#endif
