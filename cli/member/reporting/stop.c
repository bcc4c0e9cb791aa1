/* Finds the end of a block at which the book is as of one height. */
#include "private.h"

bool tl_book_stop_find(struct tl_book_stop *stop, const struct tl_feed_page *page, uint32_t *leaves)
{
    struct tl_list rest = page->leaves;
    struct tl_feed_leaf leaf;
    uint64_t before = stop->last_height;

    stop->height = 0;
    if (page->next >= page->log_size || page->next <= stop->needed)
        return false;
    for (uint32_t i = 0; tl_list_next(&rest, &tl_feed_leaf_record, &leaf); i++) {
        if (leaf.index >= stop->needed && before != 0 && leaf.height > before) {
            stop->leaf = leaf.index;
            stop->height = leaf.height;
            *leaves = i;
        }
        before = leaf.height;
    }
    return stop->height != 0;
}

void tl_book_stop_need(struct tl_book_stop *stop, const struct tl_feed_page *page, uint64_t needed)
{
    if (needed > page->log_size)
        needed = page->log_size;
    if (needed > stop->needed)
        stop->needed = needed;
}

uint64_t tl_book_stop_after(struct tl_book_stop *stop, const struct tl_feed_page *page)
{
    struct tl_list rest = page->leaves;
    struct tl_feed_leaf leaf;

    while (tl_list_next(&rest, &tl_feed_leaf_record, &leaf))
        stop->last_height = leaf.height;
    return stop->height != 0 && stop->leaf >= stop->needed ? stop->height - 1u : 0;
}
