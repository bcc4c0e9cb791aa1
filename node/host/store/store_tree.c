/* The state tree's buckets leave RocksDB when a chain opens, and go back when the node stops in
 * order.  After any other end, they are derived from the state (ADR 79). */
#include "store_inside.h"
#include "store_spill.h"

#include "tl/check.h"
#include "tl/statemap.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* The buckets of about a million keys. */
#define MEMORY_BYTES (64u * TL_MIB)
/* Derived pairs wait in piles by so many of their first bits, and are sorted a pile at a time. */
#define PILE_BITS   6u
#define SAVED_BYTES (8u * TL_MIB)
/* Writes by which a fetch from memory runs ahead. */
#define AHEAD 16u

static enum tl_status noted(struct rocks *r, enum tl_status status)
{
    if (status == TL_OK)
        return TL_OK;
    (void)snprintf(r->fault, sizeof r->fault, "%.*s", (int)sizeof r->fault - 1, r->tree_why.text);
    return TL_ERR_STORE;
}

/* Only a node uses the disk: a tool must work when that is full, or not its own. */
static const char *spill_folder(const struct rocks *r)
{
    return r->behind != NULL ? r->path : NULL;
}

static enum tl_status get(struct rocks *r, struct tl_buckets *table, uint32_t number,
                          struct tl_bytes *pairs)
{
    return noted(r, tl_buckets_get(table, number, pairs, &r->tree_why));
}

/* At least the table's count: the key is not that of one of its buckets. */
static uint32_t number_of(struct tl_bytes key)
{
    return tl_key_is_bucket(key) ? tl_get_u32be(key.ptr + 1) : UINT32_MAX;
}

static enum tl_status set(struct rocks *r, uint32_t number, struct tl_bytes pairs, bool changed)
{
    if (number >= tl_buckets_count(r->buckets) || pairs.len % TL_STATE_PAIR_BYTES != 0)
        return TL_ERR_CORRUPT;
    return noted(r, tl_buckets_set(r->buckets, number, pairs, changed, &r->tree_why));
}

/* ---- reads and commits ---- */

enum tl_status tl_tree_get(struct rocks *r, struct tl_bytes key, struct tl_bytes *pairs)
{
    enum tl_status status = TL_OK;

    *pairs = TL_BYTES_NONE;
    if (r->buckets == NULL) {
        (void)snprintf(r->fault, sizeof r->fault, "the state tree is not loaded");
        return TL_ERR_STORE;
    }
    if (number_of(key) < tl_buckets_count(r->buckets))
        status = get(r, r->buckets, number_of(key), pairs);
    return status == TL_OK && pairs->len == 0 ? TL_ERR_NOT_FOUND : status;
}

void tl_tree_expect(struct rocks *r, struct tl_bytes key)
{
    if (r->buckets != NULL && number_of(key) < tl_buckets_count(r->buckets))
        tl_buckets_expect(r->buckets, number_of(key));
}

enum tl_status tl_tree_commit(struct rocks *r)
{
    struct tl_gathered *all = &r->gathered;
    enum tl_status status = TL_OK;
    size_t kept = 0;

    if (r->buckets == NULL)
        return TL_OK;
    for (size_t i = 0; i < all->count && status == TL_OK; i++) {
        const struct tl_gathered_write *w = &all->write[i];

        if (i + AHEAD < all->count)
            tl_tree_expect(r, w[AHEAD].key);
        if (tl_key_is_bucket(w->key))
            status = set(r, number_of(w->key), w->value, true);
        else
            all->write[kept++] = *w;
    }
    all->count = kept;
    return status;
}

/* ---- deriving ---- */

struct pair {
    uint8_t b[TL_STATE_PAIR_BYTES];
};

struct deriving {
    struct rocks *r;
    uint32_t pile_bits;
    struct tl_spill pile[1u << PILE_BITS];
    enum tl_status status;
};

static bool take_state(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct deriving *d = context;
    struct tl_spill *pile;
    struct pair pair;

    tl_state_pair_of(pair.b, key, value);
    pile = &d->pile[tl_state_pair_bucket(pair.b, d->pile_bits)];
    d->status = noted(d->r, tl_spill_add(pile, tl_bytes(pair.b, sizeof pair), &d->r->tree_why));
    return d->status == TL_OK;
}

static int by_key_hash(const void *a, const void *b)
{
    return memcmp(a, b, TL_HASH_BYTES);
}

static enum tl_status set_all(struct rocks *r, uint32_t bits, struct pair *pair, size_t count)
{
    enum tl_status status = TL_OK;

    qsort(pair, count, sizeof *pair, by_key_hash);
    for (size_t from = 0, to = 0; from < count && status == TL_OK; from = to) {
        const uint32_t number = tl_state_pair_bucket(pair[from].b, bits);

        while (to < count && tl_state_pair_bucket(pair[to].b, bits) == number)
            to++;
        status = set(r, number, tl_bytes(pair + from, (to - from) * sizeof *pair), true);
    }
    return status;
}

static enum tl_status take_pile(struct rocks *r, uint32_t bits, const struct tl_spill *pile)
{
    const size_t len = (size_t)pile->len;
    void *pairs = malloc(len + 1u);
    enum tl_status status;

    if (pairs == NULL)
        return TL_ERR_NO_MEMORY;
    status = noted(r, tl_spill_read(pile, 0, pairs, len, &r->tree_why));
    if (status == TL_OK)
        status = set_all(r, bits, pairs, len / sizeof(struct pair));
    free(pairs);
    return status;
}

/* The piles need no checksums: the chain compares the result with its state root. */
static enum tl_status derive(struct rocks *r, uint32_t bits)
{
    static const uint8_t end = TL_STATE_KEY_PLAIN;
    struct deriving d = {.r = r, .pile_bits = bits < PILE_BITS ? bits : PILE_BITS};
    enum tl_status status;

    for (uint32_t i = 0; i < 1u << d.pile_bits; i++)
        d.pile[i].folder = spill_folder(r);
    status = tl_store_scan(&r->store, TL_BYTES_NONE, tl_bytes(&end, 1), take_state, &d);
    if (status == TL_OK)
        status = d.status;
    for (uint32_t i = 0; i < 1u << d.pile_bits; i++) {
        if (status == TL_OK)
            status = take_pile(r, bits, &d.pile[i]);
        tl_spill_clear(&d.pile[i]);
    }
    return status;
}

/* ---- loading ---- */

struct loading {
    struct rocks *r;
    enum tl_status status;
};

/* An outdated bucket is only marked, so that saving deletes it if it stays empty. */
static bool take_stored(void *context, struct tl_bytes key, struct tl_bytes pairs)
{
    struct loading *l = context;
    const bool outdated = l->r->tree_apart;

    l->status = pairs.len == 0
                    ? TL_ERR_CORRUPT
                    : set(l->r, number_of(key), outdated ? TL_BYTES_NONE : pairs, outdated);
    return l->status == TL_OK;
}

static enum tl_status load(struct rocks *r, uint32_t bits)
{
    struct loading l = {r, TL_OK};
    enum tl_status status;

    r->buckets = tl_buckets_new(1u << bits, MEMORY_BYTES, spill_folder(r));
    if (r->buckets == NULL)
        return TL_ERR_NO_MEMORY;
    status = tl_store_scan_buckets(&r->store, take_stored, &l);
    if (status == TL_OK)
        status = l.status;
    if (status == TL_OK && r->tree_apart)
        status = derive(r, bits);
    if (status == TL_OK) {
        r->tree_apart = true;
    } else {
        tl_buckets_free(r->buckets);
        r->buckets = NULL;
    }
    return status;
}

enum tl_status tl_tree_each(struct tl_store *store, uint32_t bits, tl_store_visit *visit,
                            void *context)
{
    struct rocks *r = (struct rocks *)store;
    enum tl_status status;

    if (!r->tree_apart && !r->defers)
        return tl_store_scan_buckets(store, visit, context);
    status = r->buckets == NULL ? load(r, bits) : TL_OK;
    for (uint32_t number = 0; status == TL_OK && number < tl_buckets_count(r->buckets); number++) {
        const struct tl_key key = tl_key_bucket(number);
        struct tl_bytes pairs;

        status = get(r, r->buckets, number, &pairs);
        if (pairs.len != 0 && !visit(context, tl_key_bytes(&key), pairs))
            break;
    }
    return status;
}

/* ---- saving ---- */

static enum tl_status save_one(struct rocks *r, struct tl_buckets *table, uint32_t number)
{
    const struct tl_key key = tl_key_bucket(number);
    struct tl_bytes pairs;
    enum tl_status status = get(r, table, number, &pairs);

    if (status == TL_OK)
        status = pairs.len != 0 ? tl_store_put(&r->store, tl_key_bytes(&key), pairs)
                                : tl_store_del(&r->store, tl_key_bytes(&key));
    if (status == TL_OK && r->gathered.used >= SAVED_BYTES)
        status = tl_store_commit(&r->store, false);
    return status;
}

/* Without the table, buckets are derived keys like any other. */
enum tl_status tl_tree_save(struct rocks *r)
{
    struct tl_buckets *table = r->buckets;
    enum tl_status status = TL_OK;

    TL_CHECK(r->gathered.count == 0);
    if (table == NULL)
        return TL_OK;
    r->buckets = NULL;
    for (uint32_t number = 0; number < tl_buckets_count(table) && status == TL_OK; number++) {
        if (tl_buckets_changed(table, number))
            status = save_one(r, table, number);
    }
    tl_buckets_free(table);
    if (status == TL_OK)
        status = tl_store_commit(&r->store, false);
    r->tree_apart = status != TL_OK;
    return status;
}
