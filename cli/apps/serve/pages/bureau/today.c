/* A bureau's part of Today: the answers to pass on, the deadlines, and what has arrived. */
#include "private.h"

#define ROWS_SHOWN 8u

/* Sets the list, its `count`, and whether there are `more` than it has. */
static bool set_disputes(const struct tl_credit_side *side, const char *state)
{
    struct tl_credit_disputes list = {state, .most = ROWS_SHOWN};
    struct tl_json *rows = tl_credit_disputes(side, &list);

    if (rows != NULL)
        tl_json_set(side->page->data, strcmp(state, "open") == 0 ? "deadlines" : "answers",
                    TL_OBJECT(TL_TREE("disputes", rows), TL_BOOL("has_disputes", list.total > 0),
                              TL_TREE("count", tl_say_number(list.total)),
                              TL_BOOL("more", list.total > (int64_t)ROWS_SHOWN)));
    return rows != NULL;
}

/* The newest month, and any earlier file that is not answered yet. */
static void set_files(const struct tl_credit_side *side)
{
    const struct tl_json *all = tl_credit_files(side->page);
    struct tl_json *rows = tl_json_array();
    const char *newest = NULL;
    int64_t waiting = 0;

    TL_EACH_ITEM (file, all) {
        newest = newest != NULL ? newest : tl_json_get_str(file, "month");
        waiting += tl_json_get_int(file, "waiting");
        if (tl_json_count(rows) < TL_PAGE_ROWS &&
            (tl_json_has_str(file, "month", newest) || tl_json_get_int(file, "waiting") > 0))
            tl_json_add(rows, tl_credit_file_row(side, file));
    }
    tl_json_set(side->page->data, "files", rows);
    if (all != NULL)
        tl_json_set(side->page->data, "to_answer", tl_say_number(waiting));
}

void tl_credit_today(struct tl_page *page)
{
    struct tl_credit_side side;

    if (!tl_credit_side_open(&side, page) || !set_disputes(&side, "to_tell") ||
        !set_disputes(&side, "open"))
        return;
    set_files(&side);
    tl_page_show(page, "bureau/today", "Today");
}
