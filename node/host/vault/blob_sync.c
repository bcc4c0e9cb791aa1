/* Syncs of files, folders, or their file system.  See blob_sync.h. */
#define _GNU_SOURCE /* sync_file_range, syncfs */
#include "blob_sync.h"

#include "tl/file.h"
#include "tl/file_stream.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <stdio.h>
#include <string.h>
#include <sys/vfs.h>
#include <unistd.h>

int tl_blob_create(const char *path, int more_flags)
{
    const int flags = O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW | more_flags;
    char dir[TL_PATH_MAX];
    int fd = open(path, flags, 0600);

    if (fd < 0 && errno == ENOENT) {
        (void)snprintf(dir, sizeof dir, "%.*s", (int)(strrchr(path, '/') - path), path);
        if (tl_dir_make(dir, TL_FILE_SECRET, NULL) != TL_OK)
            return -1;
        fd = open(path, flags, 0600);
    }
    if (fd < 0)
        (void)tl_why_errno(NULL, TL_ERR_IO, "cannot create \"%s\"", path);
    return fd;
}

/* Elsewhere, as on FUSE, syncfs may return before the data is durable. */
static bool can_sync_whole(int fd)
{
    struct statfs about;

    return fstatfs(fd, &about) == 0 &&
           (about.f_type == EXT4_SUPER_MAGIC || about.f_type == XFS_SUPER_MAGIC ||
            about.f_type == BTRFS_SUPER_MAGIC);
}

/* syncfs reports the errors of writes since its descriptor was opened, so that stays open. */
void tl_blob_sync_open(struct tl_blob_sync *s, const char *blobs)
{
    *s = (struct tl_blob_sync){.blobs = blobs,
                               .whole = open(blobs, O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
    if (s->whole >= 0 && !can_sync_whole(s->whole)) {
        (void)close(s->whole);
        s->whole = -1;
    }
}

static void close_files(struct tl_blob_sync *s)
{
    while (s->count > 0)
        (void)close(s->file[--s->count]);
}

void tl_blob_sync_close(struct tl_blob_sync *s)
{
    close_files(s);
    if (s->blobs != NULL && s->whole >= 0)
        (void)close(s->whole);
    s->blobs = NULL;
}

static enum tl_status sync_files(struct tl_blob_sync *s)
{
    enum tl_status st = TL_OK;

    /* Only a hint: the disk gets all at once, and not each after the one before. */
    for (uint32_t i = 0; i < s->count; i++)
        (void)sync_file_range(s->file[i], 0, 0, SYNC_FILE_RANGE_WRITE);
    for (uint32_t i = 0; i < s->count; i++) {
        if (fdatasync(s->file[i]) != 0)
            st = tl_fd_failed(s->file[i], "write", NULL);
    }
    close_files(s);
    s->failed |= st != TL_OK;
    return st;
}

static enum tl_status sync_folders(struct tl_blob_sync *s)
{
    char path[TL_PATH_MAX];

    for (uint32_t i = 0; i < 256; i++) {
        if (!s->folder[i])
            continue;
        if (snprintf(path, sizeof path, "%s/%02x", s->blobs, i) >= (int)sizeof path ||
            tl_dir_sync(path, NULL) != TL_OK)
            return TL_ERR_IO;
        s->folder[i] = false;
    }
    return TL_OK;
}

enum tl_status tl_blob_sync_add(struct tl_blob_sync *s, int fd, uint8_t folder)
{
    s->folder[folder] = true;
    s->file[s->count++] = fd;
    if (s->count < TL_BLOB_SYNC_FILES)
        return TL_OK;
    if (s->whole < 0)
        return sync_files(s);
    s->many = true;
    close_files(s);
    return TL_OK;
}

enum tl_status tl_blob_sync_remove(struct tl_blob_sync *s, const char *path, uint8_t folder)
{
    if (unlink(path) != 0)
        return errno == ENOENT ? TL_OK
                               : tl_why_errno(NULL, TL_ERR_IO, "cannot remove \"%s\"", path);
    s->folder[folder] = true;
    return TL_OK;
}

static enum tl_status sync_rest(struct tl_blob_sync *s)
{
    enum tl_status st;

    if (!s->many) {
        st = sync_files(s);
        return st == TL_OK ? sync_folders(s) : st;
    }
    close_files(s);
    if (syncfs(s->whole) != 0)
        return tl_why_errno(NULL, TL_ERR_IO, "cannot write \"%s\"", s->blobs);
    s->many = false;
    memset(s->folder, 0, sizeof s->folder);
    return TL_OK;
}

enum tl_status tl_blob_sync_all(struct tl_blob_sync *s)
{
    const enum tl_status st = sync_rest(s);
    const bool failed = s->failed;

    s->failed = false;
    return failed ? TL_ERR_IO : st;
}
