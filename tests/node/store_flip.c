/* store_flip DIR LETTER -- what a bad disk does: of all state values whose key begins
 * with LETTER, the lowest bit of each one's last byte is another. */
#include "tl/store_rocksdb.h"

#include <stdio.h>
#include <string.h>

struct flip {
    struct tl_store *store;
    uint32_t count;
};

static bool visit(void *context, struct tl_bytes key, struct tl_bytes value)
{
    struct flip *f = context;
    uint8_t bytes[4096];

    if (value.len == 0 || value.len > sizeof bytes)
        return true;
    memcpy(bytes, value.ptr, value.len);
    bytes[value.len - 1] ^= 1;
    f->count++;
    return tl_store_put(f->store, key, tl_bytes(bytes, value.len)) == TL_OK;
}

int main(int argc, char **argv)
{
    struct flip f = {NULL, 0};
    struct tl_why why = {0};
    uint8_t from;
    uint8_t to;

    if (argc != 3)
        return 2;
    from = (uint8_t)argv[2][0];
    to = (uint8_t)(from + 1u);
    if (tl_store_rocksdb_open(&f.store, argv[1], TL_STORE_OPEN, &why) != TL_OK) {
        (void)fprintf(stderr, "store_flip: %s\n", why.text);
        return 1;
    }
    if (tl_store_scan(f.store, tl_bytes(&from, 1), tl_bytes(&to, 1), visit, &f) != TL_OK ||
        tl_store_commit(f.store, true) != TL_OK)
        return 1;
    tl_store_rocksdb_close(f.store);
    (void)printf("%u\n", (unsigned)f.count);
    return f.count != 0 ? 0 : 1;
}
