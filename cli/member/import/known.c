/* Asks a node for the references of each case in a batch, and compares entries that are there. */
#include "private.h"

#include "tl/timeline.h"

#include "base/mem.h"
#include "base/tell.h"
#include "client/early.h"
#include "counterparts.h"
#include "old_refs.h"

#define CASES_PER_QUESTION 512u
#define ROW_BYTES          96u /* of a usual entry on a timeline */
/* A case that was full has fewer references again once entries are denied or undone. */
#define NEARLY_FULL   (TL_CASE_ENTRIES_MAX / 2u)
#define UNDO_ATTEMPTS 8u /* that are looked for */

struct by_case {
    const struct tl_batch *batch;
    uint32_t *index; /* of items, ordered by case */
    size_t *full;    /* the first item of each case that may have forgotten references */
    size_t fulls;
    size_t full_cap;
};

static int compare_cases(const struct tl_batch *batch, uint32_t a, uint32_t b)
{
    return memcmp(batch->item[a].case_id.b, batch->item[b].case_id.b, TL_ID_BYTES);
}

static bool holds_ref(struct tl_bytes refs, const uint8_t ref[TL_CASE_REF_BYTES])
{
    for (size_t at = 0; at + TL_CASE_REF_BYTES <= refs.len; at += TL_CASE_REF_BYTES)
        if (memcmp(refs.ptr + at, ref, TL_CASE_REF_BYTES) == 0)
            return true;
    return false;
}

/* The references that a member has on a case. */
struct seen {
    struct tl_bytes refs;
    uint32_t member;
    struct tl_old_refs old;
};

static bool has_seen(const struct seen *seen, uint16_t type, struct tl_bytes ext_ref)
{
    uint8_t ref[TL_CASE_REF_BYTES];

    tl_case_ref(ref, seen->member, type, ext_ref);
    return holds_ref(seen->refs, ref) || tl_old_refs_have(&seen->old, tl_get_u64be(ref));
}

static bool is_undone(const struct seen *seen, uint16_t type, const struct tl_counterpart_refs *of)
{
    for (unsigned attempt = 0; attempt < UNDO_ATTEMPTS; attempt++) {
        char ref[TL_EXT_REF_MAX + 16u];

        TL_FORMAT(ref, "%s%u", of->undo, attempt);
        if (has_seen(seen, tl_counterpart_type(type), tl_bytes_str(ref)))
            return true;
    }
    return false;
}

/* An item that a counterpart has undone gets its next reference. */
static bool is_known(struct tl_batch *batch, size_t index, const struct seen *seen)
{
    for (;;) {
        struct tl_counterpart_refs refs;
        struct tl_entry entry;

        if (tl_record_decode(&tl_entry_record, &entry, tl_batch_entry(batch, index)) != TL_OK)
            return false;
        if (!has_seen(seen, entry.type, entry.ext_ref)) {
            entry.ext_ref = tl_batch_other_ref(batch, index);
            if (entry.ext_ref.len == 0 || !has_seen(seen, entry.type, entry.ext_ref))
                return false;
        }
        if (tl_counterpart_type(entry.type) == 0)
            return true;
        refs = tl_counterpart_refs(&entry);
        if (!is_undone(seen, entry.type, &refs) ||
            !tl_batch_rename(batch, index, tl_bytes_str(refs.again)))
            return true;
    }
}

/* A case grows by a reference and a row of its timeline with each entry.  One with a full timeline
 * counts as the largest, because a backdated entry executes all of those rows again. */
static uint8_t kib_with(size_t entries)
{
    const size_t refs = entries < TL_TIMELINE_ROWS_MAX ? entries : TL_CASE_ENTRIES_MAX;
    const size_t rows = entries < TL_TIMELINE_ROWS_MAX ? entries : TL_TIMELINE_ROWS_MAX;

    return (uint8_t)((refs * TL_CASE_REF_BYTES + rows * ROW_BYTES) / 1024u);
}

/* Marks the items [from, to) of one case that the case has seen. */
static void mark_known(struct tl_batch *batch, const struct by_case *all, size_t from, size_t to,
                       const struct seen *seen)
{
    const size_t recorded = seen->refs.len / TL_CASE_REF_BYTES + seen->old.count;

    for (size_t i = from; i < to; i++) {
        struct tl_batch_item *item = &batch->item[all->index[i]];

        if (item->known != 0)
            continue;
        item->case_kib = kib_with(recorded + i - from);
        if ((item->by_facts == TL_MAP_ADDED && recorded > 0) ||
            is_known(batch, all->index[i], seen)) {
            item->known = TL_BATCH_ON_LEDGER;
            batch->known++;
        }
        item->reopens = item->known == 0 && item->type == TL_ENTRY_AGREEMENT && recorded > 0;
    }
}

static size_t case_end(const struct by_case *all, size_t from)
{
    size_t to = from + 1u;

    while (to < all->batch->count &&
           compare_cases(all->batch, all->index[from], all->index[to]) == 0)
        to++;
    return to;
}

/* A question about the cases of the items [from, to). */
struct refs_page {
    size_t from;
    size_t to;
    uint8_t memory[CASES_PER_QUESTION * (TL_ID_BYTES + 4u)];
    struct tl_refs_query query;
    struct tl_refs_reply reply;
    struct tl_early early;
};

static struct tl_exchange refs_exchange(struct refs_page *page)
{
    return (struct tl_exchange){TL_METHOD_REFS, &tl_refs_query_record, &page->query,
                                &tl_refs_reply_record, &page->reply};
}

static void refs_start(struct refs_page *page, struct tl_client *client, const struct by_case *all,
                       size_t from, size_t end)
{
    struct tl_buf buf = tl_buf(page->memory, sizeof page->memory);
    const struct tl_exchange exchange = refs_exchange(page);

    page->query = (struct tl_refs_query){0};
    page->from = page->to = from;
    for (; page->to < end && page->query.cases.count < CASES_PER_QUESTION;
         page->to = case_end(all, page->to))
        tl_list_add(&page->query.cases, &buf, &tl_case_id_record,
                    &(struct tl_case_id){all->batch->item[all->index[page->to]].case_id});
    if (page->from < page->to)
        tl_early_send(&page->early, client, &exchange);
}

/* The node may answer only about the first cases. */
static enum tl_status refs_take(struct refs_page *page, struct tl_client *client,
                                struct tl_batch *batch, struct by_case *all, uint32_t member,
                                struct tl_why *why)
{
    const struct tl_exchange exchange = refs_exchange(page);

    while (page->from < page->to) {
        struct tl_case_refs refs;
        const enum tl_status status = tl_early_take(&page->early, client, &exchange, why);

        if (status != TL_OK)
            return status;
        if (page->reply.cases.count == 0)
            return tl_why_set(why, TL_ERR_ENCODING, "the node's reply lists no case");
        while (page->from < page->to &&
               tl_list_next(&page->reply.cases, &tl_case_refs_record, &refs)) {
            const size_t to = case_end(all, page->from);

            mark_known(batch, all, page->from, to,
                       &(struct seen){.refs = refs.refs, .member = member});
            if (refs.refs.len / TL_CASE_REF_BYTES >= NEARLY_FULL)
                TL_APPEND(all->full, all->fulls, all->full_cap, page->from);
            page->from = to;
        }
        refs_start(page, client, all, page->from, page->to);
    }
    return TL_OK;
}

static enum tl_status mark_forgotten(struct tl_batch *batch, struct tl_client *client,
                                     const struct by_case *all, uint32_t member, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (size_t i = 0; i < all->fulls && status == TL_OK; i++) {
        const size_t from = all->full[i];
        struct seen seen = {.member = member};

        status = tl_old_refs_read(&seen.old, client, &batch->item[all->index[from]].case_id, member,
                                  why);
        if (status == TL_OK && seen.old.count > TL_CASE_ENTRIES_MAX)
            mark_known(batch, all, from, case_end(all, from), &seen);
        tl_old_refs_free(&seen.old);
    }
    return status;
}

static enum tl_status mark_all(struct tl_batch *batch, struct tl_client *client,
                               struct by_case *all, struct tl_why *why)
{
    struct refs_page *page = tl_mem_new(2, sizeof *page);
    struct tl_progress progress;
    uint32_t member = 0;
    enum tl_status status = batch->count > 0 ? tl_client_party(client, &member, why) : TL_OK;

    tl_progress_start(&progress, tl_client_listener(client), "checking what is recorded",
                      batch->count);
    for (size_t n = 0; status == TL_OK && page[n].from < batch->count; n ^= 1u) {
        refs_start(&page[n ^ 1u], client, all, page[n].to, batch->count);
        status = refs_take(&page[n], client, batch, all, member, why);
        tl_progress_step(&progress, page[n].to);
    }
    tl_progress_end(&progress);
    tl_early_drop(&page[0].early);
    tl_early_drop(&page[1].early);
    tl_mem_free(page);
    return status == TL_OK ? mark_forgotten(batch, client, all, member, why) : status;
}

/* ---- with what content ---- */

static bool is_to_compare(const struct tl_batch_item *item)
{
    return item->known == TL_BATCH_ON_LEDGER && item->effect != TL_BATCH_NOTED &&
           item->by_facts != TL_MAP_ADDED;
}

static enum tl_status compare_case(struct tl_client *client, struct tl_batch *batch,
                                   const struct by_case *all, size_t from,
                                   const struct tl_repeats_asked *asked, struct tl_why *why)
{
    const size_t to = case_end(all, from);
    struct tl_repeat *repeats = tl_mem_new(to - from, sizeof *repeats);
    size_t count = 0;
    enum tl_status status;

    for (size_t i = from; i < to; i++)
        if (is_to_compare(&batch->item[all->index[i]]))
            repeats[count++] = (struct tl_repeat){
                .entry = tl_batch_entry(batch, all->index[i]),
                .other_ref = tl_batch_other_ref(batch, all->index[i]),
                .amended = batch->item[all->index[i]].by_facts == TL_MAP_AMENDED};
    status = tl_repeats_judge_asked(client, asked, repeats, count, TL_REPEAT_OF_FILE, why);
    count = 0;
    for (size_t i = from; i < to && status == TL_OK; i++) {
        struct tl_batch_item *item = &batch->item[all->index[i]];

        if (!is_to_compare(item))
            continue;
        if (repeats[count].verdict == TL_REPEAT_SAME) {
            item->effect = TL_BATCH_SEEN;
        } else {
            struct tl_batch_change *change = tl_batch_changed(
                batch, item->line, item->type, TL_BATCH_ON_LEDGER, repeats[count].what);

            change->case_id = item->case_id;
            change->other_debtor = repeats[count].other_debtor;
            change->only_subject = repeats[count].only_subject;
            change->unsure = repeats[count].verdict == TL_REPEAT_PRUNED;
        }
        count++;
    }
    tl_mem_free(repeats);
    return status;
}

static bool any_to_compare(const struct tl_batch *batch, const struct by_case *all, size_t from,
                           size_t to)
{
    for (size_t i = from; i < to; i++)
        if (is_to_compare(&batch->item[all->index[i]]))
            return true;
    return false;
}

/* The histories of a page of cases, each by its first item. */
struct history_page {
    struct tl_asks asks;
    size_t first[TL_ASKS_PAGE];
};

/* Asks about the cases from *at on, and moves *at past them. */
static void histories_start(struct history_page *page, struct tl_client *client,
                            const struct by_case *all, size_t *at)
{
    const struct tl_batch *batch = all->batch;

    page->asks.method = TL_METHOD_HISTORY;
    for (size_t to; *at < batch->count && page->asks.count < TL_ASKS_PAGE; *at = to) {
        to = case_end(all, *at);
        if (any_to_compare(batch, all, *at, to))
            page->first[tl_repeats_ask(&page->asks, &batch->item[all->index[*at]].case_id)] = *at;
    }
    tl_asks_start(&page->asks, client);
}

static enum tl_status compare_all(struct tl_batch *batch, struct tl_client *client,
                                  const struct by_case *all, struct tl_why *why)
{
    struct history_page *page = tl_mem_new(2, sizeof *page);
    struct tl_progress progress;
    enum tl_status status = TL_OK;
    size_t at = 0;

    tl_progress_start(&progress, tl_client_listener(client), "comparing with what is recorded",
                      batch->count);
    histories_start(&page[0], client, all, &at);
    for (size_t n = 0; status == TL_OK && page[n].asks.count > 0; n ^= 1u) {
        histories_start(&page[n ^ 1u], client, all, &at);
        status = tl_asks_send(&page[n].asks, client, why);
        for (size_t i = 0; i < page[n].asks.count && status == TL_OK; i++)
            status = compare_case(client, batch, all, page[n].first[i],
                                  &(struct tl_repeats_asked){&page[n].asks, i}, why);
        tl_asks_clear(&page[n].asks);
        tl_progress_step(&progress, at);
    }
    tl_progress_end(&progress);
    tl_asks_clear(&page[0].asks);
    tl_asks_clear(&page[1].asks);
    tl_mem_free(page);
    return status;
}

enum tl_status tl_known_mark(struct tl_batch *batch, struct tl_client *client,
                             struct tl_entry_notes *notes, struct tl_why *why)
{
    struct by_case all = {.batch = batch, .index = tl_batch_by_case(batch)};
    enum tl_status status = mark_all(batch, client, &all, why);

    if (status == TL_OK && notes != NULL && batch->known > 0) {
        status = tl_entry_notes_find(notes, batch, all.index, why);
        if (status == TL_OK)
            status = compare_all(batch, client, &all, why);
    }
    tl_mem_free(all.index);
    tl_mem_free(all.full);
    batch->compared = status == TL_OK;
    return status;
}
