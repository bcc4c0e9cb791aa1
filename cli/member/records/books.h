/* books.h -- the reporting databases that copy labels, which an erasure must reach.
 *
 * The default ones lie in the records' folder.  The records list those that users named, each with
 * the place of the last erasure that it has carried out. */
#ifndef TL_RECORDS_BOOKS_H
#define TL_RECORDS_BOOKS_H

#include "records.h"

#include "tl/file.h"

/* tl_books_copy gives a reporting database the labels that it lacks, and deletes those that were
 * erased.  `named` is its location, unless it is a default one.  It is listed before it gets any.
 * Many labels take the memory and threads of tl_db_much, which is off afterward. */
TL_MUST_USE enum tl_status tl_books_copy(struct tl_records *records, struct tl_db *book,
                                         const char *named, struct tl_why *why);
/* tl_books_erase removes erased labels from the reporting databases in `folder` (NULL: none) and
 * from those listed.  It fails, with the field "unreachable", at the first that it cannot clean;
 * with `give_up` it takes those off the list instead. */
TL_MUST_USE enum tl_status tl_books_erase(struct tl_records *records, const char *folder,
                                          bool give_up, struct tl_why *why);
/* Code that deletes a book's account numbers calls this too (reporting/stored_figures.h). */
void tl_books_drop_figures(struct tl_db *book);

/* Whether a folder's file is a default reporting database, and no link to one.  It writes the path.
 */
bool tl_books_path(char path[TL_PATH_MAX], const char *folder, const char *name);
/* Copies an SQLite database into a folder, whole or not at all.  `owner` may be NULL. */
TL_MUST_USE enum tl_status tl_books_clone(struct tl_db *book, const char *folder, const char *name,
                                          const struct tl_pubkey *owner, struct tl_why *why);

#endif
