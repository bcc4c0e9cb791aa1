/* Carries a declared form into send.yaml, portal.yaml and the files of its secrets. */
#include "rewriting.h"

#include "autopay/originator.h"
#include "base/mem.h"
#include "fields/edit.h"
#include "intake/text.h"
#include "office_settings/forms.h"
#include "records/messages.h"
#include "setup/portal.h"
#include "workspace/inside.h"

#include "tl/cards.h"
#include "tl/check.h"

const char *tl_portal_key_of(const char *key)
{
    const size_t len = strlen(TL_IN_PORTAL_FILE);

    return strncmp(key, TL_IN_PORTAL_FILE, len) == 0 ? key + len : NULL;
}

const struct tl_yaml_node *tl_setting_node(const struct tl_yaml_node *root, const char *key)
{
    return tl_fields_at(root, tl_portal_key_of(key) != NULL ? tl_portal_key_of(key) : key);
}

/* ---- the two texts ---- */

static void portal_read(struct tl_settings_rewrite *w)
{
    static const char first[] = "language: en\n";
    char path[TL_PATH_MAX];
    size_t len = 0;

    if (!tl_path_join(path, sizeof path, w->folder, TL_PORTAL_SETTINGS))
        w->status = tl_why_set(w->why, TL_ERR_LIMIT, "the path of the settings is too long");
    else if (tl_file_exists(path))
        w->status = tl_text_file(path, TL_YAML_BYTES_MAX, &w->portal, &len, w->why);
    else
        w->portal = tl_mem_copy(first, strlen(first));
}

static char **text_of(struct tl_settings_rewrite *w, const char *key)
{
    if (tl_portal_key_of(key) != NULL && w->portal == NULL && w->status == TL_OK)
        portal_read(w);
    return tl_portal_key_of(key) != NULL ? &w->portal : &w->text;
}

/* The caller's copy of the value after the edits so far: "" of a section, NULL without the key. */
static char *value_now(struct tl_settings_rewrite *w, const char *key)
{
    char *const *text = text_of(w, key);
    const struct tl_yaml_node *node;
    struct tl_yaml doc;
    char *value = NULL;

    if (w->status == TL_OK)
        w->status = tl_yaml_parse(&doc, "settings", tl_bytes_str(*text), w->why);
    if (w->status != TL_OK)
        return NULL;
    node = tl_setting_node(doc.root, key);
    if (node != NULL)
        value = tl_mem_copy(node->text.len > 0 ? (const char *)node->text.ptr : "", node->text.len);
    tl_yaml_free(&doc);
    return value;
}

static bool has(struct tl_settings_rewrite *w, const char *key)
{
    char *value = value_now(w, key);
    const bool there = value != NULL;

    tl_mem_free(value);
    return there;
}

/* An empty value removes the key. */
static void put(struct tl_settings_rewrite *w, const char *key, const char *value, bool bare)
{
    char **text = text_of(w, key);
    char *dot;
    TL_SCOPED char *section =
        tl_text_copy(tl_portal_key_of(key) != NULL ? tl_portal_key_of(key) : key);

    dot = strrchr(section, '.');
    if (dot != NULL)
        *dot = '\0';
    if (w->status == TL_OK)
        w->status = tl_fields_edit(text,
                                   &(struct tl_fields_edit){dot != NULL ? section : NULL,
                                                            dot != NULL ? dot + 1 : section,
                                                            value[0] != '\0' ? value : NULL, bare},
                                   w->why);
}

static void list_put(struct tl_settings_rewrite *w, const char *key, const char *parts)
{
    char *list = NULL;
    size_t len = 0;
    FILE *to = tl_mem_stream(&list, &len);

    for (const char *at = parts; *at != '\0'; at += strspn(at, ", ")) {
        char *part = tl_mem_copy(at, strcspn(at, ", "));

        (void)fputs(at == parts ? "[" : ", ", to);
        tl_fields_quote(to, part);
        at += strlen(part);
        tl_mem_free(part);
    }
    if (fputs("]", to) < 0 || fclose(to) != 0)
        tl_mem_out();
    put(w, key, list, true);
    free(list);
}

static void file_add(struct tl_settings_rewrite *w, struct tl_rewritten_file file)
{
    size_t at = 0;

    while (at < TL_REWRITE_FILES && w->file[at].name != NULL)
        at++;
    TL_CHECK(at < TL_REWRITE_FILES);
    w->file[at] = file;
}

/* ---- fields ---- */

static const char *asked(const struct tl_settings_rewrite *w, const struct tl_setting_field *field)
{
    return tl_json_get_chars(w->change->values, tl_setting_field_name(field));
}

static void refuse(struct tl_settings_rewrite *w, const struct tl_setting_field *field,
                   const char *cause)
{
    if (w->status == TL_OK)
        w->status = tl_setting_field_refuse(field, cause, w->why);
}

/* A value that is the default leaves the file, as if nobody had set it. */
static void field_put(struct tl_settings_rewrite *w, const struct tl_setting_field *field,
                      const char *text)
{
    if (field->kind == TL_ENTER_SECRET) {
        const bool gone = strcmp(text, TL_SECRET_GONE) == 0;

        if (!gone)
            file_add(w, (struct tl_rewritten_file){field->file, text, TL_FILE_SECRET});
        put(w, field->key, gone ? "" : field->file, false);
    } else if (text[0] == '\0' || (field->preset != NULL && strcmp(text, field->preset) == 0)) {
        put(w, field->key, "", false);
    } else if (field->list) {
        list_put(w, field->key, text);
    } else {
        put(w, field->key, text, field->kind == TL_ENTER_NUMBER || field->kind == TL_ENTER_FLAG);
    }
}

/* The sender reads a provider's description, so a shipped one is written before the check. */
static void fixed_put(struct tl_settings_rewrite *w, const struct tl_setting_field *field)
{
    char path[TL_PATH_MAX];

    if (has(w, field->key))
        return;
    put(w, field->key, field->offer, false);
    for (const struct tl_provider_file *file = tl_provider_files; file->name != NULL; file++)
        if (w->status == TL_OK && strcmp(file->name, field->offer) == 0 &&
            tl_path_join(path, sizeof path, w->folder, file->name) && !tl_file_exists(path))
            w->status = tl_file_write(path, tl_bytes_str(file->text), TL_FILE_PUBLIC, w->why);
}

static bool is_on(struct tl_settings_rewrite *w, const struct tl_setting_field *switch_field)
{
    const char *text = asked(w, switch_field);

    return text != NULL ? strcmp(text, "true") == 0 : has(w, switch_field->key);
}

static void field_edit(struct tl_settings_rewrite *w, const struct tl_setting_form *form,
                       const struct tl_setting_field *field)
{
    const struct tl_setting_field *above = tl_setting_field_switch(form, field);
    const char *text = asked(w, field);

    if (above != NULL && !is_on(w, above))
        return;
    if (field->kind == TL_ENTER_FIXED) {
        fixed_put(w, field);
        return;
    }
    if (w->status == TL_OK && text != NULL)
        w->status = tl_setting_field_check(field, text, w->why);
    /* Otherwise whoever can ask for a change could have a secret sent to a server of their own. */
    if ((text == NULL || text[0] == '\0') && tl_setting_field_moves(form, field, w->change->values))
        refuse(w, field, TL_SECRET_MOVES);
    if (text != NULL && field->kind != TL_ENTER_SWITCH)
        field_put(w, field, text);
}

static void switch_edit(struct tl_settings_rewrite *w, const struct tl_setting_field *field)
{
    char *value;

    if (!is_on(w, field)) {
        put(w, field->key, "", false);
    } else if (field->follows != NULL) {
        value = value_now(w, field->follows);
        put(w, field->key, value != NULL ? value : "", false);
        tl_mem_free(value);
    }
}

/* ---- naming the field that a reader refused ---- */

/* Where the sentence quotes the field's name, or NULL. */
static const char *quote_of(const struct tl_setting_field *field, const char *sentence)
{
    const char *name = tl_setting_field_name(field);
    const size_t len = strlen(name);

    for (const char *at = sentence; (at = strpbrk(at, "'\"")) != NULL; at++)
        if (strncmp(at + 1, name, len) == 0 && at[1u + len] == *at)
            return at;
    return NULL;
}

static void reword(struct tl_settings_rewrite *w, const struct tl_setting_field *field,
                   const char *cause, const char *quote)
{
    TL_EMPTY_TEXT(plain);

    if (quote != NULL)
        tl_text_set(&plain, "%.*sit%s", (int)(quote - cause), cause, strchr(quote + 1, *quote) + 1);
    else
        tl_text_set(&plain, "%s", cause);
    w->status = tl_setting_field_refuse(field, plain, w->why);
}

static const struct tl_setting_field *field_at(const struct tl_setting_form *form,
                                               const struct tl_yaml *doc, unsigned long line)
{
    for (const struct tl_setting_field *field = form->fields; field->key != NULL; field++) {
        const struct tl_yaml_node *node = tl_setting_node(doc->root, field->key);

        if (node != NULL && node->line == line && node->kind != TL_YAML_MAP && field->label != NULL)
            return field;
    }
    return NULL;
}

/* A reader's sentence begins with the file, line and column. */
void tl_form_blame(struct tl_settings_rewrite *w, const struct tl_yaml *doc)
{
    const struct tl_setting_form *form = tl_change_form(w->change);
    const char *place = strchr(w->why->text, ':');
    const struct tl_setting_field *field;
    const char *cause;

    if (form == NULL || place == NULL || strspn(place + 1, "0123456789") == 0)
        return;
    cause = place + strspn(place, ":0123456789 ");
    field = field_at(form, doc, strtoul(place + 1, NULL, 10));
    if (field != NULL && field->follows != NULL) {
        reword(w, field + 1, cause, quote_of(field, cause));
        return;
    }
    /* One line may have several. */
    for (const struct tl_setting_field *f = form->fields; f->key != NULL; f++)
        if (f->label != NULL && quote_of(f, cause) != NULL &&
            (field == NULL || quote_of(f, cause) == cause))
            field = f;
    if (field != NULL)
        reword(w, field, cause, quote_of(field, cause));
}

/* ---- what the sender's reader does not check ---- */

static void cards_check(struct tl_settings_rewrite *w, const struct tl_setting_form *form,
                        struct tl_fields *portal)
{
    struct tl_processor *processor = tl_processor_parse(portal);
    bool live;

    if (portal->status != TL_OK) {
        w->status = tl_why_set(w->why, TL_ERR_USAGE, "%s", portal->why.text);
        tl_form_blame(w, &portal->doc);
    }
    for (const struct tl_setting_field *f = form->fields; processor != NULL && f->key != NULL;
         f++) {
        if (strcmp(tl_setting_field_name(f), "key_file") != 0 || asked(w, f) == NULL)
            continue;
        tl_processor_hold(processor, f->file, asked(w, f));
        const enum tl_status status = tl_processor_is_live(processor, &live, NULL);

        if (status == TL_ERR_REFUSED)
            refuse(w, f,
                   "this is a test key, whose made-up payments would reach your ledger; enter the "
                   "live key");
        else if (status != TL_OK)
            refuse(w, f, "enter a restricted or secret key, which begins with rk_ or sk_");
    }
    tl_processor_free(processor);
}

static void portal_check(struct tl_settings_rewrite *w, const struct tl_setting_form *form)
{
    struct tl_fields portal;

    w->status = tl_fields_parse(&portal, tl_bytes_str(w->portal), w->folder, w->why);
    if (w->status != TL_OK)
        return;
    cards_check(w, form, &portal);
    for (const struct tl_setting_field *field = form->fields; field->key != NULL; field++)
        if (strcmp(field->key, TL_IN_PORTAL_FILE "url") == 0 && asked(w, field) != NULL &&
            !tl_send_portal_fits(asked(w, field)))
            refuse(w, field, "enter an address such as https://pay.example.com, without a path");
    for (const struct tl_setting_field *field = form->fields; field->key != NULL; field++)
        if (strcmp(field->key, TL_IN_PORTAL_FILE "calls.staff_phone") == 0 &&
            asked(w, field) != NULL && asked(w, field)[0] != '\0' &&
            !tl_phone_dialable((char[TL_PHONE_TEXT]){""}, asked(w, field)))
            refuse(w, field, "enter a number with its area code");
    tl_fields_close(&portal);
    file_add(w, (struct tl_rewritten_file){TL_PORTAL_SETTINGS, w->portal, TL_FILE_PUBLIC});
}

static void debits_check(struct tl_settings_rewrite *w, const struct tl_setting_field *field)
{
    struct tl_originator originator = {.set = false};

    for (uint32_t i = 0; i < TL_SCHEMES && !originator.set; i++)
        tl_originator_load(&originator, w->round->records->db, (enum tl_scheme)i);
    if (!originator.set && tl_json_has_str(w->change->values, "debits", "true"))
        refuse(w, field, "first save your details for ACH or SEPA");
}

bool tl_shipping_is_operators(const struct tl_yaml_node *settings)
{
    const struct tl_yaml_node *password =
        tl_setting_node(settings, "run.backup.ship.sftp.password_file");

    return tl_setting_node(settings, "run.backup.ship") != NULL &&
           (password == NULL || !tl_bytes_eq(password->text, tl_bytes_str(TL_SHIP_PASSWORD_FILE)));
}

void tl_form_edit(struct tl_settings_rewrite *w)
{
    const struct tl_setting_form *form = tl_change_form(w->change);

    if (form == NULL || form->store != TL_KEPT_IN_FILES) {
        w->status = tl_why_set(w->why, TL_ERR_USAGE, "there are no such settings");
        return;
    }
    if (((form->needs != NULL && !has(w, form->needs)) ||
         (strcmp(form->name, TL_SHIP_FORM) == 0 && tl_shipping_is_operators(w->old.doc.root))) &&
        w->status == TL_OK)
        w->status = tl_why_set(w->why, TL_ERR_USAGE, "%s", form->lacking);
    for (const struct tl_setting_field *field = form->fields; field->key != NULL; field++)
        field_edit(w, form, field);
    if (form->fields->key != NULL && form->fields->kind == TL_ENTER_SWITCH)
        switch_edit(w, form->fields);
    if (strcmp(form->name, "debits") == 0)
        debits_check(w, form->fields);
    if (w->status == TL_OK && w->portal != NULL)
        portal_check(w, form);
}
