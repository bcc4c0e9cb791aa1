/* The vault's thread.  A job touches its own fields and the store, nothing of the
 * loop's. */
#include "vault.h"

#include "tl/backup_stage.h"
#include "tl/clock.h"
#include "tl/config.h"
#include "tl/logline.h"

#include <stdlib.h>
#include <string.h>

/* Keys lie in two directories: vault_keys.h. */
#define KEY_COPIES 2u
/* How long data may wait for its VAULT_PUT to be sent. */
#define UNHEARD_S 86400u
#define LOG_PAGE  ((size_t)1 << 20)
/* Data keys between two questions of clients: some ten milliseconds. */
#define RESEAL_SLICE 64u

bool tl_vault_job_input(struct tl_vault_job *job, struct tl_bytes bytes)
{
    job->input = malloc(bytes.len + 1);
    if (job->input == NULL)
        return false;
    if (bytes.len > 0)
        memcpy(job->input, bytes.ptr, bytes.len);
    job->input_len = bytes.len;
    return true;
}

void tl_vault_job_free(struct tl_vault_job *job)
{
    if (job == NULL)
        return;
    if (job->input != NULL)
        tl_wipe(job->input, job->input_len);
    if (job->out != NULL)
        tl_wipe(job->out, job->result.len);
    tl_keyfile_wipe(&job->key);
    free(job->input);
    free(job->out);
    free(job->versions);
    free(job->reads);
    free(job->staging);
    free(job);
}

static bool room(struct tl_vault_job *job, size_t bytes)
{
    job->out = malloc(bytes);
    job->result = tl_buf(job->out, bytes);
    return job->out != NULL;
}

static enum tl_status put(struct tl_vault_job *job)
{
    uint8_t *memory = malloc((size_t)TL_VAULT_ITEMS_MAX * 64u);
    struct tl_buf list = tl_buf(memory, (size_t)TL_VAULT_ITEMS_MAX * 64u);
    struct tl_vault_kept_list reply = {{TL_BYTES_NONE, 0}};
    struct tl_vault_put question;
    struct tl_vault_item item;
    enum tl_status st =
        memory == NULL || !room(job, (size_t)TL_VAULT_ITEMS_MAX * 64u) ? TL_ERR_NO_MEMORY : TL_OK;

    tl_vault_store_pack(job->store, job->packing);
    if (st == TL_OK)
        st =
            tl_record_decode(&tl_vault_put_record, &question, tl_bytes(job->input, job->input_len));
    for (uint32_t i = 0; st == TL_OK && tl_list_next(&question.items, &tl_vault_item_record, &item);
         i++) {
        struct tl_vault_kept kept = {.case_id = item.case_id, .version = job->versions[i]};

        st = tl_vault_store_put(job->store, &item.case_id, kept.version, item.fields,
                                &kept.commitment);
        if (st == TL_OK)
            tl_list_add(&reply.kept, &list, &tl_vault_kept_record, &kept);
    }
    if (st == TL_OK)
        tl_record_write(&tl_vault_kept_list_record, &reply, &job->result);
    free(memory);
    return st;
}

static bool selects(const struct tl_vault_job *job, const struct tl_access *access)
{
    return tl_id_is_zero(&job->case_id) || tl_access_is_damaged(access) ||
           memcmp(job->case_id.b, access->case_id.b, TL_ID_BYTES) == 0;
}

static enum tl_status log_page(struct tl_vault_job *job)
{
    uint8_t *memory = malloc(LOG_PAGE);
    struct tl_buf list = tl_buf(memory, LOG_PAGE);
    struct tl_vault_log_page page = {.next = job->from};
    uint8_t bytes[TL_ACCESS_BYTES_MAX];
    struct tl_access access;
    enum tl_status st;

    if (memory == NULL || !room(job, LOG_PAGE + 64)) {
        free(memory);
        return TL_ERR_NO_MEMORY;
    }
    while ((st = tl_access_log_next(tl_vault_store_log(job->store), &page.next, bytes, &access)) ==
           TL_OK) {
        if (selects(job, &access))
            tl_list_add(&page.reads, &list, &tl_access_record, &access);
        page.more = page.reads.count >= job->limit;
        if (page.more)
            break;
    }
    tl_record_write(&tl_vault_log_page_record, &page, &job->result);
    free(memory);
    if (st != TL_OK && st != TL_ERR_NOT_FOUND)
        return st;
    return job->result.full ? TL_ERR_LIMIT : TL_OK;
}

static enum tl_status destroyed(struct tl_vault_job *job)
{
    struct tl_vault_destroyed body = {job->commitment, tl_clock_wall_ms(), KEY_COPIES};
    struct tl_vault_slot slot;
    enum tl_status st = tl_vault_store_destroy(job->store, &job->case_id, NULL, 0, &job->gone);

    if (st == TL_OK && tl_vault_keys_find(tl_vault_store_keys(job->store), &job->case_id, 0, &slot))
        st = TL_ERR_CONFLICT;
    if (st == TL_OK && !room(job, 128))
        st = TL_ERR_NO_MEMORY;
    if (st == TL_OK)
        tl_record_write(&tl_vault_destroyed_record, &body, &job->result);
    return st;
}

/* Whose custody ended has destroyed what it had: it is sent again when custody begins anew. */
static enum tl_status follow(struct tl_vault_job *job)
{
    static const struct tl_hash no_version;
    struct tl_vault_keys *keys = tl_vault_store_keys(job->store);
    struct tl_vault_slot slot;
    enum tl_status st;

    if (job->unheard)
        return tl_vault_store_expire(job->store, &job->case_id,
                                     tl_clock_wall_ms() / 1000u - UNHEARD_S, &job->gone);
    if ((job->entitled >> job->member & 1u) == 0)
        return job->spare ? TL_OK
                          : tl_vault_store_destroy(job->store, &job->case_id,
                                                   job->documents ? &no_version : NULL, UINT32_MAX,
                                                   &job->gone);
    for (uint32_t nth = 0; !job->held && tl_vault_keys_find(keys, &job->case_id, nth, &slot);
         nth++) {
        job->held = memcmp(slot.mark, job->commitment.b, sizeof slot.mark) == 0;
        job->acked = slot.acked & job->entitled;
    }
    /* Until the new version is here the old one is better than none. */
    job->held = job->held && tl_vault_store_has(job->store, &job->case_id, &job->commitment, true);
    if (!job->held || job->spare)
        return TL_OK;
    st = tl_vault_keys_ack(keys, &job->case_id, job->commitment.b, job->entitled, 0);
    return st == TL_OK ? tl_vault_store_destroy(job->store, &job->case_id, &job->commitment,
                                                job->version, &job->gone)
                       : st;
}

static enum tl_status take(struct tl_vault_job *job)
{
    if (tl_vault_store_has(job->store, &job->case_id, &job->commitment, false))
        return TL_OK; /* said again: its acknowledgement was lost */
    tl_vault_store_pack(job->store, job->packing);
    tl_vault_store_allow_extracts(job->store, job->extract);
    return tl_vault_store_take(job->store, &job->case_id, &job->commitment,
                               tl_bytes(job->input, job->input_len));
}

/* Leaves those in the list that are not here. */
static enum tl_status look(struct tl_vault_job *job)
{
    size_t left = 0;

    for (size_t at = 0; at < job->input_len; at += sizeof(struct tl_vault_ack)) {
        struct tl_vault_ack want;

        memcpy(&want, job->input + at, sizeof want);
        if (tl_vault_store_has(job->store, &want.case_id, &want.commitment, job->briefly))
            continue;
        memcpy(job->input + left, &want, sizeof want);
        left += sizeof want;
    }
    job->input_len = left;
    return TL_OK;
}

static enum tl_status wrap(struct tl_vault_job *job)
{
    if (!room(job, TL_VAULT_BLOB_BYTES + 256))
        return TL_ERR_NO_MEMORY;
    tl_vault_store_pack(job->store, job->packing);
    if (job->extract)
        return tl_vault_store_wrap_extract(job->store, &job->case_id, &job->commitment, &job->to,
                                           &job->result);
    return tl_vault_store_wrap(job->store, &job->case_id, &job->commitment, &job->to, &job->result);
}

/* A pass that found nothing to do ends it: all before it is durable (settle). */
static enum tl_status reseal(struct tl_vault_job *job)
{
    enum tl_status st = tl_vault_store_reseal(job->store, &job->pass, RESEAL_SLICE);

    if (st == TL_OK && job->pass.over && job->pass.sealed == 0 && job->pass.closed == 0)
        tl_vault_store_forget(job->store);
    return st;
}

static struct tl_backup_places places_of(const struct tl_staging *s)
{
    return (struct tl_backup_places){s->config->data.text, s->config->vault.text,
                                     s->config->vault_keys_a.text};
}

enum tl_status tl_staging_prepare(struct tl_staging *s)
{
    const struct tl_backup_places places = places_of(s);

    return tl_backup_prepare(&places, &s->why);
}

enum tl_status tl_staging_run(struct tl_staging *s)
{
    const struct tl_backup_places places = places_of(s);

    return tl_backup_stage(&places, s->store, &s->to, &s->why);
}

static enum tl_status run_job(struct tl_job *base)
{
    struct tl_vault_job *job = (struct tl_vault_job *)base;

    switch (job->task) {
    case TL_VAULT_TASK_PUT:
        return put(job);
    case TL_VAULT_TASK_LOG:
        return log_page(job);
    case TL_VAULT_TASK_DESTROYED:
        return destroyed(job);
    case TL_VAULT_TASK_FOLLOW:
        return follow(job);
    case TL_VAULT_TASK_WRAP:
        return wrap(job);
    case TL_VAULT_TASK_TAKE:
        return take(job);
    case TL_VAULT_TASK_ACK:
        return tl_vault_keys_ack(tl_vault_store_keys(job->store), &job->case_id, job->commitment.b,
                                 UINT32_MAX, 1u << job->member);
    case TL_VAULT_TASK_LOOK:
        return look(job);
    case TL_VAULT_TASK_FOLLOWED:
        return tl_vault_followed_write(job->dir, &job->tip);
    case TL_VAULT_TASK_TURN:
        return tl_vault_store_turn(job->store, &job->key);
    case TL_VAULT_TASK_RESEAL:
        return reseal(job);
    case TL_VAULT_TASK_BACKUP:
        return tl_staging_run(job->staging);
    case TL_VAULT_TASK_READ: /* these have functions of their own */
    case TL_VAULT_TASK_NOTE:
    case TL_VAULT_TASK_DOCUMENT:
        break;
    }
    return TL_ERR_USAGE;
}

/* Jobs that may wait for the vault's thread: more is back-pressure.  What an import causes by the
 * thousand comes again, and leaves half of the room to clients and to the read log. */
#define JOBS_MAX      4096u
#define BULK_JOBS_MAX (JOBS_MAX / 2u)

struct tl_vault_job *tl_vault_job_new(struct tl_vault_store *store, enum tl_vault_task task)
{
    struct tl_vault_job *job = calloc(1, sizeof *job);

    if (job == NULL)
        return NULL;
    job->job.run = run_job;
    job->store = store;
    job->task = task;
    return job;
}

void tl_vaults_log_failure(const struct tl_vault_job *job, enum tl_status status)
{
    if (tl_status_fault(status) == TL_FAULT_ENV && status != TL_ERR_FULL)
        tl_log(TL_LOG_BROKEN, "vault-failed", tl_log_uint("task", (uint64_t)job->task),
               tl_log_str("reason", tl_status_text(status)));
}

static bool comes_again(const struct tl_vault_job *job)
{
    return job->task == TL_VAULT_TASK_FOLLOW || job->task == TL_VAULT_TASK_WRAP ||
           job->task == TL_VAULT_TASK_TAKE;
}

/* What comes by the thousand waits for the end of the loop's turn, and so shares a sync. */
static bool hand_over(struct tl_vaults *v, struct tl_vault_job *job)
{
    if (tl_workers_busy(v->thread) >= (comes_again(job) ? BULK_JOBS_MAX : JOBS_MAX))
        return false;
    return comes_again(job) || job->task == TL_VAULT_TASK_ACK
               ? tl_workers_queue(v->thread, &job->job)
               : tl_workers_give(v->thread, &job->job);
}

bool tl_vaults_give(struct tl_vaults *v, struct tl_vault_job *job)
{
    if (job != NULL && hand_over(v, job))
        return true;
    tl_vault_job_free(job);
    return false;
}
