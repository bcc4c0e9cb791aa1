/* Names on the three parts of a vault.  See tl/vault_parts.h. */
#include "tl/vault_parts.h"

#include <dirent.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

TL_DEFINE_RECORD(tl_vault_followed, TL_VAULT_FOLLOWED_FIELDS)

#define COPIES     2u
#define NAME_BYTES 16u
#define NAME_CHARS (2u * NAME_BYTES)

struct name {
    char text[NAME_CHARS + 1]; /* empty: there is none */
};

static enum tl_status too_long(const char *dir, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dir);
}

static bool has_file(const char *dir, const char *file)
{
    char path[TL_PATH_MAX];

    return tl_path_join(path, sizeof path, dir, file) && tl_file_exists(path);
}

/* ---- names ---- */

static enum tl_status name_read(struct name *out, const char *dir, struct tl_why *why)
{
    struct tl_file_bytes file;
    char path[TL_PATH_MAX];
    uint8_t bytes[NAME_BYTES];
    enum tl_status st;

    out->text[0] = '\0';
    if (!tl_path_join(path, sizeof path, dir, "vault-name"))
        return too_long(dir, why);
    if (!tl_file_exists(path))
        return TL_OK;
    st = tl_file_read(path, 256, &file, why);
    if (st != TL_OK)
        return st;
    if (file.len >= NAME_CHARS)
        (void)snprintf(out->text, sizeof out->text, "%s", file.text);
    tl_file_bytes_free(&file);
    if (!tl_unhex(bytes, sizeof bytes, out->text))
        return tl_why_set(why, TL_ERR_CORRUPT,
                          "\"%s\" does not contain a valid vault name; copy the file of the same "
                          "name from another of the vault's directories",
                          path);
    return TL_OK;
}

static enum tl_status name_write(const struct name *name, const char *dir, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    char line[NAME_CHARS + 2];

    if (!tl_path_join(path, sizeof path, dir, "vault-name"))
        return too_long(dir, why);
    (void)snprintf(line, sizeof line, "%s\n", name->text);
    return tl_file_write(path, tl_bytes_str(line), TL_FILE_SECRET, why);
}

static void name_make(struct name *out)
{
    uint8_t bytes[NAME_BYTES];

    tl_random(bytes, sizeof bytes);
    tl_hex(out->text, tl_bytes(bytes, sizeof bytes));
}

static bool is_same(const struct name *a, const struct name *b)
{
    return strcmp(a->text, b->text) == 0;
}

/* ---- what is there ---- */

struct parts {
    struct name name;         /* in the vault itself */
    struct name copy[COPIES]; /* beside the keys */
    bool blobs;               /* a place for blobs, and whether */
    bool people;              /* there are any */
    bool made[COPIES];        /* a file of keys, and whether */
    bool keys[COPIES];        /* it has any */
};

static const char *copy_of(const struct tl_vault_places *p, uint32_t i)
{
    return i == 0 ? p->keys_a : p->keys_b;
}

static bool has_entries(const char *path)
{
    DIR *dir = opendir(path);
    const struct dirent *entry;
    bool found = false;

    while (dir != NULL && !found && (entry = readdir(dir)) != NULL)
        found = entry->d_name[0] != '.';
    if (dir != NULL)
        (void)closedir(dir);
    return found;
}

static enum tl_status look(struct parts *out, const struct tl_vault_places *p, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status st = name_read(&out->name, p->dir, why);

    if (st == TL_OK && !tl_path_join(path, sizeof path, p->dir, "blobs"))
        st = too_long(p->dir, why);
    if (st != TL_OK)
        return st;
    out->blobs = tl_file_exists(path);
    out->people = has_entries(path);
    for (uint32_t i = 0; i < COPIES && st == TL_OK; i++) {
        struct stat info;

        st = name_read(&out->copy[i], copy_of(p, i), why);
        if (st == TL_OK && !tl_path_join(path, sizeof path, copy_of(p, i), "vault-keys"))
            st = too_long(copy_of(p, i), why);
        out->made[i] = st == TL_OK && stat(path, &info) == 0;
        out->keys[i] = out->made[i] && info.st_size > 0;
    }
    return st;
}

static bool is_nothing(const struct parts *s)
{
    return !s->blobs && !s->made[0] && !s->made[1] && s->name.text[0] == '\0' &&
           s->copy[0].text[0] == '\0' && s->copy[1].text[0] == '\0';
}

/* The vault itself is elsewhere: its keys are here, and not even a place for blobs. */
static bool lacks_vault(const struct parts *s)
{
    return !s->blobs &&
           (s->keys[0] || s->keys[1] || s->copy[0].text[0] != '\0' || s->copy[1].text[0] != '\0');
}

static bool lacks_copy(const struct parts *s, uint32_t i)
{
    if (s->name.text[0] != '\0')
        return !s->made[i] || !is_same(&s->copy[i], &s->name);
    return !s->made[i] && (s->people || s->keys[1 - i]);
}

/* ---- checking, making ---- */

/* Names all that is missing: what somebody says of one disk may not be true of another. */
static enum tl_status missing(const struct tl_vault_places *p, const struct parts *s,
                              struct tl_why *why)
{
    const char *dirs[1 + COPIES];
    uint32_t count = 0;

    if (lacks_vault(s))
        dirs[count++] = p->dir;
    for (uint32_t i = 0; i < COPIES; i++) {
        if (lacks_copy(s, i))
            dirs[count++] = copy_of(p, i);
    }
    if (count == 0)
        return TL_OK;
    return tl_why_set(why, TL_ERR_IO,
                      "part of the vault is missing: \"%s\"%s%s%s%s; mount its disk or, if it is "
                      "permanently lost, run: tally vault heal '%s'",
                      dirs[0], count > 1 ? ", " : "", count > 1 ? dirs[1] : "",
                      count > 2 ? ", " : "", count > 2 ? dirs[2] : "", p->home);
}

enum tl_status tl_vault_parts_present(const struct tl_vault_places *p, struct tl_why *why)
{
    struct parts s;
    const enum tl_status st = look(&s, p, why);

    return st == TL_OK && (lacks_vault(&s) || lacks_copy(&s, 0)) ? missing(p, &s, why) : st;
}

static enum tl_status make_file(const char *dir, const char *file, struct tl_why *why)
{
    char path[TL_PATH_MAX];

    if (!tl_path_join(path, sizeof path, dir, file))
        return too_long(dir, why);
    return tl_file_exists(path) ? TL_OK : tl_file_write(path, TL_BYTES_NONE, TL_FILE_SECRET, why);
}

static enum tl_status make_folders(const struct tl_vault_places *p, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status st = TL_OK;

    if (!tl_path_join(path, sizeof path, p->dir, "blobs"))
        return too_long(p->dir, why);
    for (uint32_t i = 0; i < COPIES && st == TL_OK; i++) {
        st = tl_dir_make(copy_of(p, i), TL_FILE_SECRET, why);
        if (st == TL_OK)
            st = make_file(copy_of(p, i), "vault-keys", why);
    }
    return st == TL_OK ? tl_dir_make(path, TL_FILE_SECRET, why) : st;
}

/* The vault's own last: it says that all are named. */
static enum tl_status name_all(const struct tl_vault_places *p, const struct name *name,
                               struct tl_why *why)
{
    enum tl_status st = make_folders(p, why);

    for (uint32_t i = 0; i < COPIES && st == TL_OK; i++)
        st = name_write(name, copy_of(p, i), why);
    return st == TL_OK ? name_write(name, p->dir, why) : st;
}

enum tl_status tl_vault_parts_check(const struct tl_vault_places *p, bool first, struct tl_why *why)
{
    struct parts s = {0};
    struct name name;
    enum tl_status st = look(&s, p, why);

    if (st == TL_OK)
        st = missing(p, &s, why);
    if (st != TL_OK || s.name.text[0] != '\0')
        return st;
    if (is_nothing(&s) && !first) {
        st = tl_dir_make(p->dir, TL_FILE_SECRET, why);
        if (st == TL_OK)
            st = make_file(p->dir, "begun-anew", why);
    }
    name_make(&name);
    return st == TL_OK ? name_all(p, &name, why) : st;
}

bool tl_vault_parts_doubtful(const struct tl_vault_places *p)
{
    return has_file(p->dir, "begun-anew");
}

/* ---- healing ---- */

/* The name that the parts that are there agree on. */
static enum tl_status choose_name(const struct tl_vault_places *p, const struct parts *s,
                                  struct name *out, struct tl_why *why)
{
    const struct name *const all[] = {&s->name, &s->copy[0], &s->copy[1]};

    out->text[0] = '\0';
    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if (all[i]->text[0] == '\0')
            continue;
        if (out->text[0] != '\0' && !is_same(all[i], out))
            return tl_why_set(why, TL_ERR_CONFLICT,
                              "\"%s\" is part of another vault; replace it with this vault's "
                              "directory, or move it away",
                              i == 0 ? p->dir : copy_of(p, (uint32_t)i - 1));
        *out = *all[i];
    }
    if (out->text[0] == '\0')
        name_make(out);
    return TL_OK;
}

enum tl_status tl_vault_parts_heal(const struct tl_vault_places *p, uint32_t *made,
                                   struct tl_why *why)
{
    struct parts s = {0};
    struct name name;
    char mark[TL_PATH_MAX];
    enum tl_status st = look(&s, p, why);

    *made = (uint32_t)lacks_vault(&s) + lacks_copy(&s, 0) + lacks_copy(&s, 1);
    if (st == TL_OK)
        st = choose_name(p, &s, &name, why);
    if (st == TL_OK)
        st = name_all(p, &name, why);
    if (st == TL_OK && !tl_path_join(mark, sizeof mark, p->dir, "begun-anew"))
        st = too_long(p->dir, why);
    return st == TL_OK ? tl_file_remove(mark, why) : st;
}

/* ---- how far the ledger was ---- */

enum tl_status tl_vault_followed_read(const char *dir, struct tl_vault_followed *out,
                                      struct tl_why *why)
{
    struct tl_file_bytes file;
    char path[TL_PATH_MAX];
    enum tl_status st;

    memset(out, 0, sizeof *out);
    if (!tl_path_join(path, sizeof path, dir, "followed"))
        return too_long(dir, why);
    if (!tl_file_exists(path))
        return TL_OK;
    st = tl_file_read(path, 256, &file, why);
    if (st != TL_OK)
        return st;
    st = tl_record_decode(&tl_vault_followed_record, out, tl_bytes(file.text, file.len));
    tl_file_bytes_free(&file);
    return st == TL_OK ? st : tl_why_set(why, TL_ERR_CORRUPT, "\"%s\" is damaged", path);
}

enum tl_status tl_vault_followed_write(const char *dir, const struct tl_vault_followed *followed)
{
    uint8_t bytes[128];
    struct tl_buf buf = tl_buf(bytes, sizeof bytes);
    char path[TL_PATH_MAX];

    tl_record_write(&tl_vault_followed_record, followed, &buf);
    if (buf.full || !tl_path_join(path, sizeof path, dir, "followed"))
        return TL_ERR_LIMIT;
    return tl_file_write(path, tl_buf_bytes(&buf), TL_FILE_SECRET, NULL);
}
