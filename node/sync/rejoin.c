/* Coming back without the signer's journal (PROTOCOL A.8).
 *
 * A journal may be made without asking anybody only by a member that never voted,
 * and only one thing says so: a file its directory has been made with, that is
 * removed with the first journal and goes into no backup.  That a ledger is empty
 * says nothing: the disk may be a new one.
 *
 * Everybody else whose journal is missing or doubtful does not start until somebody
 * has looked (tally rejoin, tally restore).  Then it runs as a learner, its signer
 * mute, and asks everybody for their highest certificate under a nonce of its own.
 * When q others have answered, no vote it may have forgotten is above the highest of
 * those views + 2: it makes a journal whose floor is one above and starts again.
 * Its core then has the others end the views below the floor.  Only when it has reached the
 * floor and caught up does it say that it has rejoined.
 *
 * Where the quorum is every voter, the others cannot pass those two views alone.  The member
 * then asks all of them, and its new journal begins with NULLIFY votes for both views. */
#include "node.h"

#include "tl/check.h"
#include "tl/clock.h"
#include "tl/hash.h"
#include "tl/keys.h"
#include "tl/logline.h"
#include "tl/memberdir.h"

#include <stdlib.h>
#include <string.h>

#define ASK_MS 1000u
/* A.8-1 again: how far the fence lies above what the others know. */
#define FENCE_VIEWS 3u
/* Longer than a running member waits between two attempts to connect. */
#define LISTEN_MS 3000u
/* What the mark says before the new journal is made, and after. */
#define FENCING_WORD "no vote before others say where they stand\n"
#define FENCED_WORD  "the new journal is made; no vote below its floor\n"

static bool needs_every_voter(const struct tl_voters *voters)
{
    return voters->quorum == voters->count - tl_popcount32(voters->silent);
}

static bool has_vote(const struct tl_voters *voters, uint32_t member)
{
    return member < voters->count && (voters->silent >> member & 1u) == 0;
}

/* Whether the others cannot certify a view without this member. */
static bool is_indispensable(const struct tl_node *node)
{
    return needs_every_voter(&node->voters) && has_vote(&node->voters, node->self);
}

uint32_t tl_rejoin_answers_needed(const struct tl_node *node)
{
    /* A sole voter that waits for its `peers` must not be satisfied with no answer. */
    return is_indispensable(node) && node->voters.quorum > 1 ? node->voters.quorum - 1u
                                                             : node->voters.quorum;
}

/* ---- opening ---- */

static enum tl_status path_of(const struct tl_node *node, enum tl_memberdir_item item,
                              char out[TL_PATH_MAX], struct tl_why *why)
{
    if (tl_memberdir_path(out, TL_PATH_MAX, node->config.dir, item))
        return TL_OK;
    return tl_why_set(why, TL_ERR_LIMIT, "directory name \"%s\" is too long", node->config.dir);
}

static enum tl_status no_journal(const struct tl_node *node, struct tl_why *why)
{
    return tl_why_set(
        why, TL_ERR_CORRUPT,
        "the signer journal is missing from \"%s\" and \"%s\" and this member may have voted "
        "before; make sure that no other copy of this node is running, then run: tally rejoin '%s'",
        node->config.journal_a.text, node->config.journal_b.text, node->config.dir);
}

/* The mark goes when the journal is there: after a crash in between it is both. */
static enum tl_status begin_journal(struct tl_node *node, bool exists, const char *mark,
                                    struct tl_why *why)
{
    enum tl_status st = TL_OK;

    if (!exists)
        st = tl_signer_create(node->config.journal_a.text, node->config.journal_b.text,
                              &node->chain_id, why);
    return st == TL_OK ? tl_file_remove(mark, why) : st;
}

static bool mark_says(const char *mark, const char *word)
{
    struct tl_file_bytes file = {NULL, 0};
    const bool read = tl_file_read(mark, 4096, &file, NULL) == TL_OK;
    const bool said = read && strcmp(file.text, word) == 0;

    tl_file_bytes_free(&file);
    return said;
}

/* Somebody has said that nobody else can know of a later vote. */
static bool is_said_alone(const char *mark)
{
    return mark_says(mark, TL_MEMBERDIR_ALONE);
}

/* ---- alone ---- */

/* The votes of a member whose certificates need no other's: each shows one of its own. */
struct shown {
    struct tl_node *node;
    struct tl_signer_group group;
    enum tl_status status;
};

static enum tl_status write_group(struct shown *s)
{
    enum tl_status st = TL_OK;

    if (!tl_signer_cut(s->node->signer, &s->group))
        return TL_OK;
    for (size_t copy = 0; copy < 2 && st == TL_OK; copy++)
        st = tl_signer_write_copy(s->node->signer, &s->group, copy);
    tl_signer_written(s->node->signer, &s->group, st);
    return st;
}

static bool take_vote(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct shown *s = context;
    struct tl_cert cert;
    struct tl_vote vote;

    (void)key;
    s->status = tl_record_decode(&tl_cert_record, &cert, value);
    if (s->status != TL_OK || cert.epoch != s->node->voters.epoch ||
        cert.view <= tl_chain_tip_view(s->node->chain))
        return s->status == TL_OK;
    vote = (struct tl_vote){
        .kind = cert.kind, .epoch = cert.epoch, .view = cert.view, .hash = cert.hash};
    s->status = tl_signer_stage(s->node->signer, &vote);
    if (s->status == TL_ERR_FULL && (s->status = write_group(s)) == TL_OK)
        s->status = tl_signer_stage(s->node->signer, &vote);
    return s->status == TL_OK;
}

static enum tl_status take_votes(struct tl_node *node, struct tl_why *why)
{
    static const uint8_t from = TL_KEY_HELD_CERT;
    static const uint8_t to = TL_KEY_HELD_CERT + 1u;
    struct shown *s = calloc(1, sizeof *s);
    enum tl_status st;

    if (s == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for a journal");
    s->node = node;
    st = tl_store_scan(node->store, tl_bytes(&from, 1), tl_bytes(&to, 1), take_vote, s);
    if (st == TL_OK)
        st = s->status == TL_OK ? write_group(s) : s->status;
    free(s);
    return st == TL_OK ? TL_OK
                       : tl_why_set(why, st, "cannot start a journal with the votes in \"%s\": %s",
                                    node->config.data.text, tl_status_text(st));
}

/* Members that joined after this ledger's last block keep calling its address. */
static enum tl_status listen_for_later_members(struct tl_node *node, bool *heard,
                                               struct tl_why *why)
{
    const struct tl_config *config = &node->config;
    const struct tl_net_plan plan = {
        .genesis = &node->epoch.genesis,
        .chain_id = node->chain_id,
        .self = node->self,
        .listen = config->listen.text[0] != '\0' ? config->listen.text : config->address.text,
        .identity = &node->identity,
        .mailbox = node->mailbox,
        .probe = true};
    struct tl_net *net;
    const enum tl_status st = tl_net_open(&net, &plan, why);

    if (st != TL_OK)
        return st;
    tl_clock_sleep_ms(LISTEN_MS);
    *heard = (uint64_t)tl_net_claimed(net) >> node->voters.count != 0;
    tl_net_close(net);
    return TL_OK;
}

/* The operator's word is dropped with the refusal, so that `peers` alone mends it. */
static enum tl_status check_alone(struct tl_node *node, const char *mark, struct tl_why *why)
{
    bool heard = false;
    enum tl_status st = listen_for_later_members(node, &heard, why);

    if (st != TL_OK || !heard)
        return st;
    st = tl_file_write(mark, tl_bytes_str(FENCING_WORD), TL_FILE_SECRET, why);
    return st != TL_OK
               ? st
               : tl_why_set(why, TL_ERR_CONFLICT,
                            "a member that joined after this backup is connecting, so continuing "
                            "alone would start a second history; get the current plan from that "
                            "member and set it as \"peers\" in tallyd.conf");
}

static enum tl_status go_on_alone(struct tl_node *node, const struct tl_signer_plan *plan,
                                  const char *mark, struct tl_why *why)
{
    /* PROTOCOL A.8-3: A member that alone has a vote has nobody to ask: it MUST NOT vote before its
     * operator has said that nobody has joined since; its new journal begins above its last final
     * block, with the votes that its certificates show. */
    const struct tl_sign_fence fence = {{node->voters.epoch, tl_chain_tip_view(node->chain) + 1},
                                        0};
    enum tl_status st;

    if (!is_said_alone(mark))
        return tl_why_set(
            why, TL_ERR_NO_QUORUM,
            "this copy of the ledger lists no other voting member, so the node cannot find out how "
            "it last voted; if no member has joined since, run: tally rejoin '%s' --alone; "
            "otherwise set the current plan as \"peers\" in tallyd.conf",
            node->config.dir);
    st = check_alone(node, mark, why);
    if (st == TL_OK)
        st = tl_signer_create_fenced(plan->dir_a, plan->dir_b, plan->chain_id, &fence, why);
    if (st == TL_OK)
        st = tl_signer_open(&node->signer, plan, why);
    if (st == TL_OK)
        st = take_votes(node, why);
    if (st != TL_OK)
        return st;
    tl_log(TL_LOG_ODD, "rejoined-alone", tl_log_uint("height", tl_chain_tip(node->chain)->height));
    return tl_file_remove(mark, why);
}

static enum tl_status open_mute(struct tl_node *node, const struct tl_signer_plan *plan,
                                const char *mark, struct tl_why *why)
{
    /* By this ledger, which may be of before others joined: then `peers` says who they are. */
    const bool alone = is_indispensable(node) && node->voters.quorum == 1;
    enum tl_status st;

    if (alone && (is_said_alone(mark) || node->config.peers.text[0] == '\0'))
        return go_on_alone(node, plan, mark, why);
    /* PROTOCOL A.8-1: Such a member MUST run as a learner until q other members each answered its
     * nonce with their highest certificate, and then MUST NOT vote below the highest certified
     * view + 3. */
    st = tl_signer_open_mute(&node->signer, plan, why);
    if (st != TL_OK)
        return st;
    node->rejoining.due = true;
    tl_random(node->rejoining.nonce.b, sizeof node->rejoining.nonce.b);
    tl_log(TL_LOG_ODD, "rejoin-begun",
           tl_log_uint("answers_needed", tl_rejoin_answers_needed(node)));
    return TL_OK;
}

/* What was there before was set aside before this mark was made, so a journal beside
 * it is the fenced one; one that was not finished goes aside too, as does that of a member
 * alone, which may lack votes. */
static enum tl_status reopen(struct tl_node *node, const struct tl_signer_plan *plan,
                             const char *mark, struct tl_why *why)
{
    struct tl_why ignored = {0};
    enum tl_status st;

    if (!is_said_alone(mark) && tl_signer_exists(plan->dir_a, plan->dir_b) &&
        tl_signer_open(&node->signer, plan, &ignored) == TL_OK) {
        node->rejoining.fenced = true;
        return tl_file_write(mark, tl_bytes_str(FENCED_WORD), TL_FILE_SECRET, why);
    }
    st = tl_signer_set_aside(plan->dir_a, plan->dir_b, why);
    return st == TL_OK ? open_mute(node, plan, mark, why) : st;
}

/* Somebody has said that this member is to rejoin. */
static enum tl_status begin_fencing(const struct tl_signer_plan *plan, const char *asked,
                                    const char *fencing, struct tl_why *why)
{
    const char *word = is_said_alone(asked) ? TL_MEMBERDIR_ALONE : FENCING_WORD;
    enum tl_status st = tl_signer_set_aside(plan->dir_a, plan->dir_b, why);

    if (st == TL_OK)
        st = tl_file_write(fencing, tl_bytes_str(word), TL_FILE_SECRET, why);
    return st == TL_OK ? tl_file_remove(asked, why) : st;
}

enum tl_status tl_rejoin_open(struct tl_node *node, const struct tl_seckey *key, struct tl_why *why)
{
    struct tl_signer_plan plan = {node->config.journal_a.text, node->config.journal_b.text,
                                  &node->chain_id, key, (uint8_t)node->self};
    char fresh[TL_PATH_MAX];
    char asked[TL_PATH_MAX];
    char fencing[TL_PATH_MAX];
    bool exists;
    enum tl_status st = path_of(node, TL_MEMBERDIR_NEVER_VOTED, fresh, why);

    if (st == TL_OK)
        st = path_of(node, TL_MEMBERDIR_REJOIN, asked, why);
    if (st == TL_OK)
        st = path_of(node, TL_MEMBERDIR_FENCING, fencing, why);
    if (st == TL_OK && tl_file_exists(asked))
        st = begin_fencing(&plan, asked, fencing, why);
    if (st != TL_OK)
        return st;
    /* A fenced journal may hold votes, so it is opened like any other and never set aside here. */
    node->rejoining.fenced = tl_file_exists(fencing) && mark_says(fencing, FENCED_WORD);
    if (tl_file_exists(fencing) && !node->rejoining.fenced)
        return reopen(node, &plan, fencing, why);
    exists = tl_signer_exists(plan.dir_a, plan.dir_b);
    if (tl_file_exists(fresh) && !node->rejoining.fenced)
        st = begin_journal(node, exists, fresh, why);
    else if (!exists)
        st = no_journal(node, why);
    return st == TL_OK ? tl_signer_open(&node->signer, &plan, why) : st;
}

/* ---- answering ---- */

static void answer_digest(const struct tl_node *node, uint32_t member,
                          const struct tl_status_answer *answer, struct tl_hash *out)
{
    static const char domain[] = "tallystick/status/v1";
    struct tl_hasher hasher;
    uint8_t index = (uint8_t)member;

    tl_hasher_init(&hasher);
    tl_hasher_put(&hasher, tl_bytes(domain, sizeof domain));
    tl_hasher_put(&hasher, tl_bytes(node->chain_id.b, TL_HASH_BYTES));
    tl_hasher_put(&hasher, tl_bytes(answer->nonce.b, TL_HASH_BYTES));
    tl_hasher_u64(&hasher, answer->epoch);
    tl_hasher_put(&hasher, tl_bytes(&index, 1));
    if (answer->cert.len != 0)
        tl_hasher_put(&hasher, answer->cert);
    tl_hasher_done(&hasher, out);
}

/* Whether a quorum has certified a block that ends the epoch.  The member that asks may then have
 * seen it become final and voted in the next epoch, where a floor in this one does not reach. */
static bool epoch_may_be_over(const struct tl_node *node)
{
    struct tl_bft_status bft;

    tl_bft_status(node->core, &bft);
    for (const struct tl_held *body = node->bodies; body != NULL; body = body->next) {
        const struct tl_bft_block *block = &body->block;
        const struct tl_cert *cert = tl_bft_parent_cert(node->core, block->view);

        if (block->ends && block->view > bft.final_view && cert != NULL &&
            tl_hash_eq(&cert->hash, &block->hash))
            return true;
    }
    return bft.ended;
}

void tl_rejoin_asked(struct tl_node *node, uint32_t to, struct tl_bytes body)
{
    uint8_t cert_bytes[TL_CERT_BYTES_MAX];
    uint8_t bytes[TL_CERT_BYTES_MAX + 256];
    struct tl_buf cert_buf = tl_buf(cert_bytes, sizeof cert_bytes);
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    struct tl_status_answer answer = {.epoch = node->voters.epoch};
    struct tl_ask_status ask;
    struct tl_hash digest;
    const struct tl_sign_floor floor = tl_signer_floor(node->signer);
    const struct tl_cert *cert;
    uint64_t view;

    if (tl_record_decode(&tl_ask_status_record, &ask, body) != TL_OK) {
        tl_net_fault(node->net, to, 25, "malformed status request");
        return;
    }
    cert = tl_bft_top_cert(node->core, &view);
    /* PROTOCOL A.8-7: A member MUST NOT answer such a nonce while it has no journal, or while its
     * journal or its core knows of a higher certified view than it can show. */
    if (node->rejoining.due || tl_sign_below(&floor, node->voters.epoch, view + 1) ||
        (cert == NULL && view != 0))
        return;
    /* PROTOCOL A.8-8: A member MUST NOT answer such a nonce while it holds a certified block that
     * ends the epoch, unless the epoch cannot end without the vote of the member that asks. */
    if (epoch_may_be_over(node) &&
        !(needs_every_voter(&node->voters) && has_vote(&node->voters, to)))
        return;
    if (cert != NULL)
        tl_record_write(&tl_cert_record, cert, &cert_buf);
    answer.nonce = ask.nonce;
    answer.cert = tl_buf_bytes(&cert_buf);
    answer_digest(node, node->self, &answer, &digest);
    if (tl_signer_hello(node->signer, tl_bytes(digest.b, sizeof digest.b), &answer.sig) != TL_OK)
        return;
    tl_record_write(&tl_status_answer_record, &answer, &buf);
    TL_CHECK(!buf.full && !cert_buf.full);
    tl_net_send(node->net, to, TL_MSG_STATUS, tl_buf_bytes(&buf));
}

/* ---- hearing ---- */

static enum tl_status check_answer(struct tl_node *node, uint32_t from,
                                   const struct tl_status_answer *answer, struct tl_cert *cert)
{
    struct tl_hash digest;
    enum tl_status st;

    answer_digest(node, from, answer, &digest);
    st = tl_sig_verify(&answer->sig, tl_bytes(digest.b, sizeof digest.b), &node->voters.key[from]);
    if (st != TL_OK || answer->cert.len == 0)
        return st;
    st = tl_record_decode(&tl_cert_record, cert, answer->cert);
    return st == TL_OK ? tl_cert_verify(cert, &node->voters) : st;
}

/* Everything that is known goes to disk with the fence: the core keeps certificates,
 * so that we can vouch for them to the next who asks. */
static void finish(struct tl_node *node, const struct tl_sign_fence *fence)
{
    struct tl_why why = {0};
    char mark[TL_PATH_MAX];
    enum tl_status st = tl_store_commit(node->store, true);

    if (st == TL_OK)
        st = tl_signer_create_fenced(node->config.journal_a.text, node->config.journal_b.text,
                                     &node->chain_id, fence, &why);
    if (st == TL_OK)
        st = path_of(node, TL_MEMBERDIR_FENCING, mark, &why);
    if (st == TL_OK)
        st = tl_file_write(mark, tl_bytes_str(FENCED_WORD), TL_FILE_SECRET, &why);
    if (st != TL_OK) {
        tl_log(TL_LOG_BROKEN, "rejoin-failed", tl_log_str("reason", why.text));
        tl_node_fail(node, st, "starting a new journal for a rejoin");
        return;
    }
    tl_log(TL_LOG_INFO, "rejoin-fenced", tl_log_uint("floor", fence->floor.view),
           tl_log_uint("nullified", fence->nullified));
    node->rejoining.due = false;
    node->rejoining.fenced = true;
    node->again = true;
    node->stopping = true;
}

uint32_t tl_rejoin_answers(const struct tl_node *node)
{
    const struct tl_rejoining *r = &node->rejoining;
    uint32_t answers = 0;

    for (uint32_t i = 0; r->epoch == node->voters.epoch && i < node->voters.count; i++)
        answers += r->heard[i];
    return answers;
}

/* The core must be able to take up the two NULLIFY votes at its next start. */
static bool has_reached(const struct tl_node *node, uint64_t view)
{
    uint64_t held;
    const struct tl_cert *cert = tl_bft_top_cert(node->core, &held);

    return held >= view && (cert != NULL || held == 0) && tl_level(node);
}

static void count(struct tl_node *node)
{
    struct tl_sign_fence fence = {{node->voters.epoch, 0}, 0};
    uint64_t view = 0;

    if (tl_rejoin_answers(node) < tl_rejoin_answers_needed(node))
        return;
    for (uint32_t i = 0; i < node->voters.count; i++) {
        if (node->rejoining.heard[i] && node->rejoining.view[i] > view)
            view = node->rejoining.view[i];
    }
    /* PROTOCOL A.8-4: Where q is the number of voters, such a member MUST instead wait until all
     * other voters have answered and it has caught up, and its new journal MUST begin with NULLIFY
     * for the two views above the highest certified one. */
    if (is_indispensable(node)) {
        if (!has_reached(node, view))
            return;
        fence.nullified = FENCE_VIEWS - 1u;
    }
    fence.floor.view = view + FENCE_VIEWS - fence.nullified;
    finish(node, &fence);
}

/* Views begin anew with an epoch: what was said of the last one would put the fence as
 * far above those of this one as that was long. */
static void forget_last_epoch(struct tl_rejoining *r, uint64_t epoch)
{
    if (r->epoch == epoch)
        return;
    memset(r->heard, 0, sizeof r->heard);
    memset(r->view, 0, sizeof r->view);
    r->epoch = epoch;
}

void tl_rejoin_heard(struct tl_node *node, uint32_t from, struct tl_bytes body)
{
    struct tl_rejoining *r = &node->rejoining;
    struct tl_bft_event event = {.kind = TL_BFT_CERT, .from = TL_BFT_OURSELVES};
    struct tl_status_answer answer;
    struct tl_cert cert;
    enum tl_status st = tl_record_decode(&tl_status_answer_record, &answer, body);

    /* A member without a vote here may be a newcomer, whose key this epoch does not know. */
    if (!r->due || from == node->self || !has_vote(&node->voters, from) ||
        (st == TL_OK &&
         (!tl_hash_eq(&answer.nonce, &r->nonce) || answer.epoch != node->voters.epoch)))
        return;
    if (st == TL_OK)
        st = check_answer(node, from, &answer, &cert);
    if (st != TL_OK) {
        tl_net_fault(node->net, from, 50, "its status reply does not verify");
        return;
    }
    forget_last_epoch(r, answer.epoch);
    r->heard[from] = true;
    r->view[from] = answer.cert.len == 0 ? 0 : cert.view;
    event.cert = &cert;
    if (answer.cert.len != 0 && tl_bft_wants_cert(node->core, &cert))
        tl_agree(node, &event);
    if (node->failed == TL_OK)
        count(node);
}

/* ---- voting again ---- */

/* Operators stop the next member when they read `rejoined`, so this one must be able to take its
 * place.  A suspended member has no views to wait for: its next vote is in another epoch. */
static void end_when_ready(struct tl_node *node)
{
    const struct tl_sign_floor floor = tl_signer_floor(node->signer);
    const bool suspended = node->self < node->voters.count && !has_vote(&node->voters, node->self);
    struct tl_why why = {0};
    struct tl_bft_status bft;
    char mark[TL_PATH_MAX];

    tl_bft_status(node->core, &bft);
    if (node->again || bft.halted || !tl_level(node) || floor.epoch > node->voters.epoch)
        return;
    if (!suspended &&
        (!tl_identity_votes(node) || tl_sign_below(&floor, node->voters.epoch, bft.view)))
        return;
    node->rejoining.fenced = false;
    tl_log(TL_LOG_INFO, suspended ? "rejoin-ended-without-vote" : "rejoined",
           tl_log_uint("floor", floor.view), tl_log_uint("view", bft.view));
    /* As after a snapshot, this is the last line of a member's return. */
    tl_log(TL_LOG_INFO, "caught-up", tl_log_uint("height", tl_chain_tip(node->chain)->height));
    /* A mark that stays only has the next start say all this again. */
    if (path_of(node, TL_MEMBERDIR_FENCING, mark, &why) != TL_OK ||
        tl_file_remove(mark, &why) != TL_OK)
        tl_log(TL_LOG_ODD, "rejoin-mark-kept", tl_log_str("reason", why.text));
}

void tl_rejoin_tick(struct tl_node *node, uint64_t now_ms)
{
    struct tl_rejoining *r = &node->rejoining;
    struct tl_ask_status ask;
    uint8_t bytes[64];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);

    if (r->fenced && node->failed == TL_OK)
        end_when_ready(node);
    if (!r->due || node->failed != TL_OK || (r->asked_ms != 0 && now_ms < r->asked_ms + ASK_MS))
        return;
    r->asked_ms = now_ms;
    ask.nonce = r->nonce;
    tl_record_write(&tl_ask_status_record, &ask, &buf);
    tl_net_broadcast(node->net, TL_MSG_ASK_STATUS, tl_buf_bytes(&buf));
}
