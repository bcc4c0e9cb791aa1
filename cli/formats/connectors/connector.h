/* connector.h -- what one accounting system must offer, and how it is read.
 *
 * A connector only translates.  It makes its requests through tl_books_call, which signs in,
 * repeats and waits, and it reads one page at a time, so that tl_books_read can own the paging and
 * the cursor.
 *
 * Connectors are static.  One thread for each session.  Every function can fail with:
 *   TL_ERR_REFUSED      a person must sign in again
 *   TL_ERR_DENIED       the app or its user lacks a right
 *   TL_ERR_UNREACHABLE  try later; a write may or may not have happened
 *   TL_ERR_ENCODING     the answer cannot be read.  One odd record is TL_BOOKS_UNREADABLE
 *                       instead, and none is ever left out.
 * No message has a secret, a name or the vendor's own sentence, which can quote either. */
#ifndef TL_CONNECTOR_H
#define TL_CONNECTOR_H

#include "books_session.h"

#define TL_BOOKS_POSITION_MAX 256u
#define TL_BOOKS_MARK_TEXT    21u /* 20 capitals and digits */

/* One page of one of the connector's listings. */
struct tl_books_page {
    unsigned listing;
    /* 0: all customers, all that is open, and all payments and credits dated from `money_from`.
     * Otherwise what has changed since that Unix time, also if it is now closed or deleted. */
    int64_t since_s;
    int32_t money_from;
    bool with_paid;       /* with `since_s` 0: also the paid invoices dated from `money_from` */
    const char *position; /* "" for the first page, then the last page's `next` */
    /* The connector sets these.  Page by id where the vendor can, because an invoice that is paid
     * meanwhile shifts numbered pages. */
    char next[TL_BOOKS_POSITION_MAX]; /* "": this was the last page */
    bool too_many;                    /* the vendor cannot list all of these changes */
};

struct tl_books_payment {
    const char *mark; /* the payment's reference, and the key against repeats */
    const char *customer_id;
    const char *invoice_id;
    const char *account_id;
    int32_t paid_on;
    uint32_t currency;
    int64_t amount_minor;
};

/* Why the books did not take a write.  Nothing was written. */
enum tl_books_refusal {
    TL_BOOKS_ACCEPTED,
    TL_BOOKS_LOCKED_PERIOD,
    TL_BOOKS_MORE_THAN_OWED,
    TL_BOOKS_OTHER_CURRENCY,
    TL_BOOKS_WRONG_ACCOUNT,
    TL_BOOKS_RECONCILED, /* the payment is deposited or matched, so only a person can undo it */
    TL_BOOKS_OTHER_REFUSAL
};

struct tl_books_document {
    struct tl_books_answer pdf; /* empty: the vendor has no PDF of it */
    char link[2048];            /* where the customer can pay; "": nowhere */
};

enum tl_books_sign_in { TL_BOOKS_OAUTH, TL_BOOKS_KEY, TL_BOOKS_PASSWORD };

struct tl_connector {
    const char *name;    /* as typed and stored: "xero" */
    const char *title;   /* as shown: "Xero" */
    const char *address; /* of the API; NULL: the member runs the server */
    enum tl_books_sign_in sign_in;
    const char *authorize_url;
    const char *token_url;
    const char *scope;
    const char *company_parameter; /* names the company in the address that a sign-in ends on */
    uint32_t poll_minutes;
    uint32_t change_days;     /* how far back the vendor lists changes; 0: without limit */
    unsigned full_listings;   /* how many listings make a full read, customers first */
    unsigned change_listings; /* and a read of changes */
    bool forbids_training;    /* the vendor's terms keep its data out of models */
    bool tells_sent;          /* its records have `unsent` */

    /* Adds {id, name} to the array for each company that the sign-in reaches. */
    enum tl_status (*companies)(struct tl_books_session *session, struct tl_json *out,
                                struct tl_why *why);
    /* Sets name, currency (ISO 4217 number), locked_until (a day; left out if nothing is locked)
     * and accounts, an array of {id, name} that can take a payment. */
    enum tl_status (*company)(struct tl_books_session *session, struct tl_json *out,
                              struct tl_why *why);
    /* Whether the vendor itself reminds the customers.  NULL: it does not say. */
    enum tl_status (*reminders)(struct tl_books_session *session, bool *on, struct tl_why *why);
    /* These three give their records to tl_books_found.  `get` gives exactly one, which is
     * TL_BOOKS_DELETED only if the vendor says so.  `find` gives the standing payments with that
     * mark, from a source that shows a write at once, or what is unreadable and may be one. */
    enum tl_status (*page)(struct tl_books_session *session, struct tl_books_page *page,
                           struct tl_why *why);
    enum tl_status (*get)(struct tl_books_session *session, enum tl_books_kind kind, const char *id,
                          struct tl_why *why);
    enum tl_status (*find)(struct tl_books_session *session, const struct tl_books_payment *payment,
                           struct tl_why *why);
    /* TL_OK with *refusal.  After an accepted write, `find` shows the payment, or no longer does.
     * `reverse` undoes all of the payment `id`, on that day if the vendor lets one be named. */
    enum tl_status (*pay)(struct tl_books_session *session, const struct tl_books_payment *payment,
                          enum tl_books_refusal *refusal, struct tl_why *why);
    enum tl_status (*reverse)(struct tl_books_session *session, const char *id, int32_t day,
                              enum tl_books_refusal *refusal, struct tl_why *why);
    /* Free out->pdf, whatever this returns.  A link counts even if the PDF then fails. */
    enum tl_status (*document)(struct tl_books_session *session, const char *invoice_id,
                               struct tl_books_document *out, struct tl_why *why);
};

extern const struct tl_connector tl_connector_quickbooks;
extern const struct tl_connector tl_connector_stripe;
extern const struct tl_connector tl_connector_tryton;
extern const struct tl_connector tl_connector_xero;

/* NULL: past the last one, or none has that name. */
const struct tl_connector *tl_connector_at(size_t index);
const struct tl_connector *tl_connector_named(const char *name);

struct tl_books_reading {
    int64_t cursor_s; /* from the last reading whose records were all stored; 0 reads everything */
    int32_t money_from;
    bool with_paid; /* as a page's */
    /* Receives each page as an array of stored records.  No request is made while it runs.  A
     * record may come again, and the later one counts. */
    enum tl_status (*take)(void *host, const struct tl_json *records, struct tl_why *why);
    void *host;
    /* Results. */
    bool was_full; /* so an open record that did not come needs tl_books_get */
    int64_t next_cursor_s;
};
/* tl_books_read reads the changes, or everything if the vendor cannot list them all. */
TL_MUST_USE enum tl_status tl_books_read(struct tl_books_session *session,
                                         struct tl_books_reading *reading, struct tl_why *why);
/* *out is one stored record, and the caller's. */
TL_MUST_USE enum tl_status tl_books_get(struct tl_books_session *session, enum tl_books_kind kind,
                                        const char *id, struct tl_json **out, struct tl_why *why);
/* *out is an array of stored records, and the caller's. */
TL_MUST_USE enum tl_status tl_books_find(struct tl_books_session *session,
                                         const struct tl_books_payment *payment,
                                         struct tl_json **out, struct tl_why *why);

#endif
