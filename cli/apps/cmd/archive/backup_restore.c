/* Entry by entry, each to its place.  See private.h. */
#define _DEFAULT_SOURCE /* sync */
#include "private.h"

#include "base/moment.h"
#include "base/path.h"
#include "base/tree.h"
#include "call/cmd.h"
#include "call/say.h"
#include "members/backup_keys.h"
#include "records/copy.h"
#include "records/restores.h"
#include "replay/stopped.h"

#include "tl/address.h"
#include "tl/backup_file.h"
#include "tl/backup_stage.h"
#include "tl/memberdir.h"
#include "tl/records_place.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utime.h>

#define SMALL_BYTES_MAX ((size_t)1 << 20)

struct restore {
    const struct tl_backup_restore *plan;
    struct tl_backup_restored *done;
    struct tl_backup_reader *reader;
    struct tl_config config;
    char genesis[TL_PATH_MAX];    /* its name until all is there; empty: it has not come yet */
    char records[2][TL_PATH_MAX]; /* the files of the records; a server's come as a second */
    size_t record_files;
    char vault_keys[TL_PATH_MAX]; /* the first copy; empty: there are none */
};

static enum tl_status no_place(const char *name, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_ENCODING,
                      "the backup has \"%s\", which this release does not know; a later one may "
                      "restore it",
                      name);
}

/* ---- where it goes ---- */

/* Anybody can seal a file to a public key: no name may lead out of its folder. */
static bool is_plain(const char *name)
{
    return name[0] != '\0' && name[0] != '.' && strchr(name, '/') == NULL;
}

static bool is_people(const char *rest)
{
    return tl_begins_with(rest, "blobs/") && strlen(rest) > 9 &&
           strchr("0123456789abcdef", rest[6]) && strchr("0123456789abcdef", rest[7]) &&
           rest[8] == '/' && is_plain(rest + 9);
}

static bool is_seat(const char *rest)
{
    return tl_begins_with(rest, TL_MEMBERDIR_SEATS "/") &&
           is_plain(rest + sizeof TL_MEMBERDIR_SEATS);
}

static bool is_records(const char *name)
{
    return strcmp(name, TL_RECORDS_FOLDER "/" TL_RECORDS_FILE) == 0 ||
           strcmp(name, TL_RECORDS_FOLDER "/" TL_RECORDS_RESTORED) == 0;
}

/* The place of a single file; NULL: it is none. */
static const char *file_place(const struct restore *r, const char *name, char room[TL_PATH_MAX])
{
    if (strcmp(name, "member.txt") == 0)
        return tl_memberdir_path(room, TL_PATH_MAX, r->config.dir, TL_MEMBERDIR_PUBLIC) ? room
                                                                                        : NULL;
    if (is_records(name) || tl_backup_is_book(name) || strcmp(name, TL_ADDRESSES_FILE) == 0)
        return tl_path_join(room, TL_PATH_MAX, r->config.dir, name) ? room : NULL;
    if (strcmp(name, "tls.crt") == 0)
        return r->config.tls_cert.text;
    if (strcmp(name, "tls.next.crt") == 0)
        return tl_memberdir_successor(room, r->config.tls_cert.text) ? room : NULL;
    if (strcmp(name, "peers.tally") == 0 && r->plan->trial)
        return tl_path_join(room, TL_PATH_MAX, r->config.dir, name) ? room : NULL;
    if (strcmp(name, "peers.tally") == 0 && r->config.peers.text[0] != '\0')
        return r->config.peers.text;
    return NULL;
}

/* The place of a file in one of the folders; NULL: none of them. */
static const char *folder_place(const struct restore *r, const char *name, char room[TL_PATH_MAX])
{
    const char *dir = NULL;
    const char *rest = strchr(name, '/');

    if (rest == NULL)
        return NULL;
    rest++;
    if (tl_begins_with(name, "keys/") && (is_plain(rest) || is_seat(rest)))
        dir = r->config.keys.text;
    else if (tl_begins_with(name, "data/") && is_plain(rest))
        dir = r->config.data.text;
    else if (tl_begins_with(name, "vault/") && (is_plain(rest) || is_people(rest)))
        dir = r->config.vault.text;
    return dir != NULL && dir[0] != '\0' && tl_path_join(room, TL_PATH_MAX, dir, rest) ? room
                                                                                       : NULL;
}

static enum tl_status make_above(const char *path, struct tl_why *why)
{
    const char *end = strrchr(path, '/');

    if (end == NULL || end == path)
        return TL_OK;
    TL_TEXT(dir, "%.*s", (int)(end - path), path);
    return tl_file_exists(dir) ? TL_OK : tl_dir_make(dir, TL_FILE_SECRET, why);
}

static enum tl_status save(struct restore *r, const char *path, struct tl_why *why)
{
    const enum tl_status status = make_above(path, why);

    return status == TL_OK ? tl_backup_save(r->reader, path, why) : status;
}

/* ---- what is more than a file ---- */

static enum tl_status take_about(struct tl_backup_reader *reader, struct tl_backup_restored *done,
                                 struct tl_why *why)
{
    struct tl_file_bytes text;
    enum tl_status status = tl_backup_read(reader, SMALL_BYTES_MAX, &text, why);

    if (status != TL_OK)
        return status;
    if (done->member[0] == '\0') { /* a second one only adds to the first */
        tl_about_line(done->member, sizeof done->member, text.text, "member");
        tl_about_line(done->made, sizeof done->made, text.text, "made");
        tl_about_line(done->series, sizeof done->series, text.text, "series");
    }
    done->incomplete = done->incomplete || strstr(text.text, "\nincomplete\n") != NULL;
    done->lost_records = done->lost_records || strstr(text.text, "\nlost records\n") != NULL;
    tl_file_bytes_free(&text);
    return TL_OK;
}

/* A trial sets the member's own aside, because it can name the places of a member that runs. */
static bool config_place(const struct restore *r, char out[TL_PATH_MAX])
{
    return tl_memberdir_path(out, TL_PATH_MAX, r->plan->dir,
                             r->plan->trial ? TL_MEMBERDIR_KEPT_CONFIG : TL_MEMBERDIR_CONFIG);
}

/* It says where all the rest goes, so it comes before that. */
static enum tl_status take_config(struct restore *r, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status;

    if (!config_place(r, path))
        return tl_path_too_long(r->plan->dir, why);
    status = save(r, path, why);
    return status == TL_OK ? tl_config_load(&r->config, r->plan->dir, NULL, why) : status;
}

/* Sealed once more inside: the node does not let them out otherwise. */
static enum tl_status open_keys(const struct restore *r, const char *sealed, const char *to,
                                struct tl_why *why)
{
    struct tl_backup_reader *inner;
    char name[TL_BACKUP_NAME_MAX + 1];
    uint64_t len;
    enum tl_status status = tl_backup_open(&inner, sealed, r->plan->key, why);

    if (status != TL_OK)
        return status;
    status = tl_backup_next(inner, name, &len, why);
    if (status == TL_OK && strcmp(name, TL_BACKUP_KEYS) != 0)
        status = no_place(name, why);
    if (status == TL_OK)
        status = tl_backup_save(inner, to, why);
    if (status == TL_OK && tl_backup_next(inner, name, &len, why) != TL_ERR_NOT_FOUND)
        status = TL_ERR_SIGNATURE;
    tl_backup_close(inner);
    return status;
}

/* Keys may be left on the disks of the machine that was lost (vault_parts.h: begun-anew). */
static enum tl_status take_vault_keys(void *restore, struct tl_backup_reader *reader,
                                      struct tl_why *why)
{
    struct restore *r = restore;
    const bool again = r->vault_keys[0] != '\0';
    char sealed[TL_PATH_MAX];
    char mark[TL_PATH_MAX];
    char blobs[TL_PATH_MAX];
    enum tl_status status;

    if (!tl_path_join(sealed, sizeof sealed, r->config.vault.text, "vault-keys.sealed") ||
        !tl_path_join(mark, sizeof mark, r->config.vault.text, "begun-anew") ||
        !tl_path_join(blobs, sizeof blobs, r->config.vault.text, "blobs") ||
        !tl_path_join(r->vault_keys, TL_PATH_MAX, r->config.vault_keys_a.text, TL_BACKUP_KEYS))
        return tl_path_too_long(r->config.vault.text, why);
    status = again ? tl_file_remove(r->vault_keys, why) : tl_afresh_folders(&r->config, why);
    if (status == TL_OK) /* the backup has no blob if everyone was erased */
        status = tl_dir_make(blobs, TL_FILE_SECRET, why);
    if (status == TL_OK)
        status = tl_backup_save(reader, sealed, why);
    if (status == TL_OK)
        status = open_keys(r, sealed, r->vault_keys, why);
    if (status == TL_OK)
        status = tl_file_write(mark, TL_BYTES_NONE, TL_FILE_SECRET, why);
    return status == TL_OK ? tl_file_remove(sealed, why) : status;
}

static enum tl_status copy_vault_keys(const struct restore *r, struct tl_why *why)
{
    if (r->vault_keys[0] == '\0')
        return TL_OK;
    TL_PATH(second, r->config.vault_keys_b.text, TL_BACKUP_KEYS);
    return tl_copy_file(r->vault_keys, second, why);
}

static enum tl_status take_genesis(struct restore *r, struct tl_why *why)
{
    if (snprintf(r->genesis, sizeof r->genesis, "%s.restoring", r->config.genesis.text) >=
        (int)sizeof r->genesis)
        return tl_path_too_long(r->config.genesis.text, why);
    return save(r, r->genesis, why);
}

static void list_records(struct restore *r, const char *path)
{
    for (size_t i = 0; i < r->record_files; i++)
        if (strcmp(r->records[i], path) == 0)
            return;
    TL_COPY(r->records[r->record_files], path);
    r->record_files++;
}

/* A server's records also come back as a file, and move from there. */
static enum tl_status note_records(const struct restore *r, const char *path, struct tl_why *why)
{
    struct tl_backup_records records = {.line = ""};
    enum tl_status status = tl_backup_records_name(&records, path, false, why);

    if (status == TL_OK)
        status = tl_backup_records_note(&records, r->plan->dir, why);
    return status == TL_OK ? tl_restores_note(path, why) : status;
}

/* ---- shipped changes ---- */

static const char *changed_place(void *restore, const char *name, char room[TL_PATH_MAX])
{
    struct restore *r = restore;
    const char *place;

    if (strcmp(name, TL_BACKUP_KEYS) == 0)
        return r->vault_keys;
    if (strcmp(name, "genesis.tally") == 0)
        return r->genesis;
    if (strcmp(name, "tallyd.conf") == 0 || (r->plan->trial && tl_ends_with(name, "/tallyd.conf")))
        return config_place(r, room) ? room : NULL;
    place = tl_backup_settings_place(room, r->config.genesis.text, name)
                ? room
                : file_place(r, name, room);
    if (place == NULL)
        place = folder_place(r, name, room);
    if (place != NULL && is_records(name))
        list_records(r, place);
    return place != NULL && make_above(place, NULL) == TL_OK ? place : NULL;
}

static enum tl_status apply_changes(struct restore *r, struct tl_why *why)
{
    struct tl_backup_label label = {.sequence = 0};
    bool labeled;
    const enum tl_status status = tl_backup_label_read(r->plan->file, &label, &labeled, why);

    return status == TL_OK
               ? tl_series_apply(&(struct tl_series_restore){r->plan->changes, r->done->member,
                                                             r->done->series,
                                                             (int64_t)label.sequence, r->plan->key,
                                                             changed_place, take_vault_keys, r},
                                 &r->done->changes, why)
               : status;
}

/* ---- all of it ---- */

static enum tl_status take(struct restore *r, const char *name, struct tl_why *why)
{
    char room[TL_PATH_MAX];
    const char *place;

    r->done->files++;
    if (strcmp(name, "about") == 0)
        return take_about(r->reader, r->done, why);
    if (strcmp(name, "tallyd.conf") == 0)
        return take_config(r, why);
    if (strcmp(name, "genesis.tally") == 0)
        return take_genesis(r, why);
    if (strcmp(name, TL_BACKUP_KEYS) == 0 && r->config.vault.text[0] != '\0')
        return take_vault_keys(r, r->reader, why);
    if (r->plan->trial && tl_ends_with(name, "/tallyd.conf")) /* a setting may have named it */
        return TL_OK;
    /* Two settings can name one file, or one of the member's keys. */
    if (tl_backup_settings_place(room, r->config.genesis.text, name))
        return tl_file_exists(room) ? TL_OK : save(r, room, why);
    place = file_place(r, name, room);
    if (place == NULL)
        place = folder_place(r, name, room);
    if (place == NULL)
        return no_place(name, why);
    if (is_records(name))
        list_records(r, place);
    return save(r, place, why);
}

static enum tl_status take_all(struct restore *r, struct tl_why *why)
{
    char name[TL_BACKUP_NAME_MAX + 1];
    uint64_t len;
    enum tl_status status;

    while ((status = tl_backup_next(r->reader, name, &len, why)) == TL_OK) {
        status = take(r, name, why);
        if (status != TL_OK)
            return status;
    }
    if (status != TL_ERR_NOT_FOUND)
        return status;
    return r->genesis[0] != '\0'
               ? TL_OK
               : tl_why_set(why, TL_ERR_ENCODING,
                            "the backup has no genesis file: it is not a member's");
}

static enum tl_status refuse_full(const char *path, struct tl_why *why)
{
    enum tl_status status = TL_OK;

    TL_EACH_FILE_IF_ANY (file, path, &status, why)
        status =
            tl_why_set(why, TL_ERR_CONFLICT,
                       "\"%s\" is not empty: it has \"%s\"; give another name", path, file.name);
    return status;
}

/* Among several voters, the ledger loses nothing. */
static enum tl_status note_point(struct restore *r, struct tl_why *why)
{
    struct tl_restore_point point = {0};
    struct tl_stopped ledger;
    struct tl_moment made;
    enum tl_status status = tl_stopped_open(&ledger, r->plan->dir, TL_STORE_READ_ONLY, why);

    if (status != TL_OK)
        return status;
    r->done->height = tl_chain_tip(ledger.replica.chain)->height;
    if (r->plan->alone)
        point.log_size = (int64_t)tl_chain_tip(ledger.replica.chain)->log_size;
    tl_stopped_close(&ledger);
    if (tl_moment_read(tl_bytes_str(r->done->changes.reached), &made) == TL_OK)
        point.reached_s = made.time_s;
    for (size_t i = 0; status == TL_OK && i < r->record_files; i++)
        status = tl_restores_point_note(r->records[i], point, why);
    return status;
}

/* Status and Today take the time of the last backup from this file's, as after `backup make`. */
static enum tl_status note_backup(const struct restore *r, struct tl_why *why)
{
    char keys[TL_BACKUP_KEYS_LINE];
    char mark[TL_PATH_MAX];
    struct tl_moment made;
    enum tl_status status;

    if (tl_moment_read(tl_bytes_str(r->done->made), &made) != TL_OK)
        return TL_OK;
    if (!tl_memberdir_path(mark, sizeof mark, r->plan->dir, TL_MEMBERDIR_BACKED_UP))
        return tl_path_too_long(r->plan->dir, why);
    tl_backup_keys_line(keys, r->plan->dir);
    TL_TEXT(text, "%s\n%s", r->plan->file, keys);
    status = tl_file_write(mark, tl_bytes_str(text), TL_FILE_SECRET, why);
    if (status == TL_OK &&
        utime(mark, &(struct utimbuf){.actime = made.time_s, .modtime = made.time_s}) != 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot set the time of \"%s\"", mark);
    return status;
}

/* The backup may have been made after the loss, and new records must not hide that. */
static enum tl_status note_lost_records(const struct restore *r, struct tl_why *why)
{
    char text[TL_RECORDS_MARK_TEXT];

    if (r->record_files > 0 || !r->done->lost_records)
        return TL_OK;
    tl_records_mark_text(text, &(struct tl_records_mark){TL_RECORDS_MARK_UNKNOWN, 1});
    TL_PATH(path, r->plan->dir, TL_WITNESS_OUTER);
    return tl_file_write(path, tl_bytes_str(text), TL_FILE_SECRET, why);
}

/* Files are many: all are made durable at once, before the one that makes them a member. */
static enum tl_status complete(struct restore *r, struct tl_why *why)
{
    enum tl_status status = tl_afresh_folders(&r->config, why);

    if (status == TL_OK)
        status = copy_vault_keys(r, why);
    for (size_t i = 0; status == TL_OK && i < r->record_files; i++)
        status = note_records(r, r->records[i], why);
    if (status == TL_OK)
        status = note_lost_records(r, why);
    if (status != TL_OK)
        return status;
    tl_backup_settings_open_up(r->config.genesis.text);
    if (chmod(r->genesis, 0644) != 0) /* it is public, and every clerk's context reads it */
        return tl_why_errno(why, TL_ERR_IO, "cannot set the mode of \"%s\"", r->genesis);
    if (!r->plan->trial)
        sync();
    status = tl_file_rename(r->genesis, r->config.genesis.text, why);
    return status == TL_OK ? note_point(r, why) : status;
}

static enum tl_status fill(struct restore *r, struct tl_why *why)
{
    enum tl_status status = tl_dir_make(r->plan->dir, TL_FILE_SECRET, why);

    if (status == TL_OK)
        status = tl_afresh_mark(r->plan->dir, r->plan->alone, why);
    if (status == TL_OK) /* defaults, until its own comes */
        status = tl_config_load(&r->config, r->plan->dir, NULL, why);
    if (status == TL_OK)
        status = take_all(r, why);
    if (status == TL_OK && r->plan->changes != NULL)
        status = apply_changes(r, why);
    if (r->done->changes.files == 0)
        TL_COPY(r->done->changes.reached, r->done->made);
    if (status == TL_OK)
        status = complete(r, why);
    if (status == TL_OK)
        status = note_backup(r, why);
    if (status == TL_OK)
        r->done->missing = tl_backup_settings_missing(r->config.genesis.text);
    return status;
}

enum tl_status tl_backup_restore(const struct tl_backup_restore *plan,
                                 struct tl_backup_restored *done, struct tl_why *why)
{
    struct restore r = {.plan = plan, .done = done};
    struct tl_pubkey to;
    enum tl_status status = refuse_full(plan->dir, why);

    *done = (struct tl_backup_restored){0};
    if (status == TL_OK && plan->changes != NULL && !tl_file_exists(plan->changes))
        status = tl_why_set(why, TL_ERR_NOT_FOUND, "there is no folder \"%s\"", plan->changes);
    if (status == TL_OK)
        status = tl_backup_check(plan->file, &to, why);
    if (status == TL_OK)
        status = tl_backup_open(&r.reader, plan->file, plan->key, why);
    if (status == TL_OK)
        status = fill(&r, why);
    tl_backup_close(r.reader);
    return status;
}

enum tl_status tl_backup_records_save(const char *file, const struct tl_keyfile *key,
                                      const char *to, struct tl_backup_restored *done,
                                      struct tl_why *why)
{
    struct tl_backup_reader *reader = NULL;
    char name[TL_BACKUP_NAME_MAX + 1];
    struct tl_pubkey sealed_for;
    uint64_t len;
    bool found = false;
    enum tl_status status = tl_backup_check(file, &sealed_for, why);

    *done = (struct tl_backup_restored){0};
    if (status == TL_OK)
        status = tl_backup_open(&reader, file, key, why);
    if (status != TL_OK)
        return status;
    /* A file that had not moved to the server yet comes first, and is the one that counts. */
    while (status == TL_OK && (status = tl_backup_next(reader, name, &len, why)) == TL_OK) {
        if (strcmp(name, "about") == 0)
            status = take_about(reader, done, why);
        else if (is_records(name) && !found)
            status = tl_backup_save(reader, to, why);
        found = found || is_records(name);
    }
    tl_backup_close(reader);
    if (status != TL_ERR_NOT_FOUND)
        return status;
    return found ? TL_OK : tl_why_set(why, status, "the backup has no records; try an earlier one");
}

void tl_backup_tell_incomplete(const struct tl_backup_restored *read, struct tl_json *row)
{
    static const char text[] = "the member had lost personal data or its records, or its vault "
                               "could not be checked; keep the earlier backups, see "
                               "docs/operate/backup.md";

    if (!read->incomplete)
        return;
    tl_json_set_str(row, "incomplete", text);
    tl_warning("the backup is incomplete: %s", text);
}
