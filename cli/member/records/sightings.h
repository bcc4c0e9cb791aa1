/* sightings.h -- which route has reported which payment (ADR 97).
 *
 * The ledger has each payment once, and knows it by its case and its name.  A sighting is one
 * route's report of it, with a row for each case.  A deposit is one sighting of many payments.
 *
 *   sighting (route, id, kind, case_id, payment, day, currency, gross_minor, fee_minor, reference,
 *             deposit, named, linked, received_minor, received_currency)
 *
 * The columns are the fields below; routes and kinds are stored as their names.  Readers start from
 * the ledger's payments: one may have no rows (tl_route_of_name), and rows may be written for a
 * payment that the ledger never gets.  Several routes may state the same fee, so a payment's fee on
 * a case is the largest of its rows, not their sum.
 *
 * Failures stay in the database handle, where no status is returned.  One thread. */
#ifndef TL_RECORDS_SIGHTINGS_H
#define TL_RECORDS_SIGHTINGS_H

#include "records.h"

#include "tl/entry.h"

enum tl_route {
    TL_ROUTE_BANK,
    TL_ROUTE_STAFF,
    TL_ROUTE_API,
    TL_ROUTE_DEBIT,
    TL_ROUTE_CARD,
    TL_ROUTE_IMPORT,
    TL_ROUTE_BOOKS,  /* a connection to the accounting system */
    TL_ROUTE_AGENCY, /* it has no rows: the ledger says who received a payment */
    TL_ROUTES
};
extern const char *const tl_route_names[TL_ROUTES];
/* Begins the name of each payment that came from the books.  It is stored. */
#define TL_BOOKS_PREFIX "books1-"

enum tl_sighting_kind {
    TL_SIGHTED_PAYMENT,  /* "payment" */
    TL_SIGHTED_REVERSAL, /* "reversal", of the payment that it names */
    TL_SIGHTED_REFUND    /* "refund"; `payment` is the reference of the REFUND_PAID */
};

/* Texts are borrowed, and NULL is stored as "". */
struct tl_sighting {
    enum tl_route route;
    const char *id; /* the route's own: a bank entry's id, or the hash of a typed reference */
    enum tl_sighting_kind kind;
    struct tl_id case_id;
    const char *payment;
    int32_t day;           /* as this route has it */
    uint32_t currency;     /* the case's */
    int64_t gross_minor;   /* on this case; above zero for every kind */
    int64_t fee_minor;     /* this row's part of what a bank or processor kept */
    const char *reference; /* a check number or typed reference; never a bank's text */
    const char *deposit;   /* the bank entry that holds several payments */
    bool named;            /* the route named the invoice, and not only the customer */
    bool linked;           /* another route had recorded it, so this one wrote nothing */
    /* What came for this row, if that was another currency; otherwise both are 0. */
    int64_t received_minor;
    uint32_t received_currency;
};

/* In a transaction.  It replaces the row with the same route, id, kind, case and payment. */
void tl_sighting_put(struct tl_db *db, const struct tl_sighting *sighting);
/* Removes all rows of a route's id, on every case. */
void tl_sighting_drop(struct tl_db *db, enum tl_route route, const char *id);
/* Removes the rows of a payment on a case. */
void tl_sightings_drop_payment(struct tl_db *db, const struct tl_id *case_id, const char *payment);
/* What the routes have seen of a payment goes to the one that replaces it on its case. */
void tl_sightings_rename(struct tl_db *db, const struct tl_id *case_id, const char *payment,
                         const char *name);

/* Loops over those that meet an SQL condition, such as "case_id = ?", with these values. */
#define TL_SIGHTINGS_WHERE(sighting, db, condition, ...)                                           \
    TL_RECORDS(struct tl_sighting, sighting, tl_sighting_reader, NULL, TL_ROWS_ALL, db,            \
               "SELECT * FROM sighting WHERE " condition, __VA_ARGS__)
extern const struct tl_row_reader tl_sighting_reader;

/* The route that gives its payments such names.  TL_ROUTES: the name does not tell. */
enum tl_route tl_route_of_name(const char *payment);

#endif
