/* reply_intents.h -- what stored replies are about, and when they are due.  Each process finds
 * intents anew, so they need no erasing, and better tables also reach the replies that wait.  One
 * thread for each reader. */
#ifndef TL_MESSAGES_REPLY_INTENTS_H
#define TL_MESSAGES_REPLY_INTENTS_H

#include "asks.h"

struct tl_reply_reader {
    struct tl_records *records;
    struct tl_recognizer *recognizer; /* made for the first reply; the caller frees it */
    struct tl_pass *pass;             /* in the sender; otherwise NULL */
};

struct tl_stored_reply {
    char id[33];
    int64_t way; /* an enum tl_way, or TL_WAY_PORTAL */
    int64_t time_s;
    int64_t done_s;                   /* 0: it waits */
    char message[TL_MESSAGE_ID_TEXT]; /* ours, which it answers; or "" */
    struct tl_alias address;
    struct tl_alias customer;
    struct tl_json *words;     /* NULL if they were erased */
    struct tl_ask_row ask;     /* its case and deadline are set also where it has no such row */
    struct tl_intents intents; /* with the urgency that a form gave it */
    const char *about;         /* for staff; lent by `ask` */
};

#define TL_REPLY_SELECT                                                                            \
    "SELECT i.id, i.way, i.time_s, i.handled_s, i.message, i.address, i.customer, i.sealed,"       \
    " m.case_id, m.debtor, m.sealed AS our_words FROM inbound i LEFT JOIN message m ON m.id ="     \
    " i.message WHERE "
/* Reads a row of such a query.  Call tl_stored_reply_fini afterward. */
void tl_stored_reply_read(struct tl_stored_reply *out, struct tl_reply_reader *reader,
                          const struct tl_db_row *row);
/* The same by its whole id.  False: there is none. */
bool tl_stored_reply_find(struct tl_stored_reply *out, struct tl_reply_reader *reader,
                          const char *id);
void tl_stored_reply_fini(struct tl_stored_reply *reply);
/* Sets channel, intents, about, urgency, due_on and overdue. */
void tl_stored_reply_describe(const struct tl_stored_reply *reply, struct tl_json *row);

/* Of the replies that wait for a person. */
struct tl_reply_counts {
    int64_t by_intent[TL_INTENT_COUNT]; /* the most urgent one of each */
    int64_t overdue;
    int64_t due_today;
};
struct tl_reply_counts tl_replies_count(struct tl_records *records);

#endif
