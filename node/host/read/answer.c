/* Questions about the ledger: each encodes its answer's body or says why not. */
#include "inside.h"

#include "tl/books.h"
#include "tl/bureau_view.h"
#include "tl/case_receipt.h"
#include "tl/leaf_reader.h"
#include "tl/log.h"
#include "tl/receipt.h"

#include <string.h>

static enum tl_status blob(struct tl_buf *out, struct tl_bytes bytes)
{
    struct tl_blob body = {bytes};

    tl_record_write(&tl_blob_record, &body, out);
    return TL_OK;
}

/* ---- cases ---- */

static enum tl_status prove(const struct tl_readable *ledger, struct tl_case_reply *r,
                            struct tl_buf *room)
{
    struct tl_state_receipt receipt;
    struct tl_final final;
    enum tl_status st = tl_state_receipt_make(ledger->chain, r->key, NULL, room);

    if (st == TL_OK)
        st = tl_record_decode(&tl_state_receipt_record, &receipt, tl_buf_bytes(room));
    if (st != TL_OK || !tl_list_next(&receipt.final, &tl_final_record, &final))
        return st == TL_OK ? TL_ERR_NOT_FOUND : st;
    r->value = receipt.value;
    r->bits = receipt.bits;
    r->bucket = receipt.bucket;
    r->path = receipt.path;
    r->header = final.header;
    r->cert = final.cert;
    return TL_OK;
}

static bool is_bureau(const struct tl_readable *ledger, const struct tl_asking *asking)
{
    return tl_reads_as_bureau(ledger->rules, asking->author);
}

/* A proof would have the whole record. */
static enum tl_status case_for_bureau(const struct tl_readable *ledger,
                                      const struct tl_case_query *q, struct tl_case_reply *r,
                                      struct tl_buf *room)
{
    struct tl_case c;
    const enum tl_status st =
        q->proof ? TL_ERR_DENIED : tl_case_load(&c, tl_chain_state(ledger->chain), &q->case_id);

    if (st != TL_OK)
        return st;
    tl_bureau_case(&c);
    tl_record_write(&tl_case_record, &c, room);
    r->value = tl_buf_bytes(room);
    return TL_OK;
}

static enum tl_status one_case(const struct tl_readable *ledger, const struct tl_asking *asking,
                               struct tl_buf *out)
{
    struct tl_buf room = tl_buf(ledger->scratch2, TL_STATE_RECEIPT_BYTES_MAX);
    struct tl_case_reply r = {.height = tl_chain_tip(ledger->chain)->height};
    struct tl_case_query q;
    struct tl_state_key key;
    enum tl_status st = tl_record_decode(&tl_case_query_record, &q, asking->request->body);

    if (st != TL_OK)
        return st;
    key = tl_key_case(&q.case_id);
    r.key = tl_state_key_bytes(&key);
    if (is_bureau(ledger, asking))
        st = case_for_bureau(ledger, &q, &r, &room);
    else if (q.proof)
        st = prove(ledger, &r, &room);
    else
        st = tl_overlay_get(tl_chain_state(ledger->chain), r.key, &r.value);
    if (st != TL_OK)
        return st;
    tl_record_write(&tl_case_reply_record, &r, out);
    return TL_OK;
}

/* A scan that finds little does not keep the loop from everybody else: so many cases
 * are looked at for one page, which then says where to go on. */
#define SCAN_CASES 16384u

struct scan {
    const struct tl_author *author;
    uint32_t seen;
    struct tl_scan_query query;
    uint32_t limit;
    int32_t today;
    struct tl_buf buf;
    struct tl_case_page page;
};

static bool money_fits(const struct tl_scan_query *q, const struct tl_case *c, int32_t today)
{
    int64_t owed = tl_case_owed(c, today);

    return owed >= q->owed_min && owed <= q->owed_max;
}

static bool dates_fit(const struct tl_scan_query *q, const struct tl_case *c, int32_t today)
{
    int64_t days = 0;

    if (c->opened_on < q->opened_from || c->opened_on > q->opened_to)
        return false;
    if (!tl_case_feature(c, TL_FEATURE_DAYS_PAST_DUE, today, &days))
        days = 0;
    return days >= q->past_due_min && days <= q->past_due_max;
}

static bool selects(const struct scan *s, struct tl_bytes value)
{
    const struct tl_scan_query *q = &s->query;
    struct tl_case c;

    if (tl_case_decode(&c, value) != TL_OK || !tl_access_party(s->author, &c))
        return false;
    if (q->stages != 0 && (q->stages & tl_stage_bit((enum tl_stage)c.stage)) == 0)
        return false;
    return (q->holder == UINT8_MAX || q->holder == c.holder) && money_fits(q, &c, s->today) &&
           dates_fit(q, &c, s->today);
}

static bool visit_case(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct scan *s = context;
    struct tl_case_item item = {.value = value};

    if (key.len != 1 + TL_ID_BYTES)
        return true;
    if (s->seen == SCAN_CASES || s->page.cases.count >= s->limit ||
        s->buf.len + value.len + 64 > s->buf.cap) {
        s->page.more = true;
        return false;
    }
    memcpy(item.case_id.b, key.ptr + 1, TL_ID_BYTES);
    s->page.next = item.case_id;
    s->seen++;
    if (selects(s, value))
        tl_list_add(&s->page.cases, &s->buf, &tl_case_item_record, &item);
    return true;
}

/* The first key after the one of `after`. */
static struct tl_state_key key_after(const struct tl_id *after)
{
    struct tl_state_key key = tl_key_case(after);

    if (!tl_id_is_zero(after))
        key.b[key.len++] = 0;
    return key;
}

static enum tl_status scan(const struct tl_readable *ledger, const struct tl_asking *asking,
                           struct tl_buf *out)
{
    struct scan s = {.author = asking->author, .buf = query_list(ledger)};
    struct tl_state_key from;
    struct tl_clock clock;
    uint8_t end = TL_STATE_CASE + 1;
    enum tl_status st = tl_record_decode(&tl_scan_query_record, &s.query, asking->request->body);

    if (st == TL_OK)
        st = tl_clock_load(&clock, tl_chain_state(ledger->chain), ledger->genesis);
    if (st != TL_OK)
        return st;
    s.today = clock.closed_on;
    s.limit = query_limit(s.query.limit);
    s.page.height = tl_chain_tip(ledger->chain)->height;
    from = key_after(&s.query.after);
    if (!is_bureau(ledger, asking))
        st = tl_overlay_scan(tl_chain_state(ledger->chain), tl_state_key_bytes(&from),
                             tl_bytes(&end, 1), visit_case, &s);
    if (st == TL_OK)
        tl_record_write(&tl_case_page_record, &s.page, out);
    return st;
}

static enum tl_status refs(const struct tl_readable *ledger, const struct tl_asking *asking,
                           struct tl_buf *out)
{
    struct tl_buf buf = query_list(ledger);
    struct tl_refs_reply reply = {0};
    struct tl_refs_query q;
    struct tl_case_id asked;
    enum tl_status st = tl_record_decode(&tl_refs_query_record, &q, asking->request->body);

    for (struct tl_list ahead = q.cases; tl_list_next(&ahead, &tl_case_id_record, &asked);)
        tl_state_expect(tl_chain_state(ledger->chain), tl_key_case(&asked.case_id));
    while (st == TL_OK && tl_list_next(&q.cases, &tl_case_id_record, &asked)) {
        struct tl_case_refs item = {.case_id = asked.case_id};
        struct tl_case c;
        enum tl_status found = tl_case_load(&c, tl_chain_state(ledger->chain), &asked.case_id);

        if (found == TL_OK && tl_access_party(asking->author, &c) && !is_bureau(ledger, asking))
            item.refs = c.refs;
        else if (found != TL_OK && found != TL_ERR_NOT_FOUND)
            return found;
        if (buf.len + item.refs.len + 64 > buf.cap)
            break;
        tl_list_add(&reply.cases, &buf, &tl_case_refs_record, &item);
    }
    if (st == TL_OK)
        tl_record_write(&tl_refs_reply_record, &reply, out);
    return st;
}

/* ---- leaves ---- */

/* The leaf of the case before `leaf`; TL_LEAF_NONE when there is none. */
static enum tl_status leaf_before(const struct tl_readable *ledger, uint64_t leaf, uint64_t *before)
{
    struct tl_state_key key = tl_key_history(leaf);
    struct tl_bytes value;
    enum tl_status st =
        tl_overlay_get(tl_chain_state(ledger->chain), tl_state_key_bytes(&key), &value);

    if (st == TL_OK && value.len != 8)
        return TL_ERR_CORRUPT;
    if (st == TL_OK)
        *before = tl_get_u64be(value.ptr);
    return st;
}

static enum tl_status add_leaf(const struct tl_readable *ledger, uint64_t index,
                               struct tl_leaf_page *page, struct tl_buf *buf)
{
    struct tl_leaf_item item = {.index = index};
    enum tl_status st = tl_chain_leaf(ledger->chain, index, &item.leaf);

    if (st != TL_OK)
        return st;
    if (buf->len + item.leaf.len + 64 > buf->cap)
        return TL_ERR_LIMIT;
    tl_list_add(&page->leaves, buf, &tl_leaf_item_record, &item);
    return TL_OK;
}

static enum tl_status history(const struct tl_readable *ledger, const struct tl_asking *asking,
                              struct tl_buf *out)
{
    struct tl_buf buf = query_list(ledger);
    struct tl_leaf_page page = {0};
    struct tl_history_query q;
    struct tl_case c;
    uint64_t at;
    enum tl_status st = tl_record_decode(&tl_history_query_record, &q, asking->request->body);

    if (st == TL_OK)
        st = tl_case_load(&c, tl_chain_state(ledger->chain), &q.case_id);
    if (st != TL_OK)
        return st;
    at = q.from == UINT64_MAX ? c.last_leaf : q.from;
    while (at != TL_LEAF_NONE && page.leaves.count < query_limit(q.limit)) {
        st = is_bureau(ledger, asking) ? tl_bureau_sees(ledger, asking->author->member, at) : TL_OK;
        if (st == TL_OK)
            st = add_leaf(ledger, at, &page, &buf);
        if (st == TL_OK || st == TL_ERR_DENIED)
            st = leaf_before(ledger, at, &at);
        if (st == TL_ERR_LIMIT || (st == TL_ERR_PRUNED && page.leaves.count != 0))
            break;
        if (st != TL_OK)
            return st;
    }
    page.more = at != TL_LEAF_NONE;
    page.next = page.more ? at : 0;
    tl_record_write(&tl_leaf_page_record, &page, out);
    return TL_OK;
}

static enum tl_status one_leaf(const struct tl_readable *ledger, struct tl_bytes body,
                               struct tl_buf *out)
{
    struct tl_leaf_item item;
    struct tl_leaf_query q;
    enum tl_status st = tl_record_decode(&tl_leaf_query_record, &q, body);

    if (st != TL_OK)
        return st;
    item.index = q.index;
    st = tl_chain_leaf(ledger->chain, q.index, &item.leaf);
    if (st == TL_OK)
        tl_record_write(&tl_leaf_item_record, &item, out);
    return st;
}

static enum tl_status receipt(const struct tl_readable *ledger, struct tl_bytes body,
                              struct tl_buf *out)
{
    struct tl_buf room = tl_buf(ledger->scratch2, TL_RECEIPT_BYTES_MAX);
    struct tl_leaf_query q;
    enum tl_status st = tl_record_decode(&tl_leaf_query_record, &q, body);

    if (st == TL_OK)
        st = tl_receipt_make(ledger->chain, q.index, &room);
    return st == TL_OK ? blob(out, tl_buf_bytes(&room)) : st;
}

static enum tl_status case_receipt(const struct tl_readable *ledger, struct tl_bytes body,
                                   struct tl_buf *out)
{
    struct tl_buf scratch = tl_buf(ledger->scratch, ledger->scratch_bytes);
    struct tl_buf room = tl_buf(ledger->scratch2, TL_CASE_RECEIPT_BYTES_MAX);
    struct tl_case_question question = {0};
    struct tl_case_claim_query q;
    enum tl_status st = tl_record_decode(&tl_case_claim_query_record, &q, body);

    if (st != TL_OK)
        return st;
    question.claim = (enum tl_claim)q.claim;
    question.absent = q.absent;
    question.case_id = q.case_id;
    st = tl_case_receipt_make(ledger->chain, &question, &scratch, &room);
    return st == TL_OK ? blob(out, tl_buf_bytes(&room)) : st;
}

/* ---- blocks ---- */

/* The decisions among a block's leaves, each behind its length. */
static enum tl_status add_decisions(const struct tl_readable *ledger, uint64_t from, uint64_t to,
                                    struct tl_buf *out)
{
    struct tl_leaf_reader reader;

    tl_leaf_reader_init(&reader);
    for (uint64_t index = from; index < to; index++) {
        struct tl_bytes bytes;
        struct tl_leaf leaf;
        uint8_t len[4];
        enum tl_status st = tl_leaf_reader_get(&reader, ledger->chain, index, to, &bytes);

        if (st == TL_OK)
            st = tl_record_decode(&tl_leaf_record, &leaf, bytes);
        if (st != TL_OK)
            return st;
        if (leaf.kind != TL_LEAF_DECISION)
            continue;
        tl_put_u32be(len, (uint32_t)bytes.len);
        tl_buf_put(out, len, sizeof len);
        tl_buf_put(out, bytes.ptr, bytes.len);
    }
    return out->full ? TL_ERR_LIMIT : TL_OK;
}

static enum tl_status log_size_at(const struct tl_readable *ledger, uint64_t height, uint64_t *size)
{
    struct tl_header header;
    struct tl_seal found;
    enum tl_status st;

    *size = 0;
    if (height == 0)
        return TL_OK;
    st = tl_chain_header(ledger->chain, height, &found);
    if (st == TL_OK)
        st = tl_header_decode(&header, found.header);
    if (st == TL_OK)
        *size = header.log_size;
    return st;
}

/* Copies what is read, which is borrowed until the next read, behind what is there. */
static struct tl_bytes copy(struct tl_buf *room, struct tl_bytes bytes)
{
    size_t at = room->len;

    tl_buf_put(room, bytes.ptr, bytes.len);
    return tl_bytes(room->ptr + at, room->len - at);
}

/* Each read borrows until the next one, so everything is copied as it comes. */
static enum tl_status add_item(const struct tl_readable *ledger, uint64_t height,
                               struct tl_block_page *page, struct tl_buf *list)
{
    struct tl_buf room = tl_buf(ledger->scratch, ledger->scratch_bytes);
    struct tl_block_item item = {.height = height};
    struct tl_buf leaves;
    uint64_t from;
    uint64_t to;
    uint64_t at;
    enum tl_status st = log_size_at(ledger, height - 1, &from);

    if (st == TL_OK)
        st = log_size_at(ledger, height, &to);
    if (st == TL_OK)
        st = tl_chain_block(ledger->chain, height, &item.block);
    if (st != TL_OK)
        return st;
    item.block = copy(&room, item.block);
    st = tl_chain_seal_of(ledger->chain, height, &item.seal);
    if (st != TL_OK && st != TL_ERR_NOT_FOUND)
        return st;
    item.seal = copy(&room, item.seal);
    leaves = tl_buf(room.ptr + room.len, room.cap - room.len);
    st = add_decisions(ledger, from, to, &leaves);
    item.decisions = tl_buf_bytes(&leaves);
    if (tl_chain_cert(ledger->chain, height, &at, &item.cert) != TL_OK || at != height)
        item.cert = TL_BYTES_NONE;
    if (page->blocks.count > 0 &&
        list->len + item.block.len + item.decisions.len > TL_API_PAGE_BYTES)
        return TL_ERR_LIMIT;
    if (st == TL_OK)
        tl_list_add(&page->blocks, list, &tl_block_item_record, &item);
    return st;
}

/* What its certificate is for: the block's own header, or that of a repetition. */
static enum tl_status add_header(const struct tl_readable *ledger, uint64_t height,
                                 struct tl_block_page *page, struct tl_buf *list)
{
    struct tl_buf room = tl_buf(ledger->scratch, ledger->scratch_bytes);
    struct tl_block_item item = {.height = height};
    struct tl_seal own;
    uint64_t at;
    enum tl_status st = tl_chain_seal_of(ledger->chain, height, &item.seal);

    if (st == TL_OK) {
        item.seal = copy(&room, item.seal);
    } else if (st == TL_ERR_NOT_FOUND) {
        st = tl_chain_header(ledger->chain, height, &own);
        if (st == TL_OK)
            tl_record_write(&tl_seal_record, &own, &room);
        item.seal = tl_buf_bytes(&room);
    }
    if (st != TL_OK)
        return st;
    if (tl_chain_cert(ledger->chain, height, &at, &item.cert) != TL_OK || at != height)
        item.cert = TL_BYTES_NONE;
    item.cert = copy(&room, item.cert);
    if (list->len + room.len > TL_API_PAGE_BYTES)
        return TL_ERR_LIMIT;
    tl_list_add(&page->blocks, list, &tl_block_item_record, &item);
    return TL_OK;
}

static enum tl_status blocks(const struct tl_readable *ledger, struct tl_bytes body, bool whole,
                             struct tl_buf *out)
{
    struct tl_block_page page = {.tip = tl_chain_durable_height(ledger->chain)};
    struct tl_buf list = tl_buf(ledger->scratch2, ledger->scratch_bytes);
    struct tl_block_query q;
    enum tl_status st = tl_record_decode(&tl_block_query_record, &q, body);

    if (st != TL_OK)
        return st;
    for (uint64_t h = q.height == 0 ? 1 : q.height;
         h <= page.tip && page.blocks.count < query_limit(q.limit); h++) {
        st = whole ? add_item(ledger, h, &page, &list) : add_header(ledger, h, &page, &list);
        if (st == TL_ERR_LIMIT && page.blocks.count > 0)
            break;
        if (st != TL_OK)
            return st;
    }
    tl_record_write(&tl_block_page_record, &page, out);
    return TL_OK;
}

/* ---- state by prefix ---- */

struct pairs {
    uint32_t member; /* totals of this one only; UINT32_MAX: of all */
    struct tl_buf buf;
    struct tl_pair_list list;
};

static bool visit_pair(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct pairs *p = context;
    struct tl_pair pair = {key, value};

    if (p->member != UINT32_MAX && key.ptr[key.len - 1] != p->member)
        return true;
    if (p->list.pairs.count >= TL_API_PAGE_MAX ||
        p->buf.len + key.len + value.len + 16 > p->buf.cap)
        return false;
    tl_list_add(&p->list.pairs, &p->buf, &tl_pair_record, &pair);
    return true;
}

static enum tl_status pairs(const struct tl_readable *ledger, uint8_t prefix, uint32_t member,
                            struct tl_buf *out)
{
    struct pairs p = {.member = member, .buf = query_list(ledger)};
    uint8_t end = (uint8_t)(prefix + 1u);
    enum tl_status st = tl_overlay_scan(tl_chain_state(ledger->chain), tl_bytes(&prefix, 1),
                                        tl_bytes(&end, 1), visit_pair, &p);

    if (st == TL_OK)
        tl_record_write(&tl_pair_list_record, &p.list, out);
    return st;
}

static void add_waiting(void *host, struct tl_bytes key, struct tl_bytes body)
{
    (void)visit_pair(host, key, body);
}

/* What is on record of members that contradicted themselves, and what waits here. */
static enum tl_status evidence(const struct tl_readable *ledger, struct tl_buf *out)
{
    static const uint8_t from = TL_STATE_GUILT;
    static const uint8_t to = TL_STATE_GUILT + 1;
    struct pairs p = {.member = UINT32_MAX, .buf = query_list(ledger)};
    enum tl_status st = tl_overlay_scan(tl_chain_state(ledger->chain), tl_bytes(&from, 1),
                                        tl_bytes(&to, 1), visit_pair, &p);

    if (ledger->waiting_evidence != NULL)
        ledger->waiting_evidence(ledger->host, add_waiting, &p);
    if (st == TL_OK)
        tl_record_write(&tl_pair_list_record, &p.list, out);
    return st;
}

/* The ends of all epochs that are over, each with what came after. */
static enum tl_status epochs(const struct tl_readable *ledger, struct tl_buf *out)
{
    struct tl_buf one = tl_buf(ledger->scratch, ledger->scratch_bytes);
    struct tl_buf list = query_list(ledger);
    struct tl_buf all = tl_buf(ledger->scratch, ledger->scratch_bytes);
    struct tl_epoch_chain chain = {.chain_id = *ledger->chain_id};
    struct tl_blob blob;

    for (uint64_t number = 0; number < ledger->epoch; number++) {
        struct tl_epoch_link link;
        enum tl_status st;

        one.len = 0;
        st = tl_chain_epoch_link(ledger->chain, number, &one);
        if (st != TL_OK)
            return st;
        if (tl_record_decode(&tl_epoch_link_record, &link, tl_buf_bytes(&one)) != TL_OK)
            return TL_ERR_CORRUPT;
        tl_list_add(&chain.links, &list, &tl_epoch_link_record, &link);
    }
    tl_record_write(&tl_epoch_chain_record, &chain, &all);
    if (list.full || all.full)
        return TL_ERR_LIMIT;
    blob.bytes = tl_buf_bytes(&all);
    tl_record_write(&tl_blob_record, &blob, out);
    return TL_OK;
}

/* Amounts of one member, unless the key sees all. */
static enum tl_status totals(const struct tl_readable *ledger, const struct tl_author *author,
                             struct tl_buf *out)
{
    bool all = (author->rights & TL_RIGHT_AUDIT) != 0;

    return pairs(ledger, TL_STATE_LEDGER, all ? UINT32_MAX : author->member, out);
}

static enum tl_status feed(const struct tl_readable *ledger, const struct tl_asking *asking,
                           struct tl_buf *out)
{
    struct tl_feed_query query;
    struct tl_feed_page page;
    enum tl_status st = tl_record_decode(&tl_feed_query_record, &query, asking->request->body);

    if (st == TL_OK)
        st = tl_readable_feed(ledger, asking->author, &query, &page);
    if (st == TL_OK)
        tl_record_write(&tl_feed_page_record, &page, out);
    return st;
}

enum tl_status tl_readable_answer(const struct tl_readable *ledger, const struct tl_asking *asking,
                                  struct tl_buf *out)
{
    const struct tl_request *request = asking->request;

    switch (request->method) {
    case TL_METHOD_GENESIS:
        return blob(out, ledger->genesis_file);
    case TL_METHOD_CASE:
        return one_case(ledger, asking, out);
    case TL_METHOD_HISTORY:
        return history(ledger, asking, out);
    case TL_METHOD_SCAN:
        return scan(ledger, asking, out);
    case TL_METHOD_REFS:
        return refs(ledger, asking, out);
    case TL_METHOD_LEAF:
        return one_leaf(ledger, request->body, out);
    case TL_METHOD_RECEIPT:
        return receipt(ledger, request->body, out);
    case TL_METHOD_CASE_RECEIPT:
        return case_receipt(ledger, request->body, out);
    case TL_METHOD_HEADER:
    case TL_METHOD_BLOCK:
        return blocks(ledger, request->body, request->method == TL_METHOD_BLOCK, out);
    case TL_METHOD_TOTALS:
        return totals(ledger, asking->author, out);
    case TL_METHOD_POLICIES:
        return tl_query_policies(ledger, request->body, out);
    case TL_METHOD_EPOCHS:
        return epochs(ledger, out);
    case TL_METHOD_MOTIONS:
        return pairs(ledger, TL_STATE_MOTION, UINT32_MAX, out);
    case TL_METHOD_EVIDENCE:
        return evidence(ledger, out);
    case TL_METHOD_ERASURES:
        return tl_query_erasures(ledger, asking, out);
    case TL_METHOD_RECOVERIES:
        return tl_query_recoveries(ledger, asking, out);
    case TL_METHOD_STATEMENTS:
        return tl_query_statements(ledger, asking, out);
    case TL_METHOD_FEED:
        return feed(ledger, asking, out);
    default:
        return TL_ERR_USAGE;
    }
}
