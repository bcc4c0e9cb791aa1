/* feed.h -- one of the member's bank feeds, opened and locked.
 *
 * Its slots (records/connections.h), of which none has a payer's data:
 *   settings  vendor, ready, since_on and signed_in_s.  For SFTP: address, user, secret,
 *             private_key, public_key, fingerprint, files and account.  For SimpleFIN: secret (the
 *             access URL), token_hash and accounts ([{id, number}])
 *   reading   as in records/books_reading.h
 *   taken     what it has delivered, so that it delivers nothing twice; and `unreadable`, as
 *             records/connection_holds.h takes it
 *   requests  SimpleFIN's: the times of the last day's requests
 *
 * A feed borrows its workspace and its name.  One thread. */
#ifndef TL_BANK_FEED_H
#define TL_BANK_FEED_H

#include "connections/connection.h"
#include "records/books_reading.h"

#include "tl/bank_feeds.h"

#define TL_SLOT_TAKEN    "taken"
#define TL_FEED_KEY_TEXT 33u

struct tl_bank_feed {
    struct tl_workspace *ws;
    struct tl_records *records;
    const char *name;
    struct tl_json *settings; /* an object, also of a new feed */
    int lock_fd;

    /* Of a poll. */
    char top[TL_PATH_MAX]; /* the folder of dropped files */
    struct tl_json *taken;
    int64_t delivered;
    int64_t waiting; /* files that are left for a later poll */
    bool lacks; /* the failure shows that payments may be missing already, so it holds at once */
    int64_t pause_s;         /* until the routine's next poll */
    char notice[TL_WHY_MAX]; /* for a person, although all was read */
    const char *advice;      /* for the notice or the failure; NULL: it may pass */
};

/* Close the feed, whatever this returns.  `vendor` may be NULL for a feed that exists. */
TL_MUST_USE enum tl_status tl_bank_feed_open(struct tl_bank_feed *feed, struct tl_workspace *ws,
                                             const char *name, const char *vendor,
                                             struct tl_why *why);
void tl_bank_feed_close(struct tl_bank_feed *feed);
/* Sets the first day in the settings, which the caller stores. */
TL_MUST_USE enum tl_status tl_bank_feed_since(struct tl_bank_feed *feed, struct tl_day since,
                                              struct tl_why *why);
/* With `ready`, the routine polls the feed from now on. */
TL_MUST_USE enum tl_status tl_bank_feed_store(struct tl_bank_feed *feed, bool ready,
                                              struct tl_why *why);
/* A short name for these bytes that does not show them. */
void tl_bank_feed_key(char out[TL_FEED_KEY_TEXT], struct tl_bytes bytes);
/* Puts a file among the dropped bank files, under a safe form of the name.  With a `refusal` it
 * goes among the failed ones. */
TL_MUST_USE enum tl_status tl_bank_feed_deliver(struct tl_bank_feed *feed, const char *name,
                                                struct tl_bytes content, const char *refusal,
                                                struct tl_why *why);

/* These deliver what is new, and note it in feed->taken, also if they then fail. */
TL_MUST_USE enum tl_status tl_sftp_feed_read(struct tl_bank_feed *feed, struct tl_why *why);
TL_MUST_USE enum tl_status tl_simplefin_feed_read(struct tl_bank_feed *feed, struct tl_why *why);

extern const struct tl_column tl_bank_feed_columns[];
bool tl_bank_feed_exists(struct tl_workspace *ws, const char *name);
/* Adds a row of those columns.  With `full` it delivers again what the bank still has. */
TL_MUST_USE enum tl_status tl_bank_feed_poll(struct tl_workspace *ws, const char *name, bool full,
                                             struct tl_json *rows, struct tl_why *why);

#endif
