/* The names of members: the page that sets them, and their use on other pages. */
#include "private.h"

#include "pages/areas.h"

#include "tl/member_names.h"

/* The page's data keeps them, so that a page reads them once.  The caller gets a reference. */
static struct tl_json *names_of(struct tl_page *page)
{
    if (tl_json_get(page->data, "member_names") == NULL)
        tl_json_set(page->data, "member_names", tl_member_names(page->ws));
    return tl_json_keep(tl_json_get(page->data, "member_names"));
}

const char *tl_page_member(struct tl_page *page, const char *id)
{
    struct tl_json *names = names_of(page);
    const char *name = tl_member_called(page->ws, names, id);

    tl_json_free(names);
    return name;
}

const char *tl_page_client(struct tl_page *page, const char *case_id)
{
    struct tl_json *names = names_of(page);
    const char *name = tl_client_called(page->ws, names, case_id);

    tl_json_free(names);
    return name;
}

static struct tl_json *item_of(struct tl_page *page, const struct tl_json *row)
{
    const char *id = tl_json_get_chars(row, "member");
    const char *refused = tl_page_value(page, "member");
    const bool invalid = refused != NULL && strcmp(refused, id) == 0;
    const char *name = invalid ? tl_page_value(page, "name") : tl_json_get_chars(row, "name");

    return TL_OBJECT(TL_STR("member", id), TL_STR("name", name != NULL ? name : ""),
                     TL_BOOL("invalid", invalid));
}

void tl_members_page(struct tl_page *page)
{
    struct tl_sink *sink = tl_page_sink(page);
    struct tl_json *items = tl_json_array();
    struct tl_why why = {0};
    const enum tl_status status =
        tl_member_name(page->ws, &(struct tl_member_name_request){.member = NULL}, sink, &why);

    for (size_t i = 0; status == TL_OK && i < tl_json_count(tl_sink_tree_value(sink)); i++)
        tl_json_add(items, item_of(page, tl_json_at(tl_sink_tree_value(sink), i)));
    tl_json_set(page->data, "members", items);
    if (tl_page_is_ok(page, status, &why))
        tl_page_show(page, "settings/members", "Names of members");
}

void tl_members_post(struct tl_page *page)
{
    const char *name = tl_page_value(page, "name");
    const struct tl_member_name_request request = {.member = tl_page_exact(page, "member"),
                                                   .name = name != NULL ? name : ""};
    struct tl_why why = {0};
    const enum tl_status status = tl_member_name(page->ws, &request, TL_UNSEEN, &why);

    if (!tl_page_done(page, status, &why,
                      name != NULL ? "The name is saved." : "The name is removed.",
                      "/settings/members"))
        tl_members_page(page);
}
