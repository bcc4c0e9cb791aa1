/* Ledger and vault put aside for a backup, as they are at one moment (tl/backup_stage.h).
 *
 * What takes long is done beside the loop first; then comes the moment, on the vault's thread,
 * between two of its jobs: nothing there changes meanwhile, and what was destroyed before was so by
 * a ledger that is in the store by then.  A question that comes again, because its answer was lost,
 * is answered and not carried out.  The command also repeats it when the backup is written: the
 * node then reads the time of the last backup, so that its status is current. */
#include "vault.h"

#include "node.h"

#include "tl/logline.h"
#include "tl/memberdir.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

struct stage_task {
    struct tl_task task;
    struct tl_staging staging;
    uint64_t backup_s; /* of a repeated request: Unix time of the last backup; 0: none */
};

static const char *outcome(const struct tl_staging *s, enum tl_status status)
{
    return s->why.text[0] != '\0' ? s->why.text : tl_status_text(status);
}

static void reply(struct tl_node *node, const struct tl_staging *s, enum tl_status status)
{
    struct tl_reply reply = {.nonce = s->nonce, .status = (uint8_t)status};

    if (status != TL_OK)
        reply.reason = tl_bytes_str(outcome(s, status));
    if (status == TL_ERR_FULL)
        reply.retry_ms = 10 * TL_API_RETRY_MS;
    tl_answer(node, s->conversation, &reply);
}

void tl_vaults_staged(struct tl_node *node, const struct tl_staging *s, enum tl_status status)
{
    node->staged.busy = false;
    if (status == TL_OK)
        node->staged.id = s->id;
    tl_log(status == TL_OK ? TL_LOG_INFO : TL_LOG_BROKEN, "backup-staged",
           tl_log_str("outcome", outcome(s, status)));
    reply(node, s, status);
}

/* A member without a vault has no thread for one, and nothing to wait for. */
static enum tl_status task_run(struct tl_job *job)
{
    struct tl_staging *s = &((struct stage_task *)job)->staging;
    const enum tl_status status = tl_staging_prepare(s);

    return status == TL_OK && s->config->vault.text[0] == '\0' ? tl_staging_run(s) : status;
}

static enum tl_status give_vault(struct tl_node *node, const struct tl_staging *s)
{
    struct tl_vault_job *job = tl_vault_job_new(node->vaults->store, TL_VAULT_TASK_BACKUP);

    if (job != NULL)
        job->staging = malloc(sizeof *s);
    if (job == NULL || job->staging == NULL) {
        tl_vault_job_free(job);
        return TL_ERR_NO_MEMORY;
    }
    *job->staging = *s;
    /* What the vault's thread was told to destroy follows from blocks that may not be there yet. */
    if (tl_store_commit(node->store, false) != TL_OK) {
        tl_vault_job_free(job);
        tl_node_fail(node, TL_ERR_STORE, "writing before a backup");
        return TL_ERR_STORE;
    }
    return tl_vaults_give(node->vaults, job) ? TL_OK : TL_ERR_FULL;
}

static void task_done(struct tl_node *node, struct tl_task *task, enum tl_status status)
{
    struct tl_staging *s = &((struct stage_task *)task)->staging;
    const bool vault = status == TL_OK && node->vaults != NULL;

    if (vault)
        status = give_vault(node, s);
    if (!vault || status != TL_OK)
        tl_vaults_staged(node, s, status);
    free(task);
}

static void task_drop(struct tl_task *task)
{
    free(task);
}

static enum tl_status repeat_run(struct tl_job *job)
{
    struct stage_task *t = (struct stage_task *)job;
    char mark[TL_PATH_MAX];
    struct stat made;

    if (tl_memberdir_path(mark, sizeof mark, t->staging.config->dir, TL_MEMBERDIR_BACKED_UP) &&
        stat(mark, &made) == 0)
        t->backup_s = (uint64_t)made.st_mtime;
    return TL_OK;
}

static void repeat_done(struct tl_node *node, struct tl_task *task, enum tl_status status)
{
    struct stage_task *t = (struct stage_task *)task;

    node->room.backup_s = t->backup_s;
    reply(node, &t->staging, status);
    free(t);
}

static bool give_task(struct tl_node *node, const struct tl_staging *s, bool repeated)
{
    struct stage_task *t = calloc(1, sizeof *t);

    if (t == NULL)
        return false;
    t->task = repeated ? (struct tl_task){{.run = repeat_run}, repeat_done, task_drop}
                       : (struct tl_task){{.run = task_run}, task_done, task_drop};
    t->staging = *s;
    if (tl_workers_give(node->tasks, &t->task.job))
        return true;
    free(t);
    return false;
}

/* *given: somebody else answers. */
static enum tl_status begin(struct tl_node *node, struct tl_staging *s, struct tl_bytes body,
                            bool *given)
{
    struct tl_backup_query q;
    enum tl_status status = tl_record_decode(&tl_backup_query_record, &q, body);

    if (status != TL_OK)
        return status;
    if (q.id == node->staged.id) {
        *given = give_task(node, s, true);
        return TL_OK;
    }
    if (node->staged.busy)
        return tl_why_set(&s->why, TL_ERR_FULL, "another backup is starting; try again shortly");
    memcpy(s->to.b, q.to.b, sizeof s->to.b);
    s->id = q.id;
    *given = give_task(node, s, false);
    node->staged.busy = *given;
    return *given ? TL_OK : TL_ERR_FULL;
}

void tl_vaults_backup(struct tl_node *node, uint64_t conversation, const struct tl_request *request)
{
    struct tl_staging s = {.config = &node->config,
                           .store = node->store,
                           .conversation = conversation,
                           .nonce = request->nonce};
    bool given = false;
    const enum tl_status status = begin(node, &s, request->body, &given);

    if (!given)
        reply(node, &s, status);
}
