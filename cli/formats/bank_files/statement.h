/* statement.h -- a bank's file of any format, as lines of one kind
 * (docs/reference/file-formats.md).
 *
 * Reading is strict about money and lenient about the rest.  It needs no node and keeps nothing.
 * The file owns all that it points to; texts are UTF-8 and never NULL.  One thread per file. */
#ifndef TL_BANK_FILES_STATEMENT_H
#define TL_BANK_FILES_STATEMENT_H

#include "tl/entry.h"
#include "tl/entry_words.h"
#include "tl/listener.h"
#include "tl/why.h"

/* Bytes of one field, and of an entry's joined text.  The 9,999 addenda of an ACH entry fit. */
#define TL_BANK_TEXT_MAX (1u << 20)

enum tl_bank_format {
    TL_BANK_CAMT052,
    TL_BANK_CAMT053,
    TL_BANK_CAMT054,
    TL_BANK_MT940,
    TL_BANK_BAI2,
    TL_BANK_OFX,
    TL_BANK_NACHA,
    TL_BANK_PAIN002,
    TL_BANK_X12,
    TL_BANK_LOCKBOX,
    TL_BANK_ADVICE, /* a payer's table */
    TL_BANK_PAYOUT, /* a processor's table of what is in each payout */
    TL_BANK_TABLE   /* CSV or a workbook */
};
/* "camt.053", "MT940", "table" and so on.  The register stores these names. */
const char *tl_bank_format_name(enum tl_bank_format format);

enum tl_bank_line_kind {
    TL_LINE_MONEY,    /* in or out, by the sign */
    TL_LINE_RETURN,   /* the file says that it takes an earlier line back; either sign */
    TL_LINE_CHANGE,   /* a notice of change: no money */
    TL_LINE_REJECTED, /* the bank will not execute a debit, batch or file of ours: no money */
    TL_LINE_ORDER     /* of a file that was meant for the bank: nothing has happened yet */
};

/* What a table's status or type says of a row.  The register does not keep it.  Where cells
 * disagree, the later one here counts. */
enum tl_bank_standing {
    TL_ROW_BOOKED,
    TL_ROW_UNKNOWN,   /* a status that may or may not mean money; it has a doubt */
    TL_ROW_CONTESTED, /* disputed or partly refunded; it has a doubt */
    TL_ROW_GONE,      /* it came, and was refunded or reversed in full; it has a doubt */
    TL_ROW_INTERNAL,  /* a processor holds, releases or converts the member's own money */
    TL_ROW_TRANSFER,  /* from a processor to the member's bank */
    TL_ROW_PENDING,   /* these two are not booked */
    TL_ROW_FAILED
};

/* How the doubt of TL_ROW_UNKNOWN begins. */
#define TL_BANK_UNKNOWN_STATUS "its status "

/* A booked entry.  One whose details add up to it comes as a line for each detail instead. */
struct tl_bank_line {
    size_t statement; /* its place in the file's statements */
    size_t line;      /* of the file, for messages */
    enum tl_bank_line_kind kind;
    enum tl_pay_method method;
    uint32_t currency; /* ISO 4217 */
    int32_t booked_on;
    int32_t value_on;     /* or TL_DATE_NONE */
    int64_t amount_minor; /* into the account: above zero.  An entry's lines add up to it. */
    int64_t entry_minor;  /* of the whole entry, for its identity: gross where a table has it so */
    uint32_t detail;      /* 0: the whole entry; else its position, from 1 */
    /* What the payer sent, or what a return takes back, where the file states it apart from the
     * bank's charges: without a sign, in `currency`.  Otherwise 0. */
    int64_t original_minor;
    /* What the file says that the bank or processor kept of it, which is the member's cost.  Below
     * zero only on money out, where a fee comes back with a refund.  See tl_bank_line_gross. */
    int64_t fee_minor;
    enum tl_bank_standing standing;
    int64_t
        refunded_minor; /* of a contested row, if the file says; the register does not keep it */
    bool has_balance;
    int64_t balance_minor;     /* of the account after the entry, in a table or an MT940 file */
    const char *bank_ref;      /* the bank's own, of the entry */
    const char *our_ref;       /* end-to-end id; NACHA's identification number */
    const char *batch_ref;     /* of the batch or file that we sent */
    const char *trace;         /* NACHA: of the original entry */
    const char *reference;     /* structured, as the payer gave it: RF..., invoice numbers */
    const char *payer;         /* the other party's name, also on a return */
    const char *payer_account; /* the other party's */
    const char *check;         /* the check's number, if it has a field of its own */
    const char *text;          /* all free text */
    const char *plain_text;    /* of a failed row: the same without the words of its status */
    const char *code;          /* of a return, change or rejection: R01, C01, AM04 */
    const char *corrected;     /* of a change: the corrected data, as the file has it */
    const char *stated;        /* what it pays on each invoice, for tl_stated_next; or "" */
    const char *doubt;         /* why a person must look at it, such as an unknown type; or "" */
};

/* What the payer paid, and so what the debt falls by.  Below zero: what is taken back. */
static inline int64_t tl_bank_line_gross(const struct tl_bank_line *line)
{
    return line->amount_minor + line->fee_minor;
}

/* One line of a remittance.  Every source's lines are kept as X12's RMR segments. */
struct tl_stated {
    struct tl_bytes number; /* of an invoice or a credit memo */
    bool memo;
    bool has_amount;
    bool partial; /* the payer calls it a part, and so deducts nothing */
    int64_t paid_minor;
    int64_t deducted_minor;
    struct tl_bytes reason; /* for the deduction, in the payer's words or as X12's code; or empty */
};
/* Takes the next line off `rest`, which may be any text of a bank's.  False: there is none. */
bool tl_stated_next(struct tl_bytes *rest, uint32_t currency, struct tl_stated *out);

/* One account in one currency, for one period. */
struct tl_bank_statement {
    const char *account; /* as the file names it, without blanks; "" if it does not */
    uint32_t currency;   /* 0: it has no entries and states none */
    int32_t from_on;     /* the days it covers, as stated or else by its entries; or TL_DATE_NONE */
    int32_t to_on;
    bool has_opening;
    bool has_closing;
    int64_t opening_minor;
    int64_t closing_minor;
};

/* Of entries, not details. */
struct tl_bank_total {
    uint32_t currency;
    uint64_t booked;
    uint64_t not_booked; /* pending or for information: counted, and otherwise left out */
    int64_t credits_minor;
    int64_t debits_minor; /* without a sign */
};

enum tl_bank_check { TL_CHECK_NONE, TL_CHECK_AGREES, TL_CHECK_DIFFERS };

struct tl_bank_file {
    enum tl_bank_format format;
    struct tl_bank_statement *statement;
    size_t statements;
    struct tl_bank_line *line; /* in the order of the file; oldest first where that can be told */
    size_t lines;
    struct tl_bank_line
        *failed; /* receipts that brought no money, or were withdrawn; in no total */
    size_t failures;
    /* What payments are for, and never money.  The payer's reference is `our_ref`.  A part of a
     * deposit or payout has that one's name as `batch_ref`, and its batch as `detail`.  The day may
     * be TL_DATE_NONE. */
    struct tl_bank_line *advice;
    size_t advices;
    uint64_t layout;             /* of its format, and a table's headings */
    uint64_t heading;            /* tells apart the layouts of tables with invoice numbers; or 0 */
    bool reads_as_advice;        /* its headings are those of advice, and it has no balance */
    bool of_processor;           /* a payment processor's export, and no bank's */
    struct tl_bank_total *total; /* by currency */
    size_t totals;
    enum tl_bank_check balances; /* opening + entries = closing; a table's running balance */
    enum tl_bank_check controls; /* the file's own counts and sums */
    char held[TL_WHY_MAX];       /* why it posts only on a person's word, with the difference */
    struct tl_bank_reading *own; /* the readers' memory */
};

/* What a table with invoice numbers is.  TL_AS_UNKNOWN asks, with the field "kind". */
enum tl_bank_table_kind { TL_AS_STATEMENT, TL_AS_ADVICE, TL_AS_UNKNOWN };

struct tl_bank_file_request {
    enum tl_bank_table_kind kind;
    const char *layout;   /* of a lockbox file: lines of "KEY = FROM-TO"; NULL: the usual one */
    const char *path;     /* also gzipped; can be a pipe */
    const char *sheet;    /* of a workbook; NULL: the one with the table */
    const char *encoding; /* given for this file; may be NULL (intake/encoding.h) */
    const char *usual_encoding; /* of a file that is not UTF-8; may be NULL */
    /* For a file that states none.  Without it: the one that the file's layout implies, and then
     * the usual one. */
    uint32_t currency;
    uint32_t usual_currency;
    /* For a table whose dates can be read in two ways: 'm' or 'd' comes first.  0: not known. */
    char date_order;
    int32_t near_on; /* the business day, which recent entries lie before; 0: not known */
    const char *temp_dir;
    const struct tl_listener *listener;
};

/* tl_bank_file_read recognizes the format and reads the whole file.  Free it also after a failure,
 * which means that the file is refused: `why` names the line and the cause.  TL_ERR_USAGE with the
 * field "currency", "date_order" or "sheet", and any failure with the field "encoding": the request
 * must say.  TL_ERR_LIMIT: docs/reference/limits.md.
 */
TL_MUST_USE enum tl_status tl_bank_file_read(struct tl_bank_file *file,
                                             const struct tl_bank_file_request *request,
                                             struct tl_why *why);
void tl_bank_file_free(struct tl_bank_file *file);

/* Whether the text of money out says that it is a returned payment, and not the fee for one. */
bool tl_bank_says_returned(struct tl_bytes text);

#endif
