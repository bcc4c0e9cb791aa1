/* Gets the documents that this member lacks, one at a time and piece by piece.  See documents.h.
 *
 * A round asks each member that may have the document.  After a few rounds the document is left to
 * the next walk, so that one that is lost does not hold up the others. */
#include "documents.h"

#include "net/ping.h"
#include "node.h"

#include "tl/clock.h"
#include "tl/logline.h"

#include <stdlib.h>
#include <string.h>

#define ANSWER_MS 3000u
#define REPEATS   3u
#define SILENT_MS 30000u
#define ROUNDS    3u
#define ROUND_MS  400u

static bool is_about(const struct tl_document_want *want, const struct tl_id *id,
                     const struct tl_hash *commitment)
{
    return tl_hash_eq(&want->commitment, commitment) &&
           memcmp(want->case_id.b, id->b, TL_ID_BYTES) == 0;
}

void tl_documents_want(struct tl_node_documents *d, const struct tl_document_want *want)
{
    for (uint32_t i = 0; i < d->wants; i++)
        if (d->want[i].probe == want->probe &&
            is_about(&d->want[i], &want->case_id, &want->commitment))
            return;
    if (d->wants == TL_DOCUMENT_WANTS_MAX)
        tl_documents_walk_soon(d);
    else
        d->want[d->wants++] = *want;
}

/* ---- rounds ---- */

static void transfer_end(struct tl_node_documents *d, bool again)
{
    struct tl_document_want *want = &d->want[d->transfer.want];

    if (again && ++want->rounds < ROUNDS) {
        want->due_ms = tl_clock_mono_ms() + (uint64_t)ROUND_MS * want->rounds;
    } else {
        d->missed += again;
        if (again)
            tl_documents_walk_soon(d);
        *want = d->want[--d->wants];
    }
    free(d->transfer.box);
    d->transfer = (struct tl_document_transfer){.active = false};
}

static void ask(struct tl_node *node)
{
    struct tl_node_documents *d = node->vaults->documents;
    const struct tl_document_want *want = &d->want[d->transfer.want];
    const struct tl_ask_document body = {want->case_id, want->commitment,
                                         want->probe ? TL_DOCUMENT_PROBE : d->transfer.have};
    uint8_t room[128];
    struct tl_buf out = tl_buf(room, sizeof room);

    tl_record_write(&tl_ask_document_record, &body, &out);
    tl_net_send(node->net, d->transfer.source, TL_MSG_ASK_DOCUMENT, tl_buf_bytes(&out));
    d->transfer.due_ms = tl_clock_mono_ms() + ANSWER_MS;
}

/* False: the state no longer calls for it. */
static bool sources_of(struct tl_node *node, const struct tl_document_want *want,
                       struct tl_document *document, uint32_t *sources)
{
    struct tl_case_documents d;

    if (tl_case_documents_load(node, &want->case_id, &d) != TL_OK || d.stage != TL_VAULT_OPEN ||
        !tl_documents_find(d.list, &want->commitment, document) || document->withdrawn ||
        tl_document_is_for(&d, document, node->self) == want->probe)
        return false;
    *sources = want->probe ? UINT32_C(1) << d.owner : tl_document_holders(&d, document);
    if (!want->probe && !document->inherited)
        *sources |= tl_host_bit(document->attached_by);
    return true;
}

static bool can_ask(struct tl_node *node, uint32_t member)
{
    const struct tl_node_documents *d = node->vaults->documents;

    return member != node->self && (d->transfer.tried >> member & 1u) == 0 &&
           tl_clock_mono_ms() >= d->silent_until_ms[member] &&
           tl_net_knows(node->net, member, tl_message_level(TL_MSG_ASK_DOCUMENT));
}

/* Each member's box is taken from its beginning, so that a bad one is known by its sender. */
static void next_source(struct tl_node *node)
{
    struct tl_node_documents *d = node->vaults->documents;
    struct tl_document_transfer *t = &d->transfer;
    struct tl_document document;
    uint32_t sources;

    if (!sources_of(node, &d->want[t->want], &document, &sources)) {
        transfer_end(d, false);
        return;
    }
    for (uint32_t m = 0; m < node->epoch.genesis.members.count; m++) {
        if ((sources >> m & 1u) == 0 || !can_ask(node, m))
            continue;
        t->source = m;
        t->tried |= UINT32_C(1) << m;
        t->size = document.bytes + TL_DOCUMENT_OVERHEAD;
        t->have = t->repeats = 0;
        ask(node);
        return;
    }
    transfer_end(d, true);
}

/* Begins with the first want that is due.  Those that nobody can be asked for cost a look at the
 * state each, so only a few are tried in one call. */
static void begin(struct tl_node *node, uint64_t now_ms)
{
    struct tl_node_documents *d = node->vaults->documents;
    uint32_t looks = 0;

    for (uint32_t i = 0; i < d->wants && !d->transfer.active && looks < 32u; i++) {
        if (now_ms < d->want[i].due_ms)
            continue;
        d->transfer = (struct tl_document_transfer){.active = true, .want = i};
        next_source(node);
        looks++;
    }
}

void tl_documents_fetch(struct tl_node *node, uint64_t now_ms)
{
    struct tl_node_documents *d = node->vaults->documents;
    struct tl_document_transfer *t = &d->transfer;

    if (t->active && !t->storing && now_ms >= t->due_ms) {
        if (++t->repeats < REPEATS) {
            ask(node);
        } else {
            d->silent_until_ms[t->source] = now_ms + SILENT_MS;
            next_source(node);
        }
    }
    begin(node, now_ms);
}

void tl_documents_peer_up(struct tl_node *node, uint32_t member)
{
    struct tl_node_documents *d = node->vaults->documents;

    d->silent_until_ms[member] = 0;
    if (d->missed == 0)
        return;
    d->pause_ms = 0;
    tl_documents_walk_soon(d);
}

/* ---- what has come ---- */

struct taking {
    struct tl_document_job job;
    struct tl_document_place place;
    bool probe;
    uint8_t sealed[TL_VAULT_SEALED_BYTES];
};

static enum tl_status take_run(struct tl_job *job)
{
    const struct taking *t = (const struct taking *)job;
    const struct tl_vault_job *base = &t->job.base;

    if (t->probe)
        return tl_vault_keys_ack(tl_vault_store_keys(base->store), &t->place.case_id,
                                 t->place.commitment.b, UINT32_MAX, UINT32_C(1) << base->member);
    return tl_document_store_take(base->store, &t->place, tl_bytes(t->sealed, sizeof t->sealed),
                                  tl_bytes(base->input, base->input_len));
}

/* A box that does not verify is not held against its sender, whose disk may have damaged it. */
static void take_done(struct tl_node *node, struct tl_document_job *job, enum tl_status status)
{
    struct tl_node_documents *d = node->vaults->documents;

    d->transfer.storing = false;
    if (status == TL_ERR_PROOF)
        tl_log(TL_LOG_ODD, "document-does-not-verify", tl_log_uint("member", job->base.member));
    if (status == TL_OK) {
        transfer_end(d, false);
        d->pause_ms = 0;
        job->follow = true;
    } else {
        next_source(node);
    }
    if (tl_level(node))
        begin(node, tl_clock_mono_ms());
}

/* The state is asked once more: what is stored after an erasure would outlive its attestation. */
static void take(struct tl_node *node, struct tl_bytes sealed)
{
    struct tl_node_documents *d = node->vaults->documents;
    const struct tl_document_want *want = &d->want[d->transfer.want];
    struct tl_document document;
    struct taking *t;
    uint32_t sources;

    if (!sources_of(node, want, &document, &sources)) {
        transfer_end(d, false);
        return;
    }
    t = tl_document_job_new(node, sizeof *t, take_run, take_done);
    if (t != NULL) {
        t->place = tl_document_place_of(&want->case_id, &document);
        t->probe = want->probe;
        if (!t->probe)
            memcpy(t->sealed, sealed.ptr, sizeof t->sealed);
        t->job.base.case_id = want->case_id;
        t->job.base.member = d->transfer.source;
        t->job.base.input = d->transfer.box;
        t->job.base.input_len = d->transfer.have;
        d->transfer.box = NULL;
        d->transfer.storing = tl_vaults_give(node->vaults, &t->job.base);
    }
    if (!d->transfer.storing)
        transfer_end(d, true);
}

/* False: it is not the piece that the document has there, or there is no memory. */
static bool append(struct tl_document_transfer *t, const struct tl_document_piece *piece)
{
    const uint32_t left = t->size - t->have;

    if (piece->sealed.len != TL_VAULT_SEALED_BYTES ||
        piece->bytes.len != (left < TL_DOCUMENT_PIECE_BYTES ? left : TL_DOCUMENT_PIECE_BYTES))
        return false;
    if (t->box == NULL)
        t->box = malloc(t->size);
    if (t->box == NULL)
        return false;
    memcpy(t->box + t->have, piece->bytes.ptr, piece->bytes.len);
    t->have += (uint32_t)piece->bytes.len;
    t->repeats = 0;
    return true;
}

static bool is_awaited(const struct tl_node_documents *d, uint32_t from,
                       const struct tl_document_piece *piece)
{
    const struct tl_document_transfer *t = &d->transfer;
    const struct tl_document_want *want = &d->want[t->want];

    return t->active && !t->storing && from == t->source &&
           is_about(want, &piece->case_id, &piece->commitment) &&
           piece->offset == (want->probe ? TL_DOCUMENT_PROBE : t->have);
}

void tl_documents_piece(struct tl_node *node, uint32_t from, struct tl_bytes body)
{
    struct tl_document_piece piece;
    struct tl_node_documents *d;
    bool probe;

    if (tl_record_decode(&tl_document_piece_record, &piece, body) != TL_OK) {
        tl_net_fault(node->net, from, 25, "malformed piece of a document");
        return;
    }
    if (node->vaults == NULL || !is_awaited(node->vaults->documents, from, &piece))
        return;
    d = node->vaults->documents;
    probe = d->want[d->transfer.want].probe;
    if (!piece.held || (!probe && !append(&d->transfer, &piece)))
        next_source(node);
    else if (probe || d->transfer.have == d->transfer.size)
        take(node, piece.sealed);
    else
        ask(node);
    if (tl_level(node))
        begin(node, tl_clock_mono_ms());
}
