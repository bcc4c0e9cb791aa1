/* Makes a case id of an account number. */
#include "map.h"

#include "base/words.h"

#include "tl/hash.h"

#include <string.h>

void tl_map_salted_id(struct tl_id *out, struct tl_bytes salt, struct tl_bytes source)
{
    uint8_t memory[4096]; /* what is longer comes from a cell, clean already */
    struct tl_buf clean = tl_buf(memory, sizeof memory);
    struct tl_bytes text;
    struct tl_hasher hasher;
    struct tl_hash hash;

    tl_hasher_domain(&hasher, "tallystick/import-case/v1");
    tl_hasher_u64(&hasher, salt.len);
    tl_hasher_put(&hasher, salt);
    text = tl_word_clean(&clean, source);
    tl_hasher_put(&hasher, clean.full ? source : text);
    tl_hasher_done(&hasher, &hash);
    (void)memcpy(out->b, hash.b, TL_ID_BYTES);
}

struct tl_map_case tl_map_case_of(const struct tl_map *map, struct tl_bytes number, bool look_up)
{
    struct tl_map_case found = {.salt = tl_bytes(map->salt, map->salt_len)};

    tl_map_salted_id(&found.id, found.salt, number);
    if (look_up && map->known.find != NULL)
        map->known.find(map->known.host, number, &found);
    return found;
}

void tl_map_case_id(struct tl_id *out, const struct tl_map *map, struct tl_bytes source)
{
    *out = tl_map_case_of(map, source, true).id;
}

void tl_map_commit(struct tl_hash *out, struct tl_bytes salt, const char *what,
                   struct tl_bytes text)
{
    struct tl_hasher hasher;

    tl_hasher_domain(&hasher, "tallystick/import-commit/v1");
    tl_hasher_u64(&hasher, salt.len);
    tl_hasher_put(&hasher, salt);
    tl_hasher_put(&hasher, tl_bytes(what, strlen(what) + 1u));
    tl_hasher_put(&hasher, text);
    tl_hasher_done(&hasher, out);
}

struct tl_bytes tl_map_hashed(struct tl_buf *buf, struct tl_bytes salt, struct tl_bytes text)
{
    const size_t start = buf->len;
    struct tl_hash hash;

    tl_map_commit(&hash, salt, "hashed text", text);
    for (size_t i = 0; i < 32; i++)
        tl_buf_byte(buf,
                    (uint8_t) "0123456789abcdef"[hash.b[i / 2u] >> (i % 2u == 0 ? 4 : 0) & 15]);
    return tl_bytes(buf->ptr + start, buf->len - start);
}
