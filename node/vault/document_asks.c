/* What clients ask about documents: store one, read one, list them.  See documents.h. */
#include "documents.h"

#include "node.h"

#include "tl/api_shared_documents.h"
#include "tl/clock.h"

#include <stdlib.h>
#include <string.h>

#define UPLOAD_IDLE_MS 30000u
#define RECORD_BYTES   128u
#define ROW_BYTES      (RECORD_BYTES + TL_DOCUMENT_NAME_MAX + 64u)

static const char busy[] = "the vault is busy with other documents; try again shortly";

bool tl_document_method(enum tl_method method)
{
    return method == TL_METHOD_DOCUMENT_PUT || method == TL_METHOD_DOCUMENT_GET ||
           method == TL_METHOD_DOCUMENTS;
}

/* One request.  base.verdict is what the state says of it, and `reason` why, unless it is TL_OK. */
struct asked {
    struct tl_document_job job;
    struct tl_case_documents d;
    struct tl_document document; /* GET */
    const char *reason;
    char name[TL_DOCUMENT_NAME_MAX + 1u]; /* PUT */
    bool shared;                          /* it is about a document that names its readers */
    bool file;                            /* it counts among the whole files in memory */
};

static void reply(struct tl_node *node, const struct tl_vault_job *job, enum tl_status st,
                  const char *reason)
{
    const struct tl_reply answer = {.nonce = job->nonce,
                                    .status = (uint8_t)st,
                                    .reason = tl_bytes_str(st == TL_OK ? "" : reason),
                                    .retry_ms = st == TL_ERR_FULL ? 4u * TL_API_RETRY_MS : 0,
                                    .body =
                                        st == TL_OK ? tl_buf_bytes(&job->result) : TL_BYTES_NONE};

    tl_answer(node, job->conversation, &answer);
    tl_wipe(node->scratch, answer.body.len + 1024u);
}

static enum tl_status refuse(struct asked *a, enum tl_status st, const char *reason)
{
    a->reason = reason;
    return st;
}

static enum tl_status admit(struct tl_node *node, struct asked *a, struct tl_case_documents *d)
{
    const enum tl_status st = tl_case_documents_load(node, &a->job.base.case_id, d);
    const struct tl_hash wanted = a->document.commitment; /* the search overwrites a->document */

    if (st != TL_OK)
        return refuse(a, st, st == TL_ERR_NOT_FOUND ? "there is no such case" : tl_status_text(st));
    if (d->stage != TL_VAULT_OPEN && d->had)
        return refuse(a, TL_ERR_DENIED,
                      "the personal data of the case is erased, and its documents with it");
    /* Bureaus and former furnishers store documents too.  Only an entry makes them count. */
    if (a->shared && a->job.base.access.method == TL_METHOD_DOCUMENT_PUT)
        return d->had || tl_documents_held_by(d, node->self) || d->reported
                   ? TL_OK
                   : refuse(a, TL_ERR_DENIED, "this member has nothing to do with the case");
    if (a->shared)
        return tl_documents_find(d->list, &wanted, &a->document) &&
                       tl_document_is_for(d, &a->document, node->self)
                   ? TL_OK
                   : refuse(a, TL_ERR_DENIED, "there is no such document for this member");
    if (!tl_documents_held_by(d, node->self))
        return refuse(a, TL_ERR_DENIED, "this member does not have custody of the case");
    return TL_OK;
}

static bool room(struct tl_vault_job *job, size_t bytes)
{
    job->out = malloc(bytes);
    job->result = tl_buf(job->out, job->out != NULL ? bytes : 0);
    return job->out != NULL;
}

static struct tl_bytes record_bytes(uint8_t out[RECORD_BYTES], const struct tl_document *document)
{
    struct tl_buf buf = tl_buf(out, RECORD_BYTES);

    tl_record_write(&tl_document_record, document, &buf);
    return tl_buf_bytes(&buf);
}

/* ---- on the vault's thread ---- */

static bool is_whole(struct tl_vault_store *store, const struct tl_document_place *place)
{
    uint8_t *memory = malloc(place->bytes);
    struct tl_buf content = tl_buf(memory, place->bytes);
    struct tl_document_head head;
    const bool whole =
        memory != NULL && tl_document_store_read(store, place, &head, &content) == TL_OK;

    tl_wipe(&head, sizeof head);
    if (memory != NULL)
        tl_wipe(memory, content.len);
    free(memory);
    return whole;
}

/* The salt is in the head, so the new content is tried against each commitment of its size.  A
 * damaged copy does not count: attaching the file again may be the only way to have it. */
static bool find_same(const struct asked *a, struct tl_bytes content, struct tl_document_id *id)
{
    struct tl_list list = a->d.list;
    struct tl_document one;

    while (tl_list_next(&list, &tl_document_record, &one)) {
        const struct tl_document_place place = tl_document_place_of(&a->d.case_id, &one);
        struct tl_document_head head;

        if (a->shared || one.withdrawn || one.readers != 0 || one.bytes != content.len ||
            tl_document_store_head(a->job.base.store, &place, &head) != TL_OK)
            continue;
        tl_document_commit(&id->commitment, &head.salt, content);
        tl_wipe(&head, sizeof head);
        id->leaf = one.leaf;
        if (tl_hash_eq(&id->commitment, &one.commitment) && is_whole(a->job.base.store, &place))
            return true;
    }
    return false;
}

static enum tl_status put(struct asked *a)
{
    struct tl_vault_job *job = &a->job.base;
    const struct tl_bytes content = tl_bytes(job->input, job->input_len);
    struct tl_document_place place = {.case_id = job->case_id};
    struct tl_document_id id;
    enum tl_status st = room(job, 128) ? TL_OK : TL_ERR_NO_MEMORY;

    if (st == TL_OK && !find_same(a, content, &id)) {
        st = a->d.list.count < TL_DOCUMENTS_MAX
                 ? tl_document_store_put(job->store, &place, tl_bytes_str(a->name), content)
                 : refuse(a, TL_ERR_LIMIT,
                          "a case has at most 128 documents, including withdrawn ones");
        id = (struct tl_document_id){place.commitment, TL_LEAF_NONE};
    }
    if (st == TL_OK)
        tl_record_write(&tl_document_id_record, &id, &job->result);
    tl_wipe(a->name, sizeof a->name);
    return st;
}

static enum tl_status get(struct asked *a)
{
    struct tl_vault_job *job = &a->job.base;
    const struct tl_document_place place = tl_document_place_of(&job->case_id, &a->document);
    uint8_t record[RECORD_BYTES];
    struct tl_document_head head;
    struct tl_buf content;
    enum tl_status st;

    job->input = malloc((size_t)place.bytes + 1u);
    if (job->input == NULL || !room(job, (size_t)place.bytes + 2u * ROW_BYTES))
        return TL_ERR_NO_MEMORY;
    content = tl_buf(job->input, place.bytes);
    st = tl_document_store_read(job->store, &place, &head, &content);
    job->input_len = content.len;
    if (st == TL_OK)
        tl_record_write(&tl_document_file_record,
                        &(struct tl_document_file){record_bytes(record, &a->document),
                                                   tl_bytes_str(head.name), head.salt,
                                                   tl_buf_bytes(&content)},
                        &job->result);
    tl_wipe(&head, sizeof head);
    return st;
}

static enum tl_status list(struct asked *a)
{
    struct tl_vault_job *job = &a->job.base;
    const size_t most = (size_t)(a->d.list.count + 1u) * ROW_BYTES;
    struct tl_document_page page = {{TL_BYTES_NONE, 0}};
    struct tl_list documents = a->d.list;
    struct tl_document one;
    struct tl_buf rows;

    job->input = malloc(most);
    if (job->input == NULL || !room(job, most))
        return TL_ERR_NO_MEMORY;
    rows = tl_buf(job->input, most);
    while (tl_list_next(&documents, &tl_document_record, &one)) {
        const struct tl_document_place place = tl_document_place_of(&job->case_id, &one);
        uint8_t record[RECORD_BYTES];
        struct tl_document_head head;
        bool here;

        if (one.readers != 0)
            continue;
        here = !one.withdrawn && tl_document_store_head(job->store, &place, &head) == TL_OK;
        tl_list_add(&page.documents, &rows, &tl_document_held_record,
                    &(struct tl_document_held){record_bytes(record, &one),
                                               tl_bytes_str(here ? head.name : ""), here});
        tl_wipe(&head, sizeof head);
    }
    job->input_len = rows.len;
    tl_record_write(&tl_document_page_record, &page, &job->result);
    return TL_OK;
}

/* Every read and every attempt is logged, and no answer leaves before its record is durable. */
static enum tl_status run(struct tl_job *base)
{
    struct asked *a = (struct asked *)base;
    struct tl_vault_job *job = &a->job.base;
    enum tl_status st = job->verdict;
    enum tl_status logged;

    if (job->access.method == TL_METHOD_DOCUMENT_PUT)
        return put(a);
    if (st == TL_OK)
        st = job->access.method == TL_METHOD_DOCUMENT_GET ? get(a) : list(a);
    job->access.status = (uint8_t)st;
    logged = tl_access_log_add(tl_vault_store_log(job->store), &job->access);
    return logged == TL_OK ? st : logged;
}

/* ---- on the loop ---- */

static void done(struct tl_node *node, struct tl_document_job *job, enum tl_status st)
{
    struct asked *a = (struct asked *)job;
    struct tl_case_documents now;

    node->vaults->documents->files -= a->file;
    if (job->base.access.method == TL_METHOD_DOCUMENT_GET && job->base.verdict == TL_OK &&
        (st == TL_ERR_NOT_FOUND || st == TL_ERR_CORRUPT)) {
        tl_documents_want(node->vaults->documents,
                          &(struct tl_document_want){.case_id = job->base.case_id,
                                                     .commitment = a->document.commitment});
        a->reason = st == TL_ERR_CORRUPT ? "this member's copy is damaged; the node is asking the "
                                           "others for theirs, so try again shortly"
                                         : "the document has not arrived yet, or was lost; the "
                                           "node is asking the other members, so try again shortly";
    }
    if (st == TL_OK) /* custody may have ended while the disk was asked */
        st = admit(node, a, &now);
    if (a->reason == NULL)
        a->reason = job->base.job.why.text[0] != '\0' ? job->base.job.why.text : tl_status_text(st);
    reply(node, &job->base, st, a->reason);
}

static enum tl_status choose(struct asked *a, uint32_t number)
{
    struct tl_list list = a->d.list;
    uint32_t seen = 0;

    while (seen < number && tl_list_next(&list, &tl_document_record, &a->document))
        seen += a->document.readers == 0;
    if (number == 0 || seen < number)
        return refuse(a, TL_ERR_NOT_FOUND, "the case has no document with this number");
    return a->document.withdrawn ? refuse(a, TL_ERR_NOT_FOUND, "the document was withdrawn")
                                 : TL_OK;
}

/* What the state refuses still goes to the vault's thread, to be logged. */
static enum tl_status plan_read(struct tl_node *node, struct asked *a, struct tl_bytes body)
{
    struct tl_vault_job *job = &a->job.base;
    const bool one = job->access.method == TL_METHOD_DOCUMENT_GET;
    struct tl_document_query q = {.number = 0};
    struct tl_vault_query all = {.purpose = TL_BYTES_NONE};
    struct tl_shared_document_query shared;
    enum tl_status st = one ? tl_record_decode(&tl_document_query_record, &q, body)
                            : tl_record_decode(&tl_vault_query_record, &all, body);

    if (!one)
        q = (struct tl_document_query){.case_id = all.case_id, .purpose = all.purpose};
    if (one && st != TL_OK) {
        st = tl_record_decode(&tl_shared_document_query_record, &shared, body);
        q = (struct tl_document_query){.case_id = shared.case_id, .purpose = shared.purpose};
        a->document.commitment = shared.commitment;
        a->shared = true;
    }
    if (st != TL_OK || !tl_access_purpose_ok(q.purpose))
        return refuse(a, TL_ERR_USAGE,
                      "a read needs a case and a purpose; the purpose is one word of a-z 0-9 - _");
    job->case_id = job->access.case_id = q.case_id;
    memcpy(job->purpose, q.purpose.ptr, q.purpose.len);
    job->access.purpose = tl_bytes(job->purpose, q.purpose.len);
    job->verdict = admit(node, a, &a->d);
    if (job->verdict == TL_OK && one && !a->shared)
        job->verdict = choose(a, q.number);
    a->file = one && job->verdict == TL_OK;
    return a->file && node->vaults->documents->files == TL_DOCUMENT_FILES_MAX
               ? refuse(a, TL_ERR_FULL, busy)
               : TL_OK;
}

/* ---- uploads ---- */

void tl_documents_uploads_expire(struct tl_node_documents *d, uint64_t now_ms)
{
    for (uint32_t i = 0; i < TL_DOCUMENT_UPLOADS_MAX; i++) {
        struct tl_document_upload *u = &d->upload[i];

        if (u->content == NULL || now_ms < u->until_ms)
            continue;
        tl_wipe(u->content, u->have);
        free(u->content);
        u->content = NULL;
    }
}

static enum tl_status upload_find(struct tl_node_documents *d, struct asked *a,
                                  const struct tl_document_put *q, struct tl_document_upload **out)
{
    const struct tl_pubkey *key = &a->job.base.access.key;
    struct tl_document_upload *spare = NULL;

    for (uint32_t i = 0; i < TL_DOCUMENT_UPLOADS_MAX; i++) {
        struct tl_document_upload *u = &d->upload[i];

        if (u->content == NULL) {
            spare = u;
        } else if (u->number == q->upload && memcmp(u->key.b, key->b, sizeof key->b) == 0) {
            *out = u;
            return TL_OK;
        }
    }
    if (q->offset != 0)
        return refuse(a, TL_ERR_STALE, "the node was restarted, or the upload paused too long");
    if (spare == NULL)
        return refuse(a, TL_ERR_FULL, busy);
    *spare = (struct tl_document_upload){.content = malloc(q->bytes),
                                         .key = *key,
                                         .case_id = q->case_id,
                                         .number = q->upload,
                                         .size = q->bytes};
    *out = spare;
    return spare->content != NULL ? TL_OK : TL_ERR_NO_MEMORY;
}

static enum tl_status may_attach(struct tl_node *node, struct asked *a)
{
    const enum tl_status st = admit(node, a, &a->d);

    if (!tl_rules_have_type(node->epoch.genesis.rules, TL_ENTRY_DOCUMENT_ATTACHED))
        return refuse(a, TL_ERR_REFUSED, "documents need rules version 15");
    if (st == TL_OK && !a->shared && node->self != a->d.owner && node->self != a->d.holder)
        return refuse(a, TL_ERR_DENIED,
                      "this is the seller's case; attach the document to your own");
    return st;
}

/* With the last piece, the job owns the whole file. */
static enum tl_status plan_put(struct tl_node *node, struct asked *a, struct tl_bytes body)
{
    struct tl_node_documents *d = node->vaults->documents;
    struct tl_document_upload *u = NULL;
    struct tl_document_put q;
    enum tl_status st;

    if (tl_record_decode(&tl_document_put_record, &q, body) != TL_OK || q.piece.len == 0 ||
        q.offset + q.piece.len > q.bytes)
        return refuse(a, TL_ERR_USAGE,
                      "the piece is empty, or not within a file of at most 20 MiB");
    a->job.base.case_id = q.case_id;
    a->shared = (q.upload & TL_UPLOAD_SHARED_MASK) == TL_UPLOAD_SHARED;
    st = may_attach(node, a);
    if (st == TL_OK)
        st = upload_find(d, a, &q, &u);
    if (st != TL_OK)
        return st;
    if (q.bytes != u->size || q.offset > u->have ||
        memcmp(q.case_id.b, u->case_id.b, TL_ID_BYTES) != 0)
        return refuse(a, TL_ERR_USAGE, "the piece does not continue the upload");
    memcpy(u->content + q.offset, q.piece.ptr, q.piece.len);
    if (q.offset + q.piece.len > u->have)
        u->have = q.offset + (uint32_t)q.piece.len;
    u->until_ms = tl_clock_mono_ms() + UPLOAD_IDLE_MS;
    if (u->have < u->size)
        return TL_OK;
    if (d->files == TL_DOCUMENT_FILES_MAX)
        return refuse(a, TL_ERR_FULL, busy);
    if (q.name.len != 0)
        memcpy(a->name, q.name.ptr, q.name.len);
    a->job.base.input = u->content;
    a->job.base.input_len = u->size;
    a->file = true;
    u->content = NULL;
    return TL_OK;
}

/* A piece before the last is answered at once, with an empty body. */
void tl_documents_request(struct tl_node *node, const struct tl_request *request,
                          const struct tl_author *author, uint64_t conversation)
{
    const struct tl_vault_job to = {.conversation = conversation, .nonce = request->nonce};
    const bool putting = request->method == TL_METHOD_DOCUMENT_PUT;
    struct asked *a = tl_document_job_new(node, sizeof *a, run, done);
    enum tl_status st;
    bool file;

    if (a == NULL) {
        reply(node, &to, TL_ERR_NO_MEMORY, tl_status_text(TL_ERR_NO_MEMORY));
        return;
    }
    a->job.base.conversation = conversation;
    a->job.base.nonce = request->nonce;
    a->job.base.access = (struct tl_access){.time_ms = tl_clock_wall_ms(),
                                            .key = request->key,
                                            .member = (uint8_t)author->member,
                                            .method = request->method};
    st = putting ? plan_put(node, a, request->body) : plan_read(node, a, request->body);
    file = a->file;
    if (st != TL_OK || (putting && !file)) {
        reply(node, &to, st, a->reason != NULL ? a->reason : tl_status_text(st));
        tl_vault_job_free(&a->job.base);
    } else if (tl_vaults_give(node->vaults, &a->job.base)) {
        node->vaults->documents->files += file;
    } else {
        reply(node, &to, TL_ERR_FULL, busy);
    }
}
