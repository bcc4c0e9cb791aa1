/* Repairs a damaged ledger by building a new one beside it (ADR 187).
 *
 * Everything in a ledger follows from its blocks.  So they are executed again from the first on, a
 * page at a time, on the task thread.  A page comes from the damaged store as far as that can be
 * read, and otherwise from the other members in turn.  The node goes on meanwhile, if it can.  For
 * the last page it hears nobody, and then opens anew on the new ledger, as after a snapshot.
 *
 * If nobody supplies a block, the new ledger is removed and the alarm is raised.  The node keeps
 * asking for that block, and begins again when a member has it. */
#include "repair_replay.h"
#include "state/snapshot_progress.h"

#include "tl/clock.h"
#include "tl/keys.h"
#include "tl/logline.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ANSWER_MS   2000u
#define PATIENCE_MS 30000u
/* After a failure the next attempt waits, each time twice as long. */
#define PAUSE_MIN_MS 2000u
#define PAUSE_MAX_MS 3600000u
/* So few blocks may be final here and not yet anywhere else. */
#define NEWEST_BLOCKS 8u
#define PAGE_ROOM     (TL_PAGE_BYTES_MAX + TL_FRAME_BYTES_MAX)

struct tl_repair {
    struct tl_task task;
    struct tl_replay *replay; /* NULL: the repair rests */
    struct tl_replay_page page;
    bool busy;     /* the task thread has both */
    bool finishes; /* with this page */
    uint64_t next; /* the height that is needed */
    /* What the old ledger says of itself, as far as it can be read. */
    struct tl_kept kept;
    uint64_t own_height;
    uint64_t unsound; /* a height whose block can be read there, and does not prove itself */
    /* Asking for `next`. */
    uint64_t asking_since_ms; /* 0: it is not asked for */
    uint64_t asked_ms;
    uint32_t asked;    /* the member */
    uint32_t answered; /* members that have answered without it, a bit each */
    uint32_t lacking;  /* those of them that are past it, and so will never have it */
    uint32_t told;     /* members that have said how far they are, */
    uint64_t first_tip[TL_MEMBERS_MAX]; /* and what each said first */
    uint64_t rest_until_ms;
    uint64_t pause_ms;
    uint8_t *room; /* for the page */
};

static void go_on(struct tl_node *node, struct tl_repair *r);

/* ---- the old ledger ---- */

static enum tl_status old_get(struct tl_node *node, struct tl_key key, struct tl_bytes *value)
{
    *value = TL_BYTES_NONE;
    return node->store == NULL ? TL_ERR_STORE
                               : tl_store_get(node->store, tl_key_bytes(&key), value);
}

/* What cannot be shown to have been pruned is kept. */
static void old_read_extent(struct tl_node *node, struct tl_repair *r)
{
    struct tl_bytes bytes;
    struct tl_kept kept;
    struct tl_tip tip;

    r->kept = node->chain != NULL ? *tl_chain_kept(node->chain) : (struct tl_kept){.height = 1};
    if (node->chain != NULL)
        return;
    if (old_get(node, tl_key_single(TL_KEY_TIP), &bytes) == TL_OK &&
        tl_record_decode(&tl_tip_record, &tip, bytes) == TL_OK)
        r->own_height = tip.height;
    if (old_get(node, tl_key_single(TL_KEY_KEPT), &bytes) != TL_OK ||
        tl_record_decode(&tl_kept_record, &kept, bytes) != TL_OK)
        return;
    r->own_height = kept.height > r->own_height ? kept.height : r->own_height;
    if (node->damage.salvaged_whole)
        r->kept = kept;
}

static bool note_any(void *found, struct tl_bytes key, struct tl_bytes value)
{
    (void)key;
    (void)value;
    *(bool *)found = true;
    return false;
}

/* Whether the old ledger has a block at this height or above: TL_OK, TL_ERR_NOT_FOUND, or
 * TL_ERR_STORE if it cannot tell. */
static enum tl_status old_reaches(struct tl_node *node, const struct tl_repair *r, uint64_t height)
{
    const struct tl_key from = tl_key_number(TL_KEY_BLOCK, height);
    const struct tl_key to = tl_key_single(TL_KEY_BLOCK + 1u);
    bool found = height <= r->own_height;

    if (node->chain != NULL)
        return height <= tl_chain_tip(node->chain)->height ? TL_OK : TL_ERR_NOT_FOUND;
    if (!found &&
        (node->store == NULL || tl_store_scan(node->store, tl_key_bytes(&from), tl_key_bytes(&to),
                                              note_any, &found) != TL_OK))
        return TL_ERR_STORE;
    return found ? TL_OK : node->damage.salvaged_whole ? TL_ERR_NOT_FOUND : TL_ERR_STORE;
}

/* Copies a value into `copies`, because the next read ends its life.  False: it is unreadable. */
static bool old_copy(struct tl_node *node, struct tl_key key, struct tl_buf *copies,
                     struct tl_bytes *out)
{
    const size_t at = copies->len;
    struct tl_bytes value;
    const enum tl_status st = old_get(node, key, &value);

    if (st == TL_OK)
        tl_buf_put(copies, value.ptr, value.len);
    *out = tl_bytes(copies->ptr + at, copies->len - at);
    return (st == TL_OK || st == TL_ERR_NOT_FOUND) && !copies->full;
}

/* Reads blocks into r->page until it is full, or one is missing. */
static void old_read_page(struct tl_node *node, struct tl_repair *r)
{
    struct tl_buf list = tl_buf(r->room, PAGE_ROOM);

    r->page = (struct tl_replay_page){.own = true};
    for (uint64_t height = r->next; r->page.blocks.count < TL_BLOCKS_PER_PAGE; height++) {
        struct tl_buf copies = tl_buf(node->scratch2, TL_FRAME_BYTES_MAX - 64u);
        struct tl_final_block final;

        if (height == r->unsound || list.len >= TL_PAGE_BYTES_MAX ||
            !old_copy(node, tl_key_number(TL_KEY_BLOCK, height), &copies, &final.block) ||
            final.block.len == 0 ||
            !old_copy(node, tl_key_number(TL_KEY_CERT, height), &copies, &final.cert) ||
            !old_copy(node, tl_key_number(TL_KEY_SEAL, height), &copies, &final.seal) ||
            final.cert.len > TL_CERT_BYTES_MAX || final.seal.len > TL_SEAL_BYTES_MAX)
            return;
        tl_list_add(&r->page.blocks, &list, &tl_final_block_record, &final);
    }
}

/* A pruned ledger keeps single old blocks, such as those under a legal hold. */
static uint64_t old_staying(struct tl_node *node, const struct tl_repair *r)
{
    uint64_t staying = 0;
    struct tl_bytes block;

    for (uint32_t i = 0; i < r->page.blocks.count && r->next + i < r->kept.height; i++) {
        if (old_get(node, tl_key_number(TL_KEY_BLOCK, r->next + i), &block) != TL_ERR_NOT_FOUND)
            staying |= UINT64_C(1) << i;
    }
    return staying;
}

/* ---- what does not follow from the blocks ---- */

struct carrying {
    struct tl_store *to;
    enum tl_status status;
};

static void carry(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct carrying *c = context;

    if (c->status == TL_OK)
        c->status = tl_store_put(c->to, key, value);
}

static bool carry_each(void *context, struct tl_bytes key, struct tl_bytes value)
{
    carry(context, key, value);
    return true;
}

static void carry_record(struct tl_node *node, struct carrying *c, struct tl_bytes key,
                         const struct tl_record *record, const void *value)
{
    struct tl_buf buf = tl_buf(node->scratch2, node->scratch_bytes);

    tl_record_write(record, value, &buf);
    carry(c, key, tl_buf_bytes(&buf));
}

/* A running node also has in memory what its votes rest on. */
static void carry_from_memory(struct tl_node *node, struct carrying *c)
{
    uint8_t key[1u + 8u + TL_HASH_BYTES] = {TL_KEY_HELD_BLOCK};
    struct tl_bft_status bft;

    for (const struct tl_held *body = node->bodies; body != NULL; body = body->next) {
        tl_put_u64be(key + 1, body->block.view);
        memcpy(key + 9, body->block.hash.b, TL_HASH_BYTES);
        carry(c, tl_bytes(key, sizeof key), body->bytes);
    }
    tl_bft_status(node->core, &bft);
    key[0] = TL_KEY_HELD_CERT;
    for (uint64_t view = bft.view > TL_BFT_WINDOW ? bft.view - TL_BFT_WINDOW : 1; view <= bft.view;
         view++) {
        for (key[1] = TL_VOTE_NOTARIZE; view >= bft.final_view && key[1] <= TL_VOTE_FINALIZE;
             key[1]++) {
            const struct tl_cert *cert = tl_bft_cert(node->core, (enum tl_vote_kind)key[1], view);

            tl_put_u64be(key + 2, view);
            if (cert != NULL)
                carry_record(node, c, tl_bytes(key, 10), &tl_cert_record, cert);
        }
    }
    tl_evidence_each(node, carry, c);
}

/* The blocks and certificates that this node has promised to hold, and how it was pruned. */
static enum tl_status carry_own(struct tl_node *node, struct tl_repair *r)
{
    const struct tl_key kept = tl_key_single(TL_KEY_KEPT);
    const struct tl_key elsewhere = tl_key_single(TL_KEY_ELSEWHERE);
    struct carrying c = {r->replay->store, TL_OK};
    struct tl_bytes where;
    bool all = node->store != NULL;

    for (uint8_t from = TL_KEY_HELD_BLOCK; node->store != NULL && from <= TL_KEY_HELD_GUILT;
         from++) {
        const uint8_t to = from + 1u;

        all &= tl_store_scan(node->store, tl_bytes(&from, 1), tl_bytes(&to, 1), carry_each, &c) ==
               TL_OK;
    }
    if (!all && node->core != NULL)
        carry_from_memory(node, &c);
    if (r->kept.height > 1 || r->kept.leaf != 0)
        carry_record(node, &c, tl_key_bytes(&kept), &tl_kept_record, &r->kept);
    if (old_get(node, elsewhere, &where) == TL_OK)
        carry(&c, tl_key_bytes(&elsewhere), where);
    return c.status;
}

/* ---- giving up, for now ---- */

static void unsettle(struct tl_node *node)
{
    if (!node->damage.settling)
        return;
    node->damage.settling = false;
    tl_agree_signed(node); /* what became durable meanwhile */
    tl_agree_recheck(node);
    tl_agree_pending(node);
}

static void discard(struct tl_node *node, struct tl_repair *r)
{
    struct tl_why why = {0};

    tl_replay_free(r->replay);
    r->replay = NULL;
    node->damage.rebuilding = false;
    if (tl_replace_settle(node, &why) != TL_OK) /* the next attempt removes it */
        tl_log(TL_LOG_ODD, "repair-left-over", tl_log_str("reason", why.text));
    r->pause_ms = r->pause_ms < PAUSE_MAX_MS / 2u ? 2u * r->pause_ms + PAUSE_MIN_MS : PAUSE_MAX_MS;
    r->rest_until_ms = tl_clock_mono_ms() + r->pause_ms;
    unsettle(node);
}

/* The members that could supply a block, a bit each. */
static uint32_t others(const struct tl_node *node)
{
    uint32_t members = 0;

    for (uint32_t m = 0; m < node->net_genesis.members.count; m++)
        members |= m != node->self && !tl_era_removed(node, m) ? 1u << m : 0;
    return tl_era_removed(node, node->self) ? 0 : members;
}

/* A node that can neither run nor ask anybody has nothing to wait for. */
static void give_up(struct tl_node *node, struct tl_repair *r, enum tl_damage_alarm alarm,
                    const char *reason)
{
    discard(node, r);
    tl_damage_alarm(node, alarm, true, reason);
    if (node->damage.only_repairs && alarm == TL_DAMAGE_LEDGER && others(node) == 0) {
        node->failed = TL_ERR_CORRUPT;
        node->stopping = true;
    }
}

static void give_up_block(struct tl_node *node, struct tl_repair *r, const char *what)
{
    char reason[96];

    (void)snprintf(reason, sizeof reason, "block %" PRIu64 " %s", r->next, what);
    give_up(node, r, TL_DAMAGE_LEDGER, reason);
}

/* ---- executing a page ---- */

static enum tl_status page_run(struct tl_job *job)
{
    struct tl_repair *r = (struct tl_repair *)job;
    const uint64_t last = r->next + r->page.blocks.count - 1u;
    const enum tl_status st = tl_replay_page(r->replay, r->page);

    if (st != TL_OK || !r->finishes)
        return st;
    return tl_chain_tip(r->replay->chain)->height == last && r->replay->certified
               ? tl_replay_finish(r->replay, &job->why)
               : TL_ERR_PROOF;
}

/* The repair goes with the node. */
static void page_drop(struct tl_task *task)
{
    (void)task;
}

static void page_failed(struct tl_node *node, struct tl_repair *r, enum tl_status status)
{
    const char *reason =
        r->task.job.why.text[0] != '\0' ? r->task.job.why.text : tl_status_text(status);

    /* The next start would take the new ledger, and lose what the node has promised since. */
    if (tl_replace_is_ready(node))
        tl_node_fail(node, status, "replacing the ledger with a repaired one");
    else if (status == TL_ERR_PROOF)
        discard(node, r);
    else if (status == TL_ERR_DIVERGED)
        give_up_block(node, r, "does not give the result that was certified");
    else
        give_up(node, r, TL_DAMAGE_NO_ROOM, reason);
}

static void page_done(struct tl_node *node, struct tl_task *task, enum tl_status status)
{
    struct tl_repair *r = (struct tl_repair *)task;
    const uint64_t first = r->next;

    r->busy = false;
    r->next = tl_chain_tip(r->replay->chain)->height + 1u;
    if (r->page.own && r->next < first + r->page.blocks.count &&
        (status == TL_OK || status == TL_ERR_PROOF))
        r->unsound = r->next;
    if (status != TL_OK) {
        r->asking_since_ms = 0;
        page_failed(node, r, status);
    } else if (r->finishes) {
        tl_damage_repaired(node, "ledger");
        r->busy = node->again = node->stopping = true;
    } else if (r->next != first || r->page.own) {
        r->asking_since_ms = 0;
        go_on(node, r);
    }
}

static void page_give(struct tl_node *node, struct tl_repair *r, bool finishes)
{
    enum tl_status st = finishes ? carry_own(node, r) : TL_OK;

    r->task = (struct tl_task){{.run = page_run}, page_done, page_drop};
    r->page.staying = old_staying(node, r);
    r->finishes = finishes;
    r->busy = st == TL_OK && tl_workers_give(node->tasks, &r->task.job);
    /* From here on the core must promise nothing that the new ledger lacks. */
    node->damage.settling = r->busy && finishes && !node->damage.only_repairs;
    if (!r->busy)
        give_up(node, r, TL_DAMAGE_NO_ROOM, tl_status_text(st == TL_OK ? TL_ERR_NO_MEMORY : st));
}

/* ---- asking the others ---- */

static void ask_next(struct tl_node *node, struct tl_repair *r)
{
    uint8_t bytes[16];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);

    r->asked = tl_catchup_next(node, r->asked);
    r->asked_ms = tl_clock_mono_ms();
    tl_record_write(&tl_ask_blocks_record, &(struct tl_ask_blocks){.height = r->next}, &buf);
    if ((others(node) >> r->asked & 1u) != 0)
        tl_net_send(node->net, r->asked, TL_MSG_ASK_BLOCKS, tl_buf_bytes(&buf));
}

/* Where the old ledger cannot say where it ended, the new one must reach a quorum's. */
static bool is_level(const struct tl_node *node, const struct tl_repair *r)
{
    uint32_t level = 0;

    for (uint32_t m = 0; m < node->voters.count; m++)
        level += (r->told & ~node->voters.silent) >> m & 1u && r->first_tip[m] < r->next;
    return level != 0 && level + 1u >= node->voters.quorum;
}

/* A node that cannot run may go without its newest blocks, as after a crash.  The others hold them,
 * and may need its vote to make them final. */
static bool is_complete(struct tl_node *node, const struct tl_repair *r)
{
    const uint32_t count = r->page.blocks.count;

    if (count == 0 && !r->replay->certified)
        return false;
    if (old_reaches(node, r, r->next + count) == TL_ERR_NOT_FOUND)
        return true;
    return node->damage.only_repairs && count == 0 && is_level(node, r) &&
           old_reaches(node, r, r->next + (node->voters.quorum > 1 ? NEWEST_BLOCKS : 0)) != TL_OK;
}

/* A node that has stopped voting keeps its ledger as it is, for a person to look at. */
static bool may_replace(const struct tl_node *node)
{
    return node->damage.only_repairs || !tl_catchup_has_stopped(node);
}

static void go_on(struct tl_node *node, struct tl_repair *r)
{
    bool complete;

    if (node->failed != TL_OK)
        return;
    if (!may_replace(node)) {
        give_up(node, r, TL_DAMAGE_LEDGER, "this node has also stopped voting");
        return;
    }
    if (node->chain != NULL && tl_store_commit(node->store, false) != TL_OK) {
        tl_node_fail(node, TL_ERR_STORE, "writing before a repair");
        return;
    }
    old_read_page(node, r);
    complete = is_complete(node, r);
    if (complete || r->page.blocks.count != 0) {
        page_give(node, r, complete);
    } else if (r->asking_since_ms == 0) {
        r->asking_since_ms = tl_clock_mono_ms();
        r->answered = r->lacking = 0;
        ask_next(node, r);
    }
}

bool tl_repair_page(struct tl_node *node, uint32_t from, struct tl_bytes body)
{
    struct tl_repair *r = node->damage.repair;
    struct tl_blocks page;

    if (r == NULL || r->asking_since_ms == 0 || r->busy ||
        tl_record_decode(&tl_blocks_record, &page, body) != TL_OK || page.height != r->next ||
        (node->catchup.active && node->catchup.height == page.height))
        return false;
    if ((r->told >> from & 1u) == 0)
        r->first_tip[from] = page.tip;
    r->told |= 1u << from;
    if (r->replay == NULL) {
        if (page.blocks.count != 0 || (node->damage.only_repairs && is_level(node, r)))
            r->asking_since_ms = 0; /* it is worth another attempt */
    } else if (page.blocks.count != 0) {
        memcpy(r->room, page.blocks.raw.ptr, page.blocks.raw.len);
        r->page = (struct tl_replay_page){
            .blocks = {tl_bytes(r->room, page.blocks.raw.len), page.blocks.count}};
        page_give(node, r, false);
    } else {
        r->answered |= 1u << from;
        r->lacking |= page.tip >= r->next ? 1u << from : 0;
        go_on(node, r);
        if (!r->busy && r->replay != NULL && from == r->asked && (others(node) & ~r->answered) != 0)
            ask_next(node, r);
    }
    return true;
}

/* ---- time ---- */

/* A snapshot is filled in at the same place. */
static bool is_place_free(const struct tl_node *node)
{
    return node->joining == NULL || (!tl_join_active(node) && node->joining->tasks == 0);
}

static void begin(struct tl_node *node, struct tl_repair *r)
{
    struct tl_why why = {0};
    enum tl_status st = TL_ERR_FULL;

    old_read_extent(node, r);
    if (tl_store_has_room_for_copy(node->config.data.text))
        st = tl_replay_open(&r->replay, node, r->kept.height, &why);
    else
        (void)tl_why_set(&why, st, "the disk has no room for a second ledger");
    if (st != TL_OK) {
        give_up(node, r, TL_DAMAGE_NO_ROOM, why.text[0] != '\0' ? why.text : tl_status_text(st));
        return;
    }
    tl_log(TL_LOG_INFO, "repair-begun", tl_log_str("data", node->config.data.text));
    tl_damage_alarm(node, TL_DAMAGE_NO_ROOM, false, "");
    node->damage.rebuilding = true;
    r->next = 1;
    go_on(node, r);
}

static struct tl_repair *repair_of(struct tl_node *node)
{
    struct tl_repair *r = node->damage.repair;

    if (r == NULL)
        r = node->damage.repair = calloc(1, sizeof *r);
    if (r != NULL && r->room == NULL)
        r->room = malloc(PAGE_ROOM);
    return r != NULL && r->room != NULL ? r : NULL;
}

void tl_repair_tick(struct tl_node *node, uint64_t now_ms)
{
    struct tl_repair *r;

    tl_damage_tick(node);
    if (!node->damage.in_ledger) {
        tl_repair_free(node);
        return;
    }
    r = repair_of(node);
    if (r == NULL || r->busy || node->failed != TL_OK)
        return;
    if (r->asking_since_ms == 0) {
        if (r->replay == NULL && now_ms >= r->rest_until_ms && is_place_free(node))
            begin(node, r);
    } else if (r->replay != NULL &&
               ((others(node) & ~r->lacking) == 0 || now_ms > r->asking_since_ms + PATIENCE_MS)) {
        give_up_block(node, r, "is neither readable here nor supplied by another member");
    } else if (now_ms > r->asked_ms + ANSWER_MS) {
        ask_next(node, r);
    }
}

void tl_repair_free(struct tl_node *node)
{
    struct tl_repair *r = node->damage.repair;

    if (r == NULL)
        return;
    tl_replay_free(r->replay);
    free(r->room);
    free(r);
    node->damage.repair = NULL;
}

/* ---- while the node does nothing else ---- */

/* Clients ask again after TL_ERR_UNREACHABLE, as they do while a node restarts.  STATUS must say at
 * once what is wrong. */
static void refuse(struct tl_node *node, const struct tl_mail *mail)
{
    const char *remedy = tl_damage_remedy(node->damage.alarms);
    struct tl_request request;

    if (tl_request_open(&request, tl_bytes(mail->bytes, mail->len)) != TL_OK)
        request = (struct tl_request){0};
    tl_answer(node, mail->number,
              &(struct tl_reply){.nonce = request.nonce,
                                 .status = request.method == TL_METHOD_STATUS ? TL_ERR_TIMEOUT
                                                                              : TL_ERR_UNREACHABLE,
                                 .reason = tl_bytes_str(remedy[0] != '\0' ? remedy
                                                                          : TL_REFUSAL_REPAIRING
                                                            ", and then goes on by itself"),
                                 .retry_ms = 10u * TL_API_RETRY_MS});
}

void tl_repair_mail(struct tl_node *node, const struct tl_mail *mail)
{
    if (mail->kind == TL_MAIL_REQUEST)
        refuse(node, mail);
    else if (mail->kind == TL_MAIL_FRAME && mail->number == TL_MSG_BLOCKS)
        (void)tl_repair_page(node, mail->from, tl_bytes(mail->bytes, mail->len));
    else if (mail->kind == TL_MAIL_PEER && node->damage.repair != NULL)
        node->damage.repair->asked_ms = 0; /* the question may have gone nowhere */
}
