/* shelf.h -- a long array of large structs, of which only a few are in use at a time.
 *
 * An item is taken out when it is asked for, and its address holds until tl_shelf_tidy.  That packs
 * the changed ones into a stash (stash.h), without their runs of zeros, and wipes them all.  An
 * item that was never changed is all zeros.
 *
 * So is one that the stash's file does not give back.  Check tl_stash_status of `stash` before
 * anything that depends on the items is stored or shown.  One thread. */
#ifndef TL_SHELF_H
#define TL_SHELF_H

#include "stash.h"

struct tl_shelf {
    struct tl_stash stash;
    size_t words; /* of 8 bytes, in an item */
    struct tl_shelf_slot *slot;
    size_t slots;
    size_t slots_cap;
    struct tl_shelf_taken *taken;
    size_t takens; /* that are in use; the others are zeroed and keep their memory */
    size_t made;
    size_t taken_cap;
    uint8_t *packed;
};

/* `temp_dir` and `memory_bytes` are the stash's. */
struct tl_shelf *tl_shelf_new(size_t item_bytes, const char *temp_dir, size_t memory_bytes);
const void *tl_shelf_get(struct tl_shelf *shelf, size_t index);
void *tl_shelf_edit(struct tl_shelf *shelf, size_t index);
void tl_shelf_tidy(struct tl_shelf *shelf);
/* Accepts NULL. */
void tl_shelf_free(struct tl_shelf *shelf);

#endif
