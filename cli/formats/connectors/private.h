/* private.h -- what only the files of formats/connectors share. */
#ifndef TL_FORMATS_CONNECTORS_PRIVATE_H
#define TL_FORMATS_CONNECTORS_PRIVATE_H

#include "connector.h"

/* ---- quickbooks_api.c ----
 * Requests, faults and queries of the QuickBooks Online Accounting API.
 *
 * A result that is not const is the caller's, also after a failure.  A const one lives in the
 * session's notes.  connector.h has the threads and errors. */

#define TL_QUICKBOOKS_TEXT 200u  /* a path, an id or a condition */
#define TL_QUICKBOOKS_MOST 1000u /* objects in one answer */

struct tl_quickbooks_call {
    const char *path;   /* follows the company */
    const char *entity; /* that a query asks for */
    struct tl_query_pair query[3];
    const char *member;             /* what the answer must have */
    const struct tl_json *body;     /* makes it a write */
    enum tl_books_refusal *refusal; /* of a write */
};
/* *out is that member; it is NULL after a refusal. */
TL_MUST_USE enum tl_status tl_quickbooks_call(struct tl_books_session *session,
                                              const struct tl_quickbooks_call *call,
                                              struct tl_json **out, struct tl_why *why);
/* The failure that the Fault in `holder` stands for; TL_OK if it has none.  Any status can come
 * with a Fault, 200 too. */
TL_MUST_USE enum tl_status tl_quickbooks_fault(const struct tl_books_session *session,
                                               const struct tl_json *holder, struct tl_why *why);

struct tl_quickbooks_query {
    const char *entity;
    const char *where; /* "": all */
};
/* *rows is an array, or NULL past the end.  It reads page->position and sets page->next.  Pages
 * overlap. */
TL_MUST_USE enum tl_status tl_quickbooks_page(struct tl_books_session *session,
                                              struct tl_quickbooks_query query,
                                              struct tl_books_page *page, struct tl_json **rows,
                                              struct tl_why *why);
/* *rows is an array that has each row once. */
TL_MUST_USE enum tl_status tl_quickbooks_all(struct tl_books_session *session,
                                             struct tl_quickbooks_query query,
                                             struct tl_json **rows, struct tl_why *why);
/* *row is NULL if the company has no such object. */
TL_MUST_USE enum tl_status tl_quickbooks_one(struct tl_books_session *session, const char *entity,
                                             const char *id, struct tl_json **row,
                                             struct tl_why *why);
/* The same for a short list, such as the accounts, which is read once in a session. */
TL_MUST_USE enum tl_status tl_quickbooks_listed(struct tl_books_session *session,
                                                const char *entity, const char *id,
                                                const struct tl_json **row, struct tl_why *why);
#define TL_QUICKBOOKS_ALSO_INACTIVE "Active IN (true, false)"

struct tl_quickbooks_preferences {
    uint32_t currency;
    int32_t closed_until; /* or TL_DATE_NONE */
};
TL_MUST_USE enum tl_status tl_quickbooks_preferences(struct tl_books_session *session,
                                                     struct tl_quickbooks_preferences *out,
                                                     struct tl_why *why);
/* The currency of a transaction or account, which is the company's if it names none. */
TL_MUST_USE enum tl_status tl_quickbooks_currency(struct tl_books_session *session,
                                                  const struct tl_json *row, uint32_t *out,
                                                  struct tl_why *why);

/* The object under `key`, which is made on first use.  `parent` owns it. */
struct tl_json *tl_quickbooks_branch(struct tl_json *parent, const char *key);
/* An object in which a read keeps what it has seen.  The session owns it. */
struct tl_json *tl_quickbooks_memory(struct tl_books_session *session, const char *key);
/* The id in a reference such as CustomerRef, or "". */
const char *tl_quickbooks_ref(const struct tl_json *row, const char *key);
/* The day of a date or time, or TL_DATE_NONE. */
int32_t tl_quickbooks_day(const struct tl_json *row, const char *key);
bool tl_quickbooks_is_id(const char *text);
/* Of an invoice.  Most companies keep it in a custom field. */
const char *tl_quickbooks_po_number(const struct tl_json *row);

/* ---- quickbooks_records.c ----
 * Turns the objects of QuickBooks Online into records of the books.
 *
 * Besides invoices, credit memos and payments, three kinds of entry can post to a customer's
 * receivable: journal entries, deposits, and purchases (a refund or a bounced check).  Each gives a
 * charge or a credit for each such customer, with an id like "Deposit-62-7".  QuickBooks states no
 * open amount for them, so it comes from the payments that link them.
 *
 * Records go to tl_books_found.  connector.h has the threads and errors. */

#define TL_QUICKBOOKS_LEVELS   5u /* of sub-customers */
#define TL_QUICKBOOKS_ENTITIES 7u
/* In the order of a full read, in which entries need all payments before them. */
extern const struct tl_quickbooks_query tl_quickbooks_listings[TL_QUICKBOOKS_ENTITIES];

struct tl_quickbooks_reader {
    struct tl_books_session *session;
    bool full; /* so what is closed and older than `money_from` is not wanted */
    int32_t money_from;
    struct tl_why *why;
};

/* Forgets the entries and links that were read so far.  Each new read begins with it. */
void tl_quickbooks_forget(struct tl_books_session *session);
TL_MUST_USE enum tl_status tl_quickbooks_give(const struct tl_quickbooks_reader *reader,
                                              const char *entity, const struct tl_json *row);
/* The same for a row of a listing, where a payment can also give a credit, "Payment-62". */
TL_MUST_USE enum tl_status tl_quickbooks_give_listed(const struct tl_quickbooks_reader *reader,
                                                     const char *entity, const struct tl_json *row);
/* Gives the credit memos and entries that a payment links, which need not count as changed. */
TL_MUST_USE enum tl_status tl_quickbooks_give_linked(const struct tl_quickbooks_reader *reader,
                                                     const struct tl_json *payment);
TL_MUST_USE enum tl_status tl_quickbooks_give_one(const struct tl_quickbooks_reader *reader,
                                                  enum tl_books_kind kind, const char *id);

/* quickbooks_customers.c.  Each *out lives until the next customer is given. */
TL_MUST_USE enum tl_status tl_quickbooks_customer_give(const struct tl_quickbooks_reader *r,
                                                       const struct tl_json *row);
/* *out is "" at the top. */
TL_MUST_USE enum tl_status tl_quickbooks_parent_find(const struct tl_quickbooks_reader *r,
                                                     const char *id, const char **out);
/* The customer that gets the bills of `id`: itself, or one above it. */
TL_MUST_USE enum tl_status tl_quickbooks_billed_find(const struct tl_quickbooks_reader *r,
                                                     const char *id, const char **out);
/* Whether a customer was merged, deleted or made inactive. */
bool tl_quickbooks_is_retired(const struct tl_json *customer);

/* quickbooks_total.c, for a full read.  The first notes the records of the page in progress.  The
 * second warns if they do not add up to the receivable accounts. */
void tl_quickbooks_total_note(struct tl_books_session *session);
TL_MUST_USE enum tl_status tl_quickbooks_total_check(struct tl_books_session *session,
                                                     struct tl_why *why);

/* ---- stripe_records.c ----
 * Requests to Stripe Billing, and its objects as records of the books.
 *
 * Stripe never reopens an invoice for money that went back.  So an invoice is owed again here by
 * its lost disputes and by our own payments that we reported as refunded.  Any other refund was the
 * seller's choice: it lowers the payment, and nothing is owed for it.
 *
 * One thread for each job. */

/* Stripe has no accounts, so every payment is in this one. */
#define TL_STRIPE_ACCOUNT "stripe"
#define TL_STRIPE_TEXT    200u

/* Metadata of our payment records. */
#define TL_STRIPE_DAY     "tallystick_day"
#define TL_STRIPE_INVOICE "tallystick_invoice"
/* Metadata of an invoice: a payment has been reversed; and, before a mark, the id of a payment
 * record that Stripe cannot attach because it still counts the reversed one. */
#define TL_STRIPE_REVERSED "tallystick_reversed"
#define TL_STRIPE_LINK     "tallystick_paid_"

/* How the ids begin that are not Stripe's own. */
#define TL_STRIPE_BALANCE_ID "balance:" /* then a customer's */
#define TL_STRIPE_RECORD_ID  "record:"  /* then that of a payment record that is not attached */
#define TL_STRIPE_OUTSIDE_ID "outside:" /* then that of an invoice that was only marked as paid */

/* After the first failure, every function here does nothing, and gives NULL or 0. */
struct tl_stripe_job {
    struct tl_books_session *session;
    struct tl_why *why;
    enum tl_status status;
    const char *fault; /* of the object in progress, whose records are then set aside; or NULL */
    bool closely;      /* an open invoice is worth a request for the payments that are processing */
};

/* The object `id` of a collection such as "invoices"; "" names the collection itself.  It is the
 * caller's.  NULL without a failure: Stripe says that it does not exist. */
struct tl_json *tl_stripe_object(struct tl_stripe_job *job, const char *collection, const char *id);
/* The caller's array of the rows after the id in `position`, which becomes "" after the last page.
 * `filter` has at most 24 pairs. */
struct tl_json *tl_stripe_page(struct tl_stripe_job *job, const char *collection,
                               const struct tl_query_pair *filter,
                               char position[TL_BOOKS_POSITION_MAX]);
/* The same for all pages. */
struct tl_json *tl_stripe_rows(struct tl_stripe_job *job, const char *collection,
                               const struct tl_query_pair *filter);
/* The answer is the caller's.  TL_ERR_CONFLICT: Stripe refused.  `key` is against repeats. */
struct tl_json *tl_stripe_post(struct tl_stripe_job *job, const char *path,
                               const struct tl_query_pair *form, const char *key);

/* False: Stripe's units cannot express it. */
bool tl_stripe_units(int64_t minor, uint32_t currency, int64_t *units);
/* What Stripe itself would still take on an invoice, in its units. */
int64_t tl_stripe_remaining(struct tl_stripe_job *job, const struct tl_json *invoice);
bool tl_stripe_is_ours(const struct tl_json *payment_record);

/* These give their records to tl_books_found, and do nothing for NULL. */
void tl_stripe_customer(struct tl_stripe_job *job, const struct tl_json *customer);
void tl_stripe_balance(struct tl_stripe_job *job, const struct tl_json *customer);
void tl_stripe_credit_note(struct tl_stripe_job *job, const struct tl_json *note);
/* The invoice and its payments.  Gives what is owed, in Stripe's units. */
int64_t tl_stripe_invoice(struct tl_stripe_job *job, const struct tl_json *invoice);

/* ---- tryton_rpc.c ----
 * Tryton's JSON-RPC, for its connector.  connector.h has the errors.
 *
 * Arguments are JSON texts that the connector writes from numbers, dates and marks, never from what
 * a person typed.  Results are the caller's to free, also after a failure. */

#define TL_TRYTON_TEXT 2000u

struct tl_tryton_call {
    const char *method;
    const char *arguments; /* with commas between them, or "" */
    const char *model;     /* and `id`: the record that a wizard works on; optional */
    int64_t id;
    bool writes;
};
/* TL_ERR_CONFLICT: Tryton's rules refuse it, and *out is the error. */
TL_MUST_USE enum tl_status tl_tryton_call(struct tl_books_session *session,
                                          const struct tl_tryton_call *call, struct tl_json **out,
                                          struct tl_why *why);

struct tl_tryton_search {
    const char *model;
    const char *fields; /* blanks between them */
    const char *domain;
    unsigned limit; /* 0: all */
};
/* *out is an array, in the order of the ids. */
TL_MUST_USE enum tl_status tl_tryton_search(struct tl_books_session *session,
                                            const struct tl_tryton_search *search,
                                            struct tl_json **out, struct tl_why *why);

/* The value at a path such as "move.journal.type", or NULL. */
const struct tl_json *tl_tryton_at(const struct tl_json *row, const char *path);
const char *tl_tryton_text(const struct tl_json *row, const char *path); /* or "" */
int64_t tl_tryton_number(const struct tl_json *row, const char *path);   /* or 0 */
int32_t tl_tryton_day(const struct tl_json *row, const char *path);      /* or TL_DATE_NONE */
bool tl_tryton_flag(const struct tl_json *row, const char *key);
TL_MUST_USE bool tl_tryton_amount(const struct tl_json *row, const char *path, uint32_t currency,
                                  int64_t *minor);

/* These return `out`. */
#define TL_TRYTON_VALUE 160u
const char *tl_tryton_day_text(char out[TL_TRYTON_VALUE], int32_t day);
const char *tl_tryton_time_text(char out[TL_TRYTON_VALUE], int64_t time_s);

/* ---- tryton_records.c ----
 * Tryton's parties, invoices and receivable lines as records of the books.
 *
 * Tryton has no payments, only lines on receivable accounts.  A line that lowers what is owed is a
 * payment if it is in a journal of money, and otherwise a credit.  One that raises it, outside an
 * invoice, is a charge.  The id of such a credit or charge begins with "line-". */

#define TL_TRYTON_LINE_ID "line-"

enum tl_tryton_table { TL_TRYTON_PARTIES, TL_TRYTON_INVOICES, TL_TRYTON_LINES, TL_TRYTON_TABLES };

/* Gives the company's records that meet the clauses, up to one page of them, to tl_books_found.
 * *last is the highest id that it read, or 0. */
TL_MUST_USE enum tl_status tl_tryton_records(struct tl_books_session *session,
                                             enum tl_tryton_table table, const char *clauses,
                                             int64_t *last, struct tl_why *why);
/* Sets *own: the line is reconciled with nothing but one invoice and the payments made on it. */
TL_MUST_USE enum tl_status tl_tryton_group_is_own(struct tl_books_session *session,
                                                  int64_t reconciliation, bool *own,
                                                  struct tl_why *why);

/* xero_records.c: turns the rows of Xero's collections into records.  No state. */

enum tl_xero_table {
    TL_XERO_CONTACTS,
    TL_XERO_INVOICES,
    TL_XERO_CREDIT_NOTES,
    TL_XERO_OVERPAYMENTS,
    TL_XERO_PREPAYMENTS,
    TL_XERO_PAYMENTS,
    TL_XERO_TABLES
};

/* "Invoices": the collection's path, and the key of its rows. */
const char *tl_xero_table_name(enum tl_xero_table table);
/* Where the record with that id is.  *guid is Xero's own id, and points into `id`. */
enum tl_xero_table tl_xero_table_of(enum tl_books_kind kind, const char *id, const char **guid);

/* The day of "/Date(1552348800000+0000)/"; TL_DATE_NONE: it is missing, or is not that. */
int32_t tl_xero_day(const struct tl_json *row, const char *key);
/* An income or expense account.  A "payment" to one is a discount, a fee or a bad debt. */
bool tl_xero_account_is_noncash(const struct tl_json *account);

/* tl_xero_row_take gives the row's record to tl_books_found, unless it is a supplier's document or
 * a refund.  `accounts` has the rows of Accounts by id; only a payment needs it. */
TL_MUST_USE enum tl_status tl_xero_row_take(struct tl_books_session *session,
                                            enum tl_xero_table table, const struct tl_json *row,
                                            const struct tl_json *accounts, struct tl_why *why);
/* Adds {id, name} to an array. */
void tl_books_choice_add(struct tl_json *out, const char *id, const char *name);
enum tl_status tl_books_refusal_of(enum tl_status status, enum tl_books_refusal *refusal);

#endif
