/* The side of tally-parse: takes each job's socket, and forks for it. */
#include "private.h"

#include "base/mem.h"

#include <signal.h>
#include <sys/socket.h>
#include <unistd.h>

#define STREAM_S      (6u * 3600u)
#define PROGRAM_BYTES ((size_t)256 << 20) /* of the libraries and their first memory */

static enum tl_status pass_on(void *channel, uint8_t kind, struct tl_bytes bytes)
{
    return tl_channel_put(channel, kind, bytes) ? TL_OK : TL_ERR_IO;
}

/* The process ends with the job, so nothing is freed.  The input is only copied before the walls
 * stand. */
static bool work(const struct tl_confined_job *job, int fd)
{
    struct tl_channel from = {.fd = fd};
    struct tl_channel to = {.fd = fd};
    struct tl_bytes *part = NULL;
    size_t parts = 0;
    size_t cap = 0;
    size_t bytes = PROGRAM_BYTES + ((size_t)job->memory_mib << 20);
    struct tl_why why = {0};
    char end[1u + sizeof why.text];
    struct tl_bytes got;
    uint8_t kind = TL_RECORD_PART;

    (void)alarm(job->streams ? STREAM_S : 4u * job->seconds);
    if (!tl_channel_put(&to, TL_RECORD_READY, TL_BYTES_NONE) || !tl_channel_flush(&to))
        return false;
    while (tl_channel_get(&from, &kind, &got) && kind == TL_RECORD_PART) {
        TL_APPEND(part, parts, cap,
                  tl_bytes(from.big != NULL ? (char *)from.big
                                            : tl_mem_copy((const char *)got.ptr, got.len),
                           got.len));
        from.big = NULL;
        bytes += got.len;
    }
    if (kind != TL_RECORD_END)
        return false;
    tl_walls_limit(job, bytes);
    tl_walls_forbid_calls();
    end[0] = (char)job->run((struct tl_confined_input){part, parts},
                            &(struct tl_confined_taker){pass_on, &to}, &why);
    (void)memcpy(end + 1, why.text, sizeof why.text);
    return tl_channel_put(&to, TL_RECORD_END, tl_bytes(end, 1u + strlen(why.text))) &&
           tl_channel_flush(&to);
}

/* The next job's socket; -1: the parent is gone. */
static int next_job(char name[TL_JOB_NAME_TEXT])
{
    alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(int))];
    struct msghdr message = {.msg_iov = &(struct iovec){name, TL_JOB_NAME_TEXT - 1u},
                             .msg_iovlen = 1,
                             .msg_control = control,
                             .msg_controllen = sizeof control};
    const ssize_t len = recvmsg(STDIN_FILENO, &message, 0);
    int fd = -1;

    if (len > 0 && CMSG_FIRSTHDR(&message) != NULL) {
        name[len] = '\0';
        (void)memcpy(&fd, CMSG_DATA(CMSG_FIRSTHDR(&message)), sizeof fd);
    }
    return fd;
}

int tl_confined_serve(const struct tl_confined_job *const *jobs)
{
    char name[TL_JOB_NAME_TEXT];

    (void)signal(SIGCHLD, SIG_IGN);
    /* The parent decides when its work ends, also after a signal to all of a terminal's programs.
     */
    (void)signal(SIGINT, SIG_IGN);
    (void)signal(SIGHUP, SIG_IGN);
    for (size_t i = 0; jobs[i] != NULL; i++)
        if (jobs[i]->prepare != NULL)
            jobs[i]->prepare();
    tl_walls_hide_files();
    for (int fd; (fd = next_job(name)) >= 0; (void)close(fd)) {
        size_t i = 0;

        while (jobs[i] != NULL && strcmp(jobs[i]->name, name) != 0)
            i++;
        if (jobs[i] != NULL && fork() == 0)
            _exit(close(STDIN_FILENO) == 0 && work(jobs[i], fd) ? 0 : 1);
    }
    return 0;
}
