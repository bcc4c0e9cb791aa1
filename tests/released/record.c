/* Executes captured ledgers and writes them down with what came of every block:
 *
 *   released_record OUT BYTES CAPTURED...
 *
 * Of all it takes those that show most for their size until OUT has about BYTES: entry types,
 * decisions by rule and cause, policies.  BYTES 0: every one. */
#include "released.h"

#include "tl/check.h"
#include "tl/hash.h"

#include <stdlib.h>
#include <string.h>
#include <zlib.h>

#define MARKS 65536u

struct shown {
    uint8_t mark[MARKS / 8];
};

/* What must be there, and what is good to have. */
enum { TYPES, CAUSES, KINDS };

struct recording {
    char name[64];
    uint8_t *bytes;
    size_t len;
    uint64_t packed;
    struct shown shown[KINDS];
    bool taken;
};

/* What one block's leaves were, while it runs. */
struct witness {
    struct shown *shown;
    uint16_t cause; /* the type of the last entry */
    uint8_t leaves[RELEASED_LEAF * TL_BLOCK_LEAVES_MAX];
    uint32_t count;
};

static void mark(struct shown *shown, const uint64_t what[3], struct tl_bytes text)
{
    struct tl_hasher hasher;
    struct tl_hash hash;
    uint32_t at;

    tl_hasher_init(&hasher);
    for (uint32_t i = 0; i < 3; i++)
        tl_hasher_u64(&hasher, what[i]);
    tl_hasher_put(&hasher, text);
    tl_hasher_done(&hasher, &hash);
    at = tl_get_u32be(hash.b) % MARKS;
    shown->mark[at / 8] = (uint8_t)(shown->mark[at / 8] | 1u << at % 8);
}

static void mark_leaf(struct witness *w, const struct tl_leaf *leaf)
{
    struct tl_decision decision;
    struct tl_entry entry;

    if (leaf->kind == TL_LEAF_DECISION) {
        TL_CHECK(tl_record_decode(&tl_decision_record, &decision, leaf->bytes) == TL_OK);
        mark(&w->shown[TYPES], (uint64_t[3]){2, decision.type, 0}, TL_BYTES_NONE);
        mark(&w->shown[CAUSES], (uint64_t[3]){2, decision.type, w->cause}, decision.rule);
        return;
    }
    TL_CHECK(tl_record_decode(&tl_entry_record, &entry, leaf->bytes) == TL_OK);
    w->cause = entry.type;
    mark(&w->shown[TYPES], (uint64_t[3]){1, entry.type, 0},
         entry.type == TL_ENTRY_POLICY_PUBLISH ? entry.body : TL_BYTES_NONE);
}

static enum tl_status take_leaf(void *host, uint64_t index, struct tl_bytes bytes)
{
    struct witness *w = host;
    struct tl_leaf leaf;
    struct tl_hash hash;

    (void)index;
    TL_CHECK(tl_record_decode(&tl_leaf_record, &leaf, bytes) == TL_OK);
    tl_merkle_leaf(&hash, bytes);
    memcpy(w->leaves + RELEASED_LEAF * w->count++, hash.b, RELEASED_LEAF);
    mark_leaf(w, &leaf);
    return TL_OK;
}

/* ---- one ledger ---- */

static uint8_t *read_file(const char *path, size_t *len)
{
    FILE *file = fopen(path, "rb");
    uint8_t *bytes;

    TL_CHECK(file != NULL && fseek(file, 0, SEEK_END) == 0);
    *len = (size_t)ftell(file);
    rewind(file);
    bytes = malloc(*len + 1);
    TL_CHECK(bytes != NULL && fread(bytes, 1, *len, file) == *len);
    (void)fclose(file);
    return bytes;
}

/* Executes the block and appends it as it came out. */
static enum tl_status add_block(struct replayed *ledger, struct tl_bytes record, struct tl_buf *out,
                                struct shown *shown)
{
    static struct witness w;
    const struct tl_leaf_sink sink = {.leaf = take_leaf, .host = &w};
    struct released_block block;
    struct tl_applied applied;
    enum tl_status status;

    w.shown = shown;
    w.count = 0;
    TL_CHECK(tl_record_decode(&released_block_record, &block, record) == TL_OK);
    status = replayed_block(ledger, &block, &sink, &applied);
    if (status != TL_OK)
        return status;
    block.state_root = applied.state_root;
    block.log_root = applied.log_root;
    block.leaves = tl_bytes(w.leaves, RELEASED_LEAF * w.count);
    released_frame(out, 'B', &block);
    return TL_OK;
}

static uint64_t packed_size(const struct recording *r)
{
    uLongf len = compressBound(r->len);
    uint8_t *packed = malloc(len);

    TL_CHECK(packed != NULL && compress2(packed, &len, r->bytes, r->len, 9) == Z_OK);
    free(packed);
    return len;
}

static void record_ledger(struct recording *r, const char *path)
{
    size_t len;
    uint8_t *bytes = read_file(path, &len);
    struct tl_buf out = tl_buf(malloc(3 * len + (1u << 20)), 3 * len + (1u << 20));
    struct released_ledger ledger;
    struct replayed replayed = {.memory = NULL};
    const char *slash = strrchr(path, '/');

    (void)snprintf(r->name, sizeof r->name, "%s", slash == NULL ? path : slash + 1);
    for (size_t at = 0; at + 5 <= len;) {
        struct tl_bytes record = tl_bytes(bytes + at + 5, tl_get_u32be(bytes + at + 1));

        if (at + 5 + record.len > len) /* its program ended in the middle of a frame */
            break;
        if (bytes[at] == 'L') {
            TL_CHECK(tl_record_decode(&released_ledger_record, &ledger, record) == TL_OK);
            ledger.name = tl_bytes_str(r->name);
            released_frame(&out, 'L', &ledger);
            replayed_begin(&replayed, &ledger);
        } else if (add_block(&replayed, record, &out, r->shown) != TL_OK) {
            break;
        }
        at += 5 + record.len;
    }
    replayed_free(&replayed);
    free(bytes);
    r->bytes = out.ptr;
    r->len = out.len;
    r->packed = packed_size(r);
}

/* ---- which to keep ---- */

static uint32_t added(const struct shown *all, const struct shown *one)
{
    uint32_t bits = 0;

    for (uint32_t i = 0; i < MARKS / 8; i++)
        bits += (uint32_t)__builtin_popcount(one->mark[i] & ~(uint32_t)all->mark[i]);
    return bits;
}

/* The next to keep: most that is new for its size; NULL: nothing new is left. */
static struct recording *next_best(struct recording *list, int count, const struct shown *all,
                                   int kind)
{
    struct recording *best = NULL;
    uint64_t most = 0;

    for (int i = 0; i < count; i++) {
        uint64_t worth = list[i].taken ? 0 : ((uint64_t)added(all, &list[i].shown[kind]) << 20);

        worth /= list[i].packed + 500;
        if (worth > most) {
            most = worth;
            best = &list[i];
        }
    }
    return best;
}

static void merge(struct shown *all, const struct shown *one)
{
    for (uint32_t i = 0; i < MARKS / 8; i++)
        all->mark[i] = (uint8_t)(all->mark[i] | one->mark[i]);
}

/* Everything of a kind, as far as the budget goes; what is left of it. */
static uint64_t choose(struct recording *list, int count, int kind, uint64_t budget)
{
    struct shown all = {{0}};
    struct recording *next;

    for (int i = 0; i < count; i++) {
        if (list[i].taken)
            merge(&all, &list[i].shown[kind]);
    }
    while (budget != 0 && (next = next_best(list, count, &all, kind)) != NULL) {
        next->taken = true;
        merge(&all, &next->shown[kind]);
        budget -= next->packed < budget ? next->packed : budget;
    }
    return budget;
}

int main(int argc, char **argv)
{
    int count = argc - 3;
    uint64_t budget = argc > 3 ? strtoull(argv[2], NULL, 10) : 0;
    struct recording *list = calloc((size_t)argc, sizeof *list);
    gzFile out;

    TL_CHECK(count > 0 && list != NULL);
    for (int i = 0; i < count; i++)
        record_ledger(&list[i], argv[3 + i]);
    if (budget != 0)
        (void)choose(list, count, CAUSES, choose(list, count, TYPES, budget));
    out = gzopen(argv[1], "wb9");
    TL_CHECK(out != NULL);
    for (int i = 0; i < count; i++) {
        if (budget != 0 && !list[i].taken)
            continue;
        (void)printf("%s: %zu bytes\n", list[i].name, list[i].len);
        TL_CHECK(gzwrite(out, list[i].bytes, (unsigned)list[i].len) == (int)list[i].len);
    }
    return gzclose(out) == Z_OK ? 0 : 1;
}
