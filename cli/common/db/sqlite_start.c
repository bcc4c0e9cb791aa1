/* SQLite's settings for the whole process.  See private.h. */
#define _GNU_SOURCE /* sync_file_range */
#include "private.h"

#include "tl/check.h"
#include "tl/clock.h"
#include "tl/read_around.h"

#include <fcntl.h>
#include <pthread.h>
#include <sqlite3.h>
#include <stdint.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define WRITE_AHEAD_BYTES ((size_t)8 << 20)
/* So many waits for the disk, without such a pause, mean a job that reads most of the file. */
#define WIDE_AFTER_WAITS 128u
#define WIDE_PAUSE_MS    5000u

static bool is_long_job(void)
{
    static thread_local uint64_t waits;
    static thread_local uint64_t last_ms;
    const uint64_t now_ms = tl_clock_mono_ms();

    waits = now_ms - last_ms > WIDE_PAUSE_MS ? 1u : waits + 1u;
    last_ms = now_ms;
    return waits > WIDE_AFTER_WAITS;
}

/* Of a larger file, what is read early would be dropped again before it is used. */
static bool fits_in_memory(int fd)
{
    struct stat about;

    return fstat(fd, &about) == 0 &&
           about.st_size / sysconf(_SC_PAGESIZE) < sysconf(_SC_PHYS_PAGES) / 2;
}

static bool reads_most_of(int fd)
{
    return is_long_job() && fits_in_memory(fd);
}

/* Like pread.  For a long job the disk reads wide pieces, at several times the rate. */
static ssize_t read_widely(int fd, void *out, size_t len, off_t at)
{
    return tl_read_widely(fd, out, len, at, reads_most_of);
}

/* Like pwrite.  The disk begins on a large transaction while SQLite still writes it, so the sync at
 * its end is short.  Temporary files have no name, and need never reach the disk. */
static ssize_t write_early(int fd, const void *bytes, size_t len, off_t at)
{
    static thread_local size_t unstarted;
    struct stat about;

    unstarted += len;
    if (unstarted >= WRITE_AHEAD_BYTES) {
        unstarted = 0;
        if (fstat(fd, &about) == 0 && about.st_nlink > 0)
            (void)sync_file_range(fd, 0, 0, SYNC_FILE_RANGE_WRITE);
    }
    return pwrite(fd, bytes, len, at);
}

/* SQLite's own allocator, for all that the pool does not take. */
static sqlite3_mem_methods heap;

static void *allocate(int bytes)
{
    void *page = tl_page_pool_take((size_t)bytes);

    return page != NULL ? page : heap.xMalloc(bytes);
}

static void release(void *memory)
{
    if (tl_page_pool_size(memory) != 0)
        tl_page_pool_give(memory);
    else
        heap.xFree(memory);
}

static int size_of(void *memory)
{
    const size_t size = tl_page_pool_size(memory);

    return size != 0 ? (int)size : heap.xSize(memory);
}

/* A text may happen to have the size of a page. */
static void *resize(void *memory, int bytes)
{
    const size_t size = tl_page_pool_size(memory);
    void *moved = size != 0 ? heap.xMalloc(bytes) : heap.xRealloc(memory, bytes);

    if (size != 0 && moved != NULL) {
        memcpy(moved, memory, size < (size_t)bytes ? size : (size_t)bytes);
        tl_page_pool_give(memory);
    }
    return moved;
}

static void use_pool(void)
{
    sqlite3_mem_methods ours;

    if (sqlite3_config(SQLITE_CONFIG_GETMALLOC, &heap) != SQLITE_OK)
        return;
    ours = heap;
    ours.xMalloc = allocate;
    ours.xFree = release;
    ours.xRealloc = resize;
    ours.xSize = size_of;
    (void)sqlite3_config(SQLITE_CONFIG_MALLOC, &ours);
}

/* SQLite may refuse any of these, and is then only slower. */
static void start(void)
{
    sqlite3_vfs *files;

    /* Its count of memory takes a lock for each allocation. */
    (void)sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    /* Else each temporary table within a statement begins by allocating 20 pages. */
    (void)sqlite3_config(SQLITE_CONFIG_PAGECACHE, NULL, 0, 0);
    use_pool();
    files = sqlite3_vfs_find("unix");
    if (files == NULL || files->iVersion < 3 || files->xSetSystemCall == NULL ||
        sizeof(off_t) != sizeof(int64_t))
        return;
    (void)files->xSetSystemCall(files, "pread64", (sqlite3_syscall_ptr)read_widely);
    (void)files->xSetSystemCall(files, "pwrite64", (sqlite3_syscall_ptr)write_early);
}

void tl_sqlite_start(void)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    TL_CHECK(pthread_once(&once, start) == 0);
}
