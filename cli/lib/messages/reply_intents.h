/* reply_intents.h -- the intents of stored replies.  They are found again each time, so they need
 * no erasing, and better tables also reach the replies that wait.  One thread for each reader. */
#ifndef TL_MESSAGES_REPLY_INTENTS_H
#define TL_MESSAGES_REPLY_INTENTS_H

#include "journal.h"

#include "tl/intents.h"

struct tl_reply_reader {
    struct tl_records *records;
    struct tl_recognizer *recognizer; /* made for the first reply; the caller frees it */
};

/* `words` are the reply's, or NULL if they were erased.  `answered` holds `id` and `sealed` of our
 * message, which are null if there is none. */
struct tl_intents tl_reply_intents(struct tl_reply_reader *reader, const struct tl_json *words,
                                   const struct tl_cell answered[2]);
/* Adds each reply that waits for a person to the count of its most urgent intent. */
void tl_replies_count(struct tl_records *records, int64_t count[TL_INTENT_COUNT]);

#endif
