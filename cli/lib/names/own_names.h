/* own_names.h -- what a member calls its cases: its own numbers, and those of its customers.
 *
 * The mappings of its imports have them, the ledger has neither.  They cannot be made anew as a
 * book can, so they lie in a file of their own beside the member's books, one for each ledger,
 * which only its owner can read.  Every book copies what is new there (table_name.c), wherever it
 * lies itself. */
#ifndef TL_OWN_NAMES_H
#define TL_OWN_NAMES_H

#include "tl/hash.h"

#include "db/db.h"

struct tl_own_name {
    struct tl_id case_id;
    struct tl_bytes number;
    struct tl_bytes customer; /* empty: not said, what is known stays */
};

/* tl_own_names_keep writes them down; *fresh counts those that are new or changed. */
TL_MUST_USE enum tl_status tl_own_names_keep(const struct tl_hash *ledger,
                                             const struct tl_own_name *names, size_t count,
                                             uint64_t *fresh, struct tl_why *why);
/* tl_own_file_open gives that file, to be closed with tl_db_close; NULL: it is not there and not to
 * be made.  Table `name` has case_id, number, customer and a place that grows, `source` names the
 * file, and `given` has what letter houses and dialers were given (work/given.h). */
TL_MUST_USE enum tl_status tl_own_file_open(struct tl_db **out, const struct tl_hash *ledger,
                                            bool make, struct tl_why *why);

#endif
