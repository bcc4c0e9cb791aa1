/* The questions of access.h, method by method. */
#include "access.h"

#include "leaf_access.h"
#include "node.h"
#include "query.h"

#include "tl/api_documents.h"
#include "tl/api_trial.h"
#include "tl/bureau_view.h"
#include "tl/case_receipt.h"
#include "tl/clock.h"
#include "tl/log.h"
#include "tl/trail.h"

#include <string.h>

/* ---- keys -------------------------------------------------------------- */

static enum tl_status standing(void *host, const struct tl_pubkey *key, struct tl_author *author)
{
    return tl_access_watching(host, key, author);
}

/* ---- cases ------------------------------------------------------------- */

static enum tl_status case_of_leaf(struct tl_node *node, uint64_t index, struct tl_id *id)
{
    struct tl_bytes bytes;
    enum tl_status st = tl_chain_leaf(node->chain, index, &bytes);

    memset(id, 0, sizeof *id);
    return st == TL_OK ? tl_leaf_case(bytes, id) : st;
}

/* A page of a history goes on where the one before ended: within the case. */
static enum tl_status begins_in(struct tl_node *node, const struct tl_history_query *q)
{
    struct tl_id id;
    enum tl_status st = q->from == UINT64_MAX ? TL_OK : case_of_leaf(node, q->from, &id);

    if (q->from == UINT64_MAX || st != TL_OK)
        return st;
    return memcmp(id.b, q->case_id.b, sizeof id.b) == 0 ? TL_OK : TL_ERR_NOT_FOUND;
}

static bool asks_leaf(const struct tl_request *request)
{
    return request->method == TL_METHOD_LEAF || request->method == TL_METHOD_RECEIPT ||
           request->method == TL_METHOD_PROOF;
}

/* The contract decides, entry by entry, what the key may learn of a series. */
static bool is_series(struct tl_bytes trial)
{
    struct tl_series_query series;

    return tl_record_decode(&tl_series_query_record, &series, trial) == TL_OK;
}

/* The case a request names; zero: none, or many. */
static enum tl_status case_asked(struct tl_node *node, const struct tl_request *request,
                                 struct tl_id *id)
{
    union {
        struct tl_case_query one;
        struct tl_history_query history;
        struct tl_case_claim_query claim;
        struct tl_leaf_query leaf;
        struct tl_permit_query permit;
        struct tl_vault_query vault;
        struct tl_document_query document;
        struct tl_erasure_query erasure;
    } q;
    struct tl_entry entry;
    enum tl_status st = TL_OK;

    memset(id, 0, sizeof *id);
    if (request->method == TL_METHOD_CASE) {
        st = tl_record_decode(&tl_case_query_record, &q.one, request->body);
        *id = q.one.case_id;
    } else if (request->method == TL_METHOD_HISTORY) {
        st = tl_record_decode(&tl_history_query_record, &q.history, request->body);
        *id = q.history.case_id;
        if (st == TL_OK)
            st = begins_in(node, &q.history);
    } else if (request->method == TL_METHOD_CASE_RECEIPT) {
        st = tl_record_decode(&tl_case_claim_query_record, &q.claim, request->body);
        *id = q.claim.case_id;
    } else if (request->method == TL_METHOD_DOCUMENT_GET) {
        st = tl_record_decode(&tl_document_query_record, &q.document, request->body);
        *id = q.document.case_id;
    } else if (request->method == TL_METHOD_VAULT_GET || request->method == TL_METHOD_DOCUMENTS) {
        st = tl_record_decode(&tl_vault_query_record, &q.vault, request->body);
        *id = q.vault.case_id;
    } else if (request->method == TL_METHOD_ERASURES) {
        st = tl_record_decode(&tl_erasure_query_record, &q.erasure, request->body);
        *id = q.erasure.case_id;
    } else if (request->method == TL_METHOD_PERMIT ||
               (request->method == TL_METHOD_TRIAL && !is_series(request->body))) {
        st = tl_record_decode(&tl_permit_query_record, &q.permit, request->body);
        if (st == TL_OK)
            st = tl_entry_decode(&entry, NULL, NULL, q.permit.entry);
        if (st == TL_OK)
            *id = entry.case_id;
    } else if (asks_leaf(request)) {
        st = tl_record_decode(&tl_leaf_query_record, &q.leaf, request->body);
        if (st == TL_OK)
            st = case_of_leaf(node, q.leaf.index, id);
    }
    return st;
}

static enum tl_status may_see_leaf(struct tl_node *node, const struct tl_author *author,
                                   struct tl_bytes query)
{
    struct tl_leaf_query q;
    enum tl_status st = tl_record_decode(&tl_leaf_query_record, &q, query);

    return st == TL_OK ? tl_leaf_admits(node, author, q.index) : st;
}

/* A debt that is paid leaves its agency at once, and the debtor still needs proof of the payment.
 * A member that writes about another's case must learn that its entry had no effect. */
static enum tl_status may_see_of_case(struct tl_node *node, const struct tl_author *author,
                                      const struct tl_request *request, const struct tl_id *id)
{
    struct tl_leaf_query q;
    enum tl_status st = tl_access_case(node->chain, author, id);

    if (st != TL_ERR_DENIED)
        return st;
    st = tl_record_decode(&tl_leaf_query_record, &q, request->body);
    if (st != TL_OK)
        return st;
    return request->method == TL_METHOD_RECEIPT ? tl_leaf_is_own(node, author, q.index)
                                                : tl_leaf_refuses_own(node, author, q.index);
}

/* A tradeline's trail is for its furnisher and its bureau, also once the debt has left them.  Other
 * parties to the case compete with these two, and may not see it.  False: the request is another.
 */
static bool asks_trail(const struct tl_request *request, struct tl_trail_pair *pair)
{
    struct tl_case_claim_query q;

    if (request->method != TL_METHOD_CASE_RECEIPT ||
        tl_record_decode(&tl_case_claim_query_record, &q, request->body) != TL_OK)
        return false;
    *pair = tl_trail_pair_of(q.absent);
    return q.claim == TL_CLAIM_TRADELINE;
}

/* A bureau may ask about a debt that was ever furnished, because it must still answer for a
 * tradeline that is deleted.  The answers leave out what it may not see. */
static enum tl_status may_ask_as_bureau(struct tl_node *node, const struct tl_request *request,
                                        const struct tl_author *author, const struct tl_id *id)
{
    const struct tl_readable ledger = query_ledger(node);
    struct tl_leaf_query q;
    struct tl_case c;
    enum tl_status st = tl_case_load(&c, tl_chain_state(node->chain), id);

    if (st != TL_OK && st != TL_ERR_NOT_FOUND)
        return st;
    if (request->method == TL_METHOD_CASE_RECEIPT || request->method == TL_METHOD_PERMIT)
        return TL_ERR_DENIED;
    if (st == TL_OK && c.furnished_on == TL_DATE_NONE)
        st = asks_leaf(request) ? may_see_of_case(node, author, request, id) : TL_ERR_DENIED;
    if (st == TL_ERR_DENIED || !asks_leaf(request))
        return st == TL_ERR_DENIED ? st : TL_OK;
    st = tl_record_decode(&tl_leaf_query_record, &q, request->body);
    return st == TL_OK ? tl_bureau_sees(&ledger, author->member, q.index) : st;
}

/* What an admitted key may see of what it asks for; `id`: the case, or zero. */
static enum tl_status may_ask(struct tl_node *node, const struct tl_request *request,
                              const struct tl_author *author, const struct tl_id *id)
{
    bool leaf = asks_leaf(request);
    struct tl_trail_pair pair;

    if (asks_trail(request, &pair))
        return (author->rights & TL_RIGHT_AUDIT) != 0 || author->member == pair.furnisher ||
                       author->member == pair.bureau
                   ? TL_OK
                   : TL_ERR_DENIED;
    if (tl_id_is_zero(id))
        return leaf && (author->rights & TL_RIGHT_AUDIT) == 0
                   ? may_see_leaf(node, author, request->body)
                   : TL_OK;
    if (request->method != TL_METHOD_ERASURES &&
        tl_reads_as_bureau(node->epoch.genesis.rules, author))
        return may_ask_as_bureau(node, request, author, id);
    if (request->method == TL_METHOD_RECEIPT || request->method == TL_METHOD_LEAF)
        return may_see_of_case(node, author, request, id);
    return request->method == TL_METHOD_ERASURES ? tl_access_erasure(node->chain, author, id)
                                                 : tl_access_case(node->chain, author, id);
}

/* ---- what is logged ---------------------------------------------------- */

static bool reads_cases(enum tl_method method)
{
    switch (method) {
    case TL_METHOD_CASE:
    case TL_METHOD_HISTORY:
    case TL_METHOD_FEED:
    case TL_METHOD_SCAN:
    case TL_METHOD_REFS:
    case TL_METHOD_LEAF:
    case TL_METHOD_RECEIPT:
    case TL_METHOD_PROOF:
    case TL_METHOD_BLOCK:
    case TL_METHOD_CASE_RECEIPT:
    case TL_METHOD_PERMIT:
    case TL_METHOD_TRIAL:
    case TL_METHOD_ERASURES:
    case TL_METHOD_STATEMENTS:
    case TL_METHOD_RECOVERIES:
        return true;
    case TL_METHOD_STATUS:
    case TL_METHOD_GENESIS:
    case TL_METHOD_MEMBERS:
    case TL_METHOD_PROGRAMS:
    case TL_METHOD_SEQUENCE:
    case TL_METHOD_SUBMIT:
    case TL_METHOD_CHECKPOINT:
    case TL_METHOD_TOTALS:
    case TL_METHOD_POLICIES:
    case TL_METHOD_STOP:
    case TL_METHOD_BACKUP:
    case TL_METHOD_VAULT_PUT:
    case TL_METHOD_VAULT_GET: /* logs by itself, before it answers */
    case TL_METHOD_VAULT_LOG:
    case TL_METHOD_VAULT_DESTROYED:
    case TL_METHOD_DOCUMENT_PUT:
    case TL_METHOD_DOCUMENT_GET:
    case TL_METHOD_DOCUMENTS:
    case TL_METHOD_EPOCHS:
    case TL_METHOD_HEADER:
    case TL_METHOD_MOTIONS:
    case TL_METHOD_EVIDENCE:
    case TL_METHOD_RECORDS:
    case TL_METHOD_VAULTS:
    case TL_METHOD_BATCH: /* its items are logged */
        return false;
    }
    return false;
}

void tl_access_note(struct tl_node *node, const struct tl_request *request,
                    const struct tl_author *author, const struct tl_id *id, enum tl_status st)
{
    struct tl_access access = {.time_ms = tl_clock_wall_ms(),
                               .key = request->key,
                               .member = (uint8_t)author->member,
                               .method = request->method,
                               .case_id = *id,
                               .status = (uint8_t)st};

    tl_vaults_note(node, &access);
}

static void note_attempt(struct tl_node *node, const struct tl_request *request,
                         const struct tl_author *author, enum tl_status st)
{
    struct tl_id id;

    if (case_asked(node, request, &id) != TL_OK)
        memset(&id, 0, sizeof id);
    tl_access_note(node, request, author, &id, st);
}

/* A key that may not ask at all, or not this.  Whose it is, where that still stands:
 * one that was granted and revoked is nobody's. */
static void note_turned_away(struct tl_node *node, const struct tl_request *request,
                             struct tl_list questions, enum tl_status st)
{
    struct tl_request one = *request;
    struct tl_blob question;
    struct tl_author author;

    if (!reads_cases((enum tl_method)request->method) &&
        !tl_vault_method((enum tl_method)request->method))
        return;
    (void)tl_access_watching(node, &request->key, &author);
    if (author.roles == 0)
        author.member = TL_ACCESS_NOBODY;
    if (questions.count == 0) {
        note_attempt(node, request, &author, st);
        return;
    }
    tl_vaults_gather_notes(node, true);
    while (tl_list_next(&questions, &tl_blob_record, &question)) {
        one.body = question.bytes;
        note_attempt(node, &one, &author, st);
    }
    tl_vaults_gather_notes(node, false);
}

enum tl_status tl_access_own(enum tl_method method, bool own, const char **why)
{
    if (own)
        return TL_OK;
    if (method == TL_METHOD_STOP)
        *why = "only this member's own keys can stop its node; connect to your own node";
    else if (method == TL_METHOD_BACKUP)
        *why = "only this member's own keys can back up its node; connect to your own node";
    else if (method == TL_METHOD_RECORDS)
        *why = "only this member's own keys can use its records; connect to your own node";
    else if (tl_vault_method(method))
        *why = "only this member's own keys can read personal data from its node; connect to your "
               "own node";
    else
        return TL_OK;
    return TL_ERR_DENIED;
}

enum tl_status tl_access_admit(struct tl_node *node, const struct tl_request *request,
                               struct tl_list questions, struct tl_author *author, const char **why)
{
    struct tl_asked asked = {.chain_id = &node->chain_id,
                             .member = tl_bytes_str(node->id),
                             .now_ms = tl_clock_wall_ms(),
                             .standing = standing,
                             .host = node};
    enum tl_status st = tl_request_admit(request, &asked, author, why);

    if (st == TL_OK)
        st = tl_access_own((enum tl_method)request->method, author->member == node->self, why);
    if (st == TL_ERR_DENIED || st == TL_ERR_REVOKED || st == TL_ERR_EXPIRED)
        note_turned_away(node, request, questions, st);
    return st;
}

enum tl_status tl_access_ask(struct tl_node *node, const struct tl_request *request,
                             const struct tl_author *author, const char **why)
{
    struct tl_id id;
    enum tl_status st;

    if (!reads_cases((enum tl_method)request->method))
        return TL_OK;
    st = case_asked(node, request, &id);
    *why = tl_status_text(st);
    if (st == TL_OK) {
        st = may_ask(node, request, author, &id);
        *why = st == TL_ERR_DENIED
                   ? "the key's member is not a party to what was requested; the attempt is logged"
                   : tl_status_text(st);
    }
    tl_access_note(node, request, author, &id, st);
    return st;
}
