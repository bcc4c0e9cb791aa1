/* Notes on leaves (notes.h) that an older program executed without taking any.
 *
 * Who was a party to a case when a leaf was written follows from all that came before, so the
 * ledger is executed once more, from its first block on, into a store of its own that goes away
 * again.  That happens when somebody first asks for such leaves, beside the loop and in slices, so
 * that snapshots and comparisons, which have the same thread, go on in between.  Signatures are not
 * checked again: these blocks are final here.  Where the first blocks are not here any more, it
 * cannot be done. */
#include "node.h"
#include "state/replace_inside.h"

#include "tl/clock.h"
#include "tl/keys.h"
#include "tl/logline.h"
#include "tl/notes.h"
#include "tl/store_rocksdb.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SLICE_MS 200u
#define BESIDE   ".noting"
/* As few blocks as a chain holds: each is done with before the next. */
#define SLOTS 4u

struct tl_noting {
    struct tl_task task;
    struct tl_node *node;
    struct tl_store *view; /* of our ledger, as it was at the beginning */
    struct tl_store *store;
    void *chain_memory;
    void *contract_memory;
    struct tl_chain *chain;
    uint64_t end; /* the leaf up to which notes are wanted */
    char path[TL_PATH_MAX];
    /* What a slice found: (height u64be ‖ length u32be ‖ value)*, under the size of the log. */
    uint8_t *found;
    size_t found_len;
    size_t found_cap;
};

/* ---- what is kept of a block that runs again ---- */

static enum tl_status keep(struct tl_noting *n, struct tl_bytes key, struct tl_bytes value)
{
    size_t len = key.len + 4 + value.len;

    if (n->found_len + len > n->found_cap) {
        size_t cap = 2 * (n->found_len + len);
        uint8_t *more = realloc(n->found, cap);

        if (more == NULL)
            return TL_ERR_NO_MEMORY;
        n->found = more;
        n->found_cap = cap;
    }
    memcpy(n->found + n->found_len, key.ptr, key.len);
    tl_put_u32be(n->found + n->found_len + key.len, (uint32_t)value.len);
    memcpy(n->found + n->found_len + key.len + 4, value.ptr, value.len);
    n->found_len += len;
    return TL_OK;
}

/* Nobody reads blocks and leaves there. */
static enum tl_status put(void *host, struct tl_bytes key, struct tl_bytes value)
{
    struct tl_noting *n = host;

    if (key.ptr[0] == TL_KEY_NOTES || key.ptr[0] == TL_KEY_STOOD)
        return keep(n, key, value);
    if (key.ptr[0] == TL_KEY_BLOCK || key.ptr[0] == TL_KEY_LEAF || key.ptr[0] == TL_KEY_TWIGS)
        return TL_OK;
    return tl_store_put(n->store, key, value);
}

static enum tl_status del(void *host, struct tl_bytes key)
{
    return tl_store_del(((struct tl_noting *)host)->store, key);
}

/* ---- beside the loop ---- */

static enum tl_status run_block(struct tl_noting *n, uint64_t height)
{
    const struct tl_store_sink sink = {put, del, n};
    struct tl_key key = tl_key_number(TL_KEY_BLOCK, height);
    struct tl_block_parts parts;
    struct tl_bytes bytes;
    const char *why = NULL;
    enum tl_status st = tl_store_get(n->view, tl_key_bytes(&key), &bytes);

    if (st == TL_OK)
        st = tl_block_decode(&parts, bytes);
    if (st == TL_OK)
        st = tl_chain_check(n->chain, bytes, &why);
    if (st == TL_OK)
        st = tl_chain_finalize(n->chain, &parts.hash, TL_BYTES_NONE, &sink);
    if (st == TL_OK)
        st = tl_store_commit(n->store, false);
    if (st == TL_OK)
        tl_chain_durable(n->chain, height);
    return st;
}

static bool is_done(const struct tl_noting *n)
{
    return tl_chain_tip(n->chain)->log_size >= n->end;
}

static enum tl_status open_all(struct tl_noting *n)
{
    struct tl_contract_config contract = {.genesis = &n->node->genesis};
    struct tl_chain_config chain = {.genesis = &n->node->genesis,
                                    .chain_id = n->node->chain_id,
                                    .slots = SLOTS,
                                    .slot_bytes = TL_BLOCK_ROOM_BYTES};
    struct tl_why why;
    enum tl_status st = tl_store_rocksdb_open(&n->store, n->path, TL_STORE_CREATE, &why);

    n->chain_memory = malloc(tl_chain_bytes(&chain));
    n->contract_memory = malloc(tl_contract_bytes());
    if (st == TL_OK && (n->chain_memory == NULL || n->contract_memory == NULL))
        st = TL_ERR_NO_MEMORY;
    if (st != TL_OK)
        return st;
    chain.store = n->store;
    chain.executor = tl_contract_executor(tl_contract_init(n->contract_memory, &contract));
    return tl_chain_open(&n->chain, n->chain_memory, &chain);
}

static enum tl_status slice_run(struct tl_job *job)
{
    struct tl_noting *n = (struct tl_noting *)job;
    uint64_t until_ms = tl_clock_mono_ms() + SLICE_MS;
    enum tl_status st = n->chain == NULL ? open_all(n) : TL_OK;

    n->found_len = 0;
    while (st == TL_OK && !is_done(n) && tl_clock_mono_ms() < until_ms)
        st = run_block(n, tl_chain_tip(n->chain)->height + 1);
    return st;
}

/* ---- on the loop ---- */

static void noting_free(struct tl_noting *n)
{
    struct tl_why why = {0};

    tl_store_rocksdb_close(n->store);
    tl_store_rocksdb_view_close(n->view);
    if (tl_replace_remove(n->path, &why) != TL_OK) /* the next start does it */
        tl_log(TL_LOG_ODD, "notes-left-over", tl_log_str("reason", why.text));
    free(n->chain_memory);
    free(n->contract_memory);
    free(n->found);
    free(n);
}

void tl_notes_past_free(struct tl_node *node)
{
    if (node->noting != NULL)
        noting_free(node->noting);
    node->noting = NULL;
}

/* A slice nobody heard of: its owner goes with the node. */
static void slice_drop(struct tl_task *task)
{
    (void)task;
}

static enum tl_status put_found(struct tl_node *node, const struct tl_noting *n)
{
    enum tl_status st = TL_OK;

    for (size_t at = 0; at < n->found_len && st == TL_OK;) {
        struct tl_bytes key = tl_bytes(n->found + at, 9);
        struct tl_bytes value = tl_bytes(n->found + at + 13, tl_get_u32be(n->found + at + 9));

        st = tl_store_put(node->store, key, value);
        at += 13 + value.len;
    }
    if (n->found_len != 0)
        tl_durable_store(node);
    return st;
}

static void slice_done(struct tl_node *node, struct tl_task *task, enum tl_status status)
{
    struct tl_noting *n = (struct tl_noting *)task;
    bool done = status == TL_OK && is_done(n);

    if (put_found(node, n) != TL_OK) {
        tl_node_fail(node, TL_ERR_STORE, "writing the index of who may see each record");
        return;
    }
    if (status == TL_OK && !done && tl_workers_give(node->tasks, &n->task.job))
        return;
    if (!done)
        node->noting_failed = status == TL_OK ? TL_ERR_NO_MEMORY : status;
    tl_log(done ? TL_LOG_INFO : TL_LOG_ODD, done ? "notes-made" : "notes-not-made",
           tl_log_uint("leaves", n->end),
           tl_log_str("reason", tl_status_text(node->noting_failed)));
    tl_notes_past_free(node);
}

static enum tl_status begin(struct tl_node *node, uint64_t end)
{
    struct tl_noting *n = calloc(1, sizeof *n);
    enum tl_status st = n == NULL ? TL_ERR_NO_MEMORY : tl_replace_path(node, BESIDE, n->path);

    if (st == TL_OK)
        st = tl_store_commit(node->store, false);
    if (st == TL_OK)
        st = tl_store_rocksdb_view(&n->view, node->store);
    if (st != TL_OK) {
        free(n);
        return st;
    }
    n->task = (struct tl_task){{.run = slice_run}, slice_done, slice_drop};
    n->node = node;
    n->end = end;
    node->noting = n;
    tl_log(TL_LOG_INFO, "notes-begun", tl_log_uint("leaves", end));
    if (tl_workers_give(node->tasks, &n->task.job))
        return TL_OK;
    tl_notes_past_free(node);
    return TL_ERR_NO_MEMORY;
}

enum tl_status tl_notes_past_want(struct tl_node *node, uint64_t leaf, uint64_t next,
                                  char text[TL_API_REASON_MAX])
{
    enum tl_status st = node->noting_failed;

    if (tl_chain_kept(node->chain)->height > 1) {
        (void)snprintf(text, TL_API_REASON_MAX,
                       "cannot tell who may see record %llu: %s does not have the ledger's early "
                       "blocks; use another member's node, or start at record %llu",
                       (unsigned long long)leaf, node->id, (unsigned long long)next);
        return TL_ERR_PRUNED;
    }
    if (st == TL_OK && node->noting == NULL)
        st = begin(node, next);
    if (st != TL_OK) {
        (void)snprintf(text, TL_API_REASON_MAX,
                       "%s cannot determine who may see record %llu: %s; see the node's log",
                       node->id, (unsigned long long)leaf, tl_status_text(st));
        return st;
    }
    (void)snprintf(text, TL_API_REASON_MAX,
                   "%s is indexing who may see the first %llu records, which an older release "
                   "wrote; this happens once, so try again later",
                   node->id, (unsigned long long)node->noting->end);
    return TL_ERR_FULL;
}

enum tl_status tl_notes_past_clean(const struct tl_node *node, struct tl_why *why)
{
    char path[TL_PATH_MAX];

    return tl_replace_path(node, BESIDE, path) == TL_OK ? tl_replace_remove(path, why)
                                                        : TL_ERR_LIMIT;
}
