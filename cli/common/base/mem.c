/* Allocates, or ends the program. */
#define _DEFAULT_SOURCE /* madvise, MAP_ANONYMOUS, MAP_NORESERVE */
#include "mem.h"

#include "tl/file.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#define LARGE_PAGE ((uintptr_t)2 << 20)

/* A ledger that is executed again is read all over: with pages of 4 KiB a twentieth of the time
 * goes into finding them.  Only a wish, and no harm where the system knows no larger ones. */
static void ask_large_pages(void *memory, size_t len)
{
#ifdef MADV_HUGEPAGE
    uintptr_t from = ((uintptr_t)memory + LARGE_PAGE - 1) / LARGE_PAGE * LARGE_PAGE;
    uintptr_t to = ((uintptr_t)memory + len) / LARGE_PAGE * LARGE_PAGE;

    (void)madvise((uint8_t *)memory + (from - (uintptr_t)memory), to - from, MADV_HUGEPAGE);
#else
    (void)memory;
    (void)len;
#endif
}

void *tl_mem_new(size_t count, size_t size)
{
    void *memory = calloc(count > 0 ? count : 1u, size);

    if (memory == NULL)
        tl_mem_out();
    if (count * size >= 32u * LARGE_PAGE)
        ask_large_pages(memory, count * size);
    return memory;
}

void *tl_mem_reserve(size_t bytes)
{
    void *memory = mmap(NULL, bytes, PROT_READ | PROT_WRITE,
                        MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);

    if (memory == MAP_FAILED)
        tl_mem_out();
    return memory;
}

void tl_mem_release(void *memory, size_t bytes)
{
    if (memory != NULL)
        (void)munmap(memory, bytes);
}

void *tl_mem_grow(void *memory, size_t *cap, size_t need, size_t size)
{
    size_t more = *cap < 64u ? 64u : *cap;

    if (need <= *cap)
        return memory;
    while (more < need)
        more *= 2u;
    if (more > SIZE_MAX / size)
        tl_mem_out();
    memory = realloc(memory, more * size);
    if (memory == NULL)
        tl_mem_out();
    *cap = more;
    return memory;
}

char *tl_mem_copy(const char *text, size_t len)
{
    char *copy = tl_mem_new(len + 1u, 1);

    if (len > 0)
        (void)memcpy(copy, text, len);
    return copy;
}

void tl_mem_free(void *memory)
{
    free(memory);
}

void tl_mem_free_wiped(void *memory, size_t bytes)
{
    if (memory != NULL)
        tl_wipe(memory, bytes);
    tl_mem_free(memory);
}

void tl_mem_free_secret(char *text)
{
    tl_mem_free_wiped(text, text != NULL ? strlen(text) : 0);
}

FILE *tl_mem_stream(char **text, size_t *len)
{
    FILE *stream = open_memstream(text, len);

    if (stream == NULL)
        tl_mem_out();
    return stream;
}
