/* A page of FEED: final leaves in order, those that a key's member may see.
 *
 * The ledger's own notes (notes.h) say who was a party to a case when a leaf was written, so most
 * leaves of others are passed over without being read.  A page ends when it is full, at the end of
 * the log, or when much was passed over in vain: it then says where to go on. */
#include "inside.h"

#include "tl/bureau_view.h"
#include "tl/leaf_reader.h"

#include <string.h>

/* What looking on costs, until others have their turn: a note 1, a block's notes or a leaf 64. */
#define WORK_MAX 131072u
#define WORK_ONE 64u
/* More leaves in a row than one entry and its decisions. */
#define SURE_FROM 15u

struct feed {
    const struct tl_readable *ledger;
    const struct tl_author *author;
    bool bureau;  /* tl_reads_as_bureau */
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
};

static struct tl_buf part(const struct tl_readable *ledger, uint32_t number)
{
    static_assert(TL_NOTES_BYTES_MAX <= TL_API_PAGE_BYTES, "notes fit where a page does");
    return tl_buf(ledger->scratch2 + (size_t)number * TL_API_PAGE_BYTES, TL_API_PAGE_BYTES);
}

/* ---- one leaf ---- */

static enum tl_status take_notes(struct feed *f, uint64_t leaf)
{
    struct tl_buf room = part(f->ledger, 2);
    enum tl_status st;

    if (leaf < f->notes.end)
        return TL_OK;
    f->work += WORK_ONE;
    st = tl_chain_notes(f->ledger->chain, leaf, &f->notes);
    if (st == TL_ERR_NOT_FOUND) {
        st = f->ledger->lacks_notes == NULL
                 ? TL_ERR_CORRUPT
                 : f->ledger->lacks_notes(f->ledger->host, leaf, f->notes.first);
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
    st = tl_overlay_get(tl_chain_state(f->ledger->chain), tl_state_key_bytes(&key), &item.value);
    if (st == TL_OK)
        st = tl_case_decode(&c, item.value);
    if (st != TL_OK)
        return st == TL_ERR_NOT_FOUND ? TL_ERR_CORRUPT : st;
    if (f->bureau || !tl_access_party(f->author, &c))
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
            tl_state_expect(tl_chain_state(f->ledger->chain), tl_key_case(&id));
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
        tl_leaf_reader_get(&f->reader, f->ledger->chain, index, wanted_end(f, index), &item.leaf);

    if (st == TL_OK && f->leaves.len + item.leaf.len + TL_STOOD_BYTES_MAX + 64 > f->leaves.cap)
        return TL_ERR_LIMIT;
    if (st == TL_OK && index == f->reader.first &&
        tl_overlay_takes_hints(tl_chain_state(f->ledger->chain), f->reader.count))
        expect_cases(f);
    if (st == TL_OK && note->parties != 0)
        st = tl_leaf_case(item.leaf, &id);
    if (st == TL_OK && !tl_id_is_zero(&id)) {
        if (!f->bureau)
            st = tl_chain_stood(f->ledger->chain, &f->notes, index, &f->stood, &item.stood);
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
    if (f->ledger->feeds != NULL)
        st = f->ledger->feeds(f->ledger->host, f->author, index, &note);
    if (st == TL_OK && f->bureau && note.parties != 0) {
        f->work += WORK_ONE;
        st = tl_bureau_sees(f->ledger, f->author->member, index);
    }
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

enum tl_status tl_readable_feed(const struct tl_readable *ledger, const struct tl_author *author,
                                const struct tl_feed_query *query, struct tl_feed_page *page)
{
    const struct tl_tip *tip = tl_chain_tip(ledger->chain);
    struct feed f = {
        .ledger = ledger,
        .author = author,
        .bureau = tl_reads_as_bureau(ledger->rules, author),
        .end = tip->log_size,
        .limit = query->limit == 0 ? TL_FEED_LEAVES_MAX : query->limit,
        .leaves = part(ledger, 0),
        .cases = part(ledger, 1),
        .page = {.next = query->from, .height = tip->height, .log_size = tip->log_size}};
    enum tl_status st = TL_OK;

    while (f.page.next < f.end && f.page.leaves.count < f.limit && f.work < WORK_MAX) {
        st = look_at(&f, f.page.next);
        if (st != TL_OK)
            break;
        f.page.next++;
    }
    *page = f.page;
    /* What comes after a page's leaves is the next one's affair. */
    return f.page.leaves.count != 0 ? TL_OK : st;
}
