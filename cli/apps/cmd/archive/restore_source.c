/* Finds what to restore: the newest backup of a folder, its changes, and its member. */
#include "restore.h"
#include "series.h"

#include "base/mem.h"
#include "base/tree.h"
#include "call/say.h"

#include "tl/basics.h"
#include "tl/keyfile.h"

#include <sys/stat.h>

#define ABOUT_BYTES_MAX 65536u

struct shelved_backup {
    struct tl_backup_label label;
    char name[256];
};

struct backup_shelf {
    struct shelved_backup *item;
    size_t count;
    size_t cap;
    bool has_changes;
    bool has_ledger; /* so it is a copy */
};

static bool has_ending(const char *name, const char *ending)
{
    const char *dot = strrchr(name, '.');

    return dot != NULL && strcmp(dot, ending) == 0;
}

/* Neither names nor the files' times are sure to be in order, after a wrong clock or a download.
 * Files without a readable label come last, by their names. */
TL_ORDER(newest_first, struct shelved_backup, TL_DESC(label.sequence), TL_DESC(name));

static enum tl_status list_folder(struct backup_shelf *shelf, const char *folder,
                                  struct tl_why *why)
{
    enum tl_status status = TL_OK;

    TL_EACH_FILE (file, folder, &status, why) {
        struct shelved_backup found = {.name = ""};
        char path[TL_PATH_MAX];
        bool labeled = false;

        shelf->has_changes = shelf->has_changes || has_ending(file.name, TL_SERIES_ENDING);
        shelf->has_ledger = shelf->has_ledger || strcmp(file.name, "genesis.tally") == 0;
        if (!has_ending(file.name, ".backup") ||
            !tl_path_join(path, sizeof path, folder, file.name))
            continue;
        if (tl_backup_label_read(path, &found.label, &labeled, NULL) != TL_OK || !labeled)
            found.label = (struct tl_backup_label){.sequence = 0};
        TL_COPY(found.name, file.name);
        TL_APPEND(shelf->item, shelf->count, shelf->cap, found);
    }
    TL_SORT(shelf->item, shelf->count, newest_first);
    return status;
}

static enum tl_status choose(struct tl_restore_source *out, const struct backup_shelf *shelf,
                             const char *folder, struct tl_why *why)
{
    const struct shelved_backup *end = shelf->item + shelf->count;
    const struct shelved_backup *chosen = NULL;

    for (const struct shelved_backup *b = shelf->item; b < end && b->label.sequence != 0; b++)
        if (!tl_hash_eq(&b->label.ledger, &shelf->item->label.ledger) ||
            !tl_hash_eq(&b->label.member, &shelf->item->label.member))
            return tl_why_set(why, TL_ERR_CONFLICT,
                              "\"%s\" and \"%s\" are backups of different members; name the file "
                              "to restore, and give its folder with --changes if it was shipped",
                              shelf->item->name, b->name);
    for (const struct shelved_backup *b = shelf->item; b < end; b++) {
        char path[TL_PATH_MAX];
        struct tl_why damage = {0};
        struct tl_pubkey to;

        if (chosen != NULL && (b->label.sequence != 0 || strcmp(b->name, chosen->name) < 0))
            continue;
        if (!tl_path_join(path, sizeof path, folder, b->name))
            return tl_path_too_long(folder, why);
        if (tl_backup_check(path, &to, &damage) != TL_OK) {
            tl_warning("cannot use '%s': %s", b->name, damage.text);
            out->is_older = true;
        } else if (chosen == NULL) {
            chosen = b;
            TL_COPY(out->path, path);
        }
    }
    if (chosen == NULL)
        return tl_why_set(why, TL_ERR_CORRUPT, "none of the backups in that folder is whole");
    if (shelf->has_changes)
        TL_COPY(out->changes, folder);
    return TL_OK;
}

enum tl_status tl_restore_source_find(struct tl_restore_source *out, const char *given,
                                      struct tl_why *why)
{
    struct backup_shelf shelf = {.item = NULL};
    struct stat info;
    enum tl_status status;

    *out = (struct tl_restore_source){.is_copy = false};
    if (!TL_FITS(out->path, "%s", given))
        return tl_why_set(why, TL_ERR_LIMIT, "the path is too long");
    if (stat(given, &info) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", given);
    if (!S_ISDIR(info.st_mode))
        return TL_OK;
    status = list_folder(&shelf, given, why);
    out->is_copy = shelf.has_ledger;
    if (status == TL_OK && !out->is_copy)
        status = shelf.count > 0 ? choose(out, &shelf, given, why)
                                 : tl_why_set(why, TL_ERR_NOT_FOUND,
                                              "that folder has no file whose name ends in .backup");
    tl_mem_free(shelf.item);
    return status;
}

enum tl_status tl_restore_source_member(const struct tl_restore_source *source, const char *secret,
                                        char member[TL_MEMBER_ID_MAX + 1], struct tl_why *why)
{
    struct tl_backup_reader *reader = NULL;
    struct tl_file_bytes about = {NULL, 0};
    struct tl_keyfile key = {0};
    char name[TL_BACKUP_NAME_MAX + 1] = "";
    uint64_t len;
    enum tl_status status = tl_keyfile_load(&key, secret, TL_KEY_BACKUP, why);

    if (status == TL_OK)
        status = tl_backup_open(&reader, source->path, &key, why);
    tl_keyfile_wipe(&key);
    while (status == TL_OK && strcmp(name, "about") != 0)
        status = tl_backup_next(reader, name, &len, why);
    if (status == TL_OK)
        status = tl_backup_read(reader, ABOUT_BYTES_MAX, &about, why);
    if (status == TL_OK)
        tl_about_line(member, TL_MEMBER_ID_MAX + 1, about.text, "member");
    tl_file_bytes_free(&about);
    tl_backup_close(reader);
    /* Anybody can seal a file to the public key, and the name becomes a folder's and a unit's. */
    if (status == TL_ERR_NOT_FOUND ||
        (status == TL_OK &&
         (member[0] == '\0' || member[0] == '-' ||
          member[strspn(member, "abcdefghijklmnopqrstuvwxyz0123456789-")] != '\0')))
        return reader == NULL ? status
                              : tl_why_set(why, TL_ERR_ENCODING, "the backup names no member");
    return status;
}
