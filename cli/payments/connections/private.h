/* private.h -- what only the files of payments/connections share. */
#ifndef TL_PAYMENTS_CONNECTIONS_PRIVATE_H
#define TL_PAYMENTS_CONNECTIONS_PRIVATE_H

#include "connection.h"

#include "lists/texts.h"
#include "records/books_outbox.h"
#include "records/books_reading.h"
#include "records/mirror.h"
#include "records/sightings.h"
#include "workspace/inside.h"

#include "tl/connections.h"
#include "tl/listing.h"
#include "tl/result.h"

/* ---- poll.c ----
 * One poll of one connection, and its steps.
 *
 *   fetch.c      brings the mirror up to date; no other step makes a request, but documents.c
 *   unreadable.c sets aside the records that cannot be read, and holds their debts
 *   scope.c      loads the rows to record: all, or those of the customers with a change
 *   cases.c      gives each its case, and adopts those of earlier files
 *   reminding.c  holds the invoices that were not sent, and looks for the books' own reminders
 *   parties.c    gives each customer its key, and follows merges
 *   twins.c      sets aside what may repeat a payment of ours
 *   cash.c       makes the ledger's payments equal the books'
 *   items.c      gives the rows to reconcile as a list
 *   documents.c  stores PDFs, links and the vendor's terms
 *
 * Every step can be repeated, and rows stay dirty until the last has ended.  One thread. */

#define TL_POLL_HEX  (2u * TL_ID_BYTES + 1u)
#define TL_POLL_NONE SIZE_MAX

/* What a poll knows of a row beyond the mirror. */
struct tl_poll_extra {
    bool noted;                 /* its notes or its case must be stored */
    bool paid;                  /* an invoice with a payment that is not `early` */
    size_t place;               /* of a customer, in the list, from 1 */
    struct tl_listing *listing; /* cash.c: the case's, with what is about to be sent */
};

struct tl_poll_rows {
    struct tl_mirror_rows rows;
    struct tl_poll_extra *extra;
    size_t extra_cap;
    struct tl_json *index;
};

struct tl_poll {
    struct tl_connection *connection;
    const struct tl_poll_request *request;
    const struct tl_json *again; /* ids of invoices to read one by one; or NULL */
    struct tl_mirror mirror;
    struct tl_json *reading; /* records/books_reading.h */
    struct tl_casebook *book;
    uint32_t self;
    int32_t today;
    bool first;    /* no poll has ended yet */
    bool whole;    /* every row is recorded, and the source's other cases close */
    bool restored; /* the records may not know of payments that the ledger has */
    bool was_full;
    int64_t cursor_s;
    struct tl_poll_rows items;   /* invoices, credits and payments */
    struct tl_poll_rows parties; /* loaded on demand, so their addresses change */
    struct tl_json *keys;        /* that this poll has given to customers */
    struct tl_json *unreadable;  /* unreadable.c */
    bool had_unreadable;         /* before or during this poll */
    struct tl_texts *texts;
    bool partly; /* something was blocked, denied or set aside */
    struct {
        int64_t changed, payments, reversals, linked, entries, blocked, documents;
    } count;
};

/* poll.c.  Records the rows that an answer has changed, if today's last poll went well.  The caller
 * has the lock of polls. */
TL_MUST_USE enum tl_status tl_poll_answer_follow(struct tl_connection *connection,
                                                 struct tl_why *why);
/* *row is the caller's also after a failure.  `again` is as above. */
TL_MUST_USE enum tl_status tl_poll_one(struct tl_connection *connection,
                                       const struct tl_poll_request *request,
                                       const struct tl_json *again, struct tl_json **row,
                                       struct tl_why *why);

/* fetch.c */
TL_MUST_USE enum tl_status tl_poll_fetch(struct tl_poll *p, bool full, struct tl_why *why);
/* By how much more than its known shares an invoice has fallen. */
int64_t tl_poll_rest_of(const struct tl_poll *p, const struct tl_books_record *invoice);

/* unreadable.c.  The arrays are the caller's, and have stored records or cases in hex. */
void tl_poll_unreadable_load(struct tl_poll *p);
void tl_poll_unreadable_add(struct tl_poll *p, const struct tl_json *stored);
/* The record is aside no longer, if it was. */
void tl_poll_unreadable_drop(struct tl_poll *p, const struct tl_books_record *record);
bool tl_poll_is_unreadable(const struct tl_poll *p, const struct tl_books_record *record);
struct tl_json *tl_poll_unreadable_all(const struct tl_poll *p);
/* These three need p->book.  The cases that stand for such records: */
struct tl_json *tl_poll_unreadable_cases(struct tl_poll *p);
/* The debts that one of them can affect. */
struct tl_json *tl_poll_unreadable_debts(struct tl_poll *p, const struct tl_books_record *record);
/* Stores the records and their holds, once all that could be read is recorded. */
TL_MUST_USE enum tl_status tl_poll_unreadable_keep(struct tl_poll *p, struct tl_why *why);

/* scope.c */
void tl_poll_scope_load(struct tl_poll *p);
/* The place in p->items, or TL_POLL_NONE. */
size_t tl_poll_invoice(const struct tl_poll *p, const char *id);
/* The place in p->parties, or TL_POLL_NONE.  The second follows merges. */
size_t tl_poll_party(struct tl_poll *p, const char *id);
size_t tl_poll_survivor(struct tl_poll *p, const char *id);
/* In a transaction, stores the rows that are `noted`. */
void tl_poll_scope_keep(struct tl_poll *p);
void tl_poll_scope_free(struct tl_poll *p);
/* One clean line of at most `max` bytes, which lives as long as the poll. */
const char *tl_poll_text(struct tl_poll *p, const char *text, size_t max);
/* A hash that stands for a record of this company, and says nothing of it. */
void tl_poll_digest(const struct tl_poll *p, const struct tl_books_record *record,
                    const char *purpose, struct tl_hash *out);

/* The id of a new case for the record. */
struct tl_id tl_poll_own_case(const struct tl_poll *p, const struct tl_books_record *record);

/* How the names of a payment's parts begin. */
#define TL_POLL_STEM_BYTES 8u
#define TL_POLL_STEM_TEXT  (sizeof TL_BOOKS_PREFIX + 2u * TL_POLL_STEM_BYTES)
void tl_poll_payment_stem(const struct tl_poll *p, const struct tl_books_record *payment,
                          char out[TL_POLL_STEM_TEXT]);

/* A case from the reporting database; tl_mem_free `record`. */
struct tl_poll_case {
    struct tl_case c;
    char *record; /* NULL: the ledger lacks it, or it was undone */
};
struct tl_poll_case tl_poll_case_of(struct tl_casebook *book, const struct tl_id *id);
/* The ledger has the row's case, and it is the member's. */
bool tl_poll_has_case(const struct tl_poll *p, const struct tl_mirror_row *row);

/* cases.c.  It also settles the reading's `source`. */
TL_MUST_USE enum tl_status tl_poll_cases_bind(struct tl_poll *p, struct tl_why *why);

/* reminding.c.  The first comes before any case opens.  The second only warns of a failure. */
TL_MUST_USE enum tl_status tl_poll_unsent_hold(struct tl_poll *p, struct tl_why *why);
void tl_poll_own_reminders_check(struct tl_poll *p);

/* parties.c.  These take a place in p->parties. */
/* The customer's key, which it gets now if it has none: `wanted`, if that is given and free. */
const char *tl_poll_key(struct tl_poll *p, size_t party, const char *wanted);
/* With that of its parent, if it is a job. */
const char *tl_poll_name(struct tl_poll *p, size_t party);
/* In a transaction: one whose record was removed or erased leaves the mirror too. */
void tl_poll_erasures_follow(struct tl_poll *p);
/* The customer gets the holds of the one that had the key `from`. */
TL_MUST_USE enum tl_status tl_poll_holds_carry(struct tl_poll *p, const char *from, size_t party,
                                               struct tl_why *why);
TL_MUST_USE enum tl_status tl_poll_merges_follow(struct tl_poll *p, struct tl_why *why);

/* twins.c.  It brings the outbox up to the ledger, and makes the rows dirty that it affects. */
TL_MUST_USE enum tl_status tl_poll_twins_find(struct tl_poll *p, struct tl_why *why);

/* cash.c.  It leaves out what belongs on a case that is not open yet, and then sets *deferred. */
TL_MUST_USE enum tl_status tl_poll_cash_record(struct tl_poll *p, bool *deferred,
                                               struct tl_why *why);

/* items.c */
TL_MUST_USE enum tl_status tl_poll_items_record(struct tl_poll *p, struct tl_why *why);

/* documents.c.  The first only warns of what it cannot get, and tries again later. */
void tl_poll_documents_fetch(struct tl_poll *p);
TL_MUST_USE enum tl_status tl_poll_terms_label(struct tl_poll *p, struct tl_why *why);

/* ---- written.c ----
 * What a poll and the pages need to know of the payments that we write (ADR 120).
 *
 * The connection's records and its workspace's reporting database are open, and failures stay in
 * their handles where no status is returned.  Only tl_written_send makes requests.  One thread. */

struct tl_casebook;

/* ---- for a poll, under its lock ---- */

/* Brings the outbox up to the ledger, outside a transaction.  `all`: it looks at every payment. */
TL_MUST_USE enum tl_status tl_written_gather(struct tl_connection *connection, bool all,
                                             struct tl_why *why);

struct tl_written_claim {
    enum {
        TL_CLAIM_NONE,
        TL_CLAIM_OURS, /* it stands for the payment below, so it is only linked */
        TL_CLAIM_LOST, /* it has our mark, but the ledger lacks its payment for now */
        TL_CLAIM_TWIN  /* it may be a copy of one of ours, so it is set aside */
    } kind;
    struct tl_id case_id;
    char name[TL_EXT_REF_MAX + 1u];
};
/* In a transaction, for each payment of the books that has changed or is gone. */
struct tl_written_claim tl_written_claim(struct tl_connection *connection,
                                         const struct tl_books_record *payment);
/* No payment of the bookkeeper's is this one: we have written it, even if it has gone back since,
 * or a person has said so. */
bool tl_written_is_apart(struct tl_connection *connection, const struct tl_id *case_id,
                         const char *name);
/* The day of the case's oldest payment that waits to be written or reversed; or TL_DATE_NONE.  The
 * lag does not end for it. */
int32_t tl_written_waits_since(struct tl_connection *connection, const struct tl_id *case_id);
/* How much of what the record has open comes from a payment or charge that is set aside. */
int64_t tl_written_aside(struct tl_connection *connection, const struct tl_books_record *record);
/* A person has said that the charge books the return of one of our payments. */
bool tl_written_is_return(struct tl_connection *connection, const struct tl_books_record *charge);
/* What the record would have open without those, and if the books had kept our payments and taken
 * our reversals. */
int64_t tl_written_open(struct tl_connection *connection, const struct tl_id *case_id,
                        const struct tl_books_record *invoice);
/* Writes what is due, after the poll has recorded what it read. */
TL_MUST_USE enum tl_status tl_written_send(struct tl_connection *connection, struct tl_why *why);

/* ---- for the pages ---- */

#define TL_WRITTEN_WAITING_MAX 200u
extern const struct tl_column tl_written_waiting_columns[];
/* Adds a row to the array for each of the oldest payments that wait, with its cause and remedy. */
void tl_written_waiting(struct tl_connection *connection, struct tl_json *rows);

/* ---- outbox ----
 * What the parts of writing share (ADR 120).
 *
 *   marks.c           makes and knows marks, and says what the mirror has of a row
 *   written_gather.c  makes a row for each payment on the ledger
 *   twins.c           sets aside what may repeat a row in the books
 *   written.c         answers the reading side
 *   written_send.c    makes the books agree with each row
 *   writing.c         the member's accounts and answers
 *
 * The slot "writing" has an account's id under each of tl_outbox_kinds that is written, and `next`,
 * the first record of the ledger that was not gathered.  Errors and threads: written.h. */

#define TL_OUTBOX_TWIN_DAYS 7
#define TL_OUTBOX_TURNS     1024
#define TL_OUTBOX_HEX       (2u * TL_ID_BYTES + 1u)
/* Selects a row's entries in the table payment, by its case and twice its name. */
#define TL_OUTBOX_ENTRIES "case_id = ? AND (payment = ? OR payment LIKE CAST(? AS TEXT) || '.%')"

enum tl_outbox_kind {
    TL_OUT_COLLECTED,
    TL_OUT_RECEIPTS,
    TL_OUT_TYPED,
    TL_OUT_AGENCY,
    TL_OUT_KINDS
};
extern const char *const tl_outbox_kinds[TL_OUT_KINDS];

static inline struct tl_mirror tl_outbox_mirror(const struct tl_connection *connection)
{
    return (struct tl_mirror){connection->records, connection->name};
}

/* `identity` tells a payment from all others of the member. */
void tl_mark_stem(const struct tl_records *records, const char *identity,
                  char out[TL_OUTBOX_STEM_TEXT]);
void tl_mark_make(const struct tl_records *records, const char *stem, int64_t turn,
                  char out[TL_BOOKS_MARK_TEXT]);
/* The turn of the member's mark in the text, which has that stem; -1: the text has none. */
int64_t tl_mark_read(const struct tl_records *records, const char *text,
                     char stem[TL_OUTBOX_STEM_TEXT]);

/* In a transaction: that payment of the books stands for the row with this stem. */
void tl_marked_put(const struct tl_mirror *mirror, const char *id, const char *stem, int64_t turn);
/* In a transaction: the next poll records the row's invoice and payments again. */
void tl_marked_touch(const struct tl_mirror *mirror, const struct tl_outbox_row *row);
/* Adds the standing payments of the books that stand for the row, and gives their sum. */
int64_t tl_marked_load(const struct tl_mirror *mirror, const struct tl_outbox_row *row,
                       struct tl_mirror_rows *out);
int64_t tl_marked_sum(const struct tl_mirror *mirror, const struct tl_outbox_row *row);
/* The reading side has linked the row's payment to one of the books. */
bool tl_outbox_is_linked(const struct tl_mirror *mirror, const struct tl_outbox_row *row);

/* What a record of the books is to a row, where it has no mark of ours.  These are stored. */
enum {
    TL_TURN_TAKEN = -1,  /* a person took the payment for the row's */
    TL_TURN_ASKED = -2,  /* it is set aside until a person answers */
    TL_TURN_COPY = -3,   /* a person called it a copy, so it stays aside */
    TL_TURN_OTHER = -4,  /* a charge that is not the row's return */
    TL_TURN_RETURN = -5, /* a charge that is */
    TL_TURN_NONE = -6
};
int64_t tl_twin_turn(const struct tl_mirror *mirror, const struct tl_books_record *record);
/* The payment or charge that is set aside for the row.  `out` is empty if this returns false. */
bool tl_outbox_twin(const struct tl_mirror *mirror, const struct tl_outbox_row *row,
                    struct tl_mirror_row *out);
/* In a transaction.  The next poll records the twin and its invoices again. */
void tl_twin_put(const struct tl_mirror *mirror, const struct tl_outbox_row *row,
                 const struct tl_books_record *twin, int64_t turn);

/* balance.c: the books' total beside ours, and why they differ.  One thread. */

#define TL_BALANCE_DIFFERENCES_MAX 200u

/* The rows of the two arrays below. */
extern const struct tl_column tl_balance_total_columns[], tl_balance_difference_columns[];

/* tl_balance_show adds a row for each currency to `totals`, and the largest differences to
 * `differences`.  It makes no request, and looks only at what has changed since its last call. */
TL_MUST_USE enum tl_status tl_balance_show(struct tl_connection *connection, struct tl_json *totals,
                                           struct tl_json *differences, struct tl_why *why);

/* For a poll, before its rows stop being dirty, and outside a transaction.  `all`: it compares
 * every case. */
TL_MUST_USE enum tl_status tl_balance_update(struct tl_connection *connection, bool all,
                                             struct tl_why *why);

#endif
