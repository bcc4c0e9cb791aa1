/* books_record.h -- a customer, invoice, credit or payment as an accounting system has it now, in
 * the same form for every vendor.
 *
 * A record borrows all that it points to.  A connector may leave a text NULL; in a record that was
 * read back, what the books do not state is "".  No state. */
#ifndef TL_BOOKS_RECORD_H
#define TL_BOOKS_RECORD_H

#include "tl/entry.h"
#include "tl/json.h"
#include "tl/why.h"

/* These numbers are stored. */
enum tl_books_kind {
    TL_BOOKS_CUSTOMER,
    TL_BOOKS_INVOICE, /* also any other charge, such as a refund that the customer owes back */
    TL_BOOKS_CREDIT,  /* a credit memo, or a customer's balance in its favor: never cash */
    TL_BOOKS_PAYMENT, /* money from the customer, also an overpayment or a prepayment */
    TL_BOOKS_KINDS
};

/* These numbers are stored.  A record that is not POSTED or WRITTEN_OFF needs only kind and id. */
enum tl_books_state {
    TL_BOOKS_POSTED,      /* also if nothing of it is open */
    TL_BOOKS_NOT_YET_DUE, /* a draft, or an invoice that the vendor itself is about to charge */
    TL_BOOKS_VOID,
    TL_BOOKS_WRITTEN_OFF, /* an invoice; `open_minor` is the amount written off */
    TL_BOOKS_DELETED,
    /* It is set aside, and never stored as a record.  It has `fault`, and as far as they are known
     * `number`, `customer_id`, and shares whose amounts mean nothing. */
    TL_BOOKS_UNREADABLE,
    TL_BOOKS_STATES
};

/* clang-format off */
#define TL_BOOKS_TEXTS(X) \
    X(id)          /* the vendor's; unique in its kind, and it never changes */ \
    X(number)      /* as people see it: invoice, customer, credit memo or check; may repeat */ \
    X(customer_id) /* of an invoice, credit or payment */ \
    /* A customer's.  `email` may hold several addresses, with commas between them. */ \
    X(name) X(contact) X(email) X(phone) X(street) X(city) X(region) X(postcode) X(country) \
    X(language) X(group) \
    X(parent_id)   /* the customer whose job this is */ \
    X(billed_with) /* the id of its parent, if that is billed in its place */ \
    X(merged_into) /* the id of the customer that took its place */ \
    /* An invoice's.  It may also have `email`, and `street` to `country`: where it was sent. */ \
    X(po_number) X(description) \
    /* A payment's.  `mark` is the text in which tl_connector.pay puts ours. */ \
    X(mark) X(method) X(account_id) \
    X(fault) /* what it has, in our own words: "no date" */
/* clang-format on */

struct tl_books_record {
    enum tl_books_kind kind;
    enum tl_books_state state;
#define TL_BOOKS_TEXT(name) const char *name;
    TL_BOOKS_TEXTS(TL_BOOKS_TEXT)
    int32_t dated_on;     /* issued or paid */
    int32_t due_on;       /* or TL_DATE_NONE */
    uint32_t currency;    /* ISO 4217 number: the record's own, never converted */
    int64_t total_minor;  /* never below zero */
    int64_t open_minor;   /* owed on an invoice; not yet applied, of a credit or payment */
    int64_t on_way_minor; /* of an invoice: the vendor is processing a payment of so much */
    bool unsent;          /* an open invoice that the books have not sent, if they tell */
    /* What a credit or payment has lowered each invoice by, from tl_books_share_add.  A payment's
     * shares are cash alone, even where the vendor applies credits in the same record. */
    const struct tl_json *shares;
};

/* A record with no dates. */
struct tl_books_record tl_books_record_of(enum tl_books_kind kind, const char *id);
/* "invoice", for messages. */
const char *tl_books_kind_word(enum tl_books_kind kind);

struct tl_books_share {
    const char *invoice_id;
    int64_t amount_minor;
};
/* `shares` is an array. */
void tl_books_share_add(struct tl_json *shares, struct tl_books_share share);
struct tl_books_share tl_books_share_at(const struct tl_json *shares, size_t index);

/* Ids go into messages, addresses and queries, so they have few and plain characters. */
bool tl_books_is_id(const char *text);
/* What its kind needs and it lacks, or how its amounts contradict each other; static, or NULL. */
const char *tl_books_record_fault(const struct tl_books_record *record);

/* The stored form, which is the caller's. */
struct tl_json *tl_books_record_write(const struct tl_books_record *record);
/* The result borrows from `stored`. */
struct tl_books_record tl_books_record_read(const struct tl_json *stored);

#endif
