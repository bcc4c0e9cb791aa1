/* rows.h -- how pages, the past of a case and its record come into the tables. */
#ifndef TL_BOOK_ROWS_H
#define TL_BOOK_ROWS_H

#include "casebook.h"

struct tl_account;
struct tl_case;

/* Cases whose rows have to be made anew: a leaf has turned out to be void. */
struct tl_book_anew {
    struct tl_id id[TL_FEED_LEAVES_MAX];
    size_t count;
};

void tl_book_put_page(struct tl_casebook *book, struct tl_list fed, struct tl_book_anew *anew);
/* tl_book_put_past takes a leaf of a case that came later; tl_book_make_anew follows the last. */
void tl_book_put_past(struct tl_casebook *book, const struct tl_feed_leaf *leaf);
void tl_book_make_anew(struct tl_casebook *book, const struct tl_id *id);

/* count.c: a transaction, which is to end when tl_book_long says so: others wait for it. */
void tl_book_begin(struct tl_casebook *book);
bool tl_book_long(const struct tl_casebook *book);

/* table_case.c: a case's record, of which nothing is read yet. */
void tl_book_put_case(struct tl_casebook *book, const struct tl_case_item *item);
/* Of a case that went on before the book had its record, money needs this much. */
void tl_book_put_currency(struct tl_casebook *book, const struct tl_cell *id, uint16_t currency);
/* tl_book_much: while it is true many pages bring the same records. */
void tl_book_much(struct tl_casebook *book, bool much);
void tl_book_put_count(struct tl_casebook *book, const struct tl_cell *id, const struct tl_case *c);
/* count.c: tl_book_count works out what follows from the records of cases that changed, and what is
 * owed as of the last day that is over. */
TL_MUST_USE enum tl_status tl_book_count(struct tl_casebook *book, struct tl_why *why);

/* table_account.c: tl_book_accounts renews the accounts if the ledger has grown since; *level is
 * false when it grows meanwhile, and the book has to follow first. */
TL_MUST_USE enum tl_status tl_book_accounts(struct tl_casebook *book, bool *level,
                                            struct tl_why *why);
/* False: its sums are longer than a number of the book.  After the last tl_book_end_accounts says
 * as of when they are; where they are not all there, the book has none. */
bool tl_book_put_account(struct tl_casebook *book, const struct tl_account *account);
void tl_book_end_accounts(struct tl_casebook *book, bool whole);

/* again.c: tl_book_look_again asks for the records of cases that changed without a leaf. */
TL_MUST_USE enum tl_status tl_book_look_again(struct tl_casebook *book, struct tl_why *why);

/* past.c: what happened to a case before it came to the member. */
TL_MUST_USE enum tl_status tl_book_past(struct tl_casebook *book, const struct tl_id *id,
                                        uint64_t below, struct tl_why *why);

#endif
