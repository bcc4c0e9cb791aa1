/* past_invoices.h -- invoices from before the ledger, kept only to learn from.
 *
 * A row has days, an amount and keyed hashes of its customer.  Its customer, day of issue, amount
 * and `nth` identify it, so a file that comes again adds nothing.  Only tl_past_invoice_put and
 * what follows it need the tables.  Failures stay in records->db.  One thread. */
#ifndef TL_RECORDS_PAST_INVOICES_H
#define TL_RECORDS_PAST_INVOICES_H

#include "customers.h"

/* The numbers are stored. */
enum tl_past_end {
    TL_PAST_OPEN = 0, /* `closed_on` is the last day on which it was known to be open */
    TL_PAST_PAID = 1,
    TL_PAST_CREDITED = 2 /* or written off */
};

struct tl_past_invoice {
    struct tl_customer_id customer;
    int64_t amount_minor;
    int32_t issued_on;
    int32_t due_on;
    int32_t closed_on;
    uint32_t nth; /* among the customer's invoices of that day and amount, from 0 */
    uint16_t currency;
    enum tl_past_end end;
};

/* It changes whenever the invoices do.  0: there never were any. */
int64_t tl_past_invoices_revision(struct tl_records *records);
int64_t tl_past_invoices_count(struct tl_records *records);
/* Loops over all of them, in the order in which they were first loaded. */
#define TL_PAST_INVOICES(one, records)                                                             \
    TL_RECORDS(struct tl_past_invoice, one, tl_past_invoice_reader, NULL, TL_ROWS_ALL,             \
               (records)->db, "SELECT * FROM past_invoice ORDER BY place", NULL, 0)
extern const struct tl_row_reader tl_past_invoice_reader;

/* In a transaction.  `customer` NULL deletes all.  Returns how many it deleted. */
int64_t tl_past_invoices_delete(struct tl_records *records, const struct tl_customer_id *customer);
/* In a transaction, before the customer's record is erased.  No file brings them back. */
void tl_past_invoices_erase(struct tl_records *records, const struct tl_customer_id *customer);
/* In a transaction, when a customer gets another number. */
void tl_past_invoices_move(struct tl_records *records, const struct tl_customer_id *from,
                           const struct tl_customer_id *to);
/* Outside a transaction.  Invoices of an unknown customer go to the one who has since got that
 * number or name, unless there are several. */
void tl_past_invoices_refile(struct tl_records *records);

/* Outside a transaction.  It reserves that many places, and returns the first. */
int64_t tl_past_invoices_reserve(struct tl_records *records, size_t count);
/* In a transaction.  News replaces what is stored, but an older file does not reopen an invoice. */
void tl_past_invoice_put(struct tl_records *records, const struct tl_past_invoice *invoice,
                         int64_t place);

enum tl_past_match { TL_PAST_KNOWN, TL_PAST_UNKNOWN, TL_PAST_ERASED };
struct tl_past_name {
    const char *source;
    const char *key;              /* a customer number or a name */
    const char *name;             /* or the same again */
    const struct tl_json *others; /* sources to try if `source` lacks it; optional */
};
/* The caller gets an array of the member's named sources. */
struct tl_json *tl_past_sources(struct tl_records *records);
/* In a transaction.  It finds the customer by number, and then by name.  An unknown one gets the id
 * that a list would give that key. */
enum tl_past_match tl_past_customer_find(struct tl_records *records,
                                         const struct tl_past_name *name,
                                         struct tl_customer_id *out);

#endif
