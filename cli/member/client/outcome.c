/* Reads the leaves of a final envelope to learn whether an entry was denied or deferred. */
#include "outcome.h"

#include "findings.h"
#include "repeats.h"
#include "requests.h"

#include "tl/clock.h"

enum tl_status tl_outcome_leaf(struct tl_client *client, uint64_t index, struct tl_leaf *leaf,
                               struct tl_why *why)
{
    struct tl_leaf_query query = {index};
    struct tl_leaf_item item;
    enum tl_status status = tl_ask_leaf(client, &query, &item, why);

    if (status == TL_OK && tl_record_decode(&tl_leaf_record, leaf, item.leaf) != TL_OK)
        return tl_undecodable(NULL, why);
    return status;
}

/* A node answers that a block is final a moment before it shows it. */
static enum tl_status final_leaf(struct tl_client *client, uint64_t index, struct tl_leaf *leaf,
                                 struct tl_why *why)
{
    uint64_t end_ms = tl_clock_mono_ms() + tl_client_config(client)->timeout_ms;

    for (;;) {
        enum tl_status status = tl_outcome_leaf(client, index, leaf, why);

        if ((status != TL_ERR_NOT_FOUND && status != TL_ERR_RANGE) || tl_clock_mono_ms() > end_ms)
            return status;
        tl_clock_sleep_ms(5);
    }
}

enum tl_status tl_outcome_at(struct tl_client *client, uint64_t index, uint16_t *type,
                             union tl_body *body, struct tl_why *why)
{
    struct tl_why cause = {0};
    struct tl_leaf leaf;
    struct tl_decision decision;
    enum tl_status status = final_leaf(client, index, &leaf, &cause);

    *type = 0;
    if (status == TL_ERR_DENIED || (status == TL_OK && leaf.kind != TL_LEAF_DECISION))
        return TL_OK;
    if (status != TL_OK)
        return tl_why_set(why, status, "%s", cause.text);
    if (tl_decision_decode(&decision, body, NULL, leaf.bytes) != TL_OK)
        return tl_undecodable("LEAF", why);
    *type = decision.type;
    return TL_OK;
}

typedef bool decision_test(uint16_t type, const union tl_body *body);

static bool is_refusal(uint16_t type, const union tl_body *body)
{
    return type == TL_DECISION_DENIED ||
           (type == TL_DECISION_VIOLATION && tl_finding_voids(body->finding.why));
}

static bool is_duplicate(uint16_t type, const union tl_body *body)
{
    (void)body;
    return type == TL_DECISION_DUPLICATE;
}

/* Finds the first such decision in the last envelope. */
static enum tl_status find(struct tl_client *client, const struct tl_submitted_counts *done,
                           decision_test *wanted, union tl_body *body, bool *found,
                           struct tl_why *why)
{
    enum tl_status status = TL_OK;

    *found = false;
    for (uint64_t i = 1; i < done->leaves && !*found && status == TL_OK; i++) {
        uint16_t type;

        status = tl_outcome_at(client, done->first_leaf + i, &type, body, why);
        *found = wanted(type, body);
    }
    return status;
}

enum tl_status tl_outcome_denied(struct tl_client *client, const struct tl_submitted_counts *done,
                                 struct tl_why *why)
{
    union tl_body body;
    bool denied;
    enum tl_status status = find(client, done, is_refusal, &body, &denied, why);

    if (!denied)
        return tl_why_wrap(why, status,
                           "the entry is final as record %llu, but its result cannot be read",
                           (unsigned long long)done->first_leaf);
    return tl_why_set(why, TL_ERR_REFUSED, "%.*s", (int)body.finding.why.len,
                      (const char *)body.finding.why.ptr);
}

enum tl_status tl_outcome_repeated(struct tl_client *client, const struct tl_submitted_counts *done,
                                   struct tl_bytes entry, struct tl_why *why)
{
    struct tl_repeat repeat = {.entry = entry, .verdict = TL_REPEAT_SAME};
    struct tl_why cause = {0};
    struct tl_entry head;
    union tl_body body;
    bool dropped = false;
    enum tl_status status = TL_OK;

    if (tl_record_decode(&tl_entry_record, &head, entry) == TL_OK && !tl_id_is_zero(&head.case_id))
        status = find(client, done, is_duplicate, &body, &dropped, &cause);
    if (status == TL_OK && dropped)
        status = tl_repeats_judge(client, &repeat, 1, TL_REPEAT_STATED, &cause);
    if (status != TL_OK)
        return tl_why_set(why, status,
                          "the entry is final as record %llu, but its result cannot be read: %s",
                          (unsigned long long)done->first_leaf, cause.text);
    return tl_repeat_status(&repeat, why);
}

/* Deferred entries are the last of their envelope, each followed at once by its
 * decision, so how many there are is found by halving. */
enum tl_status tl_outcome_deferred(struct tl_client *client, const struct tl_submitted *done,
                                   uint32_t entries, uint64_t *deferred, struct tl_why *why)
{
    uint64_t few = 0;
    uint64_t many = done->leaves / 2u < entries ? done->leaves / 2u : entries;
    uint64_t last = done->first_leaf + done->leaves - 1u;

    while (few < many) {
        uint64_t middle = few == 0 ? 1u : few + (many - few + 1u) / 2u; /* usually it is zero */
        union tl_body body;
        uint16_t type;
        enum tl_status status = tl_outcome_at(client, last - 2u * (middle - 1u), &type, &body, why);

        if (status != TL_OK)
            return status;
        if (type == TL_DECISION_DEFERRED)
            few = middle;
        else
            many = middle - 1u;
    }
    *deferred = few;
    return TL_OK;
}
