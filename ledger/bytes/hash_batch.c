/* SHA-256 (FIPS 180-4, 5.1.1 and 6.2) of eight messages at a time, one in each lane of a vector.
 *
 * It is for processors that have AVX-512 and no SHA instructions.  All others use hash.c. */
#include "tl/hash_batch.h"

#include <string.h>

static void hash_one(const struct tl_hash_job *job)
{
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, job->domain);
    tl_hasher_put(&hasher, job->first);
    tl_hasher_put(&hasher, job->second);
    tl_hasher_done(&hasher, job->out);
}

#ifdef __x86_64__

#define LANES       8u
#define BLOCK_BYTES 64u
#define PARTS       3u
/* Fewer jobs are quicker one by one. */
#define JOBS_MIN 3u

typedef uint32_t words __attribute__((vector_size(LANES * sizeof(uint32_t))));

static const uint32_t initial[8] = {0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a,
                                    0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19};
static const uint32_t round_constant[64] = {
    0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
    0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
    0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
    0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
    0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
    0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
    0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
    0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2};

#define ROTATE(x, n)            ((x) >> (n) | (x) << (32 - (n)))
#define BIG_SIGMA(x, a, b, c)   (ROTATE(x, a) ^ ROTATE(x, b) ^ ROTATE(x, c))
#define SMALL_SIGMA(x, a, b, c) (ROTATE(x, a) ^ ROTATE(x, b) ^ (x) >> (c))

/* Overwrites the block.  Unrolled, the working variables rotate by name. */
__attribute__((target("avx512vl"))) static void compress(words state[8], words w[16])
{
    words v[8];

    memcpy(v, state, sizeof v);
#pragma GCC unroll 64
    for (uint32_t t = 0; t < 64; t++) {
        const words a = v[(64 - t) % 8], b = v[(65 - t) % 8], c = v[(66 - t) % 8];
        const words e = v[(68 - t) % 8], f = v[(69 - t) % 8], g = v[(70 - t) % 8];
        words *const d = &v[(67 - t) % 8], *const h = &v[(71 - t) % 8];

        if (t >= 16)
            w[t % 16] += SMALL_SIGMA(w[(t - 2) % 16], 17, 19, 10) + w[(t - 7) % 16] +
                         SMALL_SIGMA(w[(t - 15) % 16], 7, 18, 3);
        *h += BIG_SIGMA(e, 6, 11, 25) + ((e & f) ^ (~e & g)) + round_constant[t] + w[t % 16];
        *d += *h;
        *h += BIG_SIGMA(a, 2, 13, 22) + ((a & b) ^ (a & c) ^ (b & c));
    }
    for (uint32_t i = 0; i < 8; i++)
        state[i] += v[i];
}

/* What is left of one job's padded message. */
struct lane {
    struct tl_hash *out; /* NULL: idle */
    struct tl_bytes part[PARTS];
    uint64_t bits;
    bool marked; /* the bit after the message is out */
    bool over;   /* and so is the last block */
};

struct lanes {
    words state[8];
    words block[16];
    struct lane lane[LANES];
};

static void lane_start(struct lanes *all, uint32_t at, const struct tl_hash_job *job)
{
    const struct tl_bytes domain = tl_bytes(job->domain, strlen(job->domain) + 1);

    all->lane[at] =
        (struct lane){.out = job->out,
                      .part = {domain, job->first, job->second},
                      .bits = 8u * ((uint64_t)domain.len + job->first.len + job->second.len)};
    for (uint32_t i = 0; i < 8; i++)
        all->state[i][at] = initial[i];
}

/* `block` comes as zeros. */
static void next_block(struct lane *lane, uint8_t block[BLOCK_BYTES])
{
    size_t len = 0;

    for (struct tl_bytes *part = lane->part; part < lane->part + PARTS; part++) {
        const size_t more = part->len < BLOCK_BYTES - len ? part->len : BLOCK_BYTES - len;

        if (more == 0)
            continue;
        memcpy(block + len, part->ptr, more);
        *part = (struct tl_bytes){part->ptr + more, part->len - more};
        len += more;
    }
    if (len < BLOCK_BYTES && !lane->marked) {
        block[len++] = 0x80;
        lane->marked = true;
    }
    lane->over = len <= BLOCK_BYTES - sizeof lane->bits;
    if (lane->over)
        tl_put_u64be(block + BLOCK_BYTES - sizeof lane->bits, lane->bits);
}

/* All blocks are put together before any is read, so that no load waits for a recent store. */
static void load_blocks(struct lanes *all)
{
    uint32_t block[LANES][16] = {{0}};

    for (uint32_t at = 0; at < LANES; at++)
        if (all->lane[at].out != NULL)
            next_block(&all->lane[at], (uint8_t *)block[at]);
    for (uint32_t at = 0; at < LANES; at++)
#pragma GCC unroll 16
        for (uint32_t i = 0; i < 16; i++)
            all->block[i][at] = __builtin_bswap32(block[at][i]);
}

/* Returns how many jobs are done. */
static size_t take_results(struct lanes *all)
{
    size_t done = 0;

    for (uint32_t at = 0; at < LANES; at++) {
        struct lane *lane = &all->lane[at];
        uint32_t digest[8];

        if (lane->out == NULL || !lane->over)
            continue;
        for (uint32_t i = 0; i < 8; i++)
            digest[i] = __builtin_bswap32(all->state[i][at]);
        memcpy(lane->out->b, digest, sizeof digest);
        lane->out = NULL;
        done++;
    }
    return done;
}

/* False: it did nothing.  VBMI came with the SHA instructions, which not every compiler can ask
 * about. */
static bool hash_in_lanes(const struct tl_hash_batch *batch)
{
    struct lanes all;
    size_t started = 0;

    if (batch->count < JOBS_MIN || !__builtin_cpu_supports("avx512vl") ||
        __builtin_cpu_supports("avx512vbmi"))
        return false;
    memset(&all, 0, sizeof all);
    for (size_t done = 0; done < batch->count; done += take_results(&all)) {
        for (uint32_t at = 0; at < LANES && started < batch->count; at++)
            if (all.lane[at].out == NULL)
                lane_start(&all, at, &batch->job[started++]);
        load_blocks(&all);
        compress(all.state, all.block);
    }
    return true;
}

#else

static bool hash_in_lanes(const struct tl_hash_batch *batch)
{
    (void)batch;
    return false;
}

#endif

void tl_hash_batch_add(struct tl_hash_batch *batch, const struct tl_hash_job *job)
{
    batch->job[batch->count++] = *job;
    if (batch->count == TL_HASH_BATCH)
        tl_hash_batch_end(batch);
}

void tl_hash_batch_end(struct tl_hash_batch *batch)
{
    if (!hash_in_lanes(batch))
        for (size_t i = 0; i < batch->count; i++)
            hash_one(&batch->job[i]);
    batch->count = 0;
}
