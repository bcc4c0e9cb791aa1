/* headings.h -- finds the columns of a table by their headings.
 *
 * heading_table.c has the words for each kind of table.  The finder never chooses between two
 * columns that are equally good: it reports the rival, and the reader refuses or compares them.
 * Lists of open items weigh a column's values too (column_role.h, lists/columns.c).  Pure. */
#ifndef TL_MAPPING_HEADINGS_H
#define TL_MAPPING_HEADINGS_H

#include "base/csv_rows.h"
#include "base/currency.h"

/* ---- the kinds of tables, and the roles of their columns ---- */

enum tl_heading_kind {
    TL_OF_BANK,
    TL_OF_BANK_EXTRAS,
    TL_OF_ADVICE,
    TL_OF_PAYOUT, /* it has the roles of advice */
    TL_OF_RESULTS,
    TL_OF_SCRUB,
    TL_OF_PAST_INVOICES,
    TL_OF_PAYMENTS, /* that an agency received */
    TL_HEADING_KINDS
};

enum tl_bank_role {
    TL_BANK_UNKNOWN, /* its words are text, its numbers are left out */
    TL_BANK_BOOKED_ON,
    TL_BANK_VALUE_ON,
    TL_BANK_AMOUNT,
    TL_BANK_DEBIT,
    TL_BANK_CREDIT,
    TL_BANK_BALANCE,
    TL_BANK_ORIGINAL,
    TL_BANK_CURRENCY,
    TL_BANK_SIDE,
    TL_BANK_TYPE,
    TL_BANK_STATUS,
    TL_BANK_ACCOUNT,
    TL_BANK_PARTY,
    TL_BANK_SENDER,
    TL_BANK_RECEIVER,
    TL_BANK_PARTY_ACCOUNT,
    TL_BANK_BANK_REF,
    TL_BANK_OUR_REF,
    TL_BANK_BATCH_REF,
    TL_BANK_REFERENCE,
    TL_BANK_CHECK,
    TL_BANK_RETURN_CODE,
    TL_BANK_TEXT,
    TL_BANK_IGNORED,
    TL_BANK_OF_INVOICES, /* no bank's file has it */
    TL_BANK_ROLES
};

/* Columns that are read beside their role. */
enum tl_bank_extra {
    TL_BANK_FEE,
    TL_BANK_FEE_CURRENCY,
    TL_BANK_GROSS,
    TL_BANK_NET,
    TL_BANK_REFUNDED,
    TL_BANK_CAPTURED,
    TL_BANK_DISPUTE,
    TL_BANK_OUTCOME, /* a status */
    TL_BANK_IMPACT,  /* on the balance */
    TL_BANK_EVENT,   /* a type */
    TL_BANK_EXTRAS
};

enum tl_advice_role {
    TL_ADVICE_PAYER, /* those up to the total are of a whole payment */
    TL_ADVICE_REFERENCE,
    TL_ADVICE_DAY,
    TL_ADVICE_CURRENCY,
    TL_ADVICE_TOTAL,
    TL_ADVICE_INVOICE,
    TL_ADVICE_PAID,
    TL_ADVICE_BILLED,
    TL_ADVICE_DEDUCTED,
    TL_ADVICE_REASON, /* of the deduction */
    TL_ADVICE_PAYOUT,
    TL_ADVICE_FEE,
    TL_ADVICE_NET,
    TL_ADVICE_CATEGORY,
    TL_ADVICE_PAYER_KEY, /* no file has it: it is equal in rows that have one payer */
    TL_ADVICE_CELLS,
    /* These only tell what kind of table it is. */
    TL_ADVICE_SURELY_INVOICE = TL_ADVICE_CELLS,
    TL_ADVICE_SURELY_PAID,
    TL_ADVICE_STILL_OPEN,
    TL_ADVICE_BALANCE_ID,
    TL_ADVICE_ROLES
};

enum tl_result_role {
    TL_AT_REFERENCE,
    TL_AT_RESULT,
    TL_AT_DATE,
    TL_AT_TIME,
    TL_RESULT_COLUMNS, /* an option can name those above */
    TL_AT_PROMISE_AMOUNT = TL_RESULT_COLUMNS,
    TL_AT_PROMISE_DATE,
    TL_RESULT_ROLES
};
#define TL_RETURNED_WORDS "returned|undeliverable|bounced"
#define TL_SENDING_WORDS  "sent|send|mailed|mailing|posted"

/* Those of a scrub are known by their keys. */
#define TL_SCRUB_ROLES 33u

enum tl_past_role {
    TL_PAST_ISSUED,
    TL_PAST_DUE,
    TL_PAST_PAID,
    TL_PAST_AMOUNT,
    TL_PAST_CUSTOMER,
    TL_PAST_CURRENCY,
    TL_PAST_ROLES
};

enum tl_paid_role {
    TL_PAID_DATE,
    TL_PAID_AMOUNT,
    TL_PAID_KIND,
    TL_PAID_METHOD,
    TL_PAID_REFERENCE,
    TL_PAID_ACCOUNT,
    TL_PAID_CURRENCY,
    TL_PAID_ROLES
};

/* ---- one heading ---- */

#define TL_HEADING_ROLES TL_SCRUB_ROLES /* the most that a kind has */
#define TL_NO_ROLE       UINT32_MAX
#define TL_RANK_HINTED   (UINT32_MAX / 2u) /* the last names rank below it */
#define TL_HEADING_TEXT  129u

struct tl_heading {
    uint32_t role; /* or TL_NO_ROLE */
    uint32_t rank; /* lower is better */
    bool doubtful; /* it also has words that are not known */
};
struct tl_heading tl_heading_read(enum tl_heading_kind kind, struct tl_bytes heading);
/* What messages and options call a role. */
const char *tl_heading_key(enum tl_heading_kind kind, uint32_t role);
/* The heading as it is compared with names: folded, and without its currency.  Gives `out`. */
const char *tl_heading_words(char out[TL_HEADING_TEXT], struct tl_bytes heading);
/* The currency that a heading such as "Amount (€)" names, or NULL.  A reader of amounts must ask,
 * because the heading has its role with any currency. */
const struct tl_currency *tl_heading_currency(struct tl_bytes heading);
/* Writes a text as lowercase words without accents, with one blank between them, and gives their
 * length.  `out` needs room for the text and a terminator. */
size_t tl_words_fold(char *out, struct tl_bytes text);

/* ---- a row of them ---- */

#define TL_NO_COLUMN SIZE_MAX

struct tl_headings {
    struct {
        size_t column; /* the first of the best ones, or TL_NO_COLUMN */
        size_t rival;  /* another that is as good, or TL_NO_COLUMN */
        uint32_t rank;
        bool sure; /* one of them is not doubtful */
    } of[TL_HEADING_ROLES];
    size_t roles; /* that have a column */
    size_t known; /* columns that have a role */
};
struct tl_headings tl_headings_read(enum tl_heading_kind kind, const struct tl_csv_row *row);
/* For a reader that corrects what headings say: it begins with none, and adds each. */
struct tl_headings tl_headings_empty(void);
void tl_headings_add(struct tl_headings *header, size_t column, struct tl_heading heading);

static inline bool tl_headings_has(const struct tl_headings *header, uint32_t role)
{
    return header->of[role].column != TL_NO_COLUMN;
}

#endif
