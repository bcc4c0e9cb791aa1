/* Prunes a stopped member's ledger in an order that can be cut off at any moment. */
#include "private.h"

#include "base/mem.h"
#include "base/path.h"
#include "base/tree.h"

#include "tl/keys.h"

#include <sys/stat.h>

#define BLOCKS_PER_BATCH 2000u
#define RANGES_PER_BATCH 1000u

struct pruner {
    const struct tl_prune_request *request;
    struct tl_prune_outcome *outcome;
    char data[TL_PATH_MAX];
    struct tl_stopped ledger;
    struct tl_prune plan;
    struct tl_prune_held held;
};

/* ---- opening ---- */

/* What the files take; one that goes meanwhile takes nothing. */
static uint64_t bytes_of(const char *path)
{
    uint64_t bytes = 0;

    TL_EACH_FILE (file, path, NULL, NULL) {
        struct stat info;
        TL_PATH(name, path, file.name);

        if (stat(name, &info) == 0 && S_ISREG(info.st_mode))
            bytes += (uint64_t)info.st_blocks * 512u;
    }
    return bytes;
}

static enum tl_status open_ledger(struct pruner *p, struct tl_why *why)
{
    enum tl_status status = tl_config_ledger(p->data, p->request->dir, why);

    if (status != TL_OK)
        return status;
    p->outcome->bytes_before = bytes_of(p->data);
    return tl_stopped_open(&p->ledger, p->request->dir,
                           p->request->dry ? TL_STORE_READ_ONLY : TL_STORE_OPEN, why);
}

static void close_ledger(struct pruner *p)
{
    tl_prune_held_free(&p->held);
    tl_stopped_close(&p->ledger);
}

/* ---- how far ---- */

static enum tl_status make_plan(struct pruner *p, struct tl_why *why)
{
    uint64_t tip = tl_chain_tip(p->ledger.replica.chain)->height;
    uint64_t height = tip > p->request->keep ? tip - p->request->keep + 1 : 1;
    enum tl_status status = tl_prune_plan(p->ledger.replica.chain, height, &p->plan);

    if (status == TL_ERR_RANGE)
        return tl_why_set(why, status,
                          "no certificate covers block %" PRIu64 " yet; keep more blocks", height);
    if (status != TL_OK && status != TL_ERR_STALE)
        return tl_why_set(why, status, "cannot find the first block to keep: %s",
                          tl_status_text(status));
    p->outcome->height = p->plan.height;
    p->outcome->leaf = p->plan.leaf;
    return status;
}

static enum tl_status check_copy(struct pruner *p, struct tl_why *why)
{
    struct tl_why reason = {0};
    enum tl_status status;

    if (p->request->archive == NULL)
        return TL_OK;
    status = tl_prune_archive_check(p->request->archive, &p->ledger.genesis,
                                    p->ledger.replica.chain, &p->plan, &reason);
    return status == TL_OK
               ? TL_OK
               : tl_why_set(why, status, "archive '%s': %s", p->request->archive, reason.text);
}

/* ---- the mark ---- */

static enum tl_status move_mark(struct pruner *p, struct tl_why *why)
{
    struct tl_store_sink sink = tl_store_sink(p->ledger.store);
    struct tl_key key = tl_key_single(TL_KEY_ELSEWHERE);
    bool done = false;
    enum tl_status status =
        tl_store_put(p->ledger.store, tl_key_bytes(&key), tl_bytes_str(p->request->where));

    while (status == TL_OK && !done) {
        status = tl_prune_step(p->ledger.replica.chain, &p->plan, BLOCKS_PER_BATCH, &sink, &done);
        if (status == TL_OK)
            status = tl_store_commit(p->ledger.store, done);
    }
    return status == TL_OK ? TL_OK
                           : tl_why_set(why, status, "cannot save the block headers: %s",
                                        tl_status_text(status));
}

/* ---- dropping ---- */

/* One class of keys, in batches of ranges. */
struct block_removal {
    struct tl_store_range range[RANGES_PER_BATCH];
    struct tl_key from[RANGES_PER_BATCH];
    struct tl_key to[RANGES_PER_BATCH];
};

static enum tl_status drop_class(struct pruner *p, uint8_t class_byte, struct tl_prune_walk walk,
                                 struct tl_why *why)
{
    struct block_removal *d = tl_mem_new(1, sizeof *d);
    enum tl_status status = TL_OK;
    size_t count = 1;

    while (status == TL_OK && count != 0) {
        uint64_t from;
        uint64_t to;

        for (count = 0; count < RANGES_PER_BATCH && tl_prune_next(&walk, &from, &to); count++) {
            d->from[count] = tl_key_number(class_byte, from);
            d->to[count] = tl_key_number(class_byte, to);
            d->range[count] =
                (struct tl_store_range){tl_key_bytes(&d->from[count]), tl_key_bytes(&d->to[count])};
        }
        if (count != 0)
            status = tl_store_rocksdb_drop(p->ledger.store, d->range, count, why);
    }
    tl_mem_free(d);
    return status;
}

static enum tl_status shrink_class(struct pruner *p, uint8_t class_byte, struct tl_why *why)
{
    uint8_t to = (uint8_t)(class_byte + 1u);
    struct tl_store_range range = {tl_bytes(&class_byte, 1), tl_bytes(&to, 1)};

    return tl_store_rocksdb_shrink(p->ledger.store, &range, why);
}

/* Bodies and what is kept beside them, then leaves, how cases stood behind them, then the notes on
 * them: those of a block lie under the size of the log after it. */
static enum tl_status drop_all(struct pruner *p, struct tl_why *why)
{
    static const uint8_t classes[] = {TL_KEY_BLOCK, TL_KEY_TWIGS, TL_KEY_LEAF, TL_KEY_STOOD,
                                      TL_KEY_NOTES};
    const struct tl_kept *kept = tl_chain_kept(p->ledger.replica.chain);
    const struct tl_prune_walk heights = {
        .stay = p->held.height, .count = p->held.heights, .end = kept->height};
    const struct tl_prune_walk leaves = {
        .stay = p->held.leaf, .count = p->held.leaves, .end = kept->leaf};
    const struct tl_prune_walk stood = {.end = kept->leaf};
    const struct tl_prune_walk notes = {.end = kept->leaf + 1};
    const struct tl_prune_walk *walks[] = {&heights, &heights, &leaves, &stood, &notes};
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < sizeof classes && status == TL_OK; i++)
        status = drop_class(p, classes[i], *walks[i], why);
    for (size_t i = 0; i < sizeof classes && status == TL_OK; i++)
        status = shrink_class(p, classes[i], why);
    return status;
}

static enum tl_status prune(struct pruner *p, struct tl_why *why)
{
    enum tl_status status = make_plan(p, why);
    bool nothing_new = status == TL_ERR_STALE;

    if (status == TL_OK)
        status = check_copy(p, why);
    if (status != TL_OK && !nothing_new)
        return status;
    status = tl_prune_held_find(&p->held, p->ledger.replica.chain, p->plan.leaf, why);
    p->outcome->held_cases = p->held.cases;
    p->outcome->held_blocks = p->held.heights;
    p->outcome->held_leaves = p->held.leaves;
    if (status != TL_OK || p->request->dry || p->plan.height == 1)
        return status;
    if (!nothing_new)
        status = move_mark(p, why);
    return status == TL_OK ? drop_all(p, why) : status;
}

enum tl_status tl_prune_run(const struct tl_prune_request *request,
                            struct tl_prune_outcome *outcome, struct tl_why *why)
{
    struct pruner p = {.request = request, .outcome = outcome};
    enum tl_status status;

    *outcome = (struct tl_prune_outcome){0};
    status = open_ledger(&p, why);
    if (status == TL_OK)
        status = prune(&p, why);
    close_ledger(&p);
    outcome->bytes_after = status == TL_OK ? bytes_of(p.data) : 0;
    return status;
}
