/* A backup held to its sum, and opened.  See tl/backup_file.h. */
#include "backup_box.h"
#include "tl/backup_file.h"
#include "tl/hash.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

struct tl_backup_reader {
    FILE *file;
    char path[TL_PATH_MAX];
    uint64_t left;    /* bytes of sealed pieces */
    uint64_t entry;   /* bytes of the entry at hand that were not read */
    uint64_t entries; /* so far */
    size_t at;        /* in the piece */
    size_t filled;
    uint8_t piece[BACKUP_PIECE_BYTES];
    uint8_t sealed[BACKUP_SEALED_BYTES];
    struct tl_backup_box box;
};

/* ---- whole or not ---- */

static enum tl_status read_head(FILE *file, const char *path, uint8_t head[BACKUP_HEAD_BYTES],
                                struct tl_why *why)
{
    const size_t got = fread(head, 1, BACKUP_HEAD_BYTES, file);
    const size_t len = got >= BACKUP_LABEL_AT ? tl_backup_box_head_len(head) : 0;

    if (ferror(file) && errno != EISDIR)
        return tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", path);
    return len != 0 && got >= len
               ? TL_OK
               : tl_why_set(why, TL_ERR_ENCODING, "\"%s\" is not a backup file", path);
}

/* A file that is longer or shorter than its own last words say is none, or was cut. */
static enum tl_status look(FILE *file, const char *path, uint8_t head[BACKUP_HEAD_BYTES],
                           uint64_t *len, struct tl_why *why)
{
    uint8_t said[8] = {0};
    off_t end;
    const enum tl_status status = read_head(file, path, head, why);

    if (status != TL_OK)
        return status;
    if (fseeko(file, 0, SEEK_END) != 0 || (end = ftello(file)) < 0)
        return tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", path);
    if (end > (off_t)(tl_backup_box_head_len(head) + BACKUP_END_BYTES) &&
        fseeko(file, end - (off_t)BACKUP_END_BYTES, SEEK_SET) == 0)
        (void)!fread(said, 1, sizeof said, file);
    if (tl_get_u64be(said) != (uint64_t)end)
        return tl_why_set(why, TL_ERR_ENCODING, "\"%s\" is truncated", path);
    *len = (uint64_t)end;
    return fseeko(file, 0, SEEK_SET) == 0
               ? TL_OK
               : tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", path);
}

static enum tl_status sum_of(FILE *file, const char *path, uint64_t len, struct tl_why *why)
{
    uint8_t some[16384];
    struct tl_hasher hasher;
    struct tl_hash is;
    struct tl_hash said;

    tl_hasher_init(&hasher);
    for (uint64_t left = len - sizeof said.b; left > 0;) {
        const size_t want = left < sizeof some ? (size_t)left : sizeof some;

        if (fread(some, 1, want, file) != want)
            return tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", path);
        tl_hasher_put(&hasher, tl_bytes(some, want));
        left -= want;
    }
    tl_hasher_done(&hasher, &is);
    if (fread(said.b, 1, sizeof said.b, file) != sizeof said.b)
        return tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", path);
    return tl_hash_eq(&is, &said)
               ? TL_OK
               : tl_why_set(why, TL_ERR_PROOF,
                            "\"%s\" was changed since it was written: its checksum does not match",
                            path);
}

static enum tl_status file_open(FILE **out, const char *path, struct tl_why *why)
{
    *out = fopen(path, "rbe");
    return *out != NULL ? TL_OK
                        : tl_why_errno(why, errno == ENOENT ? TL_ERR_NOT_FOUND : TL_ERR_IO,
                                       "cannot read \"%s\"", path);
}

enum tl_status tl_backup_check(const char *path, struct tl_pubkey *to, struct tl_why *why)
{
    uint8_t head[BACKUP_HEAD_BYTES];
    uint64_t len = 0;
    FILE *file;
    enum tl_status status = file_open(&file, path, why);

    if (status != TL_OK)
        return status;
    status = look(file, path, head, &len, why);
    if (status == TL_OK)
        status = sum_of(file, path, len, why);
    if (status == TL_OK)
        memcpy(to->b, head + BACKUP_TO_AT, sizeof to->b);
    (void)fclose(file);
    return status;
}

enum tl_status tl_backup_label_read(const char *path, struct tl_backup_label *label, bool *labeled,
                                    struct tl_why *why)
{
    uint8_t head[BACKUP_HEAD_BYTES];
    FILE *file;
    enum tl_status status = file_open(&file, path, why);

    *labeled = false;
    if (status != TL_OK)
        return status;
    status = read_head(file, path, head, why);
    *labeled = status == TL_OK && tl_backup_box_label(head, label);
    (void)fclose(file);
    return status;
}

/* ---- opening ---- */

void tl_backup_close(struct tl_backup_reader *r)
{
    if (r == NULL)
        return;
    if (r->file != NULL)
        (void)fclose(r->file);
    tl_wipe(r, sizeof *r);
    free(r);
}

static enum tl_status unlock(struct tl_backup_reader *r, const struct tl_keyfile *key,
                             struct tl_why *why)
{
    char hex[2 * TL_PUBKEY_BYTES + 1];

    if (memcmp(r->box.head + BACKUP_TO_AT, key->pub.b, sizeof key->pub.b) != 0) {
        tl_hex(hex, tl_bytes(r->box.head + BACKUP_TO_AT, TL_PUBKEY_BYTES));
        return tl_why_set(why, TL_ERR_DENIED,
                          "\"%s\" was encrypted for another key, whose public key is %s", r->path,
                          hex);
    }
    if (tl_backup_box_take(&r->box, key) == TL_OK)
        return TL_OK;
    return tl_why_set(why, TL_ERR_SIGNATURE,
                      "\"%s\" was changed: its encryption key cannot be decrypted", r->path);
}

enum tl_status tl_backup_open(struct tl_backup_reader **out, const char *path,
                              const struct tl_keyfile *key, struct tl_why *why)
{
    struct tl_backup_reader *r = calloc(1, sizeof *r);
    uint64_t len = 0;
    enum tl_status status;

    *out = NULL;
    if (r == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory to read \"%s\"", path);
    (void)snprintf(r->path, sizeof r->path, "%s", path);
    status = file_open(&r->file, path, why);
    if (status == TL_OK)
        status = look(r->file, path, r->box.head, &len, why);
    if (status == TL_OK &&
        fseeko(r->file, (off_t)tl_backup_box_head_len(r->box.head), SEEK_SET) != 0)
        status = tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", path);
    if (status == TL_OK)
        status = unlock(r, key, why);
    if (status != TL_OK) {
        tl_backup_close(r);
        return status;
    }
    r->left = len - tl_backup_box_head_len(r->box.head) - BACKUP_END_BYTES;
    *out = r;
    return TL_OK;
}

/* ---- reading ---- */

static enum tl_status changed(const struct tl_backup_reader *r, struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_SIGNATURE,
                      "\"%s\" was changed since it was written: decryption fails at byte %llu",
                      r->path, (unsigned long long)ftello(r->file));
}

static enum tl_status next_piece(struct tl_backup_reader *r, struct tl_why *why)
{
    const size_t want = r->left < BACKUP_SEALED_BYTES ? (size_t)r->left : BACKUP_SEALED_BYTES;

    if (want == 0)
        return changed(r, why);
    errno = 0;
    if (fread(r->sealed, 1, want, r->file) != want)
        return tl_why_errno(why, TL_ERR_IO, "cannot read \"%s\"", r->path);
    r->left -= want;
    if (!tl_backup_box_open(&r->box, r->piece, tl_bytes(r->sealed, want), r->left == 0))
        return changed(r, why);
    r->at = 0;
    r->filled = want - (BACKUP_SEALED_BYTES - BACKUP_PIECE_BYTES);
    return TL_OK;
}

/* Some of what follows, at most `most` bytes and at least one. */
static enum tl_status some(struct tl_backup_reader *r, uint64_t most, struct tl_bytes *out,
                           struct tl_why *why)
{
    enum tl_status status = TL_OK;
    size_t len;

    if (r->at == r->filled)
        status = next_piece(r, why);
    if (status != TL_OK)
        return status;
    len = r->filled - r->at;
    len = len < most ? len : (size_t)most;
    *out = tl_bytes(r->piece + r->at, len);
    r->at += len;
    return len > 0 ? TL_OK : changed(r, why);
}

static enum tl_status exactly(struct tl_backup_reader *r, uint8_t *out, size_t len,
                              struct tl_why *why)
{
    struct tl_bytes part;
    enum tl_status status = TL_OK;

    while (len > 0 && status == TL_OK) {
        status = some(r, len, &part, why);
        if (status != TL_OK)
            break;
        memcpy(out, part.ptr, part.len);
        out += part.len;
        len -= part.len;
    }
    return status;
}

static enum tl_status skip(struct tl_backup_reader *r, struct tl_why *why)
{
    struct tl_bytes part;
    enum tl_status status = TL_OK;

    while (r->entry > 0 && status == TL_OK) {
        status = some(r, r->entry, &part, why);
        if (status == TL_OK)
            r->entry -= part.len;
    }
    return status;
}

enum tl_status tl_backup_next(struct tl_backup_reader *r, char name[TL_BACKUP_NAME_MAX + 1],
                              uint64_t *len, struct tl_why *why)
{
    uint8_t number[8];
    uint16_t name_len = 0;
    enum tl_status status = skip(r, why);

    if (status == TL_OK)
        status = exactly(r, number, 2, why);
    if (status == TL_OK && (name_len = tl_get_u16be(number)) > TL_BACKUP_NAME_MAX)
        status = changed(r, why);
    if (status == TL_OK)
        status = exactly(r, (uint8_t *)name, name_len, why);
    if (status == TL_OK)
        status = exactly(r, number, sizeof number, why);
    if (status != TL_OK)
        return status;
    name[name_len] = '\0';
    *len = tl_get_u64be(number);
    if (name_len == 0)
        return *len == r->entries && r->left == 0 && r->at == r->filled ? TL_ERR_NOT_FOUND
                                                                        : changed(r, why);
    r->entry = *len;
    r->entries++;
    return TL_OK;
}

enum tl_status tl_backup_read(struct tl_backup_reader *r, size_t max, struct tl_file_bytes *out,
                              struct tl_why *why)
{
    const size_t len = (size_t)r->entry;
    enum tl_status status;

    *out = (struct tl_file_bytes){NULL, 0};
    if (r->entry > max)
        return tl_why_set(why, TL_ERR_LIMIT, "an entry of \"%s\" is too long", r->path);
    out->text = calloc(1, len + 1);
    if (out->text == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory to read \"%s\"", r->path);
    out->len = len;
    r->entry = 0;
    status = exactly(r, (uint8_t *)out->text, len, why);
    if (status != TL_OK)
        tl_file_bytes_free(out);
    return status;
}

enum tl_status tl_backup_save(struct tl_backup_reader *r, const char *path, struct tl_why *why)
{
    FILE *file = tl_file_open(path, TL_FILE_SECRET, false);
    enum tl_status status = TL_OK;
    struct tl_bytes part;

    if (file == NULL)
        return tl_why_errno(why, errno == EEXIST ? TL_ERR_CONFLICT : TL_ERR_IO,
                            "cannot create \"%s\"", path);
    while (r->entry > 0 && status == TL_OK) {
        status = some(r, r->entry, &part, why);
        if (status != TL_OK)
            break;
        r->entry -= part.len;
        if (fwrite(part.ptr, 1, part.len, file) != part.len)
            status = tl_why_errno(why, TL_ERR_IO, "cannot write \"%s\"", path);
    }
    if (fclose(file) != 0 && status == TL_OK)
        status = tl_why_errno(why, TL_ERR_IO, "cannot write \"%s\"", path);
    return status;
}
