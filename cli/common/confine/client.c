/* The caller's side: starts tally-parse, hands it a job, and takes the answer. */
#define _GNU_SOURCE /* posix_spawn_file_actions_addclosefrom_np */
#include "private.h"

#include "base/mem.h"
#include "base/sibling.h"

#include "tl/basics.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

static struct {
    pthread_mutex_t lock;
    int fd; /* -1: it does not run */
    pid_t pid;
    char libraries[TL_PATH_MAX]; /* its one variable, or "" */
} server = {PTHREAD_MUTEX_INITIALIZER, -1, 0, ""};

static bool find_program(char path[TL_PATH_MAX])
{
    return tl_sibling_path(path, TL_CONFINED_PROGRAM) && tl_file_exists(path);
}

/* ---- the process ---- */

void tl_confined_libraries_set(const char *folders)
{
    (void)pthread_mutex_lock(&server.lock);
    server.libraries[0] = '\0';
    if (folders != NULL)
        (void)TL_FITS(server.libraries, "LD_LIBRARY_PATH=%s", folders);
    (void)pthread_mutex_unlock(&server.lock);
}

/* It inherits no file, other variable, working directory or blocked signal.  Gives errno. */
static int spawn(char *path, int fd)
{
    posix_spawn_file_actions_t files;
    posix_spawnattr_t signals;
    sigset_t set;
    int failed;

    if (posix_spawn_file_actions_init(&files) != 0 || posix_spawnattr_init(&signals) != 0 ||
        posix_spawn_file_actions_adddup2(&files, fd, STDIN_FILENO) != 0 ||
        posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, "/dev/null", O_WRONLY, 0) != 0 ||
        posix_spawn_file_actions_adddup2(&files, STDOUT_FILENO, STDERR_FILENO) != 0 ||
        posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1) != 0 ||
        posix_spawn_file_actions_addchdir_np(&files, "/") != 0)
        tl_mem_out();
    (void)sigemptyset(&set);
    (void)posix_spawnattr_setsigmask(&signals, &set);
    (void)sigaddset(&set, SIGALRM);
    (void)posix_spawnattr_setsigdefault(&signals, &set);
    (void)posix_spawnattr_setflags(&signals, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
    failed = posix_spawn(&server.pid, path, &files, &signals, (char *[]){path, NULL},
                         (char *[]){server.libraries[0] != '\0' ? server.libraries : NULL, NULL});
    (void)posix_spawnattr_destroy(&signals);
    (void)posix_spawn_file_actions_destroy(&files);
    return failed;
}

static void start(char *path)
{
    int pair[2];

    if (server.fd >= 0) {
        (void)close(server.fd);
        (void)waitpid(server.pid, NULL, 0);
        server.fd = -1;
    }
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair) != 0)
        return;
    if (spawn(path, pair[1]) == 0)
        server.fd = pair[0];
    else
        (void)close(pair[0]);
    (void)close(pair[1]);
}

static bool hand_over(const char *name, int fd)
{
    alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof fd)] = {0};
    struct msghdr message = {.msg_iov = &(struct iovec){(void *)name, strlen(name)},
                             .msg_iovlen = 1,
                             .msg_control = control,
                             .msg_controllen = sizeof control};
    struct cmsghdr *head = CMSG_FIRSTHDR(&message);
    ssize_t sent;

    head->cmsg_level = SOL_SOCKET;
    head->cmsg_type = SCM_RIGHTS;
    head->cmsg_len = CMSG_LEN(sizeof fd);
    (void)memcpy(CMSG_DATA(head), &fd, sizeof fd);
    do
        sent = sendmsg(server.fd, &message, MSG_NOSIGNAL);
    while (sent < 0 && errno == EINTR);
    return sent > 0;
}

/* The socket of a new job; -1: there is none. */
static int job_open(char *path, const char *name)
{
    int pair[2];
    bool sent;

    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair) != 0)
        return -1;
    (void)pthread_mutex_lock(&server.lock);
    sent = server.fd >= 0 && hand_over(name, pair[1]);
    if (!sent) {
        start(path);
        sent = server.fd >= 0 && hand_over(name, pair[1]);
    }
    (void)pthread_mutex_unlock(&server.lock);
    (void)close(pair[1]);
    if (!sent)
        (void)close(pair[0]);
    return sent ? pair[0] : -1;
}

/* ---- one job ---- */

static enum tl_status died(struct tl_why *why)
{
    return tl_why_set(why, TL_ERR_CORRUPT,
                      "it is damaged, or needs more time or memory than a file may take");
}

/* Its sentence reaches logs and pages, and its status must blame the file. */
static enum tl_status ending_of(struct tl_bytes end, struct tl_why *why)
{
    if (end.len == 1 && end.ptr[0] == TL_OK)
        return TL_OK;
    if (end.len == 0 || (end.ptr[0] != TL_ERR_LIMIT && end.ptr[0] != TL_ERR_ENCODING &&
                         end.ptr[0] != TL_ERR_CORRUPT && end.ptr[0] != TL_ERR_IO))
        return died(why);
    TL_SCOPED char *text = tl_text_print(
        "%.*s", (int)tl_lesser((int64_t)end.len - 1, TL_WHY_MAX - 1), (const char *)end.ptr + 1);
    for (char *at = text; *at != '\0'; at++)
        *at = (char)(*at < ' ' || *at > '~' ? '?' : *at);
    return tl_why_set(why, (enum tl_status)end.ptr[0], "%s", text);
}

static enum tl_status converse(struct tl_channel *channel, struct tl_confined_input input,
                               const struct tl_confined_taker *taker, struct tl_why *why)
{
    enum tl_status status = TL_OK;
    struct tl_bytes bytes;
    uint8_t kind;
    bool sent = channel->fd >= 0 && tl_channel_get(channel, &kind, &bytes);

    if (!sent)
        return tl_why_set(why, TL_ERR_IO, "cannot start the program " TL_CONFINED_PROGRAM);
    channel->at = channel->len = 0;
    for (size_t i = 0; sent && i < input.parts; i++)
        sent = tl_channel_put(channel, TL_RECORD_PART, input.part[i]);
    if (!sent || !tl_channel_put(channel, TL_RECORD_END, TL_BYTES_NONE) ||
        !tl_channel_flush(channel))
        return died(why);
    while (status == TL_OK) {
        if (!tl_channel_get(channel, &kind, &bytes))
            return died(why);
        if (kind == TL_RECORD_END)
            return ending_of(bytes, why);
        status = taker->take(taker->host, kind, bytes);
    }
    return status;
}

enum tl_status tl_confined_run(const struct tl_confined_job *job, struct tl_confined_input input,
                               const struct tl_confined_taker *taker, struct tl_why *why)
{
    char path[TL_PATH_MAX];
    struct tl_channel *channel;
    enum tl_status status;

    if (!find_program(path))
        return job->run(input, taker, why);
    channel = tl_mem_new(1, sizeof *channel);
    channel->fd = job_open(path, job->name);
    status = converse(channel, input, taker, why);
    if (channel->fd >= 0)
        (void)close(channel->fd);
    tl_mem_free(channel->big);
    tl_mem_free(channel);
    return status;
}

/* ---- a job that tries the walls ---- */

static enum tl_status try_walls(struct tl_confined_input input, const struct tl_confined_taker *to,
                                struct tl_why *why)
{
    const int opened[] = {open((const char *)input.part[0].ptr, O_RDONLY | O_CLOEXEC),
                          socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0)};
    const uint8_t can[] = {opened[0] >= 0, opened[1] >= 0};

    (void)why;
    for (size_t i = 0; i < TL_COUNT(opened); i++)
        if (opened[i] >= 0)
            (void)close(opened[i]);
    return to->take(to->host, 1, tl_bytes(can, sizeof can));
}

const struct tl_confined_job tl_confinement_job = {
    .name = "walls", .seconds = 10, .memory_mib = 0, .run = try_walls};

static enum tl_status take_trial(void *host, uint8_t kind, struct tl_bytes bytes)
{
    struct tl_confinement *out = host;

    (void)kind;
    out->opens_file = bytes.len != 2 || bytes.ptr[0] != 0;
    out->opens_socket = bytes.len != 2 || bytes.ptr[1] != 0;
    return TL_OK;
}

enum tl_status tl_confinement_try(const char *file, struct tl_confinement *out, struct tl_why *why)
{
    const struct tl_bytes name = tl_bytes(file, strlen(file) + 1u);
    char path[TL_PATH_MAX];

    *out = (struct tl_confinement){find_program(path), true, true};
    return tl_confined_run(&tl_confinement_job, (struct tl_confined_input){&name, 1},
                           &(struct tl_confined_taker){take_trial, out}, why);
}
