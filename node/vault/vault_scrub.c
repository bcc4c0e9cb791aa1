/* Finds damage in the vault, and asks the others for what is damaged.  See vault_scrub.h. */
#include "vault_scrub.h"

#include "node.h"

#include "tl/clock.h"

#include <stdlib.h>
#include <string.h>

/* A step ends with the item that passes this, so that clients do not wait long for the thread. */
#define STEP_BYTES ((uint64_t)256 << 10)
#define LOG_READS  256u
/* The wait for damaged items doubles from a second on.  So the alarm comes after 15 seconds. */
#define ALARM_ROUNDS 4u
#define ROUNDS_MAX   8u

struct checking {
    struct tl_document_job job;
    struct tl_vault_scrub *scrub;
    tl_scrub_done *done;
    struct tl_scrubbed step;
    uint64_t took_us;
    uint32_t from; /* the slots whose two copies are compared */
    uint32_t to;
    uint32_t count;
    struct tl_document_place item[TL_VAULT_SCRUB_ITEMS];
    bool damaged[TL_VAULT_SCRUB_ITEMS];
    uint64_t log_at;
    bool log_damaged;
};

static struct checking *checking_new(struct tl_node *node, struct tl_vault_scrub *scrub,
                                     tl_scrub_done *done, enum tl_status (*run)(struct tl_job *job),
                                     typeof((struct tl_document_job){0}.done) over)
{
    struct checking *c = tl_document_job_new(node, sizeof *c, run, over);

    if (c != NULL) {
        c->scrub = scrub;
        c->done = done;
    }
    return c;
}

/* ---- on the vault's thread ---- */

/* An item whose key has been destroyed meanwhile is not damaged. */
static bool is_damaged(struct checking *c, const struct tl_document_place *item)
{
    struct tl_vault_store *store = c->job.base.store;
    const size_t cap = item->bytes != 0 ? item->bytes : TL_VAULT_RECORD_BYTES;
    struct tl_buf content = tl_buf(malloc(cap), cap);
    struct tl_document_head head;
    struct tl_vault_slot slot;
    enum tl_status st = TL_OK;

    if (content.ptr != NULL &&
        tl_vault_keys_slot(tl_vault_store_keys(store), &item->case_id, item->commitment.b, &slot))
        st = item->bytes != 0
                 ? tl_document_store_read(store, item, &head, &content)
                 : tl_vault_store_read(store, &item->case_id, &item->commitment, &content);
    c->step.bytes += content.len;
    tl_wipe(&head, sizeof head);
    if (content.ptr != NULL)
        tl_wipe(content.ptr, content.len);
    free(content.ptr);
    return st != TL_OK && st != TL_ERR_NO_MEMORY;
}

static enum tl_status items_run(struct tl_job *job)
{
    struct checking *c = (struct checking *)job;
    const uint64_t began_us = tl_clock_mono_us();
    const enum tl_status st = tl_vault_keys_scrub(tl_vault_store_keys(c->job.base.store), c->from,
                                                  c->to, &c->step.repaired);

    for (uint32_t i = 0; i < c->count; i++)
        c->damaged[i] = is_damaged(c, &c->item[i]);
    c->took_us = tl_clock_mono_us() - began_us;
    return st;
}

static enum tl_status log_run(struct tl_job *job)
{
    struct checking *c = (struct checking *)job;
    const uint64_t began_us = tl_clock_mono_us();
    uint8_t room[TL_ACCESS_BYTES_MAX];
    struct tl_access access;

    for (uint32_t i = 0; i < LOG_READS && !c->step.over; i++) {
        const enum tl_status st =
            tl_access_log_next(tl_vault_store_log(c->job.base.store), &c->log_at, room, &access);

        c->step.over = st != TL_OK;
        c->log_damaged |= st == TL_OK ? tl_access_is_damaged(&access) : st != TL_ERR_NOT_FOUND;
        c->step.bytes += sizeof room;
    }
    c->took_us = tl_clock_mono_us() - began_us;
    return TL_OK;
}

/* ---- what the ledger names ---- */

static bool has_mark(const struct tl_hash *commitment, const uint8_t *mark)
{
    return memcmp(commitment->b, mark, TL_VAULT_MARK_BYTES) == 0;
}

/* False: by the final state this member need not have it, so nobody would send it either. */
static bool find_item(struct tl_node *node, const struct tl_id *id, const uint8_t *mark,
                      bool document, struct tl_document_place *item)
{
    struct tl_case_documents all;
    struct tl_document one;
    struct tl_vault vault;

    if (!document) {
        if (tl_vault_load(&vault, tl_chain_state(node->chain), id) != TL_OK)
            return false;
        *item = (struct tl_document_place){*id, vault.commitment, 0};
        return vault.stage == TL_VAULT_OPEN && has_mark(&vault.commitment, mark) &&
               tl_vaults_is_entitled(&vault, node->self);
    }
    if (tl_case_documents_load(node, id, &all) != TL_OK)
        return false;
    for (struct tl_list list = all.list; tl_list_next(&list, &tl_document_record, &one);) {
        *item = tl_document_place_of(id, &one);
        if (has_mark(&one.commitment, mark) && tl_document_is_for(&all, &one, node->self))
            return true;
    }
    return false;
}

static void ask_for(struct tl_node *node, const struct tl_document_place *item)
{
    if (item->bytes == 0)
        tl_vaults_ask_now(node, &item->case_id);
    else
        tl_documents_want(
            node->vaults->documents,
            &(struct tl_document_want){.case_id = item->case_id, .commitment = item->commitment});
}

static const char *kind_of(const struct tl_document_place *item)
{
    return item->bytes == 0 ? "personal data" : "document";
}

/* ---- a pass over the keys ---- */

static void note_damaged(struct tl_node *node, struct tl_vault_scrub *s,
                         const struct tl_document_place *item)
{
    char id[2 * TL_ID_BYTES + 1];

    for (uint32_t i = 0; i < s->damaged_count; i++) {
        if (memcmp(&s->damaged[i], item, sizeof *item) == 0)
            return;
    }
    tl_hex(id, tl_bytes(item->case_id.b, TL_ID_BYTES));
    tl_damage_found(node, kind_of(item), id);
    ask_for(node, item);
    if (s->damaged_count == 0)
        s->again_ms = tl_clock_mono_ms() + 1000u;
    if (s->damaged_count < TL_VAULT_SCRUB_ITEMS)
        s->damaged[s->damaged_count++] = *item;
    node->damage.in_vault = s->damaged_count;
}

static void items_done(struct tl_node *node, struct tl_document_job *job, enum tl_status status)
{
    const struct checking *c = (const struct checking *)job;

    (void)status; /* the vault logs a failed write */
    for (uint32_t i = 0; i < c->count; i++) {
        if (c->damaged[i])
            note_damaged(node, c->scrub, &c->item[i]);
    }
    c->scrub->slot = c->step.over ? 0 : c->to;
    c->done(node, &c->step, c->took_us);
}

bool tl_vault_scrub_items(struct tl_node *node, struct tl_vault_scrub *s, tl_scrub_done *done)
{
    struct checking *c = checking_new(node, s, done, items_run, items_done);
    struct tl_vault_slot slot;
    uint64_t bytes = 0;

    if (c == NULL)
        return false;
    c->from = c->to = s->slot;
    for (uint32_t i = 0; i < TL_VAULT_SCRUB_ITEMS && bytes < STEP_BYTES && !c->step.over; i++) {
        c->step.over = !tl_vault_keys_at(tl_vault_store_keys(node->vaults->store), &c->to, &slot);
        if (!c->step.over &&
            find_item(node, &slot.case_id, slot.mark, slot.document, &c->item[c->count]))
            bytes += c->item[c->count++].bytes;
    }
    c->step.bytes = (uint64_t)(c->to - c->from) * 256u; /* two slots */
    return tl_vaults_give(node->vaults, &c->job.base);
}

/* ---- waiting for what was asked for ---- */

static void damaged_done(struct tl_node *node, struct tl_document_job *job, enum tl_status status)
{
    const struct checking *c = (const struct checking *)job;
    struct tl_vault_scrub *s = c->scrub;

    (void)status;
    s->damaged_count = 0;
    for (uint32_t i = 0; i < c->count; i++) {
        if (!c->damaged[i]) {
            tl_damage_repaired(node, kind_of(&c->item[i]));
            continue;
        }
        s->damaged[s->damaged_count++] = c->item[i];
        ask_for(node, &c->item[i]);
    }
    s->rounds = s->damaged_count == 0 ? 0 : s->rounds + (s->rounds < ROUNDS_MAX);
    s->again_ms = tl_clock_mono_ms() + (UINT64_C(1000) << s->rounds);
    node->damage.in_vault = s->damaged_count;
    tl_damage_alarm(node, TL_DAMAGE_VAULT, s->rounds >= ALARM_ROUNDS,
                    "the lines of damage-found name the cases");
    c->done(node, &c->step, c->took_us);
}

bool tl_vault_scrub_damaged(struct tl_node *node, struct tl_vault_scrub *s, tl_scrub_done *done)
{
    struct checking *c = s->damaged_count == 0 || tl_clock_mono_ms() < s->again_ms
                             ? NULL
                             : checking_new(node, s, done, items_run, damaged_done);

    if (c == NULL)
        return false;
    for (uint32_t i = 0; i < s->damaged_count; i++) {
        const struct tl_document_place *item = &s->damaged[i];

        c->count += find_item(node, &item->case_id, item->commitment.b, item->bytes != 0,
                              &c->item[c->count]);
    }
    return tl_vaults_give(node->vaults, &c->job.base);
}

/* ---- the read log ---- */

static void log_done(struct tl_node *node, struct tl_document_job *job, enum tl_status status)
{
    static const char reason[] = "the chain of its records is broken";
    const struct checking *c = (const struct checking *)job;
    struct tl_vault_scrub *s = c->scrub;

    (void)status;
    if (c->log_damaged && (node->damage.alarms & TL_DAMAGE_READ_LOG) == 0)
        tl_damage_found(node, "read log", reason);
    if (c->log_damaged || c->step.over)
        tl_damage_alarm(node, TL_DAMAGE_READ_LOG, c->log_damaged, reason);
    s->log_at = c->step.over ? 0 : c->log_at;
    s->log_damaged = c->log_damaged && !c->step.over;
    c->done(node, &c->step, c->took_us);
}

bool tl_vault_scrub_log(struct tl_node *node, struct tl_vault_scrub *s, tl_scrub_done *done)
{
    struct checking *c = checking_new(node, s, done, log_run, log_done);

    if (c == NULL)
        return false;
    c->log_at = s->log_at;
    c->log_damaged = s->log_damaged;
    return tl_vaults_give(node->vaults, &c->job.base);
}
