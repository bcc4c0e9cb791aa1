/* What clients ask of a vault.  See vault.h. */
#include "vault.h"

#include "documents.h"
#include "node.h"

#include "tl/clock.h"
#include "tl/logline.h"
#include "tl/memberdir.h"

#include <stdlib.h>
#include <string.h>

static enum tl_status settle(void *host)
{
    return tl_vault_store_settle(host);
}

/* Data keys that an earlier run did not come to are sealed anew by this one. */
static enum tl_status open_store(struct tl_node *node, struct tl_vault_store_plan plan,
                                 struct tl_why *why)
{
    struct tl_keyfile former[TL_VAULT_FORMER_MAX] = {{0}};
    struct tl_vaults *v = node->vaults;
    enum tl_status st = tl_vaults_former(node, former, &plan.former_count, why);

    plan.former = former;
    if (st == TL_OK)
        st = tl_vault_store_open(&v->store, &plan, why);
    for (uint32_t i = 0; i < TL_VAULT_FORMER_MAX; i++)
        tl_keyfile_wipe(&former[i]);
    v->sealed_to = node->vault_key.pub;
    v->reseal_due = plan.former_count != 0;
    return st;
}

static struct tl_vault_places places(const struct tl_node *node)
{
    return (struct tl_vault_places){node->config.dir, node->config.vault.text,
                                    node->config.vault_keys_a.text, node->config.vault_keys_b.text};
}

enum tl_status tl_vaults_check(const struct tl_node *node, struct tl_why *why)
{
    const struct tl_vault_places p = places(node);
    char fresh[TL_PATH_MAX];

    if (p.dir[0] == '\0')
        return TL_OK;
    if (!tl_memberdir_path(fresh, sizeof fresh, node->config.dir, TL_MEMBERDIR_NEVER_VOTED))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", node->config.dir);
    return tl_vault_parts_check(&p, tl_file_exists(fresh), why);
}

enum tl_status tl_vaults_open(struct tl_node *node, struct tl_why *why)
{
    struct tl_vault_store_plan plan = {node->config.vault.text,
                                       node->config.vault_keys_a.text,
                                       node->config.vault_keys_b.text,
                                       &node->vault_key,
                                       NULL,
                                       0};
    struct tl_workers_plan thread = {
        .threads = 1, .report_to = node->mailbox, .report_as = TL_MAIL_VAULT, .settle = settle};
    struct tl_vaults *v;
    enum tl_status st;

    if (plan.dir[0] == '\0')
        return TL_OK;
    v = calloc(1, sizeof *v);
    if (v == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for the vault");
    node->vaults = v;
    v->documents = calloc(1, sizeof *v->documents);
    if (v->documents == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for the vault");
    st = open_store(node, plan, why);
    if (st == TL_OK)
        st = tl_vaults_past_open(node, why);
    if (st != TL_OK)
        return st;
    tl_access_log_keep(tl_vault_store_log(v->store), node->config.keep_reads_days);
    thread.host = v->store;
    v->thread = tl_workers_new(&thread);
    if (v->thread == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "cannot start the vault's thread");
    v->sweeping = true;
    v->followed = tl_chain_tip(node->chain)->log_size;
    tl_log(TL_LOG_INFO, "vault-open",
           tl_log_uint("keys", tl_vault_keys_count(tl_vault_store_keys(v->store))));
    return TL_OK;
}

void tl_vaults_stop(struct tl_node *node)
{
    if (node->vaults != NULL && node->vaults->thread != NULL)
        tl_workers_stop(node->vaults->thread);
}

void tl_vaults_close(struct tl_node *node)
{
    struct tl_vaults *v = node->vaults;

    if (v == NULL)
        return;
    tl_workers_free(v->thread);
    tl_vaults_past_close(node);
    tl_vaults_forget(v);
    tl_documents_free(v->documents);
    tl_vault_store_close(v->store);
    free(v);
    node->vaults = NULL;
}

bool tl_vault_method(enum tl_method method)
{
    return (method >= TL_METHOD_VAULT_PUT && method <= TL_METHOD_VAULT_DESTROYED) ||
           tl_document_method(method);
}

/* ---- requests ---------------------------------------------------------- */

struct ask { /* one request, and where its answer goes */
    struct tl_node *node;
    const struct tl_request *request;
    uint64_t conversation;
};

static void refuse(const struct ask *a, enum tl_status st, const char *why)
{
    struct tl_reply reply = {.nonce = a->request->nonce,
                             .status = (uint8_t)st,
                             .reason = tl_bytes_str(why),
                             .retry_ms = st == TL_ERR_FULL ? TL_API_RETRY_MS : 0};

    tl_answer(a->node, a->conversation, &reply);
}

static void give(const struct ask *a, struct tl_vault_job *job)
{
    if (job != NULL) {
        job->awaited = true;
        job->conversation = a->conversation;
        job->nonce = a->request->nonce;
    }
    if (!tl_vaults_give(a->node->vaults, job))
        refuse(a, TL_ERR_FULL, "the vault is busy; try again shortly");
}

/* Versions follow from the state; a case that is not there yet begins with 1. */
static enum tl_status plan_versions(struct tl_node *node, struct tl_vault_job *job)
{
    struct tl_vault_put question;
    struct tl_vault_item item;
    struct tl_vault vault;
    enum tl_status st =
        tl_record_decode(&tl_vault_put_record, &question, tl_bytes(job->input, job->input_len));

    if (st != TL_OK)
        return st;
    job->packing = tl_rules_have_packs(node->epoch.genesis.rules);
    job->versions = calloc(question.items.count + 1u, sizeof *job->versions);
    if (job->versions == NULL)
        return TL_ERR_NO_MEMORY;
    for (uint32_t i = 0; tl_list_next(&question.items, &tl_vault_item_record, &item); i++) {
        st = tl_vault_load(&vault, tl_chain_state(node->chain), &item.case_id);
        if (st != TL_OK && st != TL_ERR_NOT_FOUND)
            return st;
        if (st == TL_OK && !tl_vaults_is_entitled(&vault, node->self))
            return TL_ERR_DENIED;
        job->versions[i] = st == TL_OK ? vault.version + 1u : 1u;
    }
    return TL_OK;
}

static void ask_put(const struct ask *a)
{
    struct tl_vault_job *job = tl_vault_job_new(a->node->vaults->store, TL_VAULT_TASK_PUT);
    enum tl_status st = TL_ERR_NO_MEMORY;

    if (job != NULL && tl_vault_job_input(job, a->request->body))
        st = plan_versions(a->node, job);
    if (st == TL_OK) {
        give(a, job);
        return;
    }
    tl_vault_job_free(job);
    refuse(a, st,
           st == TL_ERR_DENIED
               ? "this member is not entitled to the personal data of one of the cases"
               : tl_status_text(st));
}

static void ask_log(const struct ask *a)
{
    struct tl_vault_log_query q;
    struct tl_vault_job *job;

    if (tl_record_decode(&tl_vault_log_query_record, &q, a->request->body) != TL_OK) {
        refuse(a, TL_ERR_ENCODING, tl_status_text(TL_ERR_ENCODING));
        return;
    }
    job = tl_vault_job_new(a->node->vaults->store, TL_VAULT_TASK_LOG);
    if (job != NULL) {
        job->case_id = q.case_id;
        job->from = q.from;
        job->limit = q.limit == 0 ? 4096 : q.limit;
    }
    give(a, job);
}

static void ask_destroyed(const struct ask *a)
{
    const struct tl_vault_places p = places(a->node);
    struct tl_case_id q;
    struct tl_vault vault;
    struct tl_vault_job *job;
    enum tl_status st = tl_record_decode(&tl_case_id_record, &q, a->request->body);

    if (st == TL_OK)
        st = tl_vault_load(&vault, tl_chain_state(a->node->chain), &q.case_id);
    if (st == TL_OK && (tl_vault_missing(&vault) >> a->node->self & 1u) == 0)
        st = TL_ERR_REFUSED;
    if (st != TL_OK) {
        refuse(a, st,
               st == TL_ERR_REFUSED ? "this member has no erasure to attest for the case"
                                    : tl_status_text(st));
        return;
    }
    if (tl_vault_parts_doubtful(&p)) {
        refuse(a, TL_ERR_CONFLICT,
               "this vault was re-created, and a key may remain on a disk that it used before; if "
               "that disk is permanently lost, stop the node and run: tally vault heal DIR");
        return;
    }
    job = tl_vault_job_new(a->node->vaults->store, TL_VAULT_TASK_DESTROYED);
    if (job != NULL) {
        job->case_id = q.case_id;
        job->commitment = vault.commitment;
    }
    give(a, job);
}

void tl_vaults_request(struct tl_node *node, const struct tl_verify_job *check,
                       const struct tl_author *author)
{
    struct ask a = {node, &check->request, check->mail->number};

    if (node->vaults == NULL)
        refuse(&a, TL_ERR_REFUSED, "this node has no vault");
    else if (tl_document_method((enum tl_method)check->request.method))
        tl_documents_request(node, a.request, author, a.conversation);
    else if (check->request.method == TL_METHOD_VAULT_PUT)
        ask_put(&a);
    else if (check->request.method == TL_METHOD_VAULT_GET)
        give(&a, tl_vaults_plan_reads(node, check));
    else if (check->request.method == TL_METHOD_VAULT_LOG)
        ask_log(&a);
    else
        ask_destroyed(&a);
    /* The question may have held personal data. */
    tl_wipe(check->mail->bytes, check->mail->len);
}

/* ---- answers ----------------------------------------------------------- */

static const char *why_of(const struct tl_vault_job *job, enum tl_status st)
{
    if (st == TL_ERR_CONFLICT)
        return "a key of the case has not been destroyed yet; try again";
    return job->job.why.text[0] != '\0' ? job->job.why.text : tl_status_text(st);
}

static void answer(struct tl_node *node, const struct tl_vault_job *job, enum tl_status st)
{
    struct tl_reply reply = {.nonce = job->nonce, .status = (uint8_t)st};

    if (st == TL_OK)
        reply.body = tl_buf_bytes(&job->result);
    else
        reply.reason = tl_bytes_str(why_of(job, st));
    tl_answer(node, job->conversation, &reply);
}

static void document_done(struct tl_node *node, struct tl_document_job *job, enum tl_status status)
{
    job->done(node, job, status);
    if (job->follow)
        tl_vaults_follow_again(node, &job->base.case_id);
}

void tl_vaults_done(struct tl_node *node, struct tl_vault_job *job, enum tl_status status)
{
    tl_vaults_log_failure(job, status);
    if (job->task == TL_VAULT_TASK_READ && status == TL_OK)
        tl_vaults_answer_reads(node, job);
    else if (job->task == TL_VAULT_TASK_BACKUP)
        tl_vaults_staged(node, job->staging, status);
    else if (job->task == TL_VAULT_TASK_DOCUMENT)
        document_done(node, (struct tl_document_job *)job, status);
    else if (job->awaited)
        answer(node, job, status);
    else
        tl_vaults_followed(node, job, status);
    tl_vault_job_free(job);
}
