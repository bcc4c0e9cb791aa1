/* Gives other members pieces of the documents that they may have.  See documents.h. */
#include "documents.h"

#include "node.h"

#include <stdlib.h>

struct serving {
    struct tl_document_job job;
    struct tl_ask_document ask;
    struct tl_document_place place;
    uint8_t sealed[TL_VAULT_SEALED_BYTES];
};

/* Who attached a document may still ask whether the owner has it. */
static bool may_ask(struct tl_node *node, uint32_t member, const struct tl_ask_document *ask,
                    struct tl_document *document)
{
    struct tl_case_documents d;

    if (tl_case_documents_load(node, &ask->case_id, &d) != TL_OK || d.stage != TL_VAULT_OPEN ||
        !tl_documents_find(d.list, &ask->commitment, document) || document->withdrawn)
        return false;
    return ask->offset == TL_DOCUMENT_PROBE ? tl_document_is_from(document, member)
                                            : tl_document_is_for(&d, document, member);
}

/* `found` is NULL if the answer is no. */
static void answer(struct tl_node *node, uint32_t member, const struct tl_ask_document *ask,
                   const struct serving *found)
{
    struct tl_document_piece piece = {.case_id = ask->case_id,
                                      .commitment = ask->commitment,
                                      .offset = ask->offset,
                                      .held = found != NULL};
    struct tl_buf out = tl_buf(node->scratch, node->scratch_bytes);

    if (found != NULL && ask->offset != TL_DOCUMENT_PROBE) {
        piece.sealed = tl_bytes(found->sealed, sizeof found->sealed);
        piece.bytes = tl_buf_bytes(&found->job.base.result);
    }
    tl_record_write(&tl_document_piece_record, &piece, &out);
    tl_net_send(node->net, member, TL_MSG_DOCUMENT, tl_buf_bytes(&out));
}

static enum tl_status serve_run(struct tl_job *job)
{
    struct serving *s = (struct serving *)job;
    struct tl_vault_job *base = &s->job.base;
    enum tl_status st;

    if (s->ask.offset == TL_DOCUMENT_PROBE)
        return tl_document_store_has(base->store, &s->place) ? TL_OK : TL_ERR_NOT_FOUND;
    base->out = malloc(TL_DOCUMENT_PIECE_BYTES);
    if (base->out == NULL)
        return TL_ERR_NO_MEMORY;
    base->result = tl_buf(base->out, TL_DOCUMENT_PIECE_BYTES);
    st = tl_document_store_piece(base->store, &s->place, s->ask.offset, &base->result);
    return st == TL_OK ? tl_document_store_seal(base->store, &s->place, &base->to, s->sealed) : st;
}

/* Custody may have ended while the disk was read. */
static void serve_done(struct tl_node *node, struct tl_document_job *job, enum tl_status status)
{
    const struct serving *s = (const struct serving *)job;
    const uint32_t member = job->base.member;
    struct tl_document document;

    node->vaults->documents->serving &= ~(UINT32_C(1) << member);
    answer(node, member, &s->ask,
           status == TL_OK && may_ask(node, member, &s->ask, &document) ? s : NULL);
}

/* One piece at a time for each member: a member that floods us only loses its own requests. */
void tl_documents_asked(struct tl_node *node, uint32_t from, struct tl_bytes body)
{
    struct tl_ask_document ask;
    struct tl_document document;
    struct tl_member member;
    struct serving *s;

    if (tl_record_decode(&tl_ask_document_record, &ask, body) != TL_OK) {
        tl_net_fault(node->net, from, 25, "malformed request for a document");
        return;
    }
    if (node->vaults == NULL || !tl_level(node) || !may_ask(node, from, &ask, &document) ||
        !tl_genesis_member(&node->epoch.genesis, from, &member)) {
        answer(node, from, &ask, NULL);
        return;
    }
    if ((node->vaults->documents->serving >> from & 1u) != 0)
        return;
    s = tl_document_job_new(node, sizeof *s, serve_run, serve_done);
    if (s == NULL)
        return;
    s->ask = ask;
    s->place = tl_document_place_of(&ask.case_id, &document);
    s->job.base.member = from;
    s->job.base.to = member.vault_key;
    if (tl_vaults_give(node->vaults, &s->job.base))
        node->vaults->documents->serving |= UINT32_C(1) << from;
}
