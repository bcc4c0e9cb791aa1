/* Reads and checks a genesis file, and finds members in it. */
#include "genesis_file.h"

#include "base/mem.h"

#include "tl/config.h"

/* Frees the bytes if they are no genesis file. */
static enum tl_status decode(struct tl_genesis_file *file, struct tl_why *why)
{
    const struct tl_bytes bytes = tl_bytes(file->bytes.text, file->bytes.len);
    const char *rule = "";
    const enum tl_status status = tl_genesis_decode(&file->genesis, bytes, &rule);

    if (status != TL_OK) {
        tl_genesis_file_free(file);
        return tl_why_set(why, status, "%s", rule);
    }
    tl_genesis_chain_id(&file->chain_id, bytes);
    return TL_OK;
}

enum tl_status tl_genesis_file_read(struct tl_genesis_file *file, const char *path,
                                    struct tl_why *why)
{
    enum tl_status status;

    *file = (struct tl_genesis_file){0};
    status = tl_file_read(path, TL_GENESIS_BYTES_MAX, &file->bytes, why);
    return status == TL_OK ? decode(file, why) : status;
}

enum tl_status tl_genesis_file_of(struct tl_genesis_file *file, struct tl_bytes bytes,
                                  struct tl_why *why)
{
    *file = (struct tl_genesis_file){
        .bytes = {tl_mem_copy((const char *)bytes.ptr, bytes.len), bytes.len}};
    return decode(file, why);
}

struct tl_json *tl_genesis_file_hex(const struct tl_genesis_file *file)
{
    struct tl_hash id;

    tl_genesis_file_id(&id, tl_bytes(file->bytes.text, file->bytes.len));
    return tl_json_hex(tl_bytes(id.b, TL_HASH_BYTES));
}

enum tl_status tl_genesis_file_trust(const struct tl_genesis_file *given,
                                     const struct tl_genesis_file *trusted, struct tl_why *why)
{
    const char *fault = tl_hash_eq(&given->chain_id, &trusted->chain_id)
                            ? tl_succession_distrust(&given->genesis, &trusted->genesis)
                            : "this ledger does not match the trusted genesis file";

    return fault == NULL ? TL_OK : tl_why_set(why, TL_ERR_WRONG_CHAIN, "%s", fault);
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
