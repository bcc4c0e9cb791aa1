/* Lists the leaves and heights that pruning spares: cases under a legal hold, and people whose
 * erasure was ordered. */
#include "private.h"

#include "base/mem.h"

#include "tl/contract.h"
#include "tl/vault.h"

/* Cases that may have to stay are found in scans and looked at after them: a store
 * lends nothing across calls. */
struct held_block_search {
    struct tl_overlay *state;
    struct tl_id *id;
    size_t count;
    size_t cap;
    struct tl_policy *policy;
    bool damaged; /* a record did not decode, so it may be one that must stay */
};

static void add_case(struct held_block_search *f, const struct tl_id *id)
{
    TL_APPEND(f->id, f->count, f->cap, *id);
}

static bool visit_case(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct held_block_search *f = context;
    struct tl_case c;

    (void)key;
    f->damaged = tl_case_decode(&c, value) != TL_OK;
    if (!f->damaged && c.holds != 0)
        add_case(f, &c.id);
    return !f->damaged;
}

static bool visit_vault(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct held_block_search *f = context;
    struct tl_vault vault;

    (void)key;
    f->damaged = tl_record_decode(&tl_vault_record, &vault, value) != TL_OK;
    if (!f->damaged && vault.stage != TL_VAULT_OPEN)
        add_case(f, &vault.case_id);
    return !f->damaged;
}

static enum tl_status scan_class(struct held_block_search *f, uint8_t class_byte,
                                 tl_store_visit *visit)
{
    uint8_t to = (uint8_t)(class_byte + 1u);
    enum tl_status status =
        tl_overlay_scan(f->state, tl_bytes(&class_byte, 1), tl_bytes(&to, 1), visit, f);

    return status == TL_OK && f->damaged ? TL_ERR_CORRUPT : status;
}

/* The last leaf of a case under a legal hold; TL_LEAF_NONE of any other. */
static enum tl_status held_from(struct held_block_search *f, const struct tl_id *id, bool erased,
                                uint64_t *last)
{
    struct tl_hash hash;
    struct tl_case c;
    enum tl_status status = tl_case_load(&c, f->state, id);

    *last = TL_LEAF_NONE;
    if (status != TL_OK)
        return status;
    hash = c.policy;
    if (!erased) {
        status = tl_policy_load(f->policy, f->state, &hash);
        if (status == TL_OK)
            status = tl_case_load(&c, f->state, id);
    }
    if (status == TL_OK && (erased || tl_policy_blocked(f->policy, &c, TL_CLASS_ERASE)))
        *last = c.last_leaf;
    return status;
}

/* From the last leaf of a case back to its first. */
static enum tl_status add_history(struct tl_prune_held *held, struct tl_overlay *state, uint64_t at,
                                  uint64_t below)
{
    while (at != TL_LEAF_NONE) {
        struct tl_state_key key = tl_key_history(at);
        struct tl_bytes before;
        enum tl_status status;

        if (at < below)
            TL_APPEND(held->leaf, held->leaves, held->cap, at);
        status = tl_overlay_get(state, tl_state_key_bytes(&key), &before);
        if (status == TL_ERR_NOT_FOUND) /* of before the snapshot this ledger came as */
            return TL_OK;
        if (status != TL_OK || before.len != 8)
            return status == TL_OK ? TL_ERR_CORRUPT : status;
        at = tl_get_u64be(before.ptr);
    }
    return TL_OK;
}

static enum tl_status add_cases(struct tl_prune_held *held, struct held_block_search *f,
                                bool erased, uint64_t below)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < f->count && status == TL_OK; i++) {
        uint64_t last;

        status = held_from(f, &f->id[i], erased, &last);
        held->cases += status == TL_OK && last != TL_LEAF_NONE;
        if (status == TL_OK)
            status = add_history(held, f->state, last, below);
    }
    f->count = 0;
    return status;
}

/* In order, each once, and with them the blocks that brought them. */
static enum tl_status add_heights(struct tl_prune_held *held, struct tl_chain *chain)
{
    size_t count = held->leaves;

    TL_SORT(held->leaf, count, tl_u64_order);
    held->height = tl_mem_new(count, sizeof *held->height);
    held->leaves = 0;
    for (size_t i = 0; i < count; i++) {
        uint64_t leaf = held->leaf[i];
        uint64_t height;
        enum tl_status status = tl_chain_height_of_leaf(chain, leaf, &height);

        if (status == TL_ERR_PRUNED)
            continue;
        if (status != TL_OK)
            return status;
        if (held->leaves == 0 || held->leaf[held->leaves - 1] != leaf)
            held->leaf[held->leaves++] = leaf;
        if (held->heights == 0 || held->height[held->heights - 1] != height)
            held->height[held->heights++] = height;
    }
    return TL_OK;
}

enum tl_status tl_prune_held_find(struct tl_prune_held *held, struct tl_chain *chain, uint64_t leaf,
                                  struct tl_why *why)
{
    struct held_block_search f = {.state = tl_chain_state(chain),
                                  .policy = tl_mem_new(1, sizeof(struct tl_policy))};
    enum tl_status status = scan_class(&f, TL_STATE_CASE, visit_case);

    *held = (struct tl_prune_held){0};
    if (status == TL_OK)
        status = add_cases(held, &f, false, leaf);
    if (status == TL_OK)
        status = scan_class(&f, TL_STATE_VAULT, visit_vault);
    if (status == TL_OK)
        status = add_cases(held, &f, true, leaf);
    if (status == TL_OK && held->leaves != 0)
        status = add_heights(held, chain);
    tl_mem_free(f.id);
    tl_mem_free(f.policy);
    if (status == TL_OK)
        return TL_OK;
    tl_prune_held_free(held);
    return tl_why_set(why, status, "cannot list the cases that must be kept: %s",
                      tl_status_text(status));
}

void tl_prune_held_free(struct tl_prune_held *held)
{
    tl_mem_free(held->leaf);
    tl_mem_free(held->height);
    *held = (struct tl_prune_held){0};
}
