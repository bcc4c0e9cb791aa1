/* Blobs, their keys and the read log together.  See tl/vault_store.h. */
#include "tl/vault_store.h"

#include "vault_inside.h"

#include "tl/check.h"
#include "tl/pages.h"

#include <stdlib.h>
#include <string.h>

TL_DEFINE_RECORD(tl_vault_parcel, TL_VAULT_PARCEL_FIELDS)

#define BOUND_BYTES (24u + TL_ID_BYTES + 4u + TL_HASH_BYTES)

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
    if (st != TL_OK)
        return st;
    tl_blob_sync_open(&s->unsynced, s->blobs);
    tl_packs_clean(&s->packs);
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
    s->packs.sync = &s->unsynced;
    s->key = *plan->key;
    s->former_count = plan->former_count;
    if (s->former_count != 0)
        memcpy(s->former, plan->former, s->former_count * sizeof s->former[0]);
    s->shortcut = tl_pages_new(TL_VAULT_SHORTCUT_BYTES);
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
    (void)!tl_packs_end(&s->packs);
    tl_blob_sync_close(&s->unsynced);
    tl_pages_free(s->shortcut, TL_VAULT_SHORTCUT_BYTES);
    tl_vault_keys_close(s->keys);
    tl_access_log_close(s->log);
    tl_wipe(s->plain, sizeof s->plain);
    tl_wipe(s->sending, sizeof s->sending);
    tl_keyfile_wipe(&s->key);
    tl_vault_store_forget(s);
    free(s);
}

struct tl_vault_keys *tl_vault_store_keys(struct tl_vault_store *s)
{
    return s->keys;
}

void tl_vault_store_pack(struct tl_vault_store *s, bool packing)
{
    s->packing = packing;
}

void tl_vault_store_allow_extracts(struct tl_vault_store *s, bool allowed)
{
    s->extracts = allowed;
}

struct tl_access_log *tl_vault_store_log(struct tl_vault_store *s)
{
    return s->log;
}

/* ---- blobs with their keys ---- */

static enum tl_status keep_blob(struct tl_vault_store *s, const struct tl_vault_blob *blob,
                                const struct tl_vault_data_key *key)
{
    struct tl_vault_slot slot = {.case_id = blob->case_id};
    struct tl_vault_slot earlier;
    const bool again = tl_vault_keys_slot(s->keys, &blob->case_id, blob->commitment.b, &earlier);
    enum tl_status st = tl_vault_blob_write(s, blob, &slot.place);

    memcpy(slot.mark, blob->commitment.b, sizeof slot.mark);
    if (st == TL_OK)
        st = tl_vault_key_keep(s, &slot, key);
    /* No later erasure would find the copy that could not be read. */
    if (st == TL_OK && again && earlier.place.pack != 0)
        (void)!tl_vault_blob_blank(s, &earlier);
    return st;
}

static enum tl_status find_blob(struct tl_vault_store *s, const struct tl_id *id,
                                const struct tl_hash *commitment, struct tl_stored_blob *out)
{
    struct tl_vault_slot slot;
    enum tl_status st = TL_ERR_NOT_FOUND;

    if (tl_vault_keys_slot(s->keys, id, commitment->b, &slot))
        st = tl_vault_blob_read(s, &slot, out);
    return st == TL_OK && !tl_hash_eq(&out->blob.commitment, commitment) ? TL_ERR_NOT_FOUND : st;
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
        st = keep_blob(s, &blob, &key);
        tl_wipe(&key, sizeof key);
        *commitment = blob.commitment;
    }
    tl_wipe(s->plain, plain.len);
    return st;
}

static enum tl_status take_blob(struct tl_vault_store *s, const struct tl_vault_blob *blob,
                                const struct tl_vault_parcel *parcel)
{
    struct tl_buf plain = tl_buf(s->plain, sizeof s->plain);
    struct tl_vault_data_key key;
    struct tl_personal record;
    enum tl_status st = tl_vault_key_unseal(s, parcel->sealed, parcel->blob, &key);

    if (st != TL_OK)
        return TL_ERR_STALE;
    st = unbox(blob, &key, &plain);
    if (st == TL_OK && !s->extracts &&
        tl_record_decode(&tl_personal_record, &record, tl_buf_bytes(&plain)) == TL_OK &&
        tl_vault_record_is_extract(&record))
        st = TL_ERR_STALE;
    tl_wipe(s->plain, plain.len);
    if (st == TL_OK)
        st = keep_blob(s, blob, &key);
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
    return take_blob(s, &blob, &parcel);
}

/* A power cut can tear the middle of a blob, which only decrypting it shows. */
static bool is_readable(struct tl_vault_store *s, const struct tl_id *case_id,
                        const struct tl_hash *commitment)
{
    struct tl_buf plain = tl_buf(s->plain, sizeof s->plain);
    const enum tl_status st = tl_vault_store_read(s, case_id, commitment, &plain);

    tl_wipe(s->plain, plain.len);
    return st == TL_OK;
}

bool tl_vault_store_has(struct tl_vault_store *s, const struct tl_id *case_id,
                        const struct tl_hash *commitment, bool briefly)
{
    uint8_t sealed[TL_VAULT_SEALED_BYTES];
    struct tl_vault_slot slot;
    uint64_t put_s;

    if (!briefly)
        return is_readable(s, case_id, commitment);
    return tl_vault_keys_get(s->keys, case_id, commitment->b, sealed) == TL_OK &&
           tl_vault_keys_slot(s->keys, case_id, commitment->b, &slot) &&
           tl_vault_blob_exists(s, &slot, &put_s);
}

enum tl_status tl_vault_store_read(struct tl_vault_store *s, const struct tl_id *case_id,
                                   const struct tl_hash *commitment, struct tl_buf *out)
{
    struct tl_vault_data_key key;
    struct tl_stored_blob stored;
    enum tl_status st = tl_vault_key_of(s, case_id, commitment, &key);

    if (st != TL_OK)
        return st;
    st = find_blob(s, case_id, commitment, &stored);
    if (st == TL_OK)
        st = unbox(&stored.blob, &key, out);
    tl_wipe(&key, sizeof key);
    return st == TL_ERR_SIGNATURE || st == TL_ERR_PROOF ? TL_ERR_CORRUPT : st;
}

/* A member that sends a damaged blob would be taken for a liar. */
static enum tl_status check_box(struct tl_vault_store *s, const struct tl_vault_blob *blob,
                                const struct tl_vault_data_key *key)
{
    struct tl_buf plain = tl_buf(s->plain, sizeof s->plain);
    uint8_t room[BOUND_BYTES];
    const enum tl_status st = tl_vault_decrypt(&plain, key, bound(room, blob), blob->box);

    tl_wipe(s->plain, plain.len);
    return st == TL_OK ? TL_OK : TL_ERR_CORRUPT;
}

enum tl_status tl_vault_store_wrap(struct tl_vault_store *s, const struct tl_id *case_id,
                                   const struct tl_hash *commitment, const struct tl_pubkey *to,
                                   struct tl_buf *out)
{
    uint8_t sealed[TL_VAULT_SEALED_BYTES] = {0};
    struct tl_vault_parcel parcel = {.sealed = tl_bytes(sealed, sizeof sealed)};
    struct tl_vault_data_key key;
    struct tl_stored_blob stored;
    enum tl_status st = tl_vault_key_of(s, case_id, commitment, &key);

    if (st != TL_OK)
        return st;
    st = find_blob(s, case_id, commitment, &stored);
    if (st == TL_OK)
        st = check_box(s, &stored.blob, &key);
    if (st == TL_OK)
        st = tl_vault_key_seal(s, sealed, &key, stored.bytes, to);
    if (st == TL_OK) {
        parcel.blob = stored.bytes;
        tl_record_write(&tl_vault_parcel_record, &parcel, out);
    }
    tl_wipe(&key, sizeof key);
    return st == TL_OK && out->full ? TL_ERR_LIMIT : st;
}

/* Gives the blob of the record's extract, in s->blob. */
static struct tl_bytes extract_box(struct tl_vault_store *s, const struct tl_personal *record,
                                   const struct tl_hash *commitment,
                                   const struct tl_vault_data_key *key)
{
    struct tl_vault_blob blob = {
        .case_id = record->case_id, .version = record->version, .commitment = *commitment};
    struct tl_buf room = tl_buf(s->blob, sizeof s->blob);
    struct tl_buf box = tl_buf(s->box, sizeof s->box);
    uint8_t ad[BOUND_BYTES];

    tl_vault_record_extract(&room, record);
    tl_vault_encrypt(&box, key, bound(ad, &blob), tl_buf_bytes(&room));
    tl_wipe(s->blob, room.len);
    blob.box = tl_buf_bytes(&box);
    room = tl_buf(s->blob, sizeof s->blob);
    tl_record_write(&tl_vault_blob_record, &blob, &room);
    TL_CHECK(!room.full && !box.full); /* it is no longer than the whole */
    return tl_buf_bytes(&room);
}

enum tl_status tl_vault_store_wrap_extract(struct tl_vault_store *s, const struct tl_id *case_id,
                                           const struct tl_hash *commitment,
                                           const struct tl_pubkey *to, struct tl_buf *out)
{
    uint8_t sealed[TL_VAULT_SEALED_BYTES] = {0};
    struct tl_vault_parcel parcel = {.sealed = tl_bytes(sealed, sizeof sealed)};
    struct tl_buf plain = tl_buf(s->plain, sizeof s->plain);
    struct tl_vault_data_key key;
    struct tl_personal record;
    enum tl_status st = tl_vault_store_read(s, case_id, commitment, &plain);

    tl_random(key.b, sizeof key.b);
    if (st == TL_OK)
        st = tl_record_decode(&tl_personal_record, &record, tl_buf_bytes(&plain));
    if (st == TL_OK) {
        parcel.blob = extract_box(s, &record, commitment, &key);
        st = tl_vault_key_seal(s, sealed, &key, parcel.blob, to);
    }
    if (st == TL_OK)
        tl_record_write(&tl_vault_parcel_record, &parcel, out);
    tl_wipe(s->plain, plain.len);
    tl_wipe(&key, sizeof key);
    return st == TL_OK && out->full ? TL_ERR_LIMIT : st;
}

/* A blob that is kept beside the current one: it is newer, or a document. */
static bool is_spared(struct tl_vault_store *s, const struct tl_vault_slot *slot,
                      const struct tl_hash *keep, uint32_t version)
{
    struct tl_stored_blob stored;

    if (keep == NULL)
        return false;
    if (slot->document || memcmp(slot->mark, keep->b, sizeof slot->mark) == 0)
        return true;
    return tl_vault_blob_read(s, slot, &stored) == TL_OK && stored.blob.version > version;
}

enum tl_status tl_vault_store_destroy(struct tl_vault_store *s, const struct tl_id *case_id,
                                      const struct tl_hash *keep, uint32_t version, uint32_t *gone)
{
    struct tl_vault_slot slot;
    enum tl_status failure = TL_OK;
    uint32_t nth = 0;

    *gone = 0;
    while (tl_vault_keys_find(s->keys, case_id, nth, &slot)) {
        enum tl_status st;

        if (is_spared(s, &slot, keep, version)) {
            nth++;
            continue;
        }
        st = tl_vault_blob_destroy(s, &slot);
        if (st != TL_OK && tl_vault_keys_number(s->keys, case_id, slot.mark) != UINT32_MAX)
            return st;
        /* A blob that stays, as on a full disk, must not save the case's other keys. */
        failure = st != TL_OK ? st : failure;
        ++*gone;
    }
    return failure;
}

static bool put_before(struct tl_vault_store *s, const struct tl_vault_slot *slot,
                       uint64_t before_s)
{
    uint64_t put_s;

    /* A key without its blob opens nothing. */
    return !tl_vault_blob_exists(s, slot, &put_s) || put_s < before_s;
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
    const enum tl_status ended = tl_packs_end(&s->packs);
    enum tl_status st = tl_blob_sync_all(&s->unsynced);

    if (st == TL_OK)
        st = ended;
    if (st == TL_OK)
        st = tl_vault_keys_sync(s->keys);
    return st == TL_OK ? tl_access_log_sync(s->log) : st;
}
