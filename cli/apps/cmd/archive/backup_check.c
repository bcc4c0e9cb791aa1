/* Reads a whole store, and compares its state with its buckets.  See private.h. */
#include "private.h"

#include "tl/hash.h"
#include "tl/statemap.h"

/* The state and the buckets have the same pairs in different orders, so their hashes cancel out. */
static void toggle(struct tl_hash *rest, const uint8_t pair[TL_STATE_PAIR_BYTES])
{
    struct tl_hash hash;

    tl_hash_domain(&hash, "state pair", tl_bytes(pair, TL_STATE_PAIR_BYTES));
    for (size_t i = 0; i < TL_HASH_BYTES; i++)
        rest->b[i] ^= hash.b[i];
}

static bool take_value(void *rest, struct tl_bytes key, struct tl_bytes value)
{
    uint8_t pair[TL_STATE_PAIR_BYTES];

    if (key.len > 0 && key.ptr[0] < TL_STATE_KEY_PLAIN) {
        tl_state_pair_of(pair, key, value);
        toggle(rest, pair);
    }
    return true;
}

/* Opening the ledger has compared the buckets with the state root. */
static bool take_bucket(void *rest, struct tl_bytes key, struct tl_bytes pairs)
{
    (void)key;
    for (size_t at = 0; at + TL_STATE_PAIR_BYTES <= pairs.len; at += TL_STATE_PAIR_BYTES)
        toggle(rest, pairs.ptr + at);
    return true;
}

static enum tl_status damaged(const char *cause, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_CORRUPT,
                      "its ledger is damaged; keep the earlier backups, and see "
                      "docs/operate/repair.md (%s)",
                      cause);
}

enum tl_status tl_full_backup_check(const struct tl_stopped *ledger, struct tl_why *why)
{
    struct tl_store *store = ledger->store;
    struct tl_hash rest = {{0}};
    enum tl_status status = tl_store_scan(store, TL_BYTES_NONE, TL_BYTES_NONE, take_value, &rest);

    if (status == TL_OK)
        status = store->ops->buckets(store, ledger->genesis.genesis.state_bits, take_bucket, &rest);
    if (status == TL_ERR_STORE || status == TL_ERR_CORRUPT)
        return damaged(tl_store_rocksdb_fault(store), why);
    if (status != TL_OK)
        return tl_why_set(why, status, "cannot check its ledger: %s", tl_status_text(status));
    return tl_hash_is_zero(&rest) ? TL_OK : damaged("its state does not match its last block", why);
}
