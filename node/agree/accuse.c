/* What was found of members that contradicted themselves, put on record (PROTOCOL A.9).
 *
 * All members find the same pair, and one entry is enough: they take turns, by their
 * distance from a place that the view chooses, and whoever's turn comes looks first
 * whether it is on record.  A culprit that contradicts itself again and again gets
 * EACH_MAX entries in an epoch: more would prove nothing new, and let it fill the ledger. */
#include "agree/evidence.h"
#include "agree/own_entries.h"

#include "node.h"

#include "tl/case.h"
#include "tl/logline.h"

#define EACH_MAX 8u /* on record, of one member in one epoch */
#define TURN_MS  2000u
#define AGAIN_MS 60000u
#define LOOK_MS  500u

struct tally {
    uint64_t epoch;
    uint8_t member;
    uint32_t count;
};

/* The keys of tl_key_guilt: prefix, kind, epoch, view, member. */
static bool count_one(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct tally *t = context;

    (void)value;
    if (key.len == 19 && tl_get_u64be(key.ptr + 2) == t->epoch && key.ptr[18] == t->member)
        t->count++;
    return true;
}

static bool is_enough(struct tl_node *node, const struct accused *a)
{
    static const uint8_t from = TL_STATE_GUILT;
    static const uint8_t to = TL_STATE_GUILT + 1;
    struct tally t = {a->epoch, a->member, 0};

    return tl_overlay_scan(tl_chain_state(node->chain), tl_bytes(&from, 1), tl_bytes(&to, 1),
                           count_one, &t) != TL_OK ||
           t.count >= EACH_MAX;
}

static enum tl_status submit(struct tl_node *node, const struct accused *a)
{
    uint8_t entry_bytes[TL_EVIDENCE_BYTES + 256];
    uint8_t list_bytes[TL_EVIDENCE_BYTES + 512];
    struct tl_buf entry_buf = tl_buf(entry_bytes, sizeof entry_bytes);
    struct tl_buf list_buf = tl_buf(list_bytes, sizeof list_bytes);
    struct tl_entry entry = {.type = TL_ENTRY_EVIDENCE};
    struct tl_list entries = {0};
    struct tl_body_evidence body;
    struct tl_clock clock;

    if (tl_record_decode(&tl_body_evidence_record, &body, tl_bytes(a->body, a->len)) != TL_OK ||
        tl_clock_load(&clock, tl_chain_state(node->chain), &node->genesis) != TL_OK)
        return TL_ERR_CORRUPT;
    entry.value_date = clock.closed_on + 1;
    if (!tl_entry_encode(&entry_buf, &entry, &body))
        return TL_ERR_LIMIT;
    tl_list_add(&entries, &list_buf, &tl_entry_bytes_record,
                &(struct tl_entry_bytes){tl_buf_bytes(&entry_buf)});
    return list_buf.full ? TL_ERR_LIMIT : tl_own_entries_submit(node, entries);
}

/* Ours comes after those of the members between the place that the view chooses and us. */
static uint64_t turn_of(const struct tl_node *node, const struct accused *a, uint64_t now_ms)
{
    uint32_t count = node->voters.count;
    uint64_t before = (node->self + count - a->view % count) % count;

    return now_ms + before * TURN_MS;
}

static void forget(struct tl_node *node, uint32_t at)
{
    struct tl_accusing *all = node->accusing;
    struct accused *a = &all->held[at];
    uint8_t key[TL_EVIDENCE_KEY_BYTES];

    if (tl_store_del(node->store, tl_evidence_key(key, a->epoch, a->view, a->member)) != TL_OK)
        tl_node_fail(node, TL_ERR_STORE, "deleting evidence that is already recorded");
    tl_durable_store(node);
    *a = all->held[--all->count];
}

static void put_on_record(struct tl_node *node, struct accused *a, uint64_t now_ms)
{
    const enum tl_status status = submit(node, a);

    a->turn_ms = now_ms + (status == TL_OK ? AGAIN_MS : TURN_MS);
    if (status == TL_OK) {
        tl_log(TL_LOG_INFO, "evidence-submitted", tl_log_uint("about", a->member),
               tl_log_uint("view", a->view));
    } else if (status == TL_ERR_NOT_FOUND && !node->accusing->without_key) {
        node->accusing->without_key = true;
        tl_log(
            TL_LOG_ODD, "evidence-not-submitted",
            tl_log_str("reason", "the current epoch does not list this member's author-node.key"));
    }
}

void tl_evidence_tick(struct tl_node *node, uint64_t now_ms)
{
    struct tl_accusing *all = node->accusing;

    if (all == NULL || all->count == 0 || node->failed != TL_OK || node->tripwire.tripped ||
        now_ms < all->looked_ms + LOOK_MS)
        return;
    all->looked_ms = now_ms;
    for (uint32_t i = all->count; i > 0; i--) {
        struct accused *a = &all->held[i - 1];

        if (a->ticket != 0)
            continue;
        if (tl_evidence_is_recorded(node, a) || is_enough(node, a))
            forget(node, i - 1);
        else if (a->turn_ms == 0)
            a->turn_ms = turn_of(node, a, now_ms);
        else if (now_ms >= a->turn_ms && tl_identity_votes(node))
            put_on_record(node, a, now_ms);
    }
}
