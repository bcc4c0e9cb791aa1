/* Reads the leaves of a final envelope to learn whether an entry was denied or deferred. */
#include "outcome.h"

#include "repeats.h"

enum tl_status tl_outcome_leaf(struct tl_client *client, uint64_t index, struct tl_leaf *leaf,
                               struct tl_why *why)
{
    struct tl_leaf_query query = {index};
    struct tl_leaf_item item;
    struct tl_exchange exchange = {TL_METHOD_LEAF, &tl_leaf_query_record, &query,
                                   &tl_leaf_item_record, &item};
    enum tl_status status = tl_client_call(client, &exchange, why);

    if (status == TL_OK && tl_record_decode(&tl_leaf_record, leaf, item.leaf) != TL_OK)
        return tl_why_set(why, TL_ERR_ENCODING, "the node's answer makes no sense");
    return status;
}

uint16_t tl_outcome_at(struct tl_client *client, uint64_t index, union tl_body *body)
{
    struct tl_why why = {0};
    struct tl_leaf leaf;
    struct tl_decision decision;

    if (tl_outcome_leaf(client, index, &leaf, &why) != TL_OK || leaf.kind != TL_LEAF_DECISION ||
        tl_decision_decode(&decision, body, NULL, leaf.bytes) != TL_OK)
        return 0;
    return decision.type;
}

enum tl_status tl_outcome_denied(struct tl_client *client, const struct tl_submitted_counts *done,
                                 struct tl_why *why)
{
    for (uint64_t i = 1; i < done->leaves; i++) {
        union tl_body body;

        if (tl_outcome_at(client, done->first_leaf + i, &body) == TL_DECISION_DENIED)
            return tl_why_set(why, TL_ERR_REFUSED, "%.*s", (int)body.finding.why.len,
                              (const char *)body.finding.why.ptr);
    }
    return TL_OK;
}

static enum tl_status find_duplicate(struct tl_client *client,
                                     const struct tl_submitted_counts *done, bool *found,
                                     struct tl_why *why)
{
    *found = false;
    for (uint64_t i = 1; i < done->leaves && !*found; i++) {
        struct tl_leaf leaf;
        struct tl_decision decision;
        enum tl_status status = tl_outcome_leaf(client, done->first_leaf + i, &leaf, why);

        if (status != TL_OK)
            return status == TL_ERR_DENIED ? TL_OK : status;
        *found = leaf.kind == TL_LEAF_DECISION &&
                 tl_record_decode(&tl_decision_record, &decision, leaf.bytes) == TL_OK &&
                 decision.type == TL_DECISION_DUPLICATE;
    }
    return TL_OK;
}

enum tl_status tl_outcome_repeated(struct tl_client *client, const struct tl_submitted_counts *done,
                                   struct tl_bytes entry, struct tl_why *why)
{
    struct tl_repeat repeat = {.entry = entry, .verdict = TL_REPEAT_SAME};
    struct tl_why cause = {0};
    struct tl_entry head;
    bool dropped = false;
    enum tl_status status = TL_OK;

    if (tl_record_decode(&tl_entry_record, &head, entry) == TL_OK && !tl_id_is_zero(&head.case_id))
        status = find_duplicate(client, done, &dropped, &cause);
    if (status == TL_OK && dropped)
        status = tl_repeats_judge(client, &repeat, 1, TL_REPEAT_STATED, &cause);
    if (status != TL_OK)
        return tl_why_set(why, status,
                          "it is final as record %llu, but its effect is not known: %s",
                          (unsigned long long)done->first_leaf, cause.text);
    if (repeat.verdict == TL_REPEAT_SAME)
        return TL_OK;
    return tl_why_set(
        why, repeat.verdict == TL_REPEAT_PRUNED ? TL_ERR_PRUNED : TL_ERR_CONFLICT,
        "it has no effect, because its reference or payment id is already recorded%s: %s",
        repeat.verdict == TL_REPEAT_DIFFERS ? " with other content" : "", repeat.what);
}

/* Deferred entries are the last of their envelope, each followed at once by its
 * decision, so how many there are is found by halving. */
uint64_t tl_outcome_deferred(struct tl_client *client, const struct tl_submitted *done,
                             uint32_t entries)
{
    uint64_t few = 0;
    uint64_t many = done->leaves / 2u < entries ? done->leaves / 2u : entries;
    uint64_t last = done->first_leaf + done->leaves - 1u;

    while (few < many) {
        uint64_t middle = few + (many - few + 1u) / 2u;
        union tl_body body;

        if (tl_outcome_at(client, last - 2u * (middle - 1u), &body) == TL_DECISION_DEFERRED)
            few = middle;
        else
            many = middle - 1u;
    }
    return few;
}
