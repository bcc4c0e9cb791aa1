/* A ledger in memory with the real contract. */
#include "case_world.h"

#include "tl/check.h"
#include "tl/hash.h"
#include "tl/law.h"
#include "tl/policy.h"
#include "tl/store_mem.h"

#include "room.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SLOT_BYTES ((size_t)24 << 20)
#define BODY_BYTES ((size_t)2 << 20)

static void own_store(struct case_world *w, size_t store_bytes)
{
    w->store_memory = room_new(store_bytes);
    w->store = tl_store_mem_init(w->store_memory, store_bytes);
}

static void open_chain(struct case_world *w)
{
    struct tl_contract_config rules = {.genesis = &w->consortium.genesis};
    struct tl_chain_config config = {.genesis = &w->consortium.genesis,
                                     .chain_id = w->consortium.chain_id,
                                     .slots = 4,
                                     .slot_bytes = SLOT_BYTES};

    w->contract_memory = room_new(tl_contract_bytes());
    w->entries = tl_buf(room_new(BODY_BYTES), BODY_BYTES);
    config.store = w->store;
    config.executor = tl_contract_executor(tl_contract_init(w->contract_memory, &rules));
    w->chain_memory = room_new(tl_chain_bytes(&config));
    TL_CHECK(tl_chain_open(&w->chain, w->chain_memory, &config) == TL_OK);
}

static void make_members(struct consortium *c, uint32_t state_bits)
{
    static struct consortium_draft draft;
    const char *why;

    memset(c, 0, sizeof *c);
    c->count = CW_MEMBERS;
    consortium_draft(&draft, c, CW_MEMBERS);
    draft.genesis.state_bits = (uint8_t)state_bits;
    c->file = consortium_write(&draft, c->memory, sizeof c->memory);
    TL_CHECK(tl_genesis_decode(&c->genesis, c->file, &why) == TL_OK);
    tl_genesis_chain_id(&c->chain_id, c->file);
    tl_genesis_voters(&c->voters, &c->genesis, &c->chain_id);
}

/* A fee of 10 % sixty days after the debt fell due. */
static void publish(struct case_world *w)
{
    static uint8_t bytes[TL_POLICY_BYTES_MAX];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_policy *policy = room_new(sizeof *policy);
    struct tl_rule *rule = &policy->rule[0];
    struct tl_body_policy body;

    tl_policy_init(policy);
    policy->law[0] = (struct tl_law_row){TL_LAW_JU_01, "IT", 0, TL_DATE_NONE, "for the test", {0}};
    policy->law_count = 1;
    (void)snprintf(policy->name, sizeof policy->name, "test");
    (void)snprintf(policy->title, sizeof policy->title, "test debts");
    policy->tariff_count = 1;
    policy->tariff[0] = (struct tl_tariff){.name = "late", .default_bp = 1000};
    policy->rule_count = 1;
    tl_rule_init(rule, TL_ACTION_ASSESS_FEE);
    (void)snprintf(rule->id, sizeof rule->id, "late_fee");
    (void)snprintf(rule->citation, sizeof rule->citation, "agreement, clause 4");
    rule->anchor = TL_FEATURE_DUE_ON;
    rule->days = 60;
    rule->from_stages = TL_STAGES_ALL;
    rule->fee = TL_FEE_TARIFF;
    rule->basis = TL_FEATURE_PRINCIPAL_CHARGED;
    TL_CHECK(tl_policy_encode(policy, &out));
    room_free(policy);
    body.policy = tl_buf_bytes(&out);
    case_world_add(w, TL_ENTRY_POLICY_PUBLISH, 0, 11000, NULL, &body);
    case_world_block(w, CW_CREDITOR);
}

void case_world_init(struct case_world *w, uint32_t state_bits, size_t store_bytes)
{
    memset(w, 0, sizeof *w);
    make_members(&w->consortium, state_bits);
    own_store(w, store_bytes);
    open_chain(w);
    publish(w);
}

void case_world_init_on(struct case_world *w, uint32_t state_bits, struct tl_store *store)
{
    memset(w, 0, sizeof *w);
    make_members(&w->consortium, state_bits);
    w->store = store;
    open_chain(w);
    publish(w);
}

void case_world_replica(struct case_world *w, const struct case_world *of, size_t store_bytes)
{
    memset(w, 0, sizeof *w);
    make_members(&w->consortium, of->consortium.genesis.state_bits);
    own_store(w, store_bytes);
    open_chain(w);
}

void case_world_fini(struct case_world *w)
{
    room_free(w->entries.ptr);
    room_free(w->chain_memory);
    room_free(w->store_memory);
    room_free(w->contract_memory);
}

struct tl_id case_world_id(uint32_t case_no)
{
    uint8_t number[4];
    struct tl_hash hash;
    struct tl_id id;

    tl_put_u32be(number, case_no);
    tl_hash_plain(&hash, tl_bytes(number, sizeof number));
    memcpy(id.b, hash.b, sizeof id.b);
    return id;
}

void case_world_add(struct case_world *w, enum tl_type type, uint32_t case_no, int32_t date,
                    const char *ref, const void *body)
{
    static uint8_t bytes[TL_ENTRY_BYTES_MAX];
    struct tl_buf one = tl_buf(bytes, sizeof bytes);
    struct tl_entry entry = {.type = (uint16_t)type, .value_date = date};
    struct tl_entry_bytes element;

    if (tl_type_find((uint16_t)type)->about_case)
        entry.case_id = case_world_id(case_no);
    if (ref != NULL)
        entry.ext_ref = tl_bytes_str(ref);
    TL_CHECK(tl_entry_encode(&one, &entry, body));
    element.bytes = tl_buf_bytes(&one);
    tl_list_add(&w->list, &w->entries, &tl_entry_bytes_record, &element);
    TL_CHECK(!w->entries.full);
}

/* ---- blocks ---- */

struct tl_list case_world_seal(struct case_world *w, uint32_t member, struct tl_buf *body)
{
    static uint8_t scratch[TL_ENVELOPE_BYTES_MAX];
    struct tl_buf out = tl_buf(scratch, sizeof scratch);
    struct tl_envelope env = {.author = w->consortium.author_key[member],
                              .sequence = ++w->sequence[member],
                              .entries = w->list};
    struct tl_envelope_bytes element;
    struct tl_list list = {0};

    tl_envelope_seal(&env, &w->consortium.chain_id, &w->consortium.author[member]);
    tl_record_write(&tl_envelope_record, &env, &out);
    TL_CHECK(!out.full);
    element.bytes = tl_buf_bytes(&out);
    tl_list_add(&list, body, &tl_envelope_bytes_record, &element);
    TL_CHECK(!body->full);
    w->list = (struct tl_list){0};
    w->entries.len = 0;
    return list;
}

static uint32_t leader_of(const struct case_world *w, uint64_t view)
{
    struct tl_chain_epoch era;
    struct tl_hash seed;

    TL_CHECK(tl_chain_epoch(w->chain, &era) == TL_OK);
    tl_hash_plain(&seed, tl_bytes(era.genesis.b, TL_HASH_BYTES));
    return (uint32_t)((view + tl_get_u64be(seed.b)) % (CW_MEMBERS + w->newcomers));
}

static struct tl_bytes certificate(const struct case_world *w, enum tl_vote_kind kind,
                                   uint64_t view, const struct tl_hash *hash, struct tl_buf *out)
{
    uint8_t sigs[TL_MEMBERS_MAX * TL_SIG_BYTES];
    uint32_t signers = w->newcomers == 0 ? 0x7 : 0x1e;
    struct tl_cert cert = consortium_cert(&w->consortium, signers, kind, view, hash, sigs);

    tl_record_write(&tl_cert_record, &cert, out);
    TL_CHECK(!out->full);
    return tl_buf_bytes(out);
}

/* `view` 0: the parent is what the epoch stands on. */
static void justify(const struct case_world *w, uint64_t view, const struct tl_hash *parent,
                    struct tl_buf *out)
{
    uint8_t bytes[TL_CERT_BYTES_MAX];
    struct tl_buf cert = tl_buf(bytes, sizeof bytes);
    struct tl_justification just = {0};

    if (view != 0)
        just.parent = (struct tl_list){certificate(w, TL_VOTE_NOTARIZE, view, parent, &cert), 1};
    tl_record_write(&tl_justification_record, &just, out);
}

static void finalize(struct case_world *w, const struct tl_hash *hash, struct tl_bytes cert)
{
    const struct tl_store_sink sink = tl_store_sink(w->store);

    TL_CHECK(tl_chain_finalize(w->chain, hash, cert, &sink) == TL_OK);
    TL_CHECK(tl_store_commit(w->store, false) == TL_OK);
    tl_chain_durable(w->chain, tl_chain_tip(w->chain)->height);
}

/* A sealed block, not final yet. */
static struct tl_proposal make_block(struct case_world *w, const struct tl_hash *parent,
                                     uint64_t parent_view, struct tl_list envelopes,
                                     struct tl_hash *hash)
{
    uint8_t just_bytes[4096];
    struct tl_buf just = tl_buf(just_bytes, sizeof just_bytes);
    struct tl_proposal proposal = {.parent_hash = *parent,
                                   .view = parent_view + 1,
                                   .time_ms = tl_chain_tip(w->chain)->time_ms + 1000,
                                   .envelopes = envelopes};
    struct tl_chain_epoch era;
    struct tl_built built;
    struct tl_bytes block;
    struct tl_sig sig;

    TL_CHECK(tl_chain_epoch(w->chain, &era) == TL_OK);
    proposal.epoch = w->consortium.epoch = era.number;
    justify(w, parent_view, parent, &just);
    proposal.leader = (uint8_t)leader_of(w, proposal.view);
    proposal.justification = tl_buf_bytes(&just);
    TL_CHECK(tl_chain_build(w->chain, &proposal, &built) == TL_OK &&
             built.taken == envelopes.count);
    tl_proposal_sign(&sig, &built.hash, &w->consortium.consensus[proposal.leader]);
    TL_CHECK(tl_chain_seal(w->chain, &built.hash, &sig, &block) == TL_OK);
    *hash = built.hash;
    return proposal;
}

static void block_of(struct case_world *w, uint32_t member, bool repeated)
{
    static uint8_t body_bytes[BODY_BYTES];
    uint8_t cert_bytes[TL_CERT_BYTES_MAX];
    struct tl_buf body = tl_buf(body_bytes, sizeof body_bytes);
    struct tl_buf cert = tl_buf(cert_bytes, sizeof cert_bytes);
    struct tl_list envelopes = case_world_seal(w, member, &body);
    struct tl_hash hash;
    struct tl_proposal made =
        make_block(w, &tl_chain_tip(w->chain)->hash, tl_chain_tip_view(w->chain), envelopes, &hash);

    if (repeated) {
        struct tl_hash parent = hash;

        made = make_block(w, &parent, made.view, (struct tl_list){0}, &hash);
    }
    finalize(w, &hash, certificate(w, TL_VOTE_FINALIZE, made.view, &hash, &cert));
}

void case_world_block(struct case_world *w, uint32_t member)
{
    block_of(w, member, false);
}

struct tl_body_approve case_world_plan(struct case_world *w)
{
    static struct consortium_draft draft;
    static struct consortium keys;
    static uint8_t config[TL_EPOCH_PLAN_MAX];
    static uint8_t bytes[TL_EPOCH_PLAN_MAX];
    struct tl_buf out = tl_buf(bytes, sizeof bytes);
    struct tl_epoch_plan plan = {0};
    struct tl_body_propose propose;
    struct tl_body_approve approve;
    struct tl_chain_epoch era;

    TL_CHECK(tl_chain_epoch(w->chain, &era) == TL_OK);
    consortium_draft(&draft, &keys, CW_MEMBERS + w->joining);
    draft.genesis.state_bits = w->consortium.genesis.state_bits;
    draft.genesis.delta_ms += 1 + (uint32_t)era.number;
    plan.number = era.number + 1;
    plan.config = consortium_write(&draft, config, sizeof config);
    tl_record_write(&tl_epoch_plan_record, &plan, &out);
    TL_CHECK(!out.full);
    propose.plan = tl_buf_bytes(&out);
    tl_epoch_plan_hash(&approve.plan, propose.plan);
    case_world_add(w, TL_ENTRY_CHANGE_PROPOSE, 0, 11000, NULL, &propose);
    case_world_block(w, CW_CREDITOR);
    case_world_add(w, TL_ENTRY_CHANGE_APPROVE, 0, 11000, NULL, &approve);
    case_world_block(w, CW_AGENCY);
    return approve;
}

void case_world_next_epoch(struct case_world *w, bool repeated)
{
    const struct tl_body_approve approve = case_world_plan(w);
    struct tl_chain_epoch before;
    struct tl_chain_epoch era;

    TL_CHECK(tl_chain_epoch(w->chain, &before) == TL_OK);
    case_world_add(w, TL_ENTRY_CHANGE_APPROVE, 0, 11000, NULL, &approve);
    block_of(w, CW_OTHER_AGENCY, repeated);
    TL_CHECK(tl_chain_epoch(w->chain, &era) == TL_OK && era.number == before.number + 1);
    w->newcomers = w->joining;
}

void case_world_join(struct case_world *w)
{
    static struct consortium_draft draft;
    static struct consortium keys;

    consortium_draft(&draft, &keys, CW_MEMBERS + 1);
    w->consortium.consensus[CW_MEMBERS] = keys.consensus[CW_MEMBERS];
    w->consortium.count = CW_MEMBERS + 1;
    w->joining = 1;
}

void case_world_feed(struct case_world *w, struct case_world *from, uint64_t height)
{
    uint8_t cert_bytes[TL_CERT_BYTES_MAX];
    struct tl_buf cert = tl_buf(cert_bytes, sizeof cert_bytes);
    struct tl_block_parts parts;
    struct tl_bytes block;
    const char *why;

    TL_CHECK(tl_chain_block(from->chain, height, &block) == TL_OK);
    TL_CHECK(tl_block_decode(&parts, block) == TL_OK);
    TL_CHECK(tl_chain_check(w->chain, block, &why) == TL_OK);
    finalize(w, &parts.hash,
             certificate(w, TL_VOTE_FINALIZE, parts.header.view, &parts.hash, &cert));
}

/* ---- a life ---- */

void case_world_open(struct case_world *w, uint32_t case_no)
{
    struct tl_body_agreement agreement = {.debt_class = TL_DEBT_PUBLIC,
                                          .product = tl_bytes_str("fine"),
                                          .jurisdiction = tl_bytes_str("IT"),
                                          .currency = 978,
                                          .policy = tl_bytes_str("test"),
                                          .opened_on = 11000,
                                          .due_on = 11060,
                                          .principal_minor = 36000};
    struct tl_body_charge costs = {TL_BUCKET_COST, 1300, 11060, TL_AUTHORITY_STATUTE,
                                   tl_bytes_str("section 201")};
    struct tl_body_notice notice = {.kind = TL_NOTICE_SERVED, .channel = tl_bytes_str("mail")};

    case_world_add(w, TL_ENTRY_AGREEMENT, case_no, 11000, "agreement", &agreement);
    case_world_add(w, TL_ENTRY_CHARGE, case_no, 11005, "costs", &costs);
    case_world_add(w, TL_ENTRY_NOTICE, case_no, 11010, "notice", &notice);
}

void case_world_life(struct case_world *w, uint32_t case_no)
{
    struct tl_body_payment payment = {.amount_minor = 10000, .payment = tl_bytes_str("p1")};
    struct tl_body_offer offer = {.agency = tl_bytes_str("member-1")};
    struct tl_body_answer answer = {0};

    case_world_open(w, case_no);
    case_world_add(w, TL_ENTRY_PAYMENT, case_no, 11030, "p1", &payment);
    case_world_add(w, TL_ENTRY_PLACEMENT_OFFER, case_no, 11040, "offer", &offer);
    case_world_block(w, CW_CREDITOR);
    case_world_add(w, TL_ENTRY_PLACEMENT_ACCEPT, case_no, 11041, "accept", &answer);
    case_world_block(w, CW_AGENCY);
}
