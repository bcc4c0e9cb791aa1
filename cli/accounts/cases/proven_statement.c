/* Makes a usual case's statement from a receipt of its records, without a replay of the ledger. */
#include "private.h"

#include "base/mem.h"
#include "client/business_date.h"
#include "client/names.h"
#include "client/requests.h"
#include "workspace/inside.h"

/* These move no balance, or state how.  What an undo, a correction or a closing did, only a replay
 * shows. */
static const uint16_t plain_types[] = {TL_ENTRY_AGREEMENT,
                                       TL_ENTRY_VAULT_PUT,
                                       TL_ENTRY_DOCUMENT_ATTACHED,
                                       TL_ENTRY_PERSON_MATCH,
                                       TL_ENTRY_DEBT_FACTS,
                                       TL_ENTRY_LISTED,
                                       TL_ENTRY_PAYMENT,
                                       TL_ENTRY_CONTACT_ATTEMPT,
                                       TL_ENTRY_CONTACT_INBOUND,
                                       TL_ENTRY_DELIVERY_RESULT,
                                       TL_ENTRY_NOTICE,
                                       TL_ENTRY_DEMAND_LETTER,
                                       TL_ENTRY_VALIDATION_NOTICE,
                                       TL_ENTRY_CONSENT,
                                       TL_ENTRY_PROMISE_TO_PAY,
                                       TL_ENTRY_RISK_BAND,
                                       TL_ENTRY_HOLD_SET,
                                       TL_ENTRY_HOLD_RELEASE,
                                       TL_ENTRY_DISPUTE_OPENED,
                                       TL_ENTRY_RECORD,
                                       TL_ENTRY_REVIEWED,
                                       TL_ENTRY_ADDRESS,
                                       TL_ENTRY_ZONES_FOUND,
                                       TL_DECISION_VAULT_GRANTED,
                                       TL_DECISION_ACTION_DUE,
                                       TL_DECISION_REVIEW_DUE,
                                       TL_DECISION_STAGE_CHANGED,
                                       TL_DECISION_SCORED,
                                       TL_DECISION_PROMISE_KEPT,
                                       TL_DECISION_PROMISE_BROKEN,
                                       TL_DECISION_ALLOCATION,
                                       TL_DECISION_FEE_ASSESSED,
                                       TL_DECISION_INTEREST_ACCRUED,
                                       TL_DECISION_BALANCE_ADJUSTED};

static bool is_plain(const struct tl_past_leaf *leaf)
{
    const uint16_t type =
        leaf->leaf.kind == TL_LEAF_DECISION ? leaf->decision.type : leaf->entry.type;

    for (size_t i = 0; i < TL_COUNT(plain_types); i++)
        if (plain_types[i] == type)
            return true;
    return false;
}

/* A key that was taken off the ledger is not in the newest epoch. */
static bool author_find(struct tl_past_leaf *leaf, struct tl_list authorships,
                        const struct tl_genesis *names)
{
    struct tl_authorship authorship;
    struct tl_author author;

    if (!tl_list_next(&authorships, &tl_authorship_record, &authorship) ||
        !tl_genesis_author(names, &authorship.author, &author))
        return false;
    leaf->member = leaf->entry.guest != 0 ? leaf->entry.guest : author.member;
    return true;
}

static bool leaf_add(struct tl_case_statement *statement, const struct tl_leaf_proof *proof)
{
    struct tl_past_leaf leaf = {.index = proof->index, .bytes = proof->leaf};
    struct tl_case_statement_line *line;

    if (tl_past_leaf_decode(&leaf) != TL_OK || !is_plain(&leaf) ||
        (leaf.leaf.kind != TL_LEAF_DECISION &&
         !author_find(&leaf, proof->authorship, statement->genesis)))
        return false;
    line = tl_case_statement_add(statement, &leaf);
    if (line->type == TL_ENTRY_AGREEMENT && statement->lines == 1)
        line->change[TL_BUCKET_PRINCIPAL] = tl_sums_owed(tl_stated_by_row(line->row).change);
    /* Only a replay can divide one amount among several buckets. */
    if (line->lump &&
        (statement->sum[TL_BUCKET_INTEREST] != 0 || statement->sum[TL_BUCKET_FEE] != 0 ||
         statement->sum[TL_BUCKET_COST] != 0 || statement->sum[TL_BUCKET_TAX] != 0))
        return false;
    for (uint32_t s = 0; s < TL_SUMS; s++)
        statement->sum[s] += line->change[s];
    statement->settled = statement->lines;
    return true;
}

static bool facts_add(struct tl_case_statement *statement, const struct tl_case_facts *facts,
                      struct tl_past_point *point)
{
    const struct tl_header *header = &facts->state.header;
    struct tl_list leaves = facts->leaves;
    struct tl_leaf_proof proof;

    if (!facts->found || facts->claim != TL_CLAIM_DOSSIER ||
        tl_id_order(&facts->case_id, &statement->id) != 0)
        return false;
    while (tl_list_next(&leaves, &tl_leaf_proof_record, &proof))
        if (!leaf_add(statement, &proof))
            return false;
    point->height = header->height;
    point->log_size = header->log_size;
    point->block_hash = facts->state.header_hash;
    point->log_root = header->log_root;
    point->state_root = header->state_root;
    tl_case_statement_finish(statement, point, &facts->c);
    return !statement->wrong;
}

bool tl_case_statement_prove(struct tl_case_statement *statement, const struct tl_id *id,
                             struct tl_workspace *ws)
{
    const struct tl_case_claim_query query = {.case_id = *id, .claim = TL_CLAIM_DOSSIER};
    struct tl_case_facts *facts = tl_mem_new(1, sizeof *facts);
    struct tl_past_point point = {.chain_id = ws->genesis.chain_id};
    struct tl_why ignored = {0}; /* the replay meets the same failure */
    struct tl_genesis names;
    struct tl_blob receipt;
    const char *fault;
    int32_t closed_on;
    bool made = false;

    *statement = (struct tl_case_statement){.id = *id};
    if (tl_business_date(ws->client, &point.closed_on, &ignored) == TL_OK &&
        tl_ask_case_receipt(ws->client, &query, &receipt, &ignored) == TL_OK &&
        tl_case_receipt_verify(facts, receipt.bytes, &ws->genesis.genesis, &point.chain_id,
                               &fault) == TL_OK) {
        names = tl_names_of_case(receipt.bytes, &ws->genesis);
        statement->genesis = point.genesis = &names;
        made = facts_add(statement, facts, &point);
        statement->genesis = NULL;
    }
    tl_mem_free(facts);
    if (made && tl_business_date(ws->client, &closed_on, &ignored) == TL_OK &&
        closed_on == point.closed_on)
        return true;
    tl_case_statement_free(statement);
    return false;
}
