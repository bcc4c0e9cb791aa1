/* Hashes the rows of a result. */
#include "result_hash.h"

#include "base/mem.h"

/* Each server that has an upload reads it through another descriptor, so its number is left out. */
void tl_result_hash_add(struct tl_result_hash *hash, size_t section, const char *row)
{
    static const char unnamed[] = "/dev/fd/";

    tl_hasher_u64(&hash->hasher, section);
    for (const char *at; (at = strstr(row, unnamed)) != NULL;) {
        at += strlen(unnamed);
        tl_hasher_put(&hash->hasher, tl_bytes(row, (size_t)(at - row)));
        row = at + strspn(at, "0123456789");
    }
    tl_hasher_put(&hash->hasher, tl_bytes(row, strlen(row) + 1u));
}

static enum tl_status take_row(struct tl_sink *sink, size_t section, const struct tl_json *row,
                               struct tl_why *why)
{
    char *text = tl_json_dump(row);

    (void)why;
    tl_result_hash_add((struct tl_result_hash *)sink, section, text);
    tl_mem_free(text);
    return TL_OK;
}

void tl_result_hash_begin(struct tl_result_hash *hash)
{
    hash->sink = (struct tl_sink){.row = take_row};
    tl_hasher_init(&hash->hasher);
}

void tl_result_hash_end(struct tl_result_hash *hash, struct tl_hash *out)
{
    tl_hasher_done(&hash->hasher, out);
}

enum tl_status tl_result_hash_expect(struct tl_result_hash *hash, enum tl_status shown,
                                     const struct tl_hash *expected, struct tl_why *why)
{
    struct tl_hash found;

    tl_result_hash_end(hash, &found);
    if (shown != TL_OK || memcmp(found.b, expected->b, TL_HASH_BYTES) == 0)
        return shown;
    return tl_why_field(why, TL_ERR_STALE, "expected",
                        "the plan has changed since it was shown, so nothing was recorded");
}
