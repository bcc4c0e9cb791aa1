/* Reads the cases for which a batch has new agreements, a page at a time. */
#include "private.h"

#include "tl/case.h"

struct page {
    struct tl_batch *batch;
    struct tl_asks cases;
    struct tl_asks histories;
    size_t item[TL_ASKS_PAGE]; /* of each case */
    struct standing {
        size_t item;
        uint64_t leaf;        /* of the agreement that opened it */
    } standing[TL_ASKS_PAGE]; /* of each history */
};

static void take_case(struct page *page, size_t number)
{
    const struct tl_id *id = &page->batch->item[page->item[number]].case_id;
    struct tl_why ignored = {0};
    struct tl_case_reply reply;
    struct tl_case c;

    if (tl_asks_take(&page->cases, number, &tl_case_reply_record, &reply, &ignored) != TL_OK ||
        tl_case_decode(&c, reply.value) != TL_OK)
        return;
    if (c.undone)
        tl_people_renew(&page->batch->people, id);
    else
        page->standing[tl_asks_add(&page->histories, &tl_history_query_record,
                                   &(struct tl_history_query){*id, c.opened_leaf + 1u, 2})] =
            (struct standing){page->item[number], c.opened_leaf};
}

static bool has_other_debtor(const struct page *page, size_t number)
{
    const struct standing *standing = &page->standing[number];
    struct tl_why ignored = {0};
    struct tl_leaf_page history;
    struct tl_leaf_item item;
    struct tl_leaf leaf;

    if (tl_asks_take(&page->histories, number, &tl_leaf_page_record, &history, &ignored) != TL_OK)
        return false;
    while (tl_list_next(&history.leaves, &tl_leaf_item_record, &item))
        if (item.index == standing->leaf)
            return tl_record_decode(&tl_leaf_record, &leaf, item.leaf) == TL_OK &&
                   leaf.kind == TL_LEAF_ENTRY &&
                   tl_repeat_other_debtor(leaf.bytes, tl_batch_entry(page->batch, standing->item));
    return false;
}

static void as_conflict(struct tl_batch *batch, struct tl_batch_item *item)
{
    struct tl_batch_change *change = tl_batch_changed(
        batch, item->line, item->type, TL_BATCH_ON_LEDGER, "the account has another debtor");

    change->case_id = item->case_id;
    change->other_debtor = true;
    item->known = TL_BATCH_ON_LEDGER;
    batch->known++;
}

static enum tl_status page_look(struct page *page, struct tl_client *client, struct tl_why *why)
{
    enum tl_status status = tl_asks_send(&page->cases, client, why);

    for (size_t i = 0; i < page->cases.count && status == TL_OK; i++)
        take_case(page, i);
    if (status == TL_OK)
        status = tl_asks_send(&page->histories, client, why);
    for (size_t i = 0; i < page->histories.count && status == TL_OK; i++)
        if (has_other_debtor(page, i))
            as_conflict(page->batch, &page->batch->item[page->standing[i].item]);
    tl_asks_clear(&page->cases);
    tl_asks_clear(&page->histories);
    return status;
}

enum tl_status tl_reopened_look(struct tl_batch *batch, struct tl_client *client,
                                struct tl_why *why)
{
    struct page page = {.batch = batch};
    enum tl_status status = TL_OK;

    for (size_t at = 0; at < batch->count && batch->people.count > 0 && status == TL_OK;) {
        page.cases.method = TL_METHOD_CASE;
        page.histories.method = TL_METHOD_HISTORY;
        for (; at < batch->count && page.cases.count < TL_ASKS_PAGE; at++)
            if (batch->item[at].reopens)
                page.item[tl_asks_add(&page.cases, &tl_case_query_record,
                                      &(struct tl_case_query){batch->item[at].case_id, false})] =
                    at;
        status = page_look(&page, client, why);
    }
    return status;
}
