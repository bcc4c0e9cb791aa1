/* Parts of a state that members send: chunks of a snapshot, and answers about where two
 * states differ.  What is certified is made of the input itself, so that it gets past the
 * first hash; then a chunk is taken exactly if it is one. */
#include "fuzz.h"

#include "net/wire.h"
#include "state/statemap_private.h"
#include "tl/check.h"
#include "tl/snapshot.h"
#include "tl/statediff.h"
#include "tl/store_mem.h"

#include <string.h>

#define STATE_BITS 4u
#define NODES      (1u << STATE_BITS)
#define CHUNK_BITS 2u /* four chunks of four buckets */

static bool is_pair(const struct tl_state_pair *pair)
{
    return pair->key.len != 0 && pair->value.len != 0 && pair->key.ptr[0] < TL_STATE_KEY_PLAIN;
}

/* The hashes of all chunks of a state that has these pairs and no others. */
static void certify(struct tl_list pairs, struct tl_hash tree[1u << CHUNK_BITS])
{
    static alignas(16) uint8_t memory[3][2u << 20];
    struct tl_store *store = tl_store_mem_init(memory[0], sizeof memory[0]);
    struct tl_statemap *map = tl_statemap_init(memory[1], STATE_BITS);
    struct tl_overlay *state;
    struct tl_state_pair pair;
    struct tl_arena arena;
    struct tl_hash root;

    tl_arena_init(&arena, memory[2], sizeof memory[2]);
    state = tl_overlay_new(&arena, NULL, store);
    while (tl_list_next(&pairs, &tl_state_pair_record, &pair))
        if (is_pair(&pair))
            TL_CHECK(tl_overlay_put(state, pair.key, pair.value) == TL_OK);
    TL_CHECK(tl_statemap_root(map, state, &root) == TL_OK);
    tl_statemap_commit(map, state);
    tl_statemap_level(map, CHUNK_BITS, tree);
}

static bool is_chunk(struct tl_list pairs, uint32_t number)
{
    struct tl_bytes before = TL_BYTES_NONE;
    struct tl_state_pair pair;

    while (tl_list_next(&pairs, &tl_state_pair_record, &pair)) {
        if (!is_pair(&pair) || tl_snapshot_chunk_of(pair.key, CHUNK_BITS) != number ||
            (before.len != 0 && tl_bytes_cmp(before, pair.key) >= 0))
            return false;
        before = pair.key;
    }
    return true;
}

static enum tl_status count_put(void *host, struct tl_bytes key, struct tl_bytes value)
{
    TL_CHECK(key.len != 0 && value.len != 0);
    *(uint32_t *)host += key.ptr[0] < TL_STATE_KEY_PLAIN;
    return TL_OK;
}

static void try_chunk(struct tl_bytes bytes, uint32_t number)
{
    static alignas(16) uint8_t memory[2u << 20];
    static struct tl_snapshot snapshot;
    struct tl_hash tree[1u << CHUNK_BITS];
    struct tl_arena scratch;
    struct tl_chunk chunk;
    uint32_t puts = 0;
    struct tl_store_sink sink = {count_put, NULL, &puts};
    enum tl_status status;

    if (tl_record_decode(&tl_chunk_record, &chunk, bytes) != TL_OK)
        return;
    certify(chunk.pairs, tree);
    snapshot.head.tree = tl_bytes(tree, sizeof tree);
    snapshot.state_bits = STATE_BITS;
    snapshot.chunk_bits = CHUNK_BITS;
    tl_arena_init(&scratch, memory, sizeof memory);
    status = tl_snapshot_take(&snapshot, number, chunk.pairs, &scratch, &sink);
    TL_CHECK((status == TL_OK) == is_chunk(chunk.pairs, number));
    TL_CHECK(puts == (status == TL_OK ? chunk.pairs.count : 0));
}

/* Ours are the same but for one. */
static void try_nodes(struct tl_bytes given, uint32_t other)
{
    struct tl_hash level[NODES] = {{{0}}};
    struct tl_hash ours[NODES];
    struct tl_statediff diff;
    bool whole = given.len == sizeof level;

    if (whole)
        memcpy(level, given.ptr, sizeof level);
    memcpy(ours, level, sizeof ours);
    ours[other].b[0] ^= 1u;
    for (uint32_t count = NODES; count > 1; count /= 2)
        for (uint32_t i = 0; i < count / 2; i++)
            tl_state_node_hash(&level[i], &level[2 * i], &level[2 * i + 1]);
    tl_statediff_begin(&diff, STATE_BITS, &level[0]);
    TL_CHECK(tl_statediff_nodes(&diff, given, ours) == (whole ? TL_OK : TL_ERR_PROOF));
    TL_CHECK(diff.index == (whole ? other : 0));
}

static void try_pairs(struct tl_bytes bytes, size_t cut)
{
    struct tl_bytes given = tl_bytes(bytes.ptr, cut < bytes.len ? cut : bytes.len);
    struct tl_bytes ours = tl_bytes(bytes.ptr + given.len, bytes.len - given.len);
    struct tl_statediff diff;
    struct tl_hash top;
    bool whole;

    tl_state_bucket_hash(&top, given);
    tl_statediff_begin(&diff, STATE_BITS, &top);
    diff.depth = diff.bits;
    whole = given.len % TL_STATE_PAIR_BYTES == 0 && ours.len % TL_STATE_PAIR_BYTES == 0;
    TL_CHECK((tl_statediff_pairs(&diff, given, ours) == TL_OK) ==
             (whole && !tl_bytes_eq(given, ours)));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct tl_bytes rest;

    if (size == 0 || size > 32768)
        return 0;
    rest = tl_bytes(data + 1, size - 1);
    if (data[0] % 4 == 1)
        try_nodes(rest, data[0] / 4 % NODES);
    else if (data[0] % 4 == 2)
        try_pairs(rest, data[0] / 4 * TL_STATE_PAIR_BYTES);
    else
        try_chunk(rest, data[0] / 4 % (1u << CHUNK_BITS));
    return 0;
}

/* Keys of one chunk, in order. */
static void put_chunk(struct gen *gen, uint32_t number, struct tl_buf *out)
{
    uint8_t bytes[8192];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_chunk chunk = {.pairs = {TL_BYTES_NONE, 0}};

    for (uint32_t i = 0; i < 64; i++) {
        const uint8_t key[3] = {(uint8_t)(1 + i), (uint8_t)gen_u64(gen), (uint8_t)gen_u64(gen)};
        struct tl_state_pair pair = {tl_bytes(key, sizeof key), tl_bytes(key, 1 + i % 3)};

        if (tl_snapshot_chunk_of(pair.key, CHUNK_BITS) == number)
            tl_list_add(&chunk.pairs, &buf, &tl_state_pair_record, &pair);
    }
    tl_record_write(&tl_chunk_record, &chunk, out);
}

size_t fuzz_seed(struct gen *gen, uint8_t *out, size_t cap)
{
    const uint8_t what = (uint8_t)gen_u64(gen);
    struct tl_buf buf = tl_buf(out, cap);
    uint8_t hashes[NODES * TL_HASH_BYTES];

    tl_buf_byte(&buf, what);
    gen_bytes(gen, hashes, sizeof hashes);
    if (what % 4 == 1 || what % 4 == 2)
        tl_buf_put(&buf, hashes, sizeof hashes);
    else
        put_chunk(gen, what / 4 % (1u << CHUNK_BITS), &buf);
    TL_CHECK(!buf.full);
    return buf.len;
}
