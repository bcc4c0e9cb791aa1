/* Documents among a vault's blobs.  See tl/document_store.h. */
#include "tl/document_store.h"

#include "vault_inside.h"

#include "tl/file_stream.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* One name for every box that is being written, so that crashes cannot pile up files. */
#define INCOMING "incoming"

static size_t box_bytes(const struct tl_document_place *place)
{
    return (size_t)place->bytes + TL_DOCUMENT_OVERHEAD;
}

static bool path_of(struct tl_vault_store *s, const struct tl_document_place *place,
                    char path[TL_PATH_MAX])
{
    return tl_vault_blob_path(s, &place->case_id, place->commitment.b, path, TL_PATH_MAX);
}

/* Fills `out`, unless the file ends first. */
static enum tl_status read_at(const char *path, uint32_t offset, struct tl_buf *out)
{
    const int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
    enum tl_status st;

    if (fd < 0)
        return errno == ENOENT ? TL_ERR_NOT_FOUND
                               : tl_why_errno(NULL, TL_ERR_IO, "cannot open \"%s\"", path);
    st = tl_fd_read_at(fd, offset, out, NULL);
    (void)close(fd);
    return st;
}

/* ---- writing ---- */

/* The name may be left over as a link to a stored box, which must not be overwritten. */
static enum tl_status incoming_clear(struct tl_vault_store *s, char path[TL_PATH_MAX])
{
    if (!tl_path_join(path, TL_PATH_MAX, s->blobs, INCOMING))
        return TL_ERR_LIMIT;
    return unlink(path) == 0 || errno == ENOENT
               ? TL_OK
               : tl_why_errno(NULL, TL_ERR_IO, "cannot remove \"%s\"", path);
}

/* The key first: a crash then leaves a key without a box, which the node finds and destroys. */
static enum tl_status incoming_keep(struct tl_vault_store *s, const char *incoming,
                                    const struct tl_document_place *place,
                                    const struct tl_vault_data_key *key)
{
    char path[TL_PATH_MAX];
    char dir[TL_PATH_MAX];
    struct tl_vault_slot slot = {.case_id = place->case_id, .document = true};
    enum tl_status st;

    memcpy(slot.mark, place->commitment.b, sizeof slot.mark);
    if (!path_of(s, place, path))
        return TL_ERR_LIMIT;
    memcpy(dir, path, sizeof dir);
    *strrchr(dir, '/') = '\0';
    st = tl_dir_make(dir, TL_FILE_SECRET, NULL);
    if (st == TL_OK)
        st = tl_vault_key_keep(s, &slot, key);
    if (st == TL_OK)
        st = tl_vault_keys_sync(tl_vault_store_keys(s));
    if (st == TL_OK && rename(incoming, path) != 0)
        st = tl_why_errno(NULL, TL_ERR_IO, "cannot create \"%s\"", path);
    (void)unlink(incoming); /* rename leaves it if both names are links to one file */
    return st == TL_OK ? tl_dir_sync(dir, NULL) : st;
}

static enum tl_status keep(struct tl_vault_store *s, const struct tl_document_place *place,
                           const struct tl_vault_data_key *key, struct tl_bytes box)
{
    char incoming[TL_PATH_MAX];
    enum tl_status st = incoming_clear(s, incoming);
    int fd;

    if (st != TL_OK)
        return st;
    fd = open(incoming, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0)
        return tl_why_errno(NULL, TL_ERR_IO, "cannot create \"%s\"", incoming);
    st = tl_fd_write_at(fd, 0, box, NULL);
    if (st == TL_OK && fdatasync(fd) != 0)
        st = tl_fd_failed(fd, "write", NULL);
    (void)close(fd);
    if (st == TL_OK)
        return incoming_keep(s, incoming, place, key);
    (void)unlink(incoming);
    return st;
}

enum tl_status tl_document_store_put(struct tl_vault_store *s, struct tl_document_place *place,
                                     struct tl_bytes name, struct tl_bytes content)
{
    struct tl_vault_data_key key;
    struct tl_buf box;
    uint8_t *room;
    enum tl_status st;

    if (content.len == 0 || content.len > TL_DOCUMENT_BYTES_MAX)
        return TL_ERR_LIMIT;
    place->bytes = (uint32_t)content.len;
    room = malloc(box_bytes(place));
    if (room == NULL)
        return TL_ERR_NO_MEMORY;
    box = tl_buf(room, box_bytes(place));
    tl_random(key.b, sizeof key.b);
    st = tl_document_box_make(&box, &place->commitment, &key, name, content);
    if (st == TL_OK)
        st = keep(s, place, &key, tl_buf_bytes(&box));
    tl_wipe(&key, sizeof key);
    free(room);
    return st;
}

static enum tl_status check(const struct tl_document_place *place,
                            const struct tl_vault_data_key *key, struct tl_bytes box)
{
    uint8_t *room = malloc((size_t)place->bytes + 1u);
    struct tl_buf content = tl_buf(room, place->bytes);
    struct tl_document_head head;
    enum tl_status st;

    if (room == NULL)
        return TL_ERR_NO_MEMORY;
    st = box.len == box_bytes(place)
             ? tl_document_box_open(&head, &content, box, key, &place->commitment)
             : TL_ERR_PROOF;
    tl_wipe(&head, sizeof head);
    tl_wipe(room, content.len);
    free(room);
    return st;
}

enum tl_status tl_document_store_take(struct tl_vault_store *s,
                                      const struct tl_document_place *place, struct tl_bytes sealed,
                                      struct tl_bytes box)
{
    struct tl_vault_data_key key;
    enum tl_status st;

    if (tl_vault_key_unseal(s, sealed, TL_BYTES_NONE, &key) != TL_OK)
        return TL_ERR_STALE;
    st = check(place, &key, box);
    if (st == TL_OK)
        st = keep(s, place, &key, box);
    tl_wipe(&key, sizeof key);
    return st;
}

enum tl_status tl_document_store_inherit(struct tl_vault_store *s,
                                         const struct tl_document_place *place,
                                         const struct tl_id *from)
{
    const struct tl_document_place sold = {*from, place->commitment, place->bytes};
    struct tl_vault_data_key key;
    char incoming[TL_PATH_MAX];
    char path[TL_PATH_MAX];
    enum tl_status st;

    if (!tl_document_store_has(s, &sold) || !path_of(s, &sold, path))
        return TL_ERR_NOT_FOUND;
    st = incoming_clear(s, incoming);
    if (st == TL_OK)
        st = tl_vault_key_of(s, from, &place->commitment, &key);
    if (st == TL_OK && link(path, incoming) != 0)
        st = tl_why_errno(NULL, TL_ERR_IO, "cannot link \"%s\"", path);
    if (st == TL_OK)
        st = incoming_keep(s, incoming, place, &key);
    tl_wipe(&key, sizeof key);
    return st;
}

/* ---- reading ---- */

static bool has_key(struct tl_vault_store *s, const struct tl_document_place *place)
{
    struct tl_vault_slot slot;

    for (uint32_t nth = 0; tl_vault_keys_find(tl_vault_store_keys(s), &place->case_id, nth, &slot);
         nth++)
        if (memcmp(slot.mark, place->commitment.b, sizeof slot.mark) == 0)
            return slot.document;
    return false;
}

bool tl_document_store_has(struct tl_vault_store *s, const struct tl_document_place *place)
{
    char path[TL_PATH_MAX];
    struct stat info;

    return has_key(s, place) && path_of(s, place, path) && stat(path, &info) == 0 &&
           (uint64_t)info.st_size == box_bytes(place);
}

enum tl_status tl_document_store_piece(struct tl_vault_store *s,
                                       const struct tl_document_place *place, uint32_t offset,
                                       struct tl_buf *out)
{
    char path[TL_PATH_MAX];

    if (!tl_document_store_has(s, place) || !path_of(s, place, path))
        return TL_ERR_NOT_FOUND;
    return read_at(path, offset, out);
}

/* Without `content`, only the head. */
static enum tl_status unbox(struct tl_vault_store *s, const struct tl_document_place *place,
                            struct tl_buf box, struct tl_document_head *head,
                            struct tl_buf *content)
{
    struct tl_vault_data_key key;
    enum tl_status st = tl_document_store_piece(s, place, 0, &box);

    if (st == TL_OK)
        st = tl_vault_key_of(s, &place->case_id, &place->commitment, &key);
    if (st != TL_OK)
        return st;
    st = content == NULL
             ? tl_document_box_head(head, tl_buf_bytes(&box), &key, &place->commitment)
             : tl_document_box_open(head, content, tl_buf_bytes(&box), &key, &place->commitment);
    tl_wipe(&key, sizeof key);
    return st == TL_OK ? st : TL_ERR_CORRUPT;
}

enum tl_status tl_document_store_head(struct tl_vault_store *s,
                                      const struct tl_document_place *place,
                                      struct tl_document_head *head)
{
    uint8_t front[TL_DOCUMENT_FRONT_BYTES];

    return unbox(s, place, tl_buf(front, sizeof front), head, NULL);
}

enum tl_status tl_document_store_read(struct tl_vault_store *s,
                                      const struct tl_document_place *place,
                                      struct tl_document_head *head, struct tl_buf *content)
{
    uint8_t *room = malloc(box_bytes(place));
    const enum tl_status st = room == NULL
                                  ? TL_ERR_NO_MEMORY
                                  : unbox(s, place, tl_buf(room, box_bytes(place)), head, content);

    free(room);
    return st;
}

enum tl_status tl_document_store_seal(struct tl_vault_store *s,
                                      const struct tl_document_place *place,
                                      const struct tl_pubkey *to,
                                      uint8_t sealed[TL_VAULT_SEALED_BYTES])
{
    struct tl_vault_data_key key;
    enum tl_status st = tl_vault_key_of(s, &place->case_id, &place->commitment, &key);

    if (st == TL_OK)
        st = tl_vault_seal(sealed, &key, to);
    tl_wipe(&key, sizeof key);
    return st;
}

/* ---- destroying ---- */

/* A box that cannot be looked at counts as new. */
static uint64_t stored_s(struct tl_vault_store *s, const struct tl_vault_slot *slot)
{
    char path[TL_PATH_MAX];
    struct stat info;

    if (!tl_vault_blob_path(s, &slot->case_id, slot->mark, path, sizeof path))
        return UINT64_MAX;
    if (stat(path, &info) == 0)
        return (uint64_t)info.st_mtime;
    return errno == ENOENT ? 0 : UINT64_MAX;
}

enum tl_status tl_document_store_prune(struct tl_vault_store *s, const struct tl_id *case_id,
                                       const struct tl_document_keeper *keeper, uint32_t *gone)
{
    struct tl_vault_slot slot;
    enum tl_status st = TL_OK;
    uint32_t nth = 0;

    while (st == TL_OK && tl_vault_keys_find(tl_vault_store_keys(s), case_id, nth, &slot)) {
        if (!slot.document || keeper->keep(keeper->host, &slot, stored_s(s, &slot))) {
            nth++;
            continue;
        }
        st = tl_vault_blob_destroy(s, &slot);
        *gone += st == TL_OK;
    }
    return st;
}
