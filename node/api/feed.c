/* FEED: final leaves in order, those a key's member may see; and whoever waits for the next.
 *
 * The ledger's own notes (notes.h) say who was a party to a case when a leaf was written, so most
 * leaves of others are passed over without being read.  A page ends when it is full, at the end of
 * the log, or when much was passed over in vain: it then says where to go on.
 *
 * One that finds nothing keeps its conversation and gets its turn again with every final block,
 * until its time is over.  Its key is looked at each time: what is revoked meanwhile sees no more.
 */
#include "leaf_access.h"
#include "node.h"
#include "query.h"

#include "tl/check.h"
#include "tl/clock.h"
#include "tl/leaf_reader.h"

#include <string.h>

/* What looking on costs, until others have their turn: a note 1, a block's notes or a leaf 64. */
#define WORK_MAX 131072u
#define WORK_ONE 64u
/* More leaves in a row than one entry and its decisions. */
#define SURE_FROM 15u

struct feed {
    struct tl_node *node;
    struct tl_author author;
    uint64_t end; /* of the log */
    uint32_t limit;
    uint32_t work;
    uint32_t in_a_row;     /* leaves given, halved by each that was passed over */
    struct tl_notes notes; /* of the block at hand, copied */
    struct tl_stood_page stood;
    struct tl_leaf_reader reader;
    struct tl_buf leaves;
    struct tl_buf cases;
    struct tl_id touched[TL_FEED_LEAVES_MAX];
    struct tl_feed_page page;
    char why[TL_API_REASON_MAX];
};

static struct tl_buf part(struct tl_node *node, uint32_t number)
{
    static_assert(TL_NOTES_BYTES_MAX <= TL_API_PAGE_BYTES, "notes fit where a page does");
    return tl_buf(node->scratch2 + (size_t)number * TL_API_PAGE_BYTES, TL_API_PAGE_BYTES);
}

/* ---- one leaf ---- */

static enum tl_status take_notes(struct feed *f, uint64_t leaf)
{
    struct tl_buf room = part(f->node, 2);
    enum tl_status st;

    if (leaf < f->notes.end)
        return TL_OK;
    f->work += WORK_ONE;
    st = tl_chain_notes(f->node->chain, leaf, &f->notes);
    if (st == TL_ERR_NOT_FOUND) {
        st = tl_notes_past_want(f->node, leaf, f->notes.first, f->why);
        f->notes = (struct tl_notes){0};
    }
    if (st != TL_OK)
        return st;
    tl_buf_put(&room, f->notes.each.ptr, f->notes.each.len);
    f->notes.each = tl_buf_bytes(&room);
    return TL_OK;
}

/* The record of a case as it is, unless it stands there already; empty for who is no party now. */
static enum tl_status add_case(struct feed *f, const struct tl_id *id)
{
    struct tl_state_key key = tl_key_case(id);
    struct tl_case_item item = {.case_id = *id};
    struct tl_case c;
    enum tl_status st;

    for (uint32_t i = f->page.cases.count; i-- > 0;) {
        if (memcmp(f->touched[i].b, id->b, sizeof id->b) == 0)
            return TL_OK;
    }
    st = tl_overlay_get(tl_chain_state(f->node->chain), tl_state_key_bytes(&key), &item.value);
    if (st == TL_OK)
        st = tl_case_decode(&c, item.value);
    if (st != TL_OK)
        return st == TL_ERR_NOT_FOUND ? TL_ERR_CORRUPT : st;
    if (!tl_access_party(&f->author, &c))
        item.value = TL_BYTES_NONE;
    if (f->cases.len + item.value.len + 64 > f->cases.cap)
        return TL_ERR_LIMIT;
    f->touched[f->page.cases.count] = *id;
    tl_list_add(&f->page.cases, &f->cases, &tl_case_item_record, &item);
    return TL_OK;
}

/* How far to read ahead: a key that got many leaves in a row will get several times as many more,
 * until its page is full. */
static uint64_t wanted_end(const struct feed *f, uint64_t index)
{
    const uint32_t likely = 1u + (f->in_a_row < SURE_FROM ? f->in_a_row : 16u * f->in_a_row);
    const uint32_t left = f->limit - f->page.leaves.count;
    const uint32_t count = likely < left ? likely : left;

    return f->end - index > count ? index + count : f->end;
}

/* The cases of the leaves that the reader has just read ahead. */
static void expect_cases(const struct feed *f)
{
    const struct tl_leaf_reader *r = &f->reader;
    struct tl_id id;

    for (uint32_t i = 0; i < r->count; i++) {
        if (tl_leaf_case(tl_bytes(r->bytes + r->at[i], r->at[i + 1] - r->at[i]), &id) == TL_OK)
            tl_state_expect(tl_chain_state(f->node->chain), tl_key_case(&id));
    }
}

/* TL_ERR_LIMIT: it is for the next page. */
static enum tl_status add_leaf(struct feed *f, uint64_t index, const struct tl_leaf_note *note)
{
    struct tl_feed_leaf item = {.index = index,
                                .height = f->notes.height,
                                .time_ms = f->notes.time_ms,
                                .author = note->author};
    struct tl_id id = {{0}};
    enum tl_status st =
        tl_leaf_reader_get(&f->reader, f->node->chain, index, wanted_end(f, index), &item.leaf);

    if (st == TL_OK && f->leaves.len + item.leaf.len + TL_STOOD_BYTES_MAX + 64 > f->leaves.cap)
        return TL_ERR_LIMIT;
    if (st == TL_OK && index == f->reader.first &&
        tl_overlay_takes_hints(tl_chain_state(f->node->chain), f->reader.count))
        expect_cases(f);
    if (st == TL_OK && note->parties != 0)
        st = tl_leaf_case(item.leaf, &id);
    if (st == TL_OK && !tl_id_is_zero(&id)) {
        st = tl_chain_stood(f->node->chain, &f->notes, index, &f->stood, &item.stood);
        if (st == TL_OK)
            st = add_case(f, &id);
    }
    if (st == TL_OK)
        tl_list_add(&f->page.leaves, &f->leaves, &tl_feed_leaf_record, &item);
    return st;
}

static enum tl_status look_at(struct feed *f, uint64_t index)
{
    struct tl_leaf_note note;
    enum tl_status st = take_notes(f, index);

    if (st != TL_OK)
        return st;
    note = tl_note_at(&f->notes, index);
    f->work += note.parties == 0 ? WORK_ONE : 1u;
    st = tl_leaf_feeds(f->node, &f->author, index, &note);
    if (st == TL_ERR_DENIED) {
        f->in_a_row /= 2;
        return TL_OK;
    }
    if (st == TL_OK)
        st = add_leaf(f, index, &note);
    f->in_a_row++;
    return st;
}

/* ---- a page ---- */

static bool could_write(struct tl_node *node, uint32_t member, uint64_t number)
{
    struct tl_epoch epoch;
    struct tl_bytes plan;
    const char *why;

    tl_epoch_first(&epoch, &node->genesis);
    if (number > 0 && (tl_chain_plan(node->chain, number, &plan) != TL_OK ||
                       tl_epoch_decode(&epoch, plan, &why) != TL_OK))
        return true;
    return member < epoch.genesis.members.count && (tl_epoch_silent(&epoch) >> member & 1u) == 0;
}

/* A member that could not yet write was a party to nothing, so the missing blocks have no leaf of
 * its cases. */
static bool joined_after_missing(const struct feed *f)
{
    struct tl_chain *chain = f->node->chain;
    const uint64_t first = tl_chain_kept(chain)->height;
    struct tl_header header;
    struct tl_seal seal;

    if ((f->author.rights & TL_RIGHT_AUDIT) != 0 ||
        (tl_chain_header(chain, first - 1u, &seal) != TL_OK &&
         tl_chain_header(chain, first, &seal) != TL_OK) ||
        tl_header_decode(&header, seal.header) != TL_OK)
        return false;
    for (uint64_t number = 0; number <= header.epoch; number++)
        if (could_write(f->node, f->author.member, number))
            return false;
    return true;
}

static enum tl_status fill(struct feed *f)
{
    enum tl_status st = TL_OK;

    if (f->page.next < tl_chain_kept(f->node->chain)->leaf && joined_after_missing(f))
        f->page.next = tl_chain_kept(f->node->chain)->leaf;
    if (f->page.next < tl_chain_kept(f->node->chain)->leaf) {
        (void)tl_report_pruned(f->node, f->why);
        return TL_ERR_PRUNED;
    }
    while (f->page.next < f->end && f->page.leaves.count < f->limit && f->work < WORK_MAX) {
        st = look_at(f, f->page.next);
        if (st != TL_OK)
            break;
        f->page.next++;
    }
    /* What comes after a page's leaves is the next one's affair. */
    return f->page.leaves.count != 0 ? TL_OK : st;
}

static enum tl_status open_feed(struct feed *f, struct tl_node *node, struct tl_verify_job *check,
                                struct tl_feed_query *query)
{
    const struct tl_tip *tip = tl_chain_tip(node->chain);
    enum tl_status st = tl_record_decode(&tl_feed_query_record, query, check->request.body);

    *f = (struct feed){.node = node, .end = tip->log_size, .leaves = part(node, 0)};
    f->cases = part(node, 1);
    if (st == TL_OK)
        st = tl_access_author(node, &check->request.key, &f->author);
    if (st == TL_OK && (f->author.rights & tl_method_rights(TL_METHOD_FEED)) == 0)
        st = TL_ERR_DENIED;
    /* A sole member has no secrets from itself, and its keys share one reporting database. */
    if (node->epoch.genesis.members.count == 1)
        f->author.rights |= TL_RIGHT_AUDIT;
    if (check->feed_until_ms == 0) {
        check->feed_from = query->from;
        check->feed_until_ms = tl_clock_mono_ms() + query->wait_ms;
    }
    f->limit = query->limit == 0 ? TL_FEED_LEAVES_MAX : query->limit;
    f->page.next = check->feed_from;
    f->page.height = tip->height;
    f->page.log_size = tip->log_size;
    return st;
}

/* ---- waiting ---- */

static bool has_seat(const struct tl_node *node, const struct tl_pubkey *key)
{
    uint32_t own = 0;

    for (uint32_t i = 0; i < node->followers; i++)
        own += memcmp(node->follower[i]->request.key.b, key->b, sizeof key->b) == 0;
    return node->followers < TL_NODE_FOLLOWERS && own < TL_NODE_FOLLOWERS_OF_KEY &&
           tl_requests_room(node);
}

static void refuse(struct tl_node *node, const struct tl_verify_job *check, enum tl_status st,
                   const char *why)
{
    struct tl_reply reply = {
        .nonce = check->request.nonce, .status = (uint8_t)st, .reason = tl_bytes_str(why)};

    if (st == TL_ERR_FULL)
        reply.retry_ms = 10 * TL_API_RETRY_MS;
    tl_answer(node, check->mail->number, &reply);
}

static void give_page(struct tl_node *node, const struct tl_verify_job *check, const struct feed *f)
{
    static const struct tl_id several = {{0}};
    struct tl_reply reply = {.nonce = check->request.nonce};
    struct tl_buf body = tl_buf(node->answer, TL_API_BYTES_MAX);

    tl_record_write(&tl_feed_page_record, &f->page, &body);
    TL_CHECK(!body.full);
    reply.body = tl_buf_bytes(&body);
    if (f->page.leaves.count != 0)
        tl_access_note(node, &check->request, &f->author, &several, TL_OK);
    tl_answer(node, check->mail->number, &reply);
}

bool tl_feed_answer(struct tl_node *node, struct tl_verify_job *check)
{
    struct tl_feed_query query;
    struct feed f;
    enum tl_status st = open_feed(&f, node, check, &query);

    if (st == TL_OK)
        st = fill(&f);
    if (st != TL_OK) {
        refuse(node, check, st, f.why[0] == '\0' ? tl_status_text(st) : f.why);
        return false;
    }
    check->feed_from = f.page.next;
    if (f.page.leaves.count != 0 || f.page.next < f.end ||
        tl_clock_mono_ms() >= check->feed_until_ms) {
        give_page(node, check, &f);
        return false;
    }
    if (!has_seat(node, &check->request.key)) {
        refuse(node, check, TL_ERR_FULL,
               "too many clients are waiting for new records; try again shortly");
        return false;
    }
    node->follower[node->followers++] = check;
    return true;
}

void tl_feed_wake(struct tl_node *node)
{
    uint64_t size = tl_chain_tip(node->chain)->log_size;
    uint64_t now_ms = node->followers == 0 ? 0 : tl_clock_mono_ms();

    for (uint32_t i = node->followers; i-- > 0;) {
        struct tl_verify_job *check = node->follower[i];

        if (size == node->fed_size && now_ms < check->feed_until_ms)
            continue;
        node->follower[i] = node->follower[--node->followers];
        if (tl_turns_add(&node->turns, &check->request.key, check->author.member, check))
            continue;
        refuse(node, check, TL_ERR_FULL, "too many requests are queued; try again shortly");
        tl_verify_free(check);
    }
    node->fed_size = size;
}
