/* private.h -- what only the files of payments/debits share. */
#ifndef TL_PAYMENTS_DEBITS_PRIVATE_H
#define TL_PAYMENTS_DEBITS_PRIVATE_H

#include "autopay/account.h"
#include "autopay/originator.h"
#include "autopay/store.h"

#include "tl/automation.h"
#include "tl/result.h"

/* order.c: a file of debits for the bank.  The same order always gives the same bytes. */

#define TL_ORDER_DEBITS_MAX 100000u
#define TL_ORDER_MINOR_MAX  INT64_C(9999999999) /* what one offsetting credit can state */
#define TL_ORDERS_A_DAY     36u                 /* NACHA tells them apart by a letter or digit */
#define TL_ORDER_ITEM_BYTES 2560u               /* of one debit with a batch of its own */
#define TL_TRACE_SERIALS    10000000

struct tl_order_item {
    struct tl_debit debit;
    struct tl_debit_account account;
    /* Of a new debit: */
    const struct tl_clearance *clearance;
    struct tl_id first;    /* of the debts that it pays */
    int64_t planned_minor; /* for all of them */
    size_t earlier;        /* tl_next_debit.earlier */
};

/* An item is one debt's part of a debit.  The two writers get one for each whole debit.
 *
 * The items of a batch stand together, and have the same day, type and "retry or not".  One serial
 * after each batch is left free for its offsetting credit. */
struct tl_order {
    char id[TL_DEBIT_ID];
    struct tl_originator originator;
    int32_t made_on;
    uint32_t minute; /* of that day */
    uint32_t nth;    /* among the day's files, from 0 */
    struct tl_order_item *item;
    size_t count;
};

/* tl_order_batch gives the end of the batch that begins at `from`, and its sum. */
size_t tl_order_batch(const struct tl_order *order, size_t from, int64_t *sum_minor);
void tl_order_print(struct tl_buf *out, const char *format, ...) TL_PRINTF(2, 3);
void tl_order_nacha(struct tl_buf *out, const struct tl_order *order);
void tl_order_pain008(struct tl_buf *out, const struct tl_order *order);

/* ---- files.c ----
 * A debit file's way to the disk.
 *
 * 1. One transaction stores the file's debits, its path and the hash of its bytes.
 * 2. The file appears, whole.
 * 3. It is noted as written.  Only then are its debits posted.
 * After a crash, the file on the disk tells 1 from 2. */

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

/* tl_order_join sorts new items, and makes those one debit that belong together and have one
 * account: it sets their whole_minor.  tl_debit_file_store calls it too. */
void tl_order_join(struct tl_order *order);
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

/* rows: a debit as a row of a result. */

extern const struct tl_column tl_debit_columns[];
/* A debit without an id is a planned one. */
struct tl_json *tl_debit_row(struct tl_debit_session *d, const struct tl_debit *debit);
/* Only the case, the installment and the amount. */
struct tl_json *tl_debit_row_begin(struct tl_debit_session *d, const struct tl_debit *debit);

#endif
