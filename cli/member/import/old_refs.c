/* Reads a case's references from its history, the newest leaf first. */
#include "old_refs.h"

#include "tl/case.h"
#include "tl/replay.h"

#include "base/mem.h"
#include "client/requests.h"

TL_ORDER(by_number, uint64_t, TL_COMPARE(*a, *b));

struct refs_walk {
    struct tl_old_refs *refs;
    struct tl_old_refs undone; /* by entries that the walk has passed; not sorted */
    uint32_t member;
    /* An entry's decisions follow it, so the walk meets them first. */
    uint64_t without_effect;
    uint64_t flagged;
};

static uint64_t ref_of(const struct refs_walk *w, uint16_t type, struct tl_bytes ext_ref)
{
    uint8_t ref[TL_CASE_REF_BYTES];

    tl_case_ref(ref, w->member, type, ext_ref);
    return tl_get_u64be(ref);
}

static void decision_see(struct refs_walk *w, const struct tl_decision *decision)
{
    struct tl_list inputs = decision->inputs;
    struct tl_input cause;

    if (!tl_list_next(&inputs, &tl_input_record, &cause))
        return;
    if (decision->type == TL_DECISION_DENIED || decision->type == TL_DECISION_DEFERRED ||
        decision->type == TL_DECISION_DUPLICATE)
        w->without_effect = cause.leaf;
    else if (decision->type == TL_DECISION_VIOLATION)
        w->flagged = cause.leaf;
}

/* A reversal that came before its payment is flagged, and may be sent again. */
static void entry_see(struct refs_walk *w, struct tl_bytes bytes, uint64_t leaf)
{
    struct tl_entry entry;
    union tl_body body;
    uint64_t ref;

    if (leaf == w->without_effect || tl_entry_decode(&entry, &body, NULL, bytes) != TL_OK ||
        (leaf == w->flagged && entry.type == TL_ENTRY_PAYMENT_REVERSAL))
        return;
    if (entry.type == TL_ENTRY_UNDO)
        TL_APPEND(w->undone.ref, w->undone.count, w->undone.cap,
                  ref_of(w, body.undo.about, body.undo.entry_ref));
    if (entry.ext_ref.len == 0)
        return;
    ref = ref_of(w, entry.type, entry.ext_ref);
    for (size_t i = 0; i < w->undone.count; i++)
        if (w->undone.ref[i] == ref)
            return;
    TL_APPEND(w->refs->ref, w->refs->count, w->refs->cap, ref);
}

static enum tl_status page_see(struct refs_walk *w, struct tl_list leaves, struct tl_why *why)
{
    struct tl_leaf_item item;

    while (tl_list_next(&leaves, &tl_leaf_item_record, &item)) {
        struct tl_decision decision;
        struct tl_leaf leaf;

        if (tl_record_decode(&tl_leaf_record, &leaf, item.leaf) != TL_OK)
            return tl_undecodable(NULL, why);
        if (leaf.kind == TL_LEAF_ENTRY)
            entry_see(w, leaf.bytes, item.index);
        else if (tl_record_decode(&tl_decision_record, &decision, leaf.bytes) == TL_OK)
            decision_see(w, &decision);
        else
            return tl_undecodable(NULL, why);
    }
    return TL_OK;
}

enum tl_status tl_old_refs_read(struct tl_old_refs *out, struct tl_client *client,
                                const struct tl_id *case_id, uint32_t member, struct tl_why *why)
{
    struct refs_walk w = {
        .refs = out, .member = member, .without_effect = UINT64_MAX, .flagged = UINT64_MAX};
    struct tl_history_query query = {
        .case_id = *case_id, .from = UINT64_MAX, .limit = TL_API_PAGE_MAX};
    struct tl_leaf_page page = {.more = true};
    enum tl_status status = TL_OK;

    *out = (struct tl_old_refs){0};
    while (page.more && status == TL_OK) {
        status = tl_ask_history(client, &query, &page, why);
        if (status == TL_OK)
            status = page_see(&w, page.leaves, why);
        query.from = page.next;
    }
    tl_old_refs_free(&w.undone);
    TL_SORT(out->ref, out->count, by_number);
    return status == TL_ERR_PRUNED || status == TL_ERR_DENIED ? tl_why_set(why, TL_OK, "%s", "")
                                                              : status;
}

bool tl_old_refs_have(const struct tl_old_refs *refs, uint64_t ref)
{
    return TL_FIND(refs->ref, refs->count, by_number, &ref) != NULL;
}

void tl_old_refs_free(struct tl_old_refs *refs)
{
    tl_mem_free(refs->ref);
    *refs = (struct tl_old_refs){0};
}
