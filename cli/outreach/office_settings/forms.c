/* Reads the declarations of forms, and checks one value. */
#include "forms.h"

#include "base/email_address.h"
#include "base/mem.h"

#define BETWEEN ", "

const struct tl_setting_form *tl_setting_form_named(const char *name)
{
    const struct tl_setting_form *form = tl_setting_forms;

    while (form->name != NULL && strcmp(form->name, name) != 0)
        form++;
    return form->name != NULL ? form : NULL;
}

const struct tl_setting_task *tl_setting_task_named(const char *name)
{
    const struct tl_setting_task *task = tl_setting_tasks;

    while (task->name != NULL && strcmp(task->name, name) != 0)
        task++;
    return task->name != NULL ? task : NULL;
}

const char *tl_setting_field_name(const struct tl_setting_field *field)
{
    const char *name = field->key + strlen(field->key);

    while (name > field->key && name[-1] != '.' && name[-1] != ':')
        name--;
    return name;
}

const struct tl_setting_field *tl_setting_field_switch(const struct tl_setting_form *form,
                                                       const struct tl_setting_field *field)
{
    const struct tl_setting_field *first = form->fields;
    const size_t len = strlen(first->key);

    return first->kind == TL_ENTER_SWITCH && first->follows == NULL &&
                   strncmp(field->key, first->key, len) == 0 && field->key[len] == '.'
               ? first
               : NULL;
}

bool tl_setting_list_has(const char *list, const char *part)
{
    for (list += strspn(list, BETWEEN); *list != '\0'; list += strspn(list, BETWEEN)) {
        const size_t len = strcspn(list, BETWEEN);

        if (tl_bytes_eq(tl_bytes(list, len), tl_bytes_str(part)))
            return true;
        list += len;
    }
    return false;
}

bool tl_setting_field_moves(const struct tl_setting_form *form,
                            const struct tl_setting_field *secret, const struct tl_json *changes)
{
    for (const struct tl_setting_field *f = form->fields; f->key != NULL && secret->bound != NULL;
         f++)
        if (tl_setting_list_has(secret->bound, tl_setting_field_name(f)) &&
            tl_json_get(changes, tl_setting_field_name(f)) != NULL)
            return true;
    return false;
}

/* ---- naming the field ---- */

enum tl_status tl_setting_field_refuse(const struct tl_setting_field *field, const char *cause,
                                       struct tl_why *why)
{
    return tl_why_field(why, TL_ERR_USAGE, tl_setting_field_name(field), "“%s”: %s", field->label,
                        cause);
}

const struct tl_setting_field *tl_setting_field_blamed(const struct tl_setting_form *form,
                                                       const char *sentence)
{
    for (const struct tl_setting_field *field = form->fields; field->key != NULL; field++) {
        struct tl_why start = {0};

        if (field->label == NULL)
            continue;
        (void)tl_setting_field_refuse(field, "", &start);
        if (strncmp(sentence, start.text, strlen(start.text)) == 0)
            return field;
    }
    return NULL;
}

/* ---- one value ---- */

static bool is_choice(const struct tl_setting_field *field, const char *text)
{
    for (const char *const *at = field->choices; *at != NULL; at += 2)
        if (strcmp(*at, text) == 0)
            return true;
    return false;
}

/* The choices of a list name its usual orders.  The routine checks any other. */
static bool is_reordered(const struct tl_setting_field *field, const char *list)
{
    bool fits = field->list;

    for (list += strspn(list, BETWEEN); fits && *list != '\0'; list += strspn(list, BETWEEN)) {
        const size_t len = strcspn(list, BETWEEN);
        TL_TEXT(part, "%.*s", (int)len, list);

        fits = false;
        for (const char *const *at = field->choices; *at != NULL; at += 2)
            fits = fits || tl_setting_list_has(*at, part);
        list += len;
    }
    return fits;
}

static bool parts_fit(const struct tl_setting_field *field, const char *list)
{
    bool fit = true;

    for (; *list != '\0' && fit; list += strspn(list, BETWEEN)) {
        char *part = tl_mem_copy(list, strcspn(list, BETWEEN));

        fit = field->choices != NULL ? is_choice(field, part) : tl_email_is_address(part);
        list += strlen(part);
        tl_mem_free(part);
    }
    return fit;
}

static enum tl_status number_check(const struct tl_setting_field *field, const char *text,
                                   struct tl_why *why)
{
    const size_t digits = strspn(text, "0123456789");
    const unsigned long number = strtoul(text, NULL, 10);
    char cause[80];

    if (text[digits] == '\0' && digits < 10 && (text[0] != '0' || digits == 1) &&
        number >= field->least && number <= field->most)
        return TL_OK;
    TL_FORMAT(cause, "enter a whole number from %u to %u", (unsigned)field->least,
              (unsigned)field->most);
    return tl_setting_field_refuse(field, cause, why);
}

enum tl_status tl_setting_field_check(const struct tl_setting_field *field, const char *text,
                                      struct tl_why *why)
{
    const enum tl_entry_form kind = field->kind;
    const char *cause = NULL;

    if (kind == TL_ENTER_NUMBER && text[0] != '\0')
        return number_check(field, text, why);
    if ((kind == TL_ENTER_FLAG || kind == TL_ENTER_SWITCH) && strcmp(text, "true") != 0 &&
        strcmp(text, "false") != 0)
        cause = "tick it, or leave it empty";
    if (kind == TL_ENTER_CHOICE && text[0] != '\0' && !is_choice(field, text) &&
        !is_reordered(field, text))
        cause = "choose one from the list";
    if (kind == TL_ENTER_CHOICES && (text[0] == '\0' || !parts_fit(field, text)))
        cause = "tick at least one";
    if (kind == TL_ENTER_ADDRESSES && !parts_fit(field, text))
        cause = "enter email addresses without names, such as pat@example.com, sam@example.com";
    if (field->required && (text[0] == '\0' || strcmp(text, TL_SECRET_GONE) == 0))
        cause = "fill this in";
    return cause != NULL ? tl_setting_field_refuse(field, cause, why) : TL_OK;
}
