/* tl/shared_library.h -- loads a shared library when a program first needs it.
 *
 * RocksDB and libpq bring more than thirty other libraries with them.  Linking them would cost
 * every `tally` command most of its start-up time, and few commands use either.
 *
 * Ownership: a loaded library stays until the process ends.  Threads: any thread may call; an
 * adapter calls once, under pthread_once, because its table of functions is shared.  Errors:
 * TL_ERR_IO, with the loader's message, when the library or one of its functions is missing. */
#ifndef TL_SHARED_LIBRARY_H
#define TL_SHARED_LIBRARY_H

#include "tl/why.h"

#include <stddef.h>

struct tl_shared_function {
    const char *name;
    void *pointer; /* the address of the function pointer to set */
};

struct tl_shared_library {
    const char *title; /* for messages: "RocksDB" */
    const char *file;  /* a soname, or a full path */
    const struct tl_shared_function *functions;
    size_t count;
};

/* tl_shared_library_load sets every function pointer.  After a failure none may be called. */
TL_MUST_USE enum tl_status tl_shared_library_load(const struct tl_shared_library *library,
                                                  struct tl_why *why);

#endif
