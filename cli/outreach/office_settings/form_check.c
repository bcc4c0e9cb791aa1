/* A declared form's values, and the change that a person asks for with it. */
#include "checks.h"
#include "forms.h"
#include "menu.h"

#include "base/mem.h"
#include "workspace/inside.h"

#include "tl/originator.h"

/* ---- what is in force ---- */

static enum tl_status originator_take(struct tl_workspace *ws, const char *scheme,
                                      struct tl_json *values, struct tl_why *why)
{
    struct tl_sink *sink = tl_sink_tree();
    const enum tl_status status =
        tl_debit_setup(ws, &(struct tl_debit_setup_request){.scheme = NULL}, sink, why);
    const struct tl_json *rows = status == TL_OK ? tl_sink_tree_value(sink) : NULL;

    TL_EACH_ITEM (row, rows)
        if (tl_json_has_str(row, "scheme", scheme))
            tl_json_set_str(values, tl_json_get_str(row, "setting"), tl_json_get_str(row, "value"));
    tl_sink_free(sink);
    return status;
}

static void copy_take(struct tl_records *records, const struct tl_setting_form *form,
                      struct tl_json *values)
{
    struct tl_json *copy = tl_settings_copy(records, TL_COPY_FORMS);

    tl_json_merge(values, tl_json_get(copy, form->name));
    tl_json_free(copy);
}

struct overlay {
    const struct tl_setting_form *form;
    struct tl_json *values;
};

static void waiting_take(void *host, const struct tl_setting_change *change)
{
    const struct overlay *o = host;

    if (tl_change_form(change) != o->form ||
        !tl_json_has_str(o->values, "policy", tl_json_get_str(change->values, "policy")))
        return;
    for (const struct tl_setting_field *field = o->form->fields; field->key != NULL; field++) {
        const char *name = tl_setting_field_name(field);
        const char *text = tl_json_get_chars(change->values, name);

        if (text != NULL && field->kind == TL_ENTER_SECRET)
            text = strcmp(text, TL_SECRET_GONE) == 0 ? "" : TL_SECRET_SAVED;
        if (text != NULL)
            tl_json_set_str(o->values, name, text);
    }
}

static const char *or_preset(const struct tl_setting_field *field, const char *text)
{
    if (text[0] != '\0')
        return text;
    return field->kind == TL_ENTER_SWITCH ? "false" : field->preset != NULL ? field->preset : "";
}

enum tl_status tl_setting_form_values(struct tl_workspace *ws, const struct tl_setting_form *form,
                                      const char *policy, struct tl_json **out, struct tl_why *why)
{
    struct tl_records *records;
    struct tl_json *values;
    enum tl_status status = tl_workspace_records(ws, &records, why);

    if (status != TL_OK)
        return status;
    values = tl_json_object();
    if (form->store == TL_KEPT_IN_FILES)
        copy_take(records, form, values);
    else if (form->store == TL_KEPT_FOR_DEBITS)
        status = originator_take(ws, form->name, values, why);
    else
        status = tl_menu_values(ws, policy, values, why);
    if (status != TL_OK) {
        tl_json_free(values);
        return status;
    }
    tl_changes_waiting(records, waiting_take, &(struct overlay){form, values});
    for (const struct tl_setting_field *field = form->fields; field->key != NULL; field++) {
        const char *name = tl_setting_field_name(field);

        tl_json_set_str(values, name, or_preset(field, tl_json_get_str(values, name)));
    }
    return tl_settings_result(records, values, out, why);
}

/* ---- what is asked ---- */

/* People separate addresses in many ways. */
static struct tl_json *list_of(const char *text)
{
    static const char between[] = ",; \n";
    char *list = tl_mem_new(2u * strlen(text) + 1u, 1);
    struct tl_json *kept;
    size_t len = 0;

    for (text += strspn(text, between); *text != '\0'; text += strspn(text, between)) {
        if (len > 0) {
            list[len++] = ',';
            list[len++] = ' ';
        }
        while (*text != '\0' && strchr(between, *text) == NULL)
            list[len++] = *text++;
    }
    kept = tl_json_str(list);
    tl_mem_free(list);
    return kept;
}

static enum tl_status typed_take(struct tl_json *typed, const struct tl_setting_field *field,
                                 const struct tl_json *given, struct tl_why *why)
{
    const char *name = tl_setting_field_name(field);
    const char *text = tl_json_get_str(given, name);
    const bool is_list = field->kind == TL_ENTER_CHOICES || field->kind == TL_ENTER_ADDRESSES;
    struct tl_why fault = {0};

    if (field->kind == TL_ENTER_SECRET && strcmp(text, TL_SECRET_GONE) == 0)
        tl_json_set_str(typed, name, text);
    else if (tl_typed_text(typed, name, text, is_list || field->kind == TL_ENTER_LINES, &fault) !=
             TL_OK)
        return tl_setting_field_refuse(field, fault.text, why);
    text = tl_json_get_str(typed, name);
    if (is_list)
        tl_json_set(typed, name, list_of(text));
    else if (text[0] == '\0')
        tl_json_set_str(typed, name, field->kind == TL_ENTER_FLAG ? "false" : or_preset(field, ""));
    return TL_OK;
}

struct form_query {
    const struct tl_setting_form *form;
    const struct tl_json *was;
    struct tl_json *typed;
    struct tl_setting_change *change;
};

static void what_add(struct form_query *a, const struct tl_setting_field *field)
{
    char *what = a->change->what;
    const size_t len = strlen(what);

    if (len == 0)
        tl_shorten(what, TL_CHANGE_TEXT, "%s: changed “%s”", a->form->title, field->label);
    else if (len + strlen(field->label) + 32u < TL_CHANGE_TEXT)
        tl_shorten_more(what, TL_CHANGE_TEXT, ", “%s”", field->label);
    else if (strstr(what, " and more") == NULL)
        tl_shorten_more(what, TL_CHANGE_TEXT, " and more");
}

/* Only what differs is asked for, so that an operator's recent edit of another key stays. */
static enum tl_status difference_take(struct form_query *a, const struct tl_setting_field *field,
                                      struct tl_why *why)
{
    const struct tl_setting_field *above = tl_setting_field_switch(a->form, field);
    const char *name = tl_setting_field_name(field);
    const char *now = tl_json_get_str(a->typed, name);
    const char *was = tl_json_get_str(a->was, name);
    const bool same = field->kind == TL_ENTER_SECRET ? now[0] == '\0' : strcmp(now, was) == 0;

    if (field->kind == TL_ENTER_HIDDEN)
        tl_json_set_str(a->change->values, name, now);
    if (above != NULL && !tl_json_has_str(a->typed, tl_setting_field_name(above), "true")) {
        const bool offered = field->offer != NULL && strcmp(now, field->offer) == 0;

        return same || offered || tl_json_has_str(a->was, tl_setting_field_name(above), "true")
                   ? TL_OK
                   : tl_setting_field_refuse(above, "tick this to save the rest", why);
    }
    if (same)
        return field->required ? tl_setting_field_check(field, was, why) : TL_OK;
    tl_json_set_str(a->change->values, name, now);
    what_add(a, field);
    return tl_setting_field_check(field, now, why);
}

static enum tl_status secrets_check(const struct form_query *a, struct tl_why *why)
{
    for (const struct tl_setting_field *field = a->form->fields; field->key != NULL; field++)
        if (tl_setting_field_moves(a->form, field, a->change->values) &&
            tl_json_get(a->change->values, tl_setting_field_name(field)) == NULL)
            return tl_setting_field_refuse(field, TL_SECRET_MOVES, why);
    return TL_OK;
}

static enum tl_status fields_check(struct form_query *a, const struct tl_json *given,
                                   struct tl_why *why)
{
    enum tl_status status = TL_OK;

    for (const struct tl_setting_field *f = a->form->fields; f->key != NULL && status == TL_OK;
         f++) {
        if (f->kind == TL_ENTER_FIXED)
            continue;
        status = typed_take(a->typed, f, given, why);
        if (status == TL_OK)
            status = difference_take(a, f, why);
    }
    return status == TL_OK ? secrets_check(a, why) : status;
}

enum tl_status tl_form_change_check(const struct tl_settings_check *c, struct tl_why *why)
{
    struct form_query a = {.form = tl_change_form(c->change), .change = c->change};
    struct tl_json *was = NULL;
    enum tl_status status;

    if (a.form == NULL)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "there are no such settings");
    status = tl_setting_form_values(c->ws, a.form, tl_json_get_str(c->typed, "policy"), &was, why);
    a.was = was;
    a.typed = tl_json_object();
    if (status == TL_OK && tl_json_get_bool(was, "_lacking"))
        status = tl_why_set(why, TL_ERR_USAGE, "%s", a.form->lacking);
    if (status == TL_OK)
        status = fields_check(&a, c->typed, why);
    if (status == TL_OK && a.form->store == TL_KEPT_IN_POLICY)
        status = tl_menu_next(c->ws, c->change->values, NULL, &(bool){false}, why);
    if (status == TL_OK && strcmp(a.form->name, "sender") == 0)
        status = tl_sending_check(c, why);
    tl_json_free(a.typed);
    tl_json_free(was);
    return status;
}

enum tl_status tl_task_check(const struct tl_settings_check *c, struct tl_why *why)
{
    const struct tl_setting_task *task = tl_setting_task_named(c->change->subject);

    if (task == NULL)
        return tl_why_set(why, TL_ERR_NOT_FOUND, "there is no such task");
    tl_json_merge(c->change->values, c->typed);
    tl_shorten(c->change->what, TL_CHANGE_TEXT, "%s", task->what);
    return TL_OK;
}

/* Only the routine can check the rest. */
enum tl_status tl_joining_check(const struct tl_settings_check *c, struct tl_why *why)
{
    static const char *const steps[][2] = {
        {"invite", "Invited"}, {"approve", "Approved"}, {"withdraw", "Withdrew from admitting"}};
    const char *member = tl_json_get_str(c->typed, "member");

    if (member[0] == '\0' || strlen(member) > TL_MEMBER_ID_MAX)
        return tl_why_field(why, TL_ERR_USAGE, "member", "name the new member");
    tl_json_merge(c->change->values, c->typed);
    for (size_t i = 0; i < TL_COUNT(steps); i++)
        if (tl_json_has_str(c->typed, "step", steps[i][0]))
            tl_shorten(c->change->what, TL_CHANGE_TEXT, "%s the member %s", steps[i][1], member);
    return c->change->what[0] != '\0' ? TL_OK
                                      : tl_why_set(why, TL_ERR_USAGE, "there is no such step");
}
