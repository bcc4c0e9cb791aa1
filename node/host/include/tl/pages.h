/* tl/pages.h -- address space for large tables that are read at random.
 *
 * It reads as zeros and takes memory only where it is touched.  It has huge pages where the system
 * offers them, because finding a small page often takes longer than reading from it.  Thread
 * safe. */
#ifndef TL_PAGES_H
#define TL_PAGES_H

#include <stddef.h>

/* NULL: no address space.  The caller owns it until tl_pages_free, with the same size. */
void *tl_pages_new(size_t bytes);
/* NULL is fine. */
void tl_pages_free(void *pages, size_t bytes);
/* tl_pages_give_back returns the memory of the whole pages in a range. */
void tl_pages_give_back(void *memory, size_t len);
/* tl_pages_trim_heap returns the pages that the C library keeps after free.  Other threads may
 * wait some milliseconds for their next allocation. */
void tl_pages_trim_heap(void);

/* tl_prefetch has the processor load this address soon.  Without the second statement, gcc drops
 * the calls of a function that does nothing else. */
static inline void tl_prefetch(const void *address)
{
    __builtin_prefetch(address);
    __asm__ volatile("");
}

#endif
