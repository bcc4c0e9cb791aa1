/* A vault on a disk: what is put comes back, what is destroyed never does. */
#define _GNU_SOURCE /* memmem */
#include "scratch.h"

#include "tl/vault_store.h"

#include <dirent.h>
#include <fcntl.h>
#include <glob.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#define PLANTED "Maria Rossi-Planted"

static bool packing; /* of the stores that are opened */
static struct tl_keyfile owner;
static struct tl_keyfile agency;
static uint8_t plain_room[TL_VAULT_RECORD_BYTES];
static uint8_t parcel_room[TL_VAULT_BLOB_BYTES + 256];

static struct tl_id id_of(uint8_t n)
{
    return (struct tl_id){{n, 1, 2, 3}};
}

static struct tl_vault_store *open_store(void **state, const char *name,
                                         const struct tl_keyfile *key)
{
    static char dir[3][TL_PATH_MAX];
    static const char *const parts[] = {"vault", "a", "b"};
    struct tl_vault_store *store = NULL;
    struct tl_why why = {0};
    struct tl_vault_store_plan plan = {dir[0], dir[1], dir[2], key, NULL, 0};

    for (size_t i = 0; i < 3; i++) {
        char word[64];

        (void)snprintf(word, sizeof word, "%s-%s", name, parts[i]);
        (void)snprintf(dir[i], sizeof dir[i], "%s", scratch_path(state, word));
    }
    if (tl_vault_store_open(&store, &plan, &why) != TL_OK)
        fail_msg("%s", why.text);
    tl_vault_store_pack(store, packing);
    return store;
}

static void make_keys(void)
{
    assert_int_equal(tl_keyfile_generate(&owner, TL_KEY_VAULT, "owner", "main", NULL), TL_OK);
    assert_int_equal(tl_keyfile_generate(&agency, TL_KEY_VAULT, "agency", "main", NULL), TL_OK);
}

static struct tl_hash put_unsettled(struct tl_vault_store *store, struct tl_id id, uint32_t version,
                                    const char *name)
{
    uint8_t room[TL_VAULT_VALUE_MAX + 64];
    struct tl_buf buf = tl_buf(room, sizeof room);
    struct tl_list fields = {TL_BYTES_NONE, 0};
    struct tl_vault_text text = {tl_bytes_str("name"), tl_bytes_str(name)};
    struct tl_hash commitment;

    tl_list_add(&fields, &buf, &tl_vault_text_record, &text);
    text = (struct tl_vault_text){tl_bytes_str("phone"), tl_bytes_str("+1-202-555-0142")};
    tl_list_add(&fields, &buf, &tl_vault_text_record, &text);
    assert_int_equal(tl_vault_store_put(store, &id, version, fields, &commitment), TL_OK);
    return commitment;
}

static struct tl_hash put(struct tl_vault_store *store, struct tl_id id, uint32_t version,
                          const char *name)
{
    const struct tl_hash commitment = put_unsettled(store, id, version, name);

    assert_int_equal(tl_vault_store_settle(store), TL_OK);
    return commitment;
}

/* Counts the files of the store "o" that hold these bytes, and names the last. */
static size_t files_with(void **state, const void *bytes, size_t len, char path[TL_PATH_MAX])
{
    glob_t all = {0};
    size_t count = 0;

    (void)glob(scratch_path(state, "o-vault/blobs/*/*"), 0, NULL, &all);
    for (size_t i = 0; i < all.gl_pathc; i++) {
        struct tl_file_bytes file;

        assert_int_equal(tl_file_read(all.gl_pathv[i], 1 << 20, &file, NULL), TL_OK);
        if (memmem(file.text, file.len, bytes, len) != NULL) {
            (void)snprintf(path, TL_PATH_MAX, "%s", all.gl_pathv[i]);
            count++;
        }
        tl_file_bytes_free(&file);
    }
    globfree(&all);
    return count;
}

static enum tl_status read_back(struct tl_vault_store *store, struct tl_id id,
                                const struct tl_hash *commitment)
{
    struct tl_buf out = tl_buf(plain_room, sizeof plain_room);

    return tl_vault_store_read(store, &id, commitment, &out);
}

static bool plain_has(const char *word)
{
    size_t len = strlen(word);

    for (size_t i = 0; i + len <= sizeof plain_room; i++) {
        if (memcmp(plain_room + i, word, len) == 0)
            return true;
    }
    return false;
}

/* Whether any file below the directory holds the text. */
static bool found_below(const char *path, const char *word)
{
    struct tl_file_bytes file;
    struct stat info;
    bool found = false;

    if (stat(path, &info) != 0)
        return false;
    if (S_ISREG(info.st_mode)) {
        if (tl_file_read(path, (size_t)1 << 24, &file, NULL) != TL_OK)
            return false;
        for (size_t i = 0; !found && i + strlen(word) <= file.len; i++)
            found = memcmp(file.text + i, word, strlen(word)) == 0;
        tl_file_bytes_free(&file);
        return found;
    }
    DIR *dir = opendir(path);
    for (const struct dirent *e; !found && (e = readdir(dir)) != NULL;) {
        char below[TL_PATH_MAX];

        if (e->d_name[0] != '.' && tl_path_join(below, sizeof below, path, e->d_name))
            found = found_below(below, word);
    }
    (void)closedir(dir);
    return found;
}

static void what_is_put_comes_back_sealed(void **state)
{
    struct tl_vault_store *store = open_store(state, "o", &owner);
    struct tl_hash commitment = put(store, id_of(1), 1, PLANTED);
    struct tl_hash again = put(store, id_of(1), 1, PLANTED);

    assert_false(tl_hash_eq(&commitment, &again)); /* salted */
    assert_int_equal(read_back(store, id_of(1), &commitment), TL_OK);
    assert_true(plain_has(PLANTED));
    assert_int_equal(read_back(store, id_of(2), &commitment), TL_ERR_NOT_FOUND);
    assert_false(found_below(scratch_path(state, ""), PLANTED));
    tl_vault_store_close(store);
    store = open_store(state, "o", &owner);
    assert_int_equal(read_back(store, id_of(1), &commitment), TL_OK);
    tl_vault_store_close(store);
    store = open_store(state, "o", &agency); /* another's key opens nothing */
    assert_int_equal(read_back(store, id_of(1), &commitment), TL_ERR_CORRUPT);
    tl_vault_store_close(store);
}

static void a_parcel_is_held_to_its_commitment(void **state)
{
    struct tl_vault_store *from = open_store(state, "o", &owner);
    struct tl_vault_store *to = open_store(state, "g", &agency);
    struct tl_hash commitment = put(from, id_of(3), 1, PLANTED);
    struct tl_hash wrong = commitment;
    struct tl_buf out = tl_buf(parcel_room, sizeof parcel_room);
    struct tl_id id = id_of(3);
    struct tl_id other = id_of(4);

    wrong.b[0] ^= 1;
    assert_int_equal(tl_vault_store_wrap(from, &id, &commitment, &agency.pub, &out), TL_OK);
    assert_int_equal(tl_vault_store_take(to, &id, &wrong, tl_buf_bytes(&out)), TL_ERR_PROOF);
    assert_int_equal(tl_vault_store_take(to, &other, &commitment, tl_buf_bytes(&out)),
                     TL_ERR_PROOF);
    assert_int_equal(tl_vault_store_take(from, &id, &commitment, tl_buf_bytes(&out)),
                     TL_ERR_STALE); /* not sealed to it */
    for (size_t i = 0; i < out.len; i++) {
        out.ptr[i] ^= 0x10;
        assert_int_not_equal(tl_vault_store_take(to, &id, &commitment, tl_buf_bytes(&out)), TL_OK);
        out.ptr[i] ^= 0x10;
    }
    assert_int_equal(tl_vault_store_take(to, &id, &commitment, tl_buf_bytes(&out)), TL_OK);
    assert_int_equal(tl_vault_store_settle(to), TL_OK);
    assert_int_equal(read_back(to, id, &commitment), TL_OK);
    tl_vault_store_close(from);
    tl_vault_store_close(to);
}

static void an_extract_has_the_commitment_and_no_phone(void **state)
{
    struct tl_vault_store *from = open_store(state, "o", &owner);
    struct tl_vault_store *to = open_store(state, "g", &agency);
    const struct tl_id id = id_of(3);
    const struct tl_hash commitment = put(from, id, 1, PLANTED);
    struct tl_buf out = tl_buf(parcel_room, sizeof parcel_room);
    struct tl_buf plain = tl_buf(plain_room, sizeof plain_room);
    struct tl_personal_field field;
    struct tl_personal record;

    assert_int_equal(tl_vault_store_wrap_extract(from, &id, &commitment, &agency.pub, &out), TL_OK);
    assert_int_equal(tl_vault_store_take(to, &id, &commitment, tl_buf_bytes(&out)), TL_ERR_STALE);
    tl_vault_store_allow_extracts(to, true);
    assert_int_equal(tl_vault_store_take(to, &id, &commitment, tl_buf_bytes(&out)), TL_OK);
    assert_int_equal(tl_vault_store_read(to, &id, &commitment, &plain), TL_OK);
    assert_int_equal(tl_record_decode(&tl_personal_record, &record, tl_buf_bytes(&plain)), TL_OK);
    assert_true(tl_list_next(&record.fields, &tl_personal_field_record, &field));
    assert_true(tl_bytes_eq(field.value, tl_bytes_str(PLANTED)));
    assert_true(tl_list_next(&record.fields, &tl_personal_field_record, &field));
    assert_int_equal(field.name.len + field.value.len, 0);
    tl_vault_store_close(from);
    tl_vault_store_close(to);
}

/* Hands a parcel over, and gives its sealed key. */
static void deliver(struct tl_vault_store *from, struct tl_vault_store *to, uint8_t n,
                    uint8_t sealed[TL_VAULT_SEALED_BYTES])
{
    const struct tl_id id = id_of(n);
    const struct tl_hash commitment = put_unsettled(from, id, 1, PLANTED);
    struct tl_buf out = tl_buf(parcel_room, sizeof parcel_room);
    struct tl_vault_parcel parcel;
    struct tl_vault_data_key key;

    assert_int_equal(tl_vault_store_wrap(from, &id, &commitment, &agency.pub, &out), TL_OK);
    assert_int_equal(tl_vault_store_take(to, &id, &commitment, tl_buf_bytes(&out)), TL_OK);
    assert_int_equal(read_back(to, id, &commitment), TL_OK);
    assert_int_equal(tl_record_decode(&tl_vault_parcel_record, &parcel, tl_buf_bytes(&out)), TL_OK);
    /* This is how 0.2.0 opens it. */
    assert_int_equal(tl_vault_unseal(&key, parcel.sealed, &agency.pub, &agency.sec) == TL_OK,
                     !packing);
    memcpy(sealed, parcel.sealed.ptr, TL_VAULT_SEALED_BYTES);
}

static void parcels_share_a_key_exchange_until_an_erasure(void **state)
{
    struct tl_vault_store *from = open_store(state, "o", &owner);
    struct tl_vault_store *to = open_store(state, "g", &agency);
    const struct tl_id erased = id_of(1);
    uint8_t sealed[3][TL_VAULT_SEALED_BYTES];
    uint32_t gone;

    tl_vault_store_pack(to, !packing); /* members pass a change of rules one after another */
    deliver(from, to, 1, sealed[0]);
    assert_int_equal(tl_vault_store_settle(from), TL_OK);
    deliver(from, to, 2, sealed[1]);
    assert_int_equal(tl_vault_store_destroy(from, &erased, NULL, 0, &gone), TL_OK);
    deliver(from, to, 3, sealed[2]);
    assert_int_equal(memcmp(sealed[0], sealed[1], TL_PUBKEY_BYTES) == 0, packing);
    assert_memory_not_equal(sealed[1], sealed[2], TL_PUBKEY_BYTES);
    tl_vault_store_close(from);
    tl_vault_store_close(to);
}

static void a_series_has_one_receiver_and_a_nonce_for_each_blob(void **state)
{
    const uint8_t bytes[2][TL_VAULT_OVERHEAD] = {{1}, {2}};
    const struct tl_bytes blob = tl_bytes(bytes[0], sizeof bytes[0]);
    const struct tl_bytes other = tl_bytes(bytes[1], sizeof bytes[1]);
    const struct tl_vault_data_key key = {{7}};
    const struct tl_pubkey nobody = {{0}};
    struct tl_vault_series out = {.begun = false};
    struct tl_vault_series in = {.begun = false};
    struct tl_vault_data_key got;
    uint8_t first[TL_VAULT_SEALED_BYTES];
    uint8_t next[TL_VAULT_SEALED_BYTES];

    (void)state;
    assert_int_equal(tl_vault_seal_next(next, &out, &key, blob, &nobody), TL_ERR_RANGE);
    assert_int_equal(tl_vault_seal_next(first, &out, &key, blob, &owner.pub), TL_OK);
    assert_int_equal(tl_vault_seal_next(next, &out, &key, other, &owner.pub), TL_OK);
    assert_memory_not_equal(first, next, sizeof next);
    assert_int_equal(tl_vault_unseal_next(&got, &in, next, blob, &owner.pub, &owner.sec),
                     TL_ERR_SIGNATURE);
    /* Within a series, the secret key is not used again. */
    assert_int_equal(tl_vault_unseal_next(&got, &in, first, blob, &owner.pub, &agency.sec), TL_OK);
    assert_int_equal(tl_vault_seal_next(next, &out, &key, blob, &agency.pub), TL_OK);
    assert_int_equal(tl_vault_unseal_next(&got, &in, next, blob, &owner.pub, &owner.sec),
                     TL_ERR_SIGNATURE);
    assert_int_equal(tl_vault_unseal_next(&got, &in, next, blob, &agency.pub, &agency.sec), TL_OK);
    assert_memory_equal(got.b, key.b, sizeof key.b);
}

static void the_destroyed_is_gone_from_both_copies(void **state)
{
    struct tl_vault_store *store = open_store(state, "o", &owner);
    struct tl_hash old = put(store, id_of(5), 1, "before");
    struct tl_hash now = put(store, id_of(5), 2, PLANTED);
    struct tl_hash next = put(store, id_of(6), 1, "another");
    struct tl_file_bytes backup;
    struct tl_id id = id_of(5);
    char path[TL_PATH_MAX];
    uint32_t gone;

    assert_int_equal(files_with(state, now.b, sizeof now.b, path), 1);
    assert_non_null(strstr(path, !packing ? "/05/0501020300" : "/pack-"));
    assert_int_equal(tl_file_read(path, 1 << 20, &backup, NULL), TL_OK);
    assert_int_equal(tl_vault_store_destroy(store, &id, &now, 2, &gone), TL_OK);
    assert_int_equal(gone, 1);
    assert_int_equal(read_back(store, id, &old), TL_ERR_NOT_FOUND);
    assert_int_equal(read_back(store, id, &now), TL_OK);
    assert_int_equal(tl_vault_store_destroy(store, &id, NULL, 0, &gone), TL_OK);
    assert_int_equal(gone, 1);
    assert_int_equal(read_back(store, id, &now), TL_ERR_NOT_FOUND);
    assert_int_equal(read_back(store, id_of(6), &next), TL_OK);
    tl_vault_store_close(store);
    /* The blob comes back from a backup; its key does not. */
    assert_int_equal(tl_file_write(path, tl_bytes(backup.text, backup.len), TL_FILE_SECRET, NULL),
                     TL_OK);
    tl_file_bytes_free(&backup);
    store = open_store(state, "o", &owner);
    assert_int_equal(read_back(store, id, &now), TL_ERR_NOT_FOUND);
    assert_int_equal(read_back(store, id_of(6), &next), TL_OK);
    tl_vault_store_close(store);
}

/* Data whose commitment never reached the ledger does not stay for ever. */
static void what_the_ledger_never_heard_of_expires(void **state)
{
    struct tl_vault_store *store = open_store(state, "o", &owner);
    struct tl_hash now = put(store, id_of(9), 1, PLANTED);
    struct tl_id id = id_of(9);
    uint32_t gone;

    assert_int_equal(tl_vault_store_expire(store, &id, 1000, &gone), TL_OK);
    assert_int_equal(gone, 0);
    assert_int_equal(read_back(store, id, &now), TL_OK);
    assert_int_equal(tl_vault_store_expire(store, &id, UINT64_MAX, &gone), TL_OK);
    assert_int_equal(gone, 1);
    assert_int_equal(read_back(store, id, &now), TL_ERR_NOT_FOUND);
    tl_vault_store_close(store);
}

/* A copy of the keys from before the destruction does not bring them back. */
static void one_old_copy_of_the_keys_is_healed(void **state)
{
    char file[TL_PATH_MAX];
    struct tl_vault_store *store = open_store(state, "o", &owner);
    struct tl_hash now = put(store, id_of(7), 1, PLANTED);
    struct tl_file_bytes old;
    struct tl_id id = id_of(7);
    uint32_t gone;

    (void)snprintf(file, sizeof file, "%s", scratch_path(state, "o-b/vault-keys"));
    assert_int_equal(tl_file_read(file, 1 << 20, &old, NULL), TL_OK);
    assert_int_equal(tl_vault_store_destroy(store, &id, NULL, 0, &gone), TL_OK);
    tl_vault_store_close(store);
    assert_int_equal(tl_file_write(file, tl_bytes(old.text, old.len), TL_FILE_SECRET, NULL), TL_OK);
    tl_file_bytes_free(&old);
    store = open_store(state, "o", &owner);
    assert_int_equal(read_back(store, id, &now), TL_ERR_NOT_FOUND);
    tl_vault_store_close(store);
    /* And a lost copy is made again. */
    store = open_store(state, "o", &owner);
    now = put(store, id_of(8), 1, PLANTED);
    tl_vault_store_close(store);
    assert_int_equal(unlink(file), 0);
    store = open_store(state, "o", &owner);
    assert_int_equal(read_back(store, id_of(8), &now), TL_OK);
    tl_vault_store_close(store);
    assert_int_equal(unlink(scratch_path(state, "o-a/vault-keys")), 0);
    store = open_store(state, "o", &owner);
    assert_int_equal(read_back(store, id_of(8), &now), TL_OK);
    tl_vault_store_close(store);
}

static void many_keys_are_found_and_their_room_used_again(void **state)
{
    struct tl_vault_store *store = open_store(state, "o", &owner);
    struct tl_vault_keys *keys = tl_vault_store_keys(store);
    static struct tl_hash commitment[700];
    struct tl_vault_slot slot;
    struct stat info;
    uint32_t at = 0;
    uint32_t gone;
    uint32_t seen = 0;

    for (uint32_t i = 0; i < 700; i++) {
        struct tl_id id = {{(uint8_t)i, (uint8_t)(i >> 8), 9}};

        commitment[i] = put(store, id, 1, "one of many");
    }
    while (tl_vault_keys_at(keys, &at, &slot))
        seen++;
    assert_int_equal(seen, 700);
    for (uint32_t i = 0; i < 700; i += 2) {
        struct tl_id id = {{(uint8_t)i, (uint8_t)(i >> 8), 9}};

        assert_int_equal(tl_vault_store_destroy(store, &id, NULL, 0, &gone), TL_OK);
    }
    assert_int_equal(tl_vault_keys_count(keys), 350);
    for (uint32_t i = 0; i < 350; i++) {
        struct tl_id id = {{(uint8_t)i, (uint8_t)(i >> 8), 10}};

        (void)put(store, id, 1, "in their place");
    }
    tl_vault_store_close(store);
    assert_int_equal(stat(scratch_path(state, "o-a/vault-keys"), &info), 0);
    assert_int_equal(info.st_size, 700 * 128);
    store = open_store(state, "o", &owner);
    assert_int_equal(tl_vault_keys_count(tl_vault_store_keys(store)), 700);
    for (uint32_t i = 1; i < 700; i += 2) {
        struct tl_id id = {{(uint8_t)i, (uint8_t)(i >> 8), 9}};

        assert_int_equal(read_back(store, id, &commitment[i]), TL_OK);
    }
    tl_vault_store_close(store);
}

/* One pass seals, the next finds nothing to do and lets the former key go. */
static void pass_over(struct tl_vault_store *store, uint32_t sealed, uint32_t closed)
{
    struct tl_vault_reseal pass = {0};

    while (!pass.over)
        assert_int_equal(tl_vault_store_reseal(store, &pass, 3), TL_OK);
    assert_int_equal(tl_vault_store_settle(store), TL_OK);
    assert_int_equal(pass.sealed, sealed);
    assert_int_equal(pass.closed, closed);
}

static void another_key_opens_what_was_sealed_before(void **state)
{
    struct tl_keyfile next;
    struct tl_vault_store *store = open_store(state, "o", &owner);
    struct tl_hash commitment[8];
    struct tl_id gone = id_of(0);
    uint32_t count;

    assert_int_equal(tl_keyfile_generate(&next, TL_KEY_VAULT, "owner", "main", NULL), TL_OK);
    for (uint8_t i = 0; i < 8; i++)
        commitment[i] = put(store, id_of(i), 1, PLANTED);
    for (uint32_t i = 0; i <= TL_VAULT_FORMER_MAX; i++) /* the same key again is no other one */
        assert_int_equal(tl_vault_store_turn(store, &next), TL_OK);
    assert_int_equal(read_back(store, id_of(7), &commitment[7]), TL_OK); /* meanwhile */
    commitment[7] = put(store, id_of(7), 2, PLANTED);                    /* by the new key */
    assert_int_equal(tl_vault_store_destroy(store, &gone, NULL, 0, &count), TL_OK);
    pass_over(store, 7, 0);
    pass_over(store, 0, 0);
    tl_vault_store_forget(store);
    for (uint8_t i = 1; i < 8; i++)
        assert_int_equal(read_back(store, id_of(i), &commitment[i]), TL_OK);
    assert_int_equal(read_back(store, gone, &commitment[0]), TL_ERR_NOT_FOUND);
    tl_vault_store_close(store);
    store = open_store(state, "o", &owner); /* the former key opens nothing any more */
    for (uint8_t i = 0; i < 8; i++)
        assert_int_not_equal(read_back(store, id_of(i), &commitment[i]), TL_OK);
    pass_over(store, 0, 8);
    tl_vault_store_close(store);
    store = open_store(state, "o", &next);
    assert_int_equal(read_back(store, id_of(7), &commitment[7]), TL_OK);
    for (uint8_t i = 0; i < 8; i++) {
        struct tl_id id = id_of(i);

        assert_int_equal(tl_vault_store_destroy(store, &id, NULL, 0, &count), TL_OK);
    }
    assert_int_equal(tl_vault_keys_count(tl_vault_store_keys(store)), 0);
    tl_vault_store_close(store);
}

/* A power cut between the first seal and the last: some are by one key, some by the
 * other, and the next start has both. */
static void a_pass_that_was_cut_short_is_begun_again(void **state)
{
    struct tl_keyfile next;
    struct tl_vault_store *store = open_store(state, "o", &owner);
    struct tl_vault_reseal pass = {0};
    struct tl_hash commitment[5];
    char dir[3][TL_PATH_MAX];
    static const char *const parts[] = {"o-vault", "o-a", "o-b"};
    struct tl_vault_store_plan plan = {dir[0], dir[1], dir[2], &next, &owner, 1};

    for (size_t i = 0; i < 3; i++)
        (void)snprintf(dir[i], sizeof dir[i], "%s", scratch_path(state, parts[i]));
    assert_int_equal(tl_keyfile_generate(&next, TL_KEY_VAULT, "owner", "main", NULL), TL_OK);
    for (uint8_t i = 0; i < 5; i++)
        commitment[i] = put(store, id_of(i), 1, PLANTED);
    assert_int_equal(tl_vault_store_turn(store, &next), TL_OK);
    assert_int_equal(tl_vault_store_reseal(store, &pass, 2), TL_OK);
    assert_false(pass.over);
    tl_vault_store_close(store);
    assert_int_equal(tl_vault_store_open(&store, &plan, NULL), TL_OK);
    for (uint8_t i = 0; i < 5; i++)
        assert_int_equal(read_back(store, id_of(i), &commitment[i]), TL_OK);
    pass_over(store, 3, 0);
    pass_over(store, 0, 0);
    tl_vault_store_close(store);
    store = open_store(state, "o", &next);
    for (uint8_t i = 0; i < 5; i++)
        assert_int_equal(read_back(store, id_of(i), &commitment[i]), TL_OK);
    tl_vault_store_close(store);
}

static void the_read_log_chains_and_survives_a_torn_end(void **state)
{
    const char *path = scratch_path(state, "reads.log");
    uint8_t room[TL_ACCESS_BYTES_MAX];
    struct tl_access_log *log;
    struct tl_access access = {.member = 1, .purpose = tl_bytes_str("call")};
    struct tl_file_bytes file;
    uint64_t at = 0;
    uint32_t count = 0;

    assert_int_equal(tl_access_log_open(&log, path, TL_ACCESS_LOG_BYTES, NULL), TL_OK);
    for (uint32_t i = 0; i < 3; i++) {
        access.time_ms = i;
        assert_int_equal(tl_access_log_add(log, &access), TL_OK);
    }
    assert_int_equal(tl_access_log_sync(log), TL_OK);
    tl_access_log_close(log);
    assert_int_equal(tl_file_read(path, 4096, &file, NULL), TL_OK);
    assert_int_equal(truncate(path, (off_t)file.len - 5), 0);
    assert_int_equal(tl_access_log_open(&log, path, TL_ACCESS_LOG_BYTES, NULL), TL_OK);
    assert_int_equal(tl_access_log_add(log, &access), TL_OK);
    while (tl_access_log_next(log, &at, room, &access) == TL_OK)
        count++;
    assert_int_equal(count, 3);
    tl_access_log_close(log);
    file.text[10] ^= 1; /* one who was here is somebody else */
    assert_int_equal(tl_file_write(path, tl_bytes(file.text, file.len), TL_FILE_SECRET, NULL),
                     TL_OK);
    assert_int_equal(tl_access_log_open(&log, path, TL_ACCESS_LOG_BYTES, NULL), TL_OK);
    tl_access_log_close(log);
    assert_true(tl_file_exists(scratch_path(state, "reads.log.1")));
    tl_file_bytes_free(&file);
    assert_true(tl_access_purpose_ok(tl_bytes_str("right-party_call")));
    assert_false(tl_access_purpose_ok(tl_bytes_str("Call Maria")));
    assert_false(tl_access_purpose_ok(TL_BYTES_NONE));
}

#define READS 12u

static uint32_t reads_in(struct tl_access_log *log)
{
    uint8_t room[TL_ACCESS_BYTES_MAX];
    struct tl_access access;
    uint64_t at = 0;
    uint32_t count = 0;

    while (tl_access_log_next(log, &at, room, &access) == TL_OK)
        count += access.member == 1;
    return count;
}

/* Nobody's read is forgotten because of a byte: but for the last record, which a crash
 * may have cut short, every damage is noticed, nothing is cut off, and reads are logged on. */
static void no_damage_shortens_the_read_log(void **state)
{
    char path[TL_PATH_MAX];
    char aside[TL_PATH_MAX];
    struct tl_access access = {.member = 1, .purpose = tl_bytes_str("call")};
    struct tl_access_log *log;
    struct tl_file_bytes file;
    struct tl_file_bytes after;
    size_t last = 0;

    (void)snprintf(path, sizeof path, "%s", scratch_path(state, "reads.log"));
    (void)snprintf(aside, sizeof aside, "%s", scratch_path(state, "reads.log.1"));
    assert_int_equal(tl_access_log_open(&log, path, TL_ACCESS_LOG_BYTES, NULL), TL_OK);
    for (uint32_t i = 0; i < READS; i++)
        assert_int_equal(tl_access_log_add(log, &access), TL_OK);
    tl_access_log_close(log);
    assert_int_equal(tl_file_read(path, 4096, &file, NULL), TL_OK);
    for (uint32_t i = 1; i < READS; i++)
        last += 4 + tl_get_u32be((const uint8_t *)file.text + last);
    for (size_t at = 0; at < last; at++) {
        file.text[at] ^= 0x11;
        assert_int_equal(tl_file_write(path, tl_bytes(file.text, file.len), TL_FILE_SECRET, NULL),
                         TL_OK);
        assert_int_equal(tl_access_log_open(&log, path, TL_ACCESS_LOG_BYTES, NULL), TL_OK);
        assert_int_equal(tl_access_log_add(log, &access), TL_OK);
        assert_in_range(reads_in(log), 1, READS); /* not the damaged one */
        tl_access_log_close(log);
        assert_int_equal(tl_file_read(aside, 4096, &after, NULL), TL_OK);
        assert_int_equal(after.len, file.len);
        assert_memory_equal(after.text, file.text, file.len);
        tl_file_bytes_free(&after);
        assert_int_equal(unlink(aside), 0);
        file.text[at] ^= 0x11;
    }
    tl_file_bytes_free(&file);
}

/* Files are closed at their size, and each names the one before: all is read through, also by
 * who goes on where it was, and when the oldest was taken away. */
static void the_read_log_goes_on_in_another_file(void **state)
{
    char path[TL_PATH_MAX];
    uint8_t room[TL_ACCESS_BYTES_MAX];
    struct tl_access access = {.member = 1, .purpose = tl_bytes_str("call")};
    struct tl_access_log *log;
    struct tl_access found;
    uint64_t at = 0;

    (void)snprintf(path, sizeof path, "%s", scratch_path(state, "reads.log"));
    for (uint32_t i = 0; i < 40; i++) { /* opened anew each time */
        assert_int_equal(tl_access_log_open(&log, path, 1000, NULL), TL_OK);
        access.time_ms = i;
        assert_int_equal(tl_access_log_add(log, &access), TL_OK);
        for (found.member = 0; found.member != 1;)
            assert_int_equal(tl_access_log_next(log, &at, room, &found), TL_OK);
        assert_int_equal(found.time_ms, i);
        assert_int_equal(reads_in(log), i + 1);
        tl_access_log_close(log);
    }
    assert_true(tl_file_exists(scratch_path(state, "reads.log.3")));
    assert_int_equal(unlink(scratch_path(state, "reads.log.1")), 0);
    assert_int_equal(tl_access_log_open(&log, path, 1000, NULL), TL_OK);
    assert_in_range(reads_in(log), 25, 39);
    tl_access_log_close(log);
    /* A power cut between the two files. */
    assert_int_equal(rename(path, scratch_path(state, "reads.log.9")), 0);
    assert_int_equal(tl_access_log_open(&log, path, 1000, NULL), TL_OK);
    assert_int_equal(tl_access_log_add(log, &access), TL_OK);
    at = (uint64_t)10 << 40;
    assert_int_equal(tl_access_log_next(log, &at, room, &found), TL_OK);
    assert_true(tl_bytes_eq(found.purpose, tl_bytes_str(TL_ACCESS_CONTINUES)));
    for (size_t i = at = 0; i < sizeof found.key.b; i++)
        at += found.key.b[i];
    assert_int_not_equal(at, 0); /* it says after which record */
    tl_access_log_close(log);
}

static void log_reads(const char *path, uint32_t per_write)
{
    struct tl_access access = {.member = 1, .purpose = tl_bytes_str("call")};
    struct tl_access_log *log;

    assert_int_equal(tl_access_log_open(&log, path, 100000, NULL), TL_OK);
    for (uint32_t i = 1; i <= 1500; i++) {
        access.time_ms = i;
        assert_int_equal(tl_access_log_gather(log, &access), TL_OK);
        if (i % per_write == 0)
            assert_int_equal(tl_access_log_write(log), TL_OK);
    }
    assert_int_equal(tl_access_log_sync(log), TL_OK);
    assert_int_equal(reads_in(log), 1500);
    tl_access_log_close(log);
}

static void assert_same_file(void **state, const char *name, const char *other)
{
    struct tl_file_bytes a;
    struct tl_file_bytes b;

    assert_int_equal(tl_file_read(scratch_path(state, name), 1u << 20, &a, NULL), TL_OK);
    assert_int_equal(tl_file_read(scratch_path(state, other), 1u << 20, &b, NULL), TL_OK);
    assert_true(tl_bytes_eq(tl_bytes(a.text, a.len), tl_bytes(b.text, b.len)));
    tl_file_bytes_free(&a);
    tl_file_bytes_free(&b);
}

/* More than the log gathers at once, and more than a file takes. */
static void gathered_reads_give_the_same_files(void **state)
{
    log_reads(scratch_path(state, "single.log"), 1);
    log_reads(scratch_path(state, "gathered.log"), 1500);
    assert_same_file(state, "single.log.1", "gathered.log.1");
    assert_same_file(state, "single.log", "gathered.log");
}

/* The file may have grown before the record's bytes were there. */
static void zeros_for_the_last_read_are_a_crash(void **state)
{
    const char *path = scratch_path(state, "reads.log");
    struct tl_access access = {.member = 1, .purpose = tl_bytes_str("call")};
    struct tl_access_log *log;
    struct tl_file_bytes file;
    struct tl_file_bytes after;

    assert_int_equal(tl_access_log_open(&log, path, TL_ACCESS_LOG_BYTES, NULL), TL_OK);
    for (uint32_t i = 0; i < 2; i++)
        assert_int_equal(tl_access_log_add(log, &access), TL_OK);
    tl_access_log_close(log);
    assert_int_equal(tl_file_read(path, 4096, &file, NULL), TL_OK);
    for (size_t at = file.len - 1; at >= file.len / 2; at--) {
        file.text[at] = 0;
        assert_int_equal(tl_file_write(path, tl_bytes(file.text, file.len), TL_FILE_SECRET, NULL),
                         TL_OK);
        assert_int_equal(tl_access_log_open(&log, path, TL_ACCESS_LOG_BYTES, NULL), TL_OK);
        tl_access_log_close(log);
        assert_int_equal(tl_file_read(path, 4096, &after, NULL), TL_OK);
        assert_int_equal(after.len, file.len / 2);
        tl_file_bytes_free(&after);
    }
    tl_file_bytes_free(&file);
}

static void old_reads_go_only_when_told(void **state)
{
    const uint64_t day_ms = UINT64_C(86400000);

    for (uint32_t days = 0; days <= 30; days += 30) {
        const char *path = scratch_path(state, days == 0 ? "forever.log" : "month.log");
        uint8_t room[TL_ACCESS_BYTES_MAX];
        struct tl_access access = {.time_ms = 0};
        struct tl_access_log *log;
        uint64_t first_day;
        uint64_t at = 0;

        assert_int_equal(tl_access_log_open(&log, path, TL_ACCESS_LOG_BYTES, NULL), TL_OK);
        tl_access_log_keep(log, days);
        for (uint64_t day = 1; day <= 100; day++)
            assert_int_equal(tl_access_log_add(log, &(struct tl_access){.time_ms = day * day_ms}),
                             TL_OK);
        while (access.time_ms == 0)
            assert_int_equal(tl_access_log_next(log, &at, room, &access), TL_OK);
        first_day = access.time_ms / day_ms;
        assert_in_range(first_day, days == 0 ? 1 : 55, days == 0 ? 1 : 70);
        for (uint64_t day = first_day + 1u; day <= 100; day += access.time_ms != 0) {
            assert_int_equal(tl_access_log_next(log, &at, room, &access), TL_OK);
            assert_true(access.time_ms == 0 || access.time_ms == day * day_ms);
        }
        tl_access_log_close(log);
    }
}

/* What one way seals the other opens, so stored keys and older members are not concerned. */
static void a_shortcut_changes_no_sealed_key(void **state)
{
    const struct tl_vault_data_key key = {{1, 2, 3}};
    struct tl_vault_data_key opened;
    struct tl_vault_shortcut shortcut;
    struct tl_vault_shortcut first;
    uint8_t sealed[TL_VAULT_SEALED_BYTES];

    (void)state;
    assert_int_equal(tl_vault_seal_short(sealed, &shortcut, &key, &owner.pub), TL_OK);
    assert_int_equal(
        tl_vault_unseal(&opened, tl_bytes(sealed, sizeof sealed), &owner.pub, &owner.sec), TL_OK);
    assert_memory_equal(opened.b, key.b, sizeof key.b);
    /* With the right shortcut, the secret key is not even looked at. */
    assert_int_equal(tl_vault_unseal_short(&opened, &shortcut, sealed, &owner.pub, &agency.sec),
                     TL_OK);
    first = shortcut;
    assert_int_equal(tl_vault_seal(sealed, &key, &owner.pub), TL_OK);
    assert_int_equal(tl_vault_unseal_short(&opened, &shortcut, sealed, &owner.pub, &owner.sec),
                     TL_OK);
    assert_memory_equal(opened.b, key.b, sizeof key.b);
    assert_memory_not_equal(shortcut.b, first.b, sizeof first.b);
    sealed[50] ^= 1;
    assert_int_equal(tl_vault_unseal_short(&opened, &shortcut, sealed, &owner.pub, &owner.sec),
                     TL_ERR_SIGNATURE);
}

static void many_people_settle_at_once(void **state)
{
    struct tl_vault_store *store = open_store(state, "many", &owner);
    const struct tl_vault_text text = {tl_bytes_str("name"), tl_bytes_str(PLANTED)};
    struct tl_list fields = {TL_BYTES_NONE, 0};
    struct tl_hash commitment[200];
    uint8_t room[64];
    struct tl_buf buf = tl_buf(room, sizeof room);

    tl_list_add(&fields, &buf, &tl_vault_text_record, &text);
    for (uint8_t i = 0; i < 200; i++) {
        const struct tl_id id = id_of(i);

        assert_int_equal(tl_vault_store_put(store, &id, 1, fields, &commitment[i]), TL_OK);
    }
    assert_int_equal(tl_vault_store_settle(store), TL_OK);
    for (uint32_t life = 0; life < 2; life++) {
        for (uint8_t i = 0; i < 200; i++)
            assert_int_equal(read_back(store, id_of(i), &commitment[i]), TL_OK);
        tl_vault_store_close(store);
        store = life == 0 ? open_store(state, "many", &owner) : NULL;
    }
}

static void destroy(struct tl_vault_store *store, struct tl_id id)
{
    uint32_t gone;

    assert_int_equal(tl_vault_store_destroy(store, &id, NULL, 0, &gone), TL_OK);
    assert_int_equal(gone, 1);
}

/* Whichever bytes a power cut loses, the data counts as missing, and a delivery restores it. */
static void a_torn_blob_comes_again(void **state)
{
    struct tl_vault_store *from = open_store(state, "g", &agency);
    struct tl_vault_store *store = open_store(state, "o", &owner);
    const struct tl_id id = id_of(3);
    const struct tl_hash commitment = put(from, id, 1, PLANTED);
    struct tl_buf parcel = tl_buf(parcel_room, sizeof parcel_room);
    struct tl_file_bytes file;
    char path[TL_PATH_MAX];
    int fd;

    assert_int_equal(tl_vault_store_wrap(from, &id, &commitment, &owner.pub, &parcel), TL_OK);
    assert_int_equal(tl_vault_store_take(store, &id, &commitment, tl_buf_bytes(&parcel)), TL_OK);
    assert_int_equal(tl_vault_store_settle(store), TL_OK);
    assert_int_equal(files_with(state, "", 0, path), 1);
    assert_int_equal(tl_file_read(path, 4096, &file, NULL), TL_OK);
    fd = open(path, O_WRONLY);
    for (size_t at = 0; at < file.len; at++) {
        assert_int_equal(pwrite(fd, file.text, file.len, 0), file.len);
        assert_true(tl_vault_store_has(store, &id, &commitment, false));
        assert_int_equal(pwrite(fd, &(char){(char)~file.text[at]}, 1, (off_t)at), 1);
        assert_false(tl_vault_store_has(store, &id, &commitment, false));
        assert_int_equal(ftruncate(fd, (off_t)at), 0);
        assert_false(tl_vault_store_has(store, &id, &commitment, false));
    }
    assert_int_equal(tl_vault_store_take(store, &id, &commitment, tl_buf_bytes(&parcel)), TL_OK);
    assert_int_equal(read_back(store, id, &commitment), TL_OK);
    (void)close(fd);
    tl_file_bytes_free(&file);
    tl_vault_store_close(from);
    tl_vault_store_close(store);
}

/* The first ten are stored as before an upgrade.  The rest, of many lengths, fill several packs. */
static void an_erasure_leaves_the_neighbors_and_at_last_no_file(void **state)
{
    enum { PEOPLE = 251 };
    struct tl_vault_store *store = open_store(state, "o", &owner);
    struct tl_hash commitment[PEOPLE];
    char name[TL_VAULT_VALUE_MAX] = "";
    char path[TL_PATH_MAX];

    for (uint8_t i = 0; i < PEOPLE; i++) {
        memset(name, 'x', i * 16u);
        tl_vault_store_pack(store, i >= 10);
        commitment[i] = put_unsettled(store, id_of(i), 1, name);
    }
    assert_int_equal(files_with(state, "", 0, path), 10 + 3);
    for (uint32_t n = 0; n < PEOPLE; n++) {
        const uint8_t i = (uint8_t)(n * 97u % PEOPLE);

        assert_int_equal(read_back(store, id_of(i), &commitment[i]), TL_OK);
        destroy(store, id_of(i));
        assert_int_equal(files_with(state, commitment[i].b, TL_HASH_BYTES, path), 0);
    }
    assert_int_equal(tl_vault_store_settle(store), TL_OK);
    assert_int_equal(files_with(state, "", 0, path), 0);
    tl_vault_store_close(store);
}

static void an_erasure_changes_neither_a_backups_link_nor_the_age(void **state)
{
    const struct timespec then[] = {{1000, 0}, {1000, 0}};
    struct tl_vault_store *store = open_store(state, "o", &owner);
    struct tl_hash commitment[3];
    struct tl_file_bytes linked;
    const struct tl_id last = id_of(2);
    char path[TL_PATH_MAX];
    uint32_t gone;

    for (uint8_t i = 0; i < 3; i++)
        commitment[i] = put_unsettled(store, id_of(i), 1, PLANTED);
    assert_int_equal(files_with(state, "", 0, path), 1);
    assert_int_equal(utimensat(AT_FDCWD, path, then, 0), 0);
    assert_int_equal(link(path, scratch_path(state, "staged")), 0);
    destroy(store, id_of(0));
    destroy(store, id_of(1));
    assert_int_equal(tl_file_read(scratch_path(state, "staged"), 4096, &linked, NULL), TL_OK);
    for (uint8_t i = 0; i < 3; i++) {
        assert_non_null(memmem(linked.text, linked.len, commitment[i].b, TL_HASH_BYTES));
        assert_int_equal(files_with(state, commitment[i].b, TL_HASH_BYTES, path), i == 2);
    }
    assert_int_equal(read_back(store, last, &commitment[2]), TL_OK);
    assert_int_equal(tl_vault_store_expire(store, &last, 1001, &gone), TL_OK);
    assert_int_equal(gone, 1);
    tl_file_bytes_free(&linked);
    tl_vault_store_close(store);
}

static void all_keys_go_even_if_a_pack_cannot_be_changed(void **state)
{
    struct tl_vault_store *store = open_store(state, "o", &owner);
    const struct tl_id id = id_of(1);
    const struct tl_hash other = put_unsettled(store, id_of(2), 1, PLANTED);
    char path[TL_PATH_MAX];
    uint32_t gone;

    (void)put_unsettled(store, id, 1, PLANTED);
    (void)put(store, id, 2, PLANTED);
    assert_int_equal(files_with(state, "", 0, path), 1);
    assert_int_equal(link(path, scratch_path(state, "staged")), 0);
    assert_int_equal(mkdir(scratch_path(state, "o-vault/blobs/repacking"), 0700), 0);
    assert_int_equal(tl_vault_store_destroy(store, &id, NULL, 0, &gone), TL_ERR_IO);
    assert_int_equal(gone, 2);
    assert_int_equal(tl_vault_keys_count(tl_vault_store_keys(store)), 1);
    assert_int_equal(read_back(store, id_of(2), &other), TL_OK);
    tl_vault_store_close(store);
}

static void no_second_copy_outlives_a_redelivery_or_a_crash(void **state)
{
    struct tl_vault_store *store = open_store(state, "o", &owner);
    const struct tl_id id = id_of(1);
    const struct tl_hash commitment = put(store, id, 1, PLANTED);
    struct tl_buf parcel = tl_buf(parcel_room, sizeof parcel_room);
    char path[TL_PATH_MAX];

    assert_int_equal(tl_vault_store_wrap(store, &id, &commitment, &owner.pub, &parcel), TL_OK);
    assert_int_equal(tl_vault_store_take(store, &id, &commitment, tl_buf_bytes(&parcel)), TL_OK);
    assert_int_equal(files_with(state, commitment.b, TL_HASH_BYTES, path), 1);
    tl_vault_store_close(store);
    assert_int_equal(link(path, scratch_path(state, "o-vault/blobs/repacking")), 0);
    store = open_store(state, "o", &owner);
    assert_false(tl_file_exists(scratch_path(state, "o-vault/blobs/repacking")));
    assert_int_equal(read_back(store, id, &commitment), TL_OK);
    tl_vault_store_close(store);
}

#define ON_DISK(test) cmocka_unit_test_setup_teardown(test, scratch_setup, scratch_teardown)

int main(void)
{
    const struct CMUnitTest either_way[] = {
        ON_DISK(many_people_settle_at_once),
        ON_DISK(what_is_put_comes_back_sealed),
        ON_DISK(a_parcel_is_held_to_its_commitment),
        ON_DISK(an_extract_has_the_commitment_and_no_phone),
        ON_DISK(parcels_share_a_key_exchange_until_an_erasure),
        ON_DISK(the_destroyed_is_gone_from_both_copies),
        ON_DISK(what_the_ledger_never_heard_of_expires),
        ON_DISK(one_old_copy_of_the_keys_is_healed),
        ON_DISK(many_keys_are_found_and_their_room_used_again),
        ON_DISK(another_key_opens_what_was_sealed_before),
        ON_DISK(a_pass_that_was_cut_short_is_begun_again),
        ON_DISK(a_torn_blob_comes_again),
    };
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_shortcut_changes_no_sealed_key),
        cmocka_unit_test(a_series_has_one_receiver_and_a_nonce_for_each_blob),
        ON_DISK(an_erasure_leaves_the_neighbors_and_at_last_no_file),
        ON_DISK(an_erasure_changes_neither_a_backups_link_nor_the_age),
        ON_DISK(all_keys_go_even_if_a_pack_cannot_be_changed),
        ON_DISK(no_second_copy_outlives_a_redelivery_or_a_crash),
        ON_DISK(no_damage_shortens_the_read_log),
        ON_DISK(the_read_log_goes_on_in_another_file),
        ON_DISK(old_reads_go_only_when_told),
        ON_DISK(gathered_reads_give_the_same_files),
        ON_DISK(zeros_for_the_last_read_are_a_crash),
        ON_DISK(the_read_log_chains_and_survives_a_torn_end),
    };
    int failed;

    make_keys();
    failed = cmocka_run_group_tests_name("in files", either_way, NULL, NULL);
    packing = true;
    failed += cmocka_run_group_tests_name("in packs", either_way, NULL, NULL);
    return failed + cmocka_run_group_tests(tests, NULL, NULL);
}
