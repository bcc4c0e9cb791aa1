/* Recorded ledgers: their frames, and how one is executed anew. */
#include "released.h"

#include "tl/check.h"
#include "tl/store_mem.h"

#include "room.h"

#include <string.h>

#define STATE_BITS 8u
/* The store clears a table in proportion to this for every ledger, which takes longer than
 * replaying it. */
#define STORE_BYTES ((size_t)64 << 20)
#define ARENA_BYTES ((size_t)256 << 20)

TL_DEFINE_RECORD(released_ledger, RELEASED_LEDGER_FIELDS)
TL_DEFINE_RECORD(released_block, RELEASED_BLOCK_FIELDS)

void released_frame(struct tl_buf *out, char kind, const void *value)
{
    size_t start = out->len;
    uint8_t head[5] = {(uint8_t)kind};

    tl_buf_put(out, head, sizeof head);
    tl_record_write(kind == 'L' ? &released_ledger_record : &released_block_record, value, out);
    TL_CHECK(!out->full);
    tl_put_u32be(out->ptr + start + 1, (uint32_t)(out->len - start - sizeof head));
}

static size_t aligned(size_t bytes)
{
    return (bytes + 63) / 64 * 64;
}

void replayed_begin(struct replayed *r, const struct released_ledger *ledger)
{
    struct tl_contract_config config = {.genesis = &r->genesis, .slice_steps = ledger->slice_steps};
    size_t contract = aligned(tl_contract_bytes());
    size_t map = aligned(tl_statemap_bytes(STATE_BITS));
    uint8_t *at;

    *r = (struct replayed){
        .memory = room_new(contract + map + STORE_BYTES + ARENA_BYTES + ledger->genesis.len)};
    at = r->memory;
    at += contract + map + STORE_BYTES + ARENA_BYTES; /* the genesis borrows its bytes */
    memcpy(at, ledger->genesis.ptr, ledger->genesis.len);
    TL_CHECK(tl_record_decode(&tl_genesis_record, &r->genesis, tl_bytes(at, ledger->genesis.len)) ==
             TL_OK);
    at = r->memory;
    r->chain_id = ledger->chain_id;
    r->slice_steps = ledger->slice_steps;
    r->contract = tl_contract_init(at, &config);
    r->executor = tl_contract_executor(r->contract);
    r->map = tl_statemap_init(at + contract, STATE_BITS);
    r->store = tl_store_mem_init(at + contract + map, STORE_BYTES);
    TL_CHECK(r->store != NULL);
}

void replayed_turn(struct replayed *r, uint32_t rules)
{
    struct tl_contract_config config = {.genesis = &r->genesis, .slice_steps = r->slice_steps};

    r->genesis.rules = rules;
    r->contract = tl_contract_init(r->contract, &config);
    r->executor = tl_contract_executor(r->contract);
}

void replayed_free(struct replayed *r)
{
    room_free(r->memory);
}

enum tl_status replayed_block(struct replayed *r, const struct released_block *block,
                              const struct tl_leaf_sink *watch, struct tl_applied *applied)
{
    uint8_t *scratch = (uint8_t *)r->memory + aligned(tl_contract_bytes()) +
                       aligned(tl_statemap_bytes(STATE_BITS)) + STORE_BYTES;
    const struct tl_exec_block what = {.genesis = &r->genesis,
                                       .chain_id = &r->chain_id,
                                       .height = r->height + 1,
                                       .time_ms = block->time_ms,
                                       .parent_hash = r->parent,
                                       .parent_time_ms = r->parent_time_ms,
                                       .first_leaf = r->frontier.size,
                                       .envelopes = block->envelopes};
    struct tl_store_sink sink = tl_store_sink(r->store);
    struct tl_arena arena;
    struct tl_apply how = {.executor = &r->executor,
                           .map = r->map,
                           .parent = &r->frontier,
                           .arena = &arena,
                           .watch = watch};
    enum tl_status status;

    tl_arena_init(&arena, scratch, ARENA_BYTES);
    how.state = tl_overlay_new(&arena, NULL, r->store);
    status = tl_block_apply(&how, &what, applied);
    if (status == TL_OK)
        status = tl_overlay_flush(how.state, &sink);
    if (status == TL_OK)
        status = tl_store_commit(r->store, false);
    if (status != TL_OK)
        return status;
    tl_statemap_commit(r->map, how.state);
    r->frontier = applied->frontier;
    r->height++;
    r->parent = applied->log_root; /* stands for the header's, which a recording has not */
    r->parent_time_ms = block->time_ms;
    return TL_OK;
}
