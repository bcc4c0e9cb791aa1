/* The executor: blocks, envelopes and entries in order. */
#include "engine.h"
#include "lifecycle/lifecycle.h"
#include "members/members.h"
#include "run/guest_terms.h"
#include "sold_answers.h"
#include "timeline.h"

#include "lifecycle/deliveries.h"

#include "tl/check.h"
#include "tl/days.h"
#include "tl/hash.h"
#include "tl/mandate.h"
#include "tl/portal_key.h"
#include "tl/vault.h"

#include <string.h>

/* ---- admission --------------------------------------------------------- */

/* Members admit an envelope without the state, so this asks only what the guest's number tells.
 * Whether the guest exists is for the block to find. */
static enum tl_status guest_admit(uint32_t version, const struct tl_author *signer,
                                  const struct tl_entry *entry)
{
    if (!tl_rules_have_type(version, TL_ENTRY_GUEST))
        return TL_ERR_REFUSED;
    return tl_host_of(entry->guest) == signer->member && signer->roles != 0 &&
                   (signer->rights & TL_RIGHT_PORTAL) == 0 && tl_guest_may_write(entry->type)
               ? TL_OK
               : TL_ERR_DENIED;
}

static enum tl_status entry_admit(const struct tl_contract *k, uint32_t version,
                                  const struct tl_author *author, const struct tl_entry *entry,
                                  const union tl_body *body)
{
    const struct tl_type_info *info = tl_type_find(entry->type);
    const bool may = (author->rights & TL_RIGHT_PORTAL) != 0 ? tl_portal_may_write(entry, body)
                                                             : (info->right & author->rights) != 0;
    const uint16_t roles = entry->guest != 0 ? tl_guest_roles(entry->guest) : author->roles;
    const enum tl_status hosted = entry->guest != 0 ? guest_admit(version, author, entry) : TL_OK;
    /* An agency erases for its clients.  The authority table refuses it any other debt. */
    const bool as_host = entry->type == TL_ENTRY_ERASURE_REQUEST && entry->guest == 0 &&
                         (roles & (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM)) != 0 &&
                         tl_rules_have_type(version, TL_ENTRY_GUEST);
    const bool as_agent = tl_mandate_covers(entry->type) &&
                          (roles & (TL_ROLE_AGENCY | TL_ROLE_LAW_FIRM)) != 0 &&
                          tl_rules_have_type(version, TL_ENTRY_MANDATE);
    /* Who may record the block of a bureau outside the ledger may also record its end. */
    const bool as_furnisher = entry->type == TL_ENTRY_IDTHEFT_RESCIND &&
                              (roles & tl_type_find(TL_ENTRY_IDTHEFT_BLOCK)->roles) != 0 &&
                              tl_rules_include(version, FIX_BUREAU_DISPUTES);

    if (hosted != TL_OK)
        return hosted;
    /* Whether this ledger's nodes close its days is for the block to find. */
    if (entry->type == TL_ENTRY_DAY_CLOSE && author->rights == TL_RIGHT_EVIDENCE && roles != 0 &&
        tl_rules_include(version, FIX_NODES_CLOSE))
        return TL_OK;
    if (((info->roles & roles) == 0 && !as_host && !as_agent && !as_furnisher) || !may)
        return TL_ERR_DENIED;
    if (info->code == TL_ENTRY_DAY_CLOSE && k->genesis->time_source == TL_TIME_BLOCK)
        return TL_ERR_REFUSED;
    return tl_rules_have_type(version, info->code) && tl_body_rules(info->body, body) <= version
               ? TL_OK
               : TL_ERR_REFUSED;
}

enum tl_status tl_contract_admit(const struct tl_contract *contract,
                                 const struct tl_envelope *envelope, uint32_t *position)
{
    struct tl_list entries = envelope->entries;
    struct tl_entry_bytes one;
    union tl_body body;
    struct tl_author author;
    struct tl_entry entry;
    enum tl_status status = TL_OK;

    *position = 0;
    if (!tl_author_find(contract->admitted, &envelope->author, &author))
        return TL_ERR_DENIED;
    while (tl_list_next(&entries, &tl_entry_bytes_record, &one)) {
        status = tl_entry_decode(&entry, &body, NULL, one.bytes);
        if (status == TL_OK)
            status = entry_admit(contract, contract->admitted_rules, &author, &entry, &body);
        if (status != TL_OK)
            return status;
        ++*position;
    }
    *position = 0;
    return TL_OK;
}

/* ---- state of the ledger itself ---------------------------------------- */

enum tl_status tl_author_sequence(struct tl_overlay *state, const struct tl_pubkey *author,
                                  uint64_t *sequence)
{
    struct tl_state_key key = tl_key_author(author);
    struct tl_bytes value;
    enum tl_status status = tl_overlay_get(state, tl_state_key_bytes(&key), &value);

    *sequence = 0;
    if (status == TL_ERR_NOT_FOUND)
        return TL_OK;
    if (status == TL_OK && value.len != 8)
        return TL_ERR_CORRUPT;
    if (status == TL_OK)
        *sequence = tl_get_u64be(value.ptr);
    return status;
}

/* ---- entries about the ledger ------------------------------------------ */

static void apply_terms(struct run *r, const struct tl_entry *e, const union tl_body *body)
{
    if (e->type == TL_ENTRY_LICENCE)
        tl_apply_licence(r, e, &body->licence);
    else if (e->type == TL_ENTRY_PLACEMENT_STANDING)
        tl_apply_standing(r, e, &body->standing);
    else if (e->type == TL_ENTRY_ENGAGEMENT)
        tl_apply_engagement(r, &body->engagement);
    else if (e->type == TL_ENTRY_GUEST)
        tl_apply_guest(r, &body->guest);
    else if (e->type == TL_ENTRY_MANDATE)
        tl_apply_mandate(r, &body->mandate);
    else if (e->type == TL_ENTRY_EXPERIMENT)
        tl_apply_experiment(r, &body->experiment);
    else if (e->type == TL_ENTRY_EXPERIMENT_END)
        tl_apply_experiment_end(r, &body->experiment_end);
    else if (e->type == TL_ENTRY_METRO2_SENT)
        tl_apply_metro2_sent(r, &body->metro2_sent);
    else if (e->type == TL_ENTRY_METRO2_RECEIVED)
        tl_apply_metro2_received(r, &body->metro2_received);
}

static void apply_ledger(struct run *r, const struct tl_entry *e, const union tl_body *body)
{
    if (e->type == TL_ENTRY_POLICY_PUBLISH)
        tl_apply_policy(r, &body->policy);
    else if (e->type == TL_ENTRY_POLICY_PROPOSE)
        tl_apply_policy_propose(r, e, &body->policy_propose);
    else if (e->type == TL_ENTRY_POLICY_APPROVE)
        tl_apply_policy_approve(r, &body->approve);
    else if (e->type == TL_ENTRY_LAW_PUBLISH)
        tl_apply_law_table(r, &body->law_table);
    else if (e->type == TL_ENTRY_LAW_PROPOSE)
        tl_apply_law_propose(r, e, &body->law_propose);
    else if (e->type == TL_ENTRY_LAW_APPROVE)
        tl_apply_law_approve(r, &body->approve);
    else if (e->type == TL_ENTRY_SCORECARD_PUBLISH)
        tl_apply_scorecard(r, e, &body->scorecard);
    else if (e->type == TL_ENTRY_CHANGE_PROPOSE)
        tl_plan_propose(r, &body->propose);
    else if (e->type == TL_ENTRY_CHANGE_APPROVE)
        tl_plan_approve(r, &body->approve);
    else if (e->type == TL_ENTRY_EVIDENCE)
        tl_apply_evidence(r, &body->evidence);
    else if (e->type == TL_ENTRY_DAY_CLOSE)
        tl_apply_day_close(r, &body->day);
    else if (e->type == TL_ENTRY_KEY_GRANT || e->type == TL_ENTRY_KEY_REVOKE)
        tl_apply_key(r, e, body);
    else if (e->type == TL_ENTRY_INVENTORY_RECON)
        tl_apply_inventory(r, e, &body->inventory);
    else if (e->type == TL_ENTRY_REMITTANCE)
        tl_apply_remittance(r, e, &body->remittance);
    else if (e->type == TL_ENTRY_REMITTANCE_RECEIVED)
        tl_apply_remitted(r, e, &body->remitted);
    else if (e->type == TL_ENTRY_INVOICE_PAID)
        tl_apply_invoice(r, e, &body->invoice);
    else
        apply_terms(r, e, body);
}

/* ---- the run ----------------------------------------------------------- */

static enum tl_status defer_entry(struct run *r, uint16_t type, struct tl_bytes bytes,
                                  uint32_t position)
{
    tl_leaf_emit(r, NULL, position, bytes);
    tl_finding(r, NULL, TL_DECISION_DEFERRED, type, "its envelope asks too much; send it again");
    return r->status;
}

/* What a key or a guest may no longer say is on record, and does nothing. */
static enum tl_status void_entry(struct run *r, const struct tl_entry *entry, struct tl_bytes bytes,
                                 uint32_t position, const char *fault)
{
    tl_leaf_emit(r, NULL, position, bytes);
    tl_finding(r, NULL, TL_DECISION_DENIED, entry->type, fault);
    return r->status;
}

static const char *table_fault(struct run *r, const struct work *w, const struct tl_entry *entry,
                               const union tl_body *body)
{
    const char *fault = tl_run_has(r, FIX_AUTHORITY) ? tl_authority_fault(r, w, entry, body) : NULL;

    return fault != NULL ? fault : tl_delivery_fault(r, entry, body);
}

/* Loads the entry's case and brings it up to today.  Gives the denial if the author may not record
 * the entry there.  Then the case is untouched, or has had only work that was due anyway: timers
 * move custody, and the answer must not depend on how far the day's slices have come. */
static const char *case_prepare(struct run *r, struct work *w, const struct tl_entry *entry,
                                const union tl_body *body, bool *found)
{
    const uint64_t first = r->next_leaf;
    const char *fault;
    bool overdue;

    tl_work_load(r, w, &entry->case_id, found);
    if (!*found || r->status != TL_OK)
        return table_fault(r, NULL, entry, body);
    overdue = w->c.next_due != TL_DATE_NONE && w->c.next_due <= r->clock.closed_on;
    fault = overdue ? NULL : table_fault(r, w, entry, body);
    if (fault != NULL)
        return fault;
    tl_timers_run(r, w);
    if (overdue || r->next_leaf != first)
        fault = table_fault(r, w, entry, body);
    if (fault != NULL) {
        tl_case_keep(r, w);
        return fault;
    }
    tl_notes_case_done(r, w);
    tl_notes_day(r, w, r->clock.closed_on + 1);
    return NULL;
}

/* False: the entry names a guest that takes no part. */
static bool author_turn(struct run *r, const struct tl_entry *entry)
{
    if (entry->guest == 0)
        return true;
    r->author.member = entry->guest;
    r->author.roles = tl_guest_roles(entry->guest);
    return tl_guest_takes_part(r, entry->guest, TL_DATE_MAX);
}

enum tl_status tl_run_entry(struct run *r, struct tl_bytes bytes, uint32_t position)
{
    const struct tl_type_info *info;
    struct work *w = &r->k->work;
    union tl_body body;
    struct tl_entry entry;
    const char *fault;
    bool found = false;
    enum tl_status status = tl_entry_decode(&entry, &body, &info, bytes);

    r->author = r->signer;
    if (status == TL_OK && r->author_fault == NULL)
        status = entry_admit(r->k, r->rules, &r->signer, &entry, &body);
    TL_INVARIANT(tl_run_ok(r));
    r->decisions = 0; /* what time does now is counted by itself */
    if (r->author_fault != NULL)
        return void_entry(r, &entry, bytes, position, r->author_fault);
    if (status != TL_OK)
        return status;
    if (tl_envelope_spent(r))
        return defer_entry(r, entry.type, bytes, position);
    tl_day_slice(r);
    if (!author_turn(r, &entry))
        return void_entry(r, &entry, bytes, position, TL_NO_GUEST_SAYS);
    fault = info->about_case ? case_prepare(r, w, &entry, &body, &found) : NULL;
    if (r->status != TL_OK)
        return r->status;
    tl_leaf_emit(r, found && fault == NULL ? w : NULL, position, bytes);
    if (fault != NULL) {
        tl_entry_turn_away(r, &entry, fault);
        return r->status;
    }
    r->third_party =
        found && tl_run_has(r, FIX_AUTHORITY) && !tl_related(r, w, TL_OF_OWNER_OR_HOLDER);
    const struct answers_before answers = tl_sold_answers_begin(w);

    if (info->about_case)
        tl_entry_apply(r, found ? w : NULL, &entry, &body);
    else
        apply_ledger(r, &entry, &body);
    r->third_party = false;
    if (found)
        tl_sold_answers_follow(r, w, entry.type, answers);
    TL_INVARIANT(r->status != TL_OK || tl_run_ok(r));
    tl_person_spread(r);
    return r->status;
}

static enum tl_status next_in_sequence(struct run *r, const struct tl_envelope *env)
{
    struct tl_state_key key = tl_key_author(&env->author);
    uint8_t value[8];
    uint64_t last;
    enum tl_status status = tl_author_sequence(r->state, &env->author, &last);

    if (status != TL_OK)
        return status;
    if (last == UINT64_MAX || env->sequence != last + 1)
        return TL_ERR_SEQUENCE;
    tl_put_u64be(value, env->sequence);
    return tl_overlay_put(r->state, tl_state_key_bytes(&key), tl_bytes(value, sizeof value));
}

/* Who signed, by the block's time.  A key of no member makes the block invalid; one
 * that has gone makes its entries void. */
static enum tl_status author_load(struct run *r, const struct tl_pubkey *key)
{
    enum tl_status status;

    if (!tl_author_find(r->k->author, key, &r->author))
        return TL_ERR_DENIED;
    status = tl_author_standing(&r->author, r->state, &r->k->epoch.genesis, key, r->block->time_ms);
    r->signer = r->author;
    r->author_fault = status == TL_ERR_REVOKED   ? "the key was revoked"
                      : status == TL_ERR_EXPIRED ? "the key has expired"
                                                 : NULL;
    return r->author_fault != NULL ? TL_OK : status;
}

/* Tells the store what the next entries will probably read. */
static void expect_entries(const struct run *r, struct tl_list *ahead, uint32_t count)
{
    struct tl_entry_bytes one;
    struct tl_entry e;

    for (; count > 0 && tl_list_next(ahead, &tl_entry_bytes_record, &one); count--) {
        if (tl_record_decode(&tl_entry_record, &e, one.bytes) != TL_OK ||
            e.type == TL_ENTRY_AGREEMENT)
            continue;
        tl_state_expect(r->state, tl_key_case(&e.case_id));
        if (tl_vault_entry(e.type))
            tl_state_expect(r->state, tl_key_vault(&e.case_id));
        else
            tl_timeline_expect(r, &e.case_id);
    }
}

static enum tl_status run_entries(struct run *r, struct tl_list entries)
{
    struct tl_list ahead = {TL_BYTES_NONE, 0};
    struct tl_entry_bytes one;
    enum tl_status status = TL_OK;

    if (tl_overlay_takes_hints(r->state, entries.count))
        ahead = entries;
    for (uint32_t i = 0; status == TL_OK && tl_list_next(&entries, &tl_entry_bytes_record, &one);
         i++) {
        expect_entries(r, &ahead, i == 0 ? TL_OVERLAY_AHEAD : 1u);
        status = tl_run_entry(r, one.bytes, i);
    }
    return status;
}

static enum tl_status run_envelope(struct run *r, struct tl_bytes bytes)
{
    struct tl_envelope env;
    enum tl_status status = tl_envelope_decode(&env, bytes);

    if (status != TL_OK)
        return status;
    status = author_load(r, &env.author);
    if (status == TL_OK)
        status = next_in_sequence(r, &env);
    if (status == TL_OK)
        status = tl_member_day_count(r, env.entries.raw.len);
    tl_envelope_id(&r->envelope, &env, r->block->chain_id);
    r->budget = lesser_u32(r->k->slice_steps, env.entries.count * SLICE_STEPS_PER_ENTRY);
    r->day_paid = false;
    r->envelope_leaf = r->next_leaf;
    r->reviews = 0;
    r->touched_bytes = 0;
    return status == TL_OK ? run_entries(r, env.entries) : status;
}

void tl_run_clock_start(struct run *r)
{
    int32_t day = tl_last_day_over(&r->k->epoch.genesis, r->block->time_ms);

    tl_run_fail(r, tl_clock_load(&r->clock, r->state, r->block->genesis));
    tl_experiments_start(r);
    if (r->block->genesis->time_source == TL_TIME_BLOCK && day > r->clock.closed_on)
        tl_day_over(r, day);
}

static enum tl_status run_block(void *host, const struct tl_exec_block *block,
                                struct tl_overlay *state, const struct tl_leaf_sink *sink)
{
    struct run r = {
        .k = host, .block = block, .state = state, .sink = sink, .next_leaf = block->first_leaf};
    struct tl_list envelopes = block->envelopes;
    struct tl_envelope_bytes one;
    struct tl_state_key key = tl_key_clock();
    enum tl_status status;

    tl_run_epoch_start(&r);
    tl_rules_start(&r);
    tl_notes_start(&r);
    tl_policies_start(&r);
    tl_run_clock_start(&r);
    status = r.status;
    while (status == TL_OK && tl_list_next(&envelopes, &tl_envelope_bytes_record, &one)) {
        status = run_envelope(&r, one.bytes);
        if (tl_sink_is_full(sink, envelopes.count))
            break;
    }
    if (status != TL_OK)
        return status;
    TL_INVARIANT(tl_run_ok(&r));
    if (!block->partial)
        tl_vault_removed(&r);
    tl_books_flush(&r);
    tl_kpi_flush(&r);
    if (r.clock_dirty)
        tl_run_put(&r, &key, &tl_clock_record, &r.clock);
    if (!block->partial)
        tl_run_epoch_finish(&r);
    return r.status;
}

/* ---- making one -------------------------------------------------------- */

size_t tl_contract_bytes(void)
{
    return sizeof(struct tl_contract);
}

struct tl_contract *tl_contract_init(void *memory, const struct tl_contract_config *config)
{
    struct tl_contract *k = memory;

    memset(k, 0, offsetof(struct tl_contract, policy));
    for (uint32_t i = 0; i < POLICY_SLOTS; i++)
        k->policy[i].used = 0;
    for (uint32_t i = 0; i < TABLE_SLOTS; i++)
        k->table[i].used = 0;
    k->genesis = config->genesis;
    k->watch = config->watch;
    k->slice_steps = config->slice_steps == 0 ? TL_DAY_SLICE_STEPS : config->slice_steps;
    TL_CHECK(k->slice_steps <= TL_DAY_SLICE_STEPS);
    k->case_rounds = config->case_rounds == 0 ? TL_CASE_ROUNDS_MAX : config->case_rounds;
    TL_CHECK(k->case_rounds <= TL_CASE_ROUNDS_MAX);
    tl_epoch_first(&k->epoch, k->genesis);
    tl_run_members_load(k);
    tl_contract_turn(k, &k->epoch);
    return k;
}

void tl_contract_turn(struct tl_contract *contract, const struct tl_epoch *epoch)
{
    tl_authors_load(contract->admitted, epoch);
    contract->admitted_rules = epoch->genesis.rules;
}

struct tl_executor tl_contract_executor(struct tl_contract *contract)
{
    struct tl_executor executor = {
        .run = run_block, .notes = tl_notes_of, .stood = tl_notes_stood_of, .host = contract};
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "tallystick/contract/v1");
    tl_hasher_u64(&hasher, contract->slice_steps);
    if (contract->case_rounds != TL_CASE_ROUNDS_MAX)
        tl_hasher_u64(&hasher, contract->case_rounds);
    tl_hasher_done(&hasher, &executor.contract_hash);
    return executor;
}
