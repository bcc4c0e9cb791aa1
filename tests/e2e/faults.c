/* faults.c -- a machine whose clock jumps, whose disk fills up and whose power fails, for one
 * process.
 *
 * Preloaded into a node.  The test and the node share memory (TALLY_FAULTS names the file).  The
 * test says there what the wall clock is wrong by, and whether the disk is full.  Only writes to
 * regular files fail, and never those to standard output or error.  The node says how much of each
 * file it wrote to is on the disk: the rest is what a power cut may take (machine.py). */
#include "faults_sectors.h"

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define FILES 4096u

/* Of two files with one place the later has it; the other one counts as all on the disk. */
struct file {
    volatile uint64_t inode;
    volatile int64_t synced_bytes;
};

struct page {
    volatile int64_t clock_ms;
    volatile int64_t disk_full;
    struct file file[FILES];
    volatile int64_t peer_gone;
    volatile int64_t steps_left; /* above zero: the process is killed at that step */
    volatile int64_t sync_ms;    /* what each sync takes on top of its own time */
};

static struct page *page;
static pthread_mutex_t files_lock = PTHREAD_MUTEX_INITIALIZER;

__attribute__((constructor)) static void find_page(void)
{
    const char *path = getenv("TALLY_FAULTS");
    const int fd = path == NULL ? -1 : open(path, O_RDWR | O_CLOEXEC);
    void *map;

    if (fd < 0)
        return;
    map = mmap(NULL, sizeof *page, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    (void)close(fd);
    if (map == MAP_FAILED)
        return;
    page = map;
    sectors_open(path);
    /* Since the last start others may have put new files under these numbers. */
    for (size_t i = 0; i < FILES; i++)
        page->file[i].inode = 0;
}

/* A step is a sync, a rename or a message: whatever others can see after a crash. */
static void step(void)
{
    if (page != NULL && page->steps_left > 0 && --page->steps_left == 0)
        (void)raise(SIGKILL);
}

static bool is_watched(int fd, struct stat *about)
{
    return page != NULL && fd > STDERR_FILENO && fstat(fd, about) == 0 && S_ISREG(about->st_mode);
}

/* What a file had before the first write is on the disk.  One that is shorter than that was cut, or
 * is a new one under an old number.  The process may be killed between any two lines. */
static void note_written(int fd)
{
    struct stat about;

    (void)pthread_mutex_lock(&files_lock);
    if (fstat(fd, &about) == 0) {
        struct file *file = &page->file[about.st_ino % FILES];

        if (file->inode != about.st_ino || file->synced_bytes > about.st_size) {
            file->inode = 0;
            sectors_forget(about.st_ino);
            file->synced_bytes = about.st_size;
            file->inode = about.st_ino;
        }
    }
    (void)pthread_mutex_unlock(&files_lock);
}

static void note_synced(const struct stat *about)
{
    struct file *file = &page->file[about->st_ino % FILES];

    (void)pthread_mutex_lock(&files_lock);
    if (file->inode == about->st_ino && file->synced_bytes < about->st_size)
        file->synced_bytes = about->st_size;
    sectors_forget(about->st_ino);
    (void)pthread_mutex_unlock(&files_lock);
}

/* `at` is negative for a write at the file's position, which our programs only use to append. */
static bool may_write(int fd, off_t at, size_t len)
{
    struct stat about;

    if (!is_watched(fd, &about))
        return true;
    if (page->disk_full) {
        errno = ENOSPC;
        return false;
    }
    note_written(fd);
    if (at >= 0) {
        (void)pthread_mutex_lock(&files_lock);
        sectors_save(fd, &about, at, len);
        (void)pthread_mutex_unlock(&files_lock);
    }
    return true;
}

/* A test sets a file size limit to cut a program off in the middle of a file. */
static ssize_t unless_too_large(ssize_t written)
{
    if (written < 0 && errno == EFBIG)
        (void)raise(SIGKILL);
    return written;
}

#define EXPORTED __attribute__((visibility("default")))
/* The function of this name behind ours, looked up once. */
#define FIND_REAL(name)                                                                            \
    static typeof(name) *real;                                                                     \
    if (real == NULL)                                                                              \
    real = __extension__(typeof(name) *) dlsym(RTLD_NEXT, #name)

#define REFUSED(name, declared, passed, at, len)                                                   \
    EXPORTED ssize_t name declared;                                                                \
    ssize_t name declared                                                                          \
    {                                                                                              \
        FIND_REAL(name);                                                                           \
        return may_write(fd, at, len) ? unless_too_large(real passed) : -1;                        \
    }

REFUSED(write, (int fd, const void *bytes, size_t len), (fd, bytes, len), -1, 0)
REFUSED(pwrite, (int fd, const void *bytes, size_t len, off_t at), (fd, bytes, len, at), at, len)
REFUSED(pwrite64, (int fd, const void *bytes, size_t len, off_t at), (fd, bytes, len, at), at, len)
REFUSED(writev, (int fd, const struct iovec *parts, int count), (fd, parts, count), -1, 0)

/* A peer that is gone before it was greeted: the next send fails, once. */
EXPORTED ssize_t sendmsg(int fd, const struct msghdr *message, int flags)
{
    FIND_REAL(sendmsg);

    step();
    if (page == NULL || page->peer_gone == 0)
        return real(fd, message, flags);
    page->peer_gone = 0;
    errno = EPIPE;
    return -1;
}

/* The C library's streams write past the functions above. */
EXPORTED size_t fwrite(const void *restrict bytes, size_t size, size_t count, FILE *restrict file)
{
    size_t written;
    FIND_REAL(fwrite);

    written = real(bytes, size, count, file);
    (void)unless_too_large(written < count ? -1 : 0);
    return written;
}

EXPORTED int fflush(FILE *file)
{
    FIND_REAL(fflush);

    return (int)unless_too_large(real(file));
}

static void linger(void)
{
    const int64_t ms = page == NULL ? 0 : page->sync_ms;
    const struct timespec pause = {ms / 1000, ms % 1000 * 1000000};

    if (ms > 0)
        (void)nanosleep(&pause, NULL);
}

/* What is written while a sync is under way may not be part of it. */
#define SYNCED(name)                                                                               \
    EXPORTED int name(int fd)                                                                      \
    {                                                                                              \
        struct stat before;                                                                        \
        bool watched = is_watched(fd, &before);                                                    \
        int result;                                                                                \
        FIND_REAL(name);                                                                           \
                                                                                                   \
        step();                                                                                    \
        linger();                                                                                  \
        result = real(fd);                                                                         \
        if (result == 0 && watched)                                                                \
            note_synced(&before);                                                                  \
        return result;                                                                             \
    }

SYNCED(fsync)
SYNCED(fdatasync)

EXPORTED int syncfs(int fd)
{
    int result;
    FIND_REAL(syncfs);

    step();
    result = real(fd);
    (void)pthread_mutex_lock(&files_lock);
    for (size_t i = 0; i < FILES && result == 0 && page != NULL; i++)
        page->file[i].inode = 0;
    if (result == 0)
        sectors_forget(SECTORS_OF_ALL);
    (void)pthread_mutex_unlock(&files_lock);
    return result;
}

EXPORTED int rename(const char *from, const char *to)
{
    FIND_REAL(rename);

    step();
    return real(from, to);
}

/* What RocksDB asks before it tries again by itself. */
#define NO_ROOM(name)                                                                              \
    EXPORTED int name(const char *path, struct name *about)                                        \
    {                                                                                              \
        int result;                                                                                \
        FIND_REAL(name);                                                                           \
                                                                                                   \
        result = real(path, about);                                                                \
        if (result == 0 && page != NULL && page->disk_full)                                        \
            about->f_bfree = about->f_bavail = 0;                                                  \
        return result;                                                                             \
    }

NO_ROOM(statvfs)
NO_ROOM(statvfs64)

EXPORTED int clock_gettime(clockid_t which, struct timespec *now)
{
    int result;
    FIND_REAL(clock_gettime);

    result = real(which, now);
    if (result == 0 && page != NULL && which == CLOCK_REALTIME) {
        now->tv_sec += page->clock_ms / 1000;
        now->tv_nsec += page->clock_ms % 1000 * 1000000;
        now->tv_sec += now->tv_nsec >= 1000000000 ? 1 : now->tv_nsec < 0 ? -1 : 0;
        now->tv_nsec = (now->tv_nsec + 1000000000) % 1000000000;
    }
    return result;
}

/* With TALLY_ENTROPY=N, a command that makes keys or ids makes the same ones in every run. */
EXPORTED int getentropy(void *out, size_t len)
{
    static _Atomic uint64_t drawn;
    const char *seed = getenv("TALLY_ENTROPY");
    FIND_REAL(getentropy);

    if (seed == NULL)
        return real(out, len);
    for (size_t i = 0; i < len; i++) {
        uint64_t mixed = (strtoull(seed, NULL, 10) << 32 | ++drawn) * UINT64_C(0x9e3779b97f4a7c15);

        mixed = (mixed ^ mixed >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
        mixed = (mixed ^ mixed >> 27) * UINT64_C(0x94d049bb133111eb);
        ((uint8_t *)out)[i] = (uint8_t)(mixed >> 56);
    }
    return 0;
}

/* RocksDB takes its deadlines from here.  Unshifted, they would look long past, and it would spin.
 */
EXPORTED int gettimeofday(struct timeval *restrict out, void *restrict zone)
{
    struct timespec now = {0};
    const int result = clock_gettime(CLOCK_REALTIME, &now);

    (void)zone;
    *out = (struct timeval){now.tv_sec, now.tv_nsec / 1000};
    return result;
}

/* nng takes its deadlines from the shifted wall clock, and the kernel waits by the real one:
 * without this, no timeout or redial of nng's ever fires.  A condition variable does not tell its
 * clock, but no monotonic deadline is 30 years after boot. */
EXPORTED int pthread_cond_timedwait(pthread_cond_t *cond, pthread_mutex_t *mutex,
                                    const struct timespec *deadline)
{
    int64_t ms = (int64_t)deadline->tv_sec * 1000 + (deadline->tv_nsec + 999999) / 1000000;

    if (deadline->tv_sec < 1000000000)
        return pthread_cond_clockwait(cond, mutex, CLOCK_MONOTONIC, deadline);
    ms -= page != NULL ? page->clock_ms : 0;
    return pthread_cond_clockwait(cond, mutex, CLOCK_REALTIME,
                                  &(struct timespec){ms / 1000, ms % 1000 * 1000000});
}
