/* Who sees what is about no case: a table of types, and who stands behind a leaf. */
#include "leaf_access.h"

#include "node.h"

#include "tl/authority.h"
#include "tl/block.h"
#include "tl/delivery.h"
#include "tl/entry.h"
#include "tl/law.h"
#include "tl/replay.h"

#include <string.h>

/* ---- the table --------------------------------------------------------- */

static const uint16_t of_all[] = {
    TL_ENTRY_LICENCE,         TL_ENTRY_POLICY_PUBLISH,     TL_ENTRY_POLICY_PROPOSE,
    TL_ENTRY_POLICY_APPROVE,  TL_DECISION_POLICY_ADOPTED,  TL_ENTRY_CHANGE_PROPOSE,
    TL_ENTRY_CHANGE_APPROVE,  TL_DECISION_EPOCH_SCHEDULED, TL_ENTRY_EVIDENCE,
    TL_DECISION_MEMBER_NAMED, TL_ENTRY_DAY_CLOSE,          TL_ENTRY_AUDIT_ACCESS,
    TL_ENTRY_KEY_GRANT,       TL_ENTRY_KEY_REVOKE,         TL_ENTRY_LAW_PUBLISH,
    TL_ENTRY_LAW_PROPOSE,     TL_ENTRY_LAW_APPROVE,        TL_DECISION_LAW_ADOPTED};

static const uint16_t of_parties[] = {TL_ENTRY_INVENTORY_RECON,
                                      TL_DECISION_INVENTORY_COMPARED,
                                      TL_ENTRY_REMITTANCE,
                                      TL_DECISION_REMITTANCE_SETTLED,
                                      TL_ENTRY_INVOICE_PAID,
                                      TL_DECISION_INVOICE_REDUCED,
                                      TL_ENTRY_REMITTANCE_RECEIVED,
                                      TL_ENTRY_METRO2_SENT,
                                      TL_ENTRY_METRO2_RECEIVED,
                                      TL_ENTRY_ENGAGEMENT,
                                      TL_ENTRY_MANDATE};

static const uint16_t of_author[] = {TL_ENTRY_SCORECARD_PUBLISH, TL_ENTRY_GUEST,
                                     TL_ENTRY_EXPERIMENT, TL_ENTRY_EXPERIMENT_END};
static const uint16_t of_owners[] = {TL_ENTRY_PLACEMENT_STANDING};
static const uint16_t of_auditors[] = {TL_DECISION_KPI_SNAPSHOT};

/* Also about a case, and then its parties'. */
static const uint16_t of_cause[] = {TL_DECISION_DENIED, TL_DECISION_DUPLICATE, TL_DECISION_ALERT,
                                    TL_DECISION_DEFERRED, TL_DECISION_VIOLATION};

static const uint16_t of_case[] = {TL_ENTRY_POLICY_MOVE,
                                   TL_DECISION_SCORED,
                                   TL_ENTRY_RISK_BAND,
                                   TL_ENTRY_AGREEMENT,
                                   TL_ENTRY_JOINT_DEBTOR,
                                   TL_ENTRY_ACCOUNT_CLOSED,
                                   TL_ENTRY_TAKEN_OVER,
                                   TL_ENTRY_AGREEMENT_AMEND,
                                   TL_ENTRY_CHARGE,
                                   TL_ENTRY_SCHEDULE,
                                   TL_DECISION_INTEREST_ACCRUED,
                                   TL_DECISION_FEE_ASSESSED,
                                   TL_ENTRY_ADJUSTMENT,
                                   TL_DECISION_BALANCE_ADJUSTED,
                                   TL_ENTRY_LISTED,
                                   TL_ENTRY_DUE_DATE,
                                   TL_ENTRY_CONFIRMED,
                                   TL_ENTRY_DEBT_FACTS,
                                   TL_ENTRY_FORWARDED,
                                   TL_ENTRY_COST_ADVANCED,
                                   TL_ENTRY_CREDIT_MOVED,
                                   TL_ENTRY_UNDO,
                                   TL_DECISION_REVIEW_DUE,
                                   TL_ENTRY_OVERRULE,
                                   TL_ENTRY_REVIEWED,
                                   TL_ENTRY_RATE_CHANGE,
                                   TL_ENTRY_PAYMENT,
                                   TL_ENTRY_POSTDATED,
                                   TL_ENTRY_PAYMENT_SHARE,
                                   TL_ENTRY_PAYMENT_STARTED,
                                   TL_DECISION_ALLOCATION,
                                   TL_ENTRY_PAYMENT_REVERSAL,
                                   TL_ENTRY_RETURN_CODE,
                                   TL_DECISION_REFUND_DUE,
                                   TL_ENTRY_REFUND_PAID,
                                   TL_ENTRY_AUTOPAY_AUTHORISE,
                                   TL_ENTRY_AUTOPAY_REVOKE,
                                   TL_ENTRY_DEBIT_NOTICE,
                                   TL_ENTRY_NOTICE,
                                   TL_ENTRY_PERMIT_REQUEST,
                                   TL_DECISION_PERMIT_RESULT,
                                   TL_ENTRY_CONTACT_ATTEMPT,
                                   TL_ENTRY_CONTACT_INBOUND,
                                   TL_ENTRY_DELIVERY_RESULT,
                                   TL_ENTRY_PREFERENCES,
                                   TL_ENTRY_PREFERENCES_END,
                                   TL_ENTRY_ZONES_FOUND,
                                   TL_ENTRY_CONSENT,
                                   TL_ENTRY_PERSON_MATCH,
                                   TL_ENTRY_LOCATION_CALL,
                                   TL_ENTRY_MOVED,
                                   TL_ENTRY_QUIET_DAYS,
                                   TL_ENTRY_HOURS_CONSENT,
                                   TL_ENTRY_PROTECTION_ENDED,
                                   TL_ENTRY_REPORT_ANSWERED,
                                   TL_ENTRY_CONSENT_REVOKE,
                                   TL_ENTRY_CEASE_COMMUNICATION,
                                   TL_ENTRY_REFUSAL_TO_PAY,
                                   TL_ENTRY_ATTORNEY_REPRESENTED,
                                   TL_ENTRY_ATTORNEY_ENDED,
                                   TL_ENTRY_OPT_OUT,
                                   TL_ENTRY_ADDRESS,
                                   TL_ENTRY_WRONG_NUMBER,
                                   TL_ENTRY_DEMAND_LETTER,
                                   TL_ENTRY_VALIDATION_NOTICE,
                                   TL_ENTRY_CREDITOR_REQUEST,
                                   TL_ENTRY_CREDITOR_RESPONSE,
                                   TL_ENTRY_VERIFICATION_SENT,
                                   TL_ENTRY_DISPUTE_OPENED,
                                   TL_ENTRY_DISPUTE_FRIVOLOUS,
                                   TL_ENTRY_DISPUTE_DUPLICATIVE,
                                   TL_ENTRY_DISPUTE_RESOLVED,
                                   TL_ENTRY_ACDV_REQUEST,
                                   TL_ENTRY_ACDV_RESPONSE,
                                   TL_ENTRY_ACDV_OPENED,
                                   TL_ENTRY_ACDV_DOCUMENT,
                                   TL_ENTRY_ACDV_ANSWER,
                                   TL_DECISION_ACDV_STATUS,
                                   TL_ENTRY_ACDV_TOLD,
                                   TL_ENTRY_TRADELINE_CERTIFIED,
                                   TL_ENTRY_BILLING_ERROR,
                                   TL_ENTRY_DISPUTE_ACKNOWLEDGED,
                                   TL_ENTRY_DISPUTE_INFORMATION,
                                   TL_ENTRY_SETTLEMENT_OFFER,
                                   TL_ENTRY_SETTLEMENT_COUNTER,
                                   TL_ENTRY_SETTLEMENT_WITHDRAW,
                                   TL_ENTRY_SETTLEMENT_OFFER_PARTS,
                                   TL_DECISION_SETTLEMENT_TERMS,
                                   TL_ENTRY_SETTLEMENT_ACCEPT,
                                   TL_ENTRY_SETTLEMENT_CHOSEN,
                                   TL_DECISION_SETTLEMENT_COMPLETED,
                                   TL_DECISION_SETTLEMENT_VOID,
                                   TL_ENTRY_PLAN_OFFER,
                                   TL_ENTRY_PLAN_ACCEPT,
                                   TL_ENTRY_PLAN_OFFER_INTEREST,
                                   TL_DECISION_PLAN_TERMS,
                                   TL_ENTRY_PLAN_CHOSEN,
                                   TL_ENTRY_PLAN_CHANGE,
                                   TL_ENTRY_PLAN_CUSTOM,
                                   TL_ENTRY_PLAN_MOVE,
                                   TL_ENTRY_PLAN_END,
                                   TL_DECISION_INSTALMENT_KEPT,
                                   TL_DECISION_INSTALMENT_MISSED,
                                   TL_DECISION_PLAN_BROKEN,
                                   TL_DECISION_PLAN_COMPLETED,
                                   TL_DECISION_INSTALMENT_DUE,
                                   TL_DECISION_PLAN_EXTENDED,
                                   TL_ENTRY_PROMISE_TO_PAY,
                                   TL_DECISION_PROMISE_KEPT,
                                   TL_DECISION_PROMISE_BROKEN,
                                   TL_ENTRY_HARDSHIP,
                                   TL_ENTRY_FORBEARANCE_ENDED,
                                   TL_ENTRY_REAGE,
                                   TL_ENTRY_PLACEMENT_OFFER,
                                   TL_ENTRY_PLACEMENT_ACCEPT,
                                   TL_ENTRY_PLACEMENT_REJECT,
                                   TL_DECISION_PLACEMENT_OFFERED,
                                   TL_DECISION_PLACEMENT_ACCEPTED,
                                   TL_ENTRY_PLACEMENT_RECALL,
                                   TL_DECISION_PLACEMENT_RECALLED,
                                   TL_ENTRY_RECALL_NOTICE,
                                   TL_ENTRY_RECALL_OBJECTION,
                                   TL_DECISION_RECALL_ANNOUNCED,
                                   TL_ENTRY_PLACEMENT_RETURN,
                                   TL_DECISION_COMMISSION_DUE,
                                   TL_ENTRY_LEGAL_RELEASE,
                                   TL_ENTRY_SUIT_FILED,
                                   TL_ENTRY_JUDGMENT,
                                   TL_ENTRY_SATISFIED,
                                   TL_ENTRY_DISMISSED,
                                   TL_ENTRY_SERVED,
                                   TL_ENTRY_ANSWERED,
                                   TL_ENTRY_VACATED,
                                   TL_ENTRY_GARNISHMENT,
                                   TL_ENTRY_LEGAL_NOTICE,
                                   TL_ENTRY_SCRA_CHECK,
                                   TL_ENTRY_FURNISHED,
                                   TL_DECISION_FURNISH_ELIGIBLE,
                                   TL_ENTRY_FURNISH_CORRECT,
                                   TL_ENTRY_FURNISH_DELETE,
                                   TL_ENTRY_BUREAU_ACK,
                                   TL_ENTRY_BUREAU_REJECT,
                                   TL_ENTRY_CHARGE_OFF,
                                   TL_DECISION_CHARGED_OFF,
                                   TL_ENTRY_INTEREST_WAIVED,
                                   TL_DECISION_RECOVERY_POSTED,
                                   TL_ENTRY_REACTIVATE,
                                   TL_ENTRY_REACTIVATION_STOP,
                                   TL_ENTRY_CANCEL_DEBT,
                                   TL_ENTRY_UNCOLLECTIBLE,
                                   TL_ENTRY_BANKRUPTCY_FILED,
                                   TL_ENTRY_BANKRUPTCY_DISMISSED,
                                   TL_ENTRY_BANKRUPTCY_DISCHARGED,
                                   TL_ENTRY_REAFFIRMED,
                                   TL_ENTRY_POC_FILED,
                                   TL_ENTRY_DECEASED,
                                   TL_ENTRY_SCRA_ACTIVE,
                                   TL_ENTRY_SCRA_ENDED,
                                   TL_ENTRY_IDTHEFT_REPORT,
                                   TL_ENTRY_IDTHEFT_BLOCK,
                                   TL_ENTRY_IDTHEFT_RESCIND,
                                   TL_ENTRY_HOLD_SET,
                                   TL_ENTRY_HOLD_RELEASE,
                                   TL_ENTRY_DISASTER,
                                   TL_ENTRY_REGULATOR_HOLD,
                                   TL_ENTRY_MORATORIUM,
                                   TL_ENTRY_TRAFFICKING_BLOCK,
                                   TL_ENTRY_TRAFFICKING_ENDED,
                                   TL_ENTRY_DEBT_SALE,
                                   TL_ENTRY_DEBT_SALE_ACCEPT,
                                   TL_ENTRY_DEBT_BUYBACK,
                                   TL_ENTRY_DEBT_BUYBACK_ACCEPT,
                                   TL_ENTRY_DEBT_SALE_WITHDRAW,
                                   TL_ENTRY_DEBT_SALE_DECLINE,
                                   TL_DECISION_TITLE_PASSED,
                                   TL_DECISION_BALANCE_BOUGHT,
                                   TL_DECISION_RESTATEMENT,
                                   TL_DECISION_STAGE_CHANGED,
                                   TL_DECISION_ACTION_DUE,
                                   TL_ENTRY_RECORD,
                                   TL_ENTRY_VAULT_PUT,
                                   TL_DECISION_VAULT_GRANTED,
                                   TL_DECISION_VAULT_REVOKED,
                                   TL_ENTRY_DOCUMENT_ATTACHED,
                                   TL_ENTRY_DOCUMENT_WITHDRAWN,
                                   TL_DECISION_DOCUMENT_INHERITED,
                                   TL_ENTRY_ERASURE_REQUEST,
                                   TL_DECISION_ERASURE_ORDERED,
                                   TL_ENTRY_ERASURE_ATTESTED,
                                   TL_DECISION_ERASED};

struct row {
    enum tl_audience audience;
    const uint16_t *type;
    size_t count;
};

#define ROW(audience, list)                                                                        \
    {                                                                                              \
        audience, list, sizeof(list) / sizeof(list)[0]                                             \
    }
static const struct row rows[] = {
    ROW(TL_SEEN_BY_ALL, of_all),           ROW(TL_SEEN_BY_PARTIES, of_parties),
    ROW(TL_SEEN_BY_AUTHOR, of_author),     ROW(TL_SEEN_BY_OWNERS, of_owners),
    ROW(TL_SEEN_BY_AUDITORS, of_auditors), ROW(TL_SEEN_AS_CAUSE, of_cause),
    ROW(TL_SEEN_BY_CASE, of_case)};

enum tl_audience tl_audience_of(uint16_t type)
{
    for (size_t r = 0; r < sizeof rows / sizeof rows[0]; r++) {
        for (size_t i = 0; i < rows[r].count; i++) {
            if (rows[r].type[i] == type)
                return rows[r].audience;
        }
    }
    return TL_SEEN_UNDECIDED;
}

/* ---- one leaf ---------------------------------------------------------- */

/* Everything borrows the store's bytes until it is asked again. */
struct seen {
    struct tl_leaf leaf;
    union tl_body body;
    uint16_t type;
    struct tl_id case_id;
    uint64_t cause;       /* of a decision: the first leaf it followed from */
    struct tl_bytes rule; /* of a decision */
};

static enum tl_status look(struct tl_node *node, uint64_t index, struct seen *out)
{
    struct tl_bytes bytes;
    struct tl_entry entry = {0};
    struct tl_decision decision = {0};
    struct tl_input input = {TL_LEAF_NONE};
    enum tl_status st = tl_chain_leaf(node->chain, index, &bytes);

    if (st == TL_OK)
        st = tl_record_decode(&tl_leaf_record, &out->leaf, bytes);
    if (st != TL_OK)
        return st;
    if (out->leaf.kind == TL_LEAF_ENTRY) {
        st = tl_entry_decode(&entry, &out->body, NULL, out->leaf.bytes);
        out->type = entry.type;
        out->case_id = entry.case_id;
    } else {
        st = tl_decision_decode(&decision, &out->body, NULL, out->leaf.bytes);
        out->type = decision.type;
        out->case_id = decision.case_id;
        if (st == TL_OK && !tl_list_next(&decision.inputs, &tl_input_record, &input))
            input.leaf = TL_LEAF_NONE;
    }
    out->cause = input.leaf;
    out->rule = decision.rule;
    return st;
}

/* Whom an entry is addressed to; its author is not in it. */
static struct tl_bytes named_in(const struct seen *seen)
{
    if (seen->type == TL_ENTRY_REMITTANCE)
        return seen->body.remittance.creditor;
    if (seen->type == TL_ENTRY_REMITTANCE_RECEIVED)
        return seen->body.remitted.agency;
    if (seen->type == TL_ENTRY_ENGAGEMENT)
        return seen->body.engagement.member;
    if (seen->type == TL_ENTRY_MANDATE)
        return seen->body.mandate.member;
    if (seen->type == TL_ENTRY_INVOICE_PAID)
        return seen->body.invoice.creditor;
    return seen->type == TL_ENTRY_INVENTORY_RECON ? seen->body.inventory.counterpart
                                                  : TL_BYTES_NONE;
}

static bool is_named(const struct tl_node *node, const struct tl_author *author,
                     const struct seen *seen)
{
    const union tl_body *b = &seen->body;
    uint32_t m = author->member;
    struct tl_member member;

    if (seen->type == TL_ENTRY_METRO2_SENT)
        return (b->metro2_sent.bureaus >> m & 1u) != 0;
    if (seen->type == TL_ENTRY_METRO2_RECEIVED)
        return tl_file_sender(&b->metro2_received.file) == m;
    if (seen->type == TL_DECISION_INVENTORY_COMPARED)
        return b->compared.member == m || b->compared.counterpart == m;
    if (seen->type == TL_DECISION_REMITTANCE_SETTLED)
        return tl_host_of(b->settled.agency) == m || tl_host_of(b->settled.creditor) == m;
    if (seen->type == TL_DECISION_INVOICE_REDUCED)
        return tl_host_of(b->invoiced.agency) == m || tl_host_of(b->invoiced.creditor) == m;
    return tl_genesis_member(&node->epoch.genesis, m, &member) &&
           tl_bytes_eq(named_in(seen), member.id);
}

/* ---- who wrote it ------------------------------------------------------ */

/* Keys change with the epochs and places do not: whose the key was then. */
static bool is_key_of(struct tl_node *node, uint32_t member, const struct tl_pubkey *key)
{
    struct tl_author owner;

    if (tl_genesis_author(&node->epoch.genesis, key, &owner) ||
        tl_genesis_author(&node->genesis, key, &owner))
        return owner.member == member;
    for (uint64_t number = node->epoch.number; number-- > 1;) {
        struct tl_epoch_plan plan;
        struct tl_genesis genesis;
        struct tl_bytes bytes;

        if (tl_chain_plan(node->chain, number, &bytes) == TL_OK &&
            tl_record_decode(&tl_epoch_plan_record, &plan, bytes) == TL_OK &&
            tl_record_decode(&tl_genesis_record, &genesis, plan.config) == TL_OK &&
            tl_genesis_author(&genesis, key, &owner))
            return owner.member == member;
    }
    return false;
}

/* The key that signed an entry's envelope, from the block that brought it. */
static enum tl_status signer_of(struct tl_node *node, uint64_t index, const struct tl_hash *id,
                                struct tl_pubkey *key)
{
    struct tl_envelope_bytes element;
    struct tl_block block;
    struct tl_bytes bytes;
    uint64_t height;
    enum tl_status st = tl_chain_height_of_leaf(node->chain, index, &height);

    if (st == TL_OK)
        st = tl_chain_block(node->chain, height, &bytes);
    if (st == TL_OK)
        st = tl_record_decode(&tl_block_record, &block, bytes);
    while (st == TL_OK && tl_list_next(&block.envelopes, &tl_envelope_bytes_record, &element)) {
        struct tl_envelope envelope;
        struct tl_hash own;

        st = tl_record_decode(&tl_envelope_record, &envelope, element.bytes);
        if (st != TL_OK)
            break;
        tl_envelope_id(&own, &envelope, &node->chain_id);
        *key = envelope.author;
        if (tl_hash_eq(&own, id))
            return TL_OK;
    }
    return st == TL_OK ? TL_ERR_CORRUPT : st;
}

static enum tl_status wrote(struct tl_node *node, const struct tl_author *author, uint64_t index,
                            const struct seen *seen)
{
    struct tl_hash envelope = seen->leaf.envelope;
    struct tl_pubkey key;
    enum tl_status st;

    if (seen->leaf.kind != TL_LEAF_ENTRY)
        return TL_ERR_DENIED;
    st = signer_of(node, index, &envelope, &key);
    if (st != TL_OK)
        return st;
    return is_key_of(node, author->member, &key) ? TL_OK : TL_ERR_DENIED;
}

enum tl_status tl_leaf_is_own(struct tl_node *node, const struct tl_author *author, uint64_t index)
{
    struct seen seen;
    const enum tl_status st = look(node, index, &seen);

    return st == TL_OK ? wrote(node, author, index, &seen) : st;
}

enum tl_status tl_leaf_refuses_own(struct tl_node *node, const struct tl_author *author,
                                   uint64_t index)
{
    struct seen seen;
    const enum tl_status st = look(node, index, &seen);

    if (st != TL_OK)
        return st;
    if ((seen.type != TL_DECISION_DENIED && seen.type != TL_DECISION_VIOLATION) ||
        seen.cause == TL_LEAF_NONE ||
        (!tl_bytes_eq(seen.rule, tl_bytes_str(TL_AUTHORITY_RULE)) &&
         !tl_bytes_eq(seen.body.finding.why, tl_bytes_str(TL_STRANGER_SAYS))))
        return TL_ERR_DENIED;
    return tl_leaf_is_own(node, author, seen.cause);
}

/* ---- the answer -------------------------------------------------------- */

/* By the type alone, or by who is named.  TL_ERR_DENIED: unless it wrote it. */
static enum tl_status concerns(const struct tl_node *node, const struct tl_author *author,
                               const struct seen *seen)
{
    bool sees = false;

    switch (tl_audience_of(seen->type)) {
    case TL_SEEN_BY_ALL:
        sees = true;
        break;
    case TL_SEEN_BY_PARTIES:
        sees = is_named(node, author, seen);
        break;
    case TL_SEEN_BY_OWNERS:
        sees = (author->roles & tl_type_find(TL_ENTRY_PLACEMENT_OFFER)->roles) != 0;
        break;
    case TL_SEEN_UNDECIDED:
    case TL_SEEN_BY_CASE:
    case TL_SEEN_BY_AUTHOR:
    case TL_SEEN_BY_AUDITORS:
    case TL_SEEN_AS_CAUSE:
        break;
    }
    return sees ? TL_OK : TL_ERR_DENIED;
}

/* An entry about a case, or about none. */
static enum tl_status sees_entry(struct tl_node *node, const struct tl_author *author,
                                 uint64_t index)
{
    struct seen seen;
    enum tl_status st = look(node, index, &seen);

    if (st != TL_OK)
        return st;
    if (tl_id_is_zero(&seen.case_id)) {
        st = concerns(node, author, &seen);
    } else {
        st = tl_access_case(node->chain, author, &seen.case_id);
    }
    return st == TL_ERR_DENIED ? wrote(node, author, index, &seen) : st;
}

enum tl_status tl_leaf_admits(struct tl_node *node, const struct tl_author *author, uint64_t index)
{
    struct seen seen;
    enum tl_status st = look(node, index, &seen);

    if (st != TL_OK)
        return st;
    if (tl_audience_of(seen.type) == TL_SEEN_AS_CAUSE)
        return seen.cause == TL_LEAF_NONE ? TL_ERR_DENIED : sees_entry(node, author, seen.cause);
    st = concerns(node, author, &seen);
    return st == TL_ERR_DENIED ? wrote(node, author, index, &seen) : st;
}

/* ---- the feed ---------------------------------------------------------- */

/* The note of a leaf anywhere in the log; a decision's cause may be of another block. */
static enum tl_status note_of(struct tl_node *node, uint64_t index, struct tl_leaf_note *note)
{
    struct tl_notes notes;
    enum tl_status st = tl_chain_notes(node->chain, index, &notes);

    if (st == TL_OK)
        *note = tl_note_at(&notes, index);
    return st == TL_ERR_NOT_FOUND ? TL_ERR_DENIED : st;
}

/* By the note alone, where it says enough. */
static bool note_tells(const struct tl_author *author, const struct tl_leaf_note *note,
                       enum tl_status *st)
{
    bool sees = note->parties != 0 ? (note->parties >> author->member & 1u) != 0
                                   : note->author == author->member;

    *st = sees || (author->rights & TL_RIGHT_AUDIT) != 0 ? TL_OK : TL_ERR_DENIED;
    return *st == TL_OK || note->parties != 0;
}

enum tl_status tl_leaf_feeds(struct tl_node *node, const struct tl_author *author, uint64_t index,
                             const struct tl_leaf_note *note)
{
    struct tl_leaf_note cause;
    struct seen seen;
    enum tl_status st;

    if (note_tells(author, note, &st))
        return st;
    st = look(node, index, &seen);
    if (st != TL_OK || tl_audience_of(seen.type) != TL_SEEN_AS_CAUSE)
        return st == TL_OK ? concerns(node, author, &seen) : st;
    if (seen.cause == TL_LEAF_NONE)
        return TL_ERR_DENIED;
    index = seen.cause;
    st = note_of(node, index, &cause);
    if (st != TL_OK || note_tells(author, &cause, &st))
        return st;
    st = look(node, index, &seen);
    return st == TL_OK ? concerns(node, author, &seen) : st;
}

/* Entries and decisions both begin with their type and their case. */
