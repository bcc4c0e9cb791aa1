/* Walks the YAML files of a member's directory, and the files that they name. */
#include "key_custody.h"
#include "private.h"

#include "base/tree.h"
#include "intake/yaml_file.h"

#include "tl/basics.h"

#include <fnmatch.h>

#define KEY_TEXT   160u
#define FILES_DEEP 2u /* send.yaml names a mapping, and that names its salt */

/* Patterns of keys with their sections, as in "email.password_file".  The first match counts. */
static const struct {
    const char *key;
    enum tl_setting_kind kind;
} naming[] = {{"*_file", TL_SETTING_FILE},
              {"templates", TL_SETTING_FILE},
              {"provider.description", TL_SETTING_FILE},
              {"push.description", TL_SETTING_FILE},
              {"run.person_key", TL_SETTING_FILE},
              {"run.imports.*", TL_SETTING_FILE},
              {"run.metro2.profile", TL_SETTING_FILE},
              {"run.metro2.map", TL_SETTING_FILE},
              {"run.backup.key", TL_SETTING_FILE},
              {"run.metro2.side", TL_SETTING_DATA},
              {"run.metro2.previous", TL_SETTING_DATA},
              {"invoices", TL_SETTING_DATA},
              {"letters.folder", TL_SETTING_DATA},
              {"email.login", TL_SETTING_SIGN_IN}};

/* What counts without a setting that names it. */
static const char *const unnamed[] = {"webhooks", "policies", "portal", TL_BACKUP_KEY_FILE};

struct walk {
    const char *dir;
    const struct tl_setting_visitor *visitor;
    bool going;
};

struct place {
    const char *file;
    unsigned depth; /* of that file */
    char key[KEY_TEXT];
};

static void show(struct walk *w, struct tl_backup_setting setting)
{
    w->going = w->going && w->visitor->visit(w->visitor->host, &setting);
}

static bool is_yaml(const char *name)
{
    return fnmatch("*.yaml", name, 0) == 0 || fnmatch("*.yml", name, 0) == 0;
}

/* NOLINTBEGIN(misc-no-recursion): FILES_DEEP files, each as deep as the parser allows */
static void read_file(struct walk *w, const char *path, unsigned depth);

static void take_value(struct walk *w, const struct place *at, const char *value)
{
    struct tl_backup_setting setting = {.file = at->file, .key = at->key};
    char path[TL_PATH_MAX];
    size_t i = 0;

    while (i < TL_COUNT(naming) && fnmatch(naming[i].key, at->key, 0) != 0)
        i++;
    if (i == TL_COUNT(naming) ||
        (naming[i].kind == TL_SETTING_SIGN_IN && strcmp(value, "password") == 0))
        return;
    setting.kind = naming[i].kind;
    setting.path = value[0] != '/' && setting.kind != TL_SETTING_SIGN_IN &&
                           tl_path_join(path, sizeof path, w->dir, value)
                       ? path
                       : value;
    show(w, setting);
    if (setting.kind == TL_SETTING_FILE && at->depth + 1u < FILES_DEEP &&
        (is_yaml(value) || strstr(at->key, "run.imports.") != NULL) && tl_file_exists(setting.path))
        read_file(w, setting.path, at->depth + 1u);
}

static void take_node(struct walk *w, const struct place *above, const struct tl_yaml_node *node)
{
    struct place at = *above;
    const size_t len = strlen(at.key);

    if (node->key.len > 0)
        tl_shorten_more(at.key, sizeof at.key, "%s%.*s", len > 0 ? "." : "", (int)node->key.len,
                        (const char *)node->key.ptr);
    if (node->kind == TL_YAML_SCALAR && node->text.len > 0)
        take_value(w, &at, (const char *)node->text.ptr);
    for (const struct tl_yaml_node *part = node->first; part != NULL && w->going; part = part->next)
        take_node(w, &at, part);
}

static void read_file(struct walk *w, const char *path, unsigned depth)
{
    const struct place top = {.file = tl_file_name(path), .depth = depth};
    struct tl_yaml doc;

    if (tl_yaml_file(&doc, path, &(struct tl_why){0}) != TL_OK) {
        show(w, (struct tl_backup_setting){.kind = TL_SETTING_UNREAD, .path = path});
        return;
    }
    if (doc.root != NULL)
        take_node(w, &top, doc.root);
    tl_yaml_free(&doc);
}
/* NOLINTEND(misc-no-recursion) */

void tl_member_settings_each(const char *dir, const struct tl_setting_visitor *visitor)
{
    struct walk w = {dir, visitor, true};
    enum tl_status status = TL_OK;
    char path[TL_PATH_MAX];

    TL_EACH_FILE (file, dir, &status, NULL) {
        if (!w.going || file.name[0] == '.' || !is_yaml(file.name) ||
            !tl_path_join(path, sizeof path, dir, file.name))
            continue;
        show(&w, (struct tl_backup_setting){.kind = TL_SETTING_FILE, .path = path});
        read_file(&w, path, 0);
    }
    if (status != TL_OK) {
        show(&w, (struct tl_backup_setting){.kind = TL_SETTING_UNREAD, .path = dir});
        return;
    }
    for (size_t i = 0; i < TL_COUNT(unnamed); i++)
        if (tl_path_join(path, sizeof path, dir, unnamed[i]) && tl_file_exists(path))
            show(&w, (struct tl_backup_setting){.kind = TL_SETTING_FILE, .path = path});
}
