/* Blobs, in files of their own or in packs.  See vault_inside.h. */
#include "vault_inside.h"

#include "tl/check.h"
#include "tl/file_stream.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

TL_DEFINE_RECORD(tl_vault_blob, TL_VAULT_BLOB_FIELDS)

bool tl_vault_blob_path(const struct tl_vault_store *s, const struct tl_id *id, const uint8_t *mark,
                        char *out, size_t cap)
{
    char name[2 * TL_ID_BYTES + 1];
    char tail[2 * TL_VAULT_MARK_BYTES + 1];
    int len;

    tl_hex(name, tl_bytes(id->b, sizeof id->b));
    tl_hex(tail, tl_bytes(mark, TL_VAULT_MARK_BYTES));
    len = snprintf(out, cap, "%s/%02x/%s-%s", s->blobs, id->b[0], name, tail);
    return len > 0 && (size_t)len < cap;
}

static bool path_of(const struct tl_vault_store *s, const struct tl_vault_slot *slot,
                    char out[TL_PATH_MAX])
{
    return slot->place.pack != 0
               ? tl_packs_path(&s->packs, slot->place.pack, out)
               : tl_vault_blob_path(s, &slot->case_id, slot->mark, out, TL_PATH_MAX);
}

static enum tl_status write_file(struct tl_vault_store *s, const struct tl_vault_blob *blob,
                                 struct tl_bytes bytes)
{
    char path[TL_PATH_MAX];
    const int fd = tl_vault_blob_path(s, &blob->case_id, blob->commitment.b, path, sizeof path)
                       ? tl_blob_create(path, O_TRUNC)
                       : -1;

    if (fd < 0)
        return TL_ERR_IO;
    if (tl_fd_write_at(fd, 0, bytes, NULL) == TL_OK)
        return tl_blob_sync_add(&s->unsynced, fd, blob->case_id.b[0]);
    (void)close(fd);
    return TL_ERR_IO;
}

enum tl_status tl_vault_blob_write(struct tl_vault_store *s, const struct tl_vault_blob *blob,
                                   struct tl_vault_place *place)
{
    struct tl_buf out = tl_buf(s->blob, sizeof s->blob);

    tl_record_write(&tl_vault_blob_record, blob, &out);
    TL_CHECK(!out.full);
    *place = (struct tl_vault_place){0, 0};
    return s->packing ? tl_packs_add(&s->packs, tl_buf_bytes(&out), place)
                      : write_file(s, blob, tl_buf_bytes(&out));
}

static enum tl_status read_file(struct tl_vault_store *s, const struct tl_vault_slot *slot,
                                struct tl_bytes *out)
{
    char path[TL_PATH_MAX];
    struct tl_file_bytes file;
    enum tl_status st;

    if (!path_of(s, slot, path))
        return TL_ERR_LIMIT;
    st = tl_file_read(path, sizeof s->blob, &file, NULL);
    if (st != TL_OK)
        return st == TL_ERR_NOT_FOUND ? st : TL_ERR_IO;
    *out = tl_bytes(memcpy(s->blob, file.text, file.len), file.len);
    tl_file_bytes_free(&file);
    return TL_OK;
}

enum tl_status tl_vault_blob_read(struct tl_vault_store *s, const struct tl_vault_slot *slot,
                                  struct tl_stored_blob *out)
{
    const enum tl_status st =
        slot->place.pack != 0
            ? tl_packs_read(&s->packs, slot->place, tl_buf(s->blob, sizeof s->blob), &out->bytes)
            : read_file(s, slot, &out->bytes);

    if (st != TL_OK)
        return st;
    if (tl_record_decode(&tl_vault_blob_record, &out->blob, out->bytes) != TL_OK ||
        memcmp(out->blob.commitment.b, slot->mark, sizeof slot->mark) != 0)
        return TL_ERR_NOT_FOUND;
    return TL_OK;
}

bool tl_vault_blob_exists(const struct tl_vault_store *s, const struct tl_vault_slot *slot,
                          uint64_t *put_s)
{
    char path[TL_PATH_MAX];
    struct stat info;

    if (!path_of(s, slot, path) || stat(path, &info) != 0)
        return false;
    *put_s = (uint64_t)info.st_mtime;
    return info.st_size > slot->place.at;
}

static void expect_file(const char *path)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);

    if (fd < 0)
        return;
    (void)posix_fadvise(fd, 0, TL_VAULT_BLOB_BYTES, POSIX_FADV_WILLNEED);
    (void)close(fd);
}

void tl_vault_store_expect(struct tl_vault_store *s, const struct tl_id *case_id,
                           const struct tl_hash *commitment)
{
    char path[TL_PATH_MAX];
    struct tl_vault_slot slot;

    if (!tl_vault_keys_slot(s->keys, case_id, commitment->b, &slot))
        return;
    if (slot.place.pack != 0)
        tl_packs_expect(&s->packs, slot.place);
    else if (path_of(s, &slot, path))
        expect_file(path);
}

/* Bytes that are not this blob may be another's, and stay. */
enum tl_status tl_vault_blob_blank(struct tl_vault_store *s, const struct tl_vault_slot *slot)
{
    struct tl_stored_blob stored;
    const enum tl_status st = tl_vault_blob_read(s, slot, &stored);

    if (st != TL_OK)
        return st == TL_ERR_NOT_FOUND ? TL_OK : st;
    return tl_packs_erase(&s->packs, slot->place, stored.bytes.len);
}

/* First the key: a crash between the two leaves noise.  A packed blob also has a file of its own if
 * that was damaged and the blob came again. */
enum tl_status tl_vault_blob_destroy(struct tl_vault_store *s, const struct tl_vault_slot *slot)
{
    char path[TL_PATH_MAX];
    enum tl_status st = tl_vault_key_destroy(s, slot);

    if (st == TL_OK && slot->place.pack != 0)
        st = tl_vault_blob_blank(s, slot);
    if (st == TL_OK && tl_vault_blob_path(s, &slot->case_id, slot->mark, path, sizeof path))
        st = tl_blob_sync_remove(&s->unsynced, path, slot->case_id.b[0]);
    return st;
}
