/* asks.h -- what is known of a reply beside its words, and the answers to it.
 *
 * A reply has such a row if it came from the portal, or the assistant has read it.  Failures stay
 * in records->db, where no status is returned. */
#ifndef TL_RECORDS_ASKS_H
#define TL_RECORDS_ASKS_H

#include "messages.h"

/* In the column `way` of a reply, beside enum tl_way. */
#define TL_WAY_PORTAL 9
#define TL_WAY_SCRUB  10 /* a vendor's finding, not the debtor's words */
/* In the sender's table: how many safety concerns the assistant has met, and of how many staff were
 * told. */
#define TL_SAFETY_ALARMS "safety_alarms"
#define TL_SAFETY_TOLD   "safety_told"
/* There too: whether its settings turn the assistant off. */
#define TL_ASSISTANT_OFF "assistant_off"

struct tl_ask_row {
    char id[33]; /* the reply's */
    bool has_case;
    struct tl_id case_id;
    uint8_t debtor;
    int32_t due_on;
    bool unread;           /* the assistant has yet to finish with it */
    struct tl_json *notes; /* the holder's to free; NULL if they were erased */
};
/* False: the reply has none, and *out is zero. */
bool tl_ask_row_read(struct tl_records *records, const char *id, struct tl_ask_row *out);
/* In a transaction, adds or replaces it. */
void tl_ask_row_keep(struct tl_records *records, const struct tl_ask_row *row);

/* A reply that is done can still make a business's reminders wait, for up to 30 days.  tl_ask_pause
 * puts that into its notes, and gives the last day.  For an `absence`, only its address waits. */
int32_t tl_ask_pause(struct tl_json *notes, int32_t today, int32_t until_on, bool absence);
bool tl_ask_pauses(const struct tl_json *notes, bool absence);
bool tl_asks_pause(struct tl_records *records, const struct tl_alias *customer,
                   const struct tl_alias *address, int32_t today);

/* In a transaction, adds an answer.  `to_send`: the sender has something to do for it.  False: the
 * id is known. */
bool tl_answer_row_add(struct tl_records *records, const struct tl_alias *id, const char *reply,
                       const struct tl_json *words, bool to_send);
/* In a transaction, replaces its words, and notes the journal's id for it, or "". */
void tl_answer_row_set(struct tl_records *records, const char *id, const struct tl_json *words,
                       const char *message, bool to_send);
/* The caller's array of the words of a reply's answers, oldest first, each with `time_s`. */
struct tl_json *tl_answer_rows(struct tl_records *records, const char *reply);

#endif
