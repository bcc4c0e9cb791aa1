/* Finds RocksDB's functions once.  See rocksdb_library.h. */
#include "rocksdb_library.h"

#include "tl/check.h"
#include "tl/shared_library.h"

#include <pthread.h>

struct tl_rocksdb tl_rocksdb;

static enum tl_status load_status;
static struct tl_why load_why;

static void load_once(void)
{
    static const struct tl_shared_function functions[] = {
#define FUNCTION(name) {"rocksdb_" #name, &tl_rocksdb.name},
#include "rocksdb_functions.def"
#undef FUNCTION
    };
    const struct tl_shared_library library = {"RocksDB", TL_ROCKSDB_FILE, functions,
                                              sizeof functions / sizeof functions[0]};

    load_status = tl_shared_library_load(&library, &load_why);
}

enum tl_status tl_rocksdb_load(struct tl_why *why)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    TL_CHECK(pthread_once(&once, load_once) == 0);
    return load_status == TL_OK ? TL_OK
                                : tl_why_field(why, load_status, "library", "%s", load_why.text);
}
