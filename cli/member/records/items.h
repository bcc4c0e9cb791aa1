/* items.h -- short-lived data that one server leaves for the others, such as an upload (ADR 135).
 *
 * Items are encrypted, and their names are keyed hashes.  Backups and moves leave them out, and any
 * erasure removes them all.  Failures stay in records->db.  One thread. */
#ifndef TL_RECORDS_ITEMS_H
#define TL_RECORDS_ITEMS_H

#include "records.h"

#include "tl/file.h"
#include "tl/json.h"

#define TL_ITEMS_TABLE "item"

struct tl_item_name {
    const char *kind;
    const char *which;
};

/* These write, in a transaction.  An item replaces one of its name, and ends after `life_s`. */
void tl_item_put(struct tl_records *records, struct tl_item_name name, const struct tl_json *tree,
                 int64_t life_s);
void tl_item_put_bytes(struct tl_records *records, struct tl_item_name name, struct tl_bytes bytes,
                       int64_t life_s);
/* The whole file, without moving its position. */
void tl_item_put_file(struct tl_records *records, struct tl_item_name name, int fd, int64_t life_s);
void tl_item_drop(struct tl_records *records, struct tl_item_name name);
void tl_items_expire(struct tl_records *records);

/* The caller frees the tree.  NULL: there is none. */
struct tl_json *tl_item_get(struct tl_records *records, struct tl_item_name name);
/* False: there is none, or it failed. */
bool tl_item_get_file(struct tl_records *records, struct tl_item_name name, FILE *to);
/* The caller frees `out`, which is empty after false. */
bool tl_item_get_bytes(struct tl_records *records, struct tl_item_name name,
                       struct tl_file_bytes *out);

#endif
