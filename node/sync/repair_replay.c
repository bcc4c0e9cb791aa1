/* Executes final blocks into a new ledger, beside the loop.  See repair_replay.h. */
#include "repair_replay.h"

#include "tl/keys.h"
#include "tl/pages.h"
#include "tl/store_rocksdb.h"

#include <stdlib.h>

/* As few as a chain holds: each block is final before the next one is executed. */
#define SLOTS 4u

/* ---- opening and closing ---- */

static enum tl_status open_chain(struct tl_replay *r)
{
    const struct tl_node *node = r->node;
    const struct tl_contract_config contract = {.genesis = &node->genesis};
    struct tl_chain_config chain = {.genesis = &node->genesis,
                                    .chain_id = node->chain_id,
                                    .store = r->store,
                                    .slots = SLOTS,
                                    .slot_bytes = TL_BLOCK_ROOM_BYTES};
    struct tl_epoch first;

    r->chain_bytes = tl_chain_bytes(&chain);
    r->chain_memory = tl_pages_new(r->chain_bytes);
    r->contract_memory = malloc(tl_contract_bytes());
    if (r->chain_memory == NULL || r->contract_memory == NULL)
        return TL_ERR_NO_MEMORY;
    chain.executor = tl_contract_executor(tl_contract_init(r->contract_memory, &contract));
    tl_epoch_first(&first, &node->genesis);
    tl_epoch_voters(&r->voters, &first, &node->chain_id);
    return tl_chain_open(&r->chain, r->chain_memory, &chain);
}

enum tl_status tl_replay_open(struct tl_replay **out, const struct tl_node *node,
                              uint64_t kept_height, struct tl_why *why)
{
    struct tl_replay *r = calloc(1, sizeof *r);
    char path[TL_PATH_MAX];
    enum tl_status st =
        r == NULL ? TL_ERR_NO_MEMORY : tl_replace_path(node, TL_REPLACE_FILLING, path);

    if (st == TL_OK) {
        *r = (struct tl_replay){.node = node, .certified = true, .kept_height = kept_height};
        st = tl_replace_settle(node, why);
    }
    if (st == TL_OK)
        st = tl_store_rocksdb_open(&r->store, path, TL_STORE_BEHIND, why);
    if (st == TL_OK)
        st = open_chain(r);
    if (st == TL_OK)
        *out = r;
    else
        tl_replay_free(r);
    return st;
}

void tl_replay_free(struct tl_replay *r)
{
    if (r == NULL)
        return;
    tl_store_rocksdb_close(r->store);
    tl_pages_free(r->chain_memory, r->chain_bytes);
    free(r->contract_memory);
    free(r);
}

enum tl_status tl_replay_finish(struct tl_replay *r, struct tl_why *why)
{
    enum tl_status st = tl_store_commit(r->store, true);

    if (st == TL_OK)
        st = tl_store_rocksdb_finish(r->store);
    if (st != TL_OK)
        return st;
    tl_store_rocksdb_close(r->store);
    r->store = NULL;
    return tl_replace_ready(r->node, why);
}

/* ---- one block ---- */

/* Leaves out what `tally prune` drops. */
static enum tl_status put_pruned(void *store, struct tl_bytes key, struct tl_bytes value)
{
    const uint8_t class_byte = key.ptr[0];

    if (class_byte == TL_KEY_BLOCK || class_byte == TL_KEY_TWIGS || class_byte == TL_KEY_LEAF ||
        class_byte == TL_KEY_STOOD || class_byte == TL_KEY_NOTES)
        return TL_OK;
    return tl_store_put(store, key, value);
}

static enum tl_status put_header(struct tl_replay *r, const struct tl_block_parts *parts)
{
    const struct tl_key key = tl_key_number(TL_KEY_HEADER, parts->header.height);
    uint8_t bytes[TL_SEAL_BYTES_MAX];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);

    tl_record_write(&tl_seal_record,
                    &(struct tl_seal){parts->block.header, parts->block.leader_sig}, &buf);
    return tl_store_put(r->store, tl_key_bytes(&key), tl_buf_bytes(&buf));
}

static enum tl_status turn_epoch(struct tl_replay *r)
{
    struct tl_epoch epoch;
    struct tl_bytes plan;
    const char *rule = "";
    enum tl_status st = tl_chain_plan(r->chain, r->voters.epoch + 1u, &plan);

    if (st == TL_OK)
        st = tl_epoch_decode(&epoch, plan, &rule);
    if (st != TL_OK)
        return st;
    epoch.genesis.successions = r->node->genesis.successions;
    tl_epoch_voters(&r->voters, &epoch, &r->node->chain_id);
    return TL_OK;
}

static enum tl_status execute(struct tl_replay *r, const struct tl_final_block *final, bool stays)
{
    struct tl_store_sink sink = tl_store_sink(r->store);
    struct tl_block_parts parts;
    const char *why = "";
    enum tl_status st = tl_block_split(&parts, final->block);

    if (st == TL_OK)
        st = tl_chain_check_known(r->chain, final->block, &why);
    if (st != TL_OK)
        return tl_status_fault(st) == TL_FAULT_ENV ? st : TL_ERR_DIVERGED;
    if (parts.header.height < r->kept_height) {
        sink.put = stays ? sink.put : put_pruned;
        st = put_header(r, &parts);
    }
    if (st == TL_OK)
        st = final->seal.len != 0
                 ? tl_chain_finalize_sealed(r->chain, &parts.hash, final->cert, final->seal, &sink)
                 : tl_chain_finalize(r->chain, &parts.hash, final->cert, &sink);
    if (st == TL_OK)
        st = tl_store_commit(r->store, false);
    if (st != TL_OK)
        return st;
    tl_chain_durable(r->chain, parts.header.height);
    r->certified = final->cert.len != 0;
    return tl_hash_eq(&parts.header.members_hash, &parts.header.next_members_hash) ? TL_OK
                                                                                   : turn_epoch(r);
}

/* ---- a page ---- */

/* How many of the first blocks are proven to be the next ones: those up to a certificate.  The
 * certificate covers their envelopes too, whose signatures a quorum has checked. */
static uint32_t proven(const struct tl_replay *r, struct tl_list blocks, bool own)
{
    struct tl_hash parent = tl_chain_tip(r->chain)->hash;
    struct tl_final_block final;
    struct tl_block_parts parts;

    for (uint32_t count = 1; tl_list_next(&blocks, &tl_final_block_record, &final); count++) {
        if (tl_block_decode(&parts, final.block) != TL_OK || parts.header.kind != TL_BLOCK_NORMAL ||
            parts.header.epoch != r->voters.epoch ||
            !tl_hash_eq(&parts.header.parent_hash, &parent) ||
            (final.cert.len == 0 && final.seal.len != 0) ||
            tl_final_verify(&final, &parts, &r->voters) != TL_OK)
            return 0;
        if (own || final.cert.len != 0)
            return count;
        parent = parts.hash;
    }
    return 0;
}

enum tl_status tl_replay_page(struct tl_replay *r, struct tl_replay_page page)
{
    struct tl_final_block final;
    enum tl_status st = TL_OK;
    uint32_t count = 0;

    while (st == TL_OK) {
        count = count != 0 ? count : proven(r, page.blocks, page.own);
        if (count == 0 || !tl_list_next(&page.blocks, &tl_final_block_record, &final))
            break;
        st = execute(r, &final, (page.staying & 1u) != 0);
        page.staying >>= 1u;
        count--;
    }
    return st;
}
