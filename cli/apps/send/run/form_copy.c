/* Leaves in the records what the pages and the portal cannot read from the member's directory. */
#include "rewriting.h"

#include "base/mem.h"
#include "base/tree.h"
#include "intake/text.h"
#include "office_settings/forms.h"
#include "office_settings/portal_copy.h"
#include "setup/portal.h"
#include "workspace/inside.h"

#include "tl/debits.h"
#include "tl/memberdir.h"

#define DEBIT_FILES_MAX 200u

bool tl_round_beside(char out[TL_PATH_MAX], const struct tl_round *round, const char *name)
{
    return round->settings != NULL &&
           tl_path_join(out, TL_PATH_MAX, round->settings->fields.folder, name);
}

/* ---- the forms' values ---- */

static struct tl_json *list_text(const struct tl_yaml_node *list)
{
    TL_EMPTY_TEXT(text);

    for (const struct tl_yaml_node *at = list->first; at != NULL; at = at->next)
        tl_text_add(&text, "%s%s", at != list->first ? ", " : "",
                    at->text.len > 0 ? (const char *)at->text.ptr : "");
    return tl_json_str(text);
}

static struct tl_json *value_of(const struct tl_setting_field *field, const struct tl_yaml *doc)
{
    const struct tl_yaml_node *node = tl_setting_node(doc->root, field->key);
    struct tl_why ignored = {0};
    struct tl_bytes text;
    bool flag = false;

    if (node == NULL || field->kind == TL_ENTER_FIXED)
        return NULL;
    if (field->kind == TL_ENTER_SWITCH)
        return tl_json_str("true");
    if (field->kind == TL_ENTER_SECRET)
        return tl_json_str(TL_SECRET_SAVED);
    if (field->kind == TL_ENTER_FLAG)
        return tl_json_str(tl_yaml_bool(doc, node, &flag, &ignored) == TL_OK && flag ? "true"
                                                                                     : "false");
    if (node->kind != TL_YAML_SCALAR)
        return list_text(node);
    for (text = node->text; text.len > 0 && text.ptr[text.len - 1u] == '\n';)
        text.len--;
    return tl_json_text(text);
}

static struct tl_json *form_copy(const struct tl_setting_form *form, const struct tl_yaml *send,
                                 const struct tl_yaml *portal)
{
    struct tl_json *values = tl_json_object();

    for (const struct tl_setting_field *field = form->fields; field->key != NULL; field++)
        tl_json_set(values, tl_setting_field_name(field),
                    value_of(field, tl_portal_key_of(field->key) != NULL ? portal : send));
    tl_json_set_flag(
        values, "_lacking",
        form->needs != NULL &&
            tl_setting_node((tl_portal_key_of(form->needs) != NULL ? portal : send)->root,
                            form->needs) == NULL);
    return values;
}

/* The form shows the letterhead's name and address where the settings have none. */
static void letterhead_add(struct tl_json *values, const struct tl_round *round)
{
    struct tl_sender sender = round->settings->sender;
    struct tl_json *letterhead = tl_sender_complete(&sender, round->records);

    tl_json_set_given(values, "name", sender.name);
    tl_json_set_given(values, "address", sender.address);
    tl_json_free(letterhead);
}

static void forms_keep(const struct tl_round *round, const struct tl_yaml *portal)
{
    struct tl_json *copy = tl_json_object();

    for (const struct tl_setting_form *form = tl_setting_forms; form->name != NULL; form++) {
        struct tl_json *values;

        if (form->store != TL_KEPT_IN_FILES)
            continue;
        values = form_copy(form, &round->settings->fields.doc, portal);
        if (strcmp(form->name, "sender") == 0)
            letterhead_add(values, round);
        if (strcmp(form->name, TL_SHIP_FORM) == 0)
            tl_json_set_flag(values, "_lacking",
                             tl_shipping_is_operators(round->settings->fields.doc.root));
        if (strcmp(form->name, "alerts") == 0)
            tl_json_set_bool(values, "_nobody",
                             round->plan->staff_named && round->plan->staff_count == 0);
        tl_json_set(copy, form->name, values);
    }
    tl_settings_copy_keep(round->records, TL_COPY_FORMS, copy);
    tl_json_free(copy);
}

/* ---- the portal's settings ---- */

/* Only the files that a page writes, and those in the folder `portal`.  The portal's user cannot
 * read either. */
static void secrets_add(struct tl_json *secrets, const struct tl_round *round,
                        const struct tl_setting_form *form, const struct tl_yaml *portal)
{
    for (const struct tl_setting_field *field = form->fields; field->key != NULL; field++) {
        const struct tl_yaml_node *node =
            tl_portal_key_of(field->key) != NULL ? tl_setting_node(portal->root, field->key) : NULL;
        struct tl_file_bytes secret;
        struct tl_why ignored = {0}; /* the portal reports it */
        const char *name = node != NULL && node->text.len > 0 ? (const char *)node->text.ptr : "";
        char path[TL_PATH_MAX];

        if (field->kind != TL_ENTER_SECRET ||
            (strcmp(name, field->file) != 0 && !tl_begins_with(name, "portal/")) ||
            !tl_round_beside(path, round, name) || tl_secret_read(path, &secret, &ignored) != TL_OK)
            continue;
        tl_json_set_str(secrets, name, secret.text);
        tl_file_bytes_free(&secret);
    }
}

static void portal_keep(const struct tl_changes_host *host, const char *text,
                        const struct tl_yaml *portal)
{
    const char *own = host->ws->config.key;
    struct tl_json *copy = tl_json_object();
    struct tl_json *secrets = tl_json_object();
    struct tl_why ignored = {0}; /* without that key, no portal runs here */
    struct tl_keyfile key;
    TL_TEXT(path, "%.*sauthor-" TL_MEMBERDIR_PORTAL_KEY ".key", tl_folder_len(own), own);

    for (const struct tl_setting_form *form = tl_setting_forms; form->name != NULL; form++)
        secrets_add(secrets, host->round, form, portal);
    tl_json_set_str(copy, "text", text);
    tl_json_set(copy, "secrets", secrets);
    if (tl_keyfile_load(&key, path, TL_KEY_AUTHOR, &ignored) == TL_OK)
        tl_portal_copy_keep(host->round->records, &key, copy);
    tl_keyfile_wipe(&key);
    tl_json_free(copy);
}

void tl_form_copies_keep(const struct tl_changes_host *host)
{
    struct tl_yaml portal = {.root = NULL};
    struct tl_why ignored = {0}; /* a change of that file, or the portal, reports it */
    char path[TL_PATH_MAX];
    char *text = NULL;
    size_t len = 0;
    const bool parsed =
        tl_round_beside(path, host->round, TL_PORTAL_SETTINGS) && tl_file_exists(path) &&
        tl_text_file(path, TL_YAML_BYTES_MAX, &text, &len, &ignored) == TL_OK &&
        tl_yaml_parse(&portal, TL_PORTAL_SETTINGS, tl_bytes(text, len), &ignored) == TL_OK;

    forms_keep(host->round, parsed ? &portal : &(struct tl_yaml){.root = NULL});
    if (parsed) {
        portal_keep(host, text, &portal);
        tl_yaml_free(&portal);
    }
    tl_mem_free(text);
    tl_files_copy_keep(host->round);
}

/* ---- the routine's own files ---- */

void tl_files_copy_keep(const struct tl_round *round)
{
    struct tl_json *copy = tl_json_object();
    struct tl_json *debits = tl_json_array();

    TL_TEXT(folder, "%s/debits", round->plan->out);
    TL_EACH_FILE (file, folder, NULL, NULL)
        if (tl_json_count(debits) < DEBIT_FILES_MAX && tl_debit_file_is_named(file.name))
            tl_json_add(debits, tl_json_str(file.name));
    tl_json_set(copy, "debits", debits);
    tl_settings_copy_keep(round->records, TL_COPY_FILES, copy);
    tl_json_free(copy);
}
