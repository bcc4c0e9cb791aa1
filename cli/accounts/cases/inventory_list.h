/* inventory_list.h -- what is placed between two members, as one of them has it.
 *
 * Each party keeps its own list: case and balance, out of its own system, as a CSV.
 * It is stated on the ledger in INVENTORY_RECON entries (tl/law_entries.h): each says
 * how many cases the whole list has, what is owed on them and its root, and carries
 * some of its rows, which the contract compares with its own cases.  A list that fits
 * goes in one entry, and then the contract works out total and root itself.
 *
 * The ledger's list is made of its cases (scan.h), so that two lists can be laid side
 * by side: the contract only sees the rows it is given, not those that are missing.
 *
 * Lists are in order of case, each case once.  Ownership: tl_inventory_list_free.  One
 * thread. */
#ifndef TL_INVENTORY_LIST_H
#define TL_INVENTORY_LIST_H

#include "tl/entry.h"
#include "tl/listener.h"
#include "tl/why.h"

struct tl_inventory_item {
    struct tl_inventory_row row;
    size_t line; /* of the file it stands in; 0: none */
};

struct tl_inventory_list {
    struct tl_inventory_item *item;
    size_t count;
    size_t cap;
    int64_t total_minor;
};

/* tl_inventory_list_read reads a table (intake/table.h) with the columns `case`, and
 * `balance` as people write amounts, with so many decimals, or `owed_minor` in minor units,
 * as tally writes its tables.  Other columns are left alone.  `map`: the
 * mapping by which cases are named, or NULL for ids.  A row that cannot be read fails
 * the whole list, with its line in *why: a list with holes would be another statement. */
struct tl_workspace;
struct tl_inventory_file {
    const char *path;
    const char *sheet; /* of a workbook, or NULL */
    const char *map;
    uint32_t decimals;
    const char *temp_dir; /* for a file that comes through a pipe */
    const struct tl_listener *listener;
    struct tl_workspace *ws; /* for a mapping without a salt */
};
TL_MUST_USE enum tl_status tl_inventory_list_read(struct tl_inventory_list *list,
                                                  const struct tl_inventory_file *file,
                                                  struct tl_why *why);
/* tl_inventory_list_add puts a row behind the others.  TL_ERR_RANGE: it is below zero, or
 * the total would not fit. */
TL_MUST_USE enum tl_status tl_inventory_list_add(struct tl_inventory_list *list,
                                                 const struct tl_inventory_item *item);
void tl_inventory_list_free(struct tl_inventory_list *list);

/* tl_inventory_list_sum sets what an entry says of the whole list: cases, total, root. */
void tl_inventory_list_sum(const struct tl_inventory_list *list, struct tl_body_inventory *body);
/* tl_inventory_list_rows gives an entry the rows from `from` on, as many as it takes, and
 * says how many; `out` keeps them (TL_INVENTORY_ROWS_BYTES). */
#define TL_INVENTORY_ROWS_BYTES ((size_t)TL_INVENTORY_ROWS_MAX * 40u)
size_t tl_inventory_list_rows(const struct tl_inventory_list *list, size_t from,
                              struct tl_body_inventory *body, struct tl_buf *out);

/* Two lists side by side: tl_inventory_pair_next steps to the next case that either has.
 * What a list does not have is NULL.  Begins with a and b set and all else zero. */
struct tl_inventory_pair {
    const struct tl_inventory_list *a;
    const struct tl_inventory_list *b;
    size_t next_a;
    size_t next_b;
    const struct tl_inventory_item *in_a;
    const struct tl_inventory_item *in_b;
};
bool tl_inventory_pair_next(struct tl_inventory_pair *pair);

#endif
