/* Applies shipped changes to the files of a backup that was just restored. */
#include "series.h"

#include "base/tree.h"

#include "tl/backup_stage.h"
#include "tl/basics.h"

#include <fcntl.h>
#include <unistd.h>

#define ENTRY_MAX ((size_t)8 << 20)

struct applier {
    const struct tl_series_restore *plan;
    char id[TL_SERIES_ID_TEXT]; /* of the last file */
    char made[32];
};

/* ---- is it ours, and whole ---- */

static bool follows(struct applier *a, const char *about, int64_t number)
{
    char secret[2u * TL_HASH_BYTES + 2u];
    char after[TL_SERIES_ID_TEXT];
    char said[24];

    tl_about_line(secret, sizeof secret, about, "series");
    tl_about_line(after, sizeof after, about, "after");
    tl_about_line(said, sizeof said, about, "number");
    if (!tl_begins_with(about, "tallystick changes v1\n") || strcmp(secret, a->plan->secret) != 0 ||
        strcmp(after, a->id) != 0 || strtoll(said, NULL, 10) != number)
        return false;
    tl_about_line(a->id, sizeof a->id, about, "id");
    tl_about_line(a->made, sizeof a->made, about, "made");
    return true;
}

/* It reads all of the file, because half of it must never be applied. */
static enum tl_status check(struct applier *a, const char *path, int64_t number, struct tl_why *why)
{
    struct tl_backup_reader *reader = NULL;
    struct tl_file_bytes about = {NULL, 0};
    char name[TL_BACKUP_NAME_MAX + 1];
    uint64_t len;
    enum tl_status status = tl_backup_open(&reader, path, a->plan->key, why);

    if (status == TL_OK)
        status = tl_backup_next(reader, name, &len, why);
    if (status == TL_OK)
        status = tl_backup_read(reader, TL_SERIES_ABOUT_TEXT, &about, why);
    if (status == TL_OK && follows(a, about.text, number)) {
        while (status == TL_OK)
            status = tl_backup_next(reader, name, &len, why);
        status = status == TL_ERR_NOT_FOUND ? TL_OK : status;
    } else if (status == TL_OK || why->text[0] == '\0') {
        status = tl_why_set(
            why, TL_ERR_SIGNATURE,
            "\"%s\" was not made by this member, or not at this place in the series", path);
    }
    tl_file_bytes_free(&about);
    tl_backup_close(reader);
    return status;
}

/* ---- applying it ---- */

static bool write_blocks(int fd, struct tl_bytes entry)
{
    const uint64_t size = entry.len >= 8 ? tl_get_u64be(entry.ptr) : UINT64_MAX;
    size_t at = 8;

    if (size > INT64_MAX || ftruncate(fd, (off_t)size) != 0)
        return false;
    while (at + 8u < entry.len && tl_get_u64be(entry.ptr + at) < size) {
        const uint64_t offset = tl_get_u64be(entry.ptr + at);
        const size_t len =
            size - offset < TL_SERIES_BLOCK ? (size_t)(size - offset) : TL_SERIES_BLOCK;

        if (len > entry.len - at - 8u ||
            pwrite(fd, entry.ptr + at + 8, len, (off_t)offset) != (ssize_t)len)
            return false;
        at += 8u + len;
    }
    return at == entry.len;
}

static enum tl_status patch(struct tl_backup_reader *reader, const char *path, struct tl_why *why)
{
    struct tl_file_bytes entry;
    enum tl_status status = tl_backup_read(reader, ENTRY_MAX, &entry, why);
    const int fd = status == TL_OK ? open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600) : -1;

    if (status == TL_OK && (fd < 0 || !write_blocks(fd, tl_bytes(entry.text, entry.len))))
        status = tl_why_errno(why, TL_ERR_IO, "cannot write \"%s\"", path);
    if (fd >= 0 && close(fd) != 0 && status == TL_OK)
        status = tl_why_errno(why, TL_ERR_IO, "cannot write \"%s\"", path);
    tl_file_bytes_free(&entry);
    return status;
}

static enum tl_status take(const struct tl_series_restore *plan, struct tl_backup_reader *reader,
                           const char *name, struct tl_why *why)
{
    char room[TL_PATH_MAX];
    const char *place;

    if (strcmp(name, "about") == 0)
        return TL_OK;
    if (strcmp(name, TL_BACKUP_KEYS) == 0)
        return plan->take_keys(plan->host, reader, why);
    place = name[0] == '+' || name[0] == '-' ? plan->place(plan->host, name + 1, room) : NULL;
    if (place == NULL)
        return tl_why_set(why, TL_ERR_ENCODING,
                          "the changes have \"%s\", which has no place; restore without them",
                          name);
    if (name[0] == '+')
        return patch(reader, place, why);
    /* A setting may have named one of the member's keys, which stays. */
    return tl_begins_with(name, "-send/keys/") ? TL_OK : tl_file_remove(place, why);
}

static enum tl_status apply(const struct tl_series_restore *plan, const char *path,
                            struct tl_why *why)
{
    struct tl_backup_reader *reader = NULL;
    char name[TL_BACKUP_NAME_MAX + 1];
    uint64_t len;
    enum tl_status status = tl_backup_open(&reader, path, plan->key, why);
    bool ended = false;

    while (status == TL_OK && !ended) {
        status = tl_backup_next(reader, name, &len, why);
        ended = status == TL_ERR_NOT_FOUND;
        status = ended ? TL_OK : status == TL_OK ? take(plan, reader, name, why) : status;
    }
    tl_backup_close(reader);
    return status;
}

/* ---- the folder ---- */

/* *newer: it has changes of a later backup. */
static enum tl_status find_last(const struct tl_series_restore *plan, int64_t *last, bool *newer,
                                struct tl_why *why)
{
    enum tl_status status = TL_OK;

    TL_EACH_FILE (file, plan->folder, &status, why) {
        int64_t sequence;
        int64_t number;

        if (!tl_series_name_read(file.name, plan->member, &sequence, &number))
            continue;
        *newer = *newer || sequence > plan->sequence;
        *last = sequence == plan->sequence ? tl_greater(*last, number) : *last;
    }
    return status;
}

enum tl_status tl_series_apply(const struct tl_series_restore *plan, struct tl_series_applied *done,
                               struct tl_why *why)
{
    struct applier a = {.plan = plan};
    int64_t last = 0;
    bool newer = false;
    enum tl_status status = find_last(plan, &last, &newer, why);

    *done = (struct tl_series_applied){.files = 0};
    while (status == TL_OK && done->files < last && plan->secret[0] != '\0') {
        char name[TL_SERIES_NAME_TEXT];

        tl_series_name(name, plan->member, plan->sequence, done->files + 1);
        TL_TEXT(path, "%s/%s", plan->folder, name);
        if (check(&a, path, done->files + 1, &done->stopped) != TL_OK) {
            (void)tl_why_wrap(&done->stopped, TL_ERR_PARTIAL,
                              "%" PRId64 " of %" PRId64 " changes are not applied",
                              last - done->files, last);
            return TL_OK;
        }
        status = apply(plan, path, why);
        done->files++;
        TL_COPY(done->reached, a.made);
    }
    if (newer || plan->secret[0] == '\0')
        (void)tl_why_set(&done->stopped, TL_ERR_PARTIAL,
                         "%s; unless you meant this one, restore the newest backup in \"%s\"",
                         newer ? "there are changes of a later backup"
                               : "this backup was not shipped, so no changes belong to it",
                         plan->folder);
    return status;
}
