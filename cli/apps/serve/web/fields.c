/* Shows the fields of a form, and checks that those that need an answer have one. */
#include "fields.h"

#include "picker.h"
#include "words.h"

#include "base/among.h"

/* A link may fill a field; after a POST, an empty field stays empty. */
static const char *value_of(struct tl_page *page, const struct tl_form *form,
                            const struct tl_form_field *field)
{
    const char *value = tl_page_value(page, field->name);

    if (value == NULL && !tl_page_is_post(page))
        value = tl_json_get_chars(form->presets, field->name);
    if (value == NULL && !tl_page_is_post(page))
        value = field->preset;
    return value != NULL ? value : "";
}

static void add_choice(struct tl_json *choices, const char *value, const char *label,
                       const char *chosen)
{
    tl_json_add(choices, TL_OBJECT(TL_STR("choice", value), TL_STR("text", label),
                                   TL_BOOL("chosen", strcmp(value, chosen) == 0)));
}

static void add_words(struct tl_json *choices, const struct tl_param *param, const char *chosen)
{
    if (!param->required)
        add_choice(choices, "", "Default", chosen);
    for (size_t i = 0; i < tl_param_words(param); i++) {
        struct tl_json *label = tl_say_label(tl_param_word(param, i));

        if (label != NULL)
            add_choice(choices, tl_param_word(param, i), tl_json_chars(label), chosen);
        tl_json_free(label);
    }
}

/* A field with choices of its own shows those whose values are offered, if any list is. */
static struct tl_json *choices_of(const struct tl_form *form, const struct tl_form_field *field,
                                  const char *chosen)
{
    const struct tl_json *offered = tl_json_get(form->offered, field->name);
    struct tl_json *choices = tl_json_array();

    for (const char *const *at = field->choices; at != NULL && *at != NULL; at += 2)
        if (offered == NULL || tl_json_holds(offered, at[0]))
            add_choice(choices, at[0], at[1], tl_json_count(offered) == 1 ? at[0] : chosen);
    if (field->choices == NULL && field->look != TL_INPUT_OFFERED && field->parameter != NULL &&
        field->parameter->kind == TL_PARAM_WORD)
        add_words(choices, field->parameter, chosen);
    for (size_t i = 0; field->choices == NULL && i < tl_json_count(offered); i++) {
        const char *value = tl_json_get_chars(tl_json_at(offered, i), "value");

        add_choice(choices, value, tl_json_get_chars(tl_json_at(offered, i), "label"),
                   tl_json_count(offered) == 1 ? value : chosen);
    }
    return choices;
}

static struct tl_json *candidates_of(const struct tl_page *page, const char *chosen)
{
    const struct tl_json *candidates = tl_json_get(page->data, TL_FORM_CANDIDATES);
    struct tl_json *choices = tl_json_array();

    TL_EACH_ITEM (candidate, candidates)
        add_choice(choices, tl_json_get_str(candidate, "same_as"),
                   tl_json_get_str(candidate, "description"), chosen);
    if (tl_json_count(candidates) == 0)
        add_choice(choices, chosen, chosen, chosen);
    return choices;
}

static bool is_shown(struct tl_page *page, const struct tl_form *form,
                     const struct tl_form_field *field)
{
    if (field->consumer_law && !tl_page_shows_consumer_law(page))
        return false;
    if (field->look == TL_INPUT_OFFERED)
        return tl_json_count(tl_json_get(form->offered, field->name)) > 0;
    TL_TEXT(word, " %s ", form->invalid != NULL ? form->invalid : "?");
    return field->asked_by == NULL || strstr(field->asked_by, word) != NULL ||
           tl_page_value(page, field->name) != NULL;
}

static struct tl_json *field_tree(struct tl_page *page, const struct tl_form *form,
                                  const struct tl_form_field *field, bool invalid)
{
    static const char *const looks[TL_INPUT_OFFERED + 1] = {
        [TL_INPUT_HIDDEN] = "hidden", [TL_INPUT_LINES] = "lines", [TL_INPUT_FILE] = "is_file",
        [TL_INPUT_TICK] = "tick",     [TL_INPUT_RADIO] = "radio", [TL_INPUT_SELECT] = "select",
        [TL_INPUT_OFFERED] = "radio"};
    const char *value = value_of(page, form, field);
    struct tl_json *tree =
        TL_OBJECT(TL_STR("name", field->name), TL_STR("label", field->label),
                  TL_STR("note", field->note != NULL ? field->note : ""), TL_STR("value", value),
                  TL_STR("type", field->look == TL_INPUT_DAY    ? "date"
                                 : field->look == TL_INPUT_TIME ? "time"
                                                                : "text"));

    tl_json_set_bool(tree, looks[field->look] != NULL ? looks[field->look] : "line", true);
    if (field->look == TL_INPUT_CUSTOMER || field->look == TL_INPUT_PARTY)
        tl_json_set(tree, "picker",
                    TL_OBJECT(TL_TREE("names", tl_picker_names(page, field->look == TL_INPUT_PARTY
                                                                         ? TL_PICK_PARTY
                                                                         : TL_PICK_CUSTOMER))));
    TL_SET(tree, TL_BOOL("decimal", field->look == TL_INPUT_AMOUNT),
           TL_BOOL("short", (field->look >= TL_INPUT_SHORT && field->look <= TL_INPUT_TIME) ||
                                field->look == TL_INPUT_SELECT),
           TL_BOOL("required",
                   field->required || (field->look == TL_INPUT_OFFERED && value[0] == '\0')),
           TL_BOOL("invalid", invalid),
           TL_TREE("choices", strcmp(field->name, "same_as") == 0
                                  ? candidates_of(page, value)
                                  : choices_of(form, field, value)));
    return tree;
}

struct tl_json *tl_form_tree(struct tl_page *page, const struct tl_form *form)
{
    struct tl_json *tree = tl_json_object();
    struct tl_json *lists[] = {tl_json_array(), tl_json_array()};
    bool open = false;

    for (const struct tl_form_field *field = form->fields; field->name != NULL; field++) {
        const bool invalid = form->invalid != NULL && strcmp(form->invalid, field->name) == 0;

        if (!is_shown(page, form, field))
            continue;
        open = open || (field->rare && (invalid || tl_page_value(page, field->name) != NULL));
        tl_json_add(lists[field->rare], field_tree(page, form, field, invalid));
    }
    TL_SET(tree, TL_BOOL("has_rare", tl_json_count(lists[1]) > 0), TL_BOOL("open", open),
           TL_TREE("usual", lists[0]), TL_TREE("rare", lists[1]));
    return tree;
}

enum tl_status tl_form_check(struct tl_page *page, const struct tl_form_field *fields,
                             struct tl_why *why)
{
    struct tl_upload upload;

    for (const struct tl_form_field *field = fields; field->name != NULL; field++)
        if (field->required && field->look == TL_INPUT_HIDDEN &&
            tl_page_value(page, field->name) == NULL)
            return tl_why_set(why, TL_ERR_USAGE,
                              "this form does not know what it is about.  Press Cancel, and open "
                              "it with the button beside that item");
        else if (field->required &&
                 (field->look == TL_INPUT_FILE ? !tl_page_upload(page, field->name, &upload)
                                               : tl_page_value(page, field->name) == NULL))
            return tl_why_field(why, TL_ERR_USAGE, field->name,
                                field->look >= TL_INPUT_RADIO ? "“%s” needs an answer"
                                                              : "“%s” is needed",
                                field->label);
    return TL_OK;
}
