/* meter.c -- preloaded into a server, notes the work of SQLite on the threads that read requests.
 *
 * Each statement adds a line to the file TALLY_METER: its steps, a tab, and its SQL. */
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define EXPORTED __attribute__((visibility("default")))

static pthread_once_t once = PTHREAD_ONCE_INIT;
static ssize_t (*real_recv)(int, void *, size_t, int);
static int (*real_reset)(sqlite3_stmt *);
static int notes = -1;
static thread_local bool reads_requests;

static void start(void)
{
    const char *path = getenv("TALLY_METER"); /* NOLINT(concurrency-mt-unsafe) */

    *(void **)&real_recv = dlsym(RTLD_NEXT, "recv");
    *(void **)&real_reset = dlsym(RTLD_NEXT, "sqlite3_reset");
    if (path != NULL)
        notes = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
}

/* Under its own name, because a fortified header defines recv. */
EXPORTED ssize_t metered_recv(int fd, void *to, size_t len, int flags) __asm__("recv");

EXPORTED ssize_t metered_recv(int fd, void *to, size_t len, int flags)
{
    (void)pthread_once(&once, start);
    reads_requests = true;
    return real_recv(fd, to, len, flags);
}

static void note(sqlite3_stmt *statement)
{
    const int steps = sqlite3_stmt_status(statement, SQLITE_STMTSTATUS_VM_STEP, 1);
    const char *sql = sqlite3_sql(statement);
    char line[400];

    if (!reads_requests || steps == 0 || sql == NULL)
        return;
    (void)snprintf(line, sizeof line, "%d\t%.*s\n", steps,
                   strcspn(sql, "\n") < 360u ? (int)strcspn(sql, "\n") : 360, sql);
    (void)!write(notes, line, strlen(line));
}

EXPORTED int sqlite3_reset(sqlite3_stmt *pStmt)
{
    (void)pthread_once(&once, start);
    if (pStmt != NULL)
        note(pStmt);
    return real_reset(pStmt);
}
