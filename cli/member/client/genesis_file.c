/* Reads and checks a genesis file, and finds members in it. */
#include "genesis_file.h"

#include "tl/config.h"

enum tl_status tl_genesis_file_read(struct tl_genesis_file *file, const char *path,
                                    struct tl_why *why)
{
    const char *rule = "";
    struct tl_bytes bytes;
    enum tl_status status;

    *file = (struct tl_genesis_file){0};
    status = tl_file_read(path, TL_GENESIS_BYTES_MAX, &file->bytes, why);
    if (status != TL_OK)
        return status;
    bytes = tl_bytes(file->bytes.text, file->bytes.len);
    status = tl_genesis_decode(&file->genesis, bytes, &rule);
    if (status != TL_OK) {
        tl_genesis_file_free(file);
        return tl_why_set(why, status, "%s", rule);
    }
    tl_genesis_chain_id(&file->chain_id, bytes);
    return TL_OK;
}

enum tl_status tl_genesis_file_in(struct tl_genesis_file *file, const char *dir, struct tl_why *why)
{
    struct tl_why reason = {0};
    char path[TL_PATH_MAX];
    enum tl_status status = tl_config_genesis(path, dir, why);

    *file = (struct tl_genesis_file){0};
    if (status != TL_OK)
        return status;
    status = tl_genesis_file_read(file, path, &reason);
    return status == TL_OK ? TL_OK : tl_why_set(why, status, "%s: %s", path, reason.text);
}

void tl_genesis_file_free(struct tl_genesis_file *file)
{
    tl_file_bytes_free(&file->bytes);
    *file = (struct tl_genesis_file){0};
}

int tl_genesis_find(const struct tl_genesis *genesis, struct tl_bytes id, struct tl_member *out)
{
    for (uint32_t i = 0; tl_genesis_member(genesis, i, out); i++)
        if (tl_bytes_eq(out->id, id))
            return (int)i;
    return -1;
}
