/* Digests a member's essential keys, and compares them with the last backup's. */
#include "backup_keys.h"

#include "base/mem.h"
#include "client/genesis_file.h"

#include "tl/hash.h"
#include "tl/memberdir.h"

static struct tl_hash digest_of(const struct tl_member *member, struct tl_bytes genesis)
{
    const struct tl_pubkey *const node[] = {&member->consensus_key, &member->log_key,
                                            &member->cosign_key, &member->vault_key};
    struct tl_list keys = member->keys;
    struct tl_member_key key;
    struct tl_hasher hasher;
    struct tl_hash digest;

    tl_hasher_domain(&hasher, "tallystick/backup-keys/v1");
    for (size_t i = 0; i < TL_COUNT(node); i++)
        tl_hasher_put(&hasher, tl_bytes(node[i]->b, sizeof node[i]->b));
    while (tl_list_next(&keys, &tl_member_key_record, &key))
        if ((key.rights & TL_RIGHT_GOVERN) != 0)
            tl_hasher_put(&hasher, tl_bytes(key.key.b, sizeof key.key.b));
    tl_hasher_put(&hasher, member->tls_cert);
    tl_hasher_put(&hasher, genesis);
    tl_hasher_done(&hasher, &digest);
    return digest;
}

bool tl_member_has_same_keys(const struct tl_member *a, const struct tl_member *b)
{
    const struct tl_hash digest[] = {digest_of(a, TL_BYTES_NONE), digest_of(b, TL_BYTES_NONE)};

    return tl_hash_eq(&digest[0], &digest[1]);
}

void tl_backup_keys_line(char out[TL_BACKUP_KEYS_LINE], const char *dir)
{
    struct tl_genesis_file genesis = {0};
    char hex[2u * TL_HASH_BYTES + 1u];
    char path[TL_PATH_MAX];
    struct tl_why ignored = {0};
    struct tl_member member;
    struct tl_arena arena;

    out[0] = '\0';
    tl_arena_init(&arena, tl_mem_new(TL_MEMBERFILE_BYTES_MAX, 1), TL_MEMBERFILE_BYTES_MAX);
    if (tl_memberdir_path(path, sizeof path, dir, TL_MEMBERDIR_PUBLIC) &&
        tl_memberfile_read(&member, path, &arena, &ignored) == TL_OK &&
        tl_genesis_file_in(&genesis, dir, &ignored) == TL_OK) {
        const struct tl_hash digest =
            digest_of(&member, tl_bytes(genesis.bytes.text, genesis.bytes.len));

        tl_hex(hex, tl_bytes(digest.b, sizeof digest.b));
        TL_FORMAT_INTO(out, TL_BACKUP_KEYS_LINE, "keys %s\n", hex);
    }
    tl_genesis_file_free(&genesis);
    tl_mem_free(arena.base);
}

bool tl_backup_lacks_keys(const char *dir)
{
    struct tl_file_bytes note = {0};
    char line[TL_BACKUP_KEYS_LINE];
    char path[TL_PATH_MAX];
    bool lacks = false;

    tl_backup_keys_line(line, dir);
    if (tl_memberdir_path(path, sizeof path, dir, TL_MEMBERDIR_BACKED_UP) &&
        tl_file_read(path, TL_PATH_MAX + sizeof line, &note, &(struct tl_why){0}) == TL_OK)
        lacks = strstr(note.text, "\nkeys ") != NULL && strstr(note.text, line) == NULL;
    tl_file_bytes_free(&note);
    return lacks;
}
