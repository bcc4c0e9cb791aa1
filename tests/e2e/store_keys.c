/* How many keys of a class a stopped node's store has: what nobody can ask a node for.
 *
 *   tally_store_keys STORE CLASS     the class in hex, as keys.h has it */
#include "tl/store_rocksdb.h"

#include <stdio.h>
#include <stdlib.h>

static bool count(void *context, struct tl_bytes key, struct tl_bytes value)
{
    (void)key;
    (void)value;
    ++*(unsigned long *)context;
    return true;
}

int main(int argc, char **argv)
{
    uint8_t from = argc == 3 ? (uint8_t)strtoul(argv[2], NULL, 16) : 0;
    uint8_t to = (uint8_t)(from + 1u);
    struct tl_store *store = NULL;
    struct tl_why why = {0};
    unsigned long keys = 0;
    enum tl_status status = argc == 3 ? TL_OK : TL_ERR_USAGE;

    if (status == TL_OK)
        status = tl_store_rocksdb_open(&store, argv[1], TL_STORE_READ_ONLY, &why);
    if (status == TL_OK)
        status = tl_store_scan(store, tl_bytes(&from, 1), tl_bytes(&to, 1), count, &keys);
    tl_store_rocksdb_close(store);
    if (status != TL_OK)
        (void)fprintf(stderr, "cannot count: %s %s\n", tl_status_text(status), why.text);
    else
        (void)printf("%lu\n", keys);
    return status == TL_OK ? 0 : 1;
}
