/* Builds the first block of a successor ledger, checks another member's, and makes it final. */
#include "successor.h"

#include "plan_make.h"

#include "base/mem.h"
#include "base/path.h"

#include "tl/check.h"
#include "tl/clock.h"

#define MEMORY_BYTES (4u * TL_SUCCESSOR_DRAFT_MAX)
#define ENTRY_BYTES  (TL_EPOCH_PLAN_MAX + 1024u)

static struct tl_buf room(struct tl_successor *s, size_t bytes)
{
    void *memory = tl_arena_take(&s->memory, bytes);

    TL_CHECK(memory != NULL);
    return tl_buf(memory, bytes);
}

static struct tl_bytes kept_copy(struct tl_successor *s, struct tl_bytes bytes)
{
    struct tl_buf copy = room(s, bytes.len + 1u);

    tl_buf_put(&copy, bytes.ptr, bytes.len);
    return tl_buf_bytes(&copy);
}

/* ---- the stopped member ---- */

static enum tl_status load_epoch(struct tl_successor *s, struct tl_why *why)
{
    struct tl_chain *chain = s->ledger.replica.chain;
    struct tl_chain_epoch era;
    struct tl_bytes plan;
    const char *rule = "";
    enum tl_status status = tl_chain_epoch(chain, &era);

    tl_epoch_first(&s->now, &s->ledger.genesis.genesis);
    if (status == TL_OK && era.number > 0)
        status = tl_chain_plan(chain, era.number, &plan);
    if (status == TL_OK && era.number > 0)
        status = tl_epoch_decode(&s->now, kept_copy(s, plan), &rule);
    return status == TL_OK ? TL_OK : tl_why_set(why, status, "the ledger's members cannot be read");
}

static enum tl_status load_self(struct tl_successor *s, struct tl_why *why)
{
    struct tl_member member;
    TL_PATH(path, s->config.keys.text, "consensus.key");
    enum tl_status status = tl_keyfile_load(&s->consensus, path, TL_KEY_CONSENSUS, why);

    if (status != TL_OK)
        return status;
    for (s->self = 0; tl_genesis_member(&s->now.genesis, s->self, &member); s->self++)
        if (memcmp(&member.consensus_key, &s->consensus.pub, sizeof s->consensus.pub) == 0 &&
            (tl_epoch_silent(&s->now) >> s->self & 1u) == 0)
            return TL_OK;
    return tl_why_set(why, TL_ERR_DENIED, "'%s' is not the key of a member with a vote", path);
}

enum tl_status tl_successor_open(struct tl_successor *s, const char *dir, struct tl_why *why)
{
    enum tl_status status;

    *s = (struct tl_successor){.lock = {-1}};
    tl_arena_init(&s->memory, tl_mem_new(MEMORY_BYTES, 1), MEMORY_BYTES);
    status = tl_config_load(&s->config, dir, NULL, why);
    if (status == TL_OK)
        status = tl_dir_lock(&s->lock, s->config.data.text, why);
    if (status == TL_OK)
        status = tl_stopped_open(&s->ledger, dir, TL_STORE_OPEN, why);
    if (status == TL_OK)
        status = load_epoch(s, why);
    return status == TL_OK ? load_self(s, why) : status;
}

void tl_successor_close(struct tl_successor *s)
{
    tl_stopped_close(&s->ledger);
    tl_dir_unlock(&s->lock);
    tl_genesis_file_free(&s->genesis);
    tl_keyfile_wipe(&s->consensus);
    tl_mem_free(s->memory.base);
}

/* ---- the successor's genesis file ---- */

/* The chain then executes and admits blocks as the successor does. */
static enum tl_status take_genesis(struct tl_successor *s, struct tl_bytes file, struct tl_why *why)
{
    enum tl_status status;

    tl_replica_close(&s->ledger.replica);
    tl_genesis_file_free(&s->genesis);
    status = tl_genesis_file_of(&s->genesis, file, why);
    if (status == TL_OK &&
        !tl_succession_of_epoch(&s->genesis.genesis, s->now.number, &s->succession))
        status = tl_why_set(why, TL_ERR_REFUSED,
                            "the draft is of another epoch, or this member has begun it already");
    if (status != TL_OK)
        return status;
    s->now.genesis.successions = s->genesis.genesis.successions;
    tl_epoch_voters(&s->voters, &s->now, &s->genesis.chain_id);
    return tl_replica_open(&s->ledger.replica, &s->genesis, s->ledger.store, why);
}

static enum tl_status append(struct tl_successor *s, const struct tl_succession *succession,
                             struct tl_why *why)
{
    const struct tl_file_bytes *old = &s->ledger.genesis.bytes;
    struct tl_buf file = room(s, old->len + 4096u);

    tl_buf_put(&file, old->text, old->len);
    tl_record_write(&tl_succession_record, succession, &file);
    TL_CHECK(!file.full);
    return take_genesis(s, tl_buf_bytes(&file), why);
}

/* Gives the only plan that such a block may have. */
static enum tl_status check_members(struct tl_successor *s, struct tl_buf *plan, struct tl_why *why)
{
    const uint32_t remaining = s->voters.remaining;

    if ((remaining >> s->self & 1u) == 0)
        return tl_why_set(why, TL_ERR_REFUSED, "this member is among the missing");
    if (tl_popcount32(remaining) >= s->now.genesis.quorum)
        return tl_why_field(why, TL_ERR_REFUSED, "quorum",
                            "the other members are a quorum, so this ledger can go on");
    *plan = room(s, TL_EPOCH_PLAN_MAX);
    return tl_plan_remove(plan, &s->now, tl_succession_missing(&s->succession, &s->now.genesis),
                          why);
}

/* ---- making a draft ---- */

static enum tl_status read_missing(struct tl_successor *s, const char *ids, struct tl_list *out,
                                   struct tl_why *why)
{
    struct tl_buf list = room(s, TL_MEMBERS_MAX * (TL_MEMBER_ID_MAX + 4u));
    uint32_t seen = tl_epoch_silent(&s->now);

    for (size_t len = 0; len == 0 || ids[-1] == ','; ids += len) {
        const struct tl_missing_member one = {tl_bytes(ids, strcspn(ids, ","))};
        struct tl_member member;
        const int place = tl_genesis_find(&s->now.genesis, one.id, &member);

        if (place < 0 || (seen >> place & 1u) != 0)
            return tl_why_field(why, TL_ERR_USAGE, "missing",
                                "'%.*s' is not a member with a vote, or is named twice",
                                (int)one.id.len, ids);
        seen |= 1u << place;
        tl_list_add(out, &list, &tl_missing_member_record, &one);
        len = one.id.len + 1u;
    }
    return TL_OK;
}

static enum tl_status seal_plan(struct tl_successor *s, struct tl_bytes plan,
                                const struct tl_keyfile *author, struct tl_list *out)
{
    struct tl_overlay *state = tl_chain_state(s->ledger.replica.chain);
    struct tl_envelope envelope = {.author = author->pub};
    struct tl_entry entry = {.type = TL_ENTRY_CHANGE_PROPOSE};
    struct tl_buf part[4];
    struct tl_clock clock;
    enum tl_status status = tl_clock_load(&clock, state, &s->genesis.genesis);

    if (status == TL_OK)
        status = tl_author_sequence(state, &author->pub, &envelope.sequence);
    if (status != TL_OK)
        return status;
    for (size_t i = 0; i < TL_COUNT(part); i++)
        part[i] = room(s, ENTRY_BYTES);
    entry.value_date = clock.closed_on + 1;
    envelope.sequence++;
    if (!tl_entry_encode(&part[0], &entry, &(struct tl_body_propose){plan}))
        return TL_ERR_LIMIT;
    tl_list_add(&envelope.entries, &part[1], &tl_entry_bytes_record,
                &(struct tl_entry_bytes){tl_buf_bytes(&part[0])});
    tl_envelope_seal(&envelope, &s->genesis.chain_id, &author->sec);
    tl_record_write(&tl_envelope_record, &envelope, &part[2]);
    tl_list_add(out, &part[3], &tl_envelope_bytes_record,
                &(struct tl_envelope_bytes){tl_buf_bytes(&part[2])});
    return TL_OK;
}

static enum tl_status build_block(struct tl_successor *s, struct tl_bytes plan,
                                  const struct tl_keyfile *author, struct tl_hash *hash)
{
    struct tl_chain *chain = s->ledger.replica.chain;
    struct tl_buf justification = room(s, 16);
    struct tl_proposal proposal = {.parent_hash = s->succession.hash,
                                   .epoch = s->now.number,
                                   .view = TL_VIEW_SUCCESSION,
                                   .time_ms = tl_clock_wall_ms(),
                                   .leader = (uint8_t)s->self};
    const struct tl_header *header;
    struct tl_built built;
    struct tl_bytes block;
    struct tl_sig sig;
    enum tl_status status = seal_plan(s, plan, author, &proposal.envelopes);

    tl_record_write(&tl_justification_record, &(struct tl_justification){.parent = {.count = 0}},
                    &justification);
    proposal.justification = tl_buf_bytes(&justification);
    if (status == TL_OK)
        status = tl_chain_build(chain, &proposal, &built);
    if (status != TL_OK)
        return status;
    if (!tl_chain_find(chain, &built.hash, &header) ||
        tl_hash_eq(&header->members_hash, &header->next_members_hash))
        return TL_ERR_DENIED;
    tl_proposal_sign(&sig, &built.hash, &s->consensus.sec);
    status = tl_chain_seal(chain, &built.hash, &sig, &block);
    s->block = kept_copy(s, block);
    s->cert = (struct tl_cert){.kind = TL_VOTE_FINALIZE,
                               .epoch = proposal.epoch,
                               .view = proposal.view,
                               .hash = *hash = built.hash};
    return status;
}

/* The genesis file names the block, and the block is executed under that file.  So the block is
 * built under a file that names none yet, which changes nothing in it. */
enum tl_status tl_successor_make(struct tl_successor *s, const char *missing,
                                 const struct tl_keyfile *author, struct tl_why *why)
{
    const struct tl_tip *tip = tl_chain_tip(s->ledger.replica.chain);
    struct tl_succession succession = {s->now.number, tip->height,   tip->hash,
                                       tip->log_size, tip->log_root, .missing = {.count = 0}};
    struct tl_buf plan = {.len = 0};
    enum tl_status status = read_missing(s, missing, &succession.missing, why);

    if (status == TL_OK && succession.height == 0)
        return tl_why_set(why, TL_ERR_REFUSED, "the ledger has no blocks, so create a new one");
    if (status == TL_OK && tl_succession_of_epoch(&s->ledger.genesis.genesis, s->now.number, NULL))
        return tl_why_field(why, TL_ERR_REFUSED, "unfinished",
                            "the genesis file names a successor already");
    if (status == TL_OK)
        status = append(s, &succession, why);
    if (status == TL_OK)
        status = check_members(s, &plan, why);
    if (status != TL_OK)
        return status;
    status = build_block(s, tl_buf_bytes(&plan), author, &succession.block);
    if (status != TL_OK)
        return tl_why_field(why, status, "author", "the key '%s' cannot propose a plan: %s",
                            author->name, tl_status_text(status));
    return append(s, &succession, why);
}

/* ---- another member's draft ---- */

static enum tl_status check_tip(const struct tl_successor *s, struct tl_why *why)
{
    const struct tl_tip *tip = tl_chain_tip(s->ledger.replica.chain);

    if (tip->height == s->succession.height && tl_hash_eq(&tip->hash, &s->succession.hash) &&
        tip->log_size == s->succession.log_size &&
        tl_hash_eq(&tip->log_root, &s->succession.log_root))
        return TL_OK;
    return tl_why_field(why, TL_ERR_REFUSED, "tip",
                        "the draft follows block %" PRIu64 ", and this member's last is %s%" PRIu64,
                        s->succession.height, tip->height == s->succession.height ? "another " : "",
                        tip->height);
}

/* Whether it has that plan and nothing else, and was made by now. */
static bool is_plain_block(const struct tl_successor *s, const struct tl_block_parts *parts,
                           struct tl_bytes plan)
{
    const struct tl_header *header = &parts->header;
    struct tl_list envelopes = parts->block.envelopes;
    struct tl_envelope_bytes one;
    struct tl_envelope envelope;
    struct tl_author author;
    struct tl_hash hash;

    tl_epoch_plan_hash(&hash, plan);
    return tl_hash_eq(&hash, &header->next_members_hash) && envelopes.count == 1 &&
           tl_list_next(&envelopes, &tl_envelope_bytes_record, &one) &&
           tl_envelope_decode(&envelope, one.bytes) == TL_OK && envelope.entries.count == 1 &&
           tl_genesis_author(&s->now.genesis, &envelope.author, &author) &&
           tl_envelope_verify(&envelope, &s->genesis.chain_id) == TL_OK &&
           (s->voters.remaining >> header->leader & 1u) != 0 &&
           tl_proposal_verify(&parts->block.leader_sig, &parts->hash,
                              &s->voters.key[header->leader]) == TL_OK &&
           tl_just_verify(&parts->just, header, &s->voters) == TL_OK &&
           header->time_ms <= tl_clock_wall_ms() + s->now.genesis.drift_ms;
}

/* Whether the signatures so far are of this block. */
static bool is_signed_well(const struct tl_successor *s, const struct tl_block_parts *parts)
{
    struct tl_voters so_far = s->voters;

    so_far.remaining &= s->cert.signers;
    return so_far.remaining != 0 && s->cert.kind == TL_VOTE_FINALIZE &&
           s->cert.view == parts->header.view && tl_hash_eq(&s->cert.hash, &parts->hash) &&
           tl_cert_verify(&s->cert, &so_far) == TL_OK;
}

static bool is_own_successor(const struct tl_successor *s)
{
    const struct tl_genesis *own = &s->ledger.genesis.genesis;
    const bool known = tl_succession_of_epoch(own, s->now.number, NULL);

    return tl_hash_eq(&s->genesis.chain_id, &s->ledger.genesis.chain_id) &&
           tl_succession_distrust(own, &s->genesis.genesis) == NULL &&
           s->genesis.genesis.successions.count == own->successions.count + !known;
}

enum tl_status tl_successor_read(struct tl_successor *s, const char *path, struct tl_why *why)
{
    struct tl_file_bytes file = {0};
    struct tl_successor_draft draft;
    struct tl_block_parts parts;
    struct tl_buf plan = {0};
    enum tl_status status = tl_file_read(path, TL_SUCCESSOR_DRAFT_MAX, &file, why);
    const struct tl_bytes bytes = kept_copy(s, tl_bytes(file.text, file.len));

    tl_file_bytes_free(&file);
    if (status != TL_OK)
        return status;
    if (tl_record_decode(&tl_successor_draft_record, &draft, bytes) != TL_OK ||
        tl_record_decode(&tl_cert_record, &s->cert, draft.cert) != TL_OK ||
        tl_block_decode(&parts, draft.block) != TL_OK)
        return tl_why_set(why, TL_ERR_ENCODING, "'%s' is not the draft of a successor", path);
    s->block = draft.block;
    status = take_genesis(s, draft.genesis, why);
    if (status == TL_OK && !is_own_successor(s))
        status = tl_why_set(why, TL_ERR_WRONG_CHAIN, "the draft is of another ledger");
    if (status == TL_OK)
        status = check_tip(s, why);
    if (status == TL_OK)
        status = check_members(s, &plan, why);
    if (status == TL_OK &&
        (!is_plain_block(s, &parts, tl_buf_bytes(&plan)) || !is_signed_well(s, &parts)))
        status = tl_why_set(why, TL_ERR_PROOF,
                            "the draft does more than remove the missing members, is dated ahead, "
                            "or has a wrong signature");
    return status;
}

/* ---- signing and beginning ---- */

static void add_signature(struct tl_successor *s)
{
    const struct tl_vote vote = {s->cert.kind, s->cert.epoch, s->cert.view, .hash = s->cert.hash};
    const size_t before = tl_popcount32(s->cert.signers & ((1u << s->self) - 1u)) * TL_SIG_BYTES;
    struct tl_buf sigs = tl_buf(s->sigs, sizeof s->sigs);
    uint8_t bytes[TL_VOTE_SIGNING_BYTES];
    struct tl_sig sig;

    tl_vote_signing_bytes(bytes, &s->voters.successor_id, &vote);
    tl_sign(&sig, tl_bytes(bytes, sizeof bytes), &s->consensus.sec);
    tl_buf_put(&sigs, s->cert.sigs.ptr, before);
    tl_buf_put(&sigs, sig.b, sizeof sig.b);
    if (before < s->cert.sigs.len)
        tl_buf_put(&sigs, s->cert.sigs.ptr + before, s->cert.sigs.len - before);
    s->cert.sigs = tl_buf_bytes(&sigs);
    s->cert.signers |= 1u << s->self;
}

static struct tl_bytes cert_bytes(struct tl_successor *s)
{
    struct tl_buf cert = room(s, TL_CERT_BYTES_MAX);

    tl_record_write(&tl_cert_record, &s->cert, &cert);
    return tl_buf_bytes(&cert);
}

enum tl_status tl_successor_sign(struct tl_successor *s, const char *path, struct tl_why *why)
{
    struct tl_successor_draft draft = {tl_bytes(s->genesis.bytes.text, s->genesis.bytes.len),
                                       .block = s->block};
    struct tl_buf out = room(s, TL_SUCCESSOR_DRAFT_MAX);
    const char *fault = "";
    const enum tl_status status = tl_chain_check(s->ledger.replica.chain, s->block, &fault);

    if (status != TL_OK)
        return tl_why_set(why, status, "the draft's block is not valid: %s", fault);
    if ((s->cert.signers >> s->self & 1u) == 0)
        add_signature(s);
    draft.cert = cert_bytes(s);
    tl_record_write(&tl_successor_draft_record, &draft, &out);
    TL_CHECK(!out.full);
    return tl_file_write(path, tl_buf_bytes(&out), TL_FILE_PUBLIC, why);
}

uint32_t tl_successor_unsigned(const struct tl_successor *s)
{
    return s->voters.remaining & ~s->cert.signers;
}

/* The genesis file comes first: with it and without the block, the node does not vote. */
enum tl_status tl_successor_begin(struct tl_successor *s, char kept[TL_PATH_MAX],
                                  struct tl_why *why)
{
    const struct tl_file_bytes *old = &s->ledger.genesis.bytes;
    enum tl_status status = TL_OK;

    TL_CHECK(tl_cert_verify(&s->cert, &s->voters) == TL_OK);
    if (snprintf(kept, TL_PATH_MAX, "%s.until-%" PRIu64, s->config.genesis.text,
                 s->succession.height) >= (int)TL_PATH_MAX)
        return tl_why_set(why, TL_ERR_LIMIT, "the genesis file's path is too long");
    if (old->len < s->genesis.bytes.len)
        status = tl_file_write(kept, tl_bytes(old->text, old->len), TL_FILE_PUBLIC, why);
    if (status == TL_OK)
        status = tl_file_write(s->config.genesis.text,
                               tl_bytes(s->genesis.bytes.text, s->genesis.bytes.len),
                               TL_FILE_PUBLIC, why);
    if (status == TL_OK)
        status = tl_replica_feed(&s->ledger.replica, s->block, cert_bytes(s), TL_BYTES_NONE, why);
    if (status == TL_OK && tl_store_commit(s->ledger.store, true) != TL_OK)
        status = tl_why_set(why, TL_ERR_STORE, "the block cannot be written");
    return status;
}
