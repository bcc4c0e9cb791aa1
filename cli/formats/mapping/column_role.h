/* column_role.h -- what a column of an office's or a bank's list is, by its name.
 *
 * Lists name their columns in the words of the trade: "Due Date", "Fällig am", "Date
 * d'échéance", "Vencimiento".  A name is taken apart into words, without accents, letter case
 * and the way a program joins them, and held against the words of English, German, French
 * and Spanish.  What the values are is asked elsewhere (column_values.h).  Pure. */
#ifndef TL_COLUMN_ROLE_H
#define TL_COLUMN_ROLE_H

#include "tl/bytes.h"

enum tl_list_role {
    TL_LIST_REFERENCE, /* of an invoice; at banks the id of a transaction */
    TL_LIST_CUSTOMER_NUMBER,
    TL_LIST_CUSTOMER_NAME,
    TL_LIST_ISSUED_ON,
    TL_LIST_DUE_ON,
    TL_LIST_VALUE_ON,
    TL_LIST_AMOUNT,
    TL_LIST_OPEN_AMOUNT, /* what is left of it */
    TL_LIST_PAID_AMOUNT, /* what came in; where nothing says what is left */
    TL_LIST_BALANCE,     /* of the account, behind a row */
    TL_LIST_DEBIT,
    TL_LIST_CREDIT,
    TL_LIST_CURRENCY,
    TL_LIST_TEXT,
    TL_LIST_IBAN,
    TL_LIST_EMAIL,
    TL_LIST_PHONE,
    TL_LIST_STREET, /* from here to TL_LIST_STATE: an address */
    TL_LIST_POSTCODE,
    TL_LIST_CITY,
    TL_LIST_STATE,                /* in two letters, as in IL */
    TL_LIST_REMINDED_ON,          /* last */
    TL_LIST_REMINDER_LEVEL,       /* how many, or the step of dunning */
    TL_LIST_ROLES,                /* those above are what a suggested mapping uses */
    TL_LIST_KIND = TL_LIST_ROLES, /* invoice, credit memo, payment */
    TL_LIST_STATUS,
    TL_LIST_PAYMENT_STATUS,
    TL_LIST_CLEARED,    /* filled, or "yes", once the row is paid */
    TL_LIST_SIDE,       /* debit or credit, beside amounts without a sign */
    TL_LIST_APPLIES_TO, /* the invoice that a payment or credit is for */
    TL_LIST_LINE_AMOUNT,
    TL_LIST_LINE_DETAIL, /* a product or quantity: rows are line items */
    TL_LIST_AGE,         /* in days */
    TL_LIST_STREET_2,
    TL_LIST_COUNTRY,
    TL_LIST_ALL_ROLES
};

/* What a name says for one role: 100 is the very word, 0 nothing. */
uint32_t tl_role_by_name(enum tl_list_role role, struct tl_bytes name);

/* In the order in which a letter has them. */
enum tl_name_part {
    TL_NAME_FIRST,
    TL_NAME_MIDDLE,
    TL_NAME_LAST,
    TL_NAME_SUFFIX, /* Jr., or a second surname */
    TL_NAME_PARTS,
    TL_NAME_PLAIN = TL_NAME_PARTS, /* just "Name" */
    TL_NAME_NONE
};

/* What a heading such as "Patient Last Name" says. */
struct tl_name_heading {
    enum tl_name_part part;
    char whose[64];   /* its other words: "patient" */
    bool of_customer; /* they mean the one who owes, or there are none */
};
struct tl_name_heading tl_name_heading_of(struct tl_bytes name);

/* A date's heading names what befell a debt or its debtor later, such as a death or a dispute.
 * `by_court`: a discharge is one of these, and not a patient's. */
bool tl_name_is_later_event(struct tl_bytes name, bool by_court);

/* tl_role_key is its name for programs: "due_on". */
const char *tl_role_key(enum tl_list_role role);

/* tl_name_has_word: one of the words, parted by "|", is among those of the name. */
bool tl_name_has_word(struct tl_bytes name, const char *words);
/* tl_name_only_words: the name has a word, and each of its words is a number or one of these. */
bool tl_name_only_words(struct tl_bytes name, const char *words);
/* tl_text_has_phrase: a text of any length has one of the phrases, such as "ch 7|13,bk".  Commas
 * part the phrases, and blanks their consecutive words. */
bool tl_text_has_phrase(struct tl_bytes text, const char *phrases);

#endif
