/* books_reading.h -- how the reading of each connection to the books stands.
 *
 * Its slot (connections.h) is an object that only a poll writes:
 *   first_s, tried_s  the first and the last attempt, as Unix times
 *   tried_on          the day of the last, and `signed_in_s` as the settings then had it
 *   read_s            the last poll that recorded all that it read; 0: none has
 *   full_on           the day of the last of those that read everything
 *   cursor_s          for tl_books_read
 *   next_s, resume_s  when the routine polls again, and the earliest that the vendor allows
 *   source            of the connection's cases; that of earlier lists, or else its name
 *   problem           why the last attempt failed, in a sentence without names; "": it did not
 *   remedy            for that: "sign_in", "rights", "wait", or the field of struct
 *                     tl_poll_request that answers it, such as "allow_closing" or "policy"
 *   advice            of a bank feed, whose remedy is then "advice": what to do, in words
 *   lacks             of a bank feed: its problem shows that payments may be missing already
 *   waits_next        the ledger's first record that came after the holds of waiting changes
 *   blocked           changes that wait for `allow_protected`
 *   doubts            payments that may be recorded ones, and so do not count as collected
 *   unsent            "hold" or "remind" invoices that the books have not sent; absent: an earlier
 *                     release made the connection, and nobody has chosen.  `has_unsent`: one is
 * open own_reminders     of the books: "on" or "off"; absent: unknown.  `reminders_checked`: a
 * person has seen to them since they were last off taken_back        recent payments that the books
 * have deleted or lowered: {payment, case, amount_minor, currency, on}
 *
 * Failures stay in records->db.  One thread. */
#ifndef TL_RECORDS_BOOKS_READING_H
#define TL_RECORDS_BOOKS_READING_H

#include "connections.h"

#define TL_SLOT_READING  "reading"
#define TL_BOOKS_STALE_S 86400
/* A poll that a page has left to the routine: at_s, and the options of its command. */
#define TL_SLOT_ASKED "asked"

/* Some connection is to books, and, if `read`, has recorded them once. */
bool tl_books_are_connected(struct tl_records *records, bool read);
bool tl_books_reading_is_stale(const struct tl_json *settings, const struct tl_json *reading);
/* The vendor has asked for a pause, which is not over. */
bool tl_books_reading_must_wait(const struct tl_json *reading);

/* Whether these are the settings of a bank feed, which has such a reading too. */
bool tl_connection_is_feed(const struct tl_json *settings);
/* One that was not read for a day.  It lives until the visitor returns. */
struct tl_stale_connection {
    const char *name;
    const char
        *source;      /* of the debts that it keeps current; NULL: any debt's, or it is not known */
    const char *text; /* says which, and what to do */
};
struct tl_stale_connection_visitor {
    void (*visit)(void *host, const struct tl_stale_connection *stale);
    void *host;
};
void tl_stale_connections(struct tl_records *records,
                          const struct tl_stale_connection_visitor *visitor);

/* What a person does about the reading's `remedy`, as the end of a sentence. */
const char *tl_books_reading_advice(const struct tl_json *reading);
/* What a person must decide about reminders, and how; static, or NULL. */
const char *tl_books_reading_question(const struct tl_json *reading);
/* How long staff are told of a payment that the books took back. */
#define TL_TAKEN_BACK_DAYS 7
/* Adds such a row to a reading, in place of one of its payment, and takes it over. */
void tl_books_taken_back_add(struct tl_json *reading, struct tl_json *row);
/* The caller gets an array of those rows of all connections. */
struct tl_json *tl_books_taken_back(struct tl_records *records);
/* The caller gets an array of the names of the connections that the routine should poll now. */
struct tl_json *tl_books_readings_due(struct tl_records *records);

#endif
