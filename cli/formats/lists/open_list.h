/* open_list.h -- reads a list of open items as an accounting system exported it
 * (docs/reference/file-formats.md).
 *
 * The reader finds what each column is from its heading and its values, and accounts for every
 * row: a row is part of an item, or it is counted in `skipped` with its sum and reason.  A row that
 * it cannot read fails the whole list, because a missing item looks like a paid one.  What the file
 * leaves in doubt becomes a question.
 *
 * A layout and the user's answers are the same kind of text, one "key = value" to a line:
 *
 *     number = Num                 a column, by its heading; "#4" is the fourth, "none" is none
 *     open_amount = Open balance
 *     dates = mdy                  or dmy
 *     decimals = point             or comma
 *     type ZK = credit             or invoice, payment, skip
 *     status Parked = open         or paid, void
 *
 * Time and memory are linear in the file.  One thread per call.  The list owns all that it points
 * to, until tl_open_list_free.  No text in it is NULL: what the file does not state is "". */
#ifndef TL_OPEN_LIST_H
#define TL_OPEN_LIST_H

#include "mapping/itemization_columns.h"

#include "tl/entry.h"
#include "tl/input_limits.h"
#include "tl/listener.h"
#include "tl/why.h"

#define TL_OPEN_LIST_CHOICES_MAX 12u
#define TL_OPEN_LIST_FINGERPRINT 17u        /* 16 hex digits */
#define TL_KEY_ENCODING          "encoding" /* in a layout; it is no answer, since it comes first */
#define TL_PO_NUMBER_MAX         64u        /* bytes */
#define TL_DESCRIPTION_MAX       200u

struct tl_open_list_request {
    const char *path;
    const char *sheet;          /* of a workbook; NULL: the one that has the table */
    const char *encoding;       /* given for these files; may be NULL.  The layout keeps it. */
    const char *usual_encoding; /* likewise, but only of files that are not UTF-8 */
    const char *customers_path; /* addresses, by customer number or name; may be NULL */
    uint32_t currency;          /* ISO 4217 number, where the file states none; or 0 */
    bool of_consumers;          /* a description may be private, so only an answer makes it count */
    bool
        holds_statuses; /* the caller holds a consumer's row for its status, so it is not skipped */
    const char *answers; /* may be NULL; they win over a remembered layout */
    /* Returns the layout that was stored under this fingerprint, or NULL.  May be NULL itself. */
    const char *(*recall)(void *context, const char *fingerprint);
    void *context;
    const struct tl_listener *listener; /* may be NULL */
};

/* A customer is known by number where the list has numbers, or else by name. */
struct tl_open_customer {
    const char *number;
    const char *name;
    const char *street; /* its lines joined with commas */
    const char *city;
    const char *state;
    const char *postcode;
    const char *country;
    const char *email;
    const char *phone;
    const char *language;
    const char *contact;         /* a person's name */
    const char *group;           /* only in a file of customers: the customer's type */
    const char *const *identity; /* likewise, and as an item's */
    bool whole;                  /* it is the books' own record, so what it lacks is not there */
};

/* The parts of an address to which an invoice can be billed, as bits. */
#define TL_BILLED_EMAIL  1u
#define TL_BILLED_POSTAL 2u
/* Those that the party has; and those that it has, and the customer has otherwise or lacks. */
unsigned tl_billed_parts(const struct tl_open_customer *party);
unsigned tl_billed_differs(const struct tl_open_customer *billed,
                           const struct tl_open_customer *customer);

enum tl_open_kind { TL_OPEN_INVOICE, TL_OPEN_CREDIT_MEMO, TL_OPEN_PAYMENT /* not applied */ };

/* The row's status says that a part was written off, and not how much. */
#define TL_WRITTEN_OFF_SOME (-1)

struct tl_open_item {
    enum tl_open_kind kind;
    const char *number; /* as the file has it; may be "" */
    /* Unique in the list, and the same next week.  For an invoice it is the number.  For a credit
     * (check numbers repeat) and for a row without a number it is made of the kind, the number or
     * date, and a digest of the customer: "payment-5521-9f3c01ab". */
    const char *key;
    size_t customer;        /* index into `customers` */
    int32_t issued_on;      /* or TL_DATE_NONE */
    int32_t due_on;         /* or TL_DATE_NONE */
    int64_t open_minor;     /* above zero for an invoice, below zero for the other kinds */
    int64_t original_minor; /* with the same sign; 0: not stated */
    bool one_amount;        /* the file has one column for both, so that may be only the balance */
    uint32_t currency;      /* ISO 4217 number */
    size_t line;            /* of its first row */
    int64_t written_off_minor; /* in all, as far as the row says; or TL_WRITTEN_OFF_SOME */
    const char *po_number;     /* these two are an invoice's, and are cut to their limits */
    const char *description;
    const char *street;             /* of its own row, whatever the customer has; may be NULL */
    const char *const *itemization; /* cells by enum tl_stated_part; NULL: the row has none */
    const char *const *identity;    /* likewise by enum tl_identity_part */
    const char *const *facts;       /* and by enum tl_intake_field, as the vault gets them */
    /* Where the invoice was sent: only `email`, and `street` to `country`.  NULL: not stated. */
    const struct tl_open_customer *billed;
    /* The parts that its row has in the customer's own columns.  They are in `billed` only if the
     * customer's rows differ. */
    uint8_t shared;
};

enum tl_open_skip {
    TL_SKIP_HEADING, /* a customer, an aging band, or the column headings again */
    TL_SKIP_NOTE,    /* text without an amount */
    TL_SKIP_SUBTOTAL,
    TL_SKIP_TOTAL,
    TL_SKIP_PAID,
    TL_SKIP_VOID,
    TL_SKIP_DRAFT,
    TL_SKIP_WRITTEN_OFF,
    TL_SKIP_ZERO,
    TL_SKIP_NOT_RECEIVABLE, /* an estimate, an order, a vendor's bill */
    TL_SKIP_LINE_ITEM,      /* one more row of an invoice that counts once */
    TL_SKIP_APPLIED,        /* a payment or credit, subtracted from the invoice it names */
    TL_SKIP_REASONS
};

/* The rows of one reason and currency. */
struct tl_open_skipped {
    enum tl_open_skip reason;
    uint32_t currency; /* 0: rows without an amount */
    size_t rows;
    int64_t sum_minor;
    size_t first_line;
};

/* An invoice that the file itself shows as no longer open, which explains why it is gone. */
struct tl_open_closed {
    const char *number;
    enum tl_open_skip reason; /* PAID, VOID, WRITTEN_OFF or ZERO */
    size_t line;
    int64_t written_off_minor; /* as an item's */
};

enum tl_open_tie {
    TL_TIE_NO_TOTALS, /* the file has no total to check */
    TL_TIE_AGREES,
    TL_TIE_DIFFERS, /* a subtotal or the total is not the sum of its rows */
    TL_TIE_CUT_OFF  /* the file ends before a total that it should have */
};

struct tl_open_totals {
    enum tl_open_tie tie; /* the caller must not act on DIFFERS or CUT_OFF without consent */
    size_t checked;       /* subtotals and totals */
    bool has_total;
    int64_t total_minor;   /* the grand total, as the file states it */
    char text[TL_WHY_MAX]; /* DIFFERS, CUT_OFF: the first fault, with its line and amounts */
};

/* The answer is the line "KEY = VALUE", with the value of one of the choices. */
struct tl_open_question {
    const char *key; /* "": there is no question */
    const char *text;
    size_t count;
    struct {
        const char *value;
        const char *example; /* from the file, so it may be personal data; or an explanation */
    } choice[TL_OPEN_LIST_CHOICES_MAX];
};

struct tl_open_list {
    int32_t as_of; /* or TL_DATE_NONE */
    struct tl_open_item *items;
    size_t item_count;
    struct tl_open_customer *customers;
    size_t customer_count;
    /* Those that only the file of customers has.  They have no number if the list's have none. */
    struct tl_open_customer *unlisted;
    size_t unlisted_count;
    struct tl_open_skipped *skipped;
    size_t skipped_count;
    struct tl_open_closed *closed;
    size_t closed_count;
    size_t rows; /* below the headings, not blank: item_count plus all skipped rows */
    struct tl_open_totals totals;
    char fingerprint[TL_OPEN_LIST_FINGERPRINT]; /* of the column headings */
    const char *layout;                         /* to show, and to store under the fingerprint */
    /* The headings of the columns that have values and are not read, with commas between them. */
    const char *unused;
    const char *unused_of_customers;
    bool remembered; /* `recall` had a layout */
    struct tl_open_question question;
    struct tl_texts *texts; /* private */
};

/* Call tl_open_list_free afterward, whatever this returns.
 * TL_ERR_ENCODING with a `question` (why->field is "answers"): add the answer and read again.
 * TL_ERR_ENCODING with the field "currency": neither the file nor the request states one.
 * TL_ERR_ENCODING otherwise: the file is no such list, or a row or an answer cannot be read.
 * TL_ERR_LIMIT: more than TL_OPEN_LIST_ROWS_MAX rows.  Other errors are those of the file. */
TL_MUST_USE enum tl_status tl_open_list_read(struct tl_open_list *list,
                                             const struct tl_open_list_request *request,
                                             struct tl_why *why);
void tl_open_list_free(struct tl_open_list *list);

/* Words for people and programs: "credit memo", "written off". */
const char *tl_open_kind_word(enum tl_open_kind kind);
const char *tl_open_skip_word(enum tl_open_skip reason);

#endif
