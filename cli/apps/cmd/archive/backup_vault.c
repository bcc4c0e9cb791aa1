/* Compares a vault with its ledger.  See backup_vault.h. */
#include "backup_vault.h"

#include "base/mem.h"

#include "tl/delivery.h"
#include "tl/documents.h"
#include "tl/epoch.h"
#include "tl/vault_inspect.h"

struct walk {
    struct tl_backup_vault *vault;
    struct tl_overlay *state;
    uint32_t self; /* the member's bit; 0: it is not, or not yet, on this ledger */
    enum tl_status status;
};

static enum tl_status find_self(struct walk *w, const struct tl_stopped *ledger, const char *name)
{
    struct tl_genesis members = ledger->genesis.genesis;
    struct tl_epoch_plan plan = {0};
    struct tl_chain_epoch epoch;
    struct tl_member member;
    struct tl_bytes bytes;
    enum tl_status status = tl_chain_epoch(ledger->replica.chain, &epoch);

    if (status == TL_OK && epoch.number > 0) {
        status = tl_chain_plan(ledger->replica.chain, epoch.number, &bytes);
        if (status == TL_OK)
            status = tl_record_decode(&tl_epoch_plan_record, &plan, bytes);
        if (status == TL_OK)
            status = tl_record_decode(&tl_genesis_record, &members, plan.config);
    }
    for (uint32_t m = 0; status == TL_OK && tl_genesis_member(&members, m, &member); m++)
        if (tl_bytes_eq(member.id, tl_bytes_str(name)))
            w->self = (1u << m) & ~plan.removed;
    return status;
}

/* `members` stored it or may have it.  Data is stored before the record `leaf` that names it. */
static bool is_lost(const struct walk *w, enum tl_vault_finding finding, uint32_t members,
                    uint64_t leaf)
{
    return finding == TL_VAULT_LOST ||
           (finding == TL_VAULT_NO_KEY && members == w->self && leaf < w->vault->log_size);
}

static bool visit_person(void *host, struct tl_bytes key, struct tl_bytes value)
{
    struct walk *w = host;
    struct tl_vault v;

    (void)key;
    w->status = tl_record_decode(&tl_vault_record, &v, value);
    if (w->status != TL_OK)
        return false;
    if (v.version != 0 && v.stage == TL_VAULT_OPEN && (v.entitled & w->self) != 0 &&
        is_lost(w, tl_vault_inspect_person(w->vault->store, &v.case_id, &v.commitment),
                v.entitled | 1u << v.put_by, v.put_leaf)) {
        w->vault->lost.cases++;
        w->vault->lost.example = v.case_id;
    }
    return true;
}

static void check_document(const struct walk *w, const struct tl_id *id,
                           const struct tl_document *d, uint32_t holders)
{
    const struct tl_document_place place = {*id, d->commitment, d->bytes};
    uint8_t *room = tl_mem_new(d->bytes, 1);
    const enum tl_vault_finding finding =
        tl_vault_inspect_document(w->vault->store, &place, tl_buf(room, d->bytes));

    tl_mem_free(room);
    /* An inherited document arrives after its record. */
    if (is_lost(w, finding, holders | tl_host_bit(d->attached_by),
                d->inherited ? UINT64_MAX : d->leaf)) {
        w->vault->lost.documents++;
        w->vault->lost.example = *id;
    }
}

static enum tl_status check_documents(const struct walk *w, const struct tl_id *id,
                                      struct tl_bytes value)
{
    struct tl_documents all;
    struct tl_document one;
    struct tl_vault v = {.stage = TL_VAULT_OPEN};
    struct tl_case c;
    uint32_t custodians = 0;
    enum tl_status status = tl_record_decode(&tl_documents_record, &all, value);

    if (status == TL_OK && !tl_id_is_file(id)) {
        status = tl_vault_load(&v, w->state, id);
        if (status == TL_OK)
            status = tl_case_load(&c, w->state, id);
        if (status == TL_OK)
            custodians = tl_documents_holders(&c, (enum tl_vault_stage)v.stage);
    }
    if (status != TL_OK)
        return status;
    while (v.stage == TL_VAULT_OPEN && tl_list_next(&all.documents, &tl_document_record, &one)) {
        const uint32_t holders =
            one.readers != 0 ? one.readers | tl_host_bit(one.attached_by) : custodians;

        if (!one.withdrawn && (holders & w->self) != 0)
            check_document(w, id, &one, holders);
    }
    return TL_OK;
}

static bool visit_documents(void *host, struct tl_bytes key, struct tl_bytes value)
{
    struct walk *w = host;
    struct tl_id id;

    w->status = TL_ERR_CORRUPT;
    if (key.len == 1u + sizeof id.b) {
        memcpy(id.b, key.ptr + 1, sizeof id.b);
        w->status = check_documents(w, &id, value);
    }
    return w->status == TL_OK;
}

static enum tl_status scan(struct walk *w, struct tl_store *store, uint8_t kind,
                           tl_store_visit *visit)
{
    const uint8_t end = (uint8_t)(kind + 1u);
    const enum tl_status status =
        tl_store_scan(store, tl_bytes(&kind, 1), tl_bytes(&end, 1), visit, w);

    return status == TL_OK ? w->status : status;
}

void tl_backup_vault_check(struct tl_backup_vault *vault, const struct tl_stopped *ledger,
                           const char *member)
{
    struct walk w = {.vault = vault, .state = tl_chain_state(ledger->replica.chain)};
    enum tl_status status;

    if (vault->store == NULL)
        return;
    status = find_self(&w, ledger, member);
    if (status == TL_OK)
        status = scan(&w, ledger->store, TL_STATE_VAULT, visit_person);
    if (status == TL_OK)
        status = scan(&w, ledger->store, TL_STATE_DOCUMENTS, visit_documents);
    if (status != TL_OK)
        (void)tl_why_set(&vault->lost.unchecked, status, "%s", tl_status_text(status));
}

void tl_backup_vault_open(struct tl_backup_vault *vault, const struct tl_config *config,
                          const char *dir)
{
    struct tl_keyfile key = {0};
    const struct tl_vault_store_plan plan = {
        .dir = dir, .keys_a = config->vault_keys_a.text, .key = &key};
    struct tl_why why = {0};

    if (config->vault.text[0] == '\0')
        return;
    TL_TEXT(path, "%s/vault.key", config->keys.text);
    if (tl_keyfile_load(&key, path, TL_KEY_VAULT, &why) != TL_OK ||
        tl_vault_inspect_open(&vault->store, &plan, &why) != TL_OK)
        vault->lost.unchecked = why;
    tl_keyfile_wipe(&key);
}

void tl_backup_vault_close(struct tl_backup_vault *vault)
{
    tl_vault_store_close(vault->store);
    vault->store = NULL;
}
