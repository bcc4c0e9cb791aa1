/* posting.h -- how tables add to the table `posting`, and read the entry behind a decision. */
#ifndef TL_BOOK_POSTING_H
#define TL_BOOK_POSTING_H

#include "table.h"

/* Losses (ADR 100), each on its own day:
 * - kind write_off: below zero; above zero where a list, an undo or earlier money takes it back.
 * - kind recovery: above zero, beside the payment that recovers a loss; below zero beside that
 *   payment's reversal.  The payment's own row has its whole amount.
 * - a credit for goodwill or a waiver keeps its kind, and has this `ref`; so does its undo. */
#define TL_POSTING_FORGIVEN "(forgiven)"
#define TL_POSTING_IS_LOSS  "(kind = 'write_off' OR ref = '" TL_POSTING_FORGIVEN "')"
/* The reference of a deduction's answer begins so.  Its credit is no loss, whatever its reason. */
#define TL_DEDUCTION_PREFIX "deduction-"
bool tl_is_deduction(const char *ref);

/* Of a case and a day: its net balance at the end of that day, without fees and interest. */
#define TL_POSTING_PRINCIPAL_ON                                                                    \
    "SELECT CAST(coalesce(sum(amount_minor), 0) AS BIGINT) FROM posting WHERE case_id = ? AND day" \
    " <= ? AND kind NOT IN ('fee', 'accrual', 'interest') AND (kind <> 'adjustment' OR ref IS "    \
    "NULL)"

struct tl_posting {
    const char *kind;
    int32_t on; /* the day it counts from; none: the leaf's */
    const char *ref;
    int64_t amount_minor; /* the change in the net balance */
    bool loose;           /* the leaf does not state the amount, or not reliably */
};
void tl_book_post(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                  const struct tl_posting *posting);
/* tl_book_post_against takes the kind and day from the last reversal with that reference, if any.
 */
void tl_book_post_against(struct tl_casebook *book, const struct tl_book_leaf *leaf,
                          const struct tl_posting *posting);

/* posting_settle.c: makes a case's postings add up to its record's net balance. */
void tl_book_postings_settle(struct tl_casebook *book, const struct tl_cell *case_id,
                             const struct tl_case *c);

/* values.c: a decision's first input.  If the book lacks it, the members are NULL and none. */
struct tl_book_entry {
    char *type;
    char *ref;
    int32_t on;
    struct tl_json *body;
};
void tl_book_entry_of(struct tl_casebook *book, const struct tl_book_leaf *decision,
                      struct tl_book_entry *entry);
bool tl_book_entry_is(const struct tl_book_entry *entry, const char *type);
void tl_book_entry_free(struct tl_book_entry *entry);

/* With the amounts, a case's balance needs no visit to the table, where its rows lie far apart. */
#define TL_BOOK_POSTING_INDEX                                                                      \
    "CREATE INDEX posting_of_case ON posting (case_id, day, amount_minor, stated_minor, kind);"

#endif
