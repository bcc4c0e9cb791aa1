/* The calls that fail, and the loop over them (disk_faults.h). */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE /* syscall */
#endif
#include "disk_faults.h"
#include "scratch.h"
#include "turns.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <errno.h>
#include <fcntl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

/* ---- calls that fail ---- */

static const char *const fault_names[] = {"write", "short write", "sync", "open", "rename"};

/* How a process ends in which something did not hold. */
#define BROKEN 9

static enum fault armed = FAULTS;
static _Atomic int countdown;
static _Atomic bool fired;
static int promises = -1; /* pipe; its writes never fail */

static bool fails(enum fault kind)
{
    if (kind != armed || atomic_fetch_sub(&countdown, 1) != 0)
        return false;
    atomic_store(&fired, true);
    errno = kind == WRITE || kind == SHORT_WRITE ? ENOSPC : EIO;
    return true;
}

#define IN_FRONT __attribute__((visibility("default")))

IN_FRONT ssize_t write(int fd, const void *bytes, size_t len)
{
    if (fd > 2 && fd != promises) {
        if (fails(WRITE))
            return -1;
        if (len > 1 && fails(SHORT_WRITE)) {
            (void)!syscall(SYS_write, fd, bytes, len / 2);
            errno = ENOSPC;
            return -1;
        }
    }
    return syscall(SYS_write, fd, bytes, len);
}

IN_FRONT ssize_t pwrite(int fd, const void *bytes, size_t len, off_t at)
{
    if (fails(WRITE))
        return -1;
    if (len > 1 && fails(SHORT_WRITE)) {
        (void)!syscall(SYS_pwrite64, fd, bytes, len / 2, at);
        errno = ENOSPC;
        return -1;
    }
    return syscall(SYS_pwrite64, fd, bytes, len, at);
}

IN_FRONT int fsync(int fd)
{
    return fails(SYNC) ? -1 : (int)syscall(SYS_fsync, fd);
}

IN_FRONT int fdatasync(int fd)
{
    return fails(SYNC) ? -1 : (int)syscall(SYS_fdatasync, fd);
}

/* Scratch directories may be in /dev/shm. */
static bool is_a_file(const char *path)
{
    return strncmp(path, "/dev/shm", 8) == 0 ||
           (strncmp(path, "/dev/", 5) != 0 && strncmp(path, "/proc/", 6) != 0);
}

IN_FRONT int open(const char *path, int flags, ...)
{
    va_list list;
    mode_t mode;

    va_start(list, flags);
    mode = (flags & O_CREAT) != 0 ? (mode_t)va_arg(list, int) : 0;
    va_end(list);
    if (is_a_file(path) && fails(OPEN))
        return -1;
    return (int)syscall(SYS_openat, AT_FDCWD, path, flags, mode);
}

IN_FRONT int rename(const char *from, const char *to)
{
    return fails(RENAME) ? -1 : (int)syscall(SYS_rename, from, to);
}

/* ---- the loop ---- */

void promise_bytes(const void *bytes, size_t len)
{
    assert_int_equal(syscall(SYS_write, promises, bytes, len), (long)len);
}

void promise(char what)
{
    promise_bytes(&what, 1);
}

enum fault faults_off(void)
{
    enum fault kind = armed;

    armed = FAULTS;
    return kind;
}

void faults_on(enum fault kind)
{
    armed = kind;
}

/* In a process of its own: what it did, and whether the fault was met. */
static bool work_with_fault(void **state, enum fault kind, int n, work_fn *work, char *promised,
                            size_t *count)
{
    int ends[2];
    int how = 0;
    pid_t child;
    ssize_t got;

    assert_int_equal(pipe(ends), 0);
    child = fork();
    if (child == 0) {
        int code;

        promises = ends[1];
        countdown = n;
        armed = kind;
        code = work(state);
        armed = FAULTS;
        _exit(atomic_load(&fired) ? 2 + code : code);
    }
    (void)close(ends[1]);
    *count = 0;
    while ((got = read(ends[0], promised + *count, PROMISED_MAX - *count)) > 0)
        *count += (size_t)got;
    (void)close(ends[0]);
    assert_int_equal(waitpid(child, &how, 0), child);
    if (!WIFEXITED(how))
        fail_msg("%s %d: ended by signal %d", fault_names[kind], n, WTERMSIG(how));
    if (WEXITSTATUS(how) == 1)
        fail_msg("%s %d: failed without a fault", fault_names[kind], n);
    if (WEXITSTATUS(how) == BROKEN)
        fail_msg("%s %d: a promise was broken while it worked", fault_names[kind], n);
    return WEXITSTATUS(how) >= 2;
}

/* Verifying opens stores, whose threads a later fork would lose: apart too. */
static void verify_apart(void **state, verify_fn *verify, const char *promised, size_t count)
{
    int how = 0;
    pid_t child = fork();

    if (child == 0) {
        verify(state, promised, count);
        _exit(0);
    }
    assert_int_equal(waitpid(child, &how, 0), child);
    assert_true(WIFEXITED(how) && WEXITSTATUS(how) == 0);
}

/* Each of the first calls of a kind fails; of the later ones, those whose turn it is. */
static int next_call(int n)
{
    enum { ALWAYS = 6 };
    const struct turns turns = tl_turns(5);

    do
        n++;
    while (n >= ALWAYS && (size_t)n % turns.step != turns.first);
    return n;
}

void fail_each(work_fn *work, verify_fn *verify, int least)
{
    int calls = 0; /* that the work is known to make */
    int met = 0;

    for (enum fault kind = WRITE; kind < FAULTS; kind++) {
        const int before = calls;
        bool more = true;

        for (int n = 0; more; n = next_call(n)) {
            void *place = NULL;
            char promised[PROMISED_MAX];
            size_t count;

            assert_int_equal(scratch_setup(&place), 0);
            more = work_with_fault(&place, kind, n, work, promised, &count);
            verify_apart(&place, verify, promised, count);
            assert_int_equal(scratch_teardown(&place), 0);
            met += more;
            calls = more ? before + n + 1 : calls;
        }
    }
    print_message("%d faults met in %d calls\n", met, calls);
    assert_true(calls >= least);
}

/* A check in a child must end it with a code of its own. */
void must(bool holds, const char *what)
{
    if (holds)
        return;
    fprintf(stderr, "broken: %s\n", what);
    _exit(BROKEN);
}
