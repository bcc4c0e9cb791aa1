/* customers.h -- the record of each customer (ADR 102).
 *
 * A record has the customer's details, which are encrypted and are copied to the vault of each
 * debt, and the member's own group and person in charge.  Change details only through
 * tl/customer_records.h.  Whoever writes a message reads the debt's vault, never the record.
 *
 * A customer has no stored record until customer/copies.h has read its debts, and reading then
 * gives a blank one.  Failures stay in records->db, where no status is returned.  One thread. */
#ifndef TL_RECORDS_CUSTOMERS_H
#define TL_RECORDS_CUSTOMERS_H

#include "labels.h"

#include "tl/json.h"

/* 32 hex digits of a keyed hash, so it may stand in a URL: /customers/ID.  Empty: none. */
struct tl_customer_id {
    char text[33];
};
/* Of the member's own customer.  `number` is the name where there are no customer numbers. */
struct tl_customer_id tl_customer_id(const struct tl_records *records, const char *source,
                                     const char *number);
/* Each source and each creditor has its own customers, and a case without a customer number is a
 * customer of its own.  Empty: the label is erased. */
struct tl_customer_id tl_customer_id_of_label(const struct tl_records *records,
                                              const struct tl_label *label);
/* The customer under whom lists show the case, so it follows a link (links.h).  Empty: erased. */
struct tl_customer_id tl_customer_id_of_case(struct tl_records *records, const struct tl_id *id);

/* The keyed hash by which a record is found by name. */
struct tl_customer_id tl_customer_name_mark(const struct tl_records *records, const char *source,
                                            const char *name);
/* The member's own customer with this name, in any letter case.  Empty: none, or several.  This
 * needs the tables, as do tl_customer_jobs, tl_customer_has_debts and the copies. */
struct tl_customer_id tl_customer_id_named(struct tl_records *records, const char *source,
                                           const char *name);

/* How the member looks after a customer.  It is not encrypted, and never leaves the member. */
#define TL_CUSTOMER_GROUP_MAX 60u /* bytes */
struct tl_customer_care {
    struct tl_customer_id parent;           /* of a job; it has no parent itself */
    char group[TL_CUSTOMER_GROUP_MAX + 1u]; /* empty: none */
    int64_t staff;                          /* the person in charge: a staff account's id, or 0 */
};
/* One lookup, without decrypting.  Zero if there is no record. */
struct tl_customer_care tl_customer_care(struct tl_records *records,
                                         const struct tl_customer_id *id);
/* The caller gets an array of {name, customers}, by name. */
struct tl_json *tl_customer_groups(struct tl_records *records);

/* The caller gets an array of the ids of a customer's jobs. */
struct tl_json *tl_customer_jobs(struct tl_records *records, const struct tl_customer_id *id);
bool tl_customer_has_debts(struct tl_records *records, const struct tl_customer_id *id);

struct tl_customer_record {
    struct tl_customer_id id;
    struct tl_customer_care care;
    int64_t revision; /* of the details: it grows with each change that debts must get */
    bool stored;
    bool erased; /* it has nothing else then */
    /* Owned, and never NULL.  Texts under their names in the vault: name, street, street2, city,
     * state, zip, country, language; the main contact's contact_name, email and phone; and the
     * other contacts (people/contacts.h). */
    struct tl_json *details;
    struct tl_json *about; /* likewise: number, source or creditor, and what details.h notes */
};
/* Both fill in `out` in any case; tl_customer_record_free.  The second also gives a blank record
 * its number, and does not follow a link. */
void tl_customer_record_get(struct tl_records *records, const struct tl_customer_id *id,
                            struct tl_customer_record *out);
void tl_customer_record_of_case(struct tl_records *records, const struct tl_id *id,
                                struct tl_customer_record *out);
/* Adds `credit_limit_minor`, with its `currency` unless the row has another, and `credit_hold`. */
void tl_customer_credit_show(struct tl_json *row, const struct tl_customer_record *record);
void tl_customer_record_free(struct tl_customer_record *record);

struct tl_customer_filter {
    const char *group;                   /* NULL: any; "": those without one */
    int64_t staff;                       /* 0: any; -1: those without one */
    const struct tl_customer_id *parent; /* only its jobs; NULL: any */
    bool without_debts;                  /* only those that never had a case */
};
/* Loops over the records that pass a filter, by id and without the erased.  The last arguments
 * initialize the filter. */
#define TL_CUSTOMER_RECORDS(record, records, ...)                                                  \
    TL_OPENED_RECORDS(                                                                             \
        struct tl_customer_record, record,                                                         \
        tl_customer_records_open(records, &(struct tl_customer_query){.filter = {__VA_ARGS__}}))
struct tl_customer_query {
    struct tl_customer_filter filter;
    char sql[500];
    struct tl_cell cells[3];
};
const void *tl_customer_records_open(struct tl_records *records, struct tl_customer_query *query);

/* ---- writing, in a transaction ---- */

void tl_customer_record_put(struct tl_records *records, const struct tl_customer_record *record);
/* Only the id stays, so that no file brings the customer back.  Its jobs lose their parent. */
void tl_customer_record_erase(struct tl_records *records, const struct tl_customer_id *id);
/* The same unless it has jobs, or cases with its details.  Its parent then goes in the same way. */
void tl_customer_record_erase_unused(struct tl_records *records, const struct tl_customer_id *id);
/* After a record was stored again under a new number: its jobs go along, and the old one is deleted
 * unless it has cases. */
void tl_customer_record_leave(struct tl_records *records, const struct tl_customer_id *id,
                              const struct tl_customer_id *to);
/* For a case whose personal data the member may no longer have, before its label is erased.  The
 * record goes with the customer's last case. */
void tl_customer_tables_erase(struct tl_records *records, const struct tl_id *id);

/* ---- which record each debt has a copy of ---- */

#define TL_CUSTOMER_PARTS 8u /* customer/details.h */
enum tl_copy_state {
    TL_COPY_KNOWN,
    TL_COPY_UNREAD,    /* something else may have written the vault */
    TL_COPY_UNTRUSTED, /* another member did, and the owner has not accepted that */
    TL_COPY_APART,     /* the vault names another person than the record */
    TL_COPY_PENDING    /* a list has given the debt to this customer, and has yet to store that */
};
struct tl_customer_copy {
    struct tl_id case_id;
    struct tl_customer_id customer; /* empty: the debt is not filed yet */
    enum tl_copy_state state;
    int64_t revision;                /* that the debt was given; -1: none */
    int64_t seen;                    /* the first leaf that `held` cannot know of; 0: never read */
    int64_t held[TL_CUSTOMER_PARTS]; /* keyed hashes of what the vault has; 0: nothing */
};
#define TL_COPY_SELECT                                                                             \
    "SELECT d.case_id, d.customer, d.state, d.revision, d.seen, d.held FROM customer_debt d "
struct tl_customer_copy tl_customer_copy_read(const struct tl_db_row *row);
struct tl_customer_copy tl_customer_copy_of(struct tl_records *records, const struct tl_id *id);
void tl_customer_copy_put(struct tl_records *records, const struct tl_customer_copy *copy);
void tl_customer_copy_drop(struct tl_records *records, const struct tl_id *id);
/* The ledger has a new version of the case's personal data, in this leaf. */
void tl_customer_copy_outdate(struct tl_records *records, const struct tl_id *id, uint64_t leaf);

#endif
