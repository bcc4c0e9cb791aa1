/* files.h -- a debit file's way to the disk.
 *
 * 1. One transaction stores the file's debits, its path and the hash of its bytes.
 * 2. The file appears, whole.
 * 3. It is noted as written.  Only then are its debits posted.
 * After a crash, the file on the disk tells 1 from 2. */
#ifndef TL_DEBITS_FILES_H
#define TL_DEBITS_FILES_H

#include "order.h"

struct tl_debit_file {
    struct tl_order order; /* without items */
    char path[TL_PATH_MAX];
    struct tl_hash digest;
    bool written;
};

struct tl_debit_files {
    struct tl_debit_file *item; /* tl_mem_free */
    size_t count;
    size_t cap;
};

/* Those that meet an SQL condition on the table debit_file with one value, oldest first. */
struct tl_debit_files tl_debit_files_where(struct tl_debit_session *d, const char *condition,
                                           struct tl_cell value);
/* tl_debit_files_find does step 3 for files that are on the disk. */
void tl_debit_files_find(struct tl_debit_session *d);
void tl_debit_file_path(char out[TL_PATH_MAX], struct tl_debit_session *d, const char *folder,
                        const struct tl_order *order);

/* tl_debit_file_store is step 1, in the caller's transaction.  It sorts and numbers the items, each
 * of which needs its clearance. */
void tl_debit_file_store(struct tl_debit_session *d, struct tl_order *order, const char *folder);
/* tl_debit_file_write is steps 2 and 3, for a stored order with its items. */
void tl_debit_file_write(struct tl_debit_session *d, const struct tl_order *order,
                         const char *folder);
/* tl_debit_file_again does the same with the accounts that the vault has now.  TL_ERR_CONFLICT:
 * the bytes would not be the same.  Only a copy of a written file needs no clearance. */
void tl_debit_file_again(struct tl_debit_session *d, const struct tl_debit_file *file,
                         const char *folder, const struct tl_clearance *clearance);
/* The same into a stream, without steps 2 and 3.  `cases` gets the id of each debit's debt. */
void tl_debit_file_stream(struct tl_debit_session *d, const struct tl_debit_file *file, FILE *to,
                          struct tl_json *cases);
void tl_order_free(struct tl_order *order);

#endif
