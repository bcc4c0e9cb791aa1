/* postal.h -- postal addresses as lines.  Each function gives a new array of strings. */
#ifndef TL_WORDING_POSTAL_H
#define TL_WORDING_POSTAL_H

#include "sender.h"

#include "tl/json.h"

/* tl_typed_line gives a user's text as one line without invisible characters; NULL if the text is
 * NULL or nothing is left. */
struct tl_json *tl_typed_line(const char *text);
struct tl_json *tl_postal_sender(const struct tl_sender *sender, bool named);
struct tl_json *tl_postal_recipient(const struct tl_json *facts);

#endif
