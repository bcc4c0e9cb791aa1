/* schema.h -- all tables and views of a book.
 *
 * Views define each figure once, under a plain name: figures.sql. */
#ifndef TL_BOOK_SCHEMA_H
#define TL_BOOK_SCHEMA_H

#include "table.h"

/* Written into the file; a book of another format is made anew. */
#define TL_BOOK_FORMAT 12

/* figures.sql */
extern const char tl_book_figures[];

/* Ends with NULL.  A case is settled in this order. */
extern const struct tl_table *const tl_book_tables[];

#endif
