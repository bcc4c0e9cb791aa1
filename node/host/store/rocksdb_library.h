/* rocksdb_library.h -- RocksDB's C API, loaded when the first store is opened.  Private to this
 * room. */
#ifndef TL_ROCKSDB_LIBRARY_H
#define TL_ROCKSDB_LIBRARY_H

#include "tl/why.h"

#include <rocksdb/c.h>

/* tl_rocksdb.open is rocksdb_open, with the type that the header gives it. */
struct tl_rocksdb {
#define FUNCTION(name) typeof(rocksdb_##name) *(name);
#include "rocksdb_functions.def"
#undef FUNCTION
};
extern struct tl_rocksdb tl_rocksdb;

/* Any thread.  TL_ERR_IO: the library is missing. */
TL_MUST_USE enum tl_status tl_rocksdb_load(struct tl_why *why);

#endif
