/* Locks numbers in a server, or bytes of a file. */
#define _GNU_SOURCE /* F_OFD_SETLK */

#include "db_locks.h"

#include "private.h"

#include "base/mem.h"
#include "base/tree.h"

#include "tl/records_place.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

struct tl_db_locks {
    struct tl_db *server; /* NULL: it is `fd` */
    size_t held;          /* in the server */
    int fd;
};

static enum tl_status file_open(struct tl_db_locks *locks, const char *location, struct tl_why *why)
{
    TL_TEXT(path, "%s-locks", location);
    TL_SCOPED char *folder = tl_text_copy(path);
    const enum tl_status status = tl_records_file_make(dirname(folder), tl_file_name(path), why);

    if (status != TL_OK)
        return status;
    locks->fd = open(path, O_RDWR | O_CLOEXEC | O_NOFOLLOW);
    return locks->fd >= 0 ? TL_OK : tl_why_errno(why, TL_ERR_IO, "cannot open \"%s\"", path);
}

enum tl_status tl_db_locks_open(struct tl_db_locks **out, const char *location, struct tl_why *why)
{
    struct tl_db_locks *locks = tl_mem_new(1, sizeof *locks);
    enum tl_status status;

    locks->fd = -1;
    status = tl_db_is_server(location) ? tl_db_open(&locks->server, location, why)
                                       : file_open(locks, location, why);
    *out = status == TL_OK ? locks : NULL;
    if (status != TL_OK)
        tl_db_locks_close(locks);
    return status;
}

void tl_db_locks_close(struct tl_db_locks *locks)
{
    if (locks == NULL)
        return;
    tl_db_close(locks->server);
    if (locks->fd >= 0)
        (void)close(locks->fd);
    tl_mem_free(locks);
}

static bool byte_set(const struct tl_db_locks *locks, int64_t number, short type)
{
    const struct flock range = {
        .l_type = type, .l_whence = SEEK_SET, .l_start = number, .l_len = 1};

    return fcntl(locks->fd, F_OFD_SETLK, &range) == 0;
}

/* A statement with values keeps its snapshot until the next one, which would hold back vacuum. */
static void rest(const struct tl_db_locks *locks)
{
    tl_db_script(locks->server, locks->held > 0 ? "SELECT 1" : "ROLLBACK");
}

enum tl_status tl_db_lock_try(struct tl_db_locks *locks, struct tl_db_lock lock, bool *got,
                              struct tl_why *why)
{
    if (locks->server == NULL) {
        *got = byte_set(locks, lock.number, lock.shared ? F_RDLCK : F_WRLCK);
        return *got || errno == EAGAIN || errno == EACCES
                   ? TL_OK
                   : tl_why_errno(why, TL_ERR_IO, "cannot lock a file");
    }
    if (locks->held == 0)
        tl_db_script(locks->server, "BEGIN;" TL_DB_NOTICE_DEATH
                                    "SET LOCAL idle_in_transaction_session_timeout = 0");
    *got = tl_db_number(locks->server,
                        lock.shared ? "SELECT pg_try_advisory_lock_shared(?)"
                                    : "SELECT pg_try_advisory_lock(?)",
                        TL_VALUES(lock.number), 0) == 1;
    locks->held += *got;
    rest(locks);
    return tl_db_status(locks->server, why);
}

bool tl_db_unlock(struct tl_db_locks *locks, struct tl_db_lock lock)
{
    if (locks->server == NULL)
        return byte_set(locks, lock.number, F_UNLCK);
    locks->held -= (size_t)tl_db_number(locks->server,
                                        lock.shared ? "SELECT pg_advisory_unlock_shared(?)"
                                                    : "SELECT pg_advisory_unlock(?)",
                                        TL_VALUES(lock.number), 0);
    rest(locks);
    return tl_db_status(locks->server, NULL) == TL_OK;
}
