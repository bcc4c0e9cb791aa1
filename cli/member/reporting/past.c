/* What happened to a case before it came to the member: its history, read once. */
#include "rows.h"

#include "base/mem.h"
#include "client/requests.h"

static void keep(struct tl_book_past *past, const struct tl_leaf_item *item)
{
    TL_APPEND(past->leaf, past->count, past->cap,
              (struct tl_leaf_item){item->index, tl_book_keep(item->leaf)});
    past->bytes += item->leaf.len;
}

/* The node gives newest first. */
enum tl_status tl_book_past_read(struct tl_casebook *book, const struct tl_id *id,
                                 struct tl_book_past *past, struct tl_why *why)
{
    struct tl_history_query query = {.case_id = *id, .from = UINT64_MAX, .limit = 512};
    struct tl_leaf_page page = {.more = true};

    while (page.more) {
        struct tl_leaf_item item;
        enum tl_status status = tl_ask_history(book->client, &query, &page, why);

        if (status == TL_ERR_PRUNED) {
            book->past_missing = true;
            return TL_OK;
        }
        if (status == TL_ERR_DENIED) /* it went on meanwhile, as the feed is going to say */
            return TL_OK;
        if (status != TL_OK)
            return status;
        while (tl_list_next(&page.leaves, &tl_leaf_item_record, &item))
            if (item.index < book->next) /* the others come by themselves, and say more */
                keep(past, &item);
        query.from = page.next;
    }
    return TL_OK;
}

void tl_book_past_put(struct tl_casebook *book, const struct tl_id *id,
                      const struct tl_book_past *past)
{
    for (size_t i = 0; i < past->count; i++)
        tl_book_put_past(book, &(struct tl_feed_leaf){.index = past->leaf[i].index,
                                                      .author = UINT8_MAX,
                                                      .leaf = past->leaf[i].leaf});
    tl_book_make_anew(book, id);
}

void tl_book_past_free(struct tl_book_past *past)
{
    for (size_t i = 0; i < past->count; i++)
        tl_book_drop(past->leaf[i].leaf);
    tl_mem_free(past->leaf);
    *past = (struct tl_book_past){.leaf = NULL};
}
