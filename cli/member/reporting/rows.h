/* rows.h -- how pages, the past of a case and its record come into the tables. */
#ifndef TL_BOOK_ROWS_H
#define TL_BOOK_ROWS_H

#include "casebook.h"

struct tl_account;
struct tl_case;
struct tl_table;

/* Cases whose rows have to be made anew: a leaf has turned out to be void. */
struct tl_book_anew {
    struct tl_id id[TL_FEED_LEAVES_MAX];
    size_t count;
};

void tl_book_put_page(struct tl_casebook *book, struct tl_list fed, struct tl_book_anew *anew);
/* tl_book_put_past takes a leaf of a case that came later; tl_book_make_anew follows the last. */
void tl_book_put_past(struct tl_casebook *book, const struct tl_feed_leaf *leaf);
void tl_book_make_anew(struct tl_casebook *book, const struct tl_id *id);
/* tl_book_fill gives all stored leaves, in order, to these tables (NULL ends the list). */
void tl_book_fill(struct tl_casebook *book, const struct tl_table *const *tables);

/* tl_book_has_leaf: the book has this leaf, from the same block. */
bool tl_book_has_leaf(struct tl_casebook *book, const struct tl_feed_leaf *fed);

/* follow.c: tl_book_follow brings the book up to date, after tl_book_compare. */
TL_MUST_USE enum tl_status tl_book_follow(struct tl_casebook *book, struct tl_why *why);

/* values.c: tl_book_keep copies a part of the node's answer; tl_book_drop frees the copy. */
struct tl_bytes tl_book_keep(struct tl_bytes bytes);
void tl_book_drop(struct tl_bytes kept);

/* table_case.c: a case's record as of book->height.  It gives the number after the last leaf that
 * the record includes; 0: the book just got the same record; UINT64_MAX: it is the member's no
 * more, and nothing says since when. */
uint64_t tl_book_put_case(struct tl_casebook *book, const struct tl_case_item *item);
/* The whole row of a case whose policy the book has. */
void tl_book_put_row(struct tl_casebook *book, const struct tl_cell *id, const struct tl_case *c,
                     struct tl_bytes record, uint64_t height);
/* The columns that change with the day. */
void tl_book_put_count(struct tl_casebook *book, const struct tl_cell *id, const struct tl_case *c);
/* Of a case that went on before the book had its record, money needs this much. */
void tl_book_put_currency(struct tl_casebook *book, const struct tl_cell *id, uint16_t currency);

/* in_order.c: tl_book_put_in_order stores the node's cases until the transaction is long.  It
 * raises *needed as tl_book_look_again does.  After a failure, the caller rolls back. */
TL_MUST_USE enum tl_status tl_book_put_in_order(struct tl_casebook *book, uint64_t *needed,
                                                struct tl_why *why);

/* seen_cases.c: tl_book_much prepares for a large update with about so many records of cases; 0
 * ends it. Meanwhile the other two say whether they were asked the same before, and may forget. */
void tl_book_much(struct tl_casebook *book, uint64_t records);
bool tl_book_had_record(struct tl_casebook *book, const struct tl_case_item *item);
bool tl_book_had_currency(struct tl_casebook *book, const struct tl_id *id);

/* count.c: tl_book_index makes the indexes that a first build has put off (schema.h). */
TL_MUST_USE enum tl_status tl_book_index(struct tl_casebook *book, struct tl_why *why);
/* tl_book_count works out what follows from the records of cases that changed, and what is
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

/* again.c: tl_book_look_again asks for the records of cases that changed without a leaf.  It raises
 * *needed to the number after the last leaf that they include. */
TL_MUST_USE enum tl_status tl_book_look_again(struct tl_casebook *book, uint64_t *needed,
                                              struct tl_why *why);

/* past.c: what happened to a case before it came to the member.  It is read into one that is
 * zeroed, outside a transaction, and put in one. */
struct tl_book_past {
    struct tl_leaf_item *leaf;
    size_t count;
    size_t cap;
    size_t bytes;
};
TL_MUST_USE enum tl_status tl_book_past_read(struct tl_casebook *book, const struct tl_id *id,
                                             struct tl_book_past *past, struct tl_why *why);
void tl_book_past_put(struct tl_casebook *book, const struct tl_id *id,
                      const struct tl_book_past *past);
void tl_book_past_free(struct tl_book_past *past);

#endif
