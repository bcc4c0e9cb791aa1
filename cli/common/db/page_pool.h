/* page_pool.h -- memory for the pages in SQLite's large caches.
 *
 * Those are read at random, so the pool has huge pages (tl/pages.h), which the C library's heap
 * lacks.  It lends memory only while somebody has joined it.  There is one for the process, as
 * SQLite has one allocator.  Thread safe. */
#ifndef TL_DB_PAGE_POOL_H
#define TL_DB_PAGE_POOL_H

#include <stddef.h>

void tl_page_pool_join(void);
/* tl_page_pool_leave also returns unused memory to the system.  What is lent stays valid. */
void tl_page_pool_leave(void);

/* NULL: that is not the size of a cached page, or the pool has nothing to lend. */
void *tl_page_pool_take(size_t bytes);
/* 0: that memory is not the pool's. */
size_t tl_page_pool_size(const void *memory);
void tl_page_pool_give(void *memory);

#endif
