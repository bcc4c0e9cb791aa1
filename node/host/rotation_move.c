/* Moves a member's new signing keys into place (rotation.h). */
#include "tl/keyfile.h"
#include "tl/memberdir.h"
#include "tl/rotation.h"

#include <stdio.h>
#include <string.h>

static bool with_ending(char out[TL_PATH_MAX], const char *path, const char *ending)
{
    return snprintf(out, TL_PATH_MAX, "%s%s", path, ending) < (int)TL_PATH_MAX;
}

/* The secret moves last, because the successor's file is what says that work is left. */
static enum tl_status move_author(const char *path, const char *next, struct tl_why *why)
{
    struct tl_file_bytes former = {NULL, 0};
    char old[TL_PATH_MAX];
    char pub[TL_PATH_MAX];
    char next_pub[TL_PATH_MAX];
    enum tl_status status;

    if (!with_ending(old, path, ".old") || !with_ending(pub, path, ".pub") ||
        !with_ending(next_pub, next, ".pub"))
        return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", path);
    status = tl_file_read(path, TL_MEMBERFILE_BYTES_MAX, &former, why);
    if (status == TL_OK)
        status = tl_file_write(old, tl_bytes(former.text, former.len), TL_FILE_SECRET, why);
    else if (status == TL_ERR_NOT_FOUND)
        status = TL_OK;
    tl_file_bytes_free(&former);
    if (status == TL_OK && tl_file_exists(next_pub))
        status = tl_file_rename(next_pub, pub, why);
    return status == TL_OK ? tl_file_rename(next, path, why) : status;
}

enum tl_status tl_rotation_move_authors(const char *keys, const struct tl_member *member,
                                        struct tl_why *why)
{
    struct tl_list listed = member->keys;
    struct tl_member_key key;
    char path[TL_PATH_MAX];
    char next[TL_PATH_MAX];
    enum tl_status status = TL_OK;

    if (!tl_path_join(path, sizeof path, keys, TL_ROTATION_FILE) || !tl_file_exists(path))
        return TL_OK;
    while (status == TL_OK && tl_list_next(&listed, &tl_member_key_record, &key)) {
        struct tl_keyfile successor;

        if (snprintf(path, sizeof path, "%s/author-%.*s.key", keys, (int)key.name.len,
                     (const char *)key.name.ptr) >= (int)sizeof path ||
            !tl_memberdir_successor(next, path))
            return tl_why_set(why, TL_ERR_LIMIT, "path \"%s\" is too long", keys);
        if (!tl_file_exists(next))
            continue;
        status = tl_keyfile_load(&successor, next, TL_KEY_AUTHOR, why);
        tl_keyfile_wipe(&successor);
        if (status == TL_OK && memcmp(successor.pub.b, key.key.b, sizeof key.key.b) == 0)
            status = move_author(path, next, why);
    }
    return status;
}
