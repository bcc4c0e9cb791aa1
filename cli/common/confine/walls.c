/* The adapters to Landlock and libseccomp. */
#define _GNU_SOURCE /* O_PATH, syscall */
#include "private.h"

#include "tl/basics.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/landlock.h>
#include <seccomp.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
#define TL_SANITIZED
#elif defined(__has_feature)
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
#define TL_SANITIZED
#endif
#endif

#define LIBRARIES "/usr/lib" /* with the tables of character sets */
/* All rights of Landlock's first version.  The filter of calls covers the later ones. */
#define FILE_RIGHTS ((LANDLOCK_ACCESS_FS_MAKE_SYM << 1) - 1u)

void tl_walls_hide_files(void)
{
    const struct landlock_ruleset_attr rights = {.handled_access_fs = FILE_RIGHTS};
    const int ruleset = (int)syscall(SYS_landlock_create_ruleset, &rights, sizeof rights, 0);
    const struct landlock_path_beneath_attr libraries = {
        .allowed_access = LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR,
        .parent_fd = open(LIBRARIES, O_PATH | O_CLOEXEC)};

    (void)prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    if (ruleset >= 0 &&
        syscall(SYS_landlock_add_rule, ruleset, LANDLOCK_RULE_PATH_BENEATH, &libraries, 0) == 0)
        (void)syscall(SYS_landlock_restrict_self, ruleset, 0);
    (void)close(ruleset);
    (void)close(libraries.parent_fd);
}

/* A job cannot touch signals or timers, so its alarm ends it. */
void tl_walls_forbid_calls(void)
{
    static const int allowed[] = {
        SCMP_SYS(recvfrom),   SCMP_SYS(sendto),    SCMP_SYS(read),          SCMP_SYS(pread64),
        SCMP_SYS(lseek),      SCMP_SYS(close),     SCMP_SYS(fstat),         SCMP_SYS(newfstatat),
        SCMP_SYS(getdents64), SCMP_SYS(brk),       SCMP_SYS(mmap),          SCMP_SYS(munmap),
        SCMP_SYS(mremap),     SCMP_SYS(mprotect),  SCMP_SYS(madvise),       SCMP_SYS(futex),
        SCMP_SYS(getrandom),  SCMP_SYS(getpid),    SCMP_SYS(clock_gettime), SCMP_SYS(gettid),
        SCMP_SYS(exit),       SCMP_SYS(exit_group)};
    scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ERRNO(EPERM));
    int failed = filter == NULL;

    for (size_t i = 0; i < TL_COUNT(allowed) && failed == 0; i++)
        failed = seccomp_rule_add(filter, SCMP_ACT_ALLOW, allowed[i], 0);
    if (failed == 0 &&
        seccomp_rule_add(filter, SCMP_ACT_ALLOW, SCMP_SYS(openat), 1,
                         SCMP_A2(SCMP_CMP_MASKED_EQ, O_ACCMODE | O_CREAT | O_TRUNC, O_RDONLY)) == 0)
        (void)seccomp_load(filter);
    seccomp_release(filter);
}

void tl_walls_limit(const struct tl_confined_job *job, size_t bytes)
{
    (void)setrlimit(RLIMIT_CPU, &(struct rlimit){job->seconds, job->seconds});
    (void)setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
#ifdef TL_SANITIZED /* which reserves terabytes */
    (void)bytes;
#else
    (void)setrlimit(RLIMIT_AS, &(struct rlimit){bytes, bytes});
#endif
}
