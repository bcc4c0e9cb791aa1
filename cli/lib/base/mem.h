/* mem.h -- heap memory for a program that runs one command and ends.
 *
 * Running out is not a case a command can mend: it says so, in words that need no
 * memory, and ends with the exit code of TL_ERR_NO_MEMORY, so callers need no path
 * for it. */
#ifndef TL_MEM_H
#define TL_MEM_H

#include "tl/attributes.h"

#include <stdbool.h>
#include <stddef.h>

/* tl_mem_new gives `count` zeroed objects of `size` bytes; tl_mem_free it. */
void *tl_mem_new(size_t count, size_t size);
/* tl_mem_grow makes room for at least `need` objects, doubling *cap. */
void *tl_mem_grow(void *memory, size_t *cap, size_t need, size_t size);
char *tl_mem_copy(const char *text, size_t len); /* with a terminator */
void tl_mem_free(void *memory);
/* tl_mem_out tells that there is none left, and ends the program. */
TL_NORETURN void tl_mem_out(void);
/* tl_mem_json has it tell so as an object on stdout, as say.h does with other errors. */
void tl_mem_json(bool on);
/* tl_mem_reserve: zeroed address space of which little will be used; it may be more than the
 * machine's memory.  It goes back by tl_mem_release, which takes NULL too. */
void *tl_mem_reserve(size_t bytes);
void tl_mem_release(void *memory, size_t bytes);

#endif
