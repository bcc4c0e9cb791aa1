/* Finds the connection that a page is about. */
#include "private.h"

#include "base/among.h"

const struct tl_json *tl_connection_row(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);

    if (tl_connect_list(page->ws, sink, &(struct tl_why){0}) != TL_OK)
        return NULL;
    return tl_json_find(tl_json_get(tl_sink_tree_value(sink), "connections"), "name",
                        tl_page_exact(page, "name"));
}

void tl_connection_go(struct tl_page *page, const char *path, const char *name)
{
    struct tl_json *link = TL_LINK(path, "name", name);

    tl_page_go(page, TL_CONNECTIONS_PATH "/%s", tl_json_chars(link));
    tl_json_free(link);
}

const struct tl_json *tl_connection_idle(struct tl_page *page)
{
    const struct tl_json *row = tl_connection_row(page);

    if (row == NULL) {
        (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
    } else if (tl_json_get_bool(row, "busy")) {
        tl_page_warn(page, "nothing was changed, because a read is in progress. Try again when it "
                           "has ended");
        tl_connection_go(page, "show", tl_json_get_str(row, "name"));
        return NULL;
    }
    return row;
}
