/* Makes and reads what tells a member's clients of its records. */
#define _DEFAULT_SOURCE /* realpath */
#include "tl/records_place.h"

#include "tl/records_witness.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define PLACE_BYTES 4096u

static enum tl_status join(char out[TL_PATH_MAX], const char *dir, const char *name,
                           struct tl_why *why)
{
    return tl_path_join(out, TL_PATH_MAX, dir, name)
               ? TL_OK
               : tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", dir);
}

/* Those who may write to the folder may read and write the file. */
static bool open_up(int fd, const char *folder)
{
    struct stat info;

    if (stat(folder, &info) != 0 || (geteuid() == 0 && fchown(fd, info.st_uid, info.st_gid) != 0))
        return false;
    return fchmod(fd, (mode_t)(0600 | ((info.st_mode & S_IWGRP) != 0 ? 0060 : 0) |
                               ((info.st_mode & S_IWOTH) != 0 ? 0006 : 0))) == 0;
}

/* The file gets its name only when it has its mode, so that no other user finds it closed. */
enum tl_status tl_records_file_make(const char *folder, const char *name, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    char draft[TL_PATH_MAX];
    enum tl_status status = join(path, folder, name, why);
    int fd;

    if (status == TL_OK)
        status = join(draft, folder, "new.XXXXXX", why);
    if (status != TL_OK || tl_file_exists(path))
        return status;
    fd = mkstemp(draft);
    if (fd < 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot create \"%s\"", path);
    if (!open_up(fd, folder))
        status = tl_why_errno(why, TL_ERR_IO, "cannot set the mode of \"%s\"", path);
    (void)close(fd);
    if (status == TL_OK && link(draft, path) != 0 && errno != EEXIST)
        status = tl_why_errno(why, TL_ERR_IO, "cannot create \"%s\"", path);
    (void)unlink(draft);
    return status;
}

enum tl_status tl_records_place_read(struct tl_records_place *place, struct tl_file_bytes *file,
                                     const char *folder, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status = join(path, folder, "place", why);

    *file = (struct tl_file_bytes){0};
    if (status == TL_OK)
        status = tl_file_read(path, PLACE_BYTES, file, why);
    if (status == TL_OK && (tl_record_decode(&tl_records_place_record, place,
                                             tl_bytes(file->text, file->len)) != TL_OK ||
                            place->key.len != TL_RECORDS_KEY_BYTES))
        return tl_why_set(why, TL_ERR_CORRUPT, "\"%s\" is damaged; restart the node", path);
    return status;
}

/* A new key would be a second salt, so a lost one is first looked for in the folder. */
static enum tl_status key_make(const char *path, const char *folder, struct tl_why *why)
{
    uint8_t key[TL_RECORDS_KEY_BYTES];
    struct tl_records_place place;
    struct tl_file_bytes file;
    enum tl_status status;

    if (tl_records_place_read(&place, &file, folder, NULL) == TL_OK)
        (void)memcpy(key, place.key.ptr, sizeof key);
    else
        tl_random(key, sizeof key);
    status = tl_file_create(path, tl_bytes(key, sizeof key), TL_FILE_SECRET, why);
    tl_file_bytes_free(&file);
    tl_wipe(key, sizeof key);
    return status;
}

static enum tl_status key_read(struct tl_file_bytes *key, const struct tl_config *config,
                               const char *folder, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status status = join(path, config->keys.text, "records.key", why);

    if (status == TL_OK && !tl_file_exists(path))
        status = key_make(path, folder, why);
    if (status == TL_OK)
        status = tl_file_read_secret(path, TL_RECORDS_KEY_BYTES, key, why);
    if (status == TL_OK && key->len != TL_RECORDS_KEY_BYTES)
        return tl_why_set(why, TL_ERR_CORRUPT, "\"%s\" is damaged; restore it from a backup", path);
    return status;
}

static enum tl_status place_write(const struct tl_records_place *place, const char *folder,
                                  struct tl_why *why)
{
    uint8_t memory[PLACE_BYTES];
    struct tl_buf buf = tl_buf(memory, sizeof memory);
    char path[TL_PATH_MAX];
    enum tl_status status = join(path, folder, "place", why);
    int fd;

    tl_record_write(&tl_records_place_record, place, &buf);
    if (status == TL_OK)
        status = tl_file_write(path, tl_buf_bytes(&buf), TL_FILE_SECRET, why);
    tl_wipe(memory, sizeof memory);
    if (status != TL_OK)
        return status;
    fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
    if (fd < 0 || !open_up(fd, folder))
        status = tl_why_errno(why, TL_ERR_IO, "cannot set the mode of \"%s\"", path);
    if (fd >= 0)
        (void)close(fd);
    return status;
}

enum tl_status tl_records_place_make(const struct tl_config *config, const struct tl_hash *ledger,
                                     const char *member, struct tl_why *why)
{
    struct tl_records_place place = {.ledger = *ledger,
                                     .member = tl_bytes_str(member),
                                     .server = tl_bytes_str(config->records.text)};
    struct tl_file_bytes key = {0};
    char folder[TL_PATH_MAX];
    char whole[PATH_MAX];
    enum tl_status status = join(folder, config->dir, TL_RECORDS_FOLDER, why);

    if (status == TL_OK)
        status = tl_dir_make(folder, TL_FILE_SECRET, why);
    if (status != TL_OK)
        return status;
    if (realpath(folder, whole) == NULL || strlen(whole) >= TL_PATH_MAX)
        return tl_why_set(why, TL_ERR_LIMIT, "cannot resolve the path \"%s\"", folder);
    status = key_read(&key, config, folder, why);
    tl_random(&place.run, sizeof place.run);
    place.folder = tl_bytes_str(whole);
    place.key = tl_bytes(key.text, key.len);
    if (status == TL_OK) /* before a client finds the folder */
        status = tl_records_file_make(folder, TL_WITNESS_INNER, why);
    if (status == TL_OK)
        status = tl_records_witness_make(folder, why);
    if (status == TL_OK)
        status = place_write(&place, folder, why);
    tl_file_bytes_free(&key);
    return status;
}

bool tl_records_are_shared(const struct tl_config *config)
{
    const char *socket = config->api_socket.text;
    const char *slash = strrchr(socket, '/');
    char path[TL_PATH_MAX];
    struct stat records;
    struct stat above;

    if (slash == NULL || join(path, config->dir, TL_RECORDS_FOLDER, NULL) != TL_OK ||
        stat(path, &records) != 0)
        return false;
    (void)snprintf(path, sizeof path, "%.*s/", (int)(slash - socket), socket);
    return (records.st_mode & S_IWGRP) != 0 && stat(path, &above) == 0 &&
           ((above.st_mode & S_ISGID) != 0 ? above.st_gid : getegid()) == records.st_gid;
}
