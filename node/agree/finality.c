/* What happens when a block is final, and when its finality is on our disk.
 *
 * Clients are answered when it is final.  It is durable on a quorum's disks then:
 * every member that signed FINALIZE had stored the block and its certificate
 * (PROTOCOL A.3-1, A.3-4) and journalled the vote (A.7-2), so after any crash the
 * same certificate is made again.  Our own disk follows with the next batch. */
#include "node.h"

#include "tl/check.h"
#include "tl/clock.h"
#include "tl/logline.h"

#include <stdio.h>
#include <string.h>

/* Votes on their way to the disk may be of views that became final meanwhile;
 * the journal's floor follows at a distance, so that they are still signed. */
#define FLOOR_LAG_VIEWS 64u
/* Of so many blocks each member has its turn to open itself anew, in their first half. */
#define TURN_BLOCKS 1024u

/* Everything the node itself remembers of a block that is final now. */
static void settle_envelopes(struct tl_node *node, const struct tl_block_parts *parts)
{
    struct tl_list envelopes = parts->block.envelopes;
    struct tl_envelope_bytes item;
    struct tl_envelope envelope;

    while (tl_list_next(&envelopes, &tl_envelope_bytes_record, &item)) {
        if (tl_record_decode(&tl_envelope_record, &envelope, item.bytes) != TL_OK)
            continue;
        tl_mempool_final(node->mempool, &envelope.author, envelope.sequence);
        node->count.envelopes_final++;
    }
    if (tl_places_note(node, parts, node->log_size) != TL_OK)
        tl_node_fail(node, TL_ERR_STORE, "reading the records of a final block");
    node->log_size = parts->header.log_size;
    node->count.blocks_final++;
}

static void settle_through(struct tl_node *node, uint64_t from, uint64_t to)
{
    for (uint64_t height = from; height <= to; height++) {
        struct tl_block_parts parts;
        struct tl_bytes bytes;

        if (tl_chain_block(node->chain, height, &bytes) != TL_OK ||
            tl_block_split(&parts, bytes) != TL_OK) {
            tl_node_fail(node, TL_ERR_CORRUPT, "reading a final block");
            return;
        }
        settle_envelopes(node, &parts);
    }
}

/* Certificates below the final view prove nothing that the chain does not. */
static void prune_certs(struct tl_node *node, uint64_t below)
{
    for (uint64_t view = node->certs_from_view; view < below; view++) {
        for (uint8_t kind = TL_VOTE_NOTARIZE; kind <= TL_VOTE_FINALIZE; kind++) {
            uint8_t key[10] = {TL_KEY_HELD_CERT, kind};

            tl_put_u64be(key + 2, view);
            if (tl_store_del(node->store, tl_bytes(key, sizeof key)) != TL_OK)
                tl_node_fail(node, TL_ERR_STORE, "deleting a certificate");
        }
    }
    if (below > node->certs_from_view)
        node->certs_from_view = below;
}

static bool note_lowest(void *context, struct tl_bytes key, struct tl_bytes value)
{
    uint64_t *lowest = context;

    (void)value;
    if (key.len == 10 && tl_get_u64be(key.ptr + 2) < *lowest)
        *lowest = tl_get_u64be(key.ptr + 2);
    return key.len != 10; /* of one kind the first is the lowest */
}

enum tl_status tl_certs_open(struct tl_node *node, uint64_t tip_view)
{
    enum tl_status st = TL_OK;

    node->certs_from_view = tip_view;
    for (uint8_t kind = TL_VOTE_NOTARIZE; kind <= TL_VOTE_FINALIZE && st == TL_OK; kind++) {
        uint8_t from[2] = {TL_KEY_HELD_CERT, kind};
        uint8_t to[2] = {TL_KEY_HELD_CERT, (uint8_t)(kind + 1u)};

        st = tl_store_scan(node->store, tl_bytes(from, 2), tl_bytes(to, 2), note_lowest,
                           &node->certs_from_view);
    }
    return st;
}

/* The chain may have dropped the block for others before it became final.  When
 * all its room is on the way to the disk there is nothing better to do than wait. */
static enum tl_status execute_again(struct tl_node *node, const struct tl_hash *hash)
{
    const char *why = "";
    enum tl_status st = tl_agree_execute(node, hash, &why);

    if (st != TL_ERR_FULL)
        return st;
    if (tl_store_commit(node->store, true) != TL_OK)
        return TL_ERR_STORE;
    tl_chain_durable(node->chain, tl_chain_tip(node->chain)->height);
    return tl_agree_execute(node, hash, &why);
}

/* Takes a waiter out; the last one takes its seat. */
static struct tl_waiter stop_waiting(struct tl_node *node, size_t seat)
{
    struct tl_waiter w = node->waiter[seat];

    TL_CHECK(seat < node->waiters);
    node->waiter[seat] = node->waiter[--node->waiters];
    return w;
}

static void answer_waiters(struct tl_node *node)
{
    for (size_t i = node->waiters; i > 0; i--) {
        const struct tl_place *place = tl_place_find(node, &node->waiter[i - 1].envelope);
        struct tl_waiter w;

        if (place == NULL)
            continue;
        w = stop_waiting(node, i - 1);
        tl_answer_place(node, w.conversation, w.nonce, place);
    }
}

bool tl_final_is_turn(uint32_t self, uint32_t members, uint64_t height)
{
    return height / TURN_BLOCKS % members == self && height % TURN_BLOCKS < TURN_BLOCKS / 2;
}

/* A journal is rotated when it is opened: once it is twice as long as it should be, the
 * node stops in order and is opened anew, when it is its turn. */
static void open_anew_when_long(struct tl_node *node)
{
    if (!tl_signer_is_long(node->signer) || node->stopping || tl_join_active(node) ||
        node->damage.rebuilding ||
        !tl_final_is_turn(node->self, node->voters.count, tl_chain_tip(node->chain)->height))
        return;
    tl_log_event(TL_LOG_INFO, "journal-long");
    node->again = true;
    node->stopping = true;
}

/* Catching up brings the last block of an epoch in by the certificate of a repeat of
 * it; when the core holds that repeat it makes it final too. */
static bool repeats_final(struct tl_node *node, const struct tl_hash *hash)
{
    const struct tl_held *body = tl_body_find(node, hash);

    return body != NULL && body->block.kind == TL_BLOCK_REPROPOSE &&
           body->block.height <= tl_chain_tip(node->chain)->height;
}

void tl_final_block(struct tl_node *node, const struct tl_hash *hash, const struct tl_cert *cert,
                    struct tl_bytes seal)
{
    uint64_t before = tl_chain_tip(node->chain)->height;
    struct tl_store_sink sink = tl_store_sink(node->store);
    uint8_t bytes[TL_CERT_BYTES_MAX];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    const struct tl_tip *tip;
    enum tl_status st;

    /* An ancestor: the block its certificate is for follows and brings it in. */
    if ((!tl_hash_eq(&cert->hash, hash) && seal.len == 0) || repeats_final(node, hash))
        return;
    tl_record_write(&tl_cert_record, cert, &buf);
    TL_CHECK(!buf.full);
    if (seal.len != 0)
        st = tl_chain_finalize_sealed(node->chain, hash, tl_buf_bytes(&buf), seal, &sink);
    else
        st = tl_chain_finalize(node->chain, hash, tl_buf_bytes(&buf), &sink);
    if (st == TL_ERR_NOT_FOUND && execute_again(node, hash) == TL_OK)
        st = tl_chain_finalize(node->chain, hash, tl_buf_bytes(&buf), &sink);
    if (st != TL_OK) {
        tl_node_fail(node, st, "applying a final block");
        return;
    }
    tip = tl_chain_tip(node->chain);
    if (tip->height == before)
        return;
    tl_durable_store(node);
    node->gathering.final_height = tip->height;
    node->final_ms = tl_clock_mono_ms();
    settle_through(node, before + 1, tip->height);
    answer_waiters(node);
    if (tip->view != TL_VIEW_SUCCESSION) /* no view lies just below that one */
        prune_certs(node, tip->view);
    if (tip->view > FLOOR_LAG_VIEWS)
        tl_signer_raise_floor(node->signer, node->voters.epoch, tip->view - FLOOR_LAG_VIEWS);
    node->prune_due = true;
    open_anew_when_long(node);
    tl_serve_final(node);
    tl_compare_final(node);
    tl_log(TL_LOG_DEBUG, "block-final", tl_log_uint("height", tip->height),
           tl_log_uint("leaves", tip->log_size), tl_log_hash("block", &tip->hash));
}

int tl_allowance_text(const struct tl_node *node, char *text, size_t cap)
{
    return snprintf(text, cap,
                    "this member has reached the consortium's daily limit of %u MiB; continue "
                    "after midnight UTC, or see: tally members propose --member-day-mib",
                    (unsigned)node->epoch.genesis.member_day_mib);
}

void tl_waiters_refuse(struct tl_node *node, const struct tl_hash *envelope, enum tl_status cause)
{
    const bool too_large = cause == TL_ERR_NO_MEMORY || cause == TL_ERR_LIMIT;
    /* Admission counts only final blocks, so the day's limit may show only now.  The contract has
     * no other reason to refuse an envelope that it admitted. */
    const bool day_spent = cause == TL_ERR_REFUSED && node->epoch.genesis.member_day_mib != 0;
    struct tl_reply reply = {.status = too_large || day_spent ? TL_ERR_LIMIT : (uint8_t)cause};
    char text[TL_API_REASON_MAX];

    if (day_spent)
        (void)tl_allowance_text(node, text, sizeof text);
    else
        (void)snprintf(text, sizeof text, "the batch is not recorded: %s",
                       cause == TL_ERR_NO_MEMORY
                           ? "its entries change more than one block can hold; send fewer at a time"
                           : tl_status_text(cause));
    reply.reason = tl_bytes_str(text);
    for (size_t i = node->waiters; i > 0; i--) {
        struct tl_waiter w;

        if (!tl_hash_eq(&node->waiter[i - 1].envelope, envelope))
            continue;
        w = stop_waiting(node, i - 1);
        reply.nonce = w.nonce;
        tl_answer(node, w.conversation, &reply);
    }
}

void tl_waiters_expire(struct tl_node *node, uint64_t now_ms)
{
    for (size_t i = node->waiters; i > 0; i--) {
        struct tl_reply reply = {.status = TL_ERR_TIMEOUT};
        struct tl_waiter w;

        if (node->waiter[i - 1].deadline_ms > now_ms)
            continue;
        w = stop_waiting(node, i - 1);
        reply.nonce = w.nonce;
        reply.reason =
            tl_bytes_str("the entry is not final yet and may still be recorded; run tally status "
                         "to see why, and resend it only with the same reference");
        tl_answer(node, w.conversation, &reply);
    }
}
