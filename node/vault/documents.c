/* Keeps, destroys or asks for a case's documents, as the final state says.  See documents.h. */
#include "documents.h"

#include "node.h"

#include "tl/clock.h"
#include "tl/logline.h"

#include <stdlib.h>
#include <string.h>

/* How long a stored file may wait for its DOCUMENT_ATTACHED. */
#define UNLISTED_S   86400u
#define CASES_A_TICK 32u
#define WALK_MS      3600000u

/* ---- one case ---- */

enum need { NEED_NOTHING, NEED_FETCH, NEED_PROBE };

struct following {
    struct tl_document_job job;
    struct tl_case_documents d;
    uint32_t self;
    bool spare;          /* the ledger is an old one: destroy nothing */
    uint64_t unlisted_s; /* a file that no entry names goes if it was stored before this */
    uint8_t need[TL_DOCUMENTS_MAX];
};

/* Two commitments can have one mark, if a member chooses so: any reason to keep counts. */
static bool keep(void *host, const struct tl_vault_slot *slot, uint64_t stored_s)
{
    struct following *f = host;
    const bool owner_lacks =
        tl_documents_held_by(&f->d, f->d.owner) && (slot->acked >> f->d.owner & 1u) == 0;
    struct tl_list list = f->d.list;
    struct tl_document one;
    bool listed = false;

    for (uint32_t i = 0; tl_list_next(&list, &tl_document_record, &one); i++) {
        if (memcmp(one.commitment.b, slot->mark, sizeof slot->mark) != 0)
            continue;
        listed = true;
        if (tl_document_is_for(&f->d, &one, f->self))
            return true;
        if (!one.withdrawn && one.readers == 0 && owner_lacks && stored_s != 0 &&
            tl_document_is_from(&one, f->self)) {
            f->need[i] = NEED_PROBE;
            return true;
        }
    }
    return f->spare || (!listed && (tl_documents_held_by(&f->d, f->self) || f->d.reported) &&
                        stored_s >= f->unlisted_s);
}

static enum tl_status find_missing(struct following *f)
{
    struct tl_vault_store *store = f->job.base.store;
    struct tl_list list = f->d.list;
    struct tl_document one;

    for (uint32_t i = 0; tl_list_next(&list, &tl_document_record, &one); i++) {
        const struct tl_document_place place = tl_document_place_of(&f->d.case_id, &one);
        enum tl_status st = TL_ERR_NOT_FOUND;

        if (!tl_document_is_for(&f->d, &one, f->self) || tl_document_store_has(store, &place))
            continue;
        if (one.inherited)
            st = tl_document_store_inherit(store, &place, &f->d.sold_case);
        if (st == TL_ERR_NOT_FOUND || st == TL_ERR_CORRUPT)
            f->need[i] = NEED_FETCH;
        else if (st != TL_OK)
            return st;
    }
    return TL_OK;
}

static enum tl_status follow_run(struct tl_job *job)
{
    struct following *f = (struct following *)job;
    const struct tl_document_keeper keeper = {keep, f};
    const enum tl_status st =
        tl_document_store_prune(f->job.base.store, &f->d.case_id, &keeper, &f->job.base.gone);

    return st == TL_OK ? find_missing(f) : st;
}

static void follow_done(struct tl_node *node, struct tl_document_job *job, enum tl_status status)
{
    const struct following *f = (const struct following *)job;
    struct tl_list list = f->d.list;
    struct tl_document one;

    if (job->base.gone > 0)
        tl_log(TL_LOG_INFO, "documents-destroyed", tl_log_uint("documents", job->base.gone));
    if (status != TL_OK)
        tl_documents_walk_soon(node->vaults->documents);
    for (uint32_t i = 0; tl_list_next(&list, &tl_document_record, &one); i++)
        if (f->need[i] != NEED_NOTHING)
            tl_documents_want(node->vaults->documents,
                              &(struct tl_document_want){.case_id = f->d.case_id,
                                                         .commitment = one.commitment,
                                                         .probe = f->need[i] == NEED_PROBE});
}

bool tl_documents_follow(struct tl_node *node, const struct tl_id *id, bool expiring)
{
    struct following *f = tl_document_job_new(node, sizeof *f, follow_run, follow_done);

    if (f == NULL)
        return false;
    /* After an order to erase, the vault destroys everything of the case. */
    if (tl_case_documents_load(node, id, &f->d) != TL_OK || f->d.stage != TL_VAULT_OPEN ||
        !f->d.had) {
        tl_vault_job_free(&f->job.base);
        return true;
    }
    f->self = node->self;
    f->spare = !node->vaults->beyond;
    if (expiring && tl_clock_guard_believes(node, tl_clock_wall_ms()))
        f->unlisted_s = tl_clock_wall_ms() / 1000u - UNLISTED_S;
    return tl_vaults_give(node->vaults, &f->job.base);
}

/* ---- every case: after a start, every hour, and sooner while something is missing ---- */

struct page {
    struct tl_id id[CASES_A_TICK];
    uint32_t count;
};

static bool visit(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct page *page = context;

    (void)value;
    if (key.len == 1 + TL_ID_BYTES)
        memcpy(page->id[page->count++].b, key.ptr + 1, TL_ID_BYTES);
    return page->count < CASES_A_TICK;
}

static void walk_begin(struct tl_node_documents *d, uint64_t now_ms)
{
    if (d->missed != 0)
        tl_log(TL_LOG_ODD, "documents-wanting", tl_log_uint("documents", d->missed));
    d->pause_ms = d->missed == 0 ? 0 : d->pause_ms * 2 + TL_DOCUMENT_PAUSE_MS;
    d->pause_ms = d->pause_ms < WALK_MS ? d->pause_ms : WALK_MS;
    d->missed = 0;
    d->walk_ms = now_ms + WALK_MS;
    d->after = (struct tl_id){{0}};
    d->walking = true;
}

static void walk_on(struct tl_node *node)
{
    struct tl_node_documents *d = node->vaults->documents;
    struct tl_state_key from = tl_key_documents(&d->after);
    const uint8_t end = TL_STATE_DOCUMENTS + 1;
    struct page page = {.count = 0};

    from.b[from.len++] = 0;
    if (tl_overlay_scan(tl_chain_state(node->chain), tl_state_key_bytes(&from), tl_bytes(&end, 1),
                        visit, &page) != TL_OK)
        return;
    for (uint32_t i = 0; i < page.count; i++) {
        if (!tl_documents_follow(node, &page.id[i], false))
            return;
        d->after = page.id[i];
    }
    d->walking = page.count == CASES_A_TICK;
}

void tl_documents_tick(struct tl_node *node, uint64_t now_ms)
{
    struct tl_node_documents *d = node->vaults->documents;

    if (!d->walking && now_ms >= d->walk_ms)
        walk_begin(d, now_ms);
    if (d->walking && d->wants < TL_DOCUMENT_WANTS_MAX / 2 &&
        tl_workers_busy(node->vaults->thread) < CASES_A_TICK)
        walk_on(node);
    tl_documents_fetch(node, now_ms);
}

void tl_documents_free(struct tl_node_documents *d)
{
    if (d == NULL)
        return;
    tl_documents_uploads_expire(d, UINT64_MAX);
    free(d->transfer.box);
    free(d);
}
