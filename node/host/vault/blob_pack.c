/* Writes, reads and erases packed blobs.  See blob_pack.h. */
#define _GNU_SOURCE /* fallocate */
#include "blob_pack.h"

#include "tl/file_stream.h"
#include "tl/vault_store.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* No blob begins past this.  An erasure reads the whole pack. */
#define PACK_BYTES ((uint32_t)256 << 10)
/* Outside the folders that a backup takes. */
#define COPY_NAME  "repacking"
#define HEAD_BYTES 4u
/* Most blobs are shorter, and take one read. */
#define USUAL_BYTES 2048u

static uint8_t folder_of(uint32_t pack)
{
    return (uint8_t)(pack >> 24);
}

bool tl_packs_path(const struct tl_packs *p, uint32_t pack, char out[TL_PATH_MAX])
{
    return snprintf(out, TL_PATH_MAX, "%s/%02x/pack-%08x", p->sync->blobs, folder_of(pack), pack) <
           (int)TL_PATH_MAX;
}

/* ---- writing ---- */

/* A counter would repeat numbers after a restore, while keys may still name the earlier packs. */
static enum tl_status begin(struct tl_packs *p)
{
    char path[TL_PATH_MAX];
    uint32_t pack;

    do {
        tl_random(&pack, sizeof pack);
        if (!tl_packs_path(p, pack, path))
            return TL_ERR_LIMIT;
    } while (pack == 0 || tl_file_exists(path));
    p->write_fd = tl_blob_create(path, O_EXCL);
    if (p->write_fd < 0)
        return TL_ERR_IO;
    p->next = (struct tl_vault_place){pack, 0};
    return TL_OK;
}

static void stop_reading(struct tl_packs *p)
{
    if (p->read_pack != 0)
        (void)close(p->read_fd);
    p->read_pack = 0;
}

enum tl_status tl_packs_end(struct tl_packs *p)
{
    const struct tl_vault_place end = p->next;
    char path[TL_PATH_MAX];

    stop_reading(p);
    p->next = (struct tl_vault_place){0, 0};
    if (end.pack == 0)
        return TL_OK;
    if (end.at == 0 && tl_packs_path(p, end.pack, path)) /* its first write failed */
        (void)unlink(path);
    return tl_blob_sync_add(p->sync, p->write_fd, folder_of(end.pack));
}

enum tl_status tl_packs_add(struct tl_packs *p, struct tl_bytes blob, struct tl_vault_place *place)
{
    uint8_t head[HEAD_BYTES];
    enum tl_status st = p->next.at >= PACK_BYTES ? tl_packs_end(p) : TL_OK;

    if (st == TL_OK && p->next.pack == 0)
        st = begin(p);
    if (st != TL_OK)
        return st;
    tl_put_u32be(head, (uint32_t)blob.len);
    st = tl_fd_write_at(p->write_fd, p->next.at, tl_bytes(head, sizeof head), NULL);
    if (st == TL_OK)
        st = tl_fd_write_at(p->write_fd, p->next.at + sizeof head, blob, NULL);
    if (st != TL_OK) {
        (void)!ftruncate(p->write_fd, p->next.at);
        return st;
    }
    *place = p->next;
    p->next.at += HEAD_BYTES + (uint32_t)blob.len;
    return TL_OK;
}

/* ---- reading ---- */

static enum tl_status open_pack(struct tl_packs *p, uint32_t pack)
{
    char path[TL_PATH_MAX];

    if (p->read_pack == pack)
        return TL_OK;
    stop_reading(p);
    if (!tl_packs_path(p, pack, path))
        return TL_ERR_LIMIT;
    p->read_fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
    if (p->read_fd < 0)
        return errno == ENOENT ? TL_ERR_NOT_FOUND
                               : tl_why_errno(NULL, TL_ERR_IO, "cannot open \"%s\"", path);
    p->read_pack = pack;
    return TL_OK;
}

enum tl_status tl_packs_read(struct tl_packs *p, struct tl_vault_place place, struct tl_buf room,
                             struct tl_bytes *blob)
{
    struct tl_buf got = tl_buf(room.ptr, room.cap < USUAL_BYTES ? room.cap : USUAL_BYTES);
    enum tl_status st = open_pack(p, place.pack);
    size_t len;

    if (st == TL_OK)
        st = tl_fd_read_at(p->read_fd, place.at, &got, NULL);
    if (st != TL_OK)
        return st;
    len = got.len < HEAD_BYTES ? 0 : tl_get_u32be(got.ptr);
    if (len == 0 || len > room.cap - HEAD_BYTES)
        return TL_ERR_NOT_FOUND;
    if (got.len < HEAD_BYTES + len) {
        got.cap = HEAD_BYTES + len;
        st = tl_fd_read_at(p->read_fd, place.at + got.len, &got, NULL);
    }
    *blob = tl_bytes(got.ptr + HEAD_BYTES, len);
    return st == TL_OK && got.len < HEAD_BYTES + len ? TL_ERR_NOT_FOUND : st;
}

void tl_packs_expect(struct tl_packs *p, struct tl_vault_place place)
{
    /* The disk gives a pack about as soon as one blob, and a long list wants the others too. */
    if (p->read_pack != place.pack && open_pack(p, place.pack) == TL_OK)
        (void)posix_fadvise(p->read_fd, 0, 0, POSIX_FADV_WILLNEED);
}

/* ---- erasing ---- */

struct erasure {
    char path[TL_PATH_MAX];
    struct tl_file_bytes after; /* the pack without the blob */
    size_t at;                  /* of the blob's head */
    size_t len;
    size_t zeros_from; /* the run of zeros that it is now part of */
    size_t zeros_to;
};

static void blank(struct erasure *e)
{
    memset(e->after.text + e->at, 0, e->len);
    e->zeros_from = e->at;
    e->zeros_to = e->at + e->len;
    while (e->zeros_from > 0 && e->after.text[e->zeros_from - 1u] == 0)
        e->zeros_from--;
    while (e->zeros_to < e->after.len && e->after.text[e->zeros_to] == 0)
        e->zeros_to++;
}

static enum tl_status overwrite(struct tl_packs *p, const struct erasure *e, uint8_t folder)
{
    const int fd = open(e->path, O_WRONLY | O_CLOEXEC | O_NOFOLLOW);

    if (fd < 0)
        return tl_why_errno(NULL, TL_ERR_IO, "cannot open \"%s\"", e->path);
    if (tl_fd_write_at(fd, e->at, tl_bytes(e->after.text + e->at, e->len), NULL) != TL_OK) {
        (void)close(fd);
        return TL_ERR_IO;
    }
    /* Only frees disk space, where the file system can. */
    (void)fallocate(fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, (off_t)e->zeros_from,
                    (off_t)(e->zeros_to - e->zeros_from));
    return tl_blob_sync_add(p->sync, fd, folder);
}

void tl_packs_clean(const struct tl_packs *p)
{
    char copy[TL_PATH_MAX];

    if (tl_path_join(copy, sizeof copy, p->sync->blobs, COPY_NAME))
        (void)unlink(copy);
}

static enum tl_status replace(struct tl_packs *p, const struct erasure *e, uint8_t folder)
{
    char copy[TL_PATH_MAX];
    const int fd = tl_path_join(copy, sizeof copy, p->sync->blobs, COPY_NAME)
                       ? tl_blob_create(copy, O_TRUNC)
                       : -1;
    enum tl_status st;

    if (fd < 0)
        return TL_ERR_IO;
    st = tl_fd_write_at(fd, 0, tl_bytes(e->after.text, e->after.len), NULL);
    if (st == TL_OK && (fdatasync(fd) != 0 || rename(copy, e->path) != 0))
        st = tl_fd_failed(fd, "write", NULL);
    if (st == TL_OK)
        return tl_blob_sync_add(p->sync, fd, folder);
    (void)close(fd);
    tl_packs_clean(p);
    return st;
}

static enum tl_status apply(struct tl_packs *p, const struct erasure *e, uint8_t folder)
{
    struct stat before;
    enum tl_status st;

    if (e->zeros_from == 0 && e->zeros_to == e->after.len)
        return tl_blob_sync_remove(p->sync, e->path, folder);
    if (stat(e->path, &before) != 0)
        return tl_why_errno(NULL, TL_ERR_IO, "cannot read \"%s\"", e->path);
    /* A backup in progress has a link to the pack, and still has the blob's key. */
    st = before.st_nlink > 1 ? replace(p, e, folder) : overwrite(p, e, folder);
    /* The other blobs expire by this time if no entry names them. */
    (void)utimensat(AT_FDCWD, e->path, (struct timespec[]){before.st_atim, before.st_mtim}, 0);
    return st;
}

enum tl_status tl_packs_erase(struct tl_packs *p, struct tl_vault_place place, size_t len)
{
    struct erasure e = {.at = place.at, .len = HEAD_BYTES + len};
    enum tl_status st = place.pack == p->next.pack ? tl_packs_end(p) : TL_OK;

    stop_reading(p);
    if (st == TL_OK && !tl_packs_path(p, place.pack, e.path))
        st = TL_ERR_LIMIT;
    if (st == TL_OK)
        st = tl_file_read(e.path, PACK_BYTES + HEAD_BYTES + TL_VAULT_BLOB_BYTES, &e.after, NULL);
    if (st == TL_OK && e.at + e.len <= e.after.len) {
        blank(&e);
        st = apply(p, &e, folder_of(place.pack));
    }
    tl_file_bytes_free(&e.after);
    return st;
}
