/* Edits a template as boxes of plain text. */
#include "private.h"

#include "base/mem.h"
#include "editor/editor.h"
#include "wording/files.h"

#define SOURCE_BYTES_MAX (64u << 10)

struct form {
    struct tl_template_draft draft;
    struct tl_json *item; /* as tl_template_preview gives it */
    /* The boxes are those of the source that the form was made from, whatever was saved since. */
    char *source;
    struct tl_edit_session editing;
    struct tl_json *rows;
};

static char *with_plain_line_ends(const char *text)
{
    char *copy = tl_mem_new(strlen(text) + 1u, 1);

    for (char *to = copy; *text != '\0'; text++)
        if (*text != '\r')
            *to++ = *text;
    return copy;
}

static bool preview(struct tl_page *page, struct form *f)
{
    struct tl_why why = {0};
    struct tl_json *item = NULL;
    const enum tl_status status = tl_template_preview(page->ws, &f->draft, &item, &why);

    if (status != TL_OK)
        return tl_page_fail(page, status, &why);
    tl_json_free(f->item);
    f->item = item;
    return true;
}

/* `source` is NULL for the one in use.  False: the page says why not. */
static bool form_open(struct tl_page *page, struct form *f, const char *source)
{
    *f = (struct form){
        .draft = {tl_page_exact(page, "language"), tl_page_exact(page, "template"), NULL}};
    if (tl_settings_frame(page) == NULL)
        return false;
    if (!preview(page, f))
        return false;
    f->source = with_plain_line_ends(source != NULL ? source : tl_json_get_str(f->item, "text"));
    if (strlen(f->source) > SOURCE_BYTES_MAX)
        return tl_page_refuse(page, 413, "the wording is too long");
    f->editing =
        (struct tl_edit_session){f->source, tl_wording_shipped(tl_json_get_str(f->item, "file")),
                                 tl_json_get_bool(f->item, "discreet")};
    f->rows =
        tl_json_get_bool(f->item, "prescribed") ? tl_json_array() : tl_editor_rows(&f->editing);
    return true;
}

static void form_close(struct form *f)
{
    tl_json_free(f->item);
    tl_json_free(f->rows);
    tl_mem_free(f->source);
}

static int64_t height_of(const char *text)
{
    int64_t lines = 1 + (int64_t)strlen(text) / 36;

    for (; *text != '\0'; text++)
        lines += *text == '\n';
    return lines < 2 ? 2 : lines > 16 ? 16 : lines;
}

static void show(struct tl_page *page, const struct form *f, bool unsaved)
{
    bool any = false;

    TL_EACH_ITEM (item, f->rows) {
        struct tl_json *row = tl_json_keep(item);

        any = any || tl_json_get(row, "field") != NULL;
        tl_json_set_int(row, "height", height_of(tl_json_get_str(row, "text")));
        tl_json_set(row, "title",
                    tl_json_keep(
                        tl_json_get(tl_json_get(f->item, "titles"), tl_json_get_str(row, "part"))));
        tl_json_free(row);
    }
    TL_SET(page->data, TL_TREE("rows", tl_json_keep(f->rows)), TL_BOOL("any", any),
           TL_TREE("merges", tl_editor_merge_fields(&f->editing)), TL_STR("source", f->source));
    tl_template_show(page, "settings/wording", tl_json_keep(f->item), unsaved);
}

void tl_wording_page(struct tl_page *page)
{
    struct form f;

    if (form_open(page, &f, NULL)) {
        if (tl_json_get(f.item, "fault") != NULL)
            tl_page_warn(page, "%s", tl_json_get_str(f.item, "fault"));
        show(page, &f, false);
    }
    form_close(&f);
}

/* The caller's template, or NULL after a mistake. */
static char *typed_source(struct tl_page *page, const struct form *f)
{
    struct tl_why why = {0};
    struct tl_json *row;
    char *text = NULL;
    size_t wrong = 0;

    TL_EACH_ITEM (item, f->rows) {
        const char *field = tl_json_get_chars(item, "field");

        if (field == NULL || tl_page_values(page, field) == NULL)
            continue;
        row = tl_json_keep(item);
        tl_json_set_str(row, "text", tl_page_exact(page, field));
        tl_json_free(row);
    }
    if (tl_editor_apply(&f->editing, f->rows, &text, &wrong, &why) == TL_OK)
        return text;
    tl_page_error(page, NULL, "%s", why.text);
    row = tl_json_keep(tl_json_at(f->rows, wrong));
    tl_json_set_bool(row, "invalid", true);
    tl_json_free(row);
    return NULL;
}

static bool save(struct tl_page *page, const char *text)
{
    struct tl_json *values = tl_form_values(page, TL_SETTING_TEMPLATE);

    tl_json_set_str(values, "text", text);
    return tl_template_save(page, values);
}

static void try_text(struct tl_page *page, struct form *f)
{
    if (!preview(page, f))
        return;
    if (tl_json_get(f->item, "fault") != NULL) {
        char *fault = tl_editor_fault(tl_json_get_str(f->item, "fault_kind"),
                                      tl_json_get_str(f->item, "fault"));

        tl_page_error(page, NULL, "%s", fault);
        tl_mem_free(fault);
    } else if (tl_page_value(page, "save") != NULL && save(page, f->draft.text)) {
        return;
    }
    show(page, f, true);
}

void tl_wording_post(struct tl_page *page)
{
    struct form f;

    if (form_open(page, &f, tl_page_exact(page, "source"))) {
        char *text = typed_source(page, &f);

        f.draft.text = text;
        if (text != NULL) {
            try_text(page, &f);
        } else {
            tl_json_set(f.item, "previews", tl_json_array());
            show(page, &f, true);
        }
        tl_mem_free(text);
    }
    form_close(&f);
}
