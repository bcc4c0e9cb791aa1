/* Questions that read and need a running node.  The others go on to tl/readable.h. */
#include "query.h"

#include "tl/log.h"
#include "tl/receipt.h"
#include "tl/witness.h"

static enum tl_status blob(struct tl_buf *out, struct tl_bytes bytes)
{
    struct tl_blob body = {bytes};

    tl_record_write(&tl_blob_record, &body, out);
    return TL_OK;
}

static enum tl_status sequence(struct tl_node *node, struct tl_bytes body, struct tl_buf *out)
{
    struct tl_buf room = tl_buf(node->scratch2, TL_STATE_RECEIPT_BYTES_MAX);
    struct tl_sequence_query q;
    struct tl_sequence_reply r = {0};
    struct tl_state_key key;
    enum tl_status st = tl_record_decode(&tl_sequence_query_record, &q, body);

    if (st == TL_OK)
        st = tl_author_sequence(tl_chain_state(node->chain), &q.key, &r.recorded);
    if (st == TL_OK && q.proof) {
        key = tl_key_author(&q.key);
        st = tl_state_receipt_make(node->chain, tl_state_key_bytes(&key), NULL, &room);
    }
    if (st != TL_OK)
        return st;
    r.receipt = tl_buf_bytes(&room);
    r.pending = tl_mempool_pending(node->mempool, &q.key, r.recorded);
    tl_record_write(&tl_sequence_reply_record, &r, out);
    return TL_OK;
}

/* ---- leave to act ---- */

static_assert(sizeof TL_STRANGER_RULE <= 8 + 1, "clients read ids of so many letters");
static_assert(TL_BROKEN_RULES_MAX == TL_JUDGMENT_MAX, "a reply has room for a judgment");

static void add_rule(struct tl_list *list, struct tl_buf *buf, enum tl_law rule, uint8_t why)
{
    const struct tl_law_rule *law = tl_law_rule(rule);
    const struct tl_broken_rule one = {tl_bytes_str(law->id), why, tl_bytes_str(law->citation),
                                       tl_bytes_str(law->says)};

    if (list->count < TL_BROKEN_RULES_MAX)
        tl_list_add(list, buf, &tl_broken_rule_record, &one);
}

/* What forbids it; or what lets it pass although nobody reviewed the row. */
static struct tl_list judged_rules(const struct tl_judgment *judgment, struct tl_buf *buf)
{
    const struct tl_broken_rule stranger = {
        tl_bytes_str(TL_STRANGER_RULE), TL_BROKEN,
        tl_bytes_str("only the member that has custody of the case can act on it"),
        tl_bytes_str(TL_STRANGER_SAYS)};
    struct tl_list list = {TL_BYTES_NONE, 0};

    if (judgment->stranger)
        tl_list_add(&list, buf, &tl_broken_rule_record, &stranger);
    for (uint32_t i = 0; i < judgment->count; i++)
        add_rule(&list, buf, (enum tl_law)judgment->broken[i].rule, judgment->broken[i].why);
    for (uint32_t i = 0; i < TL_LAW_COUNT && judgment->allowed; i++) {
        if ((judgment->unreviewed[i / 64u] >> (i % 64u) & 1u) != 0)
            add_rule(&list, buf, (enum tl_law)i, TL_BROKEN_UNREVIEWED);
    }
    return list;
}

static enum tl_status permit(struct tl_node *node, const struct tl_asking *asking,
                             struct tl_buf *out)
{
    const struct tl_tip *tip = tl_chain_tip(node->chain);
    const struct tl_permit_at at = {node->chain_id, tip->height, tip->state_root};
    struct tl_buf buf = query_list(node);
    struct tl_permit_plan asked = {0};
    struct tl_permit_query q;
    struct tl_permit_reply reply;
    struct tl_judgment judgment;
    struct tl_entry entry;
    union tl_body body;
    struct tl_act act;
    enum tl_status st = tl_record_decode(&tl_permit_query_record, &q, asking->request->body);

    if (st == TL_OK)
        st = tl_entry_decode(&entry, &body, NULL, q.entry);
    if (st == TL_OK && entry.type != TL_ENTRY_PERMIT_REQUEST)
        st = TL_ERR_USAGE;
    if (st != TL_OK)
        return st;
    asked = (struct tl_permit_plan){&entry, &body.act, asking->author->member};
    st = tl_contract_permit(node->contract, tl_chain_state(node->chain), &asked, &act, &judgment);
    if (st != TL_OK)
        return st;
    reply = (struct tl_permit_reply){.allowed = judgment.allowed,
                                     .rules = judged_rules(&judgment, &buf),
                                     .height = at.height,
                                     .state_root = at.state_root};
    tl_permit_proof(&reply.proof, &at, &entry.case_id, &act, &judgment);
    tl_record_write(&tl_permit_reply_record, &reply, out);
    return TL_OK;
}

/* ---- checkpoints ---- */

static enum tl_status proof(struct tl_node *node, struct tl_bytes body, struct tl_buf *out)
{
    struct tl_buf room = tl_buf(node->scratch2, TL_TLOG_PROOF_MAX);
    struct tl_leaf_query q;
    enum tl_status st = tl_record_decode(&tl_leaf_query_record, &q, body);

    if (st == TL_OK)
        st = tl_checkpoint_prove(node, q.index, &room);
    return st == TL_OK ? blob(out, tl_buf_bytes(&room)) : st;
}

/* The note as a request to a witness that cosigned `old` leaves last. */
static enum tl_status ask_witness(struct tl_node *node, struct tl_bytes note, uint64_t old,
                                  struct tl_buf *request)
{
    struct tl_add_checkpoint add = {.old_size = old, .checkpoint = note};
    struct tl_checkpoint checkpoint;
    struct tl_note parsed;
    enum tl_status st = tl_note_parse(&parsed, note);

    if (st == TL_OK)
        st = tl_checkpoint_parse(&checkpoint, parsed.text);
    if (st == TL_OK && old > checkpoint.size)
        return TL_ERR_EARLY;
    if (st == TL_OK && old > 0 && old < checkpoint.size)
        st = tl_chain_prove_growth(node->chain, old, checkpoint.size, &add.proof);
    if (st == TL_OK)
        tl_add_checkpoint_write(request, &add);
    return st;
}

static enum tl_status checkpoint(struct tl_node *node, struct tl_bytes body, struct tl_buf *out)
{
    struct tl_buf note = tl_buf(node->scratch2, TL_WITNESS_BYTES_MAX);
    struct tl_buf request = tl_buf(node->scratch2 + TL_WITNESS_BYTES_MAX, TL_WITNESS_BYTES_MAX);
    struct tl_growth_query q;
    enum tl_status st;

    tl_checkpoint_note(node, &note);
    if (body.len == 0)
        return blob(out, tl_buf_bytes(&note));
    st = tl_record_decode(&tl_growth_query_record, &q, body);
    if (st == TL_OK)
        st = ask_witness(node, tl_buf_bytes(&note), q.old, &request);
    return st == TL_OK ? blob(out, tl_buf_bytes(&request)) : st;
}

/* ---- any method ---- */

static void waiting_evidence(void *node, tl_pair_visit *visit, void *visit_host)
{
    tl_evidence_each(node, visit, visit_host);
}

/* There is one case for each method, so that the compiler reports a missing one. */
static enum tl_status ask(struct tl_node *node, const struct tl_asking *asking, struct tl_buf *out)
{
    const struct tl_request *request = asking->request;
    struct tl_readable ledger = query_ledger(node);

    switch ((enum tl_method)request->method) {
    case TL_METHOD_STATUS:
        tl_report_status(node, out);
        return TL_OK;
    case TL_METHOD_MEMBERS:
        tl_report_members(node, out);
        return TL_OK;
    case TL_METHOD_PROGRAMS:
        tl_report_programs(node, out);
        return TL_OK;
    case TL_METHOD_SEQUENCE:
        return sequence(node, request->body, out);
    case TL_METHOD_PROOF:
        return proof(node, request->body, out);
    case TL_METHOD_CHECKPOINT:
        return checkpoint(node, request->body, out);
    case TL_METHOD_PERMIT:
        return permit(node, asking, out);
    case TL_METHOD_TRIAL:
        return tl_query_trial(node, asking, out);
    case TL_METHOD_STOP:
        node->stopping = true;
        return TL_OK;
    case TL_METHOD_RECORDS:
        return tl_query_records(node, asking, out);
    case TL_METHOD_VAULTS:
        return tl_query_vaults(node, asking, out);
    case TL_METHOD_GENESIS:
    case TL_METHOD_CASE:
    case TL_METHOD_HISTORY:
    case TL_METHOD_SCAN:
    case TL_METHOD_REFS:
    case TL_METHOD_LEAF:
    case TL_METHOD_RECEIPT:
    case TL_METHOD_CASE_RECEIPT:
    case TL_METHOD_BLOCK:
    case TL_METHOD_TOTALS:
    case TL_METHOD_POLICIES:
    case TL_METHOD_EPOCHS:
    case TL_METHOD_MOTIONS:
    case TL_METHOD_EVIDENCE:
    case TL_METHOD_ERASURES:
    case TL_METHOD_STATEMENTS:
    case TL_METHOD_RECOVERIES:
    case TL_METHOD_HEADER:
        ledger.waiting_evidence = waiting_evidence;
        return tl_readable_answer(&ledger, asking, out);
    case TL_METHOD_FEED: /* feed.c: it may wait */
    case TL_METHOD_SUBMIT:
    case TL_METHOD_BACKUP:
    case TL_METHOD_VAULT_PUT:
    case TL_METHOD_VAULT_GET:
    case TL_METHOD_VAULT_LOG:
    case TL_METHOD_VAULT_DESTROYED:
    case TL_METHOD_DOCUMENT_PUT:
    case TL_METHOD_DOCUMENT_GET:
    case TL_METHOD_DOCUMENTS:
    case TL_METHOD_BATCH:
        break;
    }
    return TL_ERR_USAGE;
}

enum tl_status tl_query(struct tl_node *node, const struct tl_asking *asking, struct tl_buf *out,
                        const char **why)
{
    enum tl_status st = ask(node, asking, out);

    *why = st == TL_OK ? "" : tl_status_text(st);
    if (st == TL_OK && out->full) {
        *why = "the result is too large for one reply; request less data";
        return TL_ERR_LIMIT;
    }
    return st;
}
