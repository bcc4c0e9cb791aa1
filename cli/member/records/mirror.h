/* mirror.h -- an encrypted copy of what each connection has read of its books.
 *
 * A row has the books' record, our own notes on it, and the case that stands for it.  It is dirty
 * from a change until the ledger has that change.  Only ids, amounts, days and keyed hashes are in
 * the clear:
 *
 *   books_mirror (name, kind, id, customer, case_id, mark, currency, open_minor, listed_on, digest,
 *                 seen, dirty, erased, document_s, sealed)
 *   books_share  (name, kind, id, invoice, minor)
 *   books_on_way (name, kind, id, minor)
 *
 * `open_minor` is below zero for credit.  `listed_on` is the day of a standing payment or credit.
 * `mark` is the hash of a customer's key.  `document_s` is when to fetch an invoice's PDF and link;
 * 0: never.  Failures stay in records->db, where no status is returned.  One thread. */
#ifndef TL_RECORDS_MIRROR_H
#define TL_RECORDS_MIRROR_H

#include "records.h"

#include "connectors/books_record.h"

/* A field of the vault: what the source's terms forbid. */
#define TL_FIELD_DATA_TERMS "data_terms"

struct tl_mirror {
    struct tl_records *records;
    const char *name; /* the connection's */
};

struct tl_mirror_row {
    struct tl_books_record record; /* borrows from `stored` */
    struct tl_json *stored;
    /* Of any record: `customer`, the id under which it was last recorded.  Of a customer: `key`,
     * as its cases have it, and `merged_into`.  Of an invoice: `rest`, by how much more than its
     * known shares it had fallen; `link` and `link_s`; `pdf`, the digest at its last PDF; and
     * `checked_s`.  Of a payment: `early`, it was booked before the connection; and `doubt`. */
    struct tl_json *notes;
    struct tl_id case_id; /* if it is bound; the ledger may still lack it */
    int64_t digest;
    bool bound;
    bool dirty;
    bool erased; /* it has no texts but ids */
};
void tl_mirror_row_free(struct tl_mirror_row *row);
/* What the books have open on it. */
int64_t tl_mirror_open(const struct tl_books_record *record);

/* Each of these fills in `out`, which is empty if it returns false.  A void or deleted record still
 * has the `customer_id` that it had. */
bool tl_mirror_get(const struct tl_mirror *mirror, enum tl_books_kind kind, const char *id,
                   struct tl_mirror_row *out);
/* The invoice, credit or unapplied payment that a case stands for. */
bool tl_mirror_of_case(const struct tl_mirror *mirror, const struct tl_id *case_id,
                       struct tl_mirror_row *out);

/* Zeroed at first. */
struct tl_mirror_rows {
    struct tl_mirror_row *at;
    size_t count;
    size_t cap;
};
/* Adds the rows that meet an SQL condition with at most three values. */
void tl_mirror_load(const struct tl_mirror *mirror, const char *condition,
                    const struct tl_cell *cells, size_t count, struct tl_mirror_rows *rows);
void tl_mirror_rows_free(struct tl_mirror_rows *rows);

/* ---- writing, in a transaction ---- */

struct tl_mirror_arrival {
    int64_t stamp;        /* of this reading; it goes into `seen` */
    int32_t early_before; /* a new payment of an earlier day is `early` */
};
/* Takes a record in its stored form.  True: it is news, so it and its invoices are dirty. */
bool tl_mirror_put(const struct tl_mirror *mirror, const struct tl_json *stored,
                   struct tl_mirror_arrival arrival);
/* Stores the row's notes and case, unless it was erased since it was read. */
void tl_mirror_keep(const struct tl_mirror *mirror, const struct tl_mirror_row *row);
/* Removes the texts of a customer and its records, unless it has a case or something open. */
void tl_mirror_erase_customer(const struct tl_mirror *mirror, const char *id);
int64_t tl_mirror_key_mark(const struct tl_records *records, const char *key);

/* Removes a connection's rows.  Its cases stay. */
void tl_mirror_drop(const struct tl_mirror *mirror);
/* Removes the texts of a case's record, and with the customer's last case the customer's.  Later
 * readings do not bring them back. */
void tl_mirror_erase(struct tl_records *records, const struct tl_id *case_id);
/* The case is in connected books, and each payment that they have for it is accounted for.  Any
 * other decrease of it is then an edit, a credit, or the trace of a payment that has gone. */
bool tl_mirror_states_all_money(struct tl_records *records, const struct tl_id *case_id);
/* Where the books let the case's invoice be paid (tl_mem_free); NULL if no fresh link is known. */
char *tl_mirror_link(struct tl_records *records, const struct tl_id *case_id);
#define TL_MIRROR_LINK_DAYS 9 /* Stripe's links last ten days at least */

#endif
