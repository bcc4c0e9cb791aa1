/* What clients ask: admitted at once, read in turn. */
#include "node.h"

#include "tl/api_batch.h"
#include "tl/check.h"
#include "tl/clock.h"
#include "tl/hash.h"
#include "tl/vault.h"

/* Between two looks at the mail questions are answered for so long, or one is. */
#define ANSWERS_US 5000u
/* A batch ends with the answer that passes this time: about that of a page of SCAN or FEED. */
#define BATCH_US 50000u

/* A nonce seen within the time window is a replay.  The table forgets, but only
 * by overwriting: at 4,096 requests a minute a replay may slip through, and what
 * it repeats is a question, or an envelope that is recorded once anyway. */
static bool is_replay(struct tl_node *node, const struct tl_request *request)
{
    struct tl_hasher hasher;
    struct tl_hash hash;
    uint64_t mark;
    uint64_t *slot;

    tl_hasher_init(&hasher);
    tl_hasher_put(&hasher, tl_bytes(request->key.b, sizeof request->key.b));
    tl_hasher_u64(&hasher, request->time_ms);
    tl_hasher_u64(&hasher, request->nonce);
    tl_hasher_done(&hasher, &hash);
    mark = tl_get_u64be(hash.b);
    slot = &node->nonce_seen[tl_get_u16be(hash.b + 8) % 4096u];
    if (*slot == mark)
        return true;
    *slot = mark;
    return false;
}

static enum tl_status admit(struct tl_node *node, struct tl_verify_job *check,
                            enum tl_status opened, const char **why)
{
    enum tl_status st = opened;

    *why = "request is malformed or its signature does not verify";
    if (st == TL_OK)
        st = tl_access_admit(node, &check->request, check->questions, &check->author, why);
    if (st == TL_OK && is_replay(node, &check->request)) {
        *why = "the node already received this request; use a new nonce";
        st = TL_ERR_DUPLICATE;
    }
    if (st == TL_OK && check->request.method == TL_METHOD_BATCH) {
        *why = "a batch needs 1 to 256 questions of CASE, HISTORY, PERMIT, ERASURES or VAULT_GET";
        st = TL_ERR_USAGE;
    }
    return st;
}

static void refuse(struct tl_node *node, const struct tl_verify_job *check, enum tl_status st,
                   const char *why)
{
    struct tl_reply reply = {
        .nonce = check->request.nonce, .status = (uint8_t)st, .reason = tl_bytes_str(why)};

    if (st == TL_ERR_FULL)
        reply.retry_ms = TL_API_RETRY_MS;
    tl_answer(node, check->mail->number, &reply);
}

void tl_request_later(struct tl_node *node, uint64_t conversation, uint64_t nonce)
{
    struct tl_reply reply = {
        .nonce = nonce, .status = TL_ERR_FULL, .retry_ms = 10 * TL_API_RETRY_MS};

    reply.reason =
        tl_bytes_str("the node is replacing its ledger with a new copy; try again shortly");
    tl_answer(node, conversation, &reply);
}

/* Checks, logs and reads.  The answer borrows `body` or `pruned`. */
static struct tl_one_answer read_one(struct tl_node *node, const struct tl_asking *asking,
                                     struct tl_buf body, char pruned[TL_API_REASON_MAX])
{
    const char *why = "";
    enum tl_status st = tl_access_ask(node, asking->request, asking->author, &why);

    if (st == TL_OK)
        st = tl_query(node, asking, &body, &why);
    if (st == TL_OK)
        return (struct tl_one_answer){.body = tl_buf_bytes(&body)};
    return (struct tl_one_answer){
        .status = (uint8_t)st,
        .reason = tl_bytes_str(st == TL_ERR_PRUNED ? tl_report_pruned(node, pruned) : why)};
}

static void answer(struct tl_node *node, const struct tl_verify_job *check)
{
    char pruned[TL_API_REASON_MAX];
    const struct tl_one_answer one =
        read_one(node, &(struct tl_asking){&check->request, &check->author},
                 tl_buf(node->answer, TL_API_BYTES_MAX), pruned);

    tl_answer(node, check->mail->number,
              &(struct tl_reply){.nonce = check->request.nonce,
                                 .status = one.status,
                                 .reason = one.reason,
                                 .retry_ms = one.status == TL_ERR_FULL ? TL_API_RETRY_MS : 0,
                                 .body = one.body});
}

/* Every question of a batch but PERMIT begins with its case.  Zero if it is malformed. */
static struct tl_id case_asked(enum tl_method method, struct tl_bytes question)
{
    struct tl_reader r = tl_reader(question);
    struct tl_entry entry = {0};

    (void)tl_read_array(&r, UINT8_MAX);
    if (method == TL_METHOD_PERMIT)
        (void)!tl_record_decode(&tl_entry_record, &entry, tl_read_bin(&r, question.len));
    else
        tl_read_fixed(&r, entry.case_id.b, TL_ID_BYTES);
    return entry.case_id;
}

static void expect_batch(struct tl_node *node, const struct tl_verify_job *check)
{
    const enum tl_method method = (enum tl_method)check->request.method;
    const bool personal = method == TL_METHOD_VAULT_GET || method == TL_METHOD_ERASURES;
    struct tl_list questions = check->questions;
    struct tl_blob question;

    while (tl_list_next(&questions, &tl_blob_record, &question)) {
        const struct tl_id id = case_asked(method, question.bytes);

        tl_state_expect(tl_chain_state(node->chain),
                        personal ? tl_key_vault(&id) : tl_key_case(&id));
    }
}

static void ask_vault(struct tl_node *node, const struct tl_verify_job *check)
{
    expect_batch(node, check);
    tl_vaults_request(node, check, &check->author);
}

/* The first half of the node's room holds each answer and at last the reply, the second the list.
 */
static void answer_batch(struct tl_node *node, const struct tl_verify_job *check)
{
    const size_t half = TL_API_BYTES_MAX / 2u;
    const uint64_t began_us = tl_clock_mono_us();
    struct tl_buf list = tl_buf(node->answer + half, half);
    struct tl_buf body = tl_buf(node->answer, half);
    struct tl_list questions = check->questions;
    struct tl_request request = check->request;
    struct tl_answers all = {{TL_BYTES_NONE, 0}};
    struct tl_blob question;
    char pruned[TL_API_REASON_MAX];

    expect_batch(node, check);
    tl_vaults_gather_notes(node, true);
    while (tl_list_next(&questions, &tl_blob_record, &question)) {
        struct tl_one_answer one;

        request.body = question.bytes;
        one = read_one(node, &(struct tl_asking){&request, &check->author},
                       tl_buf(node->answer, half - 2u * (size_t)TL_ANSWERS_BYTES), pruned);
        tl_list_add(&all.answers, &list, &tl_one_answer_record, &one);
        if (list.len > TL_ANSWERS_BYTES || tl_clock_mono_us() - began_us >= BATCH_US)
            break;
    }
    tl_vaults_gather_notes(node, false);
    tl_record_write(&tl_answers_record, &all, &body);
    TL_CHECK(!list.full && !body.full);
    tl_answer(node, check->mail->number,
              &(struct tl_reply){.nonce = request.nonce, .body = tl_buf_bytes(&body)});
}

/* What is short, and what an operator or a writer cannot do without, waits for nobody's
 * questions. */
static bool is_answered_at_once(enum tl_method method)
{
    return method == TL_METHOD_STATUS || method == TL_METHOD_SEQUENCE ||
           method == TL_METHOD_MEMBERS || method == TL_METHOD_PROGRAMS || method == TL_METHOD_STOP;
}

/* From a store that lost blocks, reports would be wrong and a backup would push out good ones. */
static bool needs_whole_ledger(enum tl_method method)
{
    return !is_answered_at_once(method) && method != TL_METHOD_GENESIS &&
           method != TL_METHOD_EPOCHS;
}

static void submit(struct tl_node *node, struct tl_verify_job *check)
{
    struct tl_reply reply = {.nonce = check->request.nonce};

    if (node->tripwire.tripped)
        refuse(node, check, TL_ERR_DIVERGED,
               "this node has stopped because its state differs from the certified state; use "
               "another member's node");
    else
        tl_submit_request(node, check, &reply);
}

/* True: it waits for its turn, and is freed then. */
static bool take(struct tl_node *node, struct tl_verify_job *check, enum tl_status opened)
{
    enum tl_method method = (enum tl_method)check->request.method;
    const char *why = "";
    enum tl_status st = admit(node, check, opened, &why);

    node->count.requests++;
    if (st != TL_OK)
        refuse(node, check, st, why);
    else if (tl_report_lost(node) != NULL && needs_whole_ledger(method))
        refuse(node, check, TL_ERR_STORE, tl_report_lost(node));
    else if (method == TL_METHOD_SUBMIT)
        submit(node, check);
    else if (tl_vault_method(method))
        ask_vault(node, check);
    else if (method == TL_METHOD_BACKUP)
        tl_vaults_backup(node, check->mail->number, &check->request);
    else if (is_answered_at_once(method))
        answer(node, check);
    else if (tl_requests_room(node) &&
             tl_turns_add(&node->turns, &check->request.key, check->author.member, check))
        return true;
    else
        refuse(node, check, TL_ERR_FULL, "too many requests are queued; try again shortly");
    return false;
}

void tl_request_checked(struct tl_node *node, struct tl_verify_job *check, enum tl_status opened)
{
    if (opened == TL_OK)
        check->questions = tl_request_unbatch(&check->request);
    if (!take(node, check, opened))
        tl_verify_free(check);
}

bool tl_requests_wait(const struct tl_node *node)
{
    return node->turns.count != 0;
}

void tl_requests_answer(struct tl_node *node)
{
    uint64_t began_us = tl_clock_mono_us();
    uint64_t now_us = began_us;

    tl_feed_wake(node);
    while (!node->stopping && tl_requests_wait(node) && now_us - began_us < ANSWERS_US) {
        uint32_t asker;
        struct tl_verify_job *check = tl_turns_next(&node->turns, &asker);
        uint64_t from_us = now_us;
        bool waits = false;

        node->damage.reads_before = node->damage.reads;
        if (tl_join_settling(node))
            tl_request_later(node, check->mail->number, check->request.nonce);
        else if (check->request.method == TL_METHOD_FEED)
            waits = tl_feed_answer(node, check);
        else if (check->questions.count != 0)
            answer_batch(node, check);
        else
            answer(node, check);
        if (!waits)
            tl_verify_free(check);
        now_us = tl_clock_mono_us();
        tl_turns_took(&node->turns, asker, now_us - from_us);
    }
}

void tl_requests_free(struct tl_node *node)
{
    uint32_t asker;

    for (struct tl_verify_job *check = tl_turns_next(&node->turns, &asker); check != NULL;
         check = tl_turns_next(&node->turns, &asker))
        tl_verify_free(check);
    while (node->followers != 0)
        tl_verify_free(node->follower[--node->followers]);
}
