/* Blobs, their keys and the read log together.  See tl/vault_store.h. */
#include "tl/vault_store.h"

#include "blob_sync.h"
#include "vault_inside.h"

#include "tl/check.h"
#include "tl/file_stream.h"
#include "tl/pages.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

TL_DEFINE_RECORD(tl_vault_blob, TL_VAULT_BLOB_FIELDS)
TL_DEFINE_RECORD(tl_vault_parcel, TL_VAULT_PARCEL_FIELDS)

/* Keys that are that many slots apart share one. */
#define SHORTCUTS      ((size_t)1 << 21)
#define SHORTCUT_BYTES (SHORTCUTS * sizeof(struct tl_vault_shortcut))
#define BOUND_BYTES    (24u + TL_ID_BYTES + 4u + TL_HASH_BYTES)

struct tl_vault_store {
    char blobs[TL_PATH_MAX];
    struct tl_keyfile key; /* seals, and opens */
    struct tl_keyfile former[TL_VAULT_FORMER_MAX];
    uint32_t former_count; /* open */
    struct tl_vault_keys *keys;
    struct tl_access_log *log;
    struct tl_blob_sync unsynced;
    struct tl_vault_shortcut *shortcut; /* to keys that `key` sealed, by their slots */
    uint8_t plain[TL_VAULT_RECORD_BYTES];
    uint8_t box[TL_VAULT_RECORD_BYTES + TL_VAULT_OVERHEAD];
    uint8_t blob[TL_VAULT_BLOB_BYTES];
};

/* ---- names ---- */

const char *tl_vault_blobs_dir(const struct tl_vault_store *s)
{
    return s->blobs;
}

static bool dir_of(const struct tl_vault_store *s, uint8_t first, char *out, size_t cap)
{
    int len = snprintf(out, cap, "%s/%02x", s->blobs, first);

    return len > 0 && (size_t)len < cap;
}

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

/* What a box is bound to beside its key. */
static struct tl_bytes bound(uint8_t out[BOUND_BYTES], const struct tl_vault_blob *blob)
{
    static const char domain[24] = "tallystick/vault-box/v1";

    memcpy(out, domain, sizeof domain);
    memcpy(out + 24, blob->case_id.b, TL_ID_BYTES);
    tl_put_u32be(out + 24 + TL_ID_BYTES, blob->version);
    memcpy(out + 28 + TL_ID_BYTES, blob->commitment.b, TL_HASH_BYTES);
    return tl_bytes(out, BOUND_BYTES);
}

/* ---- opening ---- */

static enum tl_status open_parts(struct tl_vault_store *s, const struct tl_vault_store_plan *plan,
                                 struct tl_why *why)
{
    char path[TL_PATH_MAX];
    enum tl_status st;

    if (!tl_path_join(s->blobs, sizeof s->blobs, plan->dir, "blobs") ||
        !tl_path_join(path, sizeof path, plan->dir, "reads.log"))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", plan->dir);
    st = tl_dir_make(s->blobs, TL_FILE_SECRET, why);
    if (st == TL_OK)
        tl_blob_sync_open(&s->unsynced, s->blobs);
    if (st == TL_OK)
        st = tl_access_log_open(&s->log, path, TL_ACCESS_LOG_BYTES, why);
    return st == TL_OK ? tl_vault_keys_open(&s->keys, plan->keys_a, plan->keys_b, why) : st;
}

enum tl_status tl_vault_store_open(struct tl_vault_store **out,
                                   const struct tl_vault_store_plan *plan, struct tl_why *why)
{
    struct tl_vault_store *s = calloc(1, sizeof *s);
    enum tl_status st;

    TL_CHECK(plan->key->role == TL_KEY_VAULT && plan->former_count <= TL_VAULT_FORMER_MAX);
    if (s == NULL)
        return tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for the vault");
    s->key = *plan->key;
    s->former_count = plan->former_count;
    if (s->former_count != 0)
        memcpy(s->former, plan->former, s->former_count * sizeof s->former[0]);
    s->shortcut = tl_pages_new(SHORTCUT_BYTES);
    st = s->shortcut != NULL ? open_parts(s, plan, why)
                             : tl_why_set(why, TL_ERR_NO_MEMORY, "not enough memory for the vault");
    if (st != TL_OK) {
        tl_vault_store_close(s);
        return st;
    }
    *out = s;
    return TL_OK;
}

void tl_vault_store_close(struct tl_vault_store *s)
{
    if (s == NULL)
        return;
    tl_blob_sync_close(&s->unsynced);
    tl_pages_free(s->shortcut, SHORTCUT_BYTES);
    tl_vault_keys_close(s->keys);
    tl_access_log_close(s->log);
    tl_wipe(s->plain, sizeof s->plain);
    tl_keyfile_wipe(&s->key);
    tl_vault_store_forget(s);
    free(s);
}

struct tl_vault_keys *tl_vault_store_keys(struct tl_vault_store *s)
{
    return s->keys;
}

struct tl_access_log *tl_vault_store_log(struct tl_vault_store *s)
{
    return s->log;
}

/* ---- blobs ---- */

static int blob_create(struct tl_vault_store *s, const struct tl_vault_blob *blob)
{
    const int flags = O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW;
    char dir[TL_PATH_MAX];
    char path[TL_PATH_MAX];
    int fd;

    if (!tl_vault_blob_path(s, &blob->case_id, blob->commitment.b, path, sizeof path))
        return -1;
    fd = open(path, flags, 0600);
    if (fd < 0 && errno == ENOENT) {
        if (!dir_of(s, blob->case_id.b[0], dir, sizeof dir) ||
            tl_dir_make(dir, TL_FILE_SECRET, NULL) != TL_OK)
            return -1;
        fd = open(path, flags, 0600);
    }
    if (fd < 0)
        (void)tl_why_errno(NULL, TL_ERR_IO, "cannot create \"%s\"", path);
    return fd;
}

static enum tl_status blob_write(struct tl_vault_store *s, const struct tl_vault_blob *blob)
{
    struct tl_buf out = tl_buf(s->blob, sizeof s->blob);
    enum tl_status st;
    int fd;

    tl_record_write(&tl_vault_blob_record, blob, &out);
    TL_CHECK(!out.full);
    fd = blob_create(s, blob);
    if (fd < 0)
        return TL_ERR_IO;
    st = tl_fd_write_at(fd, 0, tl_buf_bytes(&out), NULL);
    if (st == TL_OK)
        return tl_blob_sync_add(&s->unsynced, fd, blob->case_id.b[0]);
    (void)close(fd);
    return st;
}

/* The blob as it lies on the disk; it borrows *file. */
static enum tl_status blob_read(struct tl_vault_store *s, const struct tl_id *id,
                                const struct tl_hash *commitment, struct tl_file_bytes *file,
                                struct tl_vault_blob *blob)
{
    char path[TL_PATH_MAX];
    enum tl_status st;

    *file = (struct tl_file_bytes){NULL, 0};
    if (!tl_vault_blob_path(s, id, commitment->b, path, sizeof path))
        return TL_ERR_LIMIT;
    st = tl_file_read(path, TL_VAULT_BLOB_BYTES, file, NULL);
    if (st != TL_OK)
        return st == TL_ERR_NOT_FOUND ? st : TL_ERR_IO;
    st = tl_record_decode(&tl_vault_blob_record, blob, tl_bytes(file->text, file->len));
    if (st == TL_OK && tl_hash_eq(&blob->commitment, commitment))
        return TL_OK;
    tl_file_bytes_free(file);
    return TL_ERR_NOT_FOUND; /* torn by a crash: it comes again */
}

/* ---- keys of blobs ---- */

static struct tl_vault_shortcut *shortcut_of(struct tl_vault_store *s, const struct tl_id *id,
                                             const uint8_t *mark)
{
    return &s->shortcut[tl_vault_keys_number(s->keys, id, mark) % SHORTCUTS];
}

enum tl_status tl_vault_key_keep(struct tl_vault_store *s, const struct tl_id *id,
                                 const struct tl_hash *commitment, bool document,
                                 const struct tl_vault_data_key *key)
{
    struct tl_vault_slot slot = {.case_id = *id, .document = document};
    uint8_t sealed[TL_VAULT_SEALED_BYTES];
    struct tl_vault_shortcut shortcut;
    enum tl_status st = tl_vault_seal_short(sealed, &shortcut, key, &s->key.pub);

    memcpy(slot.mark, commitment->b, sizeof slot.mark);
    if (st == TL_OK)
        st = tl_vault_keys_put(s->keys, &slot, sealed);
    if (st == TL_OK)
        *shortcut_of(s, id, slot.mark) = shortcut;
    tl_wipe(&shortcut, sizeof shortcut);
    return st;
}

enum tl_status tl_vault_key_unseal(const struct tl_vault_store *s, struct tl_bytes sealed,
                                   struct tl_vault_data_key *key, bool *former)
{
    enum tl_status st = tl_vault_unseal(key, sealed, &s->key.pub, &s->key.sec);

    *former = false;
    for (uint32_t i = 0; i < s->former_count && st == TL_ERR_SIGNATURE; i++) {
        st = tl_vault_unseal(key, sealed, &s->former[i].pub, &s->former[i].sec);
        *former = st == TL_OK;
    }
    return st;
}

enum tl_status tl_vault_key_of(struct tl_vault_store *s, const struct tl_id *id,
                               const struct tl_hash *commitment, struct tl_vault_data_key *key)
{
    uint8_t sealed[TL_VAULT_SEALED_BYTES];
    bool former;
    enum tl_status st = tl_vault_keys_get(s->keys, id, commitment->b, sealed);

    if (st != TL_OK)
        return st;
    st = tl_vault_unseal_short(key, shortcut_of(s, id, commitment->b), sealed, &s->key.pub,
                               &s->key.sec);
    if (st != TL_OK)
        st = tl_vault_key_unseal(s, tl_bytes(sealed, sizeof sealed), key, &former);
    return st == TL_OK ? st : TL_ERR_CORRUPT;
}

/* Opens a box and holds what is in it to its commitment. */
static enum tl_status unbox(const struct tl_vault_blob *blob, const struct tl_vault_data_key *key,
                            struct tl_buf *out)
{
    size_t start = out->len;
    uint8_t room[BOUND_BYTES];
    struct tl_personal record;
    struct tl_hash commitment;
    enum tl_status st = tl_vault_decrypt(out, key, bound(room, blob), blob->box);

    if (st == TL_OK)
        st = tl_record_decode(&tl_personal_record, &record,
                              tl_bytes(out->ptr + start, out->len - start));
    if (st != TL_OK)
        return st;
    tl_vault_commit(&commitment, &record);
    if (!tl_hash_eq(&commitment, &blob->commitment) || record.version != blob->version ||
        memcmp(record.case_id.b, blob->case_id.b, TL_ID_BYTES) != 0)
        return TL_ERR_PROOF;
    return TL_OK;
}

/* ---- what the node asks ---- */

enum tl_status tl_vault_store_put(struct tl_vault_store *s, const struct tl_id *case_id,
                                  uint32_t version, struct tl_list fields,
                                  struct tl_hash *commitment)
{
    struct tl_vault_blob blob = {.case_id = *case_id, .version = version};
    struct tl_buf plain = tl_buf(s->plain, sizeof s->plain);
    struct tl_buf box = tl_buf(s->box, sizeof s->box);
    struct tl_vault_data_key key;
    uint8_t ad[BOUND_BYTES];
    enum tl_status st = tl_vault_record_make(&plain, &blob.commitment, case_id, version, fields);

    if (st == TL_OK) {
        tl_random(key.b, sizeof key.b);
        tl_vault_encrypt(&box, &key, bound(ad, &blob), tl_buf_bytes(&plain));
        blob.box = tl_buf_bytes(&box);
        st = blob_write(s, &blob);
        if (st == TL_OK)
            st = tl_vault_key_keep(s, &blob.case_id, &blob.commitment, false, &key);
        tl_wipe(&key, sizeof key);
        *commitment = blob.commitment;
    }
    tl_wipe(s->plain, plain.len);
    return st;
}

static enum tl_status take_blob(struct tl_vault_store *s, const struct tl_vault_blob *blob,
                                struct tl_bytes sealed)
{
    struct tl_buf plain = tl_buf(s->plain, sizeof s->plain);
    struct tl_vault_data_key key;
    bool former;
    enum tl_status st = tl_vault_key_unseal(s, sealed, &key, &former);

    if (st != TL_OK)
        return TL_ERR_STALE;
    st = unbox(blob, &key, &plain);
    tl_wipe(s->plain, plain.len);
    if (st == TL_OK)
        st = blob_write(s, blob);
    if (st == TL_OK)
        st = tl_vault_key_keep(s, &blob->case_id, &blob->commitment, false, &key);
    tl_wipe(&key, sizeof key);
    return st;
}

enum tl_status tl_vault_store_take(struct tl_vault_store *s, const struct tl_id *case_id,
                                   const struct tl_hash *commitment, struct tl_bytes bytes)
{
    struct tl_vault_parcel parcel;
    struct tl_vault_blob blob;
    enum tl_status st = tl_record_decode(&tl_vault_parcel_record, &parcel, bytes);

    if (st == TL_OK)
        st = tl_record_decode(&tl_vault_blob_record, &blob, parcel.blob);
    if (st != TL_OK)
        return st;
    if (!tl_hash_eq(&blob.commitment, commitment) ||
        memcmp(blob.case_id.b, case_id->b, TL_ID_BYTES) != 0)
        return TL_ERR_PROOF;
    return take_blob(s, &blob, parcel.sealed);
}

bool tl_vault_store_has(struct tl_vault_store *s, const struct tl_id *case_id,
                        const struct tl_hash *commitment, bool briefly)
{
    uint8_t sealed[TL_VAULT_SEALED_BYTES];
    char path[TL_PATH_MAX];
    struct tl_file_bytes file;
    struct tl_vault_blob blob;
    bool has = tl_vault_keys_get(s->keys, case_id, commitment->b, sealed) == TL_OK;

    if (has && briefly)
        return tl_vault_blob_path(s, case_id, commitment->b, path, sizeof path) &&
               tl_file_exists(path);
    has = has && blob_read(s, case_id, commitment, &file, &blob) == TL_OK;
    if (has)
        tl_file_bytes_free(&file);
    return has;
}

void tl_vault_store_expect(struct tl_vault_store *s, const struct tl_id *case_id,
                           const struct tl_hash *commitment)
{
    char path[TL_PATH_MAX];
    const int fd = tl_vault_blob_path(s, case_id, commitment->b, path, sizeof path)
                       ? open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)
                       : -1;

    if (fd < 0)
        return;
    (void)posix_fadvise(fd, 0, TL_VAULT_BLOB_BYTES, POSIX_FADV_WILLNEED);
    (void)close(fd);
}

enum tl_status tl_vault_store_read(struct tl_vault_store *s, const struct tl_id *case_id,
                                   const struct tl_hash *commitment, struct tl_buf *out)
{
    struct tl_file_bytes file;
    struct tl_vault_data_key key;
    struct tl_vault_blob blob;
    enum tl_status st = tl_vault_key_of(s, case_id, commitment, &key);

    if (st != TL_OK)
        return st;
    st = blob_read(s, case_id, commitment, &file, &blob);
    if (st == TL_OK)
        st = unbox(&blob, &key, out);
    tl_wipe(&key, sizeof key);
    tl_file_bytes_free(&file);
    return st == TL_ERR_SIGNATURE || st == TL_ERR_PROOF ? TL_ERR_CORRUPT : st;
}

enum tl_status tl_vault_store_wrap(struct tl_vault_store *s, const struct tl_id *case_id,
                                   const struct tl_hash *commitment, const struct tl_pubkey *to,
                                   struct tl_buf *out)
{
    uint8_t sealed[TL_VAULT_SEALED_BYTES] = {0};
    struct tl_vault_parcel parcel = {.sealed = tl_bytes(sealed, sizeof sealed)};
    struct tl_file_bytes file;
    struct tl_vault_data_key key;
    struct tl_vault_blob blob;
    enum tl_status st = tl_vault_key_of(s, case_id, commitment, &key);

    if (st != TL_OK)
        return st;
    st = blob_read(s, case_id, commitment, &file, &blob);
    if (st == TL_OK)
        st = tl_vault_seal(sealed, &key, to);
    if (st == TL_OK) {
        parcel.blob = tl_bytes(file.text, file.len);
        tl_record_write(&tl_vault_parcel_record, &parcel, out);
    }
    tl_wipe(&key, sizeof key);
    tl_file_bytes_free(&file);
    return st == TL_OK && out->full ? TL_ERR_LIMIT : st;
}

/* First the key: a crash between the two leaves noise. */
enum tl_status tl_vault_blob_destroy(struct tl_vault_store *s, const struct tl_vault_slot *slot)
{
    char path[TL_PATH_MAX];
    enum tl_status st;

    tl_wipe(shortcut_of(s, &slot->case_id, slot->mark), sizeof *s->shortcut);
    st = tl_vault_keys_destroy(s->keys, &slot->case_id, slot->mark);
    if (st != TL_OK || !tl_vault_blob_path(s, &slot->case_id, slot->mark, path, sizeof path))
        return st;
    if (unlink(path) != 0 && errno != ENOENT)
        return tl_why_errno(NULL, TL_ERR_IO, "cannot remove \"%s\"", path);
    tl_blob_sync_folder(&s->unsynced, slot->case_id.b[0]);
    return TL_OK;
}

/* A blob that is kept beside the current one: it is newer, or a document. */
static bool is_spared(struct tl_vault_store *s, const struct tl_vault_slot *slot,
                      const struct tl_hash *keep, uint32_t version)
{
    char path[TL_PATH_MAX];
    struct tl_file_bytes file;
    struct tl_vault_blob blob;
    bool spared = false;

    if (keep == NULL)
        return false;
    if (slot->document || memcmp(slot->mark, keep->b, sizeof slot->mark) == 0)
        return true;
    if (!tl_vault_blob_path(s, &slot->case_id, slot->mark, path, sizeof path) ||
        tl_file_read(path, TL_VAULT_BLOB_BYTES, &file, NULL) != TL_OK)
        return false;
    if (tl_record_decode(&tl_vault_blob_record, &blob, tl_bytes(file.text, file.len)) == TL_OK)
        spared = blob.version > version;
    tl_file_bytes_free(&file);
    return spared;
}

enum tl_status tl_vault_store_destroy(struct tl_vault_store *s, const struct tl_id *case_id,
                                      const struct tl_hash *keep, uint32_t version, uint32_t *gone)
{
    struct tl_vault_slot slot;
    uint32_t nth = 0;

    *gone = 0;
    while (tl_vault_keys_find(s->keys, case_id, nth, &slot)) {
        enum tl_status st;

        if (is_spared(s, &slot, keep, version)) {
            nth++;
            continue;
        }
        st = tl_vault_blob_destroy(s, &slot);
        if (st != TL_OK)
            return st;
        ++*gone;
    }
    return TL_OK;
}

static bool put_before(struct tl_vault_store *s, const struct tl_vault_slot *slot,
                       uint64_t before_s)
{
    char path[TL_PATH_MAX];
    struct stat info;

    if (!tl_vault_blob_path(s, &slot->case_id, slot->mark, path, sizeof path) ||
        stat(path, &info) != 0)
        return true; /* a key without its blob opens nothing */
    return (uint64_t)info.st_mtime < before_s;
}

enum tl_status tl_vault_store_expire(struct tl_vault_store *s, const struct tl_id *case_id,
                                     uint64_t before_s, uint32_t *gone)
{
    struct tl_vault_slot slot;
    enum tl_status st = TL_OK;
    uint32_t nth = 0;

    *gone = 0;
    while (st == TL_OK && tl_vault_keys_find(s->keys, case_id, nth, &slot)) {
        if (!put_before(s, &slot, before_s)) {
            nth++;
            continue;
        }
        st = tl_vault_blob_destroy(s, &slot);
        *gone += st == TL_OK;
    }
    return st;
}

/* Blobs before keys: a key that is there has its blob. */
enum tl_status tl_vault_store_settle(struct tl_vault_store *s)
{
    enum tl_status st = tl_blob_sync_all(&s->unsynced);

    if (st == TL_OK)
        st = tl_vault_keys_sync(s->keys);
    return st == TL_OK ? tl_access_log_sync(s->log) : st;
}

/* ---- another vault key ---- */

enum tl_status tl_vault_store_turn(struct tl_vault_store *s, const struct tl_keyfile *key)
{
    TL_CHECK(key->role == TL_KEY_VAULT);
    if (memcmp(s->key.pub.b, key->pub.b, sizeof key->pub.b) == 0)
        return TL_OK;
    if (s->former_count == TL_VAULT_FORMER_MAX)
        return TL_ERR_LIMIT;
    s->former[s->former_count++] = s->key;
    s->key = *key;
    tl_pages_give_back(s->shortcut, SHORTCUT_BYTES);
    return TL_OK;
}

static enum tl_status reseal_one(struct tl_vault_store *s, const struct tl_vault_slot *slot,
                                 struct tl_vault_reseal *pass)
{
    uint8_t sealed[TL_VAULT_SEALED_BYTES];
    struct tl_vault_data_key key;
    bool former = false;
    enum tl_status st = tl_vault_keys_get(s->keys, &slot->case_id, slot->mark, sealed);

    if (st == TL_ERR_CORRUPT ||
        (st == TL_OK &&
         tl_vault_key_unseal(s, tl_bytes(sealed, sizeof sealed), &key, &former) != TL_OK)) {
        pass->closed++;
        return TL_OK;
    }
    if (former) {
        st = tl_vault_seal(sealed, &key, &s->key.pub);
        if (st == TL_OK)
            st = tl_vault_keys_put(s->keys, slot, sealed);
        pass->sealed += st == TL_OK;
    }
    tl_wipe(&key, sizeof key);
    return st;
}

enum tl_status tl_vault_store_reseal(struct tl_vault_store *s, struct tl_vault_reseal *pass,
                                     uint32_t count)
{
    struct tl_vault_slot slot;
    enum tl_status st = TL_OK;

    for (uint32_t i = 0; i < count && st == TL_OK && !pass->over; i++) {
        pass->over = !tl_vault_keys_at(s->keys, &pass->at, &slot);
        if (!pass->over)
            st = reseal_one(s, &slot, pass);
    }
    return st;
}

void tl_vault_store_forget(struct tl_vault_store *s)
{
    tl_wipe(s->former, sizeof s->former);
    s->former_count = 0;
}
