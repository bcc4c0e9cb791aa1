/* tl/notes.h -- what a node knows of each leaf beside the log.
 *
 * Who wrote an entry stands in its envelope, and who was a party to its case follows from all
 * that came before: both are needed to say who may see a leaf, also years later.  So whoever
 * executes a block notes them with each leaf.  Notes are in no root and nobody is sent them: a
 * member makes its own, and what an older program executed is noted by executing it once more.
 *
 *   log size u64be -> height u64be ‖ time_ms u64be ‖ a note for each leaf of the block
 *   a note         =  author u8 ‖ parties u32be
 *
 *   leaf u64be     -> for it and the leaves after it, TL_STOOD_LEAVES or to the end of the block:
 *                     length u8 ‖ how the leaf's case stood at the end of the day, where the leaf
 * is the last so far that changed it (a record of the contract's).  The first such page begins with
 * its block; one of nothing but zeros is left out.
 *
 * `author`: the member whose key signed an entry; TL_NOTE_NOBODY: a decision.  `parties`: one bit
 * for each member that was a party to the leaf's case before or after it; 0: it stands in no
 * case's history.  Pure. */
#ifndef TL_NOTES_H
#define TL_NOTES_H

#include "tl/chain.h"
#include "tl/limits.h"

#define TL_LEAF_NOTE_BYTES  5u
#define TL_NOTE_NOBODY      0xffu
#define TL_NOTES_HEAD       16u
#define TL_NOTES_BYTES_MAX  (TL_NOTES_HEAD + TL_BLOCK_LEAVES_MAX * TL_LEAF_NOTE_BYTES)
#define TL_STOOD_LEAVES     256u
#define TL_STOOD_PAGE_BYTES (TL_STOOD_LEAVES * (1u + TL_STOOD_BYTES_MAX))
static_assert(TL_MEMBERS_MAX <= 32, "a member has one bit in a note");

struct tl_leaf_note {
    uint8_t author;
    uint32_t parties;
};

/* The notes of one block: leaves from `first` up to, not including, `end`. */
struct tl_notes {
    uint64_t first;
    uint64_t end;
    uint64_t height;
    uint64_t time_ms;
    struct tl_bytes each;
};

/* tl_note_at gives the note of one of their leaves. */
struct tl_leaf_note tl_note_at(const struct tl_notes *notes, uint64_t leaf);
void tl_note_write(uint8_t out[TL_LEAF_NOTE_BYTES], const struct tl_leaf_note *note);

/* tl_chain_notes finds the notes of the final block that has this leaf.  Their bytes live until
 * the next read.  TL_ERR_NOT_FOUND: there are none; then out->first is the next leaf that has one,
 * or the end of the log. */
TL_MUST_USE enum tl_status tl_chain_notes(struct tl_chain *chain, uint64_t leaf,
                                          struct tl_notes *out);

/* The page that was read last; zero to begin with. */
struct tl_stood_page {
    uint64_t first;
    uint64_t end;
    struct tl_bytes of[TL_STOOD_LEAVES];
    uint8_t bytes[TL_STOOD_PAGE_BYTES];
};

/* tl_chain_stood gives what was noted of the case of a leaf of `notes`; empty: nothing.  *out lies
 * in `page`, until the next call with it.  TL_ERR_STORE, TL_ERR_CORRUPT. */
TL_MUST_USE enum tl_status tl_chain_stood(struct tl_chain *chain, const struct tl_notes *notes,
                                          uint64_t leaf, struct tl_stood_page *page,
                                          struct tl_bytes *out);

#endif
