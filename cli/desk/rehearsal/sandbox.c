/* Runs entries through the contract, on a state in memory. */
#include "sandbox.h"

#include "base/mem.h"

#include "tl/check.h"
#include "tl/store_mem.h"

#define STORE_BYTES   (64u << 20)
#define OVERLAY_BYTES (64u << 20)
#define WRAPPED_BYTES (TL_ENTRY_BYTES_MAX + 512u) /* an entry in its envelope */
#define DAY_MS        (UINT64_C(1000) * TL_DAY_S)

struct tl_sandbox {
    struct tl_sandbox_plan plan;
    struct tl_genesis genesis;
    uint8_t roster[TL_MEMBERS_MAX * 512u];
    uint64_t sequence[TL_MEMBERS_MAX];
    uint64_t height;
    uint64_t next_leaf;
    int32_t open_on;
    struct tl_contract *contract;
    struct tl_store *store;
    struct tl_arena arena;
    void *memory[3]; /* of those three */
    uint8_t wrapped[3][WRAPPED_BYTES];
};

/* The executor checks no signature, so a key only has to tell the members apart. */
static struct tl_pubkey key_of(uint32_t member)
{
    return (struct tl_pubkey){{(uint8_t)(member + 1u)}};
}

static void genesis_make(struct tl_sandbox *box)
{
    const struct tl_sandbox_plan *plan = &box->plan;
    struct tl_buf roster = tl_buf(box->roster, sizeof box->roster);

    box->genesis = (struct tl_genesis){.format = 1,
                                       .name = tl_bytes_str("sandbox"),
                                       .created_ms = (uint64_t)plan->first_on * DAY_MS,
                                       .quorum = (uint8_t)plan->members,
                                       .time_source = TL_TIME_CALENDAR,
                                       .first_date = plan->first_on - 1,
                                       .block_bytes = TL_BLOCK_BYTES_MAX,
                                       .rules = plan->rules};
    for (uint32_t i = 0; i < plan->members; i++) {
        const struct tl_member_key key = {tl_bytes_str("main"), key_of(i), TL_RIGHT_ALL, 0};
        struct tl_member member = {.id = tl_bytes_str(plan->member[i].id),
                                   .roles = plan->member[i].roles};
        struct tl_buf keys = tl_buf(box->wrapped[0], WRAPPED_BYTES);

        tl_list_add(&member.keys, &keys, &tl_member_key_record, &key);
        member.keys.raw = tl_buf_bytes(&keys);
        tl_list_add(&box->genesis.members, &roster, &tl_member_record, &member);
    }
    TL_CHECK(!roster.full);
    box->genesis.members.raw = tl_buf_bytes(&roster);
}

struct tl_sandbox *tl_sandbox_new(const struct tl_sandbox_plan *plan)
{
    struct tl_sandbox *box = tl_mem_new(1, sizeof *box);

    TL_CHECK(plan->members <= TL_MEMBERS_MAX && plan->first_on > 0);
    box->plan = *plan;
    box->open_on = plan->first_on;
    genesis_make(box);
    box->memory[0] = tl_mem_reserve(tl_contract_bytes());
    box->memory[1] = tl_mem_reserve(STORE_BYTES);
    box->memory[2] = tl_mem_reserve(OVERLAY_BYTES);
    box->contract =
        tl_contract_init(box->memory[0], &(struct tl_contract_config){.genesis = &box->genesis});
    box->store = tl_store_mem_init(box->memory[1], STORE_BYTES);
    tl_arena_init(&box->arena, box->memory[2], OVERLAY_BYTES);
    return box;
}

void tl_sandbox_free(struct tl_sandbox *box)
{
    if (box == NULL)
        return;
    tl_mem_release(box->memory[0], tl_contract_bytes());
    tl_mem_release(box->memory[1], STORE_BYTES);
    tl_mem_release(box->memory[2], OVERLAY_BYTES);
    tl_mem_free(box);
}

const struct tl_genesis *tl_sandbox_genesis(const struct tl_sandbox *box)
{
    return &box->genesis;
}

static struct tl_overlay *state_of(struct tl_sandbox *box)
{
    tl_arena_reset(&box->arena);
    return tl_overlay_new(&box->arena, NULL, box->store);
}

static enum tl_status take_leaf(void *host, uint64_t index, struct tl_bytes bytes)
{
    struct tl_sandbox *box = host;
    struct tl_leaf leaf;
    const enum tl_status status = tl_record_decode(&tl_leaf_record, &leaf, bytes);

    box->next_leaf = index + 1u;
    if (status == TL_OK && leaf.kind == TL_LEAF_DECISION)
        box->plan.decided(box->plan.host, leaf.bytes);
    return status;
}

/* Gives a list of one envelope, which has the entry. */
static struct tl_list wrap(struct tl_sandbox *box, uint32_t member, struct tl_bytes entry)
{
    struct tl_envelope envelope = {.author = key_of(member),
                                   .sequence = box->sequence[member] + 1u};
    struct tl_buf entries = tl_buf(box->wrapped[0], WRAPPED_BYTES);
    struct tl_buf whole = tl_buf(box->wrapped[1], WRAPPED_BYTES);
    struct tl_buf envelopes = tl_buf(box->wrapped[2], WRAPPED_BYTES);
    struct tl_list list = {TL_BYTES_NONE, 0};

    tl_list_add(&envelope.entries, &entries, &tl_entry_bytes_record,
                &(struct tl_entry_bytes){entry});
    envelope.entries.raw = tl_buf_bytes(&entries);
    tl_envelope_root(&envelope.root, &envelope.entries);
    tl_record_write(&tl_envelope_record, &envelope, &whole);
    tl_list_add(&list, &envelopes, &tl_envelope_bytes_record,
                &(struct tl_envelope_bytes){tl_buf_bytes(&whole)});
    list.raw = tl_buf_bytes(&envelopes);
    return list;
}

enum tl_status tl_sandbox_write(struct tl_sandbox *box, uint32_t member, struct tl_bytes entry)
{
    static const struct tl_hash chain_id;
    const struct tl_executor executor = tl_contract_executor(box->contract);
    const struct tl_exec_block block = {.genesis = &box->genesis,
                                        .chain_id = &chain_id,
                                        .height = box->height + 1u,
                                        .time_ms = (uint64_t)(box->open_on + 1) * DAY_MS - 1u,
                                        .first_leaf = box->next_leaf,
                                        .envelopes = wrap(box, member, entry)};
    const struct tl_store_sink store = tl_store_sink(box->store);
    struct tl_overlay *state = state_of(box);
    enum tl_status status = executor.run(executor.host, &block, state,
                                         &(struct tl_leaf_sink){.leaf = take_leaf, .host = box});

    if (status == TL_OK)
        status = tl_overlay_flush(state, &store);
    if (status != TL_OK)
        return status;
    box->height++;
    box->sequence[member]++;
    return tl_store_commit(box->store, false);
}

enum tl_status tl_sandbox_close_day(struct tl_sandbox *box)
{
    const int32_t day = box->open_on++;
    uint8_t memory[128];
    struct tl_buf entry = tl_buf(memory, sizeof memory);

    if (!tl_entry_encode(&entry, &(struct tl_entry){.type = TL_ENTRY_DAY_CLOSE, .value_date = day},
                         &(struct tl_body_day){day}))
        return TL_ERR_RANGE;
    return tl_sandbox_write(box, 0, tl_buf_bytes(&entry));
}

enum tl_status tl_sandbox_case(struct tl_sandbox *box, const struct tl_id *id, struct tl_case *c)
{
    return tl_case_load(c, state_of(box), id);
}

enum tl_status tl_sandbox_permit(struct tl_sandbox *box, const struct tl_permit_plan *plan,
                                 struct tl_judgment *judgment)
{
    struct tl_act act;

    return tl_contract_permit(box->contract, state_of(box), plan, &act, judgment);
}
