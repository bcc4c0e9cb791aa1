/* The list of templates, and the editor of one's markup. */
#include "private.h"

static void hide_consumer_law(const struct tl_json *groups)
{
    TL_EACH_ITEM (group, groups) {
        const struct tl_json *rows = tl_json_get(group, "templates");

        TL_EACH_ITEM (item, rows) {
            struct tl_json *row = tl_json_keep(item);

            tl_json_set(row, "hidden", tl_json_keep(tl_json_get(row, "consumer_law")));
            tl_json_free(row);
        }
    }
}

void tl_templates_page(struct tl_page *page)
{
    struct tl_json *groups = NULL;
    struct tl_why why = {0};
    enum tl_status status;

    if (tl_settings_frame(page) == NULL)
        return;
    status = tl_templates_list(page->ws, &groups, &why);
    if (status == TL_OK && !tl_page_shows_consumer_law(page))
        hide_consumer_law(groups);
    tl_json_set(page->data, "groups", groups);
    if (status != TL_OK)
        (void)tl_page_fail(page, status, &why);
    else if (tl_last_change_set(page, "last", TL_SETTING_TEMPLATE, NULL))
        tl_page_show(page, "settings/templates", "Templates");
}

/* `text` is NULL for the one in use.  After a failed save, the page has its error already. */
static void edit(struct tl_page *page, const char *text, bool has_error)
{
    const struct tl_template_draft draft = {tl_page_exact(page, "language"),
                                            tl_page_exact(page, "template"), text};
    struct tl_json *item = NULL;
    struct tl_why why = {0};
    enum tl_status status;

    if (tl_settings_frame(page) == NULL)
        return;
    status = tl_template_preview(page->ws, &draft, &item, &why);
    if (!tl_page_is_ok(page, status, &why))
        return;
    if (tl_json_get(item, "fault") != NULL && text == NULL)
        tl_page_warn(page, "%s", tl_json_get_str(item, "fault"));
    else if (tl_json_get(item, "fault") != NULL && !has_error)
        tl_page_error(page, "text", "%s", tl_json_get_str(item, "fault"));
    tl_template_show(page, "settings/template", item, text != NULL);
}

void tl_template_page(struct tl_page *page)
{
    if (tl_page_value(page, "markup") != NULL)
        edit(page, NULL, false);
    else
        tl_wording_page(page);
}

void tl_template_post(struct tl_page *page)
{
    const bool reset = tl_page_value(page, "reset") != NULL;
    const char *text = reset ? NULL : tl_page_exact(page, "text");

    if (!reset && tl_page_values(page, "source") != NULL)
        tl_wording_post(page);
    else if (!reset && tl_page_value(page, "save") == NULL)
        edit(page, text, false);
    else if (!tl_template_save(page, tl_form_values(page, TL_SETTING_TEMPLATE)))
        edit(page, text, true);
}
