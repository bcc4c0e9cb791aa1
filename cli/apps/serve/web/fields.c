/* Shows the fields of a form, and reads them as an operation's arguments. */
#include "fields.h"

#include "base/mem.h"

#include <string.h>

static bool is_post(const struct tl_page *page)
{
    return strcmp(page->ask->method, "POST") == 0;
}

/* A link may fill a field; after a POST, an empty field stays empty. */
static const char *value_of(struct tl_page *page, const struct tl_form *form,
                            const struct tl_form_field *field)
{
    const char *value = tl_page_value(page, field->name);

    if (value == NULL && !is_post(page))
        value = tl_json_chars(tl_json_get(form->presets, field->name));
    if (value == NULL && !is_post(page))
        value = field->preset;
    return value != NULL ? value : "";
}

static void add_choice(struct tl_json *choices, const char *value, const char *label,
                       const char *chosen)
{
    struct tl_json *choice = tl_json_object();

    tl_json_set_str(choice, "choice", value);
    tl_json_set_str(choice, "text", label);
    tl_json_set(choice, "chosen", tl_json_bool(strcmp(value, chosen) == 0));
    tl_json_add(choices, choice);
}

static struct tl_json *choices_of(const struct tl_form *form, const struct tl_form_field *field,
                                  const char *chosen)
{
    const struct tl_json *offered = tl_json_get(form->offered, field->name);
    struct tl_json *choices = tl_json_array();

    for (const char *const *at = field->choices; at != NULL && *at != NULL; at += 2)
        add_choice(choices, at[0], at[1], chosen);
    for (size_t i = 0; field->choices == NULL && i < tl_json_count(offered); i++) {
        const char *value = tl_json_chars(tl_json_get(tl_json_at(offered, i), "value"));

        add_choice(choices, value, tl_json_chars(tl_json_get(tl_json_at(offered, i), "label")),
                   tl_json_count(offered) == 1 ? value : chosen);
    }
    return choices;
}

static bool is_shown(struct tl_page *page, const struct tl_form *form,
                     const struct tl_form_field *field)
{
    char word[48];

    if (field->look >= TL_INPUT_RADIO && field->choices == NULL)
        return tl_json_count(tl_json_get(form->offered, field->name)) > 0;
    (void)snprintf(word, sizeof word, " %s ", form->invalid != NULL ? form->invalid : "?");
    return field->asked_by == NULL || strstr(field->asked_by, word) != NULL ||
           tl_page_value(page, field->name) != NULL;
}

static struct tl_json *field_tree(struct tl_page *page, const struct tl_form *form,
                                  const struct tl_form_field *field, bool invalid)
{
    static const char *const looks[] = {"line",  "line",    "line", "line",  "line",
                                        "lines", "is_file", "tick", "radio", "select"};
    const char *value = value_of(page, form, field);
    struct tl_json *tree = tl_json_object();

    tl_json_set_str(tree, "name", field->name);
    tl_json_set_str(tree, "label", field->label);
    tl_json_set_str(tree, "note", field->note != NULL ? field->note : "");
    tl_json_set_str(tree, "value", value);
    tl_json_set_str(tree, "type",
                    field->look == TL_INPUT_DAY    ? "date"
                    : field->look == TL_INPUT_TIME ? "time"
                                                   : "text");
    tl_json_set(tree, looks[field->look], tl_json_bool(true));
    tl_json_set(tree, "decimal", tl_json_bool(field->look == TL_INPUT_AMOUNT));
    tl_json_set(tree, "short",
                tl_json_bool((field->look >= TL_INPUT_SHORT && field->look <= TL_INPUT_TIME) ||
                             field->look == TL_INPUT_SELECT));
    tl_json_set(tree, "required", tl_json_bool(field->required));
    tl_json_set(tree, "invalid", tl_json_bool(invalid));
    tl_json_set(tree, "choices", choices_of(form, field, value));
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
    tl_json_set(tree, "has_rare", tl_json_bool(tl_json_count(lists[1]) > 0));
    tl_json_set(tree, "open", tl_json_bool(open));
    tl_json_set(tree, "usual", lists[0]);
    tl_json_set(tree, "rare", lists[1]);
    return tree;
}

enum tl_status tl_form_check(struct tl_page *page, const struct tl_form_field *fields,
                             struct tl_why *why)
{
    struct tl_upload upload;

    for (const struct tl_form_field *field = fields; field->name != NULL; field++)
        if (field->required &&
            (field->look == TL_INPUT_FILE ? !tl_page_upload(page, field->name, &upload)
                                          : tl_page_value(page, field->name) == NULL))
            return tl_why_field(why, TL_ERR_USAGE, field->name,
                                field->look >= TL_INPUT_RADIO ? "“%s” needs an answer"
                                                              : "“%s” is needed",
                                field->label);
    return TL_OK;
}

/* An operation's text is one line. */
static enum tl_status read_field(const struct tl_param *param, const char *value, uint16_t currency,
                                 struct tl_json *args, struct tl_why *why)
{
    char *text = tl_mem_copy(value, strlen(value));
    struct tl_json *read = NULL;
    enum tl_status status;

    for (char *at = text; param->kind == TL_PARAM_TEXT && *at != '\0'; at++)
        if (*at == '\n' || *at == '\t')
            *at = ' ';
    status = tl_param_from_typed(param, text, currency, &read, why);
    tl_json_set(args, param->name, read);
    tl_mem_free(text);
    return status;
}

/* The check's sentence names the parameter, which a person knows by its label. */
static void use_label(const struct tl_form_field *fields, struct tl_why *why)
{
    for (const struct tl_form_field *f = fields; f->name != NULL && why->field != NULL; f++) {
        const struct tl_why old = *why;
        const char *at = strstr(old.text, f->name);

        if (strcmp(f->name, old.field) == 0 && at != NULL && at > old.text)
            (void)tl_why_field(why, TL_ERR_USAGE, f->name, "“%s”%s", f->label,
                               at + strlen(f->name) + (at[strlen(f->name)] != '\0'));
    }
}

enum tl_status tl_form_read(struct tl_page *page, const struct tl_form_field *fields,
                            const struct tl_operation *operation, uint16_t currency,
                            struct tl_json *args, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (const struct tl_form_field *f = fields; status == TL_OK && f->name != NULL; f++) {
        const struct tl_param *param =
            tl_param_named(operation->params, f->param != NULL ? f->param : f->name);
        const char *value = tl_page_value(page, f->name);

        if (param != NULL && value != NULL)
            status = read_field(param, value, currency, args, why);
    }
    if (status != TL_OK)
        return status;
    status = tl_operation_check(operation, args, why);
    if (status != TL_OK)
        use_label(fields, why);
    return status;
}
