/* What the other files about documents share: a case's view, and jobs.  See documents.h. */
#include "documents.h"

#include "node.h"

#include "tl/clock.h"
#include "tl/delivery.h"

#include <stdlib.h>
#include <string.h>

static enum tl_status holders_load(struct tl_node *node, struct tl_case_documents *out)
{
    struct tl_vault vault;
    struct tl_case c;
    enum tl_status st = tl_vault_load(&vault, tl_chain_state(node->chain), &out->case_id);

    if (st != TL_OK && st != TL_ERR_NOT_FOUND)
        return st;
    out->stage = st == TL_OK ? (enum tl_vault_stage)vault.stage : TL_VAULT_OPEN;
    out->had = st == TL_OK && (vault.reached >> node->self & 1u) != 0;
    st = tl_case_load(&c, tl_chain_state(node->chain), &out->case_id);
    for (uint32_t m = 0; m < TL_MEMBERS_MAX; m++)
        out->present |= tl_era_removed(node, m) ? 0 : UINT32_C(1) << m;
    if (st == TL_ERR_NOT_FOUND && tl_id_is_file(&out->case_id)) {
        out->owner = out->holder = tl_file_sender(&out->case_id);
        out->had = out->reported = true;
        return TL_OK;
    }
    if (st != TL_OK)
        return st;
    out->owner = tl_host_of(c.owner);
    out->holder = tl_host_of(c.holder);
    out->reported = c.furnished_on != TL_DATE_NONE;
    out->holders = tl_documents_holders(&c, out->stage) & out->present;
    return TL_OK;
}

enum tl_status tl_case_documents_load(struct tl_node *node, const struct tl_id *id,
                                      struct tl_case_documents *out)
{
    struct tl_documents stored;
    const enum tl_status st = tl_documents_load(&stored, tl_chain_state(node->chain), id);

    memset(out, 0, offsetof(struct tl_case_documents, room));
    if (st != TL_OK && st != TL_ERR_NOT_FOUND)
        return st;
    if (stored.documents.raw.len > sizeof out->room)
        return TL_ERR_CORRUPT;
    if (stored.documents.raw.len != 0)
        memcpy(out->room, stored.documents.raw.ptr, stored.documents.raw.len);
    out->case_id = *id;
    out->sold_case = stored.sold_case;
    out->list =
        (struct tl_list){tl_bytes(out->room, stored.documents.raw.len), stored.documents.count};
    return holders_load(node, out);
}

void *tl_document_job_new(struct tl_node *node, size_t size,
                          enum tl_status (*run)(struct tl_job *job),
                          void (*done)(struct tl_node *node, struct tl_document_job *job,
                                       enum tl_status status))
{
    struct tl_document_job *job = calloc(1, size);

    if (job == NULL)
        return NULL;
    job->base.job.run = run;
    job->base.store = node->vaults->store;
    job->base.task = TL_VAULT_TASK_DOCUMENT;
    job->done = done;
    return job;
}

void tl_documents_walk_soon(struct tl_node_documents *d)
{
    const uint64_t at_ms = tl_clock_mono_ms() + TL_DOCUMENT_PAUSE_MS + d->pause_ms;

    d->walk_ms = at_ms < d->walk_ms ? at_ms : d->walk_ms;
}
