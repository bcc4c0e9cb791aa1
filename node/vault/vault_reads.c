/* Reads of personal data, one or a batch, and notes for the read log.  See vault.h. */
#include "vault.h"

#include "node.h"

#include "tl/api_batch.h"
#include "tl/clock.h"
#include "tl/logline.h"

#include <stdlib.h>
#include <string.h>

/* Attempts by keys the ledger does not know that go into the read log. */
#define STRANGERS_A_SECOND 10u
#define PERSON_BYTES       (TL_VAULT_RECORD_BYTES + TL_VAULT_OVERHEAD)

static const char no_purpose[] =
    "a read needs a case and a purpose; the purpose is one word of a-z 0-9 - _";

/* ---- on the vault's thread ---- */

/* What the state forbids is not even looked for, and every attempt is logged.  If the log fails,
 * so does the whole job. */
/* Rewrites the record that begins at `from`, if it is an extract. */
static enum tl_status drop_withheld(struct tl_buf *result, size_t from)
{
    const size_t len = result->len - from;
    struct tl_personal record;
    struct tl_buf shown;
    uint8_t *room;

    if (tl_record_decode(&tl_personal_record, &record, tl_bytes(result->ptr + from, len)) !=
            TL_OK ||
        !tl_vault_record_is_extract(&record))
        return TL_OK;
    room = malloc(len);
    if (room == NULL)
        return TL_ERR_NO_MEMORY;
    shown = tl_buf(room, len);
    tl_vault_record_show(&shown, &record);
    tl_wipe(result->ptr + from, len);
    result->len = from;
    tl_buf_put(result, shown.ptr, shown.len);
    tl_wipe(shown.ptr, len);
    free(room);
    return TL_OK;
}

static enum tl_status read_one(struct tl_vault_job *job, struct tl_vault_read *read)
{
    const size_t from = job->result.len;

    read->status = read->verdict;
    if (read->malformed)
        return TL_OK;
    if (read->status == TL_OK)
        read->status =
            tl_vault_store_read(job->store, &read->access.case_id, &read->commitment, &job->result);
    if (read->status == TL_OK)
        read->status = drop_withheld(&job->result, from);
    if (read->status == TL_OK)
        read->data = tl_bytes(job->out + from, job->result.len - from);
    read->access.status = (uint8_t)read->status;
    return tl_access_log_gather(tl_vault_store_log(job->store), &read->access);
}

/* A disk that fails ends the batch, so that the job's sentence is about its last answer. */
static enum tl_status run_reads(struct tl_job *base)
{
    struct tl_vault_job *job = (struct tl_vault_job *)base;
    const size_t bytes = PERSON_BYTES + (job->batch ? TL_ANSWERS_BYTES : 0);
    enum tl_status st = TL_OK;
    uint32_t done = 0;

    job->out = malloc(bytes);
    job->result = tl_buf(job->out, bytes);
    if (job->out == NULL)
        return TL_ERR_NO_MEMORY;
    for (uint32_t i = 1; i < job->read_count; i++) {
        const struct tl_vault_read *read = &job->reads[i];

        if (read->verdict == TL_OK)
            tl_vault_store_expect(job->store, &read->access.case_id, &read->commitment);
    }
    while (st == TL_OK && done < job->read_count && job->result.len <= TL_ANSWERS_BYTES) {
        st = read_one(job, &job->reads[done]);
        if (job->reads[done++].status == TL_ERR_IO) {
            job->disk = job->job.why;
            break;
        }
    }
    job->read_count = done;
    return st == TL_OK ? tl_access_log_write(tl_vault_store_log(job->store)) : st;
}

static enum tl_status run_notes(struct tl_job *base)
{
    struct tl_vault_job *job = (struct tl_vault_job *)base;
    enum tl_status st = TL_OK;

    for (uint32_t i = 0; i < job->read_count && st == TL_OK; i++)
        st = tl_access_log_gather(tl_vault_store_log(job->store), &job->reads[i].access);
    return st == TL_OK ? tl_access_log_write(tl_vault_store_log(job->store)) : st;
}

/* ---- jobs ---- */

static struct tl_vault_job *job_for(struct tl_vaults *v, enum tl_vault_task task, uint32_t count)
{
    struct tl_vault_job *job = tl_vault_job_new(v->store, task);

    if (job == NULL)
        return NULL;
    job->job.run = task == TL_VAULT_TASK_READ ? run_reads : run_notes;
    job->reads = calloc(count, sizeof *job->reads);
    if (job->reads != NULL)
        return job;
    tl_vault_job_free(job);
    return NULL;
}

static void set_purpose(struct tl_vault_read *read, struct tl_bytes purpose)
{
    if (purpose.len > 0)
        memcpy(read->purpose, purpose.ptr, purpose.len);
    read->access.purpose = tl_bytes(read->purpose, purpose.len);
}

/* ---- what the state allows ---- */

bool tl_vaults_is_entitled(const struct tl_vault *vault, uint32_t member)
{
    return vault->stage == TL_VAULT_OPEN && (tl_vault_custodians(vault) >> member & 1u) != 0;
}

/* A former furnisher reads for credit reporting only. */
static bool may_read(const struct tl_vault *vault, uint32_t member, struct tl_bytes purpose)
{
    const struct tl_bytes word = tl_bytes_str(TL_VAULT_PURPOSE_REPORTING);

    return tl_vaults_is_entitled(vault, member) ||
           ((vault->furnishers >> member & 1u) != 0 && purpose.len >= word.len &&
            memcmp(purpose.ptr, word.ptr, word.len) == 0);
}

static void plan_read(struct tl_node *node, struct tl_vault_read *read, struct tl_bytes question)
{
    struct tl_vault_query q;
    struct tl_vault vault;

    read->malformed = tl_record_decode(&tl_vault_query_record, &q, question) != TL_OK ||
                      !tl_access_purpose_ok(q.purpose);
    if (read->malformed) {
        read->verdict = TL_ERR_USAGE;
        return;
    }
    read->access.case_id = q.case_id;
    set_purpose(read, q.purpose);
    read->verdict = tl_vault_load(&vault, tl_chain_state(node->chain), &q.case_id);
    if (read->verdict != TL_OK)
        return;
    read->commitment = vault.commitment;
    if (!may_read(&vault, node->self, q.purpose))
        read->verdict = TL_ERR_DENIED;
    else if (vault.version == 0) /* it has only documents */
        read->verdict = TL_ERR_NOT_FOUND;
}

struct tl_vault_job *tl_vaults_plan_reads(struct tl_node *node, const struct tl_verify_job *check)
{
    struct tl_list questions = check->questions;
    const uint32_t count = questions.count != 0 ? questions.count : 1u;
    struct tl_vault_job *job = job_for(node->vaults, TL_VAULT_TASK_READ, count);
    const struct tl_access who = {.time_ms = tl_clock_wall_ms(),
                                  .key = check->request.key,
                                  .member = (uint8_t)check->author.member,
                                  .method = check->request.method};
    struct tl_blob question = {check->request.body};

    if (job == NULL)
        return NULL;
    job->batch = questions.count != 0;
    while (job->read_count < count &&
           (!job->batch || tl_list_next(&questions, &tl_blob_record, &question))) {
        struct tl_vault_read *read = &job->reads[job->read_count++];

        read->access = who;
        plan_read(node, read, question.bytes);
    }
    return job;
}

/* ---- answers ---- */

/* Only a member that had the data hears of its erasure. */
static bool is_erased(struct tl_node *node, const struct tl_id *id)
{
    struct tl_vault vault;

    return tl_vault_load(&vault, tl_chain_state(node->chain), id) == TL_OK &&
           vault.stage != TL_VAULT_OPEN &&
           (vault.owner == node->self || (vault.entitled >> node->self & 1u) != 0);
}

static const char *why_not(struct tl_node *node, const struct tl_vault_job *job,
                           const struct tl_vault_read *read, enum tl_status st)
{
    if (read->malformed)
        return no_purpose;
    if (st == TL_ERR_DENIED && is_erased(node, &read->access.case_id))
        return "the personal data of the case is erased; the attempt is logged";
    if (st == TL_ERR_DENIED)
        return "this member does not have custody of the case; the attempt is logged";
    if (st == TL_ERR_NOT_FOUND && read->verdict != TL_OK)
        return "the case has no personal data";
    if (st == TL_ERR_NOT_FOUND)
        return "this member does not have the data: it has not been delivered yet, or was lost; if "
               "it was lost, import it again or run tally vault put without --add";
    if (st == TL_ERR_CORRUPT)
        return "this member's copy is damaged; the node is asking the others for theirs, so try "
               "again shortly; if none has it, restore a backup or import it again";
    return st == TL_ERR_IO && job->disk.text[0] != '\0' ? job->disk.text : tl_status_text(st);
}

static struct tl_one_answer answer_of(struct tl_node *node, const struct tl_vault_job *job,
                                      const struct tl_vault_read *read)
{
    const struct tl_id *id = &read->access.case_id;
    enum tl_status st = read->status;
    struct tl_vault vault;

    if (st == TL_ERR_IO && job->disk.text[0] != '\0')
        tl_log(TL_LOG_BROKEN, "disk-failed", tl_log_str("reason", job->disk.text));
    tl_vaults_log_failure(job, st);
    /* Custody may have ended while the disk was asked. */
    if (st == TL_OK && (tl_vault_load(&vault, tl_chain_state(node->chain), id) != TL_OK ||
                        !may_read(&vault, node->self, read->access.purpose)))
        st = TL_ERR_DENIED;
    if (read->verdict == TL_OK && (st == TL_ERR_NOT_FOUND || st == TL_ERR_CORRUPT))
        tl_vaults_ask_now(node, id);
    if (st == TL_OK)
        return (struct tl_one_answer){.body = read->data};
    return (struct tl_one_answer){.status = (uint8_t)st,
                                  .reason = tl_bytes_str(why_not(node, job, read, st))};
}

void tl_vaults_answer_reads(struct tl_node *node, const struct tl_vault_job *job)
{
    struct tl_buf list = tl_buf(node->scratch2, TL_API_PAGE_BYTES);
    struct tl_buf body = tl_buf(node->answer, TL_API_BYTES_MAX);
    struct tl_answers all = {{TL_BYTES_NONE, 0}};
    struct tl_one_answer one = {0};

    for (uint32_t i = 0; i < job->read_count; i++) {
        one = answer_of(node, job, &job->reads[i]);
        if (job->batch)
            tl_list_add(&all.answers, &list, &tl_one_answer_record, &one);
    }
    if (job->batch) {
        tl_record_write(&tl_answers_record, &all, &body);
        one = (struct tl_one_answer){.body = tl_buf_bytes(&body)};
    }
    tl_answer(
        node, job->conversation,
        &(struct tl_reply){
            .nonce = job->nonce, .status = one.status, .reason = one.reason, .body = one.body});
    tl_wipe(list.ptr, list.len);
    tl_wipe(body.ptr, body.len);
    tl_wipe(node->scratch, one.body.len + 1024);
}

/* ---- notes ---- */

/* Anybody can make keys, so strangers must not be able to fill the disk: of their
 * attempts some are logged each second, and the rest is counted. */
static bool is_too_many(struct tl_vaults *v, const struct tl_access *access)
{
    uint64_t now_s = access->time_ms / 1000u;

    if (access->member != TL_ACCESS_NOBODY)
        return false;
    if (v->strangers_s != now_s) {
        if (v->strangers > STRANGERS_A_SECOND)
            tl_log(TL_LOG_ODD, "strangers-not-logged", tl_log_uint("attempts", v->untold));
        v->strangers_s = now_s;
        v->strangers = 0;
    }
    v->untold += v->strangers >= STRANGERS_A_SECOND;
    return ++v->strangers > STRANGERS_A_SECOND;
}

static void not_logged(const struct tl_access *access)
{
    tl_log(TL_LOG_ODD, "read-not-logged", tl_log_uint("method", access->method),
           tl_log_uint("reader", access->member));
}

static void give_notes(struct tl_vaults *v)
{
    struct tl_access first;

    if (v->notes == NULL)
        return;
    first = v->notes->reads[0].access;
    if (!tl_vaults_give(v, v->notes))
        not_logged(&first);
    v->notes = NULL;
}

void tl_vaults_note(struct tl_node *node, const struct tl_access *access)
{
    struct tl_vaults *v = node->vaults;
    struct tl_vault_read *note;

    if (v == NULL || is_too_many(v, access))
        return;
    if (v->notes == NULL)
        v->notes = job_for(v, TL_VAULT_TASK_NOTE, v->gathers ? TL_QUESTIONS_MAX : 1u);
    if (v->notes == NULL) {
        not_logged(access);
        return;
    }
    note = &v->notes->reads[v->notes->read_count++];
    note->access = *access;
    set_purpose(note, access->purpose);
    if (!v->gathers || v->notes->read_count == TL_QUESTIONS_MAX)
        give_notes(v);
}

void tl_vaults_gather_notes(struct tl_node *node, bool on)
{
    if (node->vaults == NULL)
        return;
    node->vaults->gathers = on;
    give_notes(node->vaults);
}
