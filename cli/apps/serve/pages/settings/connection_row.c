/* Finds the connection that a page is about. */
#include "private.h"

struct tl_json *tl_connection_rows(struct tl_page *page, enum tl_status *status, struct tl_why *why)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_json *rows;

    *status = tl_connect_list(page->ws, sink, why);
    rows = *status == TL_OK ? tl_json_keep(tl_json_get(tl_sink_tree_value(sink), "connections"))
                            : NULL;
    return rows;
}

struct tl_json *tl_connection_row(struct tl_page *page)
{
    enum tl_status status;
    struct tl_json *rows = tl_connection_rows(page, &status, &(struct tl_why){0});
    struct tl_json *row = NULL;

    for (size_t i = 0; i < tl_json_count(rows) && row == NULL; i++)
        if (tl_json_has_str(tl_json_at(rows, i), "name", tl_page_exact(page, "name")))
            row = tl_json_keep(tl_json_at(rows, i));
    tl_json_free(rows);
    return row;
}

void tl_connection_go(struct tl_page *page, const char *path, const char *name)
{
    struct tl_json *link = TL_LINK(path, "name", name);

    tl_page_go(page, TL_CONNECTIONS_PATH "/%s", tl_json_chars(link));
    tl_json_free(link);
}

struct tl_json *tl_connection_idle(struct tl_page *page)
{
    struct tl_json *row = tl_connection_row(page);

    if (row == NULL) {
        (void)tl_page_fail(page, TL_ERR_NOT_FOUND, &(struct tl_why){0});
    } else if (tl_json_get_bool(row, "busy")) {
        tl_page_warn(page, "nothing was changed, because a read is in progress. Try again when it "
                           "has ended");
        tl_connection_go(page, "show", tl_json_get_str(row, "name"));
        tl_json_free(row);
        return NULL;
    }
    return row;
}
