/* list_moves.h -- gives each of a case's postings the window in which its books enter it. */
#ifndef TL_WORKSPACE_LIST_MOVES_H
#define TL_WORKSPACE_LIST_MOVES_H

#include "payer_books.h"

/* When one of a case's rows was stated. */
struct tl_case_row {
    int32_t on;
    int64_t next_leaf; /* of the ledger then */
    int32_t settled_on;
    bool live;
};

struct tl_case_rows {
    struct tl_case_row *item; /* oldest first */
    size_t count;
    bool is_polled; /* the last one is of a poll that is being recorded */
};

/* Adds the movements of the reading's next account, and sets what it was billed. */
void tl_list_moves_load(struct tl_payer_books *books, const struct tl_case *c,
                        const struct tl_case_rows *rows, struct tl_reading_account *account);

#endif
