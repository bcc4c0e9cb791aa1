#include "files.h"
#include "private.h"

#include "compose.h"

#include "base/mem.h"
#include "intake/text.h"
#include "tl/check.h"
#include "tl/file.h"

#include <dirent.h>

#define FILES_MAX  200u
#define FILE_BYTES (64u << 10)

struct tl_wording_file {
    char path[TL_PATH_MAX];
    size_t name_at; /* in the path, after the folder */
    char *text;
    size_t len;
    bool used;
};

static enum tl_status too_long(const char *folder, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_LIMIT, "a path in \"%s\" is too long", TL_BRIEF(200, folder));
}

static const struct tl_shipped_file *shipped(const char *name)
{
    const struct tl_shipped_file *file = tl_shipped_templates;

    while (file->name != NULL && strcmp(file->name, name) != 0)
        file++;
    return file->name != NULL ? file : NULL;
}

/* What editors and file managers leave beside a file. */
static bool is_litter(const char *name)
{
    const size_t len = strlen(name);

    return name[0] == '.' || name[len - 1u] == '~' ||
           (len > 4 && strcmp(name + len - 4, ".bak") == 0) || strcmp(name, "desktop.ini") == 0;
}

static enum tl_status read_file(struct tl_wording_files *files, const char *path, size_t name_at,
                                struct tl_why *why)
{
    const char *ending = strrchr(path + name_at, '.');
    struct tl_wording_file *file;

    if (files->count == FILES_MAX)
        return tl_why_set(why, TL_ERR_LIMIT, "\"%.*s\" has more than %u templates", (int)name_at,
                          path, FILES_MAX);
    file = TL_APPENDED(files->file, files->count, files->cap);
    *file = (struct tl_wording_file){.name_at = name_at};
    TL_COPY(file->path, path);
    if (ending == NULL || (strcmp(ending, ".txt") != 0 && strcmp(ending, ".html") != 0))
        return TL_OK; /* it stays unused, and is refused as that */
    return tl_text_file(path, FILE_BYTES, &file->text, &file->len, why);
}

/* NOLINTNEXTLINE(misc-no-recursion): one level down, into the folder of a language */
static enum tl_status read_folder(struct tl_wording_files *files, const char *folder,
                                  size_t name_at, struct tl_why *why)
{
    DIR *dir = opendir(folder);
    enum tl_status status = TL_OK;

    if (dir == NULL)
        return tl_why_errno(why, TL_ERR_IO, "cannot read the templates in \"%s\"", folder);
    for (const struct dirent *e = readdir(dir); e != NULL && status == TL_OK; e = readdir(dir)) {
        char path[TL_PATH_MAX];

        if (is_litter(e->d_name))
            continue;
        if (!tl_path_join(path, sizeof path, folder, e->d_name)) {
            status = too_long(folder, why);
        } else {
            const size_t at = name_at != 0 ? name_at : strlen(path) - strlen(e->d_name);

            status = strcmp(path + at, "en") == 0 || strcmp(path + at, "es") == 0
                         ? read_folder(files, path, at, why)
                         : read_file(files, path, at, why);
        }
    }
    (void)closedir(dir);
    return status;
}

enum tl_status tl_wording_files_read(struct tl_wording_files *files, const char *folder,
                                     struct tl_why *why)
{
    return read_folder(files, folder, 0, why);
}

enum tl_status tl_wording_files_take(struct tl_wording_files *files, const struct tl_json *texts,
                                     struct tl_why *why)
{
    TL_EACH_MEMBER (member, texts) {
        const char *text = tl_json_chars(member.value);
        struct tl_wording_file *file;

        if (text == NULL || strlen(text) > FILE_BYTES || files->count >= FILES_MAX)
            return tl_why_set(why, TL_ERR_LIMIT, "there can be %u templates of at most 64 KiB each",
                              FILES_MAX);
        file = TL_APPENDED(files->file, files->count, files->cap);
        *file = (struct tl_wording_file){.text = tl_text_copy(text), .len = strlen(text)};
        TL_COPY(file->path, member.key);
    }
    return TL_OK;
}

enum tl_status tl_wording_texts(const char *folder, struct tl_json **out, struct tl_why *why)
{
    struct tl_wording_files files = {0};
    const enum tl_status status = tl_wording_files_read(&files, folder, why);

    if (status == TL_OK)
        *out = tl_json_object();
    for (size_t i = 0; i < files.count && status == TL_OK; i++) {
        const struct tl_wording_file *file = &files.file[i];

        tl_json_set_str(*out, file->path + file->name_at, file->text != NULL ? file->text : "");
    }
    tl_wording_files_free(&files);
    return status;
}

const char *tl_wording_shipped(const char *name)
{
    return shipped(name) != NULL ? shipped(name)->text : NULL;
}

bool tl_wording_files_find(struct tl_wording_files *files, const char *name,
                           struct tl_template_source *out)
{
    for (size_t i = 0; i < files->count; i++) {
        struct tl_wording_file *file = &files->file[i];

        if (strcmp(file->path + file->name_at, name) == 0) {
            file->used = true;
            *out = (struct tl_template_source){file->path, tl_bytes(file->text, file->len)};
            return true;
        }
    }
    if (shipped(name) == NULL)
        return false;
    *out = (struct tl_template_source){shipped(name)->name, tl_bytes_str(shipped(name)->text)};
    return true;
}

enum tl_status tl_wording_files_all_used(const struct tl_wording_files *files, struct tl_why *why)
{
    for (size_t i = 0; i < files->count; i++) {
        const struct tl_wording_file *file = &files->file[i];

        if (!file->used && shipped(file->path + file->name_at) == NULL)
            return tl_why_set(why, TL_ERR_ENCODING,
                              "\"%s\" is not a template, and none includes it; give it the name of"
                              " a shipped one, such as en/demand.txt, or move it away",
                              file->path);
    }
    return TL_OK;
}

void tl_wording_files_free(struct tl_wording_files *files)
{
    for (size_t i = 0; i < files->count; i++)
        tl_mem_free(files->file[i].text);
    tl_mem_free(files->file);
    *files = (struct tl_wording_files){0};
}

static enum tl_status export_file(const char *folder, const struct tl_shipped_file *file,
                                  struct tl_why *why)
{
    char path[TL_PATH_MAX];
    char *slash;
    enum tl_status status;

    if (!tl_path_join(path, sizeof path, folder, file->name))
        return too_long(folder, why);
    slash = strrchr(path, '/');
    *slash = '\0';
    status = tl_dir_make(path, TL_FILE_PUBLIC, why);
    *slash = '/';
    return status == TL_OK ? tl_file_create(path, tl_bytes_str(file->text), TL_FILE_PUBLIC, why)
                           : status;
}

enum tl_status tl_wording_export(const char *folder, size_t *written, size_t *kept,
                                 struct tl_why *why)
{
    *written = *kept = 0;
    for (const struct tl_shipped_file *file = tl_shipped_templates; file->name != NULL; file++) {
        const enum tl_status status = export_file(folder, file, why);

        if (status != TL_OK && status != TL_ERR_CONFLICT)
            return status;
        ++*(status == TL_OK ? written : kept);
    }
    return TL_OK;
}

bool tl_shelf_find(void *shelf, const char *name, struct tl_template_source *out)
{
    const struct tl_shelf *on = shelf;
    TL_SCOPED char *file = on->language != NULL ? tl_text_print("%s/%s.txt", on->language, name)
                                                : tl_text_print("%s.html", name);

    return tl_wording_files_find(on->files, file, out);
}

enum tl_status tl_shelf_load(struct tl_loaded *out, struct tl_shelf shelf, const char *name,
                             struct tl_json *take_shape, struct tl_why *why)
{
    const struct tl_template_config config = {shelf.language != NULL ? TL_TEMPLATE_TEXT
                                                                     : TL_TEMPLATE_HTML,
                                              take_shape, tl_shelf_find, &shelf};
    struct tl_template_source source;
    const bool shipped = tl_shelf_find(&shelf, name, &source);
    enum tl_status status;

    TL_CHECK(shipped);
    out->file = tl_text_copy(source.file);
    status = tl_template_open(&out->template, &source, &config, why);
    tl_json_free(take_shape);
    return status;
}

void tl_shelf_unload(struct tl_loaded *loaded)
{
    tl_template_close(loaded->template);
    tl_mem_free(loaded->file);
}
