/* The loop: mail in, work out, timers.  It takes all mail there is, handles each,
 * then hands one batch of writes to the disk thread; nothing in it blocks. */
#include "agree/stranded.h"
#include "node.h"
#include "vault/documents.h"

#include "tl/clock.h"
#include "tl/hash.h"
#include "tl/logline.h"

#include <stdlib.h>
#include <string.h>

/* Small clocks (waiters, checkpoints, catching up) are looked at this often. */
#define TICK_MS 50u

/* ---- frames ---- */

/* At once: another's block, or one of ours that has been sent, promises nothing that is
 * not on disk yet. */
static void answer_block(struct tl_node *node, uint32_t from, struct tl_bytes body)
{
    struct tl_ask_block ask;
    struct tl_bytes bytes;

    if (tl_record_decode(&tl_ask_block_record, &ask, body) != TL_OK)
        tl_net_fault(node->net, from, 25, "malformed block request");
    else if (tl_body_bytes(node, &ask.hash, &bytes) == TL_OK)
        tl_net_send(node->net, from, TL_MSG_BLOCK, bytes);
}

static void answer_view(struct tl_node *node, uint32_t from, struct tl_bytes body,
                        enum tl_bft_event_kind kind)
{
    struct tl_bft_event event = {.kind = kind, .from = from};
    struct tl_ask_view ask;

    if (tl_record_decode(&tl_ask_view_record, &ask, body) != TL_OK) {
        tl_net_fault(node->net, from, 25, "malformed request");
        return;
    }
    /* Old certificates stay served: one ends each epoch, and leads to the next. */
    if (ask.epoch < node->voters.epoch) {
        tl_era_tell_end(node, from, ask.epoch);
        return;
    }
    if (ask.epoch > node->voters.epoch) {
        tl_catchup_start(node, from);
        return;
    }
    event.view = ask.view;
    event.vote_kind = (enum tl_vote_kind)ask.kind;
    tl_agree(node, &event);
}

static void answer_tip(struct tl_node *node, uint32_t from, struct tl_bytes body)
{
    answer_view(node, from, body, TL_BFT_ASKED_TIP);
}

static void answer_cert(struct tl_node *node, uint32_t from, struct tl_bytes body)
{
    answer_view(node, from, body, TL_BFT_ASKED_CERT);
}

static void answer_snapshot(struct tl_node *node, uint32_t from, struct tl_bytes body)
{
    (void)body;
    tl_serve_asked(node, from);
    tl_agree_pending(node);
}

typedef void answer_fn(struct tl_node *node, uint32_t from, struct tl_bytes body);
static answer_fn *const answers[TL_MSG_COUNT] = {
    [TL_MSG_ASK_TIP] = answer_tip,           [TL_MSG_ASK_CERT] = answer_cert,
    [TL_MSG_ASK_BLOCK] = answer_block,       [TL_MSG_ASK_BLOCKS] = tl_catchup_answer,
    [TL_MSG_ASK_SNAPSHOT] = answer_snapshot, [TL_MSG_ASK_HEAD] = tl_serve_head,
    [TL_MSG_ASK_CHUNKS] = tl_serve_chunks,   [TL_MSG_ASK_STATUS] = tl_rejoin_asked,
    [TL_MSG_ASK_TREE] = tl_compare_asked,    [TL_MSG_ADDRESS] = tl_addresses_heard,
    [TL_MSG_ASK_VAULT] = tl_vaults_asked,    [TL_MSG_ASK_DOCUMENT] = tl_documents_asked};

static bool is_question(const struct tl_mail *mail)
{
    return mail->number < TL_MSG_COUNT && answers[mail->number] != NULL;
}

/* A question is short and its answer may be long: looked at before anything is built.
 * One point each: who asks once too often is heard on, a flood is not. */
static void on_question(struct tl_node *node, const struct tl_mail *mail)
{
    uint64_t began_us = tl_clock_mono_us();

    if (!tl_time_is_left(&node->answer_times, mail->from, began_us)) {
        node->count.frames_refused++;
        tl_net_fault(node->net, mail->from, 1, "too many requests from this member");
        return;
    }
    answers[mail->number](node, mail->from, tl_bytes(mail->bytes, mail->len));
    tl_time_took(&node->answer_times, mail->from, began_us, tl_clock_mono_us());
}

static void on_page(struct tl_node *node, struct tl_mail *mail)
{
    tl_level_heard(node, mail->from, tl_bytes(mail->bytes, mail->len));
    if (tl_repair_page(node, mail->from, tl_bytes(mail->bytes, mail->len)) ||
        !node->catchup.active || node->catchup.checking || mail->from != node->catchup.from) {
        tl_mail_free(mail);
        return;
    }
    if (tl_catchup_heard(node, mail)) {
        tl_mail_free(mail);
        return;
    }
    node->catchup.checking = true;
    tl_verify_give(node, TL_VERIFY_PAGE, mail);
}

/* What members say to one that comes back, with a snapshot or without its journal, and
 * to one whose state differs. */
static void on_return_frame(struct tl_node *node, uint32_t from, uint64_t number,
                            struct tl_bytes body)
{
    switch (number) {
    case TL_MSG_STATUS:
        tl_rejoin_heard(node, from, body);
        break;
    case TL_MSG_SNAPSHOT:
        tl_join_offer(node, from, body);
        break;
    case TL_MSG_HEAD:
        tl_join_head(node, from, body);
        break;
    case TL_MSG_DOUBT:
        tl_compare_doubted(node, from, body);
        break;
    case TL_MSG_TREE:
        tl_tripwire_tree(node, from, body);
        break;
    default:
        /* PROTOCOL A.12-3: A member MUST pass over a message whose number it does not know, and
         * MUST NOT hold it against the sender. */
        node->count.frames_unknown++;
        break;
    }
}

/* Takes the mail. */
static void on_frame(struct tl_node *node, struct tl_mail *mail)
{
    struct tl_bytes body = tl_bytes(mail->bytes, mail->len);

    tl_standing_frame(node, mail);
    if (tl_tripwire_deaf(node, mail->number)) {
        tl_mail_free(mail);
        return;
    }
    if (is_question(mail)) {
        on_question(node, mail);
        tl_mail_free(mail);
        return;
    }
    switch (mail->number) {
    case TL_MSG_ENVELOPE:
        tl_verify_give(node, TL_VERIFY_ENVELOPE, mail);
        return;
    case TL_MSG_VOTE:
        tl_verify_give(node, TL_VERIFY_VOTE, mail);
        return;
    case TL_MSG_CERT:
        tl_verify_give(node, TL_VERIFY_CERT, mail);
        return;
    case TL_MSG_BLOCK:
        tl_verify_give(node, TL_VERIFY_BLOCK, mail);
        return;
    case TL_MSG_BLOCKS:
        on_page(node, mail);
        return;
    case TL_MSG_CHUNKS:
        tl_join_chunks(node, mail);
        return;
    case TL_MSG_CHECKPOINT:
        tl_checkpoint_heard(node, mail->from, body);
        break;
    case TL_MSG_VAULT:
        tl_vaults_parcel(node, mail->from, body);
        break;
    case TL_MSG_DOCUMENT:
        tl_documents_piece(node, mail->from, body);
        break;
    case TL_MSG_VAULT_ACK:
        tl_vaults_acked(node, mail->from, body);
        break;
    case TL_MSG_HELLO:
    case TL_MSG_STANDING:
        break;
    default:
        on_return_frame(node, mail->from, mail->number, body);
        break;
    }
    tl_mail_free(mail);
}

/* ---- members ---- */

static bool send_waiting(void *host, const struct tl_pending *w)
{
    struct tl_node *node = host;

    tl_net_send(node->net, node->greeting, TL_MSG_ENVELOPE, w->bytes);
    return true;
}

static void on_peer(struct tl_node *node, uint32_t member, bool up)
{
    struct tl_bft_status bft;
    struct tl_ask_view ask = {.kind = TL_VOTE_FINALIZE, .epoch = node->voters.epoch};
    struct tl_buf buf = tl_buf(node->scratch, node->scratch_bytes);
    struct tl_member m;

    if (tl_genesis_member(&node->net_genesis, member, &m))
        tl_log(TL_LOG_INFO, up ? "peer-up" : "peer-down", tl_log_text("peer", m.id));
    tl_level_met(node, member);
    tl_standing_met(node, member);
    if (!up)
        return;
    /* PROTOCOL R10-4: A member that starts, or meets a peer again, MUST ask for a higher FINALIZE
     * certificate than its own. */
    /* And what waits here may never have reached it. */
    tl_bft_status(node->core, &bft);
    ask.view = bft.final_view;
    tl_record_write(&tl_ask_view_record, &ask, &buf);
    tl_net_send(node->net, member, TL_MSG_ASK_TIP, tl_buf_bytes(&buf));
    if (member < node->voters.count && !tl_join_settling(node))
        tl_agree(node, &(struct tl_bft_event){.kind = TL_BFT_MET, .from = member});
    tl_addresses_met(node, member);
    tl_catchup_met(node, member);
    tl_join_met(node, member);
    node->greeting = member;
    tl_mempool_each(node->mempool, send_waiting, node);
    tl_checkpoint_met(node, member);
    tl_vaults_peer_up(node, member);
    if (node->vaults != NULL)
        tl_documents_peer_up(node, member);
}

/* ---- mail and time ---- */

static void drop_checked(struct tl_node *node, struct tl_verify_job *check)
{
    if (check->kind == TL_VERIFY_REQUEST)
        tl_request_later(node, check->mail->number, check->request.nonce);
    else if (check->kind == TL_VERIFY_PAGE)
        node->catchup.checking = false;
    tl_verify_free(check);
}

/* While a snapshot settles nothing may reach the core.  Members send again by themselves;
 * a client waits for its answer, and has one of few conversations.  False: it is of ours. */
static bool drop(struct tl_node *node, const struct tl_mail *mail)
{
    if (mail->kind == TL_MAIL_REQUEST)
        tl_request_later(node, mail->number, 0);
    else if (mail->kind == TL_MAIL_CHECKED)
        drop_checked(node, mail->work);
    else
        return mail->kind == TL_MAIL_FRAME;
    return true;
}

/* Takes the mail. */
static void on_mail(struct tl_node *node, struct tl_mail *mail)
{
    node->damage.reads_before = node->damage.reads;
    if (node->damage.only_repairs && mail->kind != TL_MAIL_TASK && mail->kind != TL_MAIL_STOP) {
        if (mail->kind == TL_MAIL_FRAME && mail->number == TL_MSG_ADDRESS)
            on_question(node, mail);
        else
            tl_repair_mail(node, mail);
        tl_mail_free(mail);
        return;
    }
    if (tl_join_settling(node) && drop(node, mail)) {
        tl_mail_free(mail);
        return;
    }
    switch (mail->kind) {
    case TL_MAIL_FRAME:
        on_frame(node, mail);
        return;
    case TL_MAIL_REQUEST:
        tl_verify_give(node, TL_VERIFY_REQUEST, mail);
        return;
    case TL_MAIL_CHECKED:
        tl_checked(node, mail->work, mail->status);
        break;
    case TL_MAIL_DURABLE:
        tl_written(node, mail->work, mail->status);
        break;
    case TL_MAIL_TASK:
        ((struct tl_task *)mail->work)->done(node, mail->work, mail->status);
        break;
    case TL_MAIL_VAULT:
        tl_vaults_done(node, mail->work, mail->status);
        break;
    case TL_MAIL_PEER:
        on_peer(node, mail->from, mail->number == 1);
        break;
    case TL_MAIL_STOP:
        tl_log_event(TL_LOG_INFO, "stop-asked");
        node->stopping = true;
        break;
    }
    tl_mail_free(mail);
}

/* Members that all doubt their clocks would give up view after view, and run out of the window
 * within days.  One that is behind keeps its timers: the blocks it lacks may confirm its clock. */
static bool waits_for_clock(const struct tl_node *node)
{
    return !tl_clock_guard_believes(node, tl_clock_wall_ms()) && tl_level(node);
}

static void on_time(struct tl_node *node)
{
    struct tl_bft_event tick = {.kind = TL_BFT_TICK, .from = TL_BFT_OURSELVES};
    uint64_t now_ms = tl_clock_mono_ms();

    node->damage.reads_before = node->damage.reads;
    tl_addresses_tick(node, now_ms);
    if (node->damage.only_repairs) {
        node->tick_ms = now_ms + TICK_MS;
        tl_standing_tick(node, now_ms);
        tl_repair_tick(node, now_ms);
        tl_api_socket_tick(node->api, now_ms);
    }
    if (node->damage.only_repairs || tl_join_settling(node))
        return;
    if (now_ms >= node->timer_ms && waits_for_clock(node)) {
        node->timer_ms = now_ms + TICK_MS;
    } else if (now_ms >= node->timer_ms) {
        node->timer_ms = TL_BFT_NEVER;
        tl_agree(node, &tick);
    }
    tl_late_tick(node, now_ms);
    if (now_ms < node->tick_ms)
        return;
    node->tick_ms = now_ms + TICK_MS;
    tl_clock_guard_tick(node, now_ms);
    tl_waiters_expire(node, now_ms);
    tl_submit_tick(node, now_ms);
    tl_catchup_tick(node, now_ms);
    tl_join_tick(node, now_ms);
    tl_rejoin_tick(node, now_ms);
    tl_stranded_tick(node, now_ms);
    tl_tripwire_tick(node, now_ms);
    tl_evidence_tick(node, now_ms);
    tl_closing_tick(node, now_ms);
    tl_compare_tick(node, now_ms);
    tl_checkpoint_tick(node, now_ms);
    tl_level_tick(node, now_ms);
    tl_standing_tick(node, now_ms);
    tl_vaults_tick(node, now_ms);
    tl_room_tick(node, now_ms);
    tl_api_socket_tick(node->api, now_ms);
    tl_scrub_tick(node, now_ms);
    tl_repair_tick(node, now_ms); /* last, because the core must take no step once it settles */
}

void tl_node_drop_mail(struct tl_mail *mail)
{
    if (mail->kind == TL_MAIL_CHECKED)
        tl_verify_free(mail->work);
    else if (mail->kind == TL_MAIL_DURABLE)
        free(mail->work);
    else if (mail->kind == TL_MAIL_TASK)
        ((struct tl_task *)mail->work)->drop(mail->work);
    else if (mail->kind == TL_MAIL_VAULT)
        tl_vault_job_free(mail->work);
    tl_mail_free(mail);
}

static uint64_t wait_ms(const struct tl_node *node)
{
    uint64_t now_ms = tl_clock_mono_ms();
    uint64_t next = node->timer_ms < node->tick_ms ? node->timer_ms : node->tick_ms;
    uint64_t due = tl_durable_due_ms(node);

    next = due < next ? due : next;
    due = tl_late_due_ms(node);
    next = due < next ? due : next;
    if (tl_join_settling(node))
        return TICK_MS;
    if (tl_requests_wait(node))
        return 0;
    return next > now_ms ? next - now_ms : 0;
}

static void after_mail(struct tl_node *node)
{
    if (node->prune_due && !node->writing) {
        node->prune_due = false;
        tl_bodies_prune(node);
    }
    tl_durable_flush(node);
    if (node->vaults != NULL)
        tl_workers_wake(node->vaults->thread);
    if (node->net != NULL)
        tl_net_flush(node->net);
}

enum tl_status tl_node_run(struct tl_node *node)
{
    while (!node->stopping) {
        struct tl_mail *next;

        node->checked_here = 0;
        for (struct tl_mail *mail = tl_mailbox_take(node->mailbox, wait_ms(node)); mail != NULL;
             mail = next) {
            next = mail->next;
            if (node->failed == TL_OK)
                on_mail(node, mail);
            else
                tl_node_drop_mail(mail);
            if (node->turn_due && node->failed == TL_OK)
                tl_era_turn(node);
        }
        if (node->failed == TL_OK)
            on_time(node);
        if (node->turn_due && node->failed == TL_OK)
            tl_era_turn(node);
        if (node->failed == TL_OK && !node->damage.only_repairs)
            tl_requests_answer(node);
        after_mail(node);
    }
    return node->failed;
}
