/* Reads the records of a final envelope, and gives each entry its own.
 *
 * An entry's decisions follow it, but so may the timers of other cases while a day's work is left.
 * The key sees only the records of its member's cases. */
#include "write.h"

#include "client/for_guest.h"
#include "client/names.h"
#include "client/requests.h"
#include "show/show.h"

#include "tl/clock.h"
#include "tl/replay.h"

struct post_reader {
    struct tl_client *client;
    struct tl_write *const *writes;
    size_t count;
    uint64_t next; /* the first record that was not asked for */
    uint64_t end;
    struct tl_write *last; /* the last entry that was seen, or NULL */
    struct tl_entry head;  /* of that entry */
};

static enum tl_status see_entry(struct post_reader *r, uint64_t index, const struct tl_leaf *leaf,
                                struct tl_why *why)
{
    if (leaf->position >= r->count ||
        !tl_entry_became(r->writes[leaf->position]->entry, tl_client_guest(r->client),
                         leaf->bytes) ||
        tl_record_decode(&tl_entry_record, &r->head, leaf->bytes) != TL_OK)
        return tl_why_set(why, TL_ERR_ENCODING, "the node shows another entry in its place");
    r->last = r->writes[leaf->position];
    r->last->found.leaf = index;
    r->last->found.unseen = false;
    return TL_OK;
}

static bool follows_from_last(const struct post_reader *r, struct tl_decision decision)
{
    struct tl_input input;

    if (r->head.type == TL_ENTRY_DAY_CLOSE ||
        memcmp(decision.case_id.b, r->head.case_id.b, TL_ID_BYTES) == 0)
        return true;
    while (tl_list_next(&decision.inputs, &tl_input_record, &input))
        if (input.leaf != TL_LEAF_NONE && input.leaf >= r->last->found.leaf)
            return true;
    return false;
}

static enum tl_status see(struct post_reader *r, uint64_t index, struct tl_bytes bytes,
                          struct tl_why *why)
{
    struct tl_write_found *found;
    struct tl_decision decision;
    struct tl_json *shown;
    struct tl_leaf leaf;

    if (tl_record_decode(&tl_leaf_record, &leaf, bytes) != TL_OK)
        return tl_undecodable(NULL, why);
    if (leaf.kind == TL_LEAF_ENTRY)
        return see_entry(r, index, &leaf, why);
    if (tl_record_decode(&tl_decision_record, &decision, leaf.bytes) != TL_OK)
        return tl_undecodable(NULL, why);
    if (r->last == NULL)
        return TL_OK;
    found = &r->last->found;
    found->seen++;
    if (!follows_from_last(r, decision))
        return TL_OK;
    found->deferred = found->deferred || decision.type == TL_DECISION_DEFERRED;
    found->dropped = found->dropped || decision.type == TL_DECISION_DUPLICATE;
    if (r->last->quiet)
        return TL_OK;
    shown = tl_show_leaf(tl_names(r->client), index, bytes);
    if (found->decisions == NULL)
        found->decisions = tl_json_array();
    tl_json_add(found->decisions, shown);
    return tl_json_get_chars(shown, "type") != NULL ? TL_OK : tl_undecodable(NULL, why);
}

/* The feed has what was written while the member was a party, such as the return of a case. */
static enum tl_status read_page(struct post_reader *r, struct tl_why *why)
{
    const uint64_t left = r->end - r->next;
    const struct tl_feed_query query = {
        .from = r->next,
        .limit = (uint16_t)(left < TL_FEED_LEAVES_MAX ? left : TL_FEED_LEAVES_MAX)};
    struct tl_feed_page page;
    struct tl_feed_leaf leaf;
    enum tl_status status = tl_ask_feed(r->client, &query, &page, why);

    if (status != TL_OK)
        return status;
    while (status == TL_OK && tl_list_next(&page.leaves, &tl_feed_leaf_record, &leaf) &&
           leaf.index < r->end)
        status = see(r, leaf.index, leaf.leaf, why);
    r->next = page.next > r->next ? page.next : r->next;
    return status;
}

/* A node answers that a block is final a moment before it shows it. */
static enum tl_status read_all(struct post_reader *r, struct tl_why *why)
{
    const uint64_t end_ms = tl_clock_mono_ms() + tl_client_config(r->client)->timeout_ms;
    enum tl_status status = TL_OK;

    while (status == TL_OK && r->next < r->end) {
        const uint64_t before = r->next;

        status = read_page(r, why);
        if (status != TL_OK || r->next > before)
            continue;
        if (tl_clock_mono_ms() > end_ms)
            return tl_why_set(why, TL_ERR_TIMEOUT, "the node has not stored its block yet");
        tl_clock_sleep_ms(1);
    }
    return status;
}

/* Between two entries whose records are known, the others have known ones if there is no decision.
 */
static void fill_gaps(const struct post_reader *r)
{
    uint64_t next_leaf = r->end;
    size_t next = r->count;

    for (size_t i = r->count; i-- > 0;) {
        struct tl_write_found *found = &r->writes[i]->found;

        if (found->leaf == TL_LEAF_NONE)
            continue;
        if (next == i + 1u)
            found->hidden = next_leaf - found->leaf - 1u - found->seen;
        for (size_t k = i; k < next && next_leaf - found->leaf - found->seen == next - i; k++) {
            r->writes[k]->found.complete = true;
            if (k > i)
                r->writes[k]->found.leaf = next_leaf - (next - k);
        }
        next_leaf = found->leaf;
        next = i;
    }
}

enum tl_status tl_writes_read(struct tl_client *client, const struct tl_submitted_counts *done,
                              struct tl_write *const *writes, size_t count, struct tl_why *why)
{
    struct post_reader r = {.client = client,
                            .writes = writes,
                            .count = count,
                            .next = done->first_leaf,
                            .end = done->first_leaf + done->leaves};
    enum tl_status status = TL_OK;
    bool fed = false;

    for (size_t i = 0; i < count; i++) {
        tl_json_free(writes[i]->found.decisions); /* of an envelope that deferred it */
        writes[i]->found = (struct tl_write_found){.height = done->height,
                                                   .leaf = i == 0 ? r.next : TL_LEAF_NONE,
                                                   .end = r.end,
                                                   .unseen = true};
    }
    if (done->leaves > count) {
        status = read_all(&r, why);
        fed = status == TL_OK;
    }
    if (status != TL_OK && status != TL_ERR_DENIED) /* that is a key that can only write */
        return status;
    fill_gaps(&r);
    for (size_t i = 0; i < count; i++)
        writes[i]->found.outsider = fed && writes[i]->found.unseen;
    return TL_OK;
}
