/* schema.h -- all tables and views of a book.
 *
 * Views define each figure once, under a plain name: figures.sql. */
#ifndef TL_BOOK_SCHEMA_H
#define TL_BOOK_SCHEMA_H

#include "table.h"

/* Written into the file; raising it takes a migration in migrations.c. */
#define TL_BOOK_FORMAT 35

/* Finds a customer by one of its account numbers. */
#define TL_BOOK_NUMBER_INDEX "CREATE INDEX IF NOT EXISTS name_number ON name (number);"

/* A customer's cases, without a visit to the table. */
#define TL_BOOK_CUSTOMER_INDEX                                                                     \
    "CREATE INDEX IF NOT EXISTS name_of_customer ON name (customer, case_id);"

/* Leaves that may protect a person.  A query gets the index only with this very condition.  For a
 * list after IN, SQLite would fill a temporary table at each INSERT. */
#define TL_BOOK_PROTECTS                                                                           \
    "(rule = 'engine.person' OR type = 'DECEASED' OR type = 'BANKRUPTCY_FILED' OR"                 \
    " type = 'BANKRUPTCY_DISCHARGED' OR type = 'IDTHEFT_REPORT' OR type = 'IDTHEFT_BLOCK' OR"      \
    " type = 'OPT_OUT' OR type = 'ADDRESS')"
#define TL_BOOK_PROTECTS_INDEX                                                                     \
    "CREATE INDEX IF NOT EXISTS leaf_protects ON leaf (case_id, rule, type) "                      \
    "WHERE " TL_BOOK_PROTECTS ";"

#define TL_BOOK_PLACED_INDEX                                                                       \
    "CREATE INDEX IF NOT EXISTS placement_by_day ON placement (placed_day);"

/* It tells a business from a collector of consumers' debts without reading every debt. */
#define TL_BOOK_CONSUMER_INDEX                                                                     \
    "CREATE INDEX IF NOT EXISTS case_of_consumer ON case_now (debt_class)"                         \
    " WHERE debt_class = 'consumer';"

extern const struct tl_table tl_table_agreement_share;
extern const struct tl_table tl_table_bureau_dispute;

/* figures.sql */
extern const char tl_book_figures[];

/* Ends with NULL.  A case is settled in this order. */
extern const struct tl_table *const tl_book_tables[];

/* In a transaction.  tl_book_tables_make makes all tables and views, and no row. */
void tl_book_tables_make(struct tl_db *db);
void tl_book_declare_keyless(struct tl_db *db);
/* tl_book_restart sets the progress back to the first leaf. */
void tl_book_restart(struct tl_db *db);

/* indexes.c: the large indexes that storing a page does not need.  A file's first build drops them
 * and makes them afterward; without them a query is slower and gives the same.  In a transaction.
 */
void tl_book_indexes_make(struct tl_db *db);
void tl_book_indexes_drop(struct tl_db *db);
/* How many are missing; this needs no transaction. */
size_t tl_book_indexes_missing(struct tl_db *db);
/* tl_book_index_next makes the first one that a file lacks. */
void tl_book_index_next(struct tl_db *db);

#endif
