/* sender_copy.h -- the sender in the routine's copy of the settings (TL_COPY_SENDING). */
#ifndef TL_SETTINGS_SENDER_COPY_H
#define TL_SETTINGS_SENDER_COPY_H

#include "wording/sender.h"

#include "tl/json.h"

/* It borrows from the copy, which may be NULL.  `name` is NULL if the copy has none. */
struct tl_sender tl_sender_of_copy(const struct tl_json *copy);

#endif
