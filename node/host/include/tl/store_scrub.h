/* tl/store_scrub.h -- finds damage in a RocksDB store (store_rocksdb.h), and reads what is left.
 *
 * RocksDB keeps a checksum with every block of a file, so a damaged byte fails a read and is never
 * returned.  But a running store answers from memory and reads most of its files only when it
 * opens. So a scrub opens the files a second time, as the next start would, and reads every key. */
#ifndef TL_STORE_SCRUB_H
#define TL_STORE_SCRUB_H

#include "tl/store.h"
#include "tl/why.h"

#include <string.h>

/* Whether RocksDB's words say that stored bytes are wrong or unreadable.  A failed write is not
 * damage, and neither is a table of a newer RocksDB. */
static inline bool tl_store_damage_is_named(const char *text)
{
    if (strstr(text, "unsupported format_version") != NULL)
        return false;
    if (strstr(text, "No such file") != NULL)
        return strstr(text, "MANIFEST") != NULL || strstr(text, ".sst") != NULL;
    return strstr(text, "Corruption") != NULL || strstr(text, "While pread") != NULL;
}

/* From now on the store adds one to *count, on its owner's thread, for each call that damage fails.
 */
void tl_store_count_damage(struct tl_store *store, uint64_t *count);

struct tl_store_scrub;

/* The scrub borrows the store, and may be used on another thread.  NULL: no memory. */
struct tl_store_scrub *tl_store_scrub_new(struct tl_store *store);
/* NULL is fine. */
void tl_store_scrub_free(struct tl_store_scrub *scrub);

/* What one step of a scrub did. */
struct tl_scrubbed {
    uint64_t bytes;
    uint32_t repaired; /* damaged items that a copy on this machine has replaced */
    bool over;         /* the pass has ended, and the next step begins another */
};

/* tl_store_scrub_step reads some more.  It repairs a damaged write-ahead log from the store's
 * memory.  TL_ERR_CORRUPT: there is other damage, which ends the pass.  TL_ERR_STORE: the step
 * failed for another reason, and the next one repeats it. */
TL_MUST_USE enum tl_status tl_store_scrub_step(struct tl_store_scrub *scrub,
                                               struct tl_scrubbed *out, struct tl_why *why);

/* tl_store_salvage opens a damaged store only to read the keys that are not derived (keys.h); close
 * it with tl_store_rocksdb_close.  If *whole is false, it had to pass over damage, and a key that
 * is not found may have been there.  NULL: nothing can be read. */
struct tl_store *tl_store_salvage(const char *path, bool *whole);

/* Whether the disk of the store in `path` has room for a second one of its size. */
bool tl_store_has_room_for_copy(const char *path);

#endif
