/* SQLite's settings for the whole process.  See sqlite_start.h. */
#define _GNU_SOURCE /* sync_file_range */
#include "sqlite_start.h"

#include "tl/check.h"
#include "tl/read_around.h"

#include <fcntl.h>
#include <pthread.h>
#include <sqlite3.h>
#include <stdint.h>
#include <sys/stat.h>
#include <unistd.h>

#define WRITE_AHEAD_BYTES ((size_t)8 << 20)

/* Like pwrite.  The disk begins on a large transaction while SQLite still writes it, so the sync at
 * its end is short.  Temporary files have no name, and need never reach the disk. */
static ssize_t write_early(int fd, const void *bytes, size_t len, off_t at)
{
    static _Thread_local size_t unstarted;
    struct stat about;

    unstarted += len;
    if (unstarted >= WRITE_AHEAD_BYTES) {
        unstarted = 0;
        if (fstat(fd, &about) == 0 && about.st_nlink > 0)
            (void)sync_file_range(fd, 0, 0, SYNC_FILE_RANGE_WRITE);
    }
    return pwrite(fd, bytes, len, at);
}

/* SQLite may refuse any of these, and is then only slower. */
static void start(void)
{
    sqlite3_vfs *files;

    /* Its count of memory takes a lock for each allocation. */
    (void)sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    files = sqlite3_vfs_find("unix");
    if (files == NULL || files->iVersion < 3 || files->xSetSystemCall == NULL ||
        sizeof(off_t) != sizeof(int64_t))
        return;
    (void)files->xSetSystemCall(files, "pread64", (sqlite3_syscall_ptr)tl_read_around);
    (void)files->xSetSystemCall(files, "pwrite64", (sqlite3_syscall_ptr)write_early);
}

void tl_sqlite_start(void)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    TL_CHECK(pthread_once(&once, start) == 0);
}
