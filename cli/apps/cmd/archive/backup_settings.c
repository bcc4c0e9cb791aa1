/* Adds the settings to a backup, with the files that they name. */
#define _DEFAULT_SOURCE /* realpath */
#include "private.h"

#include "base/tree.h"
#include "call/say.h"
#include "fields/fields.h"
#include "http/outbound.h"
#include "intake/yaml_file.h"
#include "setup/portal.h"
#include "setup/routine.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define PREFIX      "send/"
#define FOLDER_DEEP 2u /* templates, and those of a language */

struct setting_addition {
    struct tl_backup_writer *writer;
    struct tl_series *series;
    char folder[TL_PATH_MAX]; /* without links */
    struct tl_json *seen;     /* the paths so far */
    uint64_t files;
    enum tl_status status;
    struct tl_why *why;
};

static void folder_of(char out[TL_PATH_MAX], const char *genesis)
{
    TL_FORMAT_INTO(out, TL_PATH_MAX, "%.*s.", tl_folder_len(genesis), genesis);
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

bool tl_backup_settings_place(char out[TL_PATH_MAX], const char *genesis, const char *entry)
{
    char folder[TL_PATH_MAX];

    folder_of(folder, genesis);
    return strncmp(entry, PREFIX, strlen(PREFIX)) == 0 && stays_inside(entry + strlen(PREFIX)) &&
           tl_path_join(out, TL_PATH_MAX, folder, entry + strlen(PREFIX));
}

/* NULL: the path is not below the folder. */
static const char *below(const struct setting_addition *a, const char *path)
{
    const size_t len = strlen(a->folder);

    return strncmp(path, a->folder, len) == 0 && path[len] == '/' ? path + len + 1 : NULL;
}

static bool is_new(const struct setting_addition *a, const char *path)
{
    const bool known = tl_json_get(a->seen, path) != NULL;

    tl_json_set_int(a->seen, path, 1);
    return !known;
}

/* PostgreSQL's password file must be the portal's own, so the routine cannot always have them all.
 */
static bool is_portals_alone(const struct setting_addition *a, const char *path)
{
    const char *name = below(a, path);

    return name != NULL && strcspn(name, "/") == strlen("portal") &&
           strncmp(name, "portal", strlen("portal")) == 0 && access(path, R_OK) != 0 &&
           errno == EACCES;
}

static void leave_out(const char *path, const char *cause)
{
    tl_warning("the backup lacks '%s', which the member's settings need: %s", path, cause);
}

/* NOLINTNEXTLINE(misc-no-recursion): FOLDER_DEEP levels */
static void add_path(struct setting_addition *a, const char *path, unsigned depth);

/* NOLINTNEXTLINE(misc-no-recursion) */
static void add_folder(struct setting_addition *a, const char *folder, unsigned depth)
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
static void add_path(struct setting_addition *a, const char *path, unsigned depth)
{
    char entry[TL_BACKUP_NAME_MAX + 1];
    const char *name = below(a, path);
    struct stat about;
    char *real;

    if (!is_new(a, path))
        return;
    if (is_portals_alone(a, path)) {
        tl_note(
            "the backup lacks '%s', which this user cannot read; see docs/reference/services.md",
            path);
        return;
    }
    real = realpath(path, NULL);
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
        a->status = tl_series_add(a->series, a->writer, entry, real, a->why);
    }
    free(real);
}

static bool add_setting(void *host, const struct tl_backup_setting *setting)
{
    struct setting_addition *a = host;

    if (setting->kind == TL_SETTING_FILE)
        add_path(a, setting->path, 0);
    else if (setting->kind == TL_SETTING_UNREAD)
        tl_warning("the backup lacks the files that '%s' names, because it cannot be read",
                   setting->path);
    return a->status == TL_OK;
}

static bool real_folder(char out[TL_PATH_MAX], const char *genesis)
{
    char *real;

    folder_of(out, genesis);
    real = realpath(out, NULL);
    if (real == NULL)
        return false;
    TL_FORMAT_INTO(out, TL_PATH_MAX, "%s", real);
    free(real);
    return true;
}

enum tl_status tl_backup_settings_add(struct tl_backup_writer *writer, struct tl_series *series,
                                      const char *genesis, uint64_t *files, struct tl_why *why)
{
    struct setting_addition a = {.writer = writer, .series = series, .why = why};

    if (!real_folder(a.folder, genesis))
        return tl_why_errno(why, TL_ERR_IO, "cannot examine \"%s\"", a.folder);
    a.seen = tl_json_object();
    tl_member_settings_each(a.folder, &(struct tl_setting_visitor){add_setting, &a});
    tl_json_free(a.seen);
    *files += a.files;
    return a.status;
}

/* ---- after a restore ---- */

void tl_backup_settings_open_up(const char *genesis)
{
    char path[TL_PATH_MAX];

    /* The portal runs as a user of its own, and the file has no secret. */
    if (tl_backup_settings_place(path, genesis, PREFIX TL_PORTAL_SETTINGS))
        (void)chmod(path, 0644);
    if (tl_backup_settings_place(path, genesis, PREFIX TL_OUTBOUND_FILE))
        (void)chmod(path, 0644);
}

struct missing {
    struct setting_addition at;
    struct tl_json *list;
};

/* NULL: it is back. */
static const char *remedy_of(const struct missing *m, const struct tl_backup_setting *setting)
{
    const char *name = below(&m->at, setting->path);

    if (setting->kind == TL_SETTING_SIGN_IN)
        return "no backup has the sign-in, so run: tally send login";
    if (setting->kind == TL_SETTING_UNREAD)
        return "it cannot be read, so check the files that it names";
    if (name == NULL || !stays_inside(name))
        return "it is outside the member's directory, so check it or put it back";
    if (tl_file_exists(setting->path))
        return NULL;
    return setting->kind == TL_SETTING_DATA
               ? "backups leave it out, so put it back from your own copy"
               : "the backup lacks it, so put it back";
}

static bool name_missing(void *host, const struct tl_backup_setting *setting)
{
    const struct missing *m = host;
    const char *remedy = remedy_of(m, setting);
    TL_EMPTY_TEXT(text);

    if (remedy == NULL || !is_new(&m->at, setting->path))
        return true;
    if (setting->key != NULL)
        tl_text_set(&text, "'%s' (%s in %s): %s", setting->path, setting->key, setting->file,
                    remedy);
    else
        tl_text_set(&text, "'%s': %s", setting->path, remedy);
    tl_json_add(m->list, tl_json_str(text));
    return true;
}

/* Whether messages link to a portal whose settings the restored folder does not have. */
static bool lacks_portal(const char *folder)
{
    char path[TL_PATH_MAX];
    struct tl_yaml doc;
    bool links;

    if (!tl_path_join(path, sizeof path, folder, TL_PORTAL_SETTINGS) || tl_file_exists(path) ||
        !tl_path_join(path, sizeof path, folder, TL_ROUTINE_SETTINGS) ||
        tl_yaml_file(&doc, path, &(struct tl_why){0}) != TL_OK)
        return false;
    links = tl_fields_at(doc.root, "portal") != NULL;
    tl_yaml_free(&doc);
    return links;
}

struct tl_json *tl_backup_settings_missing(const char *genesis)
{
    struct missing m = {.at = {.seen = tl_json_object()}, .list = tl_json_array()};

    (void)real_folder(m.at.folder, genesis);
    tl_member_settings_each(m.at.folder, &(struct tl_setting_visitor){name_missing, &m});
    if (lacks_portal(m.at.folder))
        tl_json_add(m.list,
                    tl_json_str("'" TL_PORTAL_SETTINGS "': messages link to a portal, but "
                                "the backup lacks its settings; run: tally portal setup URL"));
    tl_json_free(m.at.seen);
    return m.list;
}
