/* SQLite's settings for the whole process.  See sqlite_start.h. */
#include "sqlite_start.h"

#include "tl/check.h"
#include "tl/read_around.h"

#include <pthread.h>
#include <sqlite3.h>
#include <stdint.h>

/* SQLite may refuse either, and is then only slower. */
static void start(void)
{
    sqlite3_vfs *files;

    /* Its count of memory takes a lock for each allocation. */
    (void)sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
    files = sqlite3_vfs_find("unix");
    if (files != NULL && files->iVersion >= 3 && files->xSetSystemCall != NULL &&
        sizeof(off_t) == sizeof(int64_t))
        (void)files->xSetSystemCall(files, "pread64", (sqlite3_syscall_ptr)tl_read_around);
}

void tl_sqlite_start(void)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;

    TL_CHECK(pthread_once(&once, start) == 0);
}
