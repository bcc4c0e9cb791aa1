/* Epochs of a history: each changes one member's consensus key and a limit, and
 * every machine finds the key its epoch names, as a real one finds it on disk.
 * Members come and go as the options say (shape_of). */
#include "sim.h"

#include "tl/check.h"
#include "tl/epoch.h"
#include "tl/hash.h"

#include <stdio.h>
#include <string.h>

/* The last epoch up to `epoch` that gave the member a new key; 0: none did. */
static uint64_t changed_in(const struct sim *sim, uint32_t member, uint64_t epoch)
{
    for (; epoch > 0; epoch--) {
        if ((epoch - 1) % sim->options.members == member)
            break;
    }
    return epoch;
}

const struct tl_seckey *sim_consensus_key(struct sim *sim, uint32_t member, uint64_t epoch)
{
    static struct tl_seckey key;
    uint64_t changed = changed_in(sim, member, epoch);
    struct tl_pubkey pub;
    struct tl_hash seed;
    char text[48];

    if (changed == 0)
        return &sim->consortium.consensus[member];
    (void)snprintf(text, sizeof text, "key %u of epoch %llu", member, (unsigned long long)changed);
    tl_hash_plain(&seed, tl_bytes_str(text));
    tl_keypair(&pub, &key, seed.b);
    return &key;
}

/* A machine's own key: it puts evidence on record and nothing else. */
const struct tl_seckey *sim_node_key(uint32_t member, struct tl_pubkey *pub)
{
    static struct tl_seckey key;
    struct tl_hash seed;
    char text[48];

    (void)snprintf(text, sizeof text, "node key %u", member);
    tl_hash_plain(&seed, tl_bytes_str(text));
    tl_keypair(pub, &key, seed.b);
    return &key;
}

/* Each member's client and its machine may write. */
static void add_node_keys(struct consortium_draft *draft)
{
    static uint8_t memory[TL_MEMBERS_MAX * 512];
    struct tl_buf keys = tl_buf(memory, sizeof memory);

    for (uint32_t m = 0; m < draft->count; m++) {
        struct tl_member_key key = {.name = tl_bytes_str("node"), .rights = TL_RIGHT_EVIDENCE};
        struct tl_buf own = tl_buf(keys.ptr + keys.len, keys.cap - keys.len);

        (void)sim_node_key(m, &key.key);
        tl_list_add(&draft->member[m].keys, &own, &tl_member_key_record, &draft->key[m]);
        tl_list_add(&draft->member[m].keys, &own, &tl_member_key_record, &key);
        TL_CHECK(!own.full);
        keys.len += own.len;
    }
}

void sim_draft(struct sim *sim, uint64_t epoch, struct consortium_draft *draft)
{
    struct shape shape = shape_of(&sim->options, epoch);

    consortium_draft(draft, &sim->consortium, shape.count);
    draft->genesis.quorum = (uint8_t)shape.quorum;
    draft->genesis.accept_weak_quorum = true;
    draft->genesis.delta_ms = sim->options.delta_ms;
    if (sim->options.rests != 0)
        draft->genesis.heartbeat_ms = 0;
    draft->genesis.created_ms = EPOCH_MS;
    draft->genesis.rules = rules_of(&sim->options, epoch);
    add_node_keys(draft);
}

/* Certificates and vault keys of all who are ever members, and their clients' keys. */
void sim_everyone(struct sim *sim)
{
    static struct consortium_draft draft;
    const char *why = "";
    struct tl_bytes file;

    consortium_draft(&draft, &sim->consortium, sim->options.members);
    draft.genesis.accept_weak_quorum = true;
    file = consortium_write(&draft, sim->everyone_bytes, sizeof sim->everyone_bytes);
    TL_CHECK(tl_genesis_decode(&sim->everyone, file, &why) == TL_OK);
}

struct tl_bytes sim_plan(struct sim *sim, uint64_t epoch, struct tl_hash *hash)
{
    return sim_plan_from(sim, (struct tl_epoch_plan){.number = epoch, .from_height = 2 * epoch},
                         hash);
}

struct tl_bytes sim_plan_from(struct sim *sim, struct tl_epoch_plan plan, struct tl_hash *hash)
{
    const uint64_t epoch = plan.number;
    static struct consortium_draft draft;
    static uint8_t config[TL_EPOCH_PLAN_MAX];
    static uint8_t bytes[TL_EPOCH_PLAN_MAX];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct shape shape = shape_of(&sim->options, epoch);

    plan.suspended = shape.suspended;
    plan.removed = shape.removed;
    sim_draft(sim, epoch, &draft);
    draft.form = rules_of(&sim->options, epoch - 1); /* the rules that judge the plan */
    draft.genesis.drift_ms += (uint32_t)epoch;
    for (uint32_t m = 0; m < shape.count; m++)
        memcpy(draft.member[m].consensus_key.b, sim_consensus_key(sim, m, epoch)->b + TL_SEED_BYTES,
               TL_PUBKEY_BYTES);
    plan.config = consortium_write(&draft, config, sizeof config);
    tl_record_write(&tl_epoch_plan_record, &plan, &out);
    TL_CHECK(!out.full);
    tl_epoch_plan_hash(hash, tl_buf_bytes(&out));
    return tl_buf_bytes(&out);
}
