/* mem.h -- heap memory.  Running out of it ends the process, so callers need no path for that. */
#ifndef TL_MEM_H
#define TL_MEM_H

#include "tl/attributes.h"
#include "tl/basics.h"

/* tl_mem_new gives `count` zeroed objects of `size` bytes; tl_mem_free it. */
void *tl_mem_new(size_t count, size_t size);
/* tl_mem_grow makes room for at least `need` objects, doubling *cap. */
void *tl_mem_grow(void *memory, size_t *cap, size_t need, size_t size);
/* For a growing array with its count and capacity, which these evaluate more than once.  The first
 * adds a value.  The second gives the address of a new item, which the caller must fill. */
#define TL_APPEND(array, count, cap, ...)                                                          \
    (TL_MAKE_ROOM(array, count, cap), (array)[(count)++] = (__VA_ARGS__))
#define TL_APPENDED(array, count, cap) (TL_MAKE_ROOM(array, count, cap), &(array)[(count)++])
#define TL_MAKE_ROOM(array, count, cap)                                                            \
    ((array) = tl_mem_grow(array, &(cap), (count) + 1u, sizeof *(array)))
char *tl_mem_copy(const char *text, size_t len); /* with a terminator */
void tl_mem_free(void *memory);
/* These wipe a secret first.  They take NULL. */
void tl_mem_free_wiped(void *memory, size_t bytes);
void tl_mem_free_secret(char *text);
/* open_memstream, which cannot fail. */
FILE *tl_mem_stream(char **text, size_t *len);
/* tl_mem_out ends the process.  A program may define its own, with its own last words. */
[[noreturn]] void tl_mem_out(void);
/* tl_mem_reserve: zeroed address space of which little will be used; it may be more than the
 * machine's memory.  It goes back by tl_mem_release, which takes NULL too. */
void *tl_mem_reserve(size_t bytes);
void tl_mem_release(void *memory, size_t bytes);

#endif
