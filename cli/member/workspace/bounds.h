/* bounds.h -- the least and the most that a customer can owe, and what only staff can settle.
 *
 * A list gives balances, and different histories give the same balance.  So the ledger's balance is
 * an estimate, and an act relies on the bound that is safe for it (ADR 198).  list_reading.h has
 * the arithmetic.  Failures stay in the handles of the two databases.  One thread. */
#ifndef TL_WORKSPACE_BOUNDS_H
#define TL_WORKSPACE_BOUNDS_H

#include "position.h"

#include "list_reading.h"

/* Amounts are net balances, before the payer's credit covers anything, and below zero for credit.
 * `likely_minor` is the ledger's.  All three are equal where no list or connection has the debt. */
struct tl_debt_bounds {
    struct tl_bounds debt;  /* it may be asked for if its least equals its likely */
    struct tl_bounds payer; /* over all debts of that payer, owner and currency */
    int32_t doubt_on;       /* the day of the oldest entry in doubt that lowers `debt`; or none */
    int32_t payer_doubt_on; /* the same for `payer` */
    bool asked;             /* a question about this debt is open */
    bool payer_asked;
};
struct tl_debt_bounds tl_bounds_of(struct tl_positions *all, const struct tl_id *case_id);

/* Selects the oldest row of a case's outbox (records/books_outbox.h) that TL_ASK_COPY is about. */
#define TL_BOOKS_COPY_OF_CASE                                                                      \
    "SELECT o.* FROM books_outbox o JOIN books_marked k ON k.name = o.name AND k.stem = o.stem"    \
    " WHERE o.case_id = ? AND k.turn = -2 AND k.id NOT LIKE 'charge %' ORDER BY o.day, o.stem"

/* An open question, as the last list or payment left it. */
struct tl_books_question {
    struct tl_id case_id;
    enum tl_books_ask kind;
    int64_t minor;       /* the money in question, above zero */
    int32_t on;          /* its day; of several, the first */
    int64_t books_minor; /* what the books have open on that invoice */
    int32_t list_on;     /* as of this day */
    int32_t since_on;    /* when it was first asked */
};
struct tl_books_questions {
    struct tl_books_question *item; /* oldest first; tl_mem_free */
    size_t count;
    size_t cap;
};
/* Of one debt, or of all if `case_id` is NULL.  A habit is listed once for each source. */
struct tl_books_questions tl_books_questions_of(struct tl_records *records,
                                                const struct tl_id *case_id);

/* These two are for a payer whose books were just read (payer_books.h).  The second stores its
 * questions and doubts, in a transaction.  It adds to `doubted`, which the next function gives. */
struct tl_payer_books;
struct tl_bounds tl_payer_books_bounds(const struct tl_payer_books *books, size_t place,
                                       int64_t net_minor);
void tl_books_questions_keep(const struct tl_payer_books *books, struct tl_json *doubted);
/* The caller gets an object with a member for each case that has a question or a doubt. */
struct tl_json *tl_books_doubted_cases(struct tl_records *records);

#endif
