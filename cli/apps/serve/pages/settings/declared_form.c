/* Turns a declared form into the tree of settings/parts/form. */
#include "private.h"

struct declared_form_view {
    struct tl_page *page;
    const struct tl_setting_form *form;
    const struct tl_json *values;
    bool sent; /* it was refused, so it shows what was typed */
};

struct tl_json *tl_declared_typed(struct tl_page *page, const struct tl_setting_field *field)
{
    const char *name = tl_setting_field_name(field);
    const struct tl_json *ticked = tl_page_values(page, name);
    TL_EMPTY_TEXT(list);

    if (field->kind == TL_ENTER_SECRET && tl_page_value(page, name) == NULL &&
        strcmp(tl_page_exact(page, "remove"), name) == 0)
        return tl_json_str(TL_SECRET_GONE);
    if (field->kind != TL_ENTER_CHOICES)
        return tl_json_str(tl_page_exact(page, name));
    for (size_t i = 0; i < tl_json_count(ticked); i++)
        tl_text_add(&list, "%s%s", i > 0 ? ", " : "", tl_json_chars(tl_json_at(ticked, i)));
    return tl_json_str(list);
}

static void choice_add(struct tl_json *choices, const char *value, const char *label, bool chosen)
{
    tl_json_add(choices, TL_OBJECT(TL_STR("choice", value), TL_STR("text", label),
                                   TL_BOOL("chosen", chosen)));
}

/* An operator's value that the list lacks must survive a save. */
static struct tl_json *choices_of(const struct tl_setting_field *field, const char *value)
{
    struct tl_json *choices = tl_json_array();
    bool listed = field->kind != TL_ENTER_CHOICE;

    for (const char *const *at = field->choices; at != NULL && *at != NULL; at += 2) {
        const bool chosen = field->kind == TL_ENTER_CHOICES ? tl_setting_list_has(value, at[0])
                                                            : strcmp(value, at[0]) == 0;

        choice_add(choices, at[0], at[1], chosen);
        listed = listed || chosen;
    }
    if (!listed)
        choice_add(choices, value, value, true);
    return choices;
}

/* No secret is ever shown, not even one that was just typed. */
static struct tl_json *value_of(const struct declared_form_view *s,
                                const struct tl_setting_field *field)
{
    const struct tl_setting_field *above = tl_setting_field_switch(s->form, field);
    const char *value = tl_json_get_str(s->values, tl_setting_field_name(field));

    if (field->kind == TL_ENTER_SECRET)
        return tl_json_str("");
    if (s->sent)
        return tl_declared_typed(s->page, field);
    return tl_json_str(field->offer != NULL && above != NULL &&
                               !tl_json_has_str(s->values, tl_setting_field_name(above), "true")
                           ? field->offer
                           : value);
}

static void look_set(struct tl_json *tree, enum tl_entry_form kind)
{
    const bool tick = kind == TL_ENTER_FLAG || kind == TL_ENTER_SWITCH;

    TL_SET(tree, TL_BOOL("tick", tick), TL_BOOL("ticks", kind == TL_ENTER_CHOICES),
           TL_BOOL("hidden", kind == TL_ENTER_HIDDEN),
           TL_BOOL("boxed", !tick && kind != TL_ENTER_CHOICES && kind != TL_ENTER_HIDDEN),
           TL_BOOL("line", kind == TL_ENTER_TEXT || kind == TL_ENTER_NUMBER),
           TL_BOOL("number", kind == TL_ENTER_NUMBER),
           TL_BOOL("lines", kind == TL_ENTER_LINES || kind == TL_ENTER_ADDRESSES),
           TL_BOOL("select", kind == TL_ENTER_CHOICE), TL_BOOL("secret", kind == TL_ENTER_SECRET));
}

static struct tl_json *field_tree(const struct declared_form_view *s,
                                  const struct tl_setting_field *field)
{
    const char *name = tl_setting_field_name(field);
    const bool concerned = s->sent || tl_json_get(s->page->data, "sent") == NULL;
    const bool saved = field->kind == TL_ENTER_SECRET && !tl_json_has_str(s->values, name, "");
    struct tl_json *value = value_of(s, field);
    struct tl_json *tree = tl_json_object();

    look_set(tree, field->kind);
    TL_SET(tree, TL_STR("name", name), TL_TREE("id", tl_say("%s-%s", s->form->name, name)),
           TL_STR("label", field->label),
           TL_TREE("note",
                   saved
                       ? tl_json_str("One is saved, and is never shown. It stays if this is empty.")
                       : tl_json_str(field->note != NULL ? field->note : "")),
           TL_BOOL("removable", saved && !field->required),
           TL_BOOL("on", strcmp(tl_json_chars(value), "true") == 0),
           TL_TREE("choices", choices_of(field, tl_json_chars(value))),
           TL_BOOL("invalid", concerned && tl_json_has_str(s->page->data, "wrong", name)),
           TL_TREE("value", value));
    return tree;
}

static struct tl_json *fields_tree(const struct declared_form_view *s)
{
    struct tl_json *tree = tl_json_object();
    struct tl_json *lists[] = {tl_json_array(), tl_json_array()};
    bool open = false;

    for (const struct tl_setting_field *field = s->form->fields; field->key != NULL; field++) {
        struct tl_json *shown = field->kind != TL_ENTER_FIXED ? field_tree(s, field) : NULL;

        open = open || (field->rare && tl_json_get_bool(shown, "invalid"));
        if (shown != NULL)
            tl_json_add(lists[field->rare], shown);
    }
    TL_SET(
        tree, TL_BOOL("has_rare", tl_json_count(lists[1]) > 0), TL_BOOL("open", open),
        TL_TREE("usual", lists[0]), TL_TREE("rare", lists[1]),
        TL_STR("button", s->form->button != NULL ? s->form->button : "Save"),
        TL_STR("test", s->form->test != NULL ? tl_setting_task_named(s->form->test)->button : ""));
    return tree;
}

static enum tl_status last_add(struct tl_page *page, struct tl_json *lasts, enum tl_setting setting,
                               const char *subject, struct tl_why *why)
{
    struct tl_json *change = NULL;
    const enum tl_status status =
        subject != NULL ? tl_setting_last(page->ws, setting, subject, &change, why) : TL_OK;

    if (change != NULL)
        tl_json_add(lasts, tl_change_words(change));
    tl_json_free(change);
    return status;
}

static enum tl_status body_set(struct tl_json *tree, struct declared_form_view *s,
                               struct tl_why *why)
{
    const char *policy = tl_json_get_str(s->page->data, "policy");
    struct tl_json *values = NULL;
    const enum tl_status status =
        tl_setting_form_values(s->page->ws, s->form, policy, &values, why);

    s->values = values;
    if (status == TL_ERR_USAGE)
        tl_json_set(tree, "instead", tl_say_sentence(why->text));
    else if (tl_json_get_bool(values, "_lacking"))
        tl_json_set_str(tree, "instead", s->form->lacking);
    else if (s->form->admin && (s->page->can & TL_CAN_ADMIN) == 0)
        tl_json_set_str(tree, "instead", "Only an admin can see and change this.");
    else if (status == TL_OK)
        tl_json_set(tree, "body", fields_tree(s));
    tl_json_free(values);
    return status == TL_ERR_USAGE ? TL_OK : status;
}

static enum tl_status form_add(struct tl_page *page, struct tl_json *forms,
                               const struct tl_setting_form *form, struct tl_why *why)
{
    struct declared_form_view s = {page, form, NULL,
                                   tl_json_has_str(page->data, "sent", form->name)};
    struct tl_json *tree = tl_json_object();
    struct tl_json *lasts = tl_json_array();
    enum tl_status status = body_set(tree, &s, why);

    if (status == TL_OK)
        status = last_add(page, lasts, TL_SETTING_FORM, form->name, why);
    if (status == TL_OK)
        status = last_add(page, lasts, TL_SETTING_TASK, form->test, why);
    TL_SET(tree, TL_STR("setting", form->name), TL_STR("title", form->title),
           TL_STR("about", form->about != NULL ? form->about : ""),
           TL_BOOL("folded", form->folded && !s.sent), TL_TREE("lasts", lasts));
    tl_json_add(forms, tree);
    return status;
}

bool tl_declared_forms_set(struct tl_page *page, const char *name)
{
    struct tl_json *forms = tl_json_array();
    struct tl_why why = {0};
    enum tl_status status = TL_OK;

    for (const struct tl_setting_form *f = tl_setting_forms; f->name != NULL && status == TL_OK;
         f++)
        if (strcmp(f->page, name) == 0)
            status = form_add(page, forms, f, &why);
    tl_json_set(page->data, "forms", forms);
    return tl_page_is_ok(page, status, &why);
}
