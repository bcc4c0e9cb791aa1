/* A founding member's side of joining.  Its keys are in the genesis file already, so it needs no
 * invitation and no approval. */
#include "private.h"

#include "base/mem.h"
#include "base/path.h"
#include "base/tree.h"
#include "call/say.h"
#include "intake/member_file.h"
#include "setup/machine.h"

/* Gives the member's name if the directory has the keys of one that the genesis file lists. */
static enum tl_status member_of(char name[TL_MEMBER_ID_MAX + 1u], const char *dir,
                                const struct tl_genesis *genesis, struct tl_why *why)
{
    void *memory = tl_mem_new(TL_MEMBERFILE_BYTES_MAX, 1);
    char path[TL_PATH_MAX];
    struct tl_member own;
    struct tl_member listed;
    struct tl_arena arena;
    enum tl_status status = TL_OK;

    tl_arena_init(&arena, memory, TL_MEMBERFILE_BYTES_MAX);
    if (!tl_memberdir_path(path, sizeof path, dir, TL_MEMBERDIR_PUBLIC) || !tl_file_exists(path))
        status = tl_why_field(why, TL_ERR_NOT_FOUND, "dir",
                              "\"%s\" is not a directory that tally keygen made", dir);
    if (status == TL_OK)
        status = tl_member_text(&own, path, &arena, why);
    if (status == TL_OK &&
        (tl_genesis_find(genesis, own.id, &listed) < 0 ||
         memcmp(&listed.consensus_key, &own.consensus_key, sizeof own.consensus_key) != 0))
        status = tl_why_set(why, TL_ERR_REFUSED,
                            "the genesis file does not have the keys of \"%s\"; have it made again "
                            "with that directory's member.txt",
                            dir);
    if (status == TL_OK)
        TL_FORMAT_INTO(name, TL_MEMBER_ID_MAX + 1u, "%.*s", (int)own.id.len,
                       (const char *)own.id.ptr);
    tl_mem_free(memory);
    return status;
}

/* Looks where `tally init` would have put each member.  Exactly one must be there. */
static enum tl_status dir_find(struct tl_arrival *a, const struct tl_genesis *genesis,
                               struct tl_why *why)
{
    struct tl_member member;
    uint32_t found = 0;

    tl_owner_system(&a->owner);
    for (uint32_t i = 0; tl_genesis_member(genesis, i, &member); i++) {
        TL_TEXT(dir, "%s%.*s", a->owner.other ? TL_MACHINE_MEMBERS "/" : "", (int)member.id.len,
                (const char *)member.id.ptr);

        if (member_of(a->code.member, dir, genesis, &(struct tl_why){0}) != TL_OK)
            continue;
        found++;
        if (tl_path_whole(a->dir, dir, why) != TL_OK)
            return TL_ERR_LIMIT;
    }
    if (found == 1)
        return TL_OK;
    return tl_why_field(why, TL_ERR_USAGE, "dir", "%s has %s of this ledger",
                        a->owner.other ? TL_MACHINE_MEMBERS : "this folder",
                        found == 0 ? "no directory of a member" : "several members");
}

/* A repeat changes nothing, and another ledger's file is never replaced. */
static enum tl_status genesis_store(const struct tl_arrival *a, const struct tl_genesis_file *file,
                                    struct tl_why *why)
{
    struct tl_genesis_file there;
    char path[TL_PATH_MAX];
    enum tl_status status;

    if (!tl_memberdir_path(path, sizeof path, a->dir, TL_MEMBERDIR_GENESIS))
        return tl_why_field(why, TL_ERR_LIMIT, "dir", "the directory's path is too long");
    if (!tl_file_exists(path))
        return tl_file_create(path, tl_bytes(file->bytes.text, file->bytes.len), TL_FILE_PUBLIC,
                              why);
    status = tl_genesis_file_read(&there, path, why);
    if (status != TL_OK)
        return status;
    if (memcmp(&there.chain_id, &file->chain_id, sizeof file->chain_id) != 0)
        status = tl_why_set(why, TL_ERR_WRONG_CHAIN, "\"%s\" belongs to another ledger", a->dir);
    tl_genesis_file_free(&there);
    return status;
}

enum tl_status tl_founder_enter(struct tl_arrival *a, const char *genesis_path, const char *dir,
                                struct tl_why *why)
{
    struct tl_genesis_file file;
    enum tl_status status = tl_genesis_file_read(&file, genesis_path, why);

    if (status != TL_OK)
        return tl_why_wrap(why, status, "cannot use genesis file '%s'", genesis_path);
    status = dir != NULL ? tl_path_whole(a->dir, dir, why) : dir_find(a, &file.genesis, why);
    if (status == TL_OK)
        status = member_of(a->code.member, a->dir, &file.genesis, why);
    if (status == TL_OK)
        status = tl_owner_begin(&a->owner, why);
    if (status == TL_OK)
        status = genesis_store(a, &file, why);
    if (status == TL_OK && a->listen != NULL)
        status = tl_node_setting_put(a->dir, "listen", a->listen, why);
    tl_owner_end(&a->owner);
    if (status == TL_OK) {
        struct tl_json *id = tl_genesis_file_hex(&file);

        tl_warning("before you record anything, compare this chain id with each member's: %s",
                   tl_json_chars(id));
        tl_json_free(id);
    }
    tl_genesis_file_free(&file);
    return status;
}
