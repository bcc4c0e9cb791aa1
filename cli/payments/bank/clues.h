/* clues.h -- what a bank line says about whose money it is.  No I/O. */
#ifndef TL_BANK_CLUES_H
#define TL_BANK_CLUES_H

#include "bank_files/statement.h"
#include "debts.h"

#define TL_CLUE_OPTIONS  8u
#define TL_CLUE_MENTIONS 400u
#define TL_CLUE_PAYERS   8u

/* One number in the text, and the debts that it can mean. */
struct tl_mention {
    uint32_t option[TL_CLUE_OPTIONS];
    uint32_t options;
    bool strong;    /* written as an invoice number, and so no other number by chance */
    bool reference; /* one of ours, with its check digits */
    bool stated;    /* the payer says what it pays on it: */
    bool partial;
    int64_t paid_minor;
    int64_t deducted_minor;
};

struct tl_payer {
    uint32_t party;
    const char *called; /* the name's key that matched; "" for a confirmed payer */
};

struct tl_clues {
    struct tl_mention mention[TL_CLUE_MENTIONS];
    size_t mentions;
    struct tl_payer payer[TL_CLUE_PAYERS];
    size_t payers;
    size_t stated;         /* amounts */
    int64_t claimed_minor; /* what lines take off under the payer's own numbers, as a debit memo */
    bool own_money;        /* it reads like interest, a loan or a transfer between own accounts */
    bool nameless;         /* it has only the words that banks have for any deposit */
    bool refund;           /* it has "refund" or a word like it */
    bool named;            /* a customer's own name, not only a confirmed payer */
    bool cut_name;         /* the text has only the beginning of that name */
    bool crowded;          /* more customers have the name than `payer` holds */
    bool strong;           /* it has a strong mention */
    bool strangers;        /* it names an invoice that the member does not have, or is too long */
    bool too_long;         /* only the beginning of its text was read */
    bool from_agency;      /* the matching sets it afterward */
};

void tl_clues_find(struct tl_clues *clues, const struct tl_bank_debts *d,
                   const struct tl_bank_line *line);
/* The line has lines of a remittance, in its own field or in its text. */
bool tl_clues_has_lines(const struct tl_bank_line *line);
/* The text names the debt's customer, or a payer who was confirmed for it. */
bool tl_clues_name(const struct tl_clues *clues, const struct tl_bank_debt *debt);
/* It has "John B Smith" for a debt of "John A. Smith". */
bool tl_clues_other_initial(const struct tl_bank_line *line, const struct tl_bank_debt *debt);
/* The text says that money comes back, and not only in the name of the debt's customer. */
bool tl_clues_refund(const struct tl_clues *clues, const struct tl_bank_line *line,
                     const struct tl_bank_debt *debt);
/* From its own field, or else from the text.  0: the line has none. */
uint64_t tl_clues_check_number(const struct tl_bank_line *line);
/* It has the name of a payment processor, or a bank's word for card takings. */
bool tl_clues_processor(const struct tl_bank_line *line);
bool tl_clues_mention(const struct tl_clues *clues, uint32_t debt);
/* A customer number can cover several people, as for one-time buyers. */
bool tl_payer_has(const struct tl_payer *payer, const struct tl_bank_debt *debt);
/* Of a parent and its jobs: the name that matched is that of the debt's own customer. */
bool tl_payer_is(const struct tl_payer *payer, const struct tl_bank_debt *debt);
/* The line has the debt's number, which another creditor's debt or one that has left the agency has
 * too, and no name or payment reference tells them apart. */
bool tl_clues_shared(const struct tl_clues *clues, const struct tl_bank_debts *d, uint32_t debt);

#endif
