/* Adds the settings to a backup, with the files that they name. */
#define _DEFAULT_SOURCE /* realpath */
#include "backup_settings.h"

#include "call/say.h"
#include "intake/yaml_file.h"
#include "setup/routine.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define PREFIX      "send/"
#define KEYS_DEEP   3u
#define FOLDER_DEEP 2u /* templates, and those of a language */

/* Each setting that names a file, a folder, or a map of files.  OAuth tokens stay out (ADR 86). */
static const char *const naming[][KEYS_DEEP] = {{"templates"},
                                                {"email", "password_file"},
                                                {"email", "client_secret_file"},
                                                {"email", "ca_file"},
                                                {"email", "mailbox_password_file"},
                                                {"email", "mailbox_ca_file"},
                                                {"provider", "description"},
                                                {"provider", "secret_file"},
                                                {"provider", "ca_file"},
                                                {"run", "person_key"},
                                                {"run", "metro2", "profile"},
                                                {"run", "metro2", "map"},
                                                {"run", "backup", "key"}};

/* What else people write in the member's directory. */
static const char *const fixed[] = {"webhooks", "policies"};

struct adding {
    struct tl_backup_writer *writer;
    char folder[TL_PATH_MAX]; /* without links */
    uint64_t files;
    enum tl_status status;
    struct tl_why *why;
};

static void folder_of(char out[TL_PATH_MAX], const char *genesis)
{
    const char *slash = strrchr(genesis, '/');

    (void)snprintf(out, TL_PATH_MAX, "%.*s.", slash != NULL ? (int)(slash - genesis) + 1 : 0,
                   genesis);
}

static bool stays_inside(const char *name)
{
    for (const char *part = name;; part += strcspn(part, "/") + 1u) {
        const size_t len = strcspn(part, "/");

        if (len == 0 || (len == 2 && strncmp(part, "..", 2) == 0))
            return false;
        if (part[len] == '\0')
            return true;
    }
}

bool tl_whole_settings_place(char out[TL_PATH_MAX], const char *genesis, const char *entry)
{
    char folder[TL_PATH_MAX];

    folder_of(folder, genesis);
    return strncmp(entry, PREFIX, strlen(PREFIX)) == 0 && stays_inside(entry + strlen(PREFIX)) &&
           tl_path_join(out, TL_PATH_MAX, folder, entry + strlen(PREFIX));
}

/* NULL: the path is not below the folder. */
static const char *below(const struct adding *a, const char *path)
{
    const size_t len = strlen(a->folder);

    return strncmp(path, a->folder, len) == 0 && path[len] == '/' ? path + len + 1 : NULL;
}

static void leave_out(const char *path, const char *cause)
{
    tl_warning("the backup lacks '%s', which the member's settings need: %s", path, cause);
}

/* NOLINTNEXTLINE(misc-no-recursion): FOLDER_DEEP levels */
static void add_path(struct adding *a, const char *path, unsigned depth);

/* NOLINTNEXTLINE(misc-no-recursion) */
static void add_folder(struct adding *a, const char *folder, unsigned depth)
{
    DIR *dir = opendir(folder);
    const struct dirent *entry;
    char path[TL_PATH_MAX];

    if (dir == NULL) {
        leave_out(folder, strerror(errno));
        return;
    }
    while (a->status == TL_OK && (entry = readdir(dir)) != NULL) /* NOLINT: one thread */
        if (entry->d_name[0] != '.' && tl_path_join(path, sizeof path, folder, entry->d_name))
            add_path(a, path, depth + 1u);
    (void)closedir(dir);
}

/* A link comes back as a file under the link's name. */
/* NOLINTNEXTLINE(misc-no-recursion) */
static void add_path(struct adding *a, const char *path, unsigned depth)
{
    char entry[TL_BACKUP_NAME_MAX + 1];
    char *real = realpath(path, NULL);
    const char *name = below(a, path);
    struct stat about;

    if (real != NULL && (name == NULL || !stays_inside(name)))
        name = below(a, real);
    if (real == NULL || stat(real, &about) != 0 || access(real, R_OK) != 0) {
        leave_out(path, strerror(errno));
    } else if (name == NULL || below(a, real) == NULL) {
        leave_out(path, "it is outside the member's directory, so move it there or keep a copy");
    } else if (S_ISDIR(about.st_mode) && depth < FOLDER_DEEP) {
        add_folder(a, path, depth);
    } else if (!S_ISREG(about.st_mode)) {
        leave_out(path, "it is not a file");
    } else if (snprintf(entry, sizeof entry, PREFIX "%s", name) >= (int)sizeof entry) {
        leave_out(path, "its name is too long");
    } else {
        a->files++;
        a->status = tl_backup_add(a->writer, entry, real, a->why);
    }
    free(real);
}

static bool path_of(char out[TL_PATH_MAX], const struct adding *a, const struct tl_yaml_node *node)
{
    if (node == NULL || node->kind != TL_YAML_SCALAR || node->text.len == 0)
        return false;
    if (node->text.ptr[0] == '/')
        return snprintf(out, TL_PATH_MAX, "%s", (const char *)node->text.ptr) < (int)TL_PATH_MAX;
    return tl_path_join(out, TL_PATH_MAX, a->folder, (const char *)node->text.ptr);
}

static void add_named(struct adding *a, const struct tl_yaml_node *node)
{
    char path[TL_PATH_MAX];

    if (a->status == TL_OK && path_of(path, a, node))
        add_path(a, path, 0);
}

static const struct tl_yaml_node *find(const struct tl_yaml_node *node,
                                       const char *const keys[KEYS_DEEP])
{
    for (size_t i = 0; i < KEYS_DEEP && keys[i] != NULL && node != NULL; i++)
        node = node->kind == TL_YAML_MAP ? tl_yaml_get(node, keys[i]) : NULL;
    return node;
}

/* Without its salt, a mapping cannot derive the ids of its cases again.  The routine runs in the
 * member's directory, and itself reports a mapping that cannot be read. */
static void add_mapping(struct adding *a, const struct tl_yaml_node *node)
{
    char path[TL_PATH_MAX];
    struct tl_why fault = {0};
    struct tl_yaml doc;

    add_named(a, node);
    if (!path_of(path, a, node) || tl_yaml_file(&doc, path, &fault) != TL_OK)
        return;
    add_named(a, find(doc.root, (const char *[KEYS_DEEP]){"case", "salt_file"}));
    tl_yaml_free(&doc);
}

static void add_for_sender(struct adding *a, const struct tl_yaml_node *root)
{
    const struct tl_yaml_node *imports = find(root, (const char *[KEYS_DEEP]){"run", "imports"});

    for (size_t i = 0; i < sizeof naming / sizeof naming[0]; i++)
        add_named(a, find(root, naming[i]));
    for (const struct tl_yaml_node *map = imports != NULL ? imports->first : NULL; map != NULL;
         map = map->next)
        add_mapping(a, map);
}

static void add_for_server(struct adding *a, const struct tl_yaml_node *root)
{
    static const char *const files[][KEYS_DEEP] = {
        {"secret_file"}, {"old_secret_file"}, {"ca_file"}};
    const struct tl_yaml_node *hooks = find(root, (const char *[KEYS_DEEP]){"webhooks"});

    for (const struct tl_yaml_node *hook = hooks != NULL ? hooks->first : NULL; hook != NULL;
         hook = hook->next)
        for (size_t i = 0; i < sizeof files / sizeof files[0]; i++)
            add_named(a, find(hook, files[i]));
}

static void add_settings(struct adding *a, const char *name,
                         void (*add_all_named)(struct adding *a, const struct tl_yaml_node *root))
{
    char path[TL_PATH_MAX];
    struct tl_why fault = {0};
    struct tl_yaml doc;

    if (a->status != TL_OK || !tl_path_join(path, sizeof path, a->folder, name) ||
        !tl_file_exists(path))
        return;
    add_path(a, path, FOLDER_DEEP);
    if (tl_yaml_file(&doc, path, &fault) != TL_OK) {
        tl_warning("the backup lacks the files that the settings name: %s", fault.text);
        return;
    }
    add_all_named(a, doc.root);
    tl_yaml_free(&doc);
}

enum tl_status tl_whole_settings_add(struct tl_backup_writer *writer, const char *genesis,
                                     uint64_t *files, struct tl_why *why)
{
    struct adding a = {.writer = writer, .why = why};
    char path[TL_PATH_MAX];
    char *real;

    folder_of(path, genesis);
    real = realpath(path, NULL);
    if (real == NULL)
        return tl_why_errno(why, TL_ERR_IO, "cannot examine \"%s\"", path);
    (void)snprintf(a.folder, sizeof a.folder, "%s", real);
    free(real);
    add_settings(&a, TL_ROUTINE_SETTINGS, add_for_sender);
    add_settings(&a, "serve.yaml", add_for_server);
    for (size_t i = 0; i < sizeof fixed / sizeof fixed[0] && a.status == TL_OK; i++)
        if (tl_path_join(path, sizeof path, a.folder, fixed[i]) && tl_file_exists(path))
            add_path(&a, path, 0);
    *files += a.files;
    return a.status;
}
