/* schema.h -- all tables and views of a book.
 *
 * Views define each figure once, under a plain name: figures.sql. */
#ifndef TL_BOOK_SCHEMA_H
#define TL_BOOK_SCHEMA_H

#include "table.h"

/* Written into the file; a book of another format is made anew, unless it can be upgraded. */
#define TL_BOOK_FORMAT       19
#define TL_BOOK_FORMAT_0_2_0 12

/* Finds a customer by one of its account numbers. */
#define TL_BOOK_NUMBER_INDEX "CREATE INDEX IF NOT EXISTS name_number ON name (number);"

/* For tl/case_list.h.  Each order has the columns of the filters, so that a rare match costs no
 * visit to the table.  Only that list says `party = 1`, so no other query's plan changes. */
#define TL_BOOK_LIST_FILTERS "case_id, undone, ended, stage, holder, currency, strategy"
#define TL_BOOK_LIST_INDEXES                                                                       \
    "CREATE INDEX IF NOT EXISTS case_by_owed ON case_now (owed_minor, " TL_BOOK_LIST_FILTERS       \
    ", days_past_due) WHERE party = 1;"                                                            \
    "CREATE INDEX IF NOT EXISTS case_by_days ON case_now (days_past_due, " TL_BOOK_LIST_FILTERS    \
    ") WHERE party = 1;"                                                                           \
    "CREATE INDEX IF NOT EXISTS case_by_stage ON case_now (stage, owed_minor, case_id) WHERE"      \
    " party = 1;"                                                                                  \
    "CREATE INDEX IF NOT EXISTS placement_by_day ON placement (placed_day);"

/* figures.sql */
extern const char tl_book_figures[];

/* Ends with NULL.  A case is settled in this order. */
extern const struct tl_table *const tl_book_tables[];

/* In a transaction.  tl_book_tables_make makes all tables and views, and no row. */
void tl_book_tables_make(struct tl_db *db);
void tl_book_declare_keyless(struct tl_db *db);
/* upgrade.c: tl_book_upgrade takes a book of 0.2.0 or later to this format.  It drops nothing. */
void tl_book_upgrade(struct tl_casebook *book, int64_t from);
/* tl_book_restart sets the progress back to the first leaf. */
void tl_book_restart(struct tl_db *db);

#endif
